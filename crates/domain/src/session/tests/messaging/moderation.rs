//! Tests of retractions and blocks.

use holdfast_base::types::Seq;

use crate::session::event::{Actor, ContactIdentified};
use crate::session::input::Act;
use crate::session::state::messaging::moderation::{RETRACTABLE_MESSAGES_MAX, RETRACTIONS_MAX};
use crate::session::tests::{Harness, StartState};
use crate::session::{Phase, Rejection};

fn served() -> Harness {
    let mut play = Harness::at(StartState::Served);
    play.service.retract_within = 60_000;
    play
}

fn say(play: &mut Harness, line: &str) -> Seq {
    let seq = play.session.seq().next();
    play.script(line);
    seq
}

fn retract(play: &mut Harness, actor: &str, seq: Seq) {
    play.submit(play.by(actor), Act::Retract { seq });
}

#[track_caller]
fn expect_rejection(play: &mut Harness, actor: &str, seq: Seq, rejection: &Rejection) {
    play.output.clear();
    retract(play, actor, seq);
    assert!(play.output.contains(&rejection.to_string()), "{}", play.output);
}

#[test]
fn a_retracted_message_is_withheld_from_the_customer_but_not_from_staff() {
    let mut play = served();
    let seq = say(&mut play, "0:03 eve says secret");
    retract(&mut play, "eve", seq);
    let retraction = play.session.seq();
    retract(&mut play, "eve", seq);
    assert_eq!(play.session.seq(), retraction, "a second retraction changes nothing");
    play.take_over();
    assert!(play.transcript_for("eve").contains("secret"));
    let view = play.transcript_for("customer");
    assert!(view.contains(&format!("retracted {seq}")) && !view.contains("secret"), "{view}");

    let message = play.events.iter().find(|event| event.seq == seq).unwrap();
    let reader = || play.session.reader(&play.by("customer"), false).unwrap();
    assert!(reader().as_of(seq).may_see(message) && !reader().as_of(retraction).may_see(message));
}

#[test]
fn only_the_author_retracts_and_only_in_time() {
    let mut play = served();
    let own = say(&mut play, "0:03 eve says one");
    let theirs = say(&mut play, "0:03 customer says two");
    play.script("0:04 sam joins all");
    for (actor, seq) in [("eve", theirs), ("customer", theirs), ("sam", own), ("crm", own), ("eve", Seq(999))]
    {
        expect_rejection(&mut play, actor, seq, &Rejection::NotAllowed);
    }
    play.script("1:04 eve says three");
    expect_rejection(&mut play, "eve", own, &Rejection::RetractExpired);
    play.service.retract_within = 0;
    let last = say(&mut play, "1:05 eve says four");
    expect_rejection(&mut play, "eve", last, &Rejection::NotAllowed);
}

#[test]
fn retractions_are_bounded() {
    let mut play = served();
    play.service.rate.events_per_second = 0;
    let first = say(&mut play, "0:03 eve says first");
    for _ in 0..RETRACTABLE_MESSAGES_MAX {
        say(&mut play, "0:03 eve says more");
    }
    expect_rejection(&mut play, "eve", first, &Rejection::RetractExpired);
    for _ in 0..RETRACTIONS_MAX {
        let seq = say(&mut play, "0:03 eve says oops");
        retract(&mut play, "eve", seq);
    }
    let last = say(&mut play, "0:03 eve says last");
    expect_rejection(&mut play, "eve", last, &Rejection::RetractExpired);
    assert!(!play.transcript_for("customer").contains("oops"));
}

#[test]
fn a_blocked_visitor_is_told_so_and_the_chat_closes() {
    let mut play = Harness::at(StartState::Waiting);
    let link = ContactIdentified::unlinked(play.session.id(), play.session.seq());
    play.submit(
        Actor::System,
        Act::Identified(ContactIdentified { is_blocked: true, stamp: 1, ..link }.into()),
    );
    assert_ne!(play.session.phase(), Phase::Online);
    assert_eq!(play.transcript_for("customer").matches("Chat is not available").count(), 1);
}
