//! The location of the decision log, gaps in it, and the connections that wait for a release.

use std::collections::BTreeSet;
use std::fs;
use std::future::ready;
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use axum::http::{HeaderMap, StatusCode};
use axum::routing;
use holdfast_store::rows::{Batch, Mutation, Rows as _, Table, embedded};
use parking_lot::Mutex;
use serde_json::json;

use super::story::{closed_chat, get, put_article, text};
use super::{LOG_DIR, LOG_VARIABLE, back_up, copy, expect_command, has_metric, replace_store};
use crate::support::node::{API_KEY, NodePlan, center, holdfast, run};
use crate::support::wait::until;
use crate::support::{Agent, Node};

pub(super) fn entries(path: &Path) -> BTreeSet<PathBuf> {
    let Ok(listed) = fs::read_dir(path) else { return BTreeSet::from([path.to_owned()]) };
    listed.flatten().flat_map(|entry| entries(&entry.path())).collect()
}

pub(super) async fn wait_until_logged(node: &Node) {
    until("the log", || async { has_metric(node, "holdfast_decisions_pending 0").await.then_some(()) }).await;
}

#[tokio::test]
async fn a_relative_log_is_beside_the_store_and_no_node_starts_without_it() {
    let mut node = NodePlan::new().env(LOG_VARIABLE, LOG_DIR).start().await;
    for (url, expected) in [(LOG_DIR, "ok     decision_log"), ("data/log", "must be outside store.directory")]
    {
        let mut doctor = holdfast();
        doctor.arg("doctor").current_dir(node.data_dir());
        doctor.env(LOG_VARIABLE, url).env("HOLDFAST_STORE__DIRECTORY", node.data_dir());
        let output = run(doctor).await;
        let printed = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(printed.contains(expected), "{printed}");
    }
    node.kill();
    fs::remove_dir_all(node.scratch_dir().join(LOG_DIR)).unwrap();
    fs::write(node.scratch_dir().join(LOG_DIR), "not a directory").unwrap();
    expect_command(&node, "doctor", 1, "cannot write the decision log").await;
    fs::remove_dir_all(node.data_dir()).unwrap();
    node.spawn();
    assert!(!node.wait_for_exit().await.success() && node.log().contains("cannot write the decision log"));
}

#[tokio::test]
async fn without_any_setting_a_restore_repeats_an_erasure() {
    let mut node = Node::start().await;
    let session = closed_chat(&node, "quokka").await.0.session;
    back_up(&mut node, "backup").await;
    let body = json!({"session": session, "reference": "case-1", "confirmed_count": 1});
    let request =
        node.ops_request("POST", "/v1/admin/erasures").header("idempotency-key", &session).json(&body);
    let request = format!("admin/erasures/{}", text(&request.send().await.ok_json()["id"]));
    until("the certificate", || async {
        (get(&node, &request).await.ok_json()["status"] == "complete").then_some(())
    })
    .await;
    replace_store(&mut node, "backup");
    node.spawn();
    assert!(!node.wait_for_exit().await.success() && node.log().contains("run `holdfast store restore`"));
    let restored = node.run_cli(&["store", "restore", "--data", "data"]).await;
    assert!(restored.status.success(), "{restored:?}");
    node.start_and_wait().await;
    assert_eq!(get(&node, &format!("records/{session}")).await.status, 410);
}

#[tokio::test]
async fn a_changed_center_file_is_logged() {
    let mut node = NodePlan::new().env(LOG_VARIABLE, LOG_DIR).start().await;
    back_up(&mut node, "backup").await;
    assert!(node.stop().await.success());
    let changed = center() + "[service.later]\nunit = 'demo'\nqueue = 'support'\n";
    fs::write(node.scratch_dir().join("center.toml"), changed).unwrap();
    node.start_and_wait().await;
    wait_until_logged(&node).await;
    replace_store(&mut node, "backup");
    expect_command(&node, "store restore", 0, "signed out").await;
    let rows = embedded::ReadOnlyStore::open(&node.data_dir()).unwrap().scan(Table::Config, None).unwrap();
    assert!(rows.iter().any(|row| String::from_utf8_lossy(&row.value).contains("[service.later]")));
}

