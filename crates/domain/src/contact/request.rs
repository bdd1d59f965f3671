//! The requests to the contact directory, with their results and errors. The directory checks limits and
//! versions. The caller checks access, applies masks, and verifies that tags and units are configured.

use std::collections::BTreeMap;

use holdfast_base::codec::interned::get_field_name;
use holdfast_base::codec::{Redacted, Row, not_redacted};
use holdfast_base::types::{ContactId, DisclosedContact, MessageId, PreviousSession, Seq, SessionId, Time};

use super::import::{ContactImport, ContactImportOutcome};
use super::{Contact, ContactRow, EntryId, Identifier};

/// What the directory needs to know of a conversation; see [`super::IdentifierPolicy::session_facts`].
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct SessionFacts {
    #[peer(1)]
    pub session: SessionId,
    #[peer(2)]
    #[show]
    pub unit: String,
    #[peer(3)]
    pub started_at: Time,
    /// Strongest first.
    #[peer(4)]
    pub identifiers: Vec<Identifier>,
    /// The customer's name, for search.
    #[peer(5)]
    pub name: Option<String>,
}

/// Asks for a conversation's contact, and links the conversation if it has no link yet. A conversation
/// without identifiers remains its own contact, and nothing is stored.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct IdentifyRequest {
    #[peer(1)]
    pub conversation: SessionFacts,
    /// The conversation that this one reopens. If that one has a link, this one gets the same.
    #[peer(2)]
    pub reopened_session: Option<SessionId>,
    #[peer(3)]
    pub tags: Option<ContactTagChange>,
    /// The staff member or API key that created the conversation, as in [`ChangeRequest::author`].
    #[peer(4)]
    pub author: Option<String>,
}

/// A flow's or bot's change to the contact's tags. It is applied once, and only for a verified customer.
/// Tags beyond the limit are dropped.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct ContactTagChange {
    /// The latest event that the change includes; it identifies the change.
    #[peer(1)]
    pub seq: Seq,
    #[peer(2)]
    pub add: Vec<String>,
    #[peer(3)]
    pub remove: Vec<String>,
}

/// The result of [`IdentifyRequest`].
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Identification {
    /// The survivor, if the linked contact was merged into another.
    #[peer(1)]
    pub contact: ContactId,
    #[peer(2)]
    pub verified: bool,
    #[peer(3)]
    pub previous: Option<PreviousSession>,
    #[peer(4)]
    pub tags: Vec<String>,
    /// The stamp of the link row, which grows whenever the row is written; 0 without a link.
    #[peer(5)]
    pub stamp: u64,
    #[peer(6)]
    pub is_blocked: bool,
    /// What the flow sees. Without it, a flow sees everything through a verified link, and otherwise nothing.
    #[peer(7)]
    pub disclosure: Option<Box<DisclosedContact>>,
    #[peer(8, default)]
    pub is_manually_chosen: bool,
    /// The contact's language, if the customer is verified or recognized.
    #[peer(9)]
    pub language: Option<String>,
}

impl Identification {
    /// Hides the previous conversation and the tags from those who read the conversation's events. Routing keeps
    /// the previous agent, and the flow keeps its view.
    pub fn hide_contact_data(&mut self) {
        let tags = std::mem::take(&mut self.tags);
        if self.verified {
            let all = || Box::new(DisclosedContact { previous: self.previous.clone(), tags });
            let part = self.disclosure.take().unwrap_or_else(all);
            self.previous.clone_from(&part.previous);
            self.disclosure = Some(part);
        }
        if let Some(previous) = &mut self.previous {
            previous.session = PreviousSession::WITHHELD;
        }
    }
}

/// Changes to a contact's profile. Removals are applied first.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct Edit {
    #[peer(1)]
    pub set: BTreeMap<String, String>,
    #[peer(2)]
    pub remove: Vec<String>,
    #[peer(3)]
    pub add_identifiers: Vec<Identifier>,
    /// An entry without a scope removes its value from every scope.
    #[peer(4)]
    pub remove_identifiers: Vec<Identifier>,
    #[peer(5)]
    pub add_tags: Vec<String>,
    #[peer(6)]
    pub remove_tags: Vec<String>,
    #[peer(7)]
    pub via_session: Option<SessionId>,
}

