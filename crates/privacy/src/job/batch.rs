//! Commits what no hold covers to the `state` row, and erases it. An entry leaves the row only when all its
//! steps are done, so one that fails is retried without blocking the others.

use std::fmt::Display;
use std::time::Duration;

use bytes::Bytes;
use holdfast_base::types::{JournalId, SessionId, Time};
use holdfast_domain::contact::ContactErasure;
use holdfast_domain::session::Rejection;
use holdfast_shard_api::RequestError;
use holdfast_shard_api::background::supplied::read_supplied_facts;
use holdfast_store::erasure::ERASURE_TIMESTAMP;
use holdfast_store::reading;
use holdfast_store::rows::{Batch, Mutation, Table, WriteError};
use tokio::sync::MutexGuard;

use super::Job;
use crate::hold_list::ActiveHolds;
use crate::holds::HoldCoverage;
use crate::rows::{BatchEntry, ErasureCause, State, Subject};
use crate::{PrivacyError, Result, concurrently, try_concurrently};

pub(super) const BATCH_SUBJECTS_MAX: usize = 50;
/// The most committed entries, including those that have failed.
const COMMITTED_ENTRIES_MAX: usize = 100;
const DELAY_PER_SUBJECT: Duration = Duration::from_millis(20);
/// Attempts to commit while holds keep changing.
const COMMIT_ATTEMPTS_MAX: usize = 8;

/// The right to erase. Requests and retention take turns.
pub(super) struct ErasePermit<'a> {
    job: &'a Job,
    next_batch_at: MutexGuard<'a, Duration>,
    /// Set while a restore repeats what a certificate lists as erased. Any hold on it was placed later.
    pub ignores_holds: bool,
    /// The time of the running request.
    pub requested_at: Option<Time>,
}

impl Job {
    /// Waits for the turn and for the pace, so that the caller can decide just before it commits.
    pub(super) async fn erase_permit(&self) -> ErasePermit<'_> {
        let next_batch_at = self.next_batch_at.lock().await;
        let permit = ErasePermit { job: self, next_batch_at, ignores_holds: false, requested_at: None };
        permit.keep_pace().await;
        permit
    }
}

