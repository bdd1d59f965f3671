//! Applies the steps of actions, and the messages that concern them.

use std::collections::VecDeque;

use holdfast_base::types::Audience;

use crate::session::event::{
    ActionEnd, ActionEvent, ActionOutcome, ActionStep, Actor, DeliveryOutcome, Event, EventKind,
    MessageRedacted, Proposal,
};
use crate::session::state::action::{ActionState, PastWrite, TRACKED_WRITES_MAX, hash_arguments, is_once_id};
use crate::session::{ActionStage, OpenAction, Phase, Session};

impl Session {
    pub(super) fn apply_action(&mut self, event: &Event, action: &ActionEvent) {
        let bot = self.flow_bot_party();
        let is_held = self.is_bot_awaiting_action();
        let is_failure = self.phase == Phase::Online && self.is_failed_write(&action.step);
        let state = self.actions.get_or_insert_default();
        if is_failure {
            state.last_failure_seq = Some(event.seq);
        }
        let open = state.open.as_mut().filter(|open| open.proposal_seq == action.proposal_seq);
        match (&action.step, open) {
            (ActionStep::Proposed(proposal), _) => {
                let bot = bot.filter(|bot| event.by == Actor::Party(*bot));
                state.proposal_count = state.proposal_count.saturating_add(u32::from(bot.is_some()));
                if bot.is_none() && event.request_id.as_ref().is_some_and(is_once_id) {
                    state.once_actions_run.push(action.action.clone());
                }
                if !proposal.receiver.is_empty() {
                    let open =
                        OpenAction { proposing_bot: bot, ..OpenAction::new(event, &action.action, proposal) };
                    state.paused_action = state.open.replace(open);
                }
            }
            (ActionStep::Confirmed, Some(open)) if open.proposal.needs_approval => {
                open.stage = ActionStage::Approval;
            }
            (ActionStep::Confirmed | ActionStep::Approved, Some(open)) => open.stage = ActionStage::Ready,
            (ActionStep::Started, Some(open)) => {
                (open.stage, open.started) = (ActionStage::AwaitingResponse, Some((event.at, event.seq)));
            }
            (ActionStep::Ended { outcome, .. }, Some(open)) => {
                let is_undecided = (open.stage, *outcome) == (ActionStage::Approval, ActionOutcome::Expired);
                state.end(*outcome);
                if is_undecided {
                    self.renew_wait(event);
                }
                if is_held {
                    self.queue_result_turn(event);
                }
            }
            (ActionStep::Ended { reason: ActionEnd::InvalidProposal, .. }, None) => {
                state.invalid_proposal_count = state.invalid_proposal_count.saturating_add(1);
                self.queue_result_turn(event);
            }
            (ActionStep::Resolved { happened }, _) => {
                let write = state.unresolved_write.take_if(|write| write.seq == action.proposal_seq);
                state.record_success(write.filter(|_| *happened));
            }
            (
                ActionStep::Confirmed | ActionStep::Approved | ActionStep::Started | ActionStep::Ended { .. },
                None,
            ) => {}
        }
    }

    /// Whether a step leaves a write undone or uncertain although it was to be made.
    fn is_failed_write(&self, step: &ActionStep) -> bool {
        let is_write = self.open_action().is_some_and(|open| open.proposal.effect.is_write());
        matches!(step, ActionStep::Resolved { happened: false })
            || is_write
                && matches!(
                    step,
                    ActionStep::Ended { outcome: ActionOutcome::Rejected | ActionOutcome::Unknown, .. }
                )
    }

    /// The result is the bot's next turn. Its transcript has the messages of the turns that it replaces.
    fn queue_result_turn(&mut self, event: &Event) {
        if let Some(bot) = self.step_bot() {
            (bot.pending_turns, bot.turn_started_at) = (VecDeque::from([event.seq]), event.at);
        }
    }

