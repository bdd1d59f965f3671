//! `[model.NAME]`, `[knowledge]`, and the keys of a `knowledge` bot.

use std::collections::BTreeMap;

use holdfast_base::limits;

use super::bot::check_header;
use super::credentials::{CREDENTIAL_BYTES_MAX, check_line, endpoint};
use super::request_fields::RequestField;
use crate::center::reader::formats::{
    Duration, Integer, List, MINUTE_MS, Map, Reference, SECOND_MS, Scalar, TITLE, Text, Translatable,
    Verbatim, nested, or_default, secret, trim_secret,
};
use crate::center::reader::{Format, Section};
use crate::center::values::{Secret, TranslatedText};

/// A chat or embedding model behind an OpenAI-compatible API.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Model {
    /// The base URL of the API, such as `https://api.example.com/v1`.
    #[key(endpoint(), required)]
    pub url: Secret,
    /// The name of the model at that server.
    #[key(TITLE, required)]
    pub model: String,
    /// The API key, if the server needs one.
    #[key(secret(CREDENTIAL_BYTES_MAX, check_line).refine(trim_secret))]
    pub key: Secret,
    /// The header that carries the key. By default `Authorization: Bearer`, or `api-key` if the URL has an
    /// `api-version` parameter.
    #[key(TITLE.check(check_header))]
    pub key_header: Option<String>,
    /// Deadline for a draft, a summary, a translation or a batch of embeddings.
    #[key(Duration(SECOND_MS..=5 * MINUTE_MS), default = 30 * SECOND_MS)]
    pub answer_within: u64,
    /// Maximum size of the conversation in a request, in characters. Older messages are dropped.
    #[key(Integer(100..=1_000_000), default = 24_000)]
    pub context_chars: u32,
    /// Extra fields of each request, such as a limit on reasoning or dimensions. Write an object or a
    /// list as JSON text.
    #[key(Map(RequestField))]
    pub request: BTreeMap<String, String>,
}

/// How articles are searched.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct KnowledgeSettings {
    /// The embedding model, which finds articles by meaning. Without one, only keywords count.
    #[key(Reference("model"))]
    pub embeddings: Option<String>,
    /// The score from 0 to 100 that the best article needs in a search by keywords.
    #[key(Integer(0..=100), default = 25)]
    pub keyword_threshold: u32,
    /// The same with embeddings. The default suits all-MiniLM-L6-v2; other models need their own.
    #[key(Integer(0..=100), default = 45)]
    pub hybrid_threshold: u32,
    /// Put before each question that is embedded. E5 models need "query: ".
    #[key(Scalar(limits::TITLE_CHARS_MAX))]
    pub query_prefix: String,
    /// Put before each passage that is embedded. E5 models need "passage: ".
    #[key(Scalar(limits::TITLE_CHARS_MAX))]
    pub passage_prefix: String,
    /// Replaces the answer bot's built-in messages. Each may be given per language.
    #[key(nested::<AnswerTexts>())]
    pub texts: AnswerTexts,
}

/// The messages of a `knowledge` bot.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct AnswerTexts {
    /// Asks for the question, if the customer has not written yet.
    #[key(message_format())]
    pub welcome: Option<TranslatedText>,
    /// Asks for more detail when no article fits.
    #[key(message_format())]
    pub clarify: Option<TranslatedText>,
    /// Precedes the titles of articles.
    #[key(message_format())]
    pub choose: Option<TranslatedText>,
    /// The choice that rejects all titles.
    #[key(Translatable(TITLE))]
    pub none: Option<TranslatedText>,
    /// Asks whether the answer helped.
    #[key(message_format())]
    pub helped: Option<TranslatedText>,
    /// The choice that confirms it.
    #[key(Translatable(TITLE))]
    pub yes: Option<TranslatedText>,
    /// The choice that denies it.
    #[key(Translatable(TITLE))]
    pub no: Option<TranslatedText>,
    /// The choice that asks for an agent.
    #[key(Translatable(TITLE))]
    pub person: Option<TranslatedText>,
    /// Sent when the bot hands over.
    #[key(message_format())]
    pub handover: Option<TranslatedText>,
    /// Sent when the question is answered.
    #[key(message_format())]
    pub solved: Option<TranslatedText>,
    /// Precedes the sources of a generated answer.
    #[key(Translatable(TITLE))]
    pub source: Option<TranslatedText>,
}

/// A bot that answers from articles.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct KnowledgeBot {
    /// The chat model that words the answers. By default the service's. Without one, the bot offers articles.
    #[key(Reference("model"))]
    pub answer_model: Option<String>,
    /// A customer who writes one of these words is handed over to an agent.
    #[key(List(Verbatim).refine(or_default), default = handover_words())]
    pub words: Vec<String>,
    /// The customer is handed over when the last `context` entries hold this many answers of the bot.
    #[key(Integer(1..=1_000), default = 10)]
    pub turns: u32,
}

fn message_format() -> impl Format<Value = TranslatedText> {
    Translatable(Text(limits::SERVICE_TEXT_BYTES))
}

fn handover_words() -> Vec<String> {
    let words = "agent,human,real person,to a person,with a person,representative,operator,talk to someone,\
                 speak to someone,speak with someone,Mitarbeiter,Mensch,conseiller,humain,agente,humano,operatore,\
                 atendente,medewerker,konsultant,temsilci,موظف,オペレーター,人工客服";
    words.split(',').map(String::from).collect()
}
