//! Adapts the JSON Schema of an action's arguments to what model servers accept and send, and to the patterns
//! that the validator can compile.

use serde_json::{Map, Value, json};

const SUBSCHEMA_KEYWORDS: [&str; 12] = [
    "allOf",
    "anyOf",
    "oneOf",
    "not",
    "if",
    "then",
    "else",
    "items",
    "prefixItems",
    "contains",
    "propertyNames",
    "additionalProperties",
];
const SCHEMA_MAP_KEYWORDS: [&str; 5] =
    ["properties", "patternProperties", "dependentSchemas", "$defs", "definitions"];
/// With one of these at the top level, OpenAI or Gemini rejects the whole request.
const REJECTED_ROOT_KEYWORDS: [&str; 7] = ["allOf", "anyOf", "oneOf", "not", "enum", "const", "$schema"];
/// The references and branches that are followed for one value.
const ALTERNATIVES_MAX: usize = 64;
/// From here on, a server that computes with floating-point numbers may have rounded an integer.
const EXACT_INTEGER_MAX: u64 = 1 << 53;

/// Visits a schema and all schemas in it. The JSON parser has limited the depth.
fn visit(schema: &mut Value, change: &mut impl FnMut(&mut Map<String, Value>)) {
    if let Value::Array(schemas) = schema {
        return schemas.iter_mut().for_each(|schema| visit(schema, change));
    }
    let Value::Object(keywords) = schema else { return };
    change(keywords);
    for (keyword, value) in keywords {
        if SUBSCHEMA_KEYWORDS.contains(&keyword.as_str()) {
            visit(value, change);
        } else if SCHEMA_MAP_KEYWORDS.contains(&keyword.as_str()) {
            value.as_object_mut().into_iter().flatten().for_each(|(_, schema)| visit(schema, change));
        }
    }
}

/// The schema that a model gets. It may allow more, because each call is validated against the original.
#[must_use]
pub fn for_model(schema: &Value) -> Value {
    let mut top = schema.as_object().cloned().unwrap_or_default();
    top.retain(|keyword, _| !REJECTED_ROOT_KEYWORDS.contains(&keyword.as_str()));
    top.entry("properties").or_insert_with(|| json!({}));
    let mut schema = Value::Object(top);
    visit(&mut schema, &mut |keywords| {
        if keywords.get("type").is_some_and(|types| includes_type(types, "array"))
            && !keywords.get("items").is_some_and(Value::is_object)
        {
            keywords.insert("items".to_owned(), json!({}));
        }
        // Each server has a dialect of its own, and rejects a request with any other pattern.
        if let Some(Value::String(pattern)) = keywords.remove("pattern") {
            let description = keywords.get("description").and_then(Value::as_str).unwrap_or_default();
            let description = format!("{description} Must match the regular expression {pattern}");
            keywords.insert("description".to_owned(), description.trim_start().into());
        }
    });
    schema
}

/// Removes the patterns that cannot be compiled, such as those with a lookahead, and returns them.
pub fn remove_unsupported_patterns(schema: &mut Value) -> Vec<String> {
    let is_supported = |pattern: &str| {
        let (mut compiler, url) = (boon::Compiler::new(), "holdfast:///pattern");
        compiler.add_resource(url, json!({ "pattern": pattern })).is_ok()
            && compiler.compile(url, &mut boon::Schemas::new()).is_ok()
    };
    let mut removed = Vec::new();
    visit(schema, &mut |keywords| {
        if let Some(pattern) = keywords.get("pattern").and_then(Value::as_str).filter(|it| !is_supported(it))
        {
            removed.push(pattern.to_owned());
            keywords.remove("pattern");
        }
        let names =
            keywords.get("patternProperties").and_then(Value::as_object).into_iter().flat_map(Map::keys);
        let unsupported: Vec<String> = names.filter(|pattern| !is_supported(pattern)).cloned().collect();
        if !unsupported.is_empty() {
            // The latter would now reject the keys that the patterns allowed.
            keywords.retain(|keyword, _| keyword != "patternProperties" && keyword != "additionalProperties");
            removed.extend(unsupported);
        }
    });
    removed
}

