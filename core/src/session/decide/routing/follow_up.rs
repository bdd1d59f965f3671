//! Work for people after the chat: a `queue` step below `closed`. It is offered and takes capacity as a chat does; whoever accepts reads, writes
//! notes and concludes. Nobody joins, and the customer learns nothing of it.

use crate::center::flow::steps::{Step, StepAction};
use crate::session::decide::DecisionBuilder;
use crate::session::decide::custom_flow::Move;
use crate::session::event::EventKind;
use crate::session::{DecisionContext, Phase, Session};
use crate::types::{Audience, Time};

/// How long it waits for an agent unless the step says otherwise, milliseconds: a week, which outlasts holidays.
const WAITS: u64 = 7 * 24 * 3_600_000;

impl Session {
    /// Whether the flow stands at such a step.
    pub(crate) fn follows_up(&self, rules: &DecisionContext<'_>) -> bool {
        self.phase == Phase::Offline
            && matches!(self.own_step(rules), Some(Step { verb: StepAction::Queue(_), .. }))
    }

    /// Whether that step has gone into its line. It does once whoever served the chat has wrapped it up.
    pub(crate) fn is_follow_up_queued(&self, rules: &DecisionContext<'_>) -> bool {
        let own = self.flow.as_ref().and_then(|at| at.own.as_ref());
        self.follows_up(rules) && own.is_some_and(|own| self.line.changed > own.seq)
    }

    /// What follows from the state in that step.
    pub(in crate::session::decide) fn follow_up_move(&self, rules: &DecisionContext<'_>) -> Option<Move> {
        if self.line.work.is_some() {
            None
        } else if self.line.waiting {
            self.is_line_gone(rules).then_some(Move::Done("timeout"))
        } else if self.is_follow_up_queued(rules) {
            Some(Move::Done("done"))
        } else {
            Some(Move::FollowUp)
        }
    }

    /// When it has waited for too long. An open offer is let run out first.
    pub(crate) fn follow_up_due(&self, step: &Step, since: Time) -> Option<Time> {
        (self.line.waiting && self.line.offer.is_none()).then(|| since.plus(step.within.unwrap_or(WAITS)))
    }
}

impl DecisionBuilder<'_> {
    /// Goes into the step's line, behind customers who are there, unless the step names a priority.
    pub(crate) fn queue_follow_up(&mut self) {
        let Some(Step { verb: StepAction::Queue(line), .. }) = self.state.own_step(self.rules) else {
            return;
        };
        let usual = self.rules.center.queues.get(&line.queue).map_or(0, |queue| queue.priority);
        let priority = self.priority(line).unwrap_or(usual - 1);
        let since = self.state.closed.map_or(self.now, |closed| closed.at);
        self.system(Audience::Staff, EventKind::Queued { queue: line.queue.clone(), priority, since });
    }

    /// An agent has lost the work without concluding it: somebody else is asked.
    pub(crate) fn requeue_follow_up(&mut self) {
        if self.state.is_follow_up_queued(self.rules) {
            self.queue_follow_up();
        }
    }
}