/// An item to add to a contact's history.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct NewItem {
    #[peer(1)]
    pub unit: String,
    #[peer(2)]
    pub kind: String,
    /// `None` stands for the time of the first attempt.
    #[peer(3)]
    pub at: Option<Time>,
    #[peer(4)]
    pub title: String,
    #[peer(5)]
    pub text: Option<String>,
    #[peer(6)]
    pub url: Option<String>,
}

/// A change by staff or an integration. A contact that was merged stands for its survivor, and the id of an
/// unlinked conversation for that conversation's own contact. Identifiers are listed strongest first.
/// A request that finds or creates a contact without any identifier creates one.
#[rustfmt::skip]
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
#[peer(tag = 1)]
pub enum Change {
    /// Finds or creates a contact, and makes it visible in the unit. Only a new one gets the attributes.
    #[peer(1)]
    FindOrCreate {
        #[peer(2)] identifiers: Vec<Identifier>,
        #[peer(3)] attributes: BTreeMap<String, String>,
        #[peer(4)] unit: String,
    },
    /// `version` must be the contact's current one.
    #[peer(2)]
    Edit { #[peer(5)] contact: ContactId, #[peer(6)] version: u64, #[peer(7)] edit: Edit },
    #[peer(3)]
    AddNote { #[peer(5)] contact: ContactId, #[peer(4)] unit: String, #[peer(8)] text: String },
    /// Like [`Self::AddNote`], from within a conversation.
    #[peer(165)]
    AddNoteViaSession {
        #[peer(5)] contact: ContactId,
        #[peer(4)] unit: String,
        #[peer(8)] text: String,
        #[peer(165)] via_session: SessionId,
    },
    /// Succeeds if the note does not exist.
    #[peer(4)]
    DeleteNote { #[peer(5)] contact: ContactId, #[peer(9)] note: EntryId },
    /// Merges `from` into `contact`. Where attributes conflict, `chosen_attributes` wins, and then `contact`.
    #[peer(5)]
    Merge {
        #[peer(5)] contact: ContactId,
        #[peer(10)] from: ContactId,
        #[peer(3)] chosen_attributes: BTreeMap<String, String>,
    },
    /// Undoes the merge of `member`, which takes its own members along.
    #[peer(6)]
    Split { #[peer(5)] contact: ContactId, #[peer(10)] member: ContactId },
    /// Sets a verified link to `contact`, or else to the contact that `identifiers` find or create.
    #[peer(7)]
    Relink {
        #[peer(11)] conversation: SessionFacts,
        #[peer(5)] contact: Option<ContactId>,
        #[peer(2)] identifiers: Vec<Identifier>,
    },
    /// Adds an item to the contact that `identifiers` find or create.
    #[peer(8)]
    AddItem { #[peer(2)] identifiers: Vec<Identifier>, #[peer(12)] item: NewItem },
    /// Blocks the conversation's contact in its unit, or without `until` lifts the block.
    #[peer(9)]
    Block { #[peer(11)] conversation: SessionFacts, #[peer(13)] until: Option<Time> },
    /// Sets the `reply_address` of a stopped conversation's link.
    #[peer(166)]
    SetReplyAddress { #[peer(11)] conversation: SessionFacts, #[peer(8)] address: String },
    /// Creates or updates the contact that a spreadsheet row describes.
    #[peer(253)]
    ImportRow(#[peer(14)] ContactRow),
}

/// A change with its idempotency id.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct ChangeRequest {
    /// The caller, such as `agent:ann` or `key:crm`. It scopes the id, and is stored in notes.
    #[peer(1)]
    pub author: String,
    #[peer(2)]
    pub id: MessageId,
    #[peer(3)]
    pub change: Change,
}

/// The result of a [`Change`].
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct ChangeResult {
    /// The contact that was changed, found or created; the survivor if it was merged.
    #[peer(1)]
    pub contact: ContactId,
    #[peer(2)]
    pub version: u64,
    /// Whether this request, or its first attempt, created the contact.
    #[peer(3)]
    pub was_created: bool,
    #[peer(4)]
    pub added_entry: Option<EntryId>,
    /// After a [`Change::Relink`], what [`IdentifyRequest`] now returns for the conversation.
    #[peer(5)]
    pub link: Option<Identification>,
}

impl ChangeResult {
    /// The result of a change to an existing contact.
    #[must_use]
    pub fn for_existing(contact: &Contact) -> Self {
        Self {
            contact: contact.id(),
            version: contact.version(),
            was_created: false,
            added_entry: None,
            link: None,
        }
    }
}

/// Asks the directory to erase a contact and all contacts that are merged with it.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct ContactErasure {
    #[peer(1)]
    pub contact: ContactId,
    /// The held conversations, which keep their link. Any other remaining one gets another contact.
    #[peer(2)]
    pub held_sessions: Vec<SessionId>,
    /// For retention: nothing is erased if a member has a conversation, or has changed at or after this time.
    #[peer(3)]
    pub unused_since: Option<Time>,
    /// The remaining conversations that began before this time were excluded as other people's. Without it,
    /// every remaining conversation becomes its own contact.
    #[peer(170)]
    pub excluded_before: Option<Time>,
}

/// The result of a [`ContactErasure`]. A retry counts only the notes and items that were left.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct ErasureResult {
    /// The profiles that are now empty; none if the contact has no profile or is still in use.
    #[peer(1)]
    pub emptied_profiles: Vec<ContactId>,
    #[peer(2)]
    pub erased_notes: u64,
    #[peer(3)]
    pub erased_items: u64,
}

/// Why the directory rejected a request. Nothing was changed.
#[rustfmt::skip]
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error, Row)]
#[peer(tag = 1)]
pub enum ContactError {
    #[error("there is no such contact")]
    #[peer(1)]
    NoContact,
    #[error("both ids name the same contact")]
    #[peer(2)]
    SameContact,
    #[error("that contact was not merged into this one")]
    #[peer(3)]
    NotMerged,
    #[error("the contact has changed; its version is now {current}")]
    #[peer(4)]
    VersionConflict { #[peer(5)] current: u64 },
    /// `field` is the name that the API uses.
    #[error("{field} is over its limit of {limit}")]
    #[peer(5)]
    TooLarge { #[peer(2, get = get_field_name)] field: &'static str, #[peer(3)] limit: u64 },
    #[error("{field} {requirement}")]
    #[peer(6)]
    Malformed { #[peer(2, get = get_field_name)] field: &'static str, #[peer(4)] requirement: &'static str },
    #[error("the identifiers belong to more than one contact")]
    #[peer(253)]
    Ambiguous,
    #[error("this id was used before with other content")]
    #[peer(7)]
    IdReused,
    /// From release 0.6.0, until its node has loaded the first configuration.
    #[error("contacts require storage level 3")]
    #[peer(8)]
    LevelTooLow,
}

/// A request to the directory, as it is sent between nodes.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
#[peer(tag = 1)]
pub enum ContactRequest {
    #[peer(1)]
    Identify(#[peer(2)] IdentifyRequest),
    #[peer(251)]
    Import(#[peer(251)] ContactImport),
    #[peer(2)]
    Change(#[peer(3)] ChangeRequest),
    #[peer(244)]
    Unlink(#[peer(244)] SessionId),
    #[peer(245)]
    Erase(#[peer(245)] ContactErasure),
    /// Removes from the profile what a conversation added, before it is erased.
    #[peer(246)]
    Withdraw(#[peer(246)] SessionFacts),
    /// Removes only the listed identifiers and name from what a conversation added.
    #[peer(165)]
    Redact(#[peer(246)] SessionFacts),
}

/// The directory's response, as it is sent between nodes.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
#[peer(tag = 1)]
pub enum DirectoryResponse {
    #[peer(1)]
    Identified(#[peer(2)] Identification),
    #[peer(251)]
    Imported(#[peer(251)] ContactImportOutcome),
    #[peer(2)]
    Written(#[peer(3)] ChangeResult),
    #[peer(3)]
    Rejected(#[peer(4)] ContactError),
    #[peer(244)]
    Erased(#[peer(244)] ErasureResult),
}

not_redacted!(IdentifyRequest, Identification);
