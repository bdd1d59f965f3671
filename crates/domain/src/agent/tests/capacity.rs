//! Tests that reservations, commands and replies in any order never exceed an agent's capacity (P9).

use super::*;

#[test]
fn a_reservation_goes_from_reserved_to_free() {
    let mut play = Harness::with_ready_agent(1);
    assert_eq!(play.pending_effects(), "announce free 1 idle since 0");
    assert_eq!(play.reserve(1, 1), "Reserved(1) -> reserved");
    assert_eq!(play.pending_effects(), "tell reserved 1, announce free 0 idle since 0");
    assert_eq!(play.reply(1, ReservationReply::Held), "Offered(1)");
    assert_eq!(play.pending_effects(), "announce free 0 idle since 0");
    assert_eq!(play.command(1, ReservationCommand::Engage), "Engaged(1) -> done Engage");
    play.set_time(9);
    assert_eq!(play.command(1, ReservationCommand::Release), "Released(1, BySession) -> done Release");
    assert_eq!(play.pending_effects(), "announce free 1 idle since 9");
}

#[test]
fn the_idle_time_restarts_at_an_assignment_and_while_an_offer_is_open() {
    let mut play = Harness::with_ready_agent(2);
    play.set_time(5);
    play.reserve(1, 1);
    play.reply(1, ReservationReply::Held);
    assert_eq!(play.pending_effects(), "announce free 1 idle since 5");
    play.command(1, ReservationCommand::Release);
    assert_eq!(play.pending_effects(), "announce free 2 idle since 0");
    play.reserve(2, 2);
    play.set_time(8);
    play.command(2, ReservationCommand::Engage);
    assert_eq!(play.pending_effects(), "announce free 1 idle since 8");
}

#[test]
fn capacity_is_never_reserved_twice() {
    let mut play = Harness::with_ready_agent(2);
    play.reserve(1, 1);
    play.reserve(2, 2);
    assert_eq!(play.reserve(3, 3), "refused: AtCapacity");
    play.reply(1, ReservationReply::Denied);
    assert_eq!(play.reserve(3, 3), "Reserved(3) -> reserved");
}

#[test]
fn a_duplicate_reservation_is_idempotent() {
    let mut play = Harness::with_ready_agent(1);
    play.reserve(1, 1);
    assert_eq!(play.reserve(1, 1), "-> reserved");
    assert_eq!(play.reserve(1, 2), "refused: Conflict");
    play.request(AgentAct::SetReady { ready: false, reason: None });
    assert_eq!(play.reserve(1, 1), "-> reserved", "the reservation stays when the agent is not ready");
    play.command(1, ReservationCommand::Release);
    assert_eq!(play.reserve(1, 1), "refused: Over");
}

#[test]
fn outdated_proposals_are_rejected() {
    let mut play = Harness::with_ready_agent(3);
    play.reserve(1, 1);
    assert_eq!(play.reserve(2, 1), "refused: Conflict", "one offer of a session at a time");
    let late = AgentInput::Reserve {
        reservation: ReservationId(3),
        session: SessionId([3; 16]),
        queue: "q".into(),
        deadline: play.now,
        terms: ReservationTerms::default(),
    };
    assert_eq!(play.apply(&late), "refused: BadDeadline");
    play.request(AgentAct::SetReady { ready: false, reason: Some("lunch".into()) });
    assert_eq!(play.reserve(4, 4), "refused: NotReady");
    play.sign_out("desk");
    assert_eq!(play.reserve(4, 4), "refused: NotSignedIn");
}

#[test]
fn a_lower_capacity_keeps_existing_reservations_and_blocks_new_ones() {
    let mut play = Harness::with_ready_agent(2);
    play.reserve(1, 1);
    play.reserve(2, 2);
    assert_eq!(play.sign_in("desk", 1), "SignedIn(desk)");
    assert_eq!(play.day.reservations().len(), 2);
    play.command(1, ReservationCommand::Release);
    assert_eq!(play.reserve(3, 3), "refused: AtCapacity");
}

