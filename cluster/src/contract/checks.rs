//! The checks that every implementation of the replicated map must pass. Each restores all members before it
//! returns, so they can run in sequence.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{join, join_all};
use tokio::time::Instant;

use super::history::{CONTENDED_SHARDS, History};
use super::{
    Fixture, TIMEOUT, join_command, owner_and_epoch, poll_delay, propose_until_ok, wait_for_leader,
    wait_for_same_map,
};
use crate::View;
use crate::ownership::{Command, Incarnation, Outcome, Reason, Shard};

const PROPOSERS_PER_MEMBER: usize = 4;

/// Joins every member to the map, and checks that all shards have an owner.
pub async fn join_all_members(fixture: &dyn Fixture) {
    for at in 0..fixture.size() {
        let outcome = propose_until_ok(fixture, at, &join_command(at, at as u128)).await;
        assert!(matches!(outcome, Outcome::Joined(_)), "{outcome:?}");
    }
    let view = wait_for_same_map(fixture).await;
    assert!(view.map.shards().all(|(_, holding)| holding.owner.is_some()), "{view:?}");
}

/// Proposes at all members before, during and after `scenario`, and checks that the results are linearizable.
async fn under_load(fixture: &dyn Fixture, scenario: impl Future<Output = ()>) -> (History, Arc<View>) {
    let history = History::default();
    let lanes = (0..fixture.size()).flat_map(|at| (0..PROPOSERS_PER_MEMBER).map(move |lane| (at, lane)));
    let proposals = join_all(lanes.map(|(at, lane)| history.run(fixture, at, lane)));
    let script = async {
        wait_for_progress(&history).await;
        scenario.await;
        wait_for_progress(&history).await;
        history.stop();
    };
    join(proposals, script).await;
    let end = wait_for_same_map(fixture).await;
    history.check(&end);
    (history, end)
}

/// Waits until 20 more proposals have succeeded.
async fn wait_for_progress(history: &History) {
    let (wanted, until) = (history.success_count() + 20, Instant::now() + TIMEOUT);
    while history.success_count() < wanted {
        assert!(Instant::now() < until, "proposals have stopped succeeding");
        poll_delay().await;
    }
}

/// Without faults, concurrent proposals are linearizable and every change is reported to exactly one
/// proposer.
pub async fn linearizable_without_faults(fixture: &dyn Fixture) {
    let before = wait_for_same_map(fixture).await;
    let (history, end) = under_load(fixture, async {}).await;
    let counter = |view: &View| {
        (0..CONTENDED_SHARDS).map(|shard| owner_and_epoch(view, Shard(shard)).1.counter()).sum::<u32>()
    };
    let changes = (counter(&end) - counter(&before)) as usize;
    assert_eq!((history.success_count(), history.unknown_count()), (changes, 0));
}

/// A join that all members propose concurrently and repeatedly starts only one incarnation.
pub async fn join_is_idempotent(fixture: &dyn Fixture) {
    let before = wait_for_same_map(fixture).await.map.incarnations().len();
    let command = join_command(0, 0xb0a7);
    let twice = (0..fixture.size()).chain(0..fixture.size());
    let answers = join_all(twice.map(|at| propose_until_ok(fixture, at, &command))).await;
    assert!(answers.iter().all(|answer| *answer == answers[0]), "{answers:?}");
    let after = wait_for_same_map(fixture).await;
    assert_eq!(after.map.incarnations().len(), before + 1, "{:?}", after.map.incarnations());
    fence_evicted(fixture, &after).await;
}

/// Reports all evicted incarnations as fenced, so that they do not accumulate across checks.
async fn fence_evicted(fixture: &dyn Fixture, view: &View) {
    let unfenced: Vec<Incarnation> = view.map.unfenced().collect();
    for incarnation in unfenced {
        propose_until_ok(fixture, 0, &Command::Fenced { incarnation }).await;
    }
}

/// Killing the leader under load loses no acknowledged proposal. Returns the failover time.
pub async fn survives_leader_kill(fixture: &dyn Fixture) -> Duration {
    let leader = wait_for_leader(fixture).await;
    let mut failover_time = Duration::ZERO;
    under_load(fixture, async {
        let began = Instant::now();
        fixture.kill(leader).await;
        wait_for_failover(fixture, leader).await;
        failover_time = began.elapsed();
        fixture.start(leader).await;
    })
    .await;
    failover_time
}

