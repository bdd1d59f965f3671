//! Revoked staff tokens in the store: a fixed number of rows, and a revision row that nodes poll. Every write
//! condenses the expired entries of its row, so the size depends on the agents and on the sign-outs of one token
//! lifetime. Never holds a token.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use bytes::Bytes;

use super::{ATTEMPTS, CONTENDED, Cell, unreadable};
use crate::api::RequestError;
use crate::api::access::Access;
use crate::center::sign_in::Revocation;
use crate::store::codec::access::{decode_revocations, encode_revocations};
use crate::store::journal::keys::number;
use crate::store::reading;
use crate::store::rows::{ReadError, Rows, Table};
use crate::types::Time;

/// The partition of the entries.
pub const LIST: Bytes = Bytes::from_static(b"revocations");
/// The partition of the revision row.
pub const REVISION: Bytes = Bytes::from_static(b"revocations-revision");

/// Rows that the agents are spread over.
const BUCKETS: u8 = 64;
/// Entries of one agent. Beyond that the two oldest become one for all devices, which revokes more, never less.
const ENTRIES_PER_AGENT: usize = 512;
/// Milliseconds that an entry outlives its tokens, for nodes whose clocks are behind.
const GRACE: u64 = 3_600_000;
/// The agents of a row whose expired entries are remembered. The oldest are dropped.
const EXPIRED_PER_BUCKET: usize = 256;

/// Updates this node's copy; a single read when nothing has changed.
///
/// # Errors
/// The store does not respond, or holds a row that this release cannot read.
pub async fn load(rows: &dyn Rows, access: &Access) -> Result<(), ReadError> {
    let revision = stored_revision(rows).await?;
    if revision <= access.revision() { Ok(()) } else { load_entries(rows, access, revision).await }
}

/// Like [`load`], but also finds an entry whose writer failed before it raised the revision.
pub async fn reload(rows: &dyn Rows, access: &Access) -> Result<(), ReadError> {
    let revision = stored_revision(rows).await?;
    load_entries(rows, access, revision).await
}

async fn stored_revision(rows: &dyn Rows) -> Result<u64, ReadError> {
    Ok(Cell::single(REVISION).read(rows).await?.map_or(0, |bytes| number(&bytes)))
}

async fn load_entries(rows: &dyn Rows, access: &Access, revision: u64) -> Result<(), ReadError> {
    let mut all = Vec::new();
    for row in reading::partition(rows, Table::Config, LIST, Bytes::new()).await? {
        all.extend(
            decode_revocations(&row.value).map_err(|error| ReadError(format!("revocations: {error}")))?,
        );
    }
    access.replace(revision, all);
    Ok(())
}

/// Stores a revocation and applies it on this node.
///
/// # Errors
/// The outcome is unknown or the write was rejected; a retry is safe.
pub async fn put(rows: &dyn Rows, access: &Access, new: &Revocation, now: Time) -> Result<(), RequestError> {
    let writer = access.writer.lock().await;
    append(rows, new, now).await?;
    let revision = Cell::single(REVISION);
    let old = revision.read(rows).await.map_err(unreadable)?;
    let next = old.as_ref().map_or(0, |bytes| number(bytes)) + 1;
    // Losing is as good as winning: the revision has changed after the entry was stored, so every node reloads.
    revision.swap(rows, old, next.to_be_bytes().to_vec()).await?;
    drop(writer);
    load(rows, access).await.map_err(unreadable)
}

async fn append(rows: &dyn Rows, new: &Revocation, now: Time) -> Result<(), RequestError> {
    let hash = new.agent.0.bytes().fold(0_u8, |hash, byte| hash.wrapping_mul(31).wrapping_add(byte));
    let bucket = Cell { partition: LIST, key: hash % BUCKETS };
    for _ in 0..ATTEMPTS {
        let old = bucket.read(rows).await.map_err(unreadable)?;
        let entries = old.as_deref().map(decode_revocations).transpose().map_err(unreadable)?;
        let entries = merge(entries.unwrap_or_default(), new.clone(), now);
        if bucket.swap(rows, old, encode_revocations(&entries)).await? {
            return Ok(());
        }
    }
    Err(CONTENDED)
}

/// Replaces each agent's expired entries by one for all devices, which ends only sign-ins that have expired too.
/// They cannot be dropped: a node that has seen its clock step forward still accepts their tokens.
fn condense(mut entries: Vec<Revocation>, now: Time) -> Vec<Revocation> {
    let mut expired: Vec<_> = entries.extract_if(.., |entry| entry.cutoff.plus(GRACE) <= now).collect();
    expired.sort_by_key(|entry| Reverse(entry.cutoff));
    let mut seen = BTreeSet::new();
    let newest = expired.into_iter().filter(|entry| seen.insert(entry.agent.clone()));
    entries.extend(newest.take(EXPIRED_PER_BUCKET).map(|entry| Revocation { device: None, ..entry }));
    entries
}

/// Adds an entry to a bucket, condenses expired ones and keeps the agent within the limit.
fn merge(entries: Vec<Revocation>, new: Revocation, now: Time) -> Vec<Revocation> {
    let (mut own, mut others): (Vec<_>, Vec<_>) =
        condense(entries, now).into_iter().partition(|entry| entry.agent == new.agent);
    match own.iter_mut().find(|entry| entry.device == new.device) {
        Some(entry) => entry.cutoff = entry.cutoff.max(new.cutoff),
        None => own.push(new),
    }
    if own.len() > ENTRIES_PER_AGENT {
        own.sort_by_key(|entry| entry.cutoff);
        own.remove(0);
        own[0].device = None;
    }
    others.append(&mut own);
    others
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::AgentId;

    fn entry(agent: &str, device: u64) -> Revocation {
        Revocation { agent: AgentId(agent.into()), device: Some(format!("d{device}")), cutoff: Time(device) }
    }

    #[test]
    fn the_list_stays_bounded_and_forgets_no_live_revocation() {
        let mut entries = vec![entry("ben", 5)];
        for device in 1..=2_000 {
            entries = merge(entries, entry("ann", device), Time(0));
        }
        assert_eq!(entries.len(), ENTRIES_PER_AGENT + 1);
        let access = Access::default();
        access.replace(1, decode_revocations(&encode_revocations(&entries)).unwrap());
        for device in 1..=2_000 {
            assert!(access.cutoff(&AgentId("ann".into()), &format!("d{device}")) >= Some(Time(device)));
        }
        assert_eq!(access.cutoff(&AgentId("ben".into()), "d6"), None, "other agents are not affected");

        assert_eq!(merge(entries, entry("ann", 2 * GRACE), Time(GRACE + 2_000)).len(), 3);
        let former = (0..1_000).map(|number| entry(&format!("a{number}"), number)).collect();
        assert_eq!(condense(former, Time(2 * GRACE)).len(), EXPIRED_PER_BUCKET);
    }

    #[test]
    fn a_writer_whose_clock_is_ahead_revives_no_token() {
        let (access, ann) = (Access::default(), AgentId("ann".into()));
        let entries = vec![entry("ann", 5), entry("ann", 9)];
        access.replace(1, merge(entries, entry("ben", 100 * GRACE), Time(99 * GRACE)));
        assert_eq!(["d5", "d9"].map(|device| access.cutoff(&ann, device)), [Some(Time(9)); 2]);
    }
}
