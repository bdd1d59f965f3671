//! TLS and password authentication. Skipped unless the servers under test require both.

use std::path::PathBuf;
use std::time::Duration;

use bytes::Bytes;
use holdfast_cassandra::connect::{self, ConnectError};
use holdfast_cassandra::options::{Credentials, Options, Tls};
use holdfast_cassandra::{Cassandra, no_check};
use holdfast_runtime::SystemRuntime;
use holdfast_store::rows::contract::{put, whole_partition};
use holdfast_store::rows::{Batch, FenceKey, FenceState, Rows as _, Table, WriteRejection};

use crate::{contact_points, keyspace};

const STEP_TIMEOUT: Duration = Duration::from_secs(60);

/// Valid connection options from the environment, or `None` if the test is skipped.
fn valid_options() -> Option<Options> {
    let points = contact_points()?;
    let variable = |name: &str| std::env::var(format!("HOLDFAST_CASSANDRA_{name}")).ok();
    let (Some(user), Some(password), Some(ca)) = (variable("USER"), variable("PASSWORD"), variable("CA"))
    else {
        eprintln!("\n!!! SKIPPED: needs servers that require TLS and a password\n");
        return None;
    };
    let mut options = Options::new(points, "unnamed", &keyspace::datacenter());
    options.credentials = Some(Credentials { user, password: password.into() });
    options.tls = Some(Tls { ca_file: PathBuf::from(ca), identity: None, skip_host_name_check: false });
    Some(options)
}

/// Expects the connection to fail, and returns the error.
async fn connect_error(options: &Options) -> String {
    let tried = tokio::time::timeout(STEP_TIMEOUT, connect::maintenance_session(options))
        .await
        .expect("connecting should not time out");
    match tried {
        Ok(_) => panic!("the connection should have been rejected"),
        Err(error @ (ConnectError::Driver { .. } | ConnectError::Tls { .. })) => error.to_string(),
        Err(other) => panic!("unexpected error: {other}"),
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn reads_and_writes_with_tls_and_password() {
    let Some(options) = valid_options() else { return };
    let options = keyspace::shared_keyspace_with(options).await;
    let store = Cassandra::open(SystemRuntime::start(), options, no_check());
    tokio::time::timeout(STEP_TIMEOUT, store.wait_until_available()).await.expect("the store should connect");
    let partition = Bytes::from(format!("secured/{:032x}", SystemRuntime::start().random()));
    let mutations = vec![put(Table::Journal, &partition, b"key", b"row")];
    assert_eq!(store.write(Batch { mutations }).await, Ok(()));
    let page =
        store.read(whole_partition(Table::Journal, &partition)).await.expect("the read should succeed");
    assert_eq!(page.rows.first().map(|row| &*row.value), Some(&b"row"[..]));
    let nobody = FenceKey { generation: 0x000F_FFFF, number: 7 };
    assert_eq!(store.check_fence(nobody).await, Ok(FenceState::Clean));
    store.close();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn wrong_password_is_rejected_and_reported() {
    let Some(mut options) = valid_options() else { return };
    options.credentials =
        Some(Credentials { user: "cassandra".into(), password: "a guess".to_owned().into() });
    let why = connect_error(&options).await.to_lowercase();
    assert!(why.contains("incorrect") || why.contains("authentication"), "{why}");
    assert!(!why.contains("a guess"), "the error must not contain the password: {why}");
    // The store reports the error and keeps retrying, because the password may be corrected on the server.
    let store = Cassandra::open(SystemRuntime::start(), options, no_check());
    let incorrect = |trouble: &String| trouble.to_lowercase().contains("incorrect");
    let reported = tokio::time::timeout(STEP_TIMEOUT, async {
        loop {
            if let Some(trouble) = store.unavailable_reason().filter(incorrect) {
                return trouble;
            }
            #[expect(clippy::disallowed_methods, reason = "the test polls the condition")]
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    });
    let reported = reported.await.expect("the store reports the error");
    assert!(!reported.contains("a guess"), "{reported}");
    assert_eq!(store.input_rejection(), Some(WriteRejection::Busy));
    store.close();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn missing_credentials_are_rejected() {
    let Some(mut options) = valid_options() else { return };
    options.credentials = None;
    let why = connect_error(&options).await.to_lowercase();
    assert!(why.contains("authentication"), "{why}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn untrusted_server_certificate_is_rejected() {
    let Some(mut options) = valid_options() else { return };
    let stranger = rcgen::generate_simple_self_signed(vec!["localhost".into()]).expect("a certificate");
    let folder = tempfile::tempdir().expect("a temporary directory");
    let ca = folder.path().join("stranger.pem");
    std::fs::write(&ca, stranger.cert.pem()).expect("the file should be writable");
    options.tls = Some(Tls { ca_file: ca, identity: None, skip_host_name_check: true });
    let why = connect_error(&options).await.to_lowercase();
    assert!(
        why.contains("certificate") || why.contains("unknown issuer") || why.contains("unknownissuer"),
        "{why}"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn plaintext_connection_is_rejected() {
    let Some(mut options) = valid_options() else { return };
    options.tls = None;
    connect_error(&options).await;
}
