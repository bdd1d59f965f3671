//! The lifecycle of an action (promise P15): proposed, confirmed, approved, started and ended. `Started` has
//! one source, [`ActionMove::Start`], which requires every earlier step in the state.

mod confirmation;
mod proposal;

use holdfast_base::types::{Audience, MessageId, Seq, Time};
use holdfast_config::center::ServiceText;

use super::{Caller, DecisionBuilder, Privilege};
use crate::session::event::{
    ActionCommand, ActionEnd, ActionEvent, ActionOutcome, ActionStep, Actor, CallOutcome, EventKind,
    RESULT_BYTES_MAX,
};
use crate::session::input::ActRequest;
use crate::session::sanitize::make_storable;
use crate::session::state::action::is_once_id;
use crate::session::waiting::returned_wait_data;
use crate::session::{ActionStage, Decision, DecisionContext, Phase, Rejection, Session};

/// Milliseconds after an action's deadline in which the worker's report is still awaited.
const REPORT_GRACE_MS: u64 = 5_000;
const APPROVAL_AFTER_CLOSE_MS: u64 = 7 * 24 * 3_600_000;

/// The next change that the open action requires.
#[derive(Clone, Copy)]
pub(super) enum ActionMove {
    Start,
    /// Its bot must make way for the person who approves it.
    HandOver,
    End(ActionOutcome, ActionEnd),
}

impl Session {
    pub(super) fn next_action_move(&self, rules: &DecisionContext<'_>) -> Option<ActionMove> {
        let open = self.open_action().filter(|_| self.phase != Phase::Stopped)?;
        let expire = |reason| Some(ActionMove::End(ActionOutcome::Expired, reason));
        match open.stage {
            _ if open.was_open_in_backup(rules) && open.proposal.effect.is_write() => {
                Some(ActionMove::End(ActionOutcome::Unknown, ActionEnd::Restored))
            }
            _ if open.was_open_in_backup(rules) => expire(ActionEnd::Restored),
            ActionStage::AwaitingResponse => None,
            ActionStage::Confirmation if self.phase != Phase::Online => expire(ActionEnd::Abandoned),
            _ if self.unchanged_action(rules).is_none() => expire(ActionEnd::Changed),
            ActionStage::Confirmation if self.confirmation_question().is_none() => {
                expire(ActionEnd::Abandoned)
            }
            ActionStage::Confirmation => None,
            ActionStage::Approval => self.bot_gets_result().then_some(ActionMove::HandOver),
            ActionStage::Ready => Some(ActionMove::Start),
        }
    }

    fn bot_gets_result(&self) -> bool {
        self.phase == Phase::Online && self.is_bot_awaiting_action()
    }

    /// When the open action ends without the worker's report, or without an approval.
    pub(super) fn action_deadline(&self) -> Option<Time> {
        let open = self.open_action()?;
        if open.stage == ActionStage::Approval {
            return Some(self.closed?.at.plus(APPROVAL_AFTER_CLOSE_MS));
        }
        Some(open.started?.0.plus(open.proposal.timeout_ms).plus(REPORT_GRACE_MS))
    }

    /// The person who may decide on an action. As with the follow-up list, the API decides who may do so after
    /// the close.
    fn authorize_approver(
        &self,
        caller: &Caller<'_>,
        rules: &DecisionContext<'_>,
    ) -> Result<Actor, Rejection> {
        let by = caller.as_person(rules)?;
        if self.phase == Phase::Online {
            self.check_may_edit(caller)?;
        }
        Ok(by)
    }

    /// Records an unknown outcome, also in an archived conversation.
    pub(super) fn resolve_action(
        &self,
        request: &ActRequest,
        proposal_seq: Seq,
        happened: bool,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<Decision, Rejection> {
        let by = self.authorize_approver(&self.caller(&request.by, rules)?, rules)?;
        let write = self.actions.as_ref().and_then(|actions| actions.unresolved_write.as_ref());
        let action =
            write.filter(|write| write.seq == proposal_seq).ok_or(Rejection::NoProposal)?.name.clone();
        let mut builder = DecisionBuilder::new(self, rules, now);
        if !happened {
            builder.wait_for_explanation();
        }
        builder
            .push_action(by, ActionEvent { proposal_seq, action, step: ActionStep::Resolved { happened } });
        builder.drafts.last_mut().into_iter().for_each(|draft| draft.request_id = Some(request.id.clone()));
        Ok(builder.finish())
    }
}

impl Caller<'_> {
    /// The author of a person's step. All staff see it, so a silent supervisor cannot take one.
    fn as_person(&self, rules: &DecisionContext<'_>) -> Result<Actor, Rejection> {
        let is_person = matches!(self.privilege, Privilege::Agent | Privilege::Supervisor)
            && self.agent.is_some_and(|agent| !rules.is_bot(agent))
            && self.staff_audience() == Audience::Staff;
        is_person.then(|| self.named_actor()).ok_or(Rejection::NotAllowed)
    }
}

