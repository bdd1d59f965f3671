//! The scope of a record list. Every method adds it to the request's filters, which can therefore only narrow it.

pub(crate) mod by_contact;
pub(crate) mod changed;
pub mod contact_links;
pub(crate) mod list;
pub(crate) mod scan;

use std::collections::{BTreeMap, BTreeSet};

use axum::response::Response;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_audit::Class;
use holdfast_base::types::{AgentId, ContactId, SessionId};
use holdfast_domain::session::Head;
use holdfast_domain::session::event::DeadlineKind;
use holdfast_history::records::matches as record_matches;
use holdfast_search::indexer::{DocumentKind, FilterKey, Search};
use holdfast_search::{Excerpts, Query, Request};
use holdfast_shard_api::background::Scan;
use holdfast_shard_api::{Principal, RecordPage, RecordQuery, StaffRouter};

use self::by_contact::{TextQuery, linked_sessions};
use self::contact_links::{add_late_identifiers, link_page, listed_contact, records_of};
use self::scan::{excerpts, has_missed, skip_unreadable};
use super::audit::outcome_of;
use super::contacts::errors::unavailable;
use super::contacts::find_contact;
use super::search::contact_entries;
use super::through::{access_through, through_session};
use super::{Caller, Permission, Rights};
use crate::http::Params;

/// What a list is read for, which selects the audit entry.
#[derive(Clone, Copy, Debug)]
pub enum ListPurpose {
    List,
    Search,
    Changes,
}

/// A request to the search index that the policy has limited to the caller's scope.
pub struct ScopedSearch(pub(super) Search);

impl ScopedSearch {
    /// The search, limited to the caller's scope.
    pub fn into_inner(self) -> Search {
        self.0
    }
}

/// The records that a caller may list.
pub struct RecordScope {
    caller: Caller,
    /// Its units bound the list.
    principal: Principal,
    /// An agent who must have taken part.
    participant: Option<AgentId>,
    required_attribute: Option<(String, String)>,
    required_contact: Option<ContactId>,
    /// The `through` conversation, which is not listed.
    excluded_session: Option<SessionId>,
}

impl Caller {
    /// The scope that follows from the caller's roles, `through` and `contact_id`.
    pub async fn record_scope(
        &self,
        params: &Params,
        filters: &RecordQuery,
        purpose: ListPurpose,
    ) -> Result<RecordScope, Problem> {
        let scope = self.resolve_scope(params, filters).await;
        let event = |action| self.audit_event(action).detail(self.principal.units.join(","));
        match purpose {
            ListPurpose::List => {
                self.state.audit_entry(Class::Access, &event("record_list"), outcome_of(&scope))
            }
            ListPurpose::Search => self.state.audit_access(&event("record_search"), scope.is_ok()),
            ListPurpose::Changes => {
                self.state.audit_hourly(&self.audit_event("record_changes_read"), outcome_of(&scope))
            }
        }
        scope
    }

    async fn resolve_scope(&self, params: &Params, filters: &RecordQuery) -> Result<RecordScope, Problem> {
        let rights = self.rights();
        let caller = self.clone();
        let related = access_through(&self.state, &*self.router, self, through_session(params)?).await?;
        let contact = listed_contact(&*self.router, params, related.as_ref()).await?;
        let agent = rights.limiting_agent(Permission::ListRecords)?.cloned();
        if agent
            .as_ref()
            .zip(filters.agent.as_ref())
            .is_some_and(|(own, named)| named != own && !named.0.is_empty())
        {
            return Err(Code::NotAllowed.into());
        }
        let Some(access) = related else {
            let mut principal = rights.principal(Permission::ListRecords);
            // Released clients expect an empty list for an account without records.
            principal.units.retain(|unit| rights.covers(Permission::ListRecords, unit, true));
            return Ok(RecordScope {
                caller,
                principal,
                participant: agent,
                required_attribute: None,
                required_contact: contact,
                excluded_session: None,
            });
        };
        let (principal, attribute) = match contact {
            Some(_) => (access.principal, None),
            None => (
                Principal { units: access.own_units, ..access.principal },
                Some(access.attribute.ok_or(Code::Internal)?),
            ),
        };
        Ok(RecordScope {
            caller,
            principal,
            participant: None,
            required_attribute: attribute,
            required_contact: contact,
            excluded_session: Some(access.session),
        })
    }
}

impl RecordScope {
    /// Whether the list is a contact's history, whose cursors have their own form.
    pub const fn is_by_contact(&self) -> bool {
        self.required_contact.is_some()
    }

    /// Narrows the scope to what the caller may export. A customer's history stays complete.
    pub fn for_export(mut self) -> Result<Self, Problem> {
        if self.excluded_session.is_none() {
            self.participant = self.caller.rights().limiting_agent(Permission::ExportRecords)?.cloned();
        }
        Ok(self)
    }

    fn router(&self) -> &dyn StaffRouter {
        &*self.caller.router
    }

