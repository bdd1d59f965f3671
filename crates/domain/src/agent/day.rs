//! The state of an agent's working day, and its field numbers in a checkpoint (see [`holdfast_base::codec`]). A
//! replay uses only `apply`, which accepts every event.

use std::collections::{BTreeMap, VecDeque};

use holdfast_base::codec::{Decoded, Fields, Row, Store, Writer};
use holdfast_base::limits;
use holdfast_base::types::{AgentId, Purpose, ReservationId, Seq, Time};

use super::event::{AgentEvent, AgentEventKind, ExternalWork, Held, ReleaseReason, Stage};
use super::load::Load;

/// An agent's working day, derived from events. State that a takeover may lose is in `DevicePresence`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AgentDay {
    pub(super) all: SavedAgentDay,
}

/// The content of a checkpoint.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct SavedAgentDay {
    #[store(1)]
    pub agent: AgentId,
    /// The number of this working day, counted from 1.
    #[store(2)]
    pub run: u32,
    /// The last applied event.
    #[store(3)]
    pub seq: Seq,
    #[store(4)]
    pub last_at: Time,
    #[store(5)]
    pub opened_at: Time,
    /// Signed-in devices by name.
    #[store(6)]
    pub devices: BTreeMap<String, Device>,
    /// Whether the agent accepts offers.
    #[store(7)]
    pub ready: bool,
    #[store(8)]
    pub reason: Option<String>,
    /// Concurrent interactions, as of the latest sign-in.
    #[store(9)]
    pub capacity: u32,
    /// The agent's queues, as of the latest sign-in.
    #[store(10)]
    pub queues: Vec<String>,
    /// When the agent last became ready, was assigned work or finished work. It determines which agent gets
    /// the next offer.
    #[store(11)]
    pub idle_since: Time,
    /// Reservations that use capacity.
    #[store(12)]
    pub held: BTreeMap<ReservationId, Reservation>,
    /// Recently ended reservations, oldest first, at most `limits::AGENT_PAST_MAX`.
    #[store(13)]
    pub past: VecDeque<(ReservationId, Past)>,
    /// The last device signed out, so assignments are transferred. A lost connection does not set this.
    #[store(15)]
    pub left: bool,
    /// Set when the day has ended: the reservations that carry over.
    #[store(14, put = put_ended, get = get_ended)]
    pub ended: Option<BTreeMap<ReservationId, Held>>,
    /// External work by name.
    #[store(180)]
    pub work: BTreeMap<String, ExternalWork>,
    /// Offers that were missed since the agent last accepted one or became ready.
    #[store(181, default)]
    pub missed: u32,
    /// The end of the latest cooldown.
    #[store(182)]
    pub cooldown_until: Option<Time>,
}

/// What a day inherits from the previous one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CarriedOver {
    pub held: BTreeMap<ReservationId, Held>,
    pub work: BTreeMap<String, ExternalWork>,
}

impl CarriedOver {
    /// Whether nothing takes capacity.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.held.is_empty() && self.work.is_empty()
    }
}

/// A signed-in device, with the capacity and queues of its sign-in.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Device {
    #[store(2)]
    pub since: Time,
    #[store(3)]
    pub capacity: u32,
    #[store(4)]
    pub queues: Vec<String>,
}

/// An active reservation.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Reservation {
    #[store(2, flatten)]
    pub held: Held,
    /// The event that set its current stage.
    #[store(6)]
    pub by: Seq,
}

/// An ended reservation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Past {
    /// The session released it permanently.
    Over,
    /// The session denied it, but may still engage it after receiving a duplicate of the request.
    Denied(Held),
}

/// Wraps the map in a row, to distinguish an empty map from `None`.
fn put_ended(ended: &Option<BTreeMap<ReservationId, Held>>, row: &mut Writer<'_, Store>, key: u64) {
    if let Some(held) = ended {
        row.nested(key, |row| row.put(1, held));
    }
}

fn get_ended(row: &Fields<'_, Store>, key: u64) -> Decoded<Option<BTreeMap<ReservationId, Held>>> {
    row.has(key).then(|| row.nested(key)?.get(1)).transpose()
}

