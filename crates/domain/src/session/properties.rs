//! What other modules need to know about each kind of act and event. The matches are exhaustive, so a new
//! kind does not compile until it has a row here.

use holdfast_config::center::flow::steps::OTHER_RESULT;

use crate::session::event::{
    ActionCommand, ActionOutcome, ActionStep, Correction, DeliveryOutcome, EventKind, Notice, ReceiptStatus,
    StepState,
};
use crate::session::input::Act;
use crate::session::sanitize::TextField;

/// The rules that apply to an act before it is decided.
pub(crate) struct ActProperties {
    pub(crate) after_close: AfterClose,
    /// The rate limit that it counts against when a person sends it.
    pub(crate) rate_limit: Option<RateBucket>,
}

/// Whether staff and programs may send an act after the chat has closed.
#[derive(Clone, Copy)]
pub(crate) enum AfterClose {
    Rejected,
    Allowed,
    /// Only while the flow is in a follow-up step.
    DuringFollowUp,
}

/// Typing has its own budget, so that a fast typist never loses a message.
#[derive(Clone, Copy)]
pub(crate) enum RateBucket {
    Events,
    Typing,
}

/// What an event means outside the session's state.
pub struct EventProperties {
    /// Whether the record's head must be written again. The message count and the time of the last activity
    /// alone do not require that.
    pub changes_head: bool,
    /// The texts of an act that the event stores. Their masked values are counted in this event.
    pub(crate) text_field: Option<TextField>,
}

impl Act {
    /// Whether it may change a conversation that has stopped, even an archived one.
    pub fn may_follow_stop(&self) -> bool {
        matches!(self, Self::Redact { .. } | Self::ResolveFollowUp(_) | Self::MarkSeen)
            || matches!(self, Self::Action(ActionCommand::Resolve { .. }))
            || matches!(self, Self::Notice { notice: Notice::Read(_), .. })
            || matches!(self, Self::Correct(Correction::LateNote { .. } | Correction::LateTags(_)))
            || matches!(self, Self::Correct(Correction::LinkCopy { .. }))
            || matches!(self, Self::ReceiveChannelEvent(event) if event.kind.may_follow_stop())
    }

    pub(crate) const fn properties(&self) -> ActProperties {
        let (after_close, rate_limit) = match self {
            Self::Send { .. } | Self::Reply { .. } | Self::Notice { .. } | Self::GuardedNotice { .. } => {
                (AfterClose::Rejected, Some(RateBucket::Events))
            }
            Self::Typing { .. } => (AfterClose::Rejected, Some(RateBucket::Typing)),
            Self::Resend { .. } | Self::Retract { .. } | Self::AddDeliveryTarget(_) => {
                (AfterClose::Rejected, Some(RateBucket::Events))
            }
            Self::Action(ActionCommand::Run { .. }) => (AfterClose::Rejected, Some(RateBucket::Events)),
            Self::ChangeUserdata { .. } | Self::ChangeTags(_) => {
                (AfterClose::Allowed, Some(RateBucket::Events))
            }
            Self::Accept { .. } | Self::Decline { .. } | Self::Pull(_) => (AfterClose::DuringFollowUp, None),
            Self::Note { .. }
            | Self::Disposition { .. }
            | Self::Conclude { .. }
            | Self::Mention { .. }
            | Self::Dismiss { .. }
            | Self::Correct(
                Correction::Complete { .. } | Correction::LateNote { .. } | Correction::LateTags(_),
            )
            | Self::Correct(Correction::LinkCopy { .. })
            | Self::MarkSeen
            | Self::UploadStatus { .. }
            | Self::Action(_)
            | Self::StepResponse { .. }
            | Self::BotTurn { .. }
            | Self::Identified(_)
            | Self::RemoveDeliveryTarget(_)
            | Self::RecordDelivery(_)
            | Self::ReceiveChannelEvent(_)
            | Self::AttachmentStored(_)
            | Self::AttachmentFailed(_)
            | Self::Redact { .. }
            | Self::ResolveFollowUp(_)
            | Self::StopForErasure
            | Self::RemoveFile { .. } => (AfterClose::Allowed, None),
            Self::Create { .. }
            | Self::Join { .. }
            | Self::Leave { .. }
            | Self::RemoveParty { .. }
            | Self::Close
            | Self::Consult(_)
            | Self::EndConsult { .. }
            | Self::Park(_)
            | Self::Assign { .. }
            | Self::StartOnChannel(_)
            | Self::Correct(Correction::Reopen { .. } | Correction::Link(_) | Correction::Merge(_))
            | Self::Transfer { .. } => (AfterClose::Rejected, None),
        };
        ActProperties { after_close, rate_limit }
    }
}

