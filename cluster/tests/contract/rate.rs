//! Prints the throughput and latency of proposals. It fails only if a proposal does.

use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::time::{Duration, Instant};

use futures_util::future::join_all;
use holdfast_cluster::contract::{Fixture, TIMEOUT, join_all_members, join_command, wait_for_leader};
use holdfast_cluster::ownership::Outcome;
use holdfast_cluster::transport::local::Network;

use crate::SERIAL;
use crate::fixture::{Members, TransportKind};

/// Makes `lanes` concurrent proposals at one member. They are duplicate joins, so the map does not grow.
async fn measure(members: &Members, at: usize, lanes: usize) -> String {
    // A debug build makes few proposals, because its timings are not meaningful.
    const PROPOSALS_PER_LANE: u64 = if cfg!(debug_assertions) { 10 } else { 150 };
    let cluster = members.cluster(at);
    let slowest = AtomicU64::new(0);
    let began = Instant::now();
    let lane = |_| async {
        for _ in 0..PROPOSALS_PER_LANE {
            let asked = Instant::now();
            let answer = cluster.propose(join_command(0, 0), TIMEOUT).await;
            assert!(matches!(answer, Ok(Outcome::Joined(_))), "{answer:?}");
            slowest.fetch_max(u64::try_from(asked.elapsed().as_micros()).unwrap_or(u64::MAX), Relaxed);
        }
    };
    join_all((0..lanes).map(lane)).await;
    let (count, took) = (lanes as f64 * PROPOSALS_PER_LANE as f64, began.elapsed());
    let mean = Duration::from_secs_f64(took.as_secs_f64() * lanes as f64 / count);
    let rate = count / took.as_secs_f64();
    format!("{lanes:3} at once: {rate:6.0}/s, mean {mean:?}, slowest {} µs", slowest.load(Relaxed))
}

async fn print_rates(label: &str, kind: TransportKind) {
    let _guard = SERIAL.lock().await;
    let members = Members::new(kind, 3).bootstrapped(16).await.all_voters().await;
    join_all_members(&members).await;
    let leader = wait_for_leader(&members).await;
    for (role, at) in [("leader", leader), ("follower", (leader + 1) % members.size())] {
        for lanes in [1, 64] {
            println!("{label}, at the {role}, {}", measure(&members, at, lanes).await);
        }
    }
    members.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn proposals_over_channels() {
    print_rates("channels", TransportKind::Local(Network::default())).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn proposals_over_tcp() {
    print_rates("tcp", TransportKind::Tcp).await;
}
