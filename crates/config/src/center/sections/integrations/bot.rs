//! `[bot.NAME]`: an HTTP service that talks with customers, and the keys of each kind.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_text::normalize::fold_name;

use super::credentials::{
    CREDENTIAL_BYTES_MAX, check_line, check_private_key, endpoint, key_id, secret_token, token,
};
use super::knowledge::KnowledgeBot;
use super::request_fields::RequestField;
use super::webhook::SigningSecrets;
use crate::center::reader::formats::{
    Duration, Flag, HOUR_MS, Integer, List, Map, Reference, SECOND_MS, Scalar, TITLE, Text, Verbatim,
    or_default, secret,
};
use crate::center::reader::{Format as _, Input, Section, Table};
use crate::center::values::Secret;

/// A `knowledge` bot finds its own last question in the transcript.
const KNOWLEDGE_CONTEXT_MIN: u32 = 4;

/// A program that talks with customers. Durations are milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct Bot {
    /// The URL that receives the turns. Each kind but `webhook` appends the path of its API. Required, except
    /// that a `knowledge` bot has none.
    #[key(endpoint(), required, when = needs_url(table), group = Basics)]
    pub url: Secret,
    /// Its API.
    #[key(flatten)]
    pub protocol: BotProtocol,
    /// The name that customers see. By default the name of the table.
    #[key(Text(limits::NICK_CHARS), fallback = table.input.name.to_owned(), group = Basics)]
    pub nick: String,
    /// Deadline for each turn, including retries. After it, the step ends with `failed`.
    #[key(Duration(SECOND_MS..=HOUR_MS), default = 10 * SECOND_MS, always)]
    pub answer_within: u64,
    /// Number of earlier transcript entries that are sent with each turn.
    #[key(Integer(0..=200), default = 40, always)]
    pub context: u32,
    /// The actions that a `webhook` or `llm` bot may propose. A write needs `confirm` or `approve_if`.
    #[key(List(Reference("action")), group = Basics)]
    pub actions: Vec<String>,
}

/// The API that the bot implements. Each kind has further keys.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(tag = "kind")]
pub enum BotProtocol {
    /// A bot of your own that receives signed webhooks.
    Webhook(SigningSecrets),
    /// A language model behind an OpenAI-compatible API: chat completions, or Responses if `url` ends with
    /// `/responses`.
    Llm(Llm),
    /// The REST channel of Rasa.
    Rasa,
    /// A Dialogflow CX agent. The credentials come from the JSON key file of a service account.
    Dialogflow(Dialogflow),
    /// An Amazon Lex V2 bot.
    Lex(Lex),
    /// Answers from the public articles of the knowledge base.
    Knowledge(KnowledgeBot),
}

/// A language model.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Llm {
    /// The name of the model.
    #[key(TITLE, required)]
    pub model: String,
    /// The system prompt.
    #[key(Text(limits::SERVICE_TEXT_BYTES), required)]
    pub prompt: String,
    /// The API key, if the server needs one.
    #[key(secret(CREDENTIAL_BYTES_MAX, check_line).refine(|key, _| Some(key.trimmed())), group = Basics)]
    pub key: Secret,
    /// The header that carries the key. By default `Authorization: Bearer`, or `api-key` if the URL has an
    /// `api-version` parameter.
    #[key(TITLE.check(check_header))]
    pub key_header: Option<String>,
    /// A customer who writes one of these words is handed over to an agent.
    #[key(List(Verbatim).refine(or_default), default = vec!["agent".into(), "human".into()], always)]
    pub words: Vec<String>,
    /// The customer is handed over when the last `context` entries hold this many answers of the model.
    #[key(Integer(1..=1_000), default = 20, always)]
    pub turns: u32,
    /// The userdata keys that the model receives. By default it receives none.
    #[key(List(Verbatim))]
    pub show: Vec<String>,
    /// Maximum size of the conversation in a request, in characters. Older messages are dropped.
    #[key(Integer(100..=1_000_000), default = 24_000)]
    pub context_chars: u32,
    /// Gives the model a tool that searches the public articles. The model must support tool calls.
    #[key(Flag)]
    pub search_articles: bool,
    /// Extra fields of each request, such as a limit on reasoning or tokens. Write an object or a
    /// list as JSON text.
    #[key(Map(RequestField))]
    pub request: BTreeMap<String, String>,
}

