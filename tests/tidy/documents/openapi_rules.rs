//! What client generators need from the OpenAPI documents: a schema for every response, and stable, unique names.
//! `tests/openapi` checks that the server's responses match those schemas.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::openapi::documents;
use crate::tidy::tree::expect_none;

/// Released names: `DOCUMENT METHOD PATH OPERATION_ID` and `DOCUMENT schema NAME`.
const RELEASED_NAMES: &str = include_str!("../../golden/openapi_names.txt");
const BODYLESS_STATUSES: [&str; 4] = ["101", "204", "416", "303"];
/// Fields whose shape the configuration of an action decides.
const FREE_FORM_FIELDS: [&str; 2] = ["ActionChoice.parameters.", "ActionTest.request."];

fn entries(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

/// Every operation, with its method and path.
fn operations(document: &Value) -> impl Iterator<Item = (String, &Value)> {
    entries(&document["paths"]).flat_map(|(path, item)| {
        entries(item).map(move |(method, operation)| (format!("{method} {path}"), operation))
    })
}

fn operation_id(operation: &Value) -> &str {
    operation["operationId"].as_str().unwrap_or_default()
}

/// Collects `schema` and every schema that it contains or refers to, by location.
fn collect_schemas<'a>(
    document: &'a Value,
    at: String,
    schema: &'a Value,
    found: &mut BTreeMap<String, &'a Value>,
) {
    if let Some(name) = schema["$ref"].as_str().and_then(|path| path.rsplit('/').next()) {
        return collect_schemas(document, name.to_owned(), &document["components"]["schemas"][name], found);
    }
    if found.insert(at.clone(), schema).is_some() {
        return;
    }
    let nested = ["items", "additionalProperties"].map(|key| (key.to_owned(), &schema[key]));
    let properties = entries(&schema["properties"]).map(|(name, property)| (name.clone(), property));
    let members = ["oneOf", "anyOf", "allOf"].iter().filter_map(|key| schema[key].as_array()).flatten();
    let members = members.enumerate().map(|(index, member)| (index.to_string(), member));
    for (name, part) in properties.chain(nested).chain(members).filter(|(_, part)| part.is_object()) {
        collect_schemas(document, format!("{at}.{name}"), part, found);
    }
}

fn is_untyped(schema: &Value) -> bool {
    let has = |keys: &[&str]| keys.iter().any(|key| schema.get(key).is_some());
    let is_typed_map = schema["additionalProperties"].is_object();
    let is_object = !has(&["type"]) || has_type(schema, "object");
    is_object && !is_typed_map && !has(&["properties", "oneOf", "anyOf", "allOf", "const", "enum"])
}

fn has_type(schema: &Value, name: &str) -> bool {
    schema["type"] == name || schema["type"].as_array().is_some_and(|types| types.contains(&name.into()))
}

fn is_nullable(schema: &Value) -> bool {
    has_type(schema, "null") || schema["oneOf"].as_array().into_iter().flatten().any(is_nullable)
}

fn check_responses(document: &Value) -> Vec<String> {
    let mut findings = Vec::new();
    let mut sent = BTreeMap::new();
    let mut received = BTreeMap::new();
    for (route, operation) in operations(document) {
        for (media_type, content) in entries(&operation["requestBody"]["content"]) {
            collect_schemas(document, format!("{route} {media_type}"), &content["schema"], &mut received);
        }
        for (status, response) in entries(&operation["responses"]) {
            if entries(&response["content"]).next().is_none() && !BODYLESS_STATUSES.contains(&status.as_str())
            {
                findings.push(format!("{route} {status}: the response has no schema; add `body = TYPE`"));
            }
            for (media_type, content) in entries(&response["content"]) {
                collect_schemas(
                    document,
                    format!("{route} {status} {media_type}"),
                    &content["schema"],
                    &mut sent,
                );
            }
        }
    }
    for (at, schema) in &sent {
        if is_untyped(schema) && !FREE_FORM_FIELDS.iter().any(|field| at.starts_with(field)) {
            findings.push(format!("{at}: the schema is missing or a bare object; use a struct"));
        }
        // Serde either always omits `None` or always writes null. Only a client may do both.
        let is_required =
            |name: &str| schema["required"].as_array().is_some_and(|all| all.contains(&name.into()));
        let vague =
            entries(&schema["properties"]).filter(|(name, field)| is_nullable(field) && !is_required(name));
        findings.extend(vague.filter(|_| !received.contains_key(at)).map(|(name, _)| {
            format!("{at}.{name}: add `#[schema(nullable = false)]` if `None` is omitted, else `#[schema(required)]`")
        }));
    }
    findings
}

