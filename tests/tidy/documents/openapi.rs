//! Checks that `docs/openapi` is up to date, and that the API is still compatible with the latest release.
//!
//! `HOLDFAST_BLESS=1 cargo test --test tidy` updates `docs/openapi`. That release's documents are in
//! `tests/golden`, minified and without their descriptions.

use std::cell::RefCell;
use std::collections::BTreeSet;

use holdfast::ops;
use holdfast_api::http::Surface;
use holdfast_api::openapi;
use serde_json::Value;

use super::generated::assert_up_to_date;
use crate::tidy::tree::expect_none;

/// Keys that contain only documentation. Their values may change freely.
const DOCUMENTATION_KEYS: [&str; 6] = ["description", "summary", "tags", "example", "examples", "info"];

/// The operations whose only `409` was `level_too_low`, for a level that every store now has.
const WITHOUT_409: &str = include_str!("../../golden/openapi_without_409.txt");

/// Compares two OpenAPI documents, and collects the breaking changes with their locations.
struct Comparison<'a> {
    old: &'a Value,
    new: &'a Value,
    /// The references that are being compared. A recursive schema leads back to one.
    enclosing_refs: Vec<Value>,
    /// The pairs of references that are compatible, in a request or in a response.
    compatible_refs: &'a RefCell<BTreeSet<(String, String, bool)>>,
    findings: Vec<String>,
}

impl Comparison<'_> {
    fn breaking_changes(old: &Value, new: &Value) -> Vec<String> {
        let compatible = &RefCell::default();
        let mut all = Comparison {
            old,
            new,
            compatible_refs: compatible,
            enclosing_refs: Vec::new(),
            findings: Vec::new(),
        };
        all.compare(&old["paths"], &new["paths"], "", false);
        all.findings
    }

    /// Compares an old value with a new one. `in_request` is true if the values describe what a client sends.
    /// A request must not require a field that used to be optional or absent.
    fn compare(&mut self, old: &Value, new: &Value, at: &str, in_request: bool) {
        let pair = old["$ref"].as_str().zip(new["$ref"].as_str());
        let pair = pair.map(|(old, new)| (old.to_owned(), new.to_owned(), in_request));
        let is_known = pair.as_ref().is_some_and(|pair| self.compatible_refs.borrow().contains(pair));
        if is_known || old.get("$ref").is_some() && self.enclosing_refs.contains(old) {
            return;
        }
        let (depth, found) = (self.enclosing_refs.len(), self.findings.len());
        self.enclosing_refs.extend(old.get("$ref").map(|_| old.clone()));
        self.compare_resolved(resolve(self.old, old), resolve(self.new, new), at, in_request);
        self.enclosing_refs.truncate(depth);
        self.compatible_refs.borrow_mut().extend(pair.filter(|_| self.findings.len() == found));
    }

    fn compare_resolved(&mut self, old: &Value, new: &Value, at: &str, in_request: bool) {
        match (old, new) {
            (Value::Object(olds), Value::Object(news)) => {
                // The keys of a `properties` object are field names, so they never count as documentation.
                let is_documentation =
                    |key: &str| DOCUMENTATION_KEYS.contains(&key) && !at.ends_with(" properties");
                for (key, old) in olds.iter().filter(|(key, _)| !is_documentation(key)) {
                    let at = format!("{at} {key}");
                    let in_request = in_request || ["requestBody", "parameters"].contains(&key.as_str());
                    match news.get(key) {
                        Some(new) if key == "required" && in_request => {
                            self.compare(new, old, &at, in_request)
                        }
                        Some(new) => self.compare(old, new, &at, in_request),
                        None if key == "required" && in_request => {}
                        // An object schema that now uses `allOf` may omit `type`.
                        None if key == "type" && old == "object" && news.contains_key("allOf") => {}
                        None => self.findings.push(format!("{at}: was removed")),
                    }
                }
                let is_required = |value: &Value| *value == Value::Bool(true) || value.is_array();
                if in_request
                    && !olds.contains_key("required")
                    && news.get("required").is_some_and(is_required)
                {
                    self.findings.push(format!("{at}: now requires {}", news["required"]));
                }
            }
            (Value::Array(olds), Value::Array(news)) => {
                for old in olds {
                    let same = |new: &&Value| match old.get("name") {
                        Some(name) => new.get("name") == Some(name) && new.get("in") == old.get("in"),
                        None => self.accepts(old, new, in_request),
                    };
                    match news.iter().find(same) {
                        Some(new) => self.compare(old, new, &format!("{at} {}", old["name"]), in_request),
                        None => self.findings.push(format!("{at}: {old} was removed")),
                    }
                }
                let is_required =
                    |new: &&Value| new["required"] == Value::Bool(true) && new["in"].is_string();
                for new in news.iter().filter(is_required) {
                    if !olds.iter().any(|old| old["name"] == new["name"]) {
                        self.findings.push(format!("{at}: now requires {}", new["name"]));
                    }
                }
            }
            // A required parameter or body may become optional. The recursive call above swaps `old` and
            // `new` for the `required` key of a request. A change from true to false therefore appears here
            // as a change from false to true.
            (Value::Bool(false), Value::Bool(true)) if in_request && at.ends_with(" required") => {}
            // A response may become stricter: a nullable field may stop being nullable.
            (Value::Array(olds), _) if !in_request && at.ends_with(" type") && olds.contains(new) => {}
            _ if old == new => {}
            _ => self.findings.push(format!("{at}: {old} became {new}")),
        }
    }

    fn accepts(&self, old: &Value, new: &Value, in_request: bool) -> bool {
        let mut trial =
            Comparison { enclosing_refs: self.enclosing_refs.clone(), findings: Vec::new(), ..*self };
        trial.compare(old, new, "", in_request);
        trial.findings.is_empty()
    }
}

