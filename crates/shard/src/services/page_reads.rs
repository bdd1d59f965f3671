//! Limits the event pages that a node reads from the store at once, because each takes a few MiB. The readers of
//! one conversation take turns, so any number of them occupies a single slot.

use std::collections::BTreeMap;
use std::sync::{Arc, Weak};

use holdfast_base::types::JournalId;
use parking_lot::Mutex;
use tokio::sync::Semaphore;

const CONCURRENT_READS: usize = 16;

/// The node's slots, and the queue of each conversation that is being read.
pub struct PageReads {
    slots: Semaphore,
    queues: Mutex<BTreeMap<JournalId, Weak<ReadQueue>>>,
}

/// It removes itself when its last reader is done.
struct ReadQueue {
    reads: Arc<PageReads>,
    id: JournalId,
    turn: Semaphore,
}

impl Default for PageReads {
    fn default() -> Self {
        Self { slots: Semaphore::new(CONCURRENT_READS), queues: Mutex::default() }
    }
}

impl PageReads {
    /// Runs `read` after the conversation's earlier reads, when a slot is free.
    pub async fn read_in_turn<T>(self: Arc<Self>, id: JournalId, read: impl Future<Output = T>) -> T {
        let queue = self.queue(id);
        // Neither semaphore is ever closed.
        let _turn = queue.turn.acquire().await;
        let _slot = self.slots.acquire().await;
        read.await
    }

    fn queue(self: &Arc<Self>, id: JournalId) -> Arc<ReadQueue> {
        let mut queues = self.queues.lock();
        queues.get(&id).and_then(Weak::upgrade).unwrap_or_else(|| {
            let queue = Arc::new(ReadQueue { reads: self.clone(), id: id.clone(), turn: Semaphore::new(1) });
            queues.insert(id, Arc::downgrade(&queue));
            queue
        })
    }
}

impl Drop for ReadQueue {
    fn drop(&mut self) {
        let mut queues = self.reads.queues.lock();
        if queues.get(&self.id).is_some_and(|queue| queue.strong_count() == 0) {
            queues.remove(&self.id);
        }
    }
}
