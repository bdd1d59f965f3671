//! The rows of the table `privacy`. They change only by compare-and-set, and none is ever deleted. Keys and
//! field numbers are part of the storage format.
//!
//! | Partition | Clustering key | Value |
//! |---|---|---|
//! | `state` | Empty | [`State`] |
//! | `holds` | Revision | [`HoldChange`] |
//! | `request` and its id | Empty | [`Request`] |
//! | `request` and its id | The SHA-256 of the list | [`SessionList`] |
//! | `requests` | Inverted time of the request, id | Nothing |
//! | `rechecks` | Due time, id | Nothing |
//! | `retention` | [`Scope`] | [`Rule`] |
//! | `links` and a conversation's id | Empty | `ExpiredLinks` |
//! | `sources` and a contact's id | A conversation's id | Nothing |
//! | `emails` and a conversation's id | Empty | [`EmailTrace`] |

mod request;
mod rule;
mod state;

use std::time::Duration;

use bytes::Bytes;
use holdfast_base::codec::{DecodeError, Decoded, Fields, Row, Store, Writer};
use holdfast_base::limits;
use holdfast_base::types::{SessionId, Time};
use holdfast_domain::contact::EntryId;
use holdfast_store::revisions::Watch;
use holdfast_store::rows::{self, Slice, SwapOutcome, Table, WriteError};
pub use request::{ListPosition, Request, RequestTarget, SessionList, Status};
pub use rule::{FinishedMonth, PendingPeriod, Rule, Scope};
pub use state::{BatchEntry, ErasureCause, Hold, HoldChange, HoldTarget, OpenRequest, Pass, State, Subject};

use crate::{Privacy, PrivacyError, Result};

const VERSION: u8 = 1;

const STATE_PARTITION: Bytes = Bytes::from_static(b"state");
/// The placements and releases of holds.
pub const HOLDS_PARTITION: Bytes = Bytes::from_static(b"holds");
/// The list of all requests, newest first.
pub const REQUESTS_PARTITION: Bytes = Bytes::from_static(b"requests");
/// The requests whose final check is to be repeated, by due time.
pub const RECHECKS_PARTITION: Bytes = Bytes::from_static(b"rechecks");
/// The retention rules.
pub const RULES_PARTITION: Bytes = Bytes::from_static(b"retention");

/// Attempts of one change while other writers win, and the longest pause between them in milliseconds.
pub const UPDATE_ATTEMPTS_MAX: u64 = 24;
const BACKOFF_MS_MAX: u64 = 200;
/// The pauses, in milliseconds, before each retry of a compare-and-set whose outcome is unknown.
const RESEND_BACKOFF_MS: [u64; 3] = [50, 200, 800];

/// A partition and a clustering key.
pub type Key = (Bytes, Bytes);

/// Whether a partition has holds or erasure requests, which a restore must not lose.
#[must_use]
pub fn has_decisions(partition: &[u8]) -> bool {
    HOLDS_PARTITION == partition || REQUESTS_PARTITION == partition || request_id_of(partition).is_some()
}

/// The erasure request that must run again if a backup lacks this row. A recheck that found nothing does not
/// count: after an earlier restore, a returning customer's new contact may have the id of the erased one.
#[must_use]
pub fn request_to_repeat(partition: &[u8], value: &[u8]) -> Option<EntryId> {
    let is_recheck = decode::<Request>(value)
        .is_ok_and(|request| request.status == Status::Complete && request.rechecked_at.is_some());
    request_id_of(partition).filter(|_| !is_recheck)
}

fn request_id_of(partition: &[u8]) -> Option<EntryId> {
    Some(EntryId(u128::from_be_bytes(partition.strip_prefix(b"request")?.try_into().ok()?)))
}

/// The value of a row whose key says everything.
#[derive(Row)]
struct EmptyValue {
    #[store(1)]
    is_listed: bool,
}

