//! Waiting requests, ordered by priority and then by waiting time. Holds no agent state.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::codec::Row;
use crate::limits;
use crate::types::{AgentId, SessionId, Time};

/// A session's request for an agent.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Seek {
    #[peer(1)]
    pub queue: String,
    /// Higher is served first.
    #[peer(2)]
    pub priority: i32,
    /// When the customer started waiting.
    #[peer(3)]
    pub since: Time,
    /// Gets the first offer, and is waited for as long as an offer lasts.
    #[peer(4)]
    pub prefer: Option<AgentId>,
    /// Agents who just declined or missed an offer; used only if nobody else is free.
    #[peer(5)]
    pub avoid: Vec<AgentId>,
    /// The queue's offer timeout, in milliseconds.
    #[peer(6)]
    pub offer_timeout: u64,
}

/// The smallest is served first.
pub(super) type QueuePosition = (Reverse<i32>, Time, SessionId);

/// A temporary restriction on which agents get the offer.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Hold {
    /// Any free agent may get it.
    Open,
    /// Only the preferred agent, until that time.
    Preferred(Time),
    /// No agent who declined, until that time.
    Declined(Time),
}

#[derive(Clone, Debug)]
struct Waiting {
    seek: Seek,
    hold: Hold,
    /// A proposal is under way.
    asked: bool,
}

impl Waiting {
    fn place(&self, session: SessionId) -> QueuePosition {
        (Reverse(self.seek.priority), self.seek.since, session)
    }
}

#[derive(Clone, Debug, Default)]
struct WaitQueue {
    all: BTreeSet<QueuePosition>,
    /// Requests that may be proposed to any agent.
    open: BTreeSet<QueuePosition>,
}

/// The waiting requests of all queues.
#[derive(Clone, Debug, Default)]
pub(super) struct Lines {
    seeks: BTreeMap<SessionId, Waiting>,
    lines: BTreeMap<String, WaitQueue>,
    /// Requests that wait for one agent only.
    preferring: BTreeMap<AgentId, BTreeSet<QueuePosition>>,
}

impl Lines {
    pub(super) fn len(&self) -> usize {
        self.seeks.len()
    }

    pub(super) fn knows(&self, session: SessionId) -> bool {
        self.seeks.contains_key(&session)
    }

    pub(super) fn is_same(&self, session: SessionId, seek: &Seek) -> bool {
        self.seeks.get(&session).is_some_and(|known| known.seek == *seek)
    }

    pub(super) fn is_asked(&self, session: SessionId) -> bool {
        self.seeks.get(&session).is_some_and(|known| known.asked)
    }

    pub(super) fn get(&self, session: SessionId) -> Option<&Seek> {
        self.seeks.get(&session).map(|known| &known.seek)
    }

    /// The agent whom the session still waits for.
    pub(super) fn prefers_now(&self, session: SessionId) -> Option<&AgentId> {
        let known = self.seeks.get(&session)?;
        matches!(known.hold, Hold::Preferred(_)).then_some(known.seek.prefer.as_ref())?
    }

    /// Whether agents who declined may get the offer again.
    pub(super) fn avoids_now(&self, session: SessionId) -> bool {
        self.seeks.get(&session).is_some_and(|known| matches!(known.hold, Hold::Declined(_)))
    }

    /// Adds a new request. Returns the time at which to call `waited` for it.
    pub(super) fn add(&mut self, session: SessionId, mut seek: Seek, asked: bool, now: Time) -> Option<Time> {
        seek.avoid.truncate(limits::AVOID_MAX);
        let prefers = seek.prefer.as_ref().is_some_and(|agent| !seek.avoid.contains(agent));
        let (hold, wake) = if prefers {
            let until = now.plus(seek.offer_timeout);
            (Hold::Preferred(until), Some(until))
        } else if seek.avoid.is_empty() {
            (Hold::Open, None)
        } else {
            let until = now.plus(limits::AVOID_PAUSE);
            (Hold::Declined(until), Some(until))
        };
        let waiting = Waiting { seek, hold, asked };
        let line = self.lines.entry(waiting.seek.queue.clone()).or_default();
        line.all.insert(waiting.place(session));
        self.seeks.insert(session, waiting);
        if !asked {
            self.list(session);
        }
        wake
    }

