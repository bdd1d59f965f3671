//! Which contacts the identifiers in a request may select. Anyone can type an identifier, so it must not open a
//! contact of another unit.

use holdfast_base::types::{AgentId, ContactId};
use holdfast_config::center::{Center, StaffRole};

use super::provenance::SuppliedValues;
use super::{Contact, IdentifierKind};

/// These units, and those that they list under `reads`.
#[must_use]
pub fn readable_units(center: &Center, own: &[String]) -> Vec<String> {
    let reads = own.iter().filter_map(|unit| center.units.get(unit)).flat_map(|unit| &unit.reads);
    let mut units: Vec<String> = own.iter().chain(reads).cloned().collect();
    units.sort();
    units.dedup();
    units
}

/// Whether a unit sees the contact only because of its `reads`.
pub fn is_read_only(center: &Center, unit: &str, contact: &Contact) -> bool {
    let own = [unit.to_owned()];
    !contact.is_visible_in(&own) && contact.is_visible_in(&readable_units(center, &own))
}

fn staff_units_and_roles<'a>(center: &'a Center, author: &str) -> Option<(&'a [String], &'a [StaffRole])> {
    match author.split_once(':')? {
        ("agent", name) => {
            center.agents.get(&AgentId(name.to_owned())).map(|it| (&it.units[..], &it.roles[..]))
        }
        ("key", name) => center.keys.get(name).map(|it| (&it.units[..], &it.roles[..])),
        _ => None,
    }
}

/// Whether an author can read the conversations that they create, but can neither read nor change the contacts
/// that their identifiers select.
pub fn is_agent(center: &Center, author: &str) -> bool {
    staff_units_and_roles(center, author).is_some_and(|(_, roles)| {
        roles.contains(&StaffRole::Agent) && !roles.contains(&StaffRole::Supervisor)
    })
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Author {
    /// A customer or a provider.
    Customer {
        separates_units: bool,
    },
    /// See [`is_agent`].
    Agent,
    OtherStaff,
}

/// Where a request looks for its contact.
pub struct LookupScope<'a> {
    /// The unit of the request, whose contacts win a tie.
    pub own_unit: &'a str,
    /// The units whose contacts any identifier selects.
    selectable_units: Vec<String>,
    author: Author,
    erased_contact: Option<ContactId>,
}

impl<'a> LookupScope<'a> {
    /// The scope of a customer or a provider.
    pub fn for_customer(center: &Center, unit: &'a str) -> Self {
        let author = Author::Customer { separates_units: center.separates_units() };
        Self {
            own_unit: unit,
            selectable_units: readable_units(center, &[unit.to_owned()]),
            author,
            erased_contact: None,
        }
    }

    /// `author` is that of a [`super::ChangeRequest`]. Staff whom the configuration lacks have only `unit`.
    pub fn for_author(center: &Center, author: &str, unit: &'a str) -> Self {
        if author.starts_with("channel:") {
            return Self::for_customer(center, unit);
        }
        let own = staff_units_and_roles(center, author).map(|(units, _)| units).unwrap_or_default();
        let units = own.iter().cloned().chain([unit.to_owned()]).collect();
        Self {
            own_unit: unit,
            selectable_units: units,
            author: if is_agent(center, author) { Author::Agent } else { Author::OtherStaff },
            erased_contact: None,
        }
    }

    /// The scope of staff who link a conversation, which lets an agent change the contact too.
    pub fn for_link(self) -> Self {
        Self { author: Author::OtherStaff, ..self }
    }

    /// This scope without a contact that is being erased.
    pub fn excluding(self, contact: ContactId) -> Self {
        Self { erased_contact: Some(contact), ..self }
    }

    /// Whether staff made the request. What they enter is no proof, even a channel address.
    pub const fn is_staff(&self) -> bool {
        !matches!(self.author, Author::Customer { .. })
    }

    /// Whether a lookup adds its other identifiers to an existing contact.
    pub fn adds_identifiers(&self) -> bool {
        self.author != Author::Agent
    }

    /// Whether the request may select the contact, whatever its identifiers are.
    pub fn may_always_select(&self, contact: &Contact) -> bool {
        contact.is_visible_in(&self.selectable_units)
    }

    /// Whether a request with these values may select the contact. A customer also joins another unit's contact
    /// if a proof opens it, or if it has nothing but what they supplied again. Between separate units, only a
    /// signed subject counts, because its realm is shared on purpose. A customer number never suffices, because each
    /// unit may have its own series.
    pub fn may_select(&self, contact: &Contact, supplied: &SuppliedValues) -> bool {
        if self.erased_contact == Some(contact.id()) {
            return false;
        }
        if self.may_always_select(contact) {
            return true;
        }
        let Author::Customer { separates_units } = self.author else { return false };
        let mut proofs = supplied.identifiers.clone();
        proofs.retain(|proof| proof.kind != IdentifierKind::CustomerNumber && !proof.is_guessable());
        let shares_address = proofs.iter().any(|identifier| contact.has_identifier(identifier));
        proofs.retain(|proof| !separates_units || proof.kind == IdentifierKind::Identity);
        contact.profiles().iter().any(|profile| profile.accepts_as_verified(&proofs))
            || !separates_units && shares_address && contact.reveals_nothing_beyond(supplied)
    }

    /// The units whose contacts the author may read but not change.
    pub fn read_only_units(&self, center: &Center) -> Vec<String> {
        let readable =
            if self.is_staff() { readable_units(center, &self.selectable_units) } else { Vec::new() };
        readable.into_iter().filter(|unit| !self.selectable_units.contains(unit)).collect()
    }
}
