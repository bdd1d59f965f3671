//! Exports conversations and agents' working days, and what remains of erased ones.

use std::collections::BTreeSet;

use holdfast_base::types::{AgentId, JournalId, SessionId, Time};
use holdfast_domain::contact::ChannelAddress;
use holdfast_domain::session::Head;
use holdfast_domain::session::event::EventKind;
use holdfast_domain::stored::encode_head;
use holdfast_shard_api::background::SourceError;
use holdfast_statistics::transfer;
use holdfast_store::addresses::StoredFlags;
use holdfast_store::erasure::{Marker, Stub};
use holdfast_store::reading;

use super::Candidate;
use super::large::Continuation;
use crate::api::ExportPage;
use crate::archive::Filter;
use crate::body::{AddressFlags, ErasedBody, JournalBody};
use crate::entry::{Entry, Kind};
use crate::server::stored::{self, StoredRecord};
use crate::server::{RecordsError, RecordsService, entry_id};
use crate::{ImportedRecord, InvalidJournal};

/// A page has this many days of each of this many agents. An import takes one agent's days in order, so mixing
/// agents lets it work on several at once.
const PAGE_DAYS_AND_AGENTS: u32 = 8;
const PAGE_AGENTS: usize = 32;
const FLAGGED_ADDRESSES_MAX: usize = 16;

impl RecordsService {
    /// A record of more than `limit` bytes is not read.
    pub(super) async fn export_conversation(
        &self,
        session: SessionId,
        started: Time,
        filter: &Filter,
        limit: usize,
    ) -> Result<Candidate, RecordsError> {
        let id = JournalId::Session(session);
        let (Some(head), link) = self.router.contacts().stored_head_and_link(session).await? else {
            return Ok(Candidate::Skipped);
        };
        // A creation that was never acknowledged may have left a list row with another time.
        if head.started_at != started
            || filter.service.as_ref().is_some_and(|service| *service != head.service)
        {
            return Ok(Candidate::Skipped);
        }
        let problem = |reason: &dyn std::fmt::Display| {
            Ok(Candidate::Problem(format!("conversation {session}: {reason}")))
        };
        let body = match stored::read_up_to(&*self.rows, &id, limit).await? {
            StoredRecord::TooLarge => {
                return Ok(Candidate::Large(Continuation { session, started, next_piece: 0 }));
            }
            StoredRecord::Missing => return Ok(Candidate::Open),
            StoredRecord::Erased(marker) => return self.export_erased(id, marker, Some(&head)).await,
            StoredRecord::Damaged(reason) => return problem(&reason),
            StoredRecord::Record(events) => JournalBody { link, ..JournalBody::new(id, events) },
        };
        let conversation = match ImportedRecord::decode(&body) {
            Ok(conversation) => conversation,
            Err(reason) => return problem(&reason),
        };
        Ok(Candidate::Entry(self.final_entry(body, &conversation, &head).await?, started))
    }

    /// The only or last entry of a conversation, with its files and flags. An outline suffices.
    pub(super) async fn final_entry(
        &self,
        mut body: JournalBody,
        conversation: &ImportedRecord,
        head: &Head,
    ) -> Result<Entry, RecordsError> {
        let session = conversation.id;
        // A held conversation keeps its link to an erased contact, which an import must not create again.
        if let Some(link) = &body.link
            && self.router.contacts().profile(link.contact).await?.is_some_and(|profile| profile.erased)
        {
            body.link = None;
        }
        let files: Vec<_> = conversation.files().map(|(_, file, _)| file).collect();
        for file in files {
            if self.has_file(session, file).await? {
                body.file_ids.push(file.to_string());
            }
        }
        body.address_flags = self.address_flags(conversation, head).await?;
        Ok(Entry::new(Kind::Conversation, session, &body))
    }