fn check_names(name: &str, document: &Value, released: &str) -> Vec<String> {
    let released: BTreeSet<&str> =
        released.lines().filter_map(|line| line.strip_prefix(name)).map(str::trim).collect();
    let line = |route: &str, operation: &Value| format!("{route} {}", operation_id(operation));
    let schemas = entries(&document["components"]["schemas"]).map(|(name, _)| format!("schema {name}"));
    let current: BTreeSet<String> =
        operations(document).map(|(route, operation)| line(&route, operation)).chain(schemas).collect();
    let gone = released.iter().filter(|line| !current.contains(**line));
    let mut findings: Vec<String> =
        gone.map(|line| format!("{name}: the released `{line}` is gone")).collect();
    for (route, operation) in operations(document) {
        let id = operation_id(operation);
        // Generators make one module or class per tag, so a released duplicate needs a tag of its own.
        let is_released = released.contains(line(&route, operation).as_str());
        let conflict = operations(document).find(|(other_route, other)| {
            *other_route != route
                && operation_id(other) == id
                && (!is_released || other["tags"] == operation["tags"])
        });
        findings.extend(
            conflict.map(|(other, _)| format!("{name}: {route}: {other} has the operation id `{id}` too")),
        );
    }
    findings
}

#[test]
fn every_response_has_a_schema() {
    for (_, document) in documents() {
        expect_none(&check_responses(&document));
    }
}

#[test]
fn released_names_stay_and_new_operation_ids_are_unique() {
    for (name, document) in documents() {
        expect_none(&check_names(name, &document, RELEASED_NAMES));
    }
}

#[test]
fn a_missing_or_vague_response_schema_is_found() {
    let count = |response: Value, schema: Value| {
        let paths = json!({"/a": {"get": {"responses": {"200": response}}}});
        check_responses(&json!({"paths": paths, "components": {"schemas": {"A": schema}}})).len()
    };
    let typed = json!({"content": {"application/json": {"schema": {"$ref": "#/components/schemas/A"}}}});
    let with_field =
        |field: Value| count(typed.clone(), json!({"type": "object", "properties": {"b": field}}));
    assert_eq!(with_field(json!({"type": "object", "additionalProperties": {"type": "string"}})), 0);
    assert_eq!(with_field(json!({"type": "array", "items": {"type": "object"}})), 1);
    assert_eq!(with_field(json!({})), 1);
    assert_eq!(with_field(json!({"type": ["string", "null"]})), 1);
    assert_eq!(count(typed.clone(), json!({"type": "object"})), 1);
    assert_eq!(count(typed.clone(), Value::Null), 1);
    assert_eq!(count(json!({"content": {"text/csv": {}}}), Value::Null), 1);
    assert_eq!(count(json!({"description": "OK"}), Value::Null), 1);
}

#[test]
fn a_duplicate_or_renamed_operation_id_is_found() {
    let count = |released: &str, id: &str, tag: &str| {
        let get = |id: &str, tag: &str| json!({"get": {"operationId": id, "tags": [tag]}});
        check_names("api", &json!({"paths": {"/a": get("show", "a"), "/b": get(id, tag)}}), released).len()
    };
    let first = "api get /a show";
    let both = "api get /a show\napi get /b show";
    assert_eq!(count(first, "show_b", "a"), 0);
    assert_eq!(count(first, "show", "b"), 1);
    assert_eq!(count(both, "show", "b"), 0);
    assert_eq!(count(both, "show", "a"), 2);
    assert_eq!(count(both, "show_b", "b"), 1);
    assert_eq!(count("api schema Gone", "show_b", "b"), 1);
}
