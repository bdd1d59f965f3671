//! Ids, times and references as clients write them.

use aws_lc_rs::digest::{SHA256, digest};
use holdfast_base::types::{ContactId, SessionId, Time};
use holdfast_domain::contact::EntryId;
use jiff::Timestamp;

use crate::{PrivacyError, Requester, Result};

const REFERENCE_CHARS_MAX: usize = 100;

/// The first half of the SHA-256 of several parts.
pub fn hash_parts(parts: &[&[u8]]) -> u128 {
    let framed = parts.iter().flat_map(|part| [&(part.len() as u64).to_be_bytes()[..], part].concat());
    let hash = digest(&SHA256, &framed.collect::<Vec<u8>>());
    hash.as_ref().iter().take(16).fold(0, |number, byte| (number << 8) | u128::from(*byte))
}

/// The id of the hold or request that this call creates.
pub fn derive_id(kind: &str, requester: Requester<'_>) -> EntryId {
    EntryId(hash_parts(&[kind.as_bytes(), requester.name.as_bytes(), requester.idempotency_key.as_bytes()]))
}

/// The SHA-256 in hexadecimal of sorted ids, each followed by a line feed.
pub fn list_digest(sessions: &[SessionId]) -> String {
    let lines: String = sessions.iter().map(|session| session.to_string() + "\n").collect();
    hex::encode(digest(&SHA256, lines.as_bytes()))
}

/// Parses the id of a hold or request.
pub fn parse_id(text: &str) -> Result<EntryId> {
    EntryId::parse(text).ok_or_else(|| PrivacyError::invalid("id", "must be 32 hexadecimal digits"))
}

/// Parses a session id.
pub fn parse_session(field: &'static str, text: &str) -> Result<SessionId> {
    SessionId::parse(text.trim()).ok_or_else(|| PrivacyError::invalid(field, "must be a UUID with hyphens"))
}

/// Parses a contact id.
pub fn parse_contact(field: &'static str, text: &str) -> Result<ContactId> {
    parse_session(field, text).map(ContactId::from)
}

/// Parses session ids, and sorts them without duplicates.
pub fn parse_sessions(field: &'static str, texts: &[String]) -> Result<Vec<SessionId>> {
    let mut sessions = texts.iter().map(|text| parse_session(field, text)).collect::<Result<Vec<_>>>()?;
    sessions.sort_unstable();
    sessions.dedup();
    Ok(sessions)
}

/// Validates a case reference or a requester's name.
pub fn parse_label(field: &'static str, text: &str) -> Result<String> {
    let text = text.trim();
    if text.is_empty() || text.chars().count() > REFERENCE_CHARS_MAX || text.chars().any(char::is_control) {
        let problem = format!("must be one line of 1 to {REFERENCE_CHARS_MAX} characters");
        return Err(PrivacyError::invalid(field, problem));
    }
    Ok(text.to_owned())
}

/// RFC 3339 in UTC, with milliseconds.
pub fn format_time(at: Time) -> String {
    let instant = i64::try_from(at.0).ok().and_then(|millis| Timestamp::from_millisecond(millis).ok());
    format!("{:.3}", instant.unwrap_or(Timestamp::MAX))
}

/// Reverses [`format_time`].
pub fn parse_time(field: &'static str, text: &str) -> Result<Time> {
    let millis = text.parse::<Timestamp>().ok().and_then(|at| u64::try_from(at.as_millisecond()).ok());
    millis.map(Time).ok_or_else(|| PrivacyError::invalid(field, "must be a time in RFC 3339 format"))
}
