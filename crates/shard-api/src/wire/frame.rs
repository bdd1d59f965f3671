//! The framing of a message: a version byte, then length-prefixed chunks. The first chunk is the head, a row
//! of numbered fields. The others are bodies in their stored form. Extra chunks are ignored.

use holdfast_base::codec::{DecodeError, Decoded};
use holdfast_base::types::Seq;

use super::{Fields, Writer};

/// Precedes the chunks, and also the head's row.
const VERSION: u8 = 1;
/// Bytes of a chunk's length, which is big-endian.
const LENGTH_PREFIX_BYTES: usize = 4;
/// Enough for most messages.
const INITIAL_CAPACITY: usize = 256;

/// Starts a message with its head.
pub fn start_message(fill: impl FnOnce(&mut Writer<'_>)) -> Vec<u8> {
    let mut out = Vec::with_capacity(INITIAL_CAPACITY);
    out.push(VERSION);
    append_chunk(&mut out, |out| Writer::row(VERSION, out, fill));
    out
}

/// Appends a body to a message.
pub fn append_chunk(out: &mut Vec<u8>, fill: impl FnOnce(&mut Vec<u8>)) {
    let start = out.len() + LENGTH_PREFIX_BYTES;
    out.extend([0; LENGTH_PREFIX_BYTES]);
    fill(out);
    let length = u32::try_from(out.len() - start).unwrap_or(u32::MAX);
    assert!(length < u32::MAX, "pages and texts are limited to far less than 4 GiB");
    out[start - LENGTH_PREFIX_BYTES..start].copy_from_slice(&length.to_be_bytes());
}

/// Writes the body of an event: its `seq`, then the stored form that `encode` writes.
pub fn put_event<E>(out: &mut Vec<u8>, seq: Seq, event: &E, encode: fn(&E, &mut Vec<u8>)) {
    out.extend(seq.0.to_be_bytes());
    encode(event, out);
}

/// Reads what [`put_event`] wrote.
pub fn get_event<E>(body: &[u8], decode: fn(Seq, &[u8]) -> Decoded<E>) -> Decoded<E> {
    let (seq, row) = body.split_first_chunk().ok_or(DecodeError::NotARow)?;
    decode(Seq(u64::from_be_bytes(*seq)), row)
}

/// The unread chunks of a message.
#[derive(Debug)]
pub struct Chunks<'b> {
    rest: &'b [u8],
}

impl<'b> Chunks<'b> {
    /// Splits a message into its head and its bodies.
    pub fn open(message: &'b [u8]) -> Decoded<(Fields<'b>, Self)> {
        let (version, rest) = message.split_first().ok_or(DecodeError::Empty)?;
        if *version != VERSION {
            return Err(DecodeError::NewerVersion(*version));
        }
        let mut chunks = Self { rest };
        let head = Fields::read(VERSION, chunks.take()?)?;
        Ok((head, chunks))
    }

    /// The next body; an error if the message is truncated.
    pub fn take(&mut self) -> Decoded<&'b [u8]> {
        let (length, rest) =
            self.rest.split_first_chunk::<LENGTH_PREFIX_BYTES>().ok_or(DecodeError::NotARow)?;
        let length = usize::try_from(u32::from_be_bytes(*length)).map_err(|_| DecodeError::NotARow)?;
        let (chunk, rest) = rest.split_at_checked(length).ok_or(DecodeError::NotARow)?;
        self.rest = rest;
        Ok(chunk)
    }
}
