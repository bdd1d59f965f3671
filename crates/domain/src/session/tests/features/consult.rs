//! Consults and conferences: who is invited, what the customer sees, and how they end.

use holdfast_base::types::AgentId;

use crate::session::event::{Park, ReservationCommand};
use crate::session::input::Act;
use crate::session::tests::{Harness, StartState, check};
use crate::session::{Effect, Rejection};

pub(super) const CONSULTING: &str =
    "0:10 eve consults adam\n0:10 adam invited\n0:11 adam helps\n0:11 journals answer";
pub(super) const CONFERRING: &str =
    "0:10 eve confers adam\n0:10 adam invited\n0:11 adam helps\n0:11 journals answer";

#[track_caller]
pub(super) fn check_after_setup(setup: &str, script: &str, expected: &str) -> Harness {
    let mut play = Harness::at(StartState::Served);
    for name in ["bea", "cal", "dan", "fay"] {
        let adam = play.center.agents[&AgentId("adam".into())].clone();
        play.center.agents.insert(
            AgentId(name.into()),
            holdfast_config::center::Agent { nick: name.to_uppercase(), ..adam },
        );
    }
    play.script(setup).output.clear();
    let before = play.transcript();
    play.script(script).assert(&format!("{before}{expected}"));
    play
}

pub(super) fn releasing_agents(play: &Harness) -> Vec<String> {
    let released = play.session.effects().into_iter().filter_map(|effect| match effect.effect {
        Effect::ReservationCommand { agent, command: ReservationCommand::Release, .. } => Some(agent.0),
        _ => None,
    });
    released.collect()
}

#[test]
fn a_consultant_writes_only_to_staff() {
    let play = check_after_setup(
        "",
        "0:10 eve consults adam
         0:10 adam invited
         0:11 adam helps
         0:12 adam says refund it
         0:12 adam types hm
         0:12 adam whispers customer psst
         0:12 adam closes
         0:13 adam leaves closing",
        r#"0:10 eve consult requested Agent(AgentId("adam")) Consult [Staff]
         0:10 - consult offered adam until 0:30 [Staff]
         0:11 adam consult accepted adam [Staff]
         0:11 adam joined 3 Agent ADAM [Staff]
         0:12 3 : refund it [Staff]
         0:13 3 left 3 Requested [Staff]
         0:13 - consult ended Left [Staff]
         0:10 told Held
         0:12 typing 3 Staff true Some("hm")
         0:12 refused: this role may not do that
         0:12 refused: this role may not do that"#,
    );
    assert_eq!(play.transcript_for("customer"), "");
    assert_eq!(releasing_agents(&play), ["adam"]);
    assert_eq!(play.session.head().agents, [AgentId("eve".into())]);
}

#[test]
fn an_invitee_reads_while_the_offer_is_open() {
    let mut play = Harness::at(StartState::Served);
    let reads = |play: &Harness| play.session.reader(&play.by("adam"), false).map(drop);
    assert_eq!(reads(play.script("0:10 eve consults adam")), Err(Rejection::NotInSession));
    assert_eq!(reads(play.script("0:10 adam invited")), Ok(()));
    assert_eq!(reads(play.script("0:11 adam refuses")), Err(Rejection::NotInSession));
}

#[test]
fn a_named_invitation_is_repeated_until_it_is_offered() {
    let mut play = Harness::at(StartState::Served);
    play.service.weight = Some(2);
    let weights = |play: &Harness| -> Vec<u32> {
        let effects = play.session.effects().into_iter();
        effects
            .filter_map(|effect| match effect.effect {
                Effect::Invite { invitation, .. } => Some(invitation.weight),
                _ => None,
            })
            .collect()
    };
    play.script("0:10 eve consults adam\n0:10 eve confers sam");
    let before = play.session.effects();
    play.take_over();
    assert_eq!(play.session.effects(), before, "the next owner asks for the same reservations");
    assert_eq!(weights(&play), [0, 2]);
    assert_eq!(weights(play.script("0:11 adam invited")), [2]);
}

