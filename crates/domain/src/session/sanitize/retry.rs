//! Compares a request with a masked or redacted event. Only the stored text takes part: a digest of the original
//! would let a reader of the store, or a sender, guess the hidden value.

use std::collections::BTreeMap;

use holdfast_text::masking::{EarlierMessages, Masks};

use super::{mask, validate};
use crate::session::content::RichPart;
use crate::session::event::{Correction, EventKind, Notice};
use crate::session::input::{Act, ActRequest};
use crate::session::redaction::is_masked_form_of;

impl ActRequest {
    /// Whether the request, as it is or under one of the masks, has the readable parts of the event.
    pub(crate) fn matches_when_masked(&self, stored: &EventKind, masks: &[Masks]) -> bool {
        let request = Self { act: self.act.clone().normalized(), ..self.clone() };
        let Ok(request) = validate::limit_size(&request) else { return false };
        has_same_texts(&request.act, stored)
            || masks.iter().any(|masks| {
                has_same_texts(
                    &mask::mask_request(&request, masks, &EarlierMessages::default()).0.act,
                    stored,
                )
            })
    }
}

/// Compares the texts that are also compared for an event without hidden values.
#[expect(clippy::wildcard_enum_match_arm, reason = "no text of another act is compared")]
fn has_same_texts(act: &Act, stored: &EventKind) -> bool {
    if let Some(("", email)) = act.whole_email() {
        return email.files.first().is_none_or(|file| same_notice(file, stored));
    }
    match act {
        Act::Send { text, rich, .. } | Act::Reply { text, rich, .. } => {
            same_message(text, rich.as_deref(), stored)
        }
        Act::StartOnChannel(start) => same_message(&start.text, start.rich.as_deref(), stored),
        Act::Note { text } | Act::Mention { text, .. } | Act::Correct(Correction::LateNote { text }) => {
            same_fields(&EventKind::note(text), stored)
        }
        Act::Notice { notice, .. } | Act::GuardedNotice { notice } => same_notice(notice, stored),
        Act::ChangeUserdata { set, .. } => {
            matches!(stored, EventKind::UserdataChanged { set: stored, .. } if has_stored_values(set, stored))
        }
        Act::Create { init, .. } => matches!(stored, EventKind::Created(stored)
            if has_stored_values(&init.contact_attributes, &stored.contact_attributes)
                && has_stored_values(&init.data, &crate::session::reference::requested_data(init, stored))),
        Act::Consult(consult) => stored
            .text_fields()
            .iter()
            .all(|(_, shown)| is_masked_form_of(shown, consult.note.as_deref().unwrap_or_default())),
        _ => true,
    }
}

fn same_message(text: &str, rich: Option<&RichPart>, stored: &EventKind) -> bool {
    let EventKind::Message { text: shown, rich: stored_rich, .. } = stored else { return false };
    match (rich, stored_rich.as_deref()) {
        // The session wrote the text, and replaced empty values by their defaults.
        (Some(RichPart::Template(requested)), Some(RichPart::Template(stored))) => {
            let is_same = |(own, shown): (&String, &String)| own.is_empty() || is_masked_form_of(shown, own);
            requested.key == stored.key && requested.values.iter().zip(&stored.values).all(is_same)
        }
        // A redaction drops the structured part.
        (Some(RichPart::Template(_)), None) => true,
        (Some(rich), Some(stored)) => is_masked_form_of(shown, text) && rich == stored,
        (None, _) | (_, None) => is_masked_form_of(shown, text),
    }
}

fn same_notice(notice: &Notice, stored: &EventKind) -> bool {
    if let (Notice::File { bytes, .. }, EventKind::Notice(Notice::File { bytes: stored, .. })) =
        (notice, stored)
        && bytes != stored
    {
        return false;
    }
    same_fields(&EventKind::Notice(notice.clone()), stored)
}

fn same_fields(requested: &EventKind, stored: &EventKind) -> bool {
    requested
        .text_fields()
        .iter()
        .zip(stored.text_fields())
        .all(|((_, own), (_, shown))| is_masked_form_of(&shown, own))
}

/// An event lists only the values that changed. The page is trimmed under a setting that may have changed.
fn has_stored_values(requested: &BTreeMap<String, String>, stored: &BTreeMap<String, String>) -> bool {
    stored.iter().all(|(key, shown)| {
        requested.get(key).is_some_and(|own| key == super::page::PAGE_KEY || is_masked_form_of(shown, own))
    })
}
