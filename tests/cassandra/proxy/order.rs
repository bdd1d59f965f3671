//! Reorders responses by buffering a few and releasing them in reverse.

use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use tokio::sync::mpsc::UnboundedSender;

use super::frame::Frame;

pub const BUFFER_TIMEOUT: Duration = Duration::from_millis(50);

/// A response and its client.
type BufferedResponse = (UnboundedSender<Frame>, Frame);

/// Buffers responses until there are enough, or [`BUFFER_TIMEOUT`] has elapsed.
#[derive(Clone, Debug)]
pub struct Shuffle {
    size: usize,
    kept: Arc<Mutex<Vec<BufferedResponse>>>,
}

impl Shuffle {
    pub fn with_group_size(size: usize) -> Self {
        Self { size, kept: Arc::default() }
    }

    /// Buffers a response, and flushes if the group is complete.
    pub fn push(&self, to: &UnboundedSender<Frame>, answer: Frame) {
        let mut kept = self.kept.lock();
        kept.push((to.clone(), answer));
        if kept.len() >= self.size {
            give(&mut kept);
        }
    }

    /// Releases the buffered responses, newest first.
    pub fn flush(&self) {
        give(&mut self.kept.lock());
    }
}

fn give(kept: &mut Vec<BufferedResponse>) {
    for (to, answer) in kept.drain(..).rev() {
        // The client may have disconnected.
        let _ = to.send(answer);
    }
}
