//! Rules: their order, their export, and what is rejected or warned of.

use super::super::{Origin, Source, Trigger, export, read};
use super::{error_lines, parse_valid};

const BASE: &str = r#"
unit = { shop.title = "Shop", bank.title = "Bank" }
queue = { shop.unit = "shop", bank.unit = "bank" }
service.shop = { unit = "shop", queue = "shop", async = true, inbox = true }
service.bank = { unit = "bank", queue = "bank", async = true, inbox = true, flow = "ask" }
flow.ask = [{ step = "topic", ask = "Topic?" }, { step = "agent", queue = "bank" }]
tag = { refund = {}, loan.units = ["bank"] }
agent.ann = { nick = "Ann", units = ["shop"], roles = ["agent"], password_hash = "$argon2id$v=19$m=1$c2FsdA$b25l" }
"#;

#[test]
fn rules_run_by_order_and_name_and_survive_an_export() {
    let text = format!(
        r#"{BASE}
rule.b = {{ when = "message", words = ["Refund"], add_tags = ["refund"], set = {{ "staff.by" = "{{{{ channel }}}}" }} }}
rule.a = {{ when = "message", services = ["shop"], assign = ["Ann"], say = {{ en = "Hi", de = "Hallo" }} }}
rule.c = {{ when = "entered", order = 1, from = ["@Example.COM"], if = "bulk", dismiss = true }}
"#
    );
    let center = parse_valid(&text);
    let names: Vec<_> = center.rules.all().iter().map(|(name, _)| name.as_str()).collect();
    assert_eq!(names, ["c", "a", "b"]);
    assert_eq!(center.rules.all()[0].1.from, ["example.com"]);
    assert_eq!(center.rules.candidates(Trigger::Message, ["A REFUND, please", "refund"]), [1, 2]);
    assert_eq!(center.rules.candidates(Trigger::Message, ["refunds"]), [1]);
    assert_eq!(parse_valid(&export(&center)).rules, center.rules);
}

#[test]
fn a_mistake_is_rejected_with_its_line() {
    let phrases = format!("when = 'message', note = 'x', words = [{}]", "'a',".repeat(101));
    for (keys, expected) in [
        ("when = 'message', add_tags = ['refnud']", "there is no tag `refnud`; did you mean `refund`?"),
        ("when = 'message', queue = 'sales'", "there is no queue `sales`"),
        ("when = 'message', assign = ['anne']", "there is no agent `anne`; did you mean `ann`?"),
        ("when = 'message', note = 'x', if = 'text'", "unknown variable `text`"),
        ("when = 'message', note = 'x', if = \"queue('shop').waiting\"", "unknown variable `queue`"),
        ("when = 'message', note = '{{ message }}'", "unknown variable `message`"),
        (
            "when = 'message', services = ['shop'], add_tags = ['loan']",
            "`loan` does not belong to unit `shop`",
        ),
        ("when = 'message', services = ['shop'], queue = 'bank'", "`bank` does not belong to unit `shop`"),
        ("when = 'message', services = ['bank'], mention = ['ann']", "`ann` does not belong to unit `bank`"),
        ("when = 'message', words = ['refund']", "the rule has no effect"),
        ("when = 'message', note = 'x', languages = ['French']", "must be a language code such as"),
        ("when = 'message', note = 'x', if = \"speaks('French')\"", "must be a language code such as"),
        ("note = 'x'", "is missing"),
        ("when = 'entered', note = 'x', words = ['refund']", "when the customer writes"),
        ("when = 'entered', dismiss = true", "requires `from`, or a machine"),
        ("when = 'message', sender = 'machine', dismiss = true", "enters the inbox"),
        ("when = 'entered', sender = 'machine', dismiss = true, say = 'x'", "cannot be combined"),
        ("when = 'entered', queue = 'shop', assign = ['ann']", "cannot be combined with `assign`"),
        ("when = 'overdue', snooze = '1h'", "would hide the conversation"),
        ("when = 'entered', note = 'x', from = ['*@example.com']", "must be an address such as"),
        ("when = 'entered', note = 'x', from = ['com']", "must be an address such as"),
        ("when = 'entered', set = { tier = 'gold' }", "must be a quoted key"),
        (phrases.as_str(), "must have at most 100 entries"),
    ] {
        let found = error_lines(&format!("{BASE}rule.r = {{ {keys} }}"));
        assert!(found.starts_with("c.toml:9") && found.contains(expected), "{keys}: {found}");
    }
}

