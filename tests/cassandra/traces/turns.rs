//! Schedules concurrent traces, which share one network topology. Traces that need the current topology
//! proceed. When all traces are waiting, the scheduler lets the messages queued for the isolated server
//! expire, and then switches to the most requested topology.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::Instant;

use super::links::{Cable, Links};

/// How long a server's messages may remain in flight after its timeout.
const MARGIN: Duration = Duration::from_millis(250);

/// The scheduler.
pub struct Turns {
    cable: Cable,
    /// How long a server queues a message for an unreachable peer.
    expiry: Duration,
    state: RefCell<State>,
    now: watch::Sender<Links>,
    stirred: tokio::sync::Notify,
}

#[derive(Default)]
struct State {
    players: usize,
    inside: usize,
    waiting: BTreeMap<Links, usize>,
    /// The time of the last write in the current topology.
    sent: Option<Instant>,
    changes: usize,
}

/// A registered trace.
pub struct Player<'a>(&'a Turns);

/// Keeps the requested topology in place until dropped.
pub struct Turn<'a> {
    turns: &'a Turns,
    wrote: Cell<bool>,
}

impl Turns {
    /// Creates a scheduler that controls `cable`.
    pub fn new(cable: Cable, expiry: Duration) -> Self {
        let state = RefCell::default();
        let stirred = tokio::sync::Notify::new();
        Self { cable, expiry, state, now: watch::Sender::new(Links::Whole), stirred }
    }

    /// Registers a trace. All traces must register before any of them requests a topology.
    pub fn join(&self) -> Player<'_> {
        self.state.borrow_mut().players += 1;
        Player(self)
    }

    /// Schedules until every trace has finished. Returns the number of topology changes.
    pub async fn give(&self) -> usize {
        loop {
            let wanted = self.state.borrow().wanted();
            match wanted {
                Some(links) => self.change(links).await,
                None if self.state.borrow().players == 0 => return self.state.borrow().changes,
                None => self.stirred.notified().await,
            }
        }
    }

    async fn change(&self, links: Links) {
        let sent = self.state.borrow_mut().sent.take();
        if let Some(sent) = sent {
            // Messages queued for the isolated server must expire before it is reconnected.
            let over = sent + self.expiry + MARGIN;
            let _ = tokio::time::timeout_at(over, std::future::pending::<()>()).await;
        }
        self.cable.set(links);
        self.state.borrow_mut().changes += 1;
        self.now.send_replace(links);
        // Let the waiting traces start before choosing the next topology.
        while self.state.borrow().waiting.contains_key(&links) {
            tokio::task::yield_now().await;
        }
    }
}

impl State {
    /// The most requested topology, once every trace is waiting for a change.
    fn wanted(&self) -> Option<Links> {
        let waiting = self.waiting.values().sum::<usize>();
        let most = self.waiting.iter().max_by_key(|(_, waiting)| **waiting).map(|(links, _)| *links);
        most.filter(|_| self.inside == 0 && waiting == self.players)
    }
}

impl Player<'_> {
    /// Waits for a topology.
    pub async fn turn(&self, links: Links) -> Turn<'_> {
        let turns = self.0;
        if *turns.now.borrow() != links {
            *turns.state.borrow_mut().waiting.entry(links).or_default() += 1;
            turns.stirred.notify_one();
            let _ = turns.now.subscribe().wait_for(|now| *now == links).await;
            turns.state.borrow_mut().no_longer_waits(links);
        }
        turns.state.borrow_mut().inside += 1;
        Turn { turns, wrote: Cell::new(false) }
    }
}

impl State {
    fn no_longer_waits(&mut self, links: Links) {
        let left = self.waiting.get(&links).map_or(0, |waiting| waiting - 1);
        if left == 0 {
            self.waiting.remove(&links);
        } else {
            self.waiting.insert(links, left);
        }
    }
}

impl Turn<'_> {
    /// Records that this turn writes, so messages may be queued for the isolated server.
    pub fn writes(&self) {
        self.wrote.set(true);
    }
}

impl Drop for Turn<'_> {
    fn drop(&mut self) {
        let mut state = self.turns.state.borrow_mut();
        state.inside -= 1;
        if self.wrote.get() {
            state.sent = Some(Instant::now());
        }
        self.turns.stirred.notify_one();
    }
}

impl Drop for Player<'_> {
    fn drop(&mut self) {
        self.0.state.borrow_mut().players -= 1;
        self.0.stirred.notify_one();
    }
}
