//! Accepts and lists erasure requests.

mod preview;
mod transfer;

use bytes::Bytes;
use holdfast_base::types::{SessionId, Time};
use holdfast_domain::contact::EntryId;
use holdfast_store::rows::WriteRejection;
pub use transfer::{RestoreMode, Restored};

use crate::api::{Erasure, ErasureCertificate, ErasurePage, ErasureStatus, NewErasure};
use crate::rows::{
    ListPosition, OpenRequest, REQUESTS_PARTITION, Request, RequestTarget, SessionList, State, Status,
    key_after,
};
use crate::{Privacy, PrivacyError, Requester, Result, text, try_concurrently};

/// The most requests that are running or partial.
pub(crate) const OPEN_REQUESTS_MAX: usize = 1_000;
pub(crate) const REQUEST_SESSIONS_MAX: usize = 10_000;
const REQUESTS_PER_PAGE: usize = 50;
/// Milliseconds after which a running request names a full store.
const FULL_STORE_NOTICE_MS: u64 = 3_000;

impl RequestTarget {
    fn parse(contact: Option<&str>, session: Option<&str>) -> Result<Self> {
        match (contact, session) {
            (Some(contact), None) => {
                Ok(Self::Contact { contact: text::parse_contact("contact_id", contact)? })
            }
            (None, Some(session)) => Ok(Self::Session { session: text::parse_session("session", session)? }),
            _ => Err(PrivacyError::invalid("contact_id", "or `session` is required, but not both")),
        }
    }
}

impl Request {
    /// A request that has not started. `sessions` must be sorted.
    fn new(id: EntryId, target: RequestTarget, sessions: &[SessionId], requested_at: Time) -> Self {
        Self {
            id,
            target,
            reference: String::new(),
            requested_by: String::new(),
            requested_at,
            body_hash: 0,
            contacts: Vec::new(),
            session_list_digest: text::list_digest(sessions),
            session_count: sessions.len() as u64,
            excluded_count: 0,
            integrations: Vec::new(),
            status: Status::Running,
            erased_count: 0,
            held_count: 0,
            is_contact_held: false,
            are_contacts_erased: false,
            needs_certificate: false,
            needs_audit: false,
            certificates: Vec::new(),
            finished_at: None,
            rechecked_at: None,
            last_error: None,
        }
    }
}

impl From<&Request> for Erasure {
    fn from(request: &Request) -> Self {
        let (contact_id, session) = match request.target {
            RequestTarget::Contact { contact } => (Some(contact.to_string()), None),
            RequestTarget::Session { session } => (None, Some(session.to_string())),
        };
        Self {
            id: request.id.to_string(),
            contact_id,
            session,
            reference: request.reference.clone(),
            requested_by: request.requested_by.clone(),
            requested_at: text::format_time(request.requested_at),
            status: match request.status {
                Status::Running => ErasureStatus::Running,
                Status::Partial => ErasureStatus::Partial,
                Status::Complete => ErasureStatus::Complete,
            },
            conversations: request.session_count,
            erased: request.erased_count,
            held: request.held_count,
            excluded: request.excluded_count,
            contact_held: request.is_contact_held,
            certificates: request.certificates.len() as u64,
            finished_at: request.finished_at.map(text::format_time),
            rechecked_at: request.rechecked_at.map(text::format_time),
            last_error: request.last_error.clone(),
        }
    }
}

