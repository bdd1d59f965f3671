//! The server side of a connection: one task per call or stream, limited per peer and in total. A task is
//! aborted on cancellation, at its deadline, or when the link fails.

use std::collections::HashMap;
use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::FutureExt as _;
use parking_lot::Mutex;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::task::AbortHandle;
use tokio::time::timeout;
use tokio_util::codec::{FramedRead, LengthDelimitedCodec};

use super::credit::Credit;
use super::frames::{FrameEncoder, Head, decode, read_frame};
use super::outbox::{Outbox, write_frames};
use super::streams::StreamSender;
use super::{CallRejection, Handler};
use crate::link::counters::{LinkCounters, increment};
use crate::link::limits;
use crate::link::tasks::TaskGroup;
use crate::link::wire::{Connection, IoReadHalf};
use crate::link::words::PeerId;

/// The maximum number of batches in which the streams of a failed link are aborted.
const ABORT_BATCHES_MAX: usize = 16;
const ABORT_BATCH_MIN: usize = 64;
const ABORT_PAUSE: Duration = Duration::from_millis(60);

/// The state that a port's connections share.
#[derive(Clone)]
pub(crate) struct ServerState {
    pub(crate) handler: Arc<dyn Handler>,
    /// Limits concurrent calls across all peers.
    pub(crate) call_permits: Arc<Semaphore>,
    pub(crate) counters: Arc<LinkCounters>,
    pub(crate) tasks: TaskGroup,
}

struct RunningHandler {
    task: AbortHandle,
    credit: Option<Arc<Credit>>,
}

/// A connection's running handlers, by request id.
type RunningHandlers = Mutex<HashMap<u64, RunningHandler>>;

/// One connection's state. Dropping it aborts the handlers.
struct ServedConnection<'a> {
    server: &'a ServerState,
    from: PeerId,
    outbox: Outbox,
    handlers: Arc<RunningHandlers>,
    call_permits: Arc<Semaphore>,
    stream_permits: Arc<Semaphore>,
}

pub(crate) async fn serve(connection: Connection, server: &ServerState) {
    let from = connection.peer.clone();
    let Ok((reader, writer)) = connection.split(FrameEncoder) else { return };
    let (outbox, waiting) = Outbox::new();
    let serving = ServedConnection {
        server,
        from,
        outbox,
        handlers: Arc::default(),
        call_permits: Arc::new(Semaphore::new(limits::CALLS_PER_PEER)),
        stream_permits: Arc::new(Semaphore::new(limits::STREAMS_PER_PEER)),
    };
    tokio::select! {
        () = serving.read(reader) => {}
        _ended = write_frames(waiting, writer, Vec::new) => {}
    }
    serving.abort_gradually().await;
}

impl Drop for ServedConnection<'_> {
    fn drop(&mut self) {
        for (_, running) in self.handlers.lock().drain() {
            running.task.abort();
        }
    }
}

