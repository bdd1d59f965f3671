//! Configuration of the external systems that flows use: bots, webhooks and the SMTP server. Never connects to
//! one.

use std::collections::BTreeMap;

use crate::center::entries::{Entry, duration, list, pairs, plain, secret, text};
use crate::center::fields::{Fields, Place};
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
    pub private_key_id: String,
    /// That key, in PEM.
    pub private_key: String,
}

/// An Amazon Lex V2 bot.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lex {
    /// The AWS region.
    pub region: String,
    /// Empty if the credentials come from the node's environment.
    pub access_key_id: String,
    /// Empty if `access_key_id` is.
    pub secret_access_key: String,
    /// Set for temporary credentials.
    pub session_token: Option<String>,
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
    pub key: String,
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
    pub url: String,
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
    pub url: String,
    /// What signs them.
    pub secrets: SigningSecrets,
}

/// Standard Webhooks secrets, each `whsec_` followed by Base64.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SigningSecrets {
    /// Signs every request.
    pub current: String,
    /// Adds a second signature during a rotation.
    pub previous: Option<String>,
}

/// How email is sent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mail {
    /// The server's `smtp://` or `smtps://` URL, which may contain credentials.
    pub smtp: String,
    /// The sender.
    pub from: String,
    /// Overrides the user in the URL.
    pub username: Option<String>,
    /// Overrides the password in the URL.
    pub password: Option<String>,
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
    pub client_secret: String,
    /// The requested scope.
    pub scope: String,
}

