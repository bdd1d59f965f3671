//! Checks that every command in the documentation is either run by a test or explicitly exempt. If a page has
//! an `sh` or `bash` block, a test must load that page with `include_str!`. A block of commands that has no
//! language tag must be preceded by the comment `<!-- not run: WHY -->`.

use crate::tidy::tree::{Tree, expect_none};

/// A line counts as a command if it starts with one of these prefixes.
const PROGRAMS: [&str; 14] = [
    "holdfast ",
    "cargo ",
    "curl ",
    "kubectl ",
    "helm ",
    "docker ",
    "nodetool ",
    "export ",
    "HOLDFAST_",
    "cp ",
    "grep ",
    "jq ",
    "eval ",
    "INSERT ",
];
/// The start of the comment that exempts a block.
const MARK: &str = "<!-- not run: ";

/// Finds the command blocks that are neither tested nor exempt.
fn check(tree: &Tree) -> Vec<String> {
    let mut found = Vec::new();
    for file in tree.ending(".md").filter(|file| file.path.starts_with("docs/")) {
        let is_in_a_test = tree
            .ending(".rs")
            .any(|test| test.path.starts_with("tests/") && test.text.contains(&format!("{}\")", file.path)));
        let mut before = "";
        let mut kind = None;
        for line in file.text.lines() {
            match (kind, line.strip_prefix("```")) {
                (None, Some(language)) => {
                    if matches!(language, "sh" | "bash") && !is_in_a_test {
                        found.push(format!(
                            "{}: this document has a `{language}` block, but no test includes the document",
                            file.path
                        ));
                    }
                    kind = Some(language.is_empty() && !before.starts_with(MARK));
                }
                (Some(_), Some(_)) => kind = None,
                (Some(true), None) if PROGRAMS.iter().any(|program| line.starts_with(program)) => {
                    found.push(format!(
                        "{}: mark this block `sh`, or precede it with `{MARK}WHY -->`: {line}",
                        file.path
                    ));
                    kind = Some(false);
                }
                _ => {}
            }
            before = line;
        }
    }
    found
}

#[test]
fn documented_commands_are_run_by_a_test() {
    expect_none(&check(Tree::repository()));
}

#[test]
fn untested_commands_are_found() {
    let text = "```\nholdfast a\nholdfast b\n```\n<!-- not run: x -->\n```\nholdfast c\n```\n```\nholdfast: d\n```\n```sh\ncurl e\n```\n";
    assert_eq!(check(&Tree::of(&[("docs/a.md", text)])).len(), 2);
    let test = "include_str!(\"../../docs/a.md\")";
    assert_eq!(check(&Tree::of(&[("docs/a.md", text), ("tests/a.rs", test)])).len(), 1);
}
