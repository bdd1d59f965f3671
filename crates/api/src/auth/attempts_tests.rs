//! The sign-in limits slow down password guessing without blocking legitimate users.

use holdfast_api_types::errors::Code;
use holdfast_base::limits::{SIGN_IN_RATE_KEYS_MAX, SIGN_IN_RATE_PER_ACCOUNT};

use super::attempts::{SignInAttempt, SignInLimiter};

const SECOND_NANOS: u64 = 1_000_000_000;

fn sign_in<'a>(agent: &'a str, address: &str, device: Option<&'a str>) -> SignInAttempt<'a> {
    SignInAttempt { agent, device, address: Some(address.parse().unwrap()) }
}

/// Makes `count` concurrent wrong guesses, and returns how many were admitted.
fn admitted_guesses(limiter: &SignInLimiter, sign_in: SignInAttempt<'_>, count: usize, now: u64) -> usize {
    let begun: Vec<_> = (0..count).filter_map(|_| limiter.begin(sign_in, now).ok()).collect();
    begun.into_iter().map(|attempt| attempt.record_failure(now)).count()
}

#[test]
fn only_ten_of_a_thousand_guesses_are_admitted_and_other_users_are_not_blocked() {
    let limiter = SignInLimiter::default();
    let now = 5 * SECOND_NANOS;
    let desk = sign_in("ann", "192.0.2.1", Some("desk"));
    limiter.begin(desk, now).unwrap().record_success(desk, now);
    assert_eq!(admitted_guesses(&limiter, sign_in("ann", "192.0.2.1", None), 1_000, now), 10);
    let refused = limiter.begin(sign_in("ann", "192.0.2.1", None), now).unwrap_err();
    assert_eq!((refused.code, refused.retry_ms), (Code::TooManyAttempts, Some(3_000)));
    for free in [
        sign_in("ben", "192.0.2.1", None),
        sign_in("ann", "192.0.2.2", None),
        sign_in("ann", "2001:db8::1", Some("new")),
        desk,
    ] {
        limiter
            .begin(free, now)
            .unwrap_or_else(|_| panic!("{free:?} must be admitted"))
            .record_success(free, now);
    }
    // The allowance grows by one attempt every three seconds.
    assert_eq!(admitted_guesses(&limiter, sign_in("ann", "192.0.2.1", None), 100, now + 7 * SECOND_NANOS), 2);
    assert_eq!(
        admitted_guesses(&limiter, desk, 100, now),
        10,
        "a known device's guesses must be limited too"
    );
}

#[test]
fn successful_sign_ins_are_not_limited() {
    let limiter = SignInLimiter::default();
    for _ in 0..1_000 {
        let ann = sign_in("ann", "192.0.2.1", None);
        limiter.begin(ann, SECOND_NANOS).unwrap().record_success(ann, SECOND_NANOS);
        limiter.begin(ann, SECOND_NANOS).unwrap().cancel();
    }
    // Many agents sign in at once, and no password has been verified yet.
    let names: Vec<String> = (0..5_000).map(|n| format!("agent{n}")).collect();
    let begun = names.iter().map(|name| limiter.begin(sign_in(name, "192.0.2.1", None), SECOND_NANOS));
    assert!(begun.collect::<Vec<_>>().iter().all(Result::is_ok));
}

#[test]
fn distributed_guessing_and_password_spraying_are_limited() {
    let limiter = SignInLimiter::default();
    let spread = |n: usize| format!("198.51.{}.{}", n / 250, n % 250);
    let admitted: usize = (0..100)
        .map(|n| admitted_guesses(&limiter, sign_in("ann", &spread(n), None), 10, SECOND_NANOS))
        .sum();
    assert_eq!(admitted as u64, SIGN_IN_RATE_PER_ACCOUNT.burst);
    let names: Vec<String> = (0..1_000).map(|n| format!("agent{n}")).collect();
    let spray = |address| {
        let each = names
            .iter()
            .map(|name| admitted_guesses(&limiter, sign_in(name, address, None), 1, SECOND_NANOS));
        each.sum::<usize>()
    };
    assert_eq!(spray("192.0.2.1"), 300);
    assert_eq!(spray("127.0.0.1"), 1_000, "loopback must have no per-address limit");
}

#[test]
fn the_number_of_tracked_keys_is_bounded() {
    let limiter = SignInLimiter::default();
    for n in 0..3 * SIGN_IN_RATE_KEYS_MAX {
        let name = format!("{n}{}", "x".repeat(1_000));
        limiter
            .begin(sign_in(&name, "127.0.0.1", Some(&name)), SECOND_NANOS)
            .unwrap()
            .record_success(sign_in(&name, "::1", Some(&name)), SECOND_NANOS);
        limiter
            .begin(sign_in(&name, "127.0.0.1", Some("other")), SECOND_NANOS)
            .unwrap()
            .record_failure(SECOND_NANOS);
    }
    assert!(limiter.tracked_count() <= 2 * SIGN_IN_RATE_KEYS_MAX, "{}", limiter.tracked_count());
}
