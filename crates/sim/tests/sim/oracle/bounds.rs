//! Guarantee P11: a journal's writes in flight stay bounded, however the store behaves (rule 9).

use crate::store::Store;

/// The limit on unpublished events, plus an allowance because the last accepted input may exceed that limit.
const IN_FLIGHT_MAX: usize = 32 + 16;

pub(super) fn audit(store: &Store) -> Option<String> {
    let most = store.with_witness(|witness| witness.peak_in_flight());
    (most > IN_FLIGHT_MAX).then(|| format!("P11: {most} rows of one journal were in flight at once"))
}
