//! Rate limits for failed sign-ins. Successful sign-ins are not counted. Failures are counted by account and
//! by address, so guessing one account's password does not lock out other accounts. While an attacker at a
//! single address guesses a password, the account's user can still sign in from another address or from a
//! known device. The number of tracked keys is bounded.

use std::collections::BTreeMap;
use std::net::IpAddr;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::{
    ATTEMPT_KEYS, FAILURES_OF_ADDRESS, FAILURES_OF_AGENT, FAILURES_OF_SOURCE, Failures,
};
use parking_lot::Mutex;

use crate::http::address::network;

/// What is known about a sign-in before its password is verified.
#[derive(Clone, Copy, Debug)]
pub struct SignInAttempt<'a> {
    /// The account name, as typed.
    pub agent: &'a str,
    /// The device name, if the client sent one.
    pub device: Option<&'a str>,
    /// The client's address.
    pub address: Option<IpAddr>,
}

/// A key under which failures are counted.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Scope {
    /// One account, from a device that has signed in to it before.
    Device(String, String),
    /// One account, from unknown devices at one address.
    Source(String, Option<IpAddr>),
    /// One account, from unknown devices at any address.
    Agent(String),
    /// All accounts, from unknown devices at one address.
    Address(IpAddr),
}

/// The failed sign-ins that this node has counted.
#[derive(Debug, Default)]
pub struct Attempts {
    /// For each key, the monotonic time in nanoseconds at which its full allowance is restored.
    restored_at: Mutex<BTreeMap<Scope, u64>>,
    /// The time of the last successful sign-in, by account and device.
    devices: Mutex<BTreeMap<(String, String), u64>>,
}

/// An attempt whose password is being verified. The attempt counts as a failure until the password is
/// accepted.
#[derive(Debug)]
pub struct Attempt<'a> {
    attempts: &'a Attempts,
    /// The key under which a failure is counted in advance, before the password is verified. Otherwise
    /// concurrent guesses could exceed the limit.
    counted: Scope,
    /// The keys under which a failure is counted only after verification. Counting in advance under these
    /// keys would make concurrent valid sign-ins block each other.
    later: Vec<Scope>,
}

impl Scope {
    const fn allowance(&self) -> Failures {
        match self {
            Self::Device(..) | Self::Source(..) => FAILURES_OF_SOURCE,
            Self::Agent(_) => FAILURES_OF_AGENT,
            Self::Address(_) => FAILURES_OF_ADDRESS,
        }
    }
}

impl Attempts {
    /// Admits an attempt, or returns an error that states how long the client must wait.
    pub fn begin(&self, sign_in: SignInAttempt<'_>, now: u64) -> Result<Attempt<'_>, Problem> {
        let (counted, later) = self.of(sign_in);
        let mut restored_at = self.restored_at.lock();
        let wait = later.iter().chain([&counted]).map(|of| wait(&restored_at, of, now)).max().unwrap_or(0);
        if wait > 0 {
            return Err(Problem::retry_after(Code::TooManyAttempts, wait.div_ceil(1_000_000)));
        }
        add(&mut restored_at, &counted, now);
        Ok(Attempt { attempts: self, counted, later })
    }

    /// The number of tracked keys and devices.
    #[cfg(test)]
    pub(super) fn remembered(&self) -> usize {
        self.restored_at.lock().len() + self.devices.lock().len()
    }

    fn of(&self, sign_in: SignInAttempt<'_>) -> (Scope, Vec<Scope>) {
        // Names are truncated, so that long ones cannot exhaust memory.
        let agent = truncate(sign_in.agent);
        if let Some(device) = sign_in.device.map(truncate) {
            let key = (agent.clone(), device);
            if self.devices.lock().contains_key(&key) {
                return (Scope::Device(key.0, key.1), Vec::new());
            }
        }
        let address = sign_in.address.map(network);
        // A loopback client is a local proxy or tool, which may serve many users.
        let of_address = address.filter(|address| !address.is_loopback()).map(Scope::Address);
        let later = std::iter::once(Scope::Agent(agent.clone())).chain(of_address).collect();
        (Scope::Source(agent, address), later)
    }
}

impl Attempt<'_> {
    /// Records a correct password: removes the failure that was counted in advance, and remembers the device.
    pub fn good(self, sign_in: SignInAttempt<'_>, now: u64) {
        if let Some(device) = sign_in.device {
            let mut devices = self.attempts.devices.lock();
            devices.insert((truncate(sign_in.agent), truncate(device)), now);
            evict(&mut devices, 0);
        }
        self.untried();
    }

    /// Records a wrong password.
    pub fn wrong(self, now: u64) {
        let mut restored_at = self.attempts.restored_at.lock();
        self.later.iter().for_each(|of| add(&mut restored_at, of, now));
    }

    /// Records that the password was not checked: removes the failure that `Attempts::begin` counted in
    /// advance.
    pub fn untried(self) {
        if let Some(until) = self.attempts.restored_at.lock().get_mut(&self.counted) {
            *until = until.saturating_sub(self.counted.allowance().each_ms * 1_000_000);
        }
    }
}

fn truncate(name: &str) -> String {
    name.chars().take(64).collect()
}

/// Nanoseconds until one more failure is allowed.
fn wait(restored_at: &BTreeMap<Scope, u64>, of: &Scope, now: u64) -> u64 {
    let Failures { at_once, each_ms } = of.allowance();
    let most = now + (at_once - 1) * each_ms * 1_000_000;
    restored_at.get(of).map_or(0, |until| until.saturating_sub(most))
}

fn add(restored_at: &mut BTreeMap<Scope, u64>, of: &Scope, now: u64) {
    let until = restored_at.entry(of.clone()).or_insert(now);
    *until = now.max(*until) + of.allowance().each_ms * 1_000_000;
    evict(restored_at, now);
}

/// Shrinks the map if it exceeds its limit. Expired entries are removed first. If the map is still too large,
/// the older half of the entries is removed too.
fn evict<K: Ord>(known: &mut BTreeMap<K, u64>, expired_by: u64) {
    if known.len() <= ATTEMPT_KEYS {
        return;
    }
    known.retain(|_, at| *at > expired_by);
    if known.len() > ATTEMPT_KEYS {
        let mut all: Vec<u64> = known.values().copied().collect();
        let (_, middle, _) = all.select_nth_unstable(ATTEMPT_KEYS / 2);
        let middle = *middle;
        known.retain(|_, at| *at > middle);
    }
}
