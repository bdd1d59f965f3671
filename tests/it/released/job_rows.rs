//! Rows that a story cannot make a node read. Most belong to background jobs.

use std::sync::Arc;

use bytes::Bytes;
use holdfast_base::types::{SessionId, Time};
use holdfast_config::center::sign_in::IdentityBinding;
use holdfast_domain::stored::access::encode_binding;
use holdfast_files::FileCopy;
use holdfast_files::ledger::{CleanupReason, Ledger, LedgerEntry};
use holdfast_files::retrying_store::RetryingStore;
use holdfast_runtime::SystemRuntime;
use holdfast_statistics::{maintenance, transfer};
use holdfast_store::journal::keys::parse_journal;
use holdfast_store::reading;
use holdfast_store::rows::embedded::{self, Options};
use holdfast_store::rows::{Batch, Mutation, Rows, Table};
use serde_json::json;
use tempfile::TempDir;

use crate::support::http::http_request;
use crate::support::node::{self, NodePlan};
use crate::support::provider::{CLIENT_ID_AND_SECRET, MockProvider, REDIRECT_URI};

/// An empty clustering key has no line.
fn golden(name: &str, part: &str) -> Bytes {
    let prefix = format!("{name}-{part} ");
    let mut lines = include_str!("../../golden/job_rows_v1.hex").lines();
    let hex = lines.find_map(|line| line.strip_prefix(&prefix)).unwrap_or_default();
    (0..hex.len()).step_by(2).map(|at| u8::from_str_radix(&hex[at..at + 2], 16).expect("a byte")).collect()
}

fn put(table: Table, name: &str) -> Mutation {
    let [partition, clustering, value] = ["partition", "clustering", "value"].map(|part| golden(name, part));
    assert!(!value.is_empty(), "{name} is not in the golden file");
    Mutation::Put { table, partition, clustering, value, timestamp: 1 }
}

async fn store_with(table: Table, name: &str) -> (TempDir, Arc<dyn Rows>) {
    let directory = tempfile::tempdir().expect("a directory");
    let rows: Arc<dyn Rows> = embedded::open(Options::new(directory.path())).expect("a store");
    rows.write(Batch { mutations: vec![put(table, name)] }).await.expect("written");
    (directory, rows)
}

#[tokio::test]
async fn a_stored_sample_plan_overrides_new_options() {
    let (_directory, rows) = store_with(Table::Config, "sample-plan").await;
    let other = holdfast_sample_data::Plan::new(1, 1, Time(1_700_000_000_000)).unwrap();
    let filled =
        holdfast_sample_data::fill_history(&*rows, &*SystemRuntime::start(), &[1; 32], other, |_| ())
            .await
            .unwrap();
    assert_eq!(filled.conversations, 3);
}

#[tokio::test]
async fn a_stored_rebuild_request_is_read() {
    let (_directory, rows) = store_with(Table::Statistics, "rebuild").await;
    let rebuild = maintenance::backlog(&*rows).await.unwrap().rebuilds.remove(0);
    assert_eq!(rebuild.id, 0x0006_8b25_760b_b029);
    assert_eq!((rebuild.days.first.0, rebuild.days.last.0), (20_816, 20_817));
}

#[test]
fn imported_statistics_are_decoded_and_keep_their_key() {
    let name = "imported-statistics";
    let journal = parse_journal(&golden(name, "partition")[1..]).unwrap();
    let day = Time(20_817 * 86_400_000)..Time(20_818 * 86_400_000);
    let row = transfer::import(&journal, golden(name, "value"), &day).unwrap();
    assert_eq!(row, put(Table::Statistics, name));
}

#[tokio::test]
async fn file_cleanup_rows_keep_their_keys() {
    let session = SessionId(0x1c58_c364_06be_8c24_c450_f08f_0b66_9a28_u128.to_be_bytes());
    let copy = FileCopy { session, key: 0xaf44_7681_dfd2_a363_5894_772c_3260_11ca };
    for (name, why) in [("file-begun", CleanupReason::UploadStarted), ("file-until", CleanupReason::Expires)]
    {
        let (_directory, rows) = store_with(Table::RecordIndex, name).await;
        let ledger = Ledger::new(RetryingStore::new(rows.clone(), SystemRuntime::start()));
        ledger.remove(&LedgerEntry { copy, at: Time(0x01a2_c733_2b38), reason: why }).await.unwrap();
        let left = reading::partition(&*rows, Table::RecordIndex, golden(name, "partition"), Bytes::new());
        assert!(left.await.unwrap().is_empty(), "{name}");
    }
}

/// The key contains the provider's URL, which differs in every run.
#[tokio::test]
async fn a_stored_sso_subject_finds_its_account() {
    let (provider, (client, secret)) = (MockProvider::start().await, CLIENT_ID_AND_SECRET);
    let issuer = &provider.issuer_url;
    let keys = format!("title = 'Company'\nissuer = '{issuer}'\nclient = '{client}'\nsecret = '{secret}'\n");
    let plan = NodePlan::new().center(&format!("{}\n[sign_in.company]\n{keys}", node::center()));
    let binding = encode_binding(Some(&IdentityBinding { issuer: issuer.clone(), subject: "u-2".into() }));
    let rows = embedded::open(Options::new(plan.data_dir())).unwrap();
    for (partition, value) in
        [(format!("subject\0{issuer}\0u-2"), b"ben".to_vec()), ("account\0ben".into(), binding)]
    {
        let key = (Bytes::from(partition), Bytes::from_static(&[0]));
        rows.compare_and_set(Table::Config, key, None, value.into()).await.unwrap();
    }
    rows.close();
    drop(rows);
    let node = plan.start().await;
    let verifier = "verifier-of-the-page";
    let nonce = "nonce-of-the-page";
    let code =
        provider.issue_code("c1", (verifier, nonce), &json!({"sub": "u-2", "email": "new@example.com"}));
    let body = json!({"code": code, "verifier": verifier, "nonce": nonce, "redirect": REDIRECT_URI, "device": "test"});
    let signed_in =
        http_request("POST", &format!("{}/v1/sign-in", node.staff_url())).json(&body).send().await.ok_json();
    assert_eq!(signed_in["agent"], "ben");
}
