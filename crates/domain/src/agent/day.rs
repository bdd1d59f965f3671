//! The state of an agent's working day, and its field numbers in a checkpoint (see [`holdfast_base::codec`]). A
//! replay uses only `apply`, which accepts every event.

use std::collections::{BTreeMap, VecDeque};

use holdfast_base::codec::{Decoded, Fields, Row, Store, Writer};
use holdfast_base::limits;
use holdfast_base::types::{AgentId, ReservationId, ReservationPurpose, Seq, Time};

use super::event::{AgentEvent, AgentEventKind, ExternalWork, HeldReservation, ReleaseReason, Stage};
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
    pub day_number: u32,
    /// The last applied event.
    #[store(3)]
    pub seq: Seq,
    #[store(4)]
    pub last_at: Time,
    #[store(5)]
    pub opened_at: Time,
    #[store(6)]
    pub devices: BTreeMap<String, Device>,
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
    pub reservations: BTreeMap<ReservationId, Reservation>,
    /// Recently ended reservations, oldest first, at most `limits::AGENT_PAST_RESERVATIONS_MAX`.
    #[store(13)]
    pub past_reservations: VecDeque<(ReservationId, PastReservation)>,
    /// The last device signed out, so assignments are transferred. A lost connection does not set this.
    #[store(15)]
    pub has_signed_out: bool,
    /// Set when the day has ended: the reservations that carry over.
    #[store(14, put = put_carried_reservations, get = get_ended)]
    pub carried_reservations: Option<BTreeMap<ReservationId, HeldReservation>>,
    #[store(180)]
    pub external_work: BTreeMap<String, ExternalWork>,
    /// Offers that were missed since the agent last accepted one or became ready.
    #[store(181, default)]
    pub missed_offers: u32,
    #[store(182)]
    pub cooldown_until: Option<Time>,
}

/// What a day inherits from the previous one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CarriedOver {
    pub held: BTreeMap<ReservationId, HeldReservation>,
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
    pub held: HeldReservation,
    #[store(6)]
    pub stage_seq: Seq,
}

/// An ended reservation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PastReservation {
    /// The session released it permanently.
    Released,
    /// The session denied it, but may still engage it after receiving a duplicate of the request.
    Denied(HeldReservation),
}

/// Wraps the map in a row, to distinguish an empty map from `None`.
fn put_carried_reservations(
    ended: &Option<BTreeMap<ReservationId, HeldReservation>>,
    row: &mut Writer<'_, Store>,
    key: u64,
) {
    if let Some(held) = ended {
        row.nested(key, |row| row.put(1, held));
    }
}

fn get_ended(row: &Fields<'_, Store>, key: u64) -> Decoded<Option<BTreeMap<ReservationId, HeldReservation>>> {
    row.has(key).then(|| row.nested(key)?.get(1)).transpose()
}

impl AgentDay {
    /// A day without events.
    #[must_use]
    pub const fn new(agent: AgentId, run: u32) -> Self {
        Self {
            all: SavedAgentDay {
                agent,
                day_number: run,
                seq: Seq(0),
                last_at: Time(0),
                opened_at: Time(0),
                devices: BTreeMap::new(),
                ready: false,
                reason: None,
                capacity: 0,
                queues: Vec::new(),
                idle_since: Time(0),
                reservations: BTreeMap::new(),
                past_reservations: VecDeque::new(),
                has_signed_out: false,
                carried_reservations: None,
                external_work: BTreeMap::new(),
                missed_offers: 0,
                cooldown_until: None,
            },
        }
    }

    /// The checkpoint of this state.
    #[must_use]
    pub fn to_checkpoint(&self) -> SavedAgentDay {
        self.all.clone()
    }

    /// The checkpoint of this state, by reference.
    #[must_use]
    pub const fn as_checkpoint(&self) -> &SavedAgentDay {
        &self.all
    }

    /// The state of a checkpoint.
    #[must_use]
    pub const fn from_checkpoint(saved: SavedAgentDay) -> Self {
        Self { all: saved }
    }

    /// The last event applied.
    #[must_use]
    pub const fn seq(&self) -> Seq {
        self.all.seq
    }

    /// The time of the last event.
    #[must_use]
    pub const fn last_event_at(&self) -> Time {
        self.all.last_at
    }

    /// The agent whose day this is.
    #[must_use]
    pub const fn agent(&self) -> &AgentId {
        &self.all.agent
    }

    /// The number of this working day, counted from 1.
    #[must_use]
    pub const fn day_number(&self) -> u32 {
        self.all.day_number
    }

    /// The reservations that carry over, if the day has ended.
    #[must_use]
    pub const fn carried_reservations(&self) -> Option<&BTreeMap<ReservationId, HeldReservation>> {
        self.all.carried_reservations.as_ref()
    }

    /// The state that the next day inherits. It is empty until this day has ended.
    #[must_use]
    pub fn carried_over(&self) -> CarriedOver {
        let carried =
            |held: &BTreeMap<_, _>| CarriedOver { held: held.clone(), work: self.all.external_work.clone() };
        self.carried_reservations().map(carried).unwrap_or_default()
    }

    /// Whether the day has begun and is not over.
    #[must_use]
    pub const fn is_open(&self) -> bool {
        self.all.seq.0 > 0 && self.all.carried_reservations.is_none()
    }

    /// Signed-in devices by name.
    #[must_use]
    pub const fn devices(&self) -> &BTreeMap<String, Device> {
        &self.all.devices
    }

