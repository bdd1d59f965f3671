//! The simulated network. It delays and loses calls, and cuts links in one or both directions. It never
//! duplicates a message or reorders a stream.

mod nodes;
mod ways;

use std::collections::BTreeSet;
use std::sync::Arc;

use holdfast_runtime::watch;
use parking_lot::Mutex;

pub use self::nodes::{Node, Nodes};
pub use self::ways::PeerLinks;
use crate::world::{Rng, World};

/// A shared handle to the network.
#[derive(Clone)]
pub struct Net(Arc<Inner>);

struct Inner {
    world: World,
    rng: Rng,
    state: Mutex<State>,
    changed: watch::Sender<u64>,
}

#[derive(Default)]
struct State {
    /// The blocked directions, as `(from, to)`.
    blocked_links: BTreeSet<(String, String)>,
    loss_per_mille: u64,
    delay_micros_max: u64,
}

impl Net {
    pub fn new(world: &World, rng: &Rng) -> Self {
        let state = Mutex::new(State { delay_micros_max: 1_000, ..State::default() });
        let changed = watch::channel(0).0;
        Self(Arc::new(Inner { world: world.clone(), rng: rng.fork(), state, changed }))
    }

    /// Sets the losses per thousand, and the maximum one-way delay in microseconds.
    pub fn set_fault_rates(&self, loss_per_mille: u64, delay_micros_max: u64) {
        let mut state = self.0.state.lock();
        (state.loss_per_mille, state.delay_micros_max) = (loss_per_mille, delay_micros_max);
    }

    pub fn set_blocked(&self, from: &str, to: &str, is_blocked: bool) {
        let way = (from.to_owned(), to.to_owned());
        let mut state = self.0.state.lock();
        if is_blocked {
            state.blocked_links.insert(way);
        } else {
            state.blocked_links.remove(&way);
        }
        drop(state);
        self.0.changed.send_modify(|changes| *changes += 1);
    }

    pub fn heal(&self) {
        let mut state = self.0.state.lock();
        state.blocked_links.clear();
        (state.loss_per_mille, state.delay_micros_max) = (0, 1_000);
        drop(state);
        self.0.changed.send_modify(|changes| *changes += 1);
    }

    fn is_cut(&self, from: &str, to: &str) -> bool {
        self.0.state.lock().blocked_links.contains(&(from.to_owned(), to.to_owned()))
    }

    /// Decides whether a message is lost, and its delay in microseconds.
    fn random_loss_and_delay(&self) -> (bool, u64) {
        let state = self.0.state.lock();
        let lost = state.loss_per_mille;
        let way = state.delay_micros_max;
        drop(state);
        (self.0.rng.per_mille(lost), self.0.rng.below(way))
    }

    async fn until_cut(&self, from: &str, to: &str) {
        let mut changed = self.0.changed.subscribe();
        while !self.is_cut(from, to) && !self.is_cut(to, from) {
            if changed.changed().await.is_err() {
                std::future::pending::<()>().await;
            }
        }
    }
}
