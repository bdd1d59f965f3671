//! Derives each conversation's phases from the history file of `holdfast load`, using the transcripts that
//! agents fetched.

use std::collections::HashMap;
use std::io::{BufRead as _, BufReader};
use std::path::Path;

use anyhow::Context as _;
use serde_json::Value;

use crate::drill::observe::owners::session_shard;
use crate::drill::observe::window::{Span, UnixMicros};

/// The phases of a conversation, in order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    Created,
    Queued,
    Offered,
    Accepted,
    /// Transferred, and not yet accepted by the next agent.
    Transferred,
    /// The moment at which the conversation closes.
    Closed,
    /// Closed, but not yet concluded by the agent.
    WrapUp,
    /// Unloaded from memory.
    Dormant,
    /// Being loaded into memory again, because a message has arrived.
    Waking,
}

impl Phase {
    pub const ALL: [Self; 9] = [
        Self::Created,
        Self::Queued,
        Self::Offered,
        Self::Accepted,
        Self::Transferred,
        Self::Closed,
        Self::WrapUp,
        Self::Dormant,
        Self::Waking,
    ];

    /// The phase's name in the ledger and in the coverage table.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Created => "created",
            Self::Queued => "queued",
            Self::Offered => "offered",
            Self::Accepted => "accepted",
            Self::Transferred => "transferred",
            Self::Closed => "closed",
            Self::WrapUp => "wrap-up",
            Self::Dormant => "dormant",
            Self::Waking => "waking",
        }
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ConversationTimeline {
    pub shard: usize,
    pub phases: Vec<(Phase, Span)>,
}

/// Returns the phase that begins with an event of this kind. `current` is the current phase. Returns `None`
/// if the current phase continues, and `Some(None)` if the conversation is over.
fn phase_begun_by(kind: &str, current: Option<Phase>) -> Option<Option<Phase>> {
    Some(Some(match kind {
        "created" => Phase::Created,
        // A transferred conversation is queued and offered again, but stays in the `Transferred` phase.
        "queued" | "offered" | "offer_ended" if current == Some(Phase::Transferred) => return None,
        "concluded" if current == Some(Phase::WrapUp) => return Some(None),
        "queued" | "offer_ended" => Phase::Queued,
        "offered" => Phase::Offered,
        "assigned" => Phase::Accepted,
        "transferred" => Phase::Transferred,
        "closed" => Phase::WrapUp,
        "stopped" => return Some(None),
        _ => return None,
    }))
}

/// Derives the phases of a conversation from its events. `events` holds the time and type of each event, in
/// order.
fn phases(events: &[(UnixMicros, String)]) -> Vec<(Phase, Span)> {
    let mut found: Vec<(Phase, Span)> = Vec::new();
    let mut open: Option<(Phase, UnixMicros)> = None;
    for (at, kind) in events {
        let Some(next) = phase_begun_by(kind, open.map(|(phase, _)| phase)) else { continue };
        found.extend(open.map(|(phase, from)| (phase, Span { from, to: *at })));
        if kind == "closed" {
            found.push((Phase::Closed, Span { from: *at, to: *at }));
        }
        open = next.map(|phase| (phase, *at));
    }
    found.extend(open.map(|(phase, from)| (phase, Span { from, to: UnixMicros::MAX })));
    found
}

/// Reads the timeline of each conversation for which an agent fetched the transcript.
pub fn read_timelines(history: &Path) -> anyhow::Result<Vec<ConversationTimeline>> {
    let file = std::fs::File::open(history).with_context(|| format!("cannot read {}", history.display()))?;
    let mut began = 0;
    let mut shards = HashMap::new();
    let mut staff = Vec::new();
    let mut events: HashMap<u64, Vec<(UnixMicros, String)>> = HashMap::new();
    for line in BufReader::with_capacity(1 << 20, file).lines() {
        let line = line?;
        if !["{\"header\"", "{\"actor\"", "{\"session\"", "{\"kept\""]
            .iter()
            .any(|kind| line.starts_with(kind))
        {
            continue;
        }
        let value: Value = serde_json::from_str(&line)?;
        let whole = |of: &Value, name: &str| of[name].as_u64().context("expected a number in the history");
        if let Some(header) = value.get("header") {
            began = whole(header, "began_unix_ms")? * 1_000;
        } else if let Some(actor) = value.get("actor").filter(|actor| actor["side"] == "agent") {
            staff.push(whole(actor, "a")?);
        } else if let Some(session) = value.get("session") {
            let shard =
                session["id"].as_str().and_then(session_shard).context("a session has no valid id")?;
            shards.insert(whole(session, "s")?, shard);
        } else if let Some(kept) = value.get("kept").filter(|kept| staff.iter().any(|a| kept["a"] == *a)) {
            let kind = kept["y"].as_str().context("an event has no type")?.to_owned();
            events.entry(whole(kept, "s")?).or_default().push((began + whole(kept, "t")?, kind));
        }
    }
    let timeline = |(session, events): (u64, Vec<_>)| {
        Some(ConversationTimeline { shard: *shards.get(&session)?, phases: phases(&events) })
    };
    Ok(events.into_iter().filter_map(timeline).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_conversation_goes_through_its_phases() {
        let kinds = [
            "created",
            "joined",
            "queued",
            "offered",
            "offer_ended",
            "offered",
            "assigned",
            "message",
            "transferred",
            "queued",
            "offered",
            "assigned",
            "closed",
            "concluded",
            "stopped",
        ];
        let events: Vec<_> = kinds.iter().zip(0..).map(|(kind, at)| (at, (*kind).to_owned())).collect();
        let found = phases(&events);
        let names: Vec<_> = found.iter().map(|(phase, _)| phase.name()).collect();
        assert_eq!(
            names,
            [
                "created",
                "queued",
                "offered",
                "queued",
                "offered",
                "accepted",
                "transferred",
                "accepted",
                "closed",
                "wrap-up"
            ]
        );
        assert_eq!(found[6].1, Span { from: 8, to: 11 });
        assert_eq!(found[9].1, Span { from: 12, to: 13 });
    }
}
