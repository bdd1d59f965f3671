//! Revoked staff tokens in the store: a fixed number of buckets. Every write
//! condenses the expired entries of its bucket, so the size depends on the agents and on the sign-outs of
//! one token lifetime. Never holds a token.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use bytes::Bytes;
use futures_util::future::try_join_all;
use holdfast_base::limits::STAFF_TOKEN_TTL_MS;
use holdfast_base::types::{AgentId, Time};
use holdfast_config::center::Center;
use holdfast_config::center::sign_in::Revocation;
use holdfast_domain::stored::access::{decode_revocations, encode_revocations};
use holdfast_shard_api::RequestError;
use holdfast_shard_api::access::Access;
use holdfast_store::reading;
use holdfast_store::revisions::REVOCATIONS_PARTITION;
use holdfast_store::rows::{ReadError, Row, Rows, Table};
use xxhash_rust::xxh3::xxh3_64;

use super::{CONTENTION_ERROR, ConfigRow, SWAP_ATTEMPTS_MAX, preferences, unreadable_error};

/// The partition of the entries.
pub const PARTITION: Bytes = REVOCATIONS_PARTITION;

/// Rows that the agents are spread over.
const BUCKET_COUNT: u8 = 64;
/// More buckets than this are cheaper to read as a whole partition.
const SEPARATE_READS_MAX: usize = 8;
/// The maximum number of entries per agent. Beyond that, the two oldest entries are merged into one that
/// covers all devices, which may revoke more tokens but never fewer.
const ENTRIES_PER_AGENT_MAX: usize = 512;
/// Milliseconds that an entry outlives its tokens, for nodes whose clocks are behind.
const EXPIRY_GRACE_MS: u64 = 3_600_000;
/// The maximum number of agents per bucket whose expired entries are kept. The oldest entries are dropped.
const EXPIRED_AGENTS_PER_BUCKET_MAX: usize = 256;

/// Reads all buckets serially, which also completes a compare-and-set whose coordinator has failed.
pub async fn reload(rows: &dyn Rows, access: &Access) -> Result<(), ReadError> {
    apply_buckets(access, &reading::partition(rows, Table::Config, PARTITION, Bytes::new()).await?)
}

/// Reads some buckets, or all, without Paxos. This finds every acknowledged revocation in them.
pub async fn load_committed(
    rows: &dyn Rows,
    access: &Access,
    buckets: Option<Vec<u8>>,
) -> Result<(), ReadError> {
    let Some(buckets) = buckets.filter(|buckets| buckets.len() <= SEPARATE_READS_MAX) else {
        let all =
            reading::all_pages(|slice| rows.read_committed(slice), Table::Config, PARTITION, Bytes::new());
        return apply_buckets(access, &all.await?);
    };
    let reads: Vec<_> = buckets
        .into_iter()
        .map(|key| rows.read_committed(ConfigRow::numbered(PARTITION, key).slice()))
        .collect();
    try_join_all(reads).await?.iter().try_for_each(|page| apply_buckets(access, &page.rows))
}

fn apply_buckets(access: &Access, buckets: &[Row]) -> Result<(), ReadError> {
    let mut applied = access.bucket_hashes.lock();
    for row in buckets {
        let hash = xxh3_64(&row.value);
        if applied.get(&row.clustering[..]) != Some(&hash) {
            access.add_revocations(
                decode_revocations(&row.value).map_err(|error| ReadError(format!("revocations: {error}")))?,
            );
            applied.insert(row.clustering.to_vec(), hash);
        }
    }
    Ok(())
}

/// The bucket that holds an agent's revocations.
#[must_use]
pub fn bucket_of(agent: &AgentId) -> u8 {
    agent.0.bytes().fold(0_u8, |hash, byte| hash.wrapping_mul(31).wrapping_add(byte)) % BUCKET_COUNT
}

/// Stores a revocation, applies it on this node, and ends the push notifications of its devices.
///
/// # Errors
/// The outcome is unknown or the write was rejected; a retry is safe.
pub async fn revoke(
    rows: &dyn Rows,
    access: &Access,
    new: &Revocation,
    now: Time,
) -> Result<(), RequestError> {
    let _writer = access.write_lock.lock().await;
    // A revoked token cannot retry its sign-out, so this comes first. Its failure must not keep the token
    // valid.
    let is_revoked =
        |device: &preferences::PushDevice| new.device.as_ref().is_none_or(|it| *it == device.device_name);
    let unsubscribed = preferences::unsubscribe(rows, &new.agent, is_revoked).await;
    access.add_revocations(append(rows, new, now).await?);
    unsubscribed
}

/// Revokes the sign-ins of each account that `new` disables, or no longer disables. The latter covers those
/// that began on a node before it saw the account disabled.
pub(crate) async fn revoke_disabled(
    rows: &dyn Rows,
    access: &Access,
    old: &Center,
    new: &Center,
    now: Time,
) -> Result<(), RequestError> {
    for (agent, known) in &old.agents {
        if known.disabled != new.agents.get(agent).is_some_and(|known| known.disabled) {
            revoke_all_devices(rows, access, agent, now).await?;
        }
    }
    Ok(())
}

