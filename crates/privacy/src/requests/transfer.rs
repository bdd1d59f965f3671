//! Exports holds and requests, and restores them after a backup was restored or in another store.

use holdfast_base::types::{ContactId, SessionId};
use holdfast_domain::contact::{EntryId, limits};

use super::preview::INTEGRATIONS_MAX;
use super::{REQUEST_SESSIONS_MAX, Request, RequestTarget, Status};
use crate::api::{ExportedErasure, LegalHold, PrivacyRecord, PrivacyRecords};
use crate::certificate::{CERTIFICATE_BYTES_MAX, CERTIFICATES_MAX, append};
use crate::rows::{Hold, HoldTarget};
use crate::{Privacy, PrivacyError, Result, text};

/// Requests per page. One has at most about 500 KB.
const REQUESTS_PER_PAGE: usize = 20;

/// The requester and the reference of the requests that an import creates.
const IMPORT_REQUESTER: &str = "records import";

/// What [`Privacy::restore`] does with a request that the store already has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RestoreMode {
    SkipExisting,
    /// Runs it again.
    Replay,
}

/// The result of [`Privacy::restore`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ReplayOutcome)]
pub enum Restored {
    /// The store lacked the hold or request. A request now runs.
    Added,
    /// The store already has it.
    Unchanged,
    /// The store already has the request, which now runs again.
    Repeated,
}

enum ParsedRecord {
    Hold(Hold),
    Request(Box<Request>, Vec<SessionId>),
}

impl Privacy {
    /// One page of all holds and requests.
    pub async fn export(&self, cursor: Option<&str>) -> Result<PrivacyRecords> {
        let holds = if cursor.is_none() { self.active_holds().await? } else { Default::default() };
        let mut records: Vec<_> = holds
            .iter()
            .map(|hold| PrivacyRecord { hold: Some(LegalHold::from(&**hold)), erasure: None })
            .collect();
        let (requests, cursor) = self.request_page(cursor, REQUESTS_PER_PAGE).await?;
        for request in requests {
            let erasure = ExportedErasure {
                request: (&request).into(),
                contacts: request.contacts.iter().map(ContactId::to_string).collect(),
                sessions: self.sessions_of(&request).await?.iter().map(SessionId::to_string).collect(),
                sessions_sha256: request.session_list_digest,
                integrations: request.integrations,
                certificates: request.certificates,
            };
            records.push(PrivacyRecord { hold: None, erasure: Some(erasure) });
        }
        Ok(PrivacyRecords { records, cursor })
    }

    /// Whether the store has this hold or request.
    pub async fn contains(&self, record: &PrivacyRecord) -> Result<bool> {
        Ok(match parse(record)? {
            ParsedRecord::Hold(hold) => self.active_holds().await?.iter().any(|known| **known == hold),
            ParsedRecord::Request(request, _) => {
                let stored = self.read::<Request>(Request::key(request.id)).await?;
                stored.is_some_and(|stored| stored.session_list_digest == request.session_list_digest)
            }
        })
    }

    /// Stores an exported hold or request. The caller must restore all holds before the first request.
    pub async fn restore(&self, record: &PrivacyRecord, mode: RestoreMode) -> Result<Restored> {
        match parse(record)? {
            ParsedRecord::Hold(hold) => self.restore_hold(&hold).await,
            ParsedRecord::Request(request, sessions) => self.restore_request(*request, sessions, mode).await,
        }
    }

    /// Erases conversations that an import found to be erased in its source. Holds apply as to any request.
    pub async fn erase_imported(&self, mut sessions: Vec<SessionId>) -> Result<()> {
        sessions.sort_unstable();
        sessions.dedup();
        for sessions in sessions.chunks(REQUEST_SESSIONS_MAX) {
            let id = EntryId(text::hash_parts(&[b"import", text::list_digest(sessions).as_bytes()]));
            let request =
                Request::new(id, RequestTarget::Session { session: sessions[0] }, sessions, self.now());
            let request = Request {
                reference: IMPORT_REQUESTER.into(),
                requested_by: IMPORT_REQUESTER.into(),
                ..request
            };
            self.restore_request(request, sessions.to_vec(), RestoreMode::SkipExisting).await?;
        }
        Ok(())
    }

    /// Runs a stored request again, after a restore. Returns false if there is no such request.
    pub async fn repeat_erasure(&self, id: EntryId) -> Result<bool> {
        if self.read::<Request>(Request::key(id)).await?.is_none() {
            return Ok(false);
        }
        let request = self.reopen(id, &[]).await?;
        self.ensure_open(&request).await?;
        Ok(true)
    }

    async fn reopen(&self, id: EntryId, certificates: &[String]) -> Result<Request> {
        self.reserve(id).await?;
        let reopen = |stored: &mut Request| {
            (stored.status, stored.are_contacts_erased) = (Status::Running, false);
            certificates.iter().for_each(|known| append(&mut stored.certificates, known));
        };
        self.update_request(id, reopen).await
    }

