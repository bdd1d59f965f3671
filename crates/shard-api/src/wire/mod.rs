//! The messages between nodes: requests and their answers, streams, feeds to edges, and one-way notes. This
//! module only encodes and decodes them; the types declare their own field numbers (see [`holdfast_base::codec`]).
//!
//! **Compatibility.** A release ignores fields and chunks that it does not know, and returns a typed error
//! for an unknown kind. A number never changes its meaning, so adjacent releases can run side by side.
//!
//! **Bounds.** Decoding never allocates for a declared length before the bytes are present.

mod answer;
mod center;
mod error;
mod feed;
mod frame;
mod note;
mod stream;
#[cfg(test)]
mod tests;

pub use answer::PeerResponse;
use bytes::Bytes;
pub use center::{PublicCenter, PublicService};
pub use error::PeerError;
pub use feed::{FeedMessage, OwnerTable, decode_rotated_keys, encode_rotated_keys};
use holdfast_base::codec::{Decoded, Peer};
pub use note::PeerNote;
pub use stream::{FromOwner, StreamRequest, ToOwner};

use crate::overview::SessionFilter;
use crate::request::Request;

type Fields<'b> = holdfast_base::codec::Fields<'b, Peer>;
type Writer<'a> = holdfast_base::codec::Writer<'a, Peer>;

const KIND_KEY: u64 = 1;

/// Implements `encode` and `decode` for messages that have only a head.
macro_rules! head_only {
    ($($message:ty),+) => {$(
        impl $message {
            /// Encodes the message.
            #[must_use]
            pub fn encode(&self) -> Bytes {
                frame::start_message(|head| head.flatten(self)).into()
            }

            /// Decodes a message.
            pub fn decode(bytes: &[u8]) -> Decoded<Self> {
                frame::Chunks::open(bytes)?.0.flatten()
            }
        }
    )+};
}

head_only!(Request, StreamRequest, ToOwner, PeerNote);

impl SessionFilter {
    /// Encodes a [`Request::Overview`] with this filter.
    #[must_use]
    pub fn encode(&self) -> Bytes {
        let message = frame::start_message(|head| {
            head.flatten(&Request::Overview);
            head.flatten(self);
        });
        message.into()
    }

    /// Decodes the filter of such a request.
    pub fn decode(bytes: &[u8]) -> Decoded<Self> {
        frame::Chunks::open(bytes)?.0.flatten()
    }
}
