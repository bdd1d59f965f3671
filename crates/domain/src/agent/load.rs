//! How much of an agent's capacity is in use, and whether another reservation fits (promise P9).

use std::collections::BTreeMap;

use holdfast_base::types::{ReservationPurpose, SessionId};

use super::event::{ExternalWork, HeldReservation};
use super::rejection::AgentRejection;

/// The most consults of weight 0 that an agent may have at once.
pub const WEIGHTLESS_CONSULTS_MAX: u32 = 4;

/// The weights of an agent's reservations and external work.
///
/// A consult or a pull overlaps with the other reservations for its session, and only the larger weight
/// counts: the session ends one of them when it accepts the other.
#[derive(Clone, Debug, Default)]
pub struct Load {
    sessions: BTreeMap<SessionId, SessionLoad>,
    total: u32,
    weightless_consults: u32,
}

#[derive(Clone, Copy, Debug, Default)]
struct SessionLoad {
    offer_weight: u32,
    max_other_weight: u32,
}

impl SessionLoad {
    fn weight(self) -> u32 {
        self.offer_weight.max(self.max_other_weight)
    }

    fn with(self, weight: u32, purpose: ReservationPurpose) -> Self {
        match purpose {
            ReservationPurpose::Offer => {
                Self { offer_weight: self.offer_weight.saturating_add(weight), ..self }
            }
            ReservationPurpose::Consult(_) | ReservationPurpose::Pull => {
                Self { max_other_weight: self.max_other_weight.max(weight), ..self }
            }
        }
    }
}

impl Load {
    /// The load of these reservations and this external work.
    pub fn compute<'a>(
        held: impl IntoIterator<Item = &'a HeldReservation>,
        work: &BTreeMap<String, ExternalWork>,
    ) -> Self {
        let total = work.values().fold(0_u32, |sum, work| sum.saturating_add(work.weight));
        let mut load = Self { total, ..Self::default() };
        held.into_iter().for_each(|held| load.add(held));
        load
    }

    /// The capacity in use.
    #[must_use]
    pub const fn total(&self) -> u32 {
        self.total
    }

    /// How many more consults of weight 0 are allowed.
    #[must_use]
    pub const fn weightless_consults_left(&self) -> u32 {
        WEIGHTLESS_CONSULTS_MAX.saturating_sub(self.weightless_consults)
    }

    pub(super) fn add(&mut self, held: &HeldReservation) {
        let weight = held.terms.weight;
        let purpose = held.terms.purpose;
        self.total = self.total_with(held.session, weight, purpose);
        self.weightless_consults += u32::from(weight == 0);
        let known = self.sessions.entry(held.session).or_default();
        *known = known.with(weight, purpose);
    }

    fn total_with(&self, session: SessionId, weight: u32, purpose: ReservationPurpose) -> u32 {
        let known = self.sessions.get(&session).copied().unwrap_or_default();
        self.total.saturating_add(known.with(weight, purpose).weight() - known.weight())
    }

    /// Checks that a new reservation keeps the load within `capacity`. A consult or pull that adds no load
    /// also fits an agent who is above their capacity.
    ///
    /// # Errors
    /// [`AgentRejection::AtCapacity`] if it does not fit.
    pub fn check_fits(
        &self,
        capacity: u32,
        session: SessionId,
        weight: u32,
        purpose: ReservationPurpose,
    ) -> Result<(), AgentRejection> {
        let total = self.total_with(session, weight, purpose);
        let fits = match purpose {
            _ if weight == 0 => self.weightless_consults_left() > 0,
            ReservationPurpose::Offer => total <= capacity,
            ReservationPurpose::Consult(_) | ReservationPurpose::Pull => total <= capacity.max(self.total),
        };
        if fits { Ok(()) } else { Err(AgentRejection::AtCapacity) }
    }

    pub(super) fn check_held_fits(
        &self,
        capacity: u32,
        held: &HeldReservation,
    ) -> Result<(), AgentRejection> {
        self.check_fits(capacity, held.session, held.terms.weight, held.terms.purpose)
    }
}
