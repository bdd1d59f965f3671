//! Checks that every command in the documentation is either run by a test or explicitly exempt. If a page has
//! an `sh` or `bash` block, a test must load that page with `include_str!`. A block of commands that has no
//! language tag must be preceded by the comment `<!-- not run: WHY -->`.

use crate::tidy::tree::{Tree, expect_none};

const COMMAND_PREFIXES: [&str; 14] = [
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
const EXEMPTION_PREFIX: &str = "<!-- not run: ";

fn untested_blocks(tree: &Tree) -> Vec<String> {
    let mut found = Vec::new();
    for file in tree.with_suffix(".md").filter(|file| file.path.starts_with("docs/")) {
        let is_in_a_test = tree
            .with_suffix(".rs")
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
                    kind = Some(language.is_empty() && !before.starts_with(EXEMPTION_PREFIX));
                }
                (Some(_), Some(_)) => kind = None,
                (Some(true), None) if COMMAND_PREFIXES.iter().any(|program| line.starts_with(program)) => {
                    found.push(format!(
                        "{}: mark this block `sh`, or precede it with `{EXEMPTION_PREFIX}WHY -->`: {line}",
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
    expect_none(&untested_blocks(Tree::repository()));
}

#[test]
fn untested_commands_are_found() {
    let text = "```\nholdfast a\nholdfast b\n```\n<!-- not run: x -->\n```\nholdfast c\n```\n```\nholdfast: d\n```\n```sh\ncurl e\n```\n";
    assert_eq!(untested_blocks(&Tree::from_files(&[("docs/a.md", text)])).len(), 2);
    let test = "include_str!(\"../../docs/a.md\")";
    assert_eq!(untested_blocks(&Tree::from_files(&[("docs/a.md", text), ("tests/a.rs", test)])).len(), 1);
}
