//! Tests the proxy between the real driver and a real server.

use std::net::SocketAddr;
use std::time::Duration;

use scylla::client::execution_profile::ExecutionProfile;
use scylla::client::session::Session;
use scylla::client::session_builder::SessionBuilder;
use scylla::errors::{DbError, ExecutionError, RequestAttemptError};
use scylla::policies::retry::FallthroughRetryPolicy;
use scylla::statement::prepared::PreparedStatement;

use super::super::{Action, Fault, HeldRequests, Matcher, Proxy, Shuffle, start_proxies};
use crate::contact_points;

/// A session through a proxy, with a table of its own.
struct Fixture {
    proxy: Proxy,
    session: Session,
    insert: PreparedStatement,
    select: PreparedStatement,
    /// Makes this run's keys unique.
    salt: u128,
}

impl Fixture {
    async fn new(table: &str) -> Option<Self> {
        let server: SocketAddr = contact_points()?.first()?.parse().expect("an address with a port");
        let proxy = start_proxies(&[server]).await.remove(0);
        create_table(table).await;
        let profile = ExecutionProfile::builder()
            .request_timeout(Some(Duration::from_secs(2)))
            .retry_policy(std::sync::Arc::new(FallthroughRetryPolicy::new()))
            .build();
        let builder = SessionBuilder::new().known_node_addr(proxy.address());
        let builder = builder.default_execution_profile_handle(profile.into_handle());
        let session = builder.build().await.expect("a session through the proxy");
        let insert = session.prepare(format!("INSERT INTO hf_proxy.{table} (k, v) VALUES (?, ?)")).await;
        let select = session.prepare(format!("SELECT v FROM hf_proxy.{table} WHERE k = ?")).await;
        let insert = insert.expect("a valid statement");
        let select = select.expect("a valid statement");
        let salt = holdfast_runtime::SystemRuntime::start().random();
        Some(Self { proxy, session, insert, select, salt })
    }

    fn salted(&self, key: &str) -> String {
        format!("{:032x} {key}", self.salt)
    }

    async fn write(&self, key: &str) -> Result<(), ExecutionError> {
        self.session.execute_unpaged(&self.insert, (self.salted(key), "v")).await.map(|_| ())
    }

    async fn has_row(&self, key: &str) -> bool {
        let found = self
            .session
            .execute_unpaged(&self.select, (self.salted(key),))
            .await
            .expect("the read should succeed");
        found.into_rows_result().expect("the result should be a row set").rows_num() == 1
    }
}

/// Creates a table while connected to all servers, so that they reach schema agreement.
async fn create_table(table: &str) {
    let points = contact_points().expect("the contact points are set");
    let session =
        SessionBuilder::new().known_nodes(points).build().await.expect("Cassandra should be reachable");
    let keyspace = "CREATE KEYSPACE IF NOT EXISTS hf_proxy WITH replication = \
                    {'class': 'NetworkTopologyStrategy', 'replication_factor': 1}";
    let made = format!("CREATE TABLE IF NOT EXISTS hf_proxy.{table} (k text PRIMARY KEY, v text)");
    for statement in [keyspace, &made] {
        session.query_unpaged(statement, ()).await.expect("the schema change should succeed");
    }
}

#[tokio::test]
async fn injects_errors_before_or_after_the_write() {
    let Some(fixture) = Fixture::new("errors").await else { return };
    fixture.write("0").await.expect("the write should succeed");
    fixture.proxy.once(Matcher::statement("INSERT INTO errors"), Action::Fail(Fault::Overloaded));
    let result = fixture.write("1").await;
    assert!(matches!(db_error(&result), Some(DbError::Overloaded)), "{result:?}");
    fixture
        .proxy
        .once(Matcher::statement("INSERT INTO errors"), Action::ForwardThenFail(Fault::WriteTimeout));
    let result = fixture.write("2").await;
    assert!(
        matches!(db_error(&result), Some(DbError::WriteTimeout { received: 1, required: 2, .. })),
        "{result:?}"
    );
    assert!(!fixture.has_row("1").await, "the request was not forwarded");
    assert!(fixture.has_row("2").await, "the write is stored despite the error");
    fixture.proxy.once(Matcher::statement("SELECT v"), Action::Fail(Fault::ReadFailure));
    let result = fixture.session.execute_unpaged(&fixture.select, ("0",)).await.map(|_| ());
    assert!(matches!(db_error(&result), Some(DbError::ReadFailure { numfailures: 1, .. })), "{result:?}");
}

#[tokio::test]
async fn driver_reprepares_after_unprepared_error() {
    let Some(fixture) = Fixture::new("forgotten").await else { return };
    fixture.proxy.once(Matcher::statement("INSERT INTO forgotten"), Action::Fail(Fault::Unprepared));
    let prepared = fixture.proxy.always(Matcher::prepare("INSERT INTO forgotten"), Action::CountOnly);
    fixture.write("1").await.expect("the write should succeed");
    assert_eq!(prepared.count(), 1, "the driver prepared the statement again");
    assert!(fixture.has_row("1").await);
}

