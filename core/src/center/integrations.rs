//! Configuration of the external systems that flows use: bots, webhooks and the SMTP server. Never connects to
//! one.

use std::collections::BTreeMap;

use super::flow::credentials::{
    check_line, check_private_key, check_signing_secret, check_smtp_url, check_token, check_url,
    has_password, smtp_tls,
};
use crate::center::Secret;
use crate::center::export::{Entry, Written, duration, list, pairs, plain, secret, secret_if, text};
use crate::center::fields::Fields;
use crate::limits;

/// Default time for a bot's response, in milliseconds.
const ANSWER_WITHIN: u64 = 10_000;
/// Default number of earlier messages sent with a turn.
const CONTEXT: u32 = 40;
/// Default size of the conversation sent to a language model, in characters.
const CONTEXT_CHARS: u32 = 24_000;
/// Default number of SMTP connections per node. Exchange Online allows three per mailbox.
const SMTP_CONNECTIONS: u32 = 3;
/// The default OAuth scope: SMTP submission to Exchange Online.
const OAUTH_SCOPE: &str = "https://outlook.office365.com/.default";
/// Maximum size of a key, token or password, in bytes.
const KEY_BYTES: usize = 8 * 1024;

/// The API that a bot implements.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum BotProtocol {
    /// Holdfast's signed webhooks.
    #[default]
    Webhook,
    /// OpenAI-compatible chat completions.
    Llm(Llm),
    /// Rasa's REST channel.
    Rasa,
    /// Dialogflow CX.
    Dialogflow(Dialogflow),
    /// Amazon Lex V2.
    Lex(Lex),
}

/// A Dialogflow CX agent, with the values from a service account's key file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Dialogflow {
    /// The agent's languages; the first is the fallback.
    pub languages: Vec<String>,
    /// The service account.
    pub client_email: String,
    /// The id of its signing key.
    pub private_key_id: Secret,
    /// That key, in PEM.
    pub private_key: Secret,
}

/// An Amazon Lex V2 bot.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lex {
    /// The AWS region.
    pub region: String,
    /// Empty if the credentials come from the node's environment.
    pub access_key_id: Secret,
    /// Empty if `access_key_id` is.
    pub secret_access_key: Secret,
    /// Set for temporary credentials.
    pub session_token: Option<Secret>,
    /// The intents that end the step, with their results. If empty, any fulfilled intent gives `solved`.
    pub ends: BTreeMap<String, String>,
}

/// A language model.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Llm {
    /// The model's name.
    pub model: String,
    /// The system prompt.
    pub prompt: String,
    /// The API key; empty if none is needed.
    pub key: Secret,
    /// The header that carries the key; by default it follows from the URL.
    pub key_header: Option<String>,
    /// Words with which a customer asks for an agent.
    pub words: Vec<String>,
    /// Responses before an agent takes over.
    pub turns: u32,
    /// The userdata keys that the model receives.
    pub show: Vec<String>,
    /// Maximum size of the conversation in a request, in characters.
    pub context_chars: u32,
}

/// A program that talks with customers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bot {
    /// Its API.
    pub protocol: BotProtocol,
    /// Where turns are sent.
    pub url: Secret,
    /// Empty unless the protocol is [`BotProtocol::Webhook`].
    pub secrets: SigningSecrets,
    /// The name that customers see.
    pub nick: String,
    /// Time for a response, in milliseconds.
    pub answer_within: u64,
    /// Number of earlier messages sent with a turn.
    pub context: u32,
}

/// An endpoint that flows call.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Webhook {
    /// Where calls are sent.
    pub url: Secret,
    /// What signs them.
    pub secrets: SigningSecrets,
}

/// Standard Webhooks secrets, each `whsec_` followed by Base64.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SigningSecrets {
    /// Signs every request.
    pub current: Secret,
    /// Adds a second signature during a rotation.
    pub previous: Option<Secret>,
}

/// How email is sent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mail {
    /// The server's `smtp://` or `smtps://` URL, which may contain credentials.
    pub smtp: Secret,
    /// The sender.
    pub from: String,
    /// Overrides the user in the URL.
    pub username: Option<String>,
    /// Overrides the password in the URL.
    pub password: Option<Secret>,
    /// Authenticates with XOAUTH2 instead of a password.
    pub oauth: Option<OAuthClient>,
    /// Maximum concurrent connections per node.
    pub connections: u32,
}

