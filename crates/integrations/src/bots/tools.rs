//! The tools of an `llm` bot in the OpenAI wire format: how they are offered, how a call is read, and how
//! earlier calls return to the model with their results.

use holdfast_api_types::bot_turn::truncated_proposal;
use holdfast_base::types::{Role, Seq};
use holdfast_config::center::integrations::{Action, schema};
use holdfast_domain::session::event::{ActionEnd, ActionOutcome, BotProposal};
use holdfast_domain::session::outbound::{EndedAction, TranscriptEntry};
use serde_json::{Value, json};

use crate::model::chat::{Part, ToolCall};
use crate::model::extra::ExtraFields;
use crate::transcript;

const TRUNCATION_MARK: &str = "\n[The rest is omitted.]";

pub(super) fn declare(name: &str, description: &str, parameters: &Value) -> Value {
    json!({ "type": "function", "function": { "name": name, "description": description, "parameters": parameters } })
}

pub(super) fn declare_action(name: &str, action: &Action) -> Value {
    let note = if action.confirm.is_some() { " Calling it asks the customer to confirm." } else { "" };
    declare(name, &format!("{}{note}", action.description), &schema::for_model(action.parameters.json()))
}

/// The first tool call of a response. The model can repeat the others after it has seen that one's result.
pub(super) fn first_call(response: &Value) -> Option<BotProposal> {
    let message = &response["choices"][0]["message"];
    let call = message["tool_calls"].get(0)?;
    // The standard is JSON text, but some servers send an object, or nothing for a tool without parameters.
    let arguments = match &call["function"]["arguments"] {
        Value::Null => "{}".to_owned(),
        Value::String(text) if text.trim().is_empty() => "{}".to_owned(),
        Value::String(text) => text.clone(),
        other => other.to_string(),
    };
    let extra = ExtraFields::encode(message);
    Some(truncated_proposal(
        call["function"]["name"].as_str().unwrap_or_default().to_owned(),
        arguments,
        extra,
    ))
}

/// Some servers turn a string of digits into a number, however often the model corrects itself.
pub(super) fn restore_strings(call: &mut BotProposal, actions: &[(String, Action)]) {
    let action = actions.iter().find(|(name, _)| *name == call.action);
    let (Some((_, action)), Ok(sent)) = (action, serde_json::from_str::<Value>(&call.arguments)) else {
        return;
    };
    let mut restored = sent.clone();
    schema::restore_strings(&mut restored, action.parameters.json());
    if restored != sent {
        call.arguments = restored.to_string();
    }
}

/// Nine letters and digits, as Mistral requires. Models reuse their own ids for different calls.
pub(super) fn call_id(prefix: char, number: u64) -> String {
    format!("{prefix}{:08}", number % 100_000_000)
}

/// The conversation up to the customer's last entry or the last result, as much of the newest as fits into
/// `max_chars`. That entry and the calls after it are always included; their older results are cut first.
pub(super) fn recent_history(entries: &[TranscriptEntry], max_chars: usize) -> Vec<Part> {
    let mut entries = in_order_of_proposals(entries);
    let is_customers = |entry: &&TranscriptEntry| entry.role == Role::Customer;
    entries.truncate(
        entries.iter().rposition(|it| is_customers(it) || it.action().is_some()).map_or(0, |at| at + 1),
    );
    let current = entries.iter().rposition(is_customers).unwrap_or_default();
    let request = entries.get(current).map_or(0, |entry| transcript::plain_text(entry).chars().count());
    let mut available = max_chars.saturating_sub(request);
    let mut parts = Vec::new();
    for (index, entry) in entries.iter().enumerate().rev() {
        let part = match entry.action() {
            Some(action) => Part::Call(call_of(action, if index < current { usize::MAX } else { available })),
            None => {
                let role = if is_customers(entry) { "user" } else { "assistant" };
                Part::Text(role, transcript::plain_text(entry).chars().take(max_chars).collect())
            }
        };
        let length = if index == current { 0 } else { part.char_count() };
        if index < current && length > available {
            break;
        }
        available = available.saturating_sub(length);
        parts.push((entry.role, part));
    }
    parts.reverse();
    // What precedes the customer moves into the system prompt, which no result or quote of one may enter.
    let first = |wanted: Role| parts.iter().position(|(role, _)| *role == wanted);
    let opening = first(Role::Customer).or_else(|| first(Role::System)).unwrap_or_default();
    let kept =
        parts.into_iter().enumerate().filter(|(index, (role, _))| *index >= opening || *role == Role::Flow);
    kept.map(|(_, (_, part))| part).collect()
}

/// Moves each action to where the model called it. A confirmation and its answer are omitted, or the model
/// would learn to ask for one itself.
fn in_order_of_proposals(entries: &[TranscriptEntry]) -> Vec<&TranscriptEntry> {
    let mut ordered: Vec<&TranscriptEntry> = Vec::new();
    for entry in entries {
        let proposal = entry.action().map_or(Seq(u64::MAX), |action| action.proposal_seq);
        let at = ordered.partition_point(|earlier| earlier.seq < proposal);
        let was_answered =
            entry.action().is_some_and(|it| it.needed_confirmation && it.reason != ActionEnd::OtherMessage);
        let count = |role: Role| ordered[at..].iter().filter(|it| it.role == role).count();
        // A question may have been repeated.
        if was_answered && count(Role::Customer) == count(Role::Bot).max(1) {
            ordered.truncate(at);
        }
        ordered.insert(at, entry);
    }
    ordered
}

fn call_of(action: &EndedAction, max_chars: usize) -> ToolCall {
    let mut result: String = action.result.chars().take(max_chars).collect();
    if action.is_truncated || result.len() < action.result.len() {
        result.push_str(TRUNCATION_MARK);
    }
    let verdict = match (action.outcome, action.reason) {
        (ActionOutcome::Ok, _) if result.is_empty() => "Done.",
        (ActionOutcome::Ok, _) => "",
        (ActionOutcome::Rejected, ActionEnd::InvalidProposal) => "Not done, because the call is invalid:",
        (ActionOutcome::Rejected, ActionEnd::Responded) => "Not done. The system refused:",
        (ActionOutcome::Rejected, _) => "Not done, because the system is unavailable.",
        (ActionOutcome::Declined, ActionEnd::OtherMessage) => {
            "Not done, because the customer did not confirm."
        }
        (ActionOutcome::Declined, _) => "Not done, because it was declined.",
        (ActionOutcome::Expired, _) => "Not done, because the request expired.",
        (ActionOutcome::Unknown, _) => "It is not known whether this was done. Do not repeat it.",
    };
    let space = if verdict.is_empty() || result.is_empty() { "" } else { " " };
    let (name, arguments, extra) = (action.name.clone(), action.arguments.clone(), action.model_data.clone());
    let id = call_id('a', action.proposal_seq.0);
    ToolCall { id, name, arguments, extra, result: format!("{verdict}{space}{result}") }
}
