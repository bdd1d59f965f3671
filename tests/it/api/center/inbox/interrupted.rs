//! The owner is killed at each store write of a merge and of an undo. A successor starts on what was stored until
//! then. The clock is simulated.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use holdfast_base::types::{AgentId, MessageId, SessionId, Time};
use holdfast_config::center::StaffRole;
use holdfast_domain::session::event::{Actor, CompleteAs, Correction, Pull};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::{Rejection, email};
use holdfast_runtime::Runtime;
use holdfast_runtime::paused::PausedClock;
use holdfast_shard_api::messaging::inbound::{InboundAck, InboundEvent, InboundKind, InboundMessage};
use holdfast_shard_api::{Principal, Receipt, RequestError};
use holdfast_store::rows::doubles::{Fault, FaultyRows, MemoryRows};
use serde_json::{Value, json};

use super::{Api, post, send};
use crate::support::in_process::InProcess;

/// Nothing connects to these servers.
const CENTER_TOML: &str = r#"
[service.team]
unit = "demo"
queue = "support"
async = true
inbox = true
[channel.mail]
kind = "email"
service = "team"
from = "help@shop.test"
imap = "imaps://mail.shop.test"
smtp = "smtp://mail.shop.test"
password = "secret"
since = "2020-01-01"
"#;
const START: Time = Time(1_800_000_000_000);

struct Owner {
    api: Api,
    clock: Arc<PausedClock>,
    store: Arc<FaultyRows<MemoryRows>>,
}

impl Owner {
    async fn new() -> Self {
        let clock = PausedClock::starting_at(START);
        let store = Arc::new(FaultyRows::new(Arc::new(MemoryRows::default())));
        let api = Api::on(InProcess::start_on(clock.clone(), store.clone()).await, CENTER_TOML).await;
        Self { api, clock, store }
    }

    /// Runs `work` and the writes that follow its response. Returns false if it needed more than `writes`.
    async fn completes_within(&self, writes: usize, work: impl Future<Output = ()>) -> bool {
        self.store.fault_after_writes(writes, Fault::Hold);
        let work = async {
            work.await;
            self.advance_secs(1).await;
        };
        tokio::select! {
            biased;
            () = self.store.wait_until_held() => false,
            () = work => true,
        }
    }

    /// A node on a copy of the store, which the old one's pending writes never reach.
    async fn successor(&self) -> Self {
        let clock = self.clock.clone();
        let store = Arc::new(FaultyRows::new(self.store.inner.copy()));
        let node = InProcess::start_on(clock.clone(), store.clone()).await;
        let state = node.api();
        let router = node.shards.router.clone();
        Self {
            api: Api {
                public: holdfast_api::public_router(state.clone()),
                staff: holdfast_api::staff_router(state, router, &[]),
                node,
            },
            clock,
            store,
        }
    }

    async fn advance_secs(&self, seconds: u64) {
        self.clock.sleep(Duration::from_secs(seconds)).await;
    }

    async fn receive(&self, from: &str, topic: &str, text: &str) -> SessionId {
        let facts = [(email::KIND_FACT, email::KIND_PERSONAL), (email::TOPIC_FACT, topic)];
        let event = InboundEvent {
            addresses: vec![from.to_owned()],
            provider_id: text.to_owned(),
            sent_at: Some(self.clock.now()),
            nick: None,
            reply_facts: facts.into_iter().map(|(key, value)| (key.to_owned(), value.to_owned())).collect(),
            data: BTreeMap::new(),
            kind: InboundKind::Message(InboundMessage { text: text.to_owned(), ..InboundMessage::default() }),
        };
        match self.api.node.shards.router.receive("mail", event).await {
            Ok(InboundAck::Stored(Some(session)) | InboundAck::Duplicate(session)) => session,
            other => panic!("{text}: {other:?}"),
        }
    }

    async fn get(&self, path: &str) -> Value {
        let (status, body) = send(&self.api.staff, "GET", path, Body::empty()).await;
        assert_eq!(status, 200, "{path}: {body}");
        body
    }

    async fn has_once(&self, session: SessionId, text: &str) -> bool {
        let page = self.get(&format!("/v1/sessions/{session}/events")).await;
        page["events"].as_array().expect("events").iter().filter(|event| event["text"] == text).count() == 1
    }

    /// The start of each wait in the lists of open conversations and follow-ups.
    async fn wait_starts(&self) -> BTreeMap<String, Value> {
        let mut waits = BTreeMap::new();
        for (view, since) in [("open", "/inbox/waiting_since"), ("follow_up", "/at")] {
            for entry in
                self.get(&format!("/v1/inbox?view={view}")).await["entries"].as_array().expect("entries")
            {
                waits.insert(
                    super::text(&entry["session"]),
                    entry.pointer(since).cloned().unwrap_or_default(),
                );
            }
        }
        waits
    }

