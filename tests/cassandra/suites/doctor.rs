//! Tests that the preflight checks of `holdfast doctor` detect violated assumptions on a real cluster.

use std::sync::Arc;
use std::time::Duration;

use holdfast_cassandra::preflight::checks::CHECK_CODES;
use holdfast_cassandra::preflight::{self, ClusterConfig, Facts, Finding, Severity};
use holdfast_cassandra::{Cassandra, no_check};
use holdfast_shard::generation::{self, GenerationError, WriteMode};

use super::fresh::FreshKeyspace;

async fn diagnose(fresh: &FreshKeyspace, change: impl FnOnce(&mut ClusterConfig)) -> (Facts, Vec<Finding>) {
    let mut cluster_config = ClusterConfig {
        datacenter: fresh.options.datacenter.clone(),
        keyspace: fresh.options.keyspace.clone(),
        shards: 256,
        contact_points: fresh.options.contact_points.clone(),
        allow_unsynced_commitlog: true,
    };
    change(&mut cluster_config);
    let result = preflight::check(&fresh.session, &fresh.runtime, cluster_config, None).await;
    let (facts, findings) = result.expect("Cassandra should be reachable");
    assert_eq!(findings.iter().map(|finding| finding.code).collect::<Vec<_>>(), CHECK_CODES);
    (facts, findings)
}

#[track_caller]
fn assert_finding(findings: &[Finding], code: &str, severity: Severity, words: &str) {
    let found = findings.iter().find(|finding| finding.code == code).expect("every code has a finding");
    assert!(found.severity == severity && found.message.contains(words), "{found}");
}

