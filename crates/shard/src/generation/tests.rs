//! The cluster row: compatibility with other releases, and the recorded replication.

use super::*;

#[test]
fn the_golden_row_stays_readable() {
    let path = format!("{}/../../tests/golden/cluster_v1.hex", env!("CARGO_MANIFEST_DIR"));
    let text = std::fs::read_to_string(path).expect("the golden file should be readable");
    let line = text.trim().strip_prefix("cluster ").expect("the line should start with `cluster`");
    let row: Vec<u8> =
        (0..line.len() / 2).map(|at| u8::from_str_radix(&line[2 * at..2 * at + 2], 16).unwrap()).collect();
    let cluster =
        ClusterRow { generation: 9, fenced_below: 8, shard_count: 256, secret: [7; 32], replication: None };
    assert_eq!(ClusterRow::read(&row).unwrap(), cluster);
    assert_eq!(ClusterRow::read(&cluster.to_bytes()).unwrap(), cluster);
}

#[test]
fn a_row_with_its_replication_round_trips() {
    let replication = Some("dc1:3".to_owned());
    let cluster =
        ClusterRow { generation: 9, fenced_below: 8, shard_count: 256, secret: [7; 32], replication };
    assert_eq!(ClusterRow::read(&cluster.to_bytes()).unwrap(), cluster);
}

fn block_on<T>(future: impl Future<Output = T>) -> T {
    tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .expect("the runtime should start")
        .block_on(future)
}

#[test]
fn the_replication_is_recorded_once_and_changed_only_explicitly() {
    let directory = tempfile::tempdir().expect("a temporary directory should be created");
    let store =
        holdfast_store::rows::embedded::open(holdfast_store::rows::embedded::Options::new(directory.path()));
    let rows = store.expect("the store should open");
    block_on(async {
        record_replication(&*rows, "dc1:3", WriteMode::IfUnset)
            .await
            .expect("a missing cluster row is not an error");
        start_generation(&*rows, 4, [1; 32]).await.expect("the first generation should start");
        record_replication(&*rows, "dc1:3", WriteMode::IfUnset).await.expect("the write should succeed");
        record_replication(&*rows, "dc1:5", WriteMode::IfUnset).await.expect("the no-op should succeed");
        let cluster_row =
            start_generation(&*rows, 4, [2; 32]).await.expect("the second generation should start");
        assert_eq!(cluster_row.replication.as_deref(), Some("dc1:3"));
        assert_eq!((cluster_row.generation, cluster_row.secret), (2, [1; 32]));
        record_replication(&*rows, "dc1:5", WriteMode::Force).await.expect("the write should succeed");
        let stored = read_cluster(&*rows)
            .await
            .expect("the read should succeed")
            .expect("the cluster row should exist");
        assert_eq!(stored, ClusterRow { replication: Some("dc1:5".into()), ..cluster_row });
    });
}

#[test]
fn a_generation_can_be_taken_from_a_row_of_a_later_release() {
    let directory = tempfile::tempdir().expect("a temporary directory should be created");
    let store =
        holdfast_store::rows::embedded::open(holdfast_store::rows::embedded::Options::new(directory.path()));
    let rows = store.expect("the store should open");
    let now =
        ClusterRow { generation: 3, fenced_below: 3, shard_count: 4, secret: [7; 32], replication: None };
    let mut later = now.to_bytes().to_vec();
    later[1] += 1;
    later.extend([0x18, 40, 0x01]);
    block_on(async {
        let made = rows
            .compare_and_set(Table::Cluster, key(), None, later.into())
            .await
            .expect("the write should succeed");
        assert_eq!(made, SwapOutcome::Won);
        assert_eq!(
            start_generation(&*rows, 4, [1; 32])
                .await
                .expect("taking a generation should succeed")
                .generation,
            4
        );
    });
}
