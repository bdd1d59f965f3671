//! Who may read or change a contact. Supervisors may use the contacts of their units; an agent only the
//! contact of the conversation that `through` names. A unit's `reads` adds other units for reading.

pub mod errors;
pub(crate) mod find;
pub(crate) mod summary;

use std::ops::Deref;
use std::sync::Arc;

use axum::extract::{FromRequestParts, RawPathParams};
use axum::http::request::Parts;
use futures_util::future::join;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_audit::{Class, Outcome};
use holdfast_base::types::{ContactId, MessageId, Seq, SessionId};
use holdfast_config::center::{Center, find_by_typed_name};
use holdfast_domain::contact::scope::readable_units;
use holdfast_domain::contact::{
    Change, ChangeRequest, ChangeResult, Contact, EntryId, ExternalItem, Identification, Identifier, Note,
};
use holdfast_domain::session::event::{Actor, ContactIdentified};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::{RecordState, Rejection};
use holdfast_search::Request;
use holdfast_search::indexer::{DocumentKind, Search};
use holdfast_shard_api::background::supplied::read_supplied_facts;
use holdfast_shard_api::{Principal, RequestError, StaffRouter, Summary};
use holdfast_store::contacts::{HistoryCursor, HistoryPage, HistoryQuery};

use self::errors::{directory_problem, unavailable};
use self::find::find_contacts;
use self::summary::ContactSummary;
use super::contact_log::ContactLog;
use super::conversation::own_summary;
use super::search::contact_entries;
use super::through::{held_summary, through_session};
use super::{ApiState, Caller, Permission, ScopedSearch};
use crate::http::Params;

/// An agent, supervisor or integration.
pub struct ContactUser {
    pub state: Arc<ApiState>,
    router: Arc<dyn StaffRouter>,
    pub center: Arc<Center>,
    pub caller: Caller,
    readable_units: Vec<String>,
}

/// The contact that the path names.
pub struct ContactPath(pub ContactId);

/// A contact whose profile, notes and history the caller may read.
pub struct ReadableContact(Contact);

impl Deref for ReadableContact {
    type Target = Contact;

    fn deref(&self) -> &Contact {
        &self.0
    }
}

/// A conversation that the caller may link to a contact.
pub struct LinkableSession(Summary);

impl LinkableSession {
    /// The name of the unit.
    pub const fn unit(&self) -> &String {
        &self.0.head.unit
    }
}

/// A contact that the caller may change.
pub struct EditableContact {
    pub contact: ReadableContact,
    /// The id to send to the directory. A retry gets the same one, even after a merge.
    pub id: ContactId,
    /// The caller's units that know the contact, starting with that of the `through` conversation.
    pub units: Vec<String>,
}

impl FromRequestParts<Arc<ApiState>> for ContactUser {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &Arc<ApiState>) -> Result<Self, Problem> {
        let caller = Caller::from_request_parts(parts, state).await?;
        caller.rights().require(Permission::FindContacts)?;
        let router = Arc::clone(&caller.router);
        let center = state.center();
        let readable = readable_units(&center, &caller.principal.units);
        Ok(Self { state: state.clone(), router, center, caller, readable_units: readable })
    }
}

impl<S: Send + Sync> FromRequestParts<S> for ContactPath {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let params = RawPathParams::from_request_parts(parts, state).await.map_err(|_| Code::NoContact)?;
        let id = params.iter().find(|(name, _)| *name == "contact").and_then(|(_, id)| ContactId::parse(id));
        Ok(Self(id.ok_or(Code::NoContact)?))
    }
}

/// The id of a conversation's contact, after merges.
pub async fn contact_id_of(router: &dyn StaffRouter, session: SessionId) -> Result<ContactId, Problem> {
    let link = router.contacts().resolved_link(session).await.map_err(unavailable)?;
    Ok(link.map_or_else(|| session.into(), |link| link.contact))
}

/// The contact with this id, or the contact of the conversation with this id.
pub async fn find_contact(router: &dyn StaffRouter, id: ContactId) -> Result<Option<Contact>, Problem> {
    let reader = router.contacts();
    if let Some(contact) = reader.contact(id).await.map_err(unavailable)? {
        return Ok(Some(contact));
    }
    // The client may have read the session's `contact_id` just before the session was linked.
    match reader.resolved_link(SessionId(id.0)).await.map_err(unavailable)? {
        Some(link) => reader.contact(link.contact).await.map_err(unavailable),
        None => Ok(None),
    }
}

