//! One replica of the store: rows and tombstones with their timestamps.

use std::collections::BTreeMap;
use std::ops::Bound;

use bytes::Bytes;
use holdfast_store::rows::{Mutation, Page, Row, Slice, Table, tie_break};

use crate::world::Rng;

/// A row or a tombstone (`None`) with its timestamp.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    pub timestamp: i64,
    pub value: Option<Bytes>,
}

/// One replica's copy of a partition, or of a range of it.
#[derive(Clone, Debug, Default)]
pub struct PartitionCopy {
    pub cells: BTreeMap<Bytes, Cell>,
    /// Whether the whole partition was deleted.
    pub is_deleted: bool,
}

type Key = (Table, Bytes);

#[derive(Clone, Debug, Default)]
pub struct Replica {
    partitions: BTreeMap<Key, PartitionCopy>,
}

impl Cell {
    /// The larger timestamp wins. On a tie, a delete beats a value, and a larger value beats a smaller one.
    fn beats(&self, other: &Self) -> bool {
        let rank = |cell: &Self| (cell.timestamp, cell.value.is_none());
        rank(self).cmp(&rank(other)).then_with(|| tie_break(&self.value, &other.value)).is_gt()
    }
}

impl PartitionCopy {
    /// Stores a cell if it beats the existing one.
    pub fn put(&mut self, clustering: Bytes, cell: Cell) {
        let known = self.cells.get(&clustering);
        if !self.is_deleted && known.is_none_or(|known| cell.beats(known)) {
            self.cells.insert(clustering, cell);
        }
    }

    pub fn merge(&mut self, other: Self) {
        if self.is_deleted || other.is_deleted {
            *self = Self { cells: BTreeMap::new(), is_deleted: true };
            return;
        }
        other.cells.into_iter().for_each(|(clustering, cell)| self.put(clustering, cell));
    }

    /// The live rows, within the slice's limits.
    pub fn page(self, slice: &Slice) -> Page {
        let rows = self
            .cells
            .into_iter()
            .filter_map(|(clustering, cell)| Some(Row { clustering, value: cell.value? }));
        let rows: Vec<Row> = if slice.reverse { rows.rev().collect() } else { rows.collect() };
        let mut page = Page::default();
        let mut bytes = 0;
        for row in rows {
            if page.rows.len() >= slice.limit.clamp(1, 10_000)
                || (bytes >= slice.bytes_max && !page.rows.is_empty())
            {
                page.has_more = true;
                break;
            }
            bytes += row.clustering.len() + row.value.len();
            page.rows.push(row);
        }
        page
    }
}

impl Replica {
    pub fn apply(&mut self, mutation: Mutation) {
        match mutation {
            Mutation::Put { table, partition, clustering, value, timestamp } => {
                self.part((table, partition)).put(clustering, Cell { timestamp, value: Some(value) });
            }
            Mutation::Delete { table, partition, clustering, timestamp } => {
                self.part((table, partition)).put(clustering, Cell { timestamp, value: None });
            }
            Mutation::DeletePartition { table, partition } => {
                *self.part((table, partition)) = PartitionCopy { cells: BTreeMap::new(), is_deleted: true };
            }
        }
    }

    fn part(&mut self, key: Key) -> &mut PartitionCopy {
        self.partitions.entry(key).or_default()
    }

    /// All cells in a slice's range. The limits apply only after merging, which needs the tombstones.
    pub fn read(&self, slice: &Slice) -> PartitionCopy {
        let Some(part) = self.partitions.get(&(slice.table, slice.partition.clone())) else {
            return PartitionCopy::default();
        };
        let to = slice.to.clone().map_or(Bound::Unbounded, Bound::Excluded);
        let is_empty = slice.to.as_ref().is_some_and(|to| *to <= slice.from);
        if is_empty {
            return PartitionCopy { cells: BTreeMap::new(), is_deleted: part.is_deleted };
        }
        let cells = part.cells.range((Bound::Included(slice.from.clone()), to));
        let cells = cells.map(|(clustering, cell)| (clustering.clone(), cell.clone())).collect();
        PartitionCopy { cells, is_deleted: part.is_deleted }
    }

    /// Stores the merged result of a read.
    pub fn repair(&mut self, slice: &Slice, merged: &PartitionCopy) {
        if merged.is_deleted || !merged.cells.is_empty() {
            self.part((slice.table, slice.partition.clone())).merge(merged.clone());
        }
    }

    /// Loses a random half of the cells (trace F11).
    pub fn lose_half(&mut self, rng: &Rng) {
        for part in self.partitions.values_mut() {
            part.cells.retain(|_, _| rng.per_mille(500));
        }
    }

    pub fn lose_table(&mut self, table: Table) {
        self.partitions.retain(|(of, _), _| *of != table);
    }

    pub fn partition(&self, table: Table, partition: &Bytes) -> Option<&PartitionCopy> {
        self.partitions.get(&(table, partition.clone()))
    }

    /// Every partition of a table.
    pub fn table(&self, table: Table) -> impl Iterator<Item = (&Bytes, &PartitionCopy)> {
        self.partitions.iter().filter(move |((of, _), _)| *of == table).map(|((_, key), part)| (key, part))
    }
}
