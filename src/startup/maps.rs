//! Builds ownership maps for tests.

use holdfast_cluster::ownership::{Addresses, Command, Incarnation, Join, Map, NodeName, Nonce, apply};

/// A map and the index of its last log entry.
#[derive(Default)]
pub(super) struct IndexedMap {
    pub map: Map,
    index: u64,
}

impl IndexedMap {
    /// A bootstrapped cluster without nodes.
    pub(super) fn bootstrapped() -> Self {
        let mut indexed = Self::default();
        indexed.commit(&Command::Found { generation: 1, shards: 4 });
        indexed
    }

    /// Applies a command. For a join, the result is the new incarnation.
    pub(super) fn commit(&mut self, command: &Command) -> Incarnation {
        self.index += 1;
        apply(&mut self.map, command, self.index).expect("the command applies");
        Incarnation(self.index)
    }

    /// Joins a new incarnation of a node that supports `level`.
    pub(super) fn join(&mut self, name: &str, level: u32) -> Incarnation {
        let node = NodeName::from(name);
        let addresses = Addresses::default();
        let zone = String::new();
        let nonce = Nonce(self.index.into());
        self.commit(&Command::Join(Join { node, addresses, zone, level, nonce }))
    }
}
