//! Sends a session's published events to its delivery targets (protocol rules D1 to D6). Each target has one
//! attempt in flight. What to send follows from the session's state, and only the time of the next retry is
//! kept in memory, so a new owner resumes from the journal alone.
//!
//! | Module | Purpose |
//! |---|---|
//! | `run` | The state of a target in memory |
//! | `channel`, `webhook`, `notification` | The next step for each kind, and what follows from an outcome |
//! | `backoff` | When to retry |
//! | `source` | Reads the events that an attempt sends |
//! | `meter` | Metrics and logs |

mod backoff;
mod channel;
mod meter;
mod notification;
mod run;
mod source;
mod webhook;

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::limits;
use holdfast_base::types::{MessageId, SessionId, Time};
use holdfast_config::center::Center;
use holdfast_domain::session::event::{
    Actor, DeliveryRecorded, RemoveDeliveryTarget, TargetId, TargetKind, TargetRemoval,
};
use holdfast_domain::session::input::{Act, ActRequest, Input};
use holdfast_domain::session::{NextSend, Phase, Session, TargetState};
use holdfast_shard_api::messaging::delivery::{Attempt, Outcome, Payload};
use holdfast_shard_api::outbound::OutboundPort;
use holdfast_store::rows::BoxFuture;

pub(crate) use self::meter::{
    PendingGauges, forget_removed_destinations, record_delivery_metrics, record_receipt_metrics,
};
pub(crate) use self::run::Deliveries;
use self::run::{Status, TargetRun};
use crate::worker::journal::{Journals, OpenJournal, StageTrigger};
use crate::worker::{Completion, JournalKey, Worker};

/// How long a shard release waits for in-flight delivery requests, in milliseconds. Their outcome would
/// otherwise be unknown.
const DRAIN_TIMEOUT_MS: u64 = 2_000;
/// A session stays in memory for a retry that is due within this many milliseconds.
const RETRY_IN_MEMORY_MS: u64 = 2_000;

/// The next step for a target. All times are on the worker's clock.
enum Plan {
    Idle,
    /// Nothing until this time, and the session may become dormant.
    Wait(Time),
    WaitInMemory(Time),
    AwaitPublication,
    Report(Box<Input>),
    Attempt,
}

pub(crate) struct FinishedAttempt {
    target: TargetId,
    result: AttemptResult,
}

enum AttemptResult {
    Channel(NextSend, Outcome),
    Webhook(webhook::BatchResult),
    Notification(notification::CoveredRange, Outcome),
}

struct DeliveryContext<'a> {
    journal: &'a OpenJournal,
    session: &'a Session,
    state: &'a TargetState,
    center: Arc<Center>,
    /// The worker's time.
    now: Time,
}

impl DeliveryContext<'_> {
    /// Converts a time from the journal's clock to the worker's clock.
    const fn worker_time(&self, at: Time) -> Time {
        at.shifted(-self.journal.clock_offset)
    }

    /// Whether all events that have been applied to the session's state are published.
    fn is_published(&self) -> bool {
        self.journal.window.published() == self.journal.window.last_seq()
    }
}

/// Makes the attempts for one target, outside the worker's loop.
struct TargetSender {
    port: Arc<dyn OutboundPort>,
    session: SessionId,
    service: String,
    name: String,
    center: Arc<Center>,
    live_nodes: u32,
}

impl TargetSender {
    fn send(&self, payload: Payload) -> BoxFuture<Outcome> {
        self.port.deliver(Attempt {
            session: self.session,
            service: self.service.clone(),
            target_name: self.name.clone(),
            center: self.center.clone(),
            live_nodes: self.live_nodes,
            payload,
        })
    }
}

/// The input that records a delivery outcome. `id` is stored only if `record` has a provider's id.
fn outcome_input(record: DeliveryRecorded, id: Option<MessageId>) -> Box<Input> {
    system_input(Act::RecordDelivery(record), id)
}

fn removal_input(state: &TargetState, reason: TargetRemoval) -> Box<Input> {
    let remove = RemoveDeliveryTarget { kind: state.target.kind, id: Some(state.id), device: None, reason };
    system_input(Act::RemoveDeliveryTarget(remove), None)
}

