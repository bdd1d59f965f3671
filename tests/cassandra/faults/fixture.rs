//! The fixture of the fault tests: one store behind proxies, and a directly connected one for verification.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use holdfast_base::limits;
use holdfast_cassandra::{Cassandra, unchecked};
use holdfast_runtime::{Runtime, SystemRuntime};
use holdfast_store::rows::contract::whole;
use holdfast_store::rows::{Batch, Mutation, Row, Rows, Table, WriteError};

use crate::proxy::{Action, Fault, Hits, On, Proxy, before};
use crate::{contact_points, keyspace};

/// The store's request timeout, plus a margin for a busy machine.
const RESPONSE_TIMEOUT: Duration = Duration::from_millis(limits::CASSANDRA_REQUEST_MS + 1_500);

/// Errors that any kind of request can receive.
const GENERIC_FAULTS: [Fault; 4] =
    [Fault::ServerError, Fault::Unavailable, Fault::Overloaded, Fault::IsBootstrapping];

/// Errors that a write can receive.
pub fn of_writes() -> Vec<Fault> {
    [&GENERIC_FAULTS[..], &[Fault::WriteTimeout, Fault::BatchTimeout, Fault::WriteFailure]].concat()
}

/// Errors that a read can receive.
pub fn of_reads() -> Vec<Fault> {
    [&GENERIC_FAULTS[..], &[Fault::ReadTimeout, Fault::ReadFailure]].concat()
}

/// Errors that a compare-and-set can receive.
pub fn of_claims() -> Vec<Fault> {
    [&GENERIC_FAULTS[..], &[Fault::CasTimeout, Fault::WriteFailure, Fault::ReadTimeout]].concat()
}

/// A store behind proxies.
pub struct Fixture {
    /// One per server.
    pub proxies: Vec<Proxy>,
    /// The store under test.
    pub store: Arc<Cassandra>,
    /// Bypasses the proxies.
    pub truth: Arc<Cassandra>,
    runtime: Arc<dyn Runtime>,
}

impl Fixture {
    /// Connects with write coalescing disabled, so that a fault affects only one write. Returns `None` if the
    /// test is skipped.
    pub async fn new() -> Option<Self> {
        Self::at_once(usize::MAX).await
    }

    /// Like [`Self::new`], but coalesces writes once `write_requests` are in flight.
    pub async fn at_once(write_requests: usize) -> Option<Self> {
        let points = contact_points()?;
        let prepared = keyspace::prepared(points.clone()).await;
        let servers = points.iter().map(|point| point.parse().expect("an address with a port"));
        let proxies = before(&servers.collect::<Vec<SocketAddr>>()).await;
        let mut through = prepared.clone();
        through.contact_points = proxies.iter().map(|proxy| proxy.address().to_string()).collect();
        through.write_requests = write_requests;
        let open = |options| Cassandra::open(SystemRuntime::start(), options, unchecked());
        let store = open(through);
        let truth = open(prepared);
        store.reachable().await;
        truth.reachable().await;
        Some(Self { proxies, store, truth, runtime: SystemRuntime::start() })
    }

    /// A unique key. `about` identifies it in failure messages.
    pub fn key(&self, about: &str) -> Bytes {
        format!("{about}/{:032x}", self.runtime.random()).into()
    }

    /// Applies `action` to every matching request, on every server.
    pub fn always(&self, on: &On, action: &Action) -> Rules {
        Rules(self.proxies.iter().map(|proxy| proxy.always(on.clone(), action.clone())).collect())
    }

    /// Applies `action` to the next matching request on each server.
    pub fn once(&self, on: &On, action: &Action) -> Rules {
        Rules(self.proxies.iter().map(|proxy| proxy.once(on.clone(), action.clone())).collect())
    }

    /// Retries a write until it succeeds, as a shard owner does.
    pub async fn store_at_last(&self, mutations: &[Mutation]) {
        let again = async {
            while write(&self.store, mutations).await.is_err() {
                tokio::task::yield_now().await;
            }
        };
        in_time("retrying the write", again).await;
    }

    /// Reads a whole partition, bypassing the proxies.
    pub async fn rows(&self, table: Table, partition: &Bytes) -> Vec<Row> {
        let page = self.truth.read(whole(table, partition)).await.expect("the direct read succeeds");
        page.rows
    }
}

/// One rule, installed on every proxy.
pub struct Rules(Vec<Hits>);

impl Rules {
    /// Total hits on all proxies.
    pub fn count(&self) -> usize {
        self.0.iter().map(Hits::count).sum()
    }

    /// Removes the rule.
    pub fn end(&self) {
        self.0.iter().for_each(Hits::end);
    }
}

/// Writes once, without retrying.
pub async fn write(store: &Cassandra, mutations: &[Mutation]) -> Result<(), WriteError> {
    let batch = Batch { mutations: mutations.to_vec() };
    promised("a write", store.write(batch)).await
}

/// Panics if the store exceeds its own request timeout.
pub async fn promised<T>(what: &str, answer: impl Future<Output = T>) -> T {
    let answer = tokio::time::timeout(RESPONSE_TIMEOUT, answer).await;
    answer.unwrap_or_else(|_| panic!("{what} got no response within {RESPONSE_TIMEOUT:?}"))
}

/// Panics if the future takes longer than a minute.
pub async fn in_time<T>(what: &str, answer: impl Future<Output = T>) -> T {
    let answer = tokio::time::timeout(Duration::from_secs(60), answer).await;
    answer.unwrap_or_else(|_| panic!("{what} took too long"))
}
