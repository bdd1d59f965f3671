//! Pulls, takeovers, warm transfers and transfers to a flow step.

use holdfast_base::types::{AgentId, ReservationId};

use super::consult::{CONFERRING, CONSULTING, check_after_setup, releasing_agents};
use crate::session::event::{Pull, PullReservation, TransferTo};
use crate::session::input::Act;
use crate::session::tests::flows::with_flow;
use crate::session::tests::{Harness, StartState, check};

fn waiting_in_pull_queue() -> Harness {
    let mut play = Harness::at(StartState::Waiting);
    play.center.queues.get_mut("support").unwrap().pull = true;
    play
}

#[test]
fn a_pull_withdraws_the_offer_and_the_second_pull_loses() {
    let mut play = waiting_in_pull_queue();
    play.script("0:01 eve reserved\n0:02 adam pulls\n0:02 eve pulls\n0:02 eve accepts\n0:03 adam pulls")
        .assert(
            "0:01 - offered eve until 0:21 [Staff]
         0:02 adam offer ended Withdrawn [Staff]
         0:02 adam assigned adam Pull [Staff]
         0:02 adam joined 2 Agent ADAM
         0:01 told Held
         0:02 refused: another agent has the conversation
         0:02 refused: there is no such offer, or it has ended",
        );
    assert_eq!(releasing_agents(&play), ["eve"]);
}

#[test]
fn agents_pull_only_from_their_own_queues_that_allow_it() {
    let not_allowed = "0:01 refused: this role may not do that";
    for who in ["eve", "customer", "crm"] {
        check(StartState::Waiting, &format!("0:01 {who} pulls"), not_allowed);
    }
    let mut play = waiting_in_pull_queue();
    play.center.agents.get_mut(&AgentId("eve".into())).unwrap().queues.clear();
    play.script("0:01 eve pulls").assert(not_allowed);
    check(
        StartState::Waiting,
        "0:01 sam pulls",
        "0:01 sam assigned sam Pull [Staff]\n0:01 sam joined 2 Supervisor SAM",
    );
}

#[test]
fn a_pull_needs_a_reservation_that_has_neither_expired_nor_been_used() {
    let mut play = waiting_in_pull_queue();
    let deadline = play.now.plus(10_000);
    let pull = |id| {
        let reservation = Some(PullReservation { id: ReservationId(id), deadline });
        Act::Pull(Pull { reservation, ..Pull::default() })
    };
    play.submit(play.by("eve"), Act::Pull(Pull::default()));
    play.script("0:01 eve reserved\n0:02 eve declines");
    play.submit(play.by("eve"), pull(1));
    play.script("0:10 clock");
    play.submit(play.by("eve"), pull(2));
    assert_eq!(
        play.output,
        "0:00 refused: the agent's capacity must be reserved first\n0:01 told Held\n\
         0:02 refused: there is no such offer, or it has ended\n\
         0:10 refused: there is no such offer, or it has ended\n"
    );
    assert_eq!(play.session.assignment(), None);
}

#[test]
fn a_supervisor_takes_over_from_the_agent_whom_they_name() {
    let play = check_after_setup(
        "0:05 sam joins supervisors",
        "0:10 sam pulls
         0:10 sam pulls adam
         0:10 adam pulls eve
         0:11 sam pulls eve",
        "0:11 sam concluded eve Transferred [Staff]
         0:11 sam assigned sam Pull [Staff]
         0:11 sam left 3 Requested [Supervisors]
         0:11 sam joined 4 Supervisor SAM
         0:11 - left 2 Transferred
         0:10 refused: another agent has the conversation
         0:10 refused: another agent has the conversation
         0:10 refused: this role may not do that",
    );
    assert_eq!(releasing_agents(&play), ["eve"]);
}

#[test]
fn a_closed_chat_cannot_be_pulled() {
    let closed = "0:10 refused: the chat is closed";
    check_after_setup("0:05 customer closes", "0:10 sam pulls eve", closed);
}

