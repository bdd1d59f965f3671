//! Streams to an edge the shard owners, the public configuration and the customer token key, at the start and
//! on every change, and regular heartbeats. Keeps no list of edges, and waits for a slow one no longer than
//! its connection does.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::{Either, select};
use holdfast_base::limits;
use holdfast_base::types::Time;
use holdfast_config::center::Center;
use holdfast_config::center::messaging::DeriveVapidKey;
use holdfast_config_store::centers::Centers;
use holdfast_ownership::{Map, State};
use holdfast_runtime::{Runtime, mpsc};
use holdfast_shard_api::ownership::OwnershipLog;
use holdfast_shard_api::wire::{FeedMessage, OwnerTable, PublicCenter, PublicService, encode_rotated_keys};
use holdfast_store::status::{RestorePhase, StatusCell};

use crate::membership::IsolationReceiver;

/// The source of the feeds to edges.
#[derive(Clone)]
pub struct EdgeFeed {
    pub(crate) runtime: Arc<dyn Runtime>,
    pub(crate) ownership_log: Arc<dyn OwnershipLog>,
    pub(crate) centers: Arc<Centers>,
    pub(crate) customer_token_key: [u8; 32],
    pub(crate) status: StatusCell,
    pub(crate) isolated: IsolationReceiver,
    pub(crate) derive_vapid_key: DeriveVapidKey,
}

impl EdgeFeed {
    /// Lets edges offer Web Push.
    #[must_use]
    pub fn with_vapid_key(self, derive_vapid_key: DeriveVapidKey) -> Self {
        Self { derive_vapid_key, ..self }
    }

    /// Streams to one edge until it disconnects.
    pub async fn serve(&self, sender: mpsc::Sender<Bytes>) {
        let mut changed = self.ownership_log.changed();
        let mut isolated = self.isolated.clone();
        let mut seen = None::<Arc<Center>>;
        let mut sent = None;
        let mut applied = None;
        let (mut updates, mut keys_sent) =
            (vec![FeedMessage::TokenKey(self.customer_token_key).encode()], Time(0));
        loop {
            changed.mark_unchanged();
            let status = self.status.get();
            // Until a restore is replayed, erased text is readable, so edges must turn clients away.
            let cannot_serve = *isolated.borrow_and_update() || status.phase == RestorePhase::Replaying;
            // The heartbeat goes first, because the edge weighs an update by which nodes it is hearing from.
            updates.insert(0, FeedMessage::Heartbeat { isolated: cannot_serve }.encode());
            if std::mem::replace(&mut keys_sent, status.changed_at) != status.changed_at {
                updates.push(encode_rotated_keys(&status));
            }
            let center = self.centers.current();
            let view = self.ownership_log.view();
            // A reloaded secret changes the configuration without a new version.
            if !seen.replace(center.clone()).is_some_and(|seen| Arc::ptr_eq(&seen, &center)) {
                let public = public_center(&center, self.derive_vapid_key);
                updates.extend(
                    (sent.as_ref() != Some(&public)).then(|| FeedMessage::Center(public.clone()).encode()),
                );
                sent = Some(public);
            }
            if applied.replace(view.applied_index) != Some(view.applied_index) {
                updates.push(FeedMessage::Owners(owner_table(&view.map, view.applied_index)).encode());
            }
            for feed in updates.drain(..) {
                if sender.send(feed).await.is_err() {
                    return;
                }
            }
            let beat = self.runtime.sleep(Duration::from_millis(limits::EDGE_HEARTBEAT_MS));
            let map = Box::pin(changed.changed());
            let isolation = Box::pin(isolated.changed());
            // If a watched channel has closed, wait for the heartbeat, which continues while the edge is
            // connected.
            let remaining = match select(select(map, isolation), beat).await {
                Either::Left((Either::Left((map, _)), beat)) => map.is_err().then_some(beat),
                Either::Left((Either::Right((isolation, _)), beat)) => isolation.is_err().then_some(beat),
                Either::Right(_) => None,
            };
            if let Some(beat) = remaining {
                beat.await;
            }
        }
    }
}

fn owner_table(map: &Map, applied: u64) -> OwnerTable {
    let up =
        map.nodes().iter().filter(|(_, node)| map.state(node.incarnation).is_some_and(State::can_own_shards));
    let up: Vec<_> = up.collect();
    let index_of = |incarnation| {
        let owner = up.iter().position(|(_, node)| node.incarnation == incarnation)?;
        u16::try_from(owner).ok()
    };
    OwnerTable {
        generation: map.generation(),
        applied_index: applied,
        nodes: up.iter().map(|(name, node)| (name.0.clone(), node.addresses.peer.clone())).collect(),
        shards: map
            .shards()
            .map(|(_, ownership)| (ownership.owner.and_then(index_of), ownership.epoch.0))
            .collect(),
    }
}

fn public_center(center: &Center, vapid_key: DeriveVapidKey) -> PublicCenter {
    let services = center.services.iter().map(|(name, service)| PublicService {
        name: name.clone(),
        allows_anonymous: service.anonymous,
        identity_key: service.identity_key.as_deref().map(Into::into),
        title: service.title.clone(),
        appearance: service.appearance.clone(),
        greeting: service.greeting.clone(),
        hours: service.hours.as_ref().and_then(|hours| center.hours.get(hours)).cloned(),
        form_fields: service.fields.clone(),
        gms: service.gms.clone(),
        reopen_within_ms: service.asynchronous.enabled.then_some(service.asynchronous.reopen_within),
        leave_message: center.features(service).leave_message,
        has_inbox: center.features(service).has_inbox,
        reply_by_email: center.features(service).leave_message && center.can_email(name),
        trusts_identity_claims: service.identity_claims == Some(true),
        ask_rating: center.features(service).ask_rating,
        track_page: service.track_page,
        typing_preview: service.typing_preview,
        answer_bot: center.answers_from_articles(service),
        resume_by_identity: center.resumes_by_identity(service),
    });
    let push = center.push.is_some().then(|| center.public_push(vapid_key));
    PublicCenter { version: center.version, services: services.collect(), gms: center.gms.clone(), push }
}
