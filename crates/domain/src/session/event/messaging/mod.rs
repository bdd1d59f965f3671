//! The events and acts of messaging: delivery targets, channels, attachments, and changes to messages.

mod attachments;
mod channel;
mod delivery;
mod edits;
mod envelope;
mod html;
mod inbound;
mod sending;
mod type_names;

pub use attachments::*;
pub use channel::*;
pub use delivery::*;
pub use edits::*;
pub use envelope::*;
pub use inbound::*;
pub use sending::*;

/// A pattern that matches every messaging event, for exhaustive matches that treat them all alike.
#[macro_export]
macro_rules! messaging_event {
    () => {
        $crate::session::event::EventKind::DeliveryTargetAdded(_)
            | $crate::session::event::EventKind::DeliveryTargetRemoved(_)
            | $crate::session::event::EventKind::DeliveryRecorded(_)
            | $crate::session::event::EventKind::DeliveryStatus(_)
            | $crate::session::event::EventKind::ResendRequested(_)
            | $crate::session::event::EventKind::AttachmentPending(_)
            | $crate::session::event::EventKind::AttachmentFailed(_)
            | $crate::session::event::EventKind::Reaction(_)
            | $crate::session::event::EventKind::MessageEdited(_)
            | $crate::session::event::EventKind::MessageDeleted(_)
            | $crate::session::event::EventKind::MessageRedacted(_)
            | $crate::session::event::EventKind::Superseded
            | $crate::session::event::EventKind::OptOutChanged(_)
    };
}
pub use messaging_event;
