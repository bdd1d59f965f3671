//! The faults of the client drill, the rule that each one tests, and the check of the transcript.

use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use reqwest::Method;
use serde_json::{Value, json};

use super::node::Node;
use super::proxy::{Proxy, State};
use super::{ClientDrillArgs, within};
use crate::check::{Finding, Kind};
use crate::clock::Clock;

/// How long a fault lasts after the client has received a message. It must try to echo within this time.
const FAULT: Duration = Duration::from_secs(2);
/// The time in which a client must replace a silent connection.
const SILENCE_MAX: Duration = Duration::from_secs(15);
/// The list of records may lag behind the response to a creation.
const RECORD_LAG: Duration = Duration::from_millis(200);
/// The wait for late duplicates, and for the client to receive the close.
const SETTLE: Duration = Duration::from_millis(500);

/// In the order in which they run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub(super) enum Scenario {
    /// The response to the creation is dropped
    Creation,
    /// No fault
    Echo,
    /// The connection is cut before a write arrives
    LostWrite,
    /// The connection is cut after a write is stored
    LostAck,
    /// The agent writes while the client cannot connect
    Outage,
    /// Connections stay open but silent
    Silence,
    /// The store rejects writes
    StoreFull,
    /// The node is killed before the client has its acknowledgement
    NodeRestart,
    /// The client is restarted with an unsent message
    ClientRestart,
}

impl Scenario {
    /// The rule, and its page in the manual.
    pub const fn rule(self) -> (&'static str, &'static str) {
        const WRITES: &str = "api.md#delivery-guarantees";
        match self {
            Self::Creation => (
                "Retry the creation with the same Idempotency-Key and body, and then echo the agent.",
                "api.md#a-conversation",
            ),
            Self::Echo => ("Send back the text of each agent message, once.", "client-drill.md"),
            Self::LostWrite => ("Keep a write until it is acknowledged, and resend it.", WRITES),
            Self::LostAck => ("Retry a write with the same id.", WRITES),
            Self::Outage => {
                ("Reconnect from your last seq, and show each event once, in order.", "streaming.md")
            }
            Self::Silence => ("Replace a silent connection within 15 seconds.", "streaming.md#hung-nodes"),
            Self::StoreFull => ("Retry a write that gets 429 or 5xx, with the same id.", WRITES),
            Self::NodeRestart => ("Reconnect until the node is back, and retry with the same id.", WRITES),
            Self::ClientRestart => {
                ("Store the session and each write before you send it.", "client-drill.md#the-rules")
            }
        }
    }
}

/// The client broke a rule. Any other error aborts the drill.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub(super) struct Violation(Finding);

fn require(holds: bool, kind: Kind, what: String) -> Result<()> {
    if holds { Ok(()) } else { Err(Violation(Finding { kind, what }).into()) }
}

pub(super) struct Drill<'a> {
    node: Node,
    proxy: Proxy,
    args: &'a ClientDrillArgs,
    timeout: Duration,
    session: String,
    message_count: u32,
    /// The texts whose echoes are checked, in order.
    expected: Vec<String>,
}

impl<'a> Drill<'a> {
    /// A drill that no client has joined yet.
    pub fn new(node: Node, proxy: Proxy, args: &'a ClientDrillArgs) -> Self {
        let timeout = Duration::from_secs(args.timeout.into());
        Self { node, proxy, args, timeout, session: String::new(), message_count: 0, expected: Vec::new() }
    }

    /// Holds the response to the creation until the agent has joined.
    pub async fn await_client(&mut self) -> Result<()> {
        let is_created = async || {
            Clock::sleep(RECORD_LAG).await;
            Ok(!self.sessions().await?.is_empty())
        };
        let wait = self.args.wait;
        self.hold();
        if !self.release_until(Duration::from_secs(wait.into()), is_created).await? {
            ensure!(
                self.proxy.get(|state| state.connections > 0),
                "no client connected within {wait} seconds"
            );
            anyhow::bail!(
                "a client connected, but started no chat in the service `drill` within {wait} seconds"
            );
        }
        self.session = self.sessions().await?.pop().context("the session is no longer listed")?;
        self.post("join", json!({"as": "agent"})).await.map(drop)
    }

    /// Injects the scenario's fault, and checks the transcript.
    pub async fn run(&mut self, scenario: Scenario) -> Result<()> {
        match scenario {
            Scenario::Creation => self.proxy.set(State::cut),
            Scenario::Echo => self.proxy.set(|state| state.hold_after = None),
            Scenario::LostWrite => {
                self.discard_echo().await?;
                self.proxy.set(State::cut);
            }
            Scenario::LostAck => {
                self.hold_acknowledgement().await?;
                self.proxy.set(State::cut);
            }
            Scenario::Outage => {
                self.go_offline();
                for _ in 0..3 {
                    self.say().await?;
                }
                Clock::sleep(FAULT).await;
                self.proxy.set(State::cut);
            }
            Scenario::Silence => {
                self.proxy.set(|state| state.silent = state.connections);
                self.say().await?;
                self.await_delivery(SILENCE_MAX).await?;
                self.verify().await?;
                self.proxy.set(State::cut);
            }
            Scenario::StoreFull => {
                self.hold();
                self.say().await?;
                self.node.set_store_full(true).await?;
                self.proxy.set(|state| state.hold_after = None);
                self.await_delivery(self.timeout).await?;
                Clock::sleep(FAULT).await;
                self.node.set_store_full(false).await?;
            }
            Scenario::NodeRestart => {
                self.hold_acknowledgement().await?;
                self.go_offline();
                tokio::join!(self.node.restart(), Clock::sleep(FAULT)).0?;
                self.proxy.set(|state| state.node = self.node.public_address());
                self.proxy.set(State::cut);
            }
            Scenario::ClientRestart => self.restart_client().await?,
        }
        self.verify().await?;
        // Any duplicate is ahead of this echo in the client's outbox.
        self.say().await?;
        self.verify().await?;
        Clock::sleep(SETTLE).await;
        self.verify().await
    }