impl ErasePermit<'_> {
    async fn keep_pace(&self) {
        self.job.sleep(self.next_batch_at.saturating_sub(self.job.uptime())).await;
    }

    /// The holds that apply, for a caller that has just read the `state` row.
    pub async fn coverage(&self, state: &State) -> Result<HoldCoverage<'_>> {
        let privacy = &self.job.privacy;
        let holds =
            if self.ignores_holds { ActiveHolds::default() } else { privacy.active_holds_for(state).await? };
        Ok(HoldCoverage::for_erasure(privacy, holds))
    }

    /// Erases at most [`BATCH_SUBJECTS_MAX`] subjects, except those that a hold covers. Returns the number of those.
    pub async fn erase(&mut self, subjects: &[Subject], cause: ErasureCause) -> Result<u64> {
        if matches!(cause, ErasureCause::Request) {
            self.job.wait_for_snapshots().await;
        }
        self.keep_pace().await;
        let entries = self.commit(subjects, cause).await?;
        self.finish(&entries).await?;
        Ok((subjects.len() - entries.len()) as u64)
    }

    /// Finishes the entries that an earlier job or a failed attempt has left.
    pub async fn resume(&mut self) -> Result<()> {
        let entries = self.job.privacy.state().await?.batch;
        self.finish(&entries).await
    }

    /// The entries are stored only if the holds are still those against which they were checked.
    async fn commit(&self, subjects: &[Subject], cause: ErasureCause) -> Result<Vec<BatchEntry>> {
        let privacy = &self.job.privacy;
        for _ in 0..COMMIT_ATTEMPTS_MAX {
            let seen = privacy.state().await?;
            let coverage = self.coverage(&seen).await?;
            let checks = subjects
                .iter()
                .map(|subject| self.entry_unless_held(&seen, &coverage, subject, cause))
                .collect();
            let entries: Vec<BatchEntry> = try_concurrently(checks).await?.into_iter().flatten().collect();
            if entries.is_empty() {
                return Ok(entries);
            }
            // An evicted node may have an outdated configuration.
            self.job.lease.confirm().await;
            let stored = privacy.update_state(|state| state.commit(&seen, &entries)).await?;
            if entries.iter().all(|entry| stored.batch.contains(entry)) {
                return Ok(entries);
            }
        }
        Err(PrivacyError::Unavailable("legal holds keep changing".into()))
    }

    /// `None` if a hold covers the subject. A hold cannot bring back what is committed or erased.
    async fn entry_unless_held(
        &self,
        state: &State,
        coverage: &HoldCoverage<'_>,
        subject: &Subject,
        cause: ErasureCause,
    ) -> Result<Option<BatchEntry>> {
        let privacy = &self.job.privacy;
        if let Some(entry) = state.batch.iter().find(|entry| entry.subject == *subject) {
            return Ok(Some(entry.clone()));
        }
        let is_erased = match subject {
            Subject::Conversation { session } => privacy.erasure_marker(*session).await?.is_some(),
            Subject::Contact { contact, .. } => {
                privacy.contacts().profile(*contact).await?.is_some_and(|profile| profile.erased)
            }
            Subject::AgentDay { .. } => false,
        };
        let entry = BatchEntry {
            subject: subject.clone(),
            cause: if is_erased { ErasureCause::Repair } else { cause },
            requested_at: self.requested_at,
        };
        let is_held = !is_erased && coverage.covers(subject).await?;
        Ok((!is_held).then_some(entry))
    }

    /// Runs the steps of committed entries, and removes those that are done. Fails if any is not.
    async fn finish(&mut self, entries: &[BatchEntry]) -> Result<()> {
        if entries.is_empty() {
            return Ok(());
        }
        let job = self.job;
        *self.next_batch_at = job.uptime() + DELAY_PER_SUBJECT * entries.len() as u32;
        let stops = concurrently(entries.iter().map(|entry| job.prepare_erasure(entry)).collect()).await;
        let stopped = entries.iter().zip(&stops).filter(|(_, stop)| stop.is_ok());
        let journals: Vec<JournalId> = stopped.filter_map(|(entry, _)| entry.subject.journal()).collect();
        let counted = job.ports.finalize_statistics(journals).await;
        let steps = entries.iter().zip(stops).map(|(entry, stop)| {
            let is_counted = entry.subject.journal().is_none_or(|journal| counted.contains(&journal));
            let uncounted = || step_failed("storing the final statistics", "they are not available yet");
            job.erase(entry, stop.and_then(|()| is_counted.then_some(()).ok_or_else(uncounted)))
        });
        let results = concurrently(steps.collect()).await;
        let done =
            entries.iter().zip(&results).filter_map(|(entry, result)| Some((entry, *result.as_ref().ok()?)));
        let done: Vec<(&BatchEntry, bool)> = done.collect();
        let remove = |state: &mut State| {
            done.iter().for_each(|(entry, was_erased)| state.complete_entry(entry, *was_erased));
            Ok(())
        };
        job.privacy.update_state(remove).await?;
        done.iter().filter(|(_, was_erased)| *was_erased).for_each(|(entry, _)| count_erased(entry));
        results.iter().find_map(|result| result.clone().err()).map_or(Ok(()), Err)
    }
}

impl Job {
    /// Ends a conversation. On request, its values also leave its profile; for retention, profiles have their own
    /// period.
    async fn prepare_erasure(&self, entry: &BatchEntry) -> Result<()> {
        self.stop(&entry.subject).await?;
        if let Subject::Conversation { session } = entry.subject {
            self.store_email_trace(session).await?;
        }
        if let Subject::Conversation { session } = entry.subject
            && entry.cause == ErasureCause::Retention
        {
            self.privacy.keep_links(session).await?;
        }
        let source = &*self.privacy.source;
        let reader = self.privacy.contacts();
        if let Subject::Conversation { session } = entry.subject
            && entry.cause == ErasureCause::Request
            && let (Some(head), Some(_)) = reader.head_and_link(session).await?
        {
            let withdrawn =
                self.eraser.withdraw_values(read_supplied_facts(source, &reader, &head).await?).await;
            withdrawn.map_err(|error| step_failed(format!("updating the contact of {session}"), error))?;
        }
        Ok(())
    }

    async fn stop(&self, subject: &Subject) -> Result<()> {
        match subject {
            // Asking its owner would load it, and an empty journal cannot be erased while it is in memory.
            Subject::Conversation { session } if self.has_no_events(*session).await? => Ok(()),
            Subject::Conversation { session } => {
                let stopped = self.eraser.stop(*session).await;
                stopped
                    .map(drop)
                    .map_err(|error| step_failed(format!("ending conversation {session}"), error))
            }
            Subject::AgentDay { .. } | Subject::Contact { .. } => Ok(()),
        }
    }

