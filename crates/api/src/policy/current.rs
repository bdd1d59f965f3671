//! Which conversations a signed identity opens on another device.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{PartyId, Role, Seq, SessionId};
use holdfast_config::center::Service;
use holdfast_domain::contact::{Contact, IdentifierPolicy};
use holdfast_domain::session::event::{Actor, Event, EventKind, LeaveReason, Notice};
use holdfast_domain::session::{Head, one_line_excerpt};
use holdfast_shard_api::{Principal, RequestError, Summary};
use holdfast_store::contacts::{HistoryEntry, HistoryQuery};

use super::ApiState;
use super::contacts::errors::unavailable;

/// How many of a contact's newest conversations are checked.
const CHECKED_SESSIONS_MAX: usize = 10;
/// How many earlier chats are listed, and among how many of the contact's conversations they are searched.
const EARLIER_CHATS_MAX: usize = 10;
const SEARCHED_SESSIONS_MAX: usize = 50;
/// How long a closed chat is offered for its unread reply, in milliseconds.
const UNREAD_REPLY_TTL_MS: u64 = 30 * 86_400_000;
/// How many of its last events are searched for that reply.
const TAIL_EVENTS_MAX: usize = 100;
/// The party that a conversation's identity belongs to.
const CREATOR_PARTY: PartyId = PartyId(1);

pub(crate) struct EarlierChat {
    pub head: Head,
    pub last_seq: Seq,
    /// The start of the customer's first message.
    pub preview: Option<String>,
}

impl ApiState {
    /// The newest open chat that was created with this verified subject, or else a closed one with an unread reply,
    /// and its last event.
    pub(crate) async fn current_session(
        &self,
        service_name: &str,
        service: &Service,
        subject: &str,
    ) -> Result<Option<(SessionId, Seq)>, Problem> {
        let mut candidates = self.chats_of(service_name, service, subject, CHECKED_SESSIONS_MAX).await?;
        let newest = candidates.iter().map(|(head, _)| head.started_at).max();
        let now = self.runtime.now();
        candidates.retain(|(head, _)| {
            head.closed_at
                .is_none_or(|ended| Some(head.started_at) == newest && now.since(ended) < UNREAD_REPLY_TTL_MS)
        });
        candidates.sort_by_key(|(head, _)| head.closed_at.is_some());
        for (head, contact) in candidates {
            let summary = match self.creator_access(&head, &contact).await? {
                CreatorAccess::Allowed(summary) => summary,
                CreatorAccess::Denied => continue,
                CreatorAccess::Blocked => return Ok(None),
            };
            if summary.head.closed_at.is_none() || ends_unread(&self.last_events(&summary).await?) {
                return Ok(Some((head.id, summary.seq)));
            }
        }
        Ok(None)
    }

    /// The newest chats that this verified subject may open, or `only` that one.
    pub(crate) async fn earlier_chats(
        &self,
        service_name: &str,
        service: &Service,
        subject: &str,
        only: Option<SessionId>,
    ) -> Result<Vec<EarlierChat>, Problem> {
        let mut candidates = self.chats_of(service_name, service, subject, SEARCHED_SESSIONS_MAX).await?;
        candidates.retain(|(head, _)| only.is_none_or(|only| head.id == only));
        let mut chats = Vec::new();
        for (head, contact) in candidates.into_iter().take(EARLIER_CHATS_MAX) {
            let summary = match self.creator_access(&head, &contact).await? {
                CreatorAccess::Allowed(summary) => summary,
                CreatorAccess::Denied => continue,
                CreatorAccess::Blocked => return Ok(Vec::new()),
            };
            let start = self.sessions().page(creator(), head.id, Seq(0), TAIL_EVENTS_MAX).await?;
            let tail = if start.has_more { self.last_events(&summary).await? } else { Vec::new() };
            let was_removed = start.events.iter().chain(&tail).any(|event| {
                matches!(
                    event.kind,
                    EventKind::Left { party: CREATOR_PARTY, reason: LeaveReason::Removed, .. }
                )
            });
            if !was_removed {
                let own = start.events.iter().filter(|event| event.by == Actor::Party(CREATOR_PARTY));
                let preview = own.filter_map(|event| event.kind.main_text()).find_map(one_line_excerpt);
                chats.push(EarlierChat { head: summary.head, last_seq: summary.seq, preview });
            }
        }
        Ok(chats)
    }

