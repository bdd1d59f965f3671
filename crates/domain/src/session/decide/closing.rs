//! The one rule for when staff, API keys and rules may close a conversation. Customers and timers always may.

use holdfast_base::types::{Seq, Time};

use super::{Caller, Privilege};
use crate::session::event::{Actor, AfterLeave, CloseReason, Correction, EventKind};
use crate::session::input::{Act, ActRequest};
use crate::session::{ActionStage, Decision, Draft, Phase, Presence, Rejection, Session};

impl Session {
    /// Rejects a close that would drop unfinished work. `known_seq` is the last event that its author has
    /// seen.
    pub(super) fn check_may_close(&self, known_seq: Option<Seq>) -> Result<(), Rejection> {
        let running = self.open_action().filter(|open| open.stage == ActionStage::AwaitingResponse);
        if self.awaits_approval() || running.is_some_and(|open| open.proposal.effect.is_write()) {
            Err(Rejection::ActionOpen)
        } else if known_seq.is_some_and(|known_seq| self.park.last_customer_seq > known_seq) {
            Err(Rejection::UnreadMessages)
        } else {
            Ok(())
        }
    }

    /// Applies that rule to any act whose decision closes the conversation, at once or after the time to undo.
    pub(super) fn check_closing_decision(
        &self,
        caller: &Caller<'_>,
        request: &ActRequest,
        decision: Decision,
        presence: &Presence,
        now: Time,
    ) -> Result<Decision, Rejection> {
        let closes = |draft: &Draft| {
            matches!(
                draft.kind,
                EventKind::Completing(_)
                    | EventKind::Closed { reason: CloseReason::Requested | CloseReason::AfterLeave, .. }
            )
        };
        // The dry run of a merge has no events.
        let is_merge = matches!(request.act, Act::Correct(Correction::Merge(_)));
        let is_staff = caller.privilege != Privilege::Customer && caller.by != Actor::System;
        if is_staff && (is_merge || decision.drafts.iter().any(closes)) {
            self.check_may_close(request.known_seq)?;
            if presence.has_upload(now) {
                return Err(Rejection::UploadRunning);
            }
        }
        Ok(decision)
    }

    /// Leaving twice or closing twice succeeds without events. So does leaving a left message with `Keep`:
    /// the chat would close without its customer, who stays a party in order to get the reply.
    pub(super) fn is_no_op(&self, request: &ActRequest) -> bool {
        if let (Actor::Party(party), Act::Leave { then: AfterLeave::Keep }) = (&request.by, &request.act)
            && self.awaits_promised_reply(*party)
        {
            return true;
        }
        let was_here = match &request.by {
            Actor::Party(party) => {
                party.0 > 0 && party.0 < self.next_party_id && self.present_party(*party).is_none()
            }
            Actor::Staff(agent) => {
                self.party_of(agent).is_none()
                    && self.past_parties.iter().any(|past| past.agent.as_ref() == Some(agent))
            }
            Actor::Integration(_) | Actor::System => false,
        };
        let is_closed = self.phase >= Phase::Offline && (was_here || !matches!(request.by, Actor::Party(_)));
        matches!(request.act, Act::Leave { .. } if was_here) || matches!(request.act, Act::Close if is_closed)
    }

    /// A customer's upload does not count, because it could keep the conversation open for as long as they like.
    pub(super) fn track_upload(
        &self,
        caller: &Caller<'_>,
        request: &ActRequest,
        presence: &mut Presence,
        now: Time,
    ) -> Result<(), Rejection> {
        if caller.privilege == Privilege::Customer {
            return Ok(());
        }
        if let Act::UploadStatus { message_id, is_running } = &request.act {
            self.check_may_edit(caller)?;
            if *is_running { presence.renew_upload(message_id, now) } else { presence.end_upload(message_id) }
        } else {
            presence.end_upload(&request.id);
        }
        Ok(())
    }
}
