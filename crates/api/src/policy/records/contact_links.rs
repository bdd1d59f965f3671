//! The contact of a record. A record never changes once it is archived, so its contact comes from the link
//! row beside its head, which also follows merges.

use std::collections::BTreeMap;

use futures_util::future::{Either, try_join_all};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{AgentId, ContactId, SessionId};
use holdfast_config::center::Center;
use holdfast_domain::contact::{IdentifierPolicy, Link, limits};
use holdfast_domain::session::Head;
use holdfast_history::records::matches as record_matches;
use holdfast_shard_api::{Principal, RecordPage, RecordQuery, StaffRouter};
use holdfast_store::contacts::{HistoryCursor, HistoryEntry, HistoryQuery};

use super::scan::skip_unreadable;
use crate::http::Params;
use crate::policy::contacts::errors::unavailable;
use crate::policy::contacts::find_contact;
use crate::policy::through::RelatedAccess;

const CONCURRENT_LINK_READS: usize = 64;
const CONCURRENT_SCANS: usize = 8;
/// Pages of history that are read to fill one page of records.
const HISTORY_PAGES_MAX: usize = 50;

/// Sets a head's contact from its link, and returns the link's stamp.
pub async fn link_head(router: &dyn StaffRouter, head: &mut Head) -> Result<Option<u128>, Problem> {
    let link = router.contacts().resolved_link_with_hint(head.id, head.contact_id).await;
    Ok(apply_link(&router.center(), head, link.map_err(unavailable)?))
}

/// Like [`link_head`], for a link that is already resolved.
pub fn apply_link(center: &Center, head: &mut Head, link: Option<Link>) -> Option<u128> {
    fill_last_agent(center, head);
    head.contact_id = link.as_ref().map(|link| link.contact);
    head.contact_verified = link.as_ref().is_some_and(|link| link.verified);
    link.map(|link| link.decision_position)
}

/// Applies [`link_head`] to a page, and returns the stamps of the linked records.
pub(crate) async fn link_page(
    router: &dyn StaffRouter,
    page: &mut RecordPage,
) -> Result<BTreeMap<SessionId, u128>, Problem> {
    let (center, contacts) = (router.center(), router.contacts());
    let mut stamps = BTreeMap::new();
    for chunk in page.heads.chunks_mut(CONCURRENT_LINK_READS) {
        let mut reads = Vec::with_capacity(chunk.len());
        for (session, head) in &*chunk {
            reads.push(match page.links.remove(session) {
                Some(link) => Either::Left(contacts.resolve(link)),
                None => Either::Right(contacts.resolved_link_with_hint(head.id, head.contact_id)),
            });
        }
        for ((session, head), link) in chunk.iter_mut().zip(try_join_all(reads).await.map_err(unavailable)?) {
            stamps.extend(apply_link(&center, head, link).map(|stamp| (*session, stamp)));
        }
    }
    Ok(stamps)
}

/// Adds to a linked page the identifiers that customers without an email attribute gave later, for example to a
/// flow. Heads lack userdata, so those conversations are read. One without a link has no identifier at all.
pub(crate) async fn add_late_identifiers(
    router: &dyn StaffRouter,
    page: &mut RecordPage,
) -> Result<(), Problem> {
    for chunk in page.heads.chunks_mut(CONCURRENT_SCANS) {
        let mut reads = Vec::with_capacity(chunk.len());
        for (_, head) in chunk {
            reads.push(add_from_userdata(router, head));
        }
        try_join_all(reads).await?;
    }
    Ok(())
}

async fn add_from_userdata(router: &dyn StaffRouter, head: &mut Head) -> Result<(), Problem> {
    let center = router.center();
    let policy = IdentifierPolicy::new(&center, Some(head.service.as_str()));
    let is_known =
        |key: &str| head.contact_attributes.get(key).is_some_and(|value| policy.is_identifying(key, value));
    if head.contact_id.is_none() || is_known("email") || is_known("mail") {
        return Ok(());
    }
    let Some(scan) = skip_unreadable(router.journals().scan(head.id).await)? else { return Ok(()) };
    let mut late = scan.state.identifying_attributes();
    late.retain(|key, value| !is_known(key) && policy.is_identifying(key, value));
    head.contact_attributes.extend(late);
    Ok(())
}

/// A head that was stored below level 3 does not name its last human agent.
pub fn fill_last_agent(center: &Center, head: &mut Head) {
    if head.last_agent.is_none() {
        let is_bot = |agent: &AgentId| center.agents.get(agent).is_some_and(|agent| agent.is_bot);
        head.last_agent = head.agents.iter().rfind(|agent| !is_bot(agent)).cloned();
    }
}

/// The contact whose records a request lists: the `contact_id` filter, or else the contact of a `through`
/// conversation.
pub(crate) async fn listed_contact(
    router: &dyn StaffRouter,
    params: &Params,
    related: Option<&RelatedAccess>,
) -> Result<Option<ContactId>, Problem> {
    let Some(text) = params.text("contact_id") else {
        return Ok(related.and_then(RelatedAccess::listed_contact));
    };
    let invalid = || Problem::field(Code::MalformedQuery, "contact_id", "`contact_id` must be a contact ID.");
    let id = ContactId::parse(text).ok_or_else(invalid)?;
    if let Some(access) = related
        && find_contact(router, id).await?.map(|contact| contact.id()) != Some(access.contact)
    {
        let detail = "`through` must name a conversation of this contact.";
        return Err(Problem::field(Code::NotAllowed, "through", detail));
    }
    Ok(Some(id))
}

/// One page of a contact's records that match the query.
pub(crate) async fn records_of(
    router: &dyn StaffRouter,
    id: ContactId,
    principal: &Principal,
    query: &RecordQuery,
) -> Result<RecordPage, Problem> {
    let mut page = RecordPage::default();
    let Some(contact) = find_contact(router, id).await? else { return Ok(page) };
    let cursor = query.cursor.as_deref().and_then(HistoryCursor::parse);
    let mut next = HistoryQuery { units: principal.units.clone(), limit: 0, cursor, include_items: false };
    for _ in 0..HISTORY_PAGES_MAX {
        next.limit = (query.limit - page.heads.len()).min(limits::HISTORY_ENTRIES_PER_PAGE);
        let history = router.contacts().history(&contact, &next).await.map_err(unavailable)?;
        page.heads.extend(history.entries.into_iter().filter_map(|entry| match entry {
            HistoryEntry::Conversation { head, .. } if record_matches(query, principal, &head) => {
                Some((head.id, *head))
            }
            HistoryEntry::Conversation { .. } | HistoryEntry::Item(_) => None,
        }));
        next.cursor = history.cursor;
        if next.cursor.is_none() || page.heads.len() >= query.limit {
            break;
        }
    }
    page.cursor = next.cursor.as_ref().map(ToString::to_string);
    Ok(page)
}
