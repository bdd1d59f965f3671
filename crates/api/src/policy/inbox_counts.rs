//! The counts of the team inbox, as far as the caller may see them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use futures_util::future::try_join_all;
use holdfast_api_types::errors::Problem;
use holdfast_config::center::Center;
use holdfast_shard_api::parking::{ListCounts, UnitList};
use holdfast_shard_api::{Principal, RequestError, StaffRouter};
use serde::Serialize;
use utoipa::ToSchema;

use super::{Caller, Permission, Rights};

const UNATTENDED_COUNT_MAX: u32 = 1_000;

/// The queues whose unattended conversations the caller sees by default; `None` for all.
pub(super) fn team_queues<'a>(center: &'a Center, principal: &Principal) -> Option<&'a [String]> {
    let rights = Rights::new(center, principal);
    let agent = rights.account().filter(|_| !rights.is_unit_wide(Permission::SeeAgents))?;
    Some(center.agents.get(agent)?.served_queues())
}

fn team_count(center: &Center, principal: &Principal, counts: &[Arc<ListCounts>]) -> u32 {
    let Some(own) = team_queues(center, principal) else {
        return counts.iter().flat_map(|counts| counts.by_team.values()).sum();
    };
    let teams: BTreeSet<_> = own.iter().cloned().map(Some).chain([None]).collect();
    counts.iter().flat_map(|counts| teams.iter().filter_map(move |team| counts.by_team.get(team))).sum()
}

fn may_count(center: &Center, principal: &Principal) -> bool {
    Rights::new(center, principal).may(Permission::ListInbox)
}

/// The unattended conversations of a caller's units, as they were last counted.
pub(super) struct UnattendedCache {
    counts: Vec<Arc<ListCounts>>,
    has_inbox: bool,
}

impl UnattendedCache {
    pub(super) fn latest(router: &dyn StaffRouter, principal: &Principal) -> Option<Self> {
        let center = Some(router.center()).filter(|center| may_count(center, principal))?;
        let counts: Vec<_> = principal
            .units
            .iter()
            .filter_map(|unit| router.latest_unit_counts(UnitList::Unattended, unit))
            .collect();
        let has_inbox = principal.units.iter().any(|unit| center.unit_has_inbox(unit));
        (counts.len() == principal.units.len()).then_some(Self { counts, has_inbox })
    }

    /// The count for the board of anyone with the same roles and units.
    pub(super) fn count(&self, center: &Center, principal: &Principal) -> Option<u32> {
        let count = team_count(center, principal, &self.counts);
        (count > 0 || self.has_inbox).then_some(count.min(UNATTENDED_COUNT_MAX))
    }
}

/// Adds up the units' counts of two lists, by key.
fn paired_counts<K: Clone + Ord>(
    lists: [&[Arc<ListCounts>]; 2],
    part: fn(&ListCounts) -> &BTreeMap<K, u32>,
) -> BTreeMap<K, [u32; 2]> {
    let mut sums = BTreeMap::<K, [u32; 2]>::new();
    for (column, units) in lists.into_iter().enumerate() {
        for (key, count) in units.iter().flat_map(|counts| part(counts)) {
            sums.entry(key.clone()).or_default()[column] += count;
        }
    }
    sums
}

impl Caller {
    /// The counts of a list in each of the caller's units.
    pub(super) async fn unit_counts(&self, list: UnitList) -> Result<Vec<Arc<ListCounts>>, RequestError> {
        if !may_count(&self.state.center(), &self.principal) {
            return Ok(Vec::new());
        }
        let reads: Vec<_> =
            self.principal.units.iter().map(|unit| self.router.unit_counts(list, unit.clone())).collect();
        try_join_all(reads).await
    }

    /// The backlog of the caller's units.
    pub async fn inbox_counts(&self, by_agent: bool) -> Result<InboxCounts, Problem> {
        self.rights().require(Permission::ListInbox)?;
        let own = self.rights().limiting_agent(Permission::SeeAgents)?;
        let (open, unattended, parked) = tokio::try_join!(
            self.unit_counts(UnitList::Open),
            self.unit_counts(UnitList::Unattended),
            self.unit_counts(UnitList::Parked),
        )?;
        let channels = paired_counts([&open[..], &unattended[..]], |counts| &counts.by_channel).into_iter();
        let agents = by_agent.then(|| paired_counts([&open[..], &parked[..]], |counts| &counts.by_agent));
        let agents = agents.into_iter().flatten().filter(|(agent, _)| own.is_none() || own == agent.as_ref());
        Ok(InboxCounts {
            open: open.iter().map(|counts| counts.total).sum(),
            unattended: team_count(&self.state.center(), &self.principal, &unattended),
            snoozed: parked.iter().map(|counts| counts.total).sum(),
            channels: channels
                .map(|(channel, [open, unattended])| ChannelBacklog { channel, open, unattended })
                .collect(),
            agents: agents
                .filter_map(|(agent, [open, snoozed])| Some(AgentBacklog { agent: agent?.0, open, snoozed }))
                .collect(),
            partial: open.iter().chain(&parked).any(|counts| counts.is_partial),
        })
    }
}

/// The backlog of the caller's units.
#[derive(Serialize, ToSchema)]
pub struct InboxCounts {
    pub open: u32,
    /// The conversations in the caller's view `unattended`.
    pub unattended: u32,
    /// The conversations that are snoozed or in a workbin.
    pub snoozed: u32,
    pub channels: Vec<ChannelBacklog>,
    /// The agents who have any. An agent gets only their own numbers.
    pub agents: Vec<AgentBacklog>,
    /// Whether a unit's list is longer than the 25,000 conversations that are counted.
    pub partial: bool,
}

/// The open inbox conversations of a channel.
#[derive(Serialize, ToSchema)]
pub struct ChannelBacklog {
    /// Null for web chats.
    #[schema(required)]
    pub channel: Option<String>,
    pub open: u32,
    pub unattended: u32,
}

/// The conversations that are assigned to an agent.
#[derive(Serialize, ToSchema)]
pub struct AgentBacklog {
    pub agent: String,
    pub open: u32,
    pub snoozed: u32,
}