async fn store(fresh: &FreshKeyspace) -> Arc<Cassandra> {
    let store = Cassandra::open(fresh.runtime.clone(), fresh.options.clone(), no_check());
    store.wait_until_available().await;
    store
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn inspects_cluster_before_and_after_first_start() {
    let Some(fresh) = FreshKeyspace::for_test("looked").await else { return };
    let (_, findings) = diagnose(&fresh, |_| {}).await;
    assert_finding(&findings, "schema", Severity::Refuse, "run holdfast schema apply");
    assert_finding(&findings, "strategy", Severity::Refuse, "does not exist");

    fresh.apply_schema().await;
    let (facts, findings) = diagnose(&fresh, |_| {}).await;
    assert_finding(&findings, "schema", Severity::Ok, "complete");
    assert_finding(&findings, "redundancy", Severity::Warn, "no redundancy");
    assert_finding(&findings, "shards", Severity::Ok, "no node has started yet");
    for code in
        ["ttl", "read_repair", "gc_grace", "compaction", "fences", "durable_writes", "datacenter", "servers"]
    {
        assert_finding(&findings, code, Severity::Ok, "");
    }
    // The test servers expose their version and settings.
    assert_finding(&findings, "versions", Severity::Ok, "Apache Cassandra ");
    for (server, info) in facts.responding_servers() {
        for name in
            ["commitlog_sync", "tombstone_failure_threshold", "hinted_handoff_enabled", "max_mutation_size"]
        {
            assert!(info.settings.contains_key(name), "{} did not report {name}: {info:?}", server.address);
        }
        assert!(info.clock_ahead_ms.abs() < 2_000, "{info:?}");
    }

    let store = store(&fresh).await;
    for generation in 1..=2 {
        let cluster_row =
            generation::start_generation(&*store, 256, [9; 32]).await.expect("a generation should start");
        assert_eq!(cluster_row.generation, generation);
    }
    let (facts, findings) = diagnose(&fresh, |_| {}).await;
    assert_finding(&findings, "generation", Severity::Ok, "generation 2");
    assert_finding(&findings, "fences", Severity::Ok, "of generation 1");
    assert_eq!(facts.cluster.as_ref().map(|cluster| cluster.generation), Some(2));
    let (_, findings) = diagnose(&fresh, |cluster_config| cluster_config.shards = 64).await;
    assert_finding(&findings, "shards", Severity::Refuse, "created with 256 shards");
    let refused = generation::start_generation(&*store, 64, [9; 32]).await;
    assert!(
        matches!(refused, Err(GenerationError::ShardCountMismatch { stored: 256, wanted: 64 })),
        "{refused:?}"
    );
    store.close();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn detects_altered_table_options() {
    let Some(fresh) = FreshKeyspace::for_test("operator").await else { return };
    fresh.apply_schema().await;
    let store = store(&fresh).await;
    for _ in 0..2 {
        generation::start_generation(&*store, 256, [9; 32]).await.expect("a generation should start");
    }
    fresh.run("ALTER TABLE @.fences WITH default_time_to_live = 86400").await;
    fresh.run("ALTER TABLE @.journal WITH read_repair = 'NONE'").await;
    fresh.run("ALTER TABLE @.active_sessions WITH gc_grace_seconds = 864000").await;
    fresh.run("ALTER TABLE @.journal WITH compaction = {'class': 'TimeWindowCompactionStrategy'}").await;
    let (_, findings) = diagnose(&fresh, |_| {}).await;
    assert_finding(&findings, "ttl", Severity::Refuse, "fences has default_time_to_live = 86400");
    assert_finding(&findings, "read_repair", Severity::Warn, "journal has read_repair = 'NONE'");
    assert_finding(
        &findings,
        "gc_grace",
        Severity::Warn,
        "active_sessions has gc_grace_seconds = 864000 instead of",
    );
    assert_finding(&findings, "compaction", Severity::Warn, "journal has TimeWindowCompactionStrategy");

    // Fences that are written while the table has a default TTL keep that TTL after the option is reset.
    generation::start_generation(&*store, 256, [9; 32]).await.expect("a generation should start");
    fresh.run("ALTER TABLE @.fences WITH default_time_to_live = 0").await;
    let (_, findings) = diagnose(&fresh, |_| {}).await;
    assert_finding(&findings, "ttl", Severity::Ok, "");
    assert_finding(&findings, "fences", Severity::Refuse, "of generation 2 have a TTL");
    fresh.run("DELETE FROM @.fences WHERE bucket = 0x0000000203").await;
    generation::start_generation(&*store, 256, [9; 32]).await.expect("a generation should start");
    fresh.run("DELETE FROM @.fences WHERE bucket = 0x0000000305").await;
    let (_, findings) = diagnose(&fresh, |_| {}).await;
    assert_finding(&findings, "fences", Severity::Refuse, "1 fences of generation 3 are missing");
    // Restore the missing fence as the runbook describes.
    fresh
        .run("INSERT INTO @.fences (bucket, incarnation, body) VALUES (0x0000000305, 0x0000000000000000, 0x)")
        .await;
    let (_, findings) = diagnose(&fresh, |_| {}).await;
    assert_finding(&findings, "fences", Severity::Ok, "of generation 3");
    store.close();
}

/// Accepts a replication change. Retries, because the circuit breaker opened while there was no quorum.
async fn accept_replication(fresh: &FreshKeyspace, store: &Cassandra, replication: &str) {
    let mut noted = generation::record_replication(store, replication, WriteMode::Force).await;
    for _ in 0..100 {
        if !matches!(noted, Err(GenerationError::Store(_))) {
            break;
        }
        fresh.runtime.sleep(Duration::from_millis(100)).await;
        noted = generation::record_replication(store, replication, WriteMode::Force).await;
    }
    noted.expect("the replication should be recorded");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replication_change_is_rejected_until_accepted() {
    let Some(fresh) = FreshKeyspace::for_test("replicas").await else { return };
    fresh.apply_schema().await;
    let store = store(&fresh).await;
    generation::start_generation(&*store, 256, [9; 32]).await.expect("a generation should start");
    let noted = fresh.replicas(1).to_string();
    let later = fresh.replicas(3).to_string();
    generation::record_replication(&*store, &noted, WriteMode::IfUnset)
        .await
        .expect("the replication should be recorded");
    let (_, findings) = diagnose(&fresh, |_| {}).await;
    assert_finding(&findings, "replication_changed", Severity::Ok, &noted);

    // After the replication factor is raised, a quorum read may miss the row that records the old factor.
    // With three servers, the check must still find that row. With fewer servers, no quorum is available.
    fresh.run(&format!("ALTER KEYSPACE @ WITH replication = {}", fresh.replicas(3).to_cql())).await;
    let (facts, findings) = diagnose(&fresh, |_| {}).await;
    if facts.local_servers().count() < 3 {
        assert_finding(&findings, "quorum", Severity::Refuse, "could not read at quorum");
        assert_finding(&findings, "redundancy", Severity::Refuse, "a quorum is 2");
    } else {
        let what = format!("schema accept --replication \"{later}\"");
        assert_finding(&findings, "replication_changed", Severity::Refuse, &what);
    }
    fresh.run(&format!("ALTER KEYSPACE @ WITH replication = {}", fresh.replicas(2).to_cql())).await;
    let (_, findings) = diagnose(&fresh, |_| {}).await;
    assert_finding(&findings, "redundancy", Severity::Refuse, "even");
    fresh.run(&format!("ALTER KEYSPACE @ WITH replication = {}", fresh.single_replica().to_cql())).await;
    accept_replication(&fresh, &store, &later).await;
    let (_, findings) = diagnose(&fresh, |_| {}).await;
    assert_finding(&findings, "replication_changed", Severity::Refuse, &format!("but {later} was recorded"));
    let (_, findings) =
        diagnose(&fresh, |cluster_config| cluster_config.datacenter = "elsewhere".into()).await;
    assert_finding(&findings, "datacenter", Severity::Refuse, "no server is in datacenter elsewhere");
    fresh.run("ALTER KEYSPACE @ WITH durable_writes = false").await;
    let (_, findings) = diagnose(&fresh, |_| {}).await;
    assert_finding(&findings, "durable_writes", Severity::Refuse, "commit log");
    store.close();
}
