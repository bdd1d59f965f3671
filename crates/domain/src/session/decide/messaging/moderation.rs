//! Retracts and redacts messages, and turns away blocked web visitors.

use holdfast_base::types::{Audience, Seq, Time};
use holdfast_config::center::ServiceText;
use holdfast_config::flow::Command;

use crate::session::decide::settle::NextChange;
use crate::session::decide::{Caller, DecisionBuilder};
use crate::session::event::{Actor, EventKind, MessageDeleted, MessageRedacted};
use crate::session::redaction::{FIELD_REDACTIONS_MAX, RANGES_MAX, REDACTIONS_MAX};
use crate::session::state::messaging::moderation::{RETRACTABLE_MESSAGES_MAX, RETRACTIONS_MAX, StaffMessage};
use crate::session::{Decision, DecisionContext, Phase, Rejection, Session};

impl DecisionBuilder<'_> {
    pub(in crate::session::decide) fn retract(
        &mut self,
        caller: &Caller<'_>,
        seq: Seq,
    ) -> Result<(), Rejection> {
        if let Some(before) = self.state.undoable_snooze(seq).cloned() {
            return self.undo_snooze(caller, before);
        }
        if caller.agent.is_some() && self.state.is_irreversible_snooze(seq) {
            return Err(Rejection::Malformed {
                field: "seq",
                requirement: "is a snooze that cannot be undone; wake the conversation with `pull`",
            });
        }
        if let Some(parts) = self.state.email_parts(seq)? {
            return self.undo_email(caller, &parts);
        }
        let retractions = &self.state.messaging.moderation.retractions;
        if self.state.is_message_queued(seq) && retractions.len() < RETRACTIONS_MAX {
            return self.cancel_delivery(caller, seq);
        }
        let message = self.state.require_own_message(caller, seq)?;
        if retractions.iter().any(|retraction| retraction.message_seq == seq) {
            return Ok(());
        }
        if self.state.channel().is_some() && self.state.reaches_customer(message.audience) {
            return Err(Rejection::AlreadySent);
        }
        let within = self.rules.service.retract_within;
        if within == 0 {
            return Err(Rejection::NotAllowed);
        }
        if self.now > message.at.plus(within) || retractions.len() >= RETRACTIONS_MAX {
            return Err(Rejection::RetractExpired);
        }
        let deleted = MessageDeleted { seq, retracted: true };
        self.push(caller.by.clone(), message.audience, EventKind::MessageDeleted(deleted));
        Ok(())
    }
}

impl MessageRedacted {
    /// The checks that need neither the state nor the text.
    pub fn check(&self, by: &Actor) -> Result<(), Rejection> {
        if matches!(by, Actor::Party(_)) {
            return Err(Rejection::NotAllowed);
        }
        if self.ranges.len() > RANGES_MAX {
            return Err(Rejection::TooLarge { field: "ranges", limit: RANGES_MAX as u64 });
        }
        Ok(())
    }
}

impl Session {
    pub(super) fn redact(
        &self,
        by: &Actor,
        redaction: &MessageRedacted,
        audience: Audience,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<Decision, Rejection> {
        redaction.check(by)?;
        let audience = match self.phase {
            Phase::NotCreated => return Err(Rejection::NoSession),
            Phase::Online | Phase::Offline => audience,
            Phase::Stopped if self.awaits_webhooks() => Audience::Nobody,
            // An earlier owner may have begun the record, whose content must be the same for every writer.
            Phase::Stopped => return Err(Rejection::Stopped),
        };
        if redaction.seq > self.seq {
            return Err(Rejection::NoMessage);
        }
        let earlier = &self.messaging.moderation.redactions;
        if earlier.iter().any(|it| it.includes(redaction)) {
            return Ok(Decision::default());
        }
        let limit = if redaction.field.is_some() { FIELD_REDACTIONS_MAX } else { REDACTIONS_MAX };
        if earlier.iter().filter(|it| it.field.is_some() == redaction.field.is_some()).count() >= limit {
            return Err(Rejection::TooLarge { field: "redactions", limit: limit as u64 });
        }
        let mut builder = DecisionBuilder::new(self, rules, now);
        builder.push(by.clone(), audience, EventKind::MessageRedacted(redaction.clone()));
        Ok(builder.finish())
    }

    /// Message `seq`, if the caller wrote it, in this stay or an earlier one.
    fn require_own_message(&self, caller: &Caller<'_>, seq: Seq) -> Result<StaffMessage, Rejection> {
        let agent = caller.agent.ok_or(Rejection::NotAllowed)?;
        caller.present.ok_or(Rejection::NotInSession)?;
        let messages = &self.messaging.moderation.retractable;
        let is_own =
            |message: &&StaffMessage| self.parties_of(agent).iter().any(|(id, _)| *id == message.author);
        match messages.iter().find(|message| message.seq == seq).filter(is_own) {
            Some(message) => Ok(*message),
            None if messages.len() >= RETRACTABLE_MESSAGES_MAX && seq < messages[0].seq => {
                Err(Rejection::RetractExpired)
            }
            None => Err(Rejection::NotAllowed),
        }
    }

    pub(in crate::session) fn reaches_customer(&self, audience: Audience) -> bool {
        match audience {
            Audience::All => true,
            Audience::Only(party) => !self.is_staff_party(party),
            Audience::Staff | Audience::Supervisors | Audience::Nobody => false,
        }
    }

    /// Ends the open chat of a blocked visitor. A channel's blocks apply before its messages are stored.
    pub(in crate::session::decide) fn close_if_blocked<'a>(&self) -> Option<NextChange<'a>> {
        let is_blocked = self.contact.identification.as_ref().is_some_and(|link| link.is_blocked);
        (is_blocked && self.channel().is_none())
            .then_some(NextChange::Flow(Command::SendAndClose(ServiceText::Blocked)))
    }
}
