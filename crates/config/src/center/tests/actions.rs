//! Actions and MCP servers: what is accepted, and the mistakes that are named.

use serde_json::{Value, json};

use super::super::{Origin, Source, export, read};
use super::{error_lines, parse_valid};

const BASE: &str = r#"
unit.shop.title = "Shop"
webhook.shop = { url = "https://example.com", secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA" }
mcp.tools = { url = "https://example.com/mcp", key = "file:mcp" }
bot.b = { kind = "llm", url = "https://example.com", model = "m", prompt = "p", actions = ["pay_back"] }
[action.pay_back]
webhook = "shop"
units = ["shop"]
description = "Refunds an order."
parameters = '{"type": "object", "properties": {"amount": {}, "customer": {}}, "required": ["customer"]}'
bind = { customer = "proven.email" }
approve_if = "args.amount > 50"
"#;

#[test]
fn an_action_survives_an_export_and_hides_its_bound_arguments() {
    let center = parse_valid(BASE);
    let exported = read(&[Source { name: "c.toml", text: &export(&center) }], Origin::New).unwrap();
    assert_eq!(exported.center, center);
    let action = center.action("pay_back", "shop").unwrap();
    assert!(
        !action.parameters.json().to_string().contains("customer")
            && center.action("pay_back", "x").is_none()
    );
    // A proposal stores it, so another value would expire every open proposal at an upgrade.
    assert_eq!(action.fingerprint(), 9_639_429_700_545_855_066);
}

#[test]
fn mistakes_in_an_action_are_named() {
    for (from, to, expected) in [
        (
            "approve_if = \"args.amount > 50\"",
            "",
            "bot `b` may propose, so it needs `confirm` or `approve_if`",
        ),
        ("args.amount", "args.amout", "`amout` is not a property in `parameters`"),
        ("args.amount", "args.customer", "because it is bound"),
        ("args.amount", "customer.tier", "unknown variable `customer`"),
        ("> 50", ">", "invalid template"),
        ("webhook = \"shop\"", "", "either `webhook` or `mcp`"),
        ("webhook = \"shop\"", "webhook = \"shop\"\ntool = \"t\"", "requires `mcp`"),
        ("webhook = \"shop\"", "mcp = \"other\"", "there is no mcp `other`"),
        ("proven.email", "customer.email", "must be one of identity"),
        ("\"object\"", "\"array\"", "\"type\": \"object\""),
        ("\"amount\": {}", "\"amount\": {,}", "is invalid JSON"),
        ("\"amount\": {}", "\"amount\": {\"type\": \"money\"}", "must be a valid JSON Schema"),
        ("pay_back", "search_articles", "reserved"),
        (
            "kind = \"llm\", url = \"https://example.com\", model = \"m\", prompt = \"p\"",
            "kind = \"knowledge\"",
            "`webhook` or `llm`",
        ),
    ] {
        let found = error_lines(&BASE.replace(from, to));
        assert!(found.contains(expected), "{to}: {found}");
    }
}

#[test]
fn a_schema_cannot_refer_to_a_file() {
    let path = std::env::temp_dir().join(format!("holdfast-schema-{}.json", std::process::id()));
    std::fs::write(&path, "{}").unwrap();
    let reference = format!("\"amount\": {{\"$ref\": \"file://{}\"}}", path.display());
    let found = error_lines(&BASE.replace("\"amount\": {}", &reference));
    std::fs::remove_file(path).unwrap();
    assert!(found.contains("without external references"), "{found}");
}

fn with_amount(schema: &Value) -> String {
    BASE.replace("\"amount\": {}", &format!("\"amount\": {schema}"))
}

fn check_amount(schema: &Value, amount: &Value) -> Result<(), String> {
    let center = parse_valid(&with_amount(schema));
    let arguments = json!({"amount": amount}).to_string();
    center.action("pay_back", "shop").unwrap().check_arguments(&arguments).map(drop)
}

fn nested(depth: usize, leaf: Value, wrap: fn(Value) -> Value) -> Value {
    (0..depth).fold(leaf, |inner, _| wrap(inner))
}

#[test]
fn validation_has_a_budget_however_a_schema_refers_to_itself() {
    for (name, reference) in [
        (json!({}), json!({"$ref": "#/properties/am%6Funt"})),
        (json!({"$anchor": "own"}), json!({"$ref": "#own"})),
        (json!({"$dynamicAnchor": "own"}), json!({"$dynamicRef": "#own"})),
        (json!({"$id": "https://example.com/own"}), json!({"$ref": "own"})),
    ] {
        let branch = |kind| json!({"type": "object", "properties": {"kind": {"const": kind}, "of": {"items": reference}}});
        let mut schema = name;
        schema["anyOf"] = ["a", "b", "c"].map(branch).into();
        let check =
            |depth, leaf| check_amount(&schema, &nested(depth, leaf, |it| json!({"kind": "c", "of": [it]})));
        assert_eq!(check(3, json!({})), Ok(()), "{schema}");
        assert!(check(1, json!(1)).unwrap_err().contains("arguments/amount"), "{schema}");
        assert!(check(14, json!(1)).unwrap_err().contains("too many steps"), "{schema}");
    }
}

#[test]
fn references_cannot_fan_out_or_overflow_the_stack() {
    let to = |number: usize| json!({"$ref": format!("#/properties/amount/$defs/{number}")});
    let schema = |count: usize, each: &dyn Fn(usize) -> Value, last: Value| {
        let mut schema = to(0);
        schema["$defs"] =
            (0..count).map(each).chain([last]).enumerate().map(|(at, it)| (at.to_string(), it)).collect();
        schema
    };
    let fan_out = schema(40, &|at| json!({"allOf": [to(at + 1), to(at + 1)]}), json!({}));
    assert!(check_amount(&fan_out, &json!(1)).unwrap_err().contains("too many steps"));
    let chain = schema(40, &|at| to(at + 1), json!({"items": to(0)}));
    assert_eq!(check_amount(&chain, &json!([1])), Ok(()));
    assert!(
        check_amount(&chain, &nested(100, json!(1), |it| json!([it])))
            .unwrap_err()
            .contains("too many steps")
    );
    let list = json!({"items": {"anyOf": [{"type": "string"}, {"type": "null"}, {"type": "integer"}]}});
    assert_eq!(check_amount(&list, &vec![1; 4_000].into()), Ok(()));
}

#[test]
fn a_schema_that_is_too_costly_to_compile_is_rejected_and_a_stored_one_accepts_nothing() {
    parse_valid(&with_amount(&json!({"pattern": "^[\\p{L} ]{1,40}\\w{1,200}$"})));
    parse_valid(&with_amount(&nested(29, json!({}), |it| json!({"not": it}))));
    for (schema, expected) in [
        (json!({"allOf": vec![json!({"pattern": "(a{200}){200}"}); 400]}), "patterns that are too large"),
        (json!({"pattern": "\\w".repeat(4_000)}), "patterns that are too large"),
        (nested(120, json!({}), |it| json!({"not": it})), "at most 32 levels"),
    ] {
        let text = with_amount(&schema);
        assert!(error_lines(&text).contains(expected), "{}", error_lines(&text));
        let stored = read(&[Source { name: "c.toml", text: &text }], Origin::Stored).unwrap().center;
        assert!(
            stored.action("pay_back", "shop").unwrap().check_arguments("{}").unwrap_err().contains(expected)
        );
    }
}
