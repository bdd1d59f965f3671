//! Edits of a contact. Additions go to the survivor or to the member that they describe, and removals
//! apply to every member, so that the combined view shows exactly what was asked.

use std::collections::BTreeMap;

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::ContactId;
use holdfast_config::center::Center;

use super::coincidence::{StatedBy, is_coincidental_match};
use super::provenance::SuppliedValues;
use super::validate::{check_attributes, check_size, too_large};
use super::{
    Contact, ContactError, Edit, Identifier, IdentifierKind, NAME_ATTRIBUTE, Profile, limits, matching,
    names, scope,
};

/// The contact after an edit that was made from `version`.
pub fn apply_edit(contact: &Contact, version: u64, edit: &Edit) -> Result<Contact, ContactError> {
    apply_edit_to(contact, contact.id(), version, edit)
}

/// Like [`apply_edit`], but one profile gets the attributes and identifiers, and takes them along in a split.
pub fn apply_edit_to(
    contact: &Contact,
    target: ContactId,
    version: u64,
    edit: &Edit,
) -> Result<Contact, ContactError> {
    if version != contact.version() {
        return Err(ContactError::VersionConflict { current: contact.version() });
    }
    let mut edited = contact.clone();
    edited.profiles_mut().iter_mut().for_each(|profile| apply_removals(profile, edit));
    edited.update_profile(target, |profile| set_attributes(profile, &edit.set));
    for identifier in &edit.add_identifiers {
        if !edited.stored_identifiers().any(|held| held.is_same(identifier)) {
            let added = Identifier { verified: false, ..identifier.clone() };
            edited.update_profile(target, |profile| profile.identifiers.push(added));
        }
    }
    let profile = edited.profile(target).ok_or(ContactError::NoContact)?;
    check_attributes("set", &profile.attributes)?;
    if profile.identifiers.len() > limits::IDENTIFIERS_MAX {
        return Err(too_large("add_identifiers", limits::IDENTIFIERS_MAX));
    }
    prefer_member_attributes(&mut edited, target, &edit.set)?;
    if !add_tags(&mut edited, &edit.add_tags) {
        return Err(too_large("add_tags", limits::TAGS_MAX));
    }
    edited.survivor_mut().version += 1;
    Ok(edited)
}

/// Lets a member's new attributes win while it is merged, as if staff had chosen them in the merge.
fn prefer_member_attributes(
    contact: &mut Contact,
    member: ContactId,
    attributes: &BTreeMap<String, String>,
) -> Result<(), ContactError> {
    let survivor = contact.id();
    let parent = |id: &ContactId| contact.profile(*id)?.merged_into.filter(|_| *id != survivor);
    let merged = std::iter::successors(Some(member), parent).find(|id| parent(id) == Some(survivor));
    let Some(merged) = merged else { return Ok(()) };
    for entry in &mut contact.survivor_mut().members {
        entry.chosen_attributes.retain(|key, _| !attributes.contains_key(key));
        if entry.contact == merged {
            entry.chosen_attributes.extend(attributes.clone());
        }
    }
    let chosen = contact.survivor().members.iter().flat_map(|entry| &entry.chosen_attributes);
    check_size(
        "set",
        chosen.map(|(key, value)| key.len() + value.len()).sum(),
        2 * limits::ATTRIBUTE_BYTES_MAX,
    )
}

/// Sets attributes, which replace the values chosen in merges. The attribute `name` becomes the first name.
pub fn set_attributes(profile: &mut Profile, attributes: &BTreeMap<String, String>) {
    for member in &mut profile.members {
        member.chosen_attributes.retain(|key, _| !attributes.contains_key(key));
    }
    if let Some(name) = attributes.get(NAME_ATTRIBUTE) {
        remove_staff_name(profile);
        if let Some(name) = names::stored_form(name) {
            profile.names.retain(|known| names::folded_words(known) != names::folded_words(&name));
            profile.names.insert(0, name);
            profile.names.truncate(limits::NAMES_MAX);
        }
    }
    profile.attributes.extend(attributes.clone());
    profile.attribute_sources.retain(|source| !attributes.contains_key(&source.key));
}

fn remove_staff_name(profile: &mut Profile) {
    if let Some(name) = profile.attributes.get(NAME_ATTRIBUTE) {
        profile.names.retain(|known| names::folded_words(known) != names::folded_words(name));
    }
}

pub(super) fn remove_attributes(profile: &mut Profile, keys: &[String]) {
    if keys.iter().any(|key| key == NAME_ATTRIBUTE) {
        remove_staff_name(profile);
    }
    profile.attributes.retain(|key, _| !keys.contains(key));
    profile.attribute_sources.retain(|source| !keys.contains(&source.key));
    for member in &mut profile.members {
        member.chosen_attributes.retain(|key, _| !keys.contains(key));
    }
}