/// A client for the OAuth 2.0 client credentials grant.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OAuthClient {
    /// The token endpoint.
    pub token_url: String,
    /// The client's id.
    pub client_id: String,
    /// The client's secret.
    pub client_secret: Secret,
    /// The requested scope.
    pub scope: String,
}

pub(in crate::center) fn bot(fields: &mut Fields<'_, '_, '_>, name: &str) -> Bot {
    let kinds = [("webhook", 0), ("llm", 1), ("rasa", 2), ("dialogflow", 3), ("lex", 4)];
    let kind = fields.choice("kind", &kinds).unwrap_or_default();
    let url = url(fields);
    let protocol = match kind {
        1 => BotProtocol::Llm(llm(fields)),
        2 => BotProtocol::Rasa,
        3 => BotProtocol::Dialogflow(dialogflow(fields, &url)),
        4 => BotProtocol::Lex(lex(fields)),
        _ => BotProtocol::Webhook,
    };
    let is_signed = protocol == BotProtocol::Webhook;
    Bot {
        protocol,
        url,
        secrets: if is_signed { signing_secrets(fields) } else { SigningSecrets::default() },
        nick: fields.text("nick", limits::NICK_CHARS).map_or_else(|| name.to_owned(), |(nick, _)| nick),
        context: count(fields, "context", 0..=200, CONTEXT),
        answer_within: fields.duration("answer_within", 1_000..=3_600_000, ANSWER_WITHIN),
    }
}

fn count(
    fields: &mut Fields<'_, '_, '_>,
    key: &'static str,
    range: std::ops::RangeInclusive<i64>,
    default: u32,
) -> u32 {
    u32::try_from(fields.number(key, range, default.into())).unwrap_or(default)
}

fn llm(fields: &mut Fields<'_, '_, '_>) -> Llm {
    let turns = count(fields, "turns", 1..=1_000, 20);
    let mut text = |key, limit| fields.needed(key, limit).map(|(text, _)| text).unwrap_or_default();
    let (model, prompt) = (text("model", limits::TITLE_MAX), text("prompt", limits::SAID_MAX));
    let list = |found: Vec<(String, _)>| found.into_iter().map(|(text, _)| text).collect::<Vec<_>>();
    let words = list(fields.list("words"));
    let key = fields.secret("key", KEY_BYTES, check_line).map(|(key, place)| {
        if key.len() > limits::TITLE_MAX {
            fields.require_level_3(&place);
        }
        key.trimmed()
    });
    let key_header = fields.text("key_header", limits::TITLE_MAX).map(|(name, place)| {
        if !name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte)) {
            fields.refuse(&place, "must be the name of an HTTP header, such as \"api-key\"".into());
        }
        name
    });
    Llm {
        model,
        prompt,
        key: key.unwrap_or_default(),
        key_header,
        words: if words.is_empty() { vec!["agent".into(), "human".into()] } else { words },
        turns,
        show: list(fields.list("show")),
        context_chars: count(fields, "context_chars", 100..=1_000_000, CONTEXT_CHARS),
    }
}

fn dialogflow(fields: &mut Fields<'_, '_, '_>, url: &str) -> Dialogflow {
    if !url.is_empty() && !url.contains("/environments/") {
        let advice =
            "`url` names no environment, so customers talk to the agent's draft; append /environments/ID";
        fields.warn(&fields.here(), advice);
    }
    let private_key = fields.needed_secret("private_key", KEY_BYTES, check_private_key);
    let languages: Vec<String> = fields.list("languages").into_iter().map(|(code, _)| code).collect();
    Dialogflow {
        languages: if languages.is_empty() { vec!["en".into()] } else { languages },
        client_email: token(fields, "client_email", limits::TITLE_MAX),
        private_key_id: key_id(fields, "private_key_id"),
        private_key,
    }
}

