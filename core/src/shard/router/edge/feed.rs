//! A node's side of what an edge is told: the map, the contact center and the customers' key, each when the edge begins to
//! listen and when it changes; and again and again that the node is there. Never keeps who listens, and never waits for one
//! that does not take what it is told longer than its link does.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::{Either, select};
use holdfast_ownership::{Map, State};

use crate::center::Center;
use crate::limits;
use crate::runtime::{Runtime, mpsc};
use crate::shard::api::ownership::OwnershipLog;
use crate::shard::config::centers::Centers;
use crate::shard::membership::Isolated;
use crate::shard::wire::{Feed, OwnerTable, PublicCenter, PublicService};

/// Tells edges.
#[derive(Clone)]
pub struct EdgeFeed {
    pub(in crate::shard) runtime: Arc<dyn Runtime>,
    pub(in crate::shard) ownership_log: Arc<dyn OwnershipLog>,
    pub(in crate::shard) centers: Arc<Centers>,
    pub(in crate::shard) customers: [u8; 32],
    pub(in crate::shard) isolated: Isolated,
}

impl EdgeFeed {
    /// Tells one edge, until it does not listen any more.
    pub async fn tell(&self, to: mpsc::Sender<Bytes>) {
        let (mut changed, mut isolated) = (self.ownership_log.changed(), self.isolated.clone());
        let (mut seen, mut sent, mut applied) = (None::<Arc<Center>>, None, None);
        let mut news = vec![Feed::Key(self.customers)];
        loop {
            changed.mark_unchanged();
            // First of all that it is there: what it tells counts by who else is heard.
            news.insert(0, Feed::Beat { isolated: *isolated.borrow_and_update() });
            let (center, view) = (self.centers.current(), self.ownership_log.view());
            // A reloaded secret changes the configuration without a new version.
            if !seen.replace(center.clone()).is_some_and(|seen| Arc::ptr_eq(&seen, &center)) {
                let digest = digest(&center);
                news.extend((sent.as_ref() != Some(&digest)).then(|| Feed::Center(digest.clone())));
                sent = Some(digest);
            }
            if applied.replace(view.applied) != Some(view.applied) {
                news.push(Feed::Chart(chart(&view.map, view.applied)));
            }
            for feed in news.drain(..) {
                if to.send(feed.encode()).await.is_err() {
                    return;
                }
            }
            let beat = self.runtime.sleep(Duration::from_millis(limits::EDGE_BEAT));
            let (map, drift) = (Box::pin(changed.changed()), Box::pin(isolated.changed()));
            // What ends for good is not waited for: the beat goes on for as long as the edge listens.
            let over = match select(select(map, drift), beat).await {
                Either::Left((Either::Left((map, _)), beat)) => map.is_err().then_some(beat),
                Either::Left((Either::Right((drift, _)), beat)) => drift.is_err().then_some(beat),
                Either::Right(_) => None,
            };
            if let Some(beat) = over {
                beat.await;
            }
        }
    }
}

fn chart(map: &Map, applied: u64) -> OwnerTable {
    let up = map.nodes().iter().filter(|(_, node)| map.state(node.incarnation).is_some_and(State::owns));
    let up: Vec<_> = up.collect();
    let place = |life| {
        let owner = up.iter().position(|(_, node)| node.incarnation == life)?;
        u16::try_from(owner).ok()
    };
    OwnerTable {
        generation: map.generation(),
        applied,
        nodes: up.iter().map(|(name, node)| (name.0.clone(), node.addresses.peer.clone())).collect(),
        shards: map.shards().map(|(_, holding)| (holding.owner.and_then(place), holding.epoch.0)).collect(),
    }
}

fn digest(center: &Center) -> PublicCenter {
    let services = center.services.iter().map(|(name, service)| PublicService {
        name: name.clone(),
        anonymous: service.anonymous,
        identity_key: service.identity_key.as_deref().map(Into::into),
        title: service.title.clone(),
        greeting: service.greeting.clone(),
        hours: service.hours.as_ref().and_then(|hours| center.hours.get(hours)).cloned(),
        fields: service.fields.clone(),
        gms: service.gms.clone(),
    });
    PublicCenter { version: center.version, services: services.collect(), gms: center.gms.clone() }
}
