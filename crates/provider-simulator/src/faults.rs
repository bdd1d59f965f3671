//! Scripted and seeded random faults.

use std::collections::HashMap;

use serde::{Deserialize, Serialize};

use crate::Kind;

/// Something that a provider does wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Fault {
    /// Rejects a send with its rate limit error.
    Throttle,
    /// Rejects a send with its temporary error.
    ServerError,
    /// Rejects a send's credentials. A renewable token stays invalid.
    ExpiredToken,
    /// Accepts a send, and closes the connection without a response.
    Disconnect,
    /// Accepts a send, and never responds.
    Timeout,
    /// Cannot reach the recipient.
    Undeliverable,
    /// Accepts a send, and responds 500, 502 or 504.
    ErrorAfterDelivery,
    /// Rejects a send with status 500 and Meta's unknown error.
    AmbiguousError,
    /// WhatsApp and Twilio accept a send, and report their rate limit in its receipt.
    ThrottleInReceipt,
    /// WhatsApp and Twilio accept a send, and report a problem of the account in its receipt.
    AccountErrorInReceipt,
    /// Holds back a message's receipts and echo for a minute, or until they are released.
    LateReceipts,
    /// Sends neither receipts nor an echo for a message.
    NoReceipts,
    /// Sends a message's receipts in reverse order.
    ReorderReceipts,
    /// Posts a webhook again after it was acknowledged.
    DuplicateWebhook,
    /// Redirects a download.
    Redirect,
}

/// The system that a fault affects.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Target {
    /// All push services.
    Push,
    /// The webhook consumer.
    Consumer,
    #[serde(untagged)]
    Channel(Kind),
}

impl From<Kind> for Target {
    fn from(kind: Kind) -> Self {
        Self::Channel(kind)
    }
}

/// The state of one fault of one target.
#[derive(Clone, Copy, Debug, Default, Serialize)]
pub(crate) struct FaultState {
    times: u32,
    probability: f64,
    occurred: u64,
}

pub(crate) struct Faults {
    states: HashMap<(Target, Fault), FaultState>,
    rng_state: u64,
}

impl Faults {
    pub(crate) fn new(seed: u64) -> Self {
        Self { states: HashMap::new(), rng_state: seed }
    }

    pub(crate) fn add_occurrences(&mut self, target: Target, fault: Fault, times: u32) {
        let setting = self.states.entry((target, fault)).or_default();
        setting.times = setting.times.saturating_add(times);
    }

    pub(crate) fn set_probability(&mut self, target: Target, fault: Fault, probability: f64) {
        self.states.entry((target, fault)).or_default().probability = probability;
    }

    pub(crate) fn clear(&mut self) {
        self.states.clear();
    }

    pub(crate) fn list(&self) -> impl Iterator<Item = (Target, Fault, FaultState)> {
        self.states.iter().map(|((target, fault), setting)| (*target, *fault, *setting))
    }

    pub(crate) fn occurs(&mut self, target: impl Into<Target>, fault: Fault) -> bool {
        let Some(setting) = self.states.get_mut(&(target.into(), fault)) else { return false };
        let occurs = setting.times > 0 || next_fraction(&mut self.rng_state) < setting.probability;
        setting.times = setting.times.saturating_sub(1);
        setting.occurred += u64::from(occurs);
        occurs
    }

    pub(crate) fn first_occurring(&mut self, target: impl Into<Target>, faults: &[Fault]) -> Option<Fault> {
        let target = target.into();
        faults.iter().copied().find(|fault| self.occurs(target, *fault))
    }
}

/// SplitMix64, scaled to `0.0..1.0`.
fn next_fraction(state: &mut u64) -> f64 {
    *state = state.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let mixed = (*state ^ (*state >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    ((mixed ^ (mixed >> 31)) >> 11) as f64 / (1u64 << 53) as f64
}