/// Release 0.6.0 does not start without a setting on a store that is marked as having a log.
#[tokio::test]
async fn the_default_log_marks_the_store_only_from_level_7_on() {
    let mut node = NodePlan::new().at_level_6().start().await;
    for (level, is_marked) in [(6, false), (7, true)] {
        let tag = node.ops_request("GET", "/v1/config").send().await.etag;
        let raised = format!("{}\n[storage]\nlevel = {level}\n", center());
        node.ops_request("PUT", "/v1/config").header("if-match", &tag).text(raised).send().await.ok_json();
        put_article(&node, &format!("at-{level}"), false).await;
        wait_until_logged(&node).await;
        assert!(node.stop().await.success());
        let rows = embedded::open(embedded::Options::new(node.data_dir())).unwrap();
        assert_eq!(holdfast_decision_log::last_served_at(&*rows).await.unwrap().is_some(), is_marked);
        drop(rows);
        node.start_and_wait().await;
    }
}

#[tokio::test]
async fn an_article_that_the_log_lacks_is_dropped_and_a_deleted_one_stays_deleted() {
    let mut node = NodePlan::new().env(LOG_VARIABLE, LOG_DIR).start().await;
    put_article(&node, "deleted", false).await;
    back_up(&mut node, "backup").await;
    let log = node.scratch_dir().join(LOG_DIR);
    let key = Agent::with_token(&node, API_KEY);
    key.request("DELETE", "/v1/knowledge/articles/deleted").header("if-match", "*").send().await.ok_json();
    let long = json!({"title": "Lost", "text": "Long text. ".repeat(300), "units": ["demo"]});
    key.request("PUT", "/v1/knowledge/articles/lost")
        .header("if-match", "*")
        .json(&long)
        .send()
        .await
        .ok_json();
    put_article(&node, "kept", false).await;
    wait_until_logged(&node).await;
    let largest = entries(&log).into_iter().max_by_key(|path| path.metadata().unwrap().len());
    fs::remove_file(largest.unwrap()).unwrap();

    replace_store(&mut node, "backup");
    expect_command(&node, "store restore", 0, "articles that the log lacks were removed: 1").await;
    node.start_and_wait().await;
    for (id, status) in [("deleted", 404), ("lost", 404), ("kept", 200)] {
        assert_eq!(get(&node, &format!("knowledge/articles/{id}")).await.status, status, "{id}");
    }
}

#[tokio::test]
async fn a_log_without_the_configuration_fails_the_restore_and_a_lost_log_stops_the_start() {
    let mut node = NodePlan::new().env(LOG_VARIABLE, LOG_DIR).start().await;
    back_up(&mut node, "backup").await;
    let log = node.scratch_dir().join(LOG_DIR);
    let config = node.ops_request("GET", "/v1/config").send().await;
    let longer = format!("{}\n{}", config.text, "# A comment.\n".repeat(100));
    node.ops_request("PUT", "/v1/config")
        .header("if-match", &config.etag)
        .text(longer)
        .send()
        .await
        .ok_json();
    wait_until_logged(&node).await;
    fs::remove_file(entries(&log).into_iter().max_by_key(|path| path.metadata().unwrap().len()).unwrap())
        .unwrap();
    replace_store(&mut node, "backup");
    expect_command(&node, "store restore", 1, "newest configuration cannot be read").await;

    let folder =
        fs::read_dir(&log).unwrap().flatten().find(|entry| entry.file_name().len() == 32).unwrap().path();
    for is_backup in [true, false] {
        fs::remove_dir_all(&folder).unwrap();
        fs::remove_dir_all(node.data_dir()).unwrap();
        copy(&node.scratch_dir().join("backup"), &node.data_dir());
        node.spawn();
        assert!(!node.wait_for_exit().await.success());
        assert!(node.log().contains(&format!("{} is missing or empty", folder.display())), "{}", node.log());
        if is_backup {
            expect_command(&node, "store restore --without-log", 0, "signed out").await;
        } else {
            fs::create_dir(&folder).unwrap();
            fs::write(folder.join("new"), "").unwrap();
        }
        node.start_and_wait().await;
        node.kill();
    }
}

