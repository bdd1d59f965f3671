//! Golden tests that stored data and the frames between members keep their format when openraft is upgraded.

use std::collections::{BTreeMap, BTreeSet};

use openraft::raft::{
    AppendEntriesRequest, SnapshotResponse, StreamAppendError, StreamAppendResult, TransferLeaderRequest,
    VoteRequest, VoteResponse,
};
use openraft::vote::RaftLeaderId;
use openraft::{EntryPayload, Membership};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::super::pipes::wire::{Greeting, Purpose, Request, Response, SnapshotHead, decode, encode};
use super::super::types::{Entry, LogId, SnapshotMeta, StoredMembership, Types, Vote};
use crate::golden::{check, check_bytes};
use crate::log::{Op, frame_for_tests};
use crate::ownership::{Command, NodeName};
use crate::transport::Peer;

const FILE: &str = include_str!("../../../tests/golden/raft-1.txt");
const PEERS: &str = include_str!("../../../tests/golden/peers-1.txt");

fn id(index: u64) -> LogId {
    let leader = openraft::alias::LeaderIdOf::<Types>::new(5, 300);
    LogId::new(leader.to_committed(), index)
}

fn membership() -> Membership<u64, Peer> {
    let peer = |name: &str| Peer { name: Some(NodeName::from(name)), address: format!("{name}:7000") };
    let nodes = BTreeMap::from([(1, peer("a")), (300, peer("b")), (u64::MAX, peer("c"))]);
    Membership::new(vec![BTreeSet::from([1, 300])], nodes).unwrap()
}

fn entry(payload: EntryPayload<Command, Membership<u64, Peer>>) -> Entry {
    Entry { log_id: id(12), payload }
}

fn snapshot_meta() -> SnapshotMeta {
    let last_membership = StoredMembership::new(Some(id(3)), membership());
    SnapshotMeta { last_log_id: Some(id(12)), last_membership }
}

/// Compares encodings, because not all messages implement `PartialEq`.
fn check_frame<T: Serialize + DeserializeOwned>(name: &str, message: &T) {
    let frame = check_bytes(PEERS, name, &encode(message).unwrap());
    assert_eq!(encode(&decode::<T>(&frame).unwrap()).unwrap(), frame, "{name}");
}

#[test]
fn entries_keep_their_stored_format() {
    check(FILE, "blank", &entry(EntryPayload::Blank));
    check(FILE, "normal", &entry(EntryPayload::Normal(Command::SetLevel { level: 3 })));
    check(FILE, "membership", &entry(EntryPayload::Membership(membership())));
}

#[test]
fn votes_and_snapshots_keep_their_stored_format() {
    check(FILE, "vote", &Vote::new(5, 300));
    check(FILE, "committed vote", &Vote::new_committed(5, 300));
    check(FILE, "id", &id(12));
    check(FILE, "snapshot", &snapshot_meta());
}

#[test]
fn log_frames_keep_their_stored_format() {
    let ops = [
        Op::Put { index: 12, body: vec![1, 2] },
        Op::Vote(vec![3]),
        Op::Committed(vec![4]),
        Op::Truncate { from: 13 },
        Op::Purge { upto: 11, body: vec![5] },
    ];
    check_bytes(FILE, "frame", &frame_for_tests(9, &ops));
}

#[test]
fn replication_keeps_its_wire_format() {
    let vote = Vote::new_committed(5, 300);
    check_frame("greeting", &Greeting { cluster: Some(7), to: Some(300), purpose: Purpose::Calls });
    let entries = vec![entry(EntryPayload::Normal(Command::SetLevel { level: 3 }))];
    let append = AppendEntriesRequest::<Types> {
        vote,
        prev_log_id: Some(id(11)),
        entries,
        leader_commit: Some(id(10)),
    };
    check_frame("append", &append);
    check_frame::<StreamAppendResult<Types>>("accepted", &Ok(Some(id(12))));
    check_frame::<StreamAppendResult<Types>>("conflict", &Err(StreamAppendError::Conflict(id(12))));
    check_frame::<StreamAppendResult<Types>>("higher vote", &Err(StreamAppendError::HigherVote(vote)));
    check_frame("snapshot header", &SnapshotHead { vote, meta: snapshot_meta(), bytes: 4 });
    check_frame("snapshot response", &SnapshotResponse::<Types>::new(vote));
}

#[test]
fn elections_keep_their_wire_format() {
    let (call, leader, candidate) = (9_u64, Vote::new_committed(5, 300), Vote::new(6, 1));
    let ordinary = VoteRequest::<Types>::new(candidate, Some(id(12)));
    let of_transfer = VoteRequest { leadership_transfer_from: Some(leader), ..ordinary.clone() };
    check_frame("vote request", &(call, Request::Vote(ordinary.clone().into())));
    check_frame("vote request of a transfer", &(call, Request::Vote(of_transfer.into())));
    check_frame("pre-vote request", &(call, Request::PreVote(ordinary.into())));
    check_frame("vote response", &(call, Response::Vote(VoteResponse::new(candidate, Some(id(12)), true))));
    check_frame("transfer", &(call, Request::Transfer(TransferLeaderRequest::new(leader, 1, Some(id(12))))));
}
