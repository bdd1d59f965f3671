//! The client side of a connection: sends calls, enforces their deadlines and cancels abandoned ones. It
//! never retries.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use tokio::time::timeout;
use tokio_util::codec::{FramedRead, LengthDelimitedCodec};
use tokio_util::sync::{CancellationToken, DropGuard};

use super::frames::{Head, MessageEncoder, decode, next};
use super::outbox::{Outbox, Unsent, write};
use super::pending::Pending;
use super::streams::{Inbox, Subscription};
use super::{CallError, NotSent, Unknown};
use crate::link::counters::{LinkCounters, count};
use crate::link::limits;
use crate::link::tasks::Tasks;
use crate::link::wire::{Connection, Reading};
use crate::link::words::{ConnectionKind, PeerId};

/// One connection for calls. Cheap to clone; the connection closes when the last clone is dropped.
#[derive(Clone, Debug)]
pub struct Calls {
    peer: PeerId,
    line: ClientState,
    open: CancellationToken,
    closed: CancellationToken,
    _last: Arc<DropGuard>,
}

/// The state shared by calls, subscriptions and the connection's task.
#[derive(Clone, Debug)]
pub(super) struct ClientState {
    pub(super) pending: Pending,
    pub(super) outbox: Outbox,
    counters: Arc<LinkCounters>,
}

impl ClientState {
    /// Abandons a call or stream, and cancels it at the peer if it is still pending.
    pub(super) fn abandon(&self, id: u64) {
        let is_notified = !self.pending.forget(id)
            || self.outbox.try_send(Head::Cancel { id }, Bytes::new()) != Err(Unsent::Full);
        if !is_notified {
            self.pending.cancel_later(id);
        }
    }
}

/// A guard that cancels its call when it is dropped, unless the outcome has already arrived.
struct Waiter<'a>(&'a ClientState, u64);

impl Drop for Waiter<'_> {
    fn drop(&mut self) {
        self.0.abandon(self.1);
    }
}

/// Fails all pending calls when the connection's task ends, even if it is aborted.
struct End(Pending, CancellationToken);

impl Drop for End {
    fn drop(&mut self) {
        self.0.close();
        self.1.cancel();
    }
}

impl Calls {
    /// Starts the connection's task on the current runtime.
    ///
    /// # Panics
    /// If the connection's kind is neither `Calls` nor `Edge`.
    pub fn start(connection: Connection, counters: &Arc<LinkCounters>) -> io::Result<Self> {
        Self::start_among(connection, counters, &Tasks::default())
    }

    /// Like `start`, but the task stops with `tasks`.
    pub(crate) fn start_among(
        connection: Connection,
        counters: &Arc<LinkCounters>,
        tasks: &Tasks,
    ) -> io::Result<Self> {
        let is_for_calls = matches!(connection.lane, ConnectionKind::Calls | ConnectionKind::Edge);
        assert!(is_for_calls, "the connection's kind must be `Calls` or `Edge`");
        let peer = connection.peer.clone();
        let (outbox, waiting) = Outbox::new();
        let line = ClientState { pending: Pending::default(), outbox, counters: Arc::clone(counters) };
        let (reader, writer) = connection.split(MessageEncoder)?;
        let (open, closed) = (CancellationToken::new(), CancellationToken::new());
        let (running, stop) = (line.clone(), open.clone());
        let end = End(running.pending.clone(), closed.clone());
        tasks.spawn(async move {
            let _end = end;
            tokio::select! {
                _ended = read(reader, &running) => {}
                _ended = write(waiting, writer, || running.pending.cancels()) => {}
                () = stop.cancelled() => {}
            }
        });
        let last = Arc::new(open.clone().drop_guard());
        Ok(Self { peer, line, open, closed, _last: last })
    }

    /// The peer that serves the calls.
    #[must_use]
    pub const fn peer(&self) -> &PeerId {
        &self.peer
    }

    /// Closes the connection for all clones. Pending calls get an unknown outcome, and streams are reset.
    pub fn close(&self) {
        self.open.cancel();
    }

    /// Waits until the connection is closed.
    pub async fn closed(&self) {
        self.closed.cancelled().await;
    }

    /// Makes a call with the timeout `within`, capped at [`limits::CALL_WITHIN`]. Dropping the future cancels
    /// the peer's handler if it is still running.
    pub async fn call(&self, method: u16, body: Bytes, within: Duration) -> Result<Bytes, CallError> {
        let outcome = self.ask(method, body, within.min(limits::CALL_WITHIN)).await;
        let counters = &self.line.counters;
        match &outcome {
            Err(CallError::NotSent(_)) => count(&counters.calls_not_sent),
            Err(CallError::Unknown(_)) => count(&counters.calls_unknown),
            Ok(_) | Err(CallError::Rejected(_)) => {}
        }
        outcome
    }

    async fn ask(&self, method: u16, body: Bytes, within: Duration) -> Result<Bytes, CallError> {
        fits(&body)?;
        let (id, outcome) = self.line.pending.call()?;
        let left_ms = u32::try_from(within.as_millis()).unwrap_or(u32::MAX);
        self.queue(id, Head::Call { id, method, left_ms }, body)?;
        count(&self.line.counters.calls_sent);
        let _waiter = Waiter(&self.line, id);
        match timeout(within, outcome).await {
            Ok(Ok(outcome)) => outcome,
            Ok(Err(_)) => Err(Unknown::LinkLost.into()),
            Err(_) => Err(Unknown::Deadline.into()),
        }
    }

    /// Opens a stream from the peer. If the peer rejects it, the first `recv` reports that.
    pub fn open(&self, method: u16, body: Bytes) -> Result<Subscription, NotSent> {
        fits(&body)?;
        let (inbox, items) = Inbox::new();
        let id = self.line.pending.stream(inbox)?;
        let (items_credit, bytes) = (limits::STREAM_ITEMS, limits::STREAM_BYTES);
        self.queue(id, Head::Open { id, method, items: items_credit, bytes }, body)?;
        count(&self.line.counters.streams_opened);
        Ok(Subscription::new(id, items, self.clone()))
    }

    pub(super) const fn line(&self) -> &ClientState {
        &self.line
    }

    fn queue(&self, id: u64, head: Head, body: Bytes) -> Result<(), NotSent> {
        self.line.outbox.try_send(head, body).map_err(|unsent| {
            self.line.pending.forget(id);
            match unsent {
                Unsent::Full => NotSent::Busy,
                Unsent::Gone => NotSent::NoLink,
            }
        })
    }
}

fn fits(body: &Bytes) -> Result<(), NotSent> {
    if body.len() > limits::BODY_BYTES { Err(NotSent::TooLarge) } else { Ok(()) }
}

/// Dispatches responses until the connection ends or the peer violates the protocol.
async fn read(mut reader: FramedRead<Reading, LengthDelimitedCodec>, line: &ClientState) {
    while let Some(frame) = next(&mut reader).await {
        let read = frame.ok().and_then(decode);
        let understood = read.is_some_and(|(head, body)| line.pending.settle(head, body));
        if !understood {
            return count(&line.counters.protocol_errors);
        }
    }
}
