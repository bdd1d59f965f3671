//! The OpenAPI schemas describe the snapshots exactly, and every event and frame has a snapshot.

use std::collections::BTreeSet;

use holdfast_api::acts::ACTS;
use holdfast_api::http::{Surface, body};
use holdfast_api_types::acts::ActBody as _;
use holdfast_api_types::bodies;
use holdfast_api_types::frames::Frame;
use serde_json::{Value, json};

struct Schemas(Value);

fn items(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

fn ref_name(reference: &Value) -> Option<&str> {
    reference["$ref"].as_str()?.rsplit('/').next()
}

impl Schemas {
    fn of(surface: Surface) -> Self {
        let mut document: Value = serde_json::from_str(&holdfast_api::openapi(surface)).expect("JSON");
        Self(document["components"]["schemas"].take())
    }

    fn variant_names(&self, union: &str) -> BTreeSet<&str> {
        items(&self.0[union]["oneOf"]).map(|variant| ref_name(variant).expect("a named variant")).collect()
    }

    /// The values of the tag `field` in a union's variants.
    fn tags(&self, union: &str, field: &str) -> BTreeSet<&str> {
        let tag = |name: &str| self.0[name]["properties"][field]["enum"][0].as_str();
        self.variant_names(union).into_iter().filter_map(tag).collect()
    }

    fn resolve<'a>(&'a self, schema: &'a Value) -> &'a Value {
        ref_name(schema).map_or(schema, |name| &self.0[name])
    }

    /// Validates `value`. Unlike JSON Schema, this also rejects a field that is not described.
    fn is_valid(&self, schema: &Value, value: &Value) -> bool {
        let schema = self.resolve(schema);
        if schema["oneOf"].is_array() {
            return items(&schema["oneOf"]).filter(|variant| self.is_valid(variant, value)).count() == 1;
        }
        let parts: Vec<_> = items(&schema["allOf"]).map(|part| self.resolve(part)).chain([schema]).collect();
        let has_type = |name: &str| {
            parts.iter().any(|part| part["type"] == name || items(&part["type"]).any(|kind| kind == name))
        };
        let allows_field = |(name, field): (&String, &Value)| {
            let described = parts.iter().find_map(|part| part["properties"].get(name));
            described
                .or(schema.get("additionalProperties"))
                .is_some_and(|schema| self.is_valid(schema, field))
        };
        match value {
            Value::Null => has_type("null"),
            Value::Bool(_) => has_type("boolean"),
            Value::Number(_) => has_type("integer"),
            Value::String(_) => {
                has_type("string") && schema["enum"].as_array().is_none_or(|all| all.contains(value))
            }
            Value::Array(all) => {
                has_type("array") && all.iter().all(|item| self.is_valid(&schema["items"], item))
            }
            Value::Object(fields) => {
                let mut required =
                    parts.iter().flat_map(|part| items(&part["required"])).filter_map(Value::as_str);
                has_type("object")
                    && required.all(|name| fields.contains_key(name))
                    && fields.iter().all(allows_field)
            }
        }
    }

    /// Asserts that each snapshot line with `prefix` is one variant of `union`; returns the other variants.
    #[track_caller]
    fn unused_variants(&self, union: &str, snapshot: &str, prefix: &str) -> BTreeSet<&str> {
        let mut unused = self.variant_names(union);
        for line in snapshot.lines().filter(|line| line.starts_with(prefix)) {
            let value = serde_json::from_str(line.split_once(' ').expect("a name and JSON").1).expect("JSON");
            assert!(self.is_valid(&self.0[union], &value), "{union} does not describe {line}");
            unused.retain(|name| !self.is_valid(&self.0[*name], &value));
        }
        unused
    }
}

#[test]
fn every_event_kind_has_a_snapshot_that_its_schema_describes() {
    for (surface, reader) in [(Surface::Public, "customer/"), (Surface::Staff, "staff/")] {
        let schemas = Schemas::of(surface);
        let unused = schemas.unused_variants("Event", include_str!("events.txt"), reader);
        assert!(unused.is_empty(), "add {unused:?} to tests/golden/session_event_v1.hex and events.txt");
    }
}

#[test]
fn every_server_frame_has_a_snapshot_that_its_schema_describes() {
    let public = Schemas::of(Surface::Public);
    let staff = Schemas::of(Surface::Staff);
    let snapshot = include_str!("frames.txt");
    public.unused_variants("CustomerServerFrame", snapshot, "customer/");
    public.unused_variants("StreamPayload", snapshot, "sse/");
    let unused = staff.unused_variants("StaffServerFrame", snapshot, "staff/");
    assert!(unused.is_empty(), "record {unused:?} in tests/it/api/snapshots/frames.rs");
}

#[test]
fn an_undescribed_or_missing_field_is_found() {
    let schemas = Schemas::of(Surface::Public);
    let allows = |frame: Value| schemas.is_valid(&schemas.0["CustomerServerFrame"], &frame);
    assert!(allows(json!({"typing": {"party": 1, "on": true}})));
    assert!(!allows(json!({"typing": {"party": 1}})));
    assert!(!allows(json!({"typing": {"party": 1, "on": true, "more": 1}})));
    assert!(!allows(json!({"typing": {"party": 1, "on": true, "preview": null}})));
}

#[test]
fn every_socket_operation_has_a_schema() {
    let detail = body::parse::<Frame<'_>>(br#"{"op":"-"}"#).expect_err("an unknown operation").detail;
    let flat = detail.split_once("one of: ").expect("a list of operations").1.split(", ");
    let socket_only = ["end_consult", "resend", "retract"];
    let parsed: BTreeSet<&str> = flat.chain(ACTS.iter().map(|act| act.op)).chain(socket_only).collect();
    assert_eq!(Schemas::of(Surface::Staff).tags("StaffClientFrame", "op"), parsed);
    let public = Schemas::of(Surface::Public);
    let customer = public.tags("CustomerClientFrame", "op");
    assert!(customer.contains("send") && !customer.contains("transfer"), "{customer:?}");
}

#[test]
fn every_event_type_is_in_the_api_guide() {
    let schemas = Schemas::of(Surface::Staff);
    let guide = include_str!("../../../../docs/integration/customer-api.md");
    let table = guide.split_once("| Type | Fields |").expect("the table of events").1;
    let first_cells = table.lines().skip(1).map_while(|row| row.split('|').nth(1));
    let listed = first_cells.flat_map(|cell| cell.split('`').skip(1).step_by(2));
    assert_eq!(listed.chain(["settled", "later"]).collect::<BTreeSet<_>>(), schemas.tags("Event", "type"));
}

#[test]
fn every_notice_kind_can_be_sent() {
    let error = |kind: &str| {
        let body: bodies::Notice = serde_json::from_value(json!({"kind": kind})).expect("a notice");
        body.into_act().act.err().filter(|problem| problem.field.as_deref() == Some("kind"))
    };
    let schemas = Schemas::of(Surface::Staff);
    let expected = error("-").expect("an unknown kind").detail;
    let kinds = schemas.tags("Event", "kind");
    assert_eq!(expected.split_once("one of ").expect("a list").1.split(", ").collect::<BTreeSet<_>>(), kinds);
    for kind in kinds {
        assert_eq!(error(kind), None, "parse the kind `{kind}` in crates/api-types/src/acts/mod.rs");
    }
}
