//! The search for colleagues, with the state, load and skills from which an agent chooses whom to invite.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use axum::Json;
use axum::response::{IntoResponse as _, Response};
use holdfast_api_types::errors::Problem;
use holdfast_api_types::responses::board::AgentRowState;
use holdfast_api_types::time::Moment;
use holdfast_base::types::AgentId;
use holdfast_config::center::{Agent, Center};
use holdfast_text::normalize::{fold_name, searchable};
use serde::Serialize;
use utoipa::ToSchema;

use crate::http::Params;
use crate::http::params::BOOL_VALUES;
use crate::policy::{ApiState, Caller, OverviewIndex, Roster};
use crate::resource::{Routes, SharedState, handlers};
use crate::routes::RouteState;

const PAGE_DEFAULT: usize = 100;
const PAGE_MAX: usize = 500;
/// The rest of a longer query is ignored.
const QUERY_CHARS_MAX: usize = 100;

pub(super) fn routes() -> Routes {
    handlers![list_colleagues]
}

/// A page of colleagues.
#[derive(Serialize, ToSchema)]
struct ColleaguePage<'a> {
    agents: Vec<AgentChoice<'a>>,
    /// The `cursor` of the next page; null on the last one.
    #[schema(required)]
    cursor: Option<String>,
    /// With `availability`: by queue, how many agents other than the caller can take an offer now.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    available: Option<BTreeMap<String, u32>>,
}

/// An agent or supervisor.
#[derive(Serialize, ToSchema)]
pub(super) struct AgentChoice<'a> {
    agent: &'a str,
    nick: &'a str,
    units: &'a [String],
    queues: &'a [String],
    /// Whether the caller may open their personal workbin, `agent:NAME`. Only in `GET /v1/colleagues`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    workbin: Option<bool>,
    /// When they return from an absence. A time in the past has no effect.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    away_until: Option<Moment>,
    /// Set if the account is disabled.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    disabled: Option<bool>,
    #[serde(flatten)]
    status: ColleagueStatus<'a>,
}

/// A colleague's availability, which may be two seconds old. Only the board has the reason for a state.
#[derive(Serialize, ToSchema)]
struct ColleagueStatus<'a> {
    state: AgentRowState,
    /// The capacity in use: the weights of offers, conversations, consults and external work.
    load: u32,
    capacity: u32,
    /// Levels from 1 to 5, by skill.
    skills: &'a BTreeMap<String, u8>,
}

impl<'a> AgentChoice<'a> {
    pub(super) fn new(id: &'a AgentId, agent: &'a Agent, index: &OverviewIndex) -> Self {
        let (state, load) = index.agent_status(id);
        let status = ColleagueStatus { state, load, capacity: agent.capacity, skills: &agent.skills };
        Self {
            agent: &id.0,
            nick: &agent.nick,
            units: &agent.units,
            queues: &agent.queues,
            workbin: None,
            away_until: agent.returns_at().map(Moment),
            disabled: agent.disabled.then_some(true),
            status,
        }
    }
}

/// An account, with its texts in searchable form.
struct Entry {
    id: AgentId,
    units: Vec<String>,
    /// The nickname and the account name.
    names: [String; 2],
    /// The names, queues and skills.
    search_text: String,
}

/// The accounts of one configuration, sorted by name.
struct Entries(Arc<Center>, Vec<Entry>);

/// The entries of the configuration that was searched last.
#[derive(Default)]
pub(crate) struct DirectoryCache(tokio::sync::Mutex<Option<Arc<Entries>>>);

impl Entries {
    async fn current(state: &ApiState) -> Result<Arc<Self>, Problem> {
        let mut cached = RouteState::get_or_init(state).directory.0.lock().await;
        let center = state.center();
        if let Some(entries) = cached.as_ref().filter(|entries| Arc::ptr_eq(&entries.0, &center)) {
            return Ok(Arc::clone(entries));
        }
        let entries = state.run_blocking(move || Self::new(center)).await?;
        Ok(Arc::clone(cached.insert(Arc::new(entries))))
    }

