//! When a conversation was in which phase, by its transcript as staff read it back. Never asks a node.

use std::collections::HashMap;
use std::io::{BufRead as _, BufReader};
use std::path::Path;

use anyhow::Context as _;
use serde_json::Value;

use crate::drill::observe::owners::shard;
use crate::drill::observe::window::{Span, UnixMicros};

/// Phases of a conversation, in the order in which it goes through them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// It begins.
    Created,
    /// It waits for an agent.
    Queued,
    /// An agent was asked.
    Offered,
    /// An agent has accepted, and they talk.
    Accepted,
    /// It was handed on, and nobody has accepted yet.
    Transferred,
    /// It ends.
    Closed,
    /// It has ended, and the agent has not concluded.
    WrapUp,
    /// It has left memory.
    Dormant,
    /// Somebody says something after that.
    Waking,
}

impl Phase {
    /// Every one.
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

    /// Its name in ledger and table.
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

/// A conversation.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Talk {
    /// Its shard.
    pub shard: usize,
    /// Its phases, each with when.
    pub phases: Vec<(Phase, Span)>,
}

/// What an event begins after a phase, if it begins anything; the end of the conversation begins no phase.
fn begins(kind: &str, after: Option<Phase>) -> Option<Option<Phase>> {
    Some(Some(match kind {
        "created" => Phase::Created,
        // Whoever was handed on waits in a queue, too.
        "queued" | "offered" | "offer_ended" if after == Some(Phase::Transferred) => return None,
        "concluded" if after == Some(Phase::WrapUp) => return Some(None),
        "queued" | "offer_ended" => Phase::Queued,
        "offered" => Phase::Offered,
        "assigned" => Phase::Accepted,
        "transferred" => Phase::Transferred,
        "closed" => Phase::WrapUp,
        "stopped" => return Some(None),
        _ => return None,
    }))
}

/// The phases that events tell of, which are given by time.
fn phases(events: &[(UnixMicros, String)]) -> Vec<(Phase, Span)> {
    let mut found: Vec<(Phase, Span)> = Vec::new();
    let mut open: Option<(Phase, UnixMicros)> = None;
    for (at, kind) in events {
        let Some(next) = begins(kind, open.map(|(phase, _)| phase)) else { continue };
        found.extend(open.map(|(phase, from)| (phase, Span { from, to: *at })));
        if kind == "closed" {
            found.push((Phase::Closed, Span { from: *at, to: *at }));
        }
        open = next.map(|phase| (phase, *at));
    }
    found.extend(open.map(|(phase, from)| (phase, Span { from, to: UnixMicros::MAX })));
    found
}

/// All conversations of a history that staff have read back.
pub fn read(history: &Path) -> anyhow::Result<Vec<Talk>> {
    let file = std::fs::File::open(history).with_context(|| format!("cannot read {}", history.display()))?;
    let (mut began, mut shards, mut staff) = (0, HashMap::new(), Vec::new());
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
        let whole = |of: &Value, name: &str| of[name].as_u64().context("a number of the history");
        if let Some(header) = value.get("header") {
            began = whole(header, "began_unix_ms")? * 1_000;
        } else if let Some(actor) = value.get("actor").filter(|actor| actor["side"] == "agent") {
            staff.push(whole(actor, "a")?);
        } else if let Some(session) = value.get("session") {
            let shard = session["id"].as_str().and_then(shard).context("a session's id")?;
            shards.insert(whole(session, "s")?, shard);
        } else if let Some(kept) = value.get("kept").filter(|kept| staff.iter().any(|a| kept["a"] == *a)) {
            let kind = kept["y"].as_str().context("an event's type")?.to_owned();
            events.entry(whole(kept, "s")?).or_default().push((began + whole(kept, "t")?, kind));
        }
    }
    let talk = |(session, events): (u64, Vec<_>)| {
        Some(Talk { shard: *shards.get(&session)?, phases: phases(&events) })
    };
    Ok(events.into_iter().filter_map(talk).collect())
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
