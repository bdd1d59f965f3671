//! Mutations of rules 14 to 16: creation, the active list and archiving.

use super::super::config::{Break, JournalModel};
use super::super::properties::{LISTED_UNTIL_ARCHIVED, PUBLISHED_ADOPTED, RECORD_MATCHES, SAME_SEQUENCE};
use super::{assert_loses_events, assert_violates};
use crate::search::{assert_holds, is_large};

fn with_archiving(messages: usize) -> JournalModel {
    JournalModel::basic(2, messages).with_archiving()
}

#[test]
fn the_first_ack_does_not_wait_for_the_active_row() {
    assert_violates(
        "first ack does not wait for the active row",
        with_archiving(1),
        &[Break::ListNotAwaited],
        &[LISTED_UNTIL_ARCHIVED],
    );
}

#[test]
fn the_record_is_written_before_the_last_event_is_published() {
    assert_violates(
        "record before the close is published",
        with_archiving(1),
        &[Break::EarlyRecord],
        &[RECORD_MATCHES, LISTED_UNTIL_ARCHIVED],
    );
}

#[test]
fn the_journal_is_deleted_before_the_record_is_stored() {
    assert_loses_events("journal deleted before archiving", with_archiving(1), &[Break::EarlyDelete]);
}

#[test]
fn a_found_record_is_not_stored_again() {
    let model = JournalModel::basic(3, 1).with_archiving();
    let broken = [Break::FoundRecordTrusted];
    assert_violates(
        "a found record is not stored again, unlisted",
        model.clone(),
        &broken,
        &[LISTED_UNTIL_ARCHIVED],
    );
    assert_violates(
        "a found record is not stored again, lost",
        model.clone(),
        &broken,
        &[PUBLISHED_ADOPTED, SAME_SEQUENCE],
    );
    // Read repair stores the record again, which hides this mutation.
    if is_large() {
        let model = model.with(|m| m.with_read_repair = true).with_breaks(&broken);
        assert_holds("journal 3x1 and a close, read repair, a found record is trusted", model);
    }
}

#[test]
fn the_record_is_not_read() {
    assert_loses_events("record not read", with_archiving(1), &[Break::NoRecordRead]);
}

#[test]
fn the_record_is_read_first() {
    assert_loses_events("record read before the journal", with_archiving(1), &[Break::RecordReadFirst]);
}

#[test]
fn an_unlisted_session_is_created_unread() {
    assert_loses_events("create without reading", with_archiving(1), &[Break::CreateUnread]);
}
