//! The baseline's prepared statements. The baseline uses the same Cassandra driver as the node, and does not
//! retry a statement.

use std::sync::Arc;

use anyhow::Result;
use bytes::Bytes;
use scylla::client::session::Session;
use scylla::client::session_builder::SessionBuilder;
use scylla::statement::Consistency;
use scylla::statement::prepared::PreparedStatement;

/// The baseline's keyspace, which is removed together with the benchmark's Cassandra cluster.
const KEYSPACE: &str = "holdfast_floor";

pub struct Statements {
    session: Session,
    insert: PreparedStatement,
    fence_check: PreparedStatement,
}

impl Statements {
    /// Connects and creates the two tables. The replication factor is 3 if there are at least three servers.
    pub async fn open(points: &str) -> Result<Arc<Self>> {
        let points: Vec<&str> = points.split(',').collect();
        let session = SessionBuilder::new().known_nodes(&points).build().await?;
        let replication_factor = if points.len() < 3 { 1 } else { 3 };
        let keyspace = format!(
            "CREATE KEYSPACE IF NOT EXISTS {KEYSPACE} WITH replication = \
             {{'class': 'NetworkTopologyStrategy', 'replication_factor': {replication_factor}}}"
        );
        session.query_unpaged(keyspace, ()).await?;
        for table in ["rows", "looks"] {
            let table = format!(
                "CREATE TABLE IF NOT EXISTS {KEYSPACE}.{table} (partition blob, clustering blob, body blob, PRIMARY KEY \
                 (partition, clustering))"
            );
            session.query_unpaged(table, ()).await?;
        }
        session.await_schema_agreement().await?;
        let text = format!(
            "INSERT INTO {KEYSPACE}.rows (partition, clustering, body) VALUES (?, ?, ?) USING TIMESTAMP 1"
        );
        let fence_check =
            format!("SELECT clustering FROM {KEYSPACE}.looks WHERE partition = ? AND clustering IN (?, ?)");
        let mut insert = session.prepare(text).await?;
        let mut fence_check = session.prepare(fence_check).await?;
        for statement in [&mut insert, &mut fence_check] {
            statement.set_is_idempotent(true);
            statement.set_consistency(Consistency::LocalQuorum);
        }
        Ok(Arc::new(Self { session, insert, fence_check }))
    }

    pub async fn insert_row(&self, partition: &[u8], number: u64, body: &Bytes) -> Result<()> {
        self.session.execute_unpaged(&self.insert, (partition, &number.to_be_bytes()[..], &body[..])).await?;
        Ok(())
    }

    /// Reads two rows that do not exist, as a fence check does.
    pub async fn check_fence(&self) -> Result<()> {
        let partition = &[1_u8][..];
        let none = &[0_u8; 8][..];
        let own = &[1_u8; 8][..];
        self.session.execute_unpaged(&self.fence_check, (partition, none, own)).await?;
        Ok(())
    }
}
