//! Every Rust file must start with a `//!` comment, and every public item must be documented. Comments on
//! fields and variants are optional.

use super::tree::{File, Tree, expect_none};

const DOCUMENTED_ITEM_KINDS: [&str; 9] =
    ["struct ", "enum ", "trait ", "type ", "fn ", "async fn ", "const fn ", "static ", "const "];

fn undocumented_files(tree: &Tree) -> Vec<String> {
    let undocumented = tree.with_suffix(".rs").filter(|file| !file.text.starts_with("//! "));
    undocumented.map(|file| format!("{}: must start with a `//!` comment", file.path)).collect()
}

fn undocumented_items(file: &File) -> Vec<String> {
    let mut findings = Vec::new();
    // An attribute can come between a doc comment and the item, and can span several lines.
    let mut is_documented = false;
    let mut attribute = false;
    for (at, line) in file.text.lines().enumerate() {
        let line = line.trim_start();
        let item = line
            .strip_prefix("pub ")
            .is_some_and(|rest| DOCUMENTED_ITEM_KINDS.iter().any(|item| rest.starts_with(item)));
        if item && !is_documented && !line.contains('$') {
            findings.push(format!("{}:{}: add a doc comment: {line}", file.path, at + 1));
        }
        attribute = line.starts_with("#[") || attribute;
        is_documented = line.starts_with("///") || is_documented && attribute;
        attribute = attribute && !line.ends_with(']');
    }
    findings
}

fn check(tree: &Tree) -> Vec<String> {
    // Skip xtask and the benchmarks, because no outside code uses their public items.
    let is_internal = |file: &File| file.path.starts_with("xtask/") || file.path.contains("benches/");
    let shared = tree.with_suffix(".rs").filter(|file| !file.is_test() && !is_internal(file));
    let items = shared.flat_map(undocumented_items);
    undocumented_files(tree).into_iter().chain(items).collect()
}

#[test]
fn files_and_public_items_are_documented() {
    expect_none(&check(Tree::repository()));
}

#[test]
fn undocumented_files_and_items_are_found() {
    let tree =
        Tree::from_files(&[("src/a.rs", "fn a() {}\n"), ("src/b.rs", "//! B.\n"), ("src/c.md", "fn c() {}")]);
    assert_eq!(check(&tree).len(), 1);
    let text = "//! A.\n\n/// Said.\n#[derive(Debug)]\n#[expect(\n    x\n)]\npub struct A {\n    pub field: u8,\n}\n\n\
                #[derive(Debug)]\npub enum Silent {}\n\npub fn silent() {}\n";
    let found = check(&Tree::from_files(&[("src/a.rs", text)]));
    assert_eq!(found.len(), 2, "{found:?}");
}
