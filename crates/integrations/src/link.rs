//! The signed links that outbound messages contain. The API layer owns the token format, so the process
//! supplies the function that signs them.

use holdfast_base::types::{PartyId, SessionId, Time};

/// What a link lets its holder do.
#[derive(Clone, Copy)]
pub enum Link {
    /// Continue one conversation as this customer.
    Resume(SessionId, PartyId),
    /// Stop the resume emails of one conversation.
    Unsubscribe(SessionId, PartyId),
    /// Like `Resume`, while the conversation's email address has this hash.
    ResumeAddress(SessionId, PartyId, u64),
    /// Like `Unsubscribe`, with the same condition.
    UnsubscribeAddress(SessionId, PartyId, u64),
    /// Rate one conversation, with the same condition unless the hash is 0.
    Rating(SessionId, PartyId, u64),
}

/// Signs a link's token with the cluster's secret, valid until the given time.
pub type SignLink = fn(&[u8; 32], Link, Time) -> String;
