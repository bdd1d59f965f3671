//! A keyspace of one test's own: dropped and not made again, so that the test makes it. It is left there afterwards, for
//! people who look why a test failed.

use std::sync::Arc;

use holdfast::cassandra::connect;
use holdfast::cassandra::options::Options;
use holdfast::cassandra::schema::runner::{MigrationConfig, Progress, Runner};
use holdfast::cassandra::schema::{Replication, SchemaError};
use holdfast::runtime::{Real, Runtime};
use scylla::client::session::Session;

use crate::{contact_points, keyspace};

/// How often tables are asked for.
const TRIES: usize = 5;

/// A place without a keyspace.
pub struct Fresh {
    /// How it is reached.
    pub options: Options,
    /// A patient session.
    pub session: Arc<Session>,
    /// Clock and chance.
    pub runtime: Arc<dyn Runtime>,
}

impl Fresh {
    /// For the test of this name; `None` after saying that it is skipped.
    pub async fn of(test: &str) -> Option<Self> {
        let options = Options::new(contact_points()?, &format!("hf_own_{test}"), &keyspace::datacenter());
        let session = Arc::new(connect::upkeep(&options).await.expect("the cluster under test answers"));
        let fresh = Self { options, session, runtime: Real::start() };
        fresh.run(&format!("DROP KEYSPACE IF EXISTS {}", fresh.options.keyspace)).await;
        Some(fresh)
    }

    /// One replica in the data centre under test.
    pub fn one(&self) -> Replication {
        self.replicas(1)
    }

    /// So many replicas in the data centre under test.
    pub fn replicas(&self, count: u32) -> Replication {
        format!("{}:{count}", self.options.datacenter).parse().expect("a replication")
    }

    /// A statement without values; `@` stands for the keyspace.
    pub async fn run(&self, statement: &str) {
        let statement = statement.replace('@', &self.options.keyspace);
        let done = self.session.query_unpaged(statement.as_str(), ()).await;
        done.unwrap_or_else(|error| panic!("{statement}: {error}"));
    }

    /// The configuration that `holdfast schema apply` would use here.
    pub fn config(&self) -> MigrationConfig {
        MigrationConfig::new(&self.options.keyspace, Some(self.one()), "a test")
    }

    /// Makes the tables. As an operator does it: where busy servers leave a statement unanswered, the next run goes on behind it.
    pub async fn tables(&self) {
        for _ in 1..TRIES {
            match self.apply(self.config()).await {
                Err(SchemaError::Server { .. }) => {}
                done => {
                    done.expect("applied");
                    return;
                }
            }
        }
        self.apply(self.config()).await.expect("applied");
    }

    /// Runs a migration with a session of its own; answers the number of statements.
    pub async fn apply(&self, config: MigrationConfig) -> Result<usize, SchemaError> {
        self.apply_told(config, &mut |_| {}).await
    }

    /// The same, and tells what happens.
    pub async fn apply_told(
        &self,
        config: MigrationConfig,
        say: &mut (dyn FnMut(Progress) + Send),
    ) -> Result<usize, SchemaError> {
        let session = connect::upkeep(&self.options).await.expect("the cluster under test answers");
        Runner::new(&session, self.runtime.clone(), config).run(say).await
    }
}
