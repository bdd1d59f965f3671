//! Rooms use the modules above them in the map of `src/lib.rs`, and no others.

use super::tree::{File, Tree, expect_none};

/// The map, top to bottom; a module may use what stands above it.
const MAP: [&str; 23] = [
    "codec",
    "limits",
    "metrics",
    "types",
    "text",
    "masking",
    "center",
    "contact",
    "flow",
    "session",
    "agent",
    "routing",
    "runtime",
    "store",
    "shard",
    "cassandra",
    "files",
    "decisions",
    "json",
    "scenes",
    "outbound",
    "edge",
    "node",
];

/// The folders of `shard`, in the same way.
const SHARD: [&str; 14] = [
    "api",
    "wire",
    "config",
    "history",
    "fence",
    "generation",
    "takeovers",
    "services",
    "matchmaker",
    "directory",
    "worker",
    "membership",
    "router",
    "start",
];

/// Modules that may use less than what stands above them, by path.
const NARROW: [(&str, &[&str]); 11] = [
    // Nouns have no behaviour of others in them.
    ("src/types/", &["codec"]),
    ("src/text/", &[]),
    ("src/masking/", &[]),
    // A server far away is waited for, tried again and counted; the port itself knows no rule and no chat.
    ("src/cassandra/", &["types", "limits", "store", "runtime"]),
    ("src/store/rows/", &["types", "limits", "store"]),
    // The rules have no IO of their own.
    ("src/store/journal/", &["types", "limits", "store"]),
    // Pure modules count nothing: what they decide is counted by whoever performs it.
    ("src/center/", &["types", "text", "limits", "masking"]),
    ("src/contact/", &["codec", "types", "text", "center"]),
    ("src/flow/", &["types", "limits", "center"]),
    ("src/session/", &["codec", "types", "text", "limits", "masking", "center", "contact", "flow"]),
    ("src/metrics/", &[]),
];

/// The modules of the core that `crates/tools` may use: it tests a node only through the public API.
const TOOLS: [&str; 5] = ["limits", "types", "text", "masking", "runtime"];

fn allowed(file: &File, used: &str) -> bool {
    let module = file.module();
    if used == module || ["lib", "main"].contains(&module) {
        return true;
    }
    if let Some((_, modules)) = NARROW.iter().find(|(path, _)| file.place().starts_with(path)) {
        return modules.contains(&used);
    }
    let place = |name: &str| MAP.iter().position(|module| *module == name);
    matches!((place(module), place(used)), (Some(own), Some(other)) if other < own)
}

/// The modules that one line of code names.
fn used(line: &str) -> impl Iterator<Item = &str> {
    named(line, "crate::")
}

/// What stands behind the beginning of a path.
fn named<'a>(line: &'a str, path: &str) -> impl Iterator<Item = &'a str> {
    line.split(path).skip(1).map(|rest| {
        let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(rest.len());
        &rest[..end]
    })
}

/// Whether a folder of `shard` may use what a path below `crate::shard::` names; its own tests it may always.
fn allowed_in_shard(file: &File, used: &str) -> bool {
    let own = file.place().strip_prefix("src/shard/").and_then(|below| below.split_once('/'));
    let Some((own, _)) = own else { return true };
    let place = |name: &str| SHARD.iter().position(|folder| *folder == name);
    used == own
        || used == "tests"
        || matches!((place(own), place(used)), (Some(own), Some(used)) if used < own)
}

fn check(tree: &Tree) -> Vec<String> {
    let mut findings = Vec::new();
    for file in tree.server() {
        // Tests in a file stand at its end, and may use everything.
        let tests = file.text.lines().position(|line| line == "mod tests {").unwrap_or(usize::MAX);
        for (at, line) in file.code().take_while(|(at, _)| *at <= tests) {
            for used in named(line, "crate::shard::").filter(|used| !allowed_in_shard(file, used)) {
                findings.push(format!("{}:{at}: it may not use shard::{used}", file.path));
            }
            // An empty name is a grouped import, `use crate::{…}`: written out, so that each arrow has a line.
            for used in used(line).filter(|used| !allowed(file, used)) {
                findings.push(format!("{}:{at}: {} may not use {used:?}", file.path, file.module()));
            }
        }
    }
    for file in tree.shipped().filter(|file| file.path.starts_with("crates/tools/")) {
        for (at, line) in file.code() {
            for used in named(line, "holdfast_core::").filter(|used| !TOOLS.contains(used)) {
                findings.push(format!("{}:{at}: the tools may not use {used:?}", file.path));
            }
        }
    }
    findings
}

#[test]
fn the_import_rules_name_existing_folders() {
    let tree = Tree::repository();
    expect_none(&tree.unmatched(MAP.map(|module| format!("src/{module}"))));
    expect_none(&tree.unmatched(NARROW.map(|(path, _)| path)));
    assert!(tree.holds("crates/tools/src"));
}

#[test]
fn arrows_point_one_way() {
    expect_none(&check(Tree::repository()));
}

#[test]
fn every_folder_of_the_shard_has_its_place() {
    let tree = Tree::repository();
    let below = tree.server().filter_map(|file| file.place().strip_prefix("src/shard/")?.split_once('/'));
    let strangers = below.filter(|(folder, _)| !SHARD.contains(folder)).map(|(folder, _)| folder.to_owned());
    expect_none(&strangers.collect::<Vec<_>>());
}

#[test]
fn every_room_is_in_the_map() {
    let tree = Tree::repository();
    let libs = tree.0.iter().filter(|file| file.place() == "src/lib.rs");
    let modules =
        libs.flat_map(File::code).filter_map(|(_, line)| line.strip_prefix("pub mod ")?.strip_suffix(';'));
    let missing: Vec<String> =
        modules.filter(|module| !MAP.contains(module)).map(ToOwned::to_owned).collect();
    expect_none(&missing);
}

#[test]
fn an_arrow_the_wrong_way_is_found() {
    let bad = [
        ("src/session/a.rs", "use crate::shard::api::Door;\n"),
        ("src/session/b.rs", "use crate::store::rows::Rows;\n"),
        ("src/store/rows/a.rs", "fn f(a: crate::session::Event) {}\n"),
        ("src/edge/a.rs", "use crate::node::config::Settings;\n"),
        ("crates/tools/src/a.rs", "use holdfast_core::shard::X;\n"),
        ("src/agent/a.rs", "use crate::{types, limits};\n"),
        ("src/types/mod.rs", "use crate::limits::X;\n"),
        ("src/shard/worker/a.rs", "use crate::shard::router::X;\n"),
        ("src/shard/api/a.rs", "fn f(a: crate::shard::worker::End) {}\n"),
    ];
    for file in bad {
        assert_eq!(check(&Tree::of(&[file])).len(), 1, "{}", file.0);
    }
    let good = [
        ("src/shard/router/a.rs", "use crate::shard::worker::End;\n"),
        (
            "src/shard/worker/b.rs",
            "use crate::shard::api::X;\nmod tests {\n    use crate::shard::start::X;\n}\n",
        ),
        ("src/edge/a.rs", "use crate::shard::api::Door;\n// use crate::node::cli;\n"),
        ("src/node/cli/a.rs", "use holdfast_tools::load;\n"),
        ("src/session/tests.rs", "use crate::shard::api::Door;\n"),
    ];
    expect_none(&check(&Tree::of(&good)));
}