fn lex(fields: &mut Fields<'_, '_, '_>) -> Lex {
    let mut lex = Lex { region: token(fields, "region", limits::TITLE_MAX), ..Lex::default() };
    let [id, key, session] =
        ["access_key_id", "secret_access_key", "session_token"].map(|key| fields.absent(key).is_none());
    if id || key || session {
        lex.access_key_id = key_id(fields, "access_key_id");
        lex.secret_access_key =
            fields.needed_secret("secret_access_key", limits::TITLE_MAX, check_token).trimmed();
        lex.session_token =
            session.then(|| fields.needed_secret("session_token", KEY_BYTES, check_token).trimmed());
    } else {
        fields.require_level_3(&fields.here());
    }
    for (intent, result, place) in fields.pairs("ends", limits::NAME_CHARS) {
        if result.is_empty() || result.contains(|c: char| c.is_whitespace() || c.is_control()) {
            fields.refuse(&place, "must be a one-word result, such as \"solved\" or \"agent\"".into());
        }
        lex.ends.insert(intent, result);
    }
    if lex.ends.is_empty() {
        let advice = "any fulfilled intent, even a greeting, ends the step with `solved`; list the intents \
                      that should, such as ends = { Goodbye = \"solved\" }";
        fields.warn(&fields.here(), advice);
    }
    lex
}

/// A required identifier that a provider issued. It becomes part of a header.
fn token(fields: &mut Fields<'_, '_, '_>, key: &'static str, limit: usize) -> String {
    let Some((token, place)) = fields.needed(key, limit) else { return String::new() };
    if let Err(expected) = check_token(&token) {
        fields.refuse(&place, expected.into());
    }
    token.trim().to_owned()
}

/// The id of a key. It is not confidential, but it may be a reference, because it is rotated with the key.
fn key_id(fields: &mut Fields<'_, '_, '_>, key: &'static str) -> Secret {
    let found = fields.needed(key, limits::TITLE_MAX);
    found.map(|found| fields.secret_from(found, check_token, |_| false).0.trimmed()).unwrap_or_default()
}

pub(in crate::center) fn mail(fields: &mut Fields<'_, '_, '_>) -> Mail {
    let smtp = fields.needed("smtp", limits::URL_BYTES).map(|(url, place)| {
        if smtp_tls(&url) == Some("none") {
            fields.require_level_3(&place);
        }
        fields.secret_from((url, place), check_smtp_url, |url| url.contains('@')).0
    });
    let from = fields.needed("from", limits::TITLE_MAX).map(|(from, place)| {
        if !from.contains('@') {
            fields.refuse(&place, "must be an email address, such as \"Shop <chat@example.com>\"".into());
        }
        from
    });
    let password = fields.secret("password", KEY_BYTES, check_line).map(|(password, _)| password);
    let oauth = oauth_client(fields);
    if password.is_some() && oauth.is_some() {
        fields.note("password", "cannot be combined with `oauth_client_id`; remove one of them");
    }
    Mail {
        smtp: smtp.unwrap_or_default(),
        from: from.unwrap_or_default(),
        username: fields.text("username", limits::URL_BYTES).map(|(name, _)| name),
        password,
        oauth,
        connections: count(fields, "connections", 1..=64, SMTP_CONNECTIONS),
    }
}

fn oauth_client(fields: &mut Fields<'_, '_, '_>) -> Option<OAuthClient> {
    let keys = ["oauth_token_url", "oauth_client_id", "oauth_client_secret", "oauth_scope"];
    let present = keys.map(|key| fields.absent(key).is_none());
    present.contains(&true).then(|| OAuthClient {
        token_url: token_url(fields),
        client_id: token(fields, "oauth_client_id", limits::URL_BYTES),
        client_secret: fields.needed_secret("oauth_client_secret", KEY_BYTES, check_token).trimmed(),
        scope: fields.text("oauth_scope", limits::URL_BYTES).map_or(OAUTH_SCOPE.into(), |(scope, _)| scope),
    })
}

pub(in crate::center) fn webhook(fields: &mut Fields<'_, '_, '_>) -> Webhook {
    Webhook { url: url(fields), secrets: signing_secrets(fields) }
}

/// A complete URL. It is no template, so a conversation cannot influence where a request goes.
fn url(fields: &mut Fields<'_, '_, '_>) -> Secret {
    let found = fields.needed("url", limits::URL_BYTES);
    found.map(|found| fields.secret_from(found, check_url, has_password).0).unwrap_or_default()
}