impl ContactUser {
    /// The caller's units, and those that they list under `reads`.
    pub fn readable_units(&self) -> &[String] {
        &self.readable_units
    }

    fn uses_any_contact(&self) -> bool {
        self.caller.rights().is_unit_wide(Permission::UseContact)
    }

    /// Records the outcome in the audit log, and returns it.
    pub fn audited<T>(
        &self,
        action: &'static str,
        target: impl ToString,
        outcome: Result<T, Problem>,
    ) -> Result<T, Problem> {
        self.state.audit_access(&self.caller.audit_event(action).object(target), outcome.is_ok());
        outcome
    }

    /// A contact whose names and identifiers the caller may see.
    async fn visible_contact(&self, id: ContactId) -> Result<Contact, Problem> {
        let contact = find_contact(&*self.router, id).await?;
        Ok(contact.filter(|contact| contact.is_visible_in(&self.readable_units)).ok_or(Code::NoContact)?)
    }

    /// A contact whose profile, notes and history the caller may read. This is audited.
    pub async fn read(&self, id: ContactId, params: &Params) -> Result<ReadableContact, Problem> {
        let outcome = async {
            let contact = self.visible_contact(id).await?;
            self.check_through(params, &[&contact]).await?;
            Ok(contact)
        };
        let outcome: Result<Contact, Problem> = outcome.await;
        let mut event = self.caller.audit_event("contact_read").object(id);
        self.state.audit(self.caller.audit_name(), event.action, id.to_string(), outcome.is_ok());
        // The request may name a conversation or a merged contact, and auditors search by the contact's own id.
        if let Some(own) = outcome.as_ref().ok().map(Contact::id).filter(|own| *own != id) {
            event = event.detail(format!("contact {own}"));
        }
        self.state.audit_entry(Class::Access, &event, Outcome::done_if(outcome.is_ok()));
        outcome.map(ReadableContact)
    }

    /// A contact that the caller may change.
    pub async fn editable(&self, id: ContactId, params: &Params) -> Result<EditableContact, Problem> {
        let mut editable = self.in_own_units(id).await?;
        if let Some(unit) = self.check_through(params, &[&editable.contact]).await? {
            editable.units.sort_by_key(|own| *own != unit);
        }
        Ok(editable)
    }

    /// The member that the `through` conversation is linked to, or else the contact itself.
    pub async fn member_through(
        &self,
        target: &EditableContact,
        params: &Params,
    ) -> Result<ContactId, Problem> {
        let session = params.text("through").and_then(SessionId::parse);
        let Some(session) = session.filter(|_| !target.contact.members().is_empty()) else {
            return Ok(target.id);
        };
        let link = self.router.contacts().link(session).await.map_err(unavailable)?;
        Ok(link
            .map(|link| link.contact)
            .filter(|id| target.contact.profile(*id).is_some())
            .unwrap_or(target.id))
    }

    /// Two contacts that the caller may merge or split. `through` may belong to either.
    pub async fn editable_pair(
        &self,
        ids: [ContactId; 2],
        params: &Params,
    ) -> Result<[EditableContact; 2], Problem> {
        let (first, second) = join(self.in_own_units(ids[0]), self.in_own_units(ids[1])).await;
        let pair = [first?, second?];
        self.check_through(params, &[&pair[0].contact, &pair[1].contact]).await?;
        Ok(pair)
    }

    async fn in_own_units(&self, id: ContactId) -> Result<EditableContact, Problem> {
        let contact = self.visible_contact(id).await?;
        let mut units = self.caller.principal.units.clone();
        units.retain(|unit| contact.is_visible_in(std::slice::from_ref(unit)));
        if units.is_empty() {
            let detail = "Your units may read this contact but not change it.";
            return Err(Problem { detail: detail.into(), ..Code::NotAllowed.into() });
        }
        Ok(EditableContact { id: stable_id(&contact, id), contact: ReadableContact(contact), units })
    }

    /// Checks that an agent holds a conversation of one of these contacts, and returns its unit.
    async fn check_through(&self, params: &Params, contacts: &[&Contact]) -> Result<Option<String>, Problem> {
        if self.uses_any_contact() {
            return Ok(None);
        }
        let detail = "Agents must pass `through` with a conversation of this contact that they hold.";
        let denied = || Problem::field(Code::NotAllowed, "through", detail);
        let session = through_session(params)?
            .filter(|_| self.caller.rights().may(Permission::UseContact))
            .ok_or_else(denied)?;
        let unit = held_summary(&self.state, &self.caller, session).await?.head.unit;
        let own = contact_id_of(&*self.router, session).await?;
        if contacts.iter().any(|contact| contact.profile(own).is_some()) {
            Ok(Some(unit))
        } else {
            Err(denied())
        }
    }