/// Turns each integer into its digits where the schema allows a string and no number. Other numbers stay,
/// because `1.10` and `1.1` are different texts.
pub fn restore_strings(arguments: &mut Value, schema: &Value) {
    restore_within(arguments, vec![schema], schema);
}

fn restore_within<'a>(value: &mut Value, schemas: Vec<&'a Value>, root: &'a Value) {
    let schemas = with_alternatives(schemas, root);
    let below = |select: &dyn Fn(&'a Value) -> Option<&'a Value>| -> Vec<&'a Value> {
        schemas.iter().copied().filter_map(select).collect()
    };
    let allows = |name: &str, is_kind: fn(&Value) -> bool| {
        schemas.iter().any(|schema| {
            let mut values = schema["enum"].as_array().into_iter().flatten().chain(schema.get("const"));
            includes_type(&schema["type"], name) || values.any(is_kind)
        })
    };
    match value {
        Value::Object(members) => members.iter_mut().for_each(|(name, member)| {
            let member_schemas =
                below(&|schema| schema["properties"].get(name).or(schema.get("additionalProperties")));
            restore_within(member, member_schemas, root);
        }),
        Value::Array(items) => items.iter_mut().enumerate().for_each(|(index, item)| {
            restore_within(
                item,
                below(&|schema| schema["prefixItems"].get(index).or(schema.get("items"))),
                root,
            );
        }),
        Value::Number(number)
            if number.as_i64().is_some_and(|integer| integer.unsigned_abs() < EXACT_INTEGER_MAX)
                && allows("string", Value::is_string)
                && !["number", "integer"].iter().any(|name| allows(name, Value::is_number)) =>
        {
            *value = number.to_string().into();
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

/// Adds the schemas that these refer to or combine.
fn with_alternatives<'a>(mut schemas: Vec<&'a Value>, root: &'a Value) -> Vec<&'a Value> {
    for index in 0..ALTERNATIVES_MAX {
        let Some(schema) = schemas.get(index).copied() else { break };
        let referenced = schema["$ref"].as_str().and_then(|path| root.pointer(path.strip_prefix('#')?));
        let branches =
            ["allOf", "anyOf", "oneOf"].into_iter().filter_map(|keyword| schema[keyword].as_array());
        schemas
            .extend(referenced.into_iter().chain(branches.flatten()).take(ALTERNATIVES_MAX - schemas.len()));
    }
    schemas
}

/// `types` is one name or a list.
fn includes_type(types: &Value, name: &str) -> bool {
    types == name || types.as_array().is_some_and(|types| types.iter().any(|entry| entry == name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_exact_integer_in_the_place_of_a_string_is_converted() {
        let schema = json!({
            "$defs": { "Id": { "type": "string" }, "Loop": { "$ref": "#/$defs/Loop" } },
            "properties": {
                "optional": { "anyOf": [{ "$ref": "#/$defs/Id" }, { "type": "null" }] },
                "either": { "type": ["string", "integer"] },
                "list": { "items": { "$ref": "#/$defs/Id" } },
                "nested": { "properties": { "size": { "enum": ["38", "40"] } } },
                "loop": { "$ref": "#/$defs/Loop" },
            },
        });
        let arguments = |[optional, first, size]: [Value; 3]| {
            let list = json!([first, 1.1, 2.0, 9_007_199_254_740_993_u64]);
            json!({ "optional": optional, "either": 1, "list": list, "nested": { "size": size }, "loop": 1, "other": 1 })
        };
        let mut sent = arguments([json!(1002), json!(-7), json!(38)]);
        restore_strings(&mut sent, &schema);
        assert_eq!(sent, arguments([json!("1002"), json!("-7"), json!("38")]));
    }
}