/// A Dialogflow CX agent.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Dialogflow {
    /// The agent's languages. The customer's language is used if it is listed, and otherwise the first.
    #[key(List(Verbatim).refine(or_default), default = vec!["en".into()], always)]
    pub languages: Vec<String>,
    /// The email address of the service account.
    #[key(token(limits::TITLE_CHARS_MAX), required)]
    pub client_email: String,
    /// The ID of the service account's key.
    #[key(key_id(), required)]
    pub private_key_id: Secret,
    /// That key in PEM, not the whole JSON file.
    #[key(secret(CREDENTIAL_BYTES_MAX, check_private_key), required)]
    pub private_key: Secret,
}

/// An Amazon Lex V2 bot.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct Lex {
    /// The AWS region, such as `eu-central-1`.
    #[key(token(limits::TITLE_CHARS_MAX), required)]
    pub region: String,
    /// `None` if the credentials come from the node's environment.
    #[key(flatten)]
    pub credentials: Option<AwsKey>,
    /// The intents that end the step, with their results: `{ Goodbye = "solved" }`. After any other fulfilled
    /// intent, the conversation continues.
    #[key(Map(Scalar(limits::NAME_CHARS).refine(check_step_result)))]
    pub ends: BTreeMap<String, String>,
}

/// Explicit AWS credentials.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct AwsKey {
    /// The ID of an AWS access key. Without one, the credentials come from the node's environment or role.
    #[key(key_id(), required)]
    pub access_key_id: Secret,
    /// The secret of that key. Required with `access_key_id`.
    #[key(secret_token(limits::TITLE_CHARS_MAX), required)]
    pub secret_access_key: Secret,
    /// The session token of temporary credentials.
    #[key(secret_token(CREDENTIAL_BYTES_MAX))]
    pub session_token: Option<Secret>,
}

impl Bot {
    fn validate(&self, table: &mut Table<'_>) {
        if matches!(self.protocol, BotProtocol::Knowledge(_)) && self.context < KNOWLEDGE_CONTEXT_MIN {
            table
                .input_at("context")
                .error(format!("must be at least {KNOWLEDGE_CONTEXT_MIN} for a `knowledge` bot"));
        }
        if !self.actions.is_empty() && !matches!(self.protocol, BotProtocol::Webhook(_) | BotProtocol::Llm(_))
        {
            table.input_at("actions").error("requires a bot of the kind `webhook` or `llm`");
        }
        let is_draft = !self.url.is_empty() && !self.url.contains("/environments/");
        if is_draft && matches!(self.protocol, BotProtocol::Dialogflow(_)) {
            table.input.warn(
                "`url` names no environment, so customers talk to the agent's draft; append /environments/ID",
            );
        }
    }
}

impl Lex {
    fn validate(&self, table: &mut Table<'_>) {
        if self.ends.is_empty() {
            table.input.warn(
                "no intent solves a conversation; list those that do, such as ends = { Goodbye = \"solved\" }",
            );
        }
    }
}

fn needs_url(table: &mut Table<'_>) -> bool {
    table.input_at("kind").value.as_str().is_none_or(|kind| fold_name(kind) != "knowledge")
}

pub(super) fn check_header(name: &str) -> Result<(), &'static str> {
    let valid = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte));
    if valid { Ok(()) } else { Err("must be the name of an HTTP header, such as \"api-key\"") }
}

fn check_step_result(result: String, input: &mut Input<'_>) -> Option<String> {
    if result.is_empty() || result.contains(|c: char| c.is_whitespace() || c.is_control()) {
        input.error("must be a one-word result, such as \"solved\" or \"agent\"");
    }
    Some(result)
}
