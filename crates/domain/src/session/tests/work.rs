//! Tests of offers, assignments, transfers and wrap-up. The two journals must agree, and the customer is
//! never stranded.

use holdfast_base::types::{AgentId, Audience, ReservationId, Role, Time};

use super::{Harness, StartState, check};
use crate::session::event::{EventKind, ReservationCommand};
use crate::session::input::{Act, FromAgent, Input};
use crate::session::{Effect, PendingEffect, RecordState};

#[test]
fn an_offer_is_held_once_and_denied_to_others() {
    check(
        StartState::Waiting,
        "0:01 eve reserved
         0:02 eve holds
         0:02 adam holds
         0:03 adam reserved
         0:04 adam reserved billing",
        "0:01 - offered eve until 0:21 [Staff]
         0:01 told Held
         0:02 told Held
         0:02 told NotHeld
         0:03 told Denied
         0:04 told Denied",
    );
}

#[test]
fn accepting_twice_is_one_assignment() {
    check(
        StartState::Waiting,
        "0:01 eve reserved
         0:02 eve accepts
         0:03 eve accepts
         0:03 eve holds",
        "0:01 - offered eve until 0:21 [Staff]
         0:02 eve assigned eve [Staff]
         0:02 eve joined 2 Agent EVE
         0:01 told Held
         0:03 told Held",
    );
}

#[test]
fn an_offer_ends_when_the_agents_journal_gives_it_up() {
    check(
        StartState::Waiting,
        "0:01 eve reserved
         0:02 eve gives up
         0:03 eve accepts
         0:03 eve holds",
        "0:01 - offered eve until 0:21 [Staff]
         0:02 - offer ended AgentGone [Staff]
         0:01 told Held
         0:02 told Acknowledged
         0:03 refused: there is no such offer, or it has ended
         0:03 told NotHeld",
    );
}

#[test]
fn the_customer_is_requeued_when_an_assignment_is_given_up() {
    check(
        StartState::Waiting,
        "0:01 eve reserved
         0:02 eve accepts
         0:10 eve gives up",
        "0:01 - offered eve until 0:21 [Staff]
         0:02 eve assigned eve [Staff]
         0:02 eve joined 2 Agent EVE
         0:10 - concluded eve AgentLeft [Staff]
         0:10 - left 2 Absent
         0:10 - joined 3 Flow Service
         0:10 3 : Your agent had to go. You have kept your place in line, and the next free agent will be with you.
         0:10 - queued support 0 since 0:00
         0:01 told Held
         0:10 told Acknowledged",
    );
}

