//! Decides the events that a channel reports.

use crate::session::event::ChannelEvent;
use crate::session::input::ActRequest;
use crate::session::{Decision, DecisionContext, Presence, Refusal, Session};
use crate::types::Time;

impl Session {
    pub(super) fn receive_channel_event(
        &self,
        _presence: &mut Presence,
        _request: &ActRequest,
        _event: &ChannelEvent,
        _rules: &DecisionContext<'_>,
        _now: Time,
    ) -> Result<Decision, Refusal> {
        Err(Refusal::NotAllowed)
    }
}
