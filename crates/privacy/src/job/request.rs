//! Runs one request. A run starts from what is stored, so the first run, a resumption, a replay and the
//! recheck are the same work.

use holdfast_base::types::{ContactId, JournalId, SessionId, Time};
use holdfast_config::center::write_duration;
use holdfast_domain::contact::{Contact, EntryId};
use holdfast_store::erasure::Marker;
use holdfast_store::status::Phase;

use super::batch::{BATCH, Turn};
use super::{Job, JobEvent};
use crate::api::Erasure;
use crate::certificate::{self, MAILBOX_REMAINS, REMAINS, Statement};
use crate::holds::Coverage;
use crate::rows::{Cause, Place, RECHECKS, Request, State, Status, Subject};
use crate::{DAY, PrivacyError, Result, text, try_concurrently};

/// The time from a certificate to the repetition of the final check.
const RECHECK_AFTER: u64 = DAY;

/// What is stored of a conversation or a contact.
enum Found {
    /// Only what erasure leaves.
    Erased(Marker),
    Held,
    /// Data that must be erased.
    Remaining,
}

/// What is stored of some conversations.
#[derive(Default)]
struct Tally {
    erased: u64,
    events: u64,
    files: u64,
    held: Vec<SessionId>,
    remaining: Vec<Subject>,
}

/// A request of which nothing remains that no hold covers.
pub(super) struct Checked {
    request: Request,
    tally: Tally,
    is_contact_held: bool,
}

impl Checked {
    /// Whether the latest certificate is missing or outdated.
    pub fn needs_certificate(&self) -> bool {
        let request = &self.request;
        request.needs_certificate
            || request.certificates.is_empty()
            || (request.held, request.is_contact_held) != (self.tally.held.len() as u64, self.is_contact_held)
    }
}

impl Job {
    /// Erases what remains of a request, and then checks everything again.
    pub(super) async fn run_request(&self, turn: &mut Turn<'_>, id: EntryId) -> Result<Checked> {
        let mut request: Request =
            self.privacy.read(Request::key(id)).await?.ok_or(PrivacyError::NoErasure)?;
        let was_complete = !request.certificates.is_empty() && request.held == 0 && !request.is_contact_held;
        turn.ignores_holds = was_complete && self.privacy.source.status().get().phase == Phase::Replaying;
        let sessions = self.privacy.sessions_of(&request).await?;
        self.erase_conversations(turn, &mut request, &sessions).await?;
        let tally = self.inspect(turn, &sessions).await?;
        if !tally.remaining.is_empty() {
            let count = tally.remaining.len();
            return Err(PrivacyError::Unavailable(format!(
                "the final check found rows of {count} conversations"
            )));
        }
        let is_contact_held = self.erase_contacts(turn, &mut request, &tally.held).await?;
        // The customer's address may be shared with the people whose conversations are kept.
        let is_whole = !request.contacts.is_empty() && request.excluded == 0 && tally.held.is_empty();
        // A restore repeats a complete request, whose emails are gone already.
        if !was_complete || self.privacy.source.status().get().phase == Phase::Normal {
            self.delete_originals(&sessions, (is_whole && !is_contact_held).then_some(request.requested_at))
                .await?;
        }
        Ok(Checked { request, tally, is_contact_held })
    }

    /// A conversation that fails does not keep the later ones from being erased.
    async fn erase_conversations(
        &self,
        turn: &mut Turn<'_>,
        request: &mut Request,
        all: &[SessionId],
    ) -> Result<()> {
        let mut erased = 0;
        let mut outcome = Ok(());
        for sessions in all.chunks(BATCH) {
            let tally = self.inspect(turn, sessions).await?;
            erased += tally.erased;
            if tally.remaining.is_empty() {
                continue;
            }
            *request = self.note_progress(request, erased).await?;
            match turn.erase(&tally.remaining, Cause::Request).await {
                Ok(held) => erased += tally.remaining.len() as u64 - held,
                Err(error) => outcome = outcome.and(Err(error)),
            }
        }
        if request.needs_certificate {
            *request = self.note_progress(request, erased).await?;
        }
        outcome
    }

