//! Edits of a contact. Additions go to the survivor, and removals apply to every member, so that the combined
//! view shows exactly what was asked.

use std::collections::BTreeMap;

use super::validate::{check_attributes, too_large};
use super::{
    Contact, ContactError, ContactTags, Edit, Identifier, NAME_ATTRIBUTE, Profile, limits, matching, names,
};
use crate::codec::{Redacted, Row};
use crate::types::ContactId;

/// The contact after an edit that was made from `version`.
pub fn apply(contact: &Contact, version: u64, edit: &Edit) -> Result<Contact, ContactError> {
    if version != contact.version() {
        return Err(ContactError::VersionConflict { current: contact.version() });
    }
    let mut edited = contact.clone();
    edited.profiles_mut().iter_mut().for_each(|profile| remove(profile, edit));
    set_attributes(edited.survivor_mut(), &edit.set);
    check_attributes("set", &edited.survivor().attributes)?;
    for identifier in &edit.add_identifiers {
        if !edited.held().any(|held| held.is_same(identifier)) {
            edited.survivor_mut().identifiers.push(Identifier { verified: false, ..identifier.clone() });
        }
    }
    if edited.survivor().identifiers.len() > limits::IDENTIFIERS {
        return Err(too_large("add_identifiers", limits::IDENTIFIERS));
    }
    if !add_tags(&mut edited, &edit.add_tags) {
        return Err(too_large("add_tags", limits::TAGS));
    }
    edited.survivor_mut().version += 1;
    Ok(edited)
}

/// Applies a flow's change of tags. Tags beyond the limit are dropped, because a flow cannot be rejected.
pub fn change_tags(contact: &mut Contact, change: &ContactTags) {
    let before = contact.tags();
    for profile in contact.profiles_mut() {
        profile.tags.retain(|tag| !change.remove.contains(tag));
    }
    add_tags(contact, &change.add);
    if contact.tags() != before {
        contact.survivor_mut().version += 1;
    }
}

/// Sets attributes, which replace the values chosen in merges. The attribute `name` becomes the first name.
pub fn set_attributes(profile: &mut Profile, attributes: &BTreeMap<String, String>) {
    for member in &mut profile.members {
        member.values.retain(|key, _| !attributes.contains_key(key));
    }
    if let Some(name) = attributes.get(NAME_ATTRIBUTE) {
        remove_staff_name(profile);
        if let Some(name) = names::stored(name) {
            profile.names.retain(|known| names::words(known) != names::words(&name));
            profile.names.insert(0, name);
            profile.names.truncate(limits::NAMES);
        }
    }
    profile.attributes.extend(attributes.clone());
}

fn remove_staff_name(profile: &mut Profile) {
    if let Some(name) = profile.attributes.get(NAME_ATTRIBUTE) {
        profile.names.retain(|known| names::words(known) != names::words(name));
    }
}

fn remove(profile: &mut Profile, edit: &Edit) {
    if edit.remove.iter().any(|key| key == NAME_ATTRIBUTE) {
        remove_staff_name(profile);
    }
    profile.attributes.retain(|key, _| !edit.remove.contains(key));
    for member in &mut profile.members {
        member.values.retain(|key, _| !edit.remove.contains(key));
    }
    let is_removed = |held: &Identifier| {
        edit.remove_identifiers.iter().any(|removed| {
            let is_in_scope = removed.scope.is_empty() || removed.scope == held.scope;
            is_in_scope && removed.kind == held.kind && removed.value == held.value
        })
    };
    profile.identifiers.retain(|held| !is_removed(held));
    profile.origin.take_if(|origin| is_removed(origin));
    profile.tags.retain(|tag| !edit.remove_tags.contains(tag));
}

/// Adds the tags that fit, and returns whether all did.
fn add_tags(contact: &mut Contact, tags: &[String]) -> bool {
    for tag in tags {
        let held = contact.tags();
        if held.contains(tag) {
            continue;
        }
        if held.len() >= limits::TAGS {
            return false;
        }
        contact.survivor_mut().tags.push(tag.clone());
    }
    true
}

/// One row of a spreadsheet import. It adds to one contact or creates one; it never removes or merges.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct ContactRow {
    /// Unverified, and strongest first.
    #[peer(1)]
    pub identifiers: Vec<Identifier>,
    #[peer(2)]
    pub attributes: BTreeMap<String, String>,
    /// The unit in which the contact becomes visible.
    #[peer(3)]
    #[show]
    pub unit: String,
}

impl ContactRow {
    /// The candidate that the row describes, if any. A contact with another customer number is another person,
    /// even if the two share an email address or a phone number.
    pub fn find<'a>(&self, candidates: &'a [Contact]) -> Result<Option<&'a Contact>, ContactError> {
        let matches =
            |contact: &&Contact| matching::select(&self.identifiers, std::slice::from_ref(contact)).is_some();
        let mut found = candidates.iter().filter(matches);
        match (found.next(), found.next()) {
            (first, None) => Ok(first),
            (_, Some(_)) => Err(ContactError::Ambiguous),
        }
    }

    /// A new contact with the row's values.
    pub fn create(&self, id: ContactId) -> Result<Contact, ContactError> {
        if self.identifiers.len() > limits::IDENTIFIERS {
            return Err(too_large("identifiers", limits::IDENTIFIERS));
        }
        check_attributes("attributes", &self.attributes)?;
        let mut profile = Profile { origin: self.identifiers.first().cloned(), ..Profile::new(id) };
        set_attributes(&mut profile, &self.attributes);
        profile.add_unit(&self.unit);
        let mut contact = Contact::single(profile);
        matching::absorb(&mut contact, id, &self.identifiers, false);
        Ok(contact)
    }

    /// The contact with the row's values, or `None` if it has all of them already.
    pub fn update(&self, contact: &Contact) -> Result<Option<Contact>, ContactError> {
        let held = contact.attributes();
        let mut set = self.attributes.clone();
        set.retain(|key, value| held.get(key) != Some(value));
        let is_visible = contact.is_visible_in(std::slice::from_ref(&self.unit));
        if is_visible && set.is_empty() && self.identifiers.iter().all(|one| contact.holds(one)) {
            return Ok(None);
        }
        let change = Edit { set, add_identifiers: self.identifiers.clone(), ..Edit::default() };
        let mut updated = apply(contact, contact.version(), &change)?;
        updated.survivor_mut().add_unit(&self.unit);
        Ok(Some(updated))
    }
}
