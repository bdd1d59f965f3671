//! What a load run wrote down, as far as a drill needs it: each message with its pause, each request that failed, each
//! connection that was made anew. Never judges it: that is `holdfast check`'s part.

use std::collections::HashMap;
use std::io::{BufRead, BufReader};
use std::path::Path;

use anyhow::{Context as _, ensure};
use serde_json::Value;
use xxhash_rust::xxh3::xxh3_64;

use crate::window::{Message, UnixMicros};

/// The newest version of the format that is understood here.
const VERSION: u64 = 2;

/// Shards of a cluster.
pub const SHARDS: usize = 256;

/// The shard of a session, by its id as clients see it: the 16 bytes of the id, hashed.
#[must_use]
pub fn shard(id: &str) -> Option<usize> {
    let digits = id.replace('-', "");
    let bytes = u128::from_str_radix(&digits, 16).ok().filter(|_| digits.len() == 32)?.to_be_bytes();
    usize::try_from(xxh3_64(&bytes) % SHARDS as u64).ok()
}

/// A request that was refused, put off, or left without an answer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Failure {
    /// The session's number.
    pub session: u32,
    /// When it was answered; when it was sent if it was not.
    pub at: UnixMicros,
    /// The refusal's code, or `no answer`.
    pub reason: String,
}

/// What a run saw.
#[derive(Debug, Default)]
pub struct History {
    /// All messages of customers.
    pub messages: Vec<Message>,
    /// All requests that failed; the messages that they carried were sent again.
    pub failures: Vec<Failure>,
    /// Session and about when: its customer connected again.
    pub reconnections: Vec<(u32, UnixMicros)>,
    /// The same until an agent was shown them.
    pub deliveries: Vec<Message>,
    /// The shard of each session.
    pub shards: HashMap<u32, usize>,
}

/// A message whose fate is not known yet.
#[derive(Default)]
struct PendingMessage {
    scheduled: UnixMicros,
    first_sent: Option<UnixMicros>,
    acknowledged: Option<UnixMicros>,
    /// When an agent was shown it first.
    delivered: Option<UnixMicros>,
    /// Attempts without an answer so far: number and beginning.
    unanswered: HashMap<u64, UnixMicros>,
}

/// Reads on.
#[derive(Default)]
struct Parser {
    /// When the run began.
    start: UnixMicros,
    pending: HashMap<(u32, String), PendingMessage>,
    /// Connections of each customer so far, and whether the last one has carried nothing yet.
    connections: HashMap<u64, (u32, bool)>,
    history: History,
}

impl History {
    /// Reads a file.
    ///
    /// # Errors
    /// If it cannot be read, or is no history.
    pub fn read(path: &Path) -> anyhow::Result<Self> {
        let file = std::fs::File::open(path).with_context(|| format!("cannot read {}", path.display()))?;
        Self::parse(BufReader::with_capacity(1 << 20, file))
    }

    /// Counts each message until an agent was shown it, and no longer until its sender was answered.
    pub fn use_delivery_times(&mut self) {
        self.deliveries.sort_by_key(|message| (message.scheduled, message.session));
        std::mem::swap(&mut self.messages, &mut self.deliveries);
    }

    fn parse(input: impl BufRead) -> anyhow::Result<Self> {
        let mut parser = Parser::default();
        for (line, number) in input.lines().zip(1_u64..) {
            parser.line(&line?).with_context(|| format!("line {number} of the history"))?;
        }
        Ok(parser.finish())
    }
}

impl Parser {
    fn line(&mut self, line: &str) -> anyhow::Result<()> {
        // Most lines are of transcripts and of what agents saw, which are none of ours.
        if ["{\"kept\"", "{\"transcript\""].iter().any(|start| line.starts_with(start)) {
            return Ok(());
        }
        let value: Value = serde_json::from_str(line)?;
        let kinds = value.as_object().context("not an object")?;
        let (kind, line) = kinds.iter().next().context("an empty object")?;
        match kind.as_str() {
            "header" => self.header(line),
            "actor" => self.actor(line),
            "session" => self.session(line),
            "send" => self.send(line),
            "answer" => self.answer(line),
            "listen" => self.listen(line),
            "event" => {
                self.record_delivery(line)?;
                self.record_activity(line, "t")
            }
            _ => Ok(()),
        }
    }

