//! The open conversations and signed-in agents, for the supervisor pages. Each worker records changes to its
//! journals, and a node collects them from the others while a page is open. The data is bounded and not
//! stored.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::Arc;

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::{AgentId, Role, SessionId, Time};
use holdfast_config::center::Center;
use holdfast_domain::agent::AgentDay;
use holdfast_domain::session::event::DeadlineKind;
use holdfast_domain::session::{Phase, Session};
use holdfast_runtime::watch;
use holdfast_store::journal::Epoch;
use parking_lot::Mutex;
use tokio::sync::Notify;

use crate::place;

/// The maximum number of conversations that a node reports per unit, counted separately for waiting and
/// non-waiting ones.
pub const UNIT_SESSIONS_MAX: usize = 200;

/// An open conversation.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct SessionOverview {
    #[peer(1)]
    pub id: SessionId,
    #[peer(2)]
    #[show]
    pub unit: String,
    #[peer(3)]
    #[show]
    pub service: String,
    /// The current or last queue.
    #[peer(4)]
    #[show]
    pub queue: Option<String>,
    #[peer(5)]
    pub agent: Option<AgentId>,
    /// The customer's nickname, while the customer is present.
    #[peer(6)]
    pub nick: Option<String>,
    #[peer(7)]
    pub created_at: Time,
    #[peer(8)]
    pub waiting_since: Option<Time>,
    #[peer(9)]
    pub is_wrapping_up: bool,
    #[peer(60)]
    pub missed_deadline: Option<DeadlineKind>,
    /// The messaging channel; `None` for a web chat.
    #[peer(70)]
    #[show]
    pub channel: Option<String>,
    /// The priority with which it was queued.
    #[peer(61, default)]
    pub priority: i32,
    /// The tag that raised it.
    #[peer(62, default)]
    pub priority_tag: Option<String>,
}

/// An agent whose working day is open.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct AgentOverview {
    #[peer(1)]
    pub agent: AgentId,
    #[peer(2)]
    pub is_signed_in: bool,
    #[peer(3)]
    pub is_ready: bool,
    #[peer(4)]
    pub reason: Option<String>,
    /// When the state last changed; unknown after a change of owner.
    #[peer(5)]
    pub state_since: Option<Time>,
    #[peer(6)]
    pub capacity: u32,
    #[peer(7)]
    pub reservations: u32,
    #[peer(8)]
    pub queues: Vec<String>,
    /// The weights of reservations and external work, if they differ from `reservations`.
    #[peer(180)]
    pub weighted_load: Option<u32>,
}

/// The conversations that wait in a queue.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Row)]
pub struct QueueTotals {
    #[peer(2)]
    pub count: u32,
    #[peer(3)]
    pub longest_wait_since: Option<Time>,
}

/// The conversations of a unit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Row)]
pub struct UnitTotals {
    #[peer(2)]
    pub waiting: u32,
    /// Those that are not waiting.
    #[peer(3)]
    pub open: u32,
}

/// The overview of one node, or of all nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct Overview {
    /// Longest wait first, limited by [`UNIT_SESSIONS_MAX`].
    #[peer(1)]
    pub sessions: Vec<SessionOverview>,
    #[peer(2)]
    pub agents: Vec<AgentOverview>,
    /// The queues that are not empty.
    #[peer(3)]
    pub queues: BTreeMap<String, QueueTotals>,
    /// Includes the conversations that `sessions` omits.
    #[peer(4)]
    pub units: BTreeMap<String, UnitTotals>,
    /// The shards whose owner did not respond, sorted. Such an owner may be stopping.
    #[peer(skip)]
    pub silent_shards: Vec<u16>,
    /// The total number of shards, if some are silent.
    #[peer(skip)]
    pub shard_count: u16,
}

/// Selects open conversations, regardless of [`UNIT_SESSIONS_MAX`]. Its fields extend `Request::Overview`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct SessionFilter {
    #[peer(170)]
    pub limit: usize,
    /// The conversations to select. If this is empty, the other fields select waiting conversations.
    #[peer(171)]
    pub sessions: Vec<SessionId>,
    #[peer(172)]
    pub units: Vec<String>,
    /// Empty matches any queue.
    #[peer(173)]
    pub queues: Vec<String>,
    /// The paging cursor: when the previous page's last conversation started waiting.
    #[peer(174)]
    pub after_time: Option<Time>,
    /// The paging cursor: the id of the previous page's last conversation.
    #[peer(175)]
    pub after_session: Option<SessionId>,
    /// Selects only those with a positive priority, the highest first.
    #[peer(176, default)]
    pub is_prioritized: bool,
}

