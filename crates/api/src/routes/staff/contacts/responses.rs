//! Response bodies of the contact routes. Doc comments become OpenAPI descriptions.

use std::collections::BTreeMap;

use holdfast_api_types::responses::session::RecordHead;
use holdfast_api_types::time::Moment;
use holdfast_domain::contact::{self, ChangeResult, ExternalItem, Profile};
use serde::Serialize;
use utoipa::ToSchema;

use crate::policy::contacts::summary::{ContactIdentifier, ContactSummary};

/// The result of a contact search.
#[derive(Serialize, ToSchema)]
pub struct ContactList {
    /// At most 50.
    pub contacts: Vec<ContactSummary>,
}

/// The result of a change to a contact.
#[derive(Serialize, ToSchema)]
pub struct ContactWritten {
    /// The contact that was changed, found or created.
    pub contact_id: String,
    /// Its version after the change.
    pub version: u64,
    /// Whether this request created the contact.
    pub created: bool,
}

/// A contact's profile.
#[derive(Serialize, ToSchema)]
pub struct Contact {
    /// Differs from the requested ID if that contact was merged into this one.
    pub contact_id: String,
    /// The value for `If-Match`, which is also in `ETag`.
    pub version: u64,
    pub names: Vec<String>,
    pub identifiers: Vec<ContactIdentifier>,
    /// Attributes that staff set. They take precedence over `conversation_attributes`.
    pub attributes: BTreeMap<String, String>,
    /// The attributes of the newest conversation that the caller may read.
    pub conversation_attributes: BTreeMap<String, String>,
    pub tags: Vec<String>,
    /// The contacts that were merged into this one.
    pub members: Vec<ContactSummary>,
    /// Other contacts that share an identifier.
    pub duplicates: Vec<ContactSummary>,
}

/// A page of a contact's history.
#[derive(Serialize, ToSchema)]
pub struct ContactHistory<'a> {
    /// Newest first.
    pub entries: Vec<HistoryEntry<'a>>,
    /// The `cursor` of the next page; null on the last one.
    #[schema(required)]
    pub cursor: Option<String>,
}

/// A conversation or an item: exactly one of `record` and `item` is present.
#[derive(Serialize, ToSchema)]
pub struct HistoryEntry<'a> {
    pub at: Moment,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub record: Option<RecordHead<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub item: Option<ContactItem>,
}

/// An interaction from another system.
#[derive(Serialize, ToSchema)]
pub struct ContactItem {
    pub item_id: String,
    pub unit: String,
    pub kind: String,
    pub title: String,
    #[schema(required)]
    pub text: Option<String>,
    #[schema(required)]
    pub url: Option<String>,
}

/// The acknowledgement of an item.
#[derive(Serialize, ToSchema)]
pub struct ItemWritten {
    pub contact_id: String,
    pub item_id: String,
}

/// A note about a contact.
#[derive(Serialize, ToSchema)]
pub struct ContactNote {
    pub note_id: String,
    /// `agent:NAME` or `key:NAME`.
    pub author: String,
    pub unit: String,
    pub at: Moment,
    pub text: String,
    /// Whether the caller may delete it.
    pub deletable: bool,
}

/// A contact's notes.
#[derive(Serialize, ToSchema)]
pub struct ContactNotes {
    /// Newest first.
    pub notes: Vec<ContactNote>,
}

/// The acknowledgement of a note.
#[derive(Serialize, ToSchema)]
pub struct NoteWritten {
    pub contact_id: String,
    pub note_id: String,
}

/// A link to the customer in another system.
#[derive(Serialize, ToSchema)]
pub struct CrmLinkJson {
    /// The name of its `[crm_link]` section.
    pub name: String,
    pub title: String,
    pub url: String,
}

/// The CRM links of a conversation.
#[derive(Serialize, ToSchema)]
pub struct CrmLinks {
    pub links: Vec<CrmLinkJson>,
    /// Whether the customer's identity is verified. If not, the links hold values that the customer typed.
    pub verified: bool,
}

impl Contact {
    pub(super) fn new(
        contact: &contact::Contact,
        conversation_attributes: BTreeMap<String, String>,
        duplicates: Vec<ContactSummary>,
    ) -> Self {
        let member =
            |profile: &Profile| ContactSummary::new(&contact::Contact::single(profile.clone()), true);
        Self {
            contact_id: contact.id().to_string(),
            version: contact.version(),
            names: contact.names(),
            identifiers: contact.identifiers().iter().map(Into::into).collect(),
            attributes: contact.attributes(),
            conversation_attributes,
            tags: contact.tags(),
            members: contact.members().iter().map(member).collect(),
            duplicates,
        }
    }
}

impl From<ChangeResult> for ContactWritten {
    fn from(written: ChangeResult) -> Self {
        Self {
            contact_id: written.contact.to_string(),
            version: written.version,
            created: written.was_created,
        }
    }
}

impl From<&ExternalItem> for ContactItem {
    fn from(item: &ExternalItem) -> Self {
        Self {
            item_id: item.id.to_string(),
            unit: item.unit.clone(),
            kind: item.kind.clone(),
            title: item.title.clone(),
            text: item.text.clone(),
            url: item.url.clone(),
        }
    }
}
