//! How handlers record an action: each call writes a log line and a stored entry.
//! A handler describes the action with [`crate::policy::Staff::audit_event`].

use holdfast_api_types::errors::Problem;
use holdfast_api_types::errors::conversions::unavailable;
use holdfast_audit::{Class, Event, Outcome, PendingChange};

use super::ApiState;

impl ApiState {
    /// Records a read, a search or a sign-in. It never waits.
    pub fn audit_access(&self, event: &Event, allowed: bool) {
        self.audit_line(event, allowed);
        self.audit_entry(Class::Access, event, Outcome::done_if(allowed));
    }

    /// Records a rejection that anonymous clients can cause. The stored entries are aggregated by minute.
    pub fn audit_aggregated(&self, event: &Event) {
        self.audit_line(event, false);
        self.audit_log.get().inspect(|log| log.record_aggregated(event));
    }

    /// Records a read that clients repeat by themselves: once an hour for each actor and object, without a log
    /// line.
    pub fn audit_hourly(&self, event: &Event, outcome: Outcome) {
        self.audit_log.get().inspect(|log| log.record_hourly(event, outcome));
    }

    /// Queues an entry, without a log line.
    pub fn audit_entry(&self, class: Class, event: &Event, outcome: Outcome) {
        self.audit_log.get().inspect(|log| log.record(class, event, outcome));
    }

    /// Records a change or an export: stores a `requested` entry, runs `work`, and stores its outcome. If the
    /// first entry cannot be stored, `work` does not run and the result is a 503.
    pub async fn audit_change<T>(
        &self,
        event: Event,
        work: impl Future<Output = Result<T, Problem>>,
    ) -> Result<T, Problem> {
        let change = self.begin_change(event).await?;
        let result = work.await;
        change.finish(outcome_of(&result), None).await;
        result
    }

    /// The first half of [`Self::audit_change`], for a handler that has another error type or learns the
    /// detail from the result.
    pub async fn begin_change(&self, event: Event) -> Result<AuditedChange<'_>, Problem> {
        let stored = match self.audit_log.get() {
            Some(log) => Some(log.begin_change(event.clone()).await.map_err(unavailable)?),
            None => None,
        };
        Ok(AuditedChange { state: self, event, stored })
    }

    fn audit_line(&self, event: &Event, allowed: bool) {
        let separator = if event.object.is_empty() || event.detail.is_empty() { "" } else { " " };
        let subject = format!("{}{separator}{}", event.object, event.detail);
        self.audit(event.actor.clone(), event.action, subject, allowed);
    }
}

/// A change that has been announced in the audit log. If it is dropped, its outcome is recorded as unknown.
#[must_use = "call `finish` with the outcome"]
pub struct AuditedChange<'a> {
    state: &'a ApiState,
    event: Event,
    stored: Option<PendingChange>,
}

impl AuditedChange<'_> {
    /// Records the outcome, with a new detail if one is given.
    pub async fn finish(mut self, outcome: Outcome, detail: Option<String>) {
        if let Some(detail) = &detail {
            self.event.detail.clone_from(detail);
        }
        self.state.audit_line(&self.event, outcome == Outcome::Done);
        if let Some(stored) = self.stored {
            stored.finish(outcome, detail).await;
        }
    }
}

/// The outcome of a handler's result. After a server error, the change may have taken effect.
pub fn outcome_of<T>(result: &Result<T, Problem>) -> Outcome {
    match result {
        Ok(_) => Outcome::Done,
        Err(problem) if problem.code.spec().status >= 500 => Outcome::Unknown,
        Err(_) => Outcome::Rejected,
    }
}

/// The action of reading a conversation's events, over HTTP or on the staff WebSocket.
pub const EVENTS_READ_ACTION: &str = "events_read";