#[tokio::test]
async fn driver_sees_timeouts_and_disconnects() {
    let Some(fixture) = Fixture::new("silence").await else { return };
    fixture.proxy.once(Matcher::statement("INSERT INTO silence"), Action::DropRequest);
    assert!(matches!(fixture.write("1").await, Err(ExecutionError::RequestTimeout(_))));
    fixture.proxy.once(Matcher::statement("INSERT INTO silence"), Action::DropResponse);
    assert!(matches!(fixture.write("2").await, Err(ExecutionError::RequestTimeout(_))));
    fixture.proxy.once(Matcher::statement("INSERT INTO silence"), Action::ForwardThenCut);
    let result = fixture.write("3").await;
    let broken = |result: &_| {
        matches!(result, Err(ExecutionError::LastAttemptError(RequestAttemptError::BrokenConnectionError(_))))
    };
    assert!(broken(&result), "{result:?}");
    wait_for_reconnect(&fixture).await;
    fixture.proxy.once(Matcher::statement("INSERT INTO silence"), Action::Cut);
    let result = fixture.write("4").await;
    assert!(broken(&result), "{result:?}");
    wait_for_reconnect(&fixture).await;
    let there = [fixture.has_row("1").await, fixture.has_row("2").await, fixture.has_row("3").await];
    assert_eq!((there, fixture.has_row("4").await), ([false, true, true], false));
}

#[tokio::test]
async fn late_write_is_delivered_on_demand() {
    let Some(fixture) = Fixture::new("late").await else { return };
    let late = HeldRequests::default();
    let on = Matcher::statement("INSERT INTO late").carrying(b"key one");
    fixture.proxy.once(on, Action::DeliverLate(late.clone(), Some(Fault::WriteTimeout)));
    fixture.write("key two").await.expect("a write of another key should succeed");
    let result = fixture.write("key one").await;
    assert!(matches!(db_error(&result), Some(DbError::WriteTimeout { .. })), "{result:?}");
    assert!(!fixture.has_row("key one").await, "the write is not delivered yet");
    assert_eq!(
        late.deliver(fixture.proxy.server_address()).await.expect("the server should be reachable"),
        1
    );
    assert!(fixture.has_row("key one").await, "the late write should be stored");
}

#[tokio::test]
async fn held_write_is_forwarded_when_gate_opens() {
    let Some(fixture) = Fixture::new("held").await else { return };
    let (gate, held) = tokio::sync::watch::channel(false);
    let mut hits = fixture.proxy.once(Matcher::statement("INSERT INTO held"), Action::HoldUntilGate(held));
    let (written, ()) = tokio::join!(fixture.write("1"), async {
        hits.wait_for(1).await;
        assert!(!fixture.has_row("1").await, "the write is still held");
        gate.send(true).expect("the proxy is waiting at the gate");
    });
    written.expect("the write should succeed once it is released");
    assert!(fixture.has_row("1").await);
}

#[tokio::test]
async fn reorders_and_delays_responses() {
    let Some(fixture) = Fixture::new("orders").await else { return };
    let order = tokio::sync::Mutex::new(Vec::new());
    let one = async |key: &'static str| {
        fixture.write(key).await.expect("the write should succeed");
        order.lock().await.push(key);
    };
    fixture.proxy.add_rule(
        Matcher::statement("INSERT INTO orders"),
        (0, 2),
        Action::Shuffle(Shuffle::with_group_size(2)),
    );
    tokio::join!(one("first"), one("second"));
    assert_eq!(order.lock().await.len(), 2, "both writes should get a response");
    let by = Duration::from_millis(100);
    fixture.proxy.once(Matcher::statement("INSERT INTO orders").carrying(b"slow"), Action::DelayResponse(by));
    tokio::join!(one("slow"), one("fast"));
    assert_eq!(order.lock().await[2..], ["fast", "slow"]);
}

#[tokio::test]
async fn frozen_proxy_times_out_and_closed_proxy_rejects() {
    let Some(mut fixture) = Fixture::new("frozen").await else { return };
    fixture.proxy.set_frozen(true);
    assert!(matches!(fixture.write("1").await, Err(ExecutionError::RequestTimeout(_))));
    fixture.proxy.set_frozen(false);
    fixture.write("2").await.expect("writes should succeed after the proxy resumes");
    fixture.proxy.close();
    fixture.write("3").await.expect_err("the proxy is closed");
    fixture.proxy.reopen().await;
    wait_for_reconnect(&fixture).await;
    let mut connections = fixture.proxy.connections();
    let made = connections.count();
    fixture.proxy.cut();
    connections.wait_for(made + 1).await;
    wait_for_reconnect(&fixture).await;
}

async fn wait_for_reconnect(fixture: &Fixture) {
    let again = async {
        while fixture.write("reconnected").await.is_err() {
            tokio::task::yield_now().await;
        }
    };
    tokio::time::timeout(Duration::from_secs(20), again).await.expect("the driver should reconnect");
}

fn db_error(result: &Result<(), ExecutionError>) -> Option<&DbError> {
    match result {
        Err(ExecutionError::LastAttemptError(RequestAttemptError::DbError(error, _))) => Some(error),
        _ => None,
    }
}
