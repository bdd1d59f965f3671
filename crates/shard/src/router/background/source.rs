//! A node's [`JournalSource`]. The owner only says which rows are published; this node reads and decodes them.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use holdfast_base::types::{AgentId, JournalId, SessionId};
use holdfast_config::center::Center;
use holdfast_config_store::former::FormerLookup;
use holdfast_config_store::{people, versions};
use holdfast_domain::agent::event::AgentEvent;
use holdfast_domain::session::event::Event;
use holdfast_domain::session::redaction::Redactions;
use holdfast_domain::stored::{decode_agent_event, decode_event};
use holdfast_history::journals::{
    self, ArchivedState, Decode, EventCollector, Location, Sink, UnarchivedState,
};
use holdfast_history::scan::Replay;
use holdfast_history::workbins::PAGE_CACHE_MS;
use holdfast_runtime::Runtime;
use holdfast_shard_api::background::{Journal, JournalSource, Scan, SourceError, SourceResult};
use holdfast_shard_api::request::{Request, Response};
use holdfast_shard_api::{BoxFuture, RequestError};
use holdfast_store::journal::epoch_start::Chain;
use holdfast_store::revisions::Watch;
use holdfast_store::rows::{Rows, Table};
use holdfast_store::status::StatusCell;

use crate::router::overviews::OVERVIEW_AGE_MAX;
use crate::router::staff::RequestSender;
use crate::services::NodeServices;

/// The pauses, in milliseconds, while an owner loads and claims a journal.
const OWNER_BACKOFF_MS: [u64; 5] = [10, 40, 150, 500, 1_500];

/// Reads journals from their records, or else from their owners.
#[derive(Clone)]
pub struct NodeSource {
    pub services: Arc<NodeServices>,
    pub send: RequestSender,
}

impl NodeSource {
    async fn read<E>(self, id: JournalId, decode: Decode<E>) -> Result<Option<Journal<E>>, SourceError> {
        let found = self.read_into(id, move || EventCollector::new(decode)).await?;
        Ok(found.map(|(EventCollector { events, .. }, location)| Journal {
            events,
            is_archived: matches!(location, Location::Record { .. }),
        }))
    }

    /// Each attempt gets a new sink.
    async fn read_into<S: Sink>(
        self,
        id: JournalId,
        new_sink: impl Fn() -> S,
    ) -> Result<Option<(S, Location)>, SourceError> {
        let rows = &*self.services.rows;
        // Archiving may overlap either read, so a failure or an absence counts only if the record confirms it.
        let first = match journals::read_archived(rows, &id, new_sink()).await {
            Ok(ArchivedState::Events(new_sink, location)) => return Ok(Some((new_sink, location))),
            Ok(ArchivedState::Erased) => return Ok(None),
            Ok(ArchivedState::Missing) => self.read_open(&id, new_sink()).await,
            Err(error) => Err(error),
        };
        if matches!(first, Ok(Some(_))) {
            return first;
        }
        match journals::read_archived(rows, &id, new_sink()).await? {
            ArchivedState::Events(new_sink, location) => Ok(Some((new_sink, location))),
            ArchivedState::Erased => Ok(None),
            ArchivedState::Missing => first,
        }
    }

    async fn read_open<S: Sink>(
        &self,
        id: &JournalId,
        sink: S,
    ) -> Result<Option<(S, Location)>, SourceError> {
        let Some(chain) = self.published_chain(id).await? else { return Ok(None) };
        let sink = journals::read_chain(&*self.services.rows, id, &chain, sink).await?;
        Ok(Some((sink, Location::Journal(chain))))
    }

