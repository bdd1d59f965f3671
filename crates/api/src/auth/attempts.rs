//! How often a wrong password may be tried. Good sign-ins cost nothing, and wrong ones count for the account and for where they
//! came from, so that whoever guesses keeps neither others out nor the account's owner, who comes from another address or on a device
//! that has signed in before. Never remembers more than a bounded number of either.

use std::collections::BTreeMap;
use std::net::IpAddr;

use parking_lot::Mutex;

use crate::http::address::network;
use crate::json::errors::{Code, Problem};
use crate::limits::{ATTEMPT_KEYS, FAILURES_OF_ADDRESS, FAILURES_OF_AGENT, FAILURES_OF_SOURCE, Failures};

/// Who tries, as far as that is known before the password is.
#[derive(Clone, Copy, Debug)]
pub struct Who<'a> {
    /// The name that was typed.
    pub agent: &'a str,
    /// The device that it was typed on, if it gave its name.
    pub device: Option<&'a str>,
    /// Where the request came from.
    pub address: Option<IpAddr>,
}

/// What wrong passwords are counted for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Of {
    /// One account, tried on a device that has signed in to it before.
    Device(String, String),
    /// One account, tried by strangers at one address.
    Source(String, Option<IpAddr>),
    /// One account, tried by strangers anywhere.
    Agent(String),
    /// All accounts, tried by strangers at one address.
    Address(IpAddr),
}

/// What wrong passwords have cost so far.
#[derive(Debug, Default)]
pub struct Attempts {
    /// When the last failure of each is made up for, nanoseconds of the runtime's ticks.
    owed: Mutex<BTreeMap<Of, u64>>,
    /// Devices by account, with the time of their last good sign-in.
    devices: Mutex<BTreeMap<(String, String), u64>>,
}

/// One attempt whose password is being verified. It counts as wrong until it is known to be good.
#[derive(Debug)]
pub struct Attempt<'a> {
    attempts: &'a Attempts,
    /// Counted in advance, so that a thousand guesses at once are no more than a thousand in a row.
    counted: Of,
    /// Counted when the password was wrong: many who sign in at once do not stand in each other's way.
    later: Vec<Of>,
}

impl Of {
    const fn may(&self) -> Failures {
        match self {
            Self::Device(..) | Self::Source(..) => FAILURES_OF_SOURCE,
            Self::Agent(_) => FAILURES_OF_AGENT,
            Self::Address(_) => FAILURES_OF_ADDRESS,
        }
    }
}

impl Attempts {
    /// Lets somebody try a password, or says when they may.
    pub fn begin(&self, who: Who<'_>, now: u64) -> Result<Attempt<'_>, Problem> {
        let (counted, later) = self.of(who);
        let mut owed = self.owed.lock();
        let wait = later.iter().chain([&counted]).map(|of| wait(&owed, of, now)).max().unwrap_or(0);
        if wait > 0 {
            return Err(Problem::retry_after(Code::TooManyAttempts, wait.div_ceil(1_000_000)));
        }
        add(&mut owed, &counted, now);
        Ok(Attempt { attempts: self, counted, later })
    }

    /// How many names, devices and addresses are remembered.
    #[cfg(test)]
    pub(super) fn remembered(&self) -> usize {
        self.owed.lock().len() + self.devices.lock().len()
    }

    fn of(&self, who: Who<'_>) -> (Of, Vec<Of>) {
        // Names are cut, so that a long one cannot be used to fill memory.
        let agent = cut(who.agent);
        if let Some(device) = who.device.map(cut) {
            let key = (agent.clone(), device);
            if self.devices.lock().contains_key(&key) {
                return (Of::Device(key.0, key.1), Vec::new());
            }
        }
        let address = who.address.map(network);
        // On this machine itself is a proxy, or a tool: many people.
        let of_address = address.filter(|address| !address.is_loopback()).map(Of::Address);
        let later = std::iter::once(Of::Agent(agent.clone())).chain(of_address).collect();
        (Of::Source(agent, address), later)
    }
}

impl Attempt<'_> {
    /// The password was right: the attempt costs nothing, and the device is known from now on.
    pub fn good(self, who: Who<'_>, now: u64) {
        if let Some(device) = who.device {
            let mut devices = self.attempts.devices.lock();
            devices.insert((cut(who.agent), cut(device)), now);
            forget(&mut devices, 0);
        }
        self.untried();
    }

    /// The password was wrong.
    pub fn wrong(self, now: u64) {
        let mut owed = self.attempts.owed.lock();
        self.later.iter().for_each(|of| add(&mut owed, of, now));
    }

    /// Nobody looked at the password.
    pub fn untried(self) {
        if let Some(until) = self.attempts.owed.lock().get_mut(&self.counted) {
            *until = until.saturating_sub(self.counted.may().each_ms * 1_000_000);
        }
    }
}

fn cut(name: &str) -> String {
    name.chars().take(64).collect()
}

/// Nanoseconds until one more failure is allowed.
fn wait(owed: &BTreeMap<Of, u64>, of: &Of, now: u64) -> u64 {
    let Failures { at_once, each_ms } = of.may();
    let most = now + (at_once - 1) * each_ms * 1_000_000;
    owed.get(of).map_or(0, |until| until.saturating_sub(most))
}

fn add(owed: &mut BTreeMap<Of, u64>, of: &Of, now: u64) {
    let until = owed.entry(of.clone()).or_insert(now);
    *until = now.max(*until) + of.may().each_ms * 1_000_000;
    forget(owed, now);
}

/// Past the bound, forgets what is over, and then the half that matters least.
fn forget<K: Ord>(known: &mut BTreeMap<K, u64>, over: u64) {
    if known.len() <= ATTEMPT_KEYS {
        return;
    }
    known.retain(|_, at| *at > over);
    if known.len() > ATTEMPT_KEYS {
        let mut all: Vec<u64> = known.values().copied().collect();
        let (_, middle, _) = all.select_nth_unstable(ATTEMPT_KEYS / 2);
        let middle = *middle;
        known.retain(|_, at| *at > middle);
    }
}