    /// The unit that a request names, or else the caller's only one.
    pub fn resolve_unit(&self, named: Option<&str>) -> Result<String, Problem> {
        let own = &self.caller.principal.units;
        let unit = match named {
            Some(name) => find_by_typed_name(&self.center.units, name)
                .map(|(unit, _)| unit)
                .filter(|unit| own.contains(unit)),
            None => own.first().filter(|_| own.len() == 1),
        };
        unit.cloned().ok_or_else(|| {
            Problem::field(Code::Malformed, "unit", format!("`unit` must be one of: {}.", own.join(", ")))
        })
    }

    /// Sends a change to the directory, which limits typed identifiers to the caller's units.
    pub async fn submit_change(&self, id: MessageId, change: Change) -> Result<ChangeResult, Problem> {
        self.caller.change_contact(id, change).await
    }

    /// What the caller may see of contacts that they have not opened.
    fn summaries(&self, contacts: &[Contact]) -> Vec<ContactSummary> {
        contacts.iter().map(|contact| ContactSummary::new(contact, self.uses_any_contact())).collect()
    }

    /// The contacts that match the request's search parameter. This is audited.
    pub async fn search(&self, params: &Params) -> Result<Vec<ContactSummary>, Problem> {
        let found =
            find_contacts(&self.router.contacts(), &self.center, params, Some(&self.readable_units[..]))
                .await?;
        self.state.audit_access(
            &self.caller.audit_event("contact_search").detail(format!("{} found", found.len())),
            true,
        );
        Ok(self.summaries(&found))
    }

    /// A page of all contacts, and where the next one starts. Agents can only search. This is audited.
    pub async fn browse(
        &self,
        after: Option<ContactId>,
        limit: usize,
    ) -> Result<(Vec<ContactSummary>, Option<ContactId>), Problem> {
        let event = self.caller.audit_event("contact_search").object("directory");
        self.state.audit_access(&event, self.uses_any_contact());
        if !self.uses_any_contact() {
            let detail = "Only supervisors can list all contacts. Search with `GET /v1/contacts`.";
            return Err(Problem { detail: detail.into(), ..Code::NotAllowed.into() });
        }
        let (found, next) =
            self.router.contacts().browse(&self.readable_units, after, limit).await.map_err(unavailable)?;
        Ok((self.summaries(&found), next))
    }

    /// The possible duplicates that the caller may see.
    pub async fn duplicates(&self, contact: &ReadableContact) -> Result<Vec<ContactSummary>, Problem> {
        Ok(self.summaries(
            &self.router.contacts().duplicates(contact, &self.readable_units).await.map_err(unavailable)?,
        ))
    }

    /// A page of conversations, and with `include_items` also of items.
    pub async fn history(
        &self,
        contact: &ReadableContact,
        limit: usize,
        cursor: Option<HistoryCursor>,
        include_items: bool,
    ) -> Result<HistoryPage, Problem> {
        let query = HistoryQuery { units: self.readable_units.clone(), limit, cursor, include_items };
        self.router.contacts().history(contact, &query).await.map_err(unavailable)
    }

    /// The notes that the caller may read.
    pub async fn notes(&self, contact: &ReadableContact) -> Result<Vec<Note>, Problem> {
        let mut notes = self.router.contacts().notes(contact).await.map_err(unavailable)?;
        notes.retain(|note| self.readable_units.contains(&note.unit));
        Ok(notes)
    }

    /// Whether the caller may delete this note.
    pub fn may_delete(&self, note: &Note) -> bool {
        self.caller.rights().covers(
            Permission::DeleteNote,
            &note.unit,
            note.author == self.caller.audit_name(),
        )
    }

    /// Limits a search of items to the caller's units, and to the contact of `contact_id` or `through`.
    pub async fn item_search(&self, params: &Params, mut request: Request) -> Result<ScopedSearch, Problem> {
        if let Some(contact) = selected_contact(self, params).await? {
            request.ids = Some(
                contact_entries(&*self.router, &contact, &self.readable_units, DocumentKind::Item).await?,
            );
        }
        Ok(ScopedSearch(Search { kind: DocumentKind::Item, units: self.readable_units.clone(), request }))
    }

