//! The reads and writes of one erasure, outside the worker's loop. Every step is idempotent, and deletes only what
//! no later step needs.

use holdfast_base::types::{AgentId, JournalId, Seq, SessionId, Time};
use holdfast_domain::session::{Head, Rejection};
use holdfast_history::journals::{self, UnarchivedState};
use holdfast_history::records::{erase_attribute_rows, month_key, shared_index_names};
use holdfast_history::{claims, threads, workbins};
use holdfast_shard_api::RequestError;
use holdfast_shard_api::background::SourceError;
use holdfast_shard_api::background::erasure::ErasureRequest;
use holdfast_store::addresses::AddressBook;
use holdfast_store::changes::{self, Change, ChangeState, Subject};
use holdfast_store::erasure::{Inventory, Marker, Stub, message_ids, put_first_end, read_first_end};
use holdfast_store::journal::record;
use holdfast_store::reading;
use holdfast_store::rows::{Mutation, ReadError};

use super::BackgroundWrites;
use crate::worker::WorkerServices;
use crate::worker::archive::write_until_stored;

const IDS_PER_WRITE: usize = 64;

/// An erasure whose marker is not stored yet.
pub(super) struct Erasure {
    pub(super) services: WorkerServices,
    pub(super) writes: BackgroundWrites,
    pub(super) request: ErasureRequest,
}

pub(super) struct MarkedErasure {
    erasure: Erasure,
    marker: Marker,
    inventory: Inventory,
    first_ended_at: Option<Time>,
}

fn unavailable(error: &ReadError) -> RequestError {
    tracing::warn!(%error, "an erasure could not read the store");
    RequestError::Unknown
}

impl Erasure {
    /// Stores the marker, unless the journal may still get events.
    pub(super) async fn store_marker(self, is_quarantined: bool) -> Result<MarkedErasure, RequestError> {
        let id = &self.request.journal;
        self.writes.wait_until_idle(id).await;
        let inventory = self.inventory(is_quarantined).await.map_err(|error| unavailable(&error))?;
        let inventory = inventory.ok_or(Rejection::SessionOpen)?;
        let marker =
            inventory.stored_marker.or(inventory.record_marker).or(self.request.marker).unwrap_or_default();
        let first_ended_at = self.first_end(&inventory).await.map_err(|error| unavailable(&error))?;
        let mut traces = self.store_message_ids(&inventory).await;
        traces.extend(self.store_fingerprints(&inventory).await?);
        let is_requested = self.request.requested_at.is_some();
        // A restore does not repeat retention.
        if let Some(head) = inventory.heads.first()
            && inventory.stored_marker.is_none()
            && (is_requested || !self.services.has_expired(head))
        {
            let end = first_ended_at.unwrap_or(head.last_event_at);
            traces.extend(is_requested.then(|| put_first_end(head.id, end)));
            self.services.outbound.record_erasure(traces).await;
        }
        self.store(vec![marker.put(id)]).await;
        Ok(MarkedErasure { erasure: self, marker, inventory, first_ended_at })
    }

    /// After a restore, the erasure has ended the conversation a second time. Returns when it first ended, as
    /// the decision log has it, or else the time of the request (rule E8).
    async fn first_end(&self, inventory: &Inventory) -> Result<Option<Time>, ReadError> {
        let restored_at = self.services.status.get().restored_at;
        let requested_at = self.request.requested_at.filter(|at| restored_at > Some(*at));
        let head = inventory.heads.first();
        let JournalId::Session(session) = self.request.journal else { return Ok(None) };
        if requested_at.is_none() || head.is_some_and(|head| head.erased) {
            return Ok(None);
        }
        Ok(match read_first_end(&*self.services.rows, session).await? {
            // The backup lacks the conversation, and the logged ids identify its messages.
            Some(_) if head.is_none() => None,
            logged => logged.or(requested_at),
        })
    }

    /// Precedes the marker, after which the conversation recognizes no redelivery itself (rule E8). Returns
    /// the rows.
    async fn store_message_ids(&self, inventory: &Inventory) -> Vec<Mutation> {
        let Some(head) = inventory.heads.first() else { return Vec::new() };
        let thread = head.thread.unwrap_or(head.id);
        let now = self.services.runtime.now();
        let rows: Vec<Mutation> = inventory
            .provider_message_ids
            .iter()
            .filter_map(|id| message_ids::put(thread, id, now))
            .collect();
        for chunk in rows.chunks(IDS_PER_WRITE) {
            self.store(chunk.to_vec()).await;
        }
        rows
    }

    /// Lets an answer by email be cleaned of the conversation's content (rule E9). Retention keeps no
    /// fingerprints. Returns the rows that this needs.
    async fn store_fingerprints(&self, inventory: &Inventory) -> Result<Vec<Mutation>, RequestError> {
        let Inventory { heads, quotable, .. } = inventory;
        let Some(head) = heads.first() else { return Ok(Vec::new()) };
        let center = self.services.centers.current();
        let channel = head.channel.as_deref().and_then(|name| center.configured_channel(name));
        let is_emailed = quotable.has_email_target || channel.is_some_and(|it| it.mailbox().is_some());
        let fingerprints = self.services.fingerprints();
        let is_kept = is_emailed && !self.services.has_expired(head);
        let mut rows = Vec::new();
        if !is_kept {
            rows = fingerprints.expire_redacted(head).await.map_err(|error| unavailable(&error))?;
        }
        // A repeated erasure must not change its kind.
        if is_emailed && inventory.stored_marker.is_none() {
            rows.extend(fingerprints.store_erased(head.id, is_kept.then_some(&quotable.texts)));
        }
        for rows in rows.chunks(IDS_PER_WRITE) {
            self.store(rows.to_vec()).await;
        }
        let Some(channel) = head.channel.as_ref().filter(|_| is_kept) else { return Ok(rows) };
        let book = AddressBook::new(self.services.rows.clone(), self.services.hasher.clone());
        for id in &quotable.message_ids {
            let put = book.put_parent(channel, id, head.id, self.services.runtime.now());
            // The ids of an email with a topic were stored when it arrived.
            if head.topic().is_none() {
                self.store(vec![put.clone()]).await;
            }
            rows.push(put);
        }
        Ok(rows)
    }