#[test]
fn a_duplicate_reservation_is_denied_after_its_offer_has_ended() {
    let mut play = Harness::at(StartState::Waiting);
    let question = FromAgent::Reserved {
        reservation: ReservationId(1),
        agent: AgentId("eve".into()),
        queue: "support".into(),
        deadline: Time(9_000_000),
        terms: Default::default(),
    };
    play.script("0:01 eve reserved\n 0:02 eve declines\n 0:03 journals answer");
    play.input(&Input::Agent(question.clone()));
    play.script(
        "0:04 adam reserved\n 0:05 adam accepts\n 0:06 journals answer\n 0:07 adam transfers support",
    );
    play.input(&Input::Agent(question));
    play.assert(
        "0:01 - offered eve until 0:21 [Staff]
         0:02 eve offer ended Declined [Staff]
         0:04 - offered adam until 0:24 [Staff]
         0:05 adam assigned adam [Staff]
         0:05 adam joined 2 Agent ADAM
         0:07 2 concluded adam Transferred [Staff]
         0:07 2 transferred Queue(\"support\") [Staff]
         0:07 2 queued support 0 since 0:00
         0:07 2 left 2 Transferred
         0:01 told Held
         0:03 told Denied
         0:04 told Held
         0:07 told Denied",
    );
}

#[test]
fn only_the_last_ended_reservations_are_remembered() {
    let mut play = Harness::at(StartState::Waiting);
    for _ in 0..holdfast_base::limits::ENDED_RESERVATIONS_MAX + 1 {
        play.script("0:01 eve reserved\n 0:01 eve declines");
    }
    let ended = &play.session.routing.ended_reservations;
    assert_eq!(ended.len(), holdfast_base::limits::ENDED_RESERVATIONS_MAX);
    assert!(!ended.contains(&ReservationId(1)) && ended.contains(&ReservationId(17)));
}

#[test]
fn an_outdated_give_up_does_not_end_a_confirmed_chat() {
    check(
        StartState::Served,
        "0:10 eve gives up\n 0:11 eve says still here",
        "0:11 2 : still here\n 0:10 told Held",
    );
}

#[test]
fn transfer_to_an_agent() {
    check(
        StartState::Served,
        "1:00 eve transfers adam
         1:01 journals answer
         1:02 adam reserved
         1:03 adam accepts
         1:04 adam says hello",
        "1:00 2 concluded eve Transferred [Staff]
         1:00 2 transferred Agent(AgentId(\"adam\")) [Staff]
         1:00 2 queued support 0 since 0:00
         1:00 2 left 2 Transferred
         1:02 - offered adam until 1:22 [Staff]
         1:03 adam assigned adam [Staff]
         1:03 adam joined 3 Agent ADAM
         1:04 3 : hello
         1:02 told Held",
    );
}

#[test]
fn transfer_to_a_queue() {
    check(
        StartState::Served,
        "1:00 eve transfers billing
         1:01 adam reserved billing
         1:02 adam accepts",
        "1:00 2 concluded eve Transferred [Staff]
         1:00 2 transferred Queue(\"billing\") [Staff]
         1:00 2 queued billing 5 since 0:00
         1:00 2 left 2 Transferred
         1:01 - offered adam until 1:21 [Staff]
         1:02 adam assigned adam [Staff]
         1:02 adam joined 3 Agent ADAM
         1:01 told Held",
    );
}

#[test]
fn transfer_by_an_integration_while_queued() {
    check(
        StartState::Waiting,
        "0:01 eve reserved
         0:02 crm transfers billing",
        "0:01 - offered eve until 0:21 [Staff]
         0:02 crm offer ended Withdrawn [Staff]
         0:02 crm transferred Queue(\"billing\") [Staff]
         0:02 crm queued billing 5 since 0:00
         0:01 told Held",
    );
}

#[test]
fn a_supervisor_who_stays_keeps_the_chat_open() {
    check(
        StartState::Served,
        "0:10 sam joins open
         0:20 eve concludes solved
         0:30 sam says I take over
         0:40 sam closes
         0:41 journals answer",
        "0:10 sam joined 3 Supervisor SAM
         0:20 2 filed solved [Staff]
         0:20 2 concluded eve Done [Staff]
         0:20 2 left 2 Requested
         0:30 3 : I take over
         0:40 3 closed Requested
         0:40 - left 1 ChatClosed
         0:40 - left 3 ChatClosed
         0:41 - stopped Done [Staff]",
    );
}

#[test]
fn an_agent_creates_and_serves_without_an_offer() {
    check(
        StartState::NotCreated,
        "0:00 eve creates your order
         0:10 crm invites
         0:20 customer says thanks
         0:30 eve concludes solved",
        "0:00 eve created [Staff]
         0:00 eve joined 1 Agent EVE
         0:00 1 : your order
         0:10 crm joined 2 Customer Ann
         0:20 2 : thanks
         0:30 1 filed solved [Staff]
         0:30 1 closed Requested
         0:30 - left 1 ChatClosed
         0:30 - left 2 ChatClosed
         0:30 - stopped Done [Staff]",
    );
}

#[test]
fn the_disposition_can_be_set_after_the_customer_has_left() {
    check(
        StartState::Served,
        "1:00 customer leaves
         1:05 eve files solved
         1:06 eve concludes
         1:07 journals answer",
        "1:00 1 left 1 Requested
         1:05 2 filed solved [Staff]
         1:06 2 concluded eve Done [Staff]
         1:06 2 closed Requested
         1:06 - left 2 ChatClosed
         1:07 - stopped Done [Staff]",
    );
}

fn effects(play: &Harness) -> Vec<Effect> {
    play.session.effects().into_iter().map(|effect| effect.effect).collect()
}

#[test]
fn the_routing_request_lists_preferred_and_avoided_agents() {
    let mut play = Harness::at(StartState::Served);
    play.script("1:00 eve transfers adam\n 1:00 journals answer");
    let agent = |name: &str| AgentId(name.into());
    let unit = play.session.unit().to_owned();
    let sought = |prefer: Option<&str>, avoid: &[&str]| {
        Effect::FindAgent(Box::new(holdfast_base::types::routing::RoutingRequest {
            queue: "support".into(),
            waiting_since: Time(1_000_000),
            preferred_agent: prefer.map(agent),
            avoided_agents: avoid.iter().copied().map(agent).collect(),
            unit: Some(unit.clone()),
            ..Default::default()
        }))
    };
    assert_eq!(effects(&play), [sought(Some("adam"), &[])]);
    play.script("1:01 adam reserved");
    assert_eq!(effects(&play), []);
    play.script("1:02 adam declines\n 1:02 journals answer");
    assert_eq!(effects(&play), [sought(None, &["adam"])]);
    play.script("1:03 eve reserved\n 1:30 journals answer");
    assert_eq!(effects(&play), [sought(None, &["adam", "eve"])]);
}

#[test]
fn reservation_commands_wait_for_their_event_and_end_when_confirmed() {
    let mut play = Harness::at(StartState::Waiting);
    play.script("0:01 eve reserved\n 0:02 eve accepts");
    let assigned =
        play.events.iter().find(|event| matches!(event.kind, EventKind::Assigned { .. })).unwrap().seq;
    let command = |command| Effect::ReservationCommand {
        agent: AgentId("eve".into()),
        reservation: ReservationId(1),
        command,
        is_offer_missed: false,
    };
    assert_eq!(
        play.session.effects(),
        [PendingEffect { after_seq: assigned, effect: command(ReservationCommand::Engage) }]
    );
    // The release replaces the unconfirmed engage, whose late confirmation is ignored.
    play.script("0:10 eve concludes");
    assert_eq!(effects(&play), [command(ReservationCommand::Release)]);
    play.input(&Input::Agent(FromAgent::CommandDone {
        reservation: ReservationId(1),
        command: ReservationCommand::Engage,
    }));
    assert_eq!(effects(&play), [command(ReservationCommand::Release)]);
    play.script("0:11 journals answer");
    assert_eq!(effects(&play), [Effect::Archive]);
}

#[test]
fn a_coach_who_accepts_the_offer_becomes_visible() {
    let mut play = Harness::at(StartState::Waiting);
    play.script("0:01 eve reserved");
    let act = Act::Join {
        role: Role::Agent,
        nick: "Eve".into(),
        agent: Some(AgentId("eve".into())),
        audience: Audience::Staff,
        invitation_holder: None,
    };
    play.submit(play.by("crm"), act);
    play.script("0:02 eve accepts\n 0:03 eve says hello").assert(
        "0:01 - offered eve until 0:21 [Staff]
         0:01 crm joined 2 Agent Eve [Staff]
         0:02 2 assigned eve [Staff]
         0:02 2 left 2 Requested [Staff]
         0:02 eve joined 3 Agent EVE
         0:03 3 : hello
         0:01 told Held",
    );
}

#[test]
fn the_record_head_follows_the_sessions_state() {
    let mut play = Harness::at(StartState::Waiting);
    assert_eq!(play.session.head().state, RecordState::New);
    play.script("0:01 eve reserved\n 0:02 eve accepts");
    assert_eq!(play.session.head().state, RecordState::Open);
    play.script("0:10 customer says bye\n 0:20 customer leaves closing");
    assert_eq!(play.session.head().state, RecordState::Offline);
    play.script("0:30 eve concludes solved\n 0:31 journals answer");
    let head = play.session.head();
    assert_eq!(head.state, RecordState::Closed);
    assert_eq!(head.agents, [AgentId("eve".into())]);
    assert_eq!(head.disposition.as_deref(), Some("solved"));
    assert_eq!((head.message_count, head.closed_at, head.config_version), (2, Some(Time(1_020_000)), 7));
}
