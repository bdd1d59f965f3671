//! Every test that the documentation cites by name exists.

use std::collections::BTreeSet;

use super::markdown::{code_spans, prose_lines};
use crate::tidy::tree::{Tree, expect_none};

/// A test's name is a sentence; shorter identifiers are keys, fields or codes.
const TEST_NAME_WORDS_MIN: usize = 5;

fn is_test_name(span: &str) -> bool {
    let is_identifier = span.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'_');
    is_identifier && span.split('_').count() >= TEST_NAME_WORDS_MIN && !span.starts_with("holdfast_")
}

fn missing_tests(tree: &Tree) -> Vec<String> {
    // Long names of other things, such as Cassandra's options, are also found in the sources.
    let words =
        tree.with_suffix(".rs").flat_map(|file| file.text.split(|c: char| !c.is_alphanumeric() && c != '_'));
    let known: BTreeSet<&str> = words.filter(|word| is_test_name(word)).collect();
    let mut findings = Vec::new();
    for file in tree.with_suffix(".md") {
        for (number, line) in prose_lines(file) {
            let unknown = code_spans(line).filter(|span| is_test_name(span) && !known.contains(span));
            findings.extend(unknown.map(|name| format!("{}:{number}: no test is named {name}", file.path)));
        }
    }
    findings
}

#[test]
fn cited_tests_exist() {
    expect_none(&missing_tests(Tree::repository()));
}

#[test]
fn a_renamed_test_is_found() {
    let page = "`a_b_c_d_e`, `a_b_c_d_f`, `idle_close_after`, `holdfast_a_b_c_total`";
    let tree = Tree::from_files(&[("docs/a.md", page), ("tests/a.rs", "fn a_b_c_d_e() {}")]);
    assert_eq!(missing_tests(&tree), ["docs/a.md:1: no test is named a_b_c_d_f"]);
}
