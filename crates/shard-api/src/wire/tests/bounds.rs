//! Damaged messages, messages of newer releases and false lengths give an error or another message. They
//! never cause a panic, or an allocation larger than the input.

use holdfast_base::codec::DecodeError;
use proptest::collection::vec;
use proptest::prelude::*;

use super::{Message, answers, calls, down, feeds, notes, streams};
use crate::request::Request;
use crate::wire::frame::{append_chunk, start_message};
use crate::wire::{FeedMessage, FromOwner, PeerNote, PeerResponse, StreamRequest, ToOwner, Writer};

/// A decoded message is hardly larger than its input; only the encodings of numbers and maps may grow.
#[track_caller]
fn assert_bounded<T: Message>(bytes: &[u8]) {
    if let Ok(value) = T::read_all(bytes) {
        let again = value.bytes().len();
        assert!(again <= 2 * bytes.len() + 32, "{again} bytes from {}: {value:?}", bytes.len());
    }
}

/// Decodes every prefix of each sample, and the sample with each byte changed. Tries all byte values if
/// `FULL_SWEEPS` is set, and otherwise every fifth.
#[track_caller]
fn assert_survives_damage<T: Message>(samples: Vec<(String, T)>) {
    // Damaged texts fill the process's bounded interner, so add the texts that other tests expect first.
    unknown_fields_and_bodies_are_ignored();
    let step = if std::env::var_os("FULL_SWEEPS").is_some() { 1 } else { 5 };
    // The test time grows with the square of a sample's length, so only one of the channel events is tried.
    let is_tried = |name: &str| !name.contains("-channel") || name.ends_with("channel-receipt");
    for (name, value) in samples.into_iter().filter(|(name, _)| is_tried(name)) {
        let bytes = value.bytes();
        for end in 0..bytes.len() {
            assert!(
                T::read_all(&bytes[..end]).is_err(),
                "{name}: {end} of {} bytes are no message",
                bytes.len()
            );
        }
        let mut damaged = bytes.to_vec();
        for at in 0..damaged.len() {
            for byte in (0..=u8::MAX).step_by(step).filter(|byte| *byte != bytes[at]) {
                damaged[at] = byte;
                assert_bounded::<T>(&damaged);
            }
            damaged[at] = bytes[at];
        }
    }
}

#[test]
fn decoding_a_damaged_call_never_panics() {
    assert_survives_damage(calls::samples());
}

#[test]
fn decoding_a_damaged_response_never_panics() {
    assert_survives_damage(answers::samples());
}

#[test]
fn decoding_a_damaged_opening_never_panics() {
    assert_survives_damage(streams::open_samples());
}

#[test]
fn decoding_a_damaged_upstream_message_never_panics() {
    assert_survives_damage(streams::to_owner_samples());
}

#[test]
fn decoding_a_damaged_downstream_message_never_panics() {
    assert_survives_damage(down::samples());
}

#[test]
fn decoding_a_damaged_feed_never_panics() {
    assert_survives_damage(feeds::samples());
}

#[test]
fn decoding_a_damaged_note_never_panics() {
    assert_survives_damage(notes::samples());
}

/// Adds a field to the head and a body after the others, as a newer release might.
fn with_unknown_parts(bytes: &[u8]) -> Vec<u8> {
    let start = 5;
    let length = u32::from_be_bytes(bytes[1..5].try_into().unwrap()) as usize;
    let (head, bodies) = bytes[start..].split_at(length);
    assert_eq!(head.last(), Some(&0xff), "the head is a map that ends with a break");
    let mut out = vec![bytes[0]];
    append_chunk(&mut out, |out| {
        out.extend_from_slice(&head[..length - 1]);
        out.extend([0x18, 99, 0xa1, 0x01, 0x82, 0x02, 0x9f, 0xff, 0xff]);
    });
    out.extend_from_slice(bodies);
    append_chunk(&mut out, |out| out.extend_from_slice(b"news"));
    out.extend_from_slice(b"and more");
    out
}

#[track_caller]
fn assert_ignores_additions<T: Message>(samples: Vec<(String, T)>) {
    for (name, value) in samples {
        assert_eq!(T::read_all(&with_unknown_parts(&value.bytes())), Ok(value), "{name}");
    }
}

#[test]
fn unknown_fields_and_bodies_are_ignored() {
    assert_ignores_additions(calls::samples());
    assert_ignores_additions(answers::samples());
    assert_ignores_additions(streams::open_samples());
    assert_ignores_additions(streams::to_owner_samples());
    assert_ignores_additions(down::samples());
    assert_ignores_additions(notes::samples());
    assert_ignores_additions(feeds::samples());
}

