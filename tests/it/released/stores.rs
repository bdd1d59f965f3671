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
    Line, Names, Story, extract, kept, names, pack, plan_with_receiver, releases, save_names,
};
use super::{clock, mail};
use crate::support::Node;
use crate::support::node::{self, Plan};
use crate::support::provider::Provider;
use crate::support::wait::until;

const EMAILS: &str = "emails";
const ENCRYPTED: &str = "encrypted";
const HELD: &str = "held";
const SAMPLE: &str = "sample";
/// Seconds from the recording to the start of the node that opens it.
const AGE: i64 = 60;
/// After this many seconds, only the stored cursor leads to the work of a pending digest.
const DIGEST_AGE: i64 = 600;
/// Part of the privacy job's `state` row while it erases a contact: an empty `keep`, and `excluded_before`.
const ERASING_CONTACT: &[u8] = b"\x06\x40\x18\xaa\x1b";
/// Records of `store.log` begin at multiples of this.
const PAGE: usize = 4096;

fn archive(folder: &Path, name: &str) -> PathBuf {
    folder.join(format!("{name}.tar.gz"))
}

fn plan(folder: &Path) -> Plan {
    plan_with_receiver(folder, axum::Router::new())
}

fn with_export(plan: Plan) -> Plan {
    let directory = plan.data().with_file_name("export");
    plan.set("HOLDFAST_EXPORT__URL", directory.to_str().expect("UTF-8"))
}

/// Runs the story and kills the node. The search index is removed, because a node rebuilds it.
async fn fill(folder: &Path, name: &str, node: &mut Node, mut names: Names) {
    let mut story = Story::read(folder, &format!("{name}-data.jsonl"));
    if name == HELD {
        // Without the rewrite, the erasure never completes.
        let (to, ask, who) = ("staff".into(), "GET /v1/contacts/{contact}".into(), "key".into());
        let erased = Line { to, ask, who, until: "\"status\":404".into(), status: 404, ..Line::default() };
        *story.lines.last_mut().expect("the wait for the erasure") = erased;
    }
    story.play(node.addresses(), &mut names).await.expect_accepted();
    node.kill();
    save_names(&node.data().join("names.json"), names);
    std::fs::remove_dir_all(node.data().join("search")).expect("a search index");
}

/// Provides the secret `file:smtp`.
fn with_smtp(plan: Plan, url: &str) -> Plan {
    std::fs::write(plan.data().with_file_name("secrets").join("smtp"), url).expect("written");
    plan
}

fn with_key(plan: Plan, folder: &Path) -> Plan {
    plan.set("HOLDFAST_ENCRYPTION__KEY_FILE", folder.join("encrypted-key.txt").to_str().expect("UTF-8"))
}

async fn record_smtp_outage(folder: &Path, name: &str, plan: Plan) -> Node {
    let mut node = with_smtp(plan, "smtp://127.0.0.1:0?tls=none").start().await;
    fill(folder, name, &mut node, names()).await;
    node
}

async fn record_sample(folder: &Path) -> Node {
    let provider = Provider::start().await;
    let mut names = names();
    let claims = json!({"sub": "u-1", "email": "pia@example.com", "given_name": "Pia", "groups": ["staff"]});
    provider.signs_in("c1", ("verifier-of-the-page", "nonce-of-the-page"), &claims);
    names.insert("issuer".into(), provider.url.into());
    let mut node = with_export(plan(folder)).sample(6, 2).start().await;
    let exported = node.scratch().join("export/conversations");
    until("the nightly export", || ready(exported.exists().then_some(()))).await;
    fill(folder, SAMPLE, &mut node, names).await;
    node
}

fn find_erasure(bytes: &[u8]) -> Option<usize> {
    bytes.windows(ERASING_CONTACT.len()).position(|window| window == ERASING_CONTACT)
}

/// Restores a backup that was taken during an erasure. That moment is too short for a kill, so the next record
/// of `store.log` is overwritten, as by a power failure.
async fn record_held(folder: &Path) -> Node {
    let mut node = plan(folder).start().await;
    // A folder in place of its new file stops the rewrite with which an erasure wipes the log.
    let obstacle = node.data().join("store.redb.new");
    std::fs::create_dir(&obstacle).expect("a folder");
    fill(folder, HELD, &mut node, names()).await;
    std::fs::remove_dir(obstacle).expect("removed");
    let path = node.data().join("store.log");
    let mut log = std::fs::read(&path).expect("the log");
    let next = find_erasure(&log).expect("the erasure of a contact").next_multiple_of(PAGE);
    log[next..next + PAGE].fill(0);
    std::fs::write(path, log).expect("written");

    let mut command = node::holdfast();
    command.args(["store", "restore", "--without-log"]).current_dir(node.scratch());
    command.env("HOLDFAST_STORE__DIRECTORY", node.data());
    let output = node::run(command).await;
    assert!(output.status.success(), "{output:?}");
    node
}

