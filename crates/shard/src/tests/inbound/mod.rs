//! Channel events through a node's router: threads, duplicates, content and flags.

mod content;
mod flags;
mod threads;

use std::sync::Arc;

use holdfast_base::types::{SessionId, Time};
use holdfast_domain::session::event::{Event, EventKind};
use holdfast_domain::session::input::Act;
use holdfast_domain::session::{Phase, Rejection};
use holdfast_runtime::SystemRuntime;
use holdfast_shard_api::RequestError;
use holdfast_shard_api::messaging::inbound::{InboundAck, InboundEvent, InboundKind, InboundMessage};
use holdfast_store::rows::embedded::disk::Disk;

use super::harness::{Clock, Node, auditor, center_with_agents, expect_accepted, run_process};

const KIM_PHONE: &str = "4915155501234";

/// The channels `wa` and `sms`, and `menu`, whose service has a flow.
pub(super) const CHANNELS_CONFIG: &str = r#"
[messaging]
public_url = "https://chat.example.com"
[service.inbox]
unit = "demo"
queue = "support"
async = true
[service.menu]
unit = "demo"
queue = "support"
async = true
flow = "menu"
[channel.wa]
kind = "whatsapp"
service = "inbox"
business_account_id = "1"
phone_number_id = "2"
token = "EAAtokentokentokentoken"
app_secret = "0123456789abcdef0123456789abcdef"
[channel.sms]
kind = "twilio"
service = "inbox"
account_sid = "AC1"
auth_token = "0123456789abcdef0123456789abcdef"
from = "+15550100123"
[channel.menu]
kind = "telegram"
service = "menu"
token = "123456:abcdefghijklmnopqrstuvwxyz"
[[flow.menu]]
step = "topic"
ask = "What is it about?"
choices = ["Order", "Invoice"]
save = "customer.topic"
[[flow.menu]]
step = "count"
ask = "How many?"
save = "customer.count"
[[flow.menu]]
step = "agent"
queue = "support"
[[flow.menu]]
step = "closed"
ask = "How was it?"
choices = ["Good", "Bad"]
save = "customer.rating"
"#;

struct ChannelNode {
    node: Node,
    clock: Arc<Clock>,
}

fn with_channel_node(test: impl AsyncFnOnce(&ChannelNode)) {
    run_process(async { test(&ChannelNode::start(&Disk::new(), &Clock::new()).await).await });
}

pub(super) fn text(text: &str) -> InboundKind {
    InboundKind::Message(InboundMessage { text: text.into(), ..InboundMessage::default() })
}

#[track_caller]
fn expect_stored(acknowledged: InboundAck) -> SessionId {
    let InboundAck::Stored(Some(session)) = acknowledged else { panic!("not stored: {acknowledged:?}") };
    session
}

impl ChannelNode {
    async fn start(disk: &Disk, clock: &Arc<Clock>) -> Self {
        let node = Node::start(disk, clock).await.unwrap();
        if node.router.center().version == 1 {
            node.router.apply_center(1, center_with_agents() + CHANNELS_CONFIG).await.unwrap();
        }
        Self { node, clock: clock.clone() }
    }

    fn now(&self) -> Time {
        self.clock.runtime().now()
    }

    /// An event of Kim's that was sent just now.
    fn event(&self, id: &str, kind: InboundKind) -> InboundEvent {
        InboundEvent {
            addresses: vec![KIM_PHONE.into()],
            provider_id: id.into(),
            sent_at: Some(self.now()),
            nick: Some("Kim".into()),
            reply_facts: Default::default(),
            data: Default::default(),
            kind,
        }
    }

    async fn deliver(&self, channel: &str, event: &InboundEvent) -> InboundAck {
        self.node.router.receive(channel, event.clone()).await.unwrap()
    }

    async fn send(&self, channel: &str, id: &str, kind: InboundKind) -> InboundAck {
        self.deliver(channel, &self.event(id, kind)).await
    }

    async fn events(&self, session: SessionId) -> Vec<Arc<Event>> {
        self.node.events(session).await.unwrap()
    }

    async fn filter_map_events<T>(&self, session: SessionId, pick: impl Fn(&Event) -> Option<T>) -> Vec<T> {
        self.events(session).await.iter().filter_map(|event| pick(event)).collect()
    }

    async fn inbound_texts(&self, session: SessionId) -> Vec<String> {
        let text = |event: &Event| match &event.kind {
            EventKind::Message { text, meta: Some(meta), .. } if meta.is_from_channel() => Some(text.clone()),
            _ => None,
        };
        self.filter_map_events(session, text).await
    }

    async fn close(&self, session: SessionId) {
        expect_accepted(&self.node.submit(&auditor(), session, ("close", None, Act::Close)).await);
    }

    /// Closes a conversation, and waits until only its record is left.
    async fn archive(&self, session: SessionId) {
        self.close(session).await;
        let (to, _from) = holdfast_shard_api::Mailbox::open(4_096);
        wait_until(async || {
            let page = self.node.router.page(auditor(), session, Default::default(), 1).await.unwrap();
            let attached = || self.node.router.attach(auditor(), session, page.next, to.clone());
            page.phase == Phase::Stopped
                && attached().await == Err(RequestError::Rejected(Rejection::Stopped))
        })
        .await;
    }
}

async fn wait_until(is_done: impl AsyncFn() -> bool) {
    let runtime = SystemRuntime::start();
    let deadline = runtime.now().plus(10_000);
    while !is_done().await {
        assert!(runtime.now() < deadline, "the condition did not become true");
        tokio::task::yield_now().await;
    }
}
