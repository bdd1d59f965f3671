//! Reads from a load run's history what a drill needs: message timings, failed requests and reconnections.
//! Delivery is verified by `holdfast check`, not here.

use std::collections::HashMap;
use std::io::{BufRead, BufReader};
use std::path::Path;

use anyhow::{Context as _, ensure};
use serde_json::Value;
use xxhash_rust::xxh3::xxh3_64;

use super::window::{MessageTiming, UnixMicros};

const FORMAT_VERSION_MAX: u64 = 2;

/// Shards of a cluster.
pub const SHARDS: usize = 256;

/// The shard of a session, given its public id: the hash of the id's 16 bytes.
#[must_use]
pub fn session_shard(id: &str) -> Option<usize> {
    let digits = id.replace('-', "");
    let bytes = u128::from_str_radix(&digits, 16).ok().filter(|_| digits.len() == 32)?.to_be_bytes();
    usize::try_from(xxh3_64(&bytes) % SHARDS as u64).ok()
}

/// The shard whose owner runs the contact directory and the maintenance task.
#[must_use]
pub fn directory_shard() -> usize {
    (xxh3_64(b"contacts") % SHARDS as u64) as usize
}

/// A request that was rejected, had to be retried, or got no response.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FailedRequest {
    pub session: u32,
    /// When the response arrived or, without one, when the request was sent.
    pub at: UnixMicros,
    /// The error code, or `no answer`.
    pub reason: String,
}

/// The parsed history of a load run. Sessions are identified by their number in the run.
#[derive(Debug, Default)]
pub struct History {
    pub customer_messages: Vec<MessageTiming>,
    /// Failed requests. Their messages were sent again.
    pub failures: Vec<FailedRequest>,
    /// The session and approximate time of each customer reconnection.
    pub reconnections: Vec<(u32, UnixMicros)>,
    /// The same messages, timed until an agent received them.
    pub deliveries: Vec<MessageTiming>,
    pub session_shards: HashMap<u32, usize>,
}

/// A message whose lines are still being read.
#[derive(Default)]
struct PendingMessage {
    scheduled_at: UnixMicros,
    first_sent_at: Option<UnixMicros>,
    acknowledged_at: Option<UnixMicros>,
    /// When an agent first received it.
    delivered_at: Option<UnixMicros>,
    /// Start times of the attempts without a response so far, by attempt number.
    unanswered_attempts: HashMap<u64, UnixMicros>,
}

#[derive(Default)]
struct Parser {
    start: UnixMicros,
    pending: HashMap<(u32, String), PendingMessage>,
    /// For each customer: the number of connections so far, and whether the latest is still unused.
    connections: HashMap<u64, (u32, bool)>,
    history: History,
}

impl History {
    /// Reads a history file.
    ///
    /// # Errors
    /// If the file cannot be read or is not a valid history.
    pub fn read(path: &Path) -> anyhow::Result<Self> {
        let file = std::fs::File::open(path).with_context(|| format!("cannot read {}", path.display()))?;
        Self::parse(BufReader::with_capacity(1 << 20, file))
    }

    /// Measures each message until an agent received it, instead of until it was acknowledged.
    pub fn use_delivery_times(&mut self) {
        self.deliveries.sort_by_key(|message| (message.scheduled_at, message.session));
        std::mem::swap(&mut self.customer_messages, &mut self.deliveries);
    }

    fn parse(input: impl BufRead) -> anyhow::Result<Self> {
        let mut parser = Parser::default();
        for (line, number) in input.lines().zip(1_u64..) {
            parser.parse_line(&line?).with_context(|| format!("line {number} of the history"))?;
        }
        Ok(parser.finish())
    }
}

impl Parser {
    fn parse_line(&mut self, line: &str) -> anyhow::Result<()> {
        // Transcripts make up much of a history and are not needed, so skip them without parsing.
        if ["{\"kept\"", "{\"transcript\""].iter().any(|start| line.starts_with(start)) {
            return Ok(());
        }
        let value: Value = serde_json::from_str(line)?;
        let kinds = value.as_object().context("not an object")?;
        let (kind, line) = kinds.iter().next().context("an empty object")?;
        match kind.as_str() {
            "header" => self.record_header(line),
            "actor" => self.record_actor(line),
            "session" => self.record_session(line),
            "send" => self.record_send(line),
            "answer" => self.record_response(line),
            "listen" => self.record_connection(line),
            "event" => {
                self.record_delivery(line)?;
                self.record_activity(line, "t")
            }
            _ => Ok(()),
        }
    }

    fn record_header(&mut self, line: &Value) -> anyhow::Result<()> {
        ensure!(u64_field(line, "version")? <= FORMAT_VERSION_MAX, "written by a newer version");
        self.start = u64_field(line, "began_unix_ms")? * 1_000;
        Ok(())
    }

    /// Tracks only customers, because an agent follows many sessions on one connection.
    fn record_actor(&mut self, line: &Value) -> anyhow::Result<()> {
        if line["side"] == "customer" {
            self.connections.insert(u64_field(line, "a")?, (0, false));
        }
        Ok(())
    }

    fn record_session(&mut self, line: &Value) -> anyhow::Result<()> {
        let shard = line["id"].as_str().and_then(session_shard).context("no session id")?;
        self.history.session_shards.insert(u32_field(line, "s")?, shard);
        Ok(())
    }

