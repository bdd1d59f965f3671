//! The code and the documentation cite the numbered rules and traces (example sequences of events) of
//! `docs/protocol.md`. This module checks that every citation is valid.

use std::collections::BTreeSet;

use crate::tidy::tree::{File, Tree, expect_none};

const PROTOCOL: &str = "docs/protocol.md";

/// The ids that the protocol defines. For example, a line that begins with `4. **` defines rule `4`, and a
/// line that begins with `- **F7**` defines trace `F7`.
fn defined_ids(tree: &Tree) -> BTreeSet<&str> {
    let lines = tree.0.iter().filter(|file| file.path == PROTOCOL).flat_map(|file| file.text.lines());
    lines
        .filter_map(|line| {
            let rule = line.split_once(". **").map(|(number, _)| number).filter(|number| is_number(number));
            let trace = line.strip_prefix("- **").and_then(|rest| rest.split_once("**"));
            rule.or_else(|| trace.map(|(name, _)| name))
        })
        .collect()
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// The ids that a line cites. A citation looks like `rule 4`, `rules 3, 4 and 13`, `rules 5 to 8` or
/// `trace F7`.
fn cited_ids(line: &str) -> Vec<&str> {
    let mut found = Vec::new();
    let mut citing = None;
    for word in line.split([' ', '(', ')', '/', '`']).filter(|word| !word.is_empty()) {
        let bare = word.trim_end_matches([',', '.', ':', ';', '*']);
        let cites = match citing {
            Some("rule") => is_number(bare),
            Some(_) => bare.strip_prefix('F').is_some_and(is_number),
            None => false,
        };
        if cites {
            found.push(bare);
        } else if !["and", "to", "or"].contains(&bare) {
            citing = ["rule", "trace"]
                .into_iter()
                .find(|kind| bare.trim_end_matches('s').eq_ignore_ascii_case(kind));
        }
    }
    found
}

fn check(tree: &Tree) -> Vec<String> {
    let defined = defined_ids(tree);
    let citing = |file: &&File| file.path.ends_with(".rs") || file.path.ends_with(".md");
    let mut findings = Vec::new();
    for file in tree.0.iter().filter(citing).filter(|file| !file.path.starts_with("tests/tidy/")) {
        for (at, line) in file.text.lines().enumerate() {
            for cited in cited_ids(line).into_iter().filter(|cited| !defined.contains(cited)) {
                findings.push(format!("{}:{}: {PROTOCOL} does not define {cited}", file.path, at + 1));
            }
        }
    }
    findings
}

#[test]
fn every_cited_rule_and_trace_exists() {
    let defined = defined_ids(Tree::repository());
    assert!(defined.contains("20") && defined.contains("F15"), "{defined:?}");
    expect_none(&check(Tree::repository()));
}

#[test]
fn a_citation_of_a_missing_rule_is_found() {
    let rules = "1. **One.** Text\n2. **Two.** Text\n\n- **F1** x\n";
    let code = "//! Rules 1, 2 and 3 (rule 4), rules 1 to 2, trace F2: `rule 1`.\n// Traces F1 and F3. A rule of 5 words.\n";
    let found = check(&Tree::from_files(&[(PROTOCOL, rules), ("crates/sim/src/a.rs", code)]));
    let names: Vec<&str> = found.iter().filter_map(|finding| finding.rsplit(' ').next()).collect();
    assert_eq!(names, ["3", "4", "F2", "F3"]);
}
