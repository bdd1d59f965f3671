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

use super::status::{Note, Notes};
use super::{SchemaError, steps, with_context};

/// The exclusive right to run migrations, which expires unless it is renewed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lease {
    /// The run's random id.
    pub run: Uuid,
    /// The host and process, for messages.
    pub owner: String,
    /// The time to live.
    pub seconds: u32,
}

/// A keyspace's recorded migration state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct State {
    /// The progress of each step.
    pub notes: Notes,
    /// The current lease, if any.
    pub lease: Option<Lease>,
}

/// Accesses a keyspace's `schema_steps` table.
pub struct StepsTable<'a> {
    session: &'a Session,
    keyspace: String,
    table: String,
    runtime: Arc<dyn Runtime>,
}

type Read = (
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
    pub fn of(session: &'a Session, keyspace: &str) -> Self {
        let table = format!("{keyspace}.schema_steps");
        Self { session, keyspace: keyspace.to_owned(), table, runtime: SystemRuntime::start() }
    }

    /// Creates the table if it does not exist.
    pub async fn make(&self) -> Result<(), SchemaError> {
        for statement in steps::statements(steps::NOTES) {
            let named = steps::named(&statement, &self.keyspace);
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
    pub async fn read(&self) -> Result<State, SchemaError> {
        if !self.exists().await? {
            return Ok(State::default());
        }
        let mut query = Statement::new(format!("SELECT {COLUMNS} FROM {} WHERE id = 'steps'", self.table));
        query.set_consistency(Consistency::LocalSerial);
        query.set_is_idempotent(true);
        let found = self.ask(query, ()).await;
        let found = with_context("read the schema_steps table", found)?;
        let found = with_context("read the schema_steps table", found.into_rows_result())?;
        let mut state = State::default();
        for row in with_context("read the schema_steps table", found.rows::<Read>())? {
            state.add(with_context("read the schema_steps table", row)?);
        }
        Ok(state)
    }

    /// Acquires the lease. Returns false if it is already held.
    pub async fn take(&self, lease: &Lease) -> Result<bool, SchemaError> {
        let seconds = ttl(lease.seconds);
        let query = format!(
            "UPDATE {} USING TTL ? SET run = ?, owner = ? WHERE id = 'steps' IF run = null",
            self.table
        );
        self.decide(query, (seconds, lease.run, lease.owner.as_str())).await
    }

    /// Renews the lease. Returns false if this run has lost it.
    pub async fn keep(&self, lease: &Lease) -> Result<bool, SchemaError> {
        let seconds = ttl(lease.seconds);
        let query =
            format!("UPDATE {} USING TTL ? SET run = ?, owner = ? WHERE id = 'steps' IF run = ?", self.table);
        self.decide(query, (seconds, lease.run, lease.owner.as_str(), lease.run)).await
    }

    /// Releases the lease.
    pub async fn give_back(&self, lease: &Lease) -> Result<bool, SchemaError> {
        let query = format!("DELETE run, owner FROM {} WHERE id = 'steps' IF run = ?", self.table);
        self.decide(query, (lease.run,)).await
    }

    /// Records a step's progress. Returns false if this run has lost the lease.
    pub async fn note(&self, lease: &Lease, step: u32, note: &Note) -> Result<bool, SchemaError> {
        let query = format!(
            "UPDATE {} SET name = ?, statements = ?, total = ?, digest = ?, needs = ?, release = ?, applied_by = ?, \
             applied_at = ? WHERE id = 'steps' AND step = ? IF run = ?",
            self.table
        );
        let values = (
            note.name.as_str(),
            int(note.statements),
            int(note.of),
            note.digest.as_str(),
            int(note.needs),
            note.release.as_str(),
            note.by.as_str(),
            i64::try_from(note.at).unwrap_or(i64::MAX),
            int(step),
            lease.run,
        );
        self.decide(query, values).await
    }

    /// Runs a lightweight transaction, and returns whether it was applied. Retries are safe, because each
    /// statement names this run.
    async fn decide(&self, query: String, values: impl SerializeRow) -> Result<bool, SchemaError> {
        let mut statement = Statement::new(query);
        statement.set_consistency(Consistency::LocalQuorum);
        statement.set_serial_consistency(Some(SerialConsistency::LocalSerial));
        let found = self.ask(statement, values).await;
        let found = with_context("write the schema_steps table", found)?;
        let found = with_context("write the schema_steps table", found.into_rows_result())?;
        // The first column is always `[applied]`; the others depend on the outcome.
        let row = with_context("write the schema_steps table", found.first_row::<Row>())?;
        Ok(matches!(row.columns.first(), Some(Some(CqlValue::Boolean(true)))))
    }

    /// Retries errors for [`limits::SCHEMA_PROPAGATION`]. Even after schema agreement, a server may briefly
    /// reject queries to a new table.
    async fn ask(
        &self,
        statement: Statement,
        values: impl SerializeRow,
    ) -> Result<QueryResult, ExecutionError> {
        let began = self.runtime.monotonic();
        loop {
            let found = self.session.query_unpaged(statement.clone(), &values).await;
            let spent = Duration::from_nanos(self.runtime.monotonic() - began);
            if found.is_ok() || spent > limits::SCHEMA_PROPAGATION {
                return found;
            }
            self.runtime.sleep(Duration::from_millis(limits::SCHEMA_PAUSE_MS)).await;
        }
    }
}

impl State {
    fn add(&mut self, row: Read) {
        let (step, run, owner, seconds, name, statements, total, digest, needs, release, by, at) = row;
        if let Some(run) = run {
            let (owner, seconds) = (owner.unwrap_or_default(), count(seconds));
            self.lease = Some(Lease { run, owner, seconds });
        }
        let Some(step) = step else { return };
        let note = Note {
            name: name.unwrap_or_default(),
            statements: count(statements),
            of: count(total),
            digest: digest.unwrap_or_default(),
            needs: count(needs),
            release: release.unwrap_or_default(),
            by: by.unwrap_or_default(),
            at: at.and_then(|at| u64::try_from(at).ok()).unwrap_or(0),
        };
        self.notes.insert(count(Some(step)), note);
    }
}

fn count(number: Option<i32>) -> u32 {
    number.and_then(|number| u32::try_from(number).ok()).unwrap_or(0)
}

fn int(number: u32) -> i32 {
    i32::try_from(number).unwrap_or(i32::MAX)
}

/// At least one second, because a TTL of 0 never expires.
fn ttl(seconds: u32) -> i32 {
    int(seconds.max(1))
}
