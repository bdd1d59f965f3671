//! Contacts from another store. They keep their ids. An imported profile or link remembers the stamp that it
//! had there, so a later import replaces it only with a newer copy, and only if nobody has changed it here.

use holdfast_base::codec::{Decoded, Field, Fields, Peer, Row, Store, Writer};
use holdfast_base::types::{SessionId, Time};

use super::validate::{check_attributes, check_item, check_size, too_large};
use super::{AppliedRequest, ContactError, EntryId, ExternalItem, Link, NewItem, Note, Profile, limits};

/// The request id under which a row remembers its stamp in the other store. All other ids are hashes.
const IMPORT_REQUEST_ID: u128 = 1;
const ROW_BYTES_MAX: usize = 256 << 10;
const LINK_BYTES_MAX: usize = 16 << 10;
const HISTORY_YEARS_MAX: usize = 256;
/// The highest version, which leaves room to count on.
const VERSION_MAX: u64 = 1 << 52;

/// A request to the directory. It has the stored form, also between nodes.
#[rustfmt::skip]
#[derive(Clone, Debug, PartialEq, Eq, Row)]
#[store(tag = 1)]
pub enum ContactImport {
    #[store(1)]
    Profile(#[store(2)] Box<ProfileImport>),
    #[store(2)]
    Item(#[store(3)] Box<ExternalItem>),
    /// Links an imported conversation as it was linked in the other store.
    #[store(3)]
    Link { #[store(4)] session: SessionId, #[store(5)] link: Link },
    /// Links an imported conversation by its attributes, unless it has a link.
    #[store(4)]
    Identify(#[store(4)] SessionId),
}

/// A profile with some of its notes. Many notes take several requests.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct ProfileImport {
    #[store(1)]
    pub profile: Profile,
    #[store(2)]
    pub changed_at: Time,
    #[store(3)]
    pub notes: Vec<Note>,
    #[store(4)]
    pub is_last_batch: bool,
    /// The notes that this store has and the other one has deleted.
    #[store(5)]
    pub deleted_notes: Vec<DeletedNote>,
}

/// An entry of [`ProfileImport::deleted_notes`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct DeletedNote {
    #[store(1)]
    pub id: EntryId,
}

/// The result of a [`ContactImport`].
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum ContactImportOutcome {
    #[peer(1)] Added,
    #[peer(2)] Updated,
    /// This store has the same copy or a later one.
    #[peer(3)] Unchanged,
    /// Both stores have changed it; nothing was stored.
    #[peer(4)] Conflict,
    /// The contact or the conversation is erased here.
    #[peer(5)] Erased,
    /// This store does not have the contact that it names.
    #[peer(6)] NoContact,
}

impl ContactImport {
    /// Checks the limits that the other store has enforced, unless the data was tampered with.
    pub fn validate(&self, now: Time) -> Result<(), ContactError> {
        match self {
            Self::Profile(import) => {
                check_profile(&import.profile)?;
                import.notes.iter().try_for_each(|note| {
                    check_size("text", note.text.len(), limits::NOTE_BYTES_MAX)?;
                    check_size("note", encode(note).len(), 2 * limits::NOTE_BYTES_MAX)
                })
            }
            Self::Item(item) => {
                let ExternalItem { unit, kind, at, title, text, url, .. } = (**item).clone();
                check_item(&NewItem { unit, kind, at: Some(at), title, text, url }, now)
            }
            Self::Link { link, .. } => check_size("link", encode(link).len(), LINK_BYTES_MAX),
            Self::Identify(_) => Ok(()),
        }
    }
}

impl ProfileImport {
    /// What the import does with the stored profile.
    #[must_use]
    pub fn outcome(&self, stored: Option<&Profile>) -> ContactImportOutcome {
        let Some(stored) = stored else { return ContactImportOutcome::Added };
        if stored.erased {
            return ContactImportOutcome::Erased;
        }
        let Some(stamp) = source_stamp(&stored.recent_requests) else {
            return ContactImportOutcome::Conflict;
        };
        // Deleting a note leaves the stamp as it is.
        let is_newer =
            self.profile.stamp > stamp || (self.profile.stamp == stamp && !self.deleted_notes.is_empty());
        match (is_newer, is_untouched(&stored.recent_requests)) {
            (true, true) => ContactImportOutcome::Updated,
            (true, false) if self.profile.stamp > stamp => ContactImportOutcome::Conflict,
            (true | false, _) => ContactImportOutcome::Unchanged,
        }
    }

    /// The profile to store. Until it `is_complete`, the next import counts as newer and repeats the notes.
    #[must_use]
    pub fn merged_with(&self, stored: Option<&Profile>, is_complete: bool) -> Profile {
        let stamp = self.profile.stamp.saturating_sub(u64::from(!is_complete));
        let mut profile =
            Profile { stamp: 0, recent_requests: vec![import_marker(stamp)], ..self.profile.clone() };
        if let Some(stored) = stored {
            stored.units.iter().for_each(|unit| profile.add_unit(unit));
            profile.history_years.extend(
                stored.history_years.iter().filter(|year| !self.profile.history_years.contains(year)),
            );
        }
        profile
    }
}

impl Profile {
    /// Whether this profile has all the content of one from another store. It may have more history.
    #[must_use]
    pub fn has_all_content_of(&self, other: &Self) -> bool {
        let content = |profile: &Self| Self {
            stamp: 0,
            recent_requests: Vec::new(),
            units: Vec::new(),
            history_years: Vec::new(),
            merged_ids_hint: Vec::new(),
            sources: Vec::new(),
            tag_sources: Vec::new(),
            attribute_sources: Vec::new(),
            replaced_identifiers: Vec::new(),
            ..profile.clone()
        };
        // A profile that release 0.3.0 stored has no sources.
        let has_no_sources = self.sources.is_empty() && self.tag_sources.is_empty();
        content(self) == content(other)
            && (has_no_sources || (&self.sources, &self.tag_sources) == (&other.sources, &other.tag_sources))
            && other.units.iter().all(|unit| self.units.contains(unit))
            && other.history_years.iter().all(|year| self.history_years.contains(year))
    }
}

impl Link {
    /// Whether this link from another store differs from the stored one, and is to replace it.
    #[must_use]
    pub fn should_replace(&self, stored: &Self) -> bool {
        (self.contact, self.verified) != (stored.contact, stored.verified)
            && is_untouched(&stored.recent_requests)
            && source_stamp(&stored.recent_requests).is_none_or(|stamp| self.stamp > stamp)
    }

    /// The link to store instead of `stored`.
    pub fn merged_with(&self, stored: Option<&Self>, decision_position: u128) -> Self {
        let stamp = stored.map_or(0, |stored| stored.stamp);
        Self { decision_position, stamp, recent_requests: vec![import_marker(self.stamp)], ..self.clone() }
    }
}

const fn import_marker(stamp: u64) -> AppliedRequest {
    AppliedRequest { id: IMPORT_REQUEST_ID, content_hash: stamp, decision: None }
}

fn source_stamp(requests: &[AppliedRequest]) -> Option<u64> {
    requests.iter().find(|request| request.id == IMPORT_REQUEST_ID).map(|request| request.content_hash)
}

fn is_untouched(requests: &[AppliedRequest]) -> bool {
    requests.iter().all(|request| request.id == IMPORT_REQUEST_ID)
}

fn check_profile(profile: &Profile) -> Result<(), ContactError> {
    check_size("identifiers", profile.identifiers.len(), limits::IDENTIFIERS_MAX)?;
    check_size("names", profile.names.len(), limits::NAMES_MAX)?;
    check_size("members", profile.members.len(), limits::MERGED_MEMBERS_MAX)?;
    check_size("years", profile.history_years.len(), HISTORY_YEARS_MAX)?;
    check_attributes("attributes", &profile.attributes)?;
    if profile.version > VERSION_MAX {
        return Err(too_large("version", usize::try_from(VERSION_MAX).unwrap_or(usize::MAX)));
    }
    check_size("profile", encode(profile).len(), ROW_BYTES_MAX)
}

fn encode(value: &impl Row<Store>) -> Vec<u8> {
    let mut out = Vec::new();
    Writer::<Store>::row(1, &mut out, |row| row.flatten(value));
    out
}

impl Field<Peer> for ContactImport {
    fn put(&self, row: &mut Writer<'_, Peer>, key: u64) {
        row.bytes(key, &encode(self));
    }

    fn get(row: &Fields<'_, Peer>, key: u64) -> Decoded<Self> {
        Fields::<Store>::read(1, row.bytes(key)?)?.flatten()
    }
}