    async fn restore_hold(&self, hold: &Hold) -> Result<Restored> {
        let known = self.active_holds().await?.iter().find(|known| known.id == hold.id).cloned();
        match known {
            None => self.add_hold(hold).await.map(|_| Restored::Added),
            Some(known) if known.target == hold.target => Ok(Restored::Unchanged),
            Some(_) => {
                let problem =
                    format!("{} belongs to an active hold on something else; release it first", hold.id);
                Err(PrivacyError::invalid("id", problem))
            }
        }
    }

    async fn restore_request(
        &self,
        request: Request,
        sessions: Vec<SessionId>,
        mode: RestoreMode,
    ) -> Result<Restored> {
        let (stored, restored) = match (self.read::<Request>(Request::key(request.id)).await?, mode) {
            (None, RestoreMode::SkipExisting | RestoreMode::Replay) => {
                (self.store_request(request, sessions).await?, Restored::Added)
            }
            (Some(stored), _)
                if (&stored.session_list_digest, &stored.contacts)
                    != (&request.session_list_digest, &request.contacts) =>
            {
                return Err(PrivacyError::invalid(
                    "sessions",
                    "differs from the stored request with this id",
                ));
            }
            (Some(stored), RestoreMode::SkipExisting) => (stored, Restored::Unchanged),
            (Some(_), RestoreMode::Replay) => {
                (self.reopen(request.id, &request.certificates).await?, Restored::Repeated)
            }
        };
        self.ensure_open(&stored).await?;
        Ok(restored)
    }
}

impl PrivacyRecord {
    /// Checks the record without a store.
    pub fn validate(&self) -> Result<()> {
        parse(self).map(drop)
    }
}

fn parse(record: &PrivacyRecord) -> Result<ParsedRecord> {
    match (&record.hold, &record.erasure) {
        (Some(hold), None) => parse_hold(hold).map(ParsedRecord::Hold),
        (None, Some(erasure)) => parse_erasure(erasure),
        _ => Err(PrivacyError::invalid("hold", "or `erasure` is required, but not both")),
    }
}

fn parse_hold(hold: &LegalHold) -> Result<Hold> {
    Ok(Hold {
        id: text::parse_id(&hold.id)?,
        target: HoldTarget::parse(
            hold.session.as_deref(),
            hold.contact_id.as_deref(),
            hold.service.as_deref(),
        )?,
        reference: text::parse_label("reference", &hold.reference)?,
        placed_by: text::parse_label("placed_by", &hold.placed_by)?,
        placed_at: text::parse_time("placed_at", &hold.placed_at)?,
        thread: None,
    })
}

fn parse_erasure(exported: &ExportedErasure) -> Result<ParsedRecord> {
    let ExportedErasure { request, contacts, sessions, sessions_sha256, integrations, certificates } =
        exported;
    for (field, count, limit) in [
        ("sessions", sessions.len(), REQUEST_SESSIONS_MAX),
        ("contacts", contacts.len(), limits::MERGED_MEMBERS_MAX + 1 + super::preview::ABANDONED_PROFILES_MAX),
        ("integrations", integrations.len(), INTEGRATIONS_MAX),
        ("certificates", certificates.len(), CERTIFICATES_MAX),
    ] {
        if count > limit {
            return Err(PrivacyError::invalid(field, format!("may have at most {limit} entries")));
        }
    }
    if certificates.iter().any(|certificate| certificate.len() > CERTIFICATE_BYTES_MAX) {
        return Err(PrivacyError::invalid(
            "certificates",
            format!("may have {CERTIFICATE_BYTES_MAX} bytes each"),
        ));
    }
    let sessions = text::parse_sessions("sessions", sessions)?;
    let target = RequestTarget::parse(request.contact_id.as_deref(), request.session.as_deref())?;
    let requested_at = text::parse_time("requested_at", &request.requested_at)?;
    let parsed = Request {
        reference: text::parse_label("reference", &request.reference)?,
        requested_by: text::parse_label("requested_by", &request.requested_by)?,
        contacts: contacts.iter().map(|id| text::parse_contact("contacts", id)).collect::<Result<_>>()?,
        excluded_count: request.excluded,
        integrations: integrations
            .iter()
            .map(|name| text::parse_label("integrations", name))
            .collect::<Result<_>>()?,
        held_count: request.held,
        is_contact_held: request.contact_held,
        certificates: certificates.clone(),
        finished_at: request
            .finished_at
            .as_deref()
            .map(|at| text::parse_time("finished_at", at))
            .transpose()?,
        ..Request::new(text::parse_id(&request.id)?, target, &sessions, requested_at)
    };
    if parsed.session_list_digest != *sessions_sha256 {
        return Err(PrivacyError::invalid(
            "sessions",
            "does not match `sessions_sha256`; the export is damaged",
        ));
    }
    let is_consistent = match target {
        RequestTarget::Contact { contact } => parsed.contacts.contains(&contact),
        RequestTarget::Session { .. } => parsed.contacts.is_empty(),
    };
    if !is_consistent {
        return Err(PrivacyError::invalid("contacts", "does not match `contact_id`; the export is damaged"));
    }
    Ok(ParsedRecord::Request(Box::new(parsed), sessions))
}
