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
    pub(super) state: SavedAgentDay,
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
    pub last_event_at: Time,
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
    #[store(14, put = put_carried_reservations, get = get_carried_reservations)]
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
    pub reservations: BTreeMap<ReservationId, HeldReservation>,
    pub external_work: BTreeMap<String, ExternalWork>,
}

impl CarriedOver {
    /// Whether nothing takes capacity.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.reservations.is_empty() && self.external_work.is_empty()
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
    carried: &Option<BTreeMap<ReservationId, HeldReservation>>,
    row: &mut Writer<'_, Store>,
    key: u64,
) {
    if let Some(held) = carried {
        row.nested(key, |row| row.put(1, held));
    }
}

fn get_carried_reservations(
    row: &Fields<'_, Store>,
    key: u64,
) -> Decoded<Option<BTreeMap<ReservationId, HeldReservation>>> {
    row.has(key).then(|| row.nested(key)?.get(1)).transpose()
}

impl AgentDay {
    /// A day without events.
    #[must_use]
    pub const fn new(agent: AgentId, day_number: u32) -> Self {
        Self {
            state: SavedAgentDay {
                agent,
                day_number,
                seq: Seq(0),
                last_event_at: Time(0),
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
        self.state.clone()
    }

    /// The checkpoint of this state, by reference.
    #[must_use]
    pub const fn as_checkpoint(&self) -> &SavedAgentDay {
        &self.state
    }

    /// The state of a checkpoint.
    #[must_use]
    pub const fn from_checkpoint(saved: SavedAgentDay) -> Self {
        Self { state: saved }
    }

    /// The last event applied.
    #[must_use]
    pub const fn seq(&self) -> Seq {
        self.state.seq
    }

    /// The time of the last event.
    #[must_use]
    pub const fn last_event_at(&self) -> Time {
        self.state.last_event_at
    }

    /// The agent whose day this is.
    #[must_use]
    pub const fn agent(&self) -> &AgentId {
        &self.state.agent
    }

    /// The number of this working day, counted from 1.
    #[must_use]
    pub const fn day_number(&self) -> u32 {
        self.state.day_number
    }

    /// The reservations that carry over, if the day has ended.
    #[must_use]
    pub const fn carried_reservations(&self) -> Option<&BTreeMap<ReservationId, HeldReservation>> {
        self.state.carried_reservations.as_ref()
    }

    /// The state that the next day inherits. It is empty until this day has ended.
    #[must_use]
    pub fn carried_over(&self) -> CarriedOver {
        let carried = |held: &BTreeMap<_, _>| CarriedOver {
            reservations: held.clone(),
            external_work: self.state.external_work.clone(),
        };
        self.carried_reservations().map(carried).unwrap_or_default()
    }

    /// Whether the day has begun and is not over.
    #[must_use]
    pub const fn is_open(&self) -> bool {
        self.state.seq.0 > 0 && self.state.carried_reservations.is_none()
    }

    /// Signed-in devices by name.
    #[must_use]
    pub const fn devices(&self) -> &BTreeMap<String, Device> {
        &self.state.devices
    }

    /// Whether the agent is ready, and the reason.
    #[must_use]
    pub fn readiness(&self) -> (bool, Option<&str>) {
        (self.state.ready, self.state.reason.as_deref())
    }

    /// The number of concurrent interactions.
    #[must_use]
    pub const fn capacity(&self) -> u32 {
        self.state.capacity
    }

    /// The queues served.
    #[must_use]
    pub fn queues(&self) -> &[String] {
        &self.state.queues
    }

    /// Reservations that take capacity now.
    #[must_use]
    pub const fn reservations(&self) -> &BTreeMap<ReservationId, Reservation> {
        &self.state.reservations
    }

    /// External work by name.
    #[must_use]
    pub const fn external_work(&self) -> &BTreeMap<String, ExternalWork> {
        &self.state.external_work
    }

    /// The weights of all reservations and external work.
    #[must_use]
    pub fn load(&self) -> Load {
        Load::compute(
            self.state.reservations.values().map(|reservation| &reservation.held),
            &self.state.external_work,
        )
    }

    /// Unreserved capacity; 0 while no device is signed in.
    #[must_use]
    pub fn free_capacity(&self) -> u32 {
        if self.state.devices.is_empty() || !self.is_open() {
            return 0;
        }
        self.state.capacity.saturating_sub(self.load().total())
    }

    /// Applies an event. Never fails or panics.
    pub fn apply(&mut self, event: &AgentEvent) {
        let day = &mut self.state;
        day.seq = event.seq;
        day.last_event_at = day.last_event_at.max(event.at);
        match &event.kind {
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
            AgentEventKind::Released { reservation, reason, is_offer_missed, cooldown_until } => {
                day.release(*reservation, *reason);
                day.missed_offers = day.missed_offers.saturating_add(u32::from(*is_offer_missed));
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

    fn sign_in(&mut self, device: &str, details: Device) {
        if self.devices.is_empty() {
            self.idle_since = details.since;
        }
        self.capacity = details.capacity;
        self.queues.clone_from(&details.queues);
        self.devices.insert(device.to_owned(), details);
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
            self.idle_since = self.last_event_at;
        }
        if found.held.terms.purpose == ReservationPurpose::Offer {
            self.missed_offers = 0;
        }
    }

    fn release(&mut self, id: ReservationId, reason: ReleaseReason) {
        let held = self.reservations.remove(&id).map(|found| found.held.without_reasons());
        if held.as_ref().is_some_and(|held| held.stage == Stage::Engaged && held.terms.weight > 0) {
            self.idle_since = self.last_event_at;
        }
        let past = match (reason, held) {
            (ReleaseReason::Denied, Some(held)) => PastReservation::Denied(held),
            (ReleaseReason::Denied, None) | (ReleaseReason::BySession, _) => PastReservation::Released,
        };
        if let Some(reservation) =
            self.past_reservations.iter_mut().find(|(reservation, _)| *reservation == id)
        {
            reservation.1 = past;
            return;
        }
        self.past_reservations.push_back((id, past));
        if self.past_reservations.len() > limits::AGENT_PAST_RESERVATIONS_MAX {
            self.past_reservations.pop_front();
        }
    }
}