/// What identifies the emails of an erased conversation. It is emptied once they are deleted.
#[derive(Clone, Default, PartialEq, Eq, Row)]
pub struct EmailTrace {
    /// `None` for a web chat.
    #[store(1)]
    pub channel: Option<String>,
    #[store(2)]
    pub from: Time,
    #[store(3)]
    pub until: Time,
    #[store(4, put = put_hashes, get = get_hashes)]
    pub hashes: Vec<u128>,
}

impl EmailTrace {
    /// The key of a conversation's trace.
    pub fn key(session: SessionId) -> Key {
        ([&b"emails"[..], &session.0].concat().into(), Bytes::new())
    }
}

fn put_hashes(hashes: &[u128], row: &mut Writer<'_, Store>, key: u64) {
    put_ids(row, key, hashes, u128::to_be_bytes);
}

fn get_hashes(row: &Fields<'_, Store>, key: u64) -> Decoded<Vec<u128>> {
    get_ids(row, key, u128::from_be_bytes)
}

/// Encodes a row's value.
pub fn encode(value: &impl Row<Store>) -> Bytes {
    let mut out = Vec::new();
    Writer::<Store>::row(VERSION, &mut out, |row| row.flatten(value));
    out.into()
}

/// Decodes a row's value.
pub fn decode<T: Row<Store>>(value: &[u8]) -> Result<T> {
    let decoded = Fields::<Store>::read(VERSION, value).and_then(|row| row.flatten());
    decoded.map_err(|error| PrivacyError::Unavailable(format!("a privacy row cannot be decoded: {error}")))
}

/// The fuzz target for these rows.
///
/// # Panics
/// If a value changes when it is stored and read again.
pub fn fuzz_rows(bytes: &[u8]) {
    fn check<T: Row<Store> + PartialEq>(bytes: &[u8]) {
        if let Ok(value) = decode::<T>(bytes) {
            assert!(decode::<T>(&encode(&value)).is_ok_and(|again| again == value));
        }
    }
    check::<State>(bytes);
    check::<Request>(bytes);
    check::<SessionList>(bytes);
    check::<Rule>(bytes);
    check::<HoldChange>(bytes);
    check::<EmailTrace>(bytes);
    check::<crate::forwards::ExpiredLinks>(bytes);
}

fn put_ids<T: Copy>(row: &mut Writer<'_, Store>, key: u64, ids: &[T], bytes: impl Fn(T) -> [u8; 16]) {
    row.bytes(key, &ids.iter().flat_map(|id| bytes(*id)).collect::<Vec<u8>>());
}

fn get_ids<T>(row: &Fields<'_, Store>, key: u64, id: impl Fn([u8; 16]) -> T) -> Decoded<Vec<T>> {
    let (ids, []) = row.bytes(key)?.as_chunks::<16>() else { return Err(DecodeError::Malformed(key)) };
    Ok(ids.iter().copied().map(id).collect())
}

fn put_sessions(sessions: &[SessionId], row: &mut Writer<'_, Store>, key: u64) {
    put_ids(row, key, sessions, |session| session.0);
}

fn get_sessions(row: &Fields<'_, Store>, key: u64) -> Decoded<Vec<SessionId>> {
    get_ids(row, key, SessionId)
}

/// The smallest clustering key after this one.
pub fn key_after(key: &[u8]) -> Bytes {
    [key, &[0]].concat().into()
}

impl Privacy {
    pub(crate) async fn read<T: Row<Store>>(&self, key: Key) -> Result<Option<T>> {
        self.read_bytes(key).await?.map(|value| decode(&value)).transpose()
    }

    async fn read_bytes(&self, (partition, clustering): Key) -> Result<Option<Bytes>> {
        let to = Some(key_after(&clustering));
        let slice = Slice { to, ..slice(Table::Privacy, partition, clustering, 1) };
        Ok(self.source.rows().read(slice).await?.rows.pop().map(|row| row.value))
    }

