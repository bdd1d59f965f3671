//! A language model behind an OpenAI-compatible chat completions API. It receives the prompt, the recent
//! conversation and the configured userdata keys, and has no tools.

use holdfast_base::text::matching::contains_phrase;
use holdfast_base::types::Role;
use holdfast_config::center::integrations::Llm;
use holdfast_conversation::session::input::BotAct;
use holdfast_conversation::session::outbound::{TranscriptEntry, Turn};
use holdfast_shard_api::api::outbound::Answer;
use serde_json::{Value, json};

use super::{BotAdapter, non_empty};
use crate::outbound::http::{self, Post, Response};
use crate::outbound::model::{chat, markers};
use crate::outbound::{Context, Failure};

/// Appended to the configured prompt.
const INSTRUCTIONS: &str = "You talk with a customer in a chat. Answer in the customer's language, in a few \
    sentences without markup. If you cannot help, or the customer wants a person, answer with [agent] alone. If \
    the customer says that all is answered, say goodbye and end with [solved].";

pub(super) struct Adapter<'a> {
    pub(super) llm: &'a Llm,
    pub(super) turn: &'a Turn,
}

impl BotAdapter for Adapter<'_> {
    async fn request(&self, _: &Context<'_>) -> Result<Post, Failure> {
        let Self { llm, turn } = *self;
        let body = json!({ "model": llm.model, "messages": messages(llm, turn) });
        let body = chat::with_fields(body, &llm.request);
        chat::post(&turn.bot.url, chat::PATH, &llm.key, llm.key_header.as_deref(), &body)
    }

    fn answer(&self, response: &Response) -> Result<Answer, Failure> {
        parse(response.body()?)
    }
}

/// Hands over if the customer asks for an agent or the model has used up its turns, and ignores staff
/// messages.
pub(super) fn answer_without_model(llm: &Llm, turn: &Turn, message: &TranscriptEntry) -> Option<Answer> {
    if message.role != Role::Customer {
        return Some(Answer::Turn(Vec::new(), None));
    }
    let responses = turn.transcript.iter().filter(|entry| entry.party == Some(turn.party)).count();
    let wants_agent = llm.words.iter().any(|word| contains_phrase(&message.text, word));
    (wants_agent || responses >= llm.turns as usize)
        .then(|| Answer::Turn(Vec::new(), Some("agent".to_owned())))
}

fn messages(llm: &Llm, turn: &Turn) -> Vec<Value> {
    let mut system = format!("{}\n\n{INSTRUCTIONS}", llm.prompt);
    for (key, value) in turn.data.iter().filter(|(key, _)| llm.show.contains(key)) {
        system.push_str(&format!("\n{key}: {value}"));
    }
    chat::messages(system, chat::recent_history(&turn.transcript, llm.context_chars as usize))
}

/// Parses a response. Reasoning is removed first, so a marker in it has no effect.
///
/// # Errors
/// The body is invalid, or the completion is empty, cut off or filtered.
pub fn parse(body: &[u8]) -> Result<Answer, Failure> {
    let json = http::parse_json(body)?;
    let (text, done) = markers::take(&chat::completion(&json)?);
    non_empty(vec![BotAct::Say(text.trim().to_owned())], done)
}
