//! Guarantee P11: a journal's writes in flight stay bounded, however the store behaves (rule 9).

use crate::store::Store;

/// The limit on unpublished events, plus an allowance because the last accepted input may exceed that limit.
const MAX_IN_FLIGHT: usize = 32 + 16;

pub(super) fn audit(store: &Store) -> Option<String> {
    let most = store.witness(|witness| witness.most());
    (most > MAX_IN_FLIGHT).then(|| format!("P11: {most} rows of one journal were in flight at once"))
}
