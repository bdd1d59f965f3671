//! Threads: the conversations that a customer started by reopening a closed one. Each id is a keyed hash of
//! the one before, so a thread needs no index and two devices reopen into the same session. Only nodes have
//! the key.

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_base::limits;
use holdfast_base::types::{JournalId, MessageId, PartyId, Role, Seq, SessionId, Time};
use holdfast_config::center::Center;
use holdfast_domain::session::event::{Actor, Event, EventKind, LeaveReason, Notice, SessionInit};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::{Head, Rejection, Session, email, language};
use holdfast_shard_api::parking::Paging;
use holdfast_shard_api::request::{FirstMessage, Request, Response};
use holdfast_shard_api::{BoxFuture, Principal, Receipt, RecordPage, RequestError, Summary};
use holdfast_store::contacts::{ContactReader, Hasher};
use holdfast_store::journal::record;
use holdfast_store::rows::{Mutation, ReadError, Rows, Slice, Table};

use crate::workbins::BAD_CURSOR;

/// The most closed or erased conversations that one request skips.
const SKIPPED_SESSIONS_MAX: usize = 256;
const CUSTOMER_PARTY: PartyId = PartyId(1);

/// The id of the conversation that continues this one.
#[must_use]
pub fn successor_id(hasher: &Hasher, session: SessionId) -> SessionId {
    SessionId(hasher.hash("thread", &[&session.0]).to_be_bytes())
}

/// The row that lists an imported conversation in its thread, because its id is a hash under the key of
/// another store. `None` for the first conversation of a thread.
#[must_use]
pub fn imported_thread_row(head: &Head) -> Option<Mutation> {
    let list = imported_list(head.thread.filter(|first| *first != head.id)?);
    Some(record::put_index_row(&list, "", head.started_at, &JournalId::Session(head.id), 1))
}

fn imported_list(first: SessionId) -> String {
    format!("thread:{first}")
}

/// The id of the next conversation of a thread, which may be an imported one.
///
/// # Errors
/// The store does not respond.
pub async fn next_in_thread(rows: &dyn Rows, hasher: &Hasher, head: &Head) -> Result<SessionId, ReadError> {
    let slice = Slice {
        table: Table::RecordIndex,
        partition: record::index_partition(&imported_list(head.thread.unwrap_or(head.id)), ""),
        from: bytes::Bytes::new(),
        to: Some(record::index_key(head.started_at, &JournalId::Session(head.id))),
        limit: 1,
        bytes_max: usize::MAX,
        reverse: true,
    };
    let later = rows.read(slice).await?.rows.pop().map(|row| record::parse_index_key(&row.clustering));
    Ok(if let Some(Ok((_, JournalId::Session(id)))) = later { id } else { successor_id(hasher, head.id) })
}

/// Reads one page of the thread that begins with `first`.
///
/// # Errors
/// The cursor is invalid, or the store does not respond.
pub async fn list(
    rows: &dyn Rows,
    heads: &ContactReader,
    hasher: &Hasher,
    first: SessionId,
    paging: &Paging,
) -> Result<RecordPage, RequestError> {
    let mut next = match &paging.cursor {
        Some(cursor) => SessionId::parse(cursor).ok_or(BAD_CURSOR)?,
        None => first,
    };
    let mut page = RecordPage::default();
    let mut erased = 0;
    while let (Some(head), _) = heads.stored_head_and_link(next).await.map_err(|_| RequestError::Unknown)? {
        if !head.erased && head.thread.unwrap_or(next) != first {
            return Err(BAD_CURSOR.into());
        }
        if page.heads.len() >= paging.limit.clamp(1, limits::RECORDS_PER_PAGE)
            || erased >= SKIPPED_SESSIONS_MAX
        {
            page.cursor = Some(next.to_string());
            break;
        }
        next = next_in_thread(rows, hasher, &head).await.map_err(|_| RequestError::Unknown)?;
        if head.erased {
            erased += 1;
        } else {
            page.heads.push((head.id, head));
        }
    }
    Ok(page)
}

/// Serves [`Request::Reopen`] on any node, by requests to the owners of the thread's conversations.
pub struct Reopener<S> {
    pub send_to_owner: S,
    pub center: Arc<Center>,
    pub hasher: Hasher,
    pub now: Time,
}

/// The first customer of a closed conversation, as its events show them.
struct Customer {
    party: PartyId,
    nick: String,
    is_removed: bool,
    /// The agent who started the thread, and so may be this customer.
    started_by: Option<String>,
}

