//! Assigns journals to shards by a documented hash. Stored data depends on it, so it must never change.

use holdfast_base::types::{AgentId, JournalId, SessionId};
use xxhash_rust::xxh3::xxh3_64;

/// A session's shard: XXH3-64 of the 16 bytes of its id, modulo the number of shards.
#[must_use]
pub fn shard_of_session(id: SessionId, shards: u16) -> u16 {
    shard_of_key(&id.0, shards)
}

/// An agent's shard: XXH3-64 of `a` and the sign-in name, modulo the number of shards; the same for all their days.
#[must_use]
pub fn shard_of_agent(id: &AgentId, shards: u16) -> u16 {
    shard_of_key(format!("a{}", id.0).as_bytes(), shards)
}

/// The shard of a session or of an agent's day.
#[must_use]
pub fn shard_of_journal(id: &JournalId, shards: u16) -> u16 {
    match id {
        JournalId::Session(session) => shard_of_session(*session, shards),
        JournalId::Agent(agent, _) => shard_of_agent(agent, shards),
    }
}

/// The shard whose owner runs the matchmaker.
#[must_use]
pub fn shard_of_matchmaker(shards: u16) -> u16 {
    shard_of_key(b"desk", shards)
}

/// The shard whose owner runs the contact directory.
#[must_use]
pub fn shard_of_directory(shards: u16) -> u16 {
    shard_of_key(b"contacts", shards)
}

fn shard_of_key(key: &[u8], shards: u16) -> u16 {
    u16::try_from(xxh3_64(key) % u64::from(shards.max(1))).unwrap_or(0)
}