    fn new(center: Arc<Center>) -> Self {
        let mut entries = Vec::with_capacity(center.agents.len());
        for (id, agent) in &center.agents {
            let mut texts = vec![agent.nick.clone(), id.0.clone()];
            let title = |queue: &String| center.queues.get(queue)?.title.clone();
            texts.extend(agent.queues.iter().map(|queue| title(queue).unwrap_or_else(|| queue.clone())));
            texts.extend(agent.skills.iter().map(|(skill, level)| format!("{skill} {level}")));
            let names = [searchable(&agent.nick), searchable(&id.0)];
            let text = searchable(&texts.join(" "));
            entries.push(Entry { id: id.clone(), units: agent.units.clone(), names, search_text: text });
        }
        entries.sort_by(|first, other| first.names.cmp(&other.names));
        Self(center, entries)
    }

    /// The caller's colleagues who match, each with whether the query is their whole name.
    fn find(&self, units: &[String], params: &Params) -> Vec<(&AgentId, bool)> {
        let query = searchable(&String::from_iter(
            params.form_text("q").unwrap_or_default().chars().take(QUERY_CHARS_MAX),
        ));
        let words: Vec<&str> = query.split_whitespace().collect();
        let ids: BTreeSet<String> =
            params.values_of("agent").into_iter().flat_map(|ids| ids.split(',')).map(fold_name).collect();
        let unit = params.text("unit");
        let matches = |entry: &&Entry| {
            (ids.is_empty() || ids.contains(&entry.id.0))
                && entry.units.iter().any(|own| units.contains(own) && unit.is_none_or(|unit| unit == own))
                && words.iter().all(|word| entry.search_text.contains(*word))
        };
        let mut found: Vec<&Entry> = self.1.iter().filter(matches).collect();
        if !query.is_empty() {
            found.sort_by_cached_key(|entry| {
                (!entry.names.contains(&query), !entry.names.iter().any(|name| name.starts_with(&query)))
            });
        }
        found.into_iter().map(|entry| (&entry.id, entry.names.contains(&query))).collect()
    }
}

/// Search the agents of the caller's units
///
/// Those whose name equals `q` come first, then those whose name starts with it. Each group is sorted by name.
#[utoipa::path(get, path = "/v1/colleagues", tag = "agents",
    params(
        ("q" = Option<String>, Query, description = "Parts of names, queues or skills, ignoring case and accents"),
        ("agent" = Option<String>, Query, description = "Only these accounts, separated by commas"),
        ("unit" = Option<String>, Query),
        ("availability" = Option<bool>, Query, description = "Lists signed-out agents last, and adds `available`"),
        ("limit" = Option<usize>, Query, description = "1 to 500; 100 by default"),
        ("cursor" = Option<String>, Query)),
    responses((status = 200, body = ColleaguePage)))]
async fn list_colleagues(
    state: SharedState,
    roster: Roster,
    caller: Caller,
    params: Params,
) -> Result<Response, Problem> {
    let limit = params.number("limit")?.unwrap_or(PAGE_DEFAULT).clamp(1, PAGE_MAX);
    let skipped: usize = params.number("cursor")?.unwrap_or(0);
    let has_availability = params.choice("availability", &BOOL_VALUES)? == Some(true);
    let index = roster.availability(&state).await;
    let entries = Entries::current(&state).await?;
    let center = &*entries.0;
    let found = entries.find(caller.units(), &params);
    let is_last = |&(id, is_exact): &(&AgentId, bool)| {
        has_availability && !is_exact && index.agent_status(id).0 == AgentRowState::SignedOut
    };
    let ordered =
        found.iter().copied().filter(|it| !is_last(it)).chain(found.iter().copied().filter(is_last));
    let agents = ordered.skip(skipped).take(limit).filter_map(|(id, _)| {
        let agent = center.agents.get(id)?;
        let workbin = Some(caller.may_open_personal(id, agent));
        Some(AgentChoice { workbin, ..AgentChoice::new(id, agent, &index) })
    });
    let own = caller.rights().account();
    let next = skipped.saturating_add(limit);
    let queues = center.queues.iter().filter(|(_, queue)| caller.units().contains(&queue.unit));
    let available = queues.map(|(queue, _)| (queue.clone(), index.available_agents(queue, own)));
    let page = ColleaguePage {
        agents: agents.collect(),
        cursor: (next < found.len()).then(|| next.to_string()),
        available: has_availability.then(|| available.collect()),
    };
    Ok(Json(page).into_response())
}
