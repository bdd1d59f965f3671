//! Opens the two stores of a copy, and scans their tables.

use std::sync::Arc;

use anyhow::{Context as _, ensure};
use futures_util::stream::{self, LocalBoxStream};
use futures_util::{StreamExt as _, TryStreamExt as _};
use holdfast_cassandra::statements::table_and_key_names;
use holdfast_cassandra::{Cassandra, connect, no_check, schema};
use holdfast_encryption::rows::RowCipher;
use holdfast_runtime::SystemRuntime;
use holdfast_store::rows::embedded::{self, Options, ReadOnlyStore, ScannedRow};
use holdfast_store::rows::{Rows, Table};
use scylla::client::session::Session;
use scylla::statement::Consistency;

use super::super::backup::{TOKEN_RANGE_COUNT, token_ranges};
use crate::settings::{Settings, StoreKind};
use crate::startup::cassandra::options;

const CONCURRENT_RANGE_READS: usize = 8;

pub(super) enum TableScanner {
    Embedded(ReadOnlyStore),
    Cassandra(Box<Session>, String),
}

/// Opens a store for writing, without decryption. A missing embedded store is created.
pub(super) async fn open_writable(settings: &Settings) -> anyhow::Result<Arc<dyn Rows>> {
    match settings.store.kind {
        StoreKind::Embedded => Ok(embedded::open(Options::new(&settings.store.directory))?),
        StoreKind::Cassandra => Ok(TableScanner::open(settings).await?.1),
    }
}

impl TableScanner {
    /// Also returns the store, without decryption.
    pub async fn open(settings: &Settings) -> anyhow::Result<(Self, Arc<dyn Rows>)> {
        if settings.store.kind == StoreKind::Embedded {
            let store = ReadOnlyStore::open(&settings.store.directory)?;
            let rows = store.0.clone();
            return Ok((Self::Embedded(store), rows));
        }
        let options = options(settings);
        let (session, keyspace) = (connect::maintenance_session(&options).await?, options.keyspace.clone());
        let schema = schema::status(&session, &keyspace).await?;
        ensure!(schema.is_usable(), "keyspace {keyspace}: {schema}");
        let rows = Cassandra::open(SystemRuntime::start(), options, no_check());
        rows.wait_until_available().await;
        Ok((Self::Cassandra(Box::new(session), keyspace), rows))
    }

    /// The decrypted rows of a table, in any order.
    pub fn rows<'a>(
        &'a self,
        table: Table,
        cipher: Option<&'a RowCipher>,
    ) -> LocalBoxStream<'a, anyhow::Result<ScannedRow>> {
        let stored = match self {
            Self::Embedded(store) => stream::try_unfold(None, move |after: Option<ScannedRow>| async move {
                let page = store.scan(table, after.as_ref())?;
                let last = page.last().cloned();
                anyhow::Ok(last.map(|last| (stream::iter(page).map(anyhow::Ok), Some(last))))
            })
            .try_flatten()
            .boxed_local(),
            Self::Cassandra(session, keyspace) => {
                stream::once(scan(session, keyspace, table)).try_flatten().boxed_local()
            }
        };
        let decrypt = move |row: anyhow::Result<ScannedRow>| {
            let mut row = row.with_context(|| format!("cannot read the table {}", table.name()))?;
            if let Some(cipher) = cipher {
                row.value = cipher.decrypt((table, &row.partition, &row.clustering), &row.value)?;
            }
            Ok(row)
        };
        stored.map(decrypt).boxed_local()
    }
}

/// Reads all replicas, so that every scan finds the same rows.
async fn scan<'a>(
    session: &'a Session,
    keyspace: &str,
    table: Table,
) -> anyhow::Result<LocalBoxStream<'a, anyhow::Result<ScannedRow>>> {
    let (name, partition_key, clustering_key) = table_and_key_names(table);
    let text = format!(
        "SELECT {partition_key}, {clustering_key}, body, WRITETIME(body) FROM {keyspace}.{name} WHERE token({partition_key}) >= ? AND token({partition_key}) <= ?"
    );
    let mut query = session.prepare(text).await?;
    query.set_consistency(Consistency::All);
    query.set_is_idempotent(true);
    // These tables have rows of a megabyte.
    query.set_page_size(if matches!(table, Table::Records | Table::Config) { 8 } else { 200 });
    let is_mostly_deleted = matches!(
        table,
        Table::Heads | Table::Journal | Table::ActiveSessions | Table::Wakeups | Table::Workbins
    );
    let ranges = stream::iter(token_ranges(if is_mostly_deleted { TOKEN_RANGE_COUNT } else { 16 })).map(
        move |range| {
            let pages = session.execute_iter(query.clone(), range);
            async move {
                anyhow::Ok(
                    pages
                        .await?
                        .rows_stream::<(Vec<u8>, Vec<u8>, Vec<u8>, i64)>()?
                        .err_into::<anyhow::Error>(),
                )
            }
        },
    );
    let rows = ranges.buffer_unordered(CONCURRENT_RANGE_READS).try_flatten().map_ok(
        |(partition_key, clustering_key, value, timestamp)| ScannedRow {
            partition: partition_key.into(),
            clustering: clustering_key.into(),
            value: value.into(),
            timestamp,
        },
    );
    Ok(rows.boxed_local())
}
