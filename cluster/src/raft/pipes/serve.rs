//! Serves incoming pipes, after checking that their greeting is addressed to this cluster and member.

use std::collections::VecDeque;
use std::sync::Arc;

use futures_util::StreamExt;
use futures_util::stream::{self, FuturesUnordered};
use openraft::errors::RaftError;
use openraft::raft::{StreamAppendError, VoteRequest, VoteResponse};
use tokio::sync::mpsc;
use tokio::time::timeout;

use super::wire::{
    Greeting, LeaderReply, LeaderRequest, Purpose, Request, Response, SnapshotHead, WireVoteRequest, decode,
    encode,
};
use crate::limits;
use crate::ownership::{Command, Incarnation, NodeName};
use crate::raft::core::Core;
use crate::raft::types::{Raft, Snapshot, Types};
use crate::transport::{BrokenPipe, Pipe};

/// Serves a pipe until it breaks, or the member stops.
pub async fn serve(core: Arc<Core>, from: Option<NodeName>, mut pipe: Box<dyn Pipe>) {
    let stop = core.net().stop.clone();
    let ended = stop.run_until_cancelled(check_and_dispatch(&core, from.as_ref(), &mut *pipe)).await;
    if let Some(Err(broken)) = ended {
        tracing::debug!(why = broken.0, "a member's pipe closed");
    }
}

async fn check_and_dispatch(
    core: &Arc<Core>,
    from: Option<&NodeName>,
    pipe: &mut dyn Pipe,
) -> Result<(), BrokenPipe> {
    let silent = |_| BrokenPipe("no greeting was received".to_owned());
    let greeting: Greeting = decode(&timeout(limits::GREETING_TIMEOUT, pipe.recv()).await.map_err(silent)??)?;
    if !core.is_addressed_by(&greeting) {
        return Err(BrokenPipe("the greeting was for a different member or cluster".to_owned()));
    }
    match greeting.purpose {
        Purpose::Appends => serve_appends(core.raft(), pipe).await,
        Purpose::Snapshot => {
            let late = |_| BrokenPipe("a snapshot transfer timed out".to_owned());
            timeout(limits::SNAPSHOT_TIMEOUT, serve_snapshot(core.raft(), pipe)).await.map_err(late)?
        }
        Purpose::Calls => serve_calls(core, from, pipe, greeting.to.is_some()).await,
    }
}

/// Handles a bounded number of calls concurrently. Votes and leadership transfers are accepted only if the
/// greeting named this member's id.
async fn serve_calls(
    core: &Arc<Core>,
    from: Option<&NodeName>,
    pipe: &mut dyn Pipe,
    is_addressed: bool,
) -> Result<(), BrokenPipe> {
    let mut in_flight = FuturesUnordered::new();
    loop {
        tokio::select! {
            frame = pipe.recv(), if in_flight.len() < limits::CONCURRENT_CALLS_MAX => {
                let (number, request): (u64, Request) = decode(&frame?)?;
                if !is_addressed && !matches!(request, Request::Ask(_)) {
                    return Err(BrokenPipe("a Raft request on a connection that names no member".to_owned()));
                }
                in_flight.push(async move { (number, respond(core, from, request).await) });
            }
            Some(answer) = in_flight.next() => pipe.send(encode(&answer)?).await?,
        }
    }
}

async fn respond(core: &Core, from: Option<&NodeName>, request: Request) -> Response {
    let voted = |voted: Result<_, _>| voted.map_or(Response::Stopped, Response::Vote);
    match request {
        Request::Vote(candidacy) => voted(vote_on(core.raft(), candidacy).await),
        Request::PreVote(WireVoteRequest { vote, last_log_id, .. }) => {
            voted(core.raft().pre_vote(VoteRequest::new(vote, last_log_id)).await)
        }
        Request::Transfer(request) => {
            let taken = core.raft().handle_transfer_leader(request).await;
            taken.map_or(Response::Stopped, |_| Response::Transfer)
        }
        Request::Ask(LeaderRequest::Propose(Command::Evict { incarnation, .. }))
            if from.is_some_and(|from| is_evicted_and_targets_other(core, from, incarnation)) =>
        {
            Response::Leader(LeaderReply::Impossible("an evicted node cannot evict other nodes".to_owned()))
        }
        Request::Ask(ask) => Response::Leader(core.handle_locally(ask).await),
    }
}