    fn header(&mut self, line: &Value) -> anyhow::Result<()> {
        ensure!(u64_field(line, "version")? <= VERSION, "written by a newer version");
        self.start = u64_field(line, "began_unix_ms")? * 1_000;
        Ok(())
    }

    /// Agents listen to many sessions on one connection; only customers are looked at.
    fn actor(&mut self, line: &Value) -> anyhow::Result<()> {
        if line["side"] == "customer" {
            self.connections.insert(u64_field(line, "a")?, (0, false));
        }
        Ok(())
    }

    fn session(&mut self, line: &Value) -> anyhow::Result<()> {
        let shard = line["id"].as_str().and_then(shard).context("no session id")?;
        self.history.shards.insert(u32_field(line, "s")?, shard);
        Ok(())
    }

    fn send(&mut self, line: &Value) -> anyhow::Result<()> {
        self.record_activity(line, "b")?;
        let (scheduled, sent) = (self.start + u64_field(line, "i")?, self.start + u64_field(line, "b")?);
        let attempt = u64_field(line, "n")?;
        let pending = self.pending.entry(message_key(line)?).or_default();
        pending.scheduled = scheduled;
        pending.first_sent = Some(pending.first_sent.map_or(sent, |first| first.min(sent)));
        pending.unanswered.insert(attempt, sent);
        Ok(())
    }

    fn answer(&mut self, line: &Value) -> anyhow::Result<()> {
        self.record_activity(line, "e")?;
        let (session, at) = (u32_field(line, "s")?, self.start + u64_field(line, "e")?);
        let pending = self.pending.get_mut(&message_key(line)?).context("a response without a request")?;
        pending.unanswered.remove(&u64_field(line, "n")?);
        let outcome = line["r"].as_object().and_then(|outcomes| outcomes.iter().next());
        let (outcome, code) = outcome.context("no outcome")?;
        if outcome == "ack" {
            pending.acknowledged.get_or_insert(at);
        } else {
            let reason = code.as_str().unwrap_or(outcome).to_owned();
            self.history.failures.push(Failure { session, at, reason });
        }
        Ok(())
    }

    /// An agent is shown a message of a customer. The lines of different actors are in no order: its sending may come later.
    fn record_delivery(&mut self, line: &Value) -> anyhow::Result<()> {
        if line["y"] != "message"
            || line["m"].is_null()
            || self.connections.contains_key(&u64_field(line, "a")?)
        {
            return Ok(());
        }
        let at = self.start + u64_field(line, "t")?;
        let pending = self.pending.entry(message_key(line)?).or_default();
        pending.delivered = Some(pending.delivered.map_or(at, |delivered| delivered.min(at)));
        Ok(())
    }

    /// A connection was made; when, the line tells, or the next one of its actor.
    fn listen(&mut self, line: &Value) -> anyhow::Result<()> {
        if let Some((count, is_new)) = self.connections.get_mut(&u64_field(line, "a")?) {
            *count += 1;
            *is_new = true;
        }
        if line["b"].as_u64().is_some_and(|at| at > 0) { self.record_activity(line, "b") } else { Ok(()) }
    }

    fn record_activity(&mut self, line: &Value, time: &str) -> anyhow::Result<()> {
        let (actor, session) = (u64_field(line, "a")?, u32_field(line, "s")?);
        let Some((count, is_new)) = self.connections.get_mut(&actor) else { return Ok(()) };
        if std::mem::take(is_new) && *count > 1 {
            self.history.reconnections.push((session, self.start + u64_field(line, time)?));
        }
        Ok(())
    }

    fn finish(mut self) -> History {
        for ((session, _), pending) in self.pending {
            let unanswered = pending.unanswered.into_values();
            self.history.failures.extend(unanswered.map(|at| Failure {
                session,
                at,
                reason: "no answer".to_owned(),
            }));
            let scheduled = pending.scheduled;
            let message = |acknowledged| Message {
                session,
                scheduled,
                first_sent: pending.first_sent.unwrap_or(scheduled),
                acknowledged,
            };
            self.history.messages.push(message(pending.acknowledged));
            self.history.deliveries.push(message(pending.delivered));
        }
        self.history.messages.sort_by_key(|message| (message.scheduled, message.session));
        self.history.failures.sort_by_key(|failure| failure.at);
        self.history
    }
}

