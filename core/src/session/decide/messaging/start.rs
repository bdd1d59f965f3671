//! Starts a conversation on a channel, for an agent or an API key.

use crate::session::event::StartOnChannel;
use crate::session::input::ActRequest;
use crate::session::{Decision, DecisionContext, Refusal, Session};
use crate::types::Time;

impl Session {
    pub(super) fn start_on_channel(
        &self,
        _request: &ActRequest,
        _start: &StartOnChannel,
        _rules: &DecisionContext<'_>,
        _now: Time,
    ) -> Result<Decision, Refusal> {
        Err(Refusal::NotAllowed)
    }
}
