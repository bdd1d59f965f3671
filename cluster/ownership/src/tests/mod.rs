//! Scenario and property tests of the ownership map.

mod golden;
mod properties;
mod scripts;

use super::{
    Addresses, Command, Incarnation, Join, Map, NodeName, Nonce, Outcome, Reason, Rejection, Shard, apply,
};

/// A map, and the log index of the last command applied to it.
#[derive(Clone, Default)]
struct Log {
    map: Map,
    index: u64,
}

impl Log {
    fn bootstrapped(shards: u16) -> Self {
        let mut log = Self::default();
        assert_eq!(log.append(&Command::Found { generation: 7, shards }), Ok(Outcome::Done));
        log
    }

    fn append(&mut self, command: &Command) -> Result<Outcome, Rejection> {
        self.index += 1;
        apply(&mut self.map, command, self.index)
    }

    fn join(&mut self, node: &str) -> Incarnation {
        let nonce = self.index + 1;
        match self.append(&join(node, u128::from(nonce))) {
            Ok(Outcome::Joined(incarnation)) => incarnation,
            other => panic!("{other:?}"),
        }
    }

    fn evict(&mut self, incarnation: Incarnation) -> Result<Outcome, Rejection> {
        self.append(&Command::Evict { incarnation, reason: Reason::Silent })
    }

    fn release(&mut self, shard: Shard, to: Option<Incarnation>) -> Result<Outcome, Rejection> {
        let holding = self.map.ownership(shard).unwrap();
        self.append(&Command::Release { shard, epoch: holding.epoch, by: holding.owner.unwrap(), to })
    }

    /// Releases surplus shards one at a time until the map is balanced. Returns the number of moves.
    fn rebalance(&mut self) -> usize {
        let mut moved = 0;
        loop {
            let owners: Vec<Incarnation> = self.map.incarnations().keys().copied().collect();
            let next = owners.iter().find_map(|at| super::surplus_shards(&self.map, *at).first().copied());
            let Some((shard, to)) = next else { return moved };
            assert!(matches!(self.release(shard, Some(to)), Ok(Outcome::Released { .. })));
            moved += 1;
            assert!(moved <= 10 * usize::from(self.map.shard_count()), "rebalancing does not converge");
        }
    }

    /// The number of shards of each active incarnation, in join order.
    fn shard_counts(&self) -> Vec<usize> {
        let up = self.map.incarnations().iter().filter(|(_, info)| info.state.can_own_shards());
        up.map(|(at, _)| self.map.owned_by(*at).count()).collect()
    }
}

fn join(node: &str, nonce: u128) -> Command {
    Command::Join(Join {
        node: NodeName::from(node),
        addresses: Addresses { peer: format!("{node}:7000"), ..Addresses::default() },
        zone: String::new(),
        level: 3,
        nonce: Nonce(nonce),
    })
}
