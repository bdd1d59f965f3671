//! Guarantee P11: a journal's writes in flight stay bounded, however the store behaves (rule 9).

use crate::store::Store;

/// The limit on unpublished events, plus an allowance because the last accepted input may exceed that limit.
const IN_FLIGHT_MAX: usize = 32 + 16;

pub(super) fn audit(store: &Store) -> Option<String> {
    let peak = store.with_witness(|witness| witness.peak_in_flight());
    (peak > IN_FLIGHT_MAX).then(|| format!("P11: {peak} rows of one journal were in flight at once"))
}
