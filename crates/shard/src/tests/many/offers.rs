//! Who is offered a customer when a word between an agent's journal and the matchmaker is lost, on the way or with a node.

use std::time::Duration;

use super::super::life::{Node, accepted, session, staff};
use super::fleet::{Fleet, SHARDS, Ship};
use super::{fleet, node, play};
use crate::agent::event::{AgentAct, Stage};
use crate::api::Mailbox;
use crate::api::place;
use crate::limits;
use crate::session::input::Act;
use crate::types::{AgentId, MessageId, SessionId};

/// The node that runs the matchmaker, another one, and an agent whose journal that one owns.
fn apart<'s>(fleet: &Fleet, ships: &'s [Ship]) -> (&'s Ship, &'s Ship, String) {
    let owned = |ship: &Ship, shard: u16| fleet.owner(shard).as_deref() == Some(&ship.name);
    let matchmaker =
        ships.iter().find(|ship| owned(ship, place::shard_of_matchmaker(SHARDS))).expect("somebody has it");
    let other = ships.iter().find(|ship| ship.name != matchmaker.name).expect("there are several");
    let is_there = |agent: &String| owned(other, place::shard_of_agent(&AgentId(agent.clone()), SHARDS));
    let agent = (0..).map(|number| format!("agent-{number}")).find(is_there).expect("some agent is");
    (matchmaker, other, agent)
}

/// A session whose journal the matchmaker's node owns.
fn beside(fleet: &Fleet, matchmaker: &Ship, from: u64) -> SessionId {
    (from..).map(session).find(|id| fleet.has(&matchmaker.name, *id)).expect("some session is")
}

async fn ready(node: &Node, agent: &str) {
    let act = |id: &str, act| node.router.ask_agent(AgentId(agent.into()), MessageId(id.into()), act);
    let (device, queues) = ("d".into(), vec!["support".into()]);
    act("in", AgentAct::SignIn { device, capacity: 2, queues }).await.unwrap();
    act("ready", AgentAct::State { ready: true, reason: None }).await.unwrap();
}

/// Waits until the agent has the session, not longer than so many milliseconds.
async fn is_offered(node: &Node, (agent, session): (&str, SessionId), within: u64) {
    let offered = async {
        while !node
            .agent(agent)
            .await
            .held
            .values()
            .any(|held| held.session == session && held.stage == Stage::Offered)
        {
            tokio::task::yield_now().await;
        }
    };
    let in_time = tokio::time::timeout(Duration::from_millis(within), offered).await;
    assert!(in_time.is_ok(), "{agent} was not offered {session} within {within} ms");
}

#[test]
fn an_agent_whose_announcement_was_lost_is_announced_again_though_nothing_happens() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b"]).await;
        let (matchmaker, other, agent) = apart(&fleet, &ships);
        // Whoever has just been given a shard says everything twice.
        other.pass(2 * limits::MOVED_AGAIN).await;
        matchmaker.cut(true);
        ready(&node(other, &store), &agent).await;
        // Somebody sits there and looks: the journal has nothing to do, and does not leave memory either.
        let (mailbox, _inbox) = Mailbox::open(64);
        other.router.attach_agent(AgentId(agent.clone()), "d".into(), mailbox).await.unwrap();
        // Whoever is asked has said before what it had to say.
        node(other, &store).agent(&agent).await;
        matchmaker.cut(false);
        let id = beside(&fleet, matchmaker, 0);
        accepted(&node(matchmaker, &store).create(id).await);
        is_offered(&node(other, &store), (&agent, id), 3 * limits::ANNOUNCE_AFTER).await;
    });
}

#[test]
fn a_proposal_that_was_lost_with_the_agents_owner_is_made_to_the_next_one() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b", "c"]).await;
        let (matchmaker, other, agent) = apart(&fleet, &ships);
        let here = node(matchmaker, &store);
        ready(&here, &agent).await;
        let first = beside(&fleet, matchmaker, 0);
        accepted(&here.create(first).await);
        is_offered(&here, (&agent, first), limits::PROPOSAL_MAX).await;
        other.stands_still();
        let second = beside(&fleet, matchmaker, 1_000);
        accepted(&here.create(second).await);
        // By then it is proposed, and nobody has heard it.
        matchmaker.pass(200).await;
        other.kill();
        fleet.depose(&other.name);
        is_offered(&here, (&agent, second), limits::PROPOSAL_MAX / 2).await;
    });
}

#[test]
fn whoever_declines_after_a_takeover_makes_room_for_the_next_at_once() {
    play(async {
        let (fleet, store, ships) = fleet(&["a", "b", "c"]).await;
        let (matchmaker, other, first) = apart(&fleet, &ships);
        let here = node(matchmaker, &store);
        let next = "the-next";
        let id = beside(&fleet, other, 0);
        accepted(&here.create(id).await);
        // The offer is stored, and its owner dies before it can tell the matchmaker that nobody is sought any more.
        other.strait().hold_answers(Some(id));
        ready(&here, &first).await;
        other.strait().unanswered(1).await;
        other.kill();
        fleet.depose(&other.name);
        is_offered(&here, (&first, id), limits::PROPOSAL_MAX).await;
        ready(&here, next).await;
        let held = here.agent(&first).await.held;
        let reservation =
            held.iter().find(|(_, held)| held.session == id).map(|(reservation, _)| *reservation);
        let act = Act::Decline { reservation: reservation.expect("it is offered") };
        accepted(&here.ask(&staff(&first), id, ("no", None, act)).await);
        is_offered(&here, (next, id), limits::PROPOSAL_MAX / 2).await;
    });
}
