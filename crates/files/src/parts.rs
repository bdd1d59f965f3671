//! Stores files in the conversation store, in parts of 1 MiB. This backend needs no setup. Each part is a row
//! of the records table, and is written once. The event that refers to a file is stored only after all of the
//! file's parts have been written.

use std::ops::Range;

use bytes::{Buf as _, Bytes, BytesMut};
use futures_util::StreamExt as _;
use futures_util::stream::{self, BoxStream};
use holdfast_base::limits;
use holdfast_store::journal::claim::IMMUTABLE_TIMESTAMP;
use holdfast_store::journal::record::part_key;
use holdfast_store::rows::{Mutation, Slice, Table};

use crate::retrying_store::RetryingStore;
use crate::{FileCopy, FilesError};

/// The format version. Every part starts with this byte.
const FORMAT_VERSION: u8 = 1;
/// The part number of a small end marker. To check cheaply whether a file exists, the backend reads this
/// marker instead of a whole part.
const END_MARKER_PART: u32 = u32::MAX;

/// The file backend that uses the conversation store.
#[derive(Clone)]
pub struct PartsBackend {
    rows: RetryingStore,
}

/// A file that is being written.
pub struct PartWriter {
    rows: RetryingStore,
    copy: FileCopy,
    buffer: BytesMut,
    next_part: u32,
}

impl PartsBackend {
    pub(super) fn new(rows: RetryingStore) -> Self {
        Self { rows }
    }

    pub(super) fn write(&self, copy: FileCopy) -> PartWriter {
        PartWriter { rows: self.rows.clone(), copy, buffer: BytesMut::new(), next_part: 0 }
    }

    pub(super) fn read(
        &self,
        copy: FileCopy,
        range: Range<u64>,
    ) -> BoxStream<'static, Result<Bytes, FilesError>> {
        if range.is_empty() {
            return stream::empty().boxed();
        }
        let part = |at: u64| u32::try_from(at / limits::FILE_PART_BYTES as u64).unwrap_or(u32::MAX);
        let rows = self.rows.clone();
        stream::iter(part(range.start)..=part(range.end - 1))
            .then(move |part| {
                let rows = rows.clone();
                let range = range.clone();
                async move {
                    let mut bytes = read_part(&rows, copy, part).await?.ok_or(FilesError::NotFound)?;
                    let begins = u64::from(part) * limits::FILE_PART_BYTES as u64;
                    let last = usize::try_from(range.end - begins).unwrap_or(usize::MAX);
                    bytes.truncate(last);
                    let skipped = usize::try_from(range.start.saturating_sub(begins)).unwrap_or(usize::MAX);
                    bytes.advance(skipped.min(bytes.len()));
                    Ok(bytes)
                }
            })
            .boxed()
    }

    pub(super) async fn has(&self, copy: FileCopy) -> Result<bool, FilesError> {
        Ok(read_part(&self.rows, copy, END_MARKER_PART).await?.is_some())
    }

    pub(super) async fn delete(&self, copy: FileCopy) -> Result<(), FilesError> {
        self.rows.write(Mutation::DeletePartition { table: Table::Records, partition: partition(copy) }).await
    }
}

impl PartWriter {
    pub(super) async fn write(&mut self, mut bytes: Bytes) -> Result<(), FilesError> {
        while !bytes.is_empty() {
            let room = limits::FILE_PART_BYTES - self.buffer.len();
            self.buffer.extend_from_slice(&bytes.split_to(room.min(bytes.len())));
            if self.buffer.len() == limits::FILE_PART_BYTES {
                self.flush_part().await?;
            }
        }
        Ok(())
    }

    pub(super) async fn finish(&mut self) -> Result<(), FilesError> {
        if !self.buffer.is_empty() {
            self.flush_part().await?;
        }
        self.write_part(END_MARKER_PART, &[]).await
    }

    async fn flush_part(&mut self) -> Result<(), FilesError> {
        let part = std::mem::take(&mut self.buffer);
        self.next_part += 1;
        self.write_part(self.next_part - 1, &part).await
    }

    async fn write_part(&self, part: u32, bytes: &[u8]) -> Result<(), FilesError> {
        let value = [&[FORMAT_VERSION], bytes].concat().into();
        let partition = partition(self.copy);
        let clustering = part_key(part);
        let put = Mutation::Put {
            table: Table::Records,
            partition,
            clustering,
            value,
            timestamp: IMMUTABLE_TIMESTAMP,
        };
        self.rows.write(put).await
    }
}

/// A file's partition key: the byte `f`, the session id and the copy's key. No journal's partition key starts
/// with `f`, so files and journals cannot collide.
fn partition(copy: FileCopy) -> Bytes {
    [b"f", &copy.session.0[..], &copy.key.to_be_bytes()].concat().into()
}

/// Whether a partition holds the parts of a file.
#[must_use]
pub fn is_file_row(table: Table, partition: &[u8]) -> bool {
    table == Table::Records && partition.starts_with(b"f")
}

async fn read_part(rows: &RetryingStore, copy: FileCopy, part: u32) -> Result<Option<Bytes>, FilesError> {
    let slice = Slice {
        table: Table::Records,
        partition: partition(copy),
        from: part_key(part),
        to: part.checked_add(1).map(part_key),
        limit: 1,
        bytes_max: usize::MAX,
        reverse: false,
    };
    let page = rows.read(slice).await?;
    let Some(row) = page.rows.into_iter().next() else { return Ok(None) };
    match row.value.split_first() {
        Some((&FORMAT_VERSION, _)) => Ok(Some(row.value.slice(1..))),
        _ => Err(FilesError::Unavailable("this file was written by a later release".into())),
    }
}

#[cfg(test)]
mod tests {
    use holdfast_base::types::SessionId;
    use holdfast_runtime::SystemRuntime;
    use holdfast_store::rows::embedded::{Options, open};

    use super::*;

    #[tokio::test]
    async fn any_byte_range_of_a_file_can_be_read() {
        let directory = tempfile::tempdir().unwrap();
        let rows = open(Options::new(directory.path())).unwrap();
        let parts = PartsBackend::new(RetryingStore::new(rows, SystemRuntime::start()));
        let copy = FileCopy { session: SessionId([7; 16]), key: 5 };
        let all: Vec<u8> = (0..limits::FILE_PART_BYTES * 2 + 99).map(|at| (at % 251) as u8).collect();
        let mut writer = parts.write(copy);
        for piece in all.chunks(77_777) {
            writer.write(Bytes::copy_from_slice(piece)).await.unwrap();
        }
        writer.finish().await.unwrap();
        let one = limits::FILE_PART_BYTES as u64;
        let whole = all.len() as u64;
        for (from, to) in
            [(0, whole), (0, 1), (one - 1, one + 1), (one, 2 * one), (2 * one, whole), (whole, whole)]
        {
            let read: Vec<Bytes> = parts.read(copy, from..to).map(|bytes| bytes.unwrap()).collect().await;
            assert!(read.concat() == all[from as usize..to as usize], "{from} to {to}");
        }
        assert_eq!(parts.has(copy).await, Ok(true));
        parts.delete(copy).await.unwrap();
        assert_eq!(parts.has(copy).await, Ok(false));
        assert_eq!(parts.read(copy, 0..9).next().await, Some(Err(FilesError::NotFound)));
    }
}
