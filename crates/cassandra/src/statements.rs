//! The CQL statements of every table. They are prepared once per session, and are cheap to clone.

use std::sync::Arc;

use futures_util::{StreamExt as _, stream};
use holdfast_base::limits;
use holdfast_store::rows::Table;
use scylla::client::session::Session;
use scylla::observability::history::HistoryListener;
use scylla::statement::Consistency;
use scylla::statement::prepared::PreparedStatement;
use scylla::statement::unprepared::Statement;

use crate::connect::{ConnectError, balancing_policy};
use crate::options::Options;

/// The names of a table, its partition key and its clustering key. The value column is always `body`.
#[must_use]
pub const fn table_and_key_names(table: Table) -> (&'static str, &'static str, &'static str) {
    let (partition, clustering) = match table {
        Table::Cluster => ("scope", "item"),
        Table::Fences => ("bucket", "incarnation"),
        Table::Heads => ("journal", "epoch"),
        Table::Journal => ("segment", "position"),
        Table::ActiveSessions => ("shard", "journal"),
        Table::Wakeups => ("shard", "due"),
        Table::RecordHeads => ("journal", "item"),
        Table::Records => ("journal", "part"),
        Table::RecordIndex => ("list", "position"),
        Table::Config => ("kind", "version"),
        Table::Contacts => ("subject", "item"),
        Table::Workbins => ("workbin", "due"),
        Table::ChannelAddresses => ("address", "item"),
        Table::SmsParts => ("bucket", "part"),
        Table::Changes => ("quarter", "position"),
        Table::Statistics => ("subject", "item"),
        Table::Privacy => ("subject", "item"),
        Table::Audit => ("subject", "entry"),
    };
    (table.name(), partition, clustering)
}

#[derive(Debug)]
pub(super) struct TableStatements {
    pub put: PreparedStatement,
    pub delete: PreparedStatement,
    pub delete_partition: PreparedStatement,
    /// Indexed by whether the slice has an end, then by whether it is reversed.
    pub slices: [[PreparedStatement; 2]; 2],
    /// Multi-partition reads, indexed by whether the range has an end.
    pub combined_read: [PreparedStatement; 2],
    pub insert_if_absent: PreparedStatement,
    pub compare_and_set: PreparedStatement,
}

#[derive(Debug)]
pub(super) struct PreparedStatements {
    tables: Vec<TableStatements>,
    pub fence_check: PreparedStatement,
}

impl PreparedStatements {
    pub(super) fn of(&self, table: Table) -> &TableStatements {
        &self.tables[table as usize]
    }

    /// Prepares everything, a few statements at a time.
    pub(super) async fn new(
        session: &Session,
        options: &Options,
        listener: &Arc<dyn HistoryListener>,
    ) -> Result<Self, ConnectError> {
        let texts: Vec<Cql> =
            Table::ALL.iter().flat_map(|table| table_cql(&options.keyspace, *table)).collect();
        let fence_check = fence_check_cql(&options.keyspace);
        let prepared: Vec<_> = stream::iter(texts.into_iter().chain([fence_check]))
            .map(|text| async move {
                let mut prepared = prepare(session, options, text).await?;
                prepared.set_history_listener(listener.clone());
                Ok(prepared)
            })
            .buffered(limits::CASSANDRA_CONCURRENT_PREPARES)
            .collect()
            .await;
        let mut prepared = prepared.into_iter().collect::<Result<Vec<_>, ConnectError>>()?.into_iter();
        let tables = Table::ALL.iter().map_while(|_| take_table_statements(&mut prepared)).collect();
        let fence_check = prepared.next().expect("the fence check is the last prepared statement");
        Ok(Self { tables, fence_check })
    }
}

