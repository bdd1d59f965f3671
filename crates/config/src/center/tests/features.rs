//! The switches of a service, their warnings, and the built-in texts.

use super::parse_valid;
use crate::center::sections::service::texts::TRANSLATIONS;
use crate::center::{Features, Source, Texts, export, level, pin_defaults, read, reader::Section as _};

const BASE: &str = "[unit.main]\ntitle = \"Main\"\n[queue.q]\nunit = \"main\"\n\
                    [hours.office]\nzone = \"UTC\"\nopen = [\"mon-fri 09:00-17:00\"]\n\
                    [service.s]\nunit = \"main\"\nqueue = \"q\"\n";

fn warnings(more: &str) -> String {
    let text = format!("{BASE}{more}\n[service_defaults]\nleave_message = false");
    let parsed = read(&[Source { name: "c.toml", text: &text }], crate::center::Origin::New).unwrap();
    parsed.warnings.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n")
}

#[test]
fn a_service_overrides_the_defaults() {
    let center = parse_valid(&format!(
        "{BASE}ask_rating = false\n[service_defaults]\nleave_message = true\nask_rating = true"
    ));
    let expected = Features { leave_message: true, ask_rating: false, has_inbox: true };
    assert_eq!(center.features(&center.services["s"]), expected);
    assert_eq!(parse_valid(&export(&center)), center);
}

#[test]
fn the_inbox_is_on_unless_the_service_has_a_messaging_app() {
    let has_inbox = |text: &str| {
        let center = parse_valid(text);
        center.features(&center.services["s"]).has_inbox
    };
    let sms = "[channel.sms]\nkind = 'twilio'\nservice = 's'\naccount_sid = 'AC1'\n\
               auth_token = 'file:token'\nfrom = '+15550100123'\n";
    assert!(has_inbox(BASE));
    assert!(!has_inbox(&format!("{BASE}{sms}")));
    assert!(has_inbox(&format!("{BASE}inbox = true\n{sms}")));
}

#[test]
fn a_pinned_text_behaves_as_before_the_raise_in_every_notation() {
    for head in [
        "",
        "service_defaults = { ask_rating = true }\nrouting = {}\n",
        "service_defaults.inbox = true\nrouting.missed_max = 5\n",
        "[routing]\nbalance_load = true\n[service_defaults]\nleave_message = true\n",
    ] {
        let behavior = |text: &str, level| {
            let center = crate::center::Center { level, ..parse_valid(text) };
            (center.features(&center.services["s"]), center.balances_load(), center.missed_offers_max())
        };
        let text = format!("{head}{BASE}");
        let before = behavior(&text, level::FLOOR);
        assert_ne!(behavior(&text, level::NEWEST), before, "{head}");
        assert_eq!(behavior(&pin_defaults(&text), level::NEWEST), before, "{head}");
    }
}

#[test]
fn warnings_name_the_better_setting() {
    let flow = |step: &str| format!("flow = \"f\"\n[flow]\nf = [{{ step = \"a\", {step} }}]");
    let hours = "hours = \"office\"\n";
    let sms = "[channel.sms]\nkind = \"twilio\"\nservice = \"s\"\naccount_sid = \"AC1\"\n\
               auth_token = \"file:token\"\nfrom = \"+15550100123\"\n";
    assert!(warnings(sms).contains("set `phone_region` in [contacts]"));
    assert!(!warnings(&format!("phone_region = \"DE\"\n{sms}")).contains("phone_region"));
    for (more, expected) in [
        (format!("{hours}{}", flow("queue = \"q\"")), ""),
        (format!("with_flow = false\n{}", flow("queue = \"q\"")), "with_flow: has no effect"),
        ("identity_key = 'file:key'".to_owned(), ""),
        ("leave_message = true".to_owned(), "add [mail]"),
        (
            "leave_message = true\n[mail]\nsmtp = 'smtp://mail.example'\nfrom = 'a@example.com'".to_owned(),
            "set `public_url`",
        ),
        (
            flow("ask = \"Good?\", choices = [\"Yes\"], save = \"customer.rating\""),
            "reports read `customer.stars`",
        ),
        (flow("ask = \"Good?\", choices = [\"Yes\"], save = \"customer.stars\""), "`survey.scores`"),
        (flow("ask = \"Good?\", choices = [\"1\", \"5\"], save = \"customer.stars\""), ""),
        (flow("url = \"https://example.com/{{ system.path }}\""), "add `| safe`"),
        (flow("url = \"https://example.com/{{ system.path | safe }}?q={{ nick }}\""), ""),
    ] {
        let found = warnings(&more);
        assert!(found.contains(expected) && found.is_empty() == expected.is_empty(), "{more}\n{found}");
    }
}

#[test]
fn every_text_has_every_language_of_the_widget() {
    let languages = ["ar", "de", "es", "fr", "it", "ja", "nl", "pl", "pt", "tr", "zh"];
    let keys = Texts::info().keys;
    for key in &keys {
        assert!(TRANSLATIONS[key.name].0.keys().eq(languages), "{}", key.name);
    }
    assert_eq!(TRANSLATIONS.len(), keys.len());
}

#[test]
fn an_exported_default_is_still_translated() {
    let center = parse_valid(&export(&parse_valid(BASE)));
    assert!(
        center.services["s"].localized(crate::center::ServiceText::Idle, "de-AT").starts_with("Sind Sie")
    );
}