    async fn as_ann(&self, session: SessionId, id: &str, act: Act) -> Result<Receipt, RequestError> {
        let by = Actor::Staff(AgentId("ann".into()));
        let principal = Principal {
            by: by.clone(),
            roles: vec![StaffRole::Agent],
            units: vec!["demo".into()],
            is_in_background: false,
        };
        let request = ActRequest { by, id: MessageId(id.into()), known_seq: None, act };
        self.api.node.shards.router.act(principal, session, request).await
    }

    async fn complete_and_undo(&self, session: SessionId) {
        let complete = Correction::Complete {
            disposition: None,
            note: None,
            outcome: CompleteAs::Done,
            reply_after: None,
        };
        self.as_ann(session, "complete", Act::Correct(complete)).await.expect("a completion");
        self.advance_secs(1).await;
        self.as_ann(session, "undo", Act::Pull(Pull::default())).await.expect("an undo");
    }
}

#[tokio::test(start_paused = true)]
async fn a_merge_loses_no_message_or_wait_whenever_its_owner_is_killed() {
    for writes in 0.. {
        let old = Owner::new().await;
        let source = old.receive("cleo@example.org", "lid", "The lid").await;
        old.advance_secs(5).await;
        let target = old.receive("cleo@example.org", "pot", "The pot").await;
        let stranger = old.receive("kim@example.org", "lid", "My lid").await;
        old.advance_secs(5).await;
        let before = old.wait_starts().await;
        let after = old.get(&format!("/v1/sessions/{source}")).await["seq"].clone();
        let path = format!("/v1/sessions/{source}/merge");
        let request =
            |into: SessionId| json!({"id": into.to_string(), "into": into.to_string(), "after": after});
        let merge = async |owner: &Owner| drop(post(&owner.api.staff, &path, request(target)).await);
        if old.completes_within(writes, merge(&old)).await {
            return assert!(writes >= 4, "only {writes} writes were interrupted");
        }

        let new = old.successor().await;
        new.advance_secs(5).await;
        let since = &before[&source.to_string()];
        let waits = new.wait_starts().await;
        let is_listed = |session: SessionId| waits.get(&session.to_string()) == Some(since);
        assert!(is_listed(source) || is_listed(target), "after {writes} writes: {waits:?}");
        let wrong = Body::from(request(stranger).to_string());
        assert_eq!(send(&new.api.staff, "POST", &path, wrong).await.0, 409, "after {writes} writes");
        merge(&new).await;
        for _ in 0..2 {
            assert_eq!(new.receive("cleo@example.org", "lid", "The red lid").await, target);
        }
        new.advance_secs(5).await;
        let expected = [(target, since), (stranger, &before[&stranger.to_string()])];
        let expected = BTreeMap::from(expected.map(|(session, since)| (session.to_string(), since.clone())));
        assert_eq!(new.wait_starts().await, expected, "after {writes} writes");
        for (session, text) in [(source, "The lid"), (target, "The pot"), (target, "The red lid")] {
            assert!(new.has_once(session, text).await, "{text} after {writes} writes");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn an_undo_loses_no_message_or_wait_whenever_its_owner_is_killed() {
    for writes in 0.. {
        let old = Owner::new().await;
        let session = old.receive("cleo@example.org", "lid", "The lid").await;
        old.advance_secs(5).await;
        let before = old.wait_starts().await;
        assert_eq!(before.len(), 1);
        if old.completes_within(writes, old.complete_and_undo(session)).await {
            return assert!(writes >= 4, "only {writes} writes were interrupted");
        }

        let retried = old.successor().await;
        let abandoned = old.successor().await;
        retried.complete_and_undo(session).await;
        retried.advance_secs(30).await;
        for new in [&retried, &abandoned] {
            assert_eq!(new.wait_starts().await, before, "after {writes} writes");
            assert!(new.has_once(session, "The lid").await, "after {writes} writes");
        }
        assert_eq!(
            retried.get(&format!("/v1/inbox/{session}")).await["status"],
            "open",
            "after {writes} writes"
        );
    }
}

#[tokio::test(start_paused = true)]
async fn an_undo_after_the_close_is_too_late() {
    let owner = Owner::new().await;
    let session = owner.receive("cleo@example.org", "lid", "The lid").await;
    post(
        &owner.api.staff,
        &format!("/v1/sessions/{session}/conclude"),
        json!({"spam": true, "undoable": true}),
    )
    .await;
    owner.advance_secs(2).await;
    assert_eq!(owner.wait_starts().await, BTreeMap::new());
    assert_eq!(owner.get(&format!("/v1/sessions/{session}")).await["state"], "online");
    owner.advance_secs(60).await;
    assert_eq!(owner.wait_starts().await, BTreeMap::new());
    let undo = owner.as_ann(session, "undo", Act::Pull(Pull::default())).await;
    assert_eq!(undo, Err(RequestError::Rejected(Rejection::AlreadyClosed)));
}
