//! Classifies an applied event by whose turn it is afterwards, for the waits of the inbox.

use holdfast_base::types::Audience;

use super::Author;
use super::wording::Wording;
use crate::session::Session;
use crate::session::event::{Event, EventKind, Notice};

/// An event that may start or end a wait.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::session) enum Turn {
    /// The customer needs a reply.
    Request,
    /// The customer said goodbye, reacted or edited a message.
    Remark,
    /// A person replied.
    Reply,
    /// The only reply to a request was retracted.
    Retraction,
}

impl Session {
    pub(in crate::session) fn turn_of(&self, event: &Event) -> Option<Turn> {
        let (exchange, author) = (&self.follow_up.exchange, self.author(&event.by));
        if self.is_customer_writing(&event.by, &event.what) {
            let is_remark = matches!(event.what, EventKind::Reaction(_))
                || exchange.written == event.seq && !self.has_open_request();
            return Some(if is_remark { Turn::Remark } else { Turn::Request });
        }
        if matches!(event.what, EventKind::MessageEdited(_)) {
            return (author == Author::Customer).then_some(Turn::Remark);
        }
        let is_for_customer = event.audience == Audience::All
            || matches!(event.audience, Audience::Only(to) if !self.is_of_staff(to));
        if matches!(event.what, EventKind::MessageDeleted(_)) {
            return (author != Author::Customer && self.has_open_request()).then_some(Turn::Retraction);
        }
        let is_content = matches!(
            event.what,
            EventKind::Message { .. }
                | EventKind::AttachmentPending(_)
                | EventKind::Notice(Notice::Url(_) | Notice::File { .. })
        );
        // A channel's file has counted when it was announced.
        let is_new = event.what.meta().is_none_or(|meta| meta.attachment.is_none());
        let is_person = author == Author::Person || event.what.meta().is_some_and(|meta| meta.external);
        (is_content && is_new && is_person && is_for_customer).then_some(Turn::Reply)
    }

    /// Whether the customer has written more than a goodbye since the last reply.
    pub(in crate::session) fn has_open_request(&self) -> bool {
        self.follow_up.exchange.pending >= Some(Wording::Statement)
    }

    /// Whether it was transferred, and no agent has replied since.
    pub(in crate::session) const fn is_in_transfer(&self) -> bool {
        self.line.sent && !self.follow_up.exchange.has_agent_reply
    }

    /// The number of replies that are known to be undelivered.
    pub(in crate::session) fn failed_replies(&self) -> usize {
        self.follow_up.failed.len() + usize::from(self.follow_up.has_email_failed)
    }
}