    /// It precedes every erasure, so that a successor knows that the certificate is outdated.
    async fn note_progress(&self, request: &Request, erased: u64) -> Result<Request> {
        let note = |request: &mut Request| {
            (request.status, request.needs_certificate, request.erased) = (Status::Running, true, erased);
        };
        self.update_run(request, note).await
    }

    /// Changes the request unless it was certified after this run read it. A run on an evicted node must not
    /// undo its successor's result.
    async fn update_run(&self, seen: &Request, change: impl Fn(&mut Request)) -> Result<Request> {
        let change = move |stored: Option<Request>| {
            let mut request = stored
                .filter(|stored| stored.certificates == seen.certificates)
                .ok_or_else(|| PrivacyError::Unavailable("the request was changed while it ran".into()))?;
            change(&mut request);
            Ok(Some(request))
        };
        self.lease.confirm().await;
        self.privacy.update(Request::key(seen.id), change).await?.ok_or(PrivacyError::NoErasure)
    }

    async fn inspect(&self, turn: &Turn<'_>, sessions: &[SessionId]) -> Result<Tally> {
        let state = self.privacy.state().await?;
        let coverage = turn.coverage(&state).await?;
        let reads =
            sessions.iter().map(|session| self.find_conversation(&state, &coverage, *session)).collect();
        let mut tally = Tally::default();
        for (found, &session) in try_concurrently(reads).await?.into_iter().zip(sessions) {
            match found {
                Found::Erased(marker) => {
                    tally.erased += 1;
                    tally.events += marker.events;
                    tally.files += marker.files;
                }
                Found::Held => tally.held.push(session),
                Found::Remaining => tally.remaining.push(Subject::Conversation { session }),
            }
        }
        Ok(tally)
    }

    async fn find_conversation(
        &self,
        state: &State,
        coverage: &Coverage<'_>,
        session: SessionId,
    ) -> Result<Found> {
        if state.batch.iter().any(|entry| entry.subject == Subject::Conversation { session }) {
            return Ok(Found::Remaining);
        }
        Ok(match self.privacy.marker(session).await? {
            Some(marker) if self.eraser.remnants(JournalId::Session(session)).await?.is_empty() => {
                Found::Erased(marker)
            }
            None if coverage.covers_session(session).await? => Found::Held,
            Some(_) | None => Found::Remaining,
        })
    }

    /// Returns whether a hold covers one of the contacts. The held conversations in `keep` stay linked.
    async fn erase_contacts(
        &self,
        turn: &mut Turn<'_>,
        request: &mut Request,
        keep: &[SessionId],
    ) -> Result<bool> {
        let excluded_before = Some(if request.excluded == 0 { Time(0) } else { request.requested_at });
        let mut is_held = false;
        for contact in request.contacts.clone() {
            let mut found = self.find_contact(turn, request, contact, keep).await?;
            if matches!(found, Found::Remaining) {
                *request = self.note_progress(request, request.erased).await?;
                let subject =
                    Subject::Contact { contact, keep: keep.to_vec(), unused_since: None, excluded_before };
                turn.erase(&[subject], Cause::Request).await?;
                found = self.find_contact(turn, request, contact, keep).await?;
            }
            match found {
                Found::Erased(_) => {}
                Found::Held => is_held = true,
                Found::Remaining => {
                    return Err(PrivacyError::Unavailable(format!(
                        "the final check found rows of contact {contact}"
                    )));
                }
            }
        }
        if !is_held && !request.are_contacts_erased {
            *request = self.update_run(request, |request| request.are_contacts_erased = true).await?;
        }
        Ok(is_held)
    }

