//! Tests the sweep with a real store and sessions: a referenced file stays for the service's retention
//! period.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use holdfast_base::limits;
use holdfast_base::types::file::FileId;
use holdfast_base::types::{Audience, MessageId, PartyId, Seq, SessionId};
use holdfast_domain::session::event::{Actor, EventKind, Notice, SessionInit};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_runtime::SystemRuntime;
use holdfast_shard_api::background::erasure::Holds;
use holdfast_shard_api::{BoxFuture, Principal, StaffRouter};
use holdfast_store::rows::ReadError;
use holdfast_store::rows::embedded::{Options, open};
use parking_lot::Mutex;

use crate::backend::FileBackend;
use crate::ledger::Ledger;
use crate::retrying_store::RetryingStore;
use crate::sweep::Sweeper;
use crate::{Files, Upload};

const CENTER: &str = r#"
[unit.main]
title = "Main"
[queue.support]
unit = "main"
[service.support]
unit = "main"
queue = "support"
files = { keep = "30d" }
[agent.ann]
nick = "Ann"
units = ["main"]
roles = ["admin"]
password_hash = "$argon2id$v=19$m=19456,t=2,p=1$bm9ib2R5bm9ib2R5$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
"#;
const SESSION: SessionId = SessionId([9; 16]);
const DAY_MS: u64 = 86_400_000;

struct TestHolds(Mutex<Result<bool, ReadError>>);

impl Holds for TestHolds {
    fn is_held(&self, _: SessionId) -> BoxFuture<Result<bool, ReadError>> {
        Box::pin(std::future::ready(self.0.lock().clone()))
    }
}

async fn submit(router: &dyn StaffRouter, id: &str, act: Act) {
    let by = Actor::Party(PartyId(1));
    let principal =
        Principal { by: by.clone(), roles: Vec::new(), units: Vec::new(), is_in_background: false };
    let request = ActRequest { by, id: MessageId(id.into()), known_seq: None, act };
    router.act(principal, SESSION, request).await.expect("accepted");
}

async fn finished_upload(files: &Files) -> Upload {
    let mut upload = files.begin_upload(SESSION).await.expect("begun");
    upload.write(Bytes::from_static(b"x")).await.expect("written");
    upload.finish().await.expect("finished");
    upload
}

#[tokio::test]
async fn only_orphaned_and_expired_files_are_swept() {
    let directory = tempfile::tempdir().expect("a directory");
    let runtime = SystemRuntime::start();
    let rows = open(Options::new(directory.path())).expect("a store");
    let shards = holdfast_shard::start(runtime.clone(), rows.clone(), limits::DEFAULT_SHARD_COUNT)
        .await
        .expect("shards");
    let router = shards.router.clone();
    router.apply_center(0, CENTER.into()).await.expect("applied");
    let init = SessionInit {
        service: "support".into(),
        unit: "main".into(),
        config_version: 1,
        contact_attributes: [].into(),
        signed_subject: None,
        creator: Actor::Party(PartyId(1)),
        data: [].into(),
        reopened: None,
        channel: None,
        has_excerpt: false,
    };
    submit(
        &*router,
        "create",
        Act::Create { init: init.into(), customer_nick: Some("Kim".into()), first_message: None },
    )
    .await;

    let rows = RetryingStore::new(rows, runtime.clone());
    let backend = FileBackend::directory(&directory.path().join("files")).expect("a backend");
    let holds = Arc::new(TestHolds(Mutex::new(Ok(false))));
    let files = Files::new(runtime.clone(), backend, Ledger::new(rows), None, holds.clone());
    // Simulates a crash: an event shares the first file but the uploader never learned that, and the second
    // file was never shared.
    let named = finished_upload(&files).await.copy;
    let forgotten = finished_upload(&files).await.copy;
    let file = FileId { key: named.key, sha256: [0; 32], is_scanned: false }.to_string();
    let notice =
        Notice::File { file_id: file, name: "a".into(), bytes: 1, mime: "text/plain".into(), meta: None };
    submit(&*router, "file", Act::Notice { notice, audience: Audience::All }).await;

    let sweeper = Sweeper::new(files.clone(), router.clone(), runtime.clone());
    let now = runtime.now();
    let exist = async || (files.exists(named).await, files.exists(forgotten).await);
    sweeper.sweep(now.plus(DAY_MS / 2)).await.expect("swept");
    assert_eq!(exist().await, (Ok(true), Ok(true)), "an event may still reference it");
    sweeper.sweep(now.plus(DAY_MS + DAY_MS / 2)).await.expect("swept");
    assert_eq!(exist().await, (Ok(true), Ok(false)));
    sweeper.sweep(now.plus(29 * DAY_MS)).await.expect("swept");
    assert_eq!(exist().await, (Ok(true), Ok(false)));
    for (state, is_available) in [(Err(ReadError("unavailable".into())), true), (Ok(true), false)] {
        *holds.0.lock() = state;
        sweeper.sweep(now.plus(31 * DAY_MS)).await.expect("swept");
        assert_eq!(
            (files.exists(named).await, files.is_available(named).await),
            (Ok(true), Ok(is_available))
        );
    }
    *holds.0.lock() = Ok(false);
    sweeper.sweep(now.plus(32 * DAY_MS)).await.expect("swept");
    assert_eq!(exist().await, (Ok(false), Ok(false)));
    let system =
        Principal { by: Actor::System, roles: Vec::new(), units: Vec::new(), is_in_background: false };
    let page = router.page(system, SESSION, Seq(0), 500).await.expect("a page");
    assert!(
        page.events.iter().any(|event| matches!(event.kind, EventKind::FileDeleted { .. })),
        "no deletion event"
    );

    let unfinished = finished_upload(&files).await.copy;
    router.eraser().stop(SESSION).await.expect("stopped");
    // This node has no access to its files, so the erasure fails after it has stored the erasure marker.
    assert!(router.eraser().erase(holdfast_base::types::JournalId::Session(SESSION)).await.is_err());
    sweeper.sweep(now.plus(2 * DAY_MS)).await.expect("swept");
    assert_eq!(files.exists(unfinished).await, Ok(false), "an erased conversation references no file");
    shards.stop(Duration::from_secs(5)).await;
}
