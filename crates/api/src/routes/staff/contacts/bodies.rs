//! Request bodies of the contact routes. Doc comments become OpenAPI descriptions.

use std::collections::BTreeMap;

use serde::Deserialize;
use utoipa::ToSchema;

use crate::policy::contacts::summary::IdentifierKind;

/// An identifier as typed; the server normalizes it.
#[derive(Clone, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct IdentifierInput {
    pub kind: IdentifierKind,
    pub value: String,
}

/// Find the contact that has these identifiers, or create it.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CreateContact {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// At least one.
    pub identifiers: Vec<IdentifierInput>,
    /// Attributes of a new contact, such as `name`.
    pub attributes: Option<BTreeMap<String, String>>,
    /// One of the caller's units; required if the caller has several.
    pub unit: Option<String>,
}

/// Change a contact.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EditContact {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// Attributes to set.
    pub set: Option<BTreeMap<String, String>>,
    /// Names of attributes to remove.
    pub remove: Option<Vec<String>>,
    pub add_identifiers: Option<Vec<IdentifierInput>>,
    pub remove_identifiers: Option<Vec<IdentifierInput>>,
    pub add_tags: Option<Vec<String>>,
    pub remove_tags: Option<Vec<String>>,
}

/// Add a note to a contact.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AddNote {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// 1 byte to 4 KiB.
    pub text: String,
}

/// Merge another contact into this one.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MergeContact {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// The contact that becomes a member of this one.
    pub from: String,
    /// The values of attributes on which the two contacts differ. By default this contact's value wins.
    pub values: Option<BTreeMap<String, String>>,
}

/// Undo a merge.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SplitContact {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// One of the contact's `members`.
    pub member: String,
}

/// Link a conversation to a contact. Exactly one of `contact_id` and `identifiers` is required.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct IdentifySession {
    /// The caller's idempotency ID for this request.
    pub id: Option<String>,
    /// An existing contact.
    pub contact_id: Option<String>,
    /// Identifiers by which a contact is found or created.
    pub identifiers: Option<Vec<IdentifierInput>>,
}

/// Record an interaction from another system, such as a call or an order.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AddItem {
    /// The caller's idempotency ID for this item.
    pub id: Option<String>,
    /// Identifiers by which the contact is found or created.
    pub identifiers: Vec<IdentifierInput>,
    /// One of the key's units; required if it has several.
    pub unit: Option<String>,
    /// A short word, such as `call`.
    pub kind: String,
    /// When it happened, in RFC 3339 format; the default is now.
    pub at: Option<String>,
    pub title: String,
    pub text: Option<String>,
    /// An HTTP or HTTPS link to the interaction.
    pub url: Option<String>,
}
