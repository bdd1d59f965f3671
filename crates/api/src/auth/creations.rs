//! Limits the rate at which anonymous clients can create sessions, so that one visitor cannot fill the store
//! and the queues. There is one limit per address and one per node. Customers with a verified identity are
//! exempt. The lookups of the widget's home have their own limit, so that they cannot prevent a chat.

use std::net::IpAddr;
use std::num::NonZeroU32;
use std::time::Duration;

use governor::clock::{Clock as _, DefaultClock};
use governor::{DefaultDirectRateLimiter, DefaultKeyedRateLimiter, Quota, RateLimiter};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::SIGN_IN_RATE_KEYS_MAX;

use crate::http::address::rate_limit_address;

/// Article searches and lists of earlier chats per minute, for one address.
const LOOKUPS_PER_MINUTE: NonZeroU32 = NonZeroU32::new(120).expect("it is not zero");

/// Session creations per minute; 0 means unlimited.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CreationsPerMinute {
    /// The limit for one address. Loopback addresses are exempt, because a local proxy or tool may serve many
    /// users.
    pub per_address: u32,
    pub per_node: u32,
}

/// The rate limiters for session creation.
pub struct CreationLimiter {
    per_address: Option<DefaultKeyedRateLimiter<IpAddr>>,
    per_node: Option<DefaultDirectRateLimiter>,
    lookups: DefaultKeyedRateLimiter<IpAddr>,
}

impl std::fmt::Debug for CreationLimiter {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Creations")
    }
}

impl CreationLimiter {
    /// Creates rate limiters with these limits.
    #[must_use]
    pub fn new(limits: CreationsPerMinute) -> Self {
        let quota = |count| NonZeroU32::new(count).map(Quota::per_minute);
        Self {
            per_address: quota(limits.per_address).map(RateLimiter::keyed),
            per_node: quota(limits.per_node).map(RateLimiter::direct),
            lookups: RateLimiter::keyed(Quota::per_minute(LOOKUPS_PER_MINUTE)),
        }
    }

    /// Counts one creation, or returns an error that states how long the client must wait.
    pub fn count(&self, address: Option<IpAddr>) -> Result<(), Problem> {
        let now = DefaultClock::default().now();
        if let Some(addresses) = &self.per_address {
            count_address(addresses, address).map_err(reject)?;
        }
        match &self.per_node {
            Some(per_node) => per_node.check().map_err(|denied| reject(denied.wait_time_from(now))),
            None => Ok(()),
        }
    }

    /// Counts one article search or list of earlier chats.
    pub fn count_lookup(&self, address: Option<IpAddr>) -> Result<(), Problem> {
        count_address(&self.lookups, address).map_err(|wait| {
            crate::http::meter::count_shed("lookups");
            Problem::retry_after(Code::TooFast, wait.as_millis() as u64)
        })
    }
}

/// The error is the time until the next request is allowed.
fn count_address(limiter: &DefaultKeyedRateLimiter<IpAddr>, address: Option<IpAddr>) -> Result<(), Duration> {
    let Some(network) = address.map(rate_limit_address).filter(|address| !address.is_loopback()) else {
        return Ok(());
    };
    if limiter.len() > SIGN_IN_RATE_KEYS_MAX {
        limiter.retain_recent();
    }
    limiter.check_key(&network).map_err(|denied| denied.wait_time_from(DefaultClock::default().now()))
}

fn reject(wait: Duration) -> Problem {
    crate::http::meter::count_shed("creations");
    Problem::retry_after(Code::TooManySessions, u64::try_from(wait.as_millis()).unwrap_or(60_000))
}
