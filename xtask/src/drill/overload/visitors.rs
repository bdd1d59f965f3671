//! The surge: visitors who start a conversation, send a few messages without a pause, and close it. They speak
//! HTTP on plain sockets, because they share the cores with the cluster.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{SocketAddr, TcpStream};
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use holdfast_testkit::wait::pause;

use crate::drill::scene::clock::{micros, unix_now};

/// The service and the queue of the visitors. No agent serves it.
pub const CONFIGURATION: &str = "\n[queue.surge]\nunit = \"load\"\nlimit = 100000\n\n[service.surge]\n\
    unit = \"load\"\nqueue = \"surge\"\nanonymous = true\nleave_message = false\nask_rating = false\n";
const MESSAGES_PER_VISIT: usize = 4;
/// A conversation's writes: the creation, the messages and the close.
pub const WRITES_PER_VISIT: usize = MESSAGES_PER_VISIT + 2;
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(15);
const RETRY_PAUSE: Duration = Duration::from_millis(200);
const ATTEMPTS_MAX: usize = 100;

/// What happened to the visitors of one run.
#[derive(Default)]
pub struct Visits {
    pub ack_times: Vec<u64>,
    /// The id and token of each completed conversation.
    pub completed_sessions: Vec<(String, String)>,
    pub rejected_keys: Vec<String>,
}

/// One connection, which moves to the next node when it fails.
pub struct Visitor<'a> {
    nodes: &'a [SocketAddr],
    node: usize,
    stream: Option<BufReader<TcpStream>>,
}

impl<'a> Visitor<'a> {
    pub const fn new(nodes: &'a [SocketAddr], node: usize) -> Self {
        Self { nodes, node, stream: None }
    }

    fn exchange(&mut self, request: &str) -> anyhow::Result<(u16, String)> {
        let mut stream = match self.stream.take() {
            Some(stream) => stream,
            None => BufReader::new(TcpStream::connect(self.nodes[self.node % self.nodes.len()])?),
        };
        stream.get_ref().set_read_timeout(Some(RESPONSE_TIMEOUT))?;
        stream.get_mut().write_all(request.as_bytes())?;
        let mut line = String::new();
        stream.read_line(&mut line)?;
        let status = line.get(9..12).context("the connection was closed")?.parse()?;
        let mut length = 0;
        while line.len() > "\r\n".len() {
            line.clear();
            stream.read_line(&mut line)?;
            if let Some(value) = line.strip_prefix("content-length: ") {
                length = value.trim_end().parse()?;
            }
        }
        let mut body = vec![0; length];
        stream.read_exact(&mut body)?;
        self.stream = Some(stream);
        Ok((status, String::from_utf8(body)?))
    }

    /// Retries with the same key until the outcome is definite. Returns `None` if the first attempt was
    /// rejected as `busy` and `may_leave` is set.
    fn send(
        &mut self,
        line: &str,
        token: &str,
        key: &str,
        body: &str,
        may_leave: bool,
    ) -> anyhow::Result<Option<String>> {
        let request = format_request(line, token, key, body);
        for attempt in 0..ATTEMPTS_MAX {
            match self.exchange(&request) {
                Ok((200..300, body)) => return Ok(Some(body)),
                Ok((503, body)) if may_leave && attempt == 0 && body.contains("\"busy\"") => return Ok(None),
                Ok((503, body)) if body.contains("\"busy\"") => {}
                // A slow or isolated node sends its clients elsewhere.
                Ok((503, _)) | Err(_) => (self.node, self.stream) = (self.node + 1, None),
                Ok((status, body)) => bail!("{line} failed with {status}: {body}"),
            }
            pause(RETRY_PAUSE);
        }
        bail!("{line} has no definite outcome after {ATTEMPTS_MAX} attempts")
    }

