//! Selects the contact for a set of identifiers, and adds the new identifiers to it. Contacts never merge
//! here.

use holdfast_base::types::ContactId;

use super::{Contact, Identifier, IdentifierKind, Profile, limits};

/// An existing contact that the identifiers select.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Match<'a> {
    pub contact: &'a Contact,
    /// The survivor or member whose identifier matched. The link names it, and so follows it in a split.
    pub profile: ContactId,
    /// Whether the deciding identifier is verified in both the request and the profile.
    pub verified: bool,
}

/// Selects one of the candidates, or `None` if a new contact is needed. `identifiers` are strongest first,
/// and each contact is listed once.
#[must_use]
pub fn select<'a>(identifiers: &[Identifier], candidates: &'a [Contact]) -> Option<Match<'a>> {
    select_preferring_units(&[], identifiers, candidates)
}

/// Like [`select`]. If several contacts hold the deciding identifier, those of these units go first, so that a
/// duplicate in another unit does not take over a customer.
pub fn select_preferring_units<'a>(
    units: &[String],
    identifiers: &[Identifier],
    candidates: &'a [Contact],
) -> Option<Match<'a>> {
    let (deciding, found) = identifiers.iter().enumerate().find_map(|(rank, identifier)| {
        let stronger: Vec<&Identifier> =
            identifiers[..rank].iter().filter(|other| other.kind != identifier.kind).collect();
        let is_eligible = |contact: &&Contact| {
            contact.has_identifier(identifier) && !has_conflicting_identifier(contact, &stronger)
        };
        let found: Vec<&Contact> = candidates.iter().filter(is_eligible).collect();
        (!found.is_empty()).then_some((identifier, found))
    })?;
    let is_origin =
        |profile: &Profile| profile.origin.as_ref().is_some_and(|origin| deciding.matches_stored(origin));
    let choose = |found: Vec<&'a Contact>| match found[..] {
        [single] => Some(single),
        _ => {
            let created = found.iter().copied().filter(|contact| contact.profiles().iter().any(is_origin));
            let mut confirmed = found.iter().copied().filter(|contact| {
                contact.confirmed_identifiers().into_iter().any(|held| deciding.matches_stored(held))
            });
            let first = created.min_by_key(|contact| contact.id());
            first.or_else(|| confirmed.next().filter(|_| confirmed.next().is_none()))
        }
    };
    let local = found.iter().copied().filter(|contact| contact.is_visible_in(units)).collect();
    let contact = choose(local).or_else(|| choose(found))?;
    let holders = contact.profiles().iter().flat_map(|profile| {
        let held = profile.identifiers.iter().filter(|held| deciding.matches_stored(held));
        held.map(move |held| (profile, deciding.verified && held.verified))
    });
    let (profile, verified) = holders.min_by_key(|(profile, verified)| (!verified, !is_origin(profile)))?;
    Some(Match { contact, profile: profile.id, verified })
}

/// The identifiers in the order of matching. A typed customer number such as `forgot` or `123` may be
/// anyone's answer, so it goes last unless staff entered it in one of the candidates.
pub fn in_match_order(identifiers: &[Identifier], candidates: &[Contact]) -> Vec<Identifier> {
    let is_doubtful = |identifier: &Identifier| {
        let mut confirmed = candidates.iter().flat_map(Contact::confirmed_identifiers);
        identifier.kind == IdentifierKind::CustomerNumber
            && !identifier.verified
            && (!identifier.value.contains(char::is_numeric) || identifier.is_pattern())
            && !confirmed.any(|held| identifier.matches_stored(held))
    };
    let mut ranked = identifiers.to_vec();
    ranked.sort_by_cached_key(is_doubtful);
    ranked
}

/// Whether the contact holds only other values of a stronger kind and scope.
fn has_conflicting_identifier(contact: &Contact, stronger: &[&Identifier]) -> bool {
    stronger.iter().any(|identifier| {
        let mut same_kind = stronger.iter().filter(|other| other.is_comparable(identifier));
        contact.stored_identifiers().any(|held| held.is_comparable(identifier))
            && !same_kind.any(|other| contact.has_identifier(other))
    })
}

/// A new contact that is created from the strongest identifier.
#[must_use]
pub fn create(id: ContactId, strongest: &Identifier) -> Contact {
    Contact::single(Profile { origin: Some(strongest.clone()), ..Profile::new(id) })
}

/// Adds the identifiers that the contact lacks to one of its profiles, as far as there is room. Only a
/// verified link makes an identifier verified.
pub fn add_identifiers(
    contact: &mut Contact,
    profile: ContactId,
    identifiers: &[Identifier],
    is_verified: bool,
) {
    for identifier in identifiers {
        let is_new = !contact.stored_identifiers().any(|held| held.is_same(identifier));
        contact.update_profile(profile, |profile| {
            if is_new && profile.identifiers.len() < limits::IDENTIFIERS_MAX {
                profile.identifiers.push(Identifier { verified: false, ..identifier.clone() });
            }
        });
    }
    if is_verified {
        contact.update_profile(profile, |profile| mark_verified(profile, identifiers));
    }
}

/// Marks the profile's identifiers as verified if they are verified in a conversation with a verified link.
pub fn mark_verified(profile: &mut Profile, identifiers: &[Identifier]) {
    for held in &mut profile.identifiers {
        held.verified |= identifiers.iter().any(|identifier| identifier.verified && identifier.is_same(held));
    }
}
