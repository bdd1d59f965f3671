//! Gathers the facts with a few small reads. A failed quorum read is recorded as a fact; only a cluster that
//! does not respond at all is an error.

mod servers;

use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::Bytes;
use holdfast_encryption::rows::{ENCRYPTED_MARKER, RowCipher};
use holdfast_runtime::Runtime;
use holdfast_store::cluster_rows::{ClusterRow, ROW_KEY};
use holdfast_store::rows::{FenceKey, Table, fences};
use scylla::client::session::Session;
use scylla::statement::{Consistency, Statement};

use super::facts::{ClusterConfig, Facts, FenceRows, TableOptions};
use crate::schema::{self, SchemaError, keyspace, with_context};
use crate::statements::table_and_key_names;

/// Reads the current state of the cluster. An encrypted store's cluster row and fences need the cipher.
///
/// # Errors
/// If the cluster does not respond.
pub async fn gather(
    session: &Arc<Session>,
    runtime: &Arc<dyn Runtime>,
    config: ClusterConfig,
    cipher: Option<&RowCipher>,
) -> Result<Facts, SchemaError> {
    let name = config.keyspace.clone();
    // Any single server can answer these.
    let keyspace = keyspace::read(session, &name).await?;
    let tables = read_tables(session, &name).await?;
    let exists = |table: Table| tables.contains_key(table_and_key_names(table).0);
    // These need a quorum.
    let mut read_errors = Vec::new();
    let schema = ok_or_record(schema::status(session, &name).await, &mut read_errors);
    let mut row = None;
    if exists(Table::Cluster) {
        let reader = RowReader { session, keyspace: &name, cipher };
        let read = read_cluster_row(reader, Consistency::LocalSerial).await;
        row = ok_or_record(read, &mut read_errors).flatten();
        if row.is_none() {
            // If the replication factor was raised without a repair, a quorum may never have seen the row.
            // The cluster would then look unused and be bootstrapped over its data, so ask all replicas.
            row = read_cluster_row(reader, Consistency::All).await.ok().flatten();
        }
    }
    let mut fences = None;
    if let Some(cluster) = row.as_ref().filter(|_| exists(Table::Fences)) {
        fences = ok_or_record(read_fences(session, &name, cluster).await, &mut read_errors).flatten();
    }
    let servers = servers::query_all(session, runtime, &config.datacenter).await;
    Ok(Facts { config, schema, keyspace, tables, cluster: row, fences, servers, read_errors })
}

/// Reads only what the servers report about themselves, which needs no keyspace.
pub(super) async fn gather_servers(
    session: &Arc<Session>,
    runtime: &Arc<dyn Runtime>,
    config: ClusterConfig,
) -> Facts {
    let servers = servers::query_all(session, runtime, &config.datacenter).await;
    let (tables, read_errors) = (BTreeMap::new(), Vec::new());
    Facts { config, schema: None, keyspace: None, tables, cluster: None, fences: None, servers, read_errors }
}

fn ok_or_record<T>(read: Result<T, SchemaError>, read_errors: &mut Vec<String>) -> Option<T> {
    read.map_err(|error| read_errors.push(error.to_string())).ok()
}

async fn read_tables(
    session: &Session,
    keyspace: &str,
) -> Result<BTreeMap<String, TableOptions>, SchemaError> {
    let operation = "read the tables";
    let query = "SELECT table_name, default_time_to_live, gc_grace_seconds, read_repair, compaction \
                 FROM system_schema.tables WHERE keyspace_name = ?";
    let result = with_context(operation, session.query_unpaged(query, (keyspace,)).await)?;
    let result = with_context(operation, result.into_rows_result())?;
    type TableRow = (String, Option<i32>, Option<i32>, Option<String>, Option<BTreeMap<String, String>>);
    let mut tables = BTreeMap::new();
    for row in with_context(operation, result.rows::<TableRow>())? {
        let (name, ttl, gc_grace, read_repair, compaction) = with_context(operation, row)?;
        let number = |value: Option<i32>| value.and_then(|value| u32::try_from(value).ok()).unwrap_or(0);
        let class = compaction.and_then(|map| map.get("class").cloned()).unwrap_or_default();
        let options = TableOptions {
            ttl_secs: number(ttl),
            gc_grace_secs: number(gc_grace),
            read_repair: read_repair.unwrap_or_default(),
            compaction: class.rsplit('.').next().unwrap_or_default().to_owned(),
        };
        tables.insert(name, options);
    }
    Ok(tables)
}

