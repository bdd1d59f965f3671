//! The customer to whom staff write when they continue a closed conversation.

use holdfast_base::codec::{Redacted, Row};

use crate::session::{Reader, Session, ViewLevel};

/// What the next conversation of the thread needs to know about the first customer.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct Recipient {
    #[peer(1, default)]
    pub nick: String,
    /// Whether they gave an email address that has not bounced, and have not unsubscribed.
    #[peer(2)]
    pub has_usable_email: bool,
    /// Whether the mail server reported that the address does not exist.
    #[peer(3)]
    pub has_bounced: bool,
    #[peer(4)]
    pub has_email_failed: bool,
}

impl Session {
    /// Only for staff, and only once the chat has closed.
    pub fn recipient(&self, reader: &Reader) -> Option<Recipient> {
        (reader.level() != ViewLevel::Customer && self.closed.is_some()).then(|| Recipient {
            nick: self.follow_up.nick.clone(),
            has_usable_email: self.may_email_customer(),
            has_bounced: self.has_email_bounced(),
            has_email_failed: self.follow_up.email.last_failure.is_some(),
        })
    }
}
