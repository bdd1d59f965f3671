//! Jobs are dropped or evicted at random moments, on a slow store that loses requests and responses, while
//! holds race against their batches.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::join;
use holdfast_base::types::{AgentId, JournalId, SessionId};
use holdfast_config::center::Center;
use holdfast_domain::agent::event::AgentEvent;
use holdfast_domain::session::event::Event;
use holdfast_privacy::api::{ErasureStatus, NewErasure, NewLegalHold};
use holdfast_privacy::{JobEvent, Privacy, PrivacyError};
use holdfast_runtime::Runtime;
use holdfast_shard_api::background::{Journal, JournalSource, SourceError, SourceResult};
use holdfast_store::rows::{
    Batch, BoxFuture, FenceKey, FenceState, Page, ReadError, Rows, Slice, SwapOutcome, Table, WriteError,
    WriteRejection,
};
use parking_lot::Mutex;
use proptest::prelude::Rng;
use proptest::test_runner::{RngAlgorithm, TestRng};

use super::world::{World, by, center_toml, contact_erasure, contact_hold, service_hold, session_hold};

const SEEDS: u8 = 50;

/// The outcomes of a call. Any higher number is a success too.
const REQUEST_LOST: u64 = 0;
const RESPONSE_LOST: u64 = 1;
const SUCCESS: u64 = 2;

/// A node's view of the store: every call takes a while, and one in 40 fails, before or after it takes
/// effect.
#[derive(Clone)]
struct FlakyStore {
    source: Arc<dyn JournalSource>,
    random: Arc<Mutex<TestRng>>,
    /// If set, compare-and-set calls cycle through these outcomes, and reads succeed.
    scripted_outcomes: Option<Arc<Mutex<Vec<u64>>>>,
}

fn scripted(world: &World, outcomes: &[u64]) -> Privacy {
    let random = Arc::new(Mutex::new(TestRng::from_seed(RngAlgorithm::ChaCha, &[0; 32])));
    let script = Some(Arc::new(Mutex::new(outcomes.to_vec())));
    Privacy::new(
        Arc::new(FlakyStore { source: world.router.journals(), random, scripted_outcomes: script }),
        &world.router.secret(),
    )
}

impl FlakyStore {
    fn read_outcome(&self) -> u64 {
        if self.scripted_outcomes.is_some() { SUCCESS } else { self.random_below(80) }
    }

    fn swap_outcome(&self) -> u64 {
        let Some(script) = &self.scripted_outcomes else { return self.random_below(80) };
        let mut script = script.lock();
        let outcome = script[0];
        script.rotate_left(1);
        outcome
    }

    fn random_below(&self, limit: u64) -> u64 {
        self.random.lock().next_u64() % limit
    }

    fn pause(&self, limit: u64) -> BoxFuture<()> {
        self.source.runtime().sleep(Duration::from_millis(self.random_below(limit)))
    }

    fn call<T: Send + 'static, E: Send + 'static>(
        &self,
        outcome: u64,
        error: E,
        work: impl FnOnce(&dyn Rows) -> BoxFuture<Result<T, E>> + Send + 'static,
    ) -> BoxFuture<Result<T, E>> {
        let this = self.clone();
        Box::pin(async move {
            this.pause(8).await;
            if outcome == REQUEST_LOST {
                return Err(error);
            }
            let result = work(&*this.source.rows()).await;
            this.pause(8).await;
            if outcome == RESPONSE_LOST { Err(error) } else { result }
        })
    }
}

impl Rows for FlakyStore {
    fn input_rejection(&self) -> Option<WriteRejection> {
        None
    }

    fn write(&self, _: Batch) -> BoxFuture<Result<(), WriteError>> {
        unreachable!("the table changes only by compare-and-set")
    }

    fn read(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        // A pass reads the lists of many empty months.
        if slice.table == Table::RecordIndex {
            return self.source.rows().read(slice);
        }
        self.call(self.read_outcome(), ReadError("lost".into()), |rows| rows.read(slice))
    }

