//! The migration progress (*notes*) and the runner's lease. They share one partition that changes only by
//! lightweight transactions, so the server rejects progress from a runner that has lost the lease.

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::limits;
use holdfast_runtime::{Runtime, SystemRuntime};
use scylla::client::session::Session;
use scylla::errors::ExecutionError;
use scylla::response::query_result::QueryResult;
use scylla::serialize::row::SerializeRow;
use scylla::statement::{Consistency, SerialConsistency, Statement};
use scylla::value::{CqlValue, Row};
use uuid::Uuid;

use super::status::{ProgressByStep, StepProgress};
use super::{SchemaError, steps, with_context};

/// The exclusive right to run migrations, which expires unless it is renewed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lease {
    pub run_id: Uuid,
    /// The host and process, for messages.
    pub owner: String,
    pub ttl_secs: u32,
}

/// A keyspace's recorded migration state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MigrationState {
    pub progress: ProgressByStep,
    pub lease: Option<Lease>,
}

/// Accesses a keyspace's `schema_steps` table.
pub struct StepsTable<'a> {
    session: &'a Session,
    keyspace: String,
    table: String,
    runtime: Arc<dyn Runtime>,
}

type StepsRow = (
    Option<i32>,
    Option<Uuid>,
    Option<String>,
    Option<i32>,
    Option<String>,
    Option<i32>,
    Option<i32>,
    Option<String>,
    Option<i32>,
    Option<String>,
    Option<String>,
    Option<i64>,
);

const COLUMNS: &str =
    "step, run, owner, TTL(run), name, statements, total, digest, needs, release, applied_by, applied_at";

impl<'a> StepsTable<'a> {
    /// Must be called within a tokio runtime.
    #[must_use]
    pub fn for_keyspace(session: &'a Session, keyspace: &str) -> Self {
        let table = format!("{keyspace}.schema_steps");
        Self { session, keyspace: keyspace.to_owned(), table, runtime: SystemRuntime::start() }
    }

    /// Creates the table if it does not exist.
    pub async fn create_if_missing(&self) -> Result<(), SchemaError> {
        for statement in steps::split_statements(steps::STEPS_TABLE_CQL) {
            let named = steps::with_keyspace(&statement, &self.keyspace);
            with_context("create the schema_steps table", self.session.query_unpaged(named, ()).await)?;
        }
        with_context("agree on the schema", self.session.await_schema_agreement().await)?;
        Ok(())
    }

    /// Whether the table exists.
    pub async fn exists(&self) -> Result<bool, SchemaError> {
        let query = "SELECT table_name FROM system_schema.tables WHERE keyspace_name = ? AND table_name = 'schema_steps'";
        let found =
            with_context("read the tables", self.session.query_unpaged(query, (&self.keyspace,)).await)?;
        let found = with_context("read the tables", found.into_rows_result())?;
        Ok(found.rows_num() > 0)
    }

    /// Reads the state, which is empty if the table does not exist.
    pub async fn read(&self) -> Result<MigrationState, SchemaError> {
        if !self.exists().await? {
            return Ok(MigrationState::default());
        }
        let mut query = Statement::new(format!("SELECT {COLUMNS} FROM {} WHERE id = 'steps'", self.table));
        query.set_consistency(Consistency::LocalSerial);
        query.set_is_idempotent(true);
        let found = self.execute_with_retries(query, ()).await;
        let found = with_context("read the schema_steps table", found)?;
        let found = with_context("read the schema_steps table", found.into_rows_result())?;
        let mut state = MigrationState::default();
        for row in with_context("read the schema_steps table", found.rows::<StepsRow>())? {
            state.add(with_context("read the schema_steps table", row)?);
        }
        Ok(state)
    }

    /// Acquires the lease. Returns false if it is already held.
    pub async fn acquire_lease(&self, lease: &Lease) -> Result<bool, SchemaError> {
        let seconds = ttl(lease.ttl_secs);
        let query = format!(
            "UPDATE {} USING TTL ? SET run = ?, owner = ? WHERE id = 'steps' IF run = null",
            self.table
        );
        self.run_transaction(query, (seconds, lease.run_id, lease.owner.as_str())).await
    }

    /// Renews the lease. Returns false if this run has lost it.
    pub async fn renew_lease(&self, lease: &Lease) -> Result<bool, SchemaError> {
        let seconds = ttl(lease.ttl_secs);
        let query =
            format!("UPDATE {} USING TTL ? SET run = ?, owner = ? WHERE id = 'steps' IF run = ?", self.table);
        self.run_transaction(query, (seconds, lease.run_id, lease.owner.as_str(), lease.run_id)).await
    }