impl SessionFilter {
    fn matches(&self, entry: &SessionOverview) -> bool {
        if !self.sessions.is_empty() {
            return self.sessions.contains(&entry.id);
        }
        entry.waiting_since.is_some()
            && (entry.waiting_since, Some(entry.id)) > (self.after_time, self.after_session)
            && (entry.priority > 0 || !self.is_prioritized)
            && self.units.contains(&entry.unit)
            && (self.queues.is_empty()
                || entry.queue.as_ref().is_some_and(|queue| self.queues.contains(queue)))
    }

    fn sort_key(&self, entry: &SessionOverview) -> (Option<Reverse<i32>>, Option<Time>, SessionId) {
        (self.is_prioritized.then_some(Reverse(entry.priority)), entry.waiting_since, entry.id)
    }

    /// The first matching conversations, longest wait first.
    #[must_use]
    pub fn select<'a>(&self, entries: impl Iterator<Item = &'a SessionOverview>) -> Vec<SessionOverview> {
        let mut found: Vec<&SessionOverview> = entries.filter(|entry| self.matches(entry)).collect();
        found.sort_unstable_by_key(|entry| self.sort_key(entry));
        found.dedup_by_key(|entry| entry.id);
        found.into_iter().take(self.limit).cloned().collect()
    }
}

/// The latest overview.
#[derive(Clone, Debug, Default)]
pub struct OverviewSnapshot {
    pub collected_at: Time,
    /// The same `Arc` is reused until the overview changes.
    pub overview: Arc<Overview>,
}

/// The records of this node's workers, and the combined overview while it has subscribers.
pub struct Overviews {
    shards: Box<[Mutex<ShardOverview>]>,
    snapshot: watch::Sender<OverviewSnapshot>,
    subscribed: Notify,
    expire_count: Mutex<u64>,
}

#[derive(Debug, Default)]
struct ShardOverview {
    epoch: Option<Epoch>,
    sessions: HashMap<SessionId, SessionOverview>,
    /// The ids in `sessions` that are waiting for an agent.
    waiting: HashSet<SessionId>,
    agents: HashMap<AgentId, AgentOverview>,
}

impl Overviews {
    /// For a node that owns none of the shards yet.
    #[must_use]
    pub fn new(shards: u16) -> Arc<Self> {
        let shards = (0..shards).map(|_| Mutex::default()).collect();
        Arc::new(Self {
            shards,
            snapshot: watch::channel(OverviewSnapshot::default()).0,
            subscribed: Notify::new(),
            expire_count: Mutex::new(0),
        })
    }

    /// Starts recording a shard, and discards the records of an earlier epoch.
    pub fn start_shard(&self, shard: u16, epoch: Epoch) {
        *self.shards[usize::from(shard)].lock() =
            ShardOverview { epoch: Some(epoch), ..ShardOverview::default() };
    }

    /// Stops recording a shard, unless a later epoch has started.
    pub fn stop_shard(&self, shard: u16, epoch: Epoch) {
        let mut part = self.shards[usize::from(shard)].lock();
        if part.epoch == Some(epoch) {
            *part = ShardOverview::default();
        }
    }

    /// Records the state of a session.
    pub fn record_session(&self, shard: u16, epoch: Epoch, session: &Session) {
        let mut part = self.shards[usize::from(shard)].lock();
        if part.epoch != Some(epoch) {
            return;
        }
        if !matches!(session.phase(), Phase::Online | Phase::Offline) || session.paused_parking().is_some() {
            part.sessions.remove(&session.id());
            part.waiting.remove(&session.id());
            return;
        }
        let is_same = part.sessions.get(&session.id()).is_some_and(|entry| entry.is_current_for(session));
        if !is_same {
            part.sessions.insert(session.id(), SessionOverview::of(session));
            part.waiting.remove(&session.id());
            part.waiting.extend(session.queue_and_wait_start().map(|_| session.id()));
        }
    }

    /// Removes a dormant session unless it is assigned; record lists still show it.
    pub fn remove_dormant(&self, shard: u16, epoch: Epoch, session: SessionId) {
        let mut part = self.shards[usize::from(shard)].lock();
        let is_unassigned = part.sessions.get(&session).is_some_and(|entry| entry.agent.is_none());
        if part.epoch == Some(epoch) && is_unassigned {
            part.sessions.remove(&session);
            part.waiting.remove(&session);
        }
    }

    /// Records the state of an agent.
    pub fn record_agent(&self, shard: u16, epoch: Epoch, day: &AgentDay) {
        let mut part = self.shards[usize::from(shard)].lock();
        if part.epoch != Some(epoch) {
            return;
        }
        if !day.is_open() {
            part.agents.remove(day.agent());
            return;
        }
        let entry = AgentOverview::of(day, part.agents.get(day.agent()));
        part.agents.insert(day.agent().clone(), entry);
    }

