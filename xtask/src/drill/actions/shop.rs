//! The bot that proposes actions, and their receiver, which logs every request.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use holdfast_testkit::api::text;
use holdfast_testkit::config::Config;
use holdfast_testkit::wait::pause;
use serde_json::{Value, json};

use crate::drill::server::JsonServer;

/// Released orders pass their step spread over this time, so that a fault meets each part of it.
pub const RELEASE_SPREAD: Duration = Duration::from_millis(320);

/// Where a round's orders wait for its fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HoldPoint {
    Proposal,
    /// The customer's answer.
    Confirmation,
    /// The agent's decision, and so the start.
    Approval,
    /// The receiver has the request, and responds only after the takeover.
    Request,
    Response,
}

impl HoldPoint {
    pub const ALL: [Self; 5] =
        [Self::Proposal, Self::Confirmation, Self::Approval, Self::Request, Self::Response];
}

/// A request in the receiver's log.
#[derive(Clone, Debug)]
pub struct Request {
    pub id: String,
    /// Whether the drill had sent both the confirmation and the approval before it arrived.
    pub was_agreed: bool,
}

#[derive(Default)]
struct State {
    last_order: u32,
    hold_point: Option<HoldPoint>,
    /// The orders that wait at `hold_point`, or have ended before it.
    held_orders: BTreeSet<u32>,
    agreed_orders: BTreeSet<u32>,
    log: BTreeMap<u32, Vec<Request>>,
}

#[derive(Default)]
struct Shared {
    state: Mutex<State>,
    released: Condvar,
}

pub struct Shop {
    shared: Arc<Shared>,
    server: JsonServer,
}

impl Shop {
    pub fn start() -> anyhow::Result<Self> {
        let shared = Arc::<Shared>::default();
        let serving = shared.clone();
        Ok(Self { shared, server: JsonServer::start(move |request| serving.respond(request))? })
    }

    /// The contact center. Its deadlines outlast every fault.
    pub fn configuration(&self, password_hash: &str) -> String {
        let keys = self.server.toml_keys();
        let action = |name, receiver, effect| {
            format!(
                "[action.{name}]\n{receiver} = 'shop'\nunits = ['drill']\neffect = '{effect}'\nwithin = '5m'\n\
                 description = 'Pays an order back.'\nconfirm = 'Order {{{{ args.order }}}}?'\n\
                 approve_if = 'args.order > 0'\nparameters = '{}'\n",
                json!({"type": "object", "properties": {"order": {"type": "integer"}}, "required": ["order"]})
            )
        };
        let mut config = Config::with_agents("drill", password_hash);
        config.unit("Drill").queue("drill", "limit = 100000").account("sue", "Sue", &["supervisor"], "");
        config.service("shop", "drill", "flow = 'shop'\nasync = true");
        format!(
            "{}[[flow.shop]]\nstep = 'agent'\nqueue = 'drill'\nbot = 'shop'\n\
             [bot.shop]\n{keys}answer_within = '5m'\nactions = ['refund', 'credit', 'payout']\n\
             [webhook.shop]\n{keys}[mcp.shop]\nurl = 'http://{}'\n{}{}{}",
            config.text(),
            self.server.address,
            action("refund", "webhook", "write"),
            action("credit", "webhook", "idempotent"),
            action("payout", "mcp", "write"),
        )
    }

    pub fn new_order(&self) -> u32 {
        let mut state = self.shared.lock();
        state.last_order += 1;
        state.last_order
    }

    /// From now on, orders wait at this step.
    pub fn hold_at(&self, step: HoldPoint) {
        let mut state = self.shared.lock();
        state.hold_point = Some(step);
        state.held_orders.clear();
    }

    pub fn release(&self) {
        self.shared.lock().hold_point = None;
        self.shared.released.notify_all();
    }

    /// The number of orders that wait, or have ended.
    pub fn held_count(&self) -> usize {
        self.shared.lock().held_orders.len()
    }

    /// Returns when the order may take this step.
    pub fn wait_to_pass(&self, order: u32, step: HoldPoint) {
        self.shared.wait_to_pass(order, step);
    }

    pub fn note_ended(&self, order: u32) {
        self.shared.lock().held_orders.insert(order);
    }

    /// Call before the approval of a confirmed order is sent.
    pub fn note_agreed(&self, order: u32) {
        self.shared.lock().agreed_orders.insert(order);
    }

    pub fn requests(&self, order: u32) -> Vec<Request> {
        self.shared.lock().log.get(&order).cloned().unwrap_or_default()
    }
}

impl Shared {
    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn wait_to_pass(&self, order: u32, step: HoldPoint) {
        let mut state = self.lock();
        if state.hold_point == Some(step) {
            state.held_orders.insert(order);
            drop(self.released.wait_while(state, |state| state.hold_point == Some(step)));
            pause(RELEASE_SPREAD * (order % 32) / 32);
        }
    }

    /// Logs a request, and returns its order when the response may be sent.
    fn receive(&self, id: &Value, arguments: &Value) -> u32 {
        let order = arguments["order"].as_u64().and_then(|order| order.try_into().ok()).unwrap_or_default();
        let mut state = self.lock();
        let logged = Request { id: text(id).to_owned(), was_agreed: state.agreed_orders.contains(&order) };
        state.log.entry(order).or_default().push(logged);
        drop(state);
        self.wait_to_pass(order, HoldPoint::Request);
        self.wait_to_pass(order, HoldPoint::Response);
        order
    }

    /// Each call takes effect, and then fails in one of the forms that the official SDKs send.
    fn respond_as_mcp_server(&self, request: &Value) -> Value {
        let (id, params) = (&request["id"], &request["params"]);
        if request["method"] != "tools/call" {
            return json!({"id": id, "result": {"supportedVersions": ["2026-07-28"]}});
        }
        match self.receive(&params["_meta"]["holdfast/action-id"], &params["arguments"]) % 4 {
            0 => json!({"id": id, "result": {"content": [], "isError": true}}),
            1 => json!({"id": id, "result": {"resultType": "input_required"}}),
            2 => json!({"id": id, "error": {"code": -32602}}),
            _ => json!({"id": id, "error": {"code": -32603}}),
        }
    }

    fn respond(&self, request: &Value) -> Value {
        if request["jsonrpc"].is_string() {
            return self.respond_as_mcp_server(request);
        }
        if request["type"] == "action.call" {
            return json!({"paid": self.receive(&request["id"], &request["arguments"])});
        }
        // The customer writes the action and the order, such as `refund 7`.
        let wish = text(&request["event"]["text"]).split_once(' ');
        let Some((action, Ok(order))) = wish.map(|(action, order)| (action, order.parse())) else {
            return json!({});
        };
        self.wait_to_pass(order, HoldPoint::Proposal);
        json!({"acts": [{"action": action, "arguments": {"order": order}}]})
    }
}
