//! Encrypts a file in chunks, so that any range of it can be read and authenticated.

use std::ops::Range;
use std::sync::Arc;

use bytes::{Buf as _, Bytes, BytesMut};
use holdfast_base::types::SessionId;

use crate::cipher::{DeterministicCipher, TAG_BYTES};
use crate::keys::Key;

/// The content of every chunk but the last.
const CHUNK_BYTES: usize = 64 * 1024;
/// The stored size of such a chunk.
pub const STORED_CHUNK_BYTES: usize = CHUNK_BYTES + TAG_BYTES;

/// The size of the content of an encrypted file.
#[must_use]
pub const fn plaintext_size(stored: u64) -> u64 {
    stored.saturating_sub(stored.div_ceil(STORED_CHUNK_BYTES as u64) * TAG_BYTES as u64)
}

/// The number of a chunk that failed authentication.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("chunk {0} of an encrypted file is altered or missing")]
pub struct DamagedChunk(u64);

/// The cipher of a store's files.
#[derive(Clone)]
pub struct FileCipher(Arc<DeterministicCipher>);

impl FileCipher {
    /// Derives its key from the data key.
    #[must_use]
    pub fn new(data_key: &Key) -> Self {
        Self(Arc::new(data_key.cipher("holdfast files")))
    }

    /// Begins to write a file.
    #[must_use]
    pub fn encryptor(&self, session: SessionId, file: u128) -> Encryptor {
        Encryptor(self.chunks(session, file, 0))
    }

    /// Begins to read a range of a file. Also returns the stored range to pass to the decryptor, which may
    /// end beyond the stored file.
    #[must_use]
    pub fn decryptor(&self, session: SessionId, file: u128, wanted: Range<u64>) -> (Decryptor, Range<u64>) {
        let first = wanted.start / CHUNK_BYTES as u64;
        let end = if wanted.is_empty() { first } else { wanted.end.div_ceil(CHUNK_BYTES as u64) };
        let offset = |chunk: u64| chunk.saturating_mul(STORED_CHUNK_BYTES as u64);
        (
            Decryptor { chunks: self.chunks(session, file, first), remaining_range: wanted },
            offset(first)..offset(end),
        )
    }

    fn chunks(&self, session: SessionId, file: u128, number: u64) -> ChunkCursor {
        ChunkCursor { cipher: self.0.clone(), session, file, number, pending: BytesMut::new() }
    }
}

/// A position in a file, and the input from there on.
struct ChunkCursor {
    cipher: Arc<DeterministicCipher>,
    session: SessionId,
    file: u128,
    number: u64,
    pending: BytesMut,
}

impl ChunkCursor {
    fn associated_data(&self, is_last: bool) -> Vec<u8> {
        [&self.session.0[..], &self.file.to_be_bytes(), &self.number.to_be_bytes(), &[u8::from(is_last)]]
            .concat()
    }

    fn advance(&mut self, bytes: usize) {
        self.pending.advance(bytes);
        self.number += 1;
    }
}

/// Turns pieces of a file into pieces of its stored form.
pub struct Encryptor(ChunkCursor);

impl Encryptor {
    /// Returns the chunks that are now known not to be the last.
    pub fn push(&mut self, plaintext: &[u8]) -> Bytes {
        let chunks = &mut self.0;
        let mut out = Vec::new();
        chunks.pending.extend_from_slice(plaintext);
        while chunks.pending.len() > CHUNK_BYTES {
            out.extend(chunks.cipher.encrypt(
                &chunks.associated_data(false),
                &[],
                &chunks.pending[..CHUNK_BYTES],
            ));
            chunks.advance(CHUNK_BYTES);
        }
        out.into()
    }

    /// Returns the last chunk.
    #[must_use]
    pub fn finish(self) -> Bytes {
        self.0.cipher.encrypt(&self.0.associated_data(true), &[], &self.0.pending).into()
    }
}

/// Turns pieces of a stored range into the wanted bytes. It releases only authenticated bytes.
pub struct Decryptor {
    chunks: ChunkCursor,
    remaining_range: Range<u64>,
}

impl Decryptor {
    /// Returns the wanted bytes of the chunks that are now complete.
    pub fn push(&mut self, stored: &[u8]) -> Result<Bytes, DamagedChunk> {
        self.chunks.pending.extend_from_slice(stored);
        self.drain(STORED_CHUNK_BYTES)
    }

    /// Returns the rest, and fails if the file ends before the wanted range does.
    pub fn finish(&mut self) -> Result<Bytes, DamagedChunk> {
        self.drain(0)
    }

    fn drain(&mut self, min_bytes: usize) -> Result<Bytes, DamagedChunk> {
        let mut out = Vec::new();
        while !self.remaining_range.is_empty() && self.chunks.pending.len() >= min_bytes {
            if self.next_chunk(&mut out).is_none() {
                holdfast_metrics::restore().decryption_failures.inc();
                return Err(DamagedChunk(self.chunks.number));
            }
        }
        Ok(out.into())
    }

    fn next_chunk(&mut self, out: &mut Vec<u8>) -> Option<()> {
        let chunks = &self.chunks;
        let length = chunks.pending.len().min(STORED_CHUNK_BYTES);
        let offset = chunks.number * CHUNK_BYTES as u64;
        let from = usize::try_from(self.remaining_range.start - offset).ok()?;
        let to = usize::try_from(self.remaining_range.end - offset).ok()?;
        let decrypt =
            |is_last| chunks.cipher.decrypt(&chunks.associated_data(is_last), &chunks.pending[..length]);
        // A reader of a range does not know the file's size. A last chunk must reach the end of the range.
        let (plaintext, to) = match (length == STORED_CHUNK_BYTES).then(|| decrypt(false)).flatten() {
            Some(plaintext) => (plaintext, to.min(CHUNK_BYTES)),
            None => (decrypt(true)?, to),
        };
        out.extend_from_slice(plaintext.get(from..to)?);
        self.remaining_range.start = offset + to as u64;
        self.chunks.advance(length);
        Some(())
    }
}