    /// What is stored; `None` if the journal may not be erased yet. The record is read last (rule 5).
    async fn inventory(&self, is_quarantined: bool) -> Result<Option<Inventory>, ReadError> {
        let rows = &*self.services.rows;
        let id = &self.request.journal;
        let is_empty = match journals::read_unarchived(rows, id).await {
            Ok(UnarchivedState::Empty) => true,
            Ok(UnarchivedState::Final(_) | UnarchivedState::Undecided) | Err(SourceError::Unreadable(_)) => {
                false
            }
            Err(SourceError::Unavailable(reason)) => return Err(ReadError(reason)),
        };
        let inventory = Inventory::read(rows, id).await?;
        let is_erasable = match id {
            _ if inventory.stored_marker.is_some() => true,
            JournalId::Session(_) => inventory.record_marker.is_some() || is_empty || is_quarantined,
            JournalId::Agent(agent, run) if inventory.record_marker.is_some() => {
                self.is_next_day_over(agent, *run).await?
            }
            JournalId::Agent(..) => is_empty && self.request.marker.is_some(),
        };
        Ok(is_erasable.then_some(inventory))
    }

    /// Whether the agent's next day is over too. A new day starts from the record of the one before.
    async fn is_next_day_over(&self, agent: &AgentId, run: u32) -> Result<bool, ReadError> {
        let next = JournalId::Agent(agent.clone(), run.saturating_add(1));
        Ok(reading::end_proof(&*self.services.rows, &next).await?.is_some())
    }

    async fn store(&self, mutations: Vec<Mutation>) {
        write_until_stored(&*self.services.rows, &*self.services.runtime, mutations).await;
    }
}

impl MarkedErasure {
    /// Deletes everything but the marker and the stub. The stub and the change row go before the files, so that
    /// an unavailable file store does not keep the conversation in lists and in search.
    pub(super) async fn delete_content(self) -> Result<Marker, RequestError> {
        let Erasure { services, request, .. } = &self.erasure;
        match request.journal {
            JournalId::Session(session) => {
                let unit = self.replace_head(session).await.map_err(|_| RequestError::Unknown)?;
                self.announce(unit).await;
                self.delete_files(session).await?;
            }
            JournalId::Agent(..) => self.announce(String::new()).await,
        }
        for delete in self.inventory.deletes() {
            self.erasure.store(vec![delete]).await;
        }
        services.fence_checks.confirm().await;
        Ok(self.marker)
    }

    /// Deletes the rows that only the head can name, stores the stub, and returns the conversation's unit.
    async fn replace_head(&self, session: SessionId) -> Result<String, ReadError> {
        let heads = &self.inventory.heads;
        let mut deletes = Vec::new();
        for head in heads {
            let mut more = self.index_deletes(head).await?;
            more.retain(|delete| !deletes.contains(delete));
            deletes.extend(more);
        }
        self.erasure.store(deletes).await;
        if heads.iter().any(|head| head.signed_subject.is_some()) {
            for delete in claims::listing_deletes(&*self.erasure.services.rows, session).await? {
                self.erasure.store(vec![delete]).await;
            }
        }
        let imported = self.erasure.request.stub.clone();
        let known = heads.first().map(Stub::from_head).or_else(|| imported.clone());
        let mut stub = known.unwrap_or_else(|| Stub::without_head(self.first_ended_at.unwrap_or_default()));
        if let Some(first_end) = self.first_ended_at {
            stub.cap_last_event(first_end);
        }
        let head = stub.clone().into_head(session);
        let mut rows = vec![stub.put(session)];
        if imported.is_some() {
            // An export finds markers through these lists.
            let id = JournalId::Session(session);
            let month = month_key(head.started_at);
            let names = shared_index_names(&head);
            let entries =
                names.iter().map(|name| record::put_index_row(name, &month, head.started_at, &id, 1));
            rows.extend(self.erasure.services.list_writer.route_to_buckets(entries));
            rows.extend(threads::imported_thread_row(&head));
        }
        self.erasure.store(rows).await;
        Ok(head.unit)
    }

    /// The deletes of the workbin or follow-up row, and of the index rows by contact attribute.
    async fn index_deletes(&self, head: &Head) -> Result<Vec<Mutation>, ReadError> {
        let services = &self.erasure.services;
        let mut deletes = erase_attribute_rows(&*services.rows, head, &services.hasher).await?;
        deletes.extend(workbins::erase_rows(head));
        Ok(deletes)
    }

    async fn announce(&self, unit: String) {
        let Erasure { services, request, .. } = &self.erasure;
        let subject = Subject::Journal(request.journal.clone());
        let seq = Seq(self.marker.event_count);
        let change = Change { at: Time(0), subject, seq, state: ChangeState::Erased, unit };
        changes::announce(&*services.rows, &*services.runtime, change).await;
    }

    /// After a failure the events stay, because nothing else names the files.
    async fn delete_files(&self, session: SessionId) -> Result<(), RequestError> {
        for key in &self.inventory.files {
            let deleter = self.erasure.services.erasure_ports.get().ok_or(RequestError::Closing)?;
            if !deleter.files.delete(session, *key).await {
                return Err(RequestError::Unknown);
            }
        }
        Ok(())
    }
}
