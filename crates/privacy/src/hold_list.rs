//! Where holds are stored. Each placement and release is a numbered row, which overrides a hold of the same id
//! in the `state` row, where releases below level 4 kept them.
//!
//! A writer stores the row and then counts it in `state`. The job reads `state` and then the rows, and commits
//! a batch only if the count is unchanged. So either the job sees the hold, or the writer sees the batch.

use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::Bytes;
use holdfast_domain::contact::EntryId;
use holdfast_store::journal::keys::parse_number;
use holdfast_store::reading;
use holdfast_store::rows::{SwapOutcome, Table};
use tokio::sync::Mutex;

use crate::rows::{HOLDS_PARTITION, Hold, HoldChange, State, UPDATE_ATTEMPTS_MAX, decode, encode};
use crate::{Privacy, PrivacyError, Result};

/// The most active holds. Every node keeps them in memory, and the API lists them in one response.
const HOLDS_MAX: usize = 50_000;

/// The rows of one store that were already read. Every use reads the newer ones, so it is never stale.
#[derive(Clone, Default)]
pub struct HoldCache {
    known: Arc<Mutex<CachedHolds>>,
    /// Concurrent writers on one node would only lose to each other.
    write_lock: Arc<Mutex<()>>,
}

#[derive(Default)]
struct CachedHolds {
    /// The number of the last row.
    revision: u64,
    /// The last change of each hold, and its number.
    changes: BTreeMap<EntryId, (u64, Option<Arc<Hold>>)>,
    legacy_holds: Vec<Hold>,
    active: ActiveHolds,
}

/// Oldest first.
pub(crate) type ActiveHolds = Arc<Vec<Arc<Hold>>>;

impl CachedHolds {
    fn update(&mut self, legacy_holds: &[Hold], changes: Vec<(u64, HoldChange)>) {
        if changes.is_empty() && self.legacy_holds == legacy_holds {
            return;
        }
        for (revision, change) in changes {
            if revision > self.revision {
                self.revision = revision;
                self.changes.insert(change.id, (revision, change.hold.map(Arc::new)));
            }
        }
        let mut changed: Vec<_> = self.changes.values().collect();
        changed.sort_unstable_by_key(|(revision, _)| *revision);
        let older =
            legacy_holds.iter().filter(|hold| !self.changes.contains_key(&hold.id)).cloned().map(Arc::new);
        self.active =
            Arc::new(older.chain(changed.into_iter().filter_map(|(_, hold)| hold.clone())).collect());
        self.legacy_holds = legacy_holds.to_vec();
    }
}

fn revision_key(revision: u64) -> Bytes {
    Bytes::copy_from_slice(&revision.to_be_bytes())
}

impl HoldChange {
    /// Whether it changes anything, given the active hold with its id and the number of all.
    fn is_needed(&self, known: Option<&Hold>, count: usize) -> Result<bool> {
        match (&self.hold, known) {
            (Some(new), Some(old)) if (&new.target, &new.reference) == (&old.target, &old.reference) => {
                Ok(false)
            }
            (Some(_), Some(_)) => Err(PrivacyError::KeyReused),
            (Some(_), None) if count >= HOLDS_MAX => {
                Err(PrivacyError::TooMany { resource: "legal holds", limit: HOLDS_MAX })
            }
            (Some(_), None) | (None, Some(_)) => Ok(true),
            (None, None) => Err(PrivacyError::NoHold),
        }
    }
}

impl Privacy {
    /// Uses a cache that outlives this value. It must belong to the same store.
    #[must_use]
    pub fn with_cache(self, cache: &HoldCache) -> Self {
        Self { cache: cache.clone(), ..self }
    }

    pub(crate) async fn active_holds(&self) -> Result<ActiveHolds> {
        let state = self.state().await?;
        self.active_holds_for(&state).await
    }

    /// The same for a caller that has just read the `state` row.
    pub(crate) async fn active_holds_for(&self, state: &State) -> Result<ActiveHolds> {
        Ok(self.read_holds(state).await?.1)
    }

    async fn read_holds(&self, state: &State) -> Result<(u64, ActiveHolds)> {
        let mut changes = Vec::new();
        let from = revision_key(self.cache.known.lock().await.revision + 1);
        for row in reading::partition(&*self.source.rows(), Table::Privacy, HOLDS_PARTITION, from).await? {
            changes.push((parse_number(&row.clustering), decode::<HoldChange>(&row.value)?));
        }
        let mut known = self.cache.known.lock().await;
        known.update(&state.holds, changes);
        Ok((known.revision, known.active.clone()))
    }

    /// Places or releases a hold, and returns the `state` row as of that moment.
    pub(crate) async fn change_hold(&self, change: &HoldChange) -> Result<State> {
        let _turn = self.cache.write_lock.lock().await;
        self.append_change(&self.state().await?, change).await?;
        self.update_state(|state| {
            state.hold_change_count += 1;
            if change.hold.is_none() {
                state.holds.retain(|hold| hold.id != change.id);
                state.release_count += 1;
            }
            Ok(())
        })
        .await
    }

    async fn append_change(&self, state: &State, change: &HoldChange) -> Result<()> {
        for _ in 0..UPDATE_ATTEMPTS_MAX {
            let (revision, active) = self.read_holds(state).await?;
            let known = active.iter().find(|hold| hold.id == change.id).map(|hold| &**hold);
            if !change.is_needed(known, active.len())? {
                return Ok(());
            }
            let next = (HOLDS_PARTITION, revision_key(revision + 1));
            if self.source.rows().compare_and_set(Table::Privacy, next, None, encode(change)).await?
                == SwapOutcome::Won
            {
                return Ok(());
            }
        }
        Err(PrivacyError::Unavailable("too many concurrent changes of holds".into()))
    }
}
