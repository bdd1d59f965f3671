//! Limits the length of source files.

use super::tree::{Tree, expect_none};

const RUST_LINES_MAX: usize = 800;
const WEB_LINES_MAX: usize = 300;

fn long_files(tree: &Tree) -> Vec<String> {
    let lines = |text: &str| text.lines().count();
    let long = tree.with_suffix(".rs").filter(|file| lines(&file.text) > RUST_LINES_MAX);
    let mut findings: Vec<String> = long
        .map(|file| format!("{}: {} lines; the limit is {RUST_LINES_MAX}", file.path, lines(&file.text)))
        .collect();
    let pages = tree.0.iter().filter(|file| file.path.starts_with("web/src/"));
    let long = pages.filter(|file| lines(&file.text) > WEB_LINES_MAX && !file.path.ends_with(".css"));
    findings.extend(
        long.map(|file| format!("{}: {} lines; the limit is {WEB_LINES_MAX}", file.path, lines(&file.text))),
    );
    findings
}

#[test]
fn files_are_short() {
    expect_none(&long_files(Tree::repository()));
}

#[test]
fn a_long_file_is_found() {
    let text = "x\n".repeat(RUST_LINES_MAX + 1);
    assert_eq!(long_files(&Tree::from_files(&[("tests/a.rs", &text)])).len(), 1);
    assert!(long_files(&Tree::from_files(&[("tests/a.rs", &text[2..])])).is_empty());
    assert_eq!(long_files(&Tree::from_files(&[("web/src/a.ts", &text)])).len(), 1);
}
