//! Tests of what each participant sees (promise P7 in `docs/promises.md`).

use holdfast_base::types::{Audience, PartyId, Seq};

use super::{Harness, StartState};
use crate::session::event::{Actor, EventKind};
use crate::session::{TypingSignal, ViewLevel};

#[track_caller]
fn assert_sees(play: &Harness, actor: &str, expected: &str) {
    let view: Vec<_> = play.transcript_for(actor).lines().map(str::to_owned).collect();
    let wanted: Vec<_> = expected.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    assert_eq!(view, wanted, "{actor}");
}

#[test]
fn a_coach_is_seen_by_staff_only() {
    let mut play = Harness::at(StartState::Served);
    play.script(
        "0:10 sam joins staff
         0:11 sam says ask for the number
         0:12 customer says hm
         0:13 sam whispers customer hey
         0:14 sam whispers eve psst
         0:15 customer whispers sam are you there?",
    );
    let staff = "0:10 sam joined 3 Supervisor SAM [Staff]
         0:11 3 : ask for the number [Staff]
         0:12 1 : hm
         0:14 3 : psst [only 2]";
    assert_sees(&play, "customer", "0:12 1 : hm");
    assert_sees(&play, "eve", staff);
    assert_sees(&play, "sam", staff);
    assert_eq!(
        play.output,
        "0:13 refused: this role may not do that\n0:15 refused: there is no such party in this session\n"
    );
}

#[test]
fn a_silent_supervisor_is_seen_by_supervisors_only() {
    let mut play = Harness::at(StartState::Served);
    play.script(
        "0:10 sam joins supervisors
         0:11 sam says nobody sees this
         0:12 sam notes watch
         0:13 eve removes sam
         0:14 sam disconnects
         0:40 sam connects
         0:41 sam leaves closing",
    );
    assert_sees(&play, "customer", "");
    assert_sees(&play, "eve", "");
    assert_sees(
        &play,
        "sam",
        "0:10 sam joined 3 Supervisor SAM [Supervisors]
         0:11 3 : nobody sees this [Supervisors]
         0:12 3 note watch [Supervisors]
         0:34 - away 3 [Supervisors]
         0:40 - back 3 [Supervisors]
         0:41 3 left 3 Requested [Supervisors]",
    );
    assert_eq!(play.output, "0:13 refused: there is no such party in this session\n");
}

#[test]
fn a_direct_message_is_seen_only_by_its_sender_and_recipient() {
    let mut play = Harness::at(StartState::Served);
    play.script(
        "0:10 sam joins open
         0:11 eve whispers customer one
         0:12 customer whispers eve two
         0:13 customer whispers sam three",
    );
    assert_sees(
        &play,
        "customer",
        "0:10 sam joined 3 Supervisor SAM
         0:11 2 : one [only 1]
         0:12 1 : two [only 2]
         0:13 1 : three [only 3]",
    );
    assert_sees(
        &play,
        "eve",
        "0:10 sam joined 3 Supervisor SAM
         0:11 2 : one [only 1]
         0:12 1 : two [only 2]",
    );
    assert_sees(&play, "sam", "0:10 sam joined 3 Supervisor SAM\n 0:13 1 : three [only 3]");
}

/// A party that joins late sees the earlier events that its access level allows, except for direct messages
/// to other parties.
#[test]
fn a_late_joiner_reads_from_the_start() {
    let mut play = Harness::at(StartState::Served);
    play.script(
        "0:10 eve tells staff careful
         0:11 eve whispers customer one
         0:12 customer says two
         0:13 crm invites",
    );
    // `crm invites` added a second customer, and the name `customer` now refers to the second customer.
    assert_sees(&play, "customer", "0:12 1 : two\n 0:13 crm joined 3 Customer Ann");
}

#[test]
fn an_agent_who_rejoins_still_sees_their_earlier_direct_messages() {
    let mut play = Harness::at(StartState::Served);
    play.script(
        "0:10 customer whispers eve one
         0:11 eve leaves
         0:12 eve reserved
         0:13 eve accepts
         0:14 customer whispers eve two
         0:15 customer closes",
    );
    let view = play.transcript_for("eve");
    assert!(view.contains(": one [only 2]") && view.contains(": two [only 4]"), "{view}");
    assert!(!play.transcript_for("crm").contains("[only"));
}

#[test]
fn an_agent_may_read_only_while_the_offer_is_open() {
    let mut play = Harness::at(StartState::Waiting);
    assert!(play.session.reader(&play.by("eve"), false).is_err());
    play.script("0:01 eve reserved");
    assert_eq!(
        play.session.reader(&play.by("eve"), false).map(|reader| reader.level()),
        Ok(ViewLevel::Staff)
    );
    play.script("0:02 eve declines");
    assert!(play.session.reader(&play.by("eve"), false).is_err());
    assert!(play.session.reader(&Actor::Party(PartyId(7)), false).is_err());
    assert_eq!(
        play.session.reader(&play.by("sam"), true).map(|reader| reader.level()),
        Ok(ViewLevel::Supervisor)
    );
}

#[test]
fn only_staff_see_previews_and_nobody_sees_their_own_typing() {
    let play = Harness::at(StartState::Served);
    let typing = TypingSignal {
        party: PartyId(1),
        agent: None,
        audience: Audience::All,
        is_typing: true,
        preview: Some("he".into()),
    };
    let customer = play.session.reader(&play.by("customer"), false).unwrap();
    let eve = play.session.reader(&play.by("eve"), false).unwrap();
    assert!(!customer.may_see_typing(&typing) && eve.may_see_typing(&typing));
    assert!(!customer.may_preview() && eve.may_preview());
}

/// A customer who left or was removed can read only up to their `Left` event, whether they follow the live
/// stream or read the events later.
#[test]
fn a_customer_who_left_reads_no_further() {
    let mut play = Harness::at(StartState::Served);
    play.script(
        "0:10 crm invites
         0:11 eve says one
         0:12 eve removes customer
         0:13 eve says two
         0:14 eve closes",
    );
    assert_sees(&play, "customer", "0:10 crm joined 3 Customer Ann\n 0:11 2 : one\n 0:12 2 left 3 Removed");
    let first = play.session.reader(&Actor::Party(PartyId(1)), false).unwrap();
    let removed = play.session.reader(&Actor::Party(PartyId(3)), false).unwrap();
    let closed = play.events.iter().find(|event| matches!(event.kind, EventKind::Closed { .. })).unwrap();
    assert!(first.may_see(closed) && !removed.may_see(closed));
    assert_eq!(play.events.iter().filter(|event| removed.loses_access_at(event)).count(), 1);
    assert_eq!(play.events.iter().filter(|event| first.loses_access_at(event)).count(), 0);
    let left = play.events.iter().find(|event| removed.loses_access_at(event)).unwrap().seq;
    assert!(
        removed.has_lost_access(left)
            && !removed.has_lost_access(Seq(left.0 - 1))
            && !first.has_lost_access(Seq(999))
    );
}
