//! Formats transitions for counterexamples.
//!
//! `land ITEM REPLICA…` says that an item reaches these replicas before the next step. An item is
//! `row:OWNER.SEQ` (an event), `cut:OWNER` (an epoch start), `point:OWNER.SEQ` (a checkpoint) or `tomb:PART`.
//! A step is `NUMBER OWNER VERB …`, with the verbs `fence`, `read TABLE REPLICA`, `adopt COUNT WATERMARK`,
//! `send`, `look` (a fence check), `publish`, `release`, `reload`, `save`, `record`, `seal`, `unlist` and
//! `delete`.

use super::Act;
use super::config::{JournalModel, ReadOrder};
use super::state::{EPOCH_EVENTS_MAX, OWNERS_MAX, OwnerPhase, State};
use crate::search::Traceable;

const REPLICAS: [&str; 3] = ["A", "B", "C"];

fn item_name(s: &State, item: u8) -> String {
    match item {
        0..16 => format!("row:E{}.{}", item / EPOCH_EVENTS_MAX as u8, s.row(item).seq),
        16..20 => format!("cut:E{}", item - 16),
        20..36 => format!(
            "point:E{}.{}",
            (item - 20) / EPOCH_EVENTS_MAX as u8,
            (item - 20) % EPOCH_EVENTS_MAX as u8 + 1
        ),
        _ => format!("tomb:{}", ["segment0", "segment1", "heads"][usize::from(item) - 36]),
    }
}

fn landing_lines(before: &State, after: &State) -> Vec<String> {
    let mut lines = Vec::new();
    for bit in 0..u64::BITS as u8 {
        let new = (0..3).filter(|r| after.replica_items[*r] & !before.replica_items[*r] & (1 << bit) != 0);
        let new: Vec<&str> = new.map(|r| REPLICAS[r]).collect();
        if !new.is_empty() {
            lines.push(format!("land {} {}", item_name(after, bit), new.join(" ")));
        }
    }
    lines
}

fn owner_names(mask: u8) -> String {
    let all: Vec<String> =
        (0..OWNERS_MAX).filter(|e| mask & (1 << e) != 0).map(|e| format!("E{e}")).collect();
    if all.is_empty() { "-".into() } else { all.join(" ") }
}

fn describe_items(s: &State, items: &[u8]) -> String {
    let all: Vec<String> =
        items.iter().map(|item| format!("m{}@{}", s.row(*item).msg, self::item_name(s, *item))).collect();
    if all.is_empty() { "-".into() } else { all.join(" ") }
}

impl Traceable for JournalModel {
    fn describe(&self, before: &State, act: &Act, after: &State) -> Vec<String> {
        let mut lines = landing_lines(before, after);
        let line = match *act {
            Act::Fence(e) | Act::FenceAll { e, .. } => {
                format!("E{e} fence {}", owner_names(after.fences & !before.fences))
            }
            Act::Commit(entry) => format!("M agree {entry:?}"),
            Act::Read { e, replica, .. } => {
                let heads = (before.owner_at(e).response_count / 2 == 0)
                    == (self.read_order == ReadOrder::HeadsFirst);
                format!(
                    "E{e} read {} {}",
                    if heads { "heads" } else { "journal" },
                    REPLICAS[usize::from(replica)]
                )
            }
            Act::ReadRecord { e, seen } => format!("E{e} record {}", if seen { "found" } else { "absent" }),
            Act::Create(e) => format!("E{e} create"),
            Act::Send { e, msg, after: knew } => {
                let new =
                    after.owner_at(e).items.as_slice()[usize::from(before.owner_at(e).items.len)..].to_vec();
                let finals = new.first().map_or(0, |item| after.row(*item).watermark);
                let knew = if knew == super::state::NONE { String::new() } else { format!(" after {knew}") };
                format!("E{e} send m{msg} final {finals}{knew}: {}", describe_items(after, &new))
            }
            Act::BeginCheck { e, upto, .. } => format!("E{e} look upto {upto}"),
            Act::CheckClean { e, .. } => {
                format!("E{e} publish {}", describe_items(after, after.published_items(e)))
            }
            Act::Release(e) => format!("E{e} release"),
            Act::Reload(e) => format!("E{e} reload"),
            Act::Restart(e) => format!("E{e} restart"),
            Act::Quarantine(e) => format!("E{e} quarantine"),
            Act::SendCheckpoint(e) => format!("E{e} save {}", after.owner_at(e).published_seq),
            Act::SendRecord(e) => {
                format!("E{e} seal {}", describe_items(after, after.owner_at(e).items.as_slice()))
            }
            Act::Unlist(e) => format!(
                "E{e} unlist, the record being {}",
                ["absent", "sent", "stored"][usize::from(after.record_state)]
            ),
            Act::Delete { e, part, .. } => {
                format!("E{e} delete {}", ["segment0", "segment1", "heads"][usize::from(part)])
            }
            Act::Purge => "S purge".into(),
            Act::TakeGeneration(g) => format!("G{g} take, fenced below {}", after.generations.fenced_below),
            Act::FenceGenerations(g) => {
                format!("G{g} fence generations {}..{g}", after.generations.read_fenced_below[usize::from(g)])
            }
            Act::RaiseFencedBelow(g) => {
                format!("G{g} raise, fenced below {}", after.generations.fenced_below)
            }
            Act::LoseFence(e) => format!("S fence-vanishes E{e}"),
            Act::WipeReplica(r) => format!("S forget {}", REPLICAS[usize::from(r)]),
        };
        lines.push(line);
        for e in 0..self.owner_count {
            let old = before.owner_at(e);
            let new = after.owner_at(e);
            if old.phase == OwnerPhase::Reading && new.phase != OwnerPhase::Reading {
                lines.push(format!(
                    "E{e} {:?} adopts {} final {}",
                    new.phase,
                    describe_items(after, new.items.as_slice()),
                    new.watermark
                ));
            }
        }
        lines
    }
}
