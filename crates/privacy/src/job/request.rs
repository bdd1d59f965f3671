//! Runs one request. A run starts from what is stored, so the first run, a resumption, a replay and the
//! recheck are the same work.

use holdfast_base::types::{ContactId, JournalId, SessionId, Time};
use holdfast_config::center::format_duration_ms;
use holdfast_domain::contact::{Contact, EntryId};
use holdfast_store::erasure::Marker;
use holdfast_store::status::RestorePhase;

use super::batch::{BATCH_SUBJECTS_MAX, ErasePermit};
use super::{Job, JobEvent};
use crate::api::Erasure;
use crate::certificate::{self, CertificatePayload, MAILBOX_NOT_ERASED_NOTE, NOT_ERASED_NOTES};
use crate::holds::HoldCoverage;
use crate::rows::{ErasureCause, ListPosition, RECHECKS_PARTITION, Request, State, Status, Subject};
use crate::{DAY_MS, PrivacyError, Result, text, try_concurrently};

/// The time from a certificate to the repetition of the final check.
const RECHECK_DELAY_MS: u64 = DAY_MS;

enum ErasureState {
    /// Only what erasure leaves.
    Erased(Marker),
    Held,
    /// Data that must be erased.
    Remaining,
}

/// What is stored of some conversations.
#[derive(Default)]
struct ErasureCounts {
    erased: u64,
    events: u64,
    files: u64,
    held: Vec<SessionId>,
    remaining: Vec<Subject>,
}

/// A request of which nothing remains that no hold covers.
pub(super) struct CheckedRequest {
    request: Request,
    counts: ErasureCounts,
    is_contact_held: bool,
}

impl CheckedRequest {
    /// Whether the latest certificate is missing or outdated.
    pub fn needs_certificate(&self) -> bool {
        let request = &self.request;
        request.needs_certificate
            || request.certificates.is_empty()
            || (request.held_count, request.is_contact_held)
                != (self.counts.held.len() as u64, self.is_contact_held)
    }
}

impl Job {
    /// Erases what remains of a request, and then checks everything again.
    pub(super) async fn run_request(
        &self,
        permit: &mut ErasePermit<'_>,
        id: EntryId,
    ) -> Result<CheckedRequest> {
        let mut request: Request =
            self.privacy.read(Request::key(id)).await?.ok_or(PrivacyError::NoErasure)?;
        let were_contacts_erased = !request.certificates.is_empty() && !request.is_contact_held;
        let was_complete = were_contacts_erased && request.held_count == 0;
        let is_replay = self.privacy.source.status().get().phase == RestorePhase::Replaying;
        permit.requested_at = Some(request.requested_at);
        let sessions = self.privacy.sessions_of(&request).await?;
        if is_replay {
            let certified = self.certified_sessions(&request, &sessions).await?;
            permit.ignores_holds = true;
            self.erase_sessions(permit, &mut request, &certified).await?;
        }
        permit.ignores_holds = false;
        self.erase_sessions(permit, &mut request, &sessions).await?;
        let counts = self.inspect(permit, &sessions).await?;
        if !counts.remaining.is_empty() {
            let count = counts.remaining.len();
            return Err(PrivacyError::Unavailable(format!(
                "the final check found rows of {count} conversations"
            )));
        }
        permit.ignores_holds = is_replay && were_contacts_erased;
        let is_contact_held = self.erase_contacts(permit, &mut request, &counts.held).await?;
        // The customer's address may be shared with the people whose conversations are kept.
        let is_whole = !request.contacts.is_empty() && request.excluded_count == 0 && counts.held.is_empty();
        // A restore repeats a complete request, whose emails are gone already.
        if !was_complete || self.privacy.source.status().get().phase == RestorePhase::Normal {
            self.delete_emails(&sessions, (is_whole && !is_contact_held).then_some(request.requested_at))
                .await?;
        }
        Ok(CheckedRequest { request, counts, is_contact_held })
    }

