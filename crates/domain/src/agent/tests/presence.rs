//! Tests of sign-ins, absence, and the transition from one day to the next.

use super::*;

#[test]
fn an_unopened_day_only_responds_to_commands_of_sessions() {
    let day = AgentDay::new(AgentId("ann".into()), 2);
    let mut play = Harness {
        day,
        presence: DevicePresence::default(),
        center: Center::default(),
        now: Time(0),
        events: Vec::new(),
        request_count: 0,
    };
    assert_eq!(play.sign_in("desk", 1), "refused: NotOpen");
    assert_eq!(play.reserve(1, 1), "refused: NotOpen");
    assert_eq!(play.command(1, ReservationCommand::Release), "-> done Release");
    assert_eq!(play.command(1, ReservationCommand::Engage), "-> tell gave up 1");
    assert_eq!((play.pending_effects(), play.tick()), (String::new(), String::new()));
}

#[test]
fn a_request_that_changes_nothing_adds_no_event() {
    let mut play = Harness::with_ready_agent(1);
    assert_eq!(play.sign_in("desk", 1), "");
    assert_eq!(play.request(AgentAct::SetReady { ready: true, reason: None }), "");
    assert_eq!(play.sign_out("phone"), "");
    assert_eq!(play.sign_in("phone", 1), "SignedIn(phone)");
    assert_eq!(play.sign_out("desk"), "SignedOut(desk)");
    assert_eq!(play.pending_effects(), "announce free 1 idle since 0", "still there on the phone");
}

#[test]
fn an_inactive_device_is_signed_out_unless_it_has_a_stream() {
    let mut play = Harness::with_ready_agent(1);
    play.sign_in("phone", 1);
    play.presence.on_connected("phone", play.now);
    play.set_time(59);
    assert_eq!(play.tick(), "");
    assert_eq!(play.next_wake_second(), Some(60));
    play.set_time(60);
    assert_eq!(play.tick(), "SignedOut(desk, absent)");
    play.set_time(600);
    assert_eq!(play.tick(), "");
    play.presence.on_disconnected("phone", play.now);
    play.set_time(660);
    assert_eq!(play.tick(), "SignedOut(phone, absent) Ended(held 0)");
    assert_eq!(play.pending_effects(), "gone, seal");
}

#[test]
fn a_takeover_does_not_count_as_absence() {
    let mut play = Harness::with_ready_agent(1);
    play.set_time(500);
    play.presence = DevicePresence::for_day(play.now, &play.day);
    assert_eq!(play.tick(), "");
    play.set_time(559);
    assert_eq!(play.tick(), "");
    play.set_time(560);
    assert_eq!(play.tick(), "SignedOut(desk, absent) Ended(held 0)");
}

#[test]
fn a_sign_out_gives_up_offers_and_chats_but_only_their_sessions_release_them() {
    let mut play = Harness::with_ready_agent(3);
    for id in 1..=3 {
        play.reserve(id, u8::try_from(id).unwrap());
    }
    play.reply(2, ReservationReply::Held);
    play.command(3, ReservationCommand::Engage);
    assert_eq!(play.sign_out("desk"), "SignedOut(desk)");
    assert_eq!(play.pending_effects(), "tell gave up 1, tell gave up 2, tell left 3, gone");
    assert_eq!(play.reply(1, ReservationReply::Acknowledged), "", "a release will follow");
    assert_eq!(play.reply(1, ReservationReply::Denied), "Released(1, Denied)");
    assert_eq!(play.command(2, ReservationCommand::Release), "Released(2, BySession) -> done Release");
    assert_eq!(play.pending_effects(), "tell left 3, gone");
    assert_eq!(
        play.command(3, ReservationCommand::Release),
        "Released(3, BySession) Ended(held 0) -> done Release"
    );
    assert_eq!(play.command(3, ReservationCommand::Release), "refused: Ended");
}

