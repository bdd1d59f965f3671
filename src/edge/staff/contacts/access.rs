//! Who may read or change a contact. Supervisors may use the contacts of their units; an agent only the
//! contact of the conversation that `through` names. A unit's `reads` adds other units for reading.

use std::sync::Arc;

use axum::extract::{FromRequestParts, RawPathParams};
use axum::http::request::Parts;
use holdfast_audit::{Class, Outcome};

use super::errors::{problem, unavailable};
use crate::center::{Center, StaffRole, meant};
use crate::contact::{Change, ChangeRequest, Contact, LEVEL, Written};
use crate::edge::ApiState;
use crate::edge::auth::Staff;
use crate::edge::http::Params;
use crate::edge::staff::admin::privacy::privacy;
use crate::edge::staff::records::related_sessions::{held_summary, through_session};
use crate::edge::staff::require_writer;
use crate::json::errors::{Code, Problem};
use crate::shard::api::StaffRouter;
use crate::types::{ContactId, MessageId, SessionId};

/// An agent, supervisor or integration, in a cluster whose level has contacts.
pub struct ContactUser {
    pub shared: Arc<ApiState>,
    pub router: Arc<dyn StaffRouter>,
    pub center: Arc<Center>,
    pub staff: Staff,
    /// The caller's units, and those that they list under `reads`.
    pub readable: Vec<String>,
}

/// The contact that the path names.
pub struct ContactPath(pub ContactId);

/// A contact that the caller may change.
pub struct Editable {
    pub contact: Contact,
    /// The id to send to the directory, unless a legal hold forbids it. A retry gets the same one, even after a merge.
    pub id: ContactId,
    /// The caller's units that know the contact, starting with that of the `through` conversation.
    pub units: Vec<String>,
}

impl FromRequestParts<Arc<ApiState>> for ContactUser {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, shared: &Arc<ApiState>) -> Result<Self, Problem> {
        let staff = Staff::from_request_parts(parts, shared).await?;
        require_writer(&staff.who)?;
        let router = parts.extensions.get::<Arc<dyn StaffRouter>>().ok_or(Code::Internal)?.clone();
        let center = shared.router.center();
        require_level(&center)?;
        let readable = readable_units(&center, &staff.who.units);
        Ok(Self { shared: shared.clone(), router, center, staff, readable })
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

/// Rejects a request below the storage level of contacts.
pub fn require_level(center: &Center) -> Result<(), Problem> {
    if center.level >= LEVEL {
        return Ok(());
    }
    let detail = "Contacts require storage level 3. Add a `[contacts]` section to the configuration.";
    Err(Problem { detail: detail.into(), ..Code::LevelTooLow.into() })
}

/// These units, and those that they list under `reads`.
pub fn readable_units(center: &Center, own: &[String]) -> Vec<String> {
    let reads = own.iter().filter_map(|unit| center.units.get(unit)).flat_map(|unit| &unit.reads);
    let mut units: Vec<String> = own.iter().chain(reads).cloned().collect();
    units.sort();
    units.dedup();
    units
}

/// The id of a conversation's contact, after merges.
pub async fn contact_id_of(router: &dyn StaffRouter, session: SessionId) -> Result<ContactId, Problem> {
    let link = router.contacts().contact_of(session).await.map_err(unavailable)?;
    Ok(link.map_or_else(|| session.into(), |link| link.contact))
}

/// The contact with this id, or the contact of the conversation with this id.
pub async fn find_contact(router: &dyn StaffRouter, id: ContactId) -> Result<Option<Contact>, Problem> {
    let reader = router.contacts();
    if let Some(contact) = reader.contact(id).await.map_err(unavailable)? {
        return Ok(Some(contact));
    }
    // The client may have read the session's `contact_id` just before the session was linked.
    match reader.contact_of(SessionId(id.0)).await.map_err(unavailable)? {
        Some(link) => reader.contact(link.contact).await.map_err(unavailable),
        None => Ok(None),
    }
}

impl ContactUser {
    pub(super) fn is_supervisor(&self) -> bool {
        self.staff.is(StaffRole::Supervisor)
    }

    /// Records the outcome in the audit log, and returns it.
    pub fn audited<T>(
        &self,
        action: &'static str,
        target: impl ToString,
        outcome: Result<T, Problem>,
    ) -> Result<T, Problem> {
        self.shared.audit_access(&self.staff.event(action).object(target), outcome.is_ok());
        outcome
    }

