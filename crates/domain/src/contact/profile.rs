//! The values that the contact directory stores.

use std::collections::BTreeMap;
use std::fmt;

use holdfast_base::codec::{Redacted, Row, newtypes, not_redacted};
use holdfast_base::types::{ContactId, SessionId, Time};

use super::attribute_sources::AttributeSource;
use super::disclosure::TagSource;
use super::provenance::{LinkedSession, SuppliedValues, ValueSource};
use super::replaced::ReplacedIdentifier;
use super::{ContactBlock, Identifier, SessionFacts, limits, names};

/// The id of a note or an item, derived from the request that added it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct EntryId(pub u128);

newtypes!(EntryId);
not_redacted!(EntryId, AppliedRequest, Year);

impl EntryId {
    /// Parses 32 hexadecimal digits, the form that clients see.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let is_hex = text.len() == 32 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
        u128::from_str_radix(text, 16).ok().filter(|_| is_hex).map(Self)
    }
}

impl fmt::Display for EntryId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:032x}", self.0)
    }
}

/// A request that changed a row, so that its retry is recognized.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct AppliedRequest {
    /// A hash of the author and the request's id.
    #[store(1)]
    pub id: u128,
    #[store(2)]
    pub content_hash: u64,
    /// Set if the request selected this profile by identifiers.
    #[store(3)]
    pub decision: Option<MatchDecision>,
}

impl AppliedRequest {
    /// Whether staff or an integration made it. The requests of a conversation have no content.
    pub(super) const fn is_by_staff(&self) -> bool {
        self.content_hash != 0
    }
}

/// How a profile was selected. A retry completes this decision instead of making another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct MatchDecision {
    /// Its position in the order of decisions; see [`Link::decision_position`].
    #[store(1)]
    pub position: u128,
    #[store(2)]
    pub verified: bool,
    #[store(3)]
    pub created: bool,
}

/// A calendar year in UTC; history is partitioned by it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Row)]
pub struct Year {
    #[store(1)]
    pub number: u16,
}

impl Year {
    /// The year of a time, at most 9999.
    #[must_use]
    pub fn containing(at: Time) -> Self {
        let at = i64::try_from(at.0).ok().and_then(|millis| jiff::Timestamp::from_millisecond(millis).ok());
        let year = at.map_or(9999, |at| at.to_zoned_datetime(jiff::tz::TimeZone::UTC).year());
        Self { number: year.unsigned_abs() }
    }
}

/// A contact that was merged into another.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct Member {
    #[store(1)]
    pub contact: ContactId,
    #[store(2)]
    pub chosen_attributes: BTreeMap<String, String>,
}

/// What is stored about one contact, without the contacts that were merged into it.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct Profile {
    #[store(1)]
    pub id: ContactId,
    /// The stamp of the last write; 0 if the profile is not stored.
    #[store(2)]
    pub stamp: u64,
    /// Counts edits, merges and splits. Identification does not change it.
    #[store(3)]
    pub version: u64,
    #[store(4)]
    pub identifiers: Vec<Identifier>,
    /// The identifier from which the contact was created, while the profile holds it.
    #[store(5)]
    pub origin: Option<Identifier>,
    #[store(6)]
    pub names: Vec<String>,
    /// Attributes that staff set.
    #[store(7)]
    pub attributes: BTreeMap<String, String>,
    #[store(8)]
    #[show]
    pub tags: Vec<String>,
    /// The units in which the contact was created or has history.
    #[store(9)]
    #[show]
    pub units: Vec<String>,
    #[store(10)]
    pub history_years: Vec<Year>,
    /// An entry counts only if that contact's `merged_into` agrees.
    #[store(11)]
    pub members: Vec<Member>,
    /// Counts only if that contact's `members` agree.
    #[store(12)]
    pub merged_into: Option<ContactId>,
    /// The latest requests that changed it, oldest first.
    #[store(13)]
    pub recent_requests: Vec<AppliedRequest>,
    #[store(14)]
    pub blocks: Vec<ContactBlock>,
    /// Where its identifiers and names came from.
    #[store(15, default)]
    pub sources: Vec<ValueSource>,
    #[store(16, default)]
    pub tag_sources: Vec<TagSource>,
    #[store(165, default)]
    pub attribute_sources: Vec<AttributeSource>,
    #[store(166, default)]
    pub replaced_identifiers: Vec<ReplacedIdentifier>,
    /// The other profiles of a contact that has three or more. It is only a hint, with which a reader fetches
    /// them all at once.
    #[store(180, default)]
    pub merged_ids_hint: Vec<ContactId>,
    /// Whether the contact was erased. The row then only reserves its id.
    #[store(244)]
    pub erased: bool,
}

impl Profile {
    /// An empty profile that is not stored yet.
    #[must_use]
    pub fn new(id: ContactId) -> Self {
        Self {
            id,
            stamp: 0,
            version: 1,
            identifiers: Vec::new(),
            origin: None,
            names: Vec::new(),
            attributes: BTreeMap::new(),
            tags: Vec::new(),
            units: Vec::new(),
            history_years: Vec::new(),
            members: Vec::new(),
            merged_into: None,
            merged_ids_hint: Vec::new(),
            recent_requests: Vec::new(),
            blocks: Vec::new(),
            sources: Vec::new(),
            tag_sources: Vec::new(),
            attribute_sources: Vec::new(),
            replaced_identifiers: Vec::new(),
            erased: false,
        }
    }

