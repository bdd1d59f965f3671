//! Deliveries through real workers, to a port that the test scripts. `cluster/takeovers/deliveries.rs` covers
//! several nodes.
#![expect(clippy::disallowed_methods, reason = "the test polls for conditions in real time")]

mod channel;
mod errors;
mod redaction;
mod webhooks;

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::types::{JournalId, SessionId};
use holdfast_domain::session::event::{DeliveryRecorded, EventKind};
use holdfast_runtime::watch;
use holdfast_shard_api::messaging::delivery::{Attempt, Outcome, Payload, Sent, TypingIndicator};
use holdfast_shard_api::messaging::inbound::{InboundAck, InboundEvent, InboundKind, InboundMessage};
use holdfast_shard_api::outbound::{OutboundPort, OutboundResult, Request};
use holdfast_shard_api::{StaffRouter, place};
use holdfast_store::reading;
use holdfast_store::rows::BoxFuture;
use holdfast_store::rows::embedded::disk::Disk;
use holdfast_store::rows::embedded::{Options, open_at};
use parking_lot::Mutex;

use super::harness::{Clock, Node, SHARDS, center_with_agents};
use crate::fence::CheckPace;
use crate::start::{self, Shards};

/// An asynchronous service with the channel `sms`, whose further keys may follow.
pub(super) const CHANNEL_CONFIG: &str = r#"
[messaging]
public_url = "http://127.0.0.1:9"
[service.inbox]
unit = "demo"
queue = "support"
async = true
flow = "quiet"
[channel.sms]
kind = "twilio"
service = "inbox"
api_url = "http://127.0.0.1:9"
account_sid = "AC1"
auth_token = "0123456789abcdef0123456789abcdef"
from = "+15550100123"
"#;

/// The webhook `crm`, whose further keys may follow.
pub(super) const WEBHOOK_CONFIG: &str = r#"
[webhook.crm]
url = "http://127.0.0.1:9/crm"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
events = ["message", "closed"]
"#;

/// One attempt that reached the port.
#[derive(Clone)]
pub(super) struct Call {
    /// The webhook id or the correlation id.
    pub(super) id: String,
    pub(super) seq: u64,
    /// The message's text; empty for another event.
    pub(super) text: String,
    pub(super) attempt: Attempt,
}

type Script = Box<dyn FnMut(&Call) -> Outcome + Send>;

pub(super) struct ScriptedPort {
    calls: Mutex<Vec<Call>>,
    typing: Mutex<Vec<bool>>,
    script: Mutex<Script>,
    hold_responses: watch::Sender<bool>,
}

/// Accepts a request. A text has one part per `|`-separated piece.
pub(super) fn accept(call: &Call) -> Outcome {
    let Payload::Channel(message) = &call.attempt.payload else { return Outcome::Sent(Sent::default()) };
    let parts = call.text.split('|').count();
    let part = message.part as usize;
    if part >= parts {
        return Outcome::NoMoreParts;
    }
    Outcome::Sent(Sent {
        provider_id: Some(format!("p-{}", call.id)),
        has_more_parts: part + 1 < parts,
        ..Sent::default()
    })
}

impl ScriptedPort {
    pub(super) fn new() -> Arc<Self> {
        let script = Mutex::new(Box::new(accept) as Script);
        let held = watch::channel(false).0;
        Arc::new(Self { calls: Mutex::default(), typing: Mutex::default(), script, hold_responses: held })
    }

    fn respond(&self, script: impl FnMut(&Call) -> Outcome + Send + 'static) {
        *self.script.lock() = Box::new(script);
    }

    /// These outcomes in turn, and then acceptance.
    fn respond_first(&self, outcomes: Vec<Outcome>) {
        let mut outcomes = outcomes.into_iter();
        self.respond(move |call| outcomes.next().unwrap_or_else(|| accept(call)));
    }

    pub(super) fn hold(&self, is_held: bool) {
        self.hold_responses.send_replace(is_held);
    }

    pub(super) fn calls(&self) -> Vec<Call> {
        self.calls.lock().clone()
    }

    fn texts(&self) -> Vec<String> {
        self.calls().into_iter().map(|call| call.text).collect()
    }
}

impl OutboundPort for ScriptedPort {
    fn send(&self, _: Request) -> BoxFuture<OutboundResult> {
        Box::pin(std::future::ready(OutboundResult::Rejected))
    }

    fn deliver(&self, attempt: Attempt) -> BoxFuture<Outcome> {
        let (id, event) = match &attempt.payload {
            Payload::Webhook(hook) => (format!("{}.{}", attempt.session, hook.event.seq), hook.event.clone()),
            Payload::Channel(message) => (message.correlation_id(), message.event.clone()),
            Payload::Push(_) | Payload::Email(_) => panic!("no test has such a target"),
        };
        let text =
            if let EventKind::Message { text, .. } = &event.kind { text.clone() } else { String::new() };
        let call = Call { id, seq: event.seq.0, text, attempt };
        let outcome = (self.script.lock())(&call);
        self.calls.lock().push(call);
        let mut held = self.hold_responses.subscribe();
        Box::pin(async move {
            let _ = held.wait_for(|is_held| !is_held).await;
            outcome
        })
    }

