//! Runs the checks of `holdfast_cluster::contract` on three and five real Raft members, over channels and
//! TCP. To see the measurements, run `cargo test -p holdfast-cluster --test contract -- --nocapture`.

#![expect(clippy::disallowed_methods, reason = "these tests spawn tasks directly on tokio")]

#[cfg(test)]
mod fixture;
#[cfg(test)]
mod foreign_pipes;
#[cfg(test)]
mod latency;
#[cfg(test)]
mod members;
#[cfg(test)]
mod rate;
#[cfg(test)]
mod zones;

use std::time::Duration;

use fixture::{Members, TransportKind, format_times};
use holdfast_cluster::contract::{self, Fixture};
use holdfast_cluster::transport::local::Network;
use tokio::sync::Mutex;

/// Serializes the tests that measure time.
static SERIAL: Mutex<()> = Mutex::const_new(());

async fn keeps_the_contract(kind: TransportKind, size: usize) {
    let _guard = SERIAL.lock().await;
    let members = Members::new(kind, size).bootstrapped(16).await.all_voters().await;
    let fixture: &dyn Fixture = &members;
    contract::join_all_members(fixture).await;
    contract::linearizable_without_faults(fixture).await;
    contract::join_is_idempotent(fixture).await;
    let mut killed = Vec::<Duration>::new();
    for _ in 0..3 {
        killed.push(contract::survives_leader_kill(fixture).await);
    }
    println!("{size} members: leader killed, the new leader responded after {}", format_times(&killed));
    if let Some(gap) = contract::survives_leader_isolation(fixture).await {
        println!("{size} members: leader cut off, the new leader responded after {} ms", gap.as_millis());
    }
    contract::survives_full_restart(fixture).await;
    members.stop_all().await;
}

/// The seeds of the random fault tests, which `HOLDFAST_STORM` overrides.
fn seeds() -> Vec<u64> {
    let named = std::env::var("HOLDFAST_STORM").unwrap_or_else(|_| "1 2 3".to_owned());
    named.split_whitespace().map(|seed| seed.parse().expect("HOLDFAST_STORM must list numbers")).collect()
}

/// To reproduce a failure: `HOLDFAST_STORM=seed cargo test -p holdfast-cluster --test contract storms`.
async fn run_random_faults(kind: TransportKind, size: usize) {
    let _guard = SERIAL.lock().await;
    let members = Members::new(kind, size).bootstrapped(16).await.all_voters().await;
    contract::join_all_members(&members).await;
    for seed in seeds() {
        contract::survives_random_faults(&members, seed, 12).await;
    }
    members.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn storms_over_channels() {
    run_random_faults(TransportKind::Local(Network::default()), 5).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn storms_over_tcp() {
    run_random_faults(TransportKind::Tcp, 3).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn three_members_over_channels() {
    keeps_the_contract(TransportKind::Local(Network::default()), 3).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn five_members_over_channels() {
    keeps_the_contract(TransportKind::Local(Network::default()), 5).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn three_members_over_tcp() {
    keeps_the_contract(TransportKind::Tcp, 3).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn five_members_over_tcp() {
    keeps_the_contract(TransportKind::Tcp, 5).await;
}
