//! A node whose channels, push services and event webhook point at an in-process simulator.

use std::future::ready;

use holdfast_provider_simulator::{Kind, Message, Phone, PushService, Simulator};
use serde_json::{Value, json};

use crate::support::http::{HttpRequest, http_request};
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Node};

/// The asynchronous service of all channels. It uses the queue `support`.
pub const SERVICE: &str = "inbox";

pub struct Harness {
    pub node: Node,
    pub simulator: Simulator,
}

/// Collects TOML. Each channel is named after its kind.
#[derive(Default)]
pub struct Builder {
    channels: Vec<(Kind, String)>,
    service_keys: String,
    tables: String,
    push: Vec<PushService>,
    consumer_keys: Option<String>,
}

impl Builder {
    /// Further keys of one channel, which may be followed by its subtables.
    pub fn channel_keys(mut self, kind: Kind, keys: &str) -> Self {
        let (_, own) = self.channels.iter_mut().find(|(own, _)| *own == kind).expect("a listed channel");
        own.push_str(keys);
        own.push('\n');
        self
    }

    pub fn service_keys(self, keys: &str) -> Self {
        Self { service_keys: format!("{}{keys}\n", self.service_keys), ..self }
    }

    pub fn extra_toml(self, tables: &str) -> Self {
        Self { tables: format!("{}{tables}\n", self.tables), ..self }
    }

    pub fn push(self, services: &[PushService]) -> Self {
        Self { push: services.to_vec(), ..self }
    }

    /// Adds `[webhook.consumer]` with these keys, such as `events`.
    pub fn with_webhook(self, keys: &str) -> Self {
        Self { consumer_keys: Some(keys.to_owned()), ..self }
    }

    pub async fn start(self) -> Harness {
        self.start_with(NodePlan::new()).await
    }

    pub async fn start_with(self, plan: NodePlan) -> Harness {
        let simulator = Simulator::start(0, 1).await.expect("the simulator starts");
        let service = format!("[service.{SERVICE}]\nunit = \"demo\"\nqueue = \"support\"\nasync = true\n");
        let mut tables = vec![center(), service + &self.service_keys, simulator.messaging_toml()];
        tables.extend(self.channels.iter().map(|(kind, keys)| simulator.channel_toml(*kind, SERVICE) + keys));
        tables.extend(self.push.iter().map(|service| simulator.push_toml(*service)));
        tables.extend(self.consumer_keys.map(|keys| simulator.consumer_toml() + &keys));
        tables.push(self.tables);
        let node = plan.center(&tables.join("\n")).start().await;
        simulator.set_nodes(&[node.public_url()]).expect("the node is on loopback");
        Harness { node, simulator }
    }
}

impl Harness {
    pub fn builder(kinds: &[Kind]) -> Builder {
        Builder { channels: kinds.iter().map(|kind| (*kind, String::new())).collect(), ..Builder::default() }
    }

    pub async fn start(kinds: &[Kind]) -> Self {
        Self::builder(kinds).start().await
    }

    pub fn phone(&self, kind: Kind, number: u32) -> Phone {
        self.simulator.phone(kind, number)
    }

    pub fn staff_request(&self, method: &str, path: &str) -> HttpRequest {
        http_request(method, &format!("{}{path}", self.node.staff_url())).bearer(API_KEY)
    }

    /// The listed conversations of a phone, newest first. The list may lag; [`Self::wait_session`] waits.
    pub async fn sessions(&self, phone: &Phone) -> Vec<String> {
        let is_target = |event: &Value| {
            event["type"] == "delivery_target_added"
                && event["name"] == phone.kind().name()
                && event["address"].as_str().is_some_and(|address| phone.has_address(address))
        };
        let list = self.staff_request("GET", "/v1/records?limit=500").send().await.ok_json();
        let mut sessions = Vec::new();
        for record in list["records"].as_array().expect("records") {
            let session = record["session"].as_str().expect("a session");
            if self.events(session).await.iter().any(is_target) {
                sessions.push(session.to_owned());
            }
        }
        sessions
    }

    /// Waits until the phone has a conversation, and returns its newest.
    pub async fn wait_session(&self, phone: &Phone) -> String {
        until("the phone's conversation", || async { self.sessions(phone).await.into_iter().next() }).await
    }

    /// The event feed, as staff see it. A transcript would apply edits and unsends.
    pub async fn events(&self, session: &str) -> Vec<Value> {
        let page =
            self.staff_request("GET", &format!("/v1/sessions/{session}/events")).send().await.ok_json();
        assert_eq!(page["more"], false);
        page["events"].as_array().expect("events").clone()
    }

    pub async fn wait_event(&self, session: &str, matches: impl Fn(&Value) -> bool) -> Value {
        until("an event", || async { self.events(session).await.into_iter().find(&matches) }).await
    }

    /// Sends a text with the API key, and returns its `seq`.
    pub async fn reply(&self, session: &str, text: &str) -> u64 {
        let request = self.staff_request("POST", &format!("/v1/sessions/{session}/messages"));
        request.json(&json!({"text": text})).send().await.ok_json()["seq"].as_u64().expect("a seq")
    }

    pub async fn accept_as_ann(&self, session: &str) -> Agent {
        let agent = self.ready_agent("ann").await;
        self.accept(&agent, session).await;
        agent
    }

    pub async fn ready_agent(&self, name: &str) -> Agent {
        let agent = Agent::sign_in(&self.node, name).await;
        agent.request("POST", "/v1/agents/me/state").json(&json!({"state": "ready"})).send().await.ok_json();
        agent
    }

    pub async fn accept(&self, agent: &Agent, session: &str) {
        let offer = until("the offer", || async {
            let me = agent.request("GET", "/v1/agents/me").send().await.ok_json();
            let offer = me["offers"].as_array()?.iter().find(|offer| offer["session"] == session)?;
            offer["reservation"].as_str().map(str::to_owned)
        });
        let path = format!("/v1/offers/{}/accept", offer.await);
        agent.request("POST", &path).json(&json!({"session": session})).send().await.ok_json();
    }

    pub async fn wait_received(&self, phone: &Phone, matches: impl Fn(&Message) -> bool) -> Message {
        until("a message on the phone", || ready(phone.received().into_iter().find(&matches))).await
    }
}

impl Drop for Harness {
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("--- the simulator rejected: {:#?}", self.simulator.rejections());
        }
    }
}
