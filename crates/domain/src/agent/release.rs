//! What follows when a session releases a reservation: a cooldown after a conversation, or the state
//! `not_ready` after too many missed offers.

use holdfast_base::types::{ReservationId, ReservationPurpose, Time};
use holdfast_config::center::Center;

use super::day::AgentDay;
use super::event::{AgentEventKind, HeldReservation, ReleaseReason, Stage};

/// The reason of the state `not_ready` after too many missed offers.
pub const NO_ANSWER_REASON: &str = "no_answer";

impl AgentDay {
    /// `timed_out` means that the agent neither accepted nor declined the offer.
    pub(super) fn release(
        &self,
        id: ReservationId,
        held: &HeldReservation,
        timed_out: bool,
        center: &Center,
        now: Time,
    ) -> Vec<AgentEventKind> {
        let queue = center.queues.get(&held.queue);
        let (cooldown, queue_max) = queue.map_or((0, 0), |queue| (queue.cooldown, queue.missed_max));
        let default_max = center.missed_offers_max();
        let missed_max = if queue_max > 0 { queue_max } else { default_max };
        let is_bot = center.agents.get(&self.state.agent).is_some_and(|agent| agent.is_bot);
        let is_offer_missed =
            timed_out && queue.is_some() && held.terms.purpose == ReservationPurpose::Offer && !is_bot;
        let cooldown_until = (cooldown > 0 && self.ends_weighted_work(id, held)).then(|| now.plus(cooldown));
        let released = AgentEventKind::Released {
            reservation: id,
            reason: ReleaseReason::BySession,
            is_offer_missed,
            cooldown_until,
        };
        let is_away = is_offer_missed
            && self.state.ready
            && (1..=self.state.missed_offers.saturating_add(1)).contains(&missed_max);
        let not_ready = || AgentEventKind::State {
            ready: false,
            reason: Some(NO_ANSWER_REASON.to_owned()),
            changed_by: Some("system".to_owned()),
        };
        [released].into_iter().chain(is_away.then(not_ready)).collect()
    }

    /// Whether the release ends work that took capacity. A consult that a transfer replaces does not.
    fn ends_weighted_work(&self, id: ReservationId, held: &HeldReservation) -> bool {
        let is_replaced = held.terms.purpose != ReservationPurpose::Offer
            && self
                .state
                .reservations
                .iter()
                .any(|(other, known)| *other != id && known.held.session == held.session);
        held.stage == Stage::Engaged && held.terms.weight > 0 && !is_replaced
    }

    /// Whether offers are paused after a conclusion.
    #[must_use]
    pub fn is_cooling_down(&self, now: Time) -> bool {
        self.state.cooldown_until.is_some_and(|until| now < until)
    }
}