#[test]
fn chats_survive_a_lost_connection_and_another_devices_sign_out() {
    let mut play = Harness::with_ready_agent(1);
    play.reserve(1, 1);
    play.command(1, ReservationCommand::Engage);
    play.sign_in("phone", 1);
    play.sign_out("phone");
    assert_eq!(play.pending_effects(), "announce free 0 idle since 0");
    play.set_time(20);
    play.tick();
    play.set_time(80);
    assert_eq!(play.tick(), "SignedOut(desk, absent)");
    assert_eq!(play.pending_effects(), "rarely ask holds 1, gone");
    play.sign_in("desk", 1);
    assert_eq!(play.sign_out("desk"), "SignedOut(desk)");
    assert_eq!(play.pending_effects(), "tell left 1, gone", "an explicit sign-out leaves the chat");
}

#[test]
fn losing_a_queue_gives_up_its_offers_but_keeps_its_chats() {
    let mut play = Harness::with_ready_agent(3);
    play.reserve(1, 1);
    play.command(1, ReservationCommand::Engage);
    play.reserve(2, 2);
    play.reply(2, ReservationReply::Held);
    let queues = vec!["other".into()];
    play.request(AgentAct::SignIn { device: "desk".into(), capacity: 3, queues });
    assert_eq!(play.pending_effects(), "tell gave up 2, announce free 1 idle since 0");
    assert_eq!(play.reserve(3, 3), "refused: NotReady", "a proposal that was in flight");
}

#[test]
fn an_agent_is_not_ready_after_signing_in_again() {
    let mut play = Harness::with_ready_agent(1);
    play.reserve(1, 1);
    play.command(1, ReservationCommand::Engage);
    play.sign_out("desk");
    play.set_time(5);
    play.sign_in("desk", 2);
    assert_eq!(play.pending_effects(), "announce free 0 idle since 5");
    assert_eq!(play.reserve(2, 2), "refused: NotReady");
}

#[test]
fn after_24_hours_reservations_and_sign_ins_carry_over_to_the_next_day() {
    let mut play = Harness::with_ready_agent(3);
    play.reserve(1, 1);
    play.command(1, ReservationCommand::Engage);
    play.presence.on_connected("desk", play.now);
    play.set_time(86_400);
    assert_eq!(play.tick(), "Ended(held 1)");
    assert_eq!(play.reserve(9, 9), "refused: Ended");
    let next = play.day.next_day_events();
    play.day = AgentDay::new(AgentId("ann".into()), play.day.day_number() + 1);
    let written: Vec<_> = next.iter().map(describe_event).collect();
    assert_eq!(written.join(" "), "Opened SignedIn(desk) Ready");
    for what in next {
        play.write(None, what);
    }
    assert_eq!(play.pending_effects(), "rarely ask holds 1, announce free 2 idle since 86400");
    assert_eq!(play.command(1, ReservationCommand::Release), "Released(1, BySession) -> done Release");
}

#[test]
fn a_day_ends_if_its_sign_in_never_arrives() {
    let mut play = Harness::with_open_day();
    assert_eq!(play.tick(), "");
    assert_eq!(play.next_wake_second(), Some(60));
    play.set_time(60);
    assert_eq!(play.tick(), "Ended(held 0)");
}

#[test]
fn the_id_of_an_input_is_on_its_first_event_only() {
    let mut play = Harness::with_ready_agent(1);
    play.sign_out("desk");
    let ids: Vec<_> = play.events.iter().rev().take(2).map(|event| event.request_id.is_some()).collect();
    assert_eq!(ids, [false, true], "Ended without, SignedOut with the id");
}

#[test]
fn a_clock_that_is_behind_is_clamped_to_the_last_event() {
    let mut play = Harness::with_ready_agent(1);
    play.set_time(100);
    play.request(AgentAct::SetReady { ready: false, reason: None });
    play.set_time(50);
    play.request(AgentAct::SetReady { ready: true, reason: None });
    assert_eq!(play.pending_effects(), "announce free 1 idle since 100");
}

#[test]
fn invalid_device_names_and_too_many_devices_are_rejected() {
    let mut play = Harness::with_open_day();
    let rejected =
        "refused: Malformed { field: \"device\", requirement: \"must be one line of 1 to 64 characters\" }";
    for device in ["", "a\nb", &"x".repeat(65)] {
        assert_eq!(play.sign_in(device, 1), rejected);
    }
    for device in 0..holdfast_base::limits::AGENT_DEVICES_MAX {
        play.sign_in(&format!("device {device}"), 1);
    }
    assert_eq!(play.sign_in("one more", 1), "refused: TooManyDevices { limit: 8 }");
}