#[test]
fn a_service_has_at_most_100_rules() {
    let rules = |count: usize| {
        let rule =
            |number: usize| format!("rule.r{number} = {{ when = 'message', add_tags = ['refund'] }}\n");
        format!("{BASE}{}", (0..count).map(rule).collect::<String>())
    };
    parse_valid(&rules(100));
    assert!(error_lines(&rules(101)).contains("may have at most 100 rules"));
}

#[test]
fn effects_that_would_not_happen_get_a_warning() {
    for (keys, expected) in [
        ("when = 'message', services = ['bank'], note = 'x'", "move the other effects to a rule with when"),
        ("when = 'entered', assign = ['ann']", "limit the rule with `services`"),
    ] {
        let text = format!("{BASE}rule.r = {{ {keys} }}");
        let warnings = read(&[Source { name: "c.toml", text: &text }], Origin::New).unwrap().warnings;
        assert!(warnings.iter().any(|warning| warning.message.contains(expected)), "{keys}: {warnings:?}");
    }
}

#[test]
fn a_rule_whose_tag_carries_its_effect_past_a_question_gets_no_warning() {
    let text = format!(
        "{BASE}rule.a = {{ when = 'message', add_tags = ['refund'], note = 'x' }}
        rule.b = {{ when = 'entered', has_tags = ['refund'], note = 'x' }}"
    );
    let warnings = read(&[Source { name: "c.toml", text: &text }], Origin::New).unwrap().warnings;
    assert!(!warnings.iter().any(|warning| warning.message.contains("other effects")), "{warnings:?}");
}

#[test]
fn rules_and_webhooks_for_all_services_omit_the_continuous_canary() {
    let secret = "A".repeat(32);
    let center = parse_valid(&format!(
        r#"{BASE}
rule.all = {{ when = "message", add_tags = ["refund"] }}
webhook.all = {{ url = "https://crm.example.com/", secret = "whsec_{secret}", events = ["message"] }}
"#
    ));
    let (rule, webhook) = (&center.rules.all()[0].1, center.subscription("all").expect("a subscription"));
    assert!(rule.covers("shop", "shop") && webhook.covers("shop", "shop"));
    assert!(
        !rule.covers("holdfast-canary", "holdfast-canary")
            && !webhook.covers("holdfast-canary", "holdfast-canary")
    );
}

#[test]
fn rules_and_webhooks_cover_a_drill_only_if_they_name_its_service() {
    let secret = "A".repeat(32);
    for (services, covers_drill) in [("", false), (r#", services = ["drill"]"#, true)] {
        let center = parse_valid(&format!(
            r#"{}
service.drill = {{ unit = "drill", queue = "drill" }}
rule.a = {{ when = "message", add_tags = ["refund"]{services} }}
webhook.a = {{ url = "https://crm.example.com/", secret = "whsec_{secret}", events = ["message"]{services} }}
"#,
            BASE.replace("unit = { ", r#"unit = { drill.title = "Drills", "#)
                .replace("queue = { ", r#"queue = { drill.unit = "drill", "#)
        ));
        let (rule, webhook) = (&center.rules.all()[0].1, center.subscription("a").expect("a subscription"));
        assert_eq!([rule.covers("drill", "drill"), webhook.covers("drill", "drill")], [covers_drill; 2]);
        assert!(rule.covers("drill", "shop") && webhook.covers("drill", "shop"));
    }
}
