//! The configuration on this node: the version in force, and those before it for what it has no place for. Never parses and
//! never stores.

use std::collections::BTreeMap;
use std::sync::Arc;

use arc_swap::ArcSwap;
use parking_lot::Mutex;

use crate::center::{Center, Person, Queue, Service};
use crate::masking::Masks;
use crate::runtime::watch;
use crate::shard::api::Document;
use crate::words::{AgentId, Time};

/// All versions that this node knows.
#[derive(Debug)]
pub struct Centers {
    known: ArcSwap<Known>,
    /// The standard responses in force.
    responses: ArcSwap<Document>,
    /// The version in force, for whoever waits for another.
    renewed: watch::Sender<u64>,
    /// What was seen last of the hours of each service.
    hours: Mutex<BTreeMap<String, Seen>>,
}

#[derive(Debug)]
struct Known {
    current: Arc<Center>,
    versions: BTreeMap<u64, Arc<Center>>,
    /// What each service hides, as the newest version has it that knows the service.
    masks: Arc<BTreeMap<String, Arc<ServiceMasks>>>,
    people: Arc<BTreeMap<AgentId, Person>>,
    /// The newest change of people that is among them.
    people_seen: u64,
}

/// What a service hides from everybody, and what more from bots.
#[derive(Debug, Default)]
struct ServiceMasks {
    all: Masks,
    bots: Masks,
}

impl Known {
    /// The newest version, with those who are known by their groups.
    fn settled(mut self) -> Self {
        if let Some((_, newest)) = self.versions.last_key_value() {
            let has_people = !newest.sign_in.is_empty() && !self.people.is_empty();
            self.current =
                if has_people { Arc::new(newest.with_people(&self.people)) } else { newest.clone() };
        }
        self
    }
}

/// Whether a service is open, as of a minute.
#[derive(Clone, Copy, Debug)]
struct Seen {
    version: u64,
    minute: u64,
    open: bool,
    /// When it was seen to close; 0 if it was closed when it was first looked at.
    closed_at: Time,
}

/// A service as a session sees it.
#[derive(Debug)]
pub struct Place {
    of: Arc<Center>,
    current: Arc<Center>,
    service: String,
    masks: Arc<ServiceMasks>,
    seen: Seen,
}

impl Centers {
    /// With the empty configuration only.
    #[must_use]
    pub fn empty() -> Self {
        let current = Arc::new(Center::default());
        let versions = BTreeMap::from([(0, current.clone())]);
        let known =
            Known { versions, current, masks: Arc::default(), people: Arc::default(), people_seen: 0 };
        let responses = ArcSwap::default();
        Self {
            known: ArcSwap::from_pointee(known),
            responses,
            renewed: watch::channel(0).0,
            hours: Mutex::default(),
        }
    }

    /// The version in force.
    #[must_use]
    pub fn current(&self) -> Arc<Center> {
        self.known.load().current.clone()
    }

    /// Every version, the one in force last.
    #[must_use]
    pub fn all(&self) -> Vec<Arc<Center>> {
        let known = self.known.load();
        let before = known.versions.values().rev().skip(1).rev().cloned();
        before.chain([known.current.clone()]).collect()
    }

    /// The standard responses in force.
    #[must_use]
    pub fn responses(&self) -> Arc<Document> {
        self.responses.load_full()
    }

    /// Puts standard responses in force, unless newer ones are.
    pub fn set_responses(&self, document: Document) {
        let new = Arc::new(document);
        self.responses.rcu(|known| if known.version < new.version { new.clone() } else { known.clone() });
    }

    /// Adds a version; the highest is in force.
    pub fn add(&self, center: Center) {
        center.queues.keys().for_each(|queue| crate::metrics::shard().knows(queue));
        // Below level 2 nothing could say that something was hidden.
        let of = |service| {
            if center.level < 2 {
                ServiceMasks::default()
            } else {
                ServiceMasks { all: center.masks_of(service), bots: center.bot_masks_of(service) }
            }
        };
        let masks: Vec<_> =
            center.services.iter().map(|(name, service)| (name.clone(), Arc::new(of(service)))).collect();
        self.known.rcu(|known| {
            let (mut versions, mut all) = (known.versions.clone(), BTreeMap::clone(&known.masks));
            versions.insert(center.version, Arc::new(center.clone()));
            all.extend(masks.iter().cloned());
            let (current, people) = (known.current.clone(), known.people.clone());
            Known { current, versions, masks: Arc::new(all), people, people_seen: known.people_seen }
                .settled()
        });
        self.renewed.send_replace(self.current().version);
    }