    /// The overview of this node.
    #[must_use]
    pub fn local(&self) -> Overview {
        let mut all = Overview::default();
        for part in &self.shards {
            let part = part.lock();
            all.agents.extend(part.agents.values().cloned());
            for entry in part.sessions.values() {
                all.add_to_totals(entry);
                all.sessions.push(entry.clone());
            }
        }
        all.sorted_and_limited()
    }

    /// An overview of this node that has only the selected conversations.
    #[must_use]
    pub fn filtered(&self, filter: &SessionFilter) -> Overview {
        let mut found: Vec<SessionOverview> = Vec::new();
        for id in &filter.sessions {
            let shard = place::shard_of_session(*id, self.shards.len() as u16);
            found.extend(self.shards[usize::from(shard)].lock().sessions.get(id).cloned());
        }
        // Keeps `found` sorted and within the limit, so that few entries are cloned.
        for part in self.shards.iter().filter(|_| filter.sessions.is_empty()) {
            let part = part.lock();
            for entry in part.waiting.iter().filter_map(|id| part.sessions.get(id)) {
                let key = filter.sort_key(entry);
                let position = found.partition_point(|other| filter.sort_key(other) < key);
                if position < filter.limit && filter.matches(entry) {
                    found.insert(position, entry.clone());
                    found.truncate(filter.limit);
                }
            }
        }
        Overview { sessions: filter.select(found.iter()), ..Overview::default() }
    }

    /// Subscribes to the overview of all nodes, which is collected only while there are subscribers.
    #[must_use]
    pub fn subscribe(&self) -> watch::Receiver<OverviewSnapshot> {
        let snapshot = self.snapshot.subscribe();
        self.subscribed.notify_one();
        snapshot
    }

    /// Completes when there is a subscriber.
    pub async fn wait_for_subscriber(&self) {
        while self.snapshot.receiver_count() == 0 {
            self.subscribed.notified().await;
        }
    }

    /// Called after an erasure. Removes the customers' nicknames from the latest overview, and makes new
    /// readers wait for the next overview.
    pub fn expire(&self) {
        let mut expiries = self.expire_count.lock();
        *expiries += 1;
        self.snapshot.send_if_modified(|snapshot| {
            snapshot.collected_at = Time(0);
            Arc::make_mut(&mut snapshot.overview).sessions.iter_mut().for_each(|entry| entry.nick = None);
            false
        });
    }

    /// The number of calls of [`Self::expire`].
    #[must_use]
    pub fn expire_count(&self) -> u64 {
        *self.expire_count.lock()
    }

    /// Collects an overview and publishes it, unless it has expired meanwhile.
    pub async fn refresh(&self, collect: impl Future<Output = (Time, Overview)>) {
        let before = *self.expire_count.lock();
        let (at, found) = collect.await;
        let expiries = self.expire_count.lock();
        if *expiries == before {
            self.publish(at, found);
        }
    }

    /// Publishes an overview to the subscribers.
    pub fn publish(&self, at: Time, found: Overview) {
        self.snapshot.send_modify(|snapshot| {
            snapshot.collected_at = at;
            if *snapshot.overview != found {
                snapshot.overview = Arc::new(found);
            }
        });
    }
}

impl Overview {
    /// Merges another node's overview. Both may report a session that has just moved.
    #[must_use]
    pub fn merged_with(mut self, other: Self) -> Self {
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
        self.silent_shards.extend(other.silent_shards);
        self.shard_count = self.shard_count.max(other.shard_count);
        self
    }

    /// Sorts by longest wait, removes duplicates and applies the limit per unit. Of the conversations that
    /// are not waiting, the overdue ones come first.
    #[must_use]
    pub fn sorted_and_limited(mut self) -> Self {
        self.sessions.sort_by_key(|entry| {
            let is_open = entry.waiting_since.is_none();
            (
                is_open,
                is_open && entry.missed_deadline.is_none(),
                entry.waiting_since.unwrap_or(entry.created_at),
                entry.id,
            )
        });
        let mut counts: HashMap<(String, bool), usize> = HashMap::new();
        let mut known = HashSet::new();
        self.sessions.retain(|entry| {
            let count = counts.entry((entry.unit.clone(), entry.waiting_since.is_some())).or_default();
            *count += 1;
            *count <= UNIT_SESSIONS_MAX && known.insert(entry.id)
        });
        self.agents.sort_by(|one, other| one.agent.cmp(&other.agent));
        self.agents.dedup_by(|one, other| one.agent == other.agent);
        self.silent_shards.sort_unstable();
        self
    }

    /// Finds an agent, after [`Self::sorted_and_limited`].
    #[must_use]
    pub fn agent(&self, agent: &AgentId) -> Option<&AgentOverview> {
        self.agents.binary_search_by(|entry| entry.agent.cmp(agent)).ok().map(|at| &self.agents[at])
    }

