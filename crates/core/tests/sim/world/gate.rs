//! A way that is shut for a while. Whoever waits goes on in the order in which they came: tokio's own channels wake several
//! waiters in an order that no seed repeats. Never lets anybody through while it is shut.

use std::sync::Arc;

use holdfast_core::runtime::oneshot;
use parking_lot::Mutex;

/// A gate, open at first. Clones are the same one.
#[derive(Clone, Default)]
pub struct Gate(Arc<Mutex<State>>);

#[derive(Default)]
struct State {
    shut: bool,
    waiting: Vec<oneshot::Sender<()>>,
}

impl Gate {
    /// Shuts it, or lets everybody through.
    pub fn shut(&self, shut: bool) {
        let mut state = self.0.lock();
        state.shut = shut;
        let waiting = if shut { Vec::new() } else { std::mem::take(&mut state.waiting) };
        drop(state);
        // Whoever waited may have gone.
        waiting.into_iter().for_each(|bell| bell.send(()).unwrap_or_default());
    }

    /// Whether nobody passes.
    pub fn is_shut(&self) -> bool {
        self.0.lock().shut
    }

    /// Ends when it is open.
    pub fn passes(&self) -> impl Future<Output = ()> + Send + 'static {
        let gate = self.clone();
        async move {
            while let Some(rung) = gate.bell() {
                // It may be shut again by now.
                let _ = rung.await;
            }
        }
    }

    fn bell(&self) -> Option<oneshot::Receiver<()>> {
        let mut state = self.0.lock();
        let (bell, rung) = oneshot::channel();
        state.shut.then(|| state.waiting.push(bell)).map(|()| rung)
    }
}
