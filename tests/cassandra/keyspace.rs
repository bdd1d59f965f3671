//! Shared keyspaces for the tests. Creating tables takes seconds, so all runs with the same schema reuse a
//! keyspace, each with its own keys.

use holdfast_cassandra::connect;
use holdfast_cassandra::options::Options;

const SCHEMA: &str = include_str!("../../cql/schema.cql");

/// Creates the shared keyspace if necessary, and returns the options to connect to it.
pub async fn shared_keyspace(points: Vec<String>) -> Options {
    keyspace_with_schema(points, SCHEMA).await
}

pub async fn shared_keyspace_with(options: Options) -> Options {
    create_keyspace(options, SCHEMA).await
}

/// Like [`shared_keyspace`], with read repair disabled so that a row stays on the replicas it was written to.
pub async fn keyspace_without_repair(points: Vec<String>) -> Options {
    keyspace_with_schema(points, &SCHEMA.replace("read_repair = 'BLOCKING'", "read_repair = 'NONE'")).await
}

async fn keyspace_with_schema(points: Vec<String>, schema: &str) -> Options {
    create_keyspace(Options::new(points, "unnamed", &datacenter()), schema).await
}

async fn create_keyspace(options: Options, schema: &str) -> Options {
    let name = format!("hf_test_{:08x}", xxhash_rust::xxh3::xxh3_64(schema.as_bytes()) >> 32);
    let options = Options { keyspace: name.clone(), ..options };
    let session = connect::maintenance_session(&options).await.expect("Cassandra should be reachable");
    let replicas = session.get_cluster_state().get_nodes_info().len().min(3);
    let made = session
        .query_unpaged(
            format!(
                "CREATE KEYSPACE IF NOT EXISTS {name} WITH replication = {{'class': 'NetworkTopologyStrategy', '{}': {replicas}}}",
                options.datacenter
            ),
            (),
        )
        .await;
    made.expect("the keyspace should be created");
    for statement in statements(schema, &name) {
        session.query_unpaged(statement, ()).await.expect("the table should be created");
    }
    options
}

pub async fn server_count(options: &Options) -> usize {
    let session = connect::maintenance_session(options).await.expect("Cassandra should be reachable");
    session.get_cluster_state().get_nodes_info().len()
}

/// The data center under test. Defaults to Cassandra's own default.
pub fn datacenter() -> String {
    std::env::var("HOLDFAST_CASSANDRA_DATACENTER").unwrap_or_else(|_| "datacenter1".into())
}

fn statements(schema: &str, keyspace: &str) -> Vec<String> {
    let lines = schema.lines().filter(|line| !line.starts_with("--"));
    let text = lines.collect::<Vec<_>>().join("\n").replace("${keyspace}", keyspace);
    text.split(';').map(str::trim).filter(|text| !text.is_empty()).map(str::to_owned).collect()
}