    fn create(&mut self, key: &str, may_leave: bool) -> anyhow::Result<Option<String>> {
        self.send("POST /v1/sessions", "", key, r#"{"service":"surge"}"#, may_leave)
    }

    fn converse(&mut self, key: String, visits: &mut Visits) -> anyhow::Result<()> {
        let Some(created) = self.create(&key, true)? else {
            visits.rejected_keys.push(key);
            return Ok(());
        };
        visits.ack_times.push(unix_now());
        let (session, token) = (field(&created, "session")?, field(&created, "token")?);
        for number in 0..=MESSAGES_PER_VISIT {
            let (route, body) = match number {
                MESSAGES_PER_VISIT => ("close", "{}".to_owned()),
                _ => ("messages", format!(r#"{{"text":"surge {number}"}}"#)),
            };
            let line = format!("POST /v1/sessions/{session}/{route}");
            self.send(&line, token, &format!("write-{number}"), &body, false)?;
            visits.ack_times.push(unix_now());
        }
        visits.completed_sessions.push((session.to_owned(), token.to_owned()));
        Ok(())
    }

    /// Whether the conversation has each message once, in order.
    pub fn is_intact(&mut self, (session, token): &(String, String)) -> anyhow::Result<bool> {
        let line = format!("GET /v1/sessions/{session}/events");
        let events = self.send(&line, token, "read", "", false)?.unwrap_or_default();
        let numbers = events.split(r#""text":"surge "#).skip(1).map(|rest| rest.get(..1)?.parse().ok());
        Ok(numbers.eq((0..MESSAGES_PER_VISIT).map(Some)))
    }

    /// Whether a rejected creation was stored after all.
    pub fn was_stored(&mut self, key: &str) -> anyhow::Result<bool> {
        Ok(!self.create(key, false)?.unwrap_or_default().contains(r#""repeated":false"#))
    }
}

fn format_request(line: &str, token: &str, key: &str, body: &str) -> String {
    let bearer = if token.is_empty() { String::new() } else { format!("authorization: Bearer {token}\r\n") };
    format!(
        "{line} HTTP/1.1\r\nhost: drill\r\n{bearer}idempotency-key: {key}\r\n\
         content-type: application/json\r\ncontent-length: {}\r\n\r\n{body}",
        body.len()
    )
}

fn field<'a>(json: &'a str, name: &str) -> anyhow::Result<&'a str> {
    let rest = json.split_once(&format!("\"{name}\":\"")).with_context(|| format!("no {name} in {json}"))?.1;
    rest.split('"').next().context("an unterminated string")
}

/// Plays visitors for `time` on `connections` connections. With a `rate` per second, they arrive whether or not
/// the cluster keeps up. Without one, each follows the previous one of its connection.
pub fn run_visitors(
    nodes: &[SocketAddr],
    connections: usize,
    rate: Option<f64>,
    time: Duration,
) -> anyhow::Result<Visits> {
    let (began, next) = (unix_now(), AtomicU64::new(0));
    let end = began + micros(time);
    let connection = |index| {
        let (mut visitor, mut visits) = (Visitor::new(nodes, index), Visits::default());
        loop {
            let number = next.fetch_add(1, Relaxed);
            let due = rate.map_or(began, |rate| began + (number as f64 / rate * 1e6) as u64);
            if due.max(unix_now()) >= end {
                return anyhow::Ok(visits);
            }
            pause(Duration::from_micros(due.saturating_sub(unix_now())));
            visitor.converse(format!("{:032x}", creation_key(began, number)), &mut visits)?;
        }
    };
    std::thread::scope(|scope| {
        let threads: Vec<_> = (0..connections).map(|index| scope.spawn(move || connection(index))).collect();
        let mut all = Visits::default();
        for thread in threads {
            let visits = thread.join().ok().context("a visitor panicked")??;
            all.ack_times.extend(visits.ack_times);
            all.completed_sessions.extend(visits.completed_sessions);
            all.rejected_keys.extend(visits.rejected_keys);
        }
        ensure!(!all.completed_sessions.is_empty(), "no visitor completed a conversation");
        Ok(all)
    })
}

/// One client sends to its conversation on `connections` connections for `time`, and never backs off. Returns
/// the number of its requests.
pub fn flood(nodes: &[SocketAddr], connections: usize, time: Duration) -> anyhow::Result<u64> {
    let key = format!("{:032x}", creation_key(unix_now(), 0));
    let created = Visitor::new(nodes, 0).create(&key, false)?.unwrap_or_default();
    let line = format!("POST /v1/sessions/{}/messages", field(&created, "session")?);
    let (token, end, sent) = (field(&created, "token")?, unix_now() + micros(time), AtomicU64::new(0));
    let connection = |index| {
        let mut visitor = Visitor::new(nodes, index);
        while unix_now() < end {
            let key = format!("flood-{}", sent.fetch_add(1, Relaxed));
            visitor.exchange(&format_request(&line, token, &key, r#"{"text":"flood"}"#))?;
        }
        anyhow::Ok(())
    };
    std::thread::scope(|scope| {
        let threads: Vec<_> = (0..connections).map(|index| scope.spawn(move || connection(index))).collect();
        threads.into_iter().try_for_each(|thread| thread.join().ok().context("the flood panicked")?)
    })?;
    Ok(sent.into_inner())
}

/// A unique number whose digits vary, as those of an anonymous caller's key must.
fn creation_key(began: u64, number: u64) -> u128 {
    (u128::from(number) << 64 | u128::from(began)).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835)
}
