//! Secrets: references, warnings, and that no diff, error or `Debug` output shows one.

use holdfast_base::limits;

use super::super::{Origin, ParsedConfig, SecretFiles, Source, diff, export, read};
use super::{error_lines, parse_valid};

/// Every key that takes a reference. `<NAME>` stands for a value.
const TEMPLATE: &str = r#"
[unit.u]
title = "U"
[queue.q]
unit = "u"
[service.s]
unit = "u"
queue = "q"
leave_message = false
identity_key = "<word>"
[sign_in.p]
issuer = "https://login.example.com"
client = "c"
secret = "<word>"
passwords = "admins"
[webhook.w]
url = "<url>"
secret = "<signing>"
previous_secret = "<signing>"
[bot.hook]
url = "<url>"
secret = "<signing>"
previous_secret = "<signing>"
[bot.llm]
kind = "llm"
url = "https://example.com"
model = "m"
prompt = "p"
key = "<word>"
[bot.cx]
kind = "dialogflow"
url = "https://example.com/environments/live"
client_email = "e"
private_key_id = "<id>"
private_key = "<pem>"
[bot.lex]
kind = "lex"
url = "https://example.com"
region = "r"
access_key_id = "<id>"
secret_access_key = "<word>"
session_token = "<word>"
ends = { Bye = "solved" }
[mail]
from = "chat@example.com"
smtp = "<smtp>"
password = "<word>"
"#;

const SECRET_MARKER: &str = "hunter22";

const VALUES: [(&str, &str); 6] = [
    ("word", "hunter22"),
    ("id", "key-id"),
    ("url", "https://user:hunter22@example.com/?token=hunter22"),
    ("signing", "whsec_hunter22hunter22hunter22hunter22"),
    ("pem", "-----BEGIN PRIVATE KEY-----\nhunter22"),
    ("smtp", "smtps://user:hunter22@mail.example.com"),
];

fn fill_template(value: impl Fn(&str, &str) -> String) -> String {
    let fill = |text: String, (name, literal): &(&str, &str)| {
        text.replace(&format!("<{name}>"), &value(name, literal))
    };
    VALUES.iter().fold(TEMPLATE.to_owned(), fill)
}

fn literals() -> String {
    fill_template(|_, literal| literal.replace('\n', "\\n"))
}

fn references() -> String {
    fill_template(|name, _| format!("file:{name}"))
}

fn files() -> SecretFiles {
    VALUES.iter().map(|(name, value)| ((*name).to_owned(), Ok((*value).into()))).collect()
}

fn parsed(text: &str, origin: Origin) -> ParsedConfig {
    read(&[Source { name: "c.toml", text }], origin).expect("it is valid")
}

#[test]
fn every_secret_can_be_a_reference_which_an_export_keeps() {
    let ParsedConfig { mut center, warnings, .. } = parsed(&references(), Origin::New);
    let is_advice = |message: &str| message.contains("phone_region");
    assert!(warnings.iter().all(|warning| is_advice(&warning.message)), "{warnings:?}");
    assert_eq!(parse_valid(&export(&center)), center);
    assert_eq!(center.clone().resolve_secrets(&SecretFiles::new()).len(), TEMPLATE.matches('<').count());

    assert!(center.resolve_secrets(&files()).is_empty());
    assert_eq!(center.services["s"].identity_key.as_deref(), Some(SECRET_MARKER));
    assert_eq!(center.sign_in["p"].secret.as_deref(), Some(SECRET_MARKER));
    assert_eq!(&*center.webhooks["w"].secrets.current, VALUES[3].1);
    assert!(!format!("{center:?}{}", export(&center)).contains(SECRET_MARKER));
}

#[test]
fn an_oauth_client_secret_can_be_a_reference() {
    let oauth = "oauth_token_url = \"https://example.com\"\noauth_client_id = \"i\"\noauth_client_secret =";
    let mut center = parse_valid(&references().replace("password =", oauth));
    assert!(center.resolve_secrets(&files()).is_empty());
    assert_eq!(
        center.mail.and_then(|mail| mail.oauth).map(|client| client.client_secret.to_string()).as_deref(),
        Some(SECRET_MARKER)
    );
}

