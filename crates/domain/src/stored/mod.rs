//! Encodes and decodes stored values: a version byte and one row of [`holdfast_base::codec`]. The types declare their
//! own field numbers; this module has the envelopes and the encodings that cannot be derived.

pub mod access;
mod agent;
mod content;
mod session;
#[cfg(test)]
mod tests;

pub use access::{decode_sso_user, encode_sso_user};
pub use agent::{decode_agent, decode_agent_event, encode_agent, encode_agent_event};
pub use session::{decode_event, decode_head, decode_session, encode_event, encode_head, encode_session};

use holdfast_base::codec::{Decoded, Store};

type Fields<'b> = holdfast_base::codec::Fields<'b, Store>;
type Writer<'a> = holdfast_base::codec::Writer<'a, Store>;

const VERSION: u8 = 1;

const KIND_KEY: u64 = 1;
/// The kind number of `Unknown` events. No release stores it, so the Cargo feature `next` can use it to
/// simulate a future release's events.
const UNKNOWN_KIND: u64 = 0;

fn encode(fill: impl FnOnce(&mut Writer<'_>)) -> Vec<u8> {
    let mut out = Vec::with_capacity(256);
    Writer::row(VERSION, &mut out, fill);
    out
}

fn parse(bytes: &[u8]) -> Decoded<Fields<'_>> {
    Fields::read(VERSION, bytes)
}
