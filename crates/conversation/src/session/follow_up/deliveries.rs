//! Which replies did not reach the customer.

use std::collections::VecDeque;

use holdfast_base::types::{Audience, Seq};

use super::Author;
use crate::session::Session;
use crate::session::event::{DeliveryOutcome, Event, EventKind, Notice, ReceiptStatus, TargetId, TargetKind};

/// The automatic messages and the failed replies that are remembered. An older message counts as a reply.
const REMEMBERED: usize = 32;

impl Session {
    #[expect(clippy::wildcard_enum_match_arm, reason = "other events do not concern deliveries")]
    pub(super) fn track_deliveries(&mut self, event: &Event) {
        match &event.what {
            EventKind::Message { .. } | EventKind::Notice(Notice::Url(_))
                if self.channel().is_some()
                    && self.author(&event.by) == Author::Automatic
                    && event.audience == Audience::All =>
            {
                remember(&mut self.follow_up.automatic, event.seq);
            }
            EventKind::DeliveryRecorded(record) if record.outcome == DeliveryOutcome::Failed => {
                self.track_failure(record.target, record.seq);
            }
            EventKind::DeliveryStatus(receipt) if receipt.status == ReceiptStatus::Failed => {
                self.track_failure(receipt.target, receipt.seq);
            }
            // A receipt may show that a message whose outcome was unknown has arrived.
            EventKind::DeliveryStatus(_) => {
                let outbox = self.messaging.delivery.outbox.as_deref();
                let tracked = |seq: &Seq| outbox.and_then(|outbox| outbox.find(*seq));
                self.follow_up.failed.retain(|seq| tracked(seq).is_none_or(|it| it.failed_part.is_some()));
            }
            EventKind::ResendRequested(resend) => self.follow_up.failed.retain(|seq| *seq != resend.seq),
            EventKind::DeliveryRecorded(record) if record.outcome == DeliveryOutcome::Sent => {
                self.follow_up.has_email_failed &= self.kind_of(record.target) != Some(TargetKind::Email);
            }
            EventKind::Back(party) if self.follow_up.customer == Some(*party) => {
                (self.follow_up.has_email_failed, self.follow_up.has_unseen_reply) = (false, false);
            }
            _ => {}
        }
    }

    fn track_failure(&mut self, target: TargetId, message: Seq) {
        let (kind, state) = (self.kind_of(target), &mut self.follow_up);
        match kind {
            Some(TargetKind::Channel) if !state.automatic.contains(&message) => {
                remember(&mut state.failed, message);
            }
            Some(TargetKind::Email) => state.has_email_failed = state.exchange.has_reply,
            Some(TargetKind::Channel | TargetKind::Webhook | TargetKind::Push) | None => {}
        }
    }

    pub(super) fn kind_of(&self, target: TargetId) -> Option<TargetKind> {
        self.target(target).map(|state| state.target.kind)
    }
}

fn remember(messages: &mut VecDeque<Seq>, seq: Seq) {
    if messages.len() >= REMEMBERED {
        messages.pop_front();
    }
    messages.push_back(seq);
}
