//! The documentation is wrapped, keeps paragraphs out of tables and uses the field's standard terms.

use super::markdown::{prose_lines, without_link_targets};
use crate::tidy::tree::{File, Tree, expect_none};

/// Characters in a line of prose, not counting link targets.
const LINE_CHARS_MAX: usize = 110;
/// Characters in a table cell, not counting link targets.
const CELL_CHARS_MAX: usize = 160;
const README_LINES_MAX: usize = 120;

/// Terms to avoid, and what to write instead. Released names in code spans are exempt.
const RETIRED_TERMS: [(&str, &str); 8] = [
    ("door doors", "listener"),
    ("mend mends mended", "fix"),
    ("depose deposes deposed", "evict"),
    ("refuse refuses refused refusal refusals", "reject, error"),
    ("stranger strangers", "anonymous client"),
    ("whoever", "the actor's name"),
    ("wants", "must be"),
    ("gate", "CI"),
];
const RETIRED_PHRASES: [(&str, &str); 7] = [
    ("99 of 100", "p99"),
    ("in force", "active"),
    ("pass over", "ignore"),
    ("passed over", "ignored"),
    ("stands still", "hangs"),
    ("one's own", "custom"),
    ("growing pauses", "backoff"),
];

fn layout_finding(line: &str) -> Option<String> {
    let line = without_link_targets(line);
    if line.starts_with('|') {
        let longest = line.split(" | ").map(|cell| cell.chars().count()).max().unwrap_or_default();
        return (longest > CELL_CHARS_MAX)
            .then(|| format!("a table cell has {longest} characters, {CELL_CHARS_MAX} at most"));
    }
    let length = line.chars().count();
    (length > LINE_CHARS_MAX && !line.starts_with("!["))
        .then(|| format!("{length} characters, {LINE_CHARS_MAX} at most"))
}

fn retired_term_finding(line: &str) -> Option<String> {
    let text = without_link_targets(line).split('`').step_by(2).collect::<Vec<_>>().join(" ").to_lowercase();
    let words: Vec<&str> = text.split(|c: char| !c.is_alphanumeric() && !"_-".contains(c)).collect();
    let word = RETIRED_TERMS.iter().find_map(|(forms, instead)| {
        forms.split(' ').find(|form| words.contains(form)).map(|form| (form, *instead))
    });
    let found = word.or_else(|| RETIRED_PHRASES.into_iter().find(|(phrase, _)| text.contains(phrase)));
    found.map(|(term, instead)| format!("instead of \"{term}\" write {instead}"))
}

fn findings(file: &File) -> Vec<String> {
    let of_line = |(number, line)| {
        let found = layout_finding(line).into_iter().chain(retired_term_finding(line));
        found.map(move |finding| format!("{}:{number}: {finding}", file.path))
    };
    prose_lines(file).flat_map(of_line).collect()
}

#[test]
fn the_documentation_follows_the_style_rules() {
    expect_none(&Tree::repository().with_suffix(".md").flat_map(findings).collect::<Vec<_>>());
}

#[test]
fn the_readme_is_short() {
    let lines = include_str!("../../../README.md").lines().count();
    assert!(lines <= README_LINES_MAX, "README.md has {lines} lines, {README_LINES_MAX} at most");
}

#[test]
fn style_violations_are_found() {
    let long = "x".repeat(CELL_CHARS_MAX + 1);
    for bad in
        [long.clone(), format!("| a | {long} |"), "It is Refused.".into(), "The version in force".into()]
    {
        assert_eq!(Tree::from_files(&[("a.md", &bad)]).0.iter().flat_map(findings).count(), 1, "{bad}");
    }
    for good in [format!("```\n{long}\n```"), format!("[a]({long})"), "The state `deposed`, a gateway".into()]
    {
        assert_eq!(Tree::from_files(&[("a.md", &good)]).0.iter().flat_map(findings).count(), 0, "{good}");
    }
}
