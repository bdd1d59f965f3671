//! Finds expired conversations, contacts and agents' days, and erases them.

use holdfast_base::types::{AgentId, ContactId, JournalId, SessionId, Time};
use holdfast_domain::session::RecordState;
use holdfast_domain::stored::decode_agent;
use holdfast_history::records::next_month as next_record_month;
use holdfast_history::related::Relation;
use holdfast_store::contacts::HistoryQuery;
use holdfast_store::reading::{self, EndProof};

use super::Job;
use super::batch::BATCH_SUBJECTS_MAX;
use crate::hold_list::ActiveHolds;
use crate::holds::HoldCoverage;
use crate::retention::lists::{MonthList, month_starts};
use crate::rows::{ErasureCause, FinishedMonth, Rule, Scope, Subject};
use crate::{CONCURRENCY, DAY_MS, Privacy, PrivacyError, Result, concurrently};

const ROWS_PER_PAGE: usize = 500;
/// How long a month with held conversations is skipped if no hold is released. A split of contacts can also
/// end a hold's coverage.
const HELD_MONTH_SKIP_MS: u64 = 30 * DAY_MS;
/// Below this level the upgrade can be rolled back, which would not bring deleted emails back.
const MAILBOX_RETENTION_LEVEL: u32 = 7;
const LOGGED_FAILURES_MAX: u64 = 10;

/// Something to erase if its last activity is before the cutoff.
type ExpiryCandidate = (Subject, Time);

/// What retention does with a conversation or a contact.
enum Verdict {
    /// It is erased, or was never stored.
    Gone,
    /// It is in use or not old enough.
    Kept,
    Held,
    Expired(ExpiryCandidate),
}

pub(super) struct PassRun<'a> {
    job: &'a Job,
    pub held_count: u64,
    pub failed_count: u64,
    /// Counts what was not erased for a reason other than a hold or a failure.
    kept_count: u64,
}

impl<'a> PassRun<'a> {
    /// A pass that has found nothing yet.
    pub const fn new(job: &'a Job) -> Self {
        Self { job, held_count: 0, failed_count: 0, kept_count: 0 }
    }

    /// Applies one rule. A failure is counted and logged, so that it does not keep the other rules from
    /// running.
    pub async fn expire(&mut self, scope: &Scope) {
        if let Err(error) = self.try_expire(scope).await {
            self.record_failure(&error);
        }
    }

    async fn try_expire(&mut self, scope: &Scope) -> Result<()> {
        let Some(cutoff) = self.job.current_cutoff(scope).await? else { return Ok(()) };
        match scope {
            Scope::Service(service) => self.expire_conversations(scope, service, cutoff).await,
            Scope::Contacts => self.expire_contacts(cutoff).await,
            Scope::AgentDays => self.expire_agent_days(cutoff).await,
            Scope::Audit => {
                self.job.lease.confirm().await;
                self.job.ports.expire_audit(cutoff).await.map_err(PrivacyError::Unavailable)
            }
        }
    }

    fn record_failure(&mut self, error: &PrivacyError) {
        self.failed_count += 1;
        if self.failed_count <= LOGGED_FAILURES_MAX {
            tracing::warn!(%error, "retention skipped some data; the next pass retries it");
        }
    }

    /// Counts the verdicts, and erases what has expired. Agents' days stop at a failure, which would leave a
    /// gap.
    async fn apply_verdicts(&mut self, scope: &Scope, verdicts: Vec<Result<Verdict>>) -> Result<()> {
        let mut expired = Vec::new();
        for verdict in verdicts {
            match verdict {
                Ok(Verdict::Gone) => {}
                Ok(Verdict::Kept) => self.kept_count += 1,
                Ok(Verdict::Held) => self.held_count += 1,
                Ok(Verdict::Expired(found)) => expired.push(found),
                Err(error) => self.record_failure(&error),
            }
        }
        for batch in expired.chunks(BATCH_SUBJECTS_MAX) {
            let mut permit = self.job.erase_permit().await;
            let cutoff = self.job.current_cutoff(scope).await?;
            let still_expired = batch.iter().filter(|(_, last)| cutoff.is_some_and(|cutoff| *last < cutoff));
            let subjects: Vec<Subject> = still_expired.map(|(subject, _)| subject.clone()).collect();
            self.kept_count += (batch.len() - subjects.len()) as u64;
            match permit.erase(&subjects, ErasureCause::Retention).await {
                Ok(held) => self.held_count += held,
                Err(error) if *scope == Scope::AgentDays => return Err(error),
                Err(error) => self.record_failure(&error),
            }
        }
        Ok(())
    }

    /// Whether the rule still deletes. Asking also keeps the trusted time current during a long walk.
    async fn may_continue(&self, scope: &Scope) -> Result<bool> {
        Ok(self.job.current_cutoff(scope).await?.is_some())
    }

