//! Which contacts the identifiers in a request may select. Anyone can type an identifier, so it must not open a
//! contact of another unit.

use holdfast_base::types::{AgentId, ContactId};
use holdfast_config::center::{Center, StaffRole};

use super::provenance::Supplied;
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

/// The units and roles of the author of a [`super::ChangeRequest`], if the configuration has that author.
fn staff<'a>(center: &'a Center, author: &str) -> Option<(&'a [String], &'a [StaffRole])> {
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
    staff(center, author).is_some_and(|(_, roles)| {
        roles.contains(&StaffRole::Agent) && !roles.contains(&StaffRole::Supervisor)
    })
}

/// Who made a request.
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
pub struct Scope<'a> {
    /// The unit of the request, whose contacts win a tie.
    pub unit: &'a str,
    /// The units whose contacts any identifier selects.
    units: Vec<String>,
    author: Author,
    /// A contact that is being erased.
    except: Option<ContactId>,
}

impl<'a> Scope<'a> {
    /// The scope of a customer or a provider.
    pub fn of_customer(center: &Center, unit: &'a str) -> Self {
        let author = Author::Customer { separates_units: center.separates_units() };
        Self { unit, units: readable_units(center, &[unit.to_owned()]), author, except: None }
    }

    /// `author` is that of a [`super::ChangeRequest`]. Staff whom the configuration lacks have only `unit`.
    pub fn of_author(center: &Center, author: &str, unit: &'a str) -> Self {
        if author.starts_with("channel:") {
            return Self::of_customer(center, unit);
        }
        let own = staff(center, author).map(|(units, _)| units).unwrap_or_default();
        let units = own.iter().cloned().chain([unit.to_owned()]).collect();
        Self {
            unit,
            units,
            author: if is_agent(center, author) { Author::Agent } else { Author::OtherStaff },
            except: None,
        }
    }

    /// The scope of staff who link a conversation, which lets an agent change the contact too.
    pub fn for_link(self) -> Self {
        Self { author: Author::OtherStaff, ..self }
    }

    /// This scope without a contact that is being erased.
    pub fn except(self, contact: ContactId) -> Self {
        Self { except: Some(contact), ..self }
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
    pub fn owns(&self, contact: &Contact) -> bool {
        contact.is_visible_in(&self.units)
    }

    /// Whether a request with these values may select the contact. A customer also joins another unit's contact
    /// if a proof opens it, or if it has nothing but what they supplied again. Between separate units, only a
    /// signed subject counts, because its realm is shared on purpose. A customer number never suffices, because each
    /// unit may have its own series.
    pub fn admits(&self, contact: &Contact, supplied: &Supplied) -> bool {
        if self.except == Some(contact.id()) {
            return false;
        }
        if self.owns(contact) {
            return true;
        }
        let Author::Customer { separates_units } = self.author else { return false };
        let mut proofs = supplied.identifiers.clone();
        proofs.retain(|proof| proof.kind != IdentifierKind::Customer && !proof.is_guessable());
        let shares_address = proofs.iter().any(|one| contact.holds(one));
        proofs.retain(|proof| !separates_units || proof.kind == IdentifierKind::Identity);
        contact.profiles().iter().any(|profile| profile.admits(&proofs))
            || !separates_units && shares_address && contact.has_only(supplied)
    }

    /// The units whose contacts the author may read but not change.
    pub fn read_only_units(&self, center: &Center) -> Vec<String> {
        let readable = if self.is_staff() { readable_units(center, &self.units) } else { Vec::new() };
        readable.into_iter().filter(|unit| !self.units.contains(unit)).collect()
    }
}
