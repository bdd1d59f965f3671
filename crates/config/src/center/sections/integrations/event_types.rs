//! The event types to which a webhook can subscribe. They are the values of `type` in the API's event JSON.

/// Passes the list of types to the macro `$define`, each with its variant of the domain's `EventKind`. The
/// list is in this crate because the configuration is validated against it.
#[macro_export]
macro_rules! webhook_events {
    ($define:ident) => {
        $define! {
            customer {
                AttachmentFailed = "attachment_failed", AttachmentPending = "attachment_pending",
                Away = "away", Returned = "back", Closed = "closed", UserdataChanged = "data", FileDeleted = "file_gone",
                Step = "flow", IdleAlert = "idle_alert", Joined = "joined", Left = "left",
                Message = "message", MessageDeleted = "message_deleted", MessageEdited = "message_edited",
                MessageRedacted = "message_redacted", Notice = "notice", Queued = "queued",
                Reaction = "reaction",
            }
            staff {
                Assigned = "assigned", Completing = "completing", CompletionCanceled = "completion_canceled",
                Concluded = "concluded", ConsultAccepted = "consult_accepted", ConsultEnded = "consult_ended",
                ConsultOfferEnded = "consult_offer_ended", ConsultOffered = "consult_offered",
                ConsultRequested = "consult_requested", Created = "created",
                DeliveryRecorded = "delivery_recorded", DeliveryStatus = "delivery_status",
                DeliveryTargetAdded = "delivery_target_added",
                DeliveryTargetRemoved = "delivery_target_removed", Disposition = "disposition",
                FollowUpResolved = "follow_up_resolved", Identified = "identified",
                InboxChanged = "inbox_changed", Linked = "linked", Note = "note", OfferEnded = "offer_ended",
                Offered = "offered", OptOutChanged = "opt_out_changed", Parked = "parked",
                ReplyDeadlineMissed = "reply_deadline_missed", ResendRequested = "resend_requested",
                RuleApplied = "rule_applied", Seen = "seen", Stopped = "stopped", Superseded = "superseded",
                TagsChanged = "tags_changed", Transferred = "transferred", Unparked = "unparked",
            }
        }
    };
}

macro_rules! define_lists {
    (customer { $($_a:ident = $customer:literal,)* } staff { $($_b:ident = $staff:literal,)* }) => {
        /// The types that customers can see.
        pub const CUSTOMER_EVENT_TYPES: [&str; [$($customer),*].len()] = [$($customer),*];
        /// The types that only staff see.
        pub const STAFF_EVENT_TYPES: [&str; [$($staff),*].len()] = [$($staff),*];
    };
}
webhook_events!(define_lists);
