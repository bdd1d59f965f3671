//! Reads a journal, aggregates it, and decides which of its rows must be written. It only reads.

use std::collections::{BTreeMap, BTreeSet};
use std::panic::AssertUnwindSafe;
use std::sync::Arc;

use bytes::Bytes;
use futures_util::FutureExt as _;
use holdfast_base::types::{AgentId, JournalId, Seq, Time};
use holdfast_config::center::Center;
use holdfast_domain::agent::event::AgentEvent;
use holdfast_domain::session::event::Event;
use holdfast_shard_api::background::{JournalSource, Scan, SourceError};
use holdfast_store::changes::{Change, ChangeState, Subject};
use tokio::sync::Mutex;

use crate::aggregate::{self, AgentContext, Aggregate, CenterVersions, DEFINITION_VERSION};
use crate::reports::{Day, IntervalRow, Quarter};
use crate::stored::{StoredSummary, interval_hash, read_summary};
use crate::streamed;

pub(super) const CONCURRENT_JOURNALS: usize = 32;

/// Milliseconds for which a journal that is shorter than announced is read again. An evicted owner may have
/// responded; but after a backup was restored, the events never come.
const SHORT_JOURNAL_RETRY_MS: u64 = 600_000;

#[derive(Clone, Debug)]
pub(crate) struct TargetJournal {
    pub id: JournalId,
    pub reason: Reason,
}

#[derive(Clone, Debug)]
pub(crate) enum Reason {
    /// It is processed unless its summary covers this change.
    Changed(Change),
    /// It is processed unless its summary is final.
    Listed,
    /// All its rows are written again. It also has rows in these quarter hours, whatever its summary says.
    Forced(Vec<Quarter>),
}

impl TargetJournal {
    /// `None` for a contact item.
    pub fn from_change(change: Change) -> Option<Self> {
        match &change.subject {
            Subject::Journal(id) => Some(Self { id: id.clone(), reason: Reason::Changed(change) }),
            Subject::Item(_) => None,
        }
    }

    /// The quarter hours in which it was seen to have rows.
    pub fn seen_quarters(&self) -> &[Quarter] {
        match &self.reason {
            Reason::Forced(quarters) => quarters,
            Reason::Changed(_) | Reason::Listed => &[],
        }
    }

    fn is_covered_by(&self, summary: &StoredSummary) -> bool {
        match &self.reason {
            _ if summary.state == ChangeState::Erased => true,
            Reason::Changed(change) if change.state == ChangeState::Open && change.seq <= summary.seq => {
                !change.needs_reread(Some((summary.seq, summary.state))) || change.at <= summary.counted_until
            }
            Reason::Changed(change) => !change.needs_reread(Some((summary.seq, summary.state))),
            Reason::Listed => summary.state == ChangeState::Archived,
            Reason::Forced(_) => false,
        }
    }
}

type EncodedIntervals = Vec<(Quarter, Bytes)>;

#[derive(Debug)]
pub(super) struct JournalUpdate {
    pub id: JournalId,
    pub rows: EncodedIntervals,
    /// The pass sets its timestamp.
    pub summary: Option<StoredSummary>,
}

impl JournalUpdate {
    /// The days of the changed rows, and the last day, because the summary changes too.
    pub fn days(&self) -> impl Iterator<Item = Day> {
        let last = self.summary.iter().filter_map(|summary| summary.interval_hashes.keys().next_back());
        self.rows.iter().map(|(quarter, _)| quarter).chain(last).map(|quarter| quarter.day())
    }
}

/// The events of either kind of journal.
pub(super) enum Events {
    /// With the last event that counts.
    Conversation(Box<Scan>, Seq),
    AgentDay(AgentId, Vec<AgentEvent>),
}

impl Events {
    /// The seq of the last event.
    pub fn last_seq(&self) -> Seq {
        match self {
            Self::Conversation(_, last) => *last,
            Self::AgentDay(_, events) => Seq(events.len() as u64),
        }
    }

    /// Removes the events after `seq`, and returns the time of the first of them.
    pub async fn truncate(&mut self, seq: Seq) -> Result<Option<Time>, SourceError> {
        if seq >= self.last_seq() {
            return Ok(None);
        }
        Ok(match self {
            Self::Conversation(scan, last) => {
                let mut first = None;
                scan.for_each(|event| first = first.or((event.seq > seq).then_some(event.at))).await?;
                *last = seq;
                first
            }
            Self::AgentDay(_, events) => events.drain(seq.0 as usize..).next().map(|event| event.at),
        })
    }
}

