//! Merges and splits. Nothing is copied: the survivor lists the member, the member names the survivor, and
//! the merge counts only while both rows agree. One write therefore makes or ends it.

use std::collections::BTreeMap;

use holdfast_base::types::ContactId;

use super::validate::too_large;
use super::{AppliedRequest, Contact, ContactError, Member, Profile, limits};

/// The profiles that merge `source` into `survivor`, in the order of writing. The last one completes the
/// merge, and remembers the request.
pub fn merge(
    survivor: &Contact,
    source: &Contact,
    chosen_attributes: &BTreeMap<String, String>,
    request: AppliedRequest,
) -> Result<Vec<Profile>, ContactError> {
    if survivor.id() == source.id() {
        return Err(ContactError::SameContact);
    }
    if survivor.members().len() + source.profiles().len() > limits::MERGED_MEMBERS_MAX {
        return Err(too_large("members", limits::MERGED_MEMBERS_MAX));
    }
    let mut parent = survivor.survivor().clone();
    // Entries of merges that were never completed would otherwise accumulate.
    parent.members.retain(|member| survivor.profile(member.contact).is_some());
    parent.members.push(Member { contact: source.id(), chosen_attributes: chosen_attributes.clone() });
    let chosen = parent.members.iter().flat_map(|member| &member.chosen_attributes);
    if chosen.map(|(key, value)| key.len() + value.len()).sum::<usize>() > limits::ATTRIBUTE_BYTES_MAX {
        return Err(too_large("values", limits::ATTRIBUTE_BYTES_MAX));
    }
    parent.merged_into = None;
    // The source's id now stands for the survivor, so no version that the source had may be valid for it.
    parent.version = parent.version.max(source.version()) + 1;
    let mut member = source.survivor().clone();
    member.merged_into = Some(parent.id);
    member.remember_request(request);
    Ok(vec![parent, member])
}

/// Those of these profiles whose `merged_with` is outdated, with its current value.
pub fn with_updated_merge_hints(profiles: &BTreeMap<ContactId, Profile>) -> Vec<Profile> {
    let parent = |id: &ContactId| {
        let named = profiles.get(&profiles.get(id)?.merged_into?)?;
        named.has_member(*id).then_some(named.id)
    };
    let survivor = |id: ContactId| std::iter::successors(Some(id), parent).take(profiles.len()).last();
    let updated = profiles.values().filter_map(|profile| {
        let own = survivor(profile.id);
        let mut merged_with = Vec::from_iter(profiles.keys().copied());
        merged_with.retain(|id| *id != profile.id && survivor(*id) == own);
        // Two profiles already name each other.
        if merged_with.len() == 1 {
            merged_with.clear();
        }
        (merged_with != profile.merged_ids_hint)
            .then(|| Profile { merged_ids_hint: merged_with, ..profile.clone() })
    });
    updated.collect()
}

/// The profiles that split `member` from the contact, in the order of writing. The second one ends the merge,
/// and remembers the request.
pub fn split(
    contact: &Contact,
    member: ContactId,
    request: AppliedRequest,
) -> Result<Vec<Profile>, ContactError> {
    let merged = contact.members().iter().find(|profile| profile.id == member);
    let mut leaving = merged.ok_or(ContactError::NotMerged)?.clone();
    let mut remaining = contact.clone();
    remaining.survivor_mut().version += 1;
    let survivor = remaining.survivor().clone();
    let parent = leaving.merged_into.take().and_then(|id| remaining.profile(id));
    let mut parent = parent.ok_or(ContactError::NotMerged)?.clone();
    parent.members.retain(|listed| listed.contact != member);
    leaving.version = survivor.version;
    leaving.remember_request(request);
    Ok(vec![survivor, leaving, parent])
}
