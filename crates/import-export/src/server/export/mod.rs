//! The pages of an export. Each holds a bounded number of entries and bytes.

mod journals;
mod large;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use bytes::Bytes;
use futures_util::{StreamExt as _, stream};
use holdfast_base::codec::Row;
use holdfast_base::types::{AgentId, ContactId, JournalId, Time};
use holdfast_config_store::accounts::security::{self as account_security, AccountSecurity};
use holdfast_config_store::passwords::password_overrides;
use holdfast_domain::contact::Contact;
use holdfast_domain::stored::access::{encode_binding, encode_sso_user};
use holdfast_store::changes::{ListEntry, ListWalk, MonthlyList, Subject};
use holdfast_store::contacts::{keys, rows};
use holdfast_store::rows::{Slice, Table};

use self::large::{CONCURRENT_RECORD_BYTES_MAX, Continuation};
use super::{CONCURRENT_ENTRIES, RecordsError, RecordsService};
use crate::api::{ExportPage, Exported};
use crate::archive::Filter;
use crate::body::{ContactBody, PersonBody};
use crate::entry::{ENTRY_BYTES_MAX, Entry, Kind, Section};

const CANDIDATES_PER_PAGE: usize = 256;
const PAGE_BYTES_MAX: usize = 4 << 20;
/// An item's time, and that of an imported conversation, may be up to a day ahead.
const FUTURE_MARGIN_MS: u64 = 2 * 86_400_000;

enum Candidate {
    Entry(Entry, Time),
    /// A conversation that gets the following pages to itself.
    Large(Continuation),
    Open,
    Problem(String),
    Skipped,
}

impl From<Entry> for Candidate {
    fn from(entry: Entry) -> Self {
        Self::Entry(entry, Time(0))
    }
}

/// The value of a row in the list of all contacts.
#[derive(Row)]
struct ListedContact {
    #[store(1)]
    changed: Time,
}

impl ExportPage {
    fn push(&mut self, found: Candidate) {
        match found {
            Candidate::Entry(entry, _) if entry.data.len() > ENTRY_BYTES_MAX => {
                self.problems.push(format!(
                    "{} {}: {}",
                    entry.kind.singular_and_plural().0,
                    entry.id,
                    crate::InvalidJournal::TooLarge
                ));
            }
            Candidate::Entry(entry, started) => self.entries.push(Exported { entry, started: started.0 }),
            Candidate::Open => self.open += 1,
            Candidate::Problem(problem) => self.problems.push(problem),
            Candidate::Large(_) | Candidate::Skipped => {}
        }
    }

    /// Adds the results in order until they exceed `bytes_max` bytes. Returns how many it took, and the large
    /// conversation if one has ended the page.
    async fn fill(
        &mut self,
        reads: Vec<impl Future<Output = Result<Candidate, RecordsError>>>,
        bytes_max: usize,
    ) -> Result<(usize, Option<Continuation>), RecordsError> {
        let mut reads = stream::iter(reads).buffered(CONCURRENT_ENTRIES);
        let mut taken = 0;
        let mut bytes = 0;
        while bytes <= bytes_max
            && let Some(found) = reads.next().await.transpose()?
        {
            if let Candidate::Large(large) = found {
                return Ok((taken + 1, Some(large)));
            }
            if let Candidate::Entry(entry, _) = &found {
                bytes += entry.data.len();
            }
            self.push(found);
            taken += 1;
        }
        Ok((taken, None))
    }
}

impl RecordsService {
    /// One page of a section. The filter applies only to conversations.
    pub async fn export(
        &self,
        section: Section,
        filter: &Filter,
        cursor: Option<&str>,
    ) -> Result<ExportPage, RecordsError> {
        match section {
            Section::Holds => self.export_privacy(Kind::Hold, cursor).await,
            Section::Accounts => self.export_accounts(cursor).await,
            Section::Contacts => self.export_contacts(cursor).await,
            Section::Items => self.export_list(MonthlyList::Items, &Filter::default(), cursor).await,
            Section::Conversations => self.export_list(MonthlyList::Records, filter, cursor).await,
            Section::AgentDays => self.export_days(cursor).await,
            Section::Erasures => self.export_privacy(Kind::Erasure, cursor).await,
            Section::Audit => self.export_audit(cursor).await,
        }
    }

