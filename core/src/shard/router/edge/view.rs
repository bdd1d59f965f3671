//! What an edge knows: what nodes tell it, each for itself, the newest of it counting. It listens to every node that it can
//! reach, so that none is missed when it dies. An edge that hears nobody who can do anything for its clients is isolated. Never
//! asks, never stores, and never believes an older map while somebody who told a newer one is heard.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use arc_swap::ArcSwap;
use bytes::Bytes;
use futures_util::StreamExt as _;
use futures_util::future::{Either, select};
use futures_util::stream::BoxStream;
use parking_lot::Mutex;

use crate::center::{Center, Service};
use crate::limits;
use crate::runtime::{Runtime, watch};
use crate::shard::api::Wait;
use crate::shard::api::nodes::{Owner, Owners};
use crate::shard::membership::Isolated;
use crate::shard::router::CenterSource;
use crate::shard::wire::{Feed, OwnerTable, PublicCenter};

/// A node and the number of one connection to it.
type Source = (Arc<str>, u64);

/// What an edge knows.
pub struct EdgeView {
    runtime: Arc<dyn Runtime>,
    chart: ArcSwap<OwnerTable>,
    center: ArcSwap<Center>,
    /// Who is heard, and whether each of them is isolated itself; the number is that of the listening.
    voices: Mutex<BTreeMap<(Arc<str>, u64), bool>>,
    /// The last configuration from each connected node, the most recently received last.
    centers: Mutex<Vec<(Source, PublicCenter)>>,
    /// Grows with each map.
    charts: watch::Sender<u64>,
    key: watch::Sender<Option<[u8; 32]>>,
    /// Whether somebody is heard who can do something for clients.
    company: watch::Sender<bool>,
    isolated: watch::Sender<bool>,
}

impl EdgeView {
    /// Nothing yet.
    #[must_use]
    pub fn nothing(runtime: Arc<dyn Runtime>) -> Arc<Self> {
        let heard = Arc::new(Self {
            runtime,
            chart: ArcSwap::default(),
            center: ArcSwap::default(),
            voices: Mutex::default(),
            centers: Mutex::default(),
            charts: watch::channel(0).0,
            key: watch::channel(None).0,
            company: watch::channel(false).0,
            isolated: watch::channel(false).0,
        });
        let drifting = heard.clone();
        heard.runtime.spawn(Box::pin(async move { drifting.drift().await }));
        heard
    }

    /// Listens to a node until what it tells ends. One that falls silent is not counted until it is heard again.
    pub async fn listen(&self, node: &str, mut told: BoxStream<'static, Bytes>) {
        let number = u64::try_from(self.runtime.random() & u128::from(u64::MAX)).unwrap_or(0);
        let voice = FeedSource { heard: self, of: (node.into(), number) };
        loop {
            let silent = self.runtime.sleep(Duration::from_millis(limits::EDGE_SILENT));
            let feed = match select(told.next(), silent).await {
                Either::Left((Some(bytes), _)) => Feed::decode(&bytes),
                Either::Left((None, _)) => return,
                Either::Right(_) => {
                    voice.falls_silent();
                    continue;
                }
            };
            match feed {
                Ok(Feed::Chart(chart)) => self.charted(chart, voice.is_alone()),
                Ok(Feed::Center(digest)) => self.configured((voice.of.clone(), digest), voice.is_alone()),
                Ok(Feed::Key(key)) => self.keyed(key),
                Ok(Feed::Beat { isolated }) => voice.beats(isolated),
                // A later release may tell more than this one understands.
                Err(_) => {}
            }
        }
    }

    /// Waits until enough is known to serve; the number of shards.
    pub async fn enough(&self) -> u16 {
        let (mut charts, mut key) = (self.charts.subscribe(), self.key.subscribe());
        let mut company = self.company.subscribe();
        // Their senders live as long as this does.
        let _ = charts.wait_for(|count| *count > 0 && !self.chart.load().shards.is_empty()).await;
        let _ = key.wait_for(Option::is_some).await;
        let _ = company.wait_for(|company| *company).await;
        u16::try_from(self.chart.load().shards.len()).unwrap_or(u16::MAX)
    }

    /// The map.
    #[must_use]
    pub fn chart(&self) -> Arc<OwnerTable> {
        self.chart.load_full()
    }

    /// Sees a number that grows with every change of the map.
    #[must_use]
    pub fn charts(&self) -> watch::Receiver<u64> {
        self.charts.subscribe()
    }

    /// The customers' key, once it is known.
    #[must_use]
    pub fn key(&self) -> watch::Receiver<Option<[u8; 32]>> {
        self.key.subscribe()
    }

    /// Whether nobody is heard who can do something for clients.
    #[must_use]
    pub fn isolated(&self) -> Isolated {
        self.isolated.subscribe()
    }

    /// How many nodes are heard.
    #[must_use]
    pub fn count(&self) -> usize {
        let voices = self.voices.lock();
        let mut names: Vec<&Arc<str>> = voices.keys().map(|(name, _)| name).collect();
        names.dedup();
        names.len()
    }

    /// Whoever hears one node alone believes it: the cluster may have been founded anew meanwhile.
    fn charted(&self, new: OwnerTable, alone: bool) {
        let mut taken = false;
        self.chart.rcu(|old| {
            let is_newer = (new.generation, new.applied) > (old.generation, old.applied);
            taken = is_newer || alone;
            if taken { Arc::new(new.clone()) } else { old.clone() }
        });
        if taken {
            self.charts.send_modify(|count| *count += 1);
        }
    }

