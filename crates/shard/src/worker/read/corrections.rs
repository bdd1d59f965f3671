//! Shows a summary with the address that staff corrected after the conversation had stopped.

use super::super::{Completion, Worker};
use crate::runtime::oneshot;
use crate::session::event::{Actor, FOLLOW_UP_LEVEL};
use crate::session::{RecordState, Session, WRONG_ADDRESS, address_hash};
use crate::shard::api::{RequestError, Summary};

impl Worker {
    /// Customers' links and the server's own decisions depend on the correction, which is in the link row. Staff
    /// see the conversation as it ended, which saves that read.
    pub(super) fn send_summary(
        &mut self,
        summary: Result<Summary, RequestError>,
        by: &Actor,
        reply: oneshot::Sender<Result<Summary, RequestError>>,
    ) {
        let applies = matches!(by, Actor::Party(_) | Actor::System) && self.center.level >= FOLLOW_UP_LEVEL;
        let mut summary = match summary {
            Ok(summary) if applies && summary.may_be_readdressed() => summary,
            other => return drop(reply.send(other)),
        };
        let contacts = self.shared.contacts();
        self.wait(async move {
            let link = contacts.link(summary.head.id).await.map_err(|_| RequestError::Unknown);
            let _ = reply.send(link.map(|link| {
                link.and_then(|link| link.reply_address).into_iter().for_each(|it| summary.readdress(it));
                summary
            }));
            Completion::Nothing
        });
    }
}

impl Summary {
    /// Whether the conversation's link can have a `reply_address`.
    #[must_use]
    pub fn may_be_readdressed(&self) -> bool {
        let had_address = self.address_hash.is_some() || self.data.contains_key(WRONG_ADDRESS);
        self.head.state == RecordState::Closed && self.head.channel.is_none() && had_address
    }

    /// Applies the `reply_address` of the conversation's link.
    pub fn readdress(&mut self, address: String) {
        let hash = (!address.is_empty()).then(|| address_hash(self.head.id, &address));
        let is_changed = std::mem::replace(&mut self.address_hash, hash) != hash;
        let Some(customer) = self.recipient.as_mut().filter(|_| is_changed) else { return };
        // A bounce or an unsubscription concerned the old address.
        (customer.has_email, customer.has_bounced, customer.has_email_failed) =
            (hash.is_some(), false, false);
        let old = Session::reply_address(&self.data, &self.head.contact).unwrap_or_default().to_lowercase();
        self.data.insert(WRONG_ADDRESS.to_owned(), old);
        self.data.extend(hash.map(|_| ("customer.email".to_owned(), address)));
    }
}