    /// The profile of a conversation that is its own contact.
    #[must_use]
    pub fn for_session(conversation: &SessionFacts) -> Self {
        let mut profile = Self::new(conversation.session.into());
        let unverified = |identifier: &Identifier| Identifier { verified: false, ..identifier.clone() };
        profile.identifiers = conversation.identifiers.iter().map(unverified).collect();
        profile.add_name(conversation.name.as_deref());
        profile.add_history(&conversation.unit, conversation.started_at);
        profile
    }

    /// Whether the profile has a row.
    #[must_use]
    pub const fn is_stored(&self) -> bool {
        self.stamp > 0
    }

    /// Adds a name, unless the profile has it already or has no room.
    pub fn add_name(&mut self, name: Option<&str>) {
        if let Some(name) = name.and_then(names::stored_form)
            && self.names.len() < limits::NAMES_MAX
            && !self.names.iter().any(|known| names::folded_words(known) == names::folded_words(&name))
        {
            self.names.push(name);
        }
    }

    /// Makes the contact visible in a unit.
    pub fn add_unit(&mut self, unit: &str) {
        if self.units.len() < limits::UNITS_MAX && !self.units.iter().any(|known| known == unit) {
            self.units.push(unit.to_owned());
        }
    }

    /// Records that the contact has a history entry in this unit and year.
    pub fn add_history(&mut self, unit: &str, at: Time) {
        self.add_unit(unit);
        self.add_year(at);
    }

    /// Like [`Self::add_history`], for a unit that may only read the contact.
    pub fn add_year(&mut self, at: Time) {
        let year = Year::containing(at);
        if !self.history_years.contains(&year) {
            self.history_years.push(year);
        }
    }

    /// The request with this id, if it is among the latest that changed the profile.
    #[must_use]
    pub fn applied_request(&self, id: u128) -> Option<&AppliedRequest> {
        self.recent_requests.iter().find(|request| request.id == id)
    }

    /// The request that created the profile, while the profile remembers it.
    pub(super) fn creating_request(&self) -> Option<&AppliedRequest> {
        self.recent_requests
            .first()
            .filter(|request| request.decision.is_some_and(|decision| decision.created))
    }

    /// Records a request, and forgets the oldest one beyond the limit.
    pub fn remember_request(&mut self, request: AppliedRequest) {
        remember(&mut self.recent_requests, request, limits::PROFILE_REQUEST_IDS_MAX);
    }
}

fn remember(requests: &mut Vec<AppliedRequest>, request: AppliedRequest, limit: usize) {
    requests.retain(|known| known.id != request.id);
    requests.push(request);
    requests.drain(..requests.len().saturating_sub(limit));
}

/// The link from a conversation to its contact, stored beside the record's head.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct Link {
    /// The profile that was selected, which may since have been merged into another.
    #[store(1)]
    pub contact: ContactId,
    #[store(2)]
    pub verified: bool,
    /// The directory's epoch in the upper half, and a count of its decisions in the lower. Decisions that
    /// share an identifier or a contact were made in this order.
    #[store(3)]
    #[show]
    pub decision_position: u128,
    #[store(4)]
    pub stamp: u64,
    /// The latest requests by which staff set the link.
    #[store(5)]
    pub recent_requests: Vec<AppliedRequest>,
    /// The values that the conversation supplied; `None` if it was linked below level 4.
    #[store(6, default)]
    pub supplied_values: Option<SuppliedValues>,
    /// The profile from which the conversation was first moved.
    #[store(7, default)]
    pub original_contact: Option<ContactId>,
    /// The email address that staff gave the conversation after it had stopped; empty if they removed its address.
    #[store(8, default)]
    pub reply_address: Option<String>,
    /// Whether a person chose the contact, here or in the conversation that this one continues.
    #[store(9, default)]
    pub is_manually_chosen: bool,
}

impl Link {
    /// A link that is not stored yet.
    #[must_use]
    pub const fn new(contact: ContactId, verified: bool, decision_position: u128) -> Self {
        Self {
            contact,
            verified,
            decision_position,
            stamp: 0,
            recent_requests: Vec::new(),
            supplied_values: None,
            original_contact: None,
            reply_address: None,
            is_manually_chosen: false,
        }
    }

    /// Its conversation, with the values that it had when it was linked, if those are known.
    pub fn linked_session(&self, conversation: &SessionFacts) -> LinkedSession {
        let supplied =
            self.supplied_values.clone().unwrap_or_else(|| SuppliedValues::from_session(conversation));
        LinkedSession { session: conversation.session, verified: self.verified, supplied }
    }

    /// Records a request, and forgets the oldest one beyond the limit.
    pub fn remember_request(&mut self, request: AppliedRequest) {
        remember(&mut self.recent_requests, request, limits::LINK_REQUEST_IDS_MAX);
    }
}

/// A staff member's note about a contact.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct Note {
    #[store(1)]
    pub id: EntryId,
    /// The `author` of the request that added it.
    #[store(2)]
    #[show]
    pub author: String,
    #[store(3)]
    #[show]
    pub unit: String,
    #[store(4)]
    pub at: Time,
    #[store(5)]
    pub text: String,
    /// The unverified conversation through which it was written, and with which it leaves.
    #[store(165, default)]
    pub session: Option<SessionId>,
}

/// An interaction in another system, such as a call or an order.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct ExternalItem {
    #[store(1)]
    pub id: EntryId,
    /// The profile that was selected, which may since have been merged into another.
    #[store(2)]
    pub contact: ContactId,
    #[store(3)]
    #[show]
    pub unit: String,
    #[store(4)]
    pub kind: String,
    #[store(5)]
    pub at: Time,
    #[store(6)]
    pub title: String,
    #[store(7)]
    pub text: Option<String>,
    #[store(8)]
    pub url: Option<String>,
    /// A hash of the request's content, to recognize a reused id.
    #[store(9)]
    pub content_hash: u64,
}
