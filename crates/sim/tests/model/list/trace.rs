//! Steps of the list model as text. A row or mark (the position at which reads start) is named by its owner
//! and counter.

use super::state::{EPOCH_WRITES_MAX, State};
use super::{Act, ListModel};
use crate::search::Traceable;

fn position_name(position: u8) -> String {
    format!("E{}.{}", usize::from(position) / EPOCH_WRITES_MAX, usize::from(position) % EPOCH_WRITES_MAX + 1)
}

impl Traceable for ListModel {
    fn describe(&self, before: &State, act: &Act, after: &State) -> Vec<String> {
        let next = |e: u8| position_name(super::state::position(e, before.write_count(e)));
        let line = match *act {
            Act::Fence(e) => format!("E{e} fences all earlier owners"),
            Act::ReadMark { e, mark } => {
                format!("E{e} reads the mark {}", if mark == 0 { "-".into() } else { position_name(mark) })
            }
            Act::ReadRows { e, seen } => {
                let seen: Vec<_> =
                    (0..32).filter(|place| seen & (1 << place) != 0).map(position_name).collect();
                format!("E{e} has read the active list: {}", seen.join(" "))
            }
            Act::ReadWakeup { e, found } => {
                format!("E{e} reads the wake-up: {}", if found { "found" } else { "absent" })
            }
            Act::SendListRow(e) => format!("E{e} sends the active row {}", next(e)),
            Act::RelyOnPredecessor(e) => format!("E{e} relies on its predecessor's row"),
            Act::BeginCheck(e) => format!("E{e} has stored its write and begins a fence check"),
            Act::CheckClean { e, ack } => format!(
                "E{e} {:?} to {:?}, {}",
                before.owner_at(e).residency,
                after.owner_at(e).residency,
                if ack { "acknowledges" } else { "acknowledges nothing" }
            ),
            Act::SendWakeup(e) => format!("E{e} sends the wake-up {}", next(e)),
            Act::CancelDormancy(e) => format!("E{e} stays awake"),
            Act::DeleteWakeup(e) => format!("E{e} sends the delete of the wake-up {}", next(e)),
            Act::Close(e) => format!("E{e} stores the record and deletes its rows"),
            Act::SendMark(e) => {
                format!("E{e} sends the mark {} to {}", next(e), position_name(self.mark_of(after, e)))
            }
        };
        vec![line]
    }
}

impl ListModel {
    fn mark_of(&self, s: &State, e: u8) -> u8 {
        s.owner_at(e).mark
    }
}
