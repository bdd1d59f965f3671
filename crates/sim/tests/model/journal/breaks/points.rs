//! Mutations of rule 19: checkpoints.

use super::super::config::{Break, JournalModel};
use super::super::properties::{NO_DUPLICATES, PUBLISHED_ADOPTED, SAME_SEQUENCE};
use super::assert_violates;

#[test]
fn a_stale_owner_uses_a_newer_owners_checkpoint() {
    let model = JournalModel::basic(3, 2).with(|m| (m.with_checkpoints, m.unpublished_max) = (true, Some(1)));
    assert_violates(
        "newer checkpoint used by a stale owner",
        model,
        &[Break::NewerCheckpointUsed],
        &[PUBLISHED_ADOPTED, SAME_SEQUENCE, NO_DUPLICATES],
    );
}

#[test]
fn a_checkpoint_includes_unpublished_events() {
    let model = JournalModel::basic(3, 2).with(|m| (m.with_checkpoints, m.unpublished_max) = (true, Some(1)));
    assert_violates(
        "checkpoint includes unpublished events",
        model,
        &[Break::UnpublishedCheckpoint],
        &[PUBLISHED_ADOPTED, SAME_SEQUENCE, NO_DUPLICATES],
    );
}
