//! Who waits, who works and what is open, for the pages of those who supervise. Each worker writes down how its journals stand, when that
//! changes; a node asks the others for theirs while somebody looks. Soft state, bounded: nobody's work depends on it.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use parking_lot::Mutex;
use tokio::sync::Notify;

use crate::agent::AgentDay;
use crate::runtime::watch;
use crate::session::{Phase, Session};
use crate::shard::api::place;
use crate::store::journal::Epoch;
use crate::types::{AgentId, Role, SessionId, Time};

/// Conversations that wait, and as many others, that one node tells of each unit: those who wait longest.
pub const LINES_OF_UNIT: usize = 200;

/// An open conversation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SessionLine {
    /// Which.
    pub id: SessionId,
    /// The part of the company that may see it.
    pub unit: String,
    /// The entry point.
    pub service: String,
    /// Where it waits, or last waited.
    pub queue: Option<String>,
    /// Whose work it is.
    pub agent: Option<AgentId>,
    /// The customer's nickname, while they are there.
    pub nick: Option<String>,
    /// When it began.
    pub since: Time,
    /// Since when it waits for an agent, if it does.
    pub waits: Option<Time>,
    /// Whether the chat is over and the work goes on.
    pub is_offline: bool,
}

/// An agent whose day is open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AgentLine {
    /// Who.
    pub agent: AgentId,
    /// Whether a device is signed in.
    pub is_here: bool,
    /// Whether offers may come.
    pub is_ready: bool,
    /// The reason given.
    pub reason: Option<String>,
    /// Since when that is so; unknown after the journal has changed its owner, until it changes again.
    pub since: Option<Time>,
    /// How many at once.
    pub capacity: u32,
    /// How many now.
    pub busy: u32,
    /// The queues served.
    pub queues: Vec<String>,
}

/// How many wait in a queue, and since when the first of them does.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Waiting {
    /// How many.
    pub count: u32,
    /// The longest wait began then.
    pub since: Option<Time>,
}

/// How many conversations a unit has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Totals {
    /// Waiting for an agent.
    pub waiting: u32,
    /// All others.
    pub open: u32,
}

/// What one node knows, or all of them together.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Overview {
    /// Conversations, those who wait longest first; of each unit so many.
    pub sessions: Vec<SessionLine>,
    /// Agents whose day is open.
    pub agents: Vec<AgentLine>,
    /// Queues in which somebody waits.
    pub queues: BTreeMap<String, Waiting>,
    /// How many conversations each unit has, those that are left out included.
    pub units: BTreeMap<String, Totals>,
    /// Shards whose owner did not answer, sorted: it is of an earlier release, or on its way out.
    pub silent: Vec<u16>,
    /// How many shards there are, where some are missing.
    pub shards: u16,
}

/// What was found last, and when somebody last looked.
#[derive(Clone, Debug, Default)]
pub struct Seen {
    /// When.
    pub at: Time,
    /// What; the same value for as long as nothing changes.
    pub overview: Arc<Overview>,
}

/// What the workers of this node have written down, and what all nodes together know while somebody looks.
pub struct Overviews {
    shards: Box<[Mutex<Part>]>,
    seen: watch::Sender<Seen>,
    wanted: Notify,
}

/// What the worker of one shard has written down.
#[derive(Debug, Default)]
struct Part {
    epoch: Option<Epoch>,
    sessions: HashMap<SessionId, SessionLine>,
    agents: HashMap<AgentId, AgentLine>,
}

impl Overviews {
    /// Of a node with so many shards, none of which is here yet.
    #[must_use]
    pub fn new(shards: u16) -> Arc<Self> {
        let shards = (0..shards).map(|_| Mutex::default()).collect();
        Arc::new(Self { shards, seen: watch::channel(Seen::default()).0, wanted: Notify::new() })
    }

    /// A shard is here from now on; what an earlier epoch knew is forgotten.
    pub fn enter(&self, shard: u16, epoch: Epoch) {
        *self.shards[usize::from(shard)].lock() = Part { epoch: Some(epoch), ..Part::default() };
    }

    /// A shard is not here any more, unless a later epoch of it is.
    pub fn leave(&self, shard: u16, epoch: Epoch) {
        let mut part = self.shards[usize::from(shard)].lock();
        if part.epoch == Some(epoch) {
            *part = Part::default();
        }
    }

    /// Writes down how a session stands.
    pub fn session(&self, (shard, epoch): (u16, Epoch), session: &Session) {
        let mut part = self.shards[usize::from(shard)].lock();
        if part.epoch != Some(epoch) {
            return;
        }
        if !matches!(session.phase(), Phase::Online | Phase::Offline) {
            part.sessions.remove(&session.id());
            return;
        }
        let is_same = part.sessions.get(&session.id()).is_some_and(|line| line.is_of(session));
        if !is_same {
            part.sessions.insert(session.id(), SessionLine::of(session));
        }
    }

    /// A session sleeps: nobody is there and nothing is due. Unless it is somebody's work, lists of records know enough of it.
    pub fn sleeps(&self, (shard, epoch): (u16, Epoch), session: SessionId) {
        let mut part = self.shards[usize::from(shard)].lock();
        let is_free = part.sessions.get(&session).is_some_and(|line| line.agent.is_none());
        if part.epoch == Some(epoch) && is_free {
            part.sessions.remove(&session);
        }
    }

