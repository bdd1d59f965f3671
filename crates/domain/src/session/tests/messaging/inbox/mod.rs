//! Examples of the team inbox. `invariants` checks random histories.

mod invariants;
mod priority;

use holdfast_base::types::{AgentId, MessageId, PartyId, Seq};
use holdfast_config::center::Agent;

use super::sending::{customer_writes, init_on, with_channels};
use crate::session::event::*;
use crate::session::input::{Act, ActRequest, Input};
use crate::session::tests::Harness;
use crate::session::{Inbox, Phase, Presence, Rejection, Session};

fn with_inbox(steps: &str) -> Harness {
    let mut play = with_channels(steps);
    play.service.features.inbox = Some(true);
    play
}

/// The customer has written on WhatsApp at 0:00, and eve has replied.
fn answered() -> Harness {
    let mut play = with_inbox("");
    customer_writes(&mut play, "wa");
    play.script("0:00 eve says It has shipped.");
    play
}

fn inbox(play: &Harness) -> &Inbox {
    play.session.inbox().unwrap_or_else(|| panic!("not in the inbox:\n{}{}", play.transcript(), play.output))
}

fn assignee(play: &Harness) -> Option<&str> {
    inbox(play).assignee.as_ref().map(|agent| agent.0.as_str())
}

#[test]
fn a_web_customer_rings_until_they_have_been_gone_for_leave_after() {
    let mut play = with_inbox("");
    play.script("0:00 customer creates Where is it?\n1:00:00 customer disconnects");
    play.advance_to(play.now.plus(play.service.timers.leave_after - 1));
    assert_eq!((play.session.queue(), play.session.inbox()), (Some("support"), None));
    play.script("+0s eve reserved\n+1ms clock");
    assert!(inbox(&play).unattended_since.is_some() && play.session.current_offer().is_none());
}

