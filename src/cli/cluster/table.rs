//! Formats a cluster report for the terminal.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use crate::ops::cluster::{Node, Report, Takeover};

const SHOWN_TAKEOVERS_MAX: usize = 8;

/// Formats the whole report. The text ends with a line break.
pub(super) fn render(report: &Report) -> String {
    let mut text = render_header(report);
    text.push('\n');
    let rows: Vec<[String; 12]> = report.nodes.iter().map(|node| node_row(report, node)).collect();
    let titles = [
        "NODE",
        "STATE",
        "ROLE",
        "SHARDS",
        "INCARNATION",
        "ZONE",
        "LINK",
        "LAG",
        "PEER",
        "STORE MS",
        "STALL MS",
        "LOSS %",
    ];
    text.push_str(&align_columns(titles, &rows));
    text.push('\n');
    text.push_str(&render_shards(report));
    if !report.takeovers.is_empty() {
        let _ = writeln!(
            text,
            "\nrecent takeovers (failovers) and handovers seen by {}, newest first",
            report.node
        );
        let newest = report.takeovers.iter().rev().take(SHOWN_TAKEOVERS_MAX);
        newest.for_each(|takeover| text.push_str(&render_takeover(report.at, takeover)));
    }
    text
}

fn render_header(report: &Report) -> String {
    let raft = &report.raft;
    let leader = raft.leader.as_deref().unwrap_or("NONE");
    let behind = raft.last_log.saturating_sub(raft.applied);
    let mut text = format!(
        "generation {}, level {}: Raft leader {leader}, term {}; {} has applied entry {}",
        report.generation, report.level, raft.term, report.node, raft.applied
    );
    if behind > 0 {
        let _ = write!(text, " ({behind} behind its log)");
    }
    if let Some(silent) = raft.quorum_silent_ms {
        let _ = write!(text, "; last quorum response {silent} ms ago");
    }
    if report.edges > 0 {
        let _ = write!(text, "; edges connected to {}: {}", report.node, report.edges);
    }
    if let Some(failed) = &raft.failed {
        let _ = write!(text, "\nRAFT HAS FAILED ON {}, RESTART THE NODE: {failed}", report.node);
    }
    if let Some(store) = &report.store {
        let keyspace = &store.keyspace;
        let replication = store.replication.as_deref().unwrap_or("unknown");
        let _ = match &store.error {
            Some(error) => write!(text, "\nstore: UNAVAILABLE TO {}: {error}", report.node),
            None => write!(text, "\nstore: available; keyspace {keyspace}, replication {replication}"),
        };
    }
    text.push('\n');
    text
}

fn node_row(report: &Report, node: &Node) -> [String; 12] {
    let role = match (node.votes, node.learns) {
        (true, _) if node.leads => "leader",
        (true, _) => "voter",
        (false, true) => "learner",
        (false, false) => "-",
    };
    let state = match &node.ended {
        Some(reason) => format!("{} ({})", node.state, spaced(reason)),
        None if node.health.is_some_and(|health| health.slow) => format!("{} (slow)", node.state),
        None => node.state.clone(),
    };
    let link = match &node.link {
        Some(link) => spaced(link),
        None if node.name == report.node => "(self)".to_owned(),
        None => "-".to_owned(),
    };
    let dash = |text: &str| if text.is_empty() { "-".to_owned() } else { text.to_owned() };
    [
        node.name.clone(),
        state,
        role.to_owned(),
        node.shards.to_string(),
        node.incarnation.to_string(),
        dash(&node.zone),
        link,
        node.lag.map_or_else(|| "-".to_owned(), |lag| lag.to_string()),
        dash(&node.peer),
        node.health.map_or_else(|| "-".to_owned(), |health| health.store_ms.to_string()),
        node.health.map_or_else(|| "-".to_owned(), |health| health.stall_ms.to_string()),
        node.health.map_or_else(|| "-".to_owned(), |health| health.loss_percent.to_string()),
    ]
}

/// Aligns rows under their titles. Numeric columns are right-aligned.
fn align_columns<const N: usize>(titles: [&str; N], rows: &[[String; N]]) -> String {
    let width = |at: usize| {
        let cells = rows.iter().map(|row| row[at].chars().count());
        cells.chain([titles[at].len()]).max().unwrap_or(0)
    };
    let widths: Vec<usize> = (0..N).map(width).collect();
    let number = |at: usize| {
        let cell = |row: &[String; N]| row[at].chars().all(|c| c.is_ascii_digit() || c == '-');
        rows.iter().all(cell)
    };
    let numbers: Vec<bool> = (0..N).map(number).collect();
    let mut text = String::new();
    let titled = titles.map(str::to_owned);
    for row in std::iter::once(&titled).chain(rows) {
        let mut line = String::new();
        for (at, cell) in row.iter().enumerate() {
            let wide = widths[at];
            let gap = if at == 0 { "" } else { "  " };
            let _ = match numbers[at] {
                true => write!(line, "{gap}{cell:>wide$}"),
                false => write!(line, "{gap}{cell:<wide$}"),
            };
        }
        let _ = writeln!(text, "{}", line.trim_end());
    }
    text
}

fn render_shards(report: &Report) -> String {
    let orphans = report.shards.iter().filter(|shard| shard.owner.is_none()).count();
    let owners: BTreeSet<_> = report.shards.iter().filter_map(|shard| shard.owner.as_ref()).collect();
    let mut text = format!("{} shards on {} nodes", report.shards.len(), owners.len());
    if orphans > 0 {
        let _ = write!(text, ", {orphans} WITHOUT AN OWNER");
    }
    // An epoch is written `generation.counter`.
    let counter = |epoch: &str| epoch.split('.').nth(1).and_then(|text| text.parse::<u64>().ok());
    let epochs: Vec<u64> = report.shards.iter().filter_map(|shard| counter(&shard.epoch)).collect();
    if let (Some(min), Some(max)) = (epochs.iter().min(), epochs.iter().max()) {
        let generation = report.generation;
        let _ = write!(text, "; epochs {generation}.{min} to {generation}.{max}");
    }
    text.push('\n');
    text
}

fn render_takeover(now: u64, takeover: &Takeover) -> String {
    let mut text = format!("{:>9}  {}\n", ago(now, takeover.at), describe(takeover));
    let phases: Vec<String> =
        takeover.phases.iter().map(|phase| format!("{} {} ms", phase.phase, phase.ms)).collect();
    if !phases.is_empty() {
        let _ = writeln!(text, "{:>9}  {}", "", phases.join(" · "));
    }
    text
}

fn describe(takeover: &Takeover) -> String {
    let Takeover { node, shards, gained, sessions, .. } = takeover;
    if takeover.what == "hand_over" {
        return format!("{node} handed over {gained} shards to this node, with {sessions} sessions");
    }
    let reason = takeover.why.as_deref().map_or_else(|| "-".to_owned(), spaced);
    match shards {
        0 => format!("{node} was evicted ({reason}); it had no shards"),
        _ => format!(
            "{node} was evicted ({reason}): this node took over {gained} of its {shards} shards, with \
             {sessions} sessions"
        ),
    }
}

fn ago(now: u64, then: u64) -> String {
    let seconds = now.saturating_sub(then) / 1000;
    match seconds {
        0..120 => format!("{seconds} s ago"),
        120..7_200 => format!("{} min ago", seconds / 60),
        7_200..172_800 => format!("{} h ago", seconds / 3_600),
        _ => format!("{} d ago", seconds / 86_400),
    }
}

fn spaced(word: &str) -> String {
    word.replace('_', " ")
}