/// The userdata from which the head takes the language.
const LANGUAGE_KEYS: [&str; 3] = ["customer.language", "system.language", "system.locale"];

impl EventKind {
    /// What the event means outside the session's state.
    pub fn properties(&self) -> EventProperties {
        let (changes_head, text) = match self {
            Self::Created(_) => (true, Some(TextField::SessionInit)),
            // Nicknames of staff come from the configuration.
            Self::Joined(party) => (true, party.agent.is_none().then_some(TextField::Party)),
            Self::Disposition { .. } => (true, Some(TextField::Disposition)),
            Self::Queued { .. }
            | Self::Assigned { .. }
            | Self::Closed { .. }
            | Self::Stopped { .. }
            | Self::Identified(_)
            | Self::Parked(_)
            | Self::Unparked(_)
            | Self::TagsChanged(_)
            | Self::ResendRequested(_)
            | Self::FollowUpResolved(_)
            | Self::InboxChanged(_)
            | Self::Seen(_)
            | Self::Completing(_)
            | Self::CompletionCanceled
            | Self::Linked(_)
            | Self::RuleApplied(_)
            | Self::ReplyDeadlineMissed(_) => (true, None),
            // A question in place of a survey answer lists the conversation for a follow-up.
            Self::Step { state, .. } => {
                (matches!(state, StepState::Done(result) if result == OTHER_RESULT), None)
            }
            // An unknown outcome lists a closed conversation, until it is resolved.
            Self::Action(action) => {
                let is_unknown =
                    matches!(action.step, ActionStep::Ended { outcome: ActionOutcome::Unknown, .. });
                (is_unknown || matches!(action.step, ActionStep::Resolved { .. }), None)
            }
            // The change row follows the head, so the search index drops the text promptly.
            Self::MessageRedacted(_) => (true, None),
            Self::DeliveryRecorded(record) => (record.outcome == DeliveryOutcome::Failed, None),
            // `Sent` is stored only after an unknown outcome, which may have been listed as a failure.
            Self::DeliveryStatus(receipt) => {
                (matches!(receipt.status, ReceiptStatus::Failed | ReceiptStatus::Sent), None)
            }
            Self::Message { .. } | Self::MessageEdited(_) => (false, Some(TextField::Message)),
            Self::Notice(_) | Self::AttachmentPending(_) => (false, Some(TextField::Notice)),
            Self::UserdataChanged { set, removed } => (
                set.contains_key(super::email::FORWARDED_TO_KEY)
                    || set.keys().chain(removed).any(|key| LANGUAGE_KEYS.contains(&key.as_str())),
                Some(TextField::Userdata.for_keys(set.keys().map(String::as_str))),
            ),
            Self::Note { mentions, .. } => (!mentions.is_empty(), Some(TextField::Note)),
            Self::ConsultRequested(_) => (false, Some(TextField::Note)),
            Self::Left { .. }
            | Self::Away { .. }
            | Self::Returned(_)
            | Self::Offered { .. }
            | Self::OfferEnded { .. }
            | Self::Concluded { .. }
            | Self::Transferred(_)
            | Self::IdleAlert { .. }
            | Self::FileDeleted { .. }
            | Self::CommandAcknowledged { .. }
            | Self::ConsultOffered(_)
            | Self::ConsultOfferEnded(_)
            | Self::ConsultAccepted(_)
            | Self::ConsultEnded(_)
            | Self::DeliveryTargetAdded(_)
            | Self::DeliveryTargetRemoved(_)
            | Self::AttachmentFailed(_)
            | Self::Reaction(_)
            | Self::MessageDeleted(_)
            | Self::Superseded
            | Self::OptOutChanged(_)
            | Self::Unknown(_) => (false, None),
        };
        EventProperties { changes_head, text_field: text }
    }
}