impl ServedConnection<'_> {
    /// Aborts all calls now, and the streams in batches. A failed peer can leave thousands of streams, and
    /// freeing them all at once would delay the takeover of its shards.
    #[expect(clippy::disallowed_methods, reason = "peer links always use the real clock")]
    async fn abort_gradually(&self) {
        let batch = self.handlers.lock().len().div_ceil(ABORT_BATCHES_MAX).max(ABORT_BATCH_MIN);
        self.handlers.lock().extract_if(|_, it| it.credit.is_none()).for_each(|(_, call)| call.task.abort());
        while self.handlers.lock().len() > batch {
            self.handlers
                .lock()
                .extract_if(|_, _| true)
                .take(batch)
                .for_each(|(_, stream)| stream.task.abort());
            tokio::time::sleep(ABORT_PAUSE).await;
        }
    }

    async fn read(&self, mut reader: FramedRead<IoReadHalf, LengthDelimitedCodec>) {
        while let Some(frame) = read_frame(&mut reader).await {
            let understood = match frame.ok().and_then(decode) {
                Some((head, body)) => self.dispatch_request(head, body).await,
                None => false,
            };
            if !understood {
                return increment(&self.server.counters.protocol_errors);
            }
        }
    }

    /// Dispatches a request frame. Returns false on a protocol violation.
    async fn dispatch_request(&self, head: Head, body: Bytes) -> bool {
        match head {
            Head::Call { id, .. } | Head::Open { id, .. } if self.handlers.lock().contains_key(&id) => {
                return false;
            }
            Head::Call { id, method, left_ms } => {
                let time_left = Duration::from_millis(left_ms.into()).min(limits::CALL_TIMEOUT_MAX);
                self.start_handler(id, |this| this.start_call(id, method, body, time_left)).await;
            }
            Head::Open { id, method, items, bytes } => {
                self.start_handler(id, |this| this.start_stream(id, method, body, Credit::new(items, bytes)))
                    .await;
            }
            Head::Cancel { id } => self.cancel(id),
            Head::Credit { id, items, bytes } => self.grant_credit(id, items, bytes),
            Head::Reply { .. }
            | Head::Rejected { .. }
            | Head::Busy { .. }
            | Head::Failed { .. }
            | Head::Item { .. }
            | Head::End { .. } => return false,
        }
        true
    }

    /// Starts a handler, or responds with `Busy` if no permit is available.
    async fn start_handler(&self, id: u64, start: impl FnOnce(&Self) -> Option<()>) {
        if start(self).is_none() {
            increment(&self.server.counters.calls_turned_away);
            // Waiting here applies backpressure to this connection only.
            let _ = self.outbox.send(Head::Busy { id }, Bytes::new()).await;
        }
    }

    fn start_call(&self, id: u64, method: u16, body: Bytes, time_left: Duration) -> Option<()> {
        let permits = (try_acquire(&self.call_permits)?, try_acquire(&self.server.call_permits)?);
        let (server, from, outbox) = (self.server.clone(), self.from.clone(), self.outbox.clone());
        self.spawn_handler(id, None, async move {
            let _permits = permits;
            let handled = AssertUnwindSafe(server.handler.call(from, method, body)).catch_unwind();
            let Ok(outcome) = timeout(time_left, handled).await else {
                return increment(&server.counters.calls_given_up);
            };
            increment(&server.counters.calls_handled);
            let (head, body) = response_frame(id, outcome);
            let _ = timeout(time_left, outbox.send(head, body)).await;
        });
        Some(())
    }

    fn start_stream(&self, id: u64, method: u16, body: Bytes, credit: Credit) -> Option<()> {
        let permit = try_acquire(&self.stream_permits)?;
        let (server, from, outbox) = (self.server.clone(), self.from.clone(), self.outbox.clone());
        let credit = Arc::new(credit);
        let push = StreamSender::new(id, Arc::clone(&credit), outbox.clone());
        increment(&server.counters.streams_served);
        self.spawn_handler(id, Some(credit), async move {
            let _permit = permit;
            let fed = AssertUnwindSafe(server.handler.stream(from, method, body, push)).catch_unwind().await;
            let head = fed.map_or(Head::Failed { id }, |code| Head::End { id, code });
            let _ = outbox.send(head, Bytes::new()).await;
        });
        Some(())
    }

    /// Spawns under the lock, so that the task cannot unregister itself before it is registered.
    fn spawn_handler(
        &self,
        id: u64,
        credit: Option<Arc<Credit>>,
        task: impl Future<Output = ()> + Send + 'static,
    ) {
        let handlers = Arc::clone(&self.handlers);
        let mut running = self.handlers.lock();
        let task = self.server.tasks.spawn_abortable(async move {
            task.await;
            handlers.lock().remove(&id);
        });
        running.insert(id, RunningHandler { task, credit });
    }

    fn cancel(&self, id: u64) {
        if let Some(running) = self.handlers.lock().remove(&id) {
            running.task.abort();
            increment(&self.server.counters.calls_given_up);
        }
    }

    fn grant_credit(&self, id: u64, items: u32, bytes: u32) {
        let credit = self.handlers.lock().get(&id).and_then(|running| running.credit.clone());
        if let Some(credit) = credit {
            credit.grant(items, bytes);
        }
    }
}

fn try_acquire(permits: &Arc<Semaphore>) -> Option<OwnedSemaphorePermit> {
    Arc::clone(permits).try_acquire_owned().ok()
}

/// Builds the response frame. A panic or an oversized response becomes `Failed`.
fn response_frame(
    id: u64,
    outcome: Result<Result<Bytes, CallRejection>, Box<dyn std::any::Any + Send>>,
) -> (Head, Bytes) {
    let (head, body) = match outcome {
        Ok(Ok(body)) => (Head::Reply { id }, body),
        Ok(Err(CallRejection { code, body })) => (Head::Rejected { id, code }, body),
        Err(_) => (Head::Failed { id }, Bytes::new()),
    };
    if body.len() > limits::BODY_BYTES_MAX { (Head::Failed { id }, Bytes::new()) } else { (head, body) }
}
