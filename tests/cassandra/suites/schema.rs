//! Schema migrations on a real cluster. The steps add up to the full schema, and can be repeated, interrupted
//! and run concurrently. A newer schema is left unchanged, and statements of earlier releases still work.

use std::collections::BTreeMap;
use std::time::Duration;

use holdfast_cassandra::connect;
use holdfast_cassandra::options::Options;
use holdfast_cassandra::schema::notes::{Lease, StepsTable};
use holdfast_cassandra::schema::runner::Progress;
use holdfast_cassandra::schema::steps::{FULL_SCHEMA_CQL, STEPS, split_statements, with_keyspace};
use holdfast_cassandra::schema::{self, SchemaError, SchemaStatus};
use uuid::Uuid;

use super::fresh::FreshKeyspace;
use crate::proxy;

fn statement_count() -> usize {
    STEPS.iter().map(|step| step.statements().len()).sum()
}

fn newest_step() -> u32 {
    STEPS.last().expect("STEPS should not be empty").number
}

/// Describes the tables and columns, excluding keyspace names, ids and the migration table.
async fn describe_tables(fresh: &FreshKeyspace) -> BTreeMap<String, serde_json::Value> {
    let mut all = BTreeMap::new();
    for (part, key) in [
        ("tables", "table_name"),
        ("columns", "column_name"),
        ("indexes", "index_name"),
        ("types", "type_name"),
    ] {
        let query = format!("SELECT JSON * FROM system_schema.{part} WHERE keyspace_name = ?");
        let found = fresh
            .session
            .query_unpaged(query, (&fresh.options.keyspace,))
            .await
            .expect("the read should succeed");
        for row in found.into_rows_result().expect("a row set").rows::<(String,)>().expect("a text column") {
            let mut row: serde_json::Value =
                serde_json::from_str(&row.expect("a decodable row").0).expect("valid JSON");
            let fields = row.as_object_mut().expect("each row should be a JSON object");
            fields.remove("id");
            fields.remove("keyspace_name");
            let name = format!("{part} {} {}", fields["table_name"], fields[key]);
            if fields["table_name"] != "schema_steps" {
                all.insert(name, row);
            }
        }
    }
    all
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn steps_match_full_schema_and_are_idempotent() {
    let Some(steps) = FreshKeyspace::for_test("steps").await else { return };
    let whole = FreshKeyspace::for_test("whole").await.expect("Cassandra should be configured");
    let mut reported = Vec::new();
    let did = steps
        .apply_with_progress(steps.migration_config(), &mut |progress| reported.push(progress))
        .await
        .expect("the migration should succeed");
    assert_eq!(did, statement_count());
    assert_eq!(
        reported.len(),
        statement_count() + 1,
        "progress is reported for the keyspace and for each statement"
    );
    assert_eq!(reported[0], Progress::KeyspaceCreated(steps.options.keyspace.clone()));
    whole.run(&format!("CREATE KEYSPACE @ WITH replication = {}", whole.single_replica().to_cql())).await;
    for statement in split_statements(FULL_SCHEMA_CQL) {
        whole.run(&with_keyspace(&statement, "@")).await;
    }
    let by_steps = describe_tables(&steps).await;
    let by_whole = describe_tables(&whole).await;
    assert!(by_steps.len() > 30, "{by_steps:?}");
    assert_eq!(by_steps, by_whole);

    assert_eq!(steps.apply(steps.migration_config()).await, Ok(0));
    assert_eq!(describe_tables(&steps).await, by_whole);
    let status = schema::status(&steps.session, &steps.options.keyspace).await;
    assert_eq!(status, Ok(SchemaStatus::Current { step: newest_step() }));
    whole.run("ALTER TABLE @.fences WITH default_time_to_live = 60").await;
    assert_ne!(by_steps, describe_tables(&whole).await, "the comparison detects a changed table option");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_maintenance_request_outlasts_a_pause_of_the_servers() {
    let Some(fresh) = FreshKeyspace::for_test("paused").await else { return };
    let servers: Vec<_> =
        fresh.options.contact_points.iter().map(|it| it.parse().expect("an address with a port")).collect();
    let proxies = proxy::start_proxies(&servers).await;
    let contact_points = proxies.iter().map(|proxy| proxy.address().to_string()).collect();
    let session = connect::maintenance_session(&Options { contact_points, ..fresh.options.clone() })
        .await
        .expect("the session should connect");
    let freeze = |is_frozen| {
        for proxy in &proxies {
            proxy.set_frozen(is_frozen);
        }
    };
    freeze(true);
    let pause = async {
        // Pause for longer than the two seconds after which a regular session would close its connections.
        fresh.runtime.sleep(Duration::from_secs(3)).await;
        freeze(false);
    };
    let (response, ()) = tokio::join!(session.query_unpaged("SELECT key FROM system.local", ()), pause);
    response.expect("the request survives the pause");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn two_runners_execute_each_statement_once() {
    let Some(fresh) = FreshKeyspace::for_test("two").await else { return };
    // Create the keyspace first, because the lease does not cover that statement.
    fresh.run(&format!("CREATE KEYSPACE @ WITH replication = {}", fresh.single_replica().to_cql())).await;
    let (one, two) =
        tokio::join!(fresh.apply(fresh.migration_config()), fresh.apply(fresh.migration_config()));
    assert_eq!(one.expect("runner 1 succeeds") + two.expect("runner 2 succeeds"), statement_count());
    let state = StepsTable::for_keyspace(&fresh.session, &fresh.options.keyspace)
        .read()
        .await
        .expect("the read should succeed");
    assert_eq!(state.lease, None, "the lease is released");
    assert!(state.progress.values().all(|note| note.applied_statements == note.total_statements));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn interrupted_migration_resumes() {
    let Some(fresh) = FreshKeyspace::for_test("killed").await else { return };
    let book = StepsTable::for_keyspace(&fresh.session, &fresh.options.keyspace);
    let mut runs = 0;
    loop {
        runs += 1;
        let mut config = fresh.migration_config();
        config.owner = format!("run {runs}");
        // Each run records three statements, executes a fourth without recording it, and abandons its lease.
        config.kill_after_statements = Some(3);
        match fresh.apply(config).await {
            Err(SchemaError::SimulatedKill(3)) => {
                let state = book.read().await.expect("the read should succeed");
                let done: u32 = state.progress.values().map(|note| note.applied_statements).sum();
                assert_eq!(done as usize, 3 * runs);
                let left = state.lease.expect("the killed run should still hold its lease");
                assert_eq!(left.owner, format!("run {runs}"));
                // Release the lease instead of waiting 90 seconds for it to expire.
                assert_eq!(book.release_lease(&left).await, Ok(true));
                let status = schema::status(&fresh.session, &fresh.options.keyspace).await;
                assert!(matches!(status, Ok(SchemaStatus::Missing { .. })), "{status:?}");
            }
            other => {
                assert_eq!(other, Ok(statement_count() - 3 * (runs - 1)));
                break;
            }
        }
    }
    assert!(runs > 2, "{runs}");
    let status = schema::status(&fresh.session, &fresh.options.keyspace).await;
    assert_eq!(status, Ok(SchemaStatus::Current { step: newest_step() }));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn lease_is_taken_over_after_expiry() {
    let Some(fresh) = FreshKeyspace::for_test("lease").await else { return };
    fresh.run(&format!("CREATE KEYSPACE @ WITH replication = {}", fresh.single_replica().to_cql())).await;
    let book = StepsTable::for_keyspace(&fresh.session, &fresh.options.keyspace);
    book.create_if_missing().await.expect("the schema_steps table should be created");
    let lease = |owner: &str, seconds| Lease {
        run_id: Uuid::from_u128(fresh.runtime.random()),
        owner: owner.into(),
        ttl_secs: seconds,
    };
    let dead = lease("a dead one", 2);
    let other = lease("another", 60);
    assert_eq!(book.acquire_lease(&dead).await, Ok(true));
    assert_eq!(book.acquire_lease(&other).await, Ok(false));
    assert_eq!(book.renew_lease(&other).await, Ok(false));
    assert_eq!(book.release_lease(&other).await, Ok(false));
    let seen = book.read().await.expect("the read should succeed").lease.expect("the lease should be held");
    assert!(seen.owner == "a dead one" && seen.ttl_secs <= 2, "{seen:?}");

    let mut impatient = fresh.migration_config();
    impatient.lease_wait = Duration::ZERO;
    let refused = fresh.apply(impatient).await;
    assert!(
        matches!(&refused, Err(SchemaError::LeaseWaitTimeout(owner)) if owner == "a dead one"),
        "{refused:?}"
    );
    let mut reported = Vec::new();
    let did =
        fresh.apply_with_progress(fresh.migration_config(), &mut |progress| reported.push(progress)).await;
    assert_eq!(did, Ok(statement_count()));
    assert!(
        matches!(&reported[0], Progress::WaitingForLease { owner, .. } if owner == "a dead one"),
        "{:?}",
        reported[0]
    );

    // The previous holder can no longer record progress.
    let state = book.read().await.expect("the read should succeed");
    assert_eq!(book.record_progress(&dead, 1, &state.progress[&1]).await, Ok(false));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn newer_schema_is_left_unchanged() {
    let Some(fresh) = FreshKeyspace::for_test("newer").await else { return };
    fresh.apply_schema().await;
    let later = newest_step() + 1;
    let note = |needs: u32| {
        format!(
            "INSERT INTO @.schema_steps (id, step, name, statements, total, digest, needs, release) \
             VALUES ('steps', {later}, 'later', 1, 1, 'x', {needs}, '9.0.0')"
        )
    };
    fresh.run(&note(0)).await;
    let newer = SchemaStatus::Newer { applied_step: later, known_step: newest_step() };
    assert_eq!(schema::status(&fresh.session, &fresh.options.keyspace).await, Ok(newer.clone()));
    // After a rollback, the older release's migration succeeds and changes nothing.
    assert_eq!(fresh.apply(fresh.migration_config()).await, Ok(0));
    assert_eq!(schema::status(&fresh.session, &fresh.options.keyspace).await, Ok(newer));
    fresh.run(&note(later)).await;
    let status =
        schema::status(&fresh.session, &fresh.options.keyspace).await.expect("the read should succeed");
    assert!(matches!(status, SchemaStatus::TooNew { .. }) && !status.is_usable(), "{status}");
    assert_eq!(fresh.apply(fresh.migration_config()).await, Err(SchemaError::Incompatible(status)));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_keyspace_is_never_altered() {
    let Some(fresh) = FreshKeyspace::for_test("altered").await else { return };
    let mut config = fresh.migration_config();
    config.replication = None;
    let refused = fresh.apply(config.clone()).await.expect_err("there is no keyspace");
    assert!(refused.to_string().contains("--replication"), "{refused}");
    fresh
        .run("CREATE KEYSPACE @ WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}")
        .await;
    let refused = fresh.apply(config.clone()).await.expect_err("SimpleStrategy should be rejected");
    assert!(matches!(refused, SchemaError::UnsupportedStrategy { .. }), "{refused}");
    fresh.run(&format!("ALTER KEYSPACE @ WITH replication = {}", fresh.single_replica().to_cql())).await;
    config.replication = Some(fresh.replicas(3));
    let refused = fresh.apply(config).await.expect_err("a different replication should be rejected");
    assert!(matches!(refused, SchemaError::ReplicationMismatch { .. }), "{refused}");
}

/// `cql/releases` has one file per release, with every statement it prepares. `${keyspace}` is a placeholder.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn statements_of_every_release_run_on_the_newest_schema() {
    let Some(fresh) = FreshKeyspace::for_test("releases").await else { return };
    fresh.apply_schema().await;
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/cql/releases");
    let mut releases = 0;
    for file in std::fs::read_dir(folder).expect("cql/releases should be readable").flatten() {
        releases += 1;
        let text = std::fs::read_to_string(file.path()).expect("the file should be readable");
        let statements = split_statements(&text);
        assert!(statements.len() > 50, "{:?} has {} statements", file.file_name(), statements.len());
        for statement in statements {
            let statement = with_keyspace(&statement, &fresh.options.keyspace);
            let prepared = fresh.session.prepare(statement.as_str()).await;
            prepared.unwrap_or_else(|error| panic!("{:?}: {statement}: {error}", file.file_name()));
        }
    }
    assert!(releases > 0);
}
