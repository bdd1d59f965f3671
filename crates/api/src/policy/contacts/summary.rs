//! A contact as a search shows it. Doc comments become OpenAPI descriptions.

use std::collections::BTreeMap;

use holdfast_domain::contact::{self, Identifier};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The kind of an identifier. Requests may name `customer`, `email` and `phone`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum IdentifierKind {
    Identity,
    Channel,
    Customer,
    Email,
    Phone,
}

/// A normalized identifier of a contact.
#[derive(Serialize, ToSchema)]
pub struct ContactIdentifier {
    pub kind: IdentifierKind,
    pub value: String,
    /// The identity realm or channel account in which the value is unique.
    #[schema(required)]
    pub scope: Option<String>,
    /// Whether a login system or a provider confirmed it.
    pub verified: bool,
}

/// A contact in a list.
#[derive(Serialize, ToSchema)]
pub struct ContactSummary {
    pub contact_id: String,
    pub names: Vec<String>,
    pub identifiers: Vec<ContactIdentifier>,
    /// Values that the customer typed and that were then corrected. They may be another person's.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub replaced_identifiers: Vec<ContactIdentifier>,
    /// The attributes that staff set. Absent from an agent's search results and duplicates.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub attributes: Option<BTreeMap<String, String>>,
}

impl From<&Identifier> for ContactIdentifier {
    fn from(identifier: &Identifier) -> Self {
        Self {
            kind: match identifier.kind {
                contact::IdentifierKind::Identity => IdentifierKind::Identity,
                contact::IdentifierKind::Channel => IdentifierKind::Channel,
                contact::IdentifierKind::CustomerNumber => IdentifierKind::Customer,
                contact::IdentifierKind::Email => IdentifierKind::Email,
                contact::IdentifierKind::Phone => IdentifierKind::Phone,
            },
            value: identifier.value.clone(),
            scope: Some(identifier.scope.clone()).filter(|scope| !scope.is_empty()),
            verified: identifier.verified,
        }
    }
}

impl ContactSummary {
    pub(crate) fn new(contact: &contact::Contact, with_attributes: bool) -> Self {
        Self {
            contact_id: contact.id().to_string(),
            names: contact.names(),
            identifiers: contact.identifiers().iter().map(Into::into).collect(),
            replaced_identifiers: contact
                .replaced_identifiers()
                .map(|it| &it.identifier)
                .filter(|it| !contact.has_identifier(it))
                .map(Into::into)
                .collect(),
            attributes: with_attributes.then(|| contact.attributes()),
        }
    }
}