pub(in crate::center) fn bot(fields: &mut Fields<'_, '_, '_>, name: &str) -> Bot {
    let kinds = [("webhook", 0), ("llm", 1), ("rasa", 2), ("dialogflow", 3), ("lex", 4)];
    let kind = fields.choice("kind", &kinds).unwrap_or_default();
    let url = url(fields, "url");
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
    let key = fields.text("key", KEY_BYTES).map(|(key, place)| {
        if key.len() > limits::TITLE_MAX {
            fields.require_level_3(&place);
        }
        if key.trim().contains(char::is_control) {
            fields.reject_if_new(&place, "must be a single line, as the provider issued it");
        }
        key.trim().to_owned()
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
    let private_key = fields.needed("private_key", KEY_BYTES).map(|(key, place)| {
        if !key.contains("PRIVATE KEY-----\n") {
            let message =
                "must be the `private_key` value of the service account's JSON file, in double quotes";
            fields.refuse(&place, message.into());
        }
        key
    });
    let languages: Vec<String> = fields.list("languages").into_iter().map(|(code, _)| code).collect();
    Dialogflow {
        languages: if languages.is_empty() { vec!["en".into()] } else { languages },
        client_email: token(fields, "client_email", limits::TITLE_MAX),
        private_key_id: token(fields, "private_key_id", limits::TITLE_MAX),
        private_key: private_key.unwrap_or_default(),
    }
}

fn lex(fields: &mut Fields<'_, '_, '_>) -> Lex {
    let mut lex = Lex { region: token(fields, "region", limits::TITLE_MAX), ..Lex::default() };
    let [id, key, session] =
        ["access_key_id", "secret_access_key", "session_token"].map(|key| fields.absent(key).is_none());
    if id || key || session {
        lex.access_key_id = token(fields, "access_key_id", limits::TITLE_MAX);
        lex.secret_access_key = token(fields, "secret_access_key", limits::TITLE_MAX);
        lex.session_token = session.then(|| token(fields, "session_token", KEY_BYTES));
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

/// A required identifier or key that a provider issued. It becomes part of a header.
fn token(fields: &mut Fields<'_, '_, '_>, key: &'static str, limit: usize) -> String {
    let Some((token, place)) = fields.needed(key, limit) else { return String::new() };
    if !token.trim().bytes().all(|byte| byte.is_ascii_graphic()) {
        fields.refuse(&place, "must be ASCII without spaces, as the provider issued it".into());
    }
    token.trim().to_owned()
}

pub(in crate::center) fn mail(fields: &mut Fields<'_, '_, '_>) -> Mail {
    let smtp = fields.needed("smtp", limits::URL_BYTES).map(|(url, place)| {
        check_smtp_url(fields, &url, &place);
        url
    });
    let from = fields.needed("from", limits::TITLE_MAX).map(|(from, place)| {
        if !from.contains('@') {
            fields.refuse(&place, "must be an email address, such as \"Shop <chat@example.com>\"".into());
        }
        from
    });
    let password = fields.text("password", KEY_BYTES).map(|(password, _)| password);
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

fn check_smtp_url(fields: &mut Fields<'_, '_, '_>, url: &str, place: &Place) {
    if !["smtps://", "smtp://"].iter().any(|scheme| url.len() > scheme.len() && url.starts_with(scheme)) {
        return fields.refuse(place, "must be an SMTP URL, such as \"smtp://mail.example.com:587\"".into());
    }
    let query = url.strip_prefix("smtp://").and_then(|rest| rest.split_once('?'));
    match query.and_then(|(_, query)| query.split('&').find_map(|pair| pair.strip_prefix("tls="))) {
        None | Some("required" | "opportunistic") => {}
        Some("none") => fields.require_level_3(place),
        Some(_) => fields.reject_if_new(place, "`tls` must be required, opportunistic or none"),
    }
}

fn oauth_client(fields: &mut Fields<'_, '_, '_>) -> Option<OAuthClient> {
    let keys = ["oauth_token_url", "oauth_client_id", "oauth_client_secret", "oauth_scope"];
    let present = keys.map(|key| fields.absent(key).is_none());
    present.contains(&true).then(|| OAuthClient {
        token_url: url(fields, "oauth_token_url"),
        client_id: token(fields, "oauth_client_id", limits::URL_BYTES),
        client_secret: token(fields, "oauth_client_secret", KEY_BYTES),
        scope: fields.text("oauth_scope", limits::URL_BYTES).map_or(OAUTH_SCOPE.into(), |(scope, _)| scope),
    })
}

pub(in crate::center) fn webhook(fields: &mut Fields<'_, '_, '_>) -> Webhook {
    Webhook { url: url(fields, "url"), secrets: signing_secrets(fields) }
}

/// A complete URL. It is no template, so a conversation cannot influence where a request goes.
fn url(fields: &mut Fields<'_, '_, '_>, key: &'static str) -> String {
    let Some((url, place)) = fields.needed(key, limits::URL_BYTES) else { return String::new() };
    let rest = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://"));
    let is_absolute = rest.is_some_and(|rest| !rest.is_empty() && !rest.starts_with('/'));
    if !is_absolute || url.contains(|c: char| c.is_whitespace() || c.is_control()) || url.contains("{{") {
        fields.refuse(&place, "must be an absolute URL, such as \"https://example.com/holdfast\"".into());
    }
    url
}

fn signing_secrets(fields: &mut Fields<'_, '_, '_>) -> SigningSecrets {
    let current = fields.needed("secret", limits::TITLE_MAX);
    let previous = fields.text("previous_secret", limits::TITLE_MAX);
    for (secret, place) in current.iter().chain(&previous) {
        check_signing_secret(fields, secret, place);
    }
    SigningSecrets {
        current: current.map(|(secret, _)| secret).unwrap_or_default(),
        previous: previous.map(|(secret, _)| secret),
    }
}

fn check_signing_secret(fields: &mut Fields<'_, '_, '_>, secret: &str, place: &Place) {
    const EXPECTED: &str = "must be `whsec_` followed by 24 to 64 random bytes in Base64; generate one with: \
                            echo whsec_$(openssl rand -base64 24)";
    let key = secret.strip_prefix("whsec_").unwrap_or_default();
    let digits = key.trim_end_matches('=');
    let is_base64 = key.len().is_multiple_of(4)
        && digits.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+/".contains(&byte));
    if key.len() < 32 || !is_base64 {
        fields.refuse(place, EXPECTED.into());
    } else if key.len() - digits.len() > 2 {
        fields.reject_if_new(place, EXPECTED);
    }
}

pub(in crate::center) fn of_bot(bot: &Bot) -> Entry {
    let mut entry = vec![("url", text(&bot.url))];
    entry.extend(match &bot.protocol {
        BotProtocol::Webhook => of_signing_secrets(&bot.secrets),
        BotProtocol::Rasa => vec![("kind", text("rasa"))],
        BotProtocol::Dialogflow(agent) => vec![
            ("kind", text("dialogflow")),
            ("languages", list(&agent.languages)),
            ("client_email", text(&agent.client_email)),
            ("private_key_id", text(&agent.private_key_id)),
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
    if !lex.access_key_id.is_empty() {
        entry.push(("access_key_id", text(&lex.access_key_id)));
        entry.push(("secret_access_key", secret(&lex.secret_access_key)));
    }
    entry.extend(lex.session_token.iter().map(|token| ("session_token", secret(token))));
    entry.extend((!lex.ends.is_empty()).then(|| ("ends", pairs(&lex.ends))));
    entry
}

fn of_llm(llm: &Llm) -> Entry {
    let mut entry = vec![("kind", text("llm")), ("model", text(&llm.model)), ("prompt", text(&llm.prompt))];
    entry.extend((!llm.key.is_empty()).then(|| ("key", secret(&llm.key))));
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
    let mut entry = vec![("url", text(&webhook.url))];
    entry.extend(of_signing_secrets(&webhook.secrets));
    entry
}