pub(crate) async fn revoke_all_devices(
    rows: &dyn Rows,
    access: &Access,
    agent: &AgentId,
    now: Time,
) -> Result<(), RequestError> {
    let revocation = Revocation { agent: agent.clone(), device: None, cutoff: now.plus(STAFF_TOKEN_TTL_MS) };
    revoke(rows, access, &revocation, now).await
}

/// Returns the bucket's entries.
async fn append(rows: &dyn Rows, new: &Revocation, now: Time) -> Result<Vec<Revocation>, RequestError> {
    let bucket = ConfigRow::numbered(PARTITION, bucket_of(&new.agent));
    for _ in 0..SWAP_ATTEMPTS_MAX {
        // A stale read is harmless: the compare-and-set then fails, and commits the current value for the
        // retry.
        let old = rows
            .read_committed(bucket.slice())
            .await
            .map_err(unreadable_error)?
            .rows
            .pop()
            .map(|row| row.value);
        let entries = old.as_deref().map(decode_revocations).transpose().map_err(unreadable_error)?;
        let entries = merge(entries.unwrap_or_default(), new.clone(), now);
        if bucket.swap(rows, old, encode_revocations(&entries)).await? {
            return Ok(entries);
        }
    }
    Err(CONTENTION_ERROR)
}

/// Replaces each agent's expired entries with one entry for all devices, which revokes only sign-ins that
/// have expired too. Expired entries cannot simply be dropped, because a node that has seen its clock step
/// forward would still accept the tokens that they revoke.
fn condense_expired(mut entries: Vec<Revocation>, now: Time) -> Vec<Revocation> {
    let mut expired: Vec<_> =
        entries.extract_if(.., |entry| entry.cutoff.plus(EXPIRY_GRACE_MS) <= now).collect();
    expired.sort_by_key(|entry| Reverse(entry.cutoff));
    let mut seen = BTreeSet::new();
    let newest = expired.into_iter().filter(|entry| seen.insert(entry.agent.clone()));
    entries
        .extend(newest.take(EXPIRED_AGENTS_PER_BUCKET_MAX).map(|entry| Revocation { device: None, ..entry }));
    entries
}

/// Adds an entry to a bucket, condenses expired ones and keeps the agent within the limit.
fn merge(entries: Vec<Revocation>, new: Revocation, now: Time) -> Vec<Revocation> {
    let (mut own, mut others): (Vec<_>, Vec<_>) =
        condense_expired(entries, now).into_iter().partition(|entry| entry.agent == new.agent);
    match own.iter_mut().find(|entry| entry.device == new.device) {
        Some(entry) => entry.cutoff = entry.cutoff.max(new.cutoff),
        None => own.push(new),
    }
    if own.len() > ENTRIES_PER_AGENT_MAX {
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

    fn entry(agent: &str, device: u64) -> Revocation {
        Revocation { agent: AgentId(agent.into()), device: Some(format!("d{device}")), cutoff: Time(device) }
    }

    #[test]
    fn the_list_stays_bounded_and_forgets_no_live_revocation() {
        let mut entries = vec![entry("ben", 5)];
        for device in 1..=2_000 {
            entries = merge(entries, entry("ann", device), Time(0));
        }
        assert_eq!(entries.len(), ENTRIES_PER_AGENT_MAX + 1);
        let access = Access::default();
        access.add_revocations(decode_revocations(&encode_revocations(&entries)).unwrap());
        for device in 1..=2_000 {
            assert!(
                access.revocation_cutoff(&AgentId("ann".into()), &format!("d{device}")) >= Some(Time(device))
            );
        }
        assert_eq!(
            access.revocation_cutoff(&AgentId("ben".into()), "d6"),
            None,
            "other agents are not affected"
        );

        assert_eq!(merge(entries, entry("ann", 2 * EXPIRY_GRACE_MS), Time(EXPIRY_GRACE_MS + 2_000)).len(), 3);
        let former = (0..1_000).map(|number| entry(&format!("a{number}"), number)).collect();
        assert_eq!(condense_expired(former, Time(2 * EXPIRY_GRACE_MS)).len(), EXPIRED_AGENTS_PER_BUCKET_MAX);
    }

    #[test]
    fn a_writer_whose_clock_is_ahead_revives_no_token() {
        let access = Access::default();
        let ann = AgentId("ann".into());
        let entries = vec![entry("ann", 5), entry("ann", 9)];
        access.add_revocations(merge(
            entries,
            entry("ben", 100 * EXPIRY_GRACE_MS),
            Time(99 * EXPIRY_GRACE_MS),
        ));
        assert_eq!(["d5", "d9"].map(|device| access.revocation_cutoff(&ann, device)), [Some(Time(9)); 2]);
    }
}
