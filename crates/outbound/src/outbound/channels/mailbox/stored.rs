//! Finds what a conversation still shows of an email. The mailbox keeps the original, which redaction,
//! retention and erasure do not reach.

use std::collections::BTreeMap;

use holdfast_base::limits::PAGE_EVENTS;
use holdfast_base::types::{Seq, SessionId};
use holdfast_config::center::messaging::ChannelKind;
use holdfast_conversation::contact::ChannelAddress;
use holdfast_conversation::session::email as keys;
use holdfast_conversation::session::event::EventKind;
use holdfast_shard_api::api::RequestError;
use holdfast_shard_api::api::messaging::inbound::InboundEvent;
use holdfast_shard_api::history::threads::successor;
use holdfast_store::store::addresses::AddressBook;
use holdfast_store::store::contacts::Hasher;

use crate::outbound::channels::{Channels, system};

/// The latest conversations of a thread that are searched, and the pages of events in each.
const CONVERSATIONS_MAX: usize = 16;
const PAGES_MAX: usize = 16;

/// The userdata of a conversation when it received an email, with all later redactions.
pub(super) type Userdata = BTreeMap<String, String>;

impl Channels {
    /// `None` unless a conversation in the event's thread has it as a message.
    pub(super) async fn stored_userdata(
        &self,
        channel: &str,
        event: &InboundEvent,
    ) -> Result<Option<Userdata>, RequestError> {
        for session in self.latest_conversations(channel, event).await? {
            match self.userdata_in(session, event).await {
                Ok(None) | Err(RequestError::Refused(_)) => {}
                result => return result,
            }
        }
        Ok(None)
    }

    /// Newest first.
    async fn latest_conversations(
        &self,
        channel: &str,
        event: &InboundEvent,
    ) -> Result<Vec<SessionId>, RequestError> {
        let hasher = Hasher::new(&self.router.secret());
        let mut book = AddressBook::new(self.router.journals().rows(), hasher.clone());
        book.set_topic(event.facts.get(keys::TOPIC).cloned());
        let address = event.addresses.first().and_then(|it| ChannelAddress::new(ChannelKind::Email, it));
        let rows = book.read(channel, address.as_slice()).await?;
        let Some(latest) = rows.first().and_then(|rows| rows.latest) else { return Ok(Vec::new()) };
        let thread = std::iter::successors(Some(latest.thread), |it| Some(successor(&hasher, *it)));
        let count = latest.position as usize + 1;
        let mut sessions: Vec<_> = thread.take(count).skip(count.saturating_sub(CONVERSATIONS_MAX)).collect();
        sessions.reverse();
        Ok(sessions)
    }

    async fn userdata_in(
        &self,
        session: SessionId,
        email: &InboundEvent,
    ) -> Result<Option<Userdata>, RequestError> {
        let mut userdata = Userdata::new();
        let mut from = Seq(0);
        for _ in 0..PAGES_MAX {
            let page = self.router.page(system(), session, from, PAGE_EVENTS).await?;
            for event in &page.events {
                if let EventKind::Data { set, removed } = &event.what {
                    userdata.retain(|key, _| !removed.contains(key));
                    userdata.extend(set.clone());
                } else if is_message_of(&event.what, email) {
                    return Ok(Some(userdata));
                }
            }
            if !page.more {
                break;
            }
            from = page.next;
        }
        Ok(None)
    }
}

/// The id of a large email is unknown, because only its start is fetched again.
fn is_message_of(what: &EventKind, email: &InboundEvent) -> bool {
    let message_id = email.facts.get(keys::MESSAGE_ID).filter(|id| !id.is_empty());
    what.meta().is_some_and(|meta| {
        meta.provider_id.as_ref() == Some(&email.provider_id)
            || message_id.is_some() && meta.facts.get(keys::MESSAGE_ID) == message_id
    })
}