    fn check_fence(&self, key: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        self.source.rows().check_fence(key)
    }

    fn fence(&self, key: FenceKey) -> BoxFuture<Result<(), WriteError>> {
        self.source.rows().fence(key)
    }

    fn compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> BoxFuture<Result<SwapOutcome, WriteError>> {
        self.call(self.swap_outcome(), WriteError::Unknown("lost".into()), move |rows| {
            rows.compare_and_set(table, key, expected, value)
        })
    }
}

impl JournalSource for FlakyStore {
    fn rows(&self) -> Arc<dyn Rows> {
        Arc::new(self.clone())
    }

    fn runtime(&self) -> Arc<dyn Runtime> {
        self.source.runtime()
    }

    fn center(&self) -> Arc<Center> {
        self.source.center()
    }

    fn center_version(&self, version: u64) -> SourceResult<Arc<Center>> {
        self.source.center_version(version)
    }

    fn agents(&self) -> BoxFuture<Result<BTreeSet<AgentId>, SourceError>> {
        self.source.agents()
    }

    fn session_journal(&self, id: SessionId) -> SourceResult<Journal<Event>> {
        self.source.session_journal(id)
    }

    fn agent_day(&self, agent: AgentId, run: u32) -> SourceResult<Journal<AgentEvent>> {
        self.source.agent_day(agent, run)
    }
}

/// Retries as a client does after a 503.
async fn retry<T>(call: impl AsyncFn() -> Result<T, PrivacyError>) -> Result<T, PrivacyError> {
    loop {
        match call().await {
            Err(PrivacyError::Unavailable(_)) => {}
            other => return other,
        }
    }
}

/// How often a hold protected a conversation, and how often it came during its erasure.
#[derive(Default)]
struct RaceCounts {
    won: usize,
    lost: usize,
}

/// Places a hold at a random moment, and returns the conversations that it promises to protect.
async fn place_racing_hold(
    world: &World,
    flaky: &FlakyStore,
    (hold, covered): (NewLegalHold, Vec<SessionId>),
    races: &Mutex<RaceCounts>,
) -> Vec<SessionId> {
    let privacy = Privacy::new(Arc::new(flaky.clone()), &world.router.secret());
    let mut protected = Vec::new();
    flaky.pause(800).await;
    let key = format!("{hold:?}");
    let Ok(placed) = retry(async || privacy.place_hold(by(&key), &hold).await).await else {
        return protected;
    };
    for session in covered {
        if placed.already_erasing.contains(&session.to_string()) {
            races.lock().lost += 1;
        } else if world.are_erased([session]).await == [false] {
            races.lock().won += 1;
            protected.push(session);
        }
    }
    protected
}

