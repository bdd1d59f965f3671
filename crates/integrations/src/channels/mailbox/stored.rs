//! Finds what a conversation still shows of an email. The mailbox keeps the original, which redaction does not
//! reach.

use std::collections::BTreeMap;

use holdfast_base::limits::EVENTS_PER_PAGE;
use holdfast_base::types::{Seq, SessionId};
use holdfast_config::center::messaging::ChannelKind;
use holdfast_domain::contact::ChannelAddress;
use holdfast_domain::session::event::EventKind;
use holdfast_domain::session::{Rejection, email as keys};
use holdfast_history::threads::successor_id;
use holdfast_shard_api::RequestError;
use holdfast_shard_api::messaging::inbound::InboundEvent;
use holdfast_store::addresses::AddressBook;
use holdfast_store::contacts::Hasher;

use crate::channels::{Channels, system_principal};

/// The latest conversations of a thread that are searched, and the pages of events in each.
const SEARCHED_SESSIONS_MAX: usize = 16;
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
        for session in self.thread_sessions(channel, event).await?.into_iter().take(SEARCHED_SESSIONS_MAX) {
            match self.userdata_in(session, event).await {
                Ok(None) | Err(RequestError::Rejected(_)) => {}
                result => return result,
            }
        }
        Ok(None)
    }

    /// Whether any conversation that may have the email still exists: one of its sender's thread, or one that it
    /// answers.
    pub(super) async fn may_be_stored(
        &self,
        channel: &str,
        event: &InboundEvent,
    ) -> Result<bool, RequestError> {
        let mut sessions = self.thread_sessions(channel, event).await?;
        let named = [keys::CITED_SESSION_FACT, keys::PARENT_SESSION_FACT, keys::WEB_SESSION_FACT]
            .map(|fact| event.reply_facts.get(fact));
        sessions.extend(named.into_iter().filter_map(|id| SessionId::parse(id?)));
        let book = AddressBook::new(self.router.journals().rows(), Hasher::new(&self.router.secret()));
        for id in event.reply_facts.get(keys::REFERENCES_FACT).map_or("", String::as_str).split_whitespace() {
            sessions.extend(book.parent(channel, id).await?);
        }
        for session in sessions {
            match self.router.summary(system_principal(), session).await {
                Err(RequestError::Rejected(Rejection::Erased | Rejection::NoSession)) => {}
                Ok(_) | Err(RequestError::Quarantined) => return Ok(true),
                Err(error) => return Err(error),
            }
        }
        Ok(false)
    }

    /// The conversations of the event's thread, newest first.
    async fn thread_sessions(
        &self,
        channel: &str,
        event: &InboundEvent,
    ) -> Result<Vec<SessionId>, RequestError> {
        let hasher = Hasher::new(&self.router.secret());
        let mut book = AddressBook::new(self.router.journals().rows(), hasher.clone());
        book.set_topic(event.reply_facts.get(keys::TOPIC_FACT).cloned());
        let address = event.addresses.first().and_then(|it| ChannelAddress::new(ChannelKind::Email, it));
        let rows = book.read(channel, address.as_slice()).await?;
        let Some(latest) = rows.first().and_then(|rows| rows.latest) else { return Ok(Vec::new()) };
        let thread = std::iter::successors(Some(latest.thread), |it| Some(successor_id(&hasher, *it)));
        let mut sessions: Vec<_> = thread.take(latest.position as usize + 1).collect();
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
            let page = self.router.page(system_principal(), session, from, EVENTS_PER_PAGE).await?;
            for event in &page.events {
                if let EventKind::UserdataChanged { set, removed } = &event.kind {
                    userdata.retain(|key, _| !removed.contains(key));
                    userdata.extend(set.clone());
                } else if is_message_of(&event.kind, email) {
                    return Ok(Some(userdata));
                }
            }
            if !page.has_more {
                break;
            }
            from = page.next;
        }
        Ok(None)
    }
}

/// The id of a large email is unknown, because only its start is fetched again.
fn is_message_of(kind: &EventKind, email: &InboundEvent) -> bool {
    let message_id = email.reply_facts.get(keys::MESSAGE_ID_FACT).filter(|id| !id.is_empty());
    kind.meta().is_some_and(|meta| {
        meta.provider_id.as_ref() == Some(&email.provider_id)
            || message_id.is_some() && meta.facts.get(keys::MESSAGE_ID_FACT) == message_id
    })
}
