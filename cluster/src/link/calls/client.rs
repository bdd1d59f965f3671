//! The client side of a connection: sends calls, enforces their deadlines and cancels abandoned ones. It
//! never retries.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use tokio::time::timeout;
use tokio_util::codec::{FramedRead, LengthDelimitedCodec};
use tokio_util::sync::{CancellationToken, DropGuard};

use super::frames::{FrameEncoder, Head, decode, read_frame};
use super::outbox::{EnqueueError, Outbox, write_frames};
use super::pending::PendingRequests;
use super::streams::{Inbox, Subscription};
use super::{CallError, NotSent, UnknownOutcome};
use crate::link::counters::{LinkCounters, increment};
use crate::link::limits;
use crate::link::tasks::TaskGroup;
use crate::link::wire::{Connection, IoReadHalf};
use crate::link::words::{ConnectionKind, PeerId};

/// One connection for calls. Cheap to clone; the connection closes when the last clone is dropped.
#[derive(Clone, Debug)]
pub struct CallClient {
    peer: PeerId,
    state: ClientState,
    stop: CancellationToken,
    closed: CancellationToken,
    _stop_on_drop: Arc<DropGuard>,
}

/// The state shared by calls, subscriptions and the connection's task.
#[derive(Clone, Debug)]
pub(super) struct ClientState {
    pub(super) pending: PendingRequests,
    pub(super) outbox: Outbox,
    counters: Arc<LinkCounters>,
}

impl ClientState {
    /// Abandons a call or stream, and cancels it at the peer if it is still pending.
    pub(super) fn abandon(&self, id: u64) {
        let is_notified = !self.pending.remove(id)
            || self.outbox.try_send(Head::Cancel { id }, Bytes::new()) != Err(EnqueueError::Full);
        if !is_notified {
            self.pending.cancel_later(id);
        }
    }
}

struct CancelOnDrop<'a>(&'a ClientState, u64);

impl Drop for CancelOnDrop<'_> {
    fn drop(&mut self) {
        self.0.abandon(self.1);
    }
}

/// Fails all pending calls when the connection's task ends, even if it is aborted.
struct FailPendingOnDrop(PendingRequests, CancellationToken);

impl Drop for FailPendingOnDrop {
    fn drop(&mut self) {
        self.0.close();
        self.1.cancel();
    }
}

impl CallClient {
    /// Starts the connection's task on the current runtime.
    ///
    /// # Panics
    /// If the connection's kind is neither `Calls` nor `Edge`.
    pub fn start(connection: Connection, counters: &Arc<LinkCounters>) -> io::Result<Self> {
        Self::start_in(connection, counters, &TaskGroup::default())
    }

    /// Like `start`, but the task stops with `tasks`.
    pub(crate) fn start_in(
        connection: Connection,
        counters: &Arc<LinkCounters>,
        tasks: &TaskGroup,
    ) -> io::Result<Self> {
        let is_for_calls = matches!(connection.kind, ConnectionKind::Calls | ConnectionKind::Edge);
        assert!(is_for_calls, "the connection's kind must be `Calls` or `Edge`");
        let peer = connection.peer.clone();
        let (outbox, waiting) = Outbox::new();
        let state =
            ClientState { pending: PendingRequests::default(), outbox, counters: Arc::clone(counters) };
        let (reader, writer) = connection.split(FrameEncoder)?;
        let (open, closed) = (CancellationToken::new(), CancellationToken::new());
        let (running, stop) = (state.clone(), open.clone());
        let end = FailPendingOnDrop(running.pending.clone(), closed.clone());
        tasks.spawn(async move {
            let _end = end;
            tokio::select! {
                _ended = read_responses(reader, &running) => {}
                _ended = write_frames(waiting, writer, || running.pending.take_deferred_cancels()) => {}
                () = stop.cancelled() => {}
            }
        });
        let last = Arc::new(open.clone().drop_guard());
        Ok(Self { peer, state, stop: open, closed, _stop_on_drop: last })
    }

    /// The peer that serves the calls.
    #[must_use]
    pub const fn peer(&self) -> &PeerId {
        &self.peer
    }

    /// Closes the connection for all clones. Pending calls get an unknown outcome, and streams are reset.
    pub fn close(&self) {
        self.stop.cancel();
    }

    /// Waits until the connection is closed.
    pub async fn closed(&self) {
        self.closed.cancelled().await;
    }

    /// Makes a call with the timeout `time_limit`, capped at [`limits::CALL_TIMEOUT_MAX`]. Dropping the
    /// future cancels the peer's handler if it is still running.
    pub async fn call(&self, method: u16, body: Bytes, time_limit: Duration) -> Result<Bytes, CallError> {
        let outcome = self.send_call(method, body, time_limit.min(limits::CALL_TIMEOUT_MAX)).await;
        let counters = &self.state.counters;
        match &outcome {
            Err(CallError::NotSent(_)) => increment(&counters.calls_not_sent),
            Err(CallError::Unknown(_)) => increment(&counters.calls_unknown),
            Ok(_) | Err(CallError::Rejected(_)) => {}
        }
        outcome
    }

    async fn send_call(&self, method: u16, body: Bytes, time_limit: Duration) -> Result<Bytes, CallError> {
        check_body_size(&body)?;
        let (id, outcome) = self.state.pending.register_call()?;
        let left_ms = u32::try_from(time_limit.as_millis()).unwrap_or(u32::MAX);
        self.enqueue(id, Head::Call { id, method, left_ms }, body)?;
        increment(&self.state.counters.calls_sent);
        let _waiter = CancelOnDrop(&self.state, id);
        match timeout(time_limit, outcome).await {
            Ok(Ok(outcome)) => outcome,
            Ok(Err(_)) => Err(UnknownOutcome::LinkLost.into()),
            Err(_) => Err(UnknownOutcome::Deadline.into()),
        }
    }

    /// Opens a stream from the peer. If the peer rejects it, the first `recv` reports that.
    pub fn open_stream(&self, method: u16, body: Bytes) -> Result<Subscription, NotSent> {
        check_body_size(&body)?;
        let (inbox, items) = Inbox::new();
        let id = self.state.pending.register_stream(inbox)?;
        let (items_credit, bytes) = (limits::STREAM_WINDOW_ITEMS, limits::STREAM_WINDOW_BYTES);
        self.enqueue(id, Head::Open { id, method, items: items_credit, bytes }, body)?;
        increment(&self.state.counters.streams_opened);
        Ok(Subscription::new(id, items, self.clone()))
    }

    pub(super) const fn state(&self) -> &ClientState {
        &self.state
    }

    fn enqueue(&self, id: u64, head: Head, body: Bytes) -> Result<(), NotSent> {
        self.state.outbox.try_send(head, body).map_err(|unsent| {
            self.state.pending.remove(id);
            match unsent {
                EnqueueError::Full => NotSent::Busy,
                EnqueueError::Closed => NotSent::NoLink,
            }
        })
    }
}

fn check_body_size(body: &Bytes) -> Result<(), NotSent> {
    if body.len() > limits::BODY_BYTES_MAX { Err(NotSent::TooLarge) } else { Ok(()) }
}

/// Dispatches responses until the connection ends or the peer violates the protocol.
async fn read_responses(mut reader: FramedRead<IoReadHalf, LengthDelimitedCodec>, state: &ClientState) {
    while let Some(frame) = read_frame(&mut reader).await {
        let read = frame.ok().and_then(decode);
        let understood = read.is_some_and(|(head, body)| state.pending.dispatch_response(head, body));
        if !understood {
            return increment(&state.counters.protocol_errors);
        }
    }
}