    /// Writes down how an agent stands.
    pub fn agent(&self, (shard, epoch): (u16, Epoch), day: &AgentDay) {
        let mut part = self.shards[usize::from(shard)].lock();
        if part.epoch != Some(epoch) {
            return;
        }
        if !day.is_open() {
            part.agents.remove(day.agent());
            return;
        }
        let line = AgentLine::of(day, part.agents.get(day.agent()));
        part.agents.insert(day.agent().clone(), line);
    }

    /// What the workers of this node have written down.
    #[must_use]
    pub fn here(&self) -> Overview {
        let mut all = Overview::default();
        for part in &self.shards {
            let part = part.lock();
            all.agents.extend(part.agents.values().cloned());
            for line in part.sessions.values() {
                all.count(line);
                all.sessions.push(line.clone());
            }
        }
        all.in_order()
    }

    /// Follows what all nodes together know. It is looked for while somebody does.
    #[must_use]
    pub fn follow(&self) -> watch::Receiver<Seen> {
        let seen = self.seen.subscribe();
        self.wanted.notify_one();
        seen
    }

    /// Ends when somebody follows.
    pub async fn wanted(&self) {
        while self.seen.receiver_count() == 0 {
            self.wanted.notified().await;
        }
    }

    /// Tells those who follow what was found.
    pub fn tell(&self, at: Time, found: Overview) {
        self.seen.send_modify(|seen| {
            seen.at = at;
            if *seen.overview != found {
                seen.overview = Arc::new(found);
            }
        });
    }
}

impl Overview {
    /// With what another node knows. A session that has just moved is told by both: it is shown once.
    #[must_use]
    pub fn with(mut self, other: Self) -> Self {
        self.sessions.extend(other.sessions);
        self.agents.extend(other.agents);
        for (queue, waiting) in other.queues {
            self.queues.entry(queue).or_default().add(waiting);
        }
        for (unit, totals) in other.units {
            let known = self.units.entry(unit).or_default();
            known.waiting += totals.waiting;
            known.open += totals.open;
        }
        self.silent.extend(other.silent);
        self.shards = self.shards.max(other.shards);
        self
    }

    /// Those who wait longest first, each once, and of each unit no more than so many.
    #[must_use]
    pub fn in_order(mut self) -> Self {
        self.sessions.sort_by_key(|line| (line.waits.is_none(), line.waits.unwrap_or(line.since), line.id));
        let mut told: HashMap<(String, bool), usize> = HashMap::new();
        let mut known = std::collections::HashSet::new();
        self.sessions.retain(|line| {
            let count = told.entry((line.unit.clone(), line.waits.is_some())).or_default();
            *count += 1;
            *count <= LINES_OF_UNIT && known.insert(line.id)
        });
        self.agents.sort_by(|one, other| one.agent.cmp(&other.agent));
        self.agents.dedup_by(|one, other| one.agent == other.agent);
        self.silent.sort_unstable();
        self
    }

    /// Whether whoever knows how this agent stands did not tell.
    #[must_use]
    pub fn is_silent_about(&self, agent: &AgentId) -> bool {
        !self.silent.is_empty()
            && self.silent.binary_search(&place::shard_of_agent(agent, self.shards)).is_ok()
    }

    fn count(&mut self, line: &SessionLine) {
        let totals = self.units.entry(line.unit.clone()).or_default();
        if line.waits.is_none() {
            totals.open += 1;
            return;
        }
        totals.waiting += 1;
        if let Some(queue) = &line.queue {
            self.queues.entry(queue.clone()).or_default().add(Waiting { count: 1, since: line.waits });
        }
    }
}

impl Waiting {
    fn add(&mut self, other: Self) {
        self.count += other.count;
        self.since = self.since.into_iter().chain(other.since).min();
    }
}

impl SessionLine {
    fn of(session: &Session) -> Self {
        Self {
            id: session.id(),
            unit: session.unit().to_owned(),
            service: session.service().to_owned(),
            queue: session.place().map(str::to_owned),
            agent: session.assigned().map(|(agent, _)| agent.clone()),
            nick: customer(session).map(str::to_owned),
            since: session.born_at(),
            waits: session.waits_since().map(|(_, since)| since),
            is_offline: session.phase() == Phase::Offline,
        }
    }

    /// Whether it says what the session says now; for each message that is said, so without a copy.
    fn is_of(&self, session: &Session) -> bool {
        self.agent.as_ref() == session.assigned().map(|(agent, _)| agent)
            && self.queue.as_deref() == session.place()
            && self.nick.as_deref() == customer(session)
            && self.waits == session.waits_since().map(|(_, since)| since)
            && self.is_offline == (session.phase() == Phase::Offline)
    }
}

fn customer(session: &Session) -> Option<&str> {
    session.parties().find(|(party, _)| party.role == Role::Customer).map(|(party, _)| party.nick.as_str())
}

impl AgentLine {
    fn of(day: &AgentDay, before: Option<&Self>) -> Self {
        let (is_ready, reason) = day.state();
        let is_here = !day.signed_in().is_empty();
        let is_same = before.map(|before| {
            (before.is_here, before.is_ready, before.reason.as_deref()) == (is_here, is_ready, reason)
        });
        let since = match (before, is_same) {
            (Some(before), Some(true)) => before.since,
            (Some(_), _) => Some(day.last_at()),
            // Whoever has just signed in has no other state behind them.
            (None, _) => {
                day.signed_in().values().map(|device| device.since).min().filter(|at| *at == day.last_at())
            }
        };
        Self {
            agent: day.agent().clone(),
            is_here,
            is_ready,
            reason: reason.map(str::to_owned),
            since,
            capacity: day.capacity(),
            busy: u32::try_from(day.held().len()).unwrap_or(u32::MAX),
            queues: day.queues().to_vec(),
        }
    }
}
