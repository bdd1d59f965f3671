//! Gives a trace exact control over three real replicas: which of them store a write, and which two serve a
//! quorum read. The production adapter sends every statement, through a proxy to one coordinator.
//!
//! To write to one replica, the stage isolates it and the proxy lowers the consistency to ONE. To use two
//! replicas, it isolates the third.

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::sync::Arc;

use bytes::Bytes;
use holdfast_base::types::{JournalId, SessionId, Time};
use holdfast_cassandra::Cassandra;
use holdfast_cassandra::options::Options;
use holdfast_runtime::{SystemRuntime, oneshot};
use holdfast_store::journal::lists::{self, ListPosition};
use holdfast_store::reading;
use holdfast_store::rows::{Batch, FenceKey, FenceState, Mutation, ReadError, Row, Rows, Table, fences};
use tokio::sync::Semaphore;

use super::flight::Flight;
use super::links::Links;
use super::turns::{Player, Turns};
use super::verdict::History;
use crate::proxy::{Action, On, Proxy, before};
use crate::salted_rows::SaltedRows;
use crate::suites::shards::harness::Run;

/// Attempts per operation, because an isolated server takes a while to reconnect.
const TRIES: usize = 20;

/// How many traces may run full nodes at once.
const MAX_NODE_RUNS: usize = 2;

/// Two of the three servers.
pub type Pair = [usize; 2];

/// All traces use this shard, each with salted keys.
const SHARD: u16 = 1;

/// Connections that use one server as their coordinator.
struct Replica {
    _proxies: [Proxy; 2],
    /// Uses quorum consistency.
    strong: Arc<Cassandra>,
    /// Uses consistency ONE.
    weak: Arc<Cassandra>,
}

/// The three servers and a keyspace.
pub struct Testbed {
    replicas: Vec<Replica>,
    options: Options,
    /// Limits the traces that run full nodes, which would otherwise slow each other down.
    full_nodes: Semaphore,
}

impl Testbed {
    /// Connects to each server.
    pub async fn new(servers: &[SocketAddr], options: &Options) -> Self {
        let mut replicas = Vec::new();
        for server in servers {
            let strong = before(&[*server]).await.remove(0);
            let weak = before(&[*server]).await.remove(0);
            weak.always(On::ours(), Action::Weaken);
            let open = |proxy: &Proxy| {
                let alone = Options { contact_points: vec![proxy.address().to_string()], ..options.clone() };
                Cassandra::open(SystemRuntime::start(), alone, holdfast_cassandra::unchecked())
            };
            let by_quorum = open(&strong);
            let by_one = open(&weak);
            replicas.push(Replica { _proxies: [strong, weak], strong: by_quorum, weak: by_one });
        }
        for replica in &replicas {
            replica.strong.reachable().await;
            replica.weak.reachable().await;
        }
        Self { replicas, options: options.clone(), full_nodes: Semaphore::new(MAX_NODE_RUNS) }
    }
}

/// One run of a trace, with its own keys and generations.
pub struct Play<'s> {
    testbed: &'s Testbed,
    player: Player<'s>,
    salt: u128,
    /// The trace's session.
    pub id: JournalId,
    /// The trace's first generation.
    pub generation: u32,
    /// The observations to verify.
    pub history: History,
}

impl<'s> Play<'s> {
    /// Sets up trace `number` of a test run.
    pub fn new(testbed: &'s Testbed, turns: &'s Turns, (run, number): (u128, u16)) -> Self {
        let id = JournalId::Session(SessionId((run ^ u128::from(number)).to_be_bytes()));
        // The generation has 30 bits, derived from `run` and `number`. The lowest four bits are left free for
        // the trace's later generations.
        let generation =
            u32::try_from((run >> 90) & 0x3fff).expect("fits in u32") << 16 | u32::from(number) << 4;
        // Full nodes derive their generation from the salt's high bits. Mix `number` into those bits, so that
        // each trace's nodes get different generations.
        let salt = run ^ (u128::from(number) << 104);
        Self { testbed, player: turns.join(), salt, id, generation, history: History::default() }
    }