impl Privacy {
    /// Accepts a request, which fixes its list of conversations. A retry returns the same request.
    pub async fn request_erasure(&self, requester: Requester<'_>, new: &NewErasure) -> Result<Erasure> {
        let target = RequestTarget::parse(new.contact_id.as_deref(), new.session.as_deref())?;
        let reference = text::parse_label("reference", new.reference.as_deref().unwrap_or_default())?;
        let problem = "is required; send the `count` of the preview (`?dry_run=true`)";
        let confirmed =
            new.confirmed_count.ok_or_else(|| PrivacyError::invalid("confirmed_count", problem))?;
        let excluded = text::parse_sessions("exclude", &new.exclude)?;
        let id = text::derive_id("erasure", requester);
        let content = body_hash(target, &reference, &excluded);
        let stored = match self.read::<Request>(Request::key(id)).await? {
            Some(stored) => stored,
            None => {
                let selection = self.select(target, &excluded).await?;
                let sessions = selection.included_sessions();
                if sessions.len() as u64 != confirmed {
                    return Err(PrivacyError::CountChanged { confirmed, count: sessions.len() as u64 });
                }
                if sessions.is_empty() && selection.contacts.is_empty() {
                    return Err(PrivacyError::invalid("exclude", "leaves nothing to erase"));
                }
                let request = Request {
                    reference,
                    requested_by: requester.name.to_owned(),
                    body_hash: content,
                    excluded_count: selection.excluded_count(),
                    integrations: self.integrations(&selection).await?,
                    contacts: selection.contacts,
                    ..Request::new(id, target, &sessions, self.now())
                };
                self.store_request(request, sessions).await?
            }
        };
        if stored.body_hash != content {
            return Err(PrivacyError::KeyReused);
        }
        self.ensure_open(&stored).await?;
        Ok((&stored).into())
    }

    /// Stores a request unless one with its id exists, and returns the stored one. Its entry in the `state`
    /// row is reserved first, so the job finds the request even if the caller dies before
    /// [`Self::ensure_open`].
    async fn store_request(&self, request: Request, sessions: Vec<SessionId>) -> Result<Request> {
        self.reserve(request.id).await?;
        self.insert_if_absent(request.list_key(), &SessionList { sessions }).await?;
        self.insert_key((REQUESTS_PARTITION, request.list_position().to_bytes())).await?;
        self.insert_if_absent(Request::key(request.id), &request).await?;
        self.read(Request::key(request.id)).await?.ok_or_else(|| {
            PrivacyError::Unavailable("the erasure request was written but cannot be read yet".into())
        })
    }

    async fn reserve(&self, id: EntryId) -> Result<()> {
        let entry = OpenRequest { is_reserved: true, ..self.new_open_entry(id) };
        let reserve = |state: &mut State| {
            if state.open_requests.len() >= OPEN_REQUESTS_MAX
                && state.open_requests.iter().all(|open| open.id != id)
            {
                return Err(PrivacyError::TooMany {
                    resource: "open erasure requests",
                    limit: OPEN_REQUESTS_MAX,
                });
            }
            state.upsert_request(entry);
            Ok(())
        };
        self.update_state(reserve).await.map(drop)
    }

    /// Has the job start on a running request at once. It may exceed the limit, which applies to
    /// reservations.
    async fn ensure_open(&self, request: &Request) -> Result<()> {
        let entry = self.new_open_entry(request.id);
        let open = |state: &mut State| {
            let listed = state.open_requests.iter().find(|open| open.id == entry.id);
            if listed.map_or(request.status == Status::Running, |open| open.is_reserved) {
                state.upsert_request(entry);
            }
            Ok(())
        };
        self.update_state(open).await.map(drop)
    }

    /// An entry with a new ticket.
    pub(crate) fn new_open_entry(&self, id: EntryId) -> OpenRequest {
        let nonce = self.source.runtime().random() as u64;
        OpenRequest { id, nonce, is_reserved: false, is_recheck: false, stopped_at_release: None }
    }

    pub(crate) async fn update_request(&self, id: EntryId, change: impl Fn(&mut Request)) -> Result<Request> {
        let change = move |mut stored: Option<Request>| {
            stored.iter_mut().for_each(&change);
            Ok(stored)
        };
        self.update(Request::key(id), change).await?.ok_or(PrivacyError::NoErasure)
    }

