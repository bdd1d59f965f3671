//! Both ends of an ordered stream from the acceptor to the dialer. A slow reader blocks only its own
//! producer. After a reset, the reader must open a new stream.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use bytes::Bytes;
use futures_util::Stream;
use tokio::sync::mpsc;
use tokio::sync::mpsc::error::TryRecvError;

use super::client::CallClient;
use super::credit::Credit;
use super::frames::Head;
use super::outbox::Outbox;
use super::{CallError, NotSent};
use crate::link::limits;

/// An item of a stream, or the reason why it ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StreamEvent {
    Item(Bytes),
    /// The producer finished with this code.
    End(u16),
    /// The peer's stream limit is reached, so the stream never started.
    Busy,
    /// The link or the producer failed. The reader can open a new stream from the last item that it received.
    Reset,
}

/// Passes a stream's items from the connection's task to the reader.
#[derive(Debug)]
pub(super) struct Inbox {
    to: mpsc::Sender<StreamEvent>,
    queued_bytes: Arc<AtomicUsize>,
}

#[derive(Debug)]
pub(super) struct InboxReceiver {
    from: mpsc::Receiver<StreamEvent>,
    queued_bytes: Arc<AtomicUsize>,
}

impl Inbox {
    /// The channel holds a full window of items and the end marker.
    pub(super) fn new() -> (Self, InboxReceiver) {
        let (to, from) = mpsc::channel(limits::STREAM_WINDOW_ITEMS as usize + 1);
        let queued_bytes = Arc::<AtomicUsize>::default();
        (Self { to, queued_bytes: Arc::clone(&queued_bytes) }, InboxReceiver { from, queued_bytes })
    }

    /// Queues an item. Returns false if the producer exceeded its credit.
    pub(super) fn put(&self, item: Bytes) -> bool {
        let before = self.queued_bytes.fetch_add(item.len(), Ordering::Relaxed);
        let room = self.to.capacity() > 1 && before < limits::STREAM_WINDOW_BYTES as usize;
        // A closed channel is not a protocol violation: items can still arrive after the reader has canceled.
        room && !matches!(self.to.try_send(StreamEvent::Item(item)), Err(mpsc::error::TrySendError::Full(_)))
    }

    pub(super) fn end(self, code: u16) {
        let _ = self.to.try_send(StreamEvent::End(code));
    }

    /// Reports that the stream was not started, or that its producer failed.
    pub(super) fn fail(self, error: &CallError) {
        let busy = matches!(error, CallError::NotSent(NotSent::PeerBusy));
        let _ = self.to.try_send(if busy { StreamEvent::Busy } else { StreamEvent::Reset });
    }
}

/// The reader's end of a stream. Dropping it cancels the stream.
#[derive(Debug)]
pub struct Subscription {
    id: u64,
    items: InboxReceiver,
    client: CallClient,
    credit_owed: (u32, u32),
    ended: Option<StreamEvent>,
}

impl Subscription {
    pub(super) const fn new(id: u64, items: InboxReceiver, client: CallClient) -> Self {
        Self { id, items, client, credit_owed: (0, 0), ended: None }
    }

    /// Receives the next item. Once the stream has ended, every call returns the reason why it ended. Cancel
    /// safe.
    pub async fn recv(&mut self) -> StreamEvent {
        if let Some(end) = &self.ended {
            return end.clone();
        }
        self.return_credit().await;
        let event = match self.items.from.try_recv() {
            Ok(event) => event,
            Err(TryRecvError::Empty) => self.items.from.recv().await.unwrap_or(StreamEvent::Reset),
            Err(TryRecvError::Disconnected) => StreamEvent::Reset,
        };
        self.record_received(&event);
        event
    }

    /// Grants the producer more credit once half the window is consumed, so that the producer and the reader
    /// never wait for each other at the same time.
    async fn return_credit(&mut self) {
        let (items, bytes) = self.credit_owed;
        if items < limits::STREAM_WINDOW_ITEMS / 2 && bytes < limits::STREAM_WINDOW_BYTES / 2 {
            return;
        }
        // If the link has failed, the inbox reports it.
        let _ =
            self.client.state().outbox.send(Head::Credit { id: self.id, items, bytes }, Bytes::new()).await;
        self.credit_owed = (0, 0);
    }

    fn record_received(&mut self, event: &StreamEvent) {
        match event {
            StreamEvent::Item(item) => {
                self.items.queued_bytes.fetch_sub(item.len(), Ordering::Relaxed);
                let size = u32::try_from(item.len()).unwrap_or(u32::MAX);
                self.credit_owed = (self.credit_owed.0 + 1, self.credit_owed.1.saturating_add(size));
            }
            StreamEvent::End(_) | StreamEvent::Busy | StreamEvent::Reset => self.ended = Some(event.clone()),
        }
    }

    /// Converts to a `Stream` of the items, discarding the reason for the end.
    pub fn into_stream(self) -> impl Stream<Item = Bytes> + Send {
        futures_util::stream::unfold(self, |mut this| async move {
            match this.recv().await {
                StreamEvent::Item(item) => Some((item, this)),
                StreamEvent::End(_) | StreamEvent::Busy | StreamEvent::Reset => None,
            }
        })
    }
}

impl Drop for Subscription {
    fn drop(&mut self) {
        self.client.state().abandon(self.id);
    }
}

/// The link has failed, or the item is too large.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the stream is over, or the item is larger than a frame")]
pub struct PushError;

/// The producer's end of a stream.
#[derive(Debug)]
pub struct StreamSender {
    id: u64,
    credit: Arc<Credit>,
    outbox: Outbox,
}

impl StreamSender {
    pub(super) const fn new(id: u64, credit: Arc<Credit>, outbox: Outbox) -> Self {
        Self { id, credit, outbox }
    }

    /// Pushes one item as soon as the reader has room for it.
    pub async fn send(&mut self, item: Bytes) -> Result<(), PushError> {
        if item.len() > limits::BODY_BYTES_MAX {
            return Err(PushError);
        }
        self.credit.take(item.len()).await;
        self.outbox.send(Head::Item { id: self.id }, item).await.map_err(|_| PushError)
    }
}
