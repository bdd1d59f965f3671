//! Somebody who signed in by an identity provider, as stored bytes. Field numbers keep their meaning for ever.

use super::fields::{DecodeError, Fields, Writer};
use crate::center::Person;
use crate::types::AgentId;

const VERSION: u8 = 1;

const AGENT: u64 = 1;
const NICK: u64 = 2;
const WAY: u64 = 3;
const GROUPS: u64 = 4;

/// The bytes of a person.
#[must_use]
pub fn encode_person(agent: &AgentId, person: &Person) -> Vec<u8> {
    let mut out = Vec::new();
    Writer::row(VERSION, &mut out, |row| {
        row.str(AGENT, &agent.0);
        row.str(NICK, &person.nick);
        row.str(WAY, &person.way);
        row.list(GROUPS, person.groups.iter().map(String::as_str));
    });
    out
}

/// Reads a person.
///
/// # Errors
/// Bytes of a later release, or damaged ones.
pub fn decode_person(bytes: &[u8]) -> Result<(AgentId, Person), DecodeError> {
    let row = Fields::read(VERSION, bytes)?;
    let person = Person { nick: row.str(NICK)?, way: row.str(WAY)?, groups: row.list(GROUPS)? };
    Ok((AgentId(row.str(AGENT)?), person))
}
