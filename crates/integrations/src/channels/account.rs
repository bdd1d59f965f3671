//! One configured channel on this node: its adapter, access token and per-address rate limits.

use std::collections::HashMap;
use std::time::Duration;

use holdfast_channel_adapters::{AddressRate, ChannelAdapter, ProviderProfile, Secret};
use holdfast_config::center::messaging::Channel;
use parking_lot::Mutex;

use super::adapters::{self, BuiltAdapter};
use super::hosts::AllowedHosts;
use super::mailbox::DownloadState;

/// Addresses whose rate is tracked. Further ones are limited only by the provider.
const TRACKED_ADDRESSES_MAX: usize = 50_000;
/// How often addresses with a full bucket are forgotten.
const PRUNE_INTERVAL: Duration = Duration::from_secs(60);

/// A channel whose secrets are resolved.
pub struct Account {
    pub name: String,
    pub config: Channel,
    pub adapter: Box<dyn ChannelAdapter>,
    /// The provider's deadlines and limits.
    pub provider: ProviderProfile,
    pub(super) public_url: String,
    pub(super) hosts: AllowedHosts,
    /// Locked while a token is fetched, so that a node fetches it once.
    pub(super) token: tokio::sync::Mutex<Option<AccessToken>>,
    /// Locked while an attachment is fetched from the mailbox.
    pub(super) downloads: tokio::sync::Mutex<DownloadState>,
    rate_limits: Mutex<AddressBuckets>,
}

pub(super) struct AccessToken {
    pub(super) secret: Secret,
    /// By the monotonic clock.
    pub(super) renew_at: Duration,
}

impl Account {
    pub(super) fn new(name: &str, config: &Channel, public_url: &str) -> Self {
        let BuiltAdapter { adapter, api_url } = adapters::build(name, config);
        let provider = adapter.provider_profile();
        Self {
            name: name.to_owned(),
            config: config.clone(),
            public_url: public_url.to_owned(),
            hosts: AllowedHosts::new(&api_url, config.media_hosts.as_deref(), provider.media_hosts),
            token: tokio::sync::Mutex::default(),
            downloads: tokio::sync::Mutex::default(),
            rate_limits: Mutex::default(),
            adapter,
            provider,
        }
    }

    pub(super) fn is_current(&self, config: &Channel, public_url: &str) -> bool {
        self.config == *config && self.public_url == public_url
    }

    /// Takes one message from the address's bucket, or returns how long to wait for it.
    pub(super) fn take_rate_token(&self, address: &str, now: Duration) -> Result<(), Duration> {
        self.provider.address_rate.map_or(Ok(()), |rate| self.rate_limits.lock().take(address, rate, now))
    }
}

/// Token buckets, each stored as the time at which it is full again.
#[derive(Default)]
struct AddressBuckets {
    full_at: HashMap<String, Duration>,
    prune_at: Duration,
}

impl AddressBuckets {
    fn take(&mut self, address: &str, rate: AddressRate, now: Duration) -> Result<(), Duration> {
        if now >= self.prune_at {
            self.full_at.retain(|_, full_at| *full_at > now);
            self.prune_at = now + PRUNE_INTERVAL;
        }
        let known = self.full_at.get(address).copied();
        let full_at = known.map_or(now, |full_at| full_at.max(now)) + rate.refill_interval;
        let wait = full_at.saturating_sub(now + rate.refill_interval * rate.burst.max(1));
        if !wait.is_zero() {
            return Err(wait);
        }
        if known.is_some() || self.full_at.len() < TRACKED_ADDRESSES_MAX {
            self.full_at.insert(address.to_owned(), full_at);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_gets_its_burst_and_then_one_message_per_interval() {
        let seconds = Duration::from_secs;
        let mut buckets = AddressBuckets::default();
        let rate = AddressRate { refill_interval: seconds(6), burst: 2 };
        let mut take = |address, now| buckets.take(address, rate, seconds(now));
        assert_eq!([take("a", 0), take("a", 0), take("a", 1)], [Ok(()), Ok(()), Err(seconds(5))]);
        assert_eq!([take("b", 1), take("a", 6), take("a", 6)], [Ok(()), Ok(()), Err(seconds(6))]);
        assert_eq!(take("c", 100), Ok(()));
        assert_eq!(buckets.full_at.len(), 1);
    }
}
