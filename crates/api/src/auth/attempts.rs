//! Rate limits for failed sign-ins. Successful sign-ins are not counted. Failures are counted by account and
//! by address, so guessing one account's password does not lock out other accounts. While an attacker at a
//! single address guesses a password, the account's user can still sign in from another address or from a
//! known device. The number of tracked keys is bounded.

use std::collections::BTreeMap;
use std::net::IpAddr;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::{
    AttemptRate, SIGN_IN_RATE_KEYS_MAX, SIGN_IN_RATE_PER_ACCOUNT, SIGN_IN_RATE_PER_ADDRESS,
    SIGN_IN_RATE_PER_SOURCE,
};
use parking_lot::Mutex;

use crate::http::address::rate_limit_address;

/// What is known about a sign-in before its password is verified.
#[derive(Clone, Copy, Debug)]
pub struct SignInAttempt<'a> {
    /// The account name, as typed.
    pub agent: &'a str,
    pub device: Option<&'a str>,
    pub address: Option<IpAddr>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum FailureKey {
    /// One account, from a device that has signed in to it before.
    KnownDevice(String, String),
    /// One account, from unknown devices at one address.
    AgentAtAddress(String, Option<IpAddr>),
    /// One account, from unknown devices at any address.
    Agent(String),
    /// All accounts, from unknown devices at one address.
    Address(IpAddr),
}

/// The failed sign-ins that this node has counted.
#[derive(Debug, Default)]
pub struct SignInLimiter {
    /// For each key, the monotonic time in nanoseconds at which its full allowance is restored.
    restored_at: Mutex<BTreeMap<FailureKey, u64>>,
    /// The time of the last successful sign-in, by account and device.
    known_devices: Mutex<BTreeMap<(String, String), u64>>,
}

/// An attempt whose password is being verified. The attempt counts as a failure until the password is
/// accepted.
#[derive(Debug)]
pub struct PendingAttempt<'a> {
    limiter: &'a SignInLimiter,
    /// The key under which a failure is counted in advance, before the password is verified. Otherwise
    /// concurrent guesses could exceed the limit.
    precounted_key: FailureKey,
    /// The keys under which a failure is counted only after verification. Counting in advance under these
    /// keys would make concurrent valid sign-ins block each other.
    deferred_keys: Vec<FailureKey>,
}

impl FailureKey {
    const fn allowance(&self) -> AttemptRate {
        match self {
            Self::KnownDevice(..) | Self::AgentAtAddress(..) => SIGN_IN_RATE_PER_SOURCE,
            Self::Agent(_) => SIGN_IN_RATE_PER_ACCOUNT,
            Self::Address(_) => SIGN_IN_RATE_PER_ADDRESS,
        }
    }
}

impl SignInLimiter {
    /// Admits an attempt, or returns an error that states how long the client must wait.
    pub fn begin(&self, sign_in: SignInAttempt<'_>, now: u64) -> Result<PendingAttempt<'_>, Problem> {
        let (precounted_key, deferred_keys) = self.failure_keys(sign_in);
        let mut restored_at = self.restored_at.lock();
        let wait = deferred_keys
            .iter()
            .chain([&precounted_key])
            .map(|key| wait_nanos(&restored_at, key, now))
            .max()
            .unwrap_or(0);
        if wait > 0 {
            return Err(Problem::retry_after(Code::TooManyAttempts, wait.div_ceil(1_000_000)));
        }
        count_failure(&mut restored_at, &precounted_key, now);
        Ok(PendingAttempt { limiter: self, precounted_key, deferred_keys })
    }

    #[cfg(test)]
    pub(super) fn tracked_count(&self) -> usize {
        self.restored_at.lock().len() + self.known_devices.lock().len()
    }

    fn failure_keys(&self, sign_in: SignInAttempt<'_>) -> (FailureKey, Vec<FailureKey>) {
        // Names are truncated, so that long ones cannot exhaust memory.
        let agent = truncate(sign_in.agent);
        if let Some(device) = sign_in.device.map(truncate) {
            let key = (agent.clone(), device);
            if self.known_devices.lock().contains_key(&key) {
                return (FailureKey::KnownDevice(key.0, key.1), Vec::new());
            }
        }
        let address = sign_in.address.map(rate_limit_address);
        // A loopback client is a local proxy or tool, which may serve many users.
        let of_address = address.filter(|address| !address.is_loopback()).map(FailureKey::Address);
        let deferred_keys = std::iter::once(FailureKey::Agent(agent.clone())).chain(of_address).collect();
        (FailureKey::AgentAtAddress(agent, address), deferred_keys)
    }
}

impl PendingAttempt<'_> {
    /// Records a correct password: removes the failure that was counted in advance, and remembers the device.
    pub fn record_success(self, sign_in: SignInAttempt<'_>, now: u64) {
        if let Some(device) = sign_in.device {
            let mut devices = self.limiter.known_devices.lock();
            devices.insert((truncate(sign_in.agent), truncate(device)), now);
            evict(&mut devices, 0);
        }
        self.cancel();
    }

    /// Records a wrong password.
    pub fn record_failure(self, now: u64) {
        let mut restored_at = self.limiter.restored_at.lock();
        self.deferred_keys.iter().for_each(|key| count_failure(&mut restored_at, key, now));
    }

    /// Records that the password was not checked: removes the failure that `SignInLimiter::begin` counted in
    /// advance.
    pub fn cancel(self) {
        if let Some(until) = self.limiter.restored_at.lock().get_mut(&self.precounted_key) {
            *until = until.saturating_sub(self.precounted_key.allowance().refill_ms * 1_000_000);
        }
    }
}

fn truncate(name: &str) -> String {
    name.chars().take(64).collect()
}

/// Nanoseconds until one more failure is allowed.
fn wait_nanos(restored_at: &BTreeMap<FailureKey, u64>, key: &FailureKey, now: u64) -> u64 {
    let AttemptRate { burst, refill_ms } = key.allowance();
    let burst_end = now + (burst - 1) * refill_ms * 1_000_000;
    restored_at.get(key).map_or(0, |until| until.saturating_sub(burst_end))
}

fn count_failure(restored_at: &mut BTreeMap<FailureKey, u64>, key: &FailureKey, now: u64) {
    let until = restored_at.entry(key.clone()).or_insert(now);
    *until = now.max(*until) + key.allowance().refill_ms * 1_000_000;
    evict(restored_at, now);
}

/// Shrinks the map if it exceeds its limit. Expired entries are removed first. If the map is still too large,
/// the older half of the entries is removed too.
fn evict<K: Ord>(entries: &mut BTreeMap<K, u64>, expired_by: u64) {
    if entries.len() <= SIGN_IN_RATE_KEYS_MAX {
        return;
    }
    entries.retain(|_, at| *at > expired_by);
    if entries.len() > SIGN_IN_RATE_KEYS_MAX {
        let mut all: Vec<u64> = entries.values().copied().collect();
        let (_, middle, _) = all.select_nth_unstable(SIGN_IN_RATE_KEYS_MAX / 2);
        let middle = *middle;
        entries.retain(|_, at| *at > middle);
    }
}
