//! The description of the keys agrees with the reader, and a declaration is all that a key needs.

use std::collections::BTreeSet;

use super::super::level::NEWEST;
use super::super::reader::formats::{Duration, Integer, List, Reference, SECOND_MS, named, nested, secret};
use super::super::reader::{ExportedValue, Findings, Input, SecretVisitor, Section, SourceFile, Table};
use super::super::{KeyInfo, Origin, Secret, Shape, Source, keys, read};

/// Calls `visit` with the header, tag line and keys of every table and variant.
fn each_table(parent: &str, key: &KeyInfo, visit: &mut impl FnMut(&str, &str, &[&KeyInfo])) {
    let Some(table) = key.shape.table() else { return };
    let (path, shape) = match &key.shape {
        Shape::NamedTables(entry, _) => (format!("{parent}{}.x", key.name), &**entry),
        shape => (format!("{parent}{}", key.name), shape),
    };
    let header =
        if matches!(shape, Shape::TableList(..)) { format!("[[{path}]]") } else { format!("[{path}]") };
    if table.variants.is_empty() {
        visit(&header, "", &table.keys.iter().collect::<Vec<_>>());
    }
    for variant in &table.variants {
        let tag = table.variant_key.map(|tag| format!("{tag} = \"{}\"", variant.name)).unwrap_or_default();
        visit(&header, &tag, &table.keys.iter().chain(&variant.keys).collect::<Vec<_>>());
    }
    let all = table.keys.iter().chain(table.variants.iter().flat_map(|variant| &variant.keys));
    all.for_each(|key| each_table(&format!("{path}."), key, visit));
}

#[test]
fn the_reader_allows_exactly_the_described_keys() {
    let mut tables = 0;
    let mut check = |header: &str, tag: &str, described: &[&KeyInfo]| {
        let names =
            described.iter().map(|key| key.name).filter(|name| !tag.starts_with(&format!("{name} =")));
        // The overflow queues of a step are a list within a list.
        let header = header.replace("[[flow.x.", "[[flow.x]]\nqueue = 'q'\n[[flow.x.");
        let text = names.fold(format!("{header}\n{tag}\nunknown = 1\n"), |text, name| text + name + " = 1\n");
        let errors = read(&[Source { name: "c.toml", text: &text }], Origin::New).unwrap_err();
        let error = errors.iter().find(|error| error.key.ends_with(".unknown")).expect(&text);
        let mut allowed: BTreeSet<_> = error.message.split_once("Allowed: ").unwrap().1.split(", ").collect();
        // Only the steps that wait allow it.
        allowed.extend((header == "[[flow.x]]").then_some("within"));
        allowed.extend((tag == "kind = \"knowledge\"").then_some("url"));
        assert_eq!(allowed, described.iter().map(|key| key.name).collect(), "{text}");
        tables += 1;
    };
    keys().keys.iter().for_each(|key| each_table("", key, &mut check));
    assert!(tables > 30, "only {tables} tables were checked");
}

#[test]
fn every_reference_names_a_section() {
    let root = keys();
    let mut check = |header: &str, _: &str, described: &[&KeyInfo]| {
        for key in described {
            let shape =
                if let Shape::List(entry) | Shape::Map(entry) = &key.shape { entry } else { &key.shape };
            if let Shape::Reference(section) = shape {
                assert!(root.keys.iter().any(|known| known.name == *section), "{} of {header}", key.name);
            }
        }
    };
    root.keys.iter().for_each(|key| each_table("", key, &mut check));
}

/// A later release's root, whose `service` has new keys.
#[derive(Debug, PartialEq, Section)]
struct Root {
    /// Services.
    #[key(named())]
    service: std::collections::BTreeMap<String, Extended>,
}

#[derive(Debug, PartialEq, Section)]
struct Extended {
    /// A duration.
    #[key(Duration(SECOND_MS..=9 * SECOND_MS), default = 5 * SECOND_MS)]
    keep: u64,
    /// References.
    #[key(List(Reference("service")))]
    overflow: Vec<String>,
    /// Secrets.
    #[key(List(secret(64, |_| Ok(()))))]
    tokens: Vec<Secret>,
    /// An optional table.
    #[key(nested::<Survey>())]
    survey: Option<Survey>,
}

#[derive(Debug, PartialEq, Section)]
struct Survey {
    /// A number.
    #[key(Integer(1..=9), default = 5, level = NEWEST)]
    stars: u32,
}

fn read_extended(keys: &str) -> (Root, Findings) {
    let text = format!("[service.s]\n{keys}");
    let value = toml::de::DeValue::Table(toml::de::DeTable::parse(&text).unwrap().into_inner());
    let mut findings = Findings::new(Origin::New);
    let file = SourceFile::new("c.toml", &text);
    let root = Table::read(&mut Input::root(&mut findings, &file, &value), "a table", Root::from_table);
    (root.unwrap(), findings)
}

#[test]
fn a_new_key_requires_the_newest_level_and_is_exported_only_when_set() {
    for (keys, new_key, exported) in [
        ("", None, "{  }"),
        ("keep = '7 sec'", None, "{ keep = \"7s\" }"),
        ("survey = { stars = 5 }", Some((NEWEST, "service.s.survey.stars")), "{ survey = {  } }"),
    ] {
        let (root, findings) = read_extended(keys);
        assert_eq!(findings.highest_level_key, new_key.map(|(level, key)| (level, key.to_owned())));
        assert_eq!(ExportedValue::Table(root.service["s"].keys()).into_inline().text, exported);
    }
}

#[test]
fn a_new_key_has_its_bounds_and_references_checked() {
    let (_, findings) = read_extended("keep = '10s'\noverflow = ['s', 't']");
    let errors = [findings.errors, findings.references.check()].concat();
    let keys: Vec<_> = errors.iter().map(|error| error.key.as_str()).collect();
    assert_eq!(keys, ["service.s.keep", "service.s.overflow"]);
}

#[test]
fn a_new_secret_is_hidden_and_fails_closed() {
    let (mut root, _) = read_extended("tokens = ['literal', 'file:token']");
    assert!(ExportedValue::Table(root.service["s"].keys()).into_inline().is_hidden);
    let mut visited = Vec::new();
    root.visit_secrets(&mut SecretVisitor::new(&mut |key, secret| {
        visited.push(key.to_owned());
        secret.file_name().is_none()
    }));
    assert_eq!(visited, ["service.s.tokens.1", "service.s.tokens.2"]);
    assert!(root.service.is_empty());
}
