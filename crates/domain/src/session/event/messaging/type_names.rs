//! The names by which webhooks subscribe to events.

use crate::session::event::EventKind;

impl EventKind {
    /// The value of `type` in the API's JSON; `None` for an event that no webhook receives.
    #[must_use]
    pub const fn type_name(&self) -> Option<&'static str> {
        Some(match self {
            Self::Created(_) => "created",
            Self::Joined(_) => "joined",
            Self::Left { .. } => "left",
            Self::Away { .. } => "away",
            Self::Back(_) => "back",
            Self::Message { .. } => "message",
            Self::Notice(_) => "notice",
            Self::Data { .. } => "data",
            Self::Step { .. } => "flow",
            Self::Queued { .. } => "queued",
            Self::Offered { .. } => "offered",
            Self::OfferEnded { .. } => "offer_ended",
            Self::Assigned { .. } => "assigned",
            Self::Concluded { .. } => "concluded",
            Self::Transferred(_) => "transferred",
            Self::Disposition { .. } => "disposition",
            Self::Note { .. } => "note",
            Self::IdleAlert { .. } => "idle_alert",
            Self::Closed { .. } => "closed",
            Self::Stopped { .. } => "stopped",
            Self::FileGone { .. } => "file_gone",
            Self::Identified(_) => "identified",
            Self::ConsultRequested(_) => "consult_requested",
            Self::ConsultOffered(_) => "consult_offered",
            Self::ConsultOfferEnded(_) => "consult_offer_ended",
            Self::ConsultAccepted(_) => "consult_accepted",
            Self::ConsultEnded(_) => "consult_ended",
            Self::Parked(_) => "parked",
            Self::Unparked(_) => "unparked",
            Self::TagsChanged(_) => "tags_changed",
            Self::ReplyDeadlineMissed(_) => "reply_deadline_missed",
            Self::FollowUpResolved(_) => "follow_up_resolved",
            Self::InboxChanged(_) => "inbox_changed",
            Self::Seen(_) => "seen",
            Self::Completing(_) => "completing",
            Self::CompletionCanceled => "completion_canceled",
            Self::Linked(_) => "linked",
            Self::RuleApplied(_) => "rule_applied",
            Self::DeliveryTargetAdded(_) => "delivery_target_added",
            Self::DeliveryTargetRemoved(_) => "delivery_target_removed",
            Self::DeliveryRecorded(_) => "delivery_recorded",
            Self::DeliveryStatus(_) => "delivery_status",
            Self::ResendRequested(_) => "resend_requested",
            Self::AttachmentPending(_) => "attachment_pending",
            Self::AttachmentFailed(_) => "attachment_failed",
            Self::Reaction(_) => "reaction",
            Self::MessageEdited(_) => "message_edited",
            Self::MessageDeleted(_) => "message_deleted",
            Self::MessageRedacted(_) => "message_redacted",
            Self::OptOutChanged(_) => "opt_out_changed",
            Self::Superseded => "superseded",
            Self::Action(_) | Self::Settled { .. } | Self::Unknown(_) => return None,
        })
    }

    /// Whether its type is one of these.
    #[must_use]
    pub fn is_one_of(&self, types: &[String]) -> bool {
        self.type_name().is_some_and(|name| types.iter().any(|wanted| wanted == name))
    }
}
