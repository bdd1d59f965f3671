//! Provides the router with each shard's owner, according to this node's latest map.

use std::sync::Arc;

use holdfast_ownership::{Incarnation, Shard, ShardOwnership, State};
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::nodes::{Owner, SharedOwners};
use holdfast_shard_api::ownership::OwnershipLog;
use parking_lot::RwLock;
use tokio::sync::Notify;

/// Looks up owners in the map, and notifies waiters of changes.
pub struct MapOwners {
    ownership_log: Arc<dyn OwnershipLog>,
    name: String,
    incarnation: RwLock<Option<Incarnation>>,
    /// One notifier per shard, because thousands of streams wait and most changes affect few of them.
    notifiers: RwLock<Vec<Arc<Notify>>>,
}

impl MapOwners {
    /// Creates the view of node `name`, which has not joined yet.
    #[must_use]
    pub fn new(ownership_log: Arc<dyn OwnershipLog>, name: &str) -> Arc<Self> {
        let incarnation = RwLock::new(None);
        let notifiers = RwLock::default();
        Arc::new(Self { ownership_log, name: name.to_owned(), incarnation, notifiers })
    }

    /// Notifies the waiters of each shard whose owner changes. Runs until the map's channel closes.
    pub async fn notify_changes(self: Arc<Self>) {
        let mut changed = self.ownership_log.changed();
        let mut before = Vec::new();
        loop {
            let now: Vec<ShardOwnership> =
                self.ownership_log.view().map.shards().map(|(_, ownership)| ownership).collect();
            let other = |at: &usize| before.get(*at) != now.get(*at);
            // Either map may be empty, so cover the shards of both.
            for at in (0..now.len().max(before.len())).filter(other) {
                if let Some(notifier) = self.notifiers.read().get(at) {
                    notifier.notify_waiters();
                }
            }
            before = now;
            if changed.changed().await.is_err() {
                return;
            }
        }
    }

    fn notifier(&self, shard: u16) -> Arc<Notify> {
        let at = usize::from(shard);
        if let Some(notifier) = self.notifiers.read().get(at) {
            return notifier.clone();
        }
        let mut notifiers = self.notifiers.write();
        if notifiers.len() <= at {
            notifiers.resize_with(at + 1, Arc::default);
        }
        notifiers[at].clone()
    }

    /// Sets this node's current incarnation.
    pub fn set_incarnation(&self, incarnation: Option<Incarnation>) {
        *self.incarnation.write() = incarnation;
        // This changes which shards count as local.
        self.notifiers.read().iter().for_each(|notifier| notifier.notify_waiters());
    }

    /// This node's current incarnation, if it has one.
    #[must_use]
    pub fn incarnation(&self) -> Option<Incarnation> {
        *self.incarnation.read()
    }
}

impl SharedOwners for MapOwners {
    fn owner(&self, shard: u16) -> Owner {
        let map = &self.ownership_log.view().map;
        let Some(ownership) = map.ownership(Shard(shard)) else { return Owner::Nobody };
        let Some(owner) = ownership.owner else { return Owner::Nobody };
        if *self.incarnation.read() == Some(owner) {
            return Owner::Local(ownership.epoch.0);
        }
        match map.incarnations().get(&owner) {
            // An incarnation of this node that is not running cannot serve the shard (rule 3).
            Some(info) if info.node.0 == self.name => Owner::Nobody,
            Some(info) => Owner::Remote(info.node.0.as_str().into(), ownership.epoch.0),
            None => Owner::Nobody,
        }
    }

    fn changed(self: &Arc<Self>, shard: u16, from: Owner) -> BoxFuture<()> {
        let owners = self.clone();
        let notifier = self.notifier(shard);
        Box::pin(async move {
            loop {
                let mut notification = std::pin::pin!(notifier.notified());
                // Register before the lookup, so that a concurrent change is not missed.
                notification.as_mut().enable();
                if owners.owner(shard) != from {
                    return;
                }
                notification.await;
            }
        })
    }

    fn other_nodes(&self) -> Vec<Arc<str>> {
        let map = &self.ownership_log.view().map;
        let up = map.in_state(State::Up).chain(map.in_state(State::Draining));
        let names = up
            .filter_map(|incarnation| map.incarnations().get(&incarnation))
            .map(|info| info.node.0.as_str());
        names.filter(|name| *name != self.name).map(Into::into).collect()
    }
}