    /// Applies `change` to a row, again whenever another writer was faster, and returns what is then stored.
    /// Nothing is written if `change` returns `None` or the same value. After a timeout, `change` may be
    /// applied to a row that already includes it, so repeating it must be harmless.
    pub(crate) async fn update<T: Row<Store>>(
        &self,
        key: Key,
        mut change: impl FnMut(Option<T>) -> Result<Option<T>>,
    ) -> Result<Option<T>> {
        let runtime = self.source.runtime();
        let mut stored = self.read_bytes(key.clone()).await?;
        for attempt in 1..=UPDATE_ATTEMPTS_MAX {
            let current = || stored.as_deref().map(decode).transpose();
            let Some(changed) = change(current()?)? else { return current() };
            let value = encode(&changed);
            if stored.as_ref() == Some(&value) {
                return Ok(Some(changed));
            }
            match self.compare_and_set(&key, stored, value).await? {
                SwapOutcome::Won => return Ok(Some(changed)),
                SwapOutcome::Lost(found) if attempt == 1 => stored = found,
                SwapOutcome::Lost(_) => {
                    let pause = runtime.random() % u128::from(BACKOFF_MS_MAX * attempt / UPDATE_ATTEMPTS_MAX);
                    runtime.sleep(Duration::from_millis(pause as u64)).await;
                    stored = self.read_bytes(key.clone()).await?;
                }
            }
        }
        Err(PrivacyError::Unavailable("too many concurrent changes of holds and erasure requests".into()))
    }

    /// A compare-and-set that resolves an unknown outcome by sending the same write again. A read could not
    /// resolve it, because the write may still take effect afterwards.
    async fn compare_and_set(&self, key: &Key, expected: Option<Bytes>, value: Bytes) -> Result<SwapOutcome> {
        let rows = self.source.rows();
        let runtime = self.source.runtime();
        let send = || rows.compare_and_set(Table::Privacy, key.clone(), expected.clone(), value.clone());
        let mut result = send().await;
        for pause in RESEND_BACKOFF_MS {
            // The decision log resolves its rows by a later read, which a quick further change would defeat.
            if !matches!(result, Err(WriteError::Unknown(_))) || has_decisions(&key.0) {
                break;
            }
            runtime.sleep(Duration::from_millis(pause)).await;
            result = match send().await {
                Ok(SwapOutcome::Lost(Some(found))) if found == value => Ok(SwapOutcome::Won),
                other => other,
            };
        }
        Ok(result?)
    }

    pub(crate) async fn insert_if_absent(&self, key: Key, value: &impl Row<Store>) -> Result<()> {
        let write = self.source.rows().compare_and_set(Table::Privacy, key, None, encode(value));
        Ok(write.await.map(drop)?)
    }

    /// Adds a key to a list such as [`REQUESTS_PARTITION`].
    pub(crate) async fn insert_key(&self, key: Key) -> Result<()> {
        self.insert_if_absent(key, &EmptyValue { is_listed: true }).await
    }

    pub(crate) async fn read_page(&self, partition: Bytes, from: Bytes, limit: usize) -> Result<rows::Page> {
        Ok(self.source.rows().read(slice(Table::Privacy, partition, from, limit)).await?)
    }

    /// Watches the `state` row and the retention rules.
    pub(crate) fn watch(&self) -> Watch {
        self.source.watch(Table::Privacy, &[&STATE_PARTITION[..], &RULES_PARTITION[..]])
    }

    pub(crate) async fn state(&self) -> Result<State> {
        Ok(self.read((STATE_PARTITION, Bytes::new())).await?.unwrap_or_default())
    }

    /// Like [`Self::update`], for the `state` row.
    pub(crate) async fn update_state(
        &self,
        mut change: impl FnMut(&mut State) -> Result<()>,
    ) -> Result<State> {
        let change = move |stored: Option<State>| {
            let mut state = stored.unwrap_or_default();
            change(&mut state).map(|()| Some(state))
        };
        Ok(self.update((STATE_PARTITION, Bytes::new()), change).await?.unwrap_or_default())
    }
}

/// At most `limit` rows from a clustering key on.
pub fn slice(table: Table, partition: Bytes, from: Bytes, limit: usize) -> Slice {
    Slice { table, partition, from, to: None, limit, bytes_max: limits::PAGE_BYTES, reverse: false }
}