#[test]
fn a_step_with_a_limit_and_a_queue_with_a_bot_still_ring() {
    let mut with_bot = with_inbox("");
    with_bot.center.agents.get_mut(&AgentId("adam".into())).unwrap().is_bot = true;
    with_bot.center.list_bot_accounts();
    for mut play in [with_bot, with_inbox(r#"{ step = "q", queue = "support", within = "5m" }"#)] {
        customer_writes(&mut play, "wa");
        assert_eq!((play.session.queue(), play.session.inbox()), (Some("support"), None));
    }
}

#[test]
fn the_team_sees_it_after_half_the_target_and_the_assignee_stays() {
    // The second target is longer than the reply window.
    for (target, half) in [(None, HOUR_MS / 2), (Some(72 * HOUR_MS), 12 * HOUR_MS)] {
        let mut play = answered();
        play.service.reply_target = target;
        customer_writes(&mut play, "wa");
        play.script("+0s customer says Which carrier?");
        play.advance_to(play.now.plus(half - 1));
        play.script("+0s eve transfers adam");
        assert!(inbox(&play).unattended_since.is_none() && inbox(&play).last_unread.is_some());
        play.script("+1ms clock");
        assert!(inbox(&play).unattended_since.is_some() && play.session.missed_deadline().is_none());
        play.advance_to(play.now.plus(half));
        assert_eq!(
            (assignee(&play), play.session.missed_deadline()),
            (Some("adam"), Some(DeadlineKind::NextReply))
        );
    }
}

#[test]
fn a_goodbye_starts_no_wait_so_the_conversation_closes_as_idle() {
    let mut play = answered();
    play.script("0:10 customer says Thanks, bye!");
    assert!(inbox(&play).wait.is_none() && inbox(&play).last_unread.is_some());
    play.script("200:00:00 clock");
    assert!(play.session.phase() > Phase::Online);
}

#[test]
fn a_snooze_ends_in_the_assignees_list_even_after_the_inbox_is_switched_off() {
    let mut play = answered();
    play.submit(play.by("adam"), Act::Park(Park::default()));
    play.service.features.inbox = None;
    assert!(inbox(&play).open_since.is_none());
    play.script("24:00:00 clock");
    assert!(
        inbox(&play).open_since.is_some()
            && inbox(&play).last_unread.is_some()
            && inbox(&play).wait.is_some()
    );
    assert_eq!(assignee(&play), Some("eve"));
}

/// Snoozes as adam, and returns the act that undoes it.
fn snooze(play: &mut Harness, hours: u64) -> Act {
    let seq = play.session.seq().next();
    let due_at = Some(play.now.plus(hours * HOUR_MS));
    play.submit(play.by("adam"), Act::Park(Park { due_at, ..Park::default() }));
    assert!(play.session.is_parked(), "{}", play.output);
    Act::Retract { seq }
}

#[test]
fn an_undone_snooze_leaves_the_conversation_as_it_was() {
    let shown = |play: &Harness| {
        let it = inbox(play);
        let marks = [it.open_since, it.last_unread, it.unattended_since].map(|mark| mark.is_some());
        let due = play.session.paused_parking().filter(|_| play.session.is_parked()).map(|it| it.due_at);
        (it.assignee.clone(), play.session.last_queue().map(str::to_owned), it.wait, marks, due)
    };
    let mut unassigned = with_inbox("");
    customer_writes(&mut unassigned, "wa");
    let [mut asked, mut snoozed, mut woken] = [answered(), answered(), answered()];
    asked.script("+1s customer says Which carrier?");
    snooze(&mut snoozed, 1);
    snooze(&mut woken, 1);
    woken.script("1:00:01 clock");
    for mut play in [unassigned, answered(), asked, snoozed, woken] {
        let (before, count) = (shown(&play), play.events.len());
        let undo = snooze(&mut play, 5);
        play.script("+5s clock").take_over();
        play.submit(play.by("customer"), undo.clone());
        play.submit(play.by("adam"), undo);
        assert_eq!(shown(&play), before, "{}{}", play.transcript(), play.output);
        let is_move = |event: &Event| {
            matches!(&event.kind, EventKind::InboxChanged(it) if it.reason == InboxReason::Assigned)
                || matches!(event.kind, EventKind::Transferred(_) | EventKind::Queued { .. })
        };
        assert!(!play.events[count..].iter().any(is_move), "{}", play.transcript());
    }
}

#[test]
fn a_snooze_cannot_be_undone_after_a_message_or_another_snooze() {
    for step in ["+1s customer says Which carrier?", "+1s eve says It arrives today.", ""] {
        let mut play = answered();
        let undo = snooze(&mut play, 5);
        if step.is_empty() {
            snooze(&mut play, 6);
        }
        let seq = play.script(step).session.seq();
        play.submit(play.by("adam"), undo);
        assert_eq!(play.session.seq(), seq, "{step}");
    }
}

#[test]
fn the_undo_of_a_live_chats_snooze_says_how_to_wake_it() {
    let mut play = with_inbox("");
    play.script("0:00 customer creates Where is it?\n0:01 adam reserved\n0:02 adam accepts");
    let undo = snooze(&mut play, 5);
    play.submit(play.by("adam"), undo);
    assert!(play.output.contains("cannot be undone; wake the conversation with `pull`"), "{}", play.output);
    play.submit(play.by("adam"), Act::Pull(Pull::default()));
    assert_eq!((play.session.is_parked(), assignee(&play)), (false, Some("adam")));
}

#[test]
fn a_preferred_agent_fills_an_empty_assignee_and_a_step_returns_to_the_assignee() {
    let mut play = with_inbox(
        r#"{ step = "intro", title = "Intro", say = "Welcome" }, { step = "q", queue = "support", prefer = "adam" }"#,
    );
    customer_writes(&mut play, "wa");
    assert_eq!(assignee(&play), Some("adam"));
    play.script("0:01 adam transfers eve");
    play.submit(
        play.by("sam"),
        Act::Transfer { target: TransferTo::Step { step: "intro".into(), returns_to_agent: true } },
    );
    assert_eq!((assignee(&play), play.transcript().matches("inbox Entered").count()), (Some("eve"), 2));
}

#[test]
fn an_agent_starts_a_conversation_without_capacity() {
    let mut play = with_inbox("");
    let init = init_on("sms", SendHistory::default());
    let nick = "Ann".into();
    let text = "Hello".into();
    let start = StartOnChannel {
        init,
        customer_nick: nick,
        text,
        rich: None,
        reservation: None,
        is_follow_up: false,
        email: None,
    };
    play.submit(play.by("eve"), Act::StartOnChannel(Box::new(start)));
    assert_eq!((assignee(&play), inbox(&play).wait, inbox(&play).last_unread), (Some("eve"), None, None));
}

#[test]
fn the_earliest_staff_party_makes_room_for_a_33rd() {
    let mut play = answered();
    let eve: Agent = play.center.agents[&AgentId("eve".into())].clone();
    for number in 0..32 {
        play.center.agents.insert(AgentId(format!("a{number}")), eve.clone());
        play.script(&format!("+1s a{number} says Hello"));
    }
    assert_eq!((play.output.as_str(), play.session.parties().count()), ("", 32));
    assert_eq!((assignee(&play), play.session.party_of(&AgentId("eve".into()))), (Some("eve"), None));
}

fn bulk_reply_rejection(play: &Harness, actor: &str, after: Seq) -> Option<Rejection> {
    let email = Some(Box::new(WholeEmail { is_chat: true, is_bulk: true, ..WholeEmail::default() }));
    let text = "The shop works again.".into();
    let act = Act::Reply { text, rich: None, reply_to: None, cc: None, ignores_collision: false, email };
    let request =
        ActRequest { by: play.by(actor), id: MessageId("bulk".into()), known_seq: Some(after), act };
    play.session.decide(&mut Presence::default(), &Input::Request(request), &play.context(), play.now).err()
}

#[test]
fn a_bulk_reply_skips_a_customer_who_has_written_again() {
    let mut play = with_inbox("");
    customer_writes(&mut play, "wa");
    let selected = play.session.seq();
    play.script("+1s customer says Also, cancel order 4711.");
    assert_eq!(bulk_reply_rejection(&play, "eve", selected), Some(Rejection::UnreadMessages));
    assert_eq!(bulk_reply_rejection(&play, "eve", play.session.seq()), None);
}

#[test]
fn a_bulk_reply_skips_what_a_colleague_has_taken_since() {
    let mut play = with_inbox("");
    customer_writes(&mut play, "wa");
    let selected = play.session.seq();
    play.submit(play.by("adam"), Act::Pull(Pull::default()));
    assert_eq!(bulk_reply_rejection(&play, "eve", selected), Some(Rejection::AlreadyAssigned));
    assert_eq!(bulk_reply_rejection(&play, "adam", selected), None);
    assert_eq!(bulk_reply_rejection(&play, "eve", play.session.seq()), None);
}

#[test]
fn the_job_assigns_only_what_is_unchanged_and_waits() {
    let assign = |play: &mut Harness, by, agent: &str, listed| {
        play.submit(by, Act::Assign { agent: AgentId(agent.into()), listed_seq: listed });
        assignee(play).map(str::to_owned)
    };
    let mut play = with_inbox("");
    customer_writes(&mut play, "wa");
    let (listed, wait) = (inbox(&play).last_assignment.seq, inbox(&play).wait);
    assert_eq!(assign(&mut play, Actor::Staff(AgentId("sam".into())), "adam", listed), None);
    assert_eq!(assign(&mut play, Actor::System, "nobody", listed), None);
    play.submit(play.by("eve"), Act::Pull(Pull::default()));
    assert_eq!(assign(&mut play, Actor::System, "adam", listed).as_deref(), Some("eve"), "a Take wins");

    let listed = inbox(&play).last_assignment.seq;
    assert_eq!(assign(&mut play, Actor::System, "adam", listed).as_deref(), Some("adam"));
    assert_eq!((inbox(&play).wait, inbox(&play).last_unread.is_some()), (wait, true));
    assert!(!play.events.iter().any(|event| matches!(event.kind, EventKind::Transferred(_))));

    play.script("+1s adam says It has shipped.");
    let listed = play.session.seq();
    assert_eq!(assign(&mut play, Actor::System, "eve", listed).as_deref(), Some("adam"), "nobody waits");
}

#[test]
fn a_live_chat_can_be_snoozed_only_if_its_customer_gets_a_later_reply() {
    for way in ["none", "address without a mail server", "address", "device", "identity"] {
        let mut play = with_inbox("");
        play.service.asynchronous.enabled = false;
        let mut init = crate::samples::session_init();
        init.signed_subject = (way == "identity").then(|| "customer-7".into());
        init.contact_attributes
            .extend(way.starts_with("address").then(|| ("email".into(), "ann@example.org".into())));
        play.center.relayed_email.extend((way == "address").then(|| init.service.clone()));
        let create = Act::Create {
            init: Box::new(init),
            customer_nick: Some("Ann".into()),
            first_message: Some("Hello?".into()),
        };
        play.submit(play.by("customer"), create);
        play.script("+0s eve reserved\n+1s eve accepts");
        if way == "device" {
            let device = DeliveryTarget::new(TargetKind::Push, "custom", "a");
            let device = DeliveryTarget { device: Some("phone".into()), ..device };
            play.submit(play.by("customer"), Act::AddDeliveryTarget(Box::new(device)));
        }
        let is_reachable = ["address", "device", "identity"].contains(&way);
        assert_eq!(play.session.can_be_parked(&play.center, &play.service), is_reachable, "{way}");
        play.submit(play.by("eve"), Act::Park(Park::default()));
        assert_eq!(play.session.assignment().is_none(), is_reachable, "{way}: {}", play.output);
        if is_reachable {
            play.script("+1s customer disconnects\n24:00:10 clock");
            assert_eq!((assignee(&play), inbox(&play).open_since.is_some()), (Some("eve"), true), "{way}");
            assert_eq!(play.session.can_be_notified(PartyId(1)), way != "identity", "{way}");
        }
    }
}

#[test]
fn a_signed_address_is_the_reply_address_unless_the_customer_gave_another() {
    let signed = [(crate::contact::signed::EMAIL_KEY.to_owned(), "ann@example.org".to_owned())].into();
    let given = [("email".to_owned(), "work@example.org".to_owned())].into();
    assert_eq!(Session::reply_address(&signed, &[].into()), Some("ann@example.org"));
    assert_eq!(Session::reply_address(&signed, &given), Some("work@example.org"));
}

#[test]
fn a_dismissed_question_needs_no_follow_up() {
    for is_spam in [false, true] {
        let mut play = answered();
        play.script("0:10 customer says Which carrier?");
        play.submit(play.by("adam"), Act::Dismiss { disposition: None, note: None, is_spam });
        assert!(play.session.phase() > Phase::Online && play.session.open_follow_up().is_none());
        assert_eq!(play.session.head().disposition.as_deref(), is_spam.then_some("spam"));
    }
}