#[tokio::test]
async fn an_empty_or_deleted_bucket_stops_the_start_and_an_unavailable_one_is_checked_later() {
    let empty = (StatusCode::OK, "<ListBucketResult></ListBucketResult>");
    let listing = Arc::new(Mutex::new(empty));
    let listed = listing.clone();
    let s3 = routing::get(move || ready(*listed.lock())).put(|| ready([("etag", "\"1\"")]));
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let endpoint = format!("http://{}", listener.local_addr().unwrap());
    #[expect(clippy::disallowed_methods, reason = "the test's own server")]
    tokio::spawn(axum::serve(listener, axum::Router::new().fallback_service(s3)).into_future());
    let plan =
        NodePlan::new().env(LOG_VARIABLE, "s3://log/a").env("HOLDFAST_DECISION_LOG__ENDPOINT", &endpoint);
    let key = plan.data_dir().with_file_name("bucket-key");
    fs::write(&key, "test-key test-secret").unwrap();
    let mut node = plan.env("HOLDFAST_DECISION_LOG__KEY_FILE", &key.display().to_string()).start().await;
    wait_until_logged(&node).await;
    node.kill();
    for lost in [empty, (StatusCode::NOT_FOUND, "<Error><Code>NoSuchBucket</Code></Error>")] {
        *listing.lock() = lost;
        node.spawn();
        assert!(
            !node.wait_for_exit().await.success() && node.log().contains("is missing or empty"),
            "{}",
            node.log()
        );
    }
    *listing.lock() = (StatusCode::SERVICE_UNAVAILABLE, "");
    node.start_and_wait().await;
    assert!(!has_metric(&node, "holdfast_decisions_pending 0").await, "an entry would hide the loss");
    *listing.lock() = empty;
    assert!(!node.wait_for_exit().await.success());

    *listing.lock() = (StatusCode::FORBIDDEN, "");
    node.start_and_wait().await;
    let one = "<ListBucketResult><Contents><Key>new</Key><Size>0</Size>\
               <LastModified>2026-01-01T00:00:00Z</LastModified></Contents></ListBucketResult>";
    *listing.lock() = (StatusCode::OK, one);
    wait_until_logged(&node).await;

    node.kill();
    backdate_store(&node).await;
    *listing.lock() = (StatusCode::FORBIDDEN, "");
    node.spawn();
    until("the wait", || ready(node.log().contains("this node waits").then_some(()))).await;
    *listing.lock() = empty;
    assert_eq!(node.wait_for_exit().await.code(), Some(1), "it fails before it serves");
}

#[tokio::test]
async fn a_bucket_with_object_lock_in_the_region_of_the_environment_gets_the_log() {
    let put = |headers: HeaderMap| {
        let is_valid = headers.contains_key("x-amz-checksum-sha256")
            && headers["authorization"].to_str().is_ok_and(|signature| signature.contains("/eu-north-1/"));
        ready((if is_valid { StatusCode::OK } else { StatusCode::BAD_REQUEST }, [("etag", "\"1\"")]))
    };
    let s3 = routing::get(|| ready("<ListBucketResult></ListBucketResult>")).put(put);
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let endpoint = format!("http://{}", listener.local_addr().unwrap());
    #[expect(clippy::disallowed_methods, reason = "the test's own server")]
    tokio::spawn(axum::serve(listener, axum::Router::new().fallback_service(s3)).into_future());
    let variables = [
        ("HOLDFAST_DECISION_LOG__REGION", "environment"),
        (LOG_VARIABLE, "s3://log/a"),
        ("HOLDFAST_DECISION_LOG__ENDPOINT", endpoint.as_str()),
        ("AWS_METADATA_ENDPOINT", endpoint.as_str()),
        ("AWS_ACCESS_KEY_ID", "test-key"),
        ("AWS_SECRET_ACCESS_KEY", "test-secret"),
        ("AWS_REGION", "eu-north-1"),
    ];
    let node = variables
        .into_iter()
        .fold(NodePlan::new(), |plan, (name, value)| plan.env(name, value))
        .start()
        .await;
    wait_until_logged(&node).await;

    // Without the first variable, the region stays us-east-1.
    for (skipped, expected) in [(0, "no entries yet"), (1, "a test write failed")] {
        let mut doctor = holdfast();
        doctor.args(["doctor", "--test-write", "--data"]).arg(node.data_dir()).current_dir(node.data_dir());
        doctor.envs(variables.into_iter().skip(skipped));
        let printed = String::from_utf8(run(doctor).await.stdout).unwrap();
        assert!(printed.contains(expected), "{printed}");
    }
}

