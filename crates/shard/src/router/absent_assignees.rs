//! The job that loads the dormant conversations of an assignee who is away or has left a unit's team. Their owners
//! then make them unattended. One that it misses reaches the team after half of its reply target.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use holdfast_base::limits;
use holdfast_base::types::{AgentId, MessageId, Time};
use holdfast_config::center::Center;
use holdfast_domain::session::Head;
use holdfast_domain::session::event::Actor;
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_history::list_rows::List;
use holdfast_shard_api::background::{Lease, MaintenanceJob};
use holdfast_shard_api::parking::Paging;
use holdfast_shard_api::{BoxFuture, RequestError};

use crate::services::NodeServices;

const ATTEMPTS_MAX: u32 = 3;
const RETRY_AFTER: Duration = Duration::from_secs(5);

pub(super) struct AbsentAssignees(pub(super) Arc<NodeServices>);

impl MaintenanceJob for AbsentAssignees {
    fn run(&self, _: Arc<dyn Lease>) -> BoxFuture<()> {
        let services = self.0.clone();
        Box::pin(async move {
            let mut before = services.centers.current();
            loop {
                services.centers.wait_for_change(&before).await;
                let current = services.centers.current();
                let agents: BTreeSet<&AgentId> = before.agents.keys().chain(current.agents.keys()).collect();
                for agent in agents {
                    let units = left_units(agent, &before, &current, services.runtime.now());
                    load_with_retries(&services, agent, &units).await;
                }
                before = current;
            }
        })
    }
}

fn left_units(agent: &AgentId, before: &Center, current: &Center, now: Time) -> Vec<String> {
    let old = before.agents.get(agent);
    // A first single sign-on does not wake this job, so an agent can be both new and away.
    let known = old.or_else(|| current.agents.get(agent).filter(|new| new.away_until.is_some()));
    let units = known.into_iter().flat_map(|known| &known.units);
    let has_left = |unit: &&String| {
        (old.is_none() || before.is_at_work(agent, unit, now)) && !current.is_at_work(agent, unit, now)
    };
    units.filter(has_left).cloned().collect()
}

async fn load_with_retries(services: &NodeServices, agent: &AgentId, units: &[String]) {
    if units.is_empty() {
        return;
    }
    for _ in 0..ATTEMPTS_MAX {
        match load_waiting(services, agent, units).await {
            Ok(()) => return,
            Err(error) => {
                tracing::warn!(%error, "cannot show an absent assignee's conversations to the team")
            }
        }
        services.runtime.sleep(RETRY_AFTER).await;
    }
}

async fn load_waiting(
    services: &NodeServices,
    agent: &AgentId,
    units: &[String],
) -> Result<(), RequestError> {
    let reader = services.list_reader();
    let lists = [List::Mine(agent.clone())];
    let is_hidden = |head: &Head| {
        head.inbox.as_ref().is_some_and(|it| it.wait.is_some() && it.unattended_since.is_none())
    };
    let mut paging = Paging { limit: limits::RECORDS_PER_PAGE, cursor: None };
    loop {
        let page = reader.page(&lists, units, &paging).await?;
        let hidden: Vec<_> =
            page.heads.iter().filter(|(_, head)| is_hidden(head)).map(|(id, _)| *id).collect();
        for session in hidden {
            // An act that changes nothing.
            let act = Act::ChangeUserdata { set: BTreeMap::new(), remove: Vec::new() };
            let request =
                ActRequest { by: Actor::System, id: MessageId("load".into()), known_seq: None, act };
            match services.local_shards.act_on_session(session, request).await {
                Ok(_) | Err(RequestError::Rejected(_)) => {}
                Err(error) => return Err(error),
            }
        }
        paging.cursor = page.cursor;
        if paging.cursor.is_none() {
            return Ok(());
        }
    }
}