    async fn find_contact(
        &self,
        turn: &Turn<'_>,
        request: &Request,
        contact: ContactId,
        keep: &[SessionId],
    ) -> Result<Found> {
        let state = self.privacy.state().await?;
        let reader = self.privacy.contacts();
        let is_committed =
            |subject: &Subject| matches!(subject, Subject::Contact { contact: id, .. } if *id == contact);
        if state.batch.iter().any(|entry| is_committed(&entry.subject)) {
            return Ok(Found::Remaining);
        }
        match reader.profile(contact).await? {
            Some(profile) if profile.erased => {
                let remains = self.eraser.has_contact_remnants(contact, keep.to_vec()).await?;
                return Ok(if remains { Found::Remaining } else { Found::Erased(Marker::default()) });
            }
            Some(_) if !request.are_contacts_erased => {}
            Some(_) | None => return Ok(Found::Erased(Marker::default())),
        }
        if turn.coverage(&state).await?.covers_contact(contact).await? {
            return Ok(Found::Held);
        }
        // The directory erases all members, and the requester has confirmed only some of them.
        let merged = reader.stored_contact(contact).await?;
        match merged.iter().flat_map(Contact::profiles).find(|member| !request.contacts.contains(&member.id))
        {
            Some(other) => Err(PrivacyError::Unavailable(format!(
                "contact {contact} is merged with {}, which is not part of this request; split them, or request \
                 the erasure of both",
                other.id
            ))),
            None => Ok(Found::Remaining),
        }
    }

    /// Stores the result, with a new certificate if the latest is outdated.
    pub(super) async fn certify(
        &self,
        checked: Checked,
        pending: &[String],
        is_recheck: bool,
    ) -> Result<Status> {
        let now = self.privacy.now();
        let needs_certificate = checked.needs_certificate();
        let Checked { request, tally, is_contact_held } = checked;
        let held = tally.held.len() as u64;
        let status = if held > 0 || is_contact_held { Status::Partial } else { Status::Complete };
        let result = Request { status, erased: tally.erased, held, is_contact_held, ..request };
        let signed = needs_certificate.then(|| self.privacy.sign(&self.statement(&result, &tally, pending)));
        let conclude = |request: &mut Request| {
            (request.status, request.erased, request.last_error) = (status, tally.erased, None);
            if let Some(signed) = &signed {
                certificate::append(&mut request.certificates, signed);
                (request.held, request.is_contact_held) = (held, is_contact_held);
                (request.needs_certificate, request.needs_audit) = (false, true);
                (request.finished_at, request.rechecked_at) = (Some(now), None);
            } else if is_recheck {
                request.rechecked_at = Some(now);
            }
        };
        let request = self.update_run(&result, conclude).await?;
        if request.needs_audit {
            self.schedule_recheck(&request).await?;
            let event = JobEvent::Certified(Box::new((&request).into()));
            self.ports.audit(event).await.map_err(PrivacyError::Unavailable)?;
            self.update_run(&request, |request| request.needs_audit = false).await?;
        }
        Ok(status)
    }

    /// The row must come after those already read, even if the clock was set back.
    async fn schedule_recheck(&self, request: &Request) -> Result<()> {
        let earliest = self.privacy.state().await?.rechecked.map_or(0, |last| last.order + 1);
        let due = request.finished_at.unwrap_or(request.requested_at).plus(RECHECK_AFTER);
        self.privacy
            .insert_key((RECHECKS, Place { order: due.0.max(earliest), id: request.id }.to_bytes()))
            .await
    }

    fn statement(&self, request: &Request, tally: &Tally, search_pending: &[String]) -> Statement {
        let erasure = Erasure::from(request);
        let center = self.privacy.source.center();
        let has_mailbox = !self.privacy.mailboxes_of(None).is_empty();
        Statement {
            request: erasure.id,
            reference: erasure.reference,
            requested_by: erasure.requested_by,
            requested_at: erasure.requested_at,
            issued_at: text::timestamp(self.privacy.now()),
            status: erasure.status,
            contact_id: erasure.contact_id,
            session: erasure.session,
            conversations: tally.erased,
            events: tally.events,
            files: tally.files,
            held_conversations: erasure.held,
            excluded_conversations: erasure.excluded,
            contact_held: erasure.contact_held,
            sessions_sha256: request.digest.clone(),
            residual_period: center
                .privacy
                .as_ref()
                .and_then(|privacy| privacy.residual_period)
                .map(write_duration),
            integrations: request.integrations.clone(),
            search_pending: search_pending.to_vec(),
            remains: REMAINS
                .into_iter()
                .chain(has_mailbox.then_some(MAILBOX_REMAINS))
                .map(str::to_owned)
                .collect(),
        }
    }
}