    /// Tracks the question of a confirmation, and resets the bots' limits when the customer writes.
    pub(super) fn apply_action_dialog(&mut self, event: &Event) {
        let is_from_customer = self.actions.is_some() && self.is_customer_request(&event.by, &event.kind);
        let Some(state) = self.actions.as_deref_mut() else { return };
        if is_from_customer {
            (state.proposal_count, state.invalid_proposal_count) = (0, 0);
        } else if let EventKind::DeliveryRecorded(record) = &event.kind
            && let Some((at, question)) =
                state.open.as_mut().and_then(|open| open.confirmation_message.as_mut())
            && (record.seq, record.outcome, event.audience)
                == (*question, DeliveryOutcome::Sent, Audience::Staff)
        {
            *at = event.at;
        } else if let EventKind::Message { meta, rich, .. } = &event.kind
            && matches!(event.audience, Audience::All | Audience::Only(_))
            && let Some(open) = state.open.as_mut().filter(|open| open.stage == ActionStage::Confirmation)
        {
            let is_sent = meta.as_ref().is_none_or(|meta| meta.skip_reason.is_none());
            // The bot has no turn meanwhile, so its further choices are the repeated question.
            let is_question = open.confirmation_message.is_none() || rich.is_some();
            if is_question && is_sent && open.proposing_bot.map(Actor::Party).as_ref() == Some(&event.by) {
                open.confirmation_message = Some((event.at, event.seq));
            } else {
                open.is_interrupted = open.confirmation_message.is_some();
            }
        }
    }

    /// Drops what was derived from redacted arguments. Returns whether there was anything.
    pub(in crate::session) fn redact_actions(&mut self, redaction: &MessageRedacted) -> bool {
        let Some(state) = self.actions.as_deref_mut() else { return false };
        for (prefix, open) in state.unended_actions() {
            let names = |field: &String| {
                field.strip_prefix(prefix).is_some_and(|it| it == "arguments" || it.starts_with("bound."))
            };
            open.is_redacted |=
                open.proposal_seq == redaction.seq || redaction.state_fields.iter().any(names);
        }
        let mut writes = state.succeeded_writes.iter_mut().chain(&mut state.unresolved_write);
        writes
            .find(|write| write.seq == redaction.seq)
            .is_some_and(|write| write.arguments_hash.take().is_some())
    }
}

impl OpenAction {
    fn new(event: &Event, name: &str, proposal: &Proposal) -> Self {
        Self {
            proposal_seq: event.seq,
            name: name.to_owned(),
            // Only the bot's transcript needs `model_data`.
            proposal: Proposal { model_data: String::new(), ..proposal.clone() },
            stage: match (proposal.needs_confirmation, proposal.needs_approval) {
                (true, _) => ActionStage::Confirmation,
                (false, true) => ActionStage::Approval,
                (false, false) => ActionStage::Ready,
            },
            proposed_at: event.at,
            proposing_bot: None,
            confirmation_message: None,
            is_interrupted: false,
            started: None,
            is_redacted: false,
        }
    }
}

impl ActionState {
    /// The open and the paused action, each with the prefix of its fields in a redaction.
    pub(in crate::session) fn unended_actions(
        &mut self,
    ) -> impl Iterator<Item = (&'static str, &mut OpenAction)> {
        [("", &mut self.open), ("paused.", &mut self.paused_action)]
            .into_iter()
            .filter_map(|(prefix, action)| Some((prefix, action.as_mut()?)))
    }

    fn end(&mut self, outcome: ActionOutcome) {
        let ended = std::mem::replace(&mut self.open, self.paused_action.take());
        let write = ended.filter(|open| open.proposal.effect.is_write()).map(|open| PastWrite {
            seq: open.proposal_seq,
            arguments_hash: (!open.is_redacted).then(|| hash_arguments(&open.proposal.arguments)),
            name: open.name,
        });
        match outcome {
            ActionOutcome::Ok => self.record_success(write),
            ActionOutcome::Unknown => self.unresolved_write = write,
            ActionOutcome::Rejected | ActionOutcome::Declined | ActionOutcome::Expired => {}
        }
    }

    fn record_success(&mut self, write: Option<PastWrite>) {
        let has_room = self.succeeded_writes.len() < TRACKED_WRITES_MAX;
        self.succeeded_writes.extend(write.filter(|_| has_room));
    }
}
