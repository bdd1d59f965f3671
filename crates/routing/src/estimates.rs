//! Queue positions and estimated waits. An estimate is the position times the mean interval between the
//! queue's recent answers, on a clock that runs only while somebody waits in it.
//!
//! The matchmaker does not see acceptances. It counts an offer as an answer, and retracts that if the
//! conversation returns because the offer was declined or missed.

use std::collections::{BTreeMap, VecDeque};

use holdfast_base::types::routing::WaitEstimate;
use holdfast_base::types::{SessionId, Time};

use super::{Matchmaker, saturating_u32};

const MEAN_INTERVAL_COUNT: usize = 20;
/// An estimate needs two answers within this many milliseconds.
const RECENT_WINDOW_MS: u64 = 3_600_000;

#[derive(Clone, Copy, Debug)]
struct Answer {
    session: SessionId,
    at: Time,
    busy_ms: u64,
}

#[derive(Clone, Debug, Default)]
struct AnswerLog {
    /// Milliseconds during which somebody waited, up to `running_since`.
    busy_ms: u64,
    running_since: Option<Time>,
    /// Oldest first.
    answers: VecDeque<Answer>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct AnswerRates(BTreeMap<String, AnswerLog>);

impl AnswerRates {
    pub(super) fn start_clock(&mut self, queue: &str, now: Time) {
        self.0.entry(queue.to_owned()).or_default().running_since.get_or_insert(now);
    }

    pub(super) fn stop_clock(&mut self, queue: &str, now: Time) {
        if let Some(log) = self.0.get_mut(queue) {
            log.busy_ms += log.running_since.take().map_or(0, |since| now.since(since));
        }
    }

    pub(super) fn record_answer(&mut self, queue: &str, session: SessionId, now: Time) {
        let Some(log) = self.0.get_mut(queue) else { return };
        if log.answers.len() > MEAN_INTERVAL_COUNT {
            log.answers.pop_front();
        }
        let clock = log.busy_ms + log.running_since.map_or(0, |since| now.since(since));
        log.answers.push_back(Answer { session, at: now, busy_ms: clock });
    }

    /// Drops the answers if none is recent. Messages keep the clock running overnight, and the night must not
    /// count as an interval between answers.
    pub(super) fn forget_stale(&mut self, queue: &str, now: Time) {
        if let Some(log) = self.0.get_mut(queue)
            && log.answers.back().is_some_and(|last| now.since(last.at) > RECENT_WINDOW_MS)
        {
            log.answers.clear();
        }
    }

    pub(super) fn retract(&mut self, queue: &str, session: SessionId) {
        let Some(log) = self.0.get_mut(queue) else { return };
        if let Some(index) = log.answers.iter().rposition(|answer| answer.session == session) {
            log.answers.remove(index);
        }
    }

    pub(super) fn retain(&mut self, keep: impl Fn(&str) -> bool) {
        self.0.retain(|queue, _| keep(queue));
    }

    /// A function from a position in the queue to its estimate.
    fn estimator(&self, queue: &str, now: Time) -> impl Fn(u32) -> WaitEstimate + use<> {
        let rate = self.0.get(queue).and_then(|AnswerLog { answers, .. }| {
            answers.iter().nth_back(1).filter(|answer| now.since(answer.at) <= RECENT_WINDOW_MS)?;
            Some((answers.back()?.busy_ms.saturating_sub(answers.front()?.busy_ms), answers.len() as u64 - 1))
        });
        move |position| {
            let wait = rate.map(|(span, intervals)| span.saturating_mul(u64::from(position)) / intervals);
            let wait_secs = wait.map(|wait| u32::try_from(wait.div_ceil(1_000)).unwrap_or(u32::MAX));
            WaitEstimate { position, wait_secs }
        }
    }

    fn estimate(&self, queue: &str, position: u32, now: Time) -> WaitEstimate {
        self.estimator(queue, now)(position)
    }
}

impl Matchmaker {
    /// The position and estimated wait of a conversation; `None` if it is not waiting.
    #[must_use]
    pub fn estimate(&self, session: SessionId, now: Time) -> Option<WaitEstimate> {
        let waiting = self.queues.get(session.into())?;
        Some(self.rates.estimate(
            &waiting.request.queue,
            saturating_u32(self.queues.count_ahead_of(waiting) + 1),
            now,
        ))
    }

    /// The estimated wait in seconds of a conversation that enters the queue now.
    #[must_use]
    pub fn estimated_wait_secs(&self, queue: &str, now: Time) -> Option<u32> {
        match self.waiting_count(queue) {
            0 if self.free_agents(queue) > 0 => Some(0),
            waiting => self.rates.estimate(queue, waiting.saturating_add(1), now).wait_secs,
        }
    }

    /// The estimates that changed since the last call, or all of them.
    pub fn changed_estimates(
        &mut self,
        include_unchanged: bool,
        now: Time,
    ) -> Vec<(SessionId, WaitEstimate)> {
        self.queues.update_estimates(include_unchanged, |queue| self.rates.estimator(queue, now))
    }
}
