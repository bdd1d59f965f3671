//! Random walks of the composed model, with and without its mutation.

use super::CombinedModel;
use crate::journal::JournalModel;
use crate::list::ListModel;
use crate::search::{assert_fails_on_walks, assert_holds_on_walks};

fn combined_model() -> CombinedModel {
    let journal = JournalModel::basic(3, 3).with(|m| {
        (m.with_handover, m.with_checkpoints, m.with_reload) = (true, true, true);
        (m.id_window, m.unpublished_max) = (Some(2), Some(2));
    });
    CombinedModel { journal, list: ListModel::single_row(3, 6), acks_unlisted: false }
}

#[test]
fn rules_hold_through_dormancy_under_three_owners() {
    assert_holds_on_walks("journal and lists together", combined_model());
}

#[test]
fn an_unlisted_session_is_acknowledged() {
    assert_fails_on_walks(
        "acknowledged while unlisted",
        CombinedModel { acks_unlisted: true, ..combined_model() },
    );
}
