//! The oracle of the power failure tests. It records each row's writes in order, and tracks which of them a
//! read may still return.

use std::collections::BTreeMap;

use crate::rows::Table;

/// A row's table, partition and key.
pub(super) type At = (Table, u8, u8);

#[derive(Debug)]
struct Line {
    /// The values in the order of the writes; `None` is a delete. The first entry is the initial value.
    writes: Vec<Option<u64>>,
    /// The index of the last write that was acknowledged or seen by a reader. Reads must never return an
    /// earlier value.
    floor: usize,
}

/// Identifies a write, for `History::acked`.
pub(super) type Sent = (At, usize);

/// All rows of a run.
#[derive(Debug, Default)]
pub(super) struct History {
    rows: BTreeMap<At, Line>,
}

impl History {
    pub(super) fn sent(&mut self, at: At, value: Option<u64>) -> Sent {
        let line = self.rows.entry(at).or_insert_with(|| Line { writes: vec![None], floor: 0 });
        line.writes.push(value);
        (at, line.writes.len() - 1)
    }

    pub(super) fn acked(&mut self, (at, position): Sent) {
        let line = self.rows.get_mut(&at).unwrap();
        line.floor = line.floor.max(position);
    }

    /// The rows of a partition that were ever written.
    pub(super) fn keys(&self, table: Table, partition: u8) -> Vec<u8> {
        self.rows.range((table, partition, 0)..=(table, partition, u8::MAX)).map(|(at, _)| at.2).collect()
    }

    /// Checks that a reader saw only allowed values in a partition, and requires them to be durable from now
    /// on.
    pub(super) fn shown(
        &mut self,
        table: Table,
        partition: u8,
        found: &BTreeMap<u8, u64>,
    ) -> Result<(), String> {
        for key in self.keys(table, partition) {
            let line = self.rows.get_mut(&(table, partition, key)).unwrap();
            let value = found.get(&key).copied();
            match line.writes[line.floor..].iter().position(|write| *write == value) {
                Some(position) => line.floor += position,
                None => {
                    return Err(format!(
                        "{table:?} {partition}/{key}: found {value:?}, expected one of {:?}",
                        &line.writes[line.floor..]
                    ));
                }
            }
        }
        match found.keys().find(|key| !self.rows.contains_key(&(table, partition, **key))) {
            Some(key) => Err(format!("{table:?} {partition}/{key}: this row was never written")),
            None => Ok(()),
        }
    }

    /// Like `shown`, but does not check the values, because newer writes may have been acknowledged since the
    /// read.
    pub(super) fn shown_late(&mut self, table: Table, partition: u8, found: &BTreeMap<u8, u64>) {
        for (key, value) in found {
            let Some(line) = self.rows.get_mut(&(table, partition, *key)) else { continue };
            if let Some(position) = line.writes.iter().position(|write| *write == Some(*value)) {
                line.floor = line.floor.max(position);
            }
        }
    }

    /// Discards the writes that a dead process did not store.
    pub(super) fn settle(&mut self) {
        for line in self.rows.values_mut() {
            line.writes = vec![line.writes[line.floor]];
            line.floor = 0;
        }
    }
}