impl<S: Fn(Request) -> BoxFuture<Result<Response, RequestError>> + Send + Sync> Reopener<S> {
    /// Returns the thread's open conversation, and creates it if the last one is closed.
    ///
    /// # Errors
    /// The conversation is open, the customer may not reopen it, or an owner does not respond.
    pub async fn reopen(self, session: SessionId, party: PartyId) -> Result<Response, RequestError> {
        let mut last = without_old_address(self.summary(session).await?);
        if last.head.channel.is_some() {
            // Only the channel continues its threads, and no token is valid for its customer.
            return Err(Rejection::NoSession.into());
        }
        if !self.center.services.get(&last.head.service).is_some_and(|service| service.asynchronous.enabled) {
            return Err(Rejection::NotAsync.into());
        }
        if last.head.closed_at.is_none() {
            return Err(Rejection::SessionOpen.into());
        }
        let mut customer = self.customer_of(session, party).await?;
        let mut next = successor_id(&self.hasher, session);
        for _ in 0..SKIPPED_SESSIONS_MAX {
            let summary = match self.summary(next).await {
                Err(RequestError::Rejected(Rejection::Erased)) => {
                    next = successor_id(&self.hasher, next);
                    continue;
                }
                Err(RequestError::Rejected(Rejection::NoSession)) => {
                    if last.head.id != session {
                        customer = self.customer_of(last.head.id, CUSTOMER_PARTY).await?;
                    }
                    match self.create(next, &last, &customer).await {
                        // A concurrent request created it with other data.
                        Err(RequestError::Rejected(Rejection::AlreadyCreated)) => continue,
                        created => return Ok(Response::Reopened { session: next, receipt: created? }),
                    }
                }
                summary => summary?,
            };
            if summary.head.closed_at.is_none() {
                return existing_successor_response(&summary);
            }
            (next, last) = (successor_id(&self.hasher, next), without_old_address(summary));
        }
        Err(Rejection::ReopenExpired.into())
    }

    /// Starts a conversation with the closed one's nickname, reply address and agent. It has no identity and
    /// joins no thread, because a link may have been passed on.
    pub async fn continue_unverified(
        self,
        closed: SessionId,
        party: PartyId,
        first: FirstMessage,
    ) -> Result<Response, RequestError> {
        let Summary { head, data, recipient, .. } = self.summary(closed).await?;
        let service = self
            .center
            .services
            .get(&head.service)
            .filter(|service| self.center.can_continue(service) && head.channel.is_none());
        let unit = service.ok_or(Rejection::NotAllowed)?.unit.clone();
        if head.closed_at.is_none() {
            return Err(Rejection::SessionOpen.into());
        }
        let nick = self.customer_of(closed, party).await?.nick;
        let address = Session::reply_address(&data, &head.contact_attributes)
            .filter(|_| recipient.is_some_and(|it| it.has_usable_email));
        let mut contact = head.contact_attributes.clone();
        contact.retain(|key, _| key == language::CONTACT_ATTRIBUTE);
        contact.extend(address.map(|address| ("email".to_owned(), address.to_owned())));
        let known = language::known(&data, &head.contact_attributes).cloned();
        let mut data = language::inherited_guess(&data, &head.contact_attributes);
        data.extend(known.map(|tag| (language::CHOSEN_KEY.to_owned(), tag)));
        data.insert(email::CONTINUED_SESSION_KEY.to_owned(), closed.to_string());
        data.extend(head.last_agent.map(|agent| (email::PREVIOUS_AGENT_KEY.to_owned(), agent.0)));
        let by = Actor::Party(CUSTOMER_PARTY);
        let init = SessionInit {
            service: head.service,
            unit,
            config_version: self.center.version,
            contact_attributes: contact,
            signed_subject: None,
            creator: by.clone(),
            data,
            reopened: None,
            has_excerpt: false,
            channel: None,
        };
        let session = SessionId(
            self.hasher.hash("continue", &[&closed.0, &first.key.0, first.text.as_bytes()]).to_be_bytes(),
        );
        let act =
            Act::Create { init: Box::new(init), customer_nick: Some(nick), first_message: Some(first.text) };
        let request = ActRequest {
            by: by.clone(),
            id: MessageId(email::CONTINUE_REQUEST_ID.into()),
            known_seq: None,
            act,
        };
        let receipt =
            (self.send_to_owner)(Request::Change { principal: Principal::from_actor(by), session, request })
                .await?
                .into_receipt()?;
        Ok(Response::Reopened { session, receipt })
    }

    async fn summary(&self, session: SessionId) -> Result<Summary, RequestError> {
        (self.send_to_owner)(Request::Summary { principal: Principal::from_actor(Actor::System), session })
            .await?
            .into_summary()
    }

