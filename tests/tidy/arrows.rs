//! Imports point one way: between crates, as their manifests declare, and between the modules of a crate.

use super::tree::{File, LAYERS, Tree, expect_none};

/// The modules of a crate. Each may use those before it, and the crate's dependencies.
const MODULE_ORDER: [(&str, &str); 5] = [
    ("crates/base/src/", "codec limits types"),
    ("crates/config/src/", "center flow"),
    ("crates/domain/src/", "contact session agent stored samples"),
    (
        "crates/shard/src/",
        "fence generation restore takeovers services matchmaker directory worker membership router start",
    ),
    ("crates/api/src/", "http auth responses policy resource transcript acts live routes"),
];

/// Folders that may use only these modules.
const RESTRICTED_FOLDERS: [(&str, &str); 5] = [
    ("crates/base/src/types/", "types codec"),
    ("crates/text/src/masking/", "masking"),
    ("crates/domain/src/contact/", "contact codec types center"),
    // The stores and the protocol's rules know nothing of conversations.
    ("crates/store/src/rows/", "rows journal types limits"),
    ("crates/store/src/journal/", "rows journal types limits"),
];

/// The order of the file's crate, and its top-level module.
fn order_and_module(file: &File) -> Option<(&'static str, &str)> {
    let (folder, order) = MODULE_ORDER.iter().find(|(folder, _)| file.path.starts_with(folder))?;
    let name = file.path[folder.len()..].split(['/', '.']).next()?;
    (!["lib", "main"].contains(&name)).then_some((order, name))
}

fn position(modules: &str, name: &str) -> Option<usize> {
    modules.split(' ').position(|module| module == name)
}

fn is_identifier_char(c: char) -> bool {
    c.is_alphanumeric() || c == '_'
}

/// The module that follows each mention of a crate. It is empty for a grouped or renamed import, which would
/// hide its modules from this check.
fn modules_used<'a>(line: &'a str, name: &'a str) -> impl Iterator<Item = &'a str> {
    line.split(name).skip(1).filter_map(move |rest| match rest.strip_prefix("::") {
        Some(path) => path.split(|c| !is_identifier_char(c)).next(),
        None => rest.starts_with(" as ").then_some(""),
    })
}

/// The top-level modules that a line names by climbing to the crate's root with `super::`.
fn modules_via_super<'a>(file: &File, line: &'a str) -> Vec<&'a str> {
    let path = file.path.split_once("src/").map_or("", |(_, path)| path);
    let depth = path.trim_end_matches("/mod.rs").split('/').count();
    let to_root = "super::".repeat(depth);
    let paths = line.split(&to_root).skip(1);
    paths.filter_map(|path| path.split(|c| !is_identifier_char(c)).next()).collect()
}

/// The modules in a line that its file may not use.
fn denied_modules<'a>(file: &File, line: &'a str, layers: &'a [String]) -> Vec<&'a str> {
    let local = modules_used(line, "crate").chain(modules_via_super(file, line));
    if let Some((_, modules)) = RESTRICTED_FOLDERS.iter().find(|(path, _)| file.path.starts_with(path)) {
        let used = local.chain(layers.iter().flat_map(|layer| modules_used(line, layer)));
        return used.filter(|used| position(modules, used).is_none()).collect();
    }
    // The manifests decide which other crates it may use.
    let Some((order, own)) = order_and_module(file) else { return Vec::new() };
    // A name that the crate's root exports has no position, and could come from any module.
    let is_denied = |used: &str| position(order, used).is_none_or(|at| Some(at) > position(order, own));
    local.filter(|used| *used != "tests" && is_denied(used)).collect()
}

fn check(tree: &Tree) -> Vec<String> {
    // Every folder may use `text`.
    let layers: Vec<_> =
        LAYERS[1..].iter().map(|name| format!("holdfast_{}", name.replace('-', "_"))).collect();
    let mut findings = Vec::new();
    for file in tree.server_files() {
        // A file's tests are at its end, and may use everything.
        for (at, line) in file.code_lines().take_while(|(_, line)| *line != "mod tests {") {
            let denied = denied_modules(file, line, &layers).into_iter();
            findings.extend(denied.map(|used| format!("{}:{at}: it may not use {used:?}", file.path)));
        }
    }
    findings
}

