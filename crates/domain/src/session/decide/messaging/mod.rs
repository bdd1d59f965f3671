//! Decides the messaging acts, one module per feature.

mod attachments;
mod cc;
mod choices;
mod delivery;
mod email;
mod envelope;
mod inbound;
mod late_read;
mod moderation;
pub(super) mod notify;
mod other_writers;
mod sending;
mod start;

use holdfast_base::types::Time;

use crate::session::event::{ActionCommand, Actor, EventKind, RemoveDeliveryTarget};
use crate::session::input::{Act, ActRequest};
use crate::session::{Decision, DecisionContext, Rejection, Session};

/// Events after `Stopped`, each of which may be a part of the record. People may use only the first half.
const LATE_EVENTS_MAX: u64 = 1_024;

impl Session {
    /// Rejects a decision that would add too many events to a stopped conversation. Redactions have their own
    /// limit.
    pub(super) fn limit_late_events(&self, act: &Act, decision: Decision) -> Result<Decision, Rejection> {
        let (Some(stopped), Some(first)) = (self.stopped_seq(), decision.drafts.first()) else {
            return Ok(decision);
        };
        let is_by_person =
            matches!(first.kind, EventKind::MessageEdited(_)) || matches!(act, Act::Correct(_));
        let limit = if is_by_person { LATE_EVENTS_MAX / 2 } else { LATE_EVENTS_MAX };
        let is_limited = act.may_follow_stop() && !matches!(act, Act::Redact { .. });
        if is_limited && self.seq.0 - stopped.0 >= limit {
            return Err(Rejection::TooLarge { field: "events", limit });
        }
        Ok(decision)
    }

    /// Decides the acts that check their own sender and phase, because they may come before the first event
    /// or after the last. `None` for any other act.
    pub(super) fn decide_in_any_phase(
        &self,
        request: &ActRequest,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Option<Result<Decision, Rejection>> {
        if let Act::ReceiveChannelEvent(event) = &request.act {
            Some(self.receive_channel_event(request, event, rules, now))
        } else if let Act::RecordDelivery(record) = &request.act {
            Some(self.on_delivery_report(request, record, rules, now))
        } else if let Act::RemoveDeliveryTarget(RemoveDeliveryTarget { id: Some(id), reason, .. }) =
            &request.act
            && request.by == Actor::System
        {
            Some(Ok(self.on_target_gone(*id, *reason, rules, now)))
        } else if let Act::RemoveDeliveryTarget(removal) = &request.act {
            Some(self.stop_notifying(&request.by, removal, rules, now))
        } else if let Act::ResolveFollowUp(resolved) = &request.act {
            Some(self.resolve_follow_up(request, *resolved, rules, now))
        } else if let Act::Action(ActionCommand::Resolve { proposal, happened }) = &request.act {
            Some(self.resolve_action(request, *proposal, *happened, rules, now))
        } else if let Act::MarkSeen = &request.act {
            Some(self.mark_seen(request, rules, now))
        } else if let Act::StopForErasure = &request.act {
            Some(self.stop_for_erasure(&request.by, rules, now))
        } else if let Act::StartOnChannel(start) = &request.act {
            Some(self.start_on_channel(request, start, rules, now))
        } else if let Act::Correct(correction) = &request.act {
            self.correct_in_any_phase(request, correction, rules, now)
        } else if let Act::Redact { redaction, audience } = &request.act {
            Some(self.redact(&request.by, redaction, *audience, rules, now))
        } else {
            self.decide_late_read(request, rules, now).map(Ok)
        }
    }
}
