//! Simulated customers. Each creates a session, sends messages and duplicates, and then leaves, closes or
//! disappears.

use holdfast_base::types::{Audience, SessionId};
use holdfast_domain::session::event::AfterLeave;
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_shard_api::{Receipt, RequestError};

use super::words::{act_request, create_act, customer, message};
use super::{ClientEnv, follower};

#[derive(Clone, Copy, Debug)]
pub struct Behavior {
    pub session_number: u64,
    pub message_count: u64,
    /// Whether they sometimes pause until the session is dormant.
    pub is_slow: bool,
}

struct Customer {
    env: ClientEnv,
    session: SessionId,
    known_seq: u64,
    acked_requests: Vec<(ActRequest, Receipt)>,
}

/// The maximum number of sessions per customer. An agent may close one before all messages are sent.
const SESSIONS_MAX: u64 = 6;

/// Runs one customer, who starts a new session if the previous one ends early.
pub async fn run(env: ClientEnv, behavior: Behavior) {
    env.sleep_between((0, if behavior.is_slow { 2_000 } else { 40_000 })).await;
    let mut remaining = behavior.message_count;
    for visit in 0..SESSIONS_MAX {
        let session = super::words::session(env.seed, behavior.session_number + visit * 100);
        let mut customer = Customer { env: env.fork(), session, known_seq: 0, acked_requests: Vec::new() };
        let service = if behavior.is_slow { "slow" } else { "quick" };
        if !customer.submit("create", create_act(service)).await {
            return;
        }
        if !behavior.is_slow {
            follower::spawn(&env, super::words::customer(), session);
            follower::spawn(&env, super::words::auditor(), session);
        }
        remaining = customer.send_messages(behavior, remaining).await;
        if remaining == 0 {
            return customer.depart().await;
        }
    }
}

impl Customer {
    /// Sends up to `remaining` messages. Returns how many remain if the session ends first.
    async fn send_messages(&mut self, behavior: Behavior, remaining: u64) -> u64 {
        for number in 0..remaining {
            let rests = behavior.is_slow && number > 0 && number % (behavior.message_count / 3).max(1) == 0;
            self.env.sleep_between(if rests { (50_000, 70_000) } else { (5, 500) }).await;
            let id = format!("m{number}");
            if !self.submit(&id, message(&format!("words {number}"), Audience::All)).await {
                return remaining - number;
            }
            if self.env.rng.per_mille(100) {
                self.send_duplicate().await;
            }
        }
        0
    }

    /// Closes, leaves or disappears.
    async fn depart(&mut self) {
        let way = self.env.rng.below(4);
        if way == 0 {
            self.submit("close", Act::Close).await;
        } else if way == 1 {
            self.submit("leave", Act::Leave { then: AfterLeave::CloseIfNoAgent }).await;
        }
    }

    /// Retries an act until there is a result, and returns whether it was accepted.
    async fn submit(&mut self, id: &str, act: Act) -> bool {
        let after = (id != "create").then_some(self.known_seq);
        let ask = act_request(&customer(), id, after, act);
        match self.env.retry_until_final(&customer(), self.session, &ask).await {
            Some(Ok(receipt)) => {
                self.known_seq = self.known_seq.max(receipt.seq.0);
                self.acked_requests.push((ask, receipt));
                true
            }
            Some(Err(_)) | None => false,
        }
    }

    /// Resends an acknowledged request. Whichever node receives it must return the original result.
    async fn send_duplicate(&mut self) {
        let Some((ask, first)) = self.env.rng.pick(&self.acked_requests).cloned() else { return };
        let again: Option<Result<Receipt, RequestError>> =
            self.env.retry_until_final(&customer(), self.session, &ask).await;
        if let Some(again) = again {
            self.env.oracle.check_duplicate(self.session, &ask.id, &first, &again);
        }
    }
}