/// Whether the crate in `crates/NAME` may have this regular dependency.
fn may_depend(name: &str, dependency: &str) -> bool {
    let layer = |name: &str| LAYERS.iter().position(|layer| *layer == name);
    let highest = match name {
        "load-test" if dependency == "holdfast-metrics" => return true,
        "load-test" => layer("base"),
        "config-editor" => layer("config"),
        "runtime" | "metrics" => layer("base"),
        "cassandra" => layer("store"),
        "shard" => layer("history"),
        _ => layer(name).or(layer("history")),
    };
    match dependency.strip_prefix("holdfast-") {
        Some(other) => layer(other) <= highest,
        None => !["tokio", "tracing"].contains(&dependency) || !LAYERS[..5].contains(&name),
    }
}

fn check_manifests(tree: &Tree) -> Vec<String> {
    let mut findings = Vec::new();
    for file in tree.with_suffix("/Cargo.toml") {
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
    for (folder, order) in MODULE_ORDER {
        expect_none(&tree.unmatched_paths(order.split(' ').map(|module| format!("{folder}{module}"))));
    }
    expect_none(&tree.unmatched_paths(RESTRICTED_FOLDERS.map(|(path, _)| path)));
    expect_none(&tree.unmatched_paths(LAYERS.map(|name| format!("crates/{name}/src/"))));
}

#[test]
fn imports_point_down() {
    expect_none(&[check(Tree::repository()), check_manifests(Tree::repository())].concat());
}

#[test]
fn every_module_has_a_position() {
    let modules = Tree::repository().server_files().filter_map(order_and_module);
    let missing = modules.filter(|(order, name)| position(order, name).is_none());
    expect_none(&missing.map(|(_, name)| format!("add {name} to ORDER")).collect::<Vec<_>>());
}

#[test]
fn an_upward_import_is_found() {
    let bad = [
        ("crates/domain/src/session/a.rs", "use crate::agent::X;\n"),
        ("crates/domain/src/agent/a.rs", "use crate::{types, limits};\n"),
        ("crates/store/src/rows/a.rs", "fn f(a: crate::session::Event) {}\n"),
        ("crates/store/src/rows/a.rs", "use holdfast_domain::session::Event;\n"),
        ("crates/store/src/rows/a.rs", "use holdfast_domain as chat;\n"),
        ("crates/store/src/journal/a.rs", "use holdfast_base::{codec, types};\n"),
        ("crates/base/src/types/mod.rs", "use crate::limits::X;\n"),
        ("crates/shard/src/worker/a.rs", "use crate::router::X;\n"),
        ("crates/api/src/policy/a.rs", "use crate::routes::staff::X;\n"),
        ("crates/api/src/policy/mod.rs", "use super::live::X;\n"),
        ("crates/api/src/policy/files/a.rs", "fn f(a: super::super::super::acts::X) {}\n"),
        ("crates/api/src/resource.rs", "use super::{http, routes};\n"),
        ("crates/api/src/http/a.rs", "use crate::ApiState;\n"),
        ("crates/api/Cargo.toml", "[dependencies]\nholdfast-shard.workspace = true\n"),
        ("crates/cassandra/Cargo.toml", "[dependencies]\nholdfast-history.workspace = true\n"),
        ("crates/audit/Cargo.toml", "[dependencies]\nholdfast-api.workspace = true\n"),
        ("crates/load-test/Cargo.toml", "[dependencies]\nholdfast-store.workspace = true\n"),
        ("crates/config/Cargo.toml", "[dependencies]\ntokio = { workspace = true }\n"),
    ];
    for file in bad {
        let tree = Tree::from_files(&[file]);
        assert_eq!(check(&tree).len() + check_manifests(&tree).len(), 1, "{}", file.0);
    }
    let good = [
        ("crates/shard/src/router/a.rs", "use crate::worker::End;\n// use crate::start::X;\n"),
        (
            "crates/shard/src/worker/b.rs",
            "use holdfast_shard_api::X;\nmod tests {\n    use crate::start::X;\n}\n",
        ),
        ("crates/store/src/rows/a.rs", "use holdfast_base::types::Seq;\n"),
        ("crates/api/src/policy/mod.rs", "use super::auth::X;\n"),
        ("crates/api/src/policy/files/a.rs", "use super::super::{live, routes};\n"),
        ("crates/domain/src/session/tests.rs", "use crate::stored::X;\n"),
    ];
    expect_none(&check(&Tree::from_files(&good)));
}