    /// The subject's chats among the newest `limit` conversations of its contact, newest first. A contact link is
    /// not enough, because staff can merge contacts.
    async fn chats_of(
        &self,
        service_name: &str,
        service: &Service,
        subject: &str,
        limit: usize,
    ) -> Result<Vec<(Head, Arc<Contact>)>, Problem> {
        let reader = self.channels.get().ok_or(Code::Unknown)?.router().contacts();
        let identifiers = IdentifierPolicy::new(&self.center(), Some(service_name))
            .identifiers(&BTreeMap::new(), Some(subject));
        let query = HistoryQuery { units: vec![service.unit.clone()], limit, ..HistoryQuery::default() };
        let mut chats = Vec::new();
        for contact in reader.holders(&identifiers).await.map_err(unavailable)?.into_iter().map(Arc::new) {
            for entry in reader.history(&contact, &query).await.map_err(unavailable)?.entries {
                let HistoryEntry::Conversation { head, .. } = entry else { continue };
                if head.service == service_name
                    && head.signed_subject.as_deref() == Some(subject)
                    && head.channel.is_none()
                {
                    chats.push((*head, Arc::clone(&contact)));
                }
            }
        }
        chats.sort_by_key(|(head, _)| Reverse(head.started_at));
        Ok(chats)
    }

    async fn creator_access(&self, head: &Head, contact: &Contact) -> Result<CreatorAccess, Problem> {
        let reader = self.channels.get().ok_or(Code::Unknown)?.router().contacts();
        let Some(link) = reader.link(head.id).await.map_err(unavailable)? else {
            return Ok(CreatorAccess::Denied);
        };
        if contact.active_block(&reader.session_facts(head), &link, self.runtime.now()).is_some() {
            return Ok(CreatorAccess::Blocked);
        }
        let summary = match self.sessions().summary(creator(), head.id).await {
            Err(RequestError::Rejected(_)) => return Ok(CreatorAccess::Denied),
            other => other?,
        };
        let is_party =
            summary.parties.iter().any(|party| party.id == CREATOR_PARTY && party.role == Role::Customer);
        Ok(if is_party || summary.head.closed_at.is_some() {
            CreatorAccess::Allowed(Box::new(summary))
        } else {
            CreatorAccess::Denied
        })
    }

    async fn last_events(&self, summary: &Summary) -> Result<Vec<Arc<Event>>, Problem> {
        let from = Seq((summary.seq.0 + 1).saturating_sub(TAIL_EVENTS_MAX as u64));
        Ok(self.sessions().page(creator(), summary.head.id, from, TAIL_EVENTS_MAX).await?.events)
    }
}

enum CreatorAccess {
    Allowed(Box<Summary>),
    /// It was erased, or it continues without the customer.
    Denied,
    Blocked,
}

fn creator() -> Principal {
    Principal::from_actor(Actor::Party(CREATOR_PARTY))
}

/// Whether staff or a timer closed the chat after a message that its customer has neither read nor answered.
fn ends_unread(events: &[Arc<Event>]) -> bool {
    let mut is_unread = false;
    let mut is_closed = false;
    for event in events {
        let is_own = event.by == Actor::Party(CREATOR_PARTY);
        match event.kind {
            EventKind::Notice(Notice::Read(_)) => is_unread &= !is_own,
            _ if is_closed => {}
            EventKind::Left {
                party: CREATOR_PARTY,
                reason: LeaveReason::Requested | LeaveReason::Removed,
                ..
            } => {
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
