//! What a customer's flow may learn of a contact. Anyone can join a contact by typing its address, so each
//! tag records the conversation that it describes.

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::{ContactId, SessionId};

use super::matching::Match;
use super::provenance::LinkedSession;
use super::{Contact, ContactTagChange, Identifier, IdentifierKind, Profile, limits};

/// Sources of one tag that have the same readers. With two, the tag survives the departure of one.
const EQUAL_SOURCES_MAX: usize = 2;

/// One reason why a profile has a tag. A tag without any belongs to the contact.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct TagSource {
    #[store(1)]
    #[show]
    pub tag: String,
    /// The conversation whose flow or agent set it.
    #[store(2)]
    pub session: Option<SessionId>,
    /// Whether flows with a verified link see it.
    #[store(3)]
    pub verified: bool,
    /// The flows of the customer who proves this identifier see it too.
    #[store(4)]
    pub visible_to_identifier: Option<Identifier>,
    /// For a tag that was set outside any conversation: an unverified one that it may describe.
    #[store(5)]
    pub doubted_session: Option<SessionId>,
}

impl TagSource {
    /// A tag that was set in a conversation.
    pub fn for_session(tag: &str, linked: &LinkedSession) -> Self {
        let conversation = Some(linked.session);
        let proof = linked.supplied.proven_identifiers().next().cloned();
        Self {
            tag: tag.to_owned(),
            session: conversation,
            verified: linked.verified,
            visible_to_identifier: proof,
            doubted_session: None,
        }
    }

    /// A tag that was set outside any conversation; see [`Contact::doubted_session`].
    pub fn for_contact(tag: &str, doubted_session: Option<SessionId>) -> Self {
        Self {
            tag: tag.to_owned(),
            session: None,
            verified: doubted_session.is_none(),
            visible_to_identifier: None,
            doubted_session,
        }
    }

    fn is_visible_to(&self, linked: &LinkedSession) -> bool {
        self.verified && linked.verified
            || self.visible_to_identifier.as_ref().is_some_and(|proof| linked.supplied.has_proven(proof))
    }

    fn has_same_readers(&self, other: &Self) -> bool {
        (&self.tag, self.verified, &self.visible_to_identifier)
            == (&other.tag, other.verified, &other.visible_to_identifier)
            && self.session.is_some() == other.session.is_some()
    }
}

impl Profile {
    /// Whether proving this identifier gives a verified link. An entered one does not if another proof created
    /// the profile, because the import may have matched an address that its creator only typed.
    fn is_verifiable_by(&self, identifier: &Identifier) -> bool {
        let has_owner = self.origin.as_ref().is_some_and(|origin| origin.verified);
        let mut matching = self.identifiers.iter().filter(|held| identifier.matches_stored(held));
        matching.any(|held| held.verified || !has_owner && self.is_staff_entered(held))
    }

    /// Whether one of these identifiers is proven and opens the profile, which has no other verified subject.
    pub fn accepts_as_verified(&self, identifiers: &[Identifier]) -> bool {
        let proofs = || identifiers.iter().filter(|identifier| identifier.verified);
        let is_other_subject = |proof: &Identifier| {
            let has_subject = self.identifiers.iter().any(|held| held.verified && held.is_comparable(proof));
            proof.kind == IdentifierKind::Identity && has_subject && !self.is_verifiable_by(proof)
        };
        proofs().any(|proof| self.is_verifiable_by(proof)) && !proofs().any(is_other_subject)
    }

    /// All sources of tags, including the implied one of each tag that has none.
    fn all_tag_sources(&self) -> Vec<TagSource> {
        let implied =
            self.tags.iter().filter(|tag| self.tag_sources.iter().all(|source| source.tag != **tag));
        let stored = self.tag_sources.iter().filter(|source| self.tags.contains(&source.tag));
        stored.cloned().chain(implied.map(|tag| TagSource::for_contact(tag, None))).collect()
    }

    /// Adds a tag, or a further source of it, if there is room.
    pub(super) fn add_tag(&mut self, source: TagSource) {
        let mut sources = self.all_tag_sources();
        if self.tags.contains(&source.tag) {
            let equal = sources.iter().filter(|known| known.has_same_readers(&source)).count();
            let is_full = sources.len() >= limits::TAG_SOURCES_MAX
                && source != TagSource::for_contact(&source.tag, None);
            if sources.contains(&source) || equal >= EQUAL_SOURCES_MAX || is_full {
                return;
            }
        } else if self.tags.len() < limits::TAGS_MAX {
            self.tags.push(source.tag.clone());
        } else {
            return;
        }
        sources.push(source);
        self.tag_sources = sources;
    }

