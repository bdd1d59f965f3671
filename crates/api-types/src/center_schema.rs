//! The JSON Schema of `center.toml`, for editors and forms. It accepts everything that the server accepts,
//! including alternative spellings, and rejects unknown keys. The server checks more, such as references.
//!
//! `docs/integration/configuration-api.md` describes the `x-` annotations.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use holdfast_config::center::{
    self, FormGroup, KeyInfo, Shape, TableInfo, VariantInfo, format_duration_ms, format_size,
};
use serde_json::{Map, Value, json};

/// The schema, in draft 7, which editors support best.
#[must_use]
pub fn center_schema() -> Value {
    let header = json!({
        "$schema": "http://json-schema.org/draft-07/schema#",
        "title": "Holdfast contact center configuration",
    });
    merge(table_schema(&center::keys()), header)
}

fn merge(mut schema: Value, more: Value) -> Value {
    if let (Value::Object(schema), Value::Object(more)) = (&mut schema, more) {
        schema.extend(more.into_iter().filter(|(_, value)| !value.is_null()));
    }
    schema
}

fn table_schema(table: &TableInfo) -> Value {
    let mut properties = Map::new();
    for key in table.keys.iter().chain(table.variants.iter().flat_map(|variant| &variant.keys)) {
        let schema = key_schema(key);
        // Several variants may have a key of the same name.
        let schema = match properties.remove(key.name) {
            Some(earlier) if earlier != schema => json!({ "anyOf": [earlier, schema] }),
            _ => schema,
        };
        properties.insert(key.name.to_owned(), schema);
    }
    let variants =
        table.variants.iter().enumerate().map(|(index, variant)| variant_schema(table, variant, index == 0));
    let schema = json!({
        "type": "object",
        "x-kind": "table",
        "x-order": names(&table.keys).collect::<Vec<_>>(),
        "properties": properties,
        "required": required_names(&table.keys),
        "additionalProperties": false,
    });
    let variants = (!table.variants.is_empty()).then(|| variants.collect::<Vec<_>>());
    merge(schema, json!({ "anyOf": variants, "x-tag": table.variant_key, "x-groups": key_groups(table) }))
}

/// The groups that a table's keys declare, in the order of a form.
fn key_groups(table: &TableInfo) -> Option<Vec<&'static str>> {
    let keys = table.keys.iter().chain(table.variants.iter().flat_map(|variant| &variant.keys));
    let groups: BTreeSet<FormGroup> = keys.filter_map(|key| key.placement.group).collect();
    (!groups.is_empty()).then(|| groups.into_iter().map(FormGroup::name).collect())
}

/// Restricts a table to the common keys and those of one variant.
fn variant_schema(table: &TableInfo, variant: &VariantInfo, is_default: bool) -> Value {
    let mut required = required_names(&variant.keys);
    required.extend(table.variant_key.filter(|_| !is_default));
    let schema = json!({
        "title": variant.name,
        "x-description": variant.doc,
        "x-order": names(&variant.keys).collect::<Vec<_>>(),
        "required": required,
        "propertyNames": { "enum": names(&table.keys).chain(names(&variant.keys)).collect::<Vec<_>>() },
    });
    let tag = table.variant_key.map(|tag| json!({ tag: choice_schema(&[variant.name]) }));
    merge(schema, json!({ "properties": tag }))
}

fn names(keys: &[KeyInfo]) -> impl Iterator<Item = &'static str> {
    keys.iter().map(|key| key.name)
}

fn required_names(keys: &[KeyInfo]) -> Vec<&'static str> {
    keys.iter().filter(|key| key.is_required).map(|key| key.name).collect()
}

fn key_schema(key: &KeyInfo) -> Value {
    let annotations = json!({
        "description": key.doc,
        "default": key.default.as_ref().and_then(|toml| toml.parse::<toml::Value>().ok()),
        "x-group": key.placement.group.map(FormGroup::name),
        "x-position": key.placement.order,
        "x-level": key.storage_level,
        "x-secret": key.is_hidden.then_some(true),
        "x-new-value": key.on_for_new.then_some(true),
    });
    merge(shape_schema(&key.shape), annotations)
}

/// A keyword applies only to values of its type, so `pattern` restricts just the quoted form of a number.
fn shape_schema(shape: &Shape) -> Value {
    match shape {
        Shape::Text(max) => merge(json!({ "x-kind": "text", "type": "string" }), json!({ "maxLength": max })),
        Shape::Scalar => json!({ "x-kind": "text", "type": ["string", "number", "boolean"] }),
        Shape::Localized(text) => {
            let by_language = json!({ "type": "object", "additionalProperties": { "type": "string" } });
            json!({ "x-kind": "localized", "anyOf": [shape_schema(text), by_language] })
        }
        Shape::Secret(max) => {
            json!({ "x-kind": "secret", "x-secret": true, "type": "string", "maxLength": max })
        }
        Shape::Flag => json!({
            "x-kind": "boolean",
            "type": ["boolean", "string"],
            "pattern": any_case_pattern(&["true", "false", "yes", "no"]),
        }),
        Shape::Integer(range) => json!({
            "x-kind": "integer",
            "type": ["integer", "string"],
            "minimum": range.start(),
            "maximum": range.end(),
            "pattern": r"^\s*[+-]?[0-9]+\s*$",
        }),
        Shape::Duration(range) => amount_schema("duration", range, format_duration_ms),
        Shape::Size(range) => amount_schema("size", range, format_size),
        Shape::Choice(words) => choice_schema(words),
        Shape::Reference(section) => json!({ "x-kind": "reference", "type": "string", "x-section": section }),
        Shape::OrWord(value, word) => {
            json!({ "x-kind": "either", "anyOf": [shape_schema(value), choice_schema(&[word])] })
        }
        Shape::List(entry) => {
            let entry = shape_schema(entry);
            json!({ "x-kind": "list", "anyOf": [{ "type": "array", "items": entry }, entry] })
        }
        Shape::Map(entry) => {
            json!({ "x-kind": "map", "type": "object", "additionalProperties": shape_schema(entry) })
        }
        Shape::Table(table) => table_schema(table),
        Shape::TableList(table, max) => {
            json!({ "x-kind": "tables", "type": "array", "items": table_schema(table), "maxItems": max })
        }
        Shape::NamedTables(entry, pattern) => merge(
            json!({ "x-kind": "named", "type": "object", "additionalProperties": shape_schema(entry) }),
            json!({ "propertyNames": pattern.as_ref().map(|pattern| json!({ "pattern": pattern })) }),
        ),
    }
}

/// A number with a unit.
fn amount_schema(kind: &str, range: &RangeInclusive<u64>, format: fn(u64) -> String) -> Value {
    json!({
        "x-kind": kind,
        "type": "string",
        "pattern": "[0-9][^0-9]*[A-Za-z:]",
        "x-minimum": format(*range.start()),
        "x-maximum": format(*range.end()),
    })
}

fn choice_schema(words: &[&str]) -> Value {
    let spellings = json!([{ "enum": words }, { "pattern": any_case_pattern(words) }]);
    json!({ "x-kind": "choice", "type": "string", "anyOf": spellings })
}

/// Matches the words in any case. It also matches any text with other than printable ASCII characters, which
/// the server may normalize to one of them.
fn any_case_pattern(words: &[&str]) -> String {
    let either_case =
        |c: char| if c.is_ascii_lowercase() { format!("[{c}{}]", c.to_ascii_uppercase()) } else { c.into() };
    let words: Vec<String> = words.iter().map(|word| word.chars().map(either_case).collect()).collect();
    format!("^ *({}) *$|[^ -~]", words.join("|"))
}
