//! One channel's rows of `sms_parts`. Partition keys and hashes are part of the storage format.

use std::sync::Arc;

use bytes::Bytes;
use holdfast_base::limits;
use holdfast_channel_adapters::{InboundEvent, Time};
use holdfast_encryption::cipher::SingleUseCipher;
use holdfast_smpp::{Change, Host, StoredRow, Unavailable};
use holdfast_store::contacts::Hasher;
use holdfast_store::rows::{Batch, Mutation, Slice, Table};

use crate::channels::{Account, Channels};

const TABLE: Table = Table::SmsParts;
const CURSOR_KEY: &[u8] = holdfast_encryption::rows::SMS_CURSOR_KEY;
/// Rows are written once, so their timestamps are constant. That of the cursor is its hour.
const WRITE_TIMESTAMP: i64 = 1;
const DELETE_TIMESTAMP: i64 = 2;
/// After a prefix, it is greater than the rest of any key.
const MAX_KEY_SUFFIX: [u8; 64] = [0xFF; 64];

pub(super) struct ChannelRows<'a> {
    channels: &'a Channels,
    account: Arc<Account>,
    hasher: Hasher,
}

impl<'a> ChannelRows<'a> {
    pub(super) fn new(channels: &'a Channels, account: Arc<Account>) -> Self {
        Self { channels, account, hasher: Hasher::new(&channels.router.secret()) }
    }

    fn partition(&self, suffix: &[u8]) -> Bytes {
        [self.account.name.as_bytes(), &[0], suffix].concat().into()
    }

    fn hour_partition(&self, hour: u64) -> Bytes {
        self.partition(&hour.to_be_bytes())
    }

    /// The hour is inverted: at equal timestamps the larger value wins, and so the earlier hour.
    fn put_cursor(&self, hour: u64, timestamp: i64) -> Mutation {
        let partition = self.partition(CURSOR_KEY);
        let value = Bytes::copy_from_slice(&(!hour).to_be_bytes());
        Mutation::Put {
            table: TABLE,
            partition,
            clustering: Bytes::from_static(CURSOR_KEY),
            value,
            timestamp,
        }
    }

    fn mutation(&self, change: Change) -> Mutation {
        match change {
            Change::Put { hour, key, value } => Mutation::Put {
                table: TABLE,
                partition: self.hour_partition(hour),
                clustering: key.into(),
                value: value.into(),
                timestamp: WRITE_TIMESTAMP,
            },
            Change::Delete { hour, key } => Mutation::Delete {
                table: TABLE,
                partition: self.hour_partition(hour),
                clustering: key.into(),
                timestamp: DELETE_TIMESTAMP,
            },
            Change::DeleteHour(hour) => {
                Mutation::DeletePartition { table: TABLE, partition: self.hour_partition(hour) }
            }
            Change::AdvanceCursor(hour) => self.put_cursor(hour, i64::try_from(hour).unwrap_or(i64::MAX)),
        }
    }

    async fn read_prefix(&self, partition: Bytes, prefix: &[u8]) -> Result<Vec<StoredRow>, Unavailable> {
        let mut slice = Slice {
            table: TABLE,
            partition,
            from: Bytes::copy_from_slice(prefix),
            to: Some([prefix, &MAX_KEY_SUFFIX].concat().into()),
            limit: limits::STORE_PAGE_ROWS,
            bytes_max: limits::STORE_PAGE_BYTES,
            reverse: false,
        };
        let mut rows: Vec<StoredRow> = Vec::new();
        loop {
            let page = self.channels.binds.rows.read(slice.clone()).await.map_err(|_| Unavailable)?;
            rows.extend(page.rows.into_iter().map(|row| (row.clustering.into(), row.value.into())));
            match rows.last().filter(|_| page.has_more) {
                Some((last, _)) => slice.from = [&last[..], &[0]].concat().into(),
                None => return Ok(rows),
            }
        }
    }
}

impl Host for ChannelRows<'_> {
    fn now(&self) -> Time {
        Time(self.channels.runtime.now().0)
    }

    fn random(&self) -> u64 {
        self.channels.runtime.random() as u64
    }

    fn hash(&self, parts: &[&[u8]]) -> u128 {
        self.hasher.hash("sms part", parts)
    }

    fn encrypt(&self, key: &[u8], value: Vec<u8>) -> Result<Vec<u8>, Unavailable> {
        Ok(part_cipher(&self.hasher, &self.account.name, key).encrypt(&value))
    }

    fn decrypt(&self, key: &[u8], value: Vec<u8>) -> Option<Vec<u8>> {
        part_cipher(&self.hasher, &self.account.name, key).decrypt(&value)
    }

    async fn read(&self, hour: u64, prefix: &[u8]) -> Result<Vec<StoredRow>, Unavailable> {
        self.read_prefix(self.hour_partition(hour), prefix).await
    }

    async fn scan_cursor(&self) -> Result<Option<u64>, Unavailable> {
        let Some((_, value)) = self.read_prefix(self.partition(CURSOR_KEY), CURSOR_KEY).await?.pop() else {
            return Ok(None);
        };
        Ok(Some(!u64::from_be_bytes(value.try_into().map_err(|_| Unavailable)?)))
    }

    async fn write(&self, changes: Vec<Change>) -> Result<(), Unavailable> {
        let written = changes.iter().filter_map(|change| match change {
            Change::Put { hour, .. } => Some(*hour),
            Change::Delete { .. } | Change::DeleteHour(_) | Change::AdvanceCursor(_) => None,
        });
        let first_cursor = written.min().map(|hour| self.put_cursor(hour, WRITE_TIMESTAMP));
        let mutations = changes.into_iter().map(|change| self.mutation(change)).chain(first_cursor).collect();
        self.channels.binds.rows.write(Batch { mutations }).await.map_err(|_| Unavailable)
    }

    async fn submit(&self, event: InboundEvent) -> Result<(), Unavailable> {
        self.channels.receive(&self.account, event).await.map(drop).map_err(|_| Unavailable)
    }
}

/// The cipher of one row. It and its keys are part of the storage format.
fn part_cipher(hasher: &Hasher, channel: &str, row: &[u8]) -> SingleUseCipher {
    SingleUseCipher::new(hasher.hash("sms part key", &[channel.as_bytes(), row]))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Computed with the crypto module of Node.js.
    const GOLDEN_CIPHERTEXT: &[u8] =
        b"\xd4\x11\xb0\xf9\x83\x29\x47\xf9\x66\x58\xb0\xfb\x57\x5f\x5b\xb9\x23\x73";

    #[test]
    fn the_cipher_of_a_stored_part_never_changes() {
        let cipher = |channel, row| part_cipher(&Hasher::new(&[7; 32]), channel, row);
        assert_eq!(cipher("sms", b"row").encrypt(b"Hi"), GOLDEN_CIPHERTEXT);
        assert_eq!(cipher("sms", b"row").decrypt(GOLDEN_CIPHERTEXT).unwrap(), b"Hi");
        assert_eq!(cipher("other", b"row").decrypt(GOLDEN_CIPHERTEXT), None);
        assert_eq!(cipher("sms", b"new").decrypt(GOLDEN_CIPHERTEXT), None);
    }
}
