//! Holdfast's own bot protocol: a signed POST per turn.

use holdfast_api_types::bot_turn::BotTurn;
use holdfast_api_types::content::{AnswerJson, ContentJson};
use holdfast_api_types::time::Moment;
use holdfast_base::types::Role;
use holdfast_config::center::integrations::SigningSecrets;
use holdfast_domain::session::content::RichPart;
use holdfast_domain::session::event::ActionEnd;
use holdfast_domain::session::outbound::{EndedAction, EntryKind, TranscriptEntry, TurnRequest};
use holdfast_shard_api::outbound::{OutboundResult, Request};
use serde_json::{Value, json};

use super::{BotAdapter, entry_json};
use crate::http::{self, Post, Response};
use crate::{Failure, RequestContext, signature};

pub(super) struct Adapter<'a> {
    pub(super) secrets: &'a SigningSecrets,
    pub(super) turn: &'a TurnRequest,
}

impl BotAdapter for Adapter<'_> {
    async fn build_request(&self, context: &RequestContext<'_>) -> Result<Post, Failure> {
        let post =
            Post::json(http::parse_url(&self.turn.bot.url)?, &request_body(context.request, self.turn));
        signature::sign(context, post, self.secrets)
    }

    fn parse_answer(&self, response: &Response) -> Result<OutboundResult, Failure> {
        match response.status {
            202 => Ok(OutboundResult::BotDeferred),
            204 => Ok(OutboundResult::BotTurn(Vec::new(), None)),
            _ => parse(response.body()?),
        }
    }
}

/// Parses a response. In this protocol, one without acts is a deliberate silence.
///
/// # Errors
/// The body is not a turn.
pub fn parse(body: &[u8]) -> Result<OutboundResult, Failure> {
    let turn: BotTurn = serde_json::from_slice(body).map_err(|error| Failure::invalid_json(&error))?;
    let (acts, done) = turn.into_acts().map_err(|error| Failure::invalid_response(error.detail))?;
    Ok(OutboundResult::BotTurn(acts, done))
}

fn request_body(request: &Request, turn: &TurnRequest) -> Value {
    let (earlier, message) = match turn.transcript.split_last() {
        Some((last, earlier)) if last.seq == turn.seq => (earlier, Some(last)),
        _ => (turn.transcript.as_slice(), None),
    };
    let mut event = json!({ "seq": turn.seq.0, "type": "joined" });
    if let Some(message) = message {
        event = json!({
            "seq": message.seq.0, "at": Moment(message.at), "by": message.party.map(|party| party.0),
            "type": "message", "text": message.text,
        });
        match &message.kind {
            EntryKind::Message(rich) => add_rich_fields(&mut event, rich.as_deref()),
            EntryKind::File { .. } => event["file"] = entry_json(message)["file"].take(),
            EntryKind::Url => {}
            EntryKind::Action(action) => event = result_event(message, action, earlier),
        }
    }
    let kind = match message {
        Some(entry) if entry.action().is_some() => "bot.action_result",
        Some(_) => "bot.message",
        None => "bot.invited",
    };
    let mut body = json!({
        "type": kind,
        "bot": turn.bot_name,
        "session": request.session.to_string(),
        "party": turn.party.0,
        "service": request.service,
        "nick": turn.customer_nick,
        "waiting": turn.queued_turns,
        "event": event,
        "data": turn.data,
        "transcript": earlier.iter().map(entry_json).collect::<Vec<_>>(),
    });
    if !turn.actions.is_empty() {
        let offers = turn.actions.iter().map(|(name, action)| {
            json!({
                "name": name, "description": action.description, "effect": action.effect.name(),
                "parameters": action.parameters.json(),
            })
        });
        body["actions"] = offers.collect();
    }
    body
}

/// The message that cancels a proposal has no turn of its own, so the event has its text.
fn result_event(entry: &TranscriptEntry, action: &EndedAction, earlier: &[TranscriptEntry]) -> Value {
    let mut event = json!({ "seq": entry.seq.0, "at": Moment(entry.at), "type": "action", "action": action_json(action) });
    if action.reason == ActionEnd::OtherMessage
        && let Some(message) = earlier.iter().rfind(|entry| entry.role == Role::Customer)
    {
        event["text"] = json!(message.text);
    }
    event
}

pub(super) fn action_json(action: &EndedAction) -> Value {
    json!({
        "name": action.name, "proposal": action.proposal_seq.0,
        "arguments": serde_json::from_str(&action.arguments).unwrap_or_else(|_| json!({})),
        "outcome": action.outcome.name(), "why": action.reason.name(),
        "result": action.result, "is_cut": action.is_truncated,
    })
}

pub(super) fn add_rich_fields(message: &mut Value, rich: Option<&RichPart>) {
    match rich {
        Some(RichPart::Content(content)) => message["content"] = json!(ContentJson::from(content)),
        Some(RichPart::Answer(answer)) => message["answer"] = json!(AnswerJson::from(answer)),
        Some(RichPart::Attributes(_) | RichPart::Template(_)) | None => {}
    }
}