impl AgentDay {
    /// A day without events.
    #[must_use]
    pub const fn new(agent: AgentId, run: u32) -> Self {
        Self {
            all: SavedAgentDay {
                agent,
                run,
                seq: Seq(0),
                last_at: Time(0),
                opened_at: Time(0),
                devices: BTreeMap::new(),
                ready: false,
                reason: None,
                capacity: 0,
                queues: Vec::new(),
                idle_since: Time(0),
                held: BTreeMap::new(),
                past: VecDeque::new(),
                left: false,
                ended: None,
                work: BTreeMap::new(),
                missed: 0,
                cooldown_until: None,
            },
        }
    }

    /// The checkpoint of this state.
    #[must_use]
    pub fn save(&self) -> SavedAgentDay {
        self.all.clone()
    }

    /// The checkpoint of this state, by reference.
    #[must_use]
    pub const fn saved(&self) -> &SavedAgentDay {
        &self.all
    }

    /// The state of a checkpoint.
    #[must_use]
    pub const fn open(saved: SavedAgentDay) -> Self {
        Self { all: saved }
    }

    /// The last event applied.
    #[must_use]
    pub const fn seq(&self) -> Seq {
        self.all.seq
    }

    /// The time of the last event.
    #[must_use]
    pub const fn last_at(&self) -> Time {
        self.all.last_at
    }

    /// The agent whose day this is.
    #[must_use]
    pub const fn agent(&self) -> &AgentId {
        &self.all.agent
    }

    /// The number of this working day, counted from 1.
    #[must_use]
    pub const fn run(&self) -> u32 {
        self.all.run
    }

    /// The reservations that carry over, if the day has ended.
    #[must_use]
    pub const fn ended(&self) -> Option<&BTreeMap<ReservationId, Held>> {
        self.all.ended.as_ref()
    }

    /// The state that the next day inherits. It is empty until this day has ended.
    #[must_use]
    pub fn carried_over(&self) -> CarriedOver {
        let carried = |held: &BTreeMap<_, _>| CarriedOver { held: held.clone(), work: self.all.work.clone() };
        self.ended().map(carried).unwrap_or_default()
    }

    /// Whether the day has begun and is not over.
    #[must_use]
    pub const fn is_open(&self) -> bool {
        self.all.seq.0 > 0 && self.all.ended.is_none()
    }

    /// Signed-in devices by name.
    #[must_use]
    pub const fn signed_in(&self) -> &BTreeMap<String, Device> {
        &self.all.devices
    }

    /// Whether the agent is ready, and the reason.
    #[must_use]
    pub fn state(&self) -> (bool, Option<&str>) {
        (self.all.ready, self.all.reason.as_deref())
    }

    /// The number of concurrent interactions.
    #[must_use]
    pub const fn capacity(&self) -> u32 {
        self.all.capacity
    }

    /// The queues served.
    #[must_use]
    pub fn queues(&self) -> &[String] {
        &self.all.queues
    }

    /// Reservations that take capacity now.
    #[must_use]
    pub const fn held(&self) -> &BTreeMap<ReservationId, Reservation> {
        &self.all.held
    }

    /// External work by name.
    #[must_use]
    pub const fn work(&self) -> &BTreeMap<String, ExternalWork> {
        &self.all.work
    }

    /// The weights of all reservations and external work.
    #[must_use]
    pub fn load(&self) -> Load {
        Load::of(self.all.held.values().map(|known| &known.held), &self.all.work)
    }

    /// Unreserved capacity; 0 while no device is signed in.
    #[must_use]
    pub fn free(&self) -> u32 {
        if self.all.devices.is_empty() || !self.is_open() {
            return 0;
        }
        self.all.capacity.saturating_sub(self.load().total())
    }