#[test]
fn in_a_warm_transfer_the_colleague_joins_before_the_agent_leaves() {
    let play = check_after_setup(
        CONSULTING,
        "0:20 eve hands adam",
        "0:20 eve concluded eve Transferred [Staff]
         0:20 eve assigned adam WarmTransfer [Staff]
         0:20 adam left 3 Requested [Staff]
         0:20 adam joined 4 Agent ADAM
         0:20 - left 2 Transferred
         0:20 - consult ended Assigned [Staff]",
    );
    assert_eq!(play.transcript_for("customer"), "0:20 adam joined 4 Agent ADAM\n0:20 - left 2 Transferred\n");
    assert_eq!(releasing_agents(&play), ["eve", "adam"], "the consult's reservation is replaced");
}

#[test]
fn a_conference_participant_keeps_their_party_in_a_warm_transfer() {
    check_after_setup(
        CONFERRING,
        "0:20 adam hands adam\n0:20 sam hands adam",
        "0:20 sam concluded eve Transferred [Staff]
         0:20 sam assigned adam WarmTransfer [Staff]
         0:20 - left 2 Transferred
         0:20 - consult ended Assigned [Staff]
         0:20 refused: the caller has no assignment in this session",
    );
}

#[test]
fn a_transfer_to_an_agent_who_has_not_accepted_stays_blind() {
    let mut play = check_after_setup("0:10 eve consults adam\n0:10 adam invited", "", "");
    play.script("0:20 sam hands adam");
    assert_eq!((play.session.queue(), play.session.consults().len()), (Some("support"), 0));
}

const PAYMENT: &str = r#"
[flow]
main = [
  { step = "agent", queue = "support" },
  { step = "payment", title = "Payment", ask = "Card or invoice?", choices = ["Card", "Invoice"], next = "agent" },
]
"#;

fn served_in_flow() -> Harness {
    let mut play = with_flow(PAYMENT);
    play.script("0:00 customer creates hi\n0:01 eve reserved\n0:02 eve accepts\n0:02 journals answer");
    play.output.clear();
    play
}

#[test]
fn a_transfer_to_a_step_frees_the_agent_and_the_customer_returns_with_the_same_since() {
    let mut play = served_in_flow();
    play.script(CONSULTING).script("0:20 eve sends payment");
    assert_eq!((play.session.assignment(), play.session.queue()), (None, None));
    assert_eq!(releasing_agents(&play), ["adam", "eve"]);
    assert!(play.transcript_for("customer").contains("Card or invoice?"), "{}", play.transcript());
    assert_eq!(play.session.pull.return_to, Some(AgentId("eve".into())));
    play.script("1:00 customer says card");
    assert!(play.transcript().ends_with("1:00 - queued support 0 since 0:00\n"), "{}", play.transcript());
    assert_eq!(play.session.pull.return_to, None, "only the next wait prefers the agent");
}

#[test]
fn a_transfer_to_a_step_restarts_the_idle_timer() {
    let mut play = served_in_flow();
    play.script("0:10 eve says hello\n12:00 eve sends payment\n15:00 customer says card");
    assert!(play.transcript().contains("idle alert, closes 12:10"), "{}", play.transcript());
    assert_eq!(play.session.queue(), Some("support"), "{}", play.transcript());
}

#[test]
fn without_return_no_agent_is_preferred() {
    let mut play = served_in_flow();
    play.submit(
        play.by("eve"),
        Act::Transfer { target: TransferTo::Step { step: "payment".into(), returns_to_agent: false } },
    );
    assert_eq!((play.session.assignment(), &play.session.pull.return_to), (None, &None));
}

#[test]
fn a_supervisor_sends_a_waiting_customer_to_a_step() {
    let mut play = with_flow(PAYMENT);
    play.script("0:00 customer creates hi\n0:01 eve reserved\n0:02 sam sends payment");
    assert_eq!((play.session.queue(), play.session.current_offer()), (None, None));
    assert!(play.transcript_for("customer").contains("Card or invoice?"), "{}", play.transcript());
}

#[test]
fn only_a_step_with_a_title_is_a_target() {
    let mut play = served_in_flow();
    play.script("0:10 eve sends agent\n0:10 eve sends nowhere\n0:10 adam sends payment");
    assert_eq!(
        play.output,
        "0:10 refused: there is no such queue or agent\n0:10 refused: there is no such queue or agent\n\
         0:10 refused: the caller has no assignment in this session\n"
    );
    check(StartState::Served, "0:10 eve sends payment", "0:10 refused: there is no such queue or agent");
}
