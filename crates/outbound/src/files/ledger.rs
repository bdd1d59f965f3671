//! Which copies of files are still to be looked after: those whose upload has no certain end yet, and those that a service keeps for a while
//! only. Lists by day in the store of conversations, so that a sweep needs to list no bucket. Never holds a name.

use bytes::Bytes;

use super::retrying_store::RetryingStore;
use super::{FileCopy, FilesError};
use crate::limits;
use crate::store::journal::claim::CONSTANT;
use crate::store::journal::record::index_partition;
use crate::store::rows::{Mutation, Slice, Table};
use crate::types::{SessionId, Time};

const DAY: u64 = 86_400_000;

/// What a row is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Why {
    /// The upload began; whether anybody names the copy is not known for certain.
    Begun,
    /// Somebody names it, and it is deleted at that time.
    Until,
}

/// A row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Noted {
    /// Of which copy.
    pub copy: FileCopy,
    /// When it began, or when it is deleted.
    pub at: Time,
    /// What for.
    pub why: Why,
}

/// The lists.
#[derive(Clone)]
pub struct Ledger {
    rows: RetryingStore,
}

impl Ledger {
    /// Lists in a store.
    #[must_use]
    pub fn new(rows: RetryingStore) -> Self {
        Self { rows }
    }

    pub(super) async fn begin(&self, copy: FileCopy, at: Time) -> Result<Noted, FilesError> {
        let noted = Noted { copy, at, why: Why::Begun };
        self.put(&noted).await.map(|()| noted)
    }

    /// The copy stays; `keep` says for how long, milliseconds.
    pub(super) async fn settle(&self, noted: &Noted, keep: Option<u64>) -> Result<(), FilesError> {
        if let Some(keep) = keep {
            self.put(&Noted { at: noted.at.plus(keep), why: Why::Until, ..*noted }).await?;
        }
        self.forget(noted).await
    }

    /// There is nothing left to look after.
    ///
    /// # Errors
    /// The store gives no certain answer.
    pub async fn forget(&self, noted: &Noted) -> Result<(), FilesError> {
        self.delete_row(noted.place()).await
    }

    async fn delete_row(&self, (partition, clustering): (Bytes, Bytes)) -> Result<(), FilesError> {
        // Each row is written once and deleted once.
        let timestamp = CONSTANT + 1;
        self.rows
            .write(Mutation::Delete { table: Table::RecordIndex, partition, clustering, timestamp })
            .await
    }

    /// Hides a held copy, and postpones its deletion.
    pub(super) async fn hide(&self, noted: &Noted, until: Time) -> Result<(), FilesError> {
        self.put_row(hidden_place(noted.copy)).await?;
        let postponed = Noted { at: until, why: Why::Until, ..*noted };
        self.put(&postponed).await?;
        if postponed == *noted { Ok(()) } else { self.forget(noted).await }
    }

    pub(super) async fn is_hidden(&self, copy: FileCopy) -> Result<bool, FilesError> {
        let (partition, from) = hidden_place(copy);
        let (table, bytes) = (Table::RecordIndex, limits::STORE_PAGE_BYTES);
        let slice = Slice { table, partition, from, to: None, limit: 1, bytes, reverse: false };
        Ok(!self.rows.read(slice).await?.rows.is_empty())
    }

    /// The copy is deleted, so nothing is left to hide.
    pub(super) async fn forget_hidden(&self, copy: FileCopy) -> Result<(), FilesError> {
        self.delete_row(hidden_place(copy)).await
    }

    async fn put(&self, noted: &Noted) -> Result<(), FilesError> {
        self.put_row(noted.place()).await
    }

    async fn put_row(&self, (partition, clustering): (Bytes, Bytes)) -> Result<(), FilesError> {
        let (value, timestamp) = (Bytes::from_static(&[1]), CONSTANT);
        self.rows
            .write(Mutation::Put { table: Table::RecordIndex, partition, clustering, value, timestamp })
            .await
    }

    /// What is noted for the day in which `at` lies, up to that time.
    pub(super) async fn due(&self, why: Why, at: Time) -> Result<Vec<Noted>, FilesError> {
        let mut from = Bytes::new();
        let mut all = Vec::new();
        loop {
            let slice = Slice {
                table: Table::RecordIndex,
                partition: partition(why, at),
                from,
                to: Some(Bytes::copy_from_slice(&at.plus(1).0.to_be_bytes())),
                limit: 1_000,
                bytes: limits::STORE_PAGE_BYTES,
                reverse: false,
            };
            let page = self.rows.read(slice).await?;
            all.extend(page.rows.iter().filter_map(|row| parse(why, &row.clustering)));
            match page.rows.last() {
                Some(last) if page.more => from = [&last.clustering[..], &[0]].concat().into(),
                _ => return Ok(all),
            }
        }
    }
}

impl Noted {
    fn place(&self) -> (Bytes, Bytes) {
        let key = [&self.at.0.to_be_bytes()[..], &self.copy.session.0, &self.copy.key.to_be_bytes()].concat();
        (partition(self.why, self.at), key.into())
    }
}

/// Each hidden copy has a partition of its own.
fn hidden_place(FileCopy { session, key }: FileCopy) -> (Bytes, Bytes) {
    (index_partition("files:hidden", &format!("{session}/{key:032x}")), Bytes::from_static(&[0]))
}

fn partition(why: Why, at: Time) -> Bytes {
    let name = match why {
        Why::Begun => "files:begun",
        Why::Until => "files:until",
    };
    index_partition(name, &(at.0 / DAY).to_string())
}

fn parse(why: Why, key: &[u8]) -> Option<Noted> {
    let (at, rest) = key.split_first_chunk::<8>()?;
    let (session, key) = rest.split_first_chunk::<16>()?;
    let key = u128::from_be_bytes(key.try_into().ok()?);
    Some(Noted {
        copy: FileCopy { session: SessionId(*session), key },
        at: Time(u64::from_be_bytes(*at)),
        why,
    })
}
