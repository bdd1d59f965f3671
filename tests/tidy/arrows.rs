//! Imports point one way: between crates, as their manifests declare, and between the modules of a crate.

use super::tree::{File, LAYERS, Tree, expect_none};

/// The modules of a crate. Each may use those before it, and the crate's dependencies.
const ORDER: [(&str, &str); 8] = [
    ("crates/base/src/", "codec limits types text masking"),
    ("crates/config/src/", "center flow"),
    ("crates/conversation/src/", "contact session agent stored samples"),
    ("crates/store/src/", "metrics runtime store"),
    ("crates/shard-api/src/", "api wire config history"),
    (
        "crates/shard/src/",
        "fence generation restore takeovers services matchmaker directory worker membership router start",
    ),
    ("crates/outbound/src/", "files decisions json outbound"),
    ("src/", "cassandra node resolver"),
];

/// Folders that may use only these modules.
const NARROW: [(&str, &str); 8] = [
    ("crates/base/src/types/", "types codec"),
    ("crates/base/src/text/", "text"),
    ("crates/base/src/masking/", "masking"),
    ("crates/conversation/src/contact/", "contact codec types text center"),
    ("crates/store/src/metrics/", "metrics"),
    // The stores and the protocol's rules know nothing of conversations.
    ("crates/store/src/store/rows/", "store types limits"),
    ("crates/store/src/store/journal/", "store types limits"),
    ("src/cassandra/", "cassandra store types limits runtime"),
];

/// The order of the file's crate, and its top-level module.
fn module(file: &File) -> Option<(&'static str, &str)> {
    let (folder, order) = ORDER.iter().find(|(folder, _)| file.path.starts_with(folder))?;
    let name = file.path[folder.len()..].split(['/', '.']).next()?;
    (!["lib", "main"].contains(&name)).then_some((order, name))
}

fn position(modules: &str, name: &str) -> Option<usize> {
    modules.split(' ').position(|module| module == name)
}

fn is_allowed(file: &File, used: &str) -> bool {
    if let Some((_, modules)) = NARROW.iter().find(|(path, _)| file.path.starts_with(path)) {
        return position(modules, used).is_some();
    }
    // An empty name is a grouped import, `use crate::{…}`, which would hide its modules from this check.
    module(file).is_none_or(|(order, own)| !used.is_empty() && position(order, used) <= position(order, own))
}

fn check(tree: &Tree) -> Vec<String> {
    let mut findings = Vec::new();
    for file in tree.server() {
        // A file's tests are at its end, and may use everything.
        for (at, line) in file.code().take_while(|(_, line)| *line != "mod tests {") {
            let paths = line.split("crate::").skip(1);
            let names =
                paths.filter_map(|path| path.split(|c: char| !c.is_alphanumeric() && c != '_').next());
            let denied = names.filter(|used| !is_allowed(file, used));
            findings.extend(denied.map(|used| format!("{}:{at}: it may not use {used:?}", file.path)));
        }
    }
    findings
}

/// Whether the crate in `crates/NAME` may have this regular dependency.
fn may_depend(name: &str, dependency: &str) -> bool {
    let layer = |name: &str| LAYERS.iter().position(|layer| *layer == name);
    let highest = match name {
        "tools" => layer("base"),
        "editor" => layer("config"),
        "shard" => layer("shard-api"),
        _ => layer(name).or(layer("shard-api")),
    };
    match dependency.strip_prefix("holdfast-") {
        Some(other) => layer(other) <= highest,
        None => !["tokio", "tracing"].contains(&dependency) || !LAYERS[..4].contains(&name),
    }
}

fn check_manifests(tree: &Tree) -> Vec<String> {
    let mut findings = Vec::new();
    for file in tree.ending("/Cargo.toml") {
        let Some((name, _)) = file.path.strip_prefix("crates/").and_then(|path| path.split_once('/')) else {
            continue;
        };
        let lines = file.text.lines().skip_while(|line| *line != "[dependencies]").skip(1);
        let all =
            lines.take_while(|line| !line.starts_with('[')).filter_map(|line| line.split(['.', ' ']).next());
        let denied = all.filter(|dependency| !may_depend(name, dependency));
        findings.extend(denied.map(|dependency| format!("{}: it may not depend on {dependency}", file.path)));
    }
    findings
}

#[test]
fn the_import_rules_name_existing_folders() {
    let tree = Tree::repository();
    for (folder, order) in ORDER {
        expect_none(&tree.unmatched(order.split(' ').map(|module| format!("{folder}{module}"))));
    }
    expect_none(&tree.unmatched(NARROW.map(|(path, _)| path)));
    expect_none(&tree.unmatched(LAYERS.map(|name| format!("crates/{name}/src/"))));
}

#[test]
fn arrows_point_one_way() {
    expect_none(&[check(Tree::repository()), check_manifests(Tree::repository())].concat());
}

#[test]
fn every_module_has_a_position() {
    let modules = Tree::repository().server().filter_map(module);
    let missing = modules.filter(|(order, name)| position(order, name).is_none());
    expect_none(&missing.map(|(_, name)| format!("add {name} to ORDER")).collect::<Vec<_>>());
}

#[test]
fn an_arrow_the_wrong_way_is_found() {
    let bad = [
        ("crates/conversation/src/session/a.rs", "use crate::agent::X;\n"),
        ("crates/conversation/src/agent/a.rs", "use crate::{types, limits};\n"),
        ("crates/store/src/store/rows/a.rs", "fn f(a: crate::session::Event) {}\n"),
        ("crates/base/src/types/mod.rs", "use crate::limits::X;\n"),
        ("crates/shard/src/worker/a.rs", "use crate::router::X;\n"),
        ("crates/api/Cargo.toml", "[dependencies]\nholdfast-shard.workspace = true\n"),
        ("crates/audit/Cargo.toml", "[dependencies]\nholdfast-core.workspace = true\n"),
        ("crates/tools/Cargo.toml", "[dependencies]\nholdfast-store.workspace = true\n"),
        ("crates/config/Cargo.toml", "[dependencies]\ntokio = { workspace = true }\n"),
    ];
    for file in bad {
        let tree = Tree::of(&[file]);
        assert_eq!(check(&tree).len() + check_manifests(&tree).len(), 1, "{}", file.0);
    }
    let good = [
        ("crates/shard/src/router/a.rs", "use crate::worker::End;\n// use crate::start::X;\n"),
        ("crates/shard/src/worker/b.rs", "use crate::api::X;\nmod tests {\n    use crate::start::X;\n}\n"),
        ("crates/conversation/src/session/tests.rs", "use crate::stored::X;\n"),
    ];
    expect_none(&check(&Tree::of(&good)));
}
