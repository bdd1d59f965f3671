//! The faults of the client drill, the rule that each one tests, and the check of the transcript.

use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use reqwest::Method;
use serde_json::{Value, json};

use super::node::Node;
use super::proxy::{MessageFault, Proxy, State};
use super::rules::{self, Rule};
use super::tap::{Echo, MESSAGE_PREFIX};
use super::{ClientDrillArgs, poll_until};
use crate::check::{Finding, Kind};
use crate::clock::Clock;

/// How long a fault lasts after the client has received a message. It must try to echo within this time.
const FAULT_DURATION: Duration = Duration::from_secs(2);
/// The time in which a client must replace a silent connection.
const SILENCE_MAX: Duration = Duration::from_secs(15);
/// The list of records may lag behind the response to a creation.
const RECORD_LAG: Duration = Duration::from_millis(200);
/// The wait for late duplicates, and for the client to receive the close.
const DUPLICATE_WAIT: Duration = Duration::from_millis(500);
/// Less than the five seconds of `Retry-After`, so only a client that ignores it retries.
const STORE_FULL_DURATION: Duration = Duration::from_secs(4);
/// The attempts allowed meanwhile. A client may repeat a slow request on another connection.
const STORE_FULL_ATTEMPTS_MAX: usize = 3;
/// About ten attempts of a client that backs off.
const LONG_OUTAGE: Duration = Duration::from_secs(20);
/// Several times what a reader and a writer with backoff attempt meanwhile.
const LONG_OUTAGE_CONNECTIONS_MAX: u64 = 120;

/// In the order in which they run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub(super) enum Scenario {
    /// The response to the creation is dropped; with --restart, the client is then restarted
    Creation,
    /// No fault
    Echo,
    /// The connection is cut before a write arrives
    LostWrite,
    /// The connection is cut after a write is stored
    LostAck,
    /// The agent writes while the client cannot connect
    Outage,
    /// An acknowledgement overtakes the agent's messages
    EarlyAck,
    /// Connections stay open but silent
    Silence,
    /// The store rejects writes
    StoreFull,
    /// The node is killed before the client has its acknowledgement
    NodeRestart,
    /// The client cannot connect for 20 seconds, with an unsent message
    LongOutage,
    /// The client is restarted with an unsent message
    ClientRestart,
}

impl Scenario {
    /// The rule that a failure cites, unless the violation shows another.
    pub const fn rule(self) -> Rule {
        match self {
            Self::Creation => rules::SAME_KEY,
            Self::Echo => rules::ECHO,
            Self::LostWrite => rules::KEEP_WRITE,
            Self::LostAck => rules::SAME_WRITE,
            Self::Outage => rules::RESUME_FROM_POSITION,
            Self::EarlyAck => rules::NOT_FROM_ACK,
            Self::Silence => rules::SILENCE,
            Self::StoreFull => rules::RETRY_ERRORS,
            Self::NodeRestart | Self::LongOutage => rules::RETRY_FOREVER,
            Self::ClientRestart => rules::SAVE_WRITE,
        }
    }
}

/// The client broke a rule. Any other error aborts the drill.
#[derive(Debug, thiserror::Error)]
#[error("{description}")]
pub(super) struct Violation {
    description: String,
    pub rule: Option<Rule>,
}

fn require(holds: bool, kind: Kind, description: String) -> Result<()> {
    ensure!(holds, Violation { description: Finding { kind, description }.to_string(), rule: None });
    Ok(())
}

fn require_rule(holds: bool, rule: Rule, description: String) -> Result<()> {
    ensure!(holds, Violation { description, rule: Some(rule) });
    Ok(())
}

/// Checks what the transcript does not show.
fn check_requests(echoes: &[Echo]) -> Result<()> {
    for Echo { text, id, after, .. } in echoes {
        require_rule(after.is_some(), rules::SEND_AFTER, format!("the echo of {text} has no `after`"))?;
        let first = echoes.iter().find(|other| id.is_some() && other.id == *id);
        let is_unchanged = first.is_none_or(|first| first.after == *after);
        require_rule(is_unchanged, rules::SAME_WRITE, format!("a retry of {text} has another `after`"))?;
    }
    Ok(())
}

pub(super) struct Drill<'a> {
    node: Node,
    proxy: Proxy,
    args: &'a ClientDrillArgs,
    timeout: Duration,
    session: String,
    message_count: u32,
    /// The texts whose echoes are checked, in order.
    expected_echoes: Vec<String>,
    /// How many of them belong to earlier scenarios.
    earlier_echo_count: usize,
}