#[test]
fn an_unavailable_secret_fails_closed() {
    let mut center = parse_valid(&references());
    let invalid = VALUES.iter().map(|(name, _)| ((*name).to_owned(), Ok("hunter22\nhunter22".into())));
    let errors = center.clone().resolve_secrets(&invalid.collect());
    assert!(
        errors["webhook.w.secret"].contains("`signing` is invalid: its content must be `whsec_`"),
        "{errors:?}"
    );
    assert!(!format!("{errors:?}").contains(SECRET_MARKER));

    center.resolve_secrets(&SecretFiles::new());
    assert!(center.bots.is_empty() && center.webhooks.is_empty() && center.mail.is_none());
    assert_eq!(center.services["s"].identity_key, None);
    assert_eq!(center.sign_in["p"].secret.as_deref(), Some(""), "the provider still restricts passwords");
}

#[test]
fn a_literal_works_with_a_warning_and_is_never_shown() {
    let old = parsed(&literals(), Origin::New);
    assert_eq!(old.warnings.len(), TEMPLATE.matches('<').count() - TEMPLATE.matches("<id>").count());
    assert!(!format!("{old:?}").contains(SECRET_MARKER));
    let others = [parse_valid(&references()), parse_valid(&literals().replace(SECRET_MARKER, "hunter33"))];
    for new in &others {
        let changes = [diff(&old.center, new), diff(new, &old.center)].concat();
        assert!(
            changes.len() >= 2 * old.warnings.len() && !format!("{changes:?}").contains("hunter"),
            "{changes:?}"
        );
    }
    let renamed = diff(&others[0], &parse_valid(&references().replace("file:pem", "file:new")));
    assert_eq!(renamed[0].to_string(), "~ bot.cx.private_key: \"file:pem\" -> \"file:new\"");
}

#[test]
fn a_reference_cannot_leave_the_directory_and_a_mistyped_one_is_not_a_literal() {
    let values = [
        "file:",
        "file:..",
        "file:../x",
        "file:/etc/passwd",
        "file:a/b",
        "file:a\\\\b",
        "file:..data",
        "file: a",
        "FILE:a",
        " file:a",
        "file:///a",
    ];
    for value in values {
        let text =
            references().replace("identity_key = \"file:word\"", &format!("identity_key = \"{value}\""));
        let found = error_lines(&text);
        assert!(
            found.contains("service.s.identity_key") && found.contains("`file:NAME`"),
            "{value}: {found}"
        );
    }
}

#[test]
fn a_reference_in_an_old_version_is_a_literal() {
    let (service, _) = TEMPLATE.split_once("[sign_in").expect("it has a provider");
    let mut stored = parsed(&service.replace("<word>", "file:key"), Origin::Stored);
    stored.center.treat_references_as_literals();
    assert!(stored.center.secret_files().is_empty());
    assert_eq!(stored.center.services["s"].identity_key.as_deref(), Some("file:key"));
}

#[test]
fn a_syntax_error_does_not_repeat_a_secret() {
    let lines = [
        "secret = hunter22",
        "secret: hunter22",
        "secret: \"hunter22==\"",
        "secret = \"hunter22",
        "secret = “hunter22”",
        "secret = [hunter22]",
        "secret = \"hunter22\\q\"",
        "smtp = smtps://user:hunter22@example.com",
        "private_key = -----BEGIN PRIVATE KEY-----\nMIIhunter22\nMIIhunter22=\n",
    ];
    for line in lines {
        let found = error_lines(&format!("[webhook.w]\n{line}\n"));
        assert!(found.starts_with("c.toml:2: ") && !found.contains(SECRET_MARKER), "{found}");
    }
}

#[test]
fn the_export_header_says_that_secrets_are_plain_text() {
    let text = export(&parse_valid(&literals()));
    assert!(text.lines().next().is_some_and(|header| header.contains("plain text")), "{text}");
}

/// Quadratic work would take minutes here.
#[test]
fn many_errors_are_reported_from_the_top() {
    let broken: String = (0..20_000).map(|n| format!("[agent.a{n}]\nnick = Ann\n")).collect();
    let dangling: String =
        (0..5_000).map(|n| format!("[unit.u{n}]\ntitle = \"U\"\n[queue.q{n}]\nunit = \"v{n}\"\n")).collect();
    for (text, first) in [(broken, "c.toml:2: "), (dangling, "c.toml:4: ")] {
        let found = error_lines(&text);
        assert!(found.starts_with(first) && found.lines().count() == limits::CONFIG_PROBLEMS_MAX, "{found}");
    }
}
