//! Bots. An adapter translates between a turn and one API; retries and the circuit breaker are common to all.
//! Each adapter's `parse` is a pure function of the response body.

mod article_search;
mod buttons;
pub mod dialogflow;
pub mod knowledge;
pub mod lex;
pub mod llm;
pub mod rasa;
mod tools;
pub mod webhook;

use holdfast_base::types::Role;
use holdfast_config::center::integrations::BotProtocol;
use holdfast_domain::session::input::BotAct;
use holdfast_domain::session::outbound::{EntryKind, TranscriptEntry, TurnRequest};
use holdfast_shard_api::outbound::OutboundResult;
use holdfast_text::normalize::is_invisible;
use serde_json::{Value, json};

use crate::http::{self, Post, Response};
use crate::{Failure, RequestContext, transcript};

/// One turn in the terms of one bot API.
trait BotAdapter: Sync {
    /// Builds the request. Called for each attempt, because signatures and tokens expire.
    fn build_request(
        &self,
        context: &RequestContext<'_>,
    ) -> impl Future<Output = Result<Post, Failure>> + Send;

    /// Interprets a 2xx response.
    fn parse_answer(&self, response: &Response) -> Result<OutboundResult, Failure>;
}

pub(super) async fn take_turn(
    context: &RequestContext<'_>,
    turn: &TurnRequest,
) -> Result<OutboundResult, Failure> {
    match (&turn.bot.protocol, turn.message()) {
        (BotProtocol::Webhook(secrets), _) => exchange(context, &webhook::Adapter { secrets, turn }).await,
        (BotProtocol::Knowledge(bot), _) => knowledge::take_turn(context, bot, turn).await,
        (BotProtocol::Llm(llm), _) => llm::take_turn(context, llm, turn).await,
        // The other APIs have no invitation: they only respond to a message.
        (_, None) => Ok(OutboundResult::BotTurn(Vec::new(), None)),
        (BotProtocol::Rasa, Some(message)) => exchange(context, &rasa::Adapter { turn, message }).await,
        (BotProtocol::Dialogflow(agent), Some(message)) => {
            exchange(context, &dialogflow::Adapter { agent, turn, message }).await
        }
        (BotProtocol::Lex(lex), Some(message)) => {
            exchange(context, &lex::Adapter { lex, turn, message }).await
        }
    }
}

async fn exchange(
    context: &RequestContext<'_>,
    adapter: &impl BotAdapter,
) -> Result<OutboundResult, Failure> {
    let shared = context.shared;
    let attempt =
        || async { adapter.parse_answer(&http::send(shared, adapter.build_request(context).await?).await?) };
    context.call().retry_with_breaker(attempt).await
}

/// A response that neither says anything nor ends the step would leave the customer waiting.
fn non_empty_answer(mut acts: Vec<BotAct>, step_result: Option<&str>) -> Result<OutboundResult, Failure> {
    // Variation selectors, the Hangul filler and the blank Braille pattern show nothing either.
    let is_blank = |c: char| {
        c.is_whitespace()
            || c.is_control()
            || is_invisible(c)
            || matches!(c, '\u{fe00}'..='\u{fe0f}' | '\u{3164}' | '\u{2800}')
    };
    acts.retain(|act| !matches!(act, BotAct::SendText(text) if text.chars().all(is_blank)));
    if acts.is_empty() && step_result.is_none() {
        return Err(Failure::EmptyResponse("no message that the customer can be shown"));
    }
    Ok(OutboundResult::BotTurn(acts, step_result.map(str::to_owned)))
}

/// The input for an intent-based bot: the value of the pressed button, or else the text.
fn utterance(message: &TranscriptEntry, max_chars: usize) -> String {
    let pressed = message.answer().and_then(|answer| answer.picked_ids.first()).cloned();
    pressed.unwrap_or_else(|| transcript::plain_text(message)).chars().take(max_chars).collect()
}

/// The files and URLs that customers shared since their previous message, for bots that receive no
/// transcript.
fn attachments(turn: &TurnRequest, message: &TranscriptEntry) -> Option<Value> {
    let of_customers = turn.transcript.iter().rev().filter(|entry| entry.role == Role::Customer);
    let recent = of_customers.filter(|entry| entry.seq != message.seq || !message.is_message());
    let mut found: Vec<_> = recent.take_while(|entry| !entry.is_message()).map(entry_json).collect();
    found.reverse();
    (!found.is_empty()).then_some(Value::Array(found))
}

fn entry_json(entry: &TranscriptEntry) -> Value {
    let mut json = json!({ "seq": entry.seq.0, "role": role_name(entry.role), "text": entry.text });
    match &entry.kind {
        EntryKind::Message(rich) => webhook::add_rich_fields(&mut json, rich.as_deref()),
        EntryKind::File { bytes, mime } => {
            json["file"] = json!({ "name": entry.text, "bytes": bytes, "mime": mime });
        }
        EntryKind::Url => json["url"] = json!(entry.text),
        EntryKind::Action(action) => json["action"] = webhook::action_json(action),
    }
    json
}

pub(super) const fn role_name(role: Role) -> &'static str {
    match role {
        Role::Customer => "customer",
        Role::Agent => "agent",
        Role::Supervisor => "supervisor",
        Role::Bot => "bot",
        Role::Flow => "flow",
        Role::System => "system",
    }
}
