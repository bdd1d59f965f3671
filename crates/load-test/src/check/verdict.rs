//! The summary line and exit code of `load` and `check`.

use std::fmt;
use std::process::ExitCode;

use super::expect::RunThresholds;
use super::figures::Figures;
use super::findings::{Findings, Kind};
use super::model::Run;

/// The counts of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Verdict {
    /// Messages that were sent at least once.
    pub sent: u64,
    pub acknowledged: u64,
    /// Acknowledged messages that the other side received live.
    pub delivered: u64,
    /// Permanently rejected and never acknowledged.
    pub rejected_messages: u64,
    /// Retried after an unknown outcome.
    pub retried: u64,
    pub lost: u64,
    pub duplicated: u64,
    pub reordered: u64,
    pub changed: u64,
    pub phantoms: u64,
    pub unknown_outcomes: u64,
    pub exposed: u64,
    pub over_capacity: u64,
    pub late_timers: u64,
    pub two_owners: u64,
    /// The p99 of the sessions' pauses. A session's pause is its longest wait for an acknowledgement.
    pub pause_p99_ms: u64,
    /// The longest time without an acknowledgement while a message was pending.
    pub longest_silence_ms: u64,
    /// Temporary and permanent rejections of sends.
    pub rejections: u64,
    pub thresholds: RunThresholds,
}

impl Verdict {
    pub(super) fn of(run: &Run, findings: &Findings, figures: &Figures, thresholds: RunThresholds) -> Self {
        let mut verdict = Self {
            lost: findings.count(Kind::Lost),
            duplicated: findings.count(Kind::Duplicated),
            reordered: findings.count(Kind::Reordered),
            changed: findings.count(Kind::Changed),
            phantoms: findings.count(Kind::Phantom),
            unknown_outcomes: findings.count(Kind::UnknownOutcome),
            exposed: findings.count(Kind::Exposed),
            over_capacity: findings.count(Kind::OverCapacity),
            late_timers: findings.count(Kind::LateTimer),
            two_owners: findings.count(Kind::TwoOwners),
            pause_p99_ms: figures.pause_p99_ms(),
            longest_silence_ms: figures.longest_silence.ms(),
            rejections: figures.rejections.values().sum(),
            thresholds,
            ..Self::default()
        };
        for message in &run.messages {
            verdict.sent += 1;
            verdict.acknowledged += u64::from(message.first_ack.is_some());
            // A staff-only message is not meant to reach the other side.
            let delivered = message.delivered_at.is_some() || message.staff_only;
            verdict.delivered += u64::from(message.first_ack.is_some() && delivered);
            verdict.rejected_messages += u64::from(message.first_ack.is_none() && message.is_rejected);
            verdict.retried += u64::from(message.was_retried);
        }
        verdict
    }

    /// Whether all guarantees held and all thresholds were met.
    #[must_use]
    pub fn is_ok(&self) -> bool {
        let messages = self.lost
            + self.duplicated
            + self.reordered
            + self.changed
            + self.phantoms
            + self.unknown_outcomes;
        let broken = messages + self.exposed + self.over_capacity + self.late_timers + self.two_owners;
        self.sent == self.acknowledged + self.rejected_messages
            && self.delivered == self.acknowledged
            && broken == 0
            && self.missed_thresholds().is_empty()
    }

    /// A description of each missed threshold.
    #[must_use]
    pub fn missed_thresholds(&self) -> Vec<String> {
        let mut missed = Vec::new();
        let thresholds = &self.thresholds;
        if self.acknowledged < thresholds.acknowledged {
            let some = self.acknowledged;
            let all = thresholds.acknowledged;
            missed.push(format!("only {some} messages were acknowledged, {all} were expected"));
        }
        if let Some(limit_ms) = thresholds.longest_gap.filter(|limit_ms| self.longest_silence_ms > *limit_ms)
        {
            missed.push(format!(
                "nothing was acknowledged for {} ms; the limit is {limit_ms}",
                self.longest_silence_ms
            ));
        }
        if thresholds.no_refusals && self.rejections > 0 {
            missed.push(format!("{} sends were rejected; none are allowed", self.rejections));
        }
        missed
    }

    /// 0 for ok, 1 for BROKEN.
    pub fn exit_code(&self) -> ExitCode {
        if self.is_ok() { ExitCode::SUCCESS } else { ExitCode::FAILURE }
    }
}

impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "verdict: {}", if self.is_ok() { "ok" } else { "BROKEN" })?;
        let counts = [
            ("typed", self.sent),
            ("acknowledged", self.acknowledged),
            ("delivered", self.delivered),
            ("refused", self.rejected_messages),
            ("retried", self.retried),
            ("lost", self.lost),
            ("duplicated", self.duplicated),
            ("reordered", self.reordered),
            ("changed", self.changed),
            ("ghosts", self.phantoms),
            ("unknown", self.unknown_outcomes),
            ("exposed", self.exposed),
            ("overloaded", self.over_capacity),
            ("late", self.late_timers),
            ("two_owners", self.two_owners),
            ("pause_p99_ms", self.pause_p99_ms),
        ];
        counts.iter().try_for_each(|(name, count)| write!(f, " {name}={count}"))
    }
}