fn apply_removals(profile: &mut Profile, edit: &Edit) {
    remove_attributes(profile, &edit.remove);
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
        if held.len() >= limits::TAGS_MAX {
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
    ///
    /// A contact with confirmed identifiers belongs to their owner, who may have typed anyone's address, so the
    /// row must have one of them. A contact without any belongs to nobody yet: the row takes it over, and its
    /// conversations stay unverified, as if they had followed the import.
    pub fn find<'a>(&self, candidates: &'a [Contact]) -> Result<Option<&'a Contact>, ContactError> {
        self.find_among(candidates.iter())
    }

    /// Like [`Self::find`], but a contact of another unit counts only if the row can share it with that unit.
    pub fn find_in_unit<'a>(
        &self,
        center: &Center,
        candidates: &'a [Contact],
    ) -> Result<Option<&'a Contact>, ContactError> {
        let is_own = |contact: &&Contact| contact.is_visible_in(std::slice::from_ref(&self.unit));
        let readable = scope::readable_units(center, std::slice::from_ref(&self.unit));
        let is_shareable = |contact: &&Contact| {
            (!center.separates_units() || contact.is_visible_in(&readable)) && self.is_same_person(contact)
        };
        match self.find_among(candidates.iter().filter(is_own))? {
            Some(own) => Ok(Some(own)),
            None => self.find_among(candidates.iter().filter(is_shareable)),
        }
    }

    fn find_among<'a>(
        &self,
        candidates: impl Iterator<Item = &'a Contact>,
    ) -> Result<Option<&'a Contact>, ContactError> {
        let candidates: Vec<&Contact> = candidates.collect();
        let name = self.attributes.get(NAME_ATTRIBUTE).cloned();
        let row = SuppliedValues { identifiers: self.identifiers.clone(), name };
        let mut found = candidates.iter().copied().filter(|contact| {
            self.matched_profile(contact).is_some()
                && !contact.has_only_other_confirmed(&self.identifiers)
                && !is_coincidental_match(contact, &candidates, &row, StatedBy::Staff)
        });
        match (found.next(), found.next()) {
            (first, None) => Ok(first),
            (_, Some(_)) => Err(ContactError::Ambiguous),
        }
    }

    fn matched_profile(&self, contact: &Contact) -> Option<ContactId> {
        matching::select(&self.identifiers, std::slice::from_ref(contact)).map(|found| found.profile)
    }

    /// Whether another unit's contact is certainly the row's person. Each unit may have its own series of customer
    /// numbers, so an equal one counts only if the row contradicts neither the name nor an address.
    fn is_same_person(&self, contact: &Contact) -> bool {
        let confirmed = contact.confirmed_identifiers();
        let is_confirmed =
            |identifier: &&Identifier| confirmed.iter().any(|held| identifier.matches_stored(held));
        let differs = |identifier: &Identifier| {
            contact.stored_identifiers().any(|held| held.is_comparable(identifier))
                && !contact.has_identifier(identifier)
        };
        let known = contact.names();
        let is_other_name = |name: &String| {
            !known.is_empty()
                && known.iter().all(|held| names::folded_words(held) != names::folded_words(name))
        };
        let is_contradicted = self.identifiers.iter().any(differs)
            || self.attributes.get(NAME_ATTRIBUTE).is_some_and(is_other_name);
        self.identifiers
            .iter()
            .filter(is_confirmed)
            .any(|identifier| identifier.kind != IdentifierKind::CustomerNumber || !is_contradicted)
    }

    /// A new contact with the row's values.
    pub fn create_contact(&self, id: ContactId) -> Result<Contact, ContactError> {
        if self.identifiers.len() > limits::IDENTIFIERS_MAX {
            return Err(too_large("identifiers", limits::IDENTIFIERS_MAX));
        }
        check_attributes("attributes", &self.attributes)?;
        let mut profile = Profile { origin: self.identifiers.first().cloned(), ..Profile::new(id) };
        set_attributes(&mut profile, &self.attributes);
        profile.add_unit(&self.unit);
        let mut contact = Contact::single(profile);
        matching::add_identifiers(&mut contact, id, &self.identifiers, false);
        Ok(contact)
    }

    /// The contact with the row's values, or `None` if it has all of them already.
    pub fn updated_contact(&self, contact: &Contact) -> Result<Option<Contact>, ContactError> {
        let held = contact.attributes();
        let mut set = self.attributes.clone();
        set.retain(|key, value| held.get(key) != Some(value));
        let is_visible = contact.is_visible_in(std::slice::from_ref(&self.unit));
        if is_visible
            && set.is_empty()
            && self.identifiers.iter().all(|identifier| contact.has_identifier(identifier))
        {
            return Ok(None);
        }
        let change = Edit { set, add_identifiers: self.identifiers.clone(), ..Edit::default() };
        let target = self.matched_profile(contact).unwrap_or(contact.id());
        let mut updated = apply_edit_to(contact, target, contact.version(), &change)?;
        updated.survivor_mut().add_unit(&self.unit);
        Ok(Some(updated))
    }
}
