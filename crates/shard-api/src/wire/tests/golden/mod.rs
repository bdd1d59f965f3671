//! The golden line of every sample. Lines are added but never changed, so that adjacent releases understand
//! each other.

use super::{Message, answers, calls, down, feeds, notes, streams};

#[track_caller]
fn assert_golden<T: Message>(file: &str, samples: &[(String, T)]) {
    let file = format!("crates/shard-api/src/wire/tests/golden/{file}");
    holdfast_base::codec::golden::assert_golden(
        &file,
        samples,
        |value| value.bytes().into(),
        T::read_all,
        with_zero_known,
    );
}

/// The oldest golden calls have 41 in the unused field `known`, where this release writes 0.
fn with_zero_known(mut message: Vec<u8>) -> Vec<u8> {
    if let Some(at) = message.windows(4).position(|bytes| bytes == [0xff, 5, 0x18, 41]) {
        message.splice(at + 2..at + 4, [0]);
        message[4] -= 1;
    }
    message
}

#[test]
fn calls_match_their_golden_lines() {
    assert_golden("call_v1.hex", &calls::samples());
}

#[test]
fn answers_match_their_golden_lines() {
    assert_golden("answer_v1.hex", &answers::samples());
}

#[test]
fn openings_match_their_golden_lines() {
    assert_golden("open_v1.hex", &streams::open_samples());
}

#[test]
fn messages_up_match_their_golden_lines() {
    assert_golden("up_v1.hex", &streams::to_owner_samples());
}

#[test]
fn messages_down_match_their_golden_lines() {
    assert_golden("down_v1.hex", &down::samples());
}

#[test]
fn notes_match_their_golden_lines() {
    assert_golden("note_v1.hex", &notes::samples());
}

#[test]
fn feeds_match_their_golden_lines() {
    assert_golden("feed_v1.hex", &feeds::samples());
}
