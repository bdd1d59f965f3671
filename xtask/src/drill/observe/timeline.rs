//! Explains a slow round: what the nodes and Cassandra logged during its longest pause.

use std::path::Path;

use anyhow::Context as _;
use holdfast_testkit::cassandra::Cluster as Servers;
use holdfast_testkit::cluster::control::Cluster;
use serde_json::Value;

use super::cpu_pressure::CpuPressure;
use super::history::History;
use super::logs::{EVICTION_PROPOSED_LOG, JOINED_LOG, parse_timestamp};
use super::window::{Span, UnixMicros};

/// A round with a longer pause is slow.
const SLOW_PAUSE_MS: f64 = 200.0;
const LISTED_GC_MS_MIN: f64 = 20.0;
/// How far the listed events extend beyond the pause.
const PAUSE_MARGIN_US: UnixMicros = 1_000_000;
const LISTED_EVENTS_MAX: usize = 16;

/// Log messages, and their labels.
const LOG_LABELS: [(&str, &str); 5] = [
    (EVICTION_PROPOSED_LOG, "proposed an eviction"),
    (JOINED_LOG, "joined"),
    ("a node was deposed and its shards were taken over", "began a takeover"),
    ("shards were handed over to this node", "received shards"),
    ("a Raft log sync was slow", "slow Raft sync"),
];
const LOG_FIELDS: [&str; 7] =
    ["peer", "why", "deposed_ms", "fenced_ms", "read_ms", "acknowledged_ms", "millis"];

type Event = (UnixMicros, String);

/// Events in time order.
pub struct Timeline(Vec<Event>);

impl Timeline {
    /// `servers` is `None` for an external Cassandra.
    pub fn read(cluster: &Cluster, servers: Option<&Servers>) -> anyhow::Result<Self> {
        let mut events = Vec::new();
        for node in cluster.nodes() {
            events.extend(read_log(&node.log_path(), &node.slot.name(), node_event)?);
        }
        for server in servers.iter().flat_map(|all| all.nodes().map(|number| all.server(number))) {
            events.extend(read_log(&server.log_path(), &format!("Cassandra {}", server.node), gc_event)?);
        }
        events.sort();
        Ok(Self(events))
    }

    /// `None` unless the round was slow. Times are relative to the start of its span.
    pub fn explain(
        &self,
        name: &str,
        span: Span,
        new_terms: usize,
        history: &History,
        pressure: &CpuPressure,
    ) -> Option<String> {
        let messages = history.customer_messages.iter().filter(|message| message.overlaps(span));
        let worst = messages
            .max_by(|a, b| a.pause_ms().total_cmp(&b.pause_ms()))
            .filter(|it| it.pause_ms() > SLOW_PAUSE_MS)?;
        let pause = Span { from: worst.scheduled_at, to: worst.acknowledged_at.unwrap_or(span.to) };
        let offset = |at: UnixMicros| (at as f64 - span.from as f64) / 1e3;
        let cpu = pressure.stalled_share(pause).map(|share| format!(", CPU pressure {:.0}%", share * 100.0));
        let mut lines = vec![format!(
            "{name}: a pause of {:.0} ms began at {:+.0} ms; {new_terms} new Raft terms{}",
            worst.pause_ms(),
            offset(pause.from),
            cpu.unwrap_or_default()
        )];
        let near = Span { from: pause.from.saturating_sub(PAUSE_MARGIN_US), to: pause.to + PAUSE_MARGIN_US };
        let events = self.0.iter().filter(|(at, _)| near.contains(*at)).take(LISTED_EVENTS_MAX);
        lines.extend(events.map(|(at, text)| format!("{:>+12.0} ms  {text}", offset(*at))));
        Some(lines.join("\n"))
    }
}

fn read_log(path: &Path, source: &str, parse: fn(&str) -> Option<Event>) -> anyhow::Result<Vec<Event>> {
    let bytes = std::fs::read(path).with_context(|| format!("cannot read {}", path.display()))?;
    let log = String::from_utf8_lossy(&bytes);
    Ok(log.lines().filter_map(parse).map(|(at, text)| (at, format!("{source}: {text}"))).collect())
}

fn node_event(line: &str) -> Option<Event> {
    let (_, label) = LOG_LABELS.iter().find(|(message, _)| line.contains(message))?;
    let entry: Value = serde_json::from_str(line).ok()?;
    let fields: String =
        LOG_FIELDS.iter().filter_map(|name| Some(format!(" {name}={}", entry.get(name)?))).collect();
    // A takeover is logged after its last phase, which can end long after the pause.
    let took =
        ["read_ms", "acknowledged_ms"].iter().filter_map(|name| entry[name].as_f64()).fold(0.0, f64::max);
    let at = parse_timestamp(entry["timestamp"].as_str()?)?.saturating_sub((took * 1e3) as u64);
    Some((at, format!("{label}{}", fields.replace('"', ""))))
}

fn gc_event(line: &str) -> Option<Event> {
    let (at, rest) = line.strip_prefix('[')?.split_once("ms] GC(")?;
    let millis: f64 = rest.strip_suffix("ms")?.rsplit(' ').next()?.parse().ok()?;
    let at = at.parse::<u64>().ok()? * 1_000;
    (millis >= LISTED_GC_MS_MIN).then(|| (at, format!("end of a GC pause of {millis:.0} ms")))
}

#[cfg(test)]
mod tests {
    use super::super::window::MessageTiming;
    use super::*;

    #[test]
    fn only_a_slow_round_lists_the_events_near_its_pause() {
        let sync =
            r#"{"timestamp":"1970-01-01T00:00:05.2Z","message":"a Raft log sync was slow","millis":"120"}"#;
        let gc =
            |at| gc_event(&format!("[{at}ms] GC(3) Pause Young (Allocation Failure) 9M->5M(37M) 81.2ms"));
        let timeline = Timeline([node_event(sync), gc(5_300), gc(9_000)].into_iter().flatten().collect());
        let explain = |acknowledged_at| {
            let message = MessageTiming {
                session: 1,
                scheduled_at: 5_010_000,
                first_sent_at: 5_010_000,
                acknowledged_at,
            };
            let history = History { customer_messages: vec![message], ..History::default() };
            let span = Span { from: 5_000_000, to: 15_000_000 };
            timeline.explain("kill", span, 2, &history, &CpuPressure::default())
        };
        assert_eq!(explain(Some(5_210_000)), None);
        let text = explain(Some(5_510_000)).unwrap();
        let expected = [
            "kill: a pause of 500 ms began at +10 ms; 2 new Raft terms",
            "+200 ms  slow Raft sync millis=120",
            "+300 ms  end of a GC pause of 81 ms",
        ];
        assert_eq!(text.lines().map(str::trim).collect::<Vec<_>>(), expected);
    }
}
