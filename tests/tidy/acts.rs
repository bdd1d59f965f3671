//! What the compiler cannot require of an act: a way for clients to request it, a test, and its documentation.

use holdfast_api::acts::ACTS;

use super::tree::{File, Tree, expect_none};

const SERVER_ONLY_ACTS: [&str; 7] = [
    "Assign",
    "AttachmentFailed",
    "AttachmentStored",
    "ReceiveChannelEvent",
    "RecordDelivery",
    "StepResponse",
    "StopForErasure",
];

const ACT_SOURCE_FILE: &str = "crates/domain/src/session/input.rs";

fn text<'a>(tree: &'a Tree, path: &str) -> &'a str {
    &tree.0.iter().find(|file| file.path == path).unwrap_or_else(|| panic!("{path} is missing")).text
}

fn variants(tree: &Tree) -> Vec<&str> {
    let body = text(tree, ACT_SOURCE_FILE).lines().skip_while(|line| *line != "pub enum Act {");
    let lines = body.take_while(|line| *line != "}").filter_map(|line| line.strip_prefix("    "));
    let names = lines.filter_map(|line| line.split(|c: char| !c.is_ascii_alphanumeric()).next());
    names.filter(|name| name.starts_with(char::is_uppercase)).collect()
}

/// Whether the file names this variant of `Act`, and not a longer name or one of another enum.
fn mentions(file: &File, variant: &str) -> bool {
    let path = format!("Act::{variant}");
    file.text.split(|c: char| !c.is_ascii_alphanumeric() && c != ':').any(|word| word == path)
}

fn check(tree: &Tree) -> Vec<String> {
    let is_api = |file: &&File| {
        file.path.starts_with("crates/api-types/src/") || file.path.starts_with("crates/api/src/")
    };
    let api: Vec<_> = tree.with_suffix(".rs").filter(is_api).filter(|file| !file.is_test()).collect();
    let tests: Vec<_> = tree
        .with_suffix(".rs")
        .filter(|file| file.path.starts_with("crates/domain/src/session/tests/"))
        .collect();
    let mut findings = Vec::new();
    for variant in variants(tree) {
        if !SERVER_ONLY_ACTS.contains(&variant) && !api.iter().any(|file| mentions(file, variant)) {
            findings.push(format!(
                "Act::{variant}: add it to ACTS in crates/api/src/acts, or to SERVER_ONLY_ACTS"
            ));
        }
        if !tests.iter().any(|file| mentions(file, variant)) {
            findings.push(format!("Act::{variant}: test it in crates/domain/src/session/tests"));
        }
    }
    findings
}

#[test]
fn every_act_is_reachable_and_tested() {
    assert!(variants(Tree::repository()).contains(&"Send"));
    expect_none(&check(Tree::repository()));
}

#[test]
fn an_act_without_a_route_or_a_test_is_found() {
    let declaration = (ACT_SOURCE_FILE, "pub enum Act {\n    #[peer(1)]\n    Flag { reason: String },\n}\n");
    let others = ("crates/api-types/src/acts.rs", "BotAct::Flag; Act::Flagged");
    assert_eq!(check(&Tree::from_files(&[declaration, others])).len(), 2);
    let route = ("crates/api-types/src/acts.rs", "Ok(Act::Flag {");
    let test = ("crates/domain/src/session/tests/a.rs", "Act::Flag");
    expect_none(&check(&Tree::from_files(&[declaration, route, test])));
}

#[test]
fn every_act_route_is_in_the_manual() {
    let tree = Tree::repository();
    let manual =
        ["customer", "staff"].map(|page| text(tree, &format!("docs/integration/{page}-api.md"))).concat();
    let document: serde_json::Value =
        serde_json::from_str(include_str!("../../docs/openapi/staff.json")).expect("JSON");
    let mut findings = Vec::new();
    for act in ACTS {
        let mut paths = document["paths"].as_object().expect("paths").iter();
        let (path, _) = paths.find(|(_, item)| item["post"]["operationId"] == act.op).expect("bless first");
        let row = format!("`POST {}`", path.replace("/v1/sessions/{session}", "…"));
        if !manual.contains(&row) {
            findings.push(format!("docs/integration: add a row for {row}"));
        }
    }
    expect_none(&findings);
}
