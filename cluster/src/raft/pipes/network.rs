//! openraft's network interface. Entries, heartbeats, votes and each snapshot use separate pipes. A pipe
//! starts with a greeting that names the intended member, because its address may have been reassigned.

use std::collections::BTreeMap;
use std::future::Future;
use std::sync::Arc;

use bytes::Bytes;
use futures_util::{Stream, StreamExt, stream};
use openraft::OptionalSend;
use openraft::base::{BoxFuture, BoxStream};
use openraft::errors::{NetworkError, RPCError, ReplicationClosed, StreamingError, Unreachable};
use openraft::network::{RPCOption, RaftNetworkFactory, RaftNetworkV2};
use openraft::raft::{
    AppendEntriesRequest, AppendResult, SnapshotResponse, TransferLeaderRequest, TransferLeaderResponse,
    VoteRequest, VoteResponse,
};
use parking_lot::{Mutex, RwLock};
use tokio::runtime::Handle;
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use super::caller::{CallError, Caller};
use super::spares::Spares;
use super::stream::AppendStream;
use super::wire::{Greeting, Purpose, Request, Response, SnapshotHead, decode, encode};
use crate::limits;
use crate::raft::types::{Snapshot, Types, Vote};
use crate::transport::{BrokenPipe, Lane, Peer, Pipe, Transport};

/// The destination and use of a pipe.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Route {
    /// `None` accepts any member at the address.
    pub to: Option<u64>,
    pub peer: Peer,
    pub lane: Lane,
    pub purpose: Purpose,
}

/// The state that all outgoing connections share.
pub struct Net {
    pub transport: Arc<dyn Transport>,
    pub cluster_id: RwLock<Option<u128>>,
    pub tasks: TaskTracker,
    /// The runtime on which those tasks run, even if they are spawned from another one.
    pub runtime: Handle,
    pub stop: CancellationToken,
    pub spares: Spares,
    callers: Mutex<BTreeMap<Route, Caller>>,
}

impl std::fmt::Debug for Net {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Net").field("cluster", &self.cluster_id).finish_non_exhaustive()
    }
}

impl Net {
    /// Creates a network whose tasks run on the current runtime.
    pub fn new(transport: Arc<dyn Transport>, cluster: Option<u128>) -> Arc<Self> {
        let (tasks, stop) = (TaskTracker::new(), CancellationToken::new());
        let (cluster, callers) = (RwLock::new(cluster), Mutex::default());
        Arc::new(Self {
            transport,
            cluster_id: cluster,
            tasks,
            runtime: Handle::current(),
            stop,
            spares: Spares::default(),
            callers,
        })
    }

    /// Opens a pipe and sends its greeting.
    pub(super) async fn connect(&self, route: &Route) -> Result<Box<dyn Pipe>, String> {
        let &Route { to, ref peer, lane, purpose } = route;
        let mut pipe = self.transport.connect(peer, lane).await.map_err(|error| error.to_string())?;
        let cluster = *self.cluster_id.read();
        let greeting = encode(&Greeting { cluster, to, purpose }).map_err(|error| error.to_string())?;
        pipe.send(greeting).await.map_err(|error| error.to_string())?;
        Ok(pipe)
    }

    /// The shared handle that sends calls to a member on this lane.
    pub fn caller(self: &Arc<Self>, to: Option<u64>, peer: &Peer, lane: Lane) -> Caller {
        let mut callers = self.callers.lock();
        callers.retain(|_, caller| caller.is_open());
        let route = Route { to, peer: peer.clone(), lane, purpose: Purpose::Calls };
        callers.entry(route).or_insert_with_key(|route| Caller::start(self, route.clone())).clone()
    }
}

/// Creates clients for openraft.
#[derive(Clone, Debug)]
pub struct Factory(pub Arc<Net>);

impl Factory {
    fn client(&self, target: u64, peer: &Peer, lane: Lane) -> Client {
        Client {
            net: self.0.clone(),
            target,
            peer: peer.clone(),
            lane,
            pipe: Mutex::default(),
            abandoned_replies: 0,
        }
    }
}

impl RaftNetworkFactory<Types> for Factory {
    type Network = Client;

    async fn new_client(&mut self, target: u64, node: &Peer) -> Client {
        self.client(target, node, Lane::Append)
    }

    async fn new_heartbeat_client(&mut self, target: u64, node: &Peer) -> Client {
        self.client(target, node, Lane::Heartbeat)
    }

    async fn new_snapshot_client(&mut self, target: u64, node: &Peer) -> Client {
        self.client(target, node, Lane::Snapshot)
    }
}

/// openraft's client for one member.
pub struct Client {
    net: Arc<Net>,
    target: u64,
    peer: Peer,
    lane: Lane,
    /// Reused across streams: openraft opens one for every burst of entries and every heartbeat. The mutex is
    /// never locked; it only makes the client `Sync`.
    pipe: Mutex<Option<Box<dyn Pipe>>>,
    /// The number of replies still expected for streams that were dropped. They arrive before the next
    /// stream's replies.
    pub(super) abandoned_replies: usize,
}

/// An error that openraft retries with backoff.
pub fn unreachable_error(reason: impl ToString) -> RPCError<Types> {
    RPCError::Unreachable(Unreachable::from_string(reason))
}

