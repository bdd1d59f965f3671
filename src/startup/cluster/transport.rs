//! Carries Raft's frames over the peer port, without inspecting them.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use holdfast_base::limits;
use holdfast_cluster::Cluster;
use holdfast_cluster::link::{self, Addressee, Dialer, PeerId, PipeHandler, PipeLane};
use holdfast_cluster::ownership::NodeName;
use holdfast_cluster::transport::{BrokenPipe, Lane, Peer, Pipe, Transport, Unreachable};
use holdfast_runtime::Runtime;
use parking_lot::RwLock;

use super::threads::RaftThread;

/// Opens outbound pipes.
pub(super) struct RaftTransport {
    dialer: Dialer,
    runtime: Arc<dyn Runtime>,
}

impl RaftTransport {
    pub(super) fn new(dialer: Dialer, runtime: Arc<dyn Runtime>) -> Self {
        Self { dialer, runtime }
    }
}

impl Transport for RaftTransport {
    fn connect<'a>(&'a self, to: &'a Peer, lane: Lane) -> BoxFuture<'a, Result<Box<dyn Pipe>, Unreachable>> {
        Box::pin(async move {
            let addressee = to.name.as_ref().map_or(Addressee::Any, |name| Addressee::Node(name.0.clone()));
            let lane = match lane {
                Lane::Append => PipeLane::Append,
                Lane::Heartbeat => PipeLane::Heartbeat,
                Lane::Snapshot => PipeLane::Snapshot,
                Lane::Ask => PipeLane::Ask,
            };
            match self.dialer.open_pipe(&to.address, addressee, lane).await {
                Ok(pipe) => Ok(Box::new(RaftPipe(pipe)) as Box<dyn Pipe>),
                Err(error) => {
                    // A closed port fails immediately and Raft retries immediately, so pause to avoid a busy
                    // loop.
                    self.runtime.sleep(Duration::from_millis(limits::RAFT_RECONNECT_MS)).await;
                    Err(Unreachable { to: to.address.clone(), why: error.to_string() })
                }
            }
        })
    }
}

/// Adapts a link pipe to Raft's trait.
struct RaftPipe(link::Pipe);

impl Pipe for RaftPipe {
    fn send(&mut self, frame: Bytes) -> BoxFuture<'_, Result<(), BrokenPipe>> {
        Box::pin(async move { self.0.send(frame).await.map_err(|error| BrokenPipe(error.to_string())) })
    }

    fn recv(&mut self) -> BoxFuture<'_, Result<Bytes, BrokenPipe>> {
        Box::pin(async move { self.0.recv().await.map_err(|error| BrokenPipe(error.to_string())) })
    }
}

/// Passes inbound pipes to the Raft member, while one is set.
pub(super) struct InboundPipes {
    raft_thread: Arc<RaftThread>,
    cluster: RwLock<Option<Cluster>>,
}

impl InboundPipes {
    /// Rejects pipes until a member is set. They are then served on the Raft thread.
    pub(super) fn new(raft_thread: Arc<RaftThread>) -> Self {
        Self { raft_thread, cluster: RwLock::default() }
    }

    pub(super) fn raft_thread(&self) -> &Arc<RaftThread> {
        &self.raft_thread
    }

    pub(super) fn start_serving(&self, cluster: Cluster) {
        *self.cluster.write() = Some(cluster);
    }

    pub(super) fn stop_serving(&self) {
        *self.cluster.write() = None;
    }
}

impl PipeHandler for InboundPipes {
    fn serve(&self, from: PeerId, _lane: PipeLane, mut pipe: link::Pipe) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            let cluster = self.cluster.read().clone();
            let Some(cluster) = cluster else { return };
            let serving = async move {
                // If the pipe cannot move to this runtime, drop it. The peer reconnects.
                if pipe.move_to_current_runtime().is_ok() {
                    cluster.serve(Some(NodeName::from(&*from.name)), Box::new(RaftPipe(pipe))).await;
                }
            };
            self.raft_thread.run(serving).await;
        })
    }
}