    async fn expire_conversations(&mut self, scope: &Scope, service: &str, cutoff: Time) -> Result<()> {
        let job = self.job;
        let privacy = &self.job.privacy;
        let rule = privacy.read::<Rule>(scope.key()).await?;
        let releases = privacy.state().await?.release_count;
        let (Rule { import_count: imports, finished_months: finished, .. }, read_at) =
            (rule.unwrap_or_default(), privacy.now());
        let is_valid = |month: &FinishedMonth| {
            let is_recent = read_at.0.abs_diff(month.read_at.0) < HELD_MONTH_SKIP_MS;
            month.held_at_release.is_none_or(|seen| seen == releases && is_recent)
        };
        let mut finished: Vec<FinishedMonth> = finished.into_iter().filter(is_valid).collect();
        for start in month_starts(cutoff) {
            if finished.iter().any(|month| month.start == start) {
                continue;
            }
            let before = (self.held_count, self.kept_count + self.failed_count);
            let mut has_rows = false;
            let mut list = MonthList::new(service, start, (None, cutoff), ROWS_PER_PAGE);
            while let Some(page) = list.next_page(&*privacy.source.rows()).await? {
                if page.is_empty() {
                    continue;
                }
                if !self.may_continue(scope).await? {
                    return Ok(());
                }
                let coverage = HoldCoverage::new(privacy, privacy.active_holds().await?);
                let decide =
                    |session: &SessionId| job.decide_conversation(&coverage, *session, service, cutoff);
                let verdicts = concurrently(page.iter().map(decide).collect()).await;
                self.apply_verdicts(scope, verdicts).await?;
                if privacy.source.center().level >= MAILBOX_RETENTION_LEVEL {
                    // After a failure the month is not finished, so the next pass finds the traces again.
                    job.delete_emails(&page, None).await.unwrap_or_else(|error| self.record_failure(&error));
                }
                has_rows = true;
            }
            // A list row is written a moment after its conversation began.
            if self.kept_count + self.failed_count == before.1
                && next_record_month(start).plus(DAY_MS) <= cutoff
            {
                let held_at_release = (self.held_count > before.0).then_some(releases);
                finished.push(FinishedMonth { start, held_at_release, read_at });
            }
            if has_rows {
                job.store_finished_months(scope, imports, &finished).await?;
            }
        }
        job.store_finished_months(scope, imports, &finished).await
    }

    async fn expire_contacts(&mut self, cutoff: Time) -> Result<()> {
        // Until then, a contact can appear to have no conversations.
        self.job.privacy.require_backfill().await?;
        let reader = self.job.privacy.contacts();
        let mut unread: Vec<(u8, Option<ContactId>)> = (0..=u8::MAX).map(|bucket| (bucket, None)).collect();
        let mut found = Vec::new();
        while !unread.is_empty() {
            let round = unread.split_off(unread.len().saturating_sub(CONCURRENCY));
            let reads: Vec<_> =
                round.iter().map(|(bucket, after)| reader.changed_before(*bucket, *after, cutoff)).collect();
            let pages = concurrently(reads).await;
            for ((bucket, _), page) in round.into_iter().zip(pages) {
                let (contacts, next) = match page {
                    Ok(page) => page,
                    Err(error) => {
                        self.expire_contact_page(&found, cutoff).await?;
                        return Err(error.into());
                    }
                };
                // A batch takes several Paxos rounds, and a bucket often has only one expired contact.
                found.extend(contacts);
                if found.len() >= BATCH_SUBJECTS_MAX
                    && !self.expire_contact_page(&std::mem::take(&mut found), cutoff).await?
                {
                    return Ok(());
                }
                unread.extend(next.map(|after| (bucket, Some(after))));
            }
        }
        if !found.is_empty() {
            self.expire_contact_page(&found, cutoff).await?;
        }
        Ok(())
    }

    /// Returns whether the rule still deletes.
    async fn expire_contact_page(&mut self, contacts: &[ContactId], cutoff: Time) -> Result<bool> {
        let job = self.job;
        let holds = self.job.privacy.active_holds().await?;
        let decide = |contact: &ContactId| job.decide_contact(&holds, *contact, cutoff);
        let verdicts = concurrently(contacts.iter().map(decide).collect()).await;
        self.apply_verdicts(&Scope::Contacts, verdicts).await?;
        self.may_continue(&Scope::Contacts).await
    }

    async fn expire_agent_days(&mut self, cutoff: Time) -> Result<()> {
        let job = self.job;
        let mut verdicts = Vec::new();
        for agent in job.privacy.source.agents().await? {
            match job.privacy.expired_days(&agent, cutoff, usize::MAX).await {
                Ok(days) => verdicts.extend(days.into_iter().map(|day| Ok(Verdict::Expired(day)))),
                Err(error) => self.record_failure(&error),
            }
            if verdicts.len() >= BATCH_SUBJECTS_MAX {
                self.apply_verdicts(&Scope::AgentDays, std::mem::take(&mut verdicts)).await?;
            }
        }
        self.apply_verdicts(&Scope::AgentDays, verdicts).await
    }
}

