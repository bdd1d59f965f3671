//! The unit of export and import, and the sections that group entries.

use holdfast_base::codec::{Decoded, Fields, Row, Store, Writer};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::body::{Piece, PieceHeader};

/// The most bytes of an entry's data. A larger conversation has one entry for each piece.
pub const ENTRY_BYTES_MAX: usize = 32 << 20;

const VERSION: u8 = 1;

/// What an entry holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ArchiveEntryKind)]
pub enum Kind {
    Hold,
    Person,
    Password,
    Contact,
    Item,
    Conversation,
    AgentDay,
    Erased,
    Erasure,
    Audit,
}

impl Kind {
    /// Its name for people, in the singular and the plural.
    #[must_use]
    pub const fn singular_and_plural(self) -> (&'static str, &'static str) {
        match self {
            Self::Hold => ("legal hold", "Legal holds"),
            Self::Person => ("staff account", "Staff accounts"),
            Self::Password => ("password", "Changed passwords"),
            Self::Contact => ("contact", "Contacts"),
            Self::Item => ("contact item", "Contact items"),
            Self::Conversation => ("conversation", "Conversations"),
            Self::AgentDay => ("working day", "Agents' working days"),
            Self::Erased => ("erased journal", "Erased journals"),
            Self::Erasure => ("erasure request", "Erasure requests"),
            Self::Audit => ("audit entry", "Audit entries"),
        }
    }
}

/// One conversation, contact or other record.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = ArchiveEntry)]
pub struct Entry {
    pub kind: Kind,
    /// Names the entry in messages.
    pub id: String,
    /// Its stored form, in Base64.
    #[serde(with = "base64_text")]
    #[schema(value_type = String)]
    pub data: Vec<u8>,
}

impl Entry {
    pub(crate) fn new(kind: Kind, id: impl ToString, body: &impl Row<Store>) -> Self {
        let mut data = Vec::new();
        Writer::<Store>::row(VERSION, &mut data, |row| row.flatten(body));
        Self { kind, id: id.to_string(), data }
    }

    /// Its position, if the entry is a piece of a conversation.
    pub(crate) fn piece(&self) -> Option<Piece> {
        if self.kind == Kind::Conversation { self.body::<PieceHeader>().ok()?.piece } else { None }
    }

    pub(crate) fn body<T: Row<Store>>(&self) -> Decoded<T> {
        Fields::<Store>::read(VERSION, &self.data)?.flatten()
    }
}

/// The parts of an archive, in the order of import: each may refer to those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = ArchiveSection)]
pub enum Section {
    Holds,
    Accounts,
    Contacts,
    Items,
    Conversations,
    AgentDays,
    Erasures,
    Audit,
}

impl Section {
    /// In the order of import. An export takes the reverse order, so that it includes the contact of every
    /// conversation that ended while it ran.
    pub const ALL: [Self; 8] = [
        Self::Holds,
        Self::Accounts,
        Self::Contacts,
        Self::Items,
        Self::Conversations,
        Self::AgentDays,
        Self::Erasures,
        Self::Audit,
    ];

    /// Its name in the API and in file names.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Holds => "holds",
            Self::Accounts => "accounts",
            Self::Contacts => "contacts",
            Self::Items => "items",
            Self::Conversations => "conversations",
            Self::AgentDays => "agent-days",
            Self::Erasures => "erasures",
            Self::Audit => "audit",
        }
    }
}

mod base64_text {
    use base64::Engine as _;
    use base64::engine::general_purpose::STANDARD;
    use serde::{Deserialize as _, Deserializer, Serializer, de};

    pub(super) fn serialize<S: Serializer>(data: &[u8], to: S) -> Result<S::Ok, S::Error> {
        to.serialize_str(&STANDARD.encode(data))
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<u8>, D::Error> {
        STANDARD.decode(String::deserialize(from)?).map_err(|_| de::Error::custom("must be Base64"))
    }
}
