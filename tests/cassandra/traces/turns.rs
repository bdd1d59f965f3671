//! Schedules concurrent traces, which share one network topology. Traces that need the current topology
//! proceed. When all traces are waiting, the scheduler lets the messages queued for the isolated server
//! expire, and then switches to the most requested topology.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::Instant;

use super::links::{Firewall, Topology};

/// How long a server's messages may remain in flight after its timeout.
const IN_FLIGHT_MARGIN: Duration = Duration::from_millis(250);

pub struct Scheduler {
    cable: Firewall,
    /// How long a server queues a message for an unreachable peer.
    message_expiry: Duration,
    state: RefCell<State>,
    now: watch::Sender<Topology>,
    stirred: tokio::sync::Notify,
}

#[derive(Default)]
struct State {
    players: usize,
    inside: usize,
    waiting: BTreeMap<Topology, usize>,
    last_write_at: Option<Instant>,
    changes: usize,
}

pub struct RegisteredTrace<'a>(&'a Scheduler);

pub struct TopologyGuard<'a> {
    turns: &'a Scheduler,
    wrote: Cell<bool>,
}

impl Scheduler {
    pub fn new(cable: Firewall, expiry: Duration) -> Self {
        let state = RefCell::default();
        let stirred = tokio::sync::Notify::new();
        Self { cable, message_expiry: expiry, state, now: watch::Sender::new(Topology::Connected), stirred }
    }

    /// Registers a trace. All traces must register before any of them requests a topology.
    pub fn register(&self) -> RegisteredTrace<'_> {
        self.state.borrow_mut().players += 1;
        RegisteredTrace(self)
    }

    /// Schedules until every trace has finished. Returns the number of topology changes.
    pub async fn run(&self) -> usize {
        loop {
            let wanted = self.state.borrow().most_requested();
            match wanted {
                Some(links) => self.change(links).await,
                None if self.state.borrow().players == 0 => return self.state.borrow().changes,
                None => self.stirred.notified().await,
            }
        }
    }

    async fn change(&self, links: Topology) {
        let sent = self.state.borrow_mut().last_write_at.take();
        if let Some(sent) = sent {
            // Messages queued for the isolated server must expire before it is reconnected.
            let over = sent + self.message_expiry + IN_FLIGHT_MARGIN;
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
    fn most_requested(&self) -> Option<Topology> {
        let waiting = self.waiting.values().sum::<usize>();
        let most = self.waiting.iter().max_by_key(|(_, waiting)| **waiting).map(|(links, _)| *links);
        most.filter(|_| self.inside == 0 && waiting == self.players)
    }
}

impl RegisteredTrace<'_> {
    pub async fn wait_for_topology(&self, links: Topology) -> TopologyGuard<'_> {
        let turns = self.0;
        if *turns.now.borrow() != links {
            *turns.state.borrow_mut().waiting.entry(links).or_default() += 1;
            turns.stirred.notify_one();
            let _ = turns.now.subscribe().wait_for(|now| *now == links).await;
            turns.state.borrow_mut().no_longer_waits(links);
        }
        turns.state.borrow_mut().inside += 1;
        TopologyGuard { turns, wrote: Cell::new(false) }
    }
}

impl State {
    fn no_longer_waits(&mut self, links: Topology) {
        let left = self.waiting.get(&links).map_or(0, |waiting| waiting - 1);
        if left == 0 {
            self.waiting.remove(&links);
        } else {
            self.waiting.insert(links, left);
        }
    }
}

impl TopologyGuard<'_> {
    /// Records that this turn writes, so messages may be queued for the isolated server.
    pub fn record_write(&self) {
        self.wrote.set(true);
    }
}

impl Drop for TopologyGuard<'_> {
    fn drop(&mut self) {
        let mut state = self.turns.state.borrow_mut();
        state.inside -= 1;
        if self.wrote.get() {
            state.last_write_at = Some(Instant::now());
        }
        self.turns.stirred.notify_one();
    }
}

impl Drop for RegisteredTrace<'_> {
    fn drop(&mut self) {
        self.0.state.borrow_mut().players -= 1;
        self.0.stirred.notify_one();
    }
}
