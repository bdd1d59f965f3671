//! Which contacts the identifiers in a request may select. Anyone can type an identifier, so it must not open a
//! contact of another unit.

use super::Contact;
use crate::center::Center;
use crate::types::AgentId;

/// These units, and those that they list under `reads`.
#[must_use]
pub fn readable_units(center: &Center, own: &[String]) -> Vec<String> {
    let reads = own.iter().filter_map(|unit| center.units.get(unit)).flat_map(|unit| &unit.reads);
    let mut units: Vec<String> = own.iter().chain(reads).cloned().collect();
    units.sort();
    units.dedup();
    units
}

/// Where a request looks for its contact.
pub(crate) struct Scope<'a> {
    /// The unit of the request, whose contacts win a tie.
    pub unit: &'a str,
    /// The units of a staff author; `None` for a customer or a provider.
    units: Option<Vec<String>>,
}

impl<'a> Scope<'a> {
    /// A customer is recognized in all units.
    pub const fn of_customer(unit: &'a str) -> Self {
        Self { unit, units: None }
    }

    /// `author` is that of a [`super::ChangeRequest`]. Staff whom the configuration lacks have only `unit`.
    pub fn of_author(center: &Center, author: &str, unit: &'a str) -> Self {
        let own = match author.split_once(':') {
            Some(("channel", _)) => return Self::of_customer(unit),
            Some(("agent", name)) => center.agents.get(&AgentId(name.to_owned())).map(|agent| &agent.units),
            Some(("key", name)) => center.keys.get(name).map(|key| &key.units),
            _ => None,
        };
        Self { unit, units: Some(own.into_iter().flatten().cloned().chain([unit.to_owned()]).collect()) }
    }

    /// Whether the request may select and change the contact.
    pub fn admits(&self, contact: &Contact) -> bool {
        self.units.as_ref().is_none_or(|units| contact.is_visible_in(units))
    }

    /// The units whose contacts the author may read but not change.
    pub fn read_only_units(&self, center: &Center) -> Vec<String> {
        let own = self.units.as_deref().unwrap_or_default();
        readable_units(center, own).into_iter().filter(|unit| !own.contains(unit)).collect()
    }
}
