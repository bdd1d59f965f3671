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
    buffered: Arc<Mutex<Vec<BufferedResponse>>>,
}

impl Shuffle {
    pub fn with_group_size(size: usize) -> Self {
        Self { size, buffered: Arc::default() }
    }

    /// Buffers a response, and flushes if the group is complete.
    pub fn push(&self, to: &UnboundedSender<Frame>, response: Frame) {
        let mut buffered = self.buffered.lock();
        buffered.push((to.clone(), response));
        if buffered.len() >= self.size {
            release_reversed(&mut buffered);
        }
    }

    /// Releases the buffered responses, newest first.
    pub fn flush(&self) {
        release_reversed(&mut self.buffered.lock());
    }
}

fn release_reversed(buffered: &mut Vec<BufferedResponse>) {
    for (to, response) in buffered.drain(..).rev() {
        // The client may have disconnected.
        let _ = to.send(response);
    }
}