/// Session and message.
fn message_key(line: &Value) -> anyhow::Result<(u32, String)> {
    Ok((u32_field(line, "s")?, line["m"].as_str().context("no message id")?.to_owned()))
}

fn u64_field(line: &Value, name: &str) -> anyhow::Result<u64> {
    line[name].as_u64().with_context(|| format!("no number {name:?}"))
}

fn u32_field(line: &Value, name: &str) -> anyhow::Result<u32> {
    Ok(u32::try_from(u64_field(line, name)?)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    const HEADER: &str = r#"{"header":{"version":1,"tool":"x","began_unix_ms":5}}"#;

    fn read(lines: &[&str]) -> History {
        let all: Vec<&str> = std::iter::once(HEADER).chain(lines.iter().copied()).collect();
        History::parse(all.join("\n").as_bytes()).unwrap()
    }

    #[test]
    fn a_repeated_message_is_one_pause_and_its_failures() {
        let mut history = read(&[
            r#"{"actor":{"a":1,"name":"customer 0","side":"customer"}}"#,
            r#"{"listen":{"a":1,"s":1,"c":1,"from":0}}"#,
            r#"{"send":{"a":1,"s":1,"m":"c0","n":1,"c":1,"i":100,"b":150,"h":"00","x":"hi"}}"#,
            r#"{"listen":{"a":1,"s":1,"c":2,"from":4}}"#,
            r#"{"send":{"a":1,"s":1,"m":"c0","n":2,"c":2,"i":100,"b":900,"h":"00"}}"#,
            r#"{"answer":{"a":1,"s":1,"m":"c0","n":2,"e":950,"r":{"again":"moved"}}}"#,
            r#"{"send":{"a":1,"s":1,"m":"c0","n":3,"c":2,"i":100,"b":990,"h":"00"}}"#,
            r#"{"answer":{"a":1,"s":1,"m":"c0","n":3,"e":1100,"r":{"ack":7}}}"#,
            r#"{"send":{"a":1,"s":1,"m":"c1","n":1,"c":2,"i":2000,"b":2000,"h":"00","x":"hi"}}"#,
            r#"{"event":{"a":2,"s":1,"c":7,"q":7,"t":1150,"y":"message","m":"c0","h":"00"}}"#,
            r#"{"kept":{"a":1,"s":1,"c":0,"q":7,"t":0,"y":"message","h":"00"}}"#,
        ]);
        let message =
            |scheduled, first_sent, acknowledged| Message { session: 1, scheduled, first_sent, acknowledged };
        assert_eq!(history.messages, [message(5_100, 5_150, Some(6_100)), message(7_000, 7_000, None)]);
        let failure = |at, reason: &str| Failure { session: 1, at, reason: reason.to_owned() };
        assert_eq!(
            history.failures,
            [failure(5_150, "no answer"), failure(5_950, "moved"), failure(7_000, "no answer")]
        );
        assert_eq!(history.reconnections, [(1, 5_900)]);
        history.use_delivery_times();
        assert_eq!(history.messages, [message(5_100, 5_150, Some(6_150)), message(7_000, 7_000, None)]);
    }

    #[test]
    fn an_id_names_its_shard() {
        let id = "0198c0de-0000-7000-8000-000000000001";
        let bytes = [0x01, 0x98, 0xc0, 0xde, 0, 0, 0x70, 0, 0x80, 0, 0, 0, 0, 0, 0, 1];
        assert_eq!(shard(id), usize::try_from(xxh3_64(&bytes) % 256).ok());
        assert_eq!(shard("0198"), None);
    }

    #[test]
    fn what_is_no_history_is_refused() {
        assert!(History::parse(&b"{\"header\":{\"version\":9,\"began_unix_ms\":5}}"[..]).is_err());
        assert!(History::parse(&b"[]"[..]).is_err());
    }
}
