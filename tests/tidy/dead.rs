//! Finds dead code that the compiler does not detect: Rust files that no `mod` declares, and metrics that
//! nothing updates.

use super::tree::{Tree, expect_none};

fn is_crate_root(path: &str) -> bool {
    let has_root_name = ["lib.rs", "main.rs", "api/build.rs", "cassandra/build.rs"]
        .iter()
        .any(|name| path.ends_with(&format!("/{name}")));
    let is_directly_in = |folder: &str| {
        path.split_once(folder).is_some_and(|(before, rest)| before.is_empty() && !rest.contains('/'))
    };
    has_root_name
        || ["tests/", "benches/", "crates/routing/benches/", "src/bin/", "examples/"]
            .into_iter()
            .any(is_directly_in)
}

/// Returns the possible parent files of the module at `path`, and the module's name.
fn parent_files(path: &str) -> (Vec<String>, String) {
    let (folder, file) = path.rsplit_once('/').unwrap_or(("", path));
    let stem = file.strip_suffix(".rs").unwrap_or(file);
    let (folder, name) = match (stem, folder.rsplit_once('/')) {
        ("mod", Some((above, last))) => (above, last),
        _ => (folder, stem),
    };
    let above = ["mod.rs", "lib.rs", "main.rs"].iter().map(|file| format!("{folder}/{file}"));
    (above.chain([format!("{folder}.rs")]).collect(), name.to_owned())
}

fn declares(text: &str, name: &str) -> bool {
    let module = format!("mod {name};");
    text.lines().any(|line| {
        let line = line.trim_start();
        line.strip_suffix(&module).is_some_and(|before| before.is_empty() || before.starts_with("pub"))
    })
}

fn check(tree: &Tree) -> Vec<String> {
    let mut findings = Vec::new();
    for file in tree.with_suffix(".rs").filter(|file| !is_crate_root(&file.path)) {
        let (parents, name) = parent_files(&file.path);
        let mut above = tree.0.iter().filter(|other| parents.contains(&other.path));
        if !above.any(|parent| declares(&parent.text, &name)) {
            findings.push(format!("{}: no `mod {name};` declares this file", file.path));
        }
    }
    findings
}

fn unused_metrics(tree: &Tree) -> Vec<String> {
    let sources = tree.with_suffix(".rs").filter(|file| !file.is_test());
    let (metrics, others): (Vec<_>, Vec<_>) =
        sources.partition(|file| file.path.starts_with("crates/metrics/src/"));
    let handles = metrics.iter().flat_map(|file| file.code_lines().map(|(_, line)| line.trim()));
    let handles = handles.filter_map(|line| line.strip_prefix("pub ")?.strip_suffix(',')?.split_once(": "));
    let handles = handles
        .filter(|(_, kind)| ["Int", "Counter", "Histogram"].iter().any(|begin| kind.starts_with(begin)));
    let used = |name: &str| others.iter().any(|file| file.text.contains(&format!(".{name}")));
    handles
        .filter(|(name, _)| !used(name))
        .map(|(name, _)| format!("crates/metrics/src: nothing updates {name}"))
        .collect()
}

#[test]
fn every_metric_is_updated_somewhere() {
    expect_none(&Tree::repository().unmatched_paths(["crates/metrics/src/"]));
    expect_none(&unused_metrics(Tree::repository()));
}

#[test]
fn a_metric_that_nothing_updates_is_found() {
    let held = "pub struct Shard {\n    /// One.\n    pub looks: IntCounter,\n    pub depth: IntGauge,\n}\n";
    let tree = Tree::from_files(&[
        ("crates/metrics/src/held.rs", held),
        ("src/shard/a.rs", "metrics::shard().looks.inc();\n"),
    ]);
    assert_eq!(unused_metrics(&tree), ["crates/metrics/src: nothing updates depth"]);
}

#[test]
fn every_file_is_compiled() {
    expect_none(&check(Tree::repository()));
}

#[test]
fn a_dead_file_is_found() {
    let tree = Tree::from_files(&[
        ("src/lib.rs", "pub mod a;\n#[cfg(test)]\nmod b;\n// mod dead;\n"),
        ("src/a/mod.rs", "mod inner;\n"),
        ("src/a/inner.rs", ""),
        ("src/a/inner/deep.rs", ""),
        ("src/b.rs", ""),
        ("src/dead.rs", ""),
        ("tests/tidy.rs", "mod tidy {\n    mod rule;\n}\n"),
        ("tests/tidy/rule.rs", ""),
        ("tests/it/main.rs", ""),
    ]);
    assert_eq!(
        check(&tree),
        [
            "src/a/inner/deep.rs: no `mod deep;` declares this file",
            "src/dead.rs: no `mod dead;` declares this file"
        ]
    );
}