/// Takes one table's statements, in the order of [`table_cql`].
fn take_table_statements(from: &mut impl Iterator<Item = PreparedStatement>) -> Option<TableStatements> {
    Some(TableStatements {
        put: from.next()?,
        delete: from.next()?,
        delete_partition: from.next()?,
        slices: [[from.next()?, from.next()?], [from.next()?, from.next()?]],
        combined_read: [from.next()?, from.next()?],
        insert_if_absent: from.next()?,
        compare_and_set: from.next()?,
    })
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Execution {
    Idempotent,
    /// A serial read, which also sees a compare-and-set that is in progress.
    Serial,
    /// A compare-and-set, which is never resent.
    Once,
}

struct Cql(String, Execution);

/// The fence check (rule 10). It selects the body too, because read repair restores only the columns that
/// were read.
fn fence_check_cql(keyspace: &str) -> Cql {
    let (name, partition, clustering) = table_and_key_names(Table::Fences);
    Cql(
        format!(
            "SELECT {clustering}, body FROM {keyspace}.{name} WHERE {partition} = ? AND {clustering} IN (?, ?)"
        ),
        Execution::Idempotent,
    )
}

/// One table's statements. A partition delete takes its timestamp from the coordinator's clock. Journal rows
/// have far lower timestamps, so the delete also covers rows that arrive late.
fn table_cql(keyspace: &str, table: Table) -> Vec<Cql> {
    let (name, p, c) = table_and_key_names(table);
    let qualified = format!("{keyspace}.{name}");
    let write = |text: String| Cql(text, Execution::Idempotent);
    // Tables that change by compare-and-set need serial reads, because a quorum read may miss one in
    // progress.
    let execution = if matches!(table, Table::Cluster | Table::Config | Table::Privacy) {
        Execution::Serial
    } else {
        Execution::Idempotent
    };
    let slice = |end: &str, order: &str| {
        Cql(format!("SELECT {c}, body FROM {qualified} WHERE {p} = ? AND {c} >= ?{end}{order}"), execution)
    };
    let row_limit = limits::CASSANDRA_COMBINED_READ_ROWS + 1;
    let combined_read = |end: &str| {
        let range = format!("{p} IN ? AND {c} >= ?{end} PER PARTITION LIMIT {row_limit}");
        Cql(format!("SELECT {p}, {c}, body FROM {qualified} WHERE {range}"), execution)
    };
    let (end, backward) = (format!(" AND {c} < ?"), format!(" ORDER BY {c} DESC"));
    vec![
        write(format!("INSERT INTO {qualified} ({p}, {c}, body) VALUES (?, ?, ?) USING TIMESTAMP ?")),
        write(format!("DELETE FROM {qualified} USING TIMESTAMP ? WHERE {p} = ? AND {c} = ?")),
        write(format!("DELETE FROM {qualified} WHERE {p} = ?")),
        slice("", ""),
        slice("", &backward),
        slice(&end, ""),
        slice(&end, &backward),
        combined_read(""),
        combined_read(&end),
        Cql(
            format!("INSERT INTO {qualified} ({p}, {c}, body) VALUES (?, ?, ?) IF NOT EXISTS"),
            Execution::Once,
        ),
        Cql(
            format!("UPDATE {qualified} SET body = ? WHERE {p} = ? AND {c} = ? IF body = ?"),
            Execution::Once,
        ),
    ]
}

/// All statements of this release, for testing that a later release's schema still accepts them.
#[must_use]
pub fn all_cql(keyspace: &str) -> Vec<String> {
    let tables = Table::ALL.iter().flat_map(|table| table_cql(keyspace, *table));
    tables.chain([fence_check_cql(keyspace)]).map(|Cql(text, _)| text).collect()
}

async fn prepare(session: &Session, options: &Options, text: Cql) -> Result<PreparedStatement, ConnectError> {
    let Cql(text, execution) = text;
    let prepared = session.prepare(Statement::new(text.as_str())).await;
    let mut prepared = prepared.map_err(|e| ConnectError::SchemaMismatch(format!("`{text}`: {e}")))?;
    prepared.set_is_idempotent(execution != Execution::Once);
    // Result metadata can be cached, because each statement names its columns.
    prepared.set_use_cached_result_metadata(execution != Execution::Once);
    match execution {
        Execution::Idempotent => {}
        Execution::Serial => prepared.set_consistency(Consistency::LocalSerial),
        Execution::Once => prepared.set_load_balancing_policy(Some(balancing_policy(options, false))),
    }
    Ok(prepared)
}
