//! Calls, at random and one of each.

use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;

use super::asks::{ACTS, BYS, act_kind, ask, asks, by_kind};
use super::leaves::*;
use super::{comes_back, covers, kinds};
use crate::agent::event::AgentAct;
use crate::shard::api::request::Request;

use crate::store::journal::Epoch;
use crate::types::{MessageId, Seq};

kinds!(kind, KINDS, Request, {
    Request::Change { .. } => "ask",
    Request::Page { .. } => "page",
    Request::Summary { .. } => "summary",
    Request::ChangeAgent { act: AgentAct::SignIn { .. }, .. } => "agent-sign-in",
    Request::ChangeAgent { act: AgentAct::SignOut { .. }, .. } => "agent-sign-out",
    Request::ChangeAgent { act: AgentAct::State { .. }, .. } => "agent-state",
    Request::AgentSummary { .. } => "agent",
    Request::QueuePosition { .. } => "position",
    Request::QueueStats => "queues",
    Request::Recovered { .. } => "recovered",
    Request::StoreAnswers => "store",
    Request::Overview => "overview",
});

fn call() -> impl Strategy<Value = Request> {
    let act =
        prop_oneof![
            (text(), any::<u32>(), vec(text(), 0..3))
                .prop_map(|(device, capacity, queues)| AgentAct::SignIn { device, capacity, queues }),
            text().prop_map(|device| AgentAct::SignOut { device }),
            (any::<bool>(), option::of(text())).prop_map(|(ready, reason)| AgentAct::State { ready, reason }),
        ];
    prop_oneof![
        6 => (who(), session(), ask())
            .prop_map(|(who, session, ask)| Request::Change { who, session, ask }),
        1 => (who(), session(), seq(), any::<usize>())
            .prop_map(|(who, session, from, limit)| Request::Page { who, session, from, limit }),
        1 => (who(), session()).prop_map(|(who, session)| Request::Summary { who, session }),
        2 => (agent(), id(), act.boxed()).prop_map(|(agent, id, act)| Request::ChangeAgent { agent, id, act }),
        1 => agent().prop_map(|agent| Request::AgentSummary { agent }),
        1 => session().prop_map(|session| Request::QueuePosition { session }),
        1 => Just(Request::QueueStats),
        1 => Just(Request::StoreAnswers),
        1 => Just(Request::Overview),
        1 => (any::<u16>(), any::<u64>())
            .prop_map(|(shard, epoch)| Request::Recovered { shard, epoch: Epoch(epoch) }),
    ]
}

/// One of each kind, and one ask of each act.
pub(super) fn samples() -> Vec<(String, Request)> {
    let asked = |ask| Request::Change { who: a_customer(), session: SESSION, ask };
    let agent = |act| Request::ChangeAgent { agent: ann(), id: MessageId("s-1".into()), act };
    let device = || "desk Zo\u{eb}".to_owned();
    let calls = [
        Request::Page { who: a_customer(), session: SESSION, from: Seq(7), limit: 500 },
        Request::Summary { who: a_supervisor(), session: SESSION },
        agent(AgentAct::SignIn { device: device(), capacity: 3, queues: vec!["support".into()] }),
        agent(AgentAct::SignOut { device: device() }),
        agent(AgentAct::State { ready: true, reason: Some("back".into()) }),
        Request::AgentSummary { agent: ann() },
        Request::QueuePosition { session: SESSION },
        Request::QueueStats,
        Request::Recovered { shard: 171, epoch: Epoch(806) },
        Request::StoreAnswers,
        Request::Overview,
    ];
    let asks = asks().into_iter().map(|(name, ask)| (name, asked(ask)));
    asks.chain(calls.map(|call| (kind(&call).to_owned(), call))).collect()
}

#[test]
fn there_is_a_sample_of_each() {
    covers(KINDS, samples().iter().map(|(_, call)| kind(call)));
    covers(ACTS, asks().iter().map(|(_, ask)| act_kind(&ask.act)));
    covers(BYS, asks().iter().map(|(_, ask)| by_kind(&ask.by)));
}

proptest! {
    #[test]
    fn a_call_comes_back(call in call()) {
        comes_back(&call)?;
    }
}
