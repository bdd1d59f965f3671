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
use super::status::{self, SchemaStatus, StepProgress};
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
    pub lease_secs: u32,
    pub lease_wait: Duration,
    /// This binary's steps, unless a test replaces them.
    pub steps: Vec<Step>,
    /// For tests: simulates a kill after this many statements.
    pub kill_after_statements: Option<usize>,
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
            lease_secs: limits::SCHEMA_LEASE_SECONDS,
            lease_wait: limits::SCHEMA_LEASE_WAIT,
            steps: STEPS.to_vec(),
            kill_after_statements: None,
        }
    }
}

/// A progress report for the operator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Progress {
    KeyspaceCreated(String),
    WaitingForLease {
        /// Its host and process.
        owner: String,
        expires_in_secs: u32,
    },
    StatementApplied {
        /// The step's number and name.
        step: (u32, &'static str),
        /// The statement's position in the step, from 1, and the total.
        position: (usize, usize),
        /// Its first words.
        statement: String,
    },
}

/// One migration run.
pub struct Runner<'a> {
    session: &'a Session,
    runtime: Arc<dyn Runtime>,
    config: MigrationConfig,
    steps_table: StepsTable<'a>,
    lease: Lease,
    applied_count: usize,
}

impl<'a> Runner<'a> {
    /// Prepares a run with a new random id.
    #[must_use]
    pub fn new(session: &'a Session, runtime: Arc<dyn Runtime>, config: MigrationConfig) -> Self {
        let steps_table = StepsTable::for_keyspace(session, &config.keyspace);
        let run = Uuid::from_u128(runtime.random());
        let lease = Lease { run_id: run, owner: config.owner.clone(), ttl_secs: config.lease_secs };
        Self { session, runtime, config, steps_table, lease, applied_count: 0 }
    }

    /// Applies the missing statements, and returns their number. If a later release has applied a compatible
    /// schema, for example before a rollback, nothing is changed.
    ///
    /// # Errors
    /// See [`SchemaError`]. The next run resumes after the last recorded statement.
    pub async fn run(mut self, report: &mut (dyn FnMut(Progress) + Send)) -> Result<usize, SchemaError> {
        self.ensure_keyspace(report).await?;
        // Check before taking the lease, so that nothing is written to a later release's keyspace.
        if let SchemaStatus::Newer { .. } =
            self.compatible_status(&self.steps_table.read().await?.progress)?
        {
            return Ok(0);
        }
        self.steps_table.create_if_missing().await?;
        self.acquire_lease(report).await?;
        let done = self.apply_steps(report).await;
        if !matches!(done, Err(SchemaError::SimulatedKill(_))) {
            // Release the lease even after an error, so that the next run need not wait for it to expire.
            self.steps_table.release_lease(&self.lease).await?;
        }
        done.map(|()| self.applied_count)
    }

    async fn ensure_keyspace(&self, report: &mut (dyn FnMut(Progress) + Send)) -> Result<(), SchemaError> {
        let found = keyspace::read(self.session, &self.config.keyspace).await?;
        let make = keyspace::create_statement_if_missing(
            &self.config.keyspace,
            found.as_ref(),
            self.config.replication.as_ref(),
        )?;
        if let Some(statement) = make {
            self.execute_schema_change(statement).await?;
            report(Progress::KeyspaceCreated(self.config.keyspace.clone()));
        }
        Ok(())
    }

    fn compatible_status(&self, progress: &status::ProgressByStep) -> Result<SchemaStatus, SchemaError> {
        match status::status_of(progress, &self.config.steps) {
            incompatible @ (SchemaStatus::TooNew { .. } | SchemaStatus::StepMismatch { .. }) => {
                Err(SchemaError::Incompatible(incompatible))
            }
            known => Ok(known),
        }
    }

    async fn acquire_lease(&self, report: &mut (dyn FnMut(Progress) + Send)) -> Result<(), SchemaError> {
        let mut waited = Duration::ZERO;
        let pause = Duration::from_millis(limits::SCHEMA_LEASE_POLL_MS);
        let mut reported_run = None;
        loop {
            if self.steps_table.acquire_lease(&self.lease).await?
                || self.steps_table.renew_lease(&self.lease).await?
            {
                return Ok(());
            }
            let Some(other) = self.steps_table.read().await?.lease else { continue };
            if reported_run.as_ref() != Some(&other.run_id) {
                report(Progress::WaitingForLease {
                    owner: other.owner.clone(),
                    expires_in_secs: other.ttl_secs,
                });
                reported_run = Some(other.run_id);
            }
            if waited >= self.config.lease_wait {
                return Err(SchemaError::LeaseWaitTimeout(other.owner));
            }
            self.runtime.sleep(pause).await;
            waited += pause;
        }
    }

    async fn apply_steps(&mut self, report: &mut (dyn FnMut(Progress) + Send)) -> Result<(), SchemaError> {
        loop {
            // Reread the progress, because the previous lease holder may have advanced it.
            let progress = self.steps_table.read().await?.progress;
            self.compatible_status(&progress)?;
            let steps = self.config.steps.clone();
            let Some((step, index)) = status::next_statement(&progress, &steps) else { return Ok(()) };
            self.apply_statement(step, index).await?;
            let statements = step.statements();
            report(Progress::StatementApplied {
                step: (step.number, step.name),
                position: (index + 1, statements.len()),
                statement: statements.get(index).map(|text| headline(text)).unwrap_or_default(),
            });
        }
    }

    async fn apply_statement(&mut self, step: &Step, index: usize) -> Result<(), SchemaError> {
        let statements = step.statements();
        let text = statements
            .get(index)
            .map(|text| steps::with_keyspace(text, &self.config.keyspace))
            .unwrap_or_default();
        self.require_lease(self.steps_table.renew_lease(&self.lease).await?).await?;
        self.execute_schema_change(text).await?;
        self.applied_count += 1;
        if self.config.kill_after_statements.is_some_and(|limit| self.applied_count > limit) {
            return Err(SchemaError::SimulatedKill(self.applied_count - 1));
        }
        let count = |number: usize| u32::try_from(number).unwrap_or(u32::MAX);
        let note = StepProgress {
            name: step.name.to_owned(),
            applied_statements: count(index + 1),
            total_statements: count(statements.len()),
            digest: step.digest(),
            min_version: step.min_version(),
            release: self.config.release.clone(),
            applied_by: self.config.owner.clone(),
            applied_at_ms: self.runtime.now().0,
        };
        self.require_lease(self.steps_table.record_progress(&self.lease, step.number, &note).await?).await
    }

    /// Turns a lost lease into an error that names the new holder.
    async fn require_lease(&self, held: bool) -> Result<(), SchemaError> {
        if held {
            return Ok(());
        }
        let other = self.steps_table.read().await?.lease;
        Err(SchemaError::LeaseLost(
            other.map_or_else(|| "it has since finished".to_owned(), |lease| lease.owner),
        ))
    }

    /// Executes a schema change, and waits until all reachable servers agree on it.
    async fn execute_schema_change(&self, text: String) -> Result<(), SchemaError> {
        let mut statement = Statement::new(text);
        statement.set_is_idempotent(true);
        statement.set_request_timeout(Some(limits::SCHEMA_STATEMENT_TIMEOUT));
        with_context("change the schema", self.session.query_unpaged(statement, ()).await)?;
        with_context("agree on the schema", self.session.await_schema_agreement().await)?;
        Ok(())
    }
}
