//! What a node keeps of earlier configuration versions: the names of removed agents and workbins, revoked
//! access, and the rules of removed services. A node starts with the newest version only and reads earlier ones
//! on demand.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use holdfast_base::types::{AgentId, WorkbinId};
use holdfast_config::center::{Center, Grant, Service};

use crate::centers::ServiceMasks;

/// Something that the active version lacks and an earlier one may have.
#[derive(Clone, Debug)]
pub enum FormerLookup {
    /// The service of an open session, with the version in which the session began.
    Service(String, u64),
    /// An agent who is signed in.
    Agent(AgentId),
    /// The agents, workbins and grants of all versions.
    AllAgents,
    /// The masks of this version and all later ones.
    MasksSince(u64),
}

#[derive(Clone, Debug, Default)]
pub(super) struct FormerVersions {
    pub(super) agents: BTreeSet<AgentId>,
    /// The workbins that were removed, or that a unit lost.
    pub(super) removed_workbins: BTreeSet<WorkbinId>,
    pub(super) services: BTreeMap<String, RemovedService>,
    /// The last version that had each grant.
    pub(super) grants: BTreeMap<Grant, u64>,
    /// The versions from 1 to below this one are not read yet.
    pub(super) unread_below: u64,
}

/// A service as the last version that had it defined it.
#[derive(Clone, Debug)]
pub(super) struct RemovedService {
    /// That version, reduced to the service, its queue and its hours.
    pub(super) center: Arc<Center>,
    pub(super) masks: Arc<ServiceMasks>,
}

impl FormerVersions {
    /// Keeps what `old` has and `active` lacks.
    pub(super) fn record_removals(&mut self, old: &Center, active: &Center) {
        self.agents.extend(old.agents.keys().filter(|id| !active.agents.contains_key(*id)).cloned());
        for grant in old.grants_beyond(active).into_iter().filter(|_| old.version > 0) {
            let last = self.grants.entry(grant).or_default();
            *last = old.version.max(*last);
        }
        let personal = old.agents.keys().cloned().map(WorkbinId::Agent);
        let workbins = personal.chain(old.workbins.keys().cloned().map(WorkbinId::Group));
        self.removed_workbins.extend(workbins.filter(|workbin| {
            old.workbin_units(workbin).iter().any(|unit| !active.has_workbin(workbin, unit))
        }));
        for (name, service) in old.services.iter().filter(|(name, _)| !active.services.contains_key(*name)) {
            if self.services.get(name).is_none_or(|known| known.center.version < old.version) {
                self.services.insert(name.clone(), RemovedService::of(old, name, service));
            }
        }
    }
}

impl RemovedService {
    fn of(old: &Center, name: &str, service: &Service) -> Self {
        let queue = old.queues.get_key_value(&service.queue);
        let hours = service.hours.as_ref().and_then(|hours| old.hours.get_key_value(hours));
        let center = Center {
            version: old.version,
            services: BTreeMap::from([(name.to_owned(), Service { identity_key: None, ..service.clone() })]),
            queues: queue.into_iter().map(|(name, queue)| (name.clone(), queue.clone())).collect(),
            hours: hours.into_iter().map(|(name, hours)| (name.clone(), hours.clone())).collect(),
            ..Center::default()
        };
        Self { center: Arc::new(center), masks: Arc::new(ServiceMasks::of(old, service)) }
    }
}
