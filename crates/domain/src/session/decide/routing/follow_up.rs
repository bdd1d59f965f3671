//! Follow-up work: a `queue` step after `closed`. It is offered and uses capacity like a chat, and the agent
//! who accepts reads, writes notes and concludes. Nobody joins, and the customer sees nothing of it.

use holdfast_base::types::{Audience, Time};
use holdfast_config::center::flow::steps::{Step, StepAction};

use crate::session::decide::DecisionBuilder;
use crate::session::decide::custom_flow::FlowMove;
use crate::session::{DecisionContext, Phase, Session};

/// The default time to wait for an agent, in milliseconds: a week, which outlasts holidays.
const DEFAULT_WAIT_MS: u64 = 7 * 24 * 3_600_000;

impl Session {
    pub(crate) fn is_in_follow_up_step(&self, rules: &DecisionContext<'_>) -> bool {
        self.phase == Phase::Offline
            && matches!(self.custom_step(rules), Some(Step { verb: StepAction::Queue(_), .. }))
    }

    /// Whether that step has entered its queue, which it does once the chat is wrapped up.
    pub(crate) fn is_follow_up_queued(&self, rules: &DecisionContext<'_>) -> bool {
        let own = self.flow.as_ref().and_then(|at| at.custom_step.as_ref());
        self.is_in_follow_up_step(rules) && own.is_some_and(|own| self.routing.changed_seq > own.entered_seq)
    }

    pub(in crate::session::decide) fn follow_up_move(&self, rules: &DecisionContext<'_>) -> Option<FlowMove> {
        if self.routing.assignment.is_some() {
            None
        } else if self.routing.is_waiting {
            self.is_queue_removed(rules).then_some(FlowMove::EndStep("timeout"))
        } else if self.is_follow_up_queued(rules) {
            Some(FlowMove::EndStep("done"))
        } else {
            Some(FlowMove::QueueFollowUp)
        }
    }

    /// When the wait times out. An open offer may expire first.
    pub(crate) fn follow_up_deadline(&self, step: &Step, since: Time) -> Option<Time> {
        (self.routing.is_waiting && self.routing.offer.is_none())
            .then(|| since.plus(step.within.unwrap_or(DEFAULT_WAIT_MS)))
    }
}

impl DecisionBuilder<'_> {
    /// Enters the step's queue, behind live customers unless the step sets a priority.
    pub(crate) fn queue_follow_up(&mut self) {
        let Some(Step { verb: StepAction::Queue(queue_step), .. }) = self.state.custom_step(self.rules)
        else {
            return;
        };
        let default = self.rules.center.queues.get(&queue_step.queue).map_or(0, |queue| queue.priority);
        let priority = self.step_priority(queue_step).unwrap_or(default - 1);
        let since = self.state.closed.map_or(self.now, |closed| closed.at);
        let queued = self.queued_event(queue_step.queue.clone(), priority, since, None);
        self.push_system(Audience::Staff, queued);
    }

    /// Queues the work again after its agent lost it without concluding.
    pub(crate) fn requeue_follow_up(&mut self) {
        if self.state.is_follow_up_queued(self.rules) {
            self.queue_follow_up();
        }
    }
}