    /// The conversations that the latest certificate counts as erased (rule B3). It does not name them, so
    /// they are known only if the holds from before the request cover as many as it counts as held.
    async fn certified_sessions(&self, request: &Request, all: &[SessionId]) -> Result<Vec<SessionId>> {
        if request.certificates.is_empty() {
            return Ok(Vec::new());
        }
        if request.held_count == 0 {
            return Ok(all.to_vec());
        }
        let holds = self.privacy.active_holds().await?;
        let earlier: Vec<_> =
            holds.iter().filter(|hold| hold.placed_at <= request.requested_at).cloned().collect();
        let coverage = HoldCoverage::new(&self.privacy, earlier.into());
        let checks = all.iter().map(|session| coverage.holds_session(*session)).collect();
        let checked = all.iter().zip(try_concurrently(checks).await?);
        let erased: Vec<_> = checked.filter(|(_, is_held)| !is_held).map(|(session, _)| *session).collect();
        let is_explained = (all.len() - erased.len()) as u64 == request.held_count;
        Ok(if is_explained { erased } else { Vec::new() })
    }

    /// A conversation that fails does not keep the later ones from being erased.
    async fn erase_sessions(
        &self,
        permit: &mut ErasePermit<'_>,
        request: &mut Request,
        all: &[SessionId],
    ) -> Result<()> {
        let mut erased = 0;
        let mut outcome = Ok(());
        for sessions in all.chunks(BATCH_SUBJECTS_MAX) {
            let counts = self.inspect(permit, sessions).await?;
            erased += counts.erased;
            if counts.remaining.is_empty() {
                continue;
            }
            *request = self.record_progress(request, erased).await?;
            match permit.erase(&counts.remaining, ErasureCause::Request).await {
                Ok(held) => erased += counts.remaining.len() as u64 - held,
                Err(error) => outcome = outcome.and(Err(error)),
            }
        }
        if request.needs_certificate {
            *request = self.record_progress(request, erased).await?;
        }
        outcome
    }