    /// Delivers the writes to these replicas, one at a time.
    pub async fn land_all(&self, flights: &[Flight], on: &[usize]) {
        for flight in flights {
            self.land(flight, on).await;
        }
    }

    /// Like [`Self::land_all`], but in batches, so that it waits for the network topology less often.
    pub async fn land_together(&self, flights: &[Flight], on: &[usize]) {
        for some in flights.chunks(256) {
            let together = some.iter().flat_map(|flight| flight.mutations().to_vec()).collect();
            self.land(&Flight::new(together), on).await;
            some.iter().for_each(|flight| flight.landed(on));
        }
    }

    /// Delivers a write to these replicas. Delivering it again has no effect.
    pub async fn land(&self, flight: &Flight, on: &[usize]) {
        match *on {
            [one] => self.write(flight, one, true, Links::Without(one)).await,
            [one, two] => self.write(flight, one, false, without(&[one, two])).await,
            _ => {
                self.write(flight, 0, false, without(&[0, 1])).await;
                self.write(flight, 2, true, Links::Without(2)).await;
            }
        }
        flight.landed(on);
    }

    async fn write(&self, flight: &Flight, via: usize, weakly: bool, links: Links) {
        if flight.mutations().is_empty() {
            return;
        }
        let turn = self.player.turn(links).await;
        turn.writes();
        let replica = &self.testbed.replicas[via];
        let rows = self.salted(if weakly { &replica.weak } else { &replica.strong });
        let mut outcome = Ok(());
        for _ in 0..TRIES {
            let batch = Batch { mutations: flight.mutations().to_vec() };
            outcome = rows.write(batch).await;
            if outcome.is_ok() {
                return;
            }
        }
        panic!("{links:?}, server {via}: {outcome:?}");
    }

    fn salted(&self, store: &Arc<Cassandra>) -> SaltedRows {
        SaltedRows { store: store.clone(), salt: self.salt }
    }

    /// Reads a partition from `pair`.
    pub async fn read(&self, table: Table, partition: Bytes, pair: Pair) -> Vec<Row> {
        self.ask(pair, async |rows| reading::partition(rows, table, partition.clone(), Bytes::new()).await)
            .await
    }

    /// Reads a partition from one replica, to simulate a quorum read whose responses are far apart in time.
    pub async fn read_one(&self, table: Table, partition: Bytes, server: usize) -> Vec<Row> {
        let rows = [&self.testbed.replicas[server].weak];
        let read =
            async |rows: &dyn Rows| reading::partition(rows, table, partition.clone(), Bytes::new()).await;
        self.asked(Links::Without(server), &rows, read).await
    }

    /// Checks a fence on `pair`.
    pub async fn check_fence(&self, of: FenceKey, pair: Pair) -> FenceState {
        self.ask(pair, async |rows| rows.check_fence(of).await).await
    }

    /// Runs a production read function on `pair`.
    pub async fn ask<T>(&self, pair: Pair, read: impl AsyncFn(&dyn Rows) -> Result<T, ReadError>) -> T {
        let rows = pair.map(|server| &self.testbed.replicas[server].strong);
        self.asked(without(&pair), &rows, read).await
    }

    async fn asked<T>(
        &self,
        links: Links,
        rows: &[&Arc<Cassandra>],
        read: impl AsyncFn(&dyn Rows) -> Result<T, ReadError>,
    ) -> T {
        let _turn = self.player.turn(links).await;
        let mut outcome = None;
        for attempt in 0..TRIES {
            match read(&self.salted(rows[attempt % rows.len()])).await {
                Ok(found) => return found,
                Err(error) => outcome = Some(error),
            }
        }
        panic!("{links:?}: {outcome:?}");
    }

