//! External work, such as a phone call, which takes capacity until another system ends it or it expires.

use std::collections::BTreeSet;

use holdfast_base::limits;
use holdfast_base::types::{ReservationId, ReservationPurpose, Time};

use super::day::AgentDay;
use super::decide::check_name;
use super::event::{AgentEventKind, ExternalWork, Stage};
use super::load::Load;
use super::rejection::AgentRejection;

/// The most entries of external work per agent.
pub const EXTERNAL_WORK_MAX: usize = 16;
/// The longest time for which external work is set or renewed, in milliseconds.
pub const EXTERNAL_TTL_MS_MAX: u64 = 3_600_000;

impl AgentDay {
    /// The work is already happening, so it is recorded even above the agent's capacity.
    pub(super) fn set_busy(
        &self,
        work: &str,
        weight: Option<u32>,
        ttl_ms: u64,
        now: Time,
    ) -> Result<AgentEventKind, AgentRejection> {
        check_name("work", work)?;
        if weight.is_some_and(|weight| !(1..=limits::AGENT_CAPACITY_MAX).contains(&weight)) {
            return Err(AgentRejection::Malformed { field: "weight", requirement: "must be from 1 to 1000" });
        }
        if !(1..=EXTERNAL_TTL_MS_MAX).contains(&ttl_ms) {
            return Err(AgentRejection::Malformed { field: "ttl_s", requirement: "must be from 1 to 3600" });
        }
        if self.state.devices.is_empty() {
            return Err(AgentRejection::NotSignedIn);
        }
        if self.state.external_work.len() >= EXTERNAL_WORK_MAX && !self.state.external_work.contains_key(work)
        {
            return Err(AgentRejection::TooMuchWork { limit: EXTERNAL_WORK_MAX });
        }
        let details = ExternalWork {
            weight: weight.unwrap_or(self.state.capacity.max(1)),
            expires_at: now.plus(ttl_ms),
        };
        Ok(AgentEventKind::BusySet { work: work.to_owned(), details })
    }

    pub(super) fn end_busy(&self, work: &str) -> Option<AgentEventKind> {
        let ended = || AgentEventKind::BusyEnded { work: work.to_owned(), expired: false };
        self.state.external_work.contains_key(work).then(ended)
    }

    pub(super) fn expire_busy(&self, now: Time) -> impl Iterator<Item = AgentEventKind> {
        let due = self.state.external_work.iter().filter(move |(_, details)| details.expires_at <= now);
        due.map(|(work, _)| AgentEventKind::BusyEnded { work: work.clone(), expired: true })
    }

    /// The open offers that no longer fit beside the external work. Those with the earliest deadline stay.
    pub(super) fn displaced_offers(&self) -> BTreeSet<ReservationId> {
        if self.state.external_work.is_empty() {
            return BTreeSet::new();
        }
        let (mut open, taken): (Vec<_>, Vec<_>) =
            (self.state.reservations.iter()).map(|(id, known)| (*id, &known.held)).partition(|(_, held)| {
                held.stage != Stage::Engaged && held.terms.purpose != ReservationPurpose::Pull
            });
        open.sort_by_key(|(_, held)| held.offer_deadline);
        let mut load = Load::compute(taken.into_iter().map(|(_, held)| held), &self.state.external_work);
        let mut displaced = BTreeSet::new();
        for (id, held) in open {
            if load.check_held_fits(self.state.capacity, held).is_ok() {
                load.add(held);
            } else {
                displaced.insert(id);
            }
        }
        displaced
    }
}
