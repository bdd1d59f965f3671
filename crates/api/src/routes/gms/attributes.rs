//! The `messageType` and `eventAttributes` of a customer's message. Both are stored, so that the transcript
//! returns them unchanged. If the attributes refer to a question, the message is stored as the answer to that
//! question.

use std::collections::BTreeMap;

use holdfast_api_types::errors::Problem;
use holdfast_api_types::gms::attributes::{ATTRIBUTES, TEXT, TYPE, relating_to};
use holdfast_domain::session::content::{Answer, Rich};
use holdfast_domain::session::event::EventKind;
use holdfast_shard_api::RequestError;
use serde_json::Value;

use super::chat::Chat;
use super::form::Form;
use super::position;
use crate::policy::ApiState;

/// The structured part to store with a message; `None` for plain text.
pub async fn kept(state: &ApiState, chat: &Chat, form: &Form, text: &str) -> Result<Option<Rich>, Problem> {
    let kind = form.get(TYPE).filter(|kind| *kind != TEXT);
    let attributes = form.get(ATTRIBUTES).and_then(|text| serde_json::from_str::<Value>(text).ok());
    let attributes = attributes.filter(|all| all.as_object().is_some_and(|all| !all.is_empty()));
    if let (None, Some(index)) = (kind, attributes.as_ref().and_then(related))
        && let Some(answer) = answer(state, chat, index, text).await?
    {
        return Ok(Some(Rich::Answer(answer)));
    }
    let both = [(TYPE, kind.map(str::to_owned)), (ATTRIBUTES, attributes.map(|all| all.to_string()))];
    let kept: BTreeMap<_, _> =
        both.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?))).collect();
    Ok((!kept.is_empty()).then_some(Rich::Attributes(kept)))
}

/// The transcript position of the event that the attributes refer to. `None` if the attributes contain
/// anything besides that reference.
fn related(attributes: &Value) -> Option<u64> {
    let index = attributes["general-properties"]["related-event-id"].as_str()?.parse().ok()?;
    (*attributes == relating_to(index)).then_some(index)
}

/// Interprets `text` as an answer to the question at position `index`.
async fn answer(state: &ApiState, chat: &Chat, index: u64, text: &str) -> Result<Option<Answer>, Problem> {
    let page = match state.sessions().page(chat.principal(), chat.session, position::seen(index), 1).await {
        Err(RequestError::Rejected(_)) => return Ok(None),
        page => page?,
    };
    let asked = page.events.first().filter(|event| position::index(event.seq) == index);
    Ok(asked.and_then(|event| {
        let EventKind::Message { rich, .. } = &event.what else { return None };
        let Rich::Content(content) = rich.as_deref()? else { return None };
        content.question(event.seq)?.understand(text)
    }))
}
