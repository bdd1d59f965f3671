//! Bans `allow` attributes and machine-specific paths from all files, and limits the number of `expect`
//! calls.

use super::tree::{File, Tree, expect_none};

/// The banned phrases and their error messages. Each phrase is assembled from parts, so that this file passes
/// the check.
fn banned_phrases() -> [(String, &'static str); 5] {
    let allow = "allow(";
    [
        (format!("#[{allow}"), "use #[expect(.., reason = \"..\")]"),
        (format!("#![{allow}"), "use #![expect(.., reason = \"..\")]"),
        (["/wo", "rk/"].concat(), "paths must not be machine-specific"),
        (["/ho", "me/"].concat(), "paths must not be machine-specific"),
        (["/ro", "ot/"].concat(), "paths must not be machine-specific"),
    ]
}

const EXPECTS_PER_1000_LINES_MAX: f64 = 1.5;

fn check(tree: &Tree) -> Vec<String> {
    let phrases = banned_phrases();
    let find = |file: &File, line: &str, at: usize| {
        let found = phrases.iter().find(|(phrase, _)| line.contains(phrase.as_str()));
        found.map(|(phrase, reason)| format!("{}:{}: `{phrase}`: {reason}", file.path, at + 1))
    };
    // Lock files are generated.
    let ours = tree.0.iter().filter(|file| !file.path.ends_with("lock") && !file.path.ends_with("lock.json"));
    ours.flat_map(|file| {
        file.text.lines().enumerate().filter_map(|(at, line)| find(file, line, at)).collect::<Vec<_>>()
    })
    .collect()
}

fn check_expect_count(tree: &Tree) -> Vec<String> {
    // The contract modules are test code, although they are outside the test folders.
    let server = || tree.server_files().filter(|file| !file.path.contains("/contract/"));
    let lines: usize = server().map(|file| file.text.lines().count()).sum();
    let count: usize = server().map(|file| file.text.matches(".expect(\"").count()).sum();
    let bound = EXPECTS_PER_1000_LINES_MAX * lines as f64 / 1000.0;
    if count as f64 > bound.max(1.0) {
        return vec![format!("src: {count} `expect` calls in {lines} lines; the limit is {bound:.0}")];
    }
    Vec::new()
}

#[test]
fn no_file_contains_a_banned_phrase() {
    expect_none(&check(Tree::repository()));
}

#[test]
fn server_code_has_few_expect_calls() {
    expect_none(&check_expect_count(Tree::repository()));
}

#[test]
fn each_banned_phrase_is_found() {
    for (phrase, _) in banned_phrases() {
        let text = format!("fine\nbefore {phrase} after\n");
        assert_eq!(check(&Tree::from_files(&[("docs/a.md", &text)])).len(), 1, "{phrase}");
        assert!(check(&Tree::from_files(&[("Cargo.lock", &text)])).is_empty());
    }
}

#[test]
fn too_many_expect_calls_are_reported() {
    let text = "a.expect(\"b\");\n".repeat(2);
    assert_eq!(check_expect_count(&Tree::from_files(&[("src/a.rs", &text)])).len(), 1);
    assert!(check_expect_count(&Tree::from_files(&[("src/tests.rs", &text)])).is_empty());
}
