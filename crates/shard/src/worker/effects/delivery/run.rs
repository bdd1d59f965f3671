//! What the worker keeps in memory about each target of an open session. All of it may be lost. Times are the
//! worker's.

use holdfast_base::types::{Seq, Time};
use holdfast_domain::session::Session;
use holdfast_domain::session::event::{TargetId, TargetKind};
use holdfast_domain::session::input::Input;

use crate::worker::journal::OpenJournal;

/// The targets of one session.
#[derive(Debug, Default)]
pub struct Deliveries(Vec<TargetRun>);

#[derive(Debug)]
pub(super) struct TargetRun {
    pub(super) target: TargetId,
    kind: TargetKind,
    pub(super) status: Status,
    pub(super) pending_report: Option<Box<Input>>,
    pub(super) retry_at: Time,
    /// Since when its next delivery is due, for metrics. A failed attempt knows the time of the event.
    pub(super) due_since: Option<Time>,
    pub(super) webhook: WebhookProgress,
    pub(super) channel: ChannelPace,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Status {
    Idle,
    InFlight,
    /// Until this time; the session may become dormant.
    Waiting(Time),
    /// Until this time at the latest; the session stays in memory.
    WaitingInMemory(Time),
}

/// What a webhook has accepted beyond its last record.
#[derive(Debug, Default)]
pub(super) struct WebhookProgress {
    /// All events up to this one were accepted, or are not for the webhook.
    pub(super) cursor: Seq,
    pub(super) unrecorded_events: usize,
    pub(super) last_attempt_at: Time,
}

/// What delays a channel's next request.
#[derive(Debug, Default)]
pub(super) struct ChannelPace {
    /// The position and part that `retry_at` applies to.
    pub(super) retried_part: (Seq, u32),
    /// The position and part that last had an ambiguous error, and how many it has had.
    pub(super) ambiguous_errors: ((Seq, u32), u32),
    /// The message whose receipt is awaited, and until when.
    pub(super) awaited_receipt: Option<(Seq, Time)>,
    pub(super) typing_sent_at: Option<Time>,
}

impl Deliveries {
    /// Adds runs for new targets, and drops those of removed ones.
    pub(super) fn sync_targets(&mut self, session: &Session) {
        self.0.retain(|run| session.target(run.target).is_some());
        for state in session.targets() {
            if self.0.iter().all(|run| run.target != state.id) {
                self.0.reserve_exact(1);
                self.0.push(TargetRun {
                    target: state.id,
                    kind: state.target.kind,
                    status: Status::Idle,
                    pending_report: None,
                    retry_at: Time(0),
                    due_since: None,
                    webhook: WebhookProgress::default(),
                    channel: ChannelPace::default(),
                });
            }
        }
    }

    pub(super) fn runs(&mut self) -> impl Iterator<Item = &mut TargetRun> {
        self.0.iter_mut()
    }

    pub(super) fn channel_run(&mut self) -> Option<&mut TargetRun> {
        self.runs().find(|run| run.kind == TargetKind::Channel)
    }

    pub(super) fn is_due(&self, target: TargetId) -> bool {
        self.0.iter().any(|run| run.target == target && run.due_since.is_some())
    }

    /// Whether a delivery keeps the session in memory.
    pub fn is_busy(&self) -> bool {
        self.0.iter().any(|run| matches!(run.status, Status::InFlight | Status::WaitingInMemory(_)))
    }

    /// When the next step is due.
    pub fn wake_at(&self) -> Option<Time> {
        let due = |run: &TargetRun| match run.status {
            Status::Waiting(at) | Status::WaitingInMemory(at) => Some(at),
            Status::Idle | Status::InFlight => None,
        };
        self.0.iter().filter_map(due).min()
    }

    /// Whether a customer could get a duplicate if this owner ended now. A webhook's consumer drops
    /// duplicates.
    pub fn has_unrecorded_request(&self) -> bool {
        self.0.iter().any(|run| run.kind != TargetKind::Webhook && run.is_unrecorded())
    }
}

impl ChannelPace {
    /// Counts an ambiguous error of this position and part, and returns their number.
    pub(super) fn count_ambiguous(&mut self, request: (Seq, u32)) -> u32 {
        let before = if self.ambiguous_errors.0 == request { self.ambiguous_errors.1 } else { 0 };
        self.ambiguous_errors = (request, before + 1);
        self.ambiguous_errors.1
    }
}

impl TargetRun {
    fn is_unrecorded(&self) -> bool {
        self.status == Status::InFlight || self.pending_report.is_some()
    }
}

impl OpenJournal {
    /// Whether a request to the channel has started and its outcome is not appended yet. Its receipt or echo
    /// can arrive before the provider's id is known.
    pub fn is_sending(&self) -> bool {
        self.deliveries.0.iter().any(|run| run.kind == TargetKind::Channel && run.is_unrecorded())
    }
}
