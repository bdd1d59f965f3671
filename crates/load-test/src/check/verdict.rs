//! The summary line and exit code of `load` and `check`.

use std::fmt;
use std::process::ExitCode;

use super::expect::Expect;
use super::figures::Figures;
use super::findings::{Findings, Kind};
use super::model::Run;

/// The counts of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Verdict {
    /// Messages that were sent at least once.
    pub typed: u64,
    /// Messages that were acknowledged.
    pub acknowledged: u64,
    /// Acknowledged messages that the other side received live.
    pub delivered: u64,
    /// Permanently rejected and never acknowledged.
    pub refused: u64,
    /// Retried after an unknown outcome.
    pub retried: u64,
    /// See [`Kind::Lost`].
    pub lost: u64,
    /// See [`Kind::Duplicated`].
    pub duplicated: u64,
    /// See [`Kind::Reordered`].
    pub reordered: u64,
    /// See [`Kind::Changed`].
    pub changed: u64,
    /// See [`Kind::Ghost`].
    pub ghosts: u64,
    /// Neither acknowledged nor rejected.
    pub unknown: u64,
    /// See [`Kind::Exposed`].
    pub exposed: u64,
    /// See [`Kind::Overloaded`].
    pub overloaded: u64,
    /// See [`Kind::Late`].
    pub late: u64,
    /// See [`Kind::TwoOwners`].
    pub two_owners: u64,
    /// The p99 of the sessions' pauses. A session's pause is its longest wait for an acknowledgement.
    pub pause_p99_ms: u64,
    /// The longest time without an acknowledgement while a message was pending.
    pub gap_ms: u64,
    /// Temporary and permanent rejections of sends.
    pub refusals: u64,
    /// The run's thresholds.
    pub expect: Expect,
}

impl Verdict {
    pub(super) fn of(run: &Run, findings: &Findings, figures: &Figures, expect: Expect) -> Self {
        let mut verdict = Self {
            lost: findings.count(Kind::Lost),
            duplicated: findings.count(Kind::Duplicated),
            reordered: findings.count(Kind::Reordered),
            changed: findings.count(Kind::Changed),
            ghosts: findings.count(Kind::Ghost),
            unknown: findings.count(Kind::Unknown),
            exposed: findings.count(Kind::Exposed),
            overloaded: findings.count(Kind::Overloaded),
            late: findings.count(Kind::Late),
            two_owners: findings.count(Kind::TwoOwners),
            pause_p99_ms: figures.pause_p99_ms(),
            gap_ms: figures.silence.ms(),
            refusals: figures.refusals.values().sum(),
            expect,
            ..Self::default()
        };
        for message in &run.messages {
            verdict.typed += 1;
            verdict.acknowledged += u64::from(message.acked.is_some());
            // A staff-only message is not meant to reach the other side.
            let delivered = message.shown.is_some() || message.staff_only;
            verdict.delivered += u64::from(message.acked.is_some() && delivered);
            verdict.refused += u64::from(message.acked.is_none() && message.refused);
            verdict.retried += u64::from(message.retried);
        }
        verdict
    }

    /// Whether all guarantees held and all thresholds were met.
    #[must_use]
    pub fn is_ok(&self) -> bool {
        let messages =
            self.lost + self.duplicated + self.reordered + self.changed + self.ghosts + self.unknown;
        let broken = messages + self.exposed + self.overloaded + self.late + self.two_owners;
        self.typed == self.acknowledged + self.refused
            && self.delivered == self.acknowledged
            && broken == 0
            && self.missed().is_empty()
    }

    /// A description of each missed threshold.
    #[must_use]
    pub fn missed(&self) -> Vec<String> {
        let mut missed = Vec::new();
        let expect = &self.expect;
        if self.acknowledged < expect.acknowledged {
            let some = self.acknowledged;
            let all = expect.acknowledged;
            missed.push(format!("only {some} messages were acknowledged, {all} were expected"));
        }
        if let Some(most) = expect.longest_gap.filter(|most| self.gap_ms > *most) {
            missed.push(format!("nothing was acknowledged for {} ms; the limit is {most}", self.gap_ms));
        }
        if expect.no_refusals && self.refusals > 0 {
            missed.push(format!("{} sends were rejected; none are allowed", self.refusals));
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
            ("typed", self.typed),
            ("acknowledged", self.acknowledged),
            ("delivered", self.delivered),
            ("refused", self.refused),
            ("retried", self.retried),
            ("lost", self.lost),
            ("duplicated", self.duplicated),
            ("reordered", self.reordered),
            ("changed", self.changed),
            ("ghosts", self.ghosts),
            ("unknown", self.unknown),
            ("exposed", self.exposed),
            ("overloaded", self.overloaded),
            ("late", self.late),
            ("two_owners", self.two_owners),
            ("pause_p99_ms", self.pause_p99_ms),
        ];
        counts.iter().try_for_each(|(name, count)| write!(f, " {name}={count}"))
    }
}
