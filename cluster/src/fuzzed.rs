//! Fuzz targets for every decoder in this crate. No input may cause a panic, and decoded values must
//! round-trip.

use bytes::BytesMut;
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::link::calls::frames;
use crate::link::hello;
use crate::log::{Op, frame};
use crate::ownership::{Command, Map, apply};
use crate::raft::machine;
use crate::raft::pipes::wire;
use crate::raft::types::SnapshotMeta;

/// A fuzz target.
pub type FuzzTarget = fn(&[u8]);

/// The fuzz targets by name.
pub const FUZZ_TARGETS: [(&str, FuzzTarget); 5] = [
    ("raft-log", raft_log),
    ("raft-frames", |bytes| {
        // Requests and responses, then the frames that start a connection and a snapshot transfer.
        check_frame::<wire::Request>(bytes);
        check_frame::<wire::Response>(bytes);
        check_frame::<wire::Greeting>(bytes);
        check_frame::<wire::SnapshotHead>(bytes);
    }),
    ("raft-snapshots", |bytes| {
        let _ = machine::decode(bytes).is_some();
        check_round_trip::<(SnapshotMeta, Map)>(bytes);
    }),
    ("ownership", ownership),
    ("links", |bytes| {
        let _ = frames::decode(BytesMut::from(bytes)).is_some();
        check_round_trip::<hello::Challenge>(bytes);
        check_round_trip::<hello::Introduction>(bytes);
        check_round_trip::<hello::HelloResponse>(bytes);
    }),
];

/// A fuzzer cannot guess checksums, so besides decoding the input as a frame, this also parses it as a list
/// of operations and builds a valid frame from them.
fn raft_log(bytes: &[u8]) {
    let _ = (frame::decode(bytes, None), frame::has_later_frame(bytes, 0));
    if let Ok(ops) = postcard::from_bytes::<Vec<Op>>(bytes) {
        let frame = frame::encode(1, &ops).unwrap_or_default();
        let is_read =
            matches!(frame::decode(&frame, Some(0)), frame::Decoded::Frame { ops: read, .. } if read == ops);
        assert!(is_read, "the frame does not round-trip");
    }
}

/// Applies arbitrary commands to a map.
fn ownership(bytes: &[u8]) {
    let mut map = Map::default();
    // With few shards, commands often affect each other.
    let founded = apply(&mut map, &Command::Found { generation: 1, shards: 4 }, 1);
    assert!(founded.is_ok(), "bootstrapping a new map should succeed");
    for (command, index) in postcard::from_bytes::<Vec<Command>>(bytes).into_iter().flatten().zip(2..) {
        let _ = apply(&mut map, &command, index);
    }
    let stored = postcard::to_vec(&map).unwrap_or_default();
    assert!(
        postcard::from_bytes(&stored).is_ok_and(|read: Map| read == map),
        "the decoded map differs from the original"
    );
}

fn check_frame<T: Serialize + DeserializeOwned>(bytes: &[u8]) {
    if let Some((_, body)) = bytes.split_first() {
        check_round_trip::<T>(body);
    }
    let _ = wire::decode::<T>(bytes).is_ok();
}

/// Compares encodings, because not all of these types implement `PartialEq`.
fn check_round_trip<T: Serialize + DeserializeOwned>(bytes: &[u8]) {
    if let Ok(value) = postcard::from_bytes::<T>(bytes) {
        let once = postcard::to_vec(&value).unwrap_or_default();
        let again = postcard::from_bytes::<T>(&once).ok().and_then(|value| postcard::to_vec(&value).ok());
        assert!(again == Some(once), "the value does not round-trip");
    }
}
