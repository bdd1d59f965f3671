//! Tests that routing recovers when a message between an agent's journal and the matchmaker is lost.

use std::time::Duration;

use holdfast_base::limits;
use holdfast_base::types::{AgentId, MessageId, SessionId};
use holdfast_domain::agent::event::{AgentAct, Stage};
use holdfast_domain::session::input::Act;
use holdfast_shard_api::{Mailbox, place};

use super::super::harness::{Node, expect_accepted, session, staff};
use super::fleet::{Fleet, Member, SHARDS};
use super::{node_of, run_test, start_fleet};

/// Returns the matchmaker's node, a second node, and an agent whose journal the second node owns.
fn agent_apart_from_matchmaker<'s>(fleet: &Fleet, members: &'s [Member]) -> (&'s Member, &'s Member, String) {
    let owned = |member: &Member, shard: u16| fleet.owner(shard).as_deref() == Some(&member.name);
    let matchmaker = members
        .iter()
        .find(|member| owned(member, place::shard_of_matchmaker(SHARDS)))
        .expect("a node must run the matchmaker");
    let other = members.iter().find(|member| member.name != matchmaker.name).expect("expected a second node");
    let is_there = |agent: &String| owned(other, place::shard_of_agent(&AgentId(agent.clone()), SHARDS));
    let agent = (0..)
        .map(|number| format!("agent-{number}"))
        .find(is_there)
        .expect("the node must own an agent's journal");
    (matchmaker, other, agent)
}

/// Returns the first session that the given node owns. The search starts at the session number `from`.
fn session_owned_by(fleet: &Fleet, matchmaker: &Member, from: u64) -> SessionId {
    (from..)
        .map(session)
        .find(|id| fleet.is_owner(&matchmaker.name, *id))
        .expect("the node must own a session")
}

async fn sign_in_ready(node: &Node, agent: &str) {
    let act = |id: &str, act| node.router.act_as_agent(AgentId(agent.into()), MessageId(id.into()), act);
    let (device, queues) = ("d".into(), vec!["support".into()]);
    act("in", AgentAct::SignIn { device, capacity: 2, queues }).await.unwrap();
    act("ready", AgentAct::SetReady { ready: true, reason: None }).await.unwrap();
}

/// Waits until the agent is offered the session. `timeout_ms` is the timeout in milliseconds.
async fn wait_for_offer(node: &Node, agent: &str, session: SessionId, timeout_ms: u64) {
    let offered = async {
        while !node
            .agent_summary(agent)
            .await
            .reservations
            .values()
            .any(|held| held.session == session && held.stage == Stage::Offered)
        {
            tokio::task::yield_now().await;
        }
    };
    let in_time = tokio::time::timeout(Duration::from_millis(timeout_ms), offered).await;
    assert!(in_time.is_ok(), "{agent} was not offered {session} within {timeout_ms} ms");
}

#[test]
fn a_lost_announcement_of_an_idle_agent_is_resent() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b"]).await;
        let (matchmaker, other, agent) = agent_apart_from_matchmaker(&fleet, &members);
        // A node that has just gained a shard announces its agents to the matchmaker twice. Wait for both
        // rounds to finish. Otherwise the second round could make up for the message that this test drops.
        other.sleep_ms(2 * limits::RESEND_AFTER_MOVE_MS).await;
        matchmaker.set_partitioned(true);
        sign_in_ready(&node_of(other, &store), &agent).await;
        // An attached device keeps the idle journal in memory.
        let (mailbox, _inbox) = Mailbox::open(64);
        other.router.attach_agent(AgentId(agent.clone()), "d".into(), mailbox).await.unwrap();
        // Wait until `other` has tried to announce the agent. That node responds to this request only after
        // the attempt, which fails because the matchmaker is cut off.
        node_of(other, &store).agent_summary(&agent).await;
        matchmaker.set_partitioned(false);
        let id = session_owned_by(&fleet, matchmaker, 0);
        expect_accepted(&node_of(matchmaker, &store).create(id).await);
        wait_for_offer(&node_of(other, &store), &agent, id, 3 * limits::ANNOUNCE_INTERVAL_MS).await;
    });
}

/// The matchmaker proposes a chat for an agent. The node that owns the agent's journal dies before handling
/// the proposal. The agent must still get the offer, without waiting for the proposal to time out.
#[test]
fn a_proposal_lost_with_the_agents_owner_is_sent_to_the_new_owner() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b", "c"]).await;
        let (matchmaker, other, agent) = agent_apart_from_matchmaker(&fleet, &members);
        let here = node_of(matchmaker, &store);
        sign_in_ready(&here, &agent).await;
        let first = session_owned_by(&fleet, matchmaker, 0);
        expect_accepted(&here.create(first).await);
        wait_for_offer(&here, &agent, first, limits::PROPOSAL_TIMEOUT_MS).await;
        other.freeze();
        let second = session_owned_by(&fleet, matchmaker, 1_000);
        expect_accepted(&here.create(second).await);
        // Give the matchmaker time to send its proposal to the frozen node.
        matchmaker.sleep_ms(200).await;
        other.kill();
        fleet.evict(&other.name);
        wait_for_offer(&here, &agent, second, limits::PROPOSAL_TIMEOUT_MS / 2).await;
    });
}

#[test]
fn a_chat_that_is_declined_after_a_takeover_is_rerouted_immediately() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b", "c"]).await;
        let (matchmaker, other, first) = agent_apart_from_matchmaker(&fleet, &members);
        let here = node_of(matchmaker, &store);
        let next = "the-next";
        let id = session_owned_by(&fleet, other, 0);
        expect_accepted(&here.create(id).await);
        // The offer is stored, but the session's owner dies before withdrawing the routing request from the
        // matchmaker.
        other.store_link().hold_responses(Some(id));
        sign_in_ready(&here, &first).await;
        other.store_link().until_responses_held(1).await;
        other.kill();
        fleet.evict(&other.name);
        wait_for_offer(&here, &first, id, limits::PROPOSAL_TIMEOUT_MS).await;
        sign_in_ready(&here, next).await;
        let held = here.agent_summary(&first).await.reservations;
        let reservation =
            held.iter().find(|(_, held)| held.session == id).map(|(reservation, _)| *reservation);
        let act = Act::Decline { reservation: reservation.expect("the chat must be offered") };
        expect_accepted(&here.submit(&staff(&first), id, ("no", None, act)).await);
        wait_for_offer(&here, next, id, limits::PROPOSAL_TIMEOUT_MS / 2).await;
    });
}
