//! Which conversation a signed identity opens on another device.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{PartyId, Role, Seq, SessionId};
use holdfast_config::center::Service;
use holdfast_domain::contact::Policy;
use holdfast_domain::session::event::{Actor, Event, EventKind, LeaveReason, Notice};
use holdfast_shard_api::{Principal, RequestError};
use holdfast_store::contacts::{HistoryEntry, HistoryQuery};

use super::ApiState;
use super::contacts::errors::unavailable;

/// How many of a contact's newest conversations are checked.
const CHECKED: usize = 10;
/// How long a closed chat is offered for its unread reply, in milliseconds.
const UNREAD_KEPT: u64 = 30 * 86_400_000;
/// How many of its last events are searched for that reply.
const TAIL: usize = 100;
/// The party that a conversation's identity belongs to.
const CREATOR: PartyId = PartyId(1);

impl ApiState {
    /// The newest open chat that was created with this verified subject, or else a closed one with an unread reply,
    /// and its last event. A contact link is not enough, because staff can merge contacts.
    pub(crate) async fn current_session(
        &self,
        name: &str,
        service: &Service,
        subject: &str,
    ) -> Result<Option<(SessionId, Seq)>, Problem> {
        let reader = self.channels.get().ok_or(Code::Unknown)?.router().contacts();
        let identifiers =
            Policy::new(&self.center(), Some(name)).identifiers(&BTreeMap::new(), Some(subject));
        let query =
            HistoryQuery { units: vec![service.unit.clone()], limit: CHECKED, ..HistoryQuery::default() };
        let contacts = reader.holders(&identifiers).await.map_err(unavailable)?;
        let mut candidates = Vec::new();
        for contact in &contacts {
            for entry in reader.history(contact, &query).await.map_err(unavailable)?.entries {
                let HistoryEntry::Conversation { head, .. } = entry else { continue };
                candidates.push((head, contact));
            }
        }
        candidates.retain(|(head, _)| {
            head.service == name && head.identity.as_deref() == Some(subject) && head.channel.is_none()
        });
        let newest = candidates.iter().map(|(head, _)| head.started).max();
        let now = self.runtime.now();
        candidates.retain(|(head, _)| {
            head.ended.is_none_or(|ended| Some(head.started) == newest && now.since(ended) < UNREAD_KEPT)
        });
        candidates.sort_by_key(|(head, _)| (head.ended.is_some(), Reverse(head.started)));
        for (head, contact) in candidates {
            let Some(link) = reader.link(head.id).await.map_err(unavailable)? else { continue };
            if contact.block(&reader.conversation(&head), &link, now).is_some() {
                return Ok(None);
            }
            let principal = Principal::of(Actor::Party(CREATOR));
            let summary = match self.sessions().summary(principal.clone(), head.id).await {
                Err(RequestError::Rejected(_)) => continue,
                other => other?,
            };
            let continues = if summary.head.ended.is_none() {
                summary.parties.iter().any(|party| party.id == CREATOR && party.role == Role::Customer)
            } else {
                let from = Seq((summary.seq.0 + 1).saturating_sub(TAIL as u64));
                let tail = self.sessions().page(principal, head.id, from, TAIL).await?;
                ends_unread(&tail.events)
            };
            if continues {
                return Ok(Some((head.id, summary.seq)));
            }
        }
        Ok(None)
    }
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
