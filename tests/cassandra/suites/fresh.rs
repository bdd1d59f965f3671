//! A dedicated keyspace for one test. It is dropped beforehand, so that the test creates it, and is kept
//! afterwards for debugging.

use std::sync::Arc;

use holdfast_cassandra::connect;
use holdfast_cassandra::options::Options;
use holdfast_cassandra::schema::runner::{MigrationConfig, Progress, Runner};
use holdfast_cassandra::schema::{Replication, SchemaError};
use holdfast_runtime::{Runtime, SystemRuntime};
use scylla::client::session::Session;

use crate::{contact_points, keyspace};

const SCHEMA_ATTEMPTS_MAX: usize = 5;

/// A connection for a keyspace that does not exist yet.
pub struct FreshKeyspace {
    pub options: Options,
    /// A session with long timeouts.
    pub session: Arc<Session>,
    pub runtime: Arc<dyn Runtime>,
}

impl FreshKeyspace {
    /// Drops the keyspace of `test`. Returns `None` if the test is skipped.
    pub async fn for_test(test: &str) -> Option<Self> {
        let options = Options::new(contact_points()?, &format!("hf_own_{test}"), &keyspace::datacenter());
        let session =
            Arc::new(connect::maintenance_session(&options).await.expect("Cassandra should be reachable"));
        let fresh = Self { options, session, runtime: SystemRuntime::start() };
        fresh.run(&format!("DROP KEYSPACE IF EXISTS {}", fresh.options.keyspace)).await;
        Some(fresh)
    }

    pub fn single_replica(&self) -> Replication {
        self.replicas(1)
    }

    pub fn replicas(&self, count: u32) -> Replication {
        format!("{}:{count}", self.options.datacenter).parse().expect("the replication should be valid")
    }

    /// Runs a statement, with `@` replaced by the keyspace.
    pub async fn run(&self, statement: &str) {
        let statement = statement.replace('@', &self.options.keyspace);
        let done = self.session.query_unpaged(statement.as_str(), ()).await;
        done.unwrap_or_else(|error| panic!("{statement}: {error}"));
    }

    /// The configuration that `holdfast schema apply` would use here.
    pub fn migration_config(&self) -> MigrationConfig {
        MigrationConfig::new(&self.options.keyspace, Some(self.single_replica()), "a test")
    }

    /// Applies the schema. If a busy server times out, reruns the migration as an operator would.
    pub async fn apply_schema(&self) {
        for _ in 1..SCHEMA_ATTEMPTS_MAX {
            match self.apply(self.migration_config()).await {
                Err(SchemaError::RequestFailed { .. }) => {}
                done => {
                    done.expect("the schema should be applied");
                    return;
                }
            }
        }
        self.apply(self.migration_config()).await.expect("the schema should be applied");
    }

    /// Runs a migration on a new session, and returns the number of statements executed.
    pub async fn apply(&self, config: MigrationConfig) -> Result<usize, SchemaError> {
        self.apply_with_progress(config, &mut |_| {}).await
    }

    pub async fn apply_with_progress(
        &self,
        config: MigrationConfig,
        on_progress: &mut (dyn FnMut(Progress) + Send),
    ) -> Result<usize, SchemaError> {
        let session =
            connect::maintenance_session(&self.options).await.expect("Cassandra should be reachable");
        Runner::new(&session, self.runtime.clone(), config).run(on_progress).await
    }
}