pub(super) fn system_input(act: Act, id: Option<MessageId>) -> Box<Input> {
    let id = id.unwrap_or_else(|| MessageId(String::new()));
    Box::new(Input::Request(ActRequest { by: Actor::System, id, known_seq: None, act }))
}

impl Worker {
    /// Takes the next step for every target that has no attempt in flight.
    pub(crate) fn run_deliveries(&mut self, journal: &mut OpenJournal) {
        if !journal.session().is_some_and(Session::has_had_targets) || journal.gauge.is_quarantined() {
            return;
        }
        let mut deliveries = std::mem::take(&mut journal.deliveries);
        journal.session().into_iter().for_each(|session| deliveries.sync_targets(session));
        for run in deliveries.runs() {
            self.advance_run(journal, run);
        }
        self.update_backlog_metrics(journal, &mut deliveries);
        journal.deliveries = deliveries;
    }

    fn advance_run(&mut self, journal: &mut OpenJournal, run: &mut TargetRun) {
        if run.status == Status::InFlight {
            return;
        }
        let blocked = Status::WaitingInMemory(self.now().plus(limits::RESEND_INTERVAL_MS));
        if run.pending_report.as_deref().is_some_and(|report| !self.append_report(journal, report)) {
            run.status = blocked;
            return;
        }
        run.pending_report = None;
        let plan = self.plan_delivery(journal, run);
        if journal.stage.is_unloading() && !matches!(plan, Plan::Idle | Plan::Wait(_)) {
            // If it is too late to keep the session, its stored wake-up loads it again.
            journal.stage.advance(StageTrigger::Input);
            if journal.stage.is_unloading() {
                return;
            }
        }
        run.status = match plan {
            Plan::Idle => Status::Idle,
            Plan::Wait(until) => Status::Waiting(until),
            Plan::WaitInMemory(until) => Status::WaitingInMemory(until),
            Plan::AwaitPublication => {
                self.ensure_claimed(journal);
                blocked
            }
            Plan::Report(report) => {
                // Publishing the report triggers the next step. If it cannot be appended now, it is planned
                // again.
                self.append_report(journal, &report);
                blocked
            }
            Plan::Attempt if self.stopping.is_some() => blocked,
            Plan::Attempt => self.start_attempt(journal, run).map_or(blocked, |()| Status::InFlight),
        };
    }

