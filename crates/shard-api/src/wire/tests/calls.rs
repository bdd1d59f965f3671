//! Generators and samples of requests.

use holdfast_base::codec::Peer;
use holdfast_base::codec::golden::assert_covers;
use holdfast_base::types::{JournalId, MessageId, Seq};
use holdfast_domain::agent::event::AgentAct;
use holdfast_domain::session::event::Notice;
use holdfast_domain::session::input::Act;
use holdfast_store::erasure::{Marker, Stub};
use holdfast_store::journal::Epoch;
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;

use super::asks::{BYS, act_request, act_requests, by_kind};
use super::leaves::*;
use super::{assert_covers_kinds, round_trips};
use crate::background::erasure::ErasureRequest;
use crate::background::import::{RecordEnd, RecordImport};
use crate::request::Request;

fn any_request() -> impl Strategy<Value = Request> {
    let act =
        prop_oneof![
            (text(), any::<u32>(), vec(text(), 0..3))
                .prop_map(|(device, capacity, queues)| AgentAct::SignIn { device, capacity, queues }),
            text().prop_map(|device| AgentAct::SignOut { device }),
            (any::<bool>(), option::of(text()))
                .prop_map(|(ready, reason)| AgentAct::SetReady { ready, reason }),
        ];
    prop_oneof![
        6 => (principal(), session(), act_request())
            .prop_map(|(principal, session, request)| Request::Change { principal, session, request }),
        1 => (principal(), session(), seq(), any::<usize>())
            .prop_map(|(principal, session, from, limit)| Request::Page { principal, session, from, limit }),
        1 => (principal(), session())
            .prop_map(|(principal, session)| Request::Summary { principal, session }),
        2 => (agent(), id(), act.boxed()).prop_map(|(agent, id, act)| Request::ChangeAgent { agent, id, act }),
        1 => agent().prop_map(|agent| Request::AgentSummary { agent }),
        1 => session().prop_map(|session| Request::QueuePosition { session }),
        1 => session().prop_map(|id| Request::PublishedRows { journal: JournalId::Session(id), may_load: false }),
        1 => Just(Request::QueueStats),
        1 => Just(Request::ProbeStore),
        1 => Just(Request::Overview),
        1 => (any::<u16>(), any::<u64>())
            .prop_map(|(shard, epoch)| Request::AwaitRecovery { shard, epoch: Epoch(epoch) }),
    ]
}

fn agent_acts() -> Vec<(&'static str, AgentAct)> {
    let device = || "desk Zo\u{eb}".to_owned();
    let request = MessageId("p-1".into());
    let pull = holdfast_domain::agent::event::Pull {
        session: SESSION,
        request_id: request,
        queue: "shop".into(),
        weight: 2,
        overload_allowance: 1,
    };
    vec![
        ("agent-sign-in", AgentAct::SignIn { device: device(), capacity: 3, queues: vec!["support".into()] }),
        ("agent-sign-out", AgentAct::SignOut { device: device() }),
        ("agent-state", AgentAct::SetReady { ready: true, reason: Some("back".into()) }),
        ("agent-force-state", AgentAct::ForceState { ready: false, reason: None, by: "key:pbx".into() }),
        ("agent-set-busy", AgentAct::SetBusy { work: "call-1".into(), weight: Some(2), ttl_ms: 60_000 }),
        ("agent-end-busy", AgentAct::EndBusy { work: "call-1".into() }),
        ("agent-pull", AgentAct::Pull(pull)),
    ]
}

fn an_import() -> RecordImport {
    let end = Some(RecordEnd { last_seq: Seq(3), state: vec![4].into(), earlier_checksum: 5 });
    let journal = JournalId::Agent(ann(), 4);
    RecordImport { journal, part: 1, value: vec![1].into(), head: Some(vec![2].into()), end }
}

/// One of each request and of each act.
pub(super) fn samples() -> Vec<(String, Request)> {
    let asked = |request| Request::Change { principal: a_customer(), session: SESSION, request };
    let agent = |act| Request::ChangeAgent { agent: ann(), id: MessageId("s-1".into()), act };
    let marker = Some(Marker { event_count: 9, file_count: 2 });
    let stub = Some(Stub::default());
    let erasure = ErasureRequest { journal: JournalId::Session(SESSION), marker, stub, requested_at: None };
    let calls = [
        ("page", Request::Page { principal: a_customer(), session: SESSION, from: Seq(7), limit: 500 }),
        ("summary", Request::Summary { principal: a_supervisor(), session: SESSION }),
        ("agent", Request::AgentSummary { agent: ann() }),
        ("position", Request::QueuePosition { session: SESSION }),
        ("wait-report", Request::WaitReport { session: SESSION }),
        ("queues", Request::QueueStats),
        ("recovered", Request::AwaitRecovery { shard: 171, epoch: Epoch(806) }),
        ("store", Request::ProbeStore),
        ("health", Request::Health),
        ("erase", Request::Erase(Box::new(erasure))),
        ("purge-search", Request::PurgeSearch),
        ("overview", Request::Overview),
        ("import", Request::Import(Box::new(an_import()))),
        ("published", Request::PublishedRows { journal: JournalId::Agent(ann(), 4), may_load: true }),
        (
            "continue",
            Request::Continue {
                session: SESSION,
                party: holdfast_base::types::PartyId(1),
                first_message: crate::request::FirstMessage { key: SESSION, text: "hello".into() },
            },
        ),
        ("reopen", Request::Reopen { session: SESSION, party: holdfast_base::types::PartyId(1) }),
    ];
    let calls = calls.into_iter().chain(agent_acts().into_iter().map(|(name, act)| (name, agent(act))));
    let calls = calls.chain(super::contacts::requests());
    let asks = act_requests().into_iter().map(|(name, request)| (name, asked(request)));
    asks.chain(calls.map(|(name, call)| (name.to_owned(), call))).collect()
}

#[test]
fn every_variant_has_a_sample() {
    let requests = act_requests();
    let acts = || requests.iter().map(|(_, request)| &request.act);
    let notices =
        acts().filter_map(|act| if let Act::Notice { notice, .. } = act { Some(notice) } else { None });
    assert_covers::<Peer, Act>(acts());
    assert_covers::<Peer, Notice>(notices);
    assert_covers::<Peer, AgentAct>(agent_acts().iter().map(|(_, act)| act));
    assert_covers::<Peer, Request>(samples().iter().map(|(_, call)| call));
    assert_covers_kinds(BYS, act_requests().iter().map(|(_, request)| by_kind(&request.by)));
}

#[test]
fn debug_output_contains_no_user_text() {
    let printed = format!("{:?}", samples().into_iter().map(|(_, call)| call).collect::<Vec<_>>());
    let texts = "Ann|Sam|Kim|hello|Zo\u{eb}|example.org|a@b.c|sub-1|cart|a.pdf|vip|called|gold|Yes";
    for text in texts.split('|') {
        assert!(!printed.contains(text), "`{text}` is printed");
    }
}

proptest! {
    #[test]
    fn a_request_round_trips(call in any_request()) {
        round_trips(&call)?;
    }
}
