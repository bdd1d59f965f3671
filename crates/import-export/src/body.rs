//! The data of each kind of entry. The field numbers are part of the archive format.

use bytes::Bytes;
use holdfast_base::codec::Row;
use holdfast_base::types::{AgentId, JournalId, Seq, Time};
use holdfast_domain::contact::{Link, Note, Profile};
use holdfast_store::addresses::StoredFlags;
use holdfast_store::erasure::Marker;

/// An archived conversation or working day.
#[derive(Clone, Row)]
pub(crate) struct JournalBody {
    #[store(1)]
    pub id: JournalId,
    /// Without gaps, from event 1 unless this is a piece.
    #[store(2)]
    pub events: Vec<StoredEvent>,
    #[store(3)]
    pub link: Option<Link>,
    /// Whether a conversation without a link is identified by its attributes.
    #[store(4)]
    pub needs_identification: bool,
    /// The opt-outs and blocks of the customer's channel addresses.
    #[store(5)]
    pub address_flags: Vec<AddressFlags>,
    /// The ids of the files whose bytes the archive holds.
    #[store(6)]
    pub file_ids: Vec<String>,
    #[store(7)]
    pub piece: Option<Piece>,
}

/// The position of an entry in a conversation that is too large for one. Each piece holds one part of the
/// record. Only the last one has the link, flags and files.
#[derive(Clone, Copy, Row)]
pub(crate) struct Piece {
    /// Counted from 1.
    #[store(1)]
    pub number: u32,
    #[store(2)]
    pub first_seq: Seq,
    #[store(3)]
    pub is_last: bool,
}

/// Reads a [`JournalBody`] without copying its events.
#[derive(Row)]
pub(crate) struct PieceHeader {
    #[store(7)]
    pub piece: Option<Piece>,
}

impl JournalBody {
    /// A journal with nothing but its events.
    pub fn new(id: JournalId, events: Vec<StoredEvent>) -> Self {
        Self {
            id,
            events,
            link: None,
            needs_identification: false,
            address_flags: Vec::new(),
            file_ids: Vec::new(),
            piece: None,
        }
    }

    /// The seq of its first event.
    pub fn first_seq(&self) -> Seq {
        self.piece.map_or(Seq(1), |piece| piece.first_seq)
    }
}

#[derive(Clone, PartialEq, Eq, Row)]
pub(crate) struct StoredEvent {
    #[store(1)]
    pub bytes: Bytes,
}

impl From<Vec<u8>> for StoredEvent {
    fn from(bytes: Vec<u8>) -> Self {
        Self { bytes: bytes.into() }
    }
}

#[derive(Clone, Row)]
pub(crate) struct AddressFlags {
    #[store(1)]
    pub channel: String,
    /// The normalized address.
    #[store(2)]
    pub address: String,
    #[store(3)]
    pub flags: StoredFlags,
}

/// A profile and its notes. A contact that was merged has an entry of its own.
#[derive(Clone, Row)]
pub(crate) struct ContactBody {
    #[store(1)]
    pub profile: Profile,
    /// The last change, from which `contacts_keep` counts.
    #[store(2)]
    pub changed_at: Time,
    #[store(3)]
    pub notes: Vec<Note>,
}

/// What remains of an erased conversation or working day.
#[derive(Clone, Row)]
pub(crate) struct ErasedBody {
    #[store(1)]
    pub id: JournalId,
    #[store(2)]
    pub marker: Marker,
    /// A conversation's stub, in the stored form of a head.
    #[store(3)]
    pub stub: Option<Bytes>,
    #[store(4)]
    pub statistics: Option<Bytes>,
}

/// The sign-in state of an account, in the stored forms.
#[derive(Clone, Row)]
pub(crate) struct PersonBody {
    #[store(1)]
    pub agent: AgentId,
    /// Set if the account exists only through single sign-on.
    #[store(2)]
    pub sso_user: Option<Bytes>,
    #[store(3)]
    pub binding: Bytes,
    /// The second factor and the language.
    #[store(4)]
    pub security: Option<Bytes>,
}
