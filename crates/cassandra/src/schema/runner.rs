//! Applies missing migration statements under a lease, recording progress after each. Statements are
//! idempotent, so a run that is killed at any point can be resumed by the next.

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::limits;
use holdfast_runtime::Runtime;
use scylla::client::session::Session;
use scylla::statement::Statement;
use uuid::Uuid;

use super::notes::{Lease, StepsTable};
use super::status::{self, Note, SchemaStatus};
use super::steps::{STEPS, Step, headline};
use super::{Replication, SchemaError, keyspace, steps, with_context};

/// The parameters of a migration run.
#[derive(Clone, Debug)]
pub struct MigrationConfig {
    pub keyspace: String,
    /// The replication with which to create a missing keyspace.
    pub replication: Option<Replication>,
    /// The host and process, for messages.
    pub owner: String,
    /// This binary's version.
    pub release: String,
    /// The lease's time to live, in seconds.
    pub lease: u32,
    /// How long to wait for another run's lease.
    pub patience: Duration,
    /// This binary's steps, unless a test replaces them.
    pub steps: Vec<Step>,
    /// For tests: simulates a kill after this many statements.
    pub statements_at_most: Option<usize>,
}

impl MigrationConfig {
    /// The configuration that `holdfast schema apply` uses.
    #[must_use]
    pub fn new(keyspace: &str, replication: Option<Replication>, owner: &str) -> Self {
        Self {
            keyspace: keyspace.to_owned(),
            replication,
            owner: owner.to_owned(),
            release: env!("CARGO_PKG_VERSION").to_owned(),
            lease: limits::SCHEMA_LEASE_SECONDS,
            patience: limits::SCHEMA_PATIENCE,
            steps: STEPS.to_vec(),
            statements_at_most: None,
        }
    }
}

/// A progress report for the operator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Progress {
    /// The keyspace was created.
    Made(String),
    /// Another run holds the lease.
    Waits {
        /// Its host and process.
        owner: String,
        /// The time until its lease expires.
        seconds: u32,
    },
    /// A statement was applied and recorded.
    Did {
        /// The step's number and name.
        step: (u32, &'static str),
        /// The statement's position in the step, from 1, and the total.
        place: (usize, usize),
        /// Its first words.
        statement: String,
    },
}

/// One migration run.
pub struct Runner<'a> {
    session: &'a Session,
    runtime: Arc<dyn Runtime>,
    config: MigrationConfig,
    book: StepsTable<'a>,
    lease: Lease,
    did: usize,
}

impl<'a> Runner<'a> {
    /// Prepares a run with a new random id.
    #[must_use]
    pub fn new(session: &'a Session, runtime: Arc<dyn Runtime>, config: MigrationConfig) -> Self {
        let book = StepsTable::of(session, &config.keyspace);
        let run = Uuid::from_u128(runtime.random());
        let lease = Lease { run, owner: config.owner.clone(), seconds: config.lease };
        Self { session, runtime, config, book, lease, did: 0 }
    }

    /// Applies the missing statements, and returns their number. If a later release has applied a compatible
    /// schema, for example before a rollback, nothing is changed.
    ///
    /// # Errors
    /// See [`SchemaError`]. The next run resumes after the last recorded statement.
    pub async fn run(mut self, say: &mut (dyn FnMut(Progress) + Send)) -> Result<usize, SchemaError> {
        self.make_keyspace(say).await?;
        // Check before taking the lease, so that nothing is written to a later release's keyspace.
        if let SchemaStatus::Newer { .. } = self.known(&self.book.read().await?.notes)? {
            return Ok(0);
        }
        self.book.make().await?;
        self.take(say).await?;
        let done = self.steps(say).await;
        if !matches!(done, Err(SchemaError::Stopped(_))) {
            // Release the lease even after an error, so that the next run need not wait for it to expire.
            self.book.give_back(&self.lease).await?;
        }
        done.map(|()| self.did)
    }

