//! Systems outside that flows talk with: bots, webhooks and the mail server, as they stand in the file. Never connects to one.

use crate::center::entries::{Entry, duration, list, plain, secret, text};
use crate::center::fields::Fields;
use crate::limits;

/// How long a bot has for an answer, unless it says otherwise.
const ANSWER_WITHIN: u64 = 10_000;
/// Messages that a bot is told with each turn, unless it says otherwise.
const CONTEXT: i64 = 40;
/// The longest private key in PEM, bytes.
const KEY_BYTES: usize = 8 * 1024;

/// In which words a bot is spoken to.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Speech {
    /// Ours: signed webhooks.
    #[default]
    Webhook,
    /// Those of a language model behind an API like OpenAI's.
    Llm(Llm),
    /// Those of Rasa's REST channel.
    Rasa,
    /// Those of Dialogflow CX.
    Dialogflow(Dialogflow),
    /// Those of Amazon Lex V2.
    Lex(Lex),
}

/// An agent of Dialogflow CX, with the values of a service account's key file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Dialogflow {
    /// The languages that the agent has; the first is for customers who read none of them.
    pub languages: Vec<String>,
    /// The service account.
    pub client_email: String,
    /// Which of its keys signs.
    pub private_key_id: String,
    /// That key, in PEM.
    pub private_key: String,
}

/// A bot of Amazon Lex V2.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lex {
    /// Where it runs.
    pub region: String,
    /// The name of the key that signs.
    pub access_key_id: String,
    /// That key.
    pub secret_access_key: String,
}

/// A language model as a bot.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Llm {
    /// Which model.
    pub model: String,
    /// What it is told about its part.
    pub prompt: String,
    /// The key of the API; empty for one without.
    pub key: String,
    /// Words of a customer that ask for a person.
    pub words: Vec<String>,
    /// How often it answers before a person takes over.
    pub turns: u32,
    /// The userdata that it is told.
    pub show: Vec<String>,
}

/// A program that talks with customers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bot {
    /// In which words it is spoken to.
    pub speech: Speech,
    /// Where its turns are sent.
    pub url: String,
    /// What signs them, `whsec_` and Base64.
    pub secret: String,
    /// What customers see.
    pub nick: String,
    /// How long it has for an answer, milliseconds.
    pub answer_within: u64,
    /// How many of the last messages it is told with each turn.
    pub context: u32,
}

/// A system that flows call.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Webhook {
    /// Where calls are sent.
    pub url: String,
    /// What signs them, `whsec_` and Base64.
    pub secret: String,
}

/// How letters are sent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mail {
    /// The server, `smtps://user:password@host`, or `smtp://host:25` within a network.
    pub smtp: String,
    /// Who they are from.
    pub from: String,
}

pub(in crate::center) fn bot(fields: &mut Fields<'_, '_, '_>, name: &str) -> Bot {
    let kinds = [("webhook", 0), ("llm", 1), ("rasa", 2), ("dialogflow", 3), ("lex", 4)];
    let kind = fields.choice("kind", &kinds).unwrap_or_default();
    let url = url(fields);
    let (speech, secret) = match kind {
        1 => (Speech::Llm(llm(fields)), String::new()),
        2 => (Speech::Rasa, String::new()),
        3 => (Speech::Dialogflow(dialogflow(fields)), String::new()),
        4 => (Speech::Lex(lex(fields)), String::new()),
        _ => (Speech::Webhook, signing(fields)),
    };
    let nick = fields.text("nick", limits::NICK_CHARS).map_or_else(|| name.to_owned(), |(nick, _)| nick);
    let context = fields.number("context", 0..=200, CONTEXT);
    Bot {
        speech,
        url,
        secret,
        nick,
        answer_within: fields.duration("answer_within", 1_000..=3_600_000, ANSWER_WITHIN),
        context: u32::try_from(context).unwrap_or_default(),
    }
}

fn llm(fields: &mut Fields<'_, '_, '_>) -> Llm {
    let turns = fields.number("turns", 1..=1_000, 20);
    let mut text = |key, limit| fields.needed(key, limit).map(|(text, _)| text).unwrap_or_default();
    let (model, prompt) = (text("model", limits::TITLE_MAX), text("prompt", limits::SAID_MAX));
    let list = |found: Vec<(String, _)>| found.into_iter().map(|(text, _)| text).collect::<Vec<_>>();
    let words = list(fields.list("words"));
    Llm {
        model,
        prompt,
        key: fields.text("key", limits::TITLE_MAX).map(|(key, _)| key).unwrap_or_default(),
        words: if words.is_empty() { vec!["agent".into(), "human".into()] } else { words },
        turns: u32::try_from(turns).unwrap_or_default(),
        show: list(fields.list("show")),
    }
}

fn dialogflow(fields: &mut Fields<'_, '_, '_>) -> Dialogflow {
    let private_key = fields.needed("private_key", KEY_BYTES).map(|(key, place)| {
        if !key.contains("PRIVATE KEY-----\n") {
            let wants =
                "wants `private_key` of the service account's JSON file as it stands there, in double quotes";
            fields.refuse(&place, wants.into());
        }
        key
    });
    let languages: Vec<String> = fields.list("languages").into_iter().map(|(code, _)| code).collect();
    Dialogflow {
        languages: if languages.is_empty() { vec!["en".into()] } else { languages },
        client_email: word(fields, "client_email"),
        private_key_id: word(fields, "private_key_id"),
        private_key: private_key.unwrap_or_default(),
    }
}