/// A panic makes only one journal unreadable.
async fn catch_panic<T>(work: impl Future<Output = Result<T, SourceError>>) -> Result<T, SourceError> {
    let outcome = AssertUnwindSafe(work).catch_unwind().await;
    outcome.map_err(|_| SourceError::Unreadable("its aggregation panicked".to_owned()))?
}

/// The newest configuration version of each agent, as far as the versions have been read.
#[derive(Default)]
struct FormerAgents {
    /// The active version when the reading began.
    active_version: u64,
    unread_below: u64,
    versions: BTreeMap<AgentId, u64>,
}

pub(super) struct Deriver {
    source: Arc<dyn JournalSource>,
    former_agents: Mutex<FormerAgents>,
}

impl Deriver {
    /// It reads earlier configuration versions only when a former agent needs them.
    pub fn new(source: Arc<dyn JournalSource>) -> Self {
        Self { source, former_agents: Mutex::default() }
    }

    /// The writes that bring a journal's rows up to date. The hashes in a summary count only if it was written
    /// after `trusted_after`, because an earlier task may have overwritten rows without reaching the summary.
    pub async fn plan_update(
        &self,
        target: &TargetJournal,
        trusted_after: i64,
    ) -> Result<Option<JournalUpdate>, SourceError> {
        let id = target.id.clone();
        let (previous, is_damaged) = match read_summary(&*self.source.rows(), &id).await {
            Err(SourceError::Unreadable(_)) => (None, true),
            other => (other?, false),
        };
        if previous.as_ref().is_some_and(|summary| target.is_covered_by(summary)) {
            return Ok(None);
        }
        if matches!(&target.reason, Reason::Changed(change) if change.state == ChangeState::Erased) {
            let erased = match previous {
                Some(summary) => Some((StoredSummary { state: ChangeState::Erased, ..summary }, Vec::new())),
                None => crate::transfer::read_imported(&*self.source.rows(), &id).await?,
            };
            return Ok(erased.map(|(summary, rows)| JournalUpdate { id, rows, summary: Some(summary) }));
        }
        let empty = Bytes::from(IntervalRow::default().encode());
        let Some((summary, mut rows)) = self.derive(target, previous.as_ref()).await? else {
            // The rows of an erased journal stay. Rows that never had a summary belong to no journal.
            let stray = if previous.is_none() && !is_damaged { target.seen_quarters() } else { &[] };
            let rows: Vec<_> = stray.iter().map(|quarter| (*quarter, empty.clone())).collect();
            return Ok((!rows.is_empty()).then_some(JournalUpdate { id, rows, summary: None }));
        };
        let known_quarters = previous
            .iter()
            .flat_map(|previous| previous.interval_hashes.keys())
            .chain(target.seen_quarters());
        let obsolete: BTreeSet<_> =
            known_quarters.filter(|quarter| !summary.interval_hashes.contains_key(quarter)).collect();
        let is_forced = matches!(target.reason, Reason::Forced(_));
        if let Some(previous) =
            previous.as_ref().filter(|previous| previous.stamp > trusted_after && !is_forced)
        {
            rows.retain(|(quarter, _)| {
                previous.interval_hashes.get(quarter) != summary.interval_hashes.get(quarter)
            });
        }
        rows.extend(obsolete.into_iter().map(|quarter| (*quarter, empty.clone())));
        Ok(Some(JournalUpdate { id, rows, summary: Some(summary) }))
    }

