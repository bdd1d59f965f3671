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
use crate::rows::{Rows, SwapOutcome, Table};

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
    pub run_number: u32,
    /// Whether to test the full documented sizes, instead of small ones that run quickly.
    pub is_full_size: bool,
}

/// One check's fixture, with its own journal ids, shard and generations.
#[derive(Clone)]
pub struct Case {
    pub rows: Arc<dyn Rows>,
    pub shard: u16,
    /// The first of the eight generations that the check may use.
    pub first_generation: u32,
    salt: u64,
}

/// Runs all checks in sequence.
pub async fn run_all(fixture: &Fixture) {
    takeovers::first_claim(&fixture.case(0)).await;
    takeovers::adopts(&fixture.case(1)).await;
    takeovers::ignores_ghost_row(&fixture.case(2)).await;
    takeovers::torn_claim(&fixture.case(3)).await;
    takeovers::torn_decision(&fixture.case(4)).await;
    takeovers::one_claim_per_epoch(&fixture.case(5)).await;
    takeovers::fence_checks(&fixture.case(6)).await;
    takeovers::generations(&fixture.case(7)).await;
    takeovers::checkpoints(&fixture.case(8)).await;
    lists::late_delete(&fixture.case(9)).await;
    lists::repeated_dormancy(&fixture.case(10)).await;
    lists::wake_up_marks(&fixture.case(11)).await;
    lists::skips_tombstones(&fixture.case(12), fixture.is_full_size).await;
    death::archiving_is_final(&fixture.case(13)).await;
    death::resumes_deletion(&fixture.case(14)).await;
    death::erasure_is_final(&fixture.case(19)).await;
    death::rewritten_part(&fixture.case(30)).await;
    sizes::across_segments(&fixture.case(15)).await;
    sizes::big_events(&fixture.case(16)).await;
    sizes::long_journal(&fixture.case(17), fixture.is_full_size).await;
    sizes::large_journal(&fixture.case(18), if fixture.is_full_size { 1 << 30 } else { 20 << 20 }).await;
}

impl std::fmt::Debug for Fixture {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Fixture").field("run", &self.run_number).finish_non_exhaustive()
    }
}

impl std::fmt::Debug for Case {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Case").field("generation", &self.first_generation).finish_non_exhaustive()
    }
}

impl Fixture {
    /// Reserves a run number in the store.
    ///
    /// # Panics
    /// If the store does not respond.
    pub async fn reserve(rows: Arc<dyn Rows>, is_full_size: bool) -> Self {
        let key = || (Bytes::from_static(b"journal contract"), Bytes::from_static(b"run"));
        let mut known: Option<Bytes> = None;
        loop {
            let last = known
                .as_ref()
                .map_or(0, |bytes| u32::from_be_bytes(bytes[..4].try_into().expect("the slice has 4 bytes")));
            let next = Bytes::copy_from_slice(&(last + 1).to_be_bytes());
            match rows.compare_and_set(Table::Config, key(), known.clone(), next).await {
                Ok(SwapOutcome::Won) => return Self { rows, run_number: last + 1, is_full_size },
                Ok(SwapOutcome::Lost(found)) => known = found,
                Err(error) => panic!("compare-and-set failed on a healthy store: {error}"),
            }
        }
    }

    /// The fixture of the check with this number.
    #[must_use]
    pub fn case(&self, check: u16) -> Case {
        let at = self.run_number * 32 + u32::from(check);
        Case {
            rows: self.rows.clone(),
            shard: u16::try_from(at % 0x1_0000).expect("a value below 65,536 fits in a u16"),
            first_generation: 1 + (at * 8) % 0xf_0000,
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
        Owner::new(self.rows.clone(), self.shard, self.first_generation + generation, number)
    }

    /// Takes over: creates an owner that fences `evicted` and then opens the journal.
    pub async fn take_over(&self, evicted: &Owner, number: u32, id: &JournalId) -> (Owner, Opened) {
        let mut owner = self.owner(number);
        owner.fence(evicted.incarnation()).await.expect_ok();
        let opened = owner.open(id).await.expect_ok();
        (owner, opened)
    }
}

/// Unwraps results that cannot fail on a healthy store.
pub trait ExpectOk<T> {
    /// The success value.
    ///
    /// # Panics
    /// If the operation failed.
    fn expect_ok(self) -> T;
}

impl<T, E: std::fmt::Display> ExpectOk<T> for Result<T, E> {
    fn expect_ok(self) -> T {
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
