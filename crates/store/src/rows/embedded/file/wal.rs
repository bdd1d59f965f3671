//! The write-ahead log, which makes a *group* of concurrent writes durable with one file write and one sync.
//!
//! A durable redb commit takes two syncs, and writes every touched page plus the allocator state for fast
//! recovery. That is too slow for each group, so redb commits only once per *lap*: one pass over half of this
//! file.
//!
//! Even laps use the first half, and odd laps the second. Lap n + 1 is written while lap n is flushed to the
//! database. Lap n + 2 overwrites lap n, so it starts only after that flush. Recovery therefore replays at
//! most two laps.
//!
//! A record is `length, hash, lap, index, payload`, padded to a page so that no write touches an earlier
//! record's page. Lap numbers are never reused, so stale data after a lap's end has the wrong number or hash.
//! Each record is synced before the next is written, so only the last can be torn.

use std::io;
use std::sync::Arc;

use bytes::Bytes;
use redb::StorageBackend;
use xxhash_rust::xxh3::Xxh3;

use super::super::memory::Changes;

/// Bytes before the payload: length (4), hash (8), lap (8), index (8), padding (4).
const HEADER_BYTES: usize = 32;
/// Records begin at multiples of this.
const PAGE_BYTES: usize = 4096;
const DELETED_VALUE_LEN: u32 = u32::MAX;
/// The bytes that are overwritten between two syncs, because the writer's next sync waits for them too.
const WIPE_BYTES_PER_SYNC: usize = 1 << 20;

#[derive(Debug)]
pub(in super::super) struct Wal {
    backend: Arc<dyn StorageBackend>,
    half_bytes: u64,
    lap: u64,
    record_index: u64,
    /// The offset of the next record within the current half.
    next_offset: u64,
    buffer: Vec<u8>,
}

impl Wal {
    /// Opens the log, positioned at the start of `lap`.
    pub(in super::super) fn open(backend: Arc<dyn StorageBackend>, lap: u64) -> io::Result<Self> {
        // A killed process may have left records only in the page cache. Make them durable before replaying
        // them.
        backend.sync_data()?;
        let half_bytes = backend.len()? / 2 / PAGE_BYTES as u64 * PAGE_BYTES as u64;
        Ok(Self { backend, half_bytes, lap, record_index: 0, next_offset: 0, buffer: Vec::new() })
    }

    /// Replays the current lap's valid records into `changes`.
    pub(in super::super) fn replay(&mut self, changes: &mut Changes) -> io::Result<()> {
        while let Some(payload) = self.read_record()? {
            let mut rest = &payload[..];
            while !rest.is_empty() {
                let (key, change) = decode_change(&mut rest).ok_or(io::ErrorKind::InvalidData)?;
                changes.insert(key, change);
            }
            self.next_offset += record_size(payload.len());
            self.record_index += 1;
        }
        Ok(())
    }

    /// Which lap has space for these changes.
    pub(in super::super) fn fit_for(&self, changes: &Changes) -> LapFit {
        let size = record_size(changes.iter().map(|(key, change)| change_size(key, change.as_ref())).sum());
        match () {
            () if self.next_offset + size <= self.half_bytes => LapFit::CurrentLap,
            () if size <= self.half_bytes => LapFit::NextLap,
            () => LapFit::Never,
        }
    }

    /// Writes and syncs one record. After an error the position is unchanged, so the caller can retry.
    pub(in super::super) fn append(&mut self, changes: &Changes) -> io::Result<()> {
        self.buffer.clear();
        self.buffer.resize(HEADER_BYTES, 0);
        for (key, change) in changes {
            encode_change(&mut self.buffer, key, change.as_ref());
        }
        let payload = &self.buffer[HEADER_BYTES..];
        let length = u32::try_from(payload.len()).map_err(io::Error::other)?;
        let hash = hash(self.lap, self.record_index, payload);
        self.buffer[..4].copy_from_slice(&length.to_le_bytes());
        for (i, word) in [hash, self.lap, self.record_index].into_iter().enumerate() {
            self.buffer[4 + i * 8..12 + i * 8].copy_from_slice(&word.to_le_bytes());
        }
        self.buffer.resize(self.buffer.len().next_multiple_of(PAGE_BYTES), 0);
        self.backend.write(self.position(), &self.buffer)?;
        self.backend.sync_data()?;
        self.next_offset += self.buffer.len() as u64;
        self.record_index += 1;
        Ok(())
    }

    pub(in super::super) fn lap(&self) -> u64 {
        self.lap
    }

