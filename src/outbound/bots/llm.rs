//! A language model behind an OpenAI-compatible chat completions API. It receives the prompt, the recent
//! conversation and the configured userdata keys, and has no tools.

use reqwest::Url;
use serde_json::{Value, json};

use super::buttons::items;
use super::{BotAdapter, markers, non_empty, reasoning};
use crate::center::integrations::Llm;
use crate::outbound::http::{self, Post, Response};
use crate::outbound::{Context, Failure, transcript};
use crate::session::input::BotAct;
use crate::session::outbound::{TranscriptEntry, Turn};
use crate::shard::api::outbound::Answer;
use crate::text::matching::contains_phrase;
use crate::types::Role;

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
        let url = http::endpoint(&self.turn.bot.url, "/chat/completions")?;
        let header = self.llm.key_header.as_deref().unwrap_or_else(|| default_key_header(&url));
        let post =
            Post::json(url, &json!({ "model": self.llm.model, "messages": messages(self.llm, self.turn) }));
        match self.llm.key.trim() {
            "" => Ok(post),
            key if header.eq_ignore_ascii_case("authorization") => {
                post.header(header, &format!("Bearer {key}"))
            }
            key => post.header(header, key),
        }
    }

    fn answer(&self, response: &Response) -> Result<Answer, Failure> {
        parse(response.body()?)
    }
}

/// An Azure OpenAI deployment URL is recognized by its `api-version` parameter.
fn default_key_header(url: &Url) -> &'static str {
    if url.query_pairs().any(|(name, _)| name == "api-version") { "api-key" } else { "authorization" }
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

/// Many chat templates require that roles alternate, starting and ending with the user. So neighbors of one
/// role are merged, and a greeting moves into the system message.
fn messages(llm: &Llm, turn: &Turn) -> Vec<Value> {
    let mut history = recent_history(turn, llm.context_chars as usize);
    history.dedup_by(|(role, text), (earlier_role, earlier)| {
        let same_role = role == earlier_role;
        if same_role {
            earlier.push_str("\n\n");
            earlier.push_str(text);
        }
        same_role
    });
    let mut system = format!("{}\n\n{INSTRUCTIONS}", llm.prompt);
    for (key, value) in turn.data.iter().filter(|(key, _)| llm.show.contains(key)) {
        system.push_str(&format!("\n{key}: {value}"));
    }
    if history.first().is_some_and(|(role, _)| *role == "assistant") {
        system.push_str(&format!("\n\nThe customer has already been told:\n{}", history.remove(0).1));
    }
    let all = [("system", system)].into_iter().chain(history);
    all.map(|(role, content)| json!({ "role": role, "content": content })).collect()
}

/// Roles and texts up to the customer's last entry, as many of the newest as fit into `max_chars`.
fn recent_history(turn: &Turn, max_chars: usize) -> Vec<(&'static str, String)> {
    let (mut history, mut available) = (Vec::new(), max_chars);
    for entry in turn.transcript.iter().rev().skip_while(|entry| entry.role != Role::Customer) {
        let text = transcript::plain_text(entry);
        let length = text.chars().count();
        if length > available && !history.is_empty() {
            break;
        }
        let role = if entry.role == Role::Customer { "user" } else { "assistant" };
        history.push((role, text.chars().take(available).collect()));
        available = available.saturating_sub(length);
    }
    history.reverse();
    history
}

/// Parses a response. Reasoning is removed first, so a marker in it has no effect.
///
/// # Errors
/// The body is invalid, or the completion is empty, cut off or filtered.
pub fn parse(body: &[u8]) -> Result<Answer, Failure> {
    let json = http::parse_json(body)?;
    let choice = &json["choices"][0];
    match choice["finish_reason"].as_str() {
        Some("length") => return Err(Failure::EmptyResponse("the model reached its token limit")),
        Some("content_filter") => {
            return Err(Failure::EmptyResponse("a content filter blocked the completion"));
        }
        _ => {}
    }
    let message =
        choice.get("message").ok_or_else(|| Failure::invalid_response("`choices` has no message"))?;
    let (text, done) = markers::take(&reasoning::strip(&content_text(&message["content"])));
    non_empty(vec![BotAct::Say(text.trim().to_owned())], done)
}

/// `content` is a string or a list of parts, of which only the text parts are for the customer.
fn content_text(content: &Value) -> String {
    let parts = items(content).filter(|part| part["type"] == "text").map(|part| &part["text"]);
    parts.chain([content]).filter_map(Value::as_str).collect()
}