#[test]
fn outdated_replies_and_commands_change_nothing() {
    let mut play = Harness::with_ready_agent(2);
    play.reserve(1, 1);
    play.reply(1, ReservationReply::Held);
    play.command(1, ReservationCommand::Engage);
    assert_eq!(play.reply(1, ReservationReply::Denied), "", "an old denial does not end a chat");
    assert_eq!(play.command(1, ReservationCommand::Engage), "-> done Engage");
    play.command(1, ReservationCommand::Release);
    assert_eq!(
        play.command(1, ReservationCommand::Engage),
        "-> tell gave up 1",
        "the reservation has already ended"
    );
    assert_eq!(play.command(1, ReservationCommand::Release), "-> done Release");
    assert_eq!(
        play.command(99, ReservationCommand::Release),
        "-> done Release",
        "releasing an unknown reservation succeeds"
    );
    assert_eq!(play.day.free_capacity(), 2);
}

#[test]
fn a_denied_reservation_can_be_engaged_only_if_capacity_is_free() {
    let mut play = Harness::with_ready_agent(1);
    play.reserve(1, 1);
    play.reply(1, ReservationReply::Denied);
    assert_eq!(play.command(1, ReservationCommand::Engage), "Engaged(1) -> done Engage");
    assert_eq!(play.day.free_capacity(), 0);
    play.command(1, ReservationCommand::Release);

    play.reserve(2, 2);
    play.reply(2, ReservationReply::Denied);
    play.reserve(3, 3);
    assert_eq!(
        play.command(2, ReservationCommand::Engage),
        "-> tell gave up 2",
        "its capacity was reserved for another session"
    );
    assert_eq!(play.command(2, ReservationCommand::Release), "Released(2, BySession) -> done Release");
    assert_eq!(play.command(2, ReservationCommand::Engage), "-> tell gave up 2", "the release is final");
    assert_eq!(play.command(77, ReservationCommand::Engage), "-> tell gave up 77", "an unknown reservation");
    assert_eq!(play.day.reservations().len(), 1);
}

#[test]
fn an_overdue_reservation_is_freed_only_after_its_session_denied_it() {
    let mut play = Harness::with_ready_agent(1);
    play.reserve(1, 1);
    play.reply(1, ReservationReply::Held);
    assert_eq!(play.next_wake_second(), Some(35), "30 s for the offer and 5 s for clock skew");
    play.set_time(34);
    play.presence.on_request("desk", play.now);
    assert_eq!(play.pending_effects(), "announce free 0 idle since 0");
    play.set_time(35);
    assert_eq!(play.pending_effects(), "ask holds 1, announce free 0 idle since 0");
    assert_eq!(play.tick(), "", "a timer does not free it");
    assert_eq!(play.reply(1, ReservationReply::Held), "");
    assert_eq!(play.pending_effects(), "ask holds 1, announce free 0 idle since 0");
    assert_eq!(play.reply(1, ReservationReply::Denied), "Released(1, Denied)");
    assert_eq!(play.pending_effects(), "announce free 1 idle since 0");
}

#[test]
fn an_engaged_reservation_is_freed_when_its_session_is_lost() {
    let mut play = Harness::with_ready_agent(1);
    play.reserve(1, 1);
    play.reply(1, ReservationReply::Held);
    play.command(1, ReservationCommand::Engage);
    play.presence.on_connected("desk", play.now);
    play.set_time(34);
    assert_eq!(
        play.pending_effects(),
        "announce free 0 idle since 0",
        "no check before the deadline, because its reply is final"
    );
    assert_eq!(play.next_wake_second(), Some(35));
    play.set_time(35);
    assert_eq!(play.pending_effects(), "rarely ask holds 1, announce free 0 idle since 0");
    assert_eq!(play.reply(1, ReservationReply::Held), "", "it is still in use");
    assert_eq!(play.reply(1, ReservationReply::Denied), "", "an answer to an older question");
    assert_eq!(play.reply(1, ReservationReply::NotHeld), "Released(1, Denied)");
    assert_eq!(play.day.free_capacity(), 1);
    assert_eq!(play.reply(1, ReservationReply::NotHeld), "", "the same answer again");
}

#[test]
fn only_the_last_finished_reservations_are_remembered() {
    let mut play = Harness::with_ready_agent(1);
    let count = u128::try_from(holdfast_base::limits::AGENT_PAST_RESERVATIONS_MAX).unwrap() + 1;
    for id in 1..=count {
        play.reserve(id, 1);
        play.command(id, ReservationCommand::Release);
    }
    assert_eq!(
        play.day.to_checkpoint().past_reservations.len(),
        holdfast_base::limits::AGENT_PAST_RESERVATIONS_MAX
    );
    assert_eq!(play.reserve(2, 1), "refused: Over");
}