    pub(crate) async fn sessions_of(&self, request: &Request) -> Result<Vec<SessionId>> {
        let list = self.read::<SessionList>(request.list_key()).await?;
        let sessions = list
            .map(|list| list.sessions)
            .filter(|list| text::list_digest(list) == request.session_list_digest);
        sessions.ok_or_else(|| {
            PrivacyError::Unavailable(format!(
                "the list of erasure request {} is missing or damaged",
                request.id
            ))
        })
    }

    async fn load_request(&self, id: &str) -> Result<Request> {
        let id = text::parse_id(id).map_err(|_| PrivacyError::NoErasure)?;
        self.read(Request::key(id)).await?.ok_or(PrivacyError::NoErasure)
    }

    /// A request and its progress.
    pub async fn erasure(&self, id: &str) -> Result<Erasure> {
        Ok(self.progress(&self.load_request(id).await?))
    }

    /// A full store is named when the request is read, because the job may be waiting, or unable to store an
    /// error.
    fn progress(&self, request: &Request) -> Erasure {
        let mut erasure = Erasure::from(request);
        if request.status == Status::Running
            && self.now().since(request.requested_at) >= FULL_STORE_NOTICE_MS
            && self.source.rows().input_rejection() == Some(WriteRejection::Full)
        {
            erasure.last_error.get_or_insert_with(|| "the store is full; free disk space".to_owned());
        }
        erasure
    }

    /// The certificates of a request.
    pub async fn certificate(&self, id: &str) -> Result<ErasureCertificate> {
        let mut earlier = self.load_request(id).await?.certificates;
        Ok(ErasureCertificate { certificate: earlier.pop().ok_or(PrivacyError::NoCertificate)?, earlier })
    }

    /// One page of requests, newest first.
    pub async fn erasures(&self, cursor: Option<&str>) -> Result<ErasurePage> {
        let (requests, cursor) = self.request_page(cursor, REQUESTS_PER_PAGE).await?;
        Ok(ErasurePage { erasures: requests.iter().map(|request| self.progress(request)).collect(), cursor })
    }

    /// Entries that an interrupted or repeated call left in the list are skipped.
    async fn request_page(
        &self,
        cursor: Option<&str>,
        limit: usize,
    ) -> Result<(Vec<Request>, Option<String>)> {
        let invalid = || PrivacyError::invalid("cursor", "must be the `cursor` of the previous page");
        let last = cursor.map(|cursor| ListPosition::from_cursor(cursor).ok_or_else(invalid)).transpose()?;
        let page = self
            .read_page(
                REQUESTS_PARTITION,
                last.map_or(Bytes::new(), |last| key_after(&last.to_bytes())),
                limit,
            )
            .await?;
        let positions: Vec<ListPosition> =
            page.rows.iter().filter_map(|row| ListPosition::from_bytes(&row.clustering)).collect();
        let reads =
            positions.iter().map(|position| self.read::<Request>(Request::key(position.id))).collect();
        let found = try_concurrently(reads).await?.into_iter().zip(&positions);
        let requests = found
            .filter_map(|(request, position)| request.filter(|request| request.list_position() == *position));
        Ok((requests.collect(), positions.last().filter(|_| page.has_more).map(|last| last.to_cursor())))
    }
}

impl State {
    pub(crate) fn upsert_request(&mut self, entry: OpenRequest) {
        match self.open_requests.iter_mut().find(|open| open.id == entry.id) {
            Some(open) => *open = entry,
            None => self.open_requests.push(entry),
        }
    }
}

fn body_hash(target: RequestTarget, reference: &str, excluded: &[SessionId]) -> u128 {
    let (kind, id) = match target {
        RequestTarget::Contact { contact } => (b"c", contact.0),
        RequestTarget::Session { session } => (b"s", session.0),
    };
    text::hash_parts(&[kind, &id, reference.as_bytes(), text::list_digest(excluded).as_bytes()])
}
