//! Actions in a customer's thread. None of their steps answers the customer, who must learn of a failure.

use holdfast_base::types::Seq;

use super::{Kind, World};
use crate::session::event::ActionOutcome::{Declined, Expired, Rejected, Unknown};
use crate::session::event::{ActionCommand, ActionStep, Actor, BotProposal, CallOutcome, EventKind};
use crate::session::input::{Act, BotAct};
use crate::session::{ActionStage, Effect, OutboundId, Phase};

impl World {
    /// The bot proposes an action that starts at once, or one that needs approval, or one that needs confirmation.
    pub(super) fn propose_action(&mut self, variant: usize) {
        let turn = self.latest.session.effects().into_iter().find_map(|effect| match effect.effect {
            Effect::Outbound(OutboundId::Turn(party, seq)) => Some((party, seq)),
            _ => None,
        });
        let (Some((party, seq)), before) = (turn, self.latest.session.seq()) else { return };
        let action = ["credit", "refund", "cancel"][variant % 3].into();
        let acts = vec![BotAct::Propose(Box::new(BotProposal { action, ..BotProposal::default() }))];
        self.act(Actor::System, Act::BotTurn { party, seq, acts, step_result: None });
        self.record_reply(before, Some("Cancel the order?\nYes\nNo"), Kind::Filler);
        self.record_handover();
    }

    /// Takes the next step of the open action, records an unknown outcome, or runs an action.
    pub(super) fn advance_action(&mut self, variant: usize) {
        let session = &self.latest.session;
        let is_closed = session.phase() > Phase::Online;
        let is_for_bot = !is_closed && session.is_bot_awaiting_action();
        let before = session.seq();
        let command = match (
            session.open_action().map(|open| (open.stage, open.proposal_seq)),
            session.unresolved_action(),
        ) {
            (Some((ActionStage::Confirmation, _)), _) => {
                self.customer_sends(Some("Yes"), Kind::PossibleRequest);
                None
            }
            (Some((ActionStage::AwaitingResponse, proposal)), _) => {
                let call = [CallOutcome::Ok, CallOutcome::MaybeSent, CallOutcome::Rejected][variant % 3];
                self.act(
                    Actor::System,
                    Act::Action(ActionCommand::Report { proposal, outcome: call, result: String::new() }),
                );
                None
            }
            (Some((_, proposal)), _) if variant.is_multiple_of(3) => {
                Some(ActionCommand::Decline { proposal })
            }
            (Some((_, proposal)), _) => Some(ActionCommand::Approve { proposal }),
            (None, Some(proposal)) => {
                Some(ActionCommand::Resolve { proposal, happened: variant.is_multiple_of(2) })
            }
            (None, None) => Some(ActionCommand::Run { action: "credit".into(), arguments: String::new() }),
        };
        if let Some(command) = command {
            self.act(self.latest.by("sam"), Act::Action(command));
        }
        let has_failed = self.latest.events.iter().filter(|event| event.seq > before).any(|event| {
            matches!(&event.kind, EventKind::Action(action) if match action.step {
                ActionStep::Ended { outcome, .. } => outcome == Rejected && !is_for_bot || outcome == Declined && is_closed,
                ActionStep::Resolved { happened } => !happened,
                _ => false,
            })
        });
        if has_failed {
            let is_removed = self.latest.session.is_customer_removed();
            self.record(if is_removed { Kind::PossibleRequest } else { Kind::Request }, Seq(0), true);
        }
        self.record_handover();
    }

    /// A customer whose request expired before its approval still needs a person. An entry for an unknown
    /// outcome keeps its time if the customer writes later.
    pub(in crate::session::tests::waiting) fn record_expiry(&mut self, before: Seq) {
        let ended = self.latest.events.iter().filter(|event| event.seq > before).find(|event| {
            matches!(&event.kind, EventKind::Action(action)
                if matches!(action.step, ActionStep::Ended { outcome: Expired | Unknown, .. }))
        });
        if let Some(at) = ended.map(|event| event.at) {
            self.record_at(Kind::PossibleRequest, at);
        }
    }

    fn record_handover(&mut self) {
        if self.latest.session.action_needs_person() && self.latest.session.is_in_queue() {
            self.record(Kind::PossibleRequest, Seq(0), true);
        }
    }
}
