//! The fixture of the fault tests: one store behind proxies, and a directly connected one for verification.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use holdfast_base::limits;
use holdfast_cassandra::{Cassandra, no_check};
use holdfast_runtime::{Runtime, SystemRuntime};
use holdfast_store::rows::contract::whole_partition;
use holdfast_store::rows::{Batch, Mutation, Row, Rows, Table, WriteError};

use crate::proxy::{Action, Fault, Hits, Matcher, Proxy, start_proxies};
use crate::{contact_points, keyspace};

/// The store's request timeout, plus a margin for a busy machine.
const RESPONSE_TIMEOUT: Duration = Duration::from_millis(limits::CASSANDRA_REQUEST_TIMEOUT_MS + 1_500);

/// Errors that any kind of request can receive.
const GENERIC_FAULTS: [Fault; 4] =
    [Fault::ServerError, Fault::Unavailable, Fault::Overloaded, Fault::IsBootstrapping];

pub fn write_faults() -> Vec<Fault> {
    [&GENERIC_FAULTS[..], &[Fault::WriteTimeout, Fault::BatchTimeout, Fault::WriteFailure]].concat()
}

pub fn read_faults() -> Vec<Fault> {
    [&GENERIC_FAULTS[..], &[Fault::ReadTimeout, Fault::ReadFailure]].concat()
}

pub fn swap_faults() -> Vec<Fault> {
    [&GENERIC_FAULTS[..], &[Fault::CasTimeout, Fault::WriteFailure, Fault::ReadTimeout]].concat()
}

pub struct Fixture {
    /// One per server.
    pub proxies: Vec<Proxy>,
    pub store: Arc<Cassandra>,
    /// Bypasses the proxies.
    pub direct_store: Arc<Cassandra>,
    runtime: Arc<dyn Runtime>,
}

impl Fixture {
    /// Connects with write coalescing disabled, so that a fault affects only one write. Returns `None` if the
    /// test is skipped.
    pub async fn new() -> Option<Self> {
        Self::with_coalescing(usize::MAX).await
    }

    /// Like [`Self::new`], but coalesces writes once `write_requests` are in flight.
    pub async fn with_coalescing(write_requests: usize) -> Option<Self> {
        let points = contact_points()?;
        let prepared = keyspace::shared_keyspace(points.clone()).await;
        let servers = points.iter().map(|point| point.parse().expect("an address with a port"));
        let proxies = start_proxies(&servers.collect::<Vec<SocketAddr>>()).await;
        let mut proxied = prepared.clone();
        proxied.contact_points = proxies.iter().map(|proxy| proxy.address().to_string()).collect();
        proxied.total_writes_max = write_requests;
        let open = |options| Cassandra::open(SystemRuntime::start(), options, no_check());
        let store = open(proxied);
        let direct_store = open(prepared);
        store.wait_until_available().await;
        direct_store.wait_until_available().await;
        Some(Self { proxies, store, direct_store, runtime: SystemRuntime::start() })
    }

    /// A unique key. `label` identifies it in failure messages.
    pub fn unique_key(&self, label: &str) -> Bytes {
        format!("{label}/{:032x}", self.runtime.random()).into()
    }

    /// Applies `action` to every matching request, on every server.
    pub fn always(&self, on: &Matcher, action: &Action) -> ProxyRule {
        ProxyRule(self.proxies.iter().map(|proxy| proxy.always(on.clone(), action.clone())).collect())
    }

    /// Applies `action` to the next matching request on each server.
    pub fn once(&self, on: &Matcher, action: &Action) -> ProxyRule {
        ProxyRule(self.proxies.iter().map(|proxy| proxy.once(on.clone(), action.clone())).collect())
    }

    /// Retries a write until it succeeds, as a shard owner does.
    pub async fn write_until_stored(&self, mutations: &[Mutation]) {
        let again = async {
            while write_once(&self.store, mutations).await.is_err() {
                tokio::task::yield_now().await;
            }
        };
        within_a_minute("retrying the write", again).await;
    }

    /// Reads a whole partition, bypassing the proxies.
    pub async fn rows(&self, table: Table, partition: &Bytes) -> Vec<Row> {
        let page = self
            .direct_store
            .read(whole_partition(table, partition))
            .await
            .expect("the direct read succeeds");
        page.rows
    }
}

/// One rule, installed on every proxy.
pub struct ProxyRule(Vec<Hits>);

impl ProxyRule {
    pub fn hit_count(&self) -> usize {
        self.0.iter().map(Hits::count).sum()
    }

    pub fn remove(&self) {
        self.0.iter().for_each(Hits::remove_rule);
    }
}

pub async fn write_once(store: &Cassandra, mutations: &[Mutation]) -> Result<(), WriteError> {
    let batch = Batch { mutations: mutations.to_vec() };
    within_request_timeout("a write", store.write(batch)).await
}

pub async fn within_request_timeout<T>(description: &str, response: impl Future<Output = T>) -> T {
    let response = tokio::time::timeout(RESPONSE_TIMEOUT, response).await;
    response.unwrap_or_else(|_| panic!("{description} got no response within {RESPONSE_TIMEOUT:?}"))
}

pub async fn within_a_minute<T>(description: &str, response: impl Future<Output = T>) -> T {
    let response = tokio::time::timeout(Duration::from_secs(60), response).await;
    response.unwrap_or_else(|_| panic!("{description} took too long"))
}
