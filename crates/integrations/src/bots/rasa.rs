//! Rasa's REST channel. Rasa keeps the conversation's state; `custom.done` ends the step.

use holdfast_domain::session::outbound::{TranscriptEntry, TurnRequest};
use holdfast_shard_api::outbound::OutboundResult;
use serde_json::{Value, json};

use super::{BotAdapter, attachments, buttons, non_empty_answer, utterance};
use crate::http::{self, Post, Response};
use crate::{Failure, RequestContext};

pub(super) struct Adapter<'a> {
    pub(super) turn: &'a TurnRequest,
    pub(super) message: &'a TranscriptEntry,
}

impl BotAdapter for Adapter<'_> {
    async fn build_request(&self, context: &RequestContext<'_>) -> Result<Post, Failure> {
        let sender = context.request.session.to_string();
        let mut body = json!({ "sender": sender, "message": utterance(self.message, usize::MAX) });
        if let Some(attachments) = attachments(self.turn, self.message) {
            body["metadata"] = json!({ "attachments": attachments });
        }
        Ok(Post::json(http::endpoint(&self.turn.bot.url, "/webhooks/rest/webhook")?, &body))
    }

    fn parse_answer(&self, response: &Response) -> Result<OutboundResult, Failure> {
        parse(response.body()?)
    }
}

/// Parses a response. An image becomes its URL.
///
/// # Errors
/// The body is invalid, or it is empty, which is how Rasa reports its own exceptions.
pub fn parse(body: &[u8]) -> Result<OutboundResult, Failure> {
    let json = http::parse_json(body)?;
    let messages =
        json.as_array().ok_or_else(|| Failure::invalid_response("expected an array of messages"))?;
    let act = |message: &Value| {
        buttons::message_with_buttons(
            &[&message["text"], &message["image"]],
            &message["buttons"],
            "title",
            "payload",
        )
    };
    let done = messages.iter().find_map(|message| message["custom"]["done"].as_str());
    non_empty_answer(messages.iter().filter_map(act).collect(), done)
}
