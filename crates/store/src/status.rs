//! The `status` row of the table `config`: the signing keys, the last restore, when the operator last backed up
//! and repaired the store, and the verdicts of drills. Every node keeps a copy.

use std::collections::BTreeMap;
use std::sync::Arc;

use arc_swap::ArcSwap;
use bytes::Bytes;
use holdfast_base::codec::{Decoded, Fields, Row, Store, Writer};
use holdfast_base::types::Time;

use crate::reading;
use crate::rows::{ReadError, Rows, SwapOutcome, Table, WriteError};

/// The row's partition.
pub const PARTITION: &[u8] = b"status";
/// Milliseconds for which a retired key is kept, so that the unsubscribe links of old emails still work.
pub const RETIRED_KEY_RETENTION_MS: u64 = 365 * 86_400_000;

const VERSION: u8 = 1;
/// The time, in milliseconds, within which every node and edge learns of a change, such as a new key or a
/// pause.
pub const PROPAGATION_MS: u64 = 10_000;
/// The maximum number of keys in a ring, and of lost periods. Beyond it, the oldest are dropped.
const ENTRIES_MAX: usize = 64;
const SWAP_ATTEMPTS_MAX: usize = 8;

/// The content of the row.
#[derive(Clone, Default, PartialEq, Eq, Row)]
pub struct StoreStatus {
    /// Grows with every change. It is a time, so that it also grows across a restore.
    #[store(1, default)]
    pub changed_at: Time,
    #[store(2, default)]
    pub staff_keys: KeyRing,
    #[store(3, default)]
    pub customer_keys: KeyRing,
    #[store(4, default)]
    pub phase: RestorePhase,
    #[store(5)]
    pub restored_at: Option<Time>,
    /// The time of the last restore that ran without the decision log. Earlier decisions are never replayed.
    #[store(6, default)]
    pub replay_from: Time,
    /// One period per restore, from the start of the backup to the time of the restore.
    #[store(7)]
    pub lost_periods: Vec<LostPeriod>,
    #[store(8)]
    pub backed_up_at: Option<Time>,
    #[store(9)]
    pub repaired_at: Option<Time>,
    /// The pause is kept after it expires, so that a restore finds it in the backup.
    #[store(10)]
    pub backup_pause: Option<BackupPause>,
    /// Rule B9: the time of the last restore. Nodes add it to write timestamps below 2³², so that new rows
    /// override the rows and tombstones of lost events.
    #[store(11)]
    pub timestamp_base: Option<Time>,
    /// The last verdict of each drill scenario. Release 0.6.0 drops them when it changes the row.
    #[store(12)]
    pub drills: BTreeMap<String, DrillVerdict>,
}

/// How a drill's scenario ended. Field 1 is the scenario's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct DrillVerdict {
    #[store(2)]
    pub finished_at: Time,
    #[store(3)]
    pub passed: bool,
    #[store(4)]
    pub pause_ms: Option<u32>,
}

/// Rule B7: a period in which the tables may be copied in any order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct BackupPause {
    #[store(1)]
    pub from: Time,
    #[store(2)]
    pub until: Time,
}

/// How far the last restore has progressed.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Row)]
pub enum RestorePhase {
    #[default]
    #[store(1)] Normal,
    /// Nodes repeat the logged decisions, and serve no clients.
    #[store(2)] Replaying,
    /// Nodes serve clients, but outbound requests and deletion by age wait for `holdfast store release`.
    #[store(3)] Held,
}

/// A period whose writes are partly or entirely missing from a restored backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct LostPeriod {
    #[store(1)]
    pub from: Time,
    #[store(2)]
    pub to: Time,
}

/// The signing secrets for one class of tokens. In its methods, `None` stands for the store's own secret,
/// which is used until the first rotation.
#[derive(Clone, Default, PartialEq, Eq, Row)]
pub struct KeyRing {
    /// Oldest first.
    #[store(1)]
    keys: Vec<SigningKey>,
}

