//! Actions and MCP servers: what is accepted, and the mistakes that are named.

use super::super::level::required;
use super::super::{Origin, Source, export, read};
use super::{good, mistakes};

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
fn an_action_survives_an_export_requires_level_6_and_hides_its_bound_arguments() {
    let center = good(BASE);
    let exported = read(&[Source { name: "c.toml", text: &export(&center) }], Origin::New).unwrap();
    assert_eq!((required(&exported).unwrap().level, &exported.center), (6, &center));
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
        let found = mistakes(&BASE.replace(from, to));
        assert!(found.contains(expected), "{to}: {found}");
    }
}

#[test]
fn a_schema_cannot_refer_to_a_file() {
    let path = std::env::temp_dir().join(format!("holdfast-schema-{}.json", std::process::id()));
    std::fs::write(&path, "{}").unwrap();
    let reference = format!("\"amount\": {{\"$ref\": \"file://{}\"}}", path.display());
    let found = mistakes(&BASE.replace("\"amount\": {}", &reference));
    std::fs::remove_file(path).unwrap();
    assert!(found.contains("without external references"), "{found}");
}
