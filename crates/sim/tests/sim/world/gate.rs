//! Blocks tasks temporarily, and wakes them in arrival order. Tokio's own primitives wake several waiters in
//! an order that a seed cannot reproduce.

use std::sync::Arc;

use holdfast_runtime::oneshot;
use parking_lot::Mutex;

/// A shared gate, initially open.
#[derive(Clone, Default)]
pub struct Gate(Arc<Mutex<State>>);

#[derive(Default)]
struct State {
    is_closed: bool,
    waiting: Vec<oneshot::Sender<()>>,
}

impl Gate {
    /// Closes the gate, or opens it and wakes all waiters.
    pub fn set_closed(&self, is_closed: bool) {
        let mut state = self.0.lock();
        state.is_closed = is_closed;
        let waiting = if is_closed { Vec::new() } else { std::mem::take(&mut state.waiting) };
        drop(state);
        // A waiter may have been canceled.
        waiting.into_iter().for_each(|waiter| waiter.send(()).unwrap_or_default());
    }

    pub fn is_closed(&self) -> bool {
        self.0.lock().is_closed
    }

    pub fn until_open(&self) -> impl Future<Output = ()> + Send + 'static {
        let gate = self.clone();
        async move {
            while let Some(opened) = gate.register_waiter() {
                // The gate may close again before this task runs, so the loop rechecks it.
                let _ = opened.await;
            }
        }
    }

    fn register_waiter(&self) -> Option<oneshot::Receiver<()>> {
        let mut state = self.0.lock();
        let (waiter, opened) = oneshot::channel();
        state.is_closed.then(|| state.waiting.push(waiter)).map(|()| opened)
    }
}