#[track_caller]
fn assert_decode_errors<T: Message>() {
    assert_eq!(T::read(&[]), Err(DecodeError::Empty));
    assert_eq!(T::read(&[9, 0, 0, 0, 0]), Err(DecodeError::NewerVersion(9)));
    assert_eq!(T::read(&[1, 0, 0]), Err(DecodeError::NotARow));
    assert_eq!(T::read(&[1, 0xff, 0xff, 0xff, 0xff, 0]), Err(DecodeError::NotARow));
    assert_eq!(T::read(&[1, 0, 0, 0, 2, 1, 0x80]), Err(DecodeError::NotARow));
    assert_eq!(T::read(&start_message(|_| {})), Err(DecodeError::MissingField(1)));
    assert_eq!(
        T::read(&start_message(|head| head.u64(1, 77))),
        Err(DecodeError::Unknown { field: 1, value: 77 })
    );
}

#[test]
fn errors_name_their_cause() {
    assert_decode_errors::<Request>();
    assert_decode_errors::<PeerResponse>();
    assert_decode_errors::<StreamRequest>();
    assert_decode_errors::<ToOwner>();
    assert_decode_errors::<FromOwner>();
    assert_decode_errors::<PeerNote>();
    assert_decode_errors::<FeedMessage>();
}

/// A missing actor or audience is an error, because a default could grant rights.
#[test]
fn actor_and_audience_have_no_default() {
    let nameless = start_message(|head| {
        head.u64(1, 3);
        head.put(2, &7_u128);
        head.nested(3, |_| {});
        head.u64(5, 0);
    });
    assert_eq!(Request::decode(&nameless), Err(DecodeError::MissingField(1)));
    let ask = |row: &mut Writer<'_>| {
        row.u64(1, 1);
        row.str(5, "m-1");
        row.u64(7, 3);
        row.str(10, "hi");
    };
    let to_whom = start_message(|head| {
        head.u64(1, 1);
        head.u64(7, 1);
        head.nested(8, ask);
    });
    assert_eq!(ToOwner::decode(&to_whom), Err(DecodeError::MissingField(11)));
}

/// Heads that declare the largest possible lengths, without the content.
#[test]
fn a_declared_length_allocates_nothing() {
    // A response and a note whose lists of queues claim 2^62 entries, and a text that claims as many bytes.
    let endless = |before: &[u8], kind: u8| {
        let mut out = vec![1];
        append_chunk(&mut out, |out| {
            out.push(1);
            out.push(0xbf);
            out.extend_from_slice(before);
            out.extend([kind, 0x40, 0, 0, 0, 0, 0, 0, 0]);
            out.push(0xff);
        });
        out
    };
    assert_eq!(PeerResponse::decode(&endless(&[1, 6, 12], 0x9b)), Err(DecodeError::NotARow));
    assert_eq!(PeerNote::decode(&endless(&[1, 7, 3, 0x61, 0x61, 11], 0x9b)), Err(DecodeError::NotARow));
    assert_eq!(StreamRequest::decode(&endless(&[1, 2, 5, 0x61, 0x61, 6], 0x7b)), Err(DecodeError::NotARow));
    assert_eq!(ToOwner::decode(&endless(&[1, 2, 9], 0xbb)), Err(DecodeError::NotARow));
    // A page that claims the largest possible number of events.
    let page = start_message(|head| {
        head.u64(1, 2);
        head.u64(3, 9);
        head.u64(5, 1);
        head.u64(6, u64::MAX);
    });
    assert_eq!(PeerResponse::decode(&page), Err(DecodeError::NotARow));
}

#[track_caller]
fn assert_all_bounded(bytes: &[u8]) {
    assert_bounded::<Request>(bytes);
    assert_bounded::<PeerResponse>(bytes);
    assert_bounded::<StreamRequest>(bytes);
    assert_bounded::<ToOwner>(bytes);
    assert_bounded::<FromOwner>(bytes);
    assert_bounded::<PeerNote>(bytes);
    assert_bounded::<FeedMessage>(bytes);
}

proptest! {
    /// Random bytes, alone and after a valid start of a message.
    #[test]
    fn random_bytes_never_panic(noise in vec(any::<u8>(), 0..200), kind in 1..10_u8) {
        assert_all_bounded(&noise);
        let mut out = vec![1];
        append_chunk(&mut out, |out| {
            out.extend([1, 0xbf, 1, kind]);
            out.extend_from_slice(&noise);
        });
        assert_all_bounded(&out);
    }
}