    /// Removes and returns the matching sources, and removes the tags that have no other.
    pub(super) fn take_tags(&mut self, matches: impl Fn(&TagSource) -> bool) -> Vec<TagSource> {
        let (taken, kept): (Vec<_>, Vec<_>) = self.all_tag_sources().into_iter().partition(matches);
        if !taken.is_empty() {
            self.tags.retain(|tag| kept.iter().any(|source| source.tag == *tag));
            self.tag_sources = kept;
        }
        taken
    }
}

/// The only candidate that one of the proven identifiers opens.
pub fn select_verified<'a>(identifiers: &[Identifier], candidates: &'a [Contact]) -> Option<Match<'a>> {
    let mut found = candidates.iter().filter_map(|contact| {
        let profile = contact.profiles().iter().find(|profile| profile.accepts_as_verified(identifiers))?;
        Some(Match { contact, profile: profile.id, verified: true })
    });
    found.next().filter(|_| found.next().is_none())
}

impl Contact {
    /// The tags that a conversation's flow may see, sorted.
    pub fn tags_for(&self, linked: &LinkedSession) -> Vec<String> {
        let sources: Vec<TagSource> = self.profiles().iter().flat_map(Profile::all_tag_sources).collect();
        let mut tags = self.tags();
        tags.retain(|tag| sources.iter().any(|source| source.tag == *tag && source.is_visible_to(linked)));
        tags
    }

    /// Whether some customer gets a verified link to it.
    pub fn has_verified_identifier(&self) -> bool {
        self.stored_identifiers().any(|held| held.verified)
    }

    /// The first unverified conversation that shares only typed identifiers with the contact. Either customer
    /// may have typed the other's address, so staff who tag the contact may mean either.
    pub fn doubted_session(&self, sessions: &[LinkedSession]) -> Option<SessionId> {
        let is_certain = |identifier: &Identifier| {
            self.profiles().iter().any(|profile| profile.is_verifiable_by(identifier))
        };
        let is_doubtful = |linked: &&LinkedSession| {
            let identifiers = &linked.supplied.identifiers;
            // Only staff bring a conversation without identifiers into a contact.
            !linked.verified && !identifiers.is_empty() && !identifiers.iter().any(is_certain)
        };
        sessions.iter().find(is_doubtful).map(|linked| linked.session)
    }

    /// Whether a tag is withheld because of this conversation.
    pub fn withholds_tags_for(&self, session: SessionId) -> bool {
        let mut sources = self.profiles().iter().flat_map(|profile| &profile.tag_sources);
        sources.any(|source| source.doubted_session == Some(session))
    }

    /// Releases the tags that were withheld because of a conversation that staff have confirmed.
    pub fn confirm_tags(&mut self, session: SessionId, next_doubt: Option<SessionId>) {
        for source in self.profiles_mut().iter_mut().flat_map(|profile| &mut profile.tag_sources) {
            if source.doubted_session == Some(session) {
                *source = TagSource::for_contact(&source.tag, next_doubt);
            }
            source.verified |= source.session == Some(session);
        }
    }

    /// Adds a tag to one profile, unless the contact has no room for it.
    pub fn add_tag(&mut self, profile: ContactId, source: TagSource) {
        let held = self.tags();
        if held.contains(&source.tag) || held.len() < limits::TAGS_MAX {
            self.update_profile(profile, |profile| profile.add_tag(source));
        }
    }

    /// Applies the change of a flow, which removes only what it may see.
    pub fn change_tags_for(&mut self, profile: ContactId, linked: &LinkedSession, change: &ContactTagChange) {
        let before = self.tags();
        for profile in self.profiles_mut() {
            profile.take_tags(|source| change.remove.contains(&source.tag) && source.is_visible_to(linked));
        }
        change.add.iter().for_each(|tag| self.add_tag(profile, TagSource::for_session(tag, linked)));
        if self.tags() != before {
            self.survivor_mut().version += 1;
        }
    }
}