/// Makes a stopped node's store look as if it was last served long ago.
async fn backdate_store(node: &Node) {
    let rows = embedded::open(embedded::Options::new(node.data_dir())).expect("the store");
    let (partition, clustering, value) = ("decisions".into(), "logged".into(), vec![0; 8].into());
    let marker = Mutation::Put { table: Table::Audit, partition, clustering, value, timestamp: 1 << 60 };
    rows.write(Batch { mutations: vec![marker] }).await.expect("written");
    rows.close();
}

#[tokio::test]
async fn a_forgotten_or_empty_setting_stops_the_start() {
    let plan = NodePlan::new();
    let settings = plan.data_dir().with_file_name("holdfast.toml");
    fs::write(&settings, "decision_log.url = 'decisions'").unwrap();
    let mut node = plan.start().await;
    wait_until_logged(&node).await;
    node.kill();
    for text in ["", "decision_log.url = ''"] {
        fs::write(&settings, text).unwrap();
        node.spawn();
        assert!(
            !node.wait_for_exit().await.success() && node.log().contains("set decision_log.url as before")
        );
    }
}

#[tokio::test]
async fn a_restore_from_an_outdated_copy_of_the_log_is_noticed_with_the_complete_log() {
    let mut node = NodePlan::new().env(LOG_VARIABLE, LOG_DIR).start().await;
    back_up(&mut node, "backup").await;
    let [log, outdated, complete] =
        [LOG_DIR, "outdated", "complete"].map(|name| node.scratch_dir().join(name));
    wait_until_logged(&node).await;
    copy(&log, &outdated);
    put_article(&node, "later", false).await;
    wait_until_logged(&node).await;
    fs::rename(&log, &complete).unwrap();
    fs::rename(&outdated, &log).unwrap();
    super::restore(&mut node, "backup").await;
    wait_until_logged(&node).await;
    node.kill();

    copy(&complete.join("."), &log);
    node.spawn();
    assert!(!node.wait_for_exit().await.success() && node.log().contains("older than its decision log"));
    expect_command(&node, "store restore", 0, "signed out").await;
    node.start_and_wait().await;
    get(&node, "knowledge/articles/later").await.ok_json();
}

#[tokio::test]
async fn a_missing_share_stops_the_start_and_a_partial_log_stops_the_restore() {
    let share = tempfile::tempdir().unwrap();
    let log = share.path().join(LOG_DIR);
    let mut node = NodePlan::new().env(LOG_VARIABLE, &log.display().to_string()).start().await;
    put_article(&node, "logged", false).await;
    wait_until_logged(&node).await;
    assert!(node.stop().await.success());
    fs::remove_file(entries(&log).last().unwrap()).unwrap();
    copy(&log, &node.scratch_dir().join(LOG_DIR));
    fs::remove_dir_all(&log).unwrap();
    node.spawn();
    assert!(!node.wait_for_exit().await.success() && !log.exists());
    assert!(node.log().contains("mount it"), "{}", node.log());
    expect_command(&node, "store restore", 1, "the log lacks 1 entries").await;
}

#[tokio::test]
async fn mailboxes_and_smpp_binds_wait_for_the_release() {
    let servers = [(); 2].map(|()| TcpListener::bind("127.0.0.1:0").unwrap());
    let [imap, smpp] = servers.each_ref().map(|server| server.local_addr().unwrap());
    let tables = format!(
        "[service.inbox]\nunit = 'demo'\nqueue = 'support'\nasync = true\n\
         [channel.mail]\nkind = 'email'\nservice = 'inbox'\nfrom = 'help@example.com'\npassword = 'secret'\n\
         imap = 'imaps://{imap}'\nsmtp = 'smtp://{imap}'\nsince = '2026-01-01T00:00:00Z'\n\
         [channel.sms]\nkind = 'smpp'\nservice = 'inbox'\nserver = 'smpp://{smpp}'\nsystem_id = 'shop'\n\
         password = 'secret'\nfrom = '+15550100123'\n"
    );
    let mut node =
        NodePlan::new().center(&format!("{}\n{tables}", center())).env(LOG_VARIABLE, LOG_DIR).start().await;
    node.kill();
    expect_command(&node, "store restore --without-log", 0, "signed out").await;
    for server in &servers {
        server.set_nonblocking(true).unwrap();
        while server.accept().is_ok() {}
    }
    node.start_and_wait().await;
    closed_chat(&node, "ada").await;
    assert!(servers.iter().all(|server| server.accept().is_err()));
    expect_command(&node, "store release", 0, "running").await;
    for server in &servers {
        until("a connection", || ready(server.accept().ok())).await;
    }
}
