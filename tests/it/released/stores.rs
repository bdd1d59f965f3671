//! Small stores with rows that the main archive cannot have, because they conflict with its content or exist
//! only during an outage. The story `NAME-data.jsonl` fills a store, and `NAME-opened.jsonl` checks it.

use std::future::ready;
use std::path::{Path, PathBuf};

use bytes::Bytes;
use holdfast_store::reading;
use holdfast_store::rows::Table;
use holdfast_store::rows::embedded::{self, Options};
use holdfast_store::status::StoreStatus;
use serde_json::json;

use super::story::{
    Exchange, SavedValues, Story, extract, initial_values, pack, plan_with_receiver, releases, save_values,
    saved_values,
};
use super::{clock, mail};
use crate::support::Node;
use crate::support::node::{self, NodePlan};
use crate::support::provider::MockProvider;
use crate::support::wait::until;

const EMAILS_STORE: &str = "emails";
const ENCRYPTED_STORE: &str = "encrypted";
const HELD_STORE: &str = "held";
const SAMPLE_STORE: &str = "sample";
/// Seconds from the recording to the start of the node that opens it.
const STORE_AGE_SECS: i64 = 60;
/// After this many seconds, only the stored cursor leads to the work of a pending digest.
const DIGEST_AGE_SECS: i64 = 600;
/// Part of the privacy job's `state` row while it erases a contact: an empty `keep`, and `excluded_before`.
const ERASING_CONTACT_BYTES: &[u8] = b"\x06\x40\x18\xaa\x1b";
/// Records of `store.log` begin at multiples of this.
const LOG_PAGE_BYTES: usize = 4096;

fn archive(folder: &Path, name: &str) -> PathBuf {
    folder.join(format!("{name}.tar.gz"))
}

/// From level 7 on, a store does not open without its decision log.
fn log_archive(folder: &Path, name: &str) -> PathBuf {
    folder.join(format!("{name}-decisions.tar.gz"))
}

fn default_log_path(data: &Path) -> PathBuf {
    data.with_file_name("data-decisions")
}

fn plan(folder: &Path) -> NodePlan {
    plan_with_receiver(folder, axum::Router::new())
}

fn with_export(plan: NodePlan) -> NodePlan {
    let directory = plan.data_dir().with_file_name("export");
    plan.env("HOLDFAST_EXPORT__URL", directory.to_str().expect("UTF-8"))
}

/// Runs the story and kills the node. The search index is removed, because a node rebuilds it.
async fn run_story_and_kill(folder: &Path, name: &str, node: &mut Node, mut saved: SavedValues) {
    let mut story = Story::read(folder, &format!("{name}-data.jsonl"));
    if name == HELD_STORE {
        // Without the rewrite, the erasure never completes.
        let (to, ask, who) = ("staff".into(), "GET /v1/contacts/{contact}".into(), "key".into());
        let erased =
            Exchange { to, ask, who, until: "\"status\":404".into(), status: 404, ..Exchange::default() };
        *story.exchanges.last_mut().expect("the wait for the erasure") = erased;
    }
    story.run(node.addresses(), &mut saved).await.expect_accepted();
    node.kill();
    save_values(&node.data_dir().join("names.json"), saved);
    std::fs::remove_dir_all(node.data_dir().join("search")).expect("a search index");
}

/// Provides the secret `file:smtp`.
fn with_smtp(plan: NodePlan, url: &str) -> NodePlan {
    std::fs::write(plan.data_dir().with_file_name("secrets").join("smtp"), url).expect("written");
    plan
}

fn with_key(plan: NodePlan, folder: &Path) -> NodePlan {
    plan.env("HOLDFAST_ENCRYPTION__KEY_FILE", folder.join("encrypted-key.txt").to_str().expect("UTF-8"))
}

async fn record_smtp_outage(folder: &Path, name: &str, plan: NodePlan) -> Node {
    let mut node = with_smtp(plan, "smtp://127.0.0.1:0?tls=none").start().await;
    run_story_and_kill(folder, name, &mut node, initial_values()).await;
    node
}

async fn record_sample(folder: &Path) -> Node {
    let provider = MockProvider::start().await;
    let mut saved = initial_values();
    let claims = json!({"sub": "u-1", "email": "pia@example.com", "given_name": "Pia", "groups": ["staff"]});
    provider.issue_code("c1", ("verifier-of-the-page", "nonce-of-the-page"), &claims);
    saved.insert("issuer".into(), provider.issuer_url.into());
    let mut node = with_export(plan(folder)).with_sample(6, 2).start().await;
    let exported = node.scratch_dir().join("export/conversations");
    until("the nightly export", || ready(exported.exists().then_some(()))).await;
    run_story_and_kill(folder, SAMPLE_STORE, &mut node, saved).await;
    node
}

fn find_erasure(bytes: &[u8]) -> Option<usize> {
    bytes.windows(ERASING_CONTACT_BYTES.len()).position(|window| window == ERASING_CONTACT_BYTES)
}

