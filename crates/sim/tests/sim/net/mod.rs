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
    cuts: BTreeSet<(String, String)>,
    /// Lost messages per thousand.
    lost: u64,
    /// The maximum one-way delay, in microseconds.
    way: u64,
}

impl Net {
    pub fn new(world: &World, rng: &Rng) -> Self {
        let state = Mutex::new(State { way: 1_000, ..State::default() });
        let changed = watch::channel(0).0;
        Self(Arc::new(Inner { world: world.clone(), rng: rng.fork(), state, changed }))
    }

    /// Sets the losses per thousand, and the maximum one-way delay in microseconds.
    pub fn fault_rates(&self, (lost, way): (u64, u64)) {
        let mut state = self.0.state.lock();
        (state.lost, state.way) = (lost, way);
    }

    /// Blocks or unblocks one direction.
    pub fn cut(&self, from: &str, to: &str, off: bool) {
        let way = (from.to_owned(), to.to_owned());
        let mut state = self.0.state.lock();
        if off {
            state.cuts.insert(way);
        } else {
            state.cuts.remove(&way);
        }
        drop(state);
        self.0.changed.send_modify(|changes| *changes += 1);
    }

    /// Ends all network faults.
    pub fn heal(&self) {
        let mut state = self.0.state.lock();
        state.cuts.clear();
        (state.lost, state.way) = (0, 1_000);
        drop(state);
        self.0.changed.send_modify(|changes| *changes += 1);
    }

    fn is_cut(&self, from: &str, to: &str) -> bool {
        self.0.state.lock().cuts.contains(&(from.to_owned(), to.to_owned()))
    }

    /// Decides whether a message is lost, and its delay in microseconds.
    fn fate(&self) -> (bool, u64) {
        let state = self.0.state.lock();
        let lost = state.lost;
        let way = state.way;
        drop(state);
        (self.0.rng.happens(lost), self.0.rng.below(way))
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
