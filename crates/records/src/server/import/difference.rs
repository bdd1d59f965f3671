//! Compares a conversation from an archive with the record under its id. Pure.
//!
//! The events themselves are compared, and no digest of them is stored: a digest would let a reader of the store
//! guess a masked or redacted number.

use std::mem::discriminant;

use holdfast_core::session::event::{CharRange, Event, EventKind, MessageRedacted};
use holdfast_core::session::redaction::RANGES_MAX;
use holdfast_core::types::Seq;

/// How two copies of one conversation differ.
#[derive(Debug, Default)]
pub(super) struct Difference {
    /// Whether the record hides text that the archive shows.
    pub is_masked: bool,
    /// What the archive hides and the record shows.
    pub redactions: Vec<MessageRedacted>,
}

/// Fails with the first event that differs in another way.
pub(super) fn between(archived: &[Event], stored: &[Event]) -> Result<Difference, Seq> {
    let mut difference = Difference::default();
    for (archived, stored) in archived.iter().zip(stored) {
        if archived == stored || is_same_creation(archived, stored) {
            continue;
        }
        let outline = |event: &Event| (event.at, event.by.clone(), event.audience, discriminant(&event.what));
        if outline(archived) != outline(stored) {
            return Err(archived.seq);
        }
        match hidden_ranges(archived, stored) {
            Some(ranges) if !ranges.is_empty() && archived.masked > 0 => {
                let redaction =
                    |ranges: &[CharRange]| MessageRedacted { seq: archived.seq, ranges: ranges.to_vec() };
                difference.redactions.extend(ranges.chunks(RANGES_MAX).map(redaction));
            }
            Some(ranges) if ranges.is_empty() && stored.masked > 0 => difference.is_masked = true,
            None if stored.masked > archived.masked => difference.is_masked = true,
            Some(_) | None => return Err(archived.seq),
        }
    }
    let shorter = archived.len().min(stored.len());
    if archived.len() == stored.len() { Ok(difference) } else { Err(Seq(shorter as u64 + 1)) }
}

/// An import sets the configuration version, and the unit if it is empty.
fn is_same_creation(archived: &Event, stored: &Event) -> bool {
    let (EventKind::Created(init), EventKind::Created(imported)) = (&archived.what, &stored.what) else {
        return false;
    };
    let mut init = init.clone();
    init.config = imported.config;
    if init.unit.is_empty() {
        init.unit.clone_from(&imported.unit);
    }
    Event { what: EventKind::Created(init), ..archived.clone() } == *stored
}

/// Where only the archive has a `*`; `None` unless the texts are equal wherever neither has one.
fn hidden_ranges(archived: &Event, stored: &Event) -> Option<Vec<CharRange>> {
    let (archived, stored) = (archived.what.redactable_text()?, stored.what.redactable_text()?);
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