    async fn export_list(
        &self,
        list: MonthlyList,
        filter: &Filter,
        cursor: Option<&str>,
    ) -> Result<ExportPage, RecordsError> {
        if let Some((walk, large)) = cursor.and_then(|cursor| cursor.split_once('.')) {
            return self
                .export_large(walk, Continuation::parse(large).ok_or(RecordsError::InvalidCursor)?)
                .await;
        }
        let latest = self.now().plus(FUTURE_MARGIN_MS);
        let mut walk = match cursor {
            Some(cursor) => {
                ListWalk::from_bytes(&decode_cursor(cursor)?).map_err(|_| RecordsError::InvalidCursor)?
            }
            None => {
                let newest = filter.to.map_or(latest, |to| Time(to).shifted(-1).min(latest));
                ListWalk::between(list, Time(filter.from.unwrap_or(0)), newest)
            }
        };
        if walk.reached_time().is_some_and(|reached| reached > latest.plus(FUTURE_MARGIN_MS)) {
            return Err(RecordsError::InvalidCursor);
        }
        let listed = walk.next(&*self.rows, CANDIDATES_PER_PAGE).await?;
        let mut page = ExportPage::default();
        let reads = listed.iter().map(|entry| self.export_listed(entry, filter)).collect();
        let (taken, large) = page.fill(reads, PAGE_BYTES_MAX).await?;
        if taken < listed.len() {
            walk.resume_after(&listed[taken - 1]);
        }
        page.cursor = (!walk.is_finished()).then(|| URL_SAFE_NO_PAD.encode(walk.to_bytes()));
        if let Some(large) = large {
            page.cursor = Some(large.cursor(page.cursor.as_deref().unwrap_or_default()));
        }
        Ok(page)
    }

    async fn export_listed(&self, listed: &ListEntry, filter: &Filter) -> Result<Candidate, RecordsError> {
        Ok(match listed.subject {
            Subject::Journal(JournalId::Session(session)) => {
                self.export_conversation(session, listed.at, filter, CONCURRENT_RECORD_BYTES_MAX).await?
            }
            Subject::Item(id) => {
                let item = self.router.contacts().item(id).await?.filter(|item| item.at == listed.at);
                item.map_or(Candidate::Skipped, |item| Entry::new(Kind::Item, id, &item).into())
            }
            Subject::Journal(JournalId::Agent(..)) => Candidate::Skipped,
        })
    }

    /// The cursor is the first id that has not been exported. Its first byte selects the partition of the list.
    async fn export_contacts(&self, cursor: Option<&str>) -> Result<ExportPage, RecordsError> {
        let first =
            cursor.map(|cursor| u128::from_str_radix(cursor, 16).map_err(|_| RecordsError::InvalidCursor));
        let mut next = Some(first.transpose()?.unwrap_or(0));
        let mut listed = Vec::new();
        while let Some(from) = next.filter(|_| listed.len() < CANDIDATES_PER_PAGE) {
            let slice = Slice {
                table: Table::Contacts,
                partition: keys::list(ContactId(from.to_be_bytes())),
                from: Bytes::copy_from_slice(&from.to_be_bytes()),
                to: None,
                limit: CANDIDATES_PER_PAGE,
                bytes_max: PAGE_BYTES_MAX,
                reverse: false,
            };
            let found = self.rows.read(slice).await?;
            for row in &found.rows {
                let ListedContact { changed } = rows::decode(&row.value)?;
                listed.extend(row.clustering.first_chunk().map(|id| (u128::from_be_bytes(*id), changed)));
            }
            let last =
                listed.last().filter(|_| found.has_more).map_or(from | (u128::MAX >> 8), |(id, _)| *id);
            next = last.checked_add(1);
        }
        let mut page = ExportPage::default();
        let reads =
            listed.iter().map(|(id, changed)| self.export_contact(ContactId(id.to_be_bytes()), *changed));
        let (taken, _) = page.fill(reads.collect(), PAGE_BYTES_MAX).await?;
        page.cursor = listed.get(taken).map(|(id, _)| *id).or(next).map(|next| format!("{next:x}"));
        Ok(page)
    }