/// Reads single rows without prepared statements, which would need a complete schema.
#[derive(Clone, Copy)]
pub struct RowReader<'a> {
    pub session: &'a Session,
    pub keyspace: &'a str,
    pub cipher: Option<&'a RowCipher>,
}

impl RowReader<'_> {
    /// A row's value. The default consistency is the session's.
    pub async fn read(
        self,
        table: Table,
        key: (&[u8], &[u8]),
        consistency: Option<Consistency>,
    ) -> Result<Option<Bytes>, SchemaError> {
        let operation = if table == Table::Cluster { "read the cluster row" } else { "read a row" };
        let (keyspace, (name, partition, clustering)) = (self.keyspace, table_and_key_names(table));
        let text = format!("SELECT body FROM {keyspace}.{name} WHERE {partition} = ? AND {clustering} = ?");
        let mut query = Statement::new(text);
        if let Some(consistency) = consistency {
            query.set_consistency(consistency);
        }
        let result = with_context(
            operation,
            self.session.query_unpaged(query, (key.0.to_vec(), key.1.to_vec())).await,
        )?;
        let result = with_context(operation, result.into_rows_result())?;
        let row = with_context(operation, result.maybe_first_row::<(Vec<u8>,)>())?;
        match (row.map(|(body,)| Bytes::from(body)), self.cipher) {
            (Some(body), Some(cipher)) => {
                with_context(operation, cipher.decrypt((table, key.0, key.1), &body)).map(Some)
            }
            (body, _) => Ok(body),
        }
    }
}

async fn read_cluster_row(
    reader: RowReader<'_>,
    consistency: Consistency,
) -> Result<Option<ClusterRow>, SchemaError> {
    let row = reader.read(Table::Cluster, ROW_KEY, Some(consistency)).await?;
    let row = row.filter(|body| body.first() != Some(&ENCRYPTED_MARKER));
    row.map(|body| with_context("read the cluster row", ClusterRow::read(&body))).transpose()
}

/// Reads the fence rows of the newest generation that is known to be fenced, one read per bucket.
async fn read_fences(
    session: &Session,
    keyspace: &str,
    cluster: &ClusterRow,
) -> Result<Option<FenceRows>, SchemaError> {
    let operation = "read the fences";
    let Some(generation) = cluster.fenced_below.checked_sub(1).filter(|generation| *generation > 0) else {
        return Ok(None);
    };
    let (table, partition, clustering) = table_and_key_names(Table::Fences);
    let text = format!("SELECT TTL(body) FROM {keyspace}.{table} WHERE {partition} = ? AND {clustering} = ?");
    let query = with_context(operation, session.prepare(text).await)?;
    let mut state = FenceRows { generation, ..FenceRows::default() };
    for bucket in 0..fences::PARTITIONS_PER_GENERATION {
        let key = fences::partition(FenceKey { generation, number: bucket });
        let values = (key.as_ref(), fences::clustering(0));
        let result =
            with_context(operation, session.execute_unpaged(&query, (values.0, values.1.as_ref())).await)?;
        let result = with_context(operation, result.into_rows_result())?;
        match with_context(operation, result.maybe_first_row::<(Option<i32>,)>())? {
            None => state.missing_buckets.push(bucket),
            Some((Some(_),)) => state.rows_with_ttl += 1,
            Some((None,)) => {}
        }
    }
    Ok(Some(state))
}