    fn configured(&self, (source, digest): (Source, PublicCenter), alone: bool) {
        let mut centers = self.centers.lock();
        centers.retain(|(known, _)| *known != source);
        centers.push((source, digest));
        self.merge(&centers, alone);
    }

    /// Nodes resolve secret files on their own, so one version can arrive with different identity keys. For
    /// each service the most recently received key counts; a node that cannot read its file does not erase
    /// it.
    fn merge(&self, centers: &[(Source, PublicCenter)], alone: bool) {
        let active = self.center.load().version;
        let mut newest_first = centers.iter().rev().map(|(_, digest)| digest);
        let Some(latest) = newest_first.find(|digest| alone || digest.version >= active) else { return };
        let mut new = center(latest);
        for other in
            newest_first.filter(|other| other.version == latest.version).flat_map(|other| &other.services)
        {
            if let Some(service) = new.services.get_mut(&other.name).filter(|own| own.identity_key.is_none())
            {
                service.identity_key.clone_from(&other.identity_key);
            }
        }
        self.center.store(Arc::new(new));
    }

    /// Drops a key that only the disconnected node had.
    fn disconnected(&self, source: &Source) {
        let mut centers = self.centers.lock();
        centers.retain(|(known, _)| known != source);
        self.merge(&centers, false);
    }

    fn keyed(&self, key: [u8; 32]) {
        self.key.send_if_modified(|known| known.replace(key) != Some(key));
    }

    /// Whoever hears nobody for a while is isolated until it hears somebody.
    async fn drift(&self) {
        let mut company = self.company.subscribe();
        // Their senders live as long as this does.
        while company.wait_for(|company| !company).await.is_ok() {
            let late = self.runtime.sleep(Duration::from_millis(limits::ADRIFT_AFTER));
            let came = Box::pin(company.wait_for(|company| *company));
            if matches!(select(came, late).await, Either::Left(_)) {
                continue;
            }
            if *self.charts.borrow() == 0 {
                // It has never heard of anybody, and has no clients.
                let _ = company.wait_for(|company| *company).await;
                continue;
            }
            tracing::warn!("no heartbeat from any node; turning clients away");
            self.isolated.send_replace(true);
            let _ = company.wait_for(|company| *company).await;
            tracing::info!("node heartbeats resumed; accepting clients");
            self.isolated.send_replace(false);
        }
    }

    fn tell_company(&self, voices: &BTreeMap<(Arc<str>, u64), bool>) {
        let now = voices.values().any(|isolated| !isolated);
        self.company.send_if_modified(|company| std::mem::replace(company, now) != now);
    }
}

/// One node that is listened to.
struct FeedSource<'a> {
    heard: &'a EdgeView,
    of: (Arc<str>, u64),
}

impl FeedSource<'_> {
    fn beats(&self, isolated: bool) {
        let mut voices = self.heard.voices.lock();
        voices.insert(self.of.clone(), isolated);
        self.heard.tell_company(&voices);
    }

    /// Whether no other node is heard.
    fn is_alone(&self) -> bool {
        self.heard.voices.lock().keys().all(|voice| *voice == self.of)
    }

    fn falls_silent(&self) {
        let mut voices = self.heard.voices.lock();
        voices.remove(&self.of);
        self.heard.tell_company(&voices);
    }
}

impl Drop for FeedSource<'_> {
    fn drop(&mut self) {
        self.falls_silent();
        self.heard.disconnected(&self.of);
    }
}

impl CenterSource for Arc<EdgeView> {
    fn center(&self) -> Arc<Center> {
        self.center.load_full()
    }
}

/// Nothing is here.
impl Owners for Arc<EdgeView> {
    fn owner(&self, shard: u16) -> Owner {
        let chart = self.chart.load();
        let Some((Some(owner), epoch)) = chart.shards.get(usize::from(shard)) else { return Owner::Nobody };
        match chart.nodes.get(usize::from(*owner)) {
            Some((name, _)) => Owner::There(name.as_str().into(), *epoch),
            None => Owner::Nobody,
        }
    }

    fn changed(&self, shard: u16, from: Owner) -> Wait<()> {
        let (heard, mut charts) = (self.clone(), self.charts.subscribe());
        Box::pin(async move {
            // Their sender lives as long as this does.
            let _ = charts.wait_for(|_| heard.owner(shard) != from).await;
        })
    }

    fn others(&self) -> Vec<Arc<str>> {
        self.chart.load().nodes.iter().map(|(name, _)| name.as_str().into()).collect()
    }
}

/// The contact center as the public router sees it; what it does not need is as if nothing were configured.
fn center(digest: &PublicCenter) -> Center {
    let mut center = Center { version: digest.version, gms: digest.gms.clone(), ..Center::default() };
    for known in &digest.services {
        let hours = known.hours.clone().map(|hours| {
            center.hours.insert(known.name.clone(), hours);
            known.name.clone()
        });
        let service = Service {
            title: known.title.clone(),
            greeting: known.greeting.clone(),
            hours,
            anonymous: known.anonymous,
            identity_key: known.identity_key.clone(),
            fields: known.fields.clone(),
            gms: known.gms.clone(),
            ..Service::default()
        };
        center.services.insert(known.name.clone(), service);
    }
    center
}