    /// The journal's summary and all its interval rows; `None` if it does not exist or does not count.
    async fn derive(
        &self,
        target: &TargetJournal,
        previous: Option<&StoredSummary>,
    ) -> Result<Option<(StoredSummary, EncodedIntervals)>, SourceError> {
        let was_open = matches!(&target.reason, Reason::Changed(change) if change.state == ChangeState::Open);
        let Some((events, state)) = self.read_events(&target.id, was_open).await? else { return Ok(None) };
        let mut until = previous.map_or(Time(0), |previous| previous.counted_until);
        if let Reason::Changed(change) = &target.reason {
            let is_recent = self.source.runtime().now().since(change.at) < SHORT_JOURNAL_RETRY_MS;
            let known_seq = previous.map_or(change.seq, |previous| previous.seq.max(change.seq));
            if events.last_seq() < known_seq && is_recent {
                return Err(SourceError::Unavailable("its owner lacks announced events".to_owned()));
            }
            if matches!(events, Events::AgentDay(..)) {
                until = until.max(change.at);
            }
        }
        let center = self.center_for(&events).await?;
        let unit = previous.map(|previous| previous.summary.unit());
        let context = AgentContext { center: &center, previous_unit: unit, until };
        let Some(Aggregate { summary, intervals }) = self.aggregate(&events, context).await? else {
            return Ok(None);
        };
        let rows: Vec<_> =
            intervals.iter().map(|(quarter, row)| (*quarter, Bytes::from(row.encode()))).collect();
        let hashes = rows.iter().map(|(quarter, row)| (*quarter, interval_hash(row))).collect();
        let seq = events.last_seq();
        let definition = DEFINITION_VERSION;
        let config = center.version;
        Ok(Some((
            StoredSummary {
                summary,
                seq,
                state,
                definition_version: definition,
                fallback_config_version: config,
                counted_until: until,
                stamp: 0,
                interval_hashes: hashes,
            },
            rows,
        )))
    }

    /// A journal's events, and whether it is open or archived; `None` if it does not exist.
    pub async fn events(&self, id: &JournalId) -> Result<Option<(Events, ChangeState)>, SourceError> {
        self.read_events(id, false).await
    }

    async fn read_events(
        &self,
        id: &JournalId,
        was_open: bool,
    ) -> Result<Option<(Events, ChangeState)>, SourceError> {
        let read = |id| if was_open { self.source.scan_open(id) } else { self.source.scan(id) };
        let state = |is_archived| if is_archived { ChangeState::Archived } else { ChangeState::Open };
        Ok(match id {
            JournalId::Session(session) => catch_panic(read(*session)).await?.map(|scan| {
                let last = scan.state.seq();
                let state = state(scan.is_archived);
                (Events::Conversation(Box::new(scan), last), state)
            }),
            JournalId::Agent(agent, run) => {
                let journal = self.source.agent_day(agent.clone(), *run).await?;
                journal.map(|journal| {
                    (Events::AgentDay(agent.clone(), journal.events), state(journal.is_archived))
                })
            }
        })
    }

    /// The active configuration, or for a former agent's journal the last version that had the agent.
    pub async fn center_for(&self, events: &Events) -> Result<Arc<Center>, SourceError> {
        let active = self.source.center();
        let agent = match events {
            Events::AgentDay(agent, _) if !active.agents.contains_key(agent) => agent,
            Events::AgentDay(..) | Events::Conversation(..) => return Ok(active),
        };
        let mut former = self.former_agents.lock().await;
        if former.active_version != active.version {
            *former = FormerAgents {
                active_version: active.version,
                unread_below: active.version,
                versions: BTreeMap::new(),
            };
        }
        while !former.versions.contains_key(agent) && former.unread_below > 1 {
            let version = former.unread_below - 1;
            let center = self.source.center_version(version).await?;
            for name in center.iter().flat_map(|center| center.agents.keys()) {
                former.versions.entry(name.clone()).or_insert(version);
            }
            former.unread_below = version;
        }
        let Some(version) = former.versions.get(agent).copied() else { return Ok(active) };
        drop(former);
        Ok(self.source.center_version(version).await?.unwrap_or(active))
    }

    /// Of the context, a conversation uses only the configuration.
    pub async fn aggregate(
        &self,
        events: &Events,
        context: AgentContext<'_>,
    ) -> Result<Option<Aggregate>, SourceError> {
        match events {
            Events::AgentDay(_, events) => {
                catch_panic(async { Ok(aggregate::aggregate_agent_day(events, context)) }).await
            }
            Events::Conversation(scan, last) => {
                let created = self.source.center_version(scan.state.config_version()).await?;
                let current = context.center;
                let versions = CenterVersions { at_creation: created.as_deref().unwrap_or(current), current };
                let tracked =
                    catch_panic(streamed::track(scan, |event: &Event| event.seq <= *last, versions)).await?;
                Ok(tracked.map(|(tracked, _)| Aggregate::of_conversation(tracked)))
            }
        }
    }
}