/// An error that openraft retries immediately.
pub fn network_error(reason: impl ToString) -> RPCError<Types> {
    RPCError::Network(NetworkError::from_string(reason))
}

impl Client {
    fn route(&self, purpose: Purpose) -> Route {
        Route { to: Some(self.target), peer: self.peer.clone(), lane: self.lane, purpose }
    }

    async fn ensure_pipe(&mut self) -> Result<(), RPCError<Types>> {
        if self.abandoned_replies > limits::ABANDONED_REPLIES_MAX {
            *self.pipe() = None;
        }
        if self.pipe().is_some() {
            return Ok(());
        }
        self.abandoned_replies = 0;
        let pipe = self.net.take_pipe(&self.route(Purpose::Appends)).await.map_err(unreachable_error)?;
        *self.pipe() = Some(pipe);
        Ok(())
    }

    pub(super) fn pipe(&mut self) -> &mut Option<Box<dyn Pipe>> {
        self.pipe.get_mut()
    }

    async fn call(&self, request: Request) -> Result<Response, RPCError<Types>> {
        let caller = self.net.caller(Some(self.target), &self.peer, Lane::Heartbeat);
        caller.call(request).await.map_err(|error| match error {
            CallError::NotSent(reason) => unreachable_error(reason),
            CallError::OutcomeUnknown(reason) => network_error(reason),
        })
    }

    async fn request_vote(&self, request: Request) -> Result<VoteResponse<Types>, RPCError<Types>> {
        match self.call(request).await? {
            Response::Vote(response) => Ok(response),
            other => Err(network_error(format!("{other:?} instead of a vote"))),
        }
    }
}

impl RaftNetworkV2<Types> for Client {
    type SnapshotData = Vec<u8>;

    async fn append_entries(
        &mut self,
        rpc: AppendEntriesRequest<Types>,
        option: RPCOption,
    ) -> Result<AppendResult<Types>, RPCError<Types>> {
        let input = stream::iter([rpc]);
        let mut replies = RaftNetworkV2::stream_append(self, input, option).await?;
        replies.next().await.unwrap_or_else(|| Err(network_error("no reply")))
    }

    fn stream_append<'s, S>(
        &'s mut self,
        input: S,
        option: RPCOption,
    ) -> BoxFuture<'s, Result<BoxStream<'s, Result<AppendResult<Types>, RPCError<Types>>>, RPCError<Types>>>
    where
        S: Stream<Item = AppendEntriesRequest<Types>> + OptionalSend + Unpin + 'static,
    {
        Box::pin(async move {
            self.ensure_pipe().await?;
            let appending = if self.lane == Lane::Heartbeat {
                AppendStream::for_heartbeat(self, input, &option)
            } else {
                AppendStream::new(self, input)
            };
            let replies: BoxStream<'s, _> = Box::pin(stream::unfold(appending, AppendStream::next));
            Ok(replies)
        })
    }

    async fn vote(
        &mut self,
        rpc: VoteRequest<Types>,
        _option: RPCOption,
    ) -> Result<VoteResponse<Types>, RPCError<Types>> {
        self.request_vote(Request::Vote(rpc.into())).await
    }

    async fn pre_vote(
        &mut self,
        rpc: VoteRequest<Types>,
        _option: RPCOption,
    ) -> Result<VoteResponse<Types>, RPCError<Types>> {
        self.request_vote(Request::PreVote(rpc.into())).await
    }

    async fn full_snapshot(
        &mut self,
        vote: Vote,
        snapshot: Snapshot,
        cancel: impl Future<Output = ReplicationClosed> + OptionalSend + 'static,
        _option: RPCOption,
    ) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        let sending = timeout(limits::SNAPSHOT_TIMEOUT, self.send_snapshot(vote, snapshot));
        tokio::select! {
            closed = cancel => Err(StreamingError::Closed(closed)),
            sent = sending => match sent {
                Ok(Ok(response)) => Ok(response),
                Ok(Err(reason)) => Err(StreamingError::Unreachable(Unreachable::from_string(reason))),
                Err(_) => Err(StreamingError::Unreachable(Unreachable::from_string("a snapshot transfer timed out"))),
            },
        }
    }

    async fn transfer_leader(
        &mut self,
        req: TransferLeaderRequest<Types>,
        _option: RPCOption,
    ) -> Result<TransferLeaderResponse<Types>, RPCError<Types>> {
        match self.call(Request::Transfer(req)).await? {
            Response::Transfer => Ok(Ok(())),
            other => Err(network_error(format!("{other:?} instead of a transfer"))),
        }
    }
}

impl Client {
    async fn send_snapshot(&self, vote: Vote, snapshot: Snapshot) -> Result<SnapshotResponse<Types>, String> {
        let mut pipe = self.net.connect(&self.route(Purpose::Snapshot)).await?;
        let describe = |broken: BrokenPipe| broken.to_string();
        let bytes = snapshot.snapshot.len() as u64;
        let head = encode(&SnapshotHead { vote, meta: snapshot.meta, bytes }).map_err(describe)?;
        pipe.send(head).await.map_err(describe)?;
        for chunk in snapshot.snapshot.chunks(limits::SNAPSHOT_CHUNK_BYTES) {
            pipe.send(Bytes::copy_from_slice(chunk)).await.map_err(describe)?;
        }
        let reply = pipe.recv().await.map_err(describe)?;
        decode(&reply).map_err(describe)
    }
}