#[derive(Clone, Default, PartialEq, Eq, Row)]
struct SigningKey {
    /// Empty for the store's own secret.
    #[store(1)]
    secret: Bytes,
    #[store(2, default)]
    signs_from: Time,
    #[store(3)]
    retires_at: Option<Time>,
}

impl SigningKey {
    fn new(secret: [u8; 32], signs_from: Time) -> Self {
        Self { secret: Bytes::copy_from_slice(&secret), signs_from, retires_at: None }
    }

    fn secret(&self) -> Option<[u8; 32]> {
        <[u8; 32]>::try_from(&self.secret[..]).ok()
    }
}

impl KeyRing {
    /// The secret that signs new tokens.
    #[must_use]
    pub fn signing_secret(&self, now: Time) -> Option<[u8; 32]> {
        self.keys.iter().rfind(|key| key.signs_from <= now).or(self.keys.first())?.secret()
    }

    /// Whether `verify` accepts any secret that is not retired.
    pub fn accepts(&self, now: Time, verify: impl Fn(Option<[u8; 32]>) -> bool) -> bool {
        let mut active = self.keys.iter().rev().filter(|key| key.retires_at.is_none_or(|at| now < at));
        if self.keys.is_empty() { verify(None) } else { active.any(|key| verify(key.secret())) }
    }

    /// When the last of the earlier keys retires.
    #[must_use]
    pub fn overlap_ends_at(&self) -> Option<Time> {
        self.keys.iter().filter_map(|key| key.retires_at).max()
    }

    /// Adds a key. All earlier ones retire within `overlap_ms` milliseconds.
    pub fn rotate(&mut self, secret: [u8; 32], now: Time, overlap_ms: u64) {
        if self.keys.is_empty() {
            self.keys.push(SigningKey::default());
        }
        self.keys.retain(|key| key.retires_at.is_none_or(|at| now < at.plus(RETIRED_KEY_RETENTION_MS)));
        let end = now.plus(overlap_ms);
        for key in &mut self.keys {
            key.retires_at = Some(key.retires_at.map_or(end, |at| at.min(end)));
        }
        push_bounded(&mut self.keys, SigningKey::new(secret, now.plus(PROPAGATION_MS.min(overlap_ms / 2))));
    }
}

fn push_bounded<T>(entries: &mut Vec<T>, entry: T) {
    if entries.len() >= ENTRIES_MAX {
        entries.remove(0);
    }
    entries.push(entry);
}

impl StoreStatus {
    /// Whether a restore still suspends outbound requests and deletion by age.
    #[must_use]
    pub fn is_held(&self) -> bool {
        self.phase != RestorePhase::Normal
    }

    /// The pause for a backup, unless it has ended.
    #[must_use]
    pub fn active_pause(&self, now: Time) -> Option<BackupPause> {
        self.backup_pause.filter(|pause| now < pause.until)
    }

    /// Begins or extends the pause, so that it lasts at least `millis` more. Zero ends it.
    pub fn pause_for(&mut self, now: Time, millis: u64) {
        let pause = self.active_pause(now).unwrap_or(BackupPause { from: now, until: now });
        self.backup_pause =
            (millis > 0).then(|| BackupPause { until: pause.until.max(now.plus(millis)), ..pause });
    }

    /// Records a restore, and invalidates all staff tokens.
    pub fn begin_restore(&mut self, staff_secret: [u8; 32], lost: LostPeriod, has_log: bool) {
        self.staff_keys = KeyRing { keys: vec![SigningKey::new(staff_secret, Time(0))] };
        (self.restored_at, self.backup_pause) = (Some(lost.to), None);
        push_bounded(&mut self.lost_periods, lost);
        (self.phase, self.replay_from) =
            if has_log { (RestorePhase::Replaying, self.replay_from) } else { (RestorePhase::Held, lost.to) };
    }