    /// Whether the conversation began after a restored backup, or its import was interrupted.
    async fn has_no_events(&self, session: SessionId) -> Result<bool> {
        let source = &self.privacy.source;
        let has_record = reading::end_proof(&*source.rows(), &JournalId::Session(session)).await?.is_some();
        Ok(!has_record && matches!(source.scan(session).await, Ok(None)))
    }

    /// An owner retries a rejected write forever, and its caller sees only a timeout. A delete of a row that never
    /// exists reveals whether the store rejects the timestamp of erasures, and with which error.
    async fn diagnose_error(&self, error: impl Display) -> String {
        let partition = Bytes::from_static(b"erasure probe");
        let clustering = Bytes::new();
        let probe =
            Mutation::Delete { table: Table::Audit, partition, clustering, timestamp: ERASURE_TIMESTAMP };
        match self.privacy.source.rows().write(Batch { mutations: vec![probe] }).await {
            Err(WriteError::Unknown(cause)) => format!("the store does not accept the write: {cause}"),
            Ok(()) | Err(WriteError::Rejected(_)) => error.to_string(),
        }
    }

    /// Returns `false` if the subject turns out to be in use, and is kept.
    async fn erase(&self, entry: &BatchEntry, earlier_steps: Result<()>) -> Result<bool> {
        earlier_steps?;
        match entry.subject.clone() {
            Subject::Conversation { session } => {
                match self.eraser.erase_as_of(JournalId::Session(session), entry.requested_at).await {
                    Ok(_) => Ok(true),
                    Err(error) => Err(step_failed(
                        format!("erasing conversation {session}"),
                        self.diagnose_error(error).await,
                    )),
                }
            }
            Subject::AgentDay { agent, run } => match self.eraser.erase(JournalId::Agent(agent, run)).await {
                Ok(_) => Ok(true),
                Err(RequestError::Rejected(Rejection::SessionOpen)) => Ok(false),
                Err(error) => Err(step_failed("erasing an agent's day", error)),
            },
            Subject::Contact { contact, keep, unused_since, excluded_before } => {
                let erasure = ContactErasure { contact, held_sessions: keep, unused_since, excluded_before };
                match self.eraser.erase_contact(erasure).await {
                    Ok(erased) => Ok(!erased.emptied_profiles.is_empty()),
                    Err(error) => Err(step_failed(
                        format!("erasing contact {contact}"),
                        self.diagnose_error(error).await,
                    )),
                }
            }
        }
    }
}

impl State {
    /// Adds the entries, unless the holds have changed since `seen` was read.
    fn commit(&mut self, seen: &Self, entries: &[BatchEntry]) -> Result<()> {
        if self.holds == seen.holds && self.hold_change_count == seen.hold_change_count {
            let new: Vec<_> = entries.iter().filter(|entry| !self.batch.contains(entry)).cloned().collect();
            if self.batch.len() + new.len() > COMMITTED_ENTRIES_MAX {
                return Err(PrivacyError::Unavailable("earlier erasures keep failing; see the log".into()));
            }
            self.batch.extend(new);
        }
        Ok(())
    }

    /// Removes a finished entry, and counts it for the pass.
    fn complete_entry(&mut self, entry: &BatchEntry, was_erased: bool) {
        let Some(position) = self.batch.iter().position(|known| known == entry) else { return };
        self.batch.remove(position);
        if let Some(pass) =
            self.pass.as_mut().filter(|_| was_erased && entry.cause == ErasureCause::Retention)
        {
            match entry.subject {
                Subject::Conversation { .. } => pass.conversations += 1,
                Subject::Contact { .. } => pass.contacts += 1,
                Subject::AgentDay { .. } => pass.agent_days += 1,
            }
        }
    }
}

fn count_erased(entry: &BatchEntry) {
    let reason = match entry.cause {
        ErasureCause::Request => "request",
        ErasureCause::Retention => "retention",
        ErasureCause::Repair => return,
    };
    let kind = match entry.subject {
        Subject::Conversation { .. } => "conversation",
        Subject::Contact { .. } => "contact",
        Subject::AgentDay { .. } => "agent_day",
    };
    holdfast_metrics::privacy().erased.with_label_values(&[kind, reason]).inc();
}

fn step_failed(step: impl Display, error: impl Display) -> PrivacyError {
    PrivacyError::Unavailable(format!("{step} failed: {error}"))
}
