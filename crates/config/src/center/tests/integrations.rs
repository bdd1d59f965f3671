//! Bots, webhooks and email: what is accepted, and what it exports.

use super::super::{Origin, ParsedConfig, Source, export, read};
use super::{error_lines, parse_valid};

const BASE: &str = "[unit.shop]\ntitle = \"Shop\"\n[queue.desk]\nunit = \"shop\"\n";
const SECRET: &str = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";
const LLM: &str = "[bot.b]\nkind = \"llm\"\nurl = \"https://example.com\"\nmodel = \"m\"\nprompt = \"p\"\n";
const LEX: &str = "[bot.b]\nkind = \"lex\"\nurl = \"https://example.com\"\nregion = \"eu-central-1\"\n";
const LEX_KEYS: &str = "access_key_id = \"a\"\nsecret_access_key = \"s\"\n";
const MAIL: &str = "[mail]\nfrom = \"chat@example.com\"\nsmtp = \"smtp://mail.example.com\"\n";
const WEBHOOK: &str = "[webhook.w]\nurl = \"https://example.com\"\n";

fn read_stored(tables: &str) -> ParsedConfig {
    read(&[Source { name: "c.toml", text: &format!("{BASE}{tables}") }], Origin::Stored).expect("it is valid")
}

#[test]
fn settings_survive_an_export() {
    let step = "[[flow.f]]\nstep = \"copy\"\nmail = \"cora@example.com\"\n";
    let oauth =
        "oauth_token_url = \"https://example.com\"\noauth_client_id = \"i\"\noauth_client_secret = \"s\"\n";
    let cases = [
        format!("{LLM}key = \"{}\"\n", "k".repeat(128)),
        format!("{LLM}key = \"{}\"\n", "k".repeat(164)),
        format!("{LLM}key = \"{}\"\n", "k".repeat(4_000)),
        format!("{LLM}key_header = \"api-key\"\ncontext_chars = 500\n"),
        format!("{LEX}{LEX_KEYS}"),
        format!("{LEX}{LEX_KEYS}session_token = \"{}\"\n", "t".repeat(2_000)),
        format!("{LEX}{LEX_KEYS}ends = {{ Goodbye = \"solved\" }}\n"),
        LEX.to_owned(),
        format!("{WEBHOOK}secret = \"{SECRET}\"\n"),
        format!("{WEBHOOK}secret = \"{SECRET}\"\nprevious_secret = \"{SECRET}\"\n"),
        format!("{MAIL}username = \"u\"\npassword = \"p\"\nconnections = 8\n"),
        format!("{MAIL}{oauth}"),
        MAIL.replace("mail.example.com", "mail.example.com?tls=none"),
        format!("{MAIL}{step}subject = \"Chat\"\ntext = \"\"\n"),
        format!("{MAIL}{step}subject = {{ en = \"Your chat\", de = \"Ihr Chat\" }}\n"),
        format!("{MAIL}{step}text = {{ de = \"Danke\" }}\n"),
    ];
    for tables in cases {
        let center = parse_valid(&format!("{BASE}{tables}"));
        let exported =
            read(&[Source { name: "c.toml", text: &export(&center) }], Origin::New).expect(&tables);
        assert_eq!(exported.center, center, "{tables}");
    }
}

#[test]
fn an_invalid_signing_secret_is_rejected_but_a_stored_one_still_loads() {
    for key in [format!("{}===", "A".repeat(33)), "=".repeat(32)] {
        let tables = format!("{WEBHOOK}secret = \"whsec_{key}\"\n");
        let found = error_lines(&format!("{BASE}{tables}"));
        assert!(found.contains("webhook.w.secret: must be `whsec_`") && !found.contains(&key), "{found}");
        assert!(read_stored(&tables).warnings.iter().any(|warning| warning.to_string().contains("Base64")));
    }
}

#[test]
fn incomplete_credentials_are_rejected() {
    let cases = [
        (format!("{LEX}session_token = \"t\"\n"), "bot.b.access_key_id"),
        (format!("{MAIL}oauth_client_id = \"i\"\n"), "mail.oauth_token_url"),
        (MAIL.replace("mail.example.com", "mail.example.com?tls=yes"), "`tls` must be"),
    ];
    for (tables, expected) in cases {
        let found = error_lines(&format!("{BASE}{tables}"));
        assert!(found.contains(expected), "{found}");
    }
}

#[test]
fn risky_bot_defaults_get_a_warning() {
    let warns = |tables: &str, text: &str| {
        read_stored(tables).warnings.iter().any(|warning| warning.to_string().contains(text))
    };
    let dialogflow = |path: &str| {
        format!(
            "[bot.b]\nkind = \"dialogflow\"\nurl = \"https://example.com/agents/a{path}\"\nclient_email = \"e\"\n\
             private_key_id = \"i\"\nprivate_key = \"PRIVATE KEY-----\\n\"\n"
        )
    };
    assert!(warns(&dialogflow(""), "draft") && !warns(&dialogflow("/environments/live"), "draft"));
    assert!(warns(LEX, "solves") && !warns(&format!("{LEX}ends = {{ Bye = \"solved\" }}\n"), "solves"));
}
