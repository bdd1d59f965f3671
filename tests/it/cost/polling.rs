//! Changes reach every node within a second, although idle nodes do not read them.

use std::time::Duration;

use bytes::Bytes;
use holdfast_base::types::AgentId;
use holdfast_config::center::sign_in::Revocation;
use holdfast_runtime::Runtime as _;
use holdfast_store::rows::{Mutation, Table};

use super::NEWEST_LEVELS;
use super::cluster::{Cluster, START};
use crate::support::node::center;

const REVISIONS: Bytes = Bytes::from_static(b"revisions");
/// Milliseconds after which nodes no longer expect an announced change.
const QUIET_AFTER_MS: u64 = 12_000;

fn revocation(device: &str) -> Revocation {
    Revocation { agent: AgentId("ann".into()), device: Some(device.into()), cutoff: START.plus(86_400_000) }
}

/// A line holds a row's partition, and its clustering key, timestamp and value.
pub fn assert_golden(partition: &str, clustering: &[u8], (timestamp, value): &(i64, Bytes)) {
    let bytes = [clustering, &timestamp.to_be_bytes()[..], &value[..]].concat();
    let line = format!("{partition} {}", bytes.iter().map(|byte| format!("{byte:02x}")).collect::<String>());
    assert!(include_str!("../../golden/index_marks_v1.hex").lines().any(|known| known == line), "{line}");
}

async fn assert_revoked_within_a_second(cluster: &Cluster, device: &str) {
    cluster.advance_ms(990).await;
    for node in &cluster.nodes {
        let cutoff = node.router.access().expect("a node").revocation_cutoff(&AgentId("ann".into()), device);
        assert!(cutoff.is_some(), "{device}");
    }
    cluster.advance_ms(QUIET_AFTER_MS).await;
}

#[tokio::test(start_paused = true)]
async fn a_stored_revocation_arrives_even_if_its_writer_is_killed() {
    let mixed = Cluster::start([6, NEWEST_LEVELS[1], NEWEST_LEVELS[2]]).await;
    let cluster = Cluster::start(NEWEST_LEVELS).await;
    for cluster in [&mixed, &cluster] {
        let device = "entry";
        cluster.store.hang_swap_after(0);
        tokio::select! {
            _ = cluster.nodes[0].router.revoke(revocation(device)) => panic!("the writer must hang"),
            () = cluster.clock.sleep(Duration::from_millis(5)) => {}
        }
        assert_revoked_within_a_second(cluster, device).await;
    }

    // A writer whose clock was far ahead must not hide later announcements.
    let cluster = mixed;
    // The topic of the bucket with ann's revocations.
    let clustering = Bytes::from_static(&[97]);
    let timestamp = 1_i64 << 48;
    let table = Table::RecordIndex;
    let value = Bytes::copy_from_slice(&timestamp.to_be_bytes());
    let store = &cluster.store.inner;
    store.apply(Mutation::Put {
        table,
        partition: REVISIONS,
        clustering: clustering.clone(),
        value,
        timestamp,
    });
    cluster.nodes[1].router.revoke(revocation("acknowledged")).await.unwrap();
    assert_revoked_within_a_second(&cluster, "acknowledged").await;
    assert_golden("revisions", &clustering, &store.table(table)[&(REVISIONS, clustering.clone())]);
}

#[tokio::test(start_paused = true)]
async fn sign_outs_are_followed_without_paxos() {
    let cluster = Cluster::start(NEWEST_LEVELS).await;
    let store = &cluster.store;
    let writer = &cluster.nodes[0].router;
    let (committed, _) = (store.committed_reads(), store.take_reads());
    writer.revoke(revocation("desk")).await.unwrap();
    assert_revoked_within_a_second(&cluster, "desk").await;
    let reads = store.take_reads().into_iter().filter(|slice| slice.partition.starts_with(b"revocations"));
    let (whole, buckets): (Vec<_>, Vec<_>) = reads.partition(|slice| slice.to.is_none());
    assert_eq!(buckets.len() + 1, store.committed_reads() - committed, "and one for the push devices");
    assert!((3..=6).contains(&whole.len()), "{} serial reads on three nodes", whole.len());

    let agent = |number: u32| AgentId(format!("agent{number}"));
    let minute = async {
        for number in 0..300 {
            writer.revoke(Revocation { agent: agent(number), ..revocation("desk") }).await.unwrap();
            let signs_in = &cluster.nodes[1].router;
            signs_in.refresh_revocations_of(&agent(number)).await.unwrap();
            assert!(signs_in.access().unwrap().revocation_cutoff(&agent(number), "desk").is_some());
            let polls = cluster.nodes[2].router.access().unwrap();
            assert!(number < 4 || polls.revocation_cutoff(&agent(number - 4), "desk").is_some());
            cluster.advance_ms(200).await;
        }
    };
    let ((), cost) = cluster.measure_cost(minute).await;
    assert!(cost.paxos() <= 300 + 30, "one for each sign-out, and those of an idle minute: {cost:?}");
}

#[tokio::test(start_paused = true)]
async fn versions_passwords_and_responses_arrive_within_a_second() {
    let cluster = Cluster::start(NEWEST_LEVELS).await;
    let writer = &cluster.nodes[0].router;
    let reader = &cluster.nodes[1].router;
    let ann = AgentId("ann".into());
    writer.apply_center(1, center() + "# changed\n").await.unwrap();
    cluster.advance_ms(1_000).await;
    assert_eq!(reader.center().version, 2);

    cluster.advance_ms(QUIET_AFTER_MS).await;
    let old = writer.center().agents[&ann].password.clone();
    assert_eq!(writer.change_password(ann.clone(), old, "new".into()).await, Ok(true));
    writer.set_away_until(ann.clone(), Some("2099-03-01".into())).await.unwrap();
    writer.apply_responses(0, "# none\n".into()).await.unwrap();
    cluster.advance_ms(1_000).await;
    assert_eq!(reader.center().agents[&ann].effective_password_hash(), "new");
    assert_eq!(reader.center().agents[&ann].away_until.as_deref(), Some("2099-03-01"));
    assert_eq!(reader.standard_responses().version, 1);
}