    /// Adds what has changed of people, up to a number.
    pub fn add_people(&self, seen: u64, changed: Vec<(AgentId, Person)>) {
        self.known.rcu(|known| {
            let mut people = BTreeMap::clone(&known.people);
            people.extend(changed.iter().cloned());
            let (current, versions, masks) =
                (known.current.clone(), known.versions.clone(), known.masks.clone());
            let people_seen = known.people_seen.max(seen);
            Known { current, versions, masks, people: Arc::new(people), people_seen }.settled()
        });
    }

    /// The newest change of people that is known.
    #[must_use]
    pub fn people_seen(&self) -> u64 {
        self.known.load().people_seen
    }

    /// Whether an agent stands in no file.
    #[must_use]
    pub fn is_person(&self, agent: &AgentId) -> bool {
        let known = self.known.load();
        known.versions.last_key_value().is_none_or(|(_, newest)| !newest.agents.contains_key(agent))
    }

    /// Somebody who signed in by an identity provider.
    #[must_use]
    pub fn person(&self, agent: &AgentId) -> Option<Person> {
        self.known.load().people.get(agent).cloned()
    }

    /// Ends when another version than this one is in force.
    pub fn renewed(&self, known: u64) -> impl Future<Output = ()> + Send + 'static {
        let mut version = self.renewed.subscribe();
        async move {
            // A sender that is gone was the node's: it has ended.
            if version.wait_for(|version| *version != known).await.is_err() {
                std::future::pending::<()>().await;
            }
        }
    }

    /// Whether any version had this agent.
    #[must_use]
    pub fn knew(&self, agent: &AgentId) -> bool {
        let known = self.known.load();
        known.people.contains_key(agent)
            || known.versions.values().any(|center| center.agents.contains_key(agent))
    }

    /// A service as those see it who are in it: in the version in force. One that is gone is seen as the latest version had it: an open
    /// interaction must always find rules to end by. `None` when no version ever had the service, or, for whoever begins, when it is gone.
    #[must_use]
    pub fn place(&self, service: &str, begins: bool, now: Time) -> Option<Place> {
        let known = self.known.load();
        let has = |center: &&Arc<Center>| {
            center.services.get(service).is_some_and(|found| center.queues.contains_key(&found.queue))
        };
        let before = || known.versions.values().rev().find(has).filter(|_| !begins);
        let center = Some(&known.current).filter(has).or_else(before)?;
        Some(Place {
            of: center.clone(),
            current: known.current.clone(),
            service: service.to_owned(),
            masks: known.masks.get(service).cloned().unwrap_or_default(),
            seen: self.look(center, service, now),
        })
    }

    /// Whether the service is open, worked out once a minute.
    fn look(&self, center: &Center, service: &str, now: Time) -> Seen {
        let always = Seen { version: 0, minute: 0, open: true, closed_at: Time(0) };
        let name = center.services.get(service).and_then(|service| service.hours.as_ref());
        let Some(hours) = name.and_then(|name| center.hours.get(name)) else { return always };
        let (version, minute, mut all) = (center.version, now.0 / 60_000, self.hours.lock());
        let before = all.get(service).copied();
        if let Some(seen) = before.filter(|seen| (seen.version, seen.minute) == (version, minute)) {
            return seen;
        }
        let open = hours.is_open(now);
        let closed_at = match before {
            _ if open => Time(0),
            None => Time(0),
            Some(seen) if seen.open => now,
            Some(seen) => seen.closed_at,
        };
        let seen = Seen { version, minute, open, closed_at };
        all.insert(service.to_owned(), seen);
        seen
    }
}

impl Place {
    /// The service.
    #[must_use]
    pub fn service(&self) -> &Service {
        &self.of.services[&self.service]
    }

    /// The service's queue.
    #[must_use]
    pub fn queue(&self) -> &Queue {
        &self.of.queues[&self.service().queue]
    }

    /// What the service hides.
    #[must_use]
    pub fn masks(&self) -> &Masks {
        &self.masks.all
    }

    /// What more it hides from bots.
    #[must_use]
    pub fn bot_masks(&self) -> &Masks {
        &self.masks.bots
    }

    /// Whether it is within the opening hours.
    #[must_use]
    pub fn open(&self) -> bool {
        self.seen.open
    }

    /// When this node saw it close, by a clock that is so much ahead; 0 when it did not.
    #[must_use]
    pub fn closed_at(&self, ahead: i64) -> Time {
        let at = self.seen.closed_at;
        if at > Time(0) { at.moved(ahead) } else { at }
    }

    /// The version in force, also where the service is gone.
    #[must_use]
    pub fn center(&self) -> &Center {
        &self.current
    }
}