/// Writes the archives that the newest folder lacks.
#[tokio::test]
#[ignore = "it writes files, once for each release"]
async fn record() {
    let folder = releases().pop().expect("a release");
    for name in [HELD, SAMPLE, EMAILS, ENCRYPTED].into_iter().filter(|name| !archive(&folder, name).exists())
    {
        let node = match name {
            HELD => record_held(&folder).await,
            SAMPLE => record_sample(&folder).await,
            ENCRYPTED => record_smtp_outage(&folder, name, with_key(plan(&folder), &folder)).await,
            _ => record_smtp_outage(&folder, name, plan(&folder)).await,
        };
        pack(&archive(&folder, name), &node.data());
    }
}

/// Each release that has this store, with a node that is ready to open it.
fn unpacked(name: &str, age: i64) -> Vec<(PathBuf, Plan)> {
    let mut found = Vec::new();
    if clock::library().is_none() {
        eprintln!("\n!!! SKIPPED: needs libfaketime\n");
        return found;
    }
    for folder in releases().into_iter().filter(|folder| archive(folder, name).exists()) {
        let plan = plan(&folder).without_center();
        extract(&archive(&folder, name), &plan.data());
        let clock = clock::variables(&plan.data(), age);
        found.push((folder, clock.iter().fold(plan, |plan, (variable, value)| plan.set(variable, value))));
    }
    assert!(!found.is_empty());
    found
}

async fn check(folder: &Path, name: &str, node: &Node, mut names: Names) {
    names.extend(kept(&node.data()));
    let story = Story::read(folder, &format!("{name}-opened.jsonl"));
    story.play(node.addresses(), &mut names).await.assert_as_recorded();
}

#[tokio::test]
async fn pending_emails_are_sent_and_attachments_downloaded() {
    for (folder, plan) in unpacked(EMAILS, AGE) {
        let mut names = names();
        mail::start(&mut names);
        let node = with_smtp(plan, names["smtp"].as_str().unwrap()).start().await;
        check(&folder, EMAILS, &node, names).await;
    }
}

#[tokio::test]
async fn an_encrypted_store_opens_and_sends_its_pending_digest() {
    for (folder, plan) in unpacked(ENCRYPTED, DIGEST_AGE) {
        let mut names = names();
        mail::start(&mut names);
        let node = with_smtp(with_key(plan, &folder), names["smtp"].as_str().unwrap()).start().await;
        check(&folder, ENCRYPTED, &node, names).await;
    }
}

#[tokio::test]
async fn a_held_restore_stays_held_and_finishes_its_erasure() {
    // This build's store too, so that its recorder keeps working.
    let newest = releases().pop().expect("a release");
    let own = plan(&newest).without_center();
    std::fs::rename(record_held(&newest).await.data(), own.data()).unwrap();
    for (folder, plan) in unpacked(HELD, AGE).into_iter().chain([(newest, own)]) {
        let rows = embedded::open(Options::new(plan.data())).unwrap();
        let status = StoreStatus::read(&*rows).await.unwrap();
        assert_eq!(Some(status.replay_from), status.restored_at);
        let state = reading::partition(&*rows, Table::Privacy, "state".into(), Bytes::new()).await.unwrap();
        assert!(find_erasure(&state[0].value).is_some(), "the archive has no unfinished erasure");
        rows.close();
        drop(rows);
        check(&folder, HELD, &plan.start().await, names()).await;
    }
}

#[tokio::test]
async fn sample_data_sso_users_and_job_progress_are_read() {
    for (folder, plan) in unpacked(SAMPLE, AGE) {
        let node = with_export(plan).start().await;
        // Without its progress row, the export would count from the node's start.
        until("the age of the recorded export", || async {
            let metrics = node.admin("GET", "/metrics").send().await.text;
            let age = metrics.lines().find_map(|line| line.strip_prefix("holdfast_export_age_seconds "))?;
            age.parse::<i64>().ok().filter(|age| *age > AGE / 2)
        })
        .await;
        check(&folder, SAMPLE, &node, names()).await;
    }
}