impl Job {
    /// An import since `imports` was read may have added conversations to these months.
    async fn store_finished_months(
        &self,
        scope: &Scope,
        imports: u64,
        finished: &[FinishedMonth],
    ) -> Result<()> {
        let store = |rule: Option<Rule>| {
            Ok(rule
                .filter(|rule| rule.import_count == imports)
                .map(|rule| Rule { finished_months: finished.to_vec(), ..rule }))
        };
        self.privacy.update(scope.key(), store).await.map(drop)
    }

    async fn decide_conversation(
        &self,
        coverage: &HoldCoverage<'_>,
        id: SessionId,
        service: &str,
        cutoff: Time,
    ) -> Result<Verdict> {
        let privacy = &self.privacy;
        let Some(head) = privacy.contacts().head(id).await? else { return Ok(Verdict::Gone) };
        if head.service != service {
            return Ok(Verdict::Gone);
        }
        let last = head.last_event_at.max(head.closed_at.unwrap_or_default());
        if head.state != RecordState::Closed || last >= cutoff {
            return Ok(Verdict::Kept);
        }
        // Without a record, it either still has deliveries to make or is the rest of an interrupted import.
        if reading::end_proof(&*privacy.source.rows(), &JournalId::Session(id)).await?.is_none()
            && privacy.source.scan(id).await?.is_some()
        {
            return Ok(Verdict::Kept);
        }
        let is_held = coverage.covers_session(id).await?;
        Ok(if is_held {
            Verdict::Held
        } else {
            Verdict::Expired((Subject::Conversation { session: id }, last))
        })
    }

    /// The directory checks again under its locks that no member has a conversation or a later change.
    async fn decide_contact(&self, holds: &ActiveHolds, id: ContactId, cutoff: Time) -> Result<Verdict> {
        let privacy = &self.privacy;
        let reader = self.privacy.contacts();
        let Some(contact) = reader.stored_contact(id).await?.filter(|contact| contact.id() == id) else {
            return Ok(Verdict::Gone);
        };
        let units = contact.profiles().iter().flat_map(|profile| profile.units.clone()).collect();
        let history = reader
            .history(&contact, &HistoryQuery { units, limit: 1, cursor: None, include_items: false })
            .await?;
        if !history.entries.is_empty() {
            return Ok(Verdict::Kept);
        }
        // Erasure finds the forwards of its expired conversations through it.
        let sources = privacy.expired_sources(&contact).await?;
        if privacy.related(sources, &[Relation::Forward]).await?.iter().any(|it| !it.head.erased) {
            return Ok(Verdict::Kept);
        }
        if HoldCoverage::new(privacy, holds.clone()).covers_contact(id).await? {
            return Ok(Verdict::Held);
        }
        let subject = Subject::Contact {
            contact: id,
            keep: Vec::new(),
            unused_since: Some(cutoff),
            excluded_before: None,
        };
        Ok(Verdict::Expired((subject, cutoff.shifted(-1))))
    }
}

impl Privacy {
    /// An agent's days that ended before the cutoff, except the newest archived one: the next day starts from
    /// it. Returns at most `limit`.
    pub(crate) async fn expired_days(
        &self,
        agent: &AgentId,
        cutoff: Time,
        limit: usize,
    ) -> Result<Vec<(Subject, Time)>> {
        let mut run = self.first_unerased_day(agent).await?;
        let mut days = Vec::new();
        let mut proof = self.day_proof(agent, run).await?;
        while let Some(current) = proof {
            proof = self.day_proof(agent, run + 1).await?;
            if let EndProof::Record(record) = current {
                let day = decode_agent(&record.state).map_err(|error| {
                    PrivacyError::Unavailable(format!(
                        "day {run} of agent {} cannot be decoded: {error}",
                        agent.0
                    ))
                })?;
                if proof.is_none() || days.len() >= limit || day.last_event_at() >= cutoff {
                    break;
                }
                days.push((Subject::AgentDay { agent: agent.clone(), run }, day.last_event_at()));
            }
            run += 1;
        }
        Ok(days)
    }

    /// Days are committed oldest first and without gaps, so the markers are searched by doubling and halving.
    async fn first_unerased_day(&self, agent: &AgentId) -> Result<u32> {
        let is_erased = move |run: u32| async move {
            self.day_proof(agent, run).await.map(|proof| matches!(proof, Some(EndProof::Erased(_))))
        };
        reading::first_failing_run(1, is_erased).await
    }

    async fn day_proof(&self, agent: &AgentId, run: u32) -> Result<Option<EndProof>> {
        Ok(reading::end_proof(&*self.source.rows(), &JournalId::Agent(agent.clone(), run)).await?)
    }
}