    async fn make_keyspace(&self, say: &mut (dyn FnMut(Progress) + Send)) -> Result<(), SchemaError> {
        let found = keyspace::read(self.session, &self.config.keyspace).await?;
        let make = keyspace::decide(&self.config.keyspace, found.as_ref(), self.config.replication.as_ref())?;
        if let Some(statement) = make {
            self.change(statement).await?;
            say(Progress::Made(self.config.keyspace.clone()));
        }
        Ok(())
    }

    /// The schema's status, or an error if this release cannot use it.
    fn known(&self, notes: &status::Notes) -> Result<SchemaStatus, SchemaError> {
        match status::status_of(notes, &self.config.steps) {
            refused @ (SchemaStatus::TooNew { .. } | SchemaStatus::Different { .. }) => {
                Err(SchemaError::Incompatible(refused))
            }
            known => Ok(known),
        }
    }

    async fn take(&self, say: &mut (dyn FnMut(Progress) + Send)) -> Result<(), SchemaError> {
        let mut waited = Duration::ZERO;
        let pause = Duration::from_millis(limits::SCHEMA_PAUSE_MS);
        let mut reported_run = None;
        loop {
            if self.book.take(&self.lease).await? || self.book.keep(&self.lease).await? {
                return Ok(());
            }
            let Some(other) = self.book.read().await?.lease else { continue };
            if reported_run.as_ref() != Some(&other.run) {
                say(Progress::Waits { owner: other.owner.clone(), seconds: other.seconds });
                reported_run = Some(other.run);
            }
            if waited >= self.config.patience {
                return Err(SchemaError::Busy(other.owner));
            }
            self.runtime.sleep(pause).await;
            waited += pause;
        }
    }

    async fn steps(&mut self, say: &mut (dyn FnMut(Progress) + Send)) -> Result<(), SchemaError> {
        loop {
            // Reread the progress, because the previous lease holder may have advanced it.
            let notes = self.book.read().await?.notes;
            self.known(&notes)?;
            let steps = self.config.steps.clone();
            let Some((step, place)) = status::next_statement(&notes, &steps) else { return Ok(()) };
            self.statement(step, place).await?;
            let statements = step.statements();
            say(Progress::Did {
                step: (step.number, step.name),
                place: (place + 1, statements.len()),
                statement: statements.get(place).map(|text| headline(text)).unwrap_or_default(),
            });
        }
    }

    async fn statement(&mut self, step: &Step, place: usize) -> Result<(), SchemaError> {
        let statements = step.statements();
        let text =
            statements.get(place).map(|text| steps::named(text, &self.config.keyspace)).unwrap_or_default();
        self.holds(self.book.keep(&self.lease).await?).await?;
        self.change(text).await?;
        self.did += 1;
        if self.config.statements_at_most.is_some_and(|most| self.did > most) {
            return Err(SchemaError::Stopped(self.did - 1));
        }
        let count = |number: usize| u32::try_from(number).unwrap_or(u32::MAX);
        let note = Note {
            name: step.name.to_owned(),
            statements: count(place + 1),
            of: count(statements.len()),
            digest: step.digest(),
            needs: step.needs(),
            release: self.config.release.clone(),
            by: self.config.owner.clone(),
            at: self.runtime.now().0,
        };
        self.holds(self.book.note(&self.lease, step.number, &note).await?).await
    }

    /// Turns a lost lease into an error that names the new holder.
    async fn holds(&self, held: bool) -> Result<(), SchemaError> {
        if held {
            return Ok(());
        }
        let other = self.book.read().await?.lease;
        Err(SchemaError::Lost(other.map_or_else(|| "it has since finished".to_owned(), |lease| lease.owner)))
    }

    /// Executes a schema change, and waits until all reachable servers agree on it.
    async fn change(&self, text: String) -> Result<(), SchemaError> {
        let mut statement = Statement::new(text);
        statement.set_is_idempotent(true);
        statement.set_request_timeout(Some(limits::SCHEMA_STATEMENT));
        with_context("change the schema", self.session.query_unpaged(statement, ()).await)?;
        with_context("agree on the schema", self.session.await_schema_agreement().await)?;
        Ok(())
    }
}