    /// The Available people of each queue that has any, ordered by name, without absent ones.
    #[must_use]
    pub fn available_by_queue(&self, center: &Center, now: Time) -> BTreeMap<String, Vec<AgentId>> {
        let mut teams = BTreeMap::<String, Vec<AgentId>>::new();
        for entry in self.agents.iter().filter(|entry| entry.is_signed_in && entry.is_ready) {
            for name in &entry.queues {
                if center
                    .queues
                    .get(name)
                    .is_some_and(|queue| center.is_at_work(&entry.agent, &queue.unit, now))
                {
                    teams.entry(name.clone()).or_default().push(entry.agent.clone());
                }
            }
        }
        teams
    }

    /// Whether the owner of this agent's journal did not respond.
    #[must_use]
    pub fn is_silent_about(&self, agent: &AgentId) -> bool {
        !self.silent_shards.is_empty()
            && self.silent_shards.binary_search(&place::shard_of_agent(agent, self.shard_count)).is_ok()
    }

    fn add_to_totals(&mut self, entry: &SessionOverview) {
        let totals = self.units.entry(entry.unit.clone()).or_default();
        if entry.waiting_since.is_none() {
            totals.open += 1;
            return;
        }
        totals.waiting += 1;
        if let Some(queue) = &entry.queue {
            self.queues
                .entry(queue.clone())
                .or_default()
                .add(QueueTotals { count: 1, longest_wait_since: entry.waiting_since });
        }
    }
}

impl QueueTotals {
    fn add(&mut self, other: Self) {
        self.count += other.count;
        self.longest_wait_since = self.longest_wait_since.into_iter().chain(other.longest_wait_since).min();
    }
}

impl SessionOverview {
    fn of(session: &Session) -> Self {
        Self {
            id: session.id(),
            unit: session.unit().to_owned(),
            service: session.service().to_owned(),
            queue: session.last_queue().map(str::to_owned),
            agent: session.assignment().map(|(agent, _)| agent.clone()),
            nick: customer_nick(session).map(str::to_owned),
            created_at: session.created_at(),
            waiting_since: session.queue_and_wait_start().map(|(_, since)| since),
            is_wrapping_up: session.phase() == Phase::Offline,
            missed_deadline: session.missed_deadline(),
            channel: session.channel().map(|channel| channel.name.clone()),
            priority: session.queued_priority().0,
            priority_tag: session.queued_priority().1.map(|it| it.tag.clone()),
        }
    }

    /// Whether it is up to date. Runs for every message, so it does not allocate.
    fn is_current_for(&self, session: &Session) -> bool {
        self.agent.as_ref() == session.assignment().map(|(agent, _)| agent)
            && self.queue.as_deref() == session.last_queue()
            && self.nick.as_deref() == customer_nick(session)
            && self.waiting_since == session.queue_and_wait_start().map(|(_, since)| since)
            && self.missed_deadline == session.missed_deadline()
            && self.priority == session.queued_priority().0
            && self.priority_tag.as_ref() == session.queued_priority().1.map(|it| &it.tag)
            && self.is_wrapping_up == (session.phase() == Phase::Offline)
    }
}

fn customer_nick(session: &Session) -> Option<&str> {
    session.parties().find(|(party, _)| party.role == Role::Customer).map(|(party, _)| party.nick.as_str())
}

impl AgentOverview {
    /// The capacity in use.
    #[must_use]
    pub fn load(&self) -> u32 {
        self.weighted_load.unwrap_or(self.reservations)
    }

    fn of(day: &AgentDay, before: Option<&Self>) -> Self {
        let (is_ready, reason) = day.readiness();
        let is_signed_in = !day.devices().is_empty();
        let is_same = before.map(|before| {
            (before.is_signed_in, before.is_ready, before.reason.as_deref())
                == (is_signed_in, is_ready, reason)
        });
        let since = match (before, is_same) {
            (Some(before), Some(true)) => before.state_since,
            (Some(_), _) => Some(day.last_event_at()),
            // Without a previous record, the time is known only if the last event was the sign-in.
            (None, _) => day
                .devices()
                .values()
                .map(|device| device.since)
                .min()
                .filter(|at| *at == day.last_event_at()),
        };
        let reservations = u32::try_from(day.reservations().len()).unwrap_or(u32::MAX);
        Self {
            agent: day.agent().clone(),
            is_signed_in,
            is_ready,
            reason: reason.map(str::to_owned),
            state_since: since,
            capacity: day.capacity(),
            reservations,
            weighted_load: Some(day.load().total()).filter(|load| *load != reservations),
            queues: day.queues().to_vec(),
        }
    }
}