    /// Makes an id unique across restores, by appending the time of the last restore before `written_at`. Ids
    /// that contain a seq need this, because a restored journal reuses the seqs of its lost events, and
    /// receivers drop ids that they have already seen.
    #[must_use]
    pub fn unique_id(&self, id: &str, written_at: Time) -> String {
        let restore = self.lost_periods.iter().rfind(|lost| lost.to <= written_at);
        restore.map_or_else(|| id.to_owned(), |lost| format!("{id}.{}", lost.to.0))
    }

    /// A copy with only the fields that may be sent to an edge process.
    #[must_use]
    pub fn for_edges(&self) -> Self {
        Self { changed_at: self.changed_at, customer_keys: self.customer_keys.clone(), ..Self::default() }
    }

    /// The stored form.
    #[must_use]
    pub fn to_bytes(&self) -> Bytes {
        let mut out = Vec::new();
        Writer::<Store>::row(VERSION, &mut out, |row| row.flatten(self));
        out.into()
    }

    /// Reads the stored form.
    pub fn from_bytes(bytes: &[u8]) -> Decoded<Self> {
        Fields::<Store>::read(VERSION, bytes)?.flatten()
    }

    /// Reads the row.
    pub async fn read(rows: &dyn Rows) -> Result<Self, ReadError> {
        Ok(read_with_bytes(rows).await?.0)
    }
}

async fn read_with_bytes(rows: &dyn Rows) -> Result<(StoreStatus, Option<Bytes>), ReadError> {
    let mut found =
        reading::partition(rows, Table::Config, Bytes::from_static(PARTITION), Bytes::new()).await?;
    let stored = found.pop().map(|row| row.value);
    let status = stored.as_deref().map(StoreStatus::from_bytes).transpose();
    let status = status.map_err(|error| ReadError(format!("the status row cannot be decoded: {error}")))?;
    Ok((status.unwrap_or_default(), stored))
}

/// Why an update of the row failed or has an unknown outcome.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum StatusError {
    #[error(transparent)]
    Read(#[from] ReadError),
    #[error(transparent)]
    Write(#[from] WriteError),
    #[error("the status row is being changed concurrently")]
    Contended,
}

/// A process's copy of the row. Clones share it.
#[derive(Clone, Default)]
pub struct StatusCell(Arc<ArcSwap<StoreStatus>>);

impl StatusCell {
    /// The newest known content.
    #[must_use]
    pub fn get(&self) -> Arc<StoreStatus> {
        self.0.load_full()
    }

    /// Replaces the copy if `status` is newer.
    pub fn set_if_newer(&self, status: StoreStatus) {
        let new = Arc::new(status);
        self.0.rcu(|known| if known.changed_at < new.changed_at { new.clone() } else { known.clone() });
    }

    /// Resets the status to its default.
    pub fn clear(&self) {
        self.0.store(Arc::default());
    }

    /// Reads the row.
    pub async fn load(&self, rows: &dyn Rows) -> Result<(), ReadError> {
        self.set_if_newer(StoreStatus::read(rows).await?);
        Ok(())
    }

    /// Changes the row and this copy.
    pub async fn update(
        &self,
        rows: &dyn Rows,
        now: Time,
        change: impl Fn(&mut StoreStatus) + Send,
    ) -> Result<(), StatusError> {
        for _ in 0..SWAP_ATTEMPTS_MAX {
            let (mut status, stored) = read_with_bytes(rows).await?;
            change(&mut status);
            status.changed_at = now.max(status.changed_at.plus(1));
            let key = (Bytes::from_static(PARTITION), Bytes::new());
            if rows.compare_and_set(Table::Config, key, stored, status.to_bytes()).await? == SwapOutcome::Won
            {
                self.set_if_newer(status);
                return Ok(());
            }
        }
        Err(StatusError::Contended)
    }
}