fn lex(fields: &mut Fields<'_, '_, '_>) -> Lex {
    Lex {
        region: word(fields, "region"),
        access_key_id: word(fields, "access_key_id"),
        secret_access_key: word(fields, "secret_access_key"),
    }
}

/// A name or key that a provider has given out. It becomes part of a header.
fn word(fields: &mut Fields<'_, '_, '_>, key: &'static str) -> String {
    let Some((word, place)) = fields.needed(key, limits::TITLE_MAX) else { return String::new() };
    if !word.trim().bytes().all(|b| b.is_ascii_graphic()) {
        fields.refuse(&place, "wants one word of ASCII without spaces, as the provider gave it out".into());
    }
    word.trim().to_owned()
}

pub(in crate::center) fn mail(fields: &mut Fields<'_, '_, '_>) -> Mail {
    let smtp = fields.needed("smtp", limits::URL_BYTES).map(|(url, place)| {
        if !["smtps://", "smtp://"].iter().any(|scheme| url.len() > scheme.len() && url.starts_with(scheme)) {
            let wants = "wants the mail server, such as \"smtps://user:password@mail.example.com\"";
            fields.refuse(&place, wants.into());
        }
        url
    });
    let from = fields.needed("from", limits::TITLE_MAX).map(|(from, place)| {
        if !from.contains('@') {
            fields.refuse(&place, "wants an address such as \"Shop <chat@example.com>\"".into());
        }
        from
    });
    Mail { smtp: smtp.unwrap_or_default(), from: from.unwrap_or_default() }
}

pub(in crate::center) fn webhook(fields: &mut Fields<'_, '_, '_>) -> Webhook {
    Webhook { url: url(fields), secret: signing(fields) }
}

/// The address of a system, whole: nothing that is said in a conversation becomes part of it.
fn url(fields: &mut Fields<'_, '_, '_>) -> String {
    let Some((url, place)) = fields.needed("url", limits::URL_BYTES) else { return String::new() };
    let rest = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://"));
    let is_whole = rest.is_some_and(|rest| !rest.is_empty() && !rest.starts_with('/'));
    if !is_whole || url.contains(|c: char| c.is_whitespace() || c.is_control()) || url.contains("{{") {
        fields.refuse(&place, "wants a whole address such as \"https://example.com/holdfast\"".into());
    }
    url
}

fn signing(fields: &mut Fields<'_, '_, '_>) -> String {
    let Some((secret, place)) = fields.needed("secret", limits::TITLE_MAX) else { return String::new() };
    let key = secret.strip_prefix("whsec_").unwrap_or_default();
    let is_base64 = key.len().is_multiple_of(4)
        && key.trim_end_matches('=').bytes().all(|b| b.is_ascii_alphanumeric() || b"+/".contains(&b));
    // 24 bytes at least, as Standard Webhooks asks for.
    if key.len() < 32 || !is_base64 {
        let wants = "wants `whsec_` and 24 to 64 random bytes in Base64; make one with: echo whsec_$(openssl rand -base64 24)";
        fields.refuse(&place, wants.into());
    }
    secret
}

pub(in crate::center) fn of_bot(bot: &Bot) -> Entry {
    let mut entry = vec![("url", text(&bot.url))];
    match &bot.speech {
        Speech::Webhook => entry.push(("secret", secret(&bot.secret))),
        Speech::Rasa => entry.push(("kind", text("rasa"))),
        Speech::Dialogflow(agent) => entry.extend([
            ("kind", text("dialogflow")),
            ("languages", list(&agent.languages)),
            ("client_email", text(&agent.client_email)),
            ("private_key_id", text(&agent.private_key_id)),
            ("private_key", secret(&agent.private_key)),
        ]),
        Speech::Lex(lex) => entry.extend([
            ("kind", text("lex")),
            ("region", text(&lex.region)),
            ("access_key_id", text(&lex.access_key_id)),
            ("secret_access_key", secret(&lex.secret_access_key)),
        ]),
        Speech::Llm(llm) => {
            entry.extend([("kind", text("llm")), ("model", text(&llm.model)), ("prompt", text(&llm.prompt))]);
            entry.extend((!llm.key.is_empty()).then(|| ("key", secret(&llm.key))));
            entry.extend([("words", list(&llm.words)), ("turns", plain(llm.turns))]);
            entry.extend((!llm.show.is_empty()).then(|| ("show", list(&llm.show))));
        }
    }
    entry.extend([
        ("nick", text(&bot.nick)),
        ("answer_within", duration(bot.answer_within)),
        ("context", plain(bot.context)),
    ]);
    entry
}

pub(in crate::center) fn of_mail(mail: &Mail) -> Entry {
    vec![("smtp", secret(&mail.smtp)), ("from", text(&mail.from))]
}

pub(in crate::center) fn of_webhook(webhook: &Webhook) -> Entry {
    vec![("url", text(&webhook.url)), ("secret", secret(&webhook.secret))]
}