impl<'a> Drill<'a> {
    /// A drill that no client has joined yet.
    pub fn new(node: Node, proxy: Proxy, args: &'a ClientDrillArgs) -> Self {
        let timeout = Duration::from_secs(args.timeout.into());
        Self {
            node,
            proxy,
            args,
            timeout,
            session: String::new(),
            message_count: 0,
            expected_echoes: Vec::new(),
            earlier_echo_count: 0,
        }
    }

    /// Holds the response to the creation until the agent has joined.
    pub async fn await_client(&mut self) -> Result<()> {
        let is_created = async || {
            Clock::sleep(RECORD_LAG).await;
            Ok(!self.sessions().await?.is_empty())
        };
        let wait = self.args.wait;
        self.hold_responses();
        if !self.release_until(Duration::from_secs(wait.into()), is_created).await? {
            ensure!(
                self.proxy.read_state(|state| state.connections > 0),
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
        self.earlier_echo_count = self.expected_echoes.len();
        self.proxy.update_state(|state| {
            state.echoes.clear();
            state.discarded_echoes.clear();
        });
        match scenario {
            Scenario::Creation => self.drop_creation().await?,
            Scenario::Echo => self.proxy.update_state(|state| state.hold_after_chunk = None),
            Scenario::LostWrite => {
                self.discard_echo().await?;
                self.proxy.update_state(State::cut_all);
            }
            Scenario::LostAck => {
                self.hold_acknowledgement().await?;
                self.proxy.update_state(State::cut_all);
            }
            Scenario::Outage => self.run_outage().await?,
            Scenario::EarlyAck => {
                self.run_overtaking_ack(MessageFault::Delayed).await?;
                self.proxy.update_state(|state| state.message_fault = MessageFault::Passed);
                self.await_echoes().await?;
                self.run_overtaking_ack(MessageFault::Dropped).await?;
                self.proxy.update_state(State::cut_all);
            }
            Scenario::Silence => {
                self.proxy.update_state(|state| state.silent_up_to = state.connections);
                self.send_as_agent().await?;
                self.await_delivery(SILENCE_MAX).await?;
                self.await_echoes().await?;
                self.proxy.update_state(State::cut_all);
            }
            Scenario::StoreFull => self.fill_store().await?,
            Scenario::NodeRestart => {
                self.hold_acknowledgement().await?;
                self.go_offline();
                tokio::join!(self.node.restart(), Clock::sleep(FAULT_DURATION)).0?;
                self.proxy.update_state(|state| state.node_address = self.node.public_address());
                self.proxy.update_state(State::cut_all);
            }
            Scenario::LongOutage => self.run_long_outage().await?,
            Scenario::ClientRestart => self.restart_with_outbox().await?,
        }
        self.await_echoes().await?;
        // Any duplicate is ahead of this echo in the client's outbox.
        self.send_as_agent().await?;
        self.await_echoes().await?;
        Clock::sleep(DUPLICATE_WAIT).await;
        self.await_echoes().await
    }

    /// Closes the chat, so that the client can exit.
    pub async fn close(&self) -> Result<()> {
        self.node.set_store_full(false).await?;
        self.post("close", json!({})).await?;
        Clock::sleep(DUPLICATE_WAIT).await;
        Ok(())
    }

    /// Whether the proxy could parse any of the client's messages.
    pub fn has_parsed_echo(&self) -> bool {
        self.proxy.read_state(|state| state.has_parsed_echo)
    }

    /// With `--restart`, the response to the retry is dropped too, and the client is restarted without it.
    async fn drop_creation(&self) -> Result<()> {
        if self.args.restart.is_some() && self.proxy.read_state(|state| state.creation_attempts > 0) {
            self.proxy.update_state(|state| state.mutes_creations = true);
            self.await_creation(rules::SAME_KEY).await?;
            self.restart_client().await?;
            self.await_creation(rules::SAVE_KEY).await?;
            self.proxy.update_state(|state| state.mutes_creations = false);
        }
        self.proxy.update_state(State::cut_all);
        Ok(())
    }

    /// Cuts all connections, and waits for the next attempt, which must create no second session.
    async fn await_creation(&self, rule: Rule) -> Result<()> {
        self.proxy.update_state(State::cut_all);
        let before = self.proxy.read_state(|state| state.creation_attempts);
        let is_retried = async || Ok(self.proxy.read_state(|state| state.creation_attempts > before));
        let is_retried = poll_until(self.timeout, is_retried).await?;
        require_rule(is_retried, rule, format!("lost: no retry of the creation within {:?}", self.timeout))?;
        Clock::sleep(DUPLICATE_WAIT).await;
        let count = self.sessions().await?.len();
        require_rule(count <= 1, rule, format!("duplicated: the client created {count} sessions"))
    }

    /// The client receives three messages at once, and its first echo gets no response.
    async fn run_outage(&mut self) -> Result<()> {
        self.go_offline();
        for _ in 0..3 {
            self.send_as_agent().await?;
        }
        Clock::sleep(FAULT_DURATION).await;
        self.proxy.update_state(State::cut_all);
        self.proxy.update_state(|state| state.discards_echo = true);
        self.await_delivery(self.timeout).await?;
        Clock::sleep(DUPLICATE_WAIT).await;
        // A WebSocket keeps the order of its writes.
        let mut unanswered = self.proxy.read_state(|state| state.discarded_echoes.clone());
        unanswered.retain(|echo| echo.is_http);
        let is_serial = unanswered.iter().all(|echo| echo.text == unanswered[0].text);
        require_rule(is_serial, rules::ONE_WRITE, "several messages were in flight at once".to_owned())?;
        self.proxy.update_state(State::cut_all);
        Ok(())
    }

    /// An echo is stored after two messages of the agent, and is acknowledged before the client has them.
    async fn run_overtaking_ack(&mut self, messages: MessageFault) -> Result<()> {
        self.proxy.update_state(|state| state.delays_echoes = true);
        self.send_as_agent().await?;
        self.await_delivery(self.timeout).await?;
        let is_echoed = |state: &State| state.echoes.iter().any(|echo| echo.text == state.latest_agent_text);
        poll_until(FAULT_DURATION, async || Ok(self.proxy.read_state(is_echoed))).await?;
        self.proxy.update_state(|state| state.message_fault = messages);
        self.send_as_agent().await?;
        // A waiting poll returns only the first of the two.
        Clock::sleep(RECORD_LAG).await;
        self.send_as_agent().await?;
        self.proxy.update_state(|state| state.delays_echoes = false);
        let echoed = &self.expected_echoes[self.expected_echoes.len() - 3];
        poll_until(FAULT_DURATION, async || Ok(self.first_missing_echo().await?.as_ref() != Some(echoed)))
            .await?;
        Clock::sleep(DUPLICATE_WAIT).await;
        Ok(())
    }

    async fn fill_store(&mut self) -> Result<()> {
        self.hold_responses();
        self.send_as_agent().await?;
        self.node.set_store_full(true).await?;
        self.proxy.update_state(|state| state.hold_after_chunk = None);
        self.await_delivery(self.timeout).await?;
        Clock::sleep(STORE_FULL_DURATION).await;
        let count = self.proxy.read_state(|state| state.echoes.len());
        let description =
            format!("{count} attempts within {STORE_FULL_DURATION:?}, although Retry-After was longer");
        require_rule(count <= STORE_FULL_ATTEMPTS_MAX, rules::BACK_OFF, description)?;
        self.node.set_store_full(false).await
    }

    async fn run_long_outage(&mut self) -> Result<()> {
        self.discard_echo().await?;
        self.go_offline();
        self.proxy.update_state(|state| state.offline_attempts = 0);
        let is_flood =
            async || Ok(self.proxy.read_state(|state| state.offline_attempts > LONG_OUTAGE_CONNECTIONS_MAX));
        let description =
            format!("more than {LONG_OUTAGE_CONNECTIONS_MAX} connections within {LONG_OUTAGE:?}");
        require_rule(!poll_until(LONG_OUTAGE, is_flood).await?, rules::BACK_OFF, description)?;
        self.proxy.update_state(State::cut_all);
        Ok(())
    }

    /// A restarted client may echo the history again. The message is retracted, so that its echo can only come
    /// from the outbox.
    async fn restart_with_outbox(&mut self) -> Result<()> {
        self.expected_echoes.clear();
        self.earlier_echo_count = 0;
        let seq = self.discard_echo().await?;
        self.post(&format!("messages/{seq}/retract"), json!({})).await?;
        self.node.set_store_full(true).await?;
        self.proxy.update_state(State::cut_all);
        self.restart_client().await?;
        self.node.set_store_full(false).await
    }

    async fn restart_client(&self) -> Result<()> {
        let mut command = Command::new("sh").arg("-c").args(&self.args.restart).spawn()?;
        if !poll_until(self.timeout, async || Ok(command.try_wait()?.is_some())).await? {
            command.kill()?;
        }
        let status = command.wait()?;
        ensure!(
            status.success(),
            "--restart must start the client in the background and exit with 0 ({status})"
        );
        Ok(())
    }

    fn hold_responses(&self) {
        self.proxy.update_state(|state| state.hold_after_chunk = Some(state.chunks));
    }

    fn go_offline(&self) {
        self.proxy.update_state(State::cut_all);
        self.proxy.update_state(|state| state.is_offline = true);
    }

    /// Releases only the responses that the node sent before a write was stored.
    async fn release_until(
        &self,
        timeout: Duration,
        is_stored: impl AsyncFn() -> Result<bool>,
    ) -> Result<bool> {
        poll_until(timeout, async || {
            let chunks = self.proxy.read_state(|state| state.chunks);
            let is_done = is_stored().await?;
            if !is_done {
                self.proxy.update_state(|state| state.hold_after_chunk = Some(chunks));
            }
            Ok(is_done)
        })
        .await
    }

    async fn hold_acknowledgement(&mut self) -> Result<()> {
        self.hold_responses();
        self.send_as_agent().await?;
        let is_stored =
            self.release_until(self.timeout, async || Ok(self.first_missing_echo().await?.is_none())).await?;
        require(is_stored, Kind::Lost, "no echo arrived before the fault".to_owned())
    }

    /// Returns the seq of the agent's message.
    async fn discard_echo(&mut self) -> Result<Value> {
        self.proxy.update_state(|state| state.discards_echo = true);
        let seq = self.send_as_agent().await?;
        self.await_delivery(self.timeout).await?;
        Clock::sleep(FAULT_DURATION).await;
        Ok(seq)
    }

    async fn await_delivery(&self, timeout: Duration) -> Result<()> {
        let is_delivered =
            poll_until(timeout, async || Ok(self.proxy.read_state(|state| state.is_delivered))).await?;
        require(
            is_delivered,
            Kind::Undelivered,
            format!("the client did not read a new message within {timeout:?}"),
        )
    }

    /// Sends the agent's next message, and returns its seq.
    async fn send_as_agent(&mut self) -> Result<Value> {
        self.message_count += 1;
        let text = format!("{MESSAGE_PREFIX}{:03}", self.message_count);
        self.proxy
            .update_state(|state| (state.latest_agent_text, state.is_delivered) = (text.clone(), false));
        self.expected_echoes.push(text.clone());
        Ok(self.post("messages", json!({"text": text})).await?["seq"].take())
    }

    async fn post(&self, act: &str, body: Value) -> Result<Value> {
        self.node.staff_request(Method::POST, &format!("sessions/{}/{act}", self.session), Some(body)).await
    }

    async fn sessions(&self) -> Result<Vec<String>> {
        let page = self.node.staff_request(Method::GET, "records", None).await?;
        let records = page["records"].as_array().context("the response has no records")?;
        Ok(records.iter().filter_map(|record| record["session"].as_str().map(str::to_owned)).collect())
    }

    async fn await_echoes(&self) -> Result<()> {
        let mut missing = None;
        poll_until(self.timeout, async || {
            let count = self.sessions().await?.len();
            require(count <= 1, Kind::Duplicated, format!("the client created {count} sessions"))?;
            missing = self.first_missing_echo().await?;
            self.proxy.read_state(|state| check_requests(&state.echoes))?;
            Ok(missing.is_none())
        })
        .await?;
        missing.map_or(Ok(()), |text| {
            require(false, Kind::Lost, format!("no echo of {text} within {:?}", self.timeout))
        })
    }

    /// The first text without an echo. A duplicate or a wrong order is an error.
    async fn first_missing_echo(&self) -> Result<Option<String>> {
        let path = format!("sessions/{}/transcript", self.session);
        let transcript = self.node.staff_request(Method::GET, &path, None).await?;
        let events = transcript["events"].as_array().context("the transcript has no events")?;
        let own = events.iter().filter(|event| event["type"] == "message" && event["by"] == 1);
        let mut echoed: Vec<&String> = Vec::new();
        for echo in own.filter_map(|event| event["text"].as_str()) {
            let Some(text) = self.expected_echoes.iter().find(|text| echo.contains(text.as_str())) else {
                continue;
            };
            let is_new = !echoed.contains(&text);
            // No fault has touched the echo of an earlier scenario, so its message was read again.
            let is_reread = !is_new && self.expected_echoes[..self.earlier_echo_count].contains(text);
            require_rule(
                !is_reread,
                rules::RESUME_FROM_POSITION,
                format!("duplicated: {text} was echoed again"),
            )?;
            require(is_new, Kind::Duplicated, format!("{text} was echoed twice"))?;
            echoed.push(text);
            require(echoed.is_sorted(), Kind::Reordered, format!("{text} was echoed after a later message"))?;
        }
        Ok(self.expected_echoes.iter().find(|text| !echoed.contains(text)).cloned())
    }
}
