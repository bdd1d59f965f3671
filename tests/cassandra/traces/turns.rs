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
    firewall: Firewall,
    /// How long a server queues a message for an unreachable peer.
    message_expiry: Duration,
    state: RefCell<State>,
    topology: watch::Sender<Topology>,
    changed: tokio::sync::Notify,
}

#[derive(Default)]
struct State {
    trace_count: usize,
    active_guards: usize,
    waiting: BTreeMap<Topology, usize>,
    last_write_at: Option<Instant>,
    changes: usize,
}

pub struct RegisteredTrace<'a>(&'a Scheduler);

pub struct TopologyGuard<'a> {
    scheduler: &'a Scheduler,
    wrote: Cell<bool>,
}

impl Scheduler {
    pub fn new(firewall: Firewall, expiry: Duration) -> Self {
        let state = RefCell::default();
        let changed = tokio::sync::Notify::new();
        Self {
            firewall,
            message_expiry: expiry,
            state,
            topology: watch::Sender::new(Topology::Connected),
            changed,
        }
    }

    /// Registers a trace. All traces must register before any of them requests a topology.
    pub fn register(&self) -> RegisteredTrace<'_> {
        self.state.borrow_mut().trace_count += 1;
        RegisteredTrace(self)
    }

    /// Schedules until every trace has finished. Returns the number of topology changes.
    pub async fn run(&self) -> usize {
        loop {
            let wanted = self.state.borrow().most_requested();
            match wanted {
                Some(topology) => self.change(topology).await,
                None if self.state.borrow().trace_count == 0 => return self.state.borrow().changes,
                None => self.changed.notified().await,
            }
        }
    }

    async fn change(&self, topology: Topology) {
        let sent = self.state.borrow_mut().last_write_at.take();
        if let Some(sent) = sent {
            // Messages queued for the isolated server must expire before it is reconnected.
            let over = sent + self.message_expiry + IN_FLIGHT_MARGIN;
            let _ = tokio::time::timeout_at(over, std::future::pending::<()>()).await;
        }
        self.firewall.set(topology);
        self.state.borrow_mut().changes += 1;
        self.topology.send_replace(topology);
        // Let the waiting traces start before choosing the next topology.
        while self.state.borrow().waiting.contains_key(&topology) {
            tokio::task::yield_now().await;
        }
    }
}

impl State {
    /// The most requested topology, once every trace is waiting for a change.
    fn most_requested(&self) -> Option<Topology> {
        let waiting = self.waiting.values().sum::<usize>();
        let most = self.waiting.iter().max_by_key(|(_, waiting)| **waiting).map(|(topology, _)| *topology);
        most.filter(|_| self.active_guards == 0 && waiting == self.trace_count)
    }
}

impl RegisteredTrace<'_> {
    pub async fn wait_for_topology(&self, topology: Topology) -> TopologyGuard<'_> {
        let scheduler = self.0;
        if *scheduler.topology.borrow() != topology {
            *scheduler.state.borrow_mut().waiting.entry(topology).or_default() += 1;
            scheduler.changed.notify_one();
            let _ = scheduler.topology.subscribe().wait_for(|now| *now == topology).await;
            scheduler.state.borrow_mut().remove_waiter(topology);
        }
        scheduler.state.borrow_mut().active_guards += 1;
        TopologyGuard { scheduler, wrote: Cell::new(false) }
    }
}

impl State {
    fn remove_waiter(&mut self, topology: Topology) {
        let left = self.waiting.get(&topology).map_or(0, |waiting| waiting - 1);
        if left == 0 {
            self.waiting.remove(&topology);
        } else {
            self.waiting.insert(topology, left);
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
        let mut state = self.scheduler.state.borrow_mut();
        state.active_guards -= 1;
        if self.wrote.get() {
            state.last_write_at = Some(Instant::now());
        }
        self.scheduler.changed.notify_one();
    }
}

impl Drop for RegisteredTrace<'_> {
    fn drop(&mut self) {
        self.0.state.borrow_mut().trace_count -= 1;
        self.0.changed.notify_one();
    }
}
