//! Bans I/O, clocks and randomness from pure modules. Also restricts some libraries to certain modules.

use super::tree::{File, Tree, expect_none};

/// The modules whose results depend only on their input.
const PURE_MODULES: [&str; 7] = [
    "crates/api/src/policy/rules/",
    "crates/domain/src/session/",
    "crates/domain/src/agent/",
    "crates/config/src/flow/",
    "crates/routing/src/",
    "crates/config/src/center/",
    "crates/store/src/journal/",
];

/// Names that the `PURE_MODULES` modules must not use. Each name indicates I/O, a clock, randomness or a collection
/// with a random iteration order.
const IMPURE_NAMES: [&str; 13] = [
    "HashMap",
    "HashSet",
    "tokio",
    "std::fs",
    "std::net",
    "std::env",
    "std::io",
    "std::thread",
    "std::process",
    "Instant",
    "SystemTime",
    "aws_lc_rs",
    "async fn",
];

/// Each restricted library, with the paths of the modules that may use it.
const RESTRICTED_LIBRARIES: [(&str, &[&str]); 7] = [
    // No server module may use `aead` directly. Use `holdfast_encryption::cipher` instead.
    ("aead::", &[]),
    ("hyper::", &["src/listeners/"]),
    ("redb::", &["crates/store/src/rows/embedded/"]),
    ("minicbor::", &["crates/base/src/codec/", "crates/store/src/"]),
    (
        "reqwest::",
        &[
            "src/",
            "crates/integrations/src/",
            "crates/api/src/auth/oidc/",
            "crates/api/src/routes/gms/upstream",
        ],
    ),
    ("prometheus::", &["crates/metrics/src/"]),
    ("figment::", &["src/settings/"]),
];

fn contains_word(line: &str, word: &str) -> bool {
    let part = |c: char| c.is_ascii_alphanumeric() || c == '_';
    line.match_indices(word).any(|(at, _)| {
        let before = &line[..at];
        let after = &line[at + word.len()..];
        !before.ends_with(part) && (word.ends_with("::") || !after.starts_with(part))
    })
}

fn banned_name(file: &File, line: &str) -> Option<&'static str> {
    let pure = PURE_MODULES.iter().any(|module| file.path.starts_with(module));
    let impure = IMPURE_NAMES.iter().find(|word| pure && contains_word(line, word)).copied();
    let elsewhere = |homes: &[&str]| !homes.iter().any(|home| file.path.starts_with(home));
    impure.or_else(|| {
        RESTRICTED_LIBRARIES
            .iter()
            .find(|(word, homes)| elsewhere(homes) && contains_word(line, word))
            .map(|(word, _)| *word)
    })
}

fn check(tree: &Tree) -> Vec<String> {
    let mut findings = Vec::new();
    for file in tree.server_files() {
        for (at, line) in file.code_lines() {
            if let Some(word) = banned_name(file, line) {
                findings.push(format!("{}:{at}: `{word}` is not allowed in this module", file.path));
            }
        }
    }
    findings
}

#[test]
fn no_module_uses_a_banned_name() {
    expect_none(&check(Tree::repository()));
}

#[test]
fn a_banned_word_is_found() {
    let bad = [
        ("crates/domain/src/session/a.rs", "use std::collections::HashMap;\n"),
        ("crates/config/src/flow/a.rs", "    let now = Instant::now();\n"),
        ("crates/store/src/journal/a.rs", "pub async fn take() {}\n"),
        ("crates/domain/src/session/b.rs", "use minicbor::Encoder;\n"),
        ("crates/api/src/a.rs", "fn f(db: &redb::Database) {}\n"),
    ];
    for file in bad {
        assert_eq!(check(&Tree::from_files(&[file])).len(), 1, "{}", file.0);
    }
    let good = [
        ("crates/domain/src/session/a.rs", "// a HashMap would have no order\nfn answers_instantly() {}\n"),
        ("crates/domain/src/session/tests/a.rs", "use std::collections::HashMap;\n"),
        ("crates/store/src/rows/embedded/a.rs", "use redb::Database;\n"),
    ];
    expect_none(&check(&Tree::from_files(&good)));
}

#[test]
fn every_folder_in_the_list_of_pure_modules_exists() {
    expect_none(&Tree::repository().unmatched_paths(PURE_MODULES));
    assert_eq!(
        Tree::from_files(&[("moved/src/session/a.rs", "")])
            .unmatched_paths(["crates/domain/src/session/"])
            .len(),
        1
    );
}
