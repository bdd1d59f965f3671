//! Limits the length of source files.

use super::tree::{Tree, expect_none};

/// The maximum number of lines in a Rust file.
const LONGEST: usize = 800;
/// The maximum number of lines in a file in `web/src`.
const LONGEST_PAGE: usize = 300;

fn long_files(tree: &Tree) -> Vec<String> {
    let lines = |text: &str| text.lines().count();
    let long = tree.ending(".rs").filter(|file| lines(&file.text) > LONGEST);
    let mut findings: Vec<String> = long
        .map(|file| format!("{}: {} lines; the limit is {LONGEST}", file.path, lines(&file.text)))
        .collect();
    let pages = tree.0.iter().filter(|file| file.path.starts_with("web/src/"));
    let long = pages.filter(|file| lines(&file.text) > LONGEST_PAGE && !file.path.ends_with(".css"));
    findings.extend(
        long.map(|file| format!("{}: {} lines; the limit is {LONGEST_PAGE}", file.path, lines(&file.text))),
    );
    findings
}

#[test]
fn files_are_short() {
    expect_none(&long_files(Tree::repository()));
}

#[test]
fn a_long_file_is_found() {
    let text = "x\n".repeat(LONGEST + 1);
    assert_eq!(long_files(&Tree::of(&[("tests/a.rs", &text)])).len(), 1);
    assert!(long_files(&Tree::of(&[("tests/a.rs", &text[2..])])).is_empty());
    assert_eq!(long_files(&Tree::of(&[("web/src/a.ts", &text)])).len(), 1);
}
