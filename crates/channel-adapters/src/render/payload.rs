//! Button payloads, which name our question and the chosen item: `hf:SEQ:ID`, or `hf:SEQ#POSITION` where the
//! id does not fit.

use crate::{Answer, ChosenItem};

/// The payload of the choice with this id, at this index among the question's choices.
#[must_use]
pub fn encode(question: u64, id: &str, position: usize, max_bytes: usize) -> String {
    let by_id = format!("hf:{question}:{id}");
    // Providers trim or reject white space at the end of a payload.
    if by_id.len() <= max_bytes && !id.is_empty() && id.trim() == id {
        by_id
    } else {
        format!("hf:{question}#{position}")
    }
}

/// The answer that a payload stands for; `None` if the button is not ours.
#[must_use]
pub fn decode(payload: &str) -> Option<Answer> {
    let rest = payload.strip_prefix("hf:")?;
    let (question, item) = rest.split_at(rest.find([':', '#'])?);
    let pick = match item.split_at(1) {
        (":", id) => ChosenItem::Id(id.to_owned()),
        (_, position) => ChosenItem::Position(position.parse().ok()?),
    };
    Some(Answer { question: question.parse().ok()?, picked: vec![pick], values: Vec::new() })
}

/// The payload that names a whole question, such as a form: `hf:SEQ`.
#[must_use]
pub fn encode_form(question: u64) -> String {
    format!("hf:{question}")
}

/// The question that the result of [`encode_form`] names.
#[must_use]
pub fn decode_form(payload: &str) -> Option<u64> {
    payload.strip_prefix("hf:")?.parse().ok()
}
