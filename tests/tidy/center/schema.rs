//! The JSON Schema accepts every example and export in the repository, and rejects typical mistakes.

use holdfast_api_types::center_schema::center_schema;
use holdfast_config::center::{Origin, Source, export, read};
use regex::Regex;
use serde_json::Value;

use crate::tidy::tree::{Tree, expect_none};

/// Validates the keywords that the schema uses. A fragment may lack required keys.
fn is_valid(schema: &Value, value: &Value, is_fragment: bool) -> bool {
    let Some(keywords) = schema.as_object() else { return schema == true };
    let check = |schema: &Value, value: &Value| is_valid(schema, value, is_fragment);
    let members = || value.as_object().into_iter().flatten();
    keywords.iter().all(|(keyword, rule)| {
        let mut options = rule.as_array().map_or(std::slice::from_ref(rule), Vec::as_slice).iter();
        let at_most = |count: usize| rule.as_u64() >= Some(count as u64);
        match keyword.as_str() {
            "type" => options.any(|name| has_type(value, name)),
            "enum" => options.any(|option| option == value),
            "anyOf" => options.any(|option| check(option, value)),
            "pattern" => value.as_str().is_none_or(|text| matches(rule, text)),
            "minimum" => value.as_i64().is_none_or(|number| Some(number) >= rule.as_i64()),
            "maximum" => value.as_i64().is_none_or(|number| Some(number) <= rule.as_i64()),
            "maxLength" => value.as_str().is_none_or(|text| at_most(text.chars().count())),
            "maxItems" => value.as_array().is_none_or(|items| at_most(items.len())),
            "items" => value.as_array().into_iter().flatten().all(|item| check(rule, item)),
            "required" => is_fragment || options.all(|name| members().any(|(key, _)| name == key)),
            "propertyNames" => members().all(|(key, _)| check(rule, &key.as_str().into())),
            "properties" => members().all(|(key, value)| rule.get(key).is_none_or(|rule| check(rule, value))),
            "additionalProperties" => {
                members().all(|(key, value)| schema["properties"].get(key).is_some() || check(rule, value))
            }
            "$schema" | "title" | "description" | "default" => true,
            other => other.starts_with("x-") || panic!("this validator does not know `{other}`"),
        }
    })
}

fn matches(pattern: &Value, text: &str) -> bool {
    Regex::new(pattern.as_str().expect("a string")).expect("a valid pattern").is_match(text)
}

fn has_type(value: &Value, name: &Value) -> bool {
    match value {
        Value::Null => false,
        Value::Bool(_) => name == "boolean",
        Value::Number(number) => name == "number" || (name == "integer" && number.is_i64()),
        Value::String(_) => name == "string",
        Value::Array(_) => name == "array",
        Value::Object(_) => name == "object",
    }
}

/// TOML as editors present it to a validator: dates are strings.
fn to_json(value: toml::Value) -> Value {
    match value {
        toml::Value::Datetime(date) => date.to_string().into(),
        toml::Value::Array(items) => items.into_iter().map(to_json).collect(),
        toml::Value::Table(table) => table.into_iter().map(|(key, value)| (key, to_json(value))).collect(),
        scalar => serde_json::to_value(scalar).expect("a scalar is JSON"),
    }
}

fn parse(text: &str) -> Option<Value> {
    text.parse::<toml::Table>().ok().map(|table| to_json(table.into()))
}

#[test]
fn the_schema_accepts_every_example_and_its_export() {
    let schema = center_schema();
    let tree = Tree::repository();
    let is_center =
        |value: &Value| value.as_object().unwrap().keys().any(|key| schema["properties"].get(key).is_some());
    // The access test's tables of query parameters and permissions share some names with sections.
    let files = tree.with_suffix(".toml").filter(|file| !file.path.starts_with("tests/it/access/"));
    let files = files.map(|file| (file, file.text.as_str(), false));
    let blocks = tree.with_suffix(".md").flat_map(|file| {
        let blocks = file.text.split("```toml\n").skip(1).filter_map(|rest| rest.split("```").next());
        blocks.map(move |block| (file, block, true))
    });
    let (mut checked, mut findings) = (0, Vec::new());
    for (file, text, is_fragment) in files.chain(blocks) {
        let Some(value) = parse(text).filter(is_center) else { continue };
        let exported = read(&[Source { name: "", text }], Origin::Stored)
            .ok()
            .and_then(|parsed| parse(&export(&parsed.center)));
        if !is_valid(&schema, &value, is_fragment)
            || exported.is_some_and(|value| !is_valid(&schema, &value, false))
        {
            findings.push(format!("{}: the schema rejects this or its export:\n{text}", file.path));
        }
        checked += 1;
    }
    expect_none(&findings);
    assert!(checked > 30, "only {checked} examples were found");
}

#[test]
fn the_schema_agrees_with_the_server_on_spellings_and_mistakes() {
    let schema = center_schema();
    let cases = [
        ("queue.r = { unit = ' U', limit = '+20', offer_timeout = '1.5 Minutes' }", true),
        ("service.s = { unit = 'u', queue = 'q', anonymous = ' Yes', at_closing = 'ＣＬＯＳＥ' }", true),
        (
            "service.s = { unit = 'u', queue = 'q', timers.idle_alert_after = 'OFF', files.largest = '1,5 mb' }",
            true,
        ),
        ("hours.h = { zone = 'berlin', open = 'Mon 9am-5pm', closed = [2026-12-25] }", true),
        ("bot.b = { kind = 'Rasa', url = 'http://rasa' }", true),
        ("flow.f = [{ step = 'a', queue = 'q', priority = 5 }]", true),
        ("queu.r = { unit = 'u' }", false),
        ("queue.R = { unit = 'u' }", false),
        ("queue.r = {}", false),
        ("queue.r = { unit = 'u', limt = 5 }", false),
        ("queue.r = { unit = 'u', limit = 0 }", false),
        ("queue.r = { unit = 'u', offer_timeout = '30' }", false),
        ("service.s = { unit = 'u', queue = 'q', at_closing = 'never' }", false),
        ("service.s = { unit = 'u', queue = 'q', timers.absent = '5s' }", false),
        ("bot.b = { url = 'http://bot' }", false),
        ("bot.b = { kind = 'rasa', url = 'http://rasa', model = 'm' }", false),
        ("flow.f = [{ step = 'a', say = 'x', choices = ['y'] }]", false),
    ];
    for (case, expected) in cases {
        let text = &format!("unit.u.title = 'U'\nqueue.q.unit = 'u'\n{case}");
        assert_eq!(read(&[Source { name: "", text }], Origin::New).is_ok(), expected, "server: {case}");
        assert_eq!(is_valid(&schema, &parse(text).unwrap(), false), expected, "schema: {case}");
    }
}
