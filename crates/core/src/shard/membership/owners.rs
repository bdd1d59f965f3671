//! The map as the router sees it: who owns a shard, here or on which node. Never waits for a newer map than there is.

use std::sync::Arc;

use holdfast_ownership::{Holding, Incarnation, Shard, State};
use parking_lot::RwLock;
use tokio::sync::Notify;

use crate::shard::api::Wait;
use crate::shard::api::nodes::{Owner, Owners};
use crate::shard::api::ownership::OwnershipLog;

/// The owners that the map names.
pub struct MapOwners {
    ownership_log: Arc<dyn OwnershipLog>,
    name: String,
    now: RwLock<Option<Incarnation>>,
    /// Rung when a shard has another owner, one for each that somebody waits for: thousands of streams do, and most changes concern
    /// few of them.
    bells: RwLock<Vec<Arc<Notify>>>,
}

impl MapOwners {
    /// For the node of this name, which has not joined.
    #[must_use]
    pub fn new(ownership_log: Arc<dyn OwnershipLog>, name: &str) -> Arc<Self> {
        let (now, bells) = (RwLock::new(None), RwLock::default());
        Arc::new(Self { ownership_log, name: name.to_owned(), now, bells })
    }

    /// Rings for each shard whose owner changes, as long as the map does.
    pub async fn ring(self: Arc<Self>) {
        let mut changed = self.ownership_log.changed();
        let mut before = Vec::new();
        loop {
            let now: Vec<Holding> =
                self.ownership_log.view().map.shards().map(|(_, holding)| holding).collect();
            let other = |at: &usize| before.get(*at) != now.get(*at);
            // A map that is over had more shards than none.
            for at in (0..now.len().max(before.len())).filter(other) {
                if let Some(bell) = self.bells.read().get(at) {
                    bell.notify_waiters();
                }
            }
            before = now;
            if changed.changed().await.is_err() {
                return;
            }
        }
    }

    fn bell(&self, shard: u16) -> Arc<Notify> {
        let at = usize::from(shard);
        if let Some(bell) = self.bells.read().get(at) {
            return bell.clone();
        }
        let mut bells = self.bells.write();
        if bells.len() <= at {
            bells.resize_with(at + 1, Arc::default);
        }
        bells[at].clone()
    }

    /// The incarnation that this node lives now.
    pub fn is_now(&self, life: Option<Incarnation>) {
        *self.now.write() = life;
        // What was here is nobody's now, or the other way round.
        self.bells.read().iter().for_each(|bell| bell.notify_waiters());
    }

    /// The incarnation that this node lives now.
    #[must_use]
    pub fn now(&self) -> Option<Incarnation> {
        *self.now.read()
    }
}

impl Owners for Arc<MapOwners> {
    fn owner(&self, shard: u16) -> Owner {
        let map = &self.ownership_log.view().map;
        let Some(holding) = map.holding(Shard(shard)) else { return Owner::Nobody };
        let Some(owner) = holding.owner else { return Owner::Nobody };
        if *self.now.read() == Some(owner) {
            return Owner::Here(holding.epoch.0);
        }
        match map.incarnations().get(&owner) {
            // An incarnation of this node that it does not live: it is about to be deposed.
            Some(life) if life.node.0 == self.name => Owner::Nobody,
            Some(life) => Owner::There(life.node.0.as_str().into(), holding.epoch.0),
            None => Owner::Nobody,
        }
    }

    fn changed(&self, shard: u16, from: Owner) -> Wait<()> {
        let (owners, bell) = (self.clone(), self.bell(shard));
        Box::pin(async move {
            loop {
                let mut rung = std::pin::pin!(bell.notified());
                // What rings from now on is heard, so that a change while the owner is looked up is not missed.
                rung.as_mut().enable();
                if owners.owner(shard) != from {
                    return;
                }
                rung.await;
            }
        })
    }

    fn others(&self) -> Vec<Arc<str>> {
        let map = &self.ownership_log.view().map;
        let up = map.in_state(State::Up).chain(map.in_state(State::Draining));
        let names = up.filter_map(|life| map.incarnations().get(&life)).map(|life| life.node.0.as_str());
        names.filter(|name| *name != self.name).map(Into::into).collect()
    }
}