    /// The chain of the published events; `None` if the journal has no rows.
    async fn published_chain(&self, id: &JournalId) -> Result<Option<Chain>, SourceError> {
        let mut pauses = OWNER_BACKOFF_MS.into_iter();
        let mut may_load = false;
        loop {
            let sent = (self.send)(Request::PublishedRows { journal: id.clone(), may_load }).await;
            match sent.and_then(Response::into_published) {
                Ok(chain) if chain.is_empty() => {}
                Ok(chain) => return Ok(Some(chain)),
                Err(error @ RequestError::Quarantined) => {
                    return Err(SourceError::Unreadable(error.to_string()));
                }
                Err(error) => return Err(SourceError::Unavailable(error.to_string())),
            }
            match journals::read_unarchived(&*self.services.rows, id).await? {
                UnarchivedState::Empty => return Ok(None),
                UnarchivedState::Final(chain) => return Ok(Some(chain)),
                UnarchivedState::Undecided => may_load = true,
            }
            let late = || SourceError::Unavailable("the owner has not loaded the journal yet".to_owned());
            self.services.runtime.sleep(Duration::from_millis(pauses.next().ok_or_else(late)?)).await;
        }
    }
}

impl JournalSource for NodeSource {
    fn rows(&self) -> Arc<dyn Rows> {
        self.services.rows.clone()
    }

    fn watch(&self, table: Table, partitions: &[&[u8]]) -> Watch {
        self.services
            .revisions
            .as_ref()
            .map(|revisions| revisions.watch(table, partitions))
            .unwrap_or_default()
    }

    fn runtime(&self) -> Arc<dyn Runtime> {
        self.services.runtime.clone()
    }

    fn center(&self) -> Arc<Center> {
        self.services.centers.current()
    }

    fn status(&self) -> StatusCell {
        self.services.status.clone()
    }

    fn yield_to_chats(&self) -> BoxFuture<()> {
        self.services.overload.yield_to_sessions()
    }

    fn invalidate_lists(&self) -> BoxFuture<()> {
        let services = self.services.clone();
        Box::pin(async move {
            services.list_cache.invalidate_pages();
            services.overviews.expire();
            let has_peers = services.revisions.is_some();
            if has_peers {
                services.runtime.sleep(OVERVIEW_AGE_MAX.max(Duration::from_millis(PAGE_CACHE_MS))).await;
            }
        })
    }

    fn center_version(&self, version: u64) -> SourceResult<Arc<Center>> {
        let services = self.services.clone();
        Box::pin(async move {
            Ok(versions::version(&*services.rows, &*services.runtime, &services.centers, version).await?)
        })
    }

    fn agents(&self) -> BoxFuture<Result<BTreeSet<AgentId>, SourceError>> {
        let services = self.services.clone();
        Box::pin(async move {
            services.load_earlier_center(FormerLookup::AllAgents).await?;
            people::load(&*services.rows, &services.centers).await?;
            Ok(services.centers.known_agents())
        })
    }

    fn session_journal(&self, id: SessionId) -> SourceResult<Journal<Event>> {
        let read = self.clone().read(JournalId::Session(id), decode_event);
        Box::pin(async move {
            let mut journal = read.await?;
            if let Some(Journal { events, is_archived: false }) = &mut journal {
                let redactions = Redactions::from_events(events);
                events.iter_mut().for_each(|event| redactions.apply(event));
            }
            Ok(journal)
        })
    }

    fn scan(&self, id: SessionId) -> SourceResult<Scan> {
        let rows = self.rows();
        let read = self.clone().read_into(JournalId::Session(id), move || Replay::new(id));
        Box::pin(async move { Ok(read.await?.map(|(replay, location)| replay.into_scan(rows, location))) })
    }

    fn scan_open(&self, id: SessionId) -> SourceResult<Scan> {
        let source = self.clone();
        Box::pin(async move {
            let journal = JournalId::Session(id);
            let rows = source.rows();
            let sent =
                (source.send)(Request::PublishedRows { journal: journal.clone(), may_load: false }).await;
            let chain = match sent.and_then(Response::into_published) {
                Ok(chain) => chain,
                Err(RequestError::Quarantined) => Chain::new(),
                Err(error) => return Err(SourceError::Unavailable(error.to_string())),
            };
            if !chain.is_empty() {
                let read = journals::read_chain(&*rows, &journal, &chain, Replay::new(id)).await;
                if let Ok(replay) = read {
                    return Ok(Some(replay.into_scan(rows, Location::Journal(chain))));
                }
            }
            source.scan(id).await
        })
    }

    fn agent_day(&self, agent: AgentId, run: u32) -> SourceResult<Journal<AgentEvent>> {
        Box::pin(self.clone().read(JournalId::Agent(agent, run), decode_agent_event))
    }
}