/// Resolves a `$ref`, so that renaming or extracting a schema is not reported as a change.
fn resolve<'a>(document: &'a Value, value: &'a Value) -> &'a Value {
    let name = value.get("$ref").and_then(|path| path.as_str()?.strip_prefix("#/components/schemas/"));
    name.map_or(value, |name| &document["components"]["schemas"][name])
}

pub(super) fn documents() -> [(&'static str, Value); 3] {
    [("public", openapi(Surface::Public)), ("staff", openapi(Surface::Staff)), ("admin", ops::openapi())]
        .map(|(name, text)| (name, serde_json::from_str(&text).expect("a document")))
}

#[test]
fn the_documents_are_up_to_date() {
    for (name, document) in documents() {
        let page = serde_json::to_string_pretty(&document).expect("JSON");
        assert_up_to_date(&format!("docs/openapi/{name}.json"), &format!("{page}\n"));
    }
}

#[test]
fn the_api_stays_compatible_with_the_latest_release() {
    let released = [
        include_str!("../../golden/openapi_public.json"),
        include_str!("../../golden/openapi_staff.json"),
        include_str!("../../golden/openapi_admin.json"),
    ];
    for (old, (_, new)) in released.into_iter().zip(documents()) {
        let mut old: Value = serde_json::from_str(old).expect("a document");
        for (method, path) in WITHOUT_409.lines().filter_map(|line| line.split_once(' ')) {
            let responses = old["paths"].get_mut(path).and_then(|it| it[method]["responses"].as_object_mut());
            responses.map(|responses| responses.remove("409"));
        }
        expect_none(&Comparison::breaking_changes(&old, &new));
    }
}

#[test]
fn breaking_changes_are_found() {
    let old: Value = serde_json::from_str(include_str!("../../golden/openapi_public.json")).expect("JSON");
    assert!(Comparison::breaking_changes(&old, &old).is_empty());
    let after = |path: &str, value: Option<Value>| {
        let mut new = old.clone();
        let (above, last) = path.rsplit_once('>').expect("a path");
        let place = above.split('>').fold(&mut new, |value, key| &mut value[key]);
        match value {
            Some(value) => place[last] = value,
            None => drop(place.as_object_mut().expect("an object").remove(last)),
        }
        Comparison::breaking_changes(&old, &new).len()
    };
    let send = "paths>/v1/sessions/{session}/messages>post";
    let schemas = "components>schemas";
    for (path, value) in [
        ("paths>/v1/sessions".to_owned(), None),
        (format!("{send}>responses>409"), None),
        (format!("{send}>operationId"), Some("other".into())),
        (format!("{schemas}>Create>properties>service"), None),
        (format!("{schemas}>Create>required"), Some(vec!["service", "nick"].into())),
        (format!("{schemas}>Send>properties>id>type"), Some("string".into())),
        (format!("{schemas}>Written>properties>party>type"), Some("string".into())),
        (format!("{schemas}>Entered>required"), Some(Value::Array(Vec::new()))),
    ] {
        assert!(after(&path, value) > 0, "{path}");
    }
    for (path, value) in [
        ("paths>/v1/more".to_owned(), Some(old["paths"]["/v1/sessions"].clone())),
        (format!("{send}>summary"), Some("Other words".into())),
        (format!("{schemas}>Entered>properties>more"), Some(Value::Null)),
        (format!("{schemas}>Written>properties>party>type"), Some("integer".into())),
        (format!("{schemas}>Create>required"), None),
    ] {
        assert_eq!(after(&path, value), 0, "{path}");
    }
}
