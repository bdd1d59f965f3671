//! A connection's send queue, which is bounded in frames and bytes, and written in order in batches.

use std::io;
use std::sync::Arc;

use bytes::Bytes;
use futures_util::SinkExt as _;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc};
use tokio::time::timeout;
use tokio_util::codec::FramedWrite;

use super::frames::{FrameEncoder, Head, OutgoingFrame};
use crate::link::limits;
use crate::link::wire::IoWriteHalf;

/// Frames per batch. Each batch must be written within [`limits::WRITE_TIMEOUT`].
const FRAMES_PER_BATCH: usize = 256;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum EnqueueError {
    Full,
    Closed,
}

/// The sending end of the queue.
#[derive(Clone, Debug)]
pub(super) struct Outbox {
    frames: mpsc::Sender<OutgoingFrame>,
    bytes: Arc<Semaphore>,
}

impl Outbox {
    pub(super) fn new() -> (Self, mpsc::Receiver<OutgoingFrame>) {
        let (frames, queued) = mpsc::channel(limits::OUTBOX_FRAMES);
        (Self { frames, bytes: Arc::new(Semaphore::new(limits::OUTBOX_BYTES)) }, queued)
    }

    /// Queues a frame if there is room now.
    pub(super) fn try_send(&self, head: Head, body: Bytes) -> Result<(), EnqueueError> {
        let permit = match permits_for(&body) {
            0 => None,
            size => {
                let permit = Arc::clone(&self.bytes).try_acquire_many_owned(size);
                Some(permit.map_err(|_| EnqueueError::Full)?)
            }
        };
        let sent = self.frames.try_send(OutgoingFrame { head, body, _byte_permit: permit });
        sent.map_err(|error| match error {
            mpsc::error::TrySendError::Full(_) => EnqueueError::Full,
            mpsc::error::TrySendError::Closed(_) => EnqueueError::Closed,
        })
    }

    /// Queues a frame as soon as there is room. If the future is dropped early, nothing is queued.
    pub(super) async fn send(&self, head: Head, body: Bytes) -> Result<(), EnqueueError> {
        let permit = self.reserve_bytes(&body).await?;
        self.frames
            .send(OutgoingFrame { head, body, _byte_permit: permit })
            .await
            .map_err(|_| EnqueueError::Closed)
    }

    async fn reserve_bytes(&self, body: &Bytes) -> Result<Option<OwnedSemaphorePermit>, EnqueueError> {
        match permits_for(body) {
            0 => Ok(None),
            size => {
                let permit = Arc::clone(&self.bytes).acquire_many_owned(size).await;
                permit.map(Some).map_err(|_| EnqueueError::Closed)
            }
        }
    }
}

/// The number of permits that a body needs. The outbox is larger than the largest body, so enough permits
/// eventually become available.
fn permits_for(body: &Bytes) -> u32 {
    u32::try_from(body.len()).unwrap_or(u32::MAX)
}

/// Writes queued frames until the connection fails or all senders are dropped. `take_deferred` supplies
/// frames that were deferred because the queue was full.
pub(super) async fn write_frames(
    mut queued: mpsc::Receiver<OutgoingFrame>,
    mut writer: FramedWrite<IoWriteHalf, FrameEncoder>,
    take_deferred: impl Fn() -> Vec<Head>,
) -> io::Result<()> {
    let mut batch = Vec::with_capacity(FRAMES_PER_BATCH);
    while queued.recv_many(&mut batch, FRAMES_PER_BATCH).await > 0 {
        let late = take_deferred().into_iter().map(|head| OutgoingFrame {
            head,
            body: Bytes::new(),
            _byte_permit: None,
        });
        batch.extend(late);
        timeout(limits::WRITE_TIMEOUT, flush(&mut writer, &mut batch)).await??;
    }
    Ok(())
}

async fn flush(
    writer: &mut FramedWrite<IoWriteHalf, FrameEncoder>,
    batch: &mut Vec<OutgoingFrame>,
) -> io::Result<()> {
    for message in batch.drain(..) {
        writer.feed(message).await?;
    }
    writer.flush().await
}