    fn delivery_context<'a>(
        &self,
        journal: &'a OpenJournal,
        target: TargetId,
    ) -> Option<DeliveryContext<'a>> {
        let session = journal.session()?;
        let center = self.services.centers.current();
        let now = self.now();
        Some(DeliveryContext { journal, session, state: session.target(target)?, center, now })
    }

    fn plan_delivery(&self, journal: &OpenJournal, run: &TargetRun) -> Plan {
        let Some(at) = self.delivery_context(journal, run.target) else { return Plan::Idle };
        let pending = at.session.pending_deliveries().find(|(state, _)| state.id == run.target);
        let Some((state, not_before)) = pending else { return Plan::Idle };
        let status = self.services.status.get();
        if let Some(failure) = status.restored_at.and_then(|restored| channel::fail_restored(&at, restored)) {
            return Plan::Report(failure);
        }
        if status.is_held() {
            return Plan::WaitInMemory(at.now.plus(limits::RESEND_INTERVAL_MS));
        }
        if at.center.version < at.session.config_version() {
            // The destination may be missing only because this node has not yet loaded the configuration
            // version that the session uses.
            return Plan::WaitInMemory(at.now.plus(limits::RESEND_INTERVAL_MS));
        }
        match state.target.kind {
            TargetKind::Channel => self.plan_channel(&at, run),
            TargetKind::Webhook => self.plan_webhook(&at, run),
            TargetKind::Push | TargetKind::Email => notification::plan(&at, run, not_before),
        }
    }

    fn start_attempt(&mut self, journal: &OpenJournal, run: &mut TargetRun) -> Option<()> {
        let at = self.delivery_context(journal, run.target)?;
        let sender = TargetSender {
            port: self.services.outbound.clone(),
            session: at.session.id(),
            service: at.session.service().to_owned(),
            name: at.state.target.name.clone(),
            center: at.center.clone(),
            live_nodes: self.services.levels.live_node_count(),
        };
        let attempt = match at.state.target.kind {
            TargetKind::Channel => self.attempt_channel(&at, sender)?,
            TargetKind::Webhook => self.attempt_webhook(&at, run, sender)?,
            TargetKind::Push | TargetKind::Email => self.attempt_notification(&at, sender)?,
        };
        let key = journal.key();
        let target = run.target;
        self.spawn_completion(async move {
            Completion::DeliveryEnded(key, Box::new(FinishedAttempt { target, result: attempt.await }))
        });
        Some(())
    }

    /// Decides and appends a report, bypassing the queue of inputs: it must neither be dropped when the store
    /// is busy, nor count as a duplicate. Returns false if that is not possible now.
    pub(super) fn append_report(&mut self, journal: &mut OpenJournal, report: &Input) -> bool {
        if !Self::accepts_changes(journal) || journal.stage.is_unloading() {
            return false;
        }
        let now = self.time_of(journal);
        let Ok(decision) = self.decide(journal, report, now) else { return false };
        self.append_session(journal, decision.drafts, now);
        true
    }

    pub(crate) fn on_delivery_finished(
        &mut self,
        journals: &mut Journals,
        key: &JournalKey,
        finished: FinishedAttempt,
    ) {
        let Some(journal) = journals.get_open(key) else { return };
        let mut deliveries = std::mem::take(&mut journal.deliveries);
        let run =
            deliveries.runs().find(|run| run.target == finished.target && run.status == Status::InFlight);
        if let Some(run) = run {
            run.status = Status::WaitingInMemory(self.now());
            let at = self.delivery_context(journal, finished.target);
            run.pending_report = at.and_then(|at| match finished.result {
                AttemptResult::Channel(send, outcome) => self.on_channel_outcome(&at, run, &send, outcome),
                AttemptResult::Webhook(batch) => self.on_webhook_result(&at, run, batch),
                AttemptResult::Notification(range, outcome) => {
                    self.on_notification_outcome(&at, run, range, outcome)
                }
            });
        }
        journal.deliveries = deliveries;
        self.run_deliveries(journal);
        self.after_change(journal);
    }

    /// Whether the session has stopped and waits only for webhook deliveries. Such a session may become
    /// dormant without first being idle for the usual time.
    pub(crate) fn waits_only_for_webhooks(journal: &OpenJournal) -> bool {
        journal.deliveries.wake_at().is_some()
            && journal.session().is_some_and(|own| own.phase() == Phase::Stopped)
    }

    /// Whether a retry is due so soon that going dormant would not be worth the store writes.
    pub(crate) fn is_retry_near(&self, journal: &OpenJournal) -> bool {
        journal.deliveries.wake_at().is_some_and(|at| at < self.now().plus(RETRY_IN_MEMORY_MS))
    }

    /// A session that a wake-up loads for a delivery becomes dormant again as soon as the attempt is over.
    pub(crate) fn skip_grace_after_wakeup(&self, journal: &mut OpenJournal) {
        let is_pending =
            journal.session().is_some_and(|session| session.pending_deliveries().next().is_some());
        if is_pending && self.fired_wakeups.contains_key(&journal.key()) {
            journal.last_used_at = Time(0);
        }
    }

    /// Records the progress of webhook deliveries before the shard is released. Returns the extra time that
    /// the release may take to wait for in-flight requests.
    pub(crate) fn begin_draining(&mut self, journals: &mut Journals) -> Duration {
        journals.all_open().for_each(|journal| self.run_deliveries(journal));
        if !journals.all_open().any(|journal| journal.has_unrecorded_request()) {
            return Duration::ZERO;
        }
        self.is_draining = true;
        let over = self.services.runtime.sleep(Duration::from_millis(DRAIN_TIMEOUT_MS));
        self.spawn_completion(async move {
            over.await;
            Completion::DrainTimedOut
        });
        Duration::from_millis(DRAIN_TIMEOUT_MS)
    }
}