/// Restores a backup that was taken during an erasure. That moment is too short for a kill, so the next record
/// of `store.log` is overwritten, as by a power failure.
async fn record_mid_erasure(folder: &Path) -> Node {
    let mut node = plan(folder).start().await;
    // A folder in place of its new file stops the rewrite with which an erasure wipes the log.
    let obstacle = node.data_dir().join("store.redb.new");
    std::fs::create_dir(&obstacle).expect("a folder");
    run_story_and_kill(folder, HELD_STORE, &mut node, initial_values()).await;
    std::fs::remove_dir(obstacle).expect("removed");
    let path = node.data_dir().join("store.log");
    let mut log = std::fs::read(&path).expect("the log");
    let next = find_erasure(&log).expect("the erasure of a contact").next_multiple_of(LOG_PAGE_BYTES);
    log[next..next + LOG_PAGE_BYTES].fill(0);
    std::fs::write(path, log).expect("written");

    let mut command = node::holdfast();
    command.args(["store", "restore", "--without-log"]).current_dir(node.scratch_dir());
    command.env("HOLDFAST_STORE__DIRECTORY", node.data_dir());
    let output = node::run(command).await;
    assert!(output.status.success(), "{output:?}");
    node
}

/// Writes the archives that the newest folder lacks.
#[tokio::test]
#[ignore = "it writes files, once for each release"]
async fn record() {
    let folder = releases().pop().expect("a release");
    for name in [HELD_STORE, SAMPLE_STORE, EMAILS_STORE, ENCRYPTED_STORE]
        .into_iter()
        .filter(|name| !archive(&folder, name).exists())
    {
        let node = match name {
            HELD_STORE => record_mid_erasure(&folder).await,
            SAMPLE_STORE => record_sample(&folder).await,
            ENCRYPTED_STORE => record_smtp_outage(&folder, name, with_key(plan(&folder), &folder)).await,
            _ => record_smtp_outage(&folder, name, plan(&folder)).await,
        };
        pack(&archive(&folder, name), &node.data_dir());
        pack(&log_archive(&folder, name), &default_log_path(&node.data_dir()));
    }
}

/// Each release that has this store, with a node that is ready to open it.
fn unpack_stores(name: &str, age_secs: i64) -> Vec<(PathBuf, NodePlan)> {
    let mut found = Vec::new();
    if clock::libfaketime_path().is_none() {
        eprintln!("\n!!! SKIPPED: needs libfaketime\n");
        return found;
    }
    for folder in releases().into_iter().filter(|folder| archive(folder, name).exists()) {
        let plan = plan(&folder).without_center();
        extract(&archive(&folder, name), &plan.data_dir());
        if log_archive(&folder, name).exists() {
            extract(&log_archive(&folder, name), &default_log_path(&plan.data_dir()));
        }
        let clock = clock::clock_env(&plan.data_dir(), age_secs);
        found.push((folder, clock.iter().fold(plan, |plan, (variable, value)| plan.env(variable, value))));
    }
    assert!(!found.is_empty());
    found
}

async fn check(folder: &Path, name: &str, node: &Node, mut saved: SavedValues) {
    saved.extend(saved_values(&node.data_dir()));
    let story = Story::read(folder, &format!("{name}-opened.jsonl"));
    story.run(node.addresses(), &mut saved).await.assert_as_recorded();
}

#[tokio::test]
async fn pending_emails_are_sent_and_attachments_downloaded() {
    for (folder, plan) in unpack_stores(EMAILS_STORE, STORE_AGE_SECS) {
        let mut saved = initial_values();
        mail::start(&mut saved);
        let node = with_smtp(plan, saved["smtp"].as_str().unwrap()).start().await;
        check(&folder, EMAILS_STORE, &node, saved).await;
    }
}

#[tokio::test]
async fn an_encrypted_store_opens_and_sends_its_pending_digest() {
    for (folder, plan) in unpack_stores(ENCRYPTED_STORE, DIGEST_AGE_SECS) {
        let mut saved = initial_values();
        mail::start(&mut saved);
        let node = with_smtp(with_key(plan, &folder), saved["smtp"].as_str().unwrap()).start().await;
        check(&folder, ENCRYPTED_STORE, &node, saved).await;
    }
}

#[tokio::test]
async fn a_held_restore_stays_held_and_finishes_its_erasure() {
    // This build's store too, so that its recorder keeps working.
    let newest = releases().pop().expect("a release");
    let own = plan(&newest).without_center();
    std::fs::rename(record_mid_erasure(&newest).await.data_dir(), own.data_dir()).unwrap();
    for (folder, plan) in unpack_stores(HELD_STORE, STORE_AGE_SECS).into_iter().chain([(newest, own)]) {
        let rows = embedded::open(Options::new(plan.data_dir())).unwrap();
        let status = StoreStatus::read(&*rows).await.unwrap();
        assert_eq!(Some(status.replay_from), status.restored_at);
        let state = reading::partition(&*rows, Table::Privacy, "state".into(), Bytes::new()).await.unwrap();
        assert!(find_erasure(&state[0].value).is_some(), "the archive has no unfinished erasure");
        rows.close();
        drop(rows);
        check(&folder, HELD_STORE, &plan.start().await, initial_values()).await;
    }
}

#[tokio::test]
async fn sample_data_sso_users_and_job_progress_are_read() {
    for (folder, plan) in unpack_stores(SAMPLE_STORE, STORE_AGE_SECS) {
        let node = with_export(plan).start().await;
        // Without its progress row, the export would count from the node's start.
        until("the age of the recorded export", || async {
            let metrics = node.ops_request("GET", "/metrics").send().await.text;
            let age_secs =
                metrics.lines().find_map(|line| line.strip_prefix("holdfast_export_age_seconds "))?;
            age_secs.parse::<i64>().ok().filter(|age_secs| *age_secs > STORE_AGE_SECS / 2)
        })
        .await;
        check(&folder, SAMPLE_STORE, &node, initial_values()).await;
    }
}