async fn run(seed: u8, races: &Mutex<RaceCounts>) {
    let world = World::new().await;
    let random = Arc::new(Mutex::new(TestRng::from_seed(RngAlgorithm::ChaCha, &[seed; 32])));
    let flaky = FlakyStore { source: world.router.journals(), random, scripted_outcomes: None };
    let privacy = Privacy::new(Arc::new(flaky.clone()), &world.router.secret());
    let requested = [world.archived_chat("sales", "ada").await, world.open_chat("sales", "ada").await];
    let expired = [world.archived_chat("support", "bob").await, world.archived_chat("support", "cy").await];
    let untouched = world.archived_chat("sales", "di").await;
    let ada = world.contact_of(requested[0]).await;
    let holds = [
        (session_hold(requested[1]), vec![requested[1]]),
        (contact_hold(ada), requested.to_vec()),
        (contact_hold(world.contact_of(expired[0]).await), vec![expired[0]]),
        (service_hold("support"), expired.to_vec()),
    ];
    let new = NewErasure { confirmed_count: Some(2), ..contact_erasure(ada) };
    let id = retry(async || privacy.request_erasure(by("key"), &new).await).await.unwrap().id;
    world.configure(center_toml("keep = '1s'", "retention_delay = '0s'")).await;
    world.wait_secs(2).await;

    let failovers = async {
        let mut evicted = Vec::new();
        for _ in 0..6 {
            let job = world.start_job_with(privacy.clone());
            flaky.pause(700).await;
            job.fence();
            evicted.extend((flaky.random_below(3) == 0).then_some(job));
        }
        evicted
    };
    let racing = holds
        .into_iter()
        .filter(|_| flaky.random_below(2) == 0)
        .map(|hold| place_racing_hold(&world, &flaky, hold, races));
    let (_evicted, protected) = join(failovers, futures_util::future::join_all(racing)).await;
    let _job = world.start_job();
    world.run_pass().await;
    world
        .clock
        .wait_until("the request", async || world.erasure(&id).await.status != ErasureStatus::Running)
        .await;
    for session in protected.concat() {
        assert_eq!(world.are_erased([session]).await, [false], "seed {seed}: a held conversation was erased");
    }

    for hold in world.privacy.holds().await.unwrap().holds {
        world.privacy.release_hold(&hold.id).await.unwrap();
    }
    world.run_pass().await;
    let erasure = world.wait_for_status(&id, ErasureStatus::Complete).await;
    world.wait_secs(2).await;
    assert_eq!((erasure.erased, world.certificate_payload(&id).await.conversations), (2, 2), "seed {seed}");
    assert_eq!(world.privacy.erasures(None).await.unwrap().erasures.len(), 1, "seed {seed}");
    let events = world.ports.events.lock().clone();
    let certified = JobEvent::Certified(Box::new(erasure));
    assert!(events.contains(&certified), "seed {seed}: {certified:?} is not among {events:?}");
    assert!(
        !["ada@", "secret of bob", "secret of cy"].iter().any(|text| world.contains_text(text)),
        "seed {seed}"
    );
    assert_eq!(world.are_erased([untouched]).await, [false], "seed {seed}");
    let all = [requested, expired].concat().into_iter().map(JournalId::Session).collect();
    assert_eq!(*world.ports.finalized.lock(), all, "seed {seed}");
    world.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_hold_wins_or_says_that_it_lost_and_a_successor_finishes_the_rest() {
    let races = Mutex::<RaceCounts>::default();
    for seed in 0..SEEDS {
        run(seed, &races).await;
    }
    let RaceCounts { won, lost } = races.into_inner();
    assert!(won >= 5 && lost >= 5, "the holds won {won} and lost {lost} races");
}

#[tokio::test(start_paused = true)]
async fn a_pass_skips_nothing_when_writes_time_out() {
    for fault in [REQUEST_LOST, RESPONSE_LOST] {
        let world = World::new().await;
        let session = world.archived_chat("support", "ada").await;
        world.wait_secs(2).await;
        world.configure(center_toml("keep = '1s'", "retention_delay = '0s'")).await;
        let _job = world.start_job_with(scripted(&world, &[fault, SUCCESS]));
        let pass = world.finished_pass().await;
        assert_eq!((pass.conversations, pass.failed, world.are_erased([session]).await), (1, 0, [true]));
    }
}

#[tokio::test(start_paused = true)]
async fn a_write_that_keeps_timing_out_fails() {
    let world = World::new().await;
    let result = scripted(&world, &[REQUEST_LOST]).request_pass().await;
    assert!(matches!(result, Err(PrivacyError::Unavailable(_))), "{result:?}");
}

#[tokio::test(start_paused = true)]
async fn a_pass_does_not_take_a_round_trip_for_each_contact_bucket() {
    let world = World::new().await;
    world.configure(center_toml("", "retention_delay = '0s'\ncontacts_keep = '1m'")).await;
    let job = world.start_job();
    world.finished_pass().await;
    drop(job);

    world.privacy.request_pass().await.unwrap();
    let began = world.clock.now();
    let _job = world.start_job_with(scripted(&world, &[SUCCESS]));
    assert_eq!(world.finished_pass().await.failed, 0);
    let elapsed = world.clock.now().since(began);
    assert!(elapsed < 1_500, "{elapsed} ms for 256 reads of about 7 ms");
}
