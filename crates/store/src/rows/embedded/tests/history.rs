//! The oracle of the power failure tests. It records each row's writes in order, and tracks which of them a
//! read may still return.

use std::collections::BTreeMap;

use crate::rows::Table;

/// A row's table, partition and key.
pub(super) type RowKey = (Table, u8, u8);

#[derive(Debug)]
struct RowHistory {
    /// The values in the order of the writes; `None` is a delete. The first entry is the initial value.
    writes: Vec<Option<u64>>,
    /// The index of the last write that was acknowledged or seen by a reader. Reads must never return an
    /// earlier value.
    durable_index: usize,
}

pub(super) type WriteId = (RowKey, usize);

#[derive(Debug, Default)]
pub(super) struct History {
    rows: BTreeMap<RowKey, RowHistory>,
}

impl History {
    pub(super) fn record_sent(&mut self, at: RowKey, value: Option<u64>) -> WriteId {
        let row = self.rows.entry(at).or_insert_with(|| RowHistory { writes: vec![None], durable_index: 0 });
        row.writes.push(value);
        (at, row.writes.len() - 1)
    }

    pub(super) fn record_acked(&mut self, (at, position): WriteId) {
        let row = self.rows.get_mut(&at).unwrap();
        row.durable_index = row.durable_index.max(position);
    }

    /// The rows of a partition that were ever written.
    pub(super) fn keys(&self, table: Table, partition: u8) -> Vec<u8> {
        self.rows.range((table, partition, 0)..=(table, partition, u8::MAX)).map(|(at, _)| at.2).collect()
    }

    /// Checks that a reader saw only allowed values in a partition, and requires them to be durable from now
    /// on.
    pub(super) fn check_read(
        &mut self,
        table: Table,
        partition: u8,
        found: &BTreeMap<u8, u64>,
    ) -> Result<(), String> {
        for key in self.keys(table, partition) {
            let row = self.rows.get_mut(&(table, partition, key)).unwrap();
            let value = found.get(&key).copied();
            match row.writes[row.durable_index..].iter().position(|write| *write == value) {
                Some(position) => row.durable_index += position,
                None => {
                    return Err(format!(
                        "{table:?} {partition}/{key}: found {value:?}, expected one of {:?}",
                        &row.writes[row.durable_index..]
                    ));
                }
            }
        }
        match found.keys().find(|key| !self.rows.contains_key(&(table, partition, **key))) {
            Some(key) => Err(format!("{table:?} {partition}/{key}: this row was never written")),
            None => Ok(()),
        }
    }

    /// Like `check_read`, but does not check the values, because newer writes may have been acknowledged
    /// since the read.
    pub(super) fn record_late_read(&mut self, table: Table, partition: u8, found: &BTreeMap<u8, u64>) {
        for (key, value) in found {
            let Some(row) = self.rows.get_mut(&(table, partition, *key)) else { continue };
            if let Some(position) = row.writes.iter().position(|write| *write == Some(*value)) {
                row.durable_index = row.durable_index.max(position);
            }
        }
    }

    pub(super) fn discard_lost_writes(&mut self) {
        for row in self.rows.values_mut() {
            row.writes = vec![row.writes[row.durable_index]];
            row.durable_index = 0;
        }
    }
}