    /// The item and contact of a hit of [`Self::item_search`], if they are still in the caller's units.
    pub async fn item(&self, id: EntryId) -> Result<Option<(ExternalItem, ContactSummary)>, Problem> {
        let item = self.router.contacts().item(id).await.map_err(unavailable)?;
        let Some(item) = item.filter(|item| self.readable_units.contains(&item.unit)) else {
            return Ok(None);
        };
        let contact = find_contact(&*self.router, item.contact)
            .await?
            .filter(|it| it.is_visible_in(&self.readable_units));
        Ok(contact.map(|contact| (item, ContactSummary::new(&contact, false))))
    }

    /// A conversation that the caller may link to a contact.
    pub async fn linkable(&self, session: SessionId) -> Result<LinkableSession, Problem> {
        let summary = if self.uses_any_contact() {
            own_summary(&self.state, &self.caller, session).await?.0
        } else {
            held_summary(&self.state, &self.caller, session).await?
        };
        self.caller.rights().require(Permission::UseContact)?;
        Ok(LinkableSession(summary))
    }

    /// Links a conversation to a visible contact, or else to the one that the identifiers select.
    pub async fn relink(
        &self,
        id: MessageId,
        LinkableSession(summary): &LinkableSession,
        contact: Option<ContactId>,
        identifiers: Vec<Identifier>,
    ) -> Result<ChangeResult, Problem> {
        let (contact, held) = match contact {
            Some(requested) => {
                let found = self.visible_contact(requested).await?;
                (Some(stable_id(&found, requested)), Some(found))
            }
            None => (None, None),
        };
        let head = &summary.head;
        let conversation = read_supplied_facts(&*self.router.journals(), &self.router.contacts(), head)
            .await
            .map_err(|_| Code::Unknown)?;
        let change = Change::Relink { conversation, contact, identifiers: identifiers.clone() };
        let written = self.submit_change(id.clone(), change).await?;
        if let Some(link) = written.link.clone().filter(|_| head.state != RecordState::Closed) {
            notify_session(&self.state, head.id, link).await?;
        }
        self.caller.readdress_after_link(&id, summary, &identifiers, held.as_ref()).await?;
        Ok(written)
    }
}

/// The requested id if it is one of the contact's, or else the survivor's.
fn stable_id(contact: &Contact, requested: ContactId) -> ContactId {
    if contact.profile(requested).is_some() { requested } else { contact.id() }
}

impl Caller {
    /// Sends a change to the directory, unless a legal hold forbids it.
    pub(super) async fn change_contact(
        &self,
        id: MessageId,
        change: Change,
    ) -> Result<ChangeResult, Problem> {
        if self.state.privacy(&*self.router).contact_holds().await?.forbids(&change).await? {
            return Err(Code::OnHold.into());
        }
        let request = ChangeRequest { author: self.audit_name(), id, change };
        let written = self.router.change_contact(request.clone()).await.map_err(directory_problem)?;
        let log = ContactLog { state: &self.state, router: &*self.router, author: &request.author };
        log.record(&request.change, written.contact).await;
        Ok(written)
    }
}

/// The contact of `contact_id` or `through`. Only supervisors may search all contacts.
async fn selected_contact(user: &ContactUser, params: &Params) -> Result<Option<ReadableContact>, Problem> {
    let invalid = || Problem::field(Code::MalformedQuery, "contact_id", "`contact_id` must be a contact ID.");
    let id = match (params.text("contact_id"), through_session(params)?) {
        (Some(text), _) => ContactId::parse(text).ok_or_else(invalid)?,
        (None, Some(session)) => contact_id_of(&*user.router, session).await?,
        (None, None) if user.uses_any_contact() => return Ok(None),
        (None, None) => {
            let detail = "Agents must pass `through` with a conversation that they hold.";
            return Err(Problem::field(Code::NotAllowed, "through", detail));
        }
    };
    user.read(id, params).await.map(Some)
}

/// Adds the `identified` event to an open conversation. If this fails, the client's retry completes it.
pub(super) async fn notify_session(
    state: &ApiState,
    session: SessionId,
    link: Identification,
) -> Result<(), Problem> {
    let principal = Principal::from_actor(Actor::System);
    let id = MessageId(format!("link-{}", link.stamp));
    let request = ActRequest {
        by: Actor::System,
        id,
        known_seq: None,
        act: Act::Identified(ContactIdentified::new(link, Seq(0)).into()),
    };
    match state.router.act(principal, session, request).await {
        Ok(_) | Err(RequestError::Rejected(Rejection::Stopped)) => Ok(()),
        Err(error) => Err(error.into()),
    }
}