    /// Releases the lease.
    pub async fn release_lease(&self, lease: &Lease) -> Result<bool, SchemaError> {
        let query = format!("DELETE run, owner FROM {} WHERE id = 'steps' IF run = ?", self.table);
        self.run_transaction(query, (lease.run_id,)).await
    }

    /// Records a step's progress. Returns false if this run has lost the lease.
    pub async fn record_progress(
        &self,
        lease: &Lease,
        step: u32,
        progress: &StepProgress,
    ) -> Result<bool, SchemaError> {
        let query = format!(
            "UPDATE {} SET name = ?, statements = ?, total = ?, digest = ?, needs = ?, release = ?, applied_by = ?, \
             applied_at = ? WHERE id = 'steps' AND step = ? IF run = ?",
            self.table
        );
        let values = (
            progress.name.as_str(),
            to_i32(progress.applied_statements),
            to_i32(progress.total_statements),
            progress.digest.as_str(),
            to_i32(progress.min_version),
            progress.release.as_str(),
            progress.applied_by.as_str(),
            i64::try_from(progress.applied_at_ms).unwrap_or(i64::MAX),
            to_i32(step),
            lease.run_id,
        );
        self.run_transaction(query, values).await
    }

    /// Runs a lightweight transaction, and returns whether it was applied. Retries are safe, because each
    /// statement names this run.
    async fn run_transaction(&self, query: String, values: impl SerializeRow) -> Result<bool, SchemaError> {
        let mut statement = Statement::new(query);
        statement.set_consistency(Consistency::LocalQuorum);
        statement.set_serial_consistency(Some(SerialConsistency::LocalSerial));
        let found = self.execute_with_retries(statement, values).await;
        let found = with_context("write the schema_steps table", found)?;
        let found = with_context("write the schema_steps table", found.into_rows_result())?;
        // The first column is always `[applied]`; the others depend on the outcome.
        let row = with_context("write the schema_steps table", found.first_row::<Row>())?;
        Ok(matches!(row.columns.first(), Some(Some(CqlValue::Boolean(true)))))
    }

    /// Retries errors for [`limits::SCHEMA_PROPAGATION_WAIT`]. Even after schema agreement, a server may briefly
    /// reject queries to a new table.
    async fn execute_with_retries(
        &self,
        statement: Statement,
        values: impl SerializeRow,
    ) -> Result<QueryResult, ExecutionError> {
        let began = self.runtime.monotonic_nanos();
        loop {
            let found = self.session.query_unpaged(statement.clone(), &values).await;
            let spent = Duration::from_nanos(self.runtime.monotonic_nanos() - began);
            if found.is_ok() || spent > limits::SCHEMA_PROPAGATION_WAIT {
                return found;
            }
            self.runtime.sleep(Duration::from_millis(limits::SCHEMA_LEASE_POLL_MS)).await;
        }
    }
}

impl MigrationState {
    fn add(&mut self, row: StepsRow) {
        let (step, run, owner, seconds, name, statements, total, digest, needs, release, by, at) = row;
        if let Some(run) = run {
            let (owner, seconds) = (owner.unwrap_or_default(), to_u32(seconds));
            self.lease = Some(Lease { run_id: run, owner, ttl_secs: seconds });
        }
        let Some(step) = step else { return };
        let progress = StepProgress {
            name: name.unwrap_or_default(),
            applied_statements: to_u32(statements),
            total_statements: to_u32(total),
            digest: digest.unwrap_or_default(),
            min_version: to_u32(needs),
            release: release.unwrap_or_default(),
            applied_by: by.unwrap_or_default(),
            applied_at_ms: at.and_then(|at| u64::try_from(at).ok()).unwrap_or(0),
        };
        self.progress.insert(to_u32(Some(step)), progress);
    }
}

fn to_u32(number: Option<i32>) -> u32 {
    number.and_then(|number| u32::try_from(number).ok()).unwrap_or(0)
}

fn to_i32(number: u32) -> i32 {
    i32::try_from(number).unwrap_or(i32::MAX)
}

/// At least one second, because a TTL of 0 never expires.
fn ttl(seconds: u32) -> i32 {
    to_i32(seconds.max(1))
}
