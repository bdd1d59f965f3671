//! A contact as readers see it: a profile combined with the profiles that were merged into it.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_base::types::ContactId;

use super::{AppliedRequest, Identifier, Profile, Year, limits, names};

/// A surviving profile and its members. Every merge among them is confirmed by both rows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contact {
    /// The survivor first; each member after the profile that it was merged into.
    profiles: Vec<Profile>,
}

impl Contact {
    /// A contact without members.
    #[must_use]
    pub fn single(profile: Profile) -> Self {
        Self { profiles: vec![profile] }
    }

    /// Adds a profile as a member if both it and the profile that it names agree on the merge.
    pub fn add_confirmed_member(&mut self, profile: Profile) {
        let parent = profile.merged_into.and_then(|id| self.profile(id));
        // Late writes of an evicted directory can exceed the limit of a merge, so readers allow twice as
        // many.
        if parent.is_some_and(|parent| parent.has_member(profile.id))
            && self.profile(profile.id).is_none()
            && self.profiles.len() <= 2 * limits::MERGED_MEMBERS_MAX
        {
            self.profiles.push(profile);
        }
    }

    /// The survivor's id.
    #[must_use]
    pub fn id(&self) -> ContactId {
        self.survivor().id
    }

    /// The version that an edit must name.
    #[must_use]
    pub fn version(&self) -> u64 {
        self.survivor().version
    }

    /// The profile into which the others were merged.
    #[must_use]
    pub fn survivor(&self) -> &Profile {
        &self.profiles[0]
    }

    /// The profiles that were merged into the survivor, directly or indirectly.
    #[must_use]
    pub fn members(&self) -> &[Profile] {
        &self.profiles[1..]
    }

    /// The survivor and its members.
    #[must_use]
    pub fn profiles(&self) -> &[Profile] {
        &self.profiles
    }

    /// The survivor or member with this id.
    #[must_use]
    pub fn profile(&self, id: ContactId) -> Option<&Profile> {
        self.profiles.iter().find(|profile| profile.id == id)
    }

    /// Changes the survivor or member with this id.
    pub fn update_profile(&mut self, id: ContactId, change: impl FnOnce(&mut Profile)) {
        if let Some(profile) = self.profiles.iter_mut().find(|profile| profile.id == id) {
            change(profile);
        }
    }

    /// The identifiers of all profiles, each once. One is verified if any profile holds it verified.
    #[must_use]
    pub fn identifiers(&self) -> Vec<Identifier> {
        let mut all: Vec<Identifier> = Vec::new();
        for held in self.stored_identifiers() {
            match all.iter_mut().find(|known| known.is_same(held)) {
                Some(known) => known.verified |= held.verified,
                None => all.push(held.clone()),
            }
        }
        all
    }

    /// The identifiers without the placeholders that earlier releases stored.
    #[must_use]
    pub fn usable_identifiers(&self) -> Vec<Identifier> {
        self.identifiers().into_iter().filter(|held| !held.is_placeholder()).collect()
    }

    /// The names of all profiles, each once.
    #[must_use]
    pub fn names(&self) -> Vec<String> {
        let mut seen = BTreeSet::new();
        let all = self.profiles.iter().flat_map(|profile| &profile.names);
        all.filter(|name| seen.insert(names::folded_words(name))).cloned().collect()
    }

    /// The attributes that staff set. A value chosen in a merge wins over the survivor's, and the survivor's
    /// over a member's.
    #[must_use]
    pub fn attributes(&self) -> BTreeMap<String, String> {
        let mut attributes = BTreeMap::new();
        for profile in self.profiles.iter().rev() {
            attributes.extend(profile.attributes.clone());
            for member in &profile.members {
                if self.profile(member.contact).is_some_and(|merged| merged.merged_into == Some(profile.id)) {
                    attributes.extend(member.chosen_attributes.clone());
                }
            }
        }
        attributes
    }

    /// The tags of all profiles, sorted.
    #[must_use]
    pub fn tags(&self) -> Vec<String> {
        let tags: BTreeSet<&String> = self.profiles.iter().flat_map(|profile| &profile.tags).collect();
        tags.into_iter().cloned().collect()
    }

    /// Whether the contact was created or has history in one of these units.
    #[must_use]
    pub fn is_visible_in(&self, units: &[String]) -> bool {
        self.profiles.iter().flat_map(|profile| &profile.units).any(|unit| units.contains(unit))
    }

    /// The years in which any profile has history.
    #[must_use]
    pub fn history_years(&self) -> BTreeSet<Year> {
        self.profiles.iter().flat_map(|profile| profile.history_years.iter().copied()).collect()
    }

    /// The profile that remembers a request, and what it remembers.
    #[must_use]
    pub fn applied_request(&self, id: u128) -> Option<(&Profile, &AppliedRequest)> {
        self.profiles.iter().find_map(|profile| Some((profile, profile.applied_request(id)?)))
    }

    /// Whether a lookup of the identifier finds this contact.
    #[must_use]
    pub fn has_identifier(&self, identifier: &Identifier) -> bool {
        self.stored_identifiers().any(|held| identifier.matches_stored(held))
    }

    pub(super) fn profiles_mut(&mut self) -> &mut [Profile] {
        &mut self.profiles
    }

    pub(super) fn survivor_mut(&mut self) -> &mut Profile {
        &mut self.profiles[0]
    }

    pub(super) fn stored_identifiers(&self) -> impl Iterator<Item = &Identifier> {
        self.profiles.iter().flat_map(|profile| &profile.identifiers)
    }
}

impl Profile {
    /// Whether this row lists the contact as a member.
    #[must_use]
    pub fn has_member(&self, contact: ContactId) -> bool {
        self.members.iter().any(|member| member.contact == contact)
    }
}