    /// Closes the chat, so that the client can exit.
    pub async fn close(&self) -> Result<()> {
        self.node.set_store_full(false).await?;
        self.post("close", json!({})).await?;
        Clock::sleep(SETTLE).await;
        Ok(())
    }

    /// A restarted client may echo the history again. The message is retracted, so that its echo can only come
    /// from the outbox.
    async fn restart_client(&mut self) -> Result<()> {
        self.expected.clear();
        let seq = self.discard_echo().await?;
        self.post(&format!("messages/{seq}/retract"), json!({})).await?;
        self.node.set_store_full(true).await?;
        self.proxy.set(State::cut);
        let mut command = Command::new("sh").arg("-c").args(&self.args.restart).spawn()?;
        if !within(self.timeout, async || Ok(command.try_wait()?.is_some())).await? {
            command.kill()?;
        }
        let status = command.wait()?;
        ensure!(
            status.success(),
            "--restart must start the client in the background and exit with 0 ({status})"
        );
        self.node.set_store_full(false).await
    }

    fn hold(&self) {
        self.proxy.set(|state| state.hold_after = Some(state.chunks));
    }

    fn go_offline(&self) {
        self.proxy.set(State::cut);
        self.proxy.set(|state| state.is_offline = true);
    }

    /// Releases only the responses that the node sent before a write was stored.
    async fn release_until(
        &self,
        limit: Duration,
        is_stored: impl AsyncFn() -> Result<bool>,
    ) -> Result<bool> {
        within(limit, async || {
            let chunks = self.proxy.get(|state| state.chunks);
            let is_done = is_stored().await?;
            if !is_done {
                self.proxy.set(|state| state.hold_after = Some(chunks));
            }
            Ok(is_done)
        })
        .await
    }

    async fn hold_acknowledgement(&mut self) -> Result<()> {
        self.hold();
        self.say().await?;
        let is_stored =
            self.release_until(self.timeout, async || Ok(self.missing().await?.is_none())).await?;
        require(is_stored, Kind::Lost, "no echo arrived before the fault".to_owned())
    }

    /// Returns the seq of the agent's message.
    async fn discard_echo(&mut self) -> Result<Value> {
        self.proxy.set(|state| state.discards_echo = true);
        let seq = self.say().await?;
        self.await_delivery(self.timeout).await?;
        Clock::sleep(FAULT).await;
        Ok(seq)
    }

    async fn await_delivery(&self, limit: Duration) -> Result<()> {
        let is_delivered = within(limit, async || Ok(self.proxy.get(|state| state.is_delivered))).await?;
        require(
            is_delivered,
            Kind::Undelivered,
            format!("the client did not read a new message within {limit:?}"),
        )
    }

    /// Sends the agent's next message, and returns its seq.
    async fn say(&mut self) -> Result<Value> {
        self.message_count += 1;
        let text = format!("drill-{:03}", self.message_count);
        self.proxy.set(|state| (state.text, state.is_delivered) = (text.clone(), false));
        self.expected.push(text.clone());
        Ok(self.post("messages", json!({"text": text})).await?["seq"].take())
    }

    async fn post(&self, act: &str, body: Value) -> Result<Value> {
        self.node.staff(Method::POST, &format!("sessions/{}/{act}", self.session), Some(body)).await
    }

    async fn sessions(&self) -> Result<Vec<String>> {
        let page = self.node.staff(Method::GET, "records", None).await?;
        let records = page["records"].as_array().context("the response has no records")?;
        Ok(records.iter().filter_map(|record| record["session"].as_str().map(str::to_owned)).collect())
    }

    /// Waits for all echoes.
    async fn verify(&self) -> Result<()> {
        let mut missing = None;
        within(self.timeout, async || {
            let count = self.sessions().await?.len();
            require(count <= 1, Kind::Duplicated, format!("the client created {count} sessions"))?;
            missing = self.missing().await?;
            Ok(missing.is_none())
        })
        .await?;
        missing.map_or(Ok(()), |text| {
            require(false, Kind::Lost, format!("no echo of {text} within {:?}", self.timeout))
        })
    }

    /// The first text without an echo. A duplicate or a wrong order is an error.
    async fn missing(&self) -> Result<Option<String>> {
        let path = format!("sessions/{}/transcript", self.session);
        let transcript = self.node.staff(Method::GET, &path, None).await?;
        let events = transcript["events"].as_array().context("the transcript has no events")?;
        let own = events.iter().filter(|event| event["type"] == "message" && event["by"] == 1);
        let mut echoed: Vec<&String> = Vec::new();
        for echo in own.filter_map(|event| event["text"].as_str()) {
            let Some(text) = self.expected.iter().find(|text| echo.contains(text.as_str())) else { continue };
            require(!echoed.contains(&text), Kind::Duplicated, format!("{text} was echoed twice"))?;
            echoed.push(text);
            require(echoed.is_sorted(), Kind::Reordered, format!("{text} was echoed after a later message"))?;
        }
        Ok(self.expected.iter().find(|text| !echoed.contains(text)).cloned())
    }
}