impl DecisionBuilder<'_> {
    pub(super) fn handle_action_command(
        &mut self,
        caller: &Caller<'_>,
        command: &ActionCommand,
        id: &MessageId,
    ) -> Result<(), Rejection> {
        let person = self.state.authorize_approver(caller, self.rules);
        let is_at = |proposal: &Seq, stage| {
            self.state.open_action().is_some_and(|open| (open.proposal_seq, open.stage) == (*proposal, stage))
        };
        match command {
            ActionCommand::Run { action, .. } if is_once_id(id) && self.state.has_run_once(action) => {
                return person.map(drop);
            }
            ActionCommand::Run { action, arguments } => self.run_action(person?, action, arguments)?,
            ActionCommand::Approve { proposal } | ActionCommand::Decline { proposal }
                if !is_at(proposal, ActionStage::Approval) =>
            {
                let is_paused =
                    self.state.paused_action().is_some_and(|paused| paused.proposal_seq == *proposal);
                return person.and(Err(if is_paused {
                    Rejection::ActionOpen
                } else {
                    Rejection::NoProposal
                }));
            }
            ActionCommand::Approve { .. } => self.step_action(person?, ActionStep::Approved),
            ActionCommand::Decline { .. } => {
                // Nobody can write in it any more, and the customer may have been promised the change.
                if self.state.phase != Phase::Online {
                    self.wait_for_explanation();
                }
                self.end_action(person?, ActionOutcome::Declined, ActionEnd::StaffDeclined, "");
                self.drafts.last_mut().into_iter().for_each(|draft| draft.request_id = Some(id.clone()));
            }
            ActionCommand::Report { .. } if caller.by != Actor::System => return Err(Rejection::NotAllowed),
            ActionCommand::Report { proposal, outcome, result }
                if is_at(proposal, ActionStage::AwaitingResponse) =>
            {
                self.report_action(*outcome, result);
            }
            // A late report, or decided earlier.
            ActionCommand::Report { .. } | ActionCommand::Resolve { .. } => {}
        }
        Ok(())
    }

    pub(super) fn move_action(&mut self, next: ActionMove) {
        match next {
            ActionMove::Start => self.step_action(Actor::System, ActionStep::Started),
            ActionMove::HandOver => self.hand_over_for_review(),
            ActionMove::End(outcome, reason) => self.end_action(Actor::System, outcome, reason, ""),
        }
    }

    pub(super) fn abandon_action(&mut self) {
        match self.state.open_action().map(|open| open.stage) {
            Some(ActionStage::AwaitingResponse) => self.report_action(CallOutcome::MaybeSent, ""),
            Some(_) => self.end_action(Actor::System, ActionOutcome::Expired, ActionEnd::Abandoned, ""),
            None => {}
        }
    }

    fn report_action(&mut self, call: CallOutcome, result: &str) {
        let is_write = self.state.open_action().is_some_and(|open| open.proposal.effect.is_write());
        let (outcome, reason) = match call {
            CallOutcome::Ok => (ActionOutcome::Ok, ActionEnd::Responded),
            CallOutcome::Rejected => (ActionOutcome::Rejected, ActionEnd::Responded),
            CallOutcome::NotSent => (ActionOutcome::Rejected, ActionEnd::NotSent),
            CallOutcome::Withheld => (ActionOutcome::Rejected, ActionEnd::OtherOutcomeUnknown),
            CallOutcome::MaybeSent if is_write => (ActionOutcome::Unknown, ActionEnd::NoResponse),
            CallOutcome::MaybeSent => (ActionOutcome::Rejected, ActionEnd::NoResponse),
        };
        if is_write && outcome == ActionOutcome::Rejected && !self.state.bot_gets_result() {
            self.wait_for_explanation();
        }
        self.end_action(Actor::System, outcome, reason, result);
    }

    /// Makes the customer wait for a person, because a change that they expect was not made. It precedes the
    /// step that says so, which a torn decision may lack.
    fn wait_for_explanation(&mut self) {
        self.push_system(
            Audience::Staff,
            EventKind::UserdataChanged { set: returned_wait_data(self.now), removed: Vec::new() },
        );
    }

    fn end_action(&mut self, by: Actor, outcome: ActionOutcome, reason: ActionEnd, result: &str) {
        let mut result = result.to_owned();
        make_storable(&mut result);
        let is_truncated = result.len() > RESULT_BYTES_MAX;
        result.truncate(result.floor_char_boundary(RESULT_BYTES_MAX));
        self.step_action(by, ActionStep::Ended { outcome, reason, result, is_truncated });
        if outcome == ActionOutcome::Unknown || reason == ActionEnd::OtherOutcomeUnknown {
            self.hand_over_for_review();
        }
    }

    /// Tells the customer why the bot leaves, so that they do not ask again.
    fn hand_over_for_review(&mut self) {
        if self.state.phase == Phase::Online && self.state.flow_bot_party().is_some() {
            self.send_service_text(ServiceText::ActionReview);
        }
        self.hand_over_bot();
    }

    /// Ends the flow's bot, if there is one, with the result `agent`.
    fn hand_over_bot(&mut self) {
        if self.state.phase == Phase::Online && self.state.flow_bot_party().is_some() {
            self.end_bot_step("agent");
        }
    }

    fn step_action(&mut self, by: Actor, step: ActionStep) {
        if let Some((proposal_seq, action)) =
            self.state.open_action().map(|open| (open.proposal_seq, open.name.clone()))
        {
            self.push_action(by, ActionEvent { proposal_seq, action, step });
        }
    }

    fn push_action(&mut self, by: Actor, event: ActionEvent) {
        self.push(by, Audience::Staff, EventKind::Action(Box::new(event)));
    }
}
