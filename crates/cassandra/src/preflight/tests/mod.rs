//! Tests of the checks without a cluster: healthy facts, and each possible problem.

use std::collections::BTreeMap;

use holdfast_store::cluster_rows::ClusterRow;
use holdfast_store::rows::Table;

use super::checks::{CHECK_CODES, run, thresholds};
use super::facts::{ClusterConfig, Facts, FenceRows, Server, ServerInfo, TableOptions};
use super::{Finding, Severity, expected, worst_severity};
use crate::schema::SchemaStatus;
use crate::schema::keyspace::Keyspace;
use crate::statements::table_and_key_names;

fn server(number: u8) -> Server {
    let settings = [
        ("batch_size_fail_threshold", "50KiB"),
        ("commitlog_sync", "group"),
        ("hinted_handoff_enabled", "true"),
        ("max_mutation_size", "4096KiB"),
        ("paxos_variant", "v1"),
        ("tombstone_failure_threshold", "100000"),
    ];
    let settings = settings.map(|(name, value)| (name.to_owned(), value.to_owned())).into();
    let info = ServerInfo { version: "5.0.9".into(), settings, clock_ahead_ms: i64::from(number) };
    Server { address: format!("10.0.0.{number}"), datacenter: "dc1".into(), info: Some(info) }
}

fn healthy() -> Facts {
    Facts {
        config: ClusterConfig {
            datacenter: "dc1".into(),
            keyspace: "holdfast".into(),
            shards: 256,
            contact_points: vec!["10.0.0.1:9042".into(), "cassandra.example:9042".into()],
            allow_unsynced_commitlog: false,
        },
        schema: Some(SchemaStatus::Current { step: 1 }),
        keyspace: Some(Keyspace {
            replication: "dc1:3".parse().expect("valid replication"),
            durable_writes: true,
        }),
        tables: expected::declared_tables(),
        cluster: Some(ClusterRow {
            generation: 4,
            fenced_below: 4,
            shard_count: 256,
            secret: [1; 32],
            replication: Some("dc1:3".into()),
        }),
        fences: Some(FenceRows { generation: 3, ..FenceRows::default() }),
        servers: vec![server(1), server(2), server(3)],
        read_errors: Vec::new(),
    }
}

fn problems_after(change: impl FnOnce(&mut Facts)) -> Vec<Finding> {
    let mut facts = healthy();
    change(&mut facts);
    let findings = run(&facts);
    let codes: Vec<&str> = findings.iter().map(|finding| finding.code).collect();
    assert_eq!(codes, CHECK_CODES, "every run yields every code");
    findings.into_iter().filter(|finding| finding.severity > Severity::Ok).collect()
}

#[track_caller]
fn assert_problem(code: &str, severity: Severity, expected_text: &str, change: impl FnOnce(&mut Facts)) {
    let found = problems_after(change);
    assert_eq!(found.len(), 1, "{found:#?}");
    assert_eq!((found[0].code, found[0].severity), (code, severity), "{found:#?}");
    assert!(found[0].message.contains(expected_text), "{}", found[0].message);
}

fn set_keyspace(facts: &mut Facts, replication: &str) {
    let replication = replication.parse().expect("valid replication");
    facts.keyspace = Some(Keyspace { replication, durable_writes: true });
}

fn set(facts: &mut Facts, server: usize, name: &str, value: &str) {
    let info = facts.servers[server].info.as_mut().expect("the server responded");
    info.settings.insert(name.into(), value.into());
}

#[test]
fn a_healthy_cluster_passes() {
    assert_eq!(problems_after(|_| {}), []);
    assert_eq!(worst_severity(&run(&healthy())), Severity::Ok);
}

#[test]
fn an_unused_cluster_passes() {
    let fresh = |facts: &mut Facts| {
        facts.cluster = None;
        facts.fences = None;
    };
    assert_eq!(problems_after(fresh), []);
}

#[test]
fn replicas_are_counted_in_one_datacenter() {
    let recorded = |facts: &mut Facts, replication: &str| {
        set_keyspace(facts, replication);
        if let Some(cluster) = &mut facts.cluster {
            cluster.replication = Some(replication.into());
        }
    };
    assert_problem("redundancy", Severity::Warn, "no redundancy", |facts| recorded(facts, "dc1:1"));
    assert_problem("redundancy", Severity::Refuse, "even", |facts| recorded(facts, "dc1:2"));
    assert_problem("redundancy", Severity::Refuse, "a quorum is 2", |facts| facts.servers.truncate(1));
    assert_problem("redundancy", Severity::Warn, "none may fail", |facts| facts.servers.truncate(2));
    let elsewhere = problems_after(|facts| set_keyspace(facts, "dc2:3"));
    let codes: Vec<&str> = elsewhere.iter().map(|finding| finding.code).collect();
    assert_eq!(codes, ["redundancy", "replication_changed"]);
}

