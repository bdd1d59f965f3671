//! Tests of the pure rules of contacts.

mod editing;
mod identifiers;
mod selection;

use holdfast_base::types::ContactId;

use super::{AppliedRequest, Contact, Identifier, IdentifierKind, Profile};

const REQUEST: AppliedRequest = AppliedRequest { id: 1, content_hash: 1, decision: None };

fn email(value: &str) -> Identifier {
    Identifier::normalize(IdentifierKind::Email, value, None).unwrap()
}

fn phone(value: &str) -> Identifier {
    Identifier::normalize(IdentifierKind::Phone, value, None).unwrap()
}

const fn id(number: u8) -> ContactId {
    ContactId([number; 16])
}

/// A contact that was created from the first of its identifiers.
fn contact(number: u8, identifiers: &[Identifier]) -> Contact {
    let origin = identifiers.first().cloned();
    Contact::single(Profile { origin, identifiers: identifiers.to_vec(), ..Profile::new(id(number)) })
}

/// Profile rows, read as the store's reader combines them.
#[derive(Clone)]
struct ProfileRows(Vec<Profile>);

impl ProfileRows {
    fn from_contacts(contacts: &[Contact]) -> Self {
        Self(contacts.iter().flat_map(Contact::profiles).cloned().collect())
    }

    fn write(&mut self, profiles: impl IntoIterator<Item = Profile>) {
        for profile in profiles {
            self.0.retain(|known| known.id != profile.id);
            self.0.push(profile);
        }
    }

    fn read(&self, number: u8) -> Contact {
        let survivor = self.0.iter().find(|profile| profile.id == id(number)).unwrap();
        let mut contact = Contact::single(survivor.clone());
        for _ in &self.0 {
            self.0.iter().for_each(|profile| contact.add_confirmed_member(profile.clone()));
        }
        contact
    }

    fn merge(&mut self, survivor: u8, source: u8, values: &[(&str, &str)]) {
        self.write(
            super::merge::merge(&self.read(survivor), &self.read(source), &map(values), REQUEST).unwrap(),
        );
    }
}

fn map(pairs: &[(&str, &str)]) -> std::collections::BTreeMap<String, String> {
    pairs.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect()
}