    /// Starts the next lap. The lap that it overwrites must be durable in the database.
    pub(in super::super) fn begin_lap(&mut self) {
        self.lap += 1;
        self.record_index = 0;
        self.next_offset = 0;
    }

    pub(in super::super) fn current_half(&self) -> LogHalf {
        let start = (self.lap % 2) * self.half_bytes;
        LogHalf { backend: self.backend.clone(), range: start..start + self.half_bytes }
    }

    fn position(&self) -> u64 {
        (self.lap % 2) * self.half_bytes + self.next_offset
    }

    fn read_record(&self) -> io::Result<Option<Vec<u8>>> {
        if self.next_offset + record_size(0) > self.half_bytes {
            return Ok(None);
        }
        let mut head = [0; HEADER_BYTES];
        self.backend.read(self.position(), &mut head)?;
        let word =
            |i: usize| u64::from_le_bytes(head[i..i + 8].try_into().expect("the slice is 8 bytes long"));
        let length = u32::from_le_bytes(head[..4].try_into().expect("the slice is 4 bytes long")) as usize;
        if (word(12), word(20)) != (self.lap, self.record_index)
            || self.next_offset + record_size(length) > self.half_bytes
        {
            return Ok(None);
        }
        let mut payload = vec![0; length];
        self.backend.read(self.position() + HEADER_BYTES as u64, &mut payload)?;
        Ok((hash(self.lap, self.record_index, &payload) == word(4)).then_some(payload))
    }
}

/// The half of the log that holds one lap.
#[derive(Debug)]
pub(in super::super) struct LogHalf {
    backend: Arc<dyn StorageBackend>,
    range: std::ops::Range<u64>,
}

impl LogHalf {
    /// Overwrites it with zeros. Its changes must already be durable in the database.
    pub(in super::super) fn wipe(&self) -> io::Result<()> {
        let zeros = vec![0; WIPE_BYTES_PER_SYNC];
        for offset in self.range.clone().step_by(WIPE_BYTES_PER_SYNC) {
            let rest = usize::try_from(self.range.end - offset).unwrap_or(usize::MAX);
            self.backend.write(offset, &zeros[..WIPE_BYTES_PER_SYNC.min(rest)])?;
            self.backend.sync_data()?;
        }
        Ok(())
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in super::super) enum LapFit {
    CurrentLap,
    /// Only in an empty lap.
    NextLap,
    /// In no lap, so they are written directly to the database.
    Never,
}

fn record_size(payload: usize) -> u64 {
    ((HEADER_BYTES + payload).next_multiple_of(PAGE_BYTES)) as u64
}

fn hash(lap: u64, index: u64, payload: &[u8]) -> u64 {
    let mut hash = Xxh3::with_seed(lap ^ index.rotate_left(32));
    hash.update(&lap.to_le_bytes());
    hash.update(&index.to_le_bytes());
    hash.update(&(payload.len() as u64).to_le_bytes());
    hash.update(payload);
    hash.digest()
}

fn change_size(key: &Bytes, change: Option<&Bytes>) -> usize {
    8 + key.len() + change.map_or(0, Bytes::len)
}

/// Encodes the key's length, the value's length or `DELETED_VALUE_LEN`, the key and the value. Four bytes suffice for a
/// length, because a batch is far smaller than 4 GiB.
fn encode_change(out: &mut Vec<u8>, key: &Bytes, change: Option<&Bytes>) {
    let length = |bytes: &Bytes| u32::try_from(bytes.len()).expect("a batch is smaller than 4 GiB");
    out.extend_from_slice(&length(key).to_le_bytes());
    out.extend_from_slice(&change.map_or(DELETED_VALUE_LEN, length).to_le_bytes());
    out.extend_from_slice(key);
    out.extend_from_slice(change.map_or(&[], |value| &value[..]));
}

fn decode_change(rest: &mut &[u8]) -> Option<(Bytes, Option<Bytes>)> {
    let key = take_u32(rest)?;
    let value = take_u32(rest)?;
    let key = take_bytes(rest, key)?;
    let value = if value == DELETED_VALUE_LEN { None } else { Some(take_bytes(rest, value)?) };
    Some((key, value))
}

fn take_u32(rest: &mut &[u8]) -> Option<u32> {
    let (number, tail) = rest.split_first_chunk::<4>()?;
    *rest = tail;
    Some(u32::from_le_bytes(*number))
}

fn take_bytes(rest: &mut &[u8], length: u32) -> Option<Bytes> {
    let (bytes, tail) = rest.split_at_checked(usize::try_from(length).ok()?)?;
    *rest = tail;
    Some(Bytes::copy_from_slice(bytes))
}
