//! Every `HOLDFAST_…` variable in the repository must be a setting or be listed in `NON_SETTING_VARIABLES`.
//! `holdfast config check` warns about any other variable.

use holdfast::settings::{KEYS, NON_SETTING_VARIABLES};

use super::tree::{Tree, expect_none};

const PREFIX: &str = "HOLDFAST_";

/// Files under these paths may contain unknown variable names: deliberate misspellings, or variables that
/// Kubernetes injects.
const EXEMPT_PATHS: [&str; 7] = [
    "src/settings/",
    "tests/it/typed/config.rs",
    "tests/it/encryption/keys.rs",
    "tests/tidy/",
    "docs/runbook/process-settings.md",
    "changelog/",
    "web/",
];

fn variable_names(text: &str) -> impl Iterator<Item = &str> {
    text.match_indices(PREFIX).map(|(at, _)| {
        let rest = &text[at..];
        let end = rest.find(|c: char| !c.is_ascii_uppercase() && !c.is_ascii_digit() && c != '_');
        &rest[..end.unwrap_or(rest.len())]
    })
}

fn check(tree: &Tree) -> Vec<String> {
    let known = |name: &str| {
        let rest = &name[PREFIX.len()..];
        rest.is_empty()
            || name.ends_with('_')
            || NON_SETTING_VARIABLES.contains(&rest)
            || rest.ends_with("SECRET")
            || matches!(
                rest,
                "STORE__CASSANDRA__PASSWORD" | "FILES__KEY" | "EXPORT__KEY" | "DECISION_LOG__KEY"
            )
            || KEYS.iter().any(|key| key.variable() == name)
    };
    let files = tree.0.iter().filter(|file| !EXEMPT_PATHS.iter().any(|path| file.path.starts_with(path)));
    let unknown = files.flat_map(|file| variable_names(&file.text).map(move |name| (file, name)));
    let unknown = unknown.filter(|(_, name)| !known(name));
    unknown
        .map(|(file, name)| {
            format!("{}: {name} is not in KEYS or NON_SETTING_VARIABLES (src/settings)", file.path)
        })
        .collect()
}

#[test]
fn every_variable_is_known() {
    expect_none(&check(Tree::repository()));
}

#[test]
fn an_unknown_variable_is_found() {
    let tree = Tree::from_files(&[("xtask/src/a.rs", "var(\"HOLDFAST_KEY\") var(\"HOLDFAST_STRANGE\")")]);
    assert_eq!(check(&tree).len(), 1);
}
