//! What became of the emails to the first customer.

use holdfast_base::codec::Row;
use holdfast_base::types::Seq;

use crate::session::Session;
use crate::session::event::{
    DeliveryOutcome, DeliveryRecorded, Event, EventKind, TargetKind, UndeliveredReason,
};

/// The outcomes for the current address.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(super) struct EmailProgress {
    #[store(1, default)]
    last_emailed_seq: Seq,
    #[store(2)]
    pub(super) last_failure: Option<UndeliveredReason>,
    /// Whether the waiting email has a record of its delay.
    #[store(3)]
    is_delayed: bool,
}

impl EmailProgress {
    fn record(&mut self, record: &DeliveryRecorded) {
        self.is_delayed = !record.outcome.is_final();
        match record.outcome {
            DeliveryOutcome::Sent => (self.last_emailed_seq, self.last_failure) = (record.seq, None),
            DeliveryOutcome::Failed => self.last_failure = record.reason,
            DeliveryOutcome::Retrying | DeliveryOutcome::Unknown | DeliveryOutcome::Skipped => {}
        }
    }
}

impl Session {
    /// The last event that was emailed to the customer's current address.
    #[must_use]
    pub const fn last_emailed_seq(&self) -> Seq {
        self.follow_up.email.last_emailed_seq
    }

    /// Whether the mail server reported that the customer's address does not exist.
    pub(crate) fn has_email_bounced(&self) -> bool {
        self.follow_up.email.last_failure == Some(UndeliveredReason::Unreachable)
    }

    /// Whether the email to the customer is delayed.
    pub const fn is_email_delayed(&self) -> bool {
        self.follow_up.email.is_delayed
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other events do not concern email")]
    pub(super) fn track_email(&mut self, event: &Event) {
        match &event.kind {
            EventKind::DeliveryRecorded(record)
                if self.target_kind(record.target) == Some(TargetKind::Email) =>
            {
                self.follow_up.email.record(record);
            }
            EventKind::DeliveryTargetAdded(added) if added.target.kind == TargetKind::Email => {
                self.follow_up.email = EmailProgress::default();
            }
            EventKind::UserdataChanged { set, .. }
                if set.contains_key("customer.email") || set.contains_key("customer.mail") =>
            {
                self.follow_up.email.last_failure = None;
            }
            EventKind::Returned(party) if self.follow_up.first_customer == Some(*party) => {
                self.follow_up.email.is_delayed = false;
            }
            _ => {}
        }
    }
}