/// A transfer counts as coming from the leader that this member follows, so it always overrides the lease. That
/// is safe because no read relies on the lease.
async fn vote_on(raft: &Raft, candidacy: WireVoteRequest) -> Result<VoteResponse<Types>, RaftError<Types>> {
    let mut request = VoteRequest::new(candidacy.vote, candidacy.last_log_id);
    if candidacy.is_transfer {
        request.leadership_transfer_from = Some(raft.with_raft_state(|state| *state.vote_ref()).await?);
    }
    raft.vote(request).await
}

/// Whether an evicted node is trying to evict another node. A node is always allowed to evict itself, because
/// it does so before rejoining and might not know that it has already been evicted.
fn is_evicted_and_targets_other(core: &Core, name: &NodeName, target: Incarnation) -> bool {
    let map = core.published_map().view().map.clone();
    let newest = map.nodes().get(name).and_then(|node| map.state(node.incarnation));
    let is_own = map.incarnations().get(&target).is_none_or(|info| info.node == *name);
    newest.is_some_and(|state| !state.can_own_shards()) && !is_own
}

fn stopped() -> BrokenPipe {
    BrokenPipe("this member has stopped".to_owned())
}

/// Handles entries and heartbeats until the pipe fails or openraft rejects a request.
pub async fn serve_appends(raft: &Raft, pipe: &mut dyn Pipe) -> Result<(), BrokenPipe> {
    let (requests, inbox) = mpsc::channel(limits::APPENDS_IN_FLIGHT_MAX);
    let input = stream::unfold(inbox, |mut inbox| async { inbox.recv().await.map(|next| (next, inbox)) });
    let mut replies = Box::pin(raft.stream_append(input));
    let mut waiting = 0;
    loop {
        tokio::select! {
            frame = pipe.recv(), if waiting < limits::APPENDS_IN_FLIGHT_MAX => {
                requests.send(decode(&frame?)?).await.map_err(|_| stopped())?;
                waiting += 1;
            }
            reply = replies.next(), if waiting > 0 => {
                let reply = reply.and_then(Result::ok).ok_or_else(stopped)?.map_err(StreamAppendError::from);
                pipe.send(encode(&reply)?).await?;
                waiting -= 1;
                if reply.is_err() {
                    return Ok(());
                }
            }
        }
    }
}

/// Receives one snapshot and installs it.
pub async fn serve_snapshot(raft: &Raft, pipe: &mut dyn Pipe) -> Result<(), BrokenPipe> {
    let head: SnapshotHead = decode(&pipe.recv().await?)?;
    let bytes = usize::try_from(head.bytes).unwrap_or(usize::MAX);
    if bytes > limits::SNAPSHOT_BYTES_MAX {
        return Err(BrokenPipe(format!("a snapshot of {bytes} bytes")));
    }
    let mut chunks = VecDeque::new();
    let mut received = 0;
    while received < bytes {
        let chunk = pipe.recv().await?;
        received += chunk.len().max(1);
        chunks.push_back(chunk);
    }
    let snapshot: Vec<u8> = chunks.into_iter().flatten().collect();
    if snapshot.len() != bytes {
        return Err(BrokenPipe("a snapshot's length differs from the announced length".to_owned()));
    }
    let whole = Snapshot { meta: head.meta, snapshot };
    let response = raft.install_full_snapshot(head.vote, whole).await.map_err(|_| stopped())?;
    pipe.send(encode(&response)?).await
}
