//! Which conversation a signed identity opens on another device.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::center::Service;
use crate::contact::Policy;
use crate::edge::ApiState;
use crate::edge::staff::contacts::errors::unavailable;
use crate::json::errors::{Code, Problem};
use crate::session::event::Actor;
use crate::shard::api::{Principal, RequestError};
use crate::store::contacts::{HistoryEntry, HistoryQuery};
use crate::types::{PartyId, Role, Seq, SessionId};

/// How many of a contact's newest conversations are checked.
const CHECKED: usize = 10;
/// The party that a conversation's identity belongs to.
const CREATOR: PartyId = PartyId(1);

impl ApiState {
    /// The newest open chat that was created with this verified subject, and its last event. A contact link is
    /// not enough, because staff can merge contacts.
    pub(crate) async fn current_session(
        &self,
        (name, service): (&str, &Service),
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
        candidates.retain(|(head, _)| head.ended.is_none());
        candidates.sort_by_key(|(head, _)| Reverse(head.started));
        for (head, contact) in candidates {
            let Some(link) = reader.link(head.id).await.map_err(unavailable)? else { continue };
            if contact.block(&reader.conversation(&head), &link, self.runtime.now()).is_some() {
                return Ok(None);
            }
            let who = Principal { by: Actor::Party(CREATOR), roles: Vec::new(), units: Vec::new() };
            let summary = match self.sessions().summary(who, head.id).await {
                Err(RequestError::Refused(_)) => continue,
                other => other?,
            };
            let is_present =
                summary.parties.iter().any(|party| party.id == CREATOR && party.role == Role::Customer);
            if is_present && summary.head.ended.is_none() {
                return Ok(Some((head.id, summary.seq)));
            }
        }
        Ok(None)
    }
}
