//! Reads the test's lists, and checks that they name every route, act and outbound request.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::LazyLock;

use regex::Regex;

use crate::access::openapi::ApiSpec;
use crate::access::script::Request;

const OPTIONS: [&str; 11] = [
    "name",
    "each",
    "after_step",
    "weight",
    "on",
    "then",
    "covers",
    "until",
    "may_fail",
    "header",
    "not_minimal",
];

/// The enums whose variants are acts or kinds of outbound requests.
const COVERED_ENUMS: [(&str, &str); 5] = [
    ("Act", "crates/domain/src/session/input.rs"),
    ("OutboundRequest", "crates/domain/src/session/effects/outbound.rs"),
    ("TargetKind", "crates/domain/src/session/event/messaging/delivery.rs"),
    ("Kind", "crates/integrations/src/health/mod.rs"),
    ("Feature", "crates/integrations/src/model/mod.rs"),
];
/// A source file with one of these sends to another system.
const OUTBOUND_CALLS: [&str; 5] =
    ["http::send", "http::start", "smtp::deliver(", "email_staff(", "LazyClient::new("];

pub static OPERATIONS: LazyLock<Vec<RequestTemplate>> = LazyLock::new(|| read_templates("operations.txt"));
pub static OUTPUTS: LazyLock<Vec<RequestTemplate>> = LazyLock::new(|| read_templates("outputs.txt"));

pub struct RequestTemplate {
    pub text: String,
    pub request: Request,
}

impl RequestTemplate {
    pub fn has(&self, option: &str) -> bool {
        !self.request.option(option).is_empty()
    }

    pub fn name(&self) -> Option<&str> {
        self.request.option("name").first().copied()
    }

    pub fn weight(&self) -> usize {
        self.request.option("weight").first().map_or(1, |weight| weight.parse().expect(&self.text))
    }

    pub fn tags(&self) -> impl Iterator<Item = &str> {
        self.request.option("on").into_iter().flat_map(str::split_whitespace)
    }
}

pub fn read(file: &str) -> String {
    std::fs::read_to_string(format!("tests/it/disclosure/{file}")).expect(file)
}

pub fn parse(text: &str) -> Request {
    Request::with_options(text, &OPTIONS)
}

fn read_templates(file: &str) -> Vec<RequestTemplate> {
    let text = read(file).replace("\\n\n    --", "\\n--").replace("\n    ", " ");
    let lines = text.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    lines.map(|line| RequestTemplate { text: line.to_owned(), request: parse(line) }).collect()
}

fn variants(name: &str, file: &str) -> Vec<String> {
    let source = std::fs::read_to_string(file).expect(file);
    let body = source.split(&format!("pub enum {name} {{")).nth(1).and_then(|rest| rest.split("\n}").next());
    let variant = Regex::new(r"(?m)^    (?:#\[.*?\] )?([A-Z]\w*)").expect("a pattern");
    variant.captures_iter(body.expect(name)).map(|found| format!("{name}::{}", &found[1])).collect()
}

/// The files that send, by their path below `src`.
fn sending_files(path: &Path) -> Vec<String> {
    if let Ok(entries) = path.read_dir() {
        return entries.flatten().flat_map(|entry| sending_files(&entry.path())).collect();
    }
    let sends =
        || std::fs::read_to_string(path).is_ok_and(|text| OUTBOUND_CALLS.iter().any(|it| text.contains(it)));
    let name = path.to_str().and_then(|path| path.split_once("/src/"));
    name.filter(|_| sends()).map(|(_, name)| name.to_owned()).into_iter().collect()
}

#[test]
fn every_route_act_and_outbound_request_is_tested_or_exempt() {
    let api = ApiSpec::read();
    let mut all: BTreeSet<String> = api.operation_names().collect();
    all.extend(COVERED_ENUMS.iter().flat_map(|(name, file)| variants(name, file)));
    let crates = ["integrations", "api", "api-types", "files", "decision-log"];
    all.extend(crates.iter().flat_map(|name| sending_files(Path::new(&format!("crates/{name}/src")))));

    let mut listed = BTreeSet::new();
    for line in OPERATIONS.iter().chain(&*OUTPUTS) {
        listed.extend(api.name_of(&line.request));
        for names in line.request.option("covers") {
            let is_route = names.contains(" /");
            listed.extend(names.split(|c| c == ' ' && !is_route).map(str::to_owned));
        }
    }
    for group in read("exempt.txt").split("\n\n").skip(1) {
        assert!(group.starts_with("# "), "a group in exempt.txt must start with its reason: {group}");
        for name in group.lines().filter(|line| !line.starts_with('#')) {
            assert!(listed.insert(name.to_owned()), "{name} is already listed; remove it from exempt.txt");
        }
    }
    let missing = &all - &listed;
    let unknown = &listed - &all;
    assert!(
        missing.is_empty(),
        "add to operations.txt, outputs.txt or exempt.txt in tests/it/disclosure: {missing:#?}"
    );
    assert!(unknown.is_empty(), "these no longer exist; remove them from tests/it/disclosure: {unknown:#?}");
}