    fn show_typing(&self, indicator: TypingIndicator) -> BoxFuture<()> {
        self.typing.lock().push(indicator.is_typing);
        Box::pin(std::future::ready(()))
    }
}

/// What outlives a node.
struct Fixture {
    clock: Arc<Clock>,
    disk: Disk,
    port: Arc<ScriptedPort>,
}

impl Fixture {
    fn new() -> Self {
        Self { clock: Clock::new(), disk: Disk::new(), port: ScriptedPort::new() }
    }

    /// Starts a node. The first applies these tables.
    async fn start_node(&self, tables: &str) -> (Node, Shards) {
        let options = Options {
            reserve_bytes: 0,
            cache_bytes: 1 << 20,
            on_fatal: Arc::new(|_| ()),
            ..Options::new("unused")
        };
        let store = open_at(Box::new(self.disk.clone()), options).unwrap();
        let options = start::Options { shards: SHARDS, fence_check_pace: CheckPace::default() };
        let shards = start::start_with(
            self.clock.runtime(),
            store.clone(),
            options,
            self.port.clone(),
            Default::default(),
        );
        let shards = shards.await.unwrap();
        let node = Node { router: shards.router.clone(), store };
        if node.router.center().version == 0 {
            configure(&node, tables).await;
        }
        (node, shards)
    }

    /// Waits for a condition, and moves the clock forward by `step_ms` milliseconds at each check.
    async fn advance_until(&self, what: &str, step_ms: u64, condition: impl AsyncFn() -> bool) {
        wait_until(what, async || {
            let holds = condition().await;
            self.clock.advance(if holds { 0 } else { step_ms });
            holds
        })
        .await;
    }

    async fn wait_for_calls(&self, count: usize, step_ms: u64) -> Vec<Call> {
        self.advance_until("the attempts", step_ms, async || self.port.calls().len() >= count).await;
        self.port.calls()
    }
}

pub(super) async fn wait_until(what: &str, condition: impl AsyncFn() -> bool) {
    let polling = async {
        while !condition().await {
            tokio::time::sleep(Duration::from_millis(2)).await;
        }
    };
    assert!(
        tokio::time::timeout(Duration::from_secs(30), polling).await.is_ok(),
        "timed out waiting for {what}"
    );
}

/// Applies these tables. The flow `quiet` sends no automatic message, which would disturb the counts.
pub(super) async fn configure(node: &Node, tables: &str) {
    let base = center_with_agents()
        .replace("[service.support]\n", "[service.support]\nflow = 'quiet'\nretract_within = '15m'\n");
    let text = base
        + "[[flow.quiet]]\nstep = 'hold'\nwait = '366d'\n[[flow.quiet]]\nstep = 'agent'\nqueue = 'support'\n"
        + tables;
    node.router.apply_center(node.router.center().version, text).await.unwrap();
}

/// An event of the customer with this number on the channel `sms`.
pub(super) async fn receive(
    router: &dyn StaffRouter,
    customer: u64,
    id: &str,
    kind: InboundKind,
) -> InboundAck {
    let event = InboundEvent {
        addresses: vec![format!("+1555010{customer:04}")],
        provider_id: id.to_owned(),
        sent_at: None,
        nick: None,
        reply_facts: [].into(),
        data: [].into(),
        kind,
    };
    router.receive("sms", event).await.unwrap()
}

pub(super) async fn open_on_channel(router: &dyn StaffRouter, customer: u64) -> SessionId {
    let hello = InboundKind::Message(InboundMessage { text: "Hello".into(), ..InboundMessage::default() });
    match receive(router, customer, &format!("in-{customer}"), hello).await {
        InboundAck::Stored(Some(session)) => session,
        other => panic!("{other:?}"),
    }
}

/// The published records of all targets, including those that no client sees.
pub(super) async fn delivery_records(node: &Node, session: SessionId) -> Vec<DeliveryRecorded> {
    let by = holdfast_domain::session::event::Actor::System;
    let system =
        holdfast_shard_api::Principal { by, roles: Vec::new(), units: Vec::new(), is_in_background: false };
    let page = node.router.page(system, session, holdfast_base::types::Seq(0), 500).await.unwrap();
    let records = page.events.iter().filter_map(|event| match &event.kind {
        EventKind::DeliveryRecorded(record) => Some(record.clone()),
        _ => None,
    });
    records.collect()
}

/// Whether the session is on its shard's active list. Unlike a request, this does not load it.
async fn is_listed(node: &Node, session: SessionId) -> bool {
    let active = reading::active_list(&*node.store, place::shard_of_session(session, SHARDS)).await.unwrap();
    active.rows.iter().any(|(_, listed)| *listed == JournalId::Session(session))
}

async fn is_archived(node: &Node, session: SessionId) -> bool {
    reading::end_proof(&*node.store, &JournalId::Session(session)).await.unwrap().is_some()
}
