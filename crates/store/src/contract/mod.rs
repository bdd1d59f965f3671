//! Protocol checks that every implementation of `Rows` must pass. The test [`owner`] runs the production
//! functions one step at a time, so a check can stop it anywhere, let a successor take over, and deliver its
//! pending writes late. A failed check panics.
//!
//! Writes that reach only one replica are covered by `tests/cassandra/traces`, and all interleavings by the
//! model checker.

use std::sync::Arc;

use bytes::Bytes;
use holdfast_base::types::{JournalId, SessionId};

use self::owner::{Opened, Owner};
use crate::rows::{Rows, Swap, Table};

pub mod death;
pub mod lists;
pub mod owner;
pub mod sizes;
pub mod takeovers;

#[cfg(test)]
mod tests;

/// One run of the checks, isolated from other runs on the same store.
#[derive(Clone)]
pub struct Fixture {
    pub rows: Arc<dyn Rows>,
    /// The number of this run on this store.
    pub run: u32,
    /// Whether to test the full documented sizes, instead of small ones that run quickly.
    pub full: bool,
}

/// One check's fixture, with its own journal ids, shard and generations.
#[derive(Clone)]
pub struct Case {
    pub rows: Arc<dyn Rows>,
    pub shard: u16,
    /// The first of the eight generations that the check may use.
    pub generation: u32,
    salt: u64,
}

/// Runs all checks in sequence.
pub async fn all(fixture: &Fixture) {
    takeovers::first_claim(&fixture.case(0)).await;
    takeovers::adopts(&fixture.case(1)).await;
    takeovers::ghost(&fixture.case(2)).await;
    takeovers::torn_take(&fixture.case(3)).await;
    takeovers::torn_decision(&fixture.case(4)).await;
    takeovers::one_take_per_epoch(&fixture.case(5)).await;
    takeovers::fence_checks(&fixture.case(6)).await;
    takeovers::generations(&fixture.case(7)).await;
    takeovers::checkpoints(&fixture.case(8)).await;
    lists::late_delete(&fixture.case(9)).await;
    lists::wake_and_sleep(&fixture.case(10)).await;
    lists::wake_up_marks(&fixture.case(11)).await;
    lists::many_ends(&fixture.case(12), fixture.full).await;
    death::record_then_nothing(&fixture.case(13)).await;
    death::half_deleted(&fixture.case(14)).await;
    death::erased(&fixture.case(19)).await;
    death::rewritten_part(&fixture.case(30)).await;
    sizes::across_segments(&fixture.case(15)).await;
    sizes::big_events(&fixture.case(16)).await;
    sizes::long_journal(&fixture.case(17), fixture.full).await;
    sizes::large_journal(&fixture.case(18), if fixture.full { 1 << 30 } else { 20 << 20 }).await;
}

impl std::fmt::Debug for Fixture {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Fixture").field("run", &self.run).finish_non_exhaustive()
    }
}

impl std::fmt::Debug for Case {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Case").field("generation", &self.generation).finish_non_exhaustive()
    }
}

impl Fixture {
    /// Reserves a run number in the store.
    ///
    /// # Panics
    /// If the store does not respond.
    pub async fn on(rows: Arc<dyn Rows>, full: bool) -> Self {
        let key = || (Bytes::from_static(b"journal contract"), Bytes::from_static(b"run"));
        let mut known: Option<Bytes> = None;
        loop {
            let last = known
                .as_ref()
                .map_or(0, |bytes| u32::from_be_bytes(bytes[..4].try_into().expect("the slice has 4 bytes")));
            let next = Bytes::copy_from_slice(&(last + 1).to_be_bytes());
            match rows.compare_and_set(Table::Config, key(), known.clone(), next).await {
                Ok(Swap::Won) => return Self { rows, run: last + 1, full },
                Ok(Swap::Lost(found)) => known = found,
                Err(error) => panic!("compare-and-set failed on a healthy store: {error}"),
            }
        }
    }

    /// The fixture of the check with this number.
    #[must_use]
    pub fn case(&self, check: u16) -> Case {
        let at = self.run * 32 + u32::from(check);
        Case {
            rows: self.rows.clone(),
            shard: u16::try_from(at % 0x1_0000).expect("a value below 65,536 fits in a u16"),
            generation: 1 + (at * 8) % 0xf_0000,
            salt: u64::from(at),
        }
    }
}

impl Case {
    /// A session id that is unique to this fixture.
    #[must_use]
    pub fn session(&self, number: u64) -> JournalId {
        let mut id = [0; 16];
        id[..8].copy_from_slice(&self.salt.to_be_bytes());
        id[8..].copy_from_slice(&number.to_be_bytes());
        JournalId::Session(SessionId(id))
    }

    /// An owner in the first generation.
    #[must_use]
    pub fn owner(&self, number: u32) -> Owner {
        self.owner_in(0, number)
    }

    /// An owner in a later generation.
    #[must_use]
    pub fn owner_in(&self, generation: u32, number: u32) -> Owner {
        Owner::new(self.rows.clone(), self.shard, (self.generation + generation, number))
    }

    /// Takes over: creates an owner that fences `deposed` and then opens the journal.
    pub async fn after(&self, deposed: &Owner, number: u32, id: &JournalId) -> (Owner, Opened) {
        let mut owner = self.owner(number);
        owner.fence(deposed.incarnation()).await.answered();
        let opened = owner.open(id).await.answered();
        (owner, opened)
    }
}

/// Unwraps results that cannot fail on a healthy store.
pub trait Answered<T> {
    /// The success value.
    ///
    /// # Panics
    /// If the operation failed.
    fn answered(self) -> T;
}

impl<T, E: std::fmt::Display> Answered<T> for Result<T, E> {
    fn answered(self) -> T {
        match self {
            Ok(answer) => answer,
            Err(error) => panic!("an operation failed on a healthy store: {error}"),
        }
    }
}

/// Converts texts to event bodies, for assertions.
#[must_use]
pub fn bodies(texts: &[&str]) -> Vec<Bytes> {
    texts.iter().map(|text| Bytes::copy_from_slice(text.as_bytes())).collect()
}
