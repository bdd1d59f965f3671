//! Compares a conversation from an archive with the record under its id. Pure.
//!
//! The events themselves are compared, and no digest of them is stored: a digest would let a reader of the store
//! guess a masked or redacted number.

use std::cell::LazyCell;
use std::mem::discriminant;

use holdfast_base::types::{Seq, SessionId};
use holdfast_domain::session::Session;
use holdfast_domain::session::event::{CharRange, Event, EventKind, HtmlOmitted, MessageRedacted};
use holdfast_domain::session::redaction::{CONTENT_FIELD, RANGES_MAX, TEXT_FIELD};

#[derive(Debug, Default)]
pub(super) struct Difference {
    pub is_record_masked: bool,
    /// What the archive hides and the record shows.
    pub missing_redactions: Vec<MessageRedacted>,
}

/// Fails with the first event that differs in another way.
pub(super) fn compare(archived: &[Event], stored: &[Event]) -> Result<Difference, Seq> {
    let mut difference = Difference::default();
    let state = LazyCell::new(|| final_state(stored));
    for (archived, stored) in archived.iter().zip(stored) {
        if archived == stored || is_same_creation(archived, stored) || is_same_email(archived, stored) {
            continue;
        }
        let outline = |event: &Event| (event.at, event.by.clone(), event.audience, discriminant(&event.kind));
        if outline(archived) != outline(stored) {
            return Err(archived.seq);
        }
        match missing_redactions(archived, stored, &state) {
            Some(missing) if !missing.is_empty() && archived.masked_count > 0 => {
                difference.missing_redactions.extend(missing)
            }
            Some(missing) if missing.is_empty() && stored.masked_count > 0 => {
                difference.is_record_masked = true
            }
            None if stored.masked_count > archived.masked_count => difference.is_record_masked = true,
            Some(_) | None => return Err(archived.seq),
        }
    }
    let shorter = archived.len().min(stored.len());
    // Staff may have added notes or tags to the record since it was imported.
    let is_complete = archived.iter().any(|event| matches!(event.kind, EventKind::Stopped { .. }));
    if archived.len() > stored.len() || archived.len() < stored.len() && !is_complete {
        return Err(Seq(shorter as u64 + 1));
    }
    Ok(difference)
}

fn final_state(events: &[Event]) -> Session {
    let mut state = Session::new(SessionId([0; 16]));
    events.iter().for_each(|event| state.apply(event));
    state
}

/// The redactions that hide what only the archive hides; `None` unless the readable texts are equal.
fn missing_redactions(archived: &Event, stored: &Event, state: &Session) -> Option<Vec<MessageRedacted>> {
    let theirs = archived.kind.text_fields();
    let ours = stored.kind.text_fields();
    if ours.is_empty() || !theirs.iter().map(|(name, _)| name).eq(ours.iter().map(|(name, _)| name)) {
        return None;
    }
    let has_content = |event: &Event| matches!(event.kind, EventKind::Message { rich: Some(_), .. });
    let mut redactions = Vec::new();
    for ((name, shown), (_, text)) in theirs.iter().zip(&ours) {
        redactions.extend(hidden_ranges(shown, text)?.chunks(RANGES_MAX).map(|ranges| MessageRedacted {
            seq: stored.seq,
            ranges: ranges.to_vec(),
            field: (name != TEXT_FIELD || has_content(archived)).then(|| name.clone()),
            state_fields: state.state_fields_holding(name, text),
        }));
    }
    if redactions.is_empty() && has_content(stored) && !has_content(archived) {
        redactions.push(MessageRedacted {
            field: Some(CONTENT_FIELD.to_owned()),
            ..MessageRedacted::new(stored.seq, Vec::new())
        });
    }
    Some(redactions)
}

/// An import sets the configuration version, and the unit if it is empty.
fn is_same_creation(archived: &Event, stored: &Event) -> bool {
    let (EventKind::Created(init), EventKind::Created(imported)) = (&archived.kind, &stored.kind) else {
        return false;
    };
    let mut init = init.clone();
    init.config_version = imported.config_version;
    if init.unit.is_empty() {
        init.unit.clone_from(&imported.unit);
    }
    Event { kind: EventKind::Created(init), ..archived.clone() } == *stored
}

/// The redaction of another event has removed the HTML from one of them.
fn is_same_email(archived: &Event, stored: &Event) -> bool {
    let without_html = |event: &Event| {
        let mut event = event.clone();
        event.kind.omit_html(HtmlOmitted::Redacted);
        event
    };
    without_html(archived) == without_html(stored)
}

/// Where only the archive has a `*`; `None` unless the texts are equal wherever neither has one.
fn hidden_ranges(archived: &str, stored: &str) -> Option<Vec<CharRange>> {
    if archived.chars().count() != stored.chars().count() {
        return None;
    }
    let mut ranges: Vec<CharRange> = Vec::new();
    for ((archived, stored), at) in archived.chars().zip(stored.chars()).zip(0..) {
        if archived == stored || stored == '*' {
            continue;
        }
        match ranges.last_mut() {
            _ if archived != '*' => return None,
            Some(range) if range.end == at => range.end += 1,
            Some(_) | None => ranges.push(CharRange { start: at, end: at + 1 }),
        }
    }
    Some(ranges)
}
