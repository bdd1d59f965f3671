//! Missed offers, the cooldown after a conclusion, and states that others set.

use holdfast_base::types::{ReservationPurpose, Seq};
use holdfast_config::center::{Agent, Queue};

use super::*;

fn harness(missed_max: u32, cooldown: u64) -> Harness {
    let mut play = Harness::with_ready_agent(2);
    play.center.queues.insert("q".into(), Queue { missed_max, cooldown, ..Queue::default() });
    play
}

fn time_out(play: &mut Harness, reservation: u128) -> String {
    let reservation = ReservationId(reservation);
    let command = ReservationCommand::Release;
    play.apply(&AgentInput::SessionCommand { reservation, command, missed: true })
}

fn miss(play: &mut Harness, reservation: u128) -> String {
    play.reserve(reservation, 1);
    time_out(play, reservation)
}

#[test]
fn consecutive_missed_offers_make_the_agent_not_ready() {
    let mut play = harness(2, 0);
    miss(&mut play, 1);
    assert_eq!(time_out(&mut play, 1), "-> done Release", "a duplicate does not count");
    play.reserve(2, 1);
    play.command(2, ReservationCommand::Release);
    assert_eq!(play.day.readiness(), (true, None), "a decline neither counts nor resets");
    assert_eq!(miss(&mut play, 3), "Released(3, BySession) NotReady -> done Release");
    assert_eq!(play.day.readiness(), (false, Some("no_answer")));
}

#[test]
fn the_limit_for_all_queues_applies_unless_the_queue_has_its_own() {
    for (own, expected) in [(0, 2), (1, 1), (3, 3)] {
        let mut play = harness(own, 0);
        play.center.routing.get_or_insert_default().missed_max = Some(2);
        assert_eq!((1..5).find(|offer| miss(&mut play, *offer).contains("NotReady")), Some(expected));
    }
}

#[test]
fn accepting_or_becoming_ready_resets_the_count() {
    let mut play = harness(2, 0);
    miss(&mut play, 1);
    play.reserve(2, 2);
    play.command(2, ReservationCommand::Engage);
    miss(&mut play, 3);
    assert!(play.day.readiness().0);
    miss(&mut play, 4);
    assert_eq!(play.request(AgentAct::SetReady { ready: true, reason: None }), "Ready");
    miss(&mut play, 5);
    assert!(play.day.readiness().0);
}

#[test]
fn consults_bots_and_queues_without_a_limit_never_make_an_agent_not_ready() {
    let mut consulted = harness(1, 0);
    consulted.propose(1, 1, ReservationTerms::new(1, ReservationPurpose::Consult(Seq(4))));
    time_out(&mut consulted, 1);
    let mut bot = harness(1, 0);
    bot.center.agents.insert(AgentId("ann".into()), Agent { is_bot: true, ..Agent::default() });
    miss(&mut bot, 1);
    let mut unlimited = harness(0, 0);
    miss(&mut unlimited, 1);
    assert!([consulted, bot, unlimited].iter().all(|play| play.day.readiness().0));
}

#[test]
fn a_conclusion_pauses_offers_for_the_cooldown() {
    let mut play = harness(0, 10_000);
    play.reserve(1, 1);
    play.command(1, ReservationCommand::Release);
    assert_eq!(play.pending_effects(), "announce free 2 idle since 0", "a decline starts none");
    play.reserve(2, 1);
    play.command(2, ReservationCommand::Engage);
    play.set_time(5);
    play.command(2, ReservationCommand::Release);
    assert_eq!(play.pending_effects(), "announce free 0 idle since 5");
    assert_eq!(play.reserve(3, 2), "refused: NotReady");
    assert_eq!(play.next_wake_second(), Some(15));
    play.set_time(15);
    assert_eq!(play.pending_effects(), "announce free 2 idle since 5");
}

#[test]
fn a_state_that_a_supervisor_sets_names_them() {
    let mut play = harness(0, 0);
    play.request(AgentAct::ForceState { ready: false, reason: None, by: "agent:sam".into() });
    let state = AgentEventKind::State { ready: false, reason: None, changed_by: Some("agent:sam".into()) };
    assert_eq!(play.events.last().map(|event| &event.kind), Some(&state));
}