#[test]
fn changed_replication_fails_with_instructions() {
    let raise = |facts: &mut Facts| {
        set_keyspace(facts, "dc1:5");
        facts.servers.extend([server(4), server(5)]);
    };
    assert_problem(
        "replication_changed",
        Severity::Refuse,
        "holdfast schema accept --replication \"dc1:5\"",
        raise,
    );
    assert_problem("replication_changed", Severity::Refuse, "dc2:3 was recorded", |facts| {
        facts.cluster.as_mut().expect("set by the fixture").replication = Some("dc2:3".into());
    });
}

#[test]
fn an_unsuitable_keyspace_fails() {
    let missing = problems_after(|facts| facts.keyspace = None);
    assert!(missing.iter().any(|finding| finding.message.contains("schema apply --replication \"dc1:3\"")));
    assert_problem("durable_writes", Severity::Refuse, "commit log", |facts| {
        facts.keyspace.as_mut().expect("set by the fixture").durable_writes = false;
    });
    let elsewhere = problems_after(|facts| facts.config.datacenter = "dc9".into());
    let found = elsewhere.iter().find(|finding| finding.code == "datacenter").expect("a datacenter finding");
    assert_eq!(found.severity, Severity::Refuse);
    assert!(found.message.contains("no server is in datacenter dc9; the cluster has: dc1"), "{found:?}");
}

#[test]
fn altered_table_options_are_reported() {
    let alter = |facts: &mut Facts, table: &str, change: fn(&mut TableOptions)| {
        change(facts.tables.get_mut(table).expect("the table exists"));
    };
    assert_problem("ttl", Severity::Refuse, "fences has default_time_to_live = 60", |facts| {
        alter(facts, "fences", |options| options.ttl_secs = 60);
    });
    assert_problem("read_repair", Severity::Warn, "journal has read_repair = 'NONE'", |facts| {
        alter(facts, "journal", |options| options.read_repair = "NONE".into());
    });
    assert_problem("gc_grace", Severity::Warn, "active_sessions has gc_grace_seconds = 864000", |facts| {
        alter(facts, "active_sessions", |options| options.gc_grace_secs = 864_000);
    });
    assert_problem("compaction", Severity::Warn, "journal has TimeWindow", |facts| {
        alter(facts, "journal", |options| options.compaction = "TimeWindowCompactionStrategy".into());
    });
}

#[test]
fn the_cluster_row_and_fences_are_checked() {
    assert_problem("shards", Severity::Refuse, "created with 64 shards", |facts| {
        facts.cluster.as_mut().expect("set by the fixture").shard_count = 64;
    });
    assert_problem("generation", Severity::Warn, "not completed", |facts| {
        facts.cluster.as_mut().expect("set by the fixture").generation = 5;
    });
    assert_problem("fences", Severity::Refuse, "missing", |facts| {
        facts.fences = Some(FenceRows { generation: 3, missing_buckets: vec![7], rows_with_ttl: 0 });
    });
    assert_problem("fences", Severity::Refuse, "TTL", |facts| {
        facts.fences = Some(FenceRows { generation: 3, missing_buckets: vec![], rows_with_ttl: 1 });
    });
}

#[test]
fn server_versions_clocks_and_settings_are_checked() {
    assert_problem("servers", Severity::Warn, "10.0.0.2", |facts| facts.servers[1].info = None);
    assert_problem("versions", Severity::Warn, "3.11", |facts| {
        facts.servers[1].info.as_mut().expect("set by the fixture").version = "3.11.2".into();
    });
    assert_problem("versions", Severity::Warn, "mixed", |facts| {
        facts.servers[1].info.as_mut().expect("set by the fixture").version = "4.1.10-SNAPSHOT".into();
    });
    assert_problem("clocks", Severity::Warn, "10.0.0.3", |facts| {
        facts.servers[2].info.as_mut().expect("set by the fixture").clock_ahead_ms = 60_000;
    });
    assert_problem("thresholds", Severity::Warn, "max_mutation_size = 1024 KiB", |facts| {
        set(facts, 0, "max_mutation_size", "1MiB");
    });
    assert_problem("thresholds", Severity::Warn, "tombstone_failure_threshold = 500", |facts| {
        set(facts, 0, "tombstone_failure_threshold", "500");
    });
    assert_problem("thresholds", Severity::Warn, "batch_size_fail_threshold = 4 KiB", |facts| {
        set(facts, 0, "batch_size_fail_threshold", "4KiB");
    });
    assert_problem("hints", Severity::Warn, "10.0.0.1", |facts| {
        set(facts, 0, "hinted_handoff_enabled", "false")
    });
    assert_problem("timestamps", Severity::Warn, "minimum_timestamp_fail_threshold on 10.0.0.1", |facts| {
        set(facts, 0, "minimum_timestamp_fail_threshold", "1d");
    });
    assert_problem("timestamps", Severity::Warn, "on 10.0.0.1 rejects every erasure", |facts| {
        set(facts, 0, "maximum_timestamp_fail_threshold", "1d");
    });
    assert_problem("timestamps", Severity::Warn, "user_timestamps_enabled on 10.0.0.2", |facts| {
        set(facts, 1, "user_timestamps_enabled", "false");
    });
    assert_eq!(problems_after(|facts| set(facts, 0, "minimum_timestamp_fail_threshold", "null")), []);
    assert_problem("paxos", Severity::Warn, "differ", |facts| set(facts, 2, "paxos_variant", "v2"));
    assert_problem("contact_points", Severity::Warn, "10.0.0.9:9042", |facts| {
        facts.servers.push(Server { datacenter: "dc2".into(), info: None, ..server(9) });
        facts.config.contact_points.push("10.0.0.9:9042".into());
    });
}