/// Isolating the leader under load loses no acknowledged proposal. Returns the failover time, or `None` if
/// the fixture cannot partition its network.
pub async fn survives_leader_isolation(fixture: &dyn Fixture) -> Option<Duration> {
    if !fixture.can_partition() {
        return None;
    }
    let leader = wait_for_leader(fixture).await;
    let mut failover_time = Duration::ZERO;
    under_load(fixture, async {
        let began = Instant::now();
        fixture.isolate(leader);
        wait_for_failover(fixture, leader).await;
        failover_time = began.elapsed();
        // An isolated leader must acknowledge nothing, even if it still considers itself the leader.
        let alone = fixture.member(leader).expect("the isolated leader should be running");
        let (owner, _) = owner_and_epoch(&alone.map(), Shard(0));
        let eviction = Command::Evict {
            incarnation: owner.expect("shard 0 should have an owner"),
            reason: Reason::Silent,
        };
        let outcome = alone.propose(eviction, Duration::from_millis(300)).await;
        assert!(outcome.is_err(), "a proposal succeeded at an isolated member: {outcome:?}");
        fixture.heal();
    })
    .await;
    // The eviction that the isolated leader proposed may have been committed after the partition healed.
    rejoin_evicted(fixture).await;
    Some(failover_time)
}

async fn rejoin_evicted(fixture: &dyn Fixture) {
    let view = wait_for_same_map(fixture).await;
    for at in 0..fixture.size() {
        let node = view.map.nodes().get(&super::name_of(at)).expect("the node should have joined");
        if !view.map.state(node.incarnation).is_some_and(crate::ownership::State::can_own_shards) {
            propose_until_ok(fixture, at, &join_command(at, u128::from(node.incarnation.0) << 32)).await;
        }
    }
    let view = wait_for_same_map(fixture).await;
    fence_evicted(fixture, &view).await;
}

/// Waits until a proposal succeeds at a member other than `excluded`.
async fn wait_for_failover(fixture: &dyn Fixture, excluded: usize) {
    let other =
        (0..fixture.size()).find(|at| *at != excluded).expect("the group should have a second member");
    // This command changes nothing; only its response matters.
    let outcome = propose_until_ok(fixture, other, &Command::SetLevel { level: 0 }).await;
    assert_eq!(outcome, Outcome::Unchanged);
}

/// The map survives killing and restarting all members.
pub async fn survives_full_restart(fixture: &dyn Fixture) {
    let before = wait_for_same_map(fixture).await;
    for at in 0..fixture.size() {
        fixture.kill(at).await;
    }
    for at in 0..fixture.size() {
        fixture.start(at).await;
    }
    wait_for_leader(fixture).await;
    let after = wait_for_same_map(fixture).await;
    assert_eq!(before.map, after.map);
    under_load(fixture, async {}).await;
}

/// Kills, isolates and restores members under load, in an order determined by `seed`. A majority always stays
/// available.
pub async fn survives_random_faults(fixture: &dyn Fixture, seed: u64, steps: usize) {
    println!("storm of {} members, seed {seed}", fixture.size());
    let mut rng = Rng(seed);
    let mut outages = Outages::default();
    let scenario = async {
        for _ in 0..steps {
            outages.fail_or_restore(fixture, &mut rng).await;
            poll_delay().await;
        }
        outages.restore(fixture).await;
    };
    let (history, _) = under_load(fixture, scenario).await;
    println!("{} answers, {} outcomes unknown", history.success_count(), history.unknown_count());
}

/// A SplitMix64 random number generator.
struct Rng(u64);

impl Rng {
    fn below(&mut self, end: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        usize::try_from((mixed ^ (mixed >> 31)) >> 33).unwrap_or(0) % end
    }
}

#[derive(Debug, Default)]
struct Outages {
    killed: Vec<usize>,
    isolated: Vec<usize>,
}

impl Outages {
    async fn fail_or_restore(&mut self, fixture: &dyn Fixture, rng: &mut Rng) {
        let at = rng.below(fixture.size());
        let away = self.killed.len() + self.isolated.len();
        let is_away = self.killed.contains(&at) || self.isolated.contains(&at);
        if is_away || 2 * (away + 1) >= fixture.size() {
            wait_for_leader(fixture).await;
            return self.restore(fixture).await;
        }
        if fixture.can_partition() && rng.below(2) == 0 {
            fixture.isolate(at);
            self.isolated.push(at);
        } else {
            fixture.kill(at).await;
            self.killed.push(at);
        }
    }

    async fn restore(&mut self, fixture: &dyn Fixture) {
        fixture.heal();
        self.isolated.clear();
        for at in std::mem::take(&mut self.killed) {
            fixture.start(at).await;
        }
    }
}
