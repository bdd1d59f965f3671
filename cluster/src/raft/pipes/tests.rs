//! Connections and append streams against a scripted peer.

#![expect(clippy::disallowed_methods, reason = "the tests sleep on a paused clock")]

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::{StreamExt, stream};
use openraft::network::{RPCOption, RaftNetworkFactory, RaftNetworkV2};
use openraft::raft::{AppendEntriesRequest, AppendError, StreamAppendError, StreamAppendResult};
use openraft::vote::RaftLeaderId;
use parking_lot::Mutex;
use tokio::time::{sleep, timeout};

use super::network::{Client, Factory, Net};
use super::spares::SPARE_IDLE_TIMEOUT;
use super::wire::{decode, encode};
use crate::raft::types::{LogId, Types, Vote};
use crate::transport::{BoxFuture, BrokenPipe, Lane, Peer, Pipe, Transport, Unreachable};

#[derive(Clone, Default)]
struct ScriptedPeer(Arc<Mutex<State>>);

#[derive(Default)]
struct State {
    connect_count: usize,
    handshake_delay: Duration,
    /// The commit index of each received request.
    received_commits: Vec<u64>,
    replies: VecDeque<StreamAppendResult<Types>>,
    /// Whether each request is acknowledged immediately, with its commit index.
    auto_ack: bool,
}

struct ScriptedPipe {
    script: ScriptedPeer,
    is_greeted: bool,
}

impl Transport for ScriptedPeer {
    fn connect<'a>(&'a self, _: &'a Peer, _: Lane) -> BoxFuture<'a, Result<Box<dyn Pipe>, Unreachable>> {
        self.0.lock().connect_count += 1;
        let pipe: Box<dyn Pipe> = Box::new(ScriptedPipe { script: self.clone(), is_greeted: false });
        let handshake = self.0.lock().handshake_delay;
        Box::pin(async move {
            sleep(handshake).await;
            Ok(pipe)
        })
    }
}

impl Pipe for ScriptedPipe {
    fn send(&mut self, frame: Bytes) -> BoxFuture<'_, Result<(), BrokenPipe>> {
        Box::pin(async move {
            if !std::mem::replace(&mut self.is_greeted, true) {
                return Ok(());
            }
            let request: AppendEntriesRequest<Types> = decode(&frame)?;
            let index = request.leader_commit.map_or(0, |at| at.index);
            let mut state = self.script.0.lock();
            state.received_commits.push(index);
            if state.auto_ack {
                state.replies.push_back(Ok(Some(id(index))));
            }
            Ok(())
        })
    }

    fn recv(&mut self) -> BoxFuture<'_, Result<Bytes, BrokenPipe>> {
        Box::pin(async move {
            let next = self.script.0.lock().replies.pop_front();
            match next {
                Some(reply) => encode(&reply),
                None => std::future::pending().await,
            }
        })
    }
}

fn id(index: u64) -> LogId {
    let leader = openraft::alias::LeaderIdOf::<Types>::new(1, 1);
    LogId::new(leader.to_committed(), index)
}

fn request(index: u64) -> AppendEntriesRequest<Types> {
    AppendEntriesRequest {
        vote: Vote::new_committed(1, 1),
        prev_log_id: None,
        entries: Vec::new(),
        leader_commit: Some(id(index)),
    }
}

async fn client(script: &ScriptedPeer) -> Client {
    let net = Net::new(Arc::new(script.clone()), Some(1));
    Factory(net).new_heartbeat_client(2, &Peer::default()).await
}

fn option() -> RPCOption {
    RPCOption::new(Duration::from_secs(1))
}

#[tokio::test]
async fn replies_arrive_in_order_and_streams_reuse_the_pipe() {
    let script = ScriptedPeer::default();
    script.0.lock().auto_ack = true;
    let mut client = client(&script).await;
    for round in 0..3 {
        let input = stream::iter((0..40).map(move |at| request(round * 40 + at)));
        let replies = RaftNetworkV2::stream_append(&mut client, input, option()).await.unwrap();
        let replies: Vec<u64> = replies.map(|reply| reply.unwrap().unwrap().unwrap().index).collect().await;
        assert_eq!(replies, (round * 40..round * 40 + 40).collect::<Vec<_>>());
    }
    assert_eq!(script.0.lock().connect_count, 1);
}

#[tokio::test]
async fn requests_in_flight_are_bounded() {
    let script = ScriptedPeer::default();
    let mut client = client(&script).await;
    let input = stream::iter((0..100).map(request));
    let mut replies = RaftNetworkV2::stream_append(&mut client, input, option()).await.unwrap();
    assert!(futures_util::FutureExt::now_or_never(replies.next()).is_none());
    assert_eq!(script.0.lock().received_commits.len(), crate::limits::APPENDS_IN_FLIGHT_MAX);
}