    /// Whether the agent is ready, and the reason.
    #[must_use]
    pub fn readiness(&self) -> (bool, Option<&str>) {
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
    pub const fn reservations(&self) -> &BTreeMap<ReservationId, Reservation> {
        &self.all.reservations
    }

    /// External work by name.
    #[must_use]
    pub const fn external_work(&self) -> &BTreeMap<String, ExternalWork> {
        &self.all.external_work
    }

    /// The weights of all reservations and external work.
    #[must_use]
    pub fn load(&self) -> Load {
        Load::compute(self.all.reservations.values().map(|known| &known.held), &self.all.external_work)
    }

    /// Unreserved capacity; 0 while no device is signed in.
    #[must_use]
    pub fn free_capacity(&self) -> u32 {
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
                day.external_work.clone_from(work);
            }
            AgentEventKind::SignedIn { device, capacity, queues } => {
                day.sign_in(device, Device { since: event.at, capacity: *capacity, queues: queues.clone() });
            }
            AgentEventKind::SignedOut { device, absent } => day.sign_out(device, *absent),
            AgentEventKind::State { ready, reason, .. } => {
                if *ready && !day.ready {
                    day.idle_since = event.at;
                    day.missed_offers = 0;
                }
                day.ready = *ready;
                day.reason.clone_from(reason);
            }
            AgentEventKind::Reserved { reservation, session, queue, deadline, terms } => {
                let session = *session;
                let queue = queue.clone();
                let deadline = *deadline;
                let held = HeldReservation {
                    session,
                    queue,
                    offer_deadline: deadline,
                    stage: Stage::Reserved,
                    terms: terms.clone(),
                };
                day.reservations.insert(*reservation, Reservation { held, stage_seq: event.seq });
            }
            AgentEventKind::Offered { reservation } => day.advance(*reservation, Stage::Offered),
            AgentEventKind::Engaged { reservation } => day.engage(*reservation),
            AgentEventKind::Released { reservation, why, is_offer_missed: missed, cooldown_until } => {
                day.release(*reservation, *why);
                day.missed_offers = day.missed_offers.saturating_add(u32::from(*missed));
                day.cooldown_until = day.cooldown_until.max(*cooldown_until);
            }
            AgentEventKind::BusySet { work, details } => {
                day.external_work.insert(work.clone(), *details);
            }
            AgentEventKind::BusyEnded { work, .. } => {
                day.external_work.remove(work);
                day.idle_since = event.at;
            }
            AgentEventKind::Ended { held } => day.carried_reservations = Some(held.clone()),
            AgentEventKind::Unknown(_) => {}
        }
    }
}

impl SavedAgentDay {
    fn begin(
        &mut self,
        agent: &AgentId,
        held: &BTreeMap<ReservationId, HeldReservation>,
        event: &AgentEvent,
    ) {
        self.agent = agent.clone();
        self.opened_at = event.at;
        self.idle_since = event.at;
        let carry = |(id, held): (&ReservationId, &HeldReservation)| {
            (*id, Reservation { held: held.clone(), stage_seq: event.seq })
        };
        self.reservations = held.iter().map(carry).collect();
    }

    fn sign_in(&mut self, device: &str, with: Device) {
        if self.devices.is_empty() {
            self.idle_since = with.since;
        }
        self.capacity = with.capacity;
        self.queues.clone_from(&with.queues);
        self.devices.insert(device.to_owned(), with);
        self.has_signed_out = false;
    }

    /// An agent without a signed-in device is not ready.
    fn sign_out(&mut self, device: &str, is_absent: bool) {
        self.devices.remove(device);
        if self.devices.is_empty() {
            self.ready = false;
            self.reason = None;
            self.has_signed_out |= !is_absent;
        }
    }

    fn advance(&mut self, id: ReservationId, stage: Stage) {
        if let Some(found) = self.reservations.get_mut(&id) {
            found.held.stage = stage;
            found.stage_seq = self.seq;
        } else if let Some(at) = self.past_reservations.iter().position(|(past, _)| *past == id) {
            // The session denied the reservation and then engaged it. Its later message wins.
            if let Some((_, PastReservation::Denied(held))) = self.past_reservations.remove(at) {
                self.reservations
                    .insert(id, Reservation { held: HeldReservation { stage, ..held }, stage_seq: self.seq });
            }
        }
    }

    fn engage(&mut self, id: ReservationId) {
        self.advance(id, Stage::Engaged);
        let Some(found) = self.reservations.get_mut(&id) else { return };
        found.held.terms.reasons = None;
        if found.held.terms.weight > 0 {
            self.idle_since = self.last_at;
        }
        if found.held.terms.purpose == ReservationPurpose::Offer {
            self.missed_offers = 0;
        }
    }

    fn release(&mut self, id: ReservationId, why: ReleaseReason) {
        let held = self.reservations.remove(&id).map(|found| found.held.without_reasons());
        if held.as_ref().is_some_and(|held| held.stage == Stage::Engaged && held.terms.weight > 0) {
            self.idle_since = self.last_at;
        }
        let past = match (why, held) {
            (ReleaseReason::Denied, Some(held)) => PastReservation::Denied(held),
            (ReleaseReason::Denied, None) | (ReleaseReason::BySession, _) => PastReservation::Released,
        };
        if let Some(known) = self.past_reservations.iter_mut().find(|(known, _)| *known == id) {
            known.1 = past;
            return;
        }
        self.past_reservations.push_back((id, past));
        if self.past_reservations.len() > limits::AGENT_PAST_RESERVATIONS_MAX {
            self.past_reservations.pop_front();
        }
    }
}