    /// A contact whose names and identifiers the caller may see.
    pub async fn visible(&self, id: ContactId) -> Result<Contact, Problem> {
        let contact = find_contact(&*self.router, id).await?;
        Ok(contact.filter(|contact| contact.is_visible_in(&self.readable)).ok_or(Code::NoContact)?)
    }

    /// A contact whose profile, notes and history the caller may read. This is audited.
    pub async fn read(&self, id: ContactId, params: &Params) -> Result<Contact, Problem> {
        let outcome = async {
            let contact = self.visible(id).await?;
            self.check_through(params, &[&contact]).await?;
            Ok(contact)
        };
        let outcome: Result<Contact, Problem> = outcome.await;
        let mut event = self.staff.event("contact_read").object(id);
        self.shared.audit(self.staff.name(), event.action, id.to_string(), outcome.is_ok());
        // The request may name a conversation or a merged contact, and auditors search by the contact's own id.
        if let Some(own) = outcome.as_ref().ok().map(Contact::id).filter(|own| *own != id) {
            event = event.detail(format!("contact {own}"));
        }
        self.shared.audit_entry(Class::Access, &event, Outcome::of(outcome.is_ok()));
        outcome
    }

    /// A contact that the caller may change.
    pub async fn editable(&self, id: ContactId, params: &Params) -> Result<Editable, Problem> {
        let mut editable = self.in_own_units(id).await?;
        if let Some(unit) = self.check_through(params, &[&editable.contact]).await? {
            editable.units.sort_by_key(|own| *own != unit);
        }
        Ok(editable)
    }

    /// Two contacts that the caller may merge or split. `through` may belong to either.
    pub async fn editable_pair(
        &self,
        ids: [ContactId; 2],
        params: &Params,
    ) -> Result<[Editable; 2], Problem> {
        let pair = [self.in_own_units(ids[0]).await?, self.in_own_units(ids[1]).await?];
        self.check_through(params, &[&pair[0].contact, &pair[1].contact]).await?;
        Ok(pair)
    }

    async fn in_own_units(&self, id: ContactId) -> Result<Editable, Problem> {
        let contact = self.visible(id).await?;
        let mut units = self.staff.who.units.clone();
        units.retain(|unit| contact.is_visible_in(std::slice::from_ref(unit)));
        if units.is_empty() {
            let detail = "Your units may read this contact but not change it.";
            return Err(Problem { detail: detail.into(), ..Code::NotAllowed.into() });
        }
        Ok(Editable { id: stable_id(&contact, id), contact, units })
    }

    /// Checks that an agent holds a conversation of one of these contacts, and returns its unit.
    async fn check_through(&self, params: &Params, contacts: &[&Contact]) -> Result<Option<String>, Problem> {
        if self.is_supervisor() {
            return Ok(None);
        }
        let detail = "Agents must pass `through` with a conversation of this contact that they hold.";
        let denied = || Problem::field(Code::NotAllowed, "through", detail);
        let session = through_session(params)?.ok_or_else(denied)?;
        let unit = held_summary(&self.shared, &self.staff, session).await?.head.unit;
        let own = contact_id_of(&*self.router, session).await?;
        if contacts.iter().any(|contact| contact.profile(own).is_some()) {
            Ok(Some(unit))
        } else {
            Err(denied())
        }
    }

    /// The unit that a request names, or else the caller's only one.
    pub fn unit(&self, named: Option<&str>) -> Result<String, Problem> {
        let own = &self.staff.who.units;
        let unit = match named {
            Some(name) => {
                meant(&self.center.units, name).map(|(unit, _)| unit).filter(|unit| own.contains(unit))
            }
            None => own.first().filter(|_| own.len() == 1),
        };
        unit.cloned().ok_or_else(|| {
            Problem::field(Code::Malformed, "unit", format!("`unit` must be one of: {}.", own.join(", ")))
        })
    }

    /// Sends a change to the directory.
    pub async fn change(&self, id: MessageId, change: Change) -> Result<Written, Problem> {
        if privacy(&*self.router).contact_holds().await?.forbids(&change).await? {
            return Err(Code::OnHold.into());
        }
        self.router
            .change_contact(ChangeRequest { author: self.staff.name(), id, change })
            .await
            .map_err(problem)
    }
}

/// The requested id if it is one of the contact's, or else the survivor's.
pub fn stable_id(contact: &Contact, requested: ContactId) -> ContactId {
    if contact.profile(requested).is_some() { requested } else { contact.id() }
}