#[tokio::test]
async fn a_reply_to_a_dropped_stream_is_discarded() {
    let script = ScriptedPeer::default();
    let mut client = client(&script).await;
    let mut dropped =
        RaftNetworkV2::stream_append(&mut client, stream::iter([request(1)]), option()).await.unwrap();
    assert!(futures_util::FutureExt::now_or_never(dropped.next()).is_none());
    drop(dropped);
    script.0.lock().replies.extend([Ok(Some(id(1))), Ok(Some(id(2)))]);
    let replies =
        RaftNetworkV2::stream_append(&mut client, stream::iter([request(2)]), option()).await.unwrap();
    let replies: Vec<u64> = replies.map(|reply| reply.unwrap().unwrap().unwrap().index).collect().await;
    assert_eq!((replies, script.0.lock().connect_count), (vec![2], 1));
}

#[tokio::test]
async fn a_pipe_with_too_many_outstanding_replies_is_replaced() {
    let script = ScriptedPeer::default();
    let mut client = client(&script).await;
    for at in 0..=crate::limits::ABANDONED_REPLIES_MAX as u64 {
        let input = stream::iter([request(at)]);
        let mut dropped = RaftNetworkV2::stream_append(&mut client, input, option()).await.unwrap();
        assert!(futures_util::FutureExt::now_or_never(dropped.next()).is_none());
    }
    assert_eq!(script.0.lock().connect_count, 1);
    drop(RaftNetworkV2::stream_append(&mut client, stream::iter([request(99)]), option()).await.unwrap());
    assert_eq!(script.0.lock().connect_count, 2);
}

#[tokio::test]
async fn a_conflict_ends_the_stream_and_its_pipe() {
    let script = ScriptedPeer::default();
    script.0.lock().replies.push_back(Err(StreamAppendError::Conflict(id(7))));
    let mut client = client(&script).await;
    let input = stream::iter([request(1)]).chain(stream::pending());
    let replies = RaftNetworkV2::stream_append(&mut client, Box::pin(input), option()).await.unwrap();
    let replies: Vec<_> = replies.map(Result::unwrap).collect().await;
    assert_eq!(replies, [Err(AppendError::Conflict { log_id: id(7), hint: None })]);
    drop(RaftNetworkV2::stream_append(&mut client, stream::iter([request(2)]), option()).await.unwrap());
    assert_eq!(script.0.lock().connect_count, 2);
}

#[tokio::test(start_paused = true)]
async fn a_handshake_outlives_canceled_heartbeats() {
    let state = State { handshake_delay: Duration::from_millis(120), auto_ack: true, ..State::default() };
    let script = ScriptedPeer(Arc::new(Mutex::new(state)));
    let mut client = client(&script).await;
    for index in 1..=3 {
        let heartbeat = RaftNetworkV2::append_entries(&mut client, request(index), option());
        assert_eq!(timeout(Duration::from_millis(50), heartbeat).await.is_ok(), index == 3);
    }
    assert_eq!(script.0.lock().connect_count, 1);
}

/// openraft sends no heartbeat while the previous one is waiting.
#[tokio::test(start_paused = true)]
async fn an_unanswered_heartbeat_ends_when_the_next_is_due() {
    let script = ScriptedPeer::default();
    let mut client = client(&script).await;
    for index in 1..=3 {
        let option = RPCOption::new(Duration::from_millis(50));
        let heartbeat = RaftNetworkV2::append_entries(&mut client, request(index), option);
        assert!(timeout(Duration::from_millis(55), heartbeat).await.unwrap().is_err());
    }
    let state = script.0.lock();
    assert_eq!(state.received_commits, [1, 2, 3]);
    assert_eq!(state.connect_count, 1);
}

#[tokio::test(start_paused = true)]
async fn spares_stay_open_only_while_they_are_requested() {
    let script = ScriptedPeer::default();
    let net = Net::new(Arc::new(script.clone()), Some(1));
    // Every open pipe holds a clone of the script.
    let without_pipes = Arc::strong_count(&script.0);
    for _ in 0..4 {
        net.prepare_failover(2, &Peer::default());
        sleep(SPARE_IDLE_TIMEOUT / 2).await;
        net.spares.close_idle();
    }
    assert_eq!((script.0.lock().connect_count, Arc::strong_count(&script.0)), (4, without_pipes + 4));
    sleep(SPARE_IDLE_TIMEOUT).await;
    net.spares.close_idle();
    assert_eq!(Arc::strong_count(&script.0), without_pipes);
}
