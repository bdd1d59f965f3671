//! Which conversations a signed identity opens on another device.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{PartyId, Role, Seq, SessionId};
use holdfast_config::center::Service;
use holdfast_domain::contact::{Contact, Policy};
use holdfast_domain::session::event::{Actor, Event, EventKind, LeaveReason, Notice};
use holdfast_domain::session::{Head, shortened};
use holdfast_shard_api::{Principal, RequestError, Summary};
use holdfast_store::contacts::{HistoryEntry, HistoryQuery};

use super::ApiState;
use super::contacts::errors::unavailable;

/// How many of a contact's newest conversations are checked.
const CHECKED: usize = 10;
/// How many earlier chats are listed, and among how many of the contact's conversations they are searched.
const LISTED: usize = 10;
const SEARCHED: usize = 50;
/// How long a closed chat is offered for its unread reply, in milliseconds.
const UNREAD_KEPT: u64 = 30 * 86_400_000;
/// How many of its last events are searched for that reply.
const TAIL: usize = 100;
/// The party that a conversation's identity belongs to.
const CREATOR: PartyId = PartyId(1);

/// One of a customer's earlier chats.
pub(crate) struct EarlierChat {
    pub head: Head,
    /// Its last event.
    pub seq: Seq,
    /// The start of the customer's first message.
    pub preview: Option<String>,
}

impl ApiState {
    /// The newest open chat that was created with this verified subject, or else a closed one with an unread reply,
    /// and its last event.
    pub(crate) async fn current_session(
        &self,
        name: &str,
        service: &Service,
        subject: &str,
    ) -> Result<Option<(SessionId, Seq)>, Problem> {
        let mut candidates = self.chats_of(name, service, subject, CHECKED).await?;
        let newest = candidates.iter().map(|(head, _)| head.started).max();
        let now = self.runtime.now();
        candidates.retain(|(head, _)| {
            head.ended.is_none_or(|ended| Some(head.started) == newest && now.since(ended) < UNREAD_KEPT)
        });
        candidates.sort_by_key(|(head, _)| head.ended.is_some());
        for (head, contact) in candidates {
            let summary = match self.entry(&head, &contact).await? {
                Entry::Allowed(summary) => summary,
                Entry::Denied => continue,
                Entry::Blocked => return Ok(None),
            };
            if summary.head.ended.is_none() || ends_unread(&self.tail(&summary).await?) {
                return Ok(Some((head.id, summary.seq)));
            }
        }
        Ok(None)
    }

    /// The newest chats that this verified subject may open, or `only` that one.
    pub(crate) async fn earlier_chats(
        &self,
        name: &str,
        service: &Service,
        subject: &str,
        only: Option<SessionId>,
    ) -> Result<Vec<EarlierChat>, Problem> {
        let mut candidates = self.chats_of(name, service, subject, SEARCHED).await?;
        candidates.retain(|(head, _)| only.is_none_or(|only| head.id == only));
        let mut chats = Vec::new();
        for (head, contact) in candidates.into_iter().take(LISTED) {
            let summary = match self.entry(&head, &contact).await? {
                Entry::Allowed(summary) => summary,
                Entry::Denied => continue,
                Entry::Blocked => return Ok(Vec::new()),
            };
            let start = self.sessions().page(creator(), head.id, Seq(0), TAIL).await?;
            let tail = if start.more { self.tail(&summary).await? } else { Vec::new() };
            let was_removed = start.events.iter().chain(&tail).any(|event| {
                matches!(event.what, EventKind::Left { party: CREATOR, reason: LeaveReason::Removed, .. })
            });
            if !was_removed {
                let own = start.events.iter().filter(|event| event.by == Actor::Party(CREATOR));
                let preview = own.filter_map(|event| event.what.main_text()).find_map(shortened);
                chats.push(EarlierChat { head: summary.head, seq: summary.seq, preview });
            }
        }
        Ok(chats)
    }

    /// The subject's chats among the newest `limit` conversations of its contact, newest first. A contact link is
    /// not enough, because staff can merge contacts.
    async fn chats_of(
        &self,
        name: &str,
        service: &Service,
        subject: &str,
        limit: usize,
    ) -> Result<Vec<(Head, Arc<Contact>)>, Problem> {
        let reader = self.channels.get().ok_or(Code::Unknown)?.router().contacts();
        let identifiers =
            Policy::new(&self.center(), Some(name)).identifiers(&BTreeMap::new(), Some(subject));
        let query = HistoryQuery { units: vec![service.unit.clone()], limit, ..HistoryQuery::default() };
        let mut chats = Vec::new();
        for contact in reader.holders(&identifiers).await.map_err(unavailable)?.into_iter().map(Arc::new) {
            for entry in reader.history(&contact, &query).await.map_err(unavailable)?.entries {
                let HistoryEntry::Conversation { head, .. } = entry else { continue };
                if head.service == name && head.identity.as_deref() == Some(subject) && head.channel.is_none()
                {
                    chats.push((*head, Arc::clone(&contact)));
                }
            }
        }
        chats.sort_by_key(|(head, _)| Reverse(head.started));
        Ok(chats)
    }

    async fn entry(&self, head: &Head, contact: &Contact) -> Result<Entry, Problem> {
        let reader = self.channels.get().ok_or(Code::Unknown)?.router().contacts();
        let Some(link) = reader.link(head.id).await.map_err(unavailable)? else { return Ok(Entry::Denied) };
        if contact.block(&reader.conversation(head), &link, self.runtime.now()).is_some() {
            return Ok(Entry::Blocked);
        }
        let summary = match self.sessions().summary(creator(), head.id).await {
            Err(RequestError::Rejected(_)) => return Ok(Entry::Denied),
            other => other?,
        };
        let is_party =
            summary.parties.iter().any(|party| party.id == CREATOR && party.role == Role::Customer);
        Ok(if is_party || summary.head.ended.is_some() {
            Entry::Allowed(Box::new(summary))
        } else {
            Entry::Denied
        })
    }

    async fn tail(&self, summary: &Summary) -> Result<Vec<Arc<Event>>, Problem> {
        let from = Seq((summary.seq.0 + 1).saturating_sub(TAIL as u64));
        Ok(self.sessions().page(creator(), summary.head.id, from, TAIL).await?.events)
    }
}

/// Whether a chat's creator may enter it.
enum Entry {
    Allowed(Box<Summary>),
    /// It was erased, or it continues without the customer.
    Denied,
    Blocked,
}

fn creator() -> Principal {
    Principal::of(Actor::Party(CREATOR))
}

/// Whether staff or a timer closed the chat after a message that its customer has neither read nor answered.
fn ends_unread(events: &[Arc<Event>]) -> bool {
    let mut is_unread = false;
    let mut is_closed = false;
    for event in events {
        let is_own = event.by == Actor::Party(CREATOR);
        match event.what {
            EventKind::Notice(Notice::Read(_)) => is_unread &= !is_own,
            _ if is_closed => {}
            EventKind::Left { party: CREATOR, reason: LeaveReason::Own | LeaveReason::Removed, .. } => {
                return false;
            }
            EventKind::Closed { .. } => {
                is_unread &= !is_own;
                is_closed = true;
            }
            EventKind::Message { .. } | EventKind::Notice(Notice::File { .. } | Notice::Url(_)) => {
                is_unread = !is_own
            }
            _ => {}
        }
    }
    is_unread
}
