//! Applies to a summary the address that staff corrected after the conversation had stopped.

use holdfast_domain::session::{REMOVED_EMAIL_KEY, RecordState, Session, address_hash};

use crate::Summary;

impl Summary {
    /// Whether the conversation's link can have a `reply_address`.
    #[must_use]
    pub fn may_have_reply_address(&self) -> bool {
        let had_address = self.address_hash.is_some() || self.data.contains_key(REMOVED_EMAIL_KEY);
        self.head.state == RecordState::Closed && self.head.channel.is_none() && had_address
    }

    /// Applies the `reply_address` of the conversation's link.
    pub fn set_reply_address(&mut self, address: String) {
        let hash = (!address.is_empty()).then(|| address_hash(self.head.id, &address));
        let is_changed = std::mem::replace(&mut self.address_hash, hash) != hash;
        let Some(customer) = self.recipient.as_mut().filter(|_| is_changed) else { return };
        // A bounce or an unsubscription concerned the old address.
        (customer.has_usable_email, customer.has_bounced, customer.has_email_failed) =
            (hash.is_some(), false, false);
        let old = Session::reply_address(&self.data, &self.head.contact_attributes)
            .unwrap_or_default()
            .to_lowercase();
        self.data.insert(REMOVED_EMAIL_KEY.to_owned(), old);
        self.data.extend(hash.map(|_| ("customer.email".to_owned(), address)));
    }
}