#[test]
fn a_named_invitation_ends_with_its_offer() {
    let offered = "0:10 eve consults adam\n0:10 adam invited";
    for (script, expected) in [
        (
            "0:11 adam refuses",
            "0:11 adam consult offer ended Declined [Staff]\n0:11 adam consult ended Declined [Staff]",
        ),
        ("0:30 clock", "0:30 - consult offer ended TimedOut [Staff]\n0:30 - consult ended TimedOut [Staff]"),
        ("0:11 eve dismisses", "0:11 eve consult ended Cancelled [Staff]"),
        (
            "0:11 adam unavailable",
            "0:11 - consult offer ended AgentGone [Staff]\n0:11 - consult ended Unavailable [Staff]\n0:11 told Acknowledged",
        ),
    ] {
        assert_eq!(releasing_agents(&check_after_setup(offered, script, expected)), ["adam"], "{script}");
    }
    let rejected = "0:11 - consult ended Unavailable [Staff]\n0:11 told Acknowledged";
    check_after_setup("0:10 eve consults adam", "0:11 adam unavailable", rejected);
    check_after_setup("0:10 eve consults adam", "1:00 clock", "0:30 - consult ended TimedOut [Staff]");
}

#[test]
fn a_queue_request_moves_on_and_ends_after_two_minutes() {
    check_after_setup(
        "0:10 eve consults support",
        "0:11 eve invited
         0:12 adam invited
         0:13 adam refuses
         2:00 bea invited
         3:00 clock",
        "0:12 - consult offered adam until 0:32 [Staff]
         0:13 adam consult offer ended Declined [Staff]
         2:00 - consult offered bea until 2:20 [Staff]
         2:20 - consult offer ended TimedOut [Staff]
         2:20 - consult ended TimedOut [Staff]
         0:11 told Denied
         0:12 told Held
         2:00 told Held",
    );
}

#[test]
fn invitations_are_checked() {
    let play = check_after_setup(
        &format!("{CONSULTING}\n0:12 eve consults billing"),
        "0:20 customer consults bea
         0:20 adam consults bea
         0:20 bea consults cal
         0:20 bea dismisses
         0:20 eve consults adam
         0:20 eve confers billing
         0:20 sam consults eve
         0:20 eve consults nowhere",
        "0:20 refused: this role may not do that
         0:20 refused: the caller has no assignment in this session
         0:20 refused: the caller has no assignment in this session
         0:20 refused: the caller has no assignment in this session
         0:20 refused: this colleague or queue is already invited
         0:20 refused: this colleague or queue is already invited
         0:20 refused: this colleague or queue is already invited
         0:20 refused: there is no such queue or agent",
    );
    assert_eq!(play.session.consults().len(), 2);
    check(
        StartState::Waiting,
        "0:10 sam consults adam",
        "0:10 refused: the caller has no assignment in this session",
    );
    check(StartState::Served, "0:10 eve dismisses", "0:10 refused: there is no such consult");
}

#[test]
fn a_conversation_has_four_consults_and_a_consultant_can_still_be_added_to_a_conference() {
    check_after_setup(
        &format!("{CONSULTING}\n0:12 eve consults bea\n0:12 eve consults cal\n0:12 eve consults dan"),
        "0:13 eve consults fay
         0:13 eve confers adam
         0:13 adam invited
         0:14 adam helps",
        r#"0:13 eve consult requested Agent(AgentId("adam")) Conference [Staff]
         0:13 - consult offered adam until 0:33 [Staff]
         0:14 adam consult accepted adam [Staff]
         0:14 adam consult ended Replaced [Staff]
         0:14 adam left 3 Requested [Staff]
         0:14 adam joined 4 Agent ADAM
         0:13 refused: consults is over its limit of 4
         0:13 told Held"#,
    );
}

#[test]
fn an_invitee_must_be_a_person_of_the_unit() {
    let mut play = Harness::at(StartState::Served);
    play.center.agents.get_mut(&AgentId("adam".into())).unwrap().is_bot = true;
    play.center.agents.get_mut(&AgentId("sam".into())).unwrap().units = vec!["other".into()];
    play.center.queues.get_mut("billing").unwrap().unit = "other".into();
    play.script("0:10 eve consults adam\n0:10 eve consults sam\n0:10 eve consults billing").assert(
        "0:10 refused: there is no such queue or agent
         0:10 refused: there is no such queue or agent
         0:10 refused: there is no such queue or agent",
    );
}

