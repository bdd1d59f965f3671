//! Declared actions, against a receiver on loopback that follows each request's script.
#![expect(clippy::disallowed_methods, reason = "the receiver runs as a task of the test")]

mod closing;
mod confirming;
mod routes;
mod sending;

use std::sync::Arc;
use std::sync::atomic::AtomicU32;
use std::sync::atomic::Ordering::Relaxed;

use axum::body::Body;
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse as _, Response};
use holdfast_testkit::ports::ReservedPort;
use parking_lot::Mutex;
use serde_json::{Value, json};
use tokio::net::TcpListener;
use tokio::sync::watch;

use crate::api::outbound::SECRET;
use crate::support::agent::PASSWORD_HASH;
use crate::support::http::HttpResponse;
use crate::support::node::{NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

/// The argument `script` lists the responses to an action's attempts: a status, `hang`, `late-402`, `break`,
/// `binary` or `large`. The last one repeats.
/// It is also the bot, which proposes a `write` for the message `refund`.
struct Receiver {
    port: ReservedPort,
    requests: Arc<Mutex<Vec<(HeaderMap, String)>>>,
    /// Lets the requests that hang succeed.
    release: watch::Sender<bool>,
}

impl Receiver {
    /// It refuses connections until it listens.
    fn new() -> Self {
        Self { port: ReservedPort::loopback(), requests: Arc::default(), release: watch::Sender::new(false) }
    }

    async fn listen(&self) {
        let (requests, release) = (self.requests.clone(), self.release.subscribe());
        let handler = move |headers, body| respond(requests.clone(), release.clone(), headers, body);
        let listener = TcpListener::bind(self.port.address()).await.expect("the reserved port");
        tokio::spawn(axum::serve(listener, axum::Router::new().fallback(handler)).into_future());
    }

    fn request_ids(&self, customer: &Customer) -> Vec<String> {
        let requests = self.requests.lock();
        let own = requests.iter().filter(|(_, body)| body.contains(&customer.session));
        own.map(|(headers, _)| headers["webhook-id"].to_str().expect("ASCII").to_owned()).collect()
    }

    async fn wait_for(&self, customer: &Customer) {
        until("the request", || std::future::ready(self.request_ids(customer).pop())).await;
    }

    /// Each effect has an action of its name, and one with the prefix `brief_` and the shortest deadline.
    fn plan(&self) -> NodePlan {
        let keys = format!("url = 'http://{}'\nsecret = '{SECRET}'\n", self.port.address());
        let parameters =
            json!({"type": "object", "properties": {"script": {"type": "string"}}, "required": ["script"]});
        let mut text = format!(
            "{}\n[webhook.shop]\n{keys}[bot.shop]\n{keys}actions = ['write']\n\
             [service.shop]\nunit = 'demo'\nqueue = 'support'\nflow = 'shop'\nidentity_key = '{SECRET}'\n\
             [service.desk]\nunit = 'demo'\nqueue = 'support'\nidentity_key = '{SECRET}'\n\
             [[flow.shop]]\nstep = 'agent'\nqueue = 'support'\nbot = 'shop'\n\
             [agent.robot]\nnick = 'Robot'\nroles = ['bot']\nunits = ['demo']\nqueues = ['support']\n\
             password_hash = '{PASSWORD_HASH}'\n",
            center()
        );
        for effect in ["read", "idempotent", "write"] {
            for (prefix, within) in [("", "2m"), ("brief_", "2s")] {
                text += &format!(
                    "[action.{prefix}{effect}]\nwebhook = 'shop'\nunits = ['demo']\ndescription = 'Tests.'\n\
                     effect = '{effect}'\nwithin = '{within}'\nparameters = '{parameters}'\n"
                );
                if effect == "write" {
                    text += "confirm = 'Run {{ args.script }}?'\napprove_if = 'true'\n";
                }
                text += "bind = { customer = 'identity' }\n";
            }
        }
        NodePlan::new().center(&text)
    }
}

async fn respond(
    requests: Arc<Mutex<Vec<(HeaderMap, String)>>>,
    mut release: watch::Receiver<bool>,
    headers: HeaderMap,
    body: String,
) -> Response {
    let request: Value = serde_json::from_str(&body).expect("JSON");
    if request["type"] != "action.call" {
        let proposal = json!({"acts": [{"action": "write", "arguments": {"script": "200"}}]});
        return axum::Json(if request["event"]["text"] == "refund" { proposal } else { json!({}) })
            .into_response();
    }
    let earlier =
        requests.lock().iter().filter(|(known, _)| known["webhook-id"] == headers["webhook-id"]).count();
    requests.lock().push((headers, body));
    let script = request["arguments"]["script"].as_str().expect("a script");
    match script.split(' ').take(earlier + 1).last().expect("a response") {
        "hang" => {
            release.wait_for(|is_released| *is_released).await.map(|_| "late").unwrap_or("").into_response()
        }
        "late-402" => {
            drop(release.wait_for(|is_released| *is_released).await);
            StatusCode::PAYMENT_REQUIRED.into_response()
        }
        "break" => {
            let parts = [Ok("{"), Err(std::io::Error::other("broken"))];
            Body::from_stream(futures_util::stream::iter(parts)).into_response()
        }
        "binary" => b"\x00\x1b\xff".as_slice().into_response(),
        "large" => "é".repeat(1 << 20).into_response(),
        status => {
            (status.parse::<StatusCode>().expect("a status"), "card 4111 1111 1111 1111").into_response()
        }
    }
}

/// A node with its receiver, and a supervisor.
struct Shop {
    node: Node,
    receiver: Receiver,
    sue: Agent,
    customer_count: AtomicU32,
}

impl Shop {
    async fn start() -> Self {
        let shop = Self::without_receiver().await;
        shop.receiver.listen().await;
        shop
    }

    async fn without_receiver() -> Self {
        let receiver = Receiver::new();
        let node = receiver.plan().start().await;
        Self { sue: Agent::sign_in(&node, "sue").await, node, receiver, customer_count: AtomicU32::new(0) }
    }

    /// A conversation of a new signed-in customer. The first one is `c-1`.
    async fn chat(&self, service: &str) -> Customer {
        self.chat_as(service, &format!("c-{}", self.customer_count.fetch_add(1, Relaxed) + 1)).await
    }

    async fn chat_as(&self, service: &str, subject: &str) -> Customer {
        let key = jsonwebtoken::EncodingKey::from_secret(SECRET.as_bytes()).expect("a key");
        let claims = json!({"sub": subject, "exp": 9_999_999_999_u64});
        let identity =
            jsonwebtoken::encode(&jsonwebtoken::Header::default(), &claims, &key).expect("a token");
        Customer::create_with(&self.node, &json!({"service": service, "identity": identity})).await
    }

    async fn post(&self, customer: &Customer, subpath: &str, body: &Value) -> HttpResponse {
        self.sue
            .request("POST", &format!("/v1/sessions/{}/actions{subpath}", customer.session))
            .json(body)
            .send()
            .await
    }

    async fn run_action(&self, customer: &Customer, action: &str, script: &str) -> HttpResponse {
        self.post(customer, "", &json!({"action": action, "arguments": {"script": script}})).await
    }

    async fn chat_with_action(&self, action: &str, script: &str) -> Customer {
        let customer = self.chat("desk").await;
        self.run_action(&customer, action, script).await.ok_json();
        customer
    }

    /// Waits for an event, and returns the last such one.
    async fn wait_for_event(&self, customer: &Customer, is_wanted: impl Fn(&Value) -> bool) -> Value {
        let path = format!("/v1/sessions/{}/transcript", customer.session);
        until("an event", || async {
            let transcript = self.sue.request("GET", &path).send().await.ok_json();
            transcript["events"].as_array()?.iter().rfind(|event| is_wanted(event)).cloned()
        })
        .await
    }

    async fn wait_for_step(&self, customer: &Customer, step: &str) -> Value {
        self.wait_for_event(customer, |event| event["type"] == "action" && event["step"] == step).await
    }

    /// Waits for the end, and returns its outcome, its reason and the number of requests.
    async fn wait_for_outcome(&self, customer: &Customer) -> String {
        let ended = self.wait_for_step(customer, "ended").await;
        let ids = self.receiver.request_ids(customer);
        assert!(ids.iter().all(|id| *id == ids[0]), "{ids:?}");
        format!("{} {} {}", ended["outcome"], ended["why"], ids.len()).replace('"', "")
    }

    /// A conversation in which the bot's write is confirmed and waits for approval, and that proposal.
    async fn chat_awaiting_approval(&self) -> (Customer, Value) {
        let customer = self.chat("shop").await;
        customer.send("m1", "refund").await.ok_json();
        let proposal = self.wait_for_step(&customer, "proposed").await["proposal"].take();
        customer.events().await;
        customer.send("m2", "Yes").await.ok_json();
        (customer, proposal)
    }
}
