//! A channel conversation is listed in the inbox while its flow or a bot has it, and the team can take it over.

use holdfast_base::types::{AgentId, Audience, Time};
use holdfast_config::center::flow::steps::{Step, StepAction};

use super::UnscheduledWait;
use crate::session::decide::{Caller, DecisionBuilder};
use crate::session::event::{
    ConcludeReason, Correction, EventKind, InboxChanged, InboxReason, InboxWait, TransferTo,
};
use crate::session::input::{Act, ActRequest};
use crate::session::state::messaging::email::HANDED_OVER_RESULT;
use crate::session::{AcceptedOffer, Decision, DecisionContext, Presence, Rejection, Session};

impl Session {
    fn non_queue_step<'a>(&self, rules: &DecisionContext<'a>) -> Option<&'a Step> {
        self.custom_step(rules).filter(|step| !matches!(step.verb, StepAction::Queue(_)))
    }

    /// Whether a step of its flow or a bot account has it. It stays listed between two steps.
    fn belongs_to_bot(&self, rules: &DecisionContext<'_>) -> bool {
        let is_automatic = || match self.assignment() {
            Some((agent, _)) => rules.is_bot(agent),
            None => self.bot_listing().is_some() || self.non_queue_step(rules).is_some(),
        };
        self.is_open_on_channel()
            && self.is_bound_for_inbox(rules)
            && self.paused_parking().is_none()
            && !self.routing.is_waiting
            && !self.present.iter().any(|here| here.is_serving() && here.is_person())
            && is_automatic()
    }

    /// Whether the lists show something other than its state with the bot.
    pub(super) fn is_bot_report_due(&self, rules: &DecisionContext<'_>) -> bool {
        let reported = self.bot_listing().map(|listed| listed.wait.map(|wait| wait.since));
        reported != self.belongs_to_bot(rules).then(|| self.waiting_since(rules.service))
            || self.bot_listing().is_some_and(|listed| listed.urgency != self.urgency(rules))
    }

    /// The wait to report. The bot has half of the reply target, even if the wait is older than its turn.
    fn wait_with_bot(&self, rules: &DecisionContext<'_>, now: Time) -> Option<InboxWait> {
        let since = self.waiting_since(rules.service)?;
        let listed_at = self.bot_listing().map_or(now, |listed| listed.last_assignment.at);
        let counted_from = |from| {
            self.with_deadlines(UnscheduledWait { since, target_start: from, has_deadline: true }, rules)
        };
        Some(InboxWait {
            unattended_at: counted_from(since.max(listed_at)).unattended_at,
            ..counted_from(since)
        })
    }

    /// When it enters the inbox because its customer still waits. A step with its own timeout keeps it, and so
    /// does a flow's question on a messenger, where customers answer late.
    pub(super) fn leaves_bot_at(&self, rules: &DecisionContext<'_>) -> Option<Time> {
        let wait = self.bot_listing()?.wait?;
        let is_kept = self.custom_step(rules).is_some_and(|step| {
            step.within.is_some() || matches!(step.verb, StepAction::Ask(_)) && !self.is_on_email()
        });
        (!is_kept && self.step_deadline(rules).is_none()).then_some(wait.unattended_at)
    }

    /// Whether a member of the team takes it from the bot with this act.
    pub(in crate::session::decide) fn is_taken_from_bot(&self, caller: &Caller<'_>, act: &Act) -> bool {
        let is_teams_act = || {
            matches!(
                act,
                Act::Pull(_)
                    | Act::Transfer { target: TransferTo::Agent(_) | TransferTo::Queue(_) }
                    | Act::Park(_)
                    | Act::Conclude { .. }
                    | Act::Dismiss { .. }
                    | Act::Correct(Correction::Complete { .. })
                    | Act::Join { audience: Audience::All, .. }
            )
        };
        self.bot_listing().is_some()
            && caller.is_inbox_member
            && (is_teams_act() || act.is_contentless_reply() || caller.agent_to_join_for(act).is_some())
    }

    /// Enters the inbox, and decides the act there. If the act is rejected, the bot keeps the conversation.
    pub(in crate::session::decide) fn take_from_bot(
        &self,
        request: &ActRequest,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<Decision, Rejection> {
        let mut builder = DecisionBuilder::new(self, rules, now);
        builder.move_from_bot_to_inbox(None);
        let state = &*builder.state;
        let caller = state.caller(&request.by, rules)?;
        let mut decision = match caller.agent_to_join_for(&request.act) {
            Some(agent) => DecisionBuilder::new(state, rules, now).join_and_reply(agent, request)?,
            None => state.dispatch(&caller, request, &Presence::default(), None, rules, now)?,
        };
        // A retry is compared with the act's own first event.
        if decision.drafts.iter().all(|draft| draft.request_id.is_none())
            && let Some(first) = decision.drafts.first_mut()
        {
            first.request_id = Some(request.id.clone());
        }
        builder.drafts.append(&mut decision.drafts);
        Ok(Decision { drafts: builder.drafts, ..decision })
    }
}

impl DecisionBuilder<'_> {
    pub(super) fn report_bot_listing(&mut self) {
        let is_listed = self.state.belongs_to_bot(self.rules);
        let wait = self.state.wait_with_bot(self.rules, self.now).filter(|_| is_listed);
        let changed = InboxChanged {
            reason: if is_listed { InboxReason::WithBot } else { InboxReason::Routed },
            is_open: true,
            assignee: None,
            is_unread: false,
            is_unattended: wait.is_some(),
            wait,
            urgency: self.state.urgency(self.rules),
        };
        self.push_system(Audience::Staff, EventKind::InboxChanged(Box::new(changed)));
    }

    /// Ends the flow's step or releases the bot account, and enters the inbox.
    pub(super) fn move_from_bot_to_inbox(&mut self, assignee: Option<AgentId>) {
        if self.state.non_queue_step(self.rules).is_some() {
            self.end_step(HANDED_OVER_RESULT);
        }
        // A queue entry would start a wait. Without one, the whole unit is its team.
        if self.state.customer_wait(self.rules).is_some() {
            let queue = self.state.routed_queue(&self.rules.service.queue, self.rules).to_owned();
            let priority = self.rules.center.queues.get(&queue).unwrap_or(self.rules.service_queue).priority;
            self.push_system(
                Audience::Staff,
                EventKind::Queued { queue, priority, since: self.now, requirements: None },
            );
        }
        if let Some(AcceptedOffer { reservation, agent }) = self.state.routing.assignment.clone() {
            let party = self.state.party_of(&agent);
            let reason = ConcludeReason::Transferred;
            self.push_system(Audience::Staff, EventKind::Concluded { reservation, agent, reason });
            party.into_iter().for_each(|party| self.leave_transferred(party));
        }
        self.enter_inbox(assignee);
    }
}
