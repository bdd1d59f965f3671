//! The `messageType` and `eventAttributes` of a customer's message. Both are stored, so that the transcript
//! returns them unchanged. If the attributes refer to a question, the message is stored as the answer to that
//! question.

use std::collections::BTreeMap;

use holdfast_api_types::errors::Problem;
use holdfast_api_types::gms::attributes::{ATTRIBUTES_FIELD, DEFAULT_TYPE, TYPE_FIELD, reply_attributes};
use holdfast_domain::session::content::{Answer, RichPart};
use holdfast_domain::session::event::EventKind;
use holdfast_shard_api::RequestError;
use serde_json::Value;

use super::chat::Chat;
use super::form::Form;
use super::position;
use crate::policy::ApiState;

/// The structured part to store with a message; `None` for plain text.
pub async fn rich_to_store(
    state: &ApiState,
    chat: &Chat,
    form: &Form,
    text: &str,
) -> Result<Option<RichPart>, Problem> {
    let kind = form.get(TYPE_FIELD).filter(|kind| *kind != DEFAULT_TYPE);
    let attributes = form.get(ATTRIBUTES_FIELD).and_then(|text| serde_json::from_str::<Value>(text).ok());
    let attributes = attributes.filter(|all| all.as_object().is_some_and(|all| !all.is_empty()));
    if let (None, Some(index)) = (kind, attributes.as_ref().and_then(related_position))
        && let Some(answer) = parse_answer(state, chat, index, text).await?
    {
        return Ok(Some(RichPart::Answer(answer)));
    }
    let both =
        [(TYPE_FIELD, kind.map(str::to_owned)), (ATTRIBUTES_FIELD, attributes.map(|all| all.to_string()))];
    let kept: BTreeMap<_, _> =
        both.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?))).collect();
    Ok((!kept.is_empty()).then_some(RichPart::Attributes(kept)))
}

/// The transcript position of the event that the attributes refer to. `None` if the attributes contain
/// anything besides that reference.
fn related_position(attributes: &Value) -> Option<u64> {
    let index = attributes["general-properties"]["related-event-id"].as_str()?.parse().ok()?;
    (*attributes == reply_attributes(index)).then_some(index)
}

/// Interprets `text` as an answer to the question at position `index`.
async fn parse_answer(
    state: &ApiState,
    chat: &Chat,
    index: u64,
    text: &str,
) -> Result<Option<Answer>, Problem> {
    let page = match state
        .sessions()
        .page(chat.principal(), chat.session, position::last_seen_seq(index), 1)
        .await
    {
        Err(RequestError::Rejected(_)) => return Ok(None),
        page => page?,
    };
    let question = page.events.first().filter(|event| position::of_event(event.seq) == index);
    Ok(question.and_then(|event| {
        let EventKind::Message { rich, .. } = &event.kind else { return None };
        let RichPart::Content(content) = rich.as_deref()? else { return None };
        content.question(event.seq)?.parse_answer(text)
    }))
}