#[test]
fn commit_log_durability_is_checked() {
    assert_problem("commitlog", Severity::Warn, "not a power failure", |facts| {
        set(facts, 1, "commitlog_sync", "periodic");
        facts.config.allow_unsynced_commitlog = true;
    });
    assert_problem("commitlog", Severity::Refuse, "not a power failure", |facts| {
        set(facts, 1, "commitlog_sync", "periodic")
    });
    for (name, value) in [
        ("commitlog_compression.class_name", "LZ4Compressor"),
        ("commitlog_compression_class_name", "LZ4Compressor"),
        ("transparent_data_encryption_options.enabled", "true"),
        ("commitlog_disk_access_mode", "direct"),
        // The value in Cassandra's own cassandra_latest.yaml.
        ("commitlog_disk_access_mode", "auto"),
    ] {
        assert_problem("commitlog", Severity::Refuse, "a killed process loses", |facts| {
            set(facts, 1, "commitlog_sync", "periodic");
            set(facts, 1, name, value);
        });
        let synced = problems_after(|facts| set(facts, 1, name, value));
        assert_eq!(synced, [], "this setting should not matter with group or batch sync");
    }
    assert_problem("commitlog", Severity::Refuse, "could not be read on 10.0.0.2", |facts| {
        facts.servers[1].info.as_mut().expect("set by the fixture").settings.remove("commitlog_sync");
    });
}

#[test]
fn an_incomplete_schema_fails_and_a_compatible_newer_one_passes() {
    assert_problem("schema", Severity::Refuse, "run holdfast schema apply", |facts| {
        facts.schema = Some(SchemaStatus::Missing { steps: vec![2] });
    });
    assert_eq!(
        problems_after(|facts| facts.schema = Some(SchemaStatus::Newer { applied_step: 3, known_step: 1 })),
        []
    );
}

#[test]
fn failed_quorum_reads_are_reported() {
    assert_problem("quorum", Severity::Refuse, "the notes: time-out", |facts| {
        facts.read_errors.push("Cassandra did not read the notes: time-out".into());
    });
    assert_problem("schema", Severity::Warn, "could not read", |facts| facts.schema = None);
}

#[test]
fn declared_table_options_are_parsed_from_the_schema() {
    let tables = expected::declared_tables();
    let names: Vec<&str> = tables.keys().map(String::as_str).collect();
    let mut all: Vec<&str> = Table::ALL.iter().map(|table| table_and_key_names(*table).0).collect();
    all.sort_unstable();
    assert_eq!(names, all);
    assert_eq!(tables["active_sessions"].gc_grace_secs, 600);
    assert_eq!(tables["journal"].gc_grace_secs, 864_000);
    assert!(tables.values().all(|options| options.ttl_secs == 0 && options.read_repair == "BLOCKING"));
    let text = "CREATE TABLE k.x(a int PRIMARY KEY) WITH compaction = {'class': 'a.b.LeveledCompactionStrategy'}\n AND default_time_to_live = 9";
    let parsed = TableOptions {
        ttl_secs: 9,
        compaction: "LeveledCompactionStrategy".into(),
        ..TableOptions::default()
    };
    assert_eq!(expected::parse(text), BTreeMap::from([("x".to_owned(), parsed)]));
}

#[test]
fn every_code_has_its_heading_in_the_runbook() {
    let path = format!("{}/../../docs/runbook/cassandra.md", env!("CARGO_MANIFEST_DIR"));
    let page = std::fs::read_to_string(path).expect("the runbook exists");
    for code in CHECK_CODES {
        assert!(page.lines().any(|line| line == format!("### {code}")), "{code} has no heading");
    }
    assert_eq!(Finding::warn("ttl", "x").runbook_link(), "docs/runbook/cassandra.md#ttl");
}

#[test]
fn the_largest_mutation_must_hold_the_configuration_with_headroom() {
    assert_eq!(thresholds(&healthy(), 3 << 20).severity, Severity::Ok);
    assert!(thresholds(&healthy(), 4 << 20).message.contains("must be at least 5120 KiB"));
}