    /// The party, if it may continue this conversation. A customer who was invited later must not inherit the
    /// first one's identity.
    async fn customer_of(&self, session: SessionId, party: PartyId) -> Result<Customer, RequestError> {
        let mut customer = None;
        let mut started_by = None;
        let mut from = Seq(0);
        loop {
            let principal = Principal::from_actor(Actor::System);
            let limit = limits::EVENTS_PER_PAGE;
            let page =
                (self.send_to_owner)(Request::Page { principal, session, from, limit }).await?.into_page()?;
            for event in &page.events {
                track_customer(&mut customer, event);
                let EventKind::Created(init) = &event.kind else { continue };
                started_by = match &init.creator {
                    Actor::Staff(agent) => Some(agent.0.clone()),
                    Actor::Party(_) | Actor::Integration(_) | Actor::System => {
                        init.data.get(email::STARTED_BY_KEY).cloned()
                    }
                };
            }
            if !page.has_more {
                break;
            }
            from = page.next;
        }
        let allowed = customer.filter(|customer| customer.party == party && !customer.is_removed);
        Ok(Customer { started_by, ..allowed.ok_or(Rejection::NotAllowed)? })
    }

    async fn create(
        &self,
        session: SessionId,
        previous: &Summary,
        customer: &Customer,
    ) -> Result<Receipt, RequestError> {
        let Summary { head: last, data, .. } = previous;
        let service = self.center.services.get(&last.service).ok_or(Rejection::NotAsync)?;
        let window_ms = service.asynchronous.reopen_within;
        if last.closed_at.is_none_or(|ended| window_ms == 0 || self.now > ended.plus(window_ms)) {
            return Err(Rejection::ReopenExpired.into());
        }
        if !service.anonymous && last.signed_subject.is_none() {
            return Err(Rejection::NotAllowed.into());
        }
        let reopened = last.continuation(data);
        let mut inherited = language::inherited_guess(data, &last.contact_attributes);
        // An owner of 0.6.0 rejects the key.
        if self.center.level >= 7
            && last.signed_subject.is_none()
            && let Some(agent) = &customer.started_by
        {
            inherited.insert(email::STARTED_BY_KEY.to_owned(), agent.clone());
        }
        let by = Actor::Party(CUSTOMER_PARTY);
        let init = SessionInit {
            service: last.service.clone(),
            unit: service.unit.clone(),
            config_version: self.center.version,
            contact_attributes: last.contact_attributes.clone(),
            signed_subject: last.signed_subject.clone(),
            creator: by.clone(),
            data: inherited,
            reopened: Some(Box::new(reopened)),
            channel: None,
            has_excerpt: false,
        };
        let customer_nick = Some(customer.nick.clone());
        let act = Act::Create { init: Box::new(init), customer_nick, first_message: None };
        let request = ActRequest { by: by.clone(), id: MessageId("reopen".into()), known_seq: None, act };
        (self.send_to_owner)(Request::Change { principal: Principal::from_actor(by), session, request })
            .await?
            .into_receipt()
    }
}

/// A closed conversation's summary, without an email address from its form that has since been corrected.
fn without_old_address(mut summary: Summary) -> Summary {
    let Summary { head, data, recipient, .. } = &mut summary;
    let current = Session::reply_address(data, &head.contact_attributes).map(str::to_owned);
    if Session::reply_address(&BTreeMap::new(), &head.contact_attributes)
        .is_some_and(|it| Some(it) != current.as_deref())
    {
        head.contact_attributes.retain(|key, _| key != "email" && key != "mail");
        let usable = current.filter(|_| recipient.as_ref().is_some_and(|it| it.has_usable_email));
        head.contact_attributes.extend(usable.map(|address| ("email".to_owned(), address)));
    }
    summary
}

fn existing_successor_response(summary: &Summary) -> Result<Response, RequestError> {
    if !summary.parties.iter().any(|party| party.id == CUSTOMER_PARTY) {
        return Err(Rejection::SessionOpen.into());
    }
    let at = summary.head.started_at;
    let party = Some(CUSTOMER_PARTY);
    let receipt = Receipt { seq: Seq(1), at, is_duplicate: true, added_party: party, masked_count: 0 };
    Ok(Response::Reopened { session: summary.head.id, receipt })
}

fn track_customer(customer: &mut Option<Customer>, event: &Event) {
    match (customer.as_mut(), &event.kind) {
        (None, EventKind::Joined(party)) if party.role == Role::Customer => {
            let nick = party.nick.clone();
            *customer = Some(Customer { party: party.id, nick, is_removed: false, started_by: None });
        }
        (Some(known), EventKind::Notice(Notice::NickChanged(nick)))
            if event.by == Actor::Party(known.party) =>
        {
            known.nick.clone_from(nick);
        }
        (Some(known), EventKind::Left { party, reason: LeaveReason::Removed, .. }) => {
            known.is_removed |= *party == known.party;
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The ids are stored, so the hash must never change.
    #[test]
    fn the_id_of_a_successor_is_stable() {
        assert_eq!(
            successor_id(&Hasher::new(&[1; 32]), SessionId([2; 16])).0,
            u128::to_be_bytes(0x8650_73eb_8e40_d9d3_f2e6_3b20_ff15_f66c)
        );
    }
}