    /// Runs production code on the fully connected cluster.
    pub async fn whole<T>(&self, act: impl AsyncFnOnce(Arc<dyn Rows>) -> T) -> T {
        let turn = self.player.turn(Links::Whole).await;
        turn.writes();
        let rows = self.salted(&self.testbed.replicas[0].strong);
        for _ in 0..TRIES {
            if rows.check_fence(FenceKey { generation: self.generation, number: 1 }).await.is_ok() {
                break;
            }
        }
        act(Arc::new(rows)).await
    }

    /// Runs full nodes on the trace's keys, with the cluster fully connected.
    pub async fn full_nodes<T: Send + 'static>(&self, live: impl FnOnce(Run) -> T + Send + 'static) -> T {
        let turn = self.player.turn(Links::Whole).await;
        turn.writes();
        // Acquire the permit within the turn. Holding it while waiting for a turn could deadlock.
        let _leave = self.testbed.full_nodes.acquire().await.expect("the semaphore is never closed");
        let run = Run::on(self.testbed.options.clone(), self.salt);
        let (sender, receiver) = oneshot::channel();
        SystemRuntime::start().spawn_blocking(Box::new(move || {
            let _ = sender.send(live(run));
        }));
        receiver.await.expect("the nodes finish without a panic")
    }

    /// Stores a fence on `pair`.
    pub async fn fence(&self, of: FenceKey, pair: Pair) {
        self.land(&Flight::new(fences::mutations(of)), &pair).await;
    }

    /// The session's positions in the active list, read from `pair` as a new owner would: from the list's
    /// stored start position (its *mark*).
    pub async fn places(&self, pair: Pair) -> Vec<ListPosition> {
        let active = self.ask(pair, async |rows| reading::active(rows, SHARD).await).await;
        active.rows.into_iter().filter(|(_, id)| *id == self.id).map(|(place, _)| place).collect()
    }

    /// Whether the session is in the active list.
    pub async fn lists(&self, pair: Pair) -> bool {
        !self.places(pair).await.is_empty()
    }

    /// Whether the session is in the wake-up list.
    pub async fn sleeps(&self, pair: Pair) -> bool {
        let read = async |rows: &dyn Rows| reading::due(rows, SHARD, Bytes::new(), Time(u64::MAX)).await;
        self.ask(pair, read).await.due.iter().any(|(_, id)| *id == self.id)
    }

    /// A write that inserts the active-list row.
    pub fn listing(&self, place: ListPosition, timestamp: i64) -> Flight {
        Flight::new(vec![lists::list(SHARD, &self.id, (place, timestamp))])
    }

    /// A write that deletes the active-list row.
    pub fn unlisting(&self, place: ListPosition, timestamp: i64) -> Flight {
        Flight::new(vec![lists::unlist(SHARD, &self.id, place, timestamp)])
    }

    /// A write that schedules a wake-up.
    pub fn wakeup(&self, timestamp: i64) -> Flight {
        Flight::new(vec![lists::wake_at(SHARD, Time(1), &self.id, timestamp)])
    }

    /// A write that sets the active list's mark.
    pub fn mark(&self, from: ListPosition, timestamp: i64) -> Flight {
        Flight::new(vec![lists::mark_active(SHARD, from, timestamp)])
    }

    /// Deletes a fence, as a TTL or an operator might.
    pub async fn lose_fence(&self, of: FenceKey) {
        let lost = fences::mutations(of).into_iter().map(|mutation| match mutation {
            Mutation::Put { table, partition, clustering, timestamp, .. } => {
                Mutation::Delete { table, partition, clustering, timestamp: timestamp + 1 }
            }
            other => other,
        });
        self.land(&Flight::new(lost.collect()), &[0, 1, 2]).await;
    }
}

/// The topology that isolates the server outside `pair`.
fn without(pair: &[usize]) -> Links {
    let pair = pair.iter().copied().collect::<BTreeSet<_>>();
    Links::Without((0..3).find(|server| !pair.contains(server)).expect("one server is outside the pair"))
}