    /// It precedes every erasure, so that a successor knows that the certificate is outdated.
    async fn record_progress(&self, request: &Request, erased: u64) -> Result<Request> {
        let note = |request: &mut Request| {
            (request.status, request.needs_certificate, request.erased_count) =
                (Status::Running, true, erased);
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

    async fn inspect(&self, permit: &ErasePermit<'_>, sessions: &[SessionId]) -> Result<ErasureCounts> {
        let state = self.privacy.state().await?;
        let coverage = permit.coverage(&state).await?;
        let reads =
            sessions.iter().map(|session| self.conversation_state(&state, &coverage, *session)).collect();
        let mut counts = ErasureCounts::default();
        for (found, &session) in try_concurrently(reads).await?.into_iter().zip(sessions) {
            match found {
                ErasureState::Erased(marker) => {
                    counts.erased += 1;
                    counts.events += marker.event_count;
                    counts.files += marker.file_count;
                }
                ErasureState::Held => counts.held.push(session),
                ErasureState::Remaining => counts.remaining.push(Subject::Conversation { session }),
            }
        }
        Ok(counts)
    }

    async fn conversation_state(
        &self,
        state: &State,
        coverage: &HoldCoverage<'_>,
        session: SessionId,
    ) -> Result<ErasureState> {
        if state.batch.iter().any(|entry| entry.subject == Subject::Conversation { session }) {
            return Ok(ErasureState::Remaining);
        }
        Ok(match self.privacy.erasure_marker(session).await? {
            Some(marker) if self.eraser.remnants(JournalId::Session(session)).await?.is_empty() => {
                ErasureState::Erased(marker)
            }
            None if coverage.covers_session(session).await? => ErasureState::Held,
            Some(_) | None => ErasureState::Remaining,
        })
    }

    /// Returns whether a hold covers one of the contacts. The held conversations in `keep` stay linked.
    async fn erase_contacts(
        &self,
        permit: &mut ErasePermit<'_>,
        request: &mut Request,
        keep: &[SessionId],
    ) -> Result<bool> {
        let excluded_before = Some(if request.excluded_count == 0 { Time(0) } else { request.requested_at });
        let mut is_held = false;
        for contact in request.contacts.clone() {
            let mut found = self.contact_state(permit, request, contact, keep).await?;
            if matches!(found, ErasureState::Remaining) {
                *request = self.record_progress(request, request.erased_count).await?;
                let subject =
                    Subject::Contact { contact, keep: keep.to_vec(), unused_since: None, excluded_before };
                permit.erase(&[subject], ErasureCause::Request).await?;
                found = self.contact_state(permit, request, contact, keep).await?;
            }
            match found {
                ErasureState::Erased(_) => {}
                ErasureState::Held => is_held = true,
                ErasureState::Remaining => {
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

    async fn contact_state(
        &self,
        permit: &ErasePermit<'_>,
        request: &Request,
        contact: ContactId,
        keep: &[SessionId],
    ) -> Result<ErasureState> {
        let state = self.privacy.state().await?;
        let reader = self.privacy.contacts();
        let is_committed =
            |subject: &Subject| matches!(subject, Subject::Contact { contact: id, .. } if *id == contact);
        if state.batch.iter().any(|entry| is_committed(&entry.subject)) {
            return Ok(ErasureState::Remaining);
        }
        match reader.profile(contact).await? {
            Some(profile) if profile.erased => {
                let remains = self.eraser.has_contact_remnants(contact, keep.to_vec()).await?;
                return Ok(if remains {
                    ErasureState::Remaining
                } else {
                    ErasureState::Erased(Marker::default())
                });
            }
            Some(_) if !request.are_contacts_erased => {}
            Some(_) | None => return Ok(ErasureState::Erased(Marker::default())),
        }
        if permit.coverage(&state).await?.covers_contact(contact).await? {
            return Ok(ErasureState::Held);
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
            None => Ok(ErasureState::Remaining),
        }
    }

    /// Stores the result, with a new certificate if the latest is outdated.
    pub(super) async fn certify(
        &self,
        checked: CheckedRequest,
        pending: &[String],
        is_recheck: bool,
    ) -> Result<Status> {
        let now = self.privacy.now();
        let needs_certificate = checked.needs_certificate();
        let CheckedRequest { request, counts, is_contact_held } = checked;
        let held_count = counts.held.len() as u64;
        let status = if held_count > 0 || is_contact_held { Status::Partial } else { Status::Complete };
        let result = Request { status, erased_count: counts.erased, held_count, is_contact_held, ..request };
        let signed = needs_certificate
            .then(|| self.privacy.sign(&self.certificate_payload(&result, &counts, pending)));
        let conclude = |request: &mut Request| {
            (request.status, request.erased_count, request.last_error) = (status, counts.erased, None);
            if let Some(signed) = &signed {
                certificate::append(&mut request.certificates, signed);
                (request.held_count, request.is_contact_held) = (held_count, is_contact_held);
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
        let earliest = self.privacy.state().await?.last_recheck.map_or(0, |last| last.order + 1);
        let due = request.finished_at.unwrap_or(request.requested_at).plus(RECHECK_DELAY_MS);
        self.privacy
            .insert_key((
                RECHECKS_PARTITION,
                ListPosition { order: due.0.max(earliest), id: request.id }.to_bytes(),
            ))
            .await
    }

    fn certificate_payload(
        &self,
        request: &Request,
        counts: &ErasureCounts,
        search_pending: &[String],
    ) -> CertificatePayload {
        let erasure = Erasure::from(request);
        let center = self.privacy.source.center();
        let has_mailbox = !self.privacy.mailboxes_of(None).is_empty();
        CertificatePayload {
            request: erasure.id,
            reference: erasure.reference,
            requested_by: erasure.requested_by,
            requested_at: erasure.requested_at,
            issued_at: text::format_time(self.privacy.now()),
            status: erasure.status,
            contact_id: erasure.contact_id,
            session: erasure.session,
            conversations: counts.erased,
            events: counts.events,
            files: counts.files,
            held_conversations: erasure.held,
            excluded_conversations: erasure.excluded,
            contact_held: erasure.contact_held,
            sessions_sha256: request.session_list_digest.clone(),
            residual_period: center
                .privacy
                .as_ref()
                .and_then(|privacy| privacy.residual_period)
                .map(format_duration_ms),
            integrations: request.integrations.clone(),
            search_pending: search_pending.to_vec(),
            remains: NOT_ERASED_NOTES
                .into_iter()
                .chain(has_mailbox.then_some(MAILBOX_NOT_ERASED_NOTE))
                .map(str::to_owned)
                .collect(),
        }
    }
}
