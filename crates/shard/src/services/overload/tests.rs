//! Runs the judge against a model of a store, millisecond by millisecond.

use std::collections::VecDeque;
use std::time::Duration;

use super::judge::{LoadEstimator, RequestClass};

/// One second's conditions. Rates are per second.
#[derive(Clone, Copy)]
struct Conditions {
    new_rate: u64,
    running_rate: u64,
    capacity: u64,
    base_latency_ms: u64,
}

const CALM: Conditions = Conditions { new_rate: 300, running_rate: 300, capacity: 1_000, base_latency_ms: 3 };

#[derive(Debug, Default)]
struct Outcome {
    completed: u64,
    rejected_new: u64,
    rejected_running: u64,
    longest_wait_ms: u64,
    was_crowded: bool,
}

#[derive(Default)]
struct Model {
    estimator: LoadEstimator,
    now: u64,
    /// When each pending operation began.
    queue: VecDeque<u64>,
}

impl Model {
    fn run(&mut self, seconds: u64, second: Conditions) -> Outcome {
        let mut outcome = Outcome::default();
        for _ in 0..seconds * 1_000 {
            self.now += 1;
            let (millis, now) = (self.now, Duration::from_millis(self.now));
            let due = |rate: u64| millis * rate / 1_000 - (millis - 1) * rate / 1_000;
            outcome.rejected_new += self.submit(RequestClass::New, due(second.new_rate));
            outcome.rejected_running += self.submit(RequestClass::Running, due(second.running_rate));
            let ready = self.queue.partition_point(|began| began + second.base_latency_ms <= millis);
            for began in self.queue.drain(..ready.min(due(second.capacity) as usize)) {
                self.estimator.end_operation(Duration::from_millis(began), now);
                outcome.completed += 1;
                outcome.longest_wait_ms = outcome.longest_wait_ms.max(millis - began);
            }
            outcome.was_crowded |= self.estimator.is_crowded(now);
        }
        outcome
    }

    /// Returns how many were rejected.
    fn submit(&mut self, demand: RequestClass, count: u64) -> u64 {
        for admitted in 0..count {
            if !self.estimator.admits(demand, Duration::from_millis(self.now)) {
                return count - admitted;
            }
            self.estimator.begin_operation();
            self.queue.push_back(self.now);
        }
        0
    }

    fn calm() -> Self {
        let mut model = Self::default();
        model.run(2, CALM);
        model
    }
}

impl Outcome {
    fn rejected(&self) -> u64 {
        self.rejected_new + self.rejected_running
    }
}

#[test]
fn too_many_new_conversations_are_rejected_and_running_ones_stay_fast() {
    for new_rate in [800, 2_700] {
        let mut model = Model::calm();
        let surge = Conditions { new_rate, ..CALM };
        assert_eq!(model.run(6, surge).rejected_running, 0);
        let steady = model.run(20, surge);
        assert!(steady.rejected_new > 0 && steady.rejected_running == 0, "{steady:?}");
        assert!(steady.completed > 19_000 && steady.longest_wait_ms < 300, "{steady:?}");
        model.run(6, CALM);
        let after = model.run(1, CALM);
        assert!(after.rejected() == 0 && !after.was_crowded && after.longest_wait_ms < 10, "{after:?}");
    }
}

#[test]
fn the_wait_at_the_start_of_a_surge_does_not_become_the_goal() {
    let mut model = Model::calm();
    let surge = Conditions { new_rate: 2_700, ..CALM };
    model.run(1, Conditions { base_latency_ms: 250, ..CALM });
    model.run(5, surge);
    let steady = model.run(10, surge);
    assert!(steady.completed > 9_500 && steady.longest_wait_ms < 100, "{steady:?}");
}

#[test]
fn a_slow_store_accepts_its_usual_load_again_after_a_surge() {
    let (mut model, slow) = (Model::calm(), Conditions { base_latency_ms: 300, ..CALM });
    model.run(3, slow);
    assert!(model.run(15, Conditions { new_rate: 2_700, ..slow }).completed > 11_000);
    model.run(3, slow);
    assert_eq!(model.run(10, slow).rejected(), 0);
}

#[test]
fn a_takeover_comes_before_new_conversations_only_under_overload() {
    for (new_rate, rejected) in [(CALM.new_rate, 0), (2_700, 2_700)] {
        let (mut model, second) = (Model::calm(), Conditions { new_rate, ..CALM });
        model.run(8, second);
        model.estimator.begin_takeover(Duration::from_millis(model.now + 1));
        let outcome = model.run(1, second);
        assert_eq!((outcome.rejected_new, outcome.rejected_running), (rejected, 0));
    }
}

#[test]
fn running_conversations_are_rejected_when_they_alone_are_too_much() {
    let mut model = Model::calm();
    let flood = Conditions { running_rate: 3_000, ..CALM };
    model.run(15, flood);
    let steady = model.run(10, flood);
    assert_eq!(steady.rejected_new, 10 * CALM.new_rate);
    assert!(steady.rejected_running > 0 && steady.completed > 9_500, "{steady:?}");
    assert!(steady.longest_wait_ms < 1_500, "{steady:?}");
}

#[test]
fn background_jobs_pause_before_anything_is_rejected() {
    let outcome = Model::calm().run(3, Conditions { new_rate: 750, ..CALM });
    assert!(outcome.was_crowded && outcome.rejected() == 0, "{outcome:?}");
}

#[test]
fn a_store_that_is_slow_at_any_load_rejects_and_pauses_nothing() {
    for latency in [60, 300, 1_500] {
        let outcome = Model::calm().run(30, Conditions { base_latency_ms: latency, ..CALM });
        assert!(outcome.rejected() == 0 && !outcome.was_crowded, "{latency} ms: {outcome:?}");
    }
}

#[test]
fn a_burst_that_passes_by_itself_rejects_nothing() {
    let mut model = Model::calm();
    assert_eq!(model.run(1, Conditions { new_rate: 1_000, ..CALM }).rejected(), 0);
    assert_eq!(model.run(5, CALM).rejected(), 0);
}

#[test]
fn stalls_reject_nothing() {
    let mut model = Model::calm();
    for seconds in [1, 3, 1] {
        assert_eq!(model.run(seconds, Conditions { capacity: 0, ..CALM }).rejected(), 0);
        assert_eq!(model.run(6, CALM).rejected(), 0);
    }
}

#[test]
fn a_starved_machine_with_few_clients_rejects_nothing() {
    let mut model = Model::calm();
    assert_eq!(
        model
            .run(10, Conditions { new_rate: 15, running_rate: 15, capacity: 10, base_latency_ms: 50 })
            .rejected(),
        0
    );
}

#[test]
fn requests_that_pile_up_before_the_cpu_are_an_overload_although_the_store_is_fast() {
    let mut judge = LoadEstimator::default();
    let mut now = Duration::from_secs(1);
    let mut rejected_at = None;
    // Each request takes a millisecond, and twice as many arrive meanwhile.
    for queued in [25, 50, 100, 200, 400, 800, 1_600] {
        assert!(judge.begin_probe(now));
        for _ in 0..queued {
            if !judge.admits(RequestClass::New, now) {
                rejected_at.get_or_insert(queued);
                continue;
            }
            judge.begin_operation();
            now += Duration::from_millis(1);
            judge.end_operation(now, now);
        }
        judge.end_probe(now);
    }
    assert_eq!(rejected_at, Some(800));
    assert!(judge.admits(RequestClass::New, now + Duration::from_secs(1)), "an idle node forgets the queue");
}