    /// The flags of the customer's addresses. Their rows have hashed keys, so only a conversation leads to them.
    async fn address_flags(
        &self,
        conversation: &ImportedRecord,
        head: &Head,
    ) -> Result<Vec<AddressFlags>, RecordsError> {
        let Some(channel) = &head.channel else { return Ok(Vec::new()) };
        let mut center = self.router.center();
        if !center.channels.contains_key(channel) {
            center = self.source.center_version(head.config_version).await?.unwrap_or(center);
        }
        let Some(kind) = center.channels.get(channel).map(|known| known.kind()) else {
            return Ok(Vec::new());
        };
        let mut raw_addresses = BTreeSet::new();
        for event in &conversation.events {
            if let EventKind::Created(init) = &event.kind {
                raw_addresses.extend(
                    init.channel.iter().flat_map(|origin| origin.aliases.iter().chain([&origin.address])),
                );
            }
            raw_addresses.extend(event.kind.meta().and_then(|meta| meta.reply_address.as_ref()));
        }
        let addresses: Vec<_> = raw_addresses
            .into_iter()
            .filter_map(|address| ChannelAddress::new(kind, address))
            .flat_map(|address| address.other_thread().into_iter().chain([address]))
            .take(FLAGGED_ADDRESSES_MAX)
            .collect();
        let mut found = self.address_book().read(channel, &addresses).await?;
        found.iter_mut().for_each(|rows| rows.flags.automatic_emails.clear());
        let flagged = found.into_iter().filter(|rows| rows.flags != StoredFlags::default()).map(|rows| {
            let flags = StoredFlags { consent_signal_ids: Vec::new(), ..rows.flags };
            AddressFlags { channel: channel.clone(), address: rows.address.key().to_owned(), flags }
        });
        Ok(flagged.collect())
    }

    async fn export_erased(
        &self,
        id: JournalId,
        marker: Marker,
        head: Option<&Head>,
    ) -> Result<Candidate, RecordsError> {
        let name = entry_id(&id);
        let statistics = match transfer::export(&*self.rows, &id).await {
            Err(SourceError::Unreadable(reason)) => {
                return Ok(Candidate::Problem(format!("statistics of {name}: {reason}")));
            }
            statistics => statistics?,
        };
        // During an erasure, the head is not a stub yet.
        let stub = head.map(|head| encode_head(&Stub::from_head(head).into_head(head.id)).into());
        let entry = Entry::new(Kind::Erased, name, &ErasedBody { id, marker, stub, statistics });
        Ok(Candidate::Entry(entry, head.map_or(Time(0), |head| head.started_at)))
    }

    /// The cursor is the first day and the first agent of the page.
    pub(super) async fn export_days(&self, cursor: Option<&str>) -> Result<ExportPage, RecordsError> {
        let (first, from) = cursor.unwrap_or("1/").split_once('/').ok_or(RecordsError::InvalidCursor)?;
        let first: u32 = first.parse().ok().filter(|run| *run > 0).ok_or(RecordsError::InvalidCursor)?;
        let end = first.checked_add(PAGE_DAYS_AND_AGENTS).ok_or(RecordsError::InvalidCursor)?;
        let mut agents = self.source.agents().await?.split_off(&AgentId(from.to_owned())).into_iter();
        let page_agents: Vec<_> = agents.by_ref().take(PAGE_AGENTS).collect();
        let ids = (first..end)
            .flat_map(|run| page_agents.iter().map(move |agent| JournalId::Agent(agent.clone(), run)));
        let mut page = ExportPage::default();
        let reads = ids.map(|id| self.export_day(id)).collect();
        page.fill(reads, usize::MAX).await?;
        page.cursor = if page.entries.is_empty() && page.problems.is_empty() {
            agents.next().map(|agent| format!("1/{}", agent.0))
        } else {
            Some(format!("{end}/{from}"))
        };
        Ok(page)
    }

    async fn export_day(&self, id: JournalId) -> Result<Candidate, RecordsError> {
        Ok(match stored::read(&*self.rows, &id).await? {
            StoredRecord::Missing if reading::heads(&*self.rows, &id).await?.epoch_starts.is_empty() => {
                Candidate::Skipped
            }
            StoredRecord::Missing => Candidate::Open,
            StoredRecord::Erased(marker) => self.export_erased(id, marker, None).await?,
            StoredRecord::TooLarge => {
                Candidate::Problem(format!("working day {}: {}", entry_id(&id), InvalidJournal::TooLarge))
            }
            StoredRecord::Damaged(reason) => {
                Candidate::Problem(format!("working day {}: {reason}", entry_id(&id)))
            }
            StoredRecord::Record(events) => {
                Entry::new(Kind::AgentDay, entry_id(&id), &JournalBody::new(id, events)).into()
            }
        })
    }
}
