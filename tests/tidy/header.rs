//! Every Rust file begins by saying what it is, and so does each public type and function. Fields and variants speak for
//! themselves, or have a comment where they do not.

use super::tree::{File, Tree, expect_none};

/// What needs a sentence when others can use it.
const ITEMS: [&str; 9] =
    ["struct ", "enum ", "trait ", "type ", "fn ", "async fn ", "const fn ", "static ", "const "];

fn silent_files(tree: &Tree) -> Vec<String> {
    let silent = tree.ending(".rs").filter(|file| !file.text.starts_with("//! "));
    silent.map(|file| format!("{}: begins without `//!`: say what it is", file.path)).collect()
}

fn silent_items(file: &File) -> Vec<String> {
    let mut findings = Vec::new();
    // Attributes may stand between a comment and its item, over several lines.
    let mut said = false;
    let mut attribute = false;
    for (at, line) in file.text.lines().enumerate() {
        let line = line.trim_start();
        let item =
            line.strip_prefix("pub ").is_some_and(|rest| ITEMS.iter().any(|item| rest.starts_with(item)));
        if item && !said && !line.contains('$') {
            findings.push(format!("{}:{}: say above it what it is: {line}", file.path, at + 1));
        }
        attribute = line.starts_with("#[") || attribute;
        said = line.starts_with("///") || said && attribute;
        attribute = attribute && !line.ends_with(']');
    }
    findings
}

fn check(tree: &Tree) -> Vec<String> {
    // What a program or a bench shares is read beside its only user.
    let alone = |file: &File| file.path.starts_with("xtask/") || file.path.contains("benches/");
    let shared = tree.ending(".rs").filter(|file| !file.is_test() && !alone(file));
    let items = shared.flat_map(silent_items);
    silent_files(tree).into_iter().chain(items).collect()
}

#[test]
fn files_and_public_items_say_what_they_are() {
    expect_none(&check(Tree::repository()));
}

#[test]
fn a_silent_file_and_a_silent_item_are_found() {
    let tree = Tree::of(&[("src/a.rs", "fn a() {}\n"), ("src/b.rs", "//! B.\n"), ("src/c.md", "fn c() {}")]);
    assert_eq!(check(&tree).len(), 1);
    let text = "//! A.\n\n/// Said.\n#[derive(Debug)]\n#[expect(\n    x\n)]\npub struct A {\n    pub field: u8,\n}\n\n\
                #[derive(Debug)]\npub enum Silent {}\n\npub fn silent() {}\n";
    let found = check(&Tree::of(&[("src/a.rs", text)]));
    assert_eq!(found.len(), 2, "{found:?}");
}