#[test]
fn a_colleague_ends_only_their_own_part() {
    let left = "0:20 3 left 3 Requested\n0:20 - consult ended Left [Staff]";
    for (script, expected) in [
        ("0:20 adam leaves closing", left),
        ("0:20 adam concludes", left),
        ("0:20 adam dismisses", "0:20 adam consult ended Left [Staff]\n0:20 - left 3 Requested"),
        (
            "0:20 adam quits",
            "0:20 - consult ended Left [Staff]\n0:20 - left 3 Requested\n0:20 told Acknowledged",
        ),
        ("0:20 eve dismisses", "0:20 eve consult ended Cancelled [Staff]\n0:20 - left 3 Removed"),
    ] {
        let play = check_after_setup(CONFERRING, script, expected);
        assert_eq!(releasing_agents(&play), ["adam"], "{script}");
        assert_eq!(play.session.assignment().map(|(agent, _)| agent.0.as_str()), Some("eve"));
    }
}

#[test]
fn a_disconnected_consultant_leaves_and_the_assignment_stays() {
    let play = check_after_setup(
        CONSULTING,
        "0:20 adam disconnects\n6:00 clock",
        "0:40 - away 3 [Staff]
         5:20 - left 3 Absent [Staff]
         5:20 - consult ended Left [Staff]",
    );
    assert_eq!(
        (releasing_agents(&play), play.transcript_for("customer")),
        (vec!["adam".to_owned()], String::new())
    );
}

#[test]
fn a_consultant_does_not_serve_the_customer() {
    let play = check_after_setup(
        CONSULTING,
        "0:20 eve leaves",
        "0:20 2 left 2 Requested
         0:20 - concluded eve AgentLeft [Staff]
         0:20 - consult ended Withdrawn [Staff]
         0:20 - left 3 Removed [Staff]
         0:20 - joined 4 Flow Service
         0:20 4 : Your agent had to go. You have kept your place in line, and the next free agent will be with you.
         0:20 - queued support 0 since 0:00",
    );
    assert_eq!(releasing_agents(&play), ["eve", "adam"]);
}

#[test]
fn closing_and_a_blind_transfer_end_all_consults() {
    let both = format!("{CONFERRING}\n0:12 eve consults bea\n0:12 bea invited");
    for script in ["0:20 customer closes", "0:20 eve transfers billing"] {
        let mut play = check_after_setup(&both, "", "");
        play.script(script);
        assert_eq!(
            (play.session.consults(), play.session.party_of(&AgentId("adam".into()))),
            (&[][..], None)
        );
        assert!(
            ["adam", "bea"].iter().all(|name| releasing_agents(&play).contains(&(*name).to_owned())),
            "{script}"
        );
        assert!(!play.transcript().contains("Promoted"), "{script}");
    }
}

#[test]
fn parking_ends_a_conference_without_a_promotion() {
    let mut play = check_after_setup(CONFERRING, "", "");
    play.service.asynchronous.enabled = true;
    play.submit(play.by("eve"), Act::Park(Park::default()));
    assert!(play.session.is_parked(), "{}", play.output);
    assert_eq!((play.session.consults(), play.session.assignment()), (&[][..], None));
    assert_eq!(releasing_agents(&play), ["adam", "eve"]);
}

#[test]
fn the_longest_present_conference_participant_is_promoted() {
    let setup = "0:09 eve confers bea
                 0:10 eve confers adam\n0:10 adam invited\n0:11 adam helps
                 0:12 bea invited\n0:12 bea helps
                 0:13 eve consults cal\n0:13 cal invited\n0:13 cal helps\n0:13 journals answer";
    let mut play = check_after_setup(
        setup,
        "0:20 eve concludes",
        "0:20 2 concluded eve Done [Staff]
         0:20 2 left 2 Requested
         0:20 - consult ended Withdrawn [Staff]
         0:20 - left 5 Removed [Staff]
         0:20 - assigned adam Promoted [Staff]
         0:20 - consult ended Assigned [Staff]",
    );
    assert_eq!(releasing_agents(&play), ["eve", "cal"]);
    play.script("0:21 journals answer\n0:30 adam leaves");
    assert_eq!(play.session.assignment().map(|(agent, _)| agent.0.as_str()), Some("bea"));
    assert_eq!(releasing_agents(&play), ["adam"]);
    assert!(!play.transcript_for("customer").contains("queued"));
}