    async fn export_contact(&self, id: ContactId, changed_at: Time) -> Result<Candidate, RecordsError> {
        let reader = self.router.contacts();
        let Some(mut profile) = reader.profile(id).await?.filter(|profile| !profile.erased) else {
            return Ok(Candidate::Skipped);
        };
        let notes = reader.notes(&Contact::single(profile.clone())).await?;
        profile.recent_requests.clear();
        Ok(Entry::new(Kind::Contact, id, &ContactBody { profile, changed_at, notes }).into())
    }

    /// The cursor is the first agent of the page.
    async fn export_accounts(&self, cursor: Option<&str>) -> Result<ExportPage, RecordsError> {
        let from = AgentId(cursor.unwrap_or_default().to_owned());
        let mut agents = self.source.agents().await?.split_off(&from).into_iter();
        let mut page = ExportPage::default();
        let page_agents: Vec<_> = agents.by_ref().take(CANDIDATES_PER_PAGE).collect();
        page.fill(page_agents.iter().map(|agent| self.export_person(agent)).collect(), usize::MAX).await?;
        for password in password_overrides(&*self.rows).await? {
            if page_agents.contains(&password.agent) {
                let data = password.to_bytes();
                page.push(Entry { kind: Kind::Password, id: password.agent.0, data }.into());
            }
        }
        page.cursor = agents.next().map(|agent| agent.0);
        Ok(page)
    }

    async fn export_person(&self, agent: &AgentId) -> Result<Candidate, RecordsError> {
        let person = self.router.sso_user(agent).map(|person| Bytes::from(encode_sso_user(agent, &person)));
        let binding = self.router.binding(agent.clone()).await?;
        let stored = account_security::read(&*self.rows, agent).await?;
        let mut moved = AccountSecurity::default();
        let security = moved.merge(&stored).then(|| Bytes::from(moved.to_bytes()));
        if person.is_none() && binding.is_none() && security.is_none() {
            return Ok(Candidate::Skipped);
        }
        let body = PersonBody {
            agent: agent.clone(),
            sso_user: person,
            binding: encode_binding(binding.as_ref()).into(),
            security,
        };
        Ok(Entry::new(Kind::Person, &agent.0, &body).into())
    }

    async fn export_privacy(&self, kind: Kind, cursor: Option<&str>) -> Result<ExportPage, RecordsError> {
        let found = self.privacy.export(cursor).await.map_err(|error| match error {
            holdfast_privacy::PrivacyError::Invalid { field: "cursor", .. } => RecordsError::InvalidCursor,
            error => error.into(),
        })?;
        let mut page = ExportPage { cursor: found.cursor, ..ExportPage::default() };
        for record in found.records {
            let id = match (kind, &record.hold, &record.erasure) {
                (Kind::Hold, Some(hold), _) => hold.id.clone(),
                (Kind::Erasure, _, Some(erasure)) => erasure.request.id.clone(),
                // All holds come first.
                (Kind::Hold, None, _) => return Ok(ExportPage { cursor: None, ..page }),
                _ => continue,
            };
            page.push(Entry { kind, id, data: serde_json::json!(record).to_string().into_bytes() }.into());
        }
        Ok(page)
    }

    async fn export_audit(&self, cursor: Option<&str>) -> Result<ExportPage, RecordsError> {
        let cursor =
            cursor.map(|cursor| holdfast_audit::Cursor::parse(cursor).ok_or(RecordsError::InvalidCursor));
        let all = holdfast_audit::Filter::default();
        let limit = 4 * CANDIDATES_PER_PAGE;
        let found = holdfast_audit::query(&*self.rows, &all, cursor.transpose()?, limit).await?;
        let mut page =
            ExportPage { cursor: found.next.map(|next| next.to_string()), ..ExportPage::default() };
        for entry in found.entries {
            let id = format!("{}-{:x}", entry.at.0, entry.id);
            page.push(Entry { kind: Kind::Audit, id, data: entry.to_bytes() }.into());
        }
        Ok(page)
    }
}

fn decode_cursor(cursor: &str) -> Result<Vec<u8>, RecordsError> {
    URL_SAFE_NO_PAD.decode(cursor).map_err(|_| RecordsError::InvalidCursor)
}
