//! Where a service's `answer_bot` meets the built-in flow.

use holdfast_base::types::Audience;

use crate::session::decide::DecisionBuilder;
use crate::session::event::StepState;
use crate::session::{DecisionContext, Phase, Session};

impl Session {
    /// Whether a conversation without a step goes to the bot. One that staff have started does not.
    pub(super) fn starts_with_answer_bot(&self, rules: &DecisionContext<'_>) -> bool {
        rules.service.answer_bot
            && self.phase == Phase::Online
            && self.deferral().is_none()
            && self.paused().is_none()
            && !self.is_with_agents()
    }
}

impl DecisionBuilder<'_> {
    /// Continues at the queue of the built-in flow, or at its first step, which applies the opening hours.
    pub(super) fn leave_answer_bot(&mut self) {
        self.remove_bot();
        let step = if self.rules.open || self.state.is_with_agents() { "queue" } else { "greet" };
        self.at_step_for(Audience::Staff, step.to_owned(), StepState::Begun);
    }
}