    fn record_send(&mut self, line: &Value) -> anyhow::Result<()> {
        self.record_activity(line, "b")?;
        let scheduled = self.start + u64_field(line, "i")?;
        let sent = self.start + u64_field(line, "b")?;
        let attempt = u64_field(line, "n")?;
        let pending = self.pending.entry(message_key(line)?).or_default();
        pending.scheduled_at = scheduled;
        pending.first_sent_at = Some(pending.first_sent_at.map_or(sent, |first| first.min(sent)));
        pending.unanswered_attempts.insert(attempt, sent);
        Ok(())
    }

    fn record_response(&mut self, line: &Value) -> anyhow::Result<()> {
        self.record_activity(line, "e")?;
        let session = u32_field(line, "s")?;
        let at = self.start + u64_field(line, "e")?;
        let pending = self.pending.get_mut(&message_key(line)?).context("a response without a request")?;
        pending.unanswered_attempts.remove(&u64_field(line, "n")?);
        let outcome = line["r"].as_object().and_then(|outcomes| outcomes.iter().next());
        let (outcome, code) = outcome.context("no outcome")?;
        if outcome == "ack" {
            pending.acknowledged_at.get_or_insert(at);
        } else {
            let reason = code.as_str().unwrap_or(outcome).to_owned();
            self.history.failures.push(FailedRequest { session, at, reason });
        }
        Ok(())
    }

    /// Records that an agent received a customer's message. Lines of different actors are unordered, so the
    /// message's `send` line may come later.
    fn record_delivery(&mut self, line: &Value) -> anyhow::Result<()> {
        if line["y"] != "message"
            || line["m"].is_null()
            || self.connections.contains_key(&u64_field(line, "a")?)
        {
            return Ok(());
        }
        let at = self.start + u64_field(line, "t")?;
        let pending = self.pending.entry(message_key(line)?).or_default();
        pending.delivered_at = Some(pending.delivered_at.map_or(at, |delivered| delivered.min(at)));
        Ok(())
    }

    /// Records a new connection. Its time comes from this line or else from the actor's next one.
    fn record_connection(&mut self, line: &Value) -> anyhow::Result<()> {
        if let Some((count, is_new)) = self.connections.get_mut(&u64_field(line, "a")?) {
            *count += 1;
            *is_new = true;
        }
        if line["b"].as_u64().is_some_and(|at| at > 0) { self.record_activity(line, "b") } else { Ok(()) }
    }

    fn record_activity(&mut self, line: &Value, time: &str) -> anyhow::Result<()> {
        let actor = u64_field(line, "a")?;
        let session = u32_field(line, "s")?;
        let Some((count, is_new)) = self.connections.get_mut(&actor) else { return Ok(()) };
        if std::mem::take(is_new) && *count > 1 {
            self.history.reconnections.push((session, self.start + u64_field(line, time)?));
        }
        Ok(())
    }

    fn finish(mut self) -> History {
        for ((session, _), pending) in self.pending {
            let unanswered = pending.unanswered_attempts.into_values();
            self.history.failures.extend(unanswered.map(|at| FailedRequest {
                session,
                at,
                reason: "no answer".to_owned(),
            }));
            let scheduled_at = pending.scheduled_at;
            let message = |acknowledged_at| MessageTiming {
                session,
                scheduled_at,
                first_sent_at: pending.first_sent_at.unwrap_or(scheduled_at),
                acknowledged_at,
            };
            self.history.customer_messages.push(message(pending.acknowledged_at));
            self.history.deliveries.push(message(pending.delivered_at));
        }
        self.history.customer_messages.sort_by_key(|message| (message.scheduled_at, message.session));
        self.history.failures.sort_by_key(|failure| failure.at);
        self.history
    }
}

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
    fn a_retried_message_yields_one_pause_and_its_failures() {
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
        let message = |scheduled_at, first_sent_at, acknowledged_at| MessageTiming {
            session: 1,
            scheduled_at,
            first_sent_at,
            acknowledged_at,
        };
        assert_eq!(
            history.customer_messages,
            [message(5_100, 5_150, Some(6_100)), message(7_000, 7_000, None)]
        );
        let failure = |at, reason: &str| FailedRequest { session: 1, at, reason: reason.to_owned() };
        assert_eq!(
            history.failures,
            [failure(5_150, "no answer"), failure(5_950, "moved"), failure(7_000, "no answer")]
        );
        assert_eq!(history.reconnections, [(1, 5_900)]);
        history.use_delivery_times();
        assert_eq!(
            history.customer_messages,
            [message(5_100, 5_150, Some(6_150)), message(7_000, 7_000, None)]
        );
    }

    #[test]
    fn the_shard_is_the_hash_of_the_session_id() {
        let id = "0198c0de-0000-7000-8000-000000000001";
        let bytes = [0x01, 0x98, 0xc0, 0xde, 0, 0, 0x70, 0, 0x80, 0, 0, 0, 0, 0, 0, 1];
        assert_eq!(session_shard(id), usize::try_from(xxh3_64(&bytes) % 256).ok());
        assert_eq!(session_shard("0198"), None);
    }

    #[test]
    fn an_invalid_history_is_rejected() {
        assert!(History::parse(&b"{\"header\":{\"version\":9,\"began_unix_ms\":5}}"[..]).is_err());
        assert!(History::parse(&b"[]"[..]).is_err());
    }
}
