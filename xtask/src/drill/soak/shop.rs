//! A bot that looks up an order and proposes its refund, and the receiver of both actions. The order is the
//! customer's question, so the arguments and the results have its canary.

use std::sync::{Arc, Mutex};

use anyhow::ensure;
use holdfast_testkit::api::{Api, items, text};
use serde_json::{Value, json};

use super::chat::{Chat, INTERNAL_CANARY};
use super::{STEP_WAIT, Soak, lock};
use crate::drill::server::JsonServer;

/// The keys of both actions. The deadline outlasts every fault.
const ACTION_KEYS: &str = r#"webhook = "shop"
units = ["soak"]
description = "Reads or changes an order."
parameters = '{"type": "object", "properties": {"order": {"type": "string"}}, "required": ["order"]}'
within = "5m"
"#;

pub struct Shop {
    server: JsonServer,
    /// The conversation of each write that has arrived and that no script has accounted for.
    pub unclaimed_writes: Arc<Mutex<Vec<String>>>,
}

impl Shop {
    pub fn start() -> anyhow::Result<Self> {
        let writes = Arc::<Mutex<_>>::default();
        let log = Arc::clone(&writes);
        Ok(Self {
            server: JsonServer::start(move |request| respond(request, &log))?,
            unclaimed_writes: writes,
        })
    }

    pub fn configuration(&self) -> String {
        let keys = self.server.toml_keys();
        format!(
            "[bot.shop]\n{keys}answer_within = '5m'\nactions = ['order', 'refund']\n[webhook.shop]\n{keys}\
             [action.order]\n{ACTION_KEYS}effect = 'read'\n\
             [action.refund]\n{ACTION_KEYS}confirm = 'Refund {{{{ args.order }}}}?'\napprove_if = 'true'\n"
        )
    }

    fn take_writes(&self, chat: &Chat) -> usize {
        lock(&self.unclaimed_writes).extract_if(.., |session| *session == chat.session).count()
    }
}

fn respond(request: &Value, writes: &Mutex<Vec<String>>) -> Value {
    let propose =
        |action, order: &Value| json!({"acts": [{"action": action, "arguments": {"order": order}}]});
    let ended = &request["event"]["action"];
    match text(&request["type"]) {
        "bot.invited" => {
            let question = items(&request["transcript"]).iter().find(|entry| entry["role"] == "customer");
            question.map_or(json!({}), |question| propose("order", &question["text"]))
        }
        "bot.action_result" if ended["name"] == "order" => propose("refund", &ended["arguments"]["order"]),
        "action.call" => {
            lock(writes)
                .extend((request["action"] == "refund").then(|| text(&request["session"]).to_owned()));
            json!({"order": request["arguments"]["order"], "note": INTERNAL_CANARY})
        }
        _ => json!({}),
    }
}

fn wait_for_step(soak: &Soak, chat: &Chat, action: &str, step: &str) -> anyhow::Result<Value> {
    STEP_WAIT.until(&format!("the step `{step}` of `{action}` in {}", chat.session), || {
        let page = soak.supervisor.get(&chat.path("events?from=0"))?;
        Ok(items(&page["events"]).iter().find(|it| it["action"] == action && it["step"] == step).cloned())
    })
}

/// The customer confirms the refund, once the bot has read the order.
pub fn confirm(soak: &Soak, chat: &Chat) -> anyhow::Result<()> {
    let read = wait_for_step(soak, chat, "order", "ended")?;
    ensure!(text(&read["result"]).contains(&chat.canary), "the read in {} ended as {read}", chat.session);
    wait_for_step(soak, chat, "refund", "proposed")?;
    lock(&soak.ledger).count("customer_messages");
    let client = chat.web_client(soak)?;
    let after = client.get(&chat.path("events?from=0"))?["next"].clone();
    chat.act(&client, "messages", json!({"text": "Yes", "after": after}))
}

/// The agent approves the refund, or declines about every fourth. Its outcome must match what has arrived.
pub fn decide(soak: &Soak, chat: &Chat, agent: &Api) -> anyhow::Result<()> {
    let path =
        chat.path(&format!("actions/{}", wait_for_step(soak, chat, "refund", "confirmed")?["proposal"]));
    ensure!(soak.shop.take_writes(chat) == 0, "the refund of {} arrived unapproved", chat.session);
    let decision = if chat.number.is_multiple_of(4) { "decline" } else { "approve" };
    agent.post(&format!("{path}/{decision}"), &json!({"id": "decision"}))?;
    let ended = wait_for_step(soak, chat, "refund", "ended")?;
    let writes = soak.shop.take_writes(chat);
    let has_fault = !soak.schedule.is_fault_free(soak.clock.day());
    match (decision, text(&ended["outcome"]), writes) {
        ("approve", "ok", 1) | ("decline", "declined", 0) => Ok(()),
        ("approve", "refused", 0) if has_fault => Ok(()),
        ("approve", "unknown", 0 | 1) if has_fault => agent
            .post(&format!("{path}/outcome"), &json!({"id": "outcome", "happened": writes == 1}))
            .map(drop),
        _ => anyhow::bail!(
            "after `{decision}`, the refund of {} arrived {writes} times: {ended}",
            chat.session
        ),
    }
}