fn token_url(fields: &mut Fields<'_, '_, '_>) -> String {
    let Some((url, place)) = fields.needed("oauth_token_url", limits::URL_BYTES) else {
        return String::new();
    };
    if let Err(expected) = check_url(&url) {
        fields.refuse(&place, expected.into());
    }
    url
}

fn signing_secrets(fields: &mut Fields<'_, '_, '_>) -> SigningSecrets {
    let current = fields.needed_secret("secret", limits::TITLE_MAX, check_signing_secret);
    let previous = fields.secret("previous_secret", limits::TITLE_MAX, check_signing_secret);
    SigningSecrets { current, previous: previous.map(|(secret, _)| secret) }
}

/// A query may hold a token, so a diff hides it too.
fn of_url(url: &Secret) -> (&'static str, Written) {
    ("url", secret_if(url, url.contains(['@', '?'])))
}

pub(in crate::center) fn of_bot(bot: &Bot) -> Entry {
    let mut entry = vec![of_url(&bot.url)];
    entry.extend(match &bot.protocol {
        BotProtocol::Webhook => of_signing_secrets(&bot.secrets),
        BotProtocol::Rasa => vec![("kind", text("rasa"))],
        BotProtocol::Dialogflow(agent) => vec![
            ("kind", text("dialogflow")),
            ("languages", list(&agent.languages)),
            ("client_email", text(&agent.client_email)),
            ("private_key_id", secret_if(&agent.private_key_id, false)),
            ("private_key", secret(&agent.private_key)),
        ],
        BotProtocol::Lex(lex) => of_lex(lex),
        BotProtocol::Llm(llm) => of_llm(llm),
    });
    entry.extend([
        ("nick", text(&bot.nick)),
        ("answer_within", duration(bot.answer_within)),
        ("context", plain(bot.context)),
    ]);
    entry
}

fn of_lex(lex: &Lex) -> Entry {
    let mut entry = vec![("kind", text("lex")), ("region", text(&lex.region))];
    if lex.access_key_id.is_set() {
        entry.push(("access_key_id", secret_if(&lex.access_key_id, false)));
        entry.push(("secret_access_key", secret(&lex.secret_access_key)));
    }
    entry.extend(lex.session_token.iter().map(|token| ("session_token", secret(token))));
    entry.extend((!lex.ends.is_empty()).then(|| ("ends", pairs(&lex.ends))));
    entry
}

fn of_llm(llm: &Llm) -> Entry {
    let mut entry = vec![("kind", text("llm")), ("model", text(&llm.model)), ("prompt", text(&llm.prompt))];
    entry.extend(llm.key.is_set().then(|| ("key", secret(&llm.key))));
    entry.extend(llm.key_header.iter().map(|name| ("key_header", text(name))));
    entry.extend([("words", list(&llm.words)), ("turns", plain(llm.turns))]);
    entry.extend((!llm.show.is_empty()).then(|| ("show", list(&llm.show))));
    entry.extend((llm.context_chars != CONTEXT_CHARS).then(|| ("context_chars", plain(llm.context_chars))));
    entry
}

fn of_signing_secrets(secrets: &SigningSecrets) -> Entry {
    let mut entry = vec![("secret", secret(&secrets.current))];
    entry.extend(secrets.previous.iter().map(|previous| ("previous_secret", secret(previous))));
    entry
}

pub(in crate::center) fn of_mail(mail: &Mail) -> Entry {
    let mut entry = vec![("smtp", secret(&mail.smtp)), ("from", text(&mail.from))];
    entry.extend(mail.username.iter().map(|name| ("username", text(name))));
    entry.extend(mail.password.iter().map(|password| ("password", secret(password))));
    if let Some(client) = &mail.oauth {
        entry.extend([
            ("oauth_token_url", text(&client.token_url)),
            ("oauth_client_id", text(&client.client_id)),
            ("oauth_client_secret", secret(&client.client_secret)),
            ("oauth_scope", text(&client.scope)),
        ]);
    }
    entry.extend((mail.connections != SMTP_CONNECTIONS).then(|| ("connections", plain(mail.connections))));
    entry
}

pub(in crate::center) fn of_webhook(webhook: &Webhook) -> Entry {
    let mut entry = vec![of_url(&webhook.url)];
    entry.extend(of_signing_secrets(&webhook.secrets));
    entry
}
