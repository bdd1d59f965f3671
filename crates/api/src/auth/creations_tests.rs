//! Tests of the per-address and per-node limits on anonymous session creation.

use std::net::IpAddr;

use holdfast_api_types::errors::{Code, Problem};

use super::creations::{CreationLimiter, CreationsPerMinute};

fn create_from(creations: &CreationLimiter, address: &str) -> Result<(), Code> {
    let address: IpAddr = address.parse().unwrap();
    creations.count(Some(address)).map_err(|problem: Problem| {
        assert!(problem.retry_ms.is_some_and(|wait| (1..=60_000).contains(&wait)), "{problem:?}");
        problem.code
    })
}

#[test]
fn one_address_cannot_use_up_the_quota_of_another() {
    let creations = CreationLimiter::new(CreationsPerMinute { per_address: 3, per_node: 0 });
    for _ in 0..3 {
        assert_eq!(create_from(&creations, "192.0.2.1"), Ok(()));
    }
    assert_eq!(create_from(&creations, "192.0.2.1"), Err(Code::TooManySessions));
    assert_eq!(
        create_from(&creations, "::ffff:192.0.2.1"),
        Err(Code::TooManySessions),
        "an IPv4-mapped address shares the limit"
    );
    assert_eq!(create_from(&creations, "192.0.2.2"), Ok(()));
}

#[test]
fn addresses_of_one_ipv6_network_share_a_limit() {
    let creations = CreationLimiter::new(CreationsPerMinute { per_address: 1, per_node: 0 });
    assert_eq!(create_from(&creations, "2001:db8:0:1::1"), Ok(()));
    assert_eq!(create_from(&creations, "2001:db8:0:1:ffff::2"), Err(Code::TooManySessions));
    assert_eq!(create_from(&creations, "2001:db8:0:2::1"), Ok(()));
}

#[test]
fn loopback_is_subject_only_to_the_node_limit() {
    let creations = CreationLimiter::new(CreationsPerMinute { per_address: 1, per_node: 3 });
    for address in ["127.0.0.1", "::1", "127.0.0.1"] {
        assert_eq!(create_from(&creations, address), Ok(()), "{address}");
    }
    assert_eq!(create_from(&creations, "127.0.0.1"), Err(Code::TooManySessions));
}

#[test]
fn zero_means_unlimited() {
    let creations = CreationLimiter::new(CreationsPerMinute::default());
    assert!(
        (0..10_000).all(|_| create_from(&creations, "192.0.2.1").is_ok() && creations.count(None).is_ok())
    );
}