    /// Applies an event. Never fails or panics.
    pub fn apply(&mut self, event: &AgentEvent) {
        let day = &mut self.all;
        day.seq = event.seq;
        day.last_at = day.last_at.max(event.at);
        match &event.what {
            AgentEventKind::Opened { agent, held, work } => {
                day.begin(agent, held, event);
                day.work.clone_from(work);
            }
            AgentEventKind::SignedIn { device, capacity, queues } => {
                day.sign_in(device, Device { since: event.at, capacity: *capacity, queues: queues.clone() });
            }
            AgentEventKind::SignedOut { device, absent } => day.sign_out(device, *absent),
            AgentEventKind::State { ready, reason, .. } => {
                if *ready && !day.ready {
                    day.idle_since = event.at;
                    day.missed = 0;
                }
                day.ready = *ready;
                day.reason.clone_from(reason);
            }
            AgentEventKind::Reserved { reservation, session, queue, deadline, terms } => {
                let session = *session;
                let queue = queue.clone();
                let deadline = *deadline;
                let held = Held { session, queue, deadline, stage: Stage::Reserved, terms: terms.clone() };
                day.held.insert(*reservation, Reservation { held, by: event.seq });
            }
            AgentEventKind::Offered { reservation } => day.advance(*reservation, Stage::Offered),
            AgentEventKind::Engaged { reservation } => day.engage(*reservation),
            AgentEventKind::Released { reservation, why, missed, cooldown_until } => {
                day.release(*reservation, *why);
                day.missed = day.missed.saturating_add(u32::from(*missed));
                day.cooldown_until = day.cooldown_until.max(*cooldown_until);
            }
            AgentEventKind::BusySet { work, details } => {
                day.work.insert(work.clone(), *details);
            }
            AgentEventKind::BusyEnded { work, .. } => {
                day.work.remove(work);
                day.idle_since = event.at;
            }
            AgentEventKind::Ended { held } => day.ended = Some(held.clone()),
            AgentEventKind::Unknown(_) => {}
        }
    }
}

impl SavedAgentDay {
    fn begin(&mut self, agent: &AgentId, held: &BTreeMap<ReservationId, Held>, event: &AgentEvent) {
        self.agent = agent.clone();
        self.opened_at = event.at;
        self.idle_since = event.at;
        let carry =
            |(id, held): (&ReservationId, &Held)| (*id, Reservation { held: held.clone(), by: event.seq });
        self.held = held.iter().map(carry).collect();
    }

    fn sign_in(&mut self, device: &str, with: Device) {
        if self.devices.is_empty() {
            self.idle_since = with.since;
        }
        self.capacity = with.capacity;
        self.queues.clone_from(&with.queues);
        self.devices.insert(device.to_owned(), with);
        self.left = false;
    }

    /// An agent without a signed-in device is not ready.
    fn sign_out(&mut self, device: &str, is_absent: bool) {
        self.devices.remove(device);
        if self.devices.is_empty() {
            self.ready = false;
            self.reason = None;
            self.left |= !is_absent;
        }
    }

    fn advance(&mut self, id: ReservationId, stage: Stage) {
        if let Some(found) = self.held.get_mut(&id) {
            found.held.stage = stage;
            found.by = self.seq;
        } else if let Some(at) = self.past.iter().position(|(past, _)| *past == id) {
            // The session denied the reservation and then engaged it. Its later message wins.
            if let Some((_, Past::Denied(held))) = self.past.remove(at) {
                self.held.insert(id, Reservation { held: Held { stage, ..held }, by: self.seq });
            }
        }
    }

    fn engage(&mut self, id: ReservationId) {
        self.advance(id, Stage::Engaged);
        let Some(found) = self.held.get_mut(&id) else { return };
        found.held.terms.reasons = None;
        if found.held.terms.weight > 0 {
            self.idle_since = self.last_at;
        }
        if found.held.terms.purpose == Purpose::Offer {
            self.missed = 0;
        }
    }

    fn release(&mut self, id: ReservationId, why: ReleaseReason) {
        let held = self.held.remove(&id).map(|found| found.held.without_reasons());
        if held.as_ref().is_some_and(|held| held.stage == Stage::Engaged && held.terms.weight > 0) {
            self.idle_since = self.last_at;
        }
        let past = match (why, held) {
            (ReleaseReason::Denied, Some(held)) => Past::Denied(held),
            (ReleaseReason::Denied, None) | (ReleaseReason::Session, _) => Past::Over,
        };
        if let Some(known) = self.past.iter_mut().find(|(known, _)| *known == id) {
            known.1 = past;
            return;
        }
        self.past.push_back((id, past));
        if self.past.len() > limits::AGENT_PAST_MAX {
            self.past.pop_front();
        }
    }
}