    fn narrowed(&self, filters: &RecordQuery) -> RecordQuery {
        let mut query = filters.clone();
        if let Some(own) = &self.participant {
            // A query names one agent, and the empty name matches no record.
            let is_own = query.agent.as_ref().is_none_or(|named| named == own);
            query.agent = Some(if is_own { own.clone() } else { AgentId(String::new()) });
        }
        query.linked_matches.retain(|attribute, _| Some(attribute) != self.required_attribute.as_ref());
        query.contact = self.required_attribute.iter().cloned().chain(query.contact).collect();
        query
    }

    /// Lets the filters on identifiers also match the conversations of the contacts that the caller may find.
    pub async fn add_linked_sessions(
        &self,
        filters: &mut RecordQuery,
        params: &Params,
    ) -> Result<(), Problem> {
        let reader = self.router().contacts();
        let center = self.router().center();
        if !self.caller.rights().may(Permission::FindContacts) {
            return Ok(());
        }
        let given: Vec<_> = params.with_prefix("contact.").collect();
        for (attribute, given) in filters.contact.iter().zip(given) {
            let linked = linked_sessions(&reader, &center, given, &self.principal.units).await?;
            if !linked.is_empty() {
                filters.linked_matches.insert(attribute.clone(), linked);
            }
        }
        Ok(())
    }

    /// A page from the store.
    pub async fn page(&self, filters: &RecordQuery) -> Result<RecordPage, Problem> {
        let query = self.narrowed(filters);
        let mut page = match self.required_contact {
            Some(contact) => records_of(self.router(), contact, &self.principal, &query).await?,
            None => self.router().records(self.principal.clone(), query).await?,
        };
        page.heads.retain(|(session, _)| Some(*session) != self.excluded_session);
        Ok(page)
    }

    /// A page of the change feed, which cannot be limited to a contact.
    pub async fn changes(&self, filters: &RecordQuery, params: &Params) -> Result<Response, Problem> {
        if self.is_by_contact() {
            return Err(Code::NotAllowed.into());
        }
        changed::list(self.router(), &self.principal, &self.narrowed(filters), params).await
    }

    /// Sets the contacts of a page, and returns the stamps of their links.
    pub async fn link_contacts(&self, page: &mut RecordPage) -> Result<BTreeMap<SessionId, u128>, Problem> {
        link_page(self.router(), page).await
    }

    /// Adds the identifiers from userdata to the attributes of a page, after [`Self::link_contacts`].
    pub async fn add_late_identifiers(&self, page: &mut RecordPage) -> Result<(), Problem> {
        add_late_identifiers(self.router(), page).await
    }

    /// Whether a listed conversation missed a deadline of this kind.
    pub async fn has_missed(&self, head: &Head, kind: DeadlineKind) -> Result<bool, Problem> {
        has_missed(self.router(), head.id, kind).await
    }

    /// The query for the index. Its words also match the contacts that the caller may find.
    pub async fn text_query(&self, text: &TextQuery) -> Result<Query, Problem> {
        text.for_index(&self.router().contacts(), &self.principal.units).await
    }

    /// Limits a request to the index to this scope.
    pub async fn search(&self, mut request: Request) -> Result<ScopedSearch, Problem> {
        let kind = DocumentKind::Conversation;
        let units = self.principal.units.clone();
        if let Some(id) = self.required_contact {
            request.ids = Some(match find_contact(self.router(), id).await? {
                Some(contact) => contact_entries(self.router(), &contact, &units, kind).await?,
                None => Vec::new(),
            });
        }
        request.filters.extend(self.participant.iter().map(|agent| FilterKey::Agent.equals(&agent.0)));
        request
            .filters
            .extend(self.required_attribute.iter().map(|(key, value)| FilterKey::Contact(key).equals(value)));
        request.restricted = Rights::minimal(&self.principal).may(Permission::ReadRestricted);
        request.excluded = self.excluded_session.map(|session| session.0);
        Ok(ScopedSearch(Search { kind, units, request }))
    }

    /// The head of a hit of [`Self::search`], if it still passes the filters.
    pub async fn head_of_hit(
        &self,
        filters: &RecordQuery,
        session: SessionId,
    ) -> Result<Option<Head>, Problem> {
        let head = self.router().contacts().head(session).await.map_err(unavailable)?;
        Ok(head.filter(|head| record_matches(&self.narrowed(filters), &self.principal, head)))
    }

    /// Narrows the scope to these units.
    pub fn narrowed_to(mut self, units: &BTreeSet<String>) -> Self {
        self.principal.units.retain(|unit| units.contains(unit));
        self
    }

    /// The journal of a hit that is still in scope. Only its public text may reach the response.
    pub async fn scan(&self, session: SessionId) -> Result<Option<Scan>, Problem> {
        if self.head_of_hit(&RecordQuery::default(), session).await?.is_none() {
            return Ok(None);
        }
        skip_unreadable(self.router().journals().scan(session).await)
    }

    /// Where a query matches the text of a hit that the caller may read.
    pub async fn excerpts(
        &self,
        head: &Head,
        text: &TextQuery,
        index_query: &Query,
    ) -> Result<Option<Excerpts>, Problem> {
        let query = text.for_hit(&self.router().contacts(), index_query, head.id).await?;
        excerpts(self.router(), &self.principal, head.id, &query).await
    }
}
