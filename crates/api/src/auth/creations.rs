//! Limits the rate at which anonymous clients can create sessions, so that one visitor cannot fill the store
//! and the queues. There is one limit per address and one per node. Customers with a verified identity are
//! exempt.

use std::net::IpAddr;
use std::num::NonZeroU32;
use std::time::Duration;

use governor::clock::{Clock as _, DefaultClock};
use governor::{DefaultDirectRateLimiter, DefaultKeyedRateLimiter, Quota, RateLimiter};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::ATTEMPT_KEYS;

use crate::http::address::network;

/// Session creations per minute; 0 means unlimited.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Bounds {
    /// The limit for one address. Loopback addresses are exempt, because a local proxy or tool may serve many
    /// users.
    pub per_address: u32,
    /// The limit for this node.
    pub per_node: u32,
}

/// The rate limiters for session creation.
pub struct Creations {
    addresses: Option<DefaultKeyedRateLimiter<IpAddr>>,
    all: Option<DefaultDirectRateLimiter>,
}

impl std::fmt::Debug for Creations {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Creations")
    }
}

impl Creations {
    /// Creates rate limiters with these limits.
    #[must_use]
    pub fn new(bounds: Bounds) -> Self {
        let quota = |count| NonZeroU32::new(count).map(Quota::per_minute);
        Self {
            addresses: quota(bounds.per_address).map(RateLimiter::keyed),
            all: quota(bounds.per_node).map(RateLimiter::direct),
        }
    }

    /// Counts one creation, or returns an error that states how long the client must wait.
    pub fn count(&self, address: Option<IpAddr>) -> Result<(), Problem> {
        let now = DefaultClock::default().now();
        let counted = address.map(network).filter(|address| !address.is_loopback());
        if let (Some(addresses), Some(network)) = (&self.addresses, counted) {
            if addresses.len() > ATTEMPT_KEYS {
                addresses.retain_recent();
            }
            addresses.check_key(&network).map_err(|denied| reject(denied.wait_time_from(now)))?;
        }
        match &self.all {
            Some(all) => all.check().map_err(|denied| reject(denied.wait_time_from(now))),
            None => Ok(()),
        }
    }
}

fn reject(wait: Duration) -> Problem {
    crate::http::meter::shed("creations");
    Problem::retry_after(Code::TooManySessions, u64::try_from(wait.as_millis()).unwrap_or(60_000))
}
