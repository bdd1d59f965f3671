//! Conversations whose customer waits between messages until the session is dormant. At the end, each
//! transcript is compared with the acknowledged messages.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::Context as _;
use holdfast_testkit::api::Customer;
use holdfast_testkit::cluster::plan::NodeSlot;
use holdfast_testkit::wait::pause;
use serde_json::{Value, json};

use super::clients::{ClientResults, ClientThreads, PublicEndpoints};
use super::fault::Rng;
use super::phases::{ConversationTimeline, Phase};
use crate::drill::observe::owners::session_shard;
use crate::drill::observe::window::{Span, UnixMicros};
use crate::drill::scene::clock::{micros, unix_now};
use crate::drill::silent::people::Clients;

const DORMANT_CUSTOMERS: usize = 120;
/// The number of client threads. One thread is not enough, because a request may block during a takeover.
const THREADS: usize = 8;
/// A session is unloaded after 30 idle seconds. The extra two seconds allow for writing the session to the
/// store.
const DORMANT_AFTER: Duration = Duration::from_millis(32_000);
const PAUSE_RANGE_MS: (u64, u64) = (34_000, 48_000);
struct DormantCustomer {
    guest: Customer,
    /// For each message: the time of the send, the time of the acknowledgement, and the seq.
    messages: Vec<(UnixMicros, UnixMicros, u64)>,
    next_send_at: UnixMicros,
    finding: Option<String>,
}

/// Creates the conversations, assigns them to an agent, and starts the client threads.
pub fn start_clients(nodes: &[NodeSlot], endpoints: &PublicEndpoints) -> anyhow::Result<ClientThreads> {
    let desk = Clients::sign_in_accepting_agent(*nodes.first().context("the cluster has no nodes")?)?;
    let guests = desk.accepted_customers(DORMANT_CUSTOMERS as u32)?;
    let now = unix_now();
    let customer = |(guest, index): (Customer, u64)| {
        let next_send_at =
            now + index * micros(Duration::from_millis(PAUSE_RANGE_MS.0)) / DORMANT_CUSTOMERS as u64;
        DormantCustomer { guest, messages: Vec::new(), next_send_at, finding: None }
    };
    let mut shares: Vec<Vec<DormantCustomer>> = (0..THREADS).map(|_| Vec::new()).collect();
    for (at, customer) in guests.into_iter().zip(0..).map(customer).enumerate() {
        shares[at % THREADS].push(customer);
    }
    Ok(ClientThreads::start(shares.into_iter().zip(0..), endpoints, run_clients))
}

/// Sends the messages of one thread's conversations until the run ends, and then checks the transcripts.
fn run_clients(
    (mut dormant, seed): (Vec<DormantCustomer>, u64),
    endpoints: &PublicEndpoints,
    is_over: &AtomicBool,
) -> ClientResults {
    let mut rng = Rng(seed);
    while !is_over.load(Ordering::Relaxed) {
        if let Some(due) = dormant.iter_mut().find(|customer| customer.next_send_at <= unix_now()) {
            due.send(endpoints);
            due.next_send_at = unix_now() + rng.between(PAUSE_RANGE_MS) * 1_000;
        }
        pause(Duration::from_millis(20));
    }
    let mut outcome = ClientResults::default();
    for customer in dormant {
        outcome.compared_requests += customer.messages.len();
        outcome.findings.extend(customer.finding.clone());
        outcome.findings.extend(customer.transcript_mismatch(&customer.transcript(endpoints)));
        outcome.timelines.extend(customer.timeline());
    }
    outcome
}

impl DormantCustomer {
    fn bearer(&self) -> String {
        format!("Bearer {}", self.guest.token)
    }

    fn send(&mut self, endpoints: &PublicEndpoints) {
        let id = format!("w{}", self.messages.len());
        let sent = unix_now();
        let path = format!("/v1/sessions/{}/messages", self.guest.session);
        let message = json!({ "id": id, "text": id });
        let response =
            endpoints.request_any("POST", &path, &[("authorization", &self.bearer())], Some(&message));
        match response.and_then(|response| response["seq"].as_u64()) {
            Some(seq) => self.messages.push((sent, unix_now(), seq)),
            None => self.finding = Some(format!("session {}: no node accepted {id}", self.guest.session)),
        }
    }

    /// Fetches the transcript from any node that responds.
    fn transcript(&self, endpoints: &PublicEndpoints) -> Value {
        let path = format!("/v1/sessions/{}/transcript", self.guest.session);
        let fields = [("authorization", &*self.bearer())];
        endpoints.request_any("GET", &path, &fields, None).unwrap_or_default()
    }

    fn transcript_mismatch(&self, transcript: &Value) -> Option<String> {
        let events = transcript["events"].as_array().into_iter().flatten();
        // Ignore the service's automatic messages.
        let is_own = |event: &&Value| event["id"].as_str().is_some_and(|id| id.starts_with('w'));
        let stored = events.filter(|event| event["type"] == "message").filter(is_own);
        let stored: Vec<_> = stored
            .map(|event| (event["text"].as_str().unwrap_or("?").to_owned(), event["seq"].as_u64()))
            .collect();
        let acknowledged =
            self.messages.iter().zip(0..).map(|((_, _, seq), number)| (format!("w{number}"), Some(*seq)));
        let acknowledged: Vec<_> = acknowledged.collect();
        // An unacknowledged message may or may not have been stored.
        let is_same = stored == acknowledged || (self.finding.is_some() && stored.starts_with(&acknowledged));
        (!is_same).then(|| {
            format!("session {}: acknowledged {acknowledged:?}, stored {stored:?}", self.guest.session)
        })
    }

    /// The periods in which the conversation was dormant or waking.
    fn timeline(&self) -> Option<ConversationTimeline> {
        let mut phases = Vec::new();
        for pair in self.messages.windows(2) {
            let (dormant, (sent, acked, _)) = (pair[0].1 + micros(DORMANT_AFTER), pair[1]);
            if dormant < sent {
                phases.push((Phase::Dormant, Span { from: dormant, to: sent }));
                phases.push((Phase::Waking, Span { from: sent, to: acked }));
            }
        }
        Some(ConversationTimeline { shard: session_shard(&self.guest.session)?, phases })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lost_duplicated_and_reordered_messages_are_detected() {
        let guest = Customer { session: "s".into(), token: "t".into() };
        let mut customer =
            DormantCustomer { guest, messages: vec![(0, 1, 4), (2, 3, 9)], next_send_at: 0, finding: None };
        let message = |number: u64, seq: u64| json!({ "type": "message", "id": format!("w{number}"), "text": format!("w{number}"), "seq": seq });
        let finds = |customer: &DormantCustomer, events: &[Value]| {
            customer.transcript_mismatch(&json!({ "events": events })).is_some()
        };
        assert!(!finds(&customer, &[message(0, 4), message(1, 9)]));
        let broken = [
            vec![message(0, 4)],
            vec![message(0, 4), message(1, 8)],
            vec![message(1, 9), message(0, 4)],
            vec![message(0, 4), message(1, 9), message(1, 10)],
        ];
        for events in broken {
            assert!(finds(&customer, &events), "{events:?}");
        }
        // The third message was not acknowledged, so it may have been stored.
        customer.finding = Some(String::new());
        assert!(!finds(&customer, &[message(0, 4), message(1, 9), message(2, 12)]));
        assert!(finds(&customer, &[message(0, 4)]));
    }
}
