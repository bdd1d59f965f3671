//! Retry decisions and the latency estimate.

use std::time::Duration;

use scylla::errors::{BrokenConnectionErrorKind, DbError, RequestAttemptError, WriteType};
use scylla::policies::retry::RetryDecision;
use scylla::statement::Consistency;

use crate::connect::policy::retry_decision;
use crate::stats::{RequestKind, Stats};

const NEXT: RetryDecision = RetryDecision::RetryNextTarget(None);
const NO_RETRY: RetryDecision = RetryDecision::DontRetry;

fn db(error: DbError) -> RequestAttemptError {
    RequestAttemptError::DbError(error, String::new())
}

fn decide_twice(error: &RequestAttemptError, idempotent: bool) -> [RetryDecision; 2] {
    let mut once = false;
    [retry_decision(error, idempotent, &mut once), retry_decision(error, idempotent, &mut once)]
}

#[test]
fn idempotent_requests_are_retried_after_coordinator_errors() {
    let consistency = Consistency::LocalQuorum;
    let unavailable = db(DbError::Unavailable { consistency, required: 2, alive: 1 });
    assert_eq!(decide_twice(&unavailable, true), [NEXT, NO_RETRY], "an unavailable quorum is retried once");
    for error in [DbError::Overloaded, DbError::ServerError, DbError::IsBootstrapping] {
        assert_eq!(
            decide_twice(&db(error), true),
            [NEXT, NEXT],
            "a coordinator's own error is retried elsewhere"
        );
    }
    let broken = RequestAttemptError::BrokenConnectionError(BrokenConnectionErrorKind::ChannelError.into());
    assert_eq!(decide_twice(&broken, true), [NEXT, NEXT], "a connection error is retried elsewhere");
    let write_type = WriteType::Simple;
    let timeout = db(DbError::WriteTimeout { consistency, received: 1, required: 2, write_type });
    assert_eq!(decide_twice(&timeout, true), [NO_RETRY, NO_RETRY], "only the owner retries a write timeout");
    assert_eq!(
        decide_twice(&db(DbError::Invalid), true),
        [NO_RETRY, NO_RETRY],
        "an invalid request is not retried"
    );
}

#[test]
fn a_compare_and_set_is_retried_only_if_it_was_not_sent() {
    let broken = RequestAttemptError::BrokenConnectionError(BrokenConnectionErrorKind::ChannelError.into());
    let consistency = Consistency::LocalQuorum;
    let unavailable = db(DbError::Unavailable { consistency, required: 2, alive: 1 });
    for error in [broken, unavailable, db(DbError::Overloaded), db(DbError::ServerError)] {
        assert_eq!(
            decide_twice(&error, false),
            [NO_RETRY, NO_RETRY],
            "the request may already have been applied"
        );
    }
    assert_eq!(
        decide_twice(&RequestAttemptError::UnableToAllocStreamId, false),
        [NEXT, NEXT],
        "nothing was sent"
    );
}

/// If a burst lowered the median much, a busy store's next pause would trigger speculative execution of every
/// request.
#[test]
fn a_burst_of_fast_responses_barely_moves_the_median() {
    let stats = Stats::default();
    let answers = |count: u32, millis: u64| {
        for _ in 0..count {
            stats.record_start(RequestKind::Write);
            stats.record_end(RequestKind::Write, Duration::from_millis(millis), None);
        }
    };
    (0..200).for_each(|_| {
        answers(60, 5);
        answers(60, 50);
    });
    answers(60, 5);
    let quick = stats.median();
    answers(60, 50);
    assert!(quick > Duration::from_millis(4) && quick.saturating_mul(2) > stats.median(), "{quick:?}");
    answers(20_000, 2);
    let idle = stats.median();
    assert!(idle < Duration::from_micros(2_100), "the median should follow a lasting change: {idle:?}");
}