    /// Removes a request. Returns the time of its pending `waited` call.
    pub(super) fn remove(&mut self, session: SessionId) -> Option<Time> {
        self.unlist(session);
        let known = self.seeks.remove(&session)?;
        if let Some(line) = self.lines.get_mut(&known.seek.queue) {
            line.all.remove(&known.place(session));
            if line.all.is_empty() {
                self.lines.remove(&known.seek.queue);
            }
        }
        match known.hold {
            Hold::Open => None,
            Hold::Preferred(until) | Hold::Declined(until) => Some(until),
        }
    }

    /// Ends the request's restriction.
    pub(super) fn waited(&mut self, session: SessionId) {
        self.unlist(session);
        let Some(known) = self.seeks.get_mut(&session) else { return };
        known.hold = Hold::Open;
        if !known.asked {
            self.list(session);
        }
    }

    /// A proposal is under way.
    pub(super) fn ask(&mut self, session: SessionId) {
        self.unlist(session);
        if let Some(known) = self.seeks.get_mut(&session) {
            known.asked = true;
        }
    }

    /// Reopens a request whose proposal failed.
    pub(super) fn reopen(&mut self, session: SessionId) {
        let Some(known) = self.seeks.get_mut(&session) else { return };
        known.asked = false;
        self.list(session);
    }

    fn list(&mut self, session: SessionId) {
        let Some(known) = self.seeks.get(&session) else { return };
        let place = known.place(session);
        match (&known.hold, &known.seek.prefer) {
            (Hold::Preferred(_), Some(agent)) => {
                self.preferring.entry(agent.clone()).or_default().insert(place);
            }
            (Hold::Preferred(_), None) | (Hold::Open | Hold::Declined(_), _) => {
                if let Some(line) = self.lines.get_mut(&known.seek.queue) {
                    line.open.insert(place);
                }
            }
        }
    }

    fn unlist(&mut self, session: SessionId) {
        let Some(known) = self.seeks.get(&session) else { return };
        let place = known.place(session);
        if let Some(line) = self.lines.get_mut(&known.seek.queue) {
            line.open.remove(&place);
        }
        let Some(agent) = &known.seek.prefer else { return };
        if let Some(places) = self.preferring.get_mut(agent) {
            places.remove(&place);
            if places.is_empty() {
                self.preferring.remove(agent);
            }
        }
    }

    pub(super) fn position(&self, session: SessionId) -> Option<u32> {
        let known = self.seeks.get(&session)?;
        let ahead = self.lines.get(&known.seek.queue)?.all.range(..known.place(session)).count();
        u32::try_from(ahead + 1).ok()
    }

    pub(super) fn waiting(&self, queue: &str) -> u32 {
        self.lines.get(queue).map_or(0, |line| u32::try_from(line.all.len()).unwrap_or(u32::MAX))
    }

    /// The queues with a request that may be proposed.
    pub(super) fn open_queues(&self) -> impl Iterator<Item = &str> {
        self.lines.iter().filter(|(_, line)| !line.open.is_empty()).map(|(queue, _)| queue.as_str())
    }

    /// The queue's first request after `after` that may be proposed to any agent.
    pub(super) fn open_after(&self, queue: &str, after: Option<QueuePosition>) -> Option<QueuePosition> {
        use std::ops::Bound::{Excluded, Unbounded};
        let from = after.map_or(Unbounded, Excluded);
        self.lines.get(queue)?.open.range((from, Unbounded)).next().copied()
    }

    /// Each preferred agent, with the first request that waits for them.
    pub(super) fn preferred(&self) -> impl Iterator<Item = (&AgentId, QueuePosition)> {
        self.preferring.iter().filter_map(|(agent, places)| Some((agent, *places.first()?)))
    }

    /// The first request that waits for this agent only.
    pub(super) fn first_preferring(&self, agent: &AgentId) -> Option<QueuePosition> {
        self.preferring.get(agent)?.first().copied()
    }
}
