//! The histories in which 0.5.0 lost a customer or restarted their wait, and what moves between releases.

use holdfast_base::types::AgentId;

use super::setup::{REPLY_TARGET_MS, Setup};
use super::steps::Step::{
    self, Answer, AnswerWithFile, Ask, BotAnswers, BotHandsOver, BotMisses, Cancel, Complete, Deliver, Edit,
    Fail, FailEarlier, FailLate, FollowUp, MachineMail, Promise, Serve, Snooze, Take, Thank, Transfer,
};
use super::world::World;
use crate::session::event::{Event, EventKind};
use crate::session::input::Act;
use crate::stored::{decode_event, decode_session, encode_event, encode_session};

pub(super) const INBOX: Setup = Setup {
    channel: Some("mail"),
    has_bot: false,
    has_inbox: true,
    is_async: true,
    takes_messages: false,
    has_rules: false,
};

pub(super) fn world_after(setup: Setup, steps: &[Step]) -> World {
    let mut world = World::new(setup);
    for step in [Ask].iter().chain(steps) {
        world.latest.advance_to(world.latest.now.plus(60_000));
        world.perform(*step, 1);
    }
    world
}

#[test]
fn the_wait_keeps_its_time_until_an_answer_stands() {
    let histories: [(bool, &[Step]); 11] = [
        (true, &[BotAnswers, Deliver, Edit, Thank]),
        (true, &[BotMisses, Deliver, Take, Answer, Cancel]),
        (true, &[BotHandsOver, Deliver, Answer, Cancel]),
        (false, &[AnswerWithFile, Cancel]),
        (false, &[Answer, Thank, Cancel]),
        (false, &[Complete, FollowUp, Cancel]),
        (false, &[Complete, FollowUp, Deliver]),
        (false, &[Snooze, Ask]),
        (false, &[Answer, Fail]),
        (false, &[Answer, Deliver, FailLate]),
        (false, &[Answer, Deliver, Complete, Ask, FailEarlier]),
    ];
    for (has_bot, steps) in histories {
        let setup = Setup { has_bot, ..INBOX };
        let World { latest: last, earlier, .. } = world_after(setup, steps);
        let asked = earlier.first().unwrap_or(&last).session.created_at();
        assert_eq!(last.session.waiting_since(&last.service), Some(asked), "{steps:?}");
        let history: Vec<_> = steps.iter().map(|step| (*step, 60_000, 1)).collect();
        assert_eq!(super::run_history(&mut World::new(setup), &history, |_| {}), Ok(()), "{steps:?}");
    }
}

#[test]
fn a_promise_in_reply_to_the_follow_up_of_an_action_starts_a_wait() {
    let setup = Setup { channel: None, has_bot: true, has_inbox: false, ..INBOX };
    let history = [
        (Step::Action, 1_000, 0),
        (Step::RemoveCustomer, 40_000, 0),
        (FollowUp, 1_000, 1),
        (Thank, 1_000, 0),
    ];
    for length in [3, 4] {
        assert_eq!(super::run_history(&mut World::new(setup), &history[..length], |_| {}), Ok(()));
    }
}

#[test]
fn the_team_takes_over_from_the_bot_with_any_act_or_after_half_the_target() {
    let setup = Setup { has_bot: true, ..INBOX };
    for step in [Answer, AnswerWithFile, Take, Transfer, Snooze, Complete] {
        let mut world = world_after(setup, &[BotMisses]);
        assert!(world.latest.session.head().is_with_bot());
        world.perform(step, 1);
        world.perform(BotAnswers, 1);
        let session = &world.latest.session;
        assert!(session.inbox.current.is_some() && session.flow_bot_party().is_none(), "{step:?}");
        assert_eq!((session.assignment(), session.head().is_with_bot()), (None, false), "{step:?}");
    }
    let mut world = world_after(setup, &[BotAnswers, Deliver]);
    let asked = world.latest.session.created_at();
    world.latest.advance_to(asked.plus(REPLY_TARGET_MS / 2 - 1));
    assert!(world.latest.session.head().is_with_bot());
    world.advance_ms(1);
    assert_eq!(world.latest.session.inbox().and_then(|inbox| inbox.wait).map(|wait| wait.since), Some(asked));
    world.perform(Thank, 1);
    assert_eq!(world.latest.session.inbox().map(|inbox| inbox.wait), Some(None), "thanks confirm the answer");
}

#[test]
fn a_takeover_releases_a_bot_account() {
    let mut world = World::new(INBOX);
    world.latest.center.agents.get_mut(&AgentId("eve".into())).unwrap().is_bot = true;
    world.latest.center.list_bot_accounts();
    for step in [Ask, Serve] {
        world.perform(step, 1);
    }
    assert!(world.latest.session.head().is_with_bot(), "{}", world.latest.transcript());
    world.perform(Take, 1);
    let session = &world.latest.session;
    assert_eq!((session.assignment(), session.inbox_assignee()), (None, Some(&AgentId("sam".into()))));
    assert!(!session.has_serving_party_except(None) && session.queue().is_none());
}

#[test]
fn the_oldest_request_survives_any_number_of_later_ones() {
    let World { latest: play, .. } = world_after(INBOX, &[Ask; 70]);
    assert_eq!(play.session.waiting_since(&play.service), Some(play.session.created_at()));
}

#[test]
fn the_stored_waits_are_read_back() {
    let World { latest: play, earlier, .. } = world_after(INBOX, &[Promise, Complete, Ask, Complete]);
    let events: Vec<&Event> = earlier.iter().chain([&play]).flat_map(|play| &play.events).collect();
    for event in events {
        let mut row = Vec::new();
        encode_event(event, &mut row);
        assert_eq!(decode_event(event.seq, &row).as_ref(), Ok(event));
    }
}

#[test]
fn a_checkpoint_without_the_fold_keeps_the_wait() {
    for steps in [&[][..], &[Answer], &[Answer, Ask], &[Answer, Thank], &[Answer, Cancel]] {
        let World { latest: mut play, .. } = world_after(INBOX, steps);
        let expected = play.session.waiting_since(&play.service);
        let mut checkpoint = Vec::new();
        play.session.waits = Default::default();
        encode_session(&play.session, &mut checkpoint);
        let restored = decode_session(&checkpoint).unwrap();
        assert_eq!(restored.waiting_since(&play.service), expected, "{steps:?}");
    }
}

#[test]
fn completed_machine_mail_needs_no_follow_up_unless_anyone_else_has_written() {
    let histories: [(&[Step], bool); 7] = [
        (&[MachineMail, Complete], false),
        (&[MachineMail, MachineMail, Step::CompleteLater, Deliver], false),
        (&[MachineMail, Ask, Complete], true),
        (&[Ask, MachineMail, Complete], true),
        (&[Ask, Complete, MachineMail, Complete], true),
        (&[MachineMail, Step::MergeIn, Complete], true),
        (&[MachineMail, Answer, Fail, Complete], true),
    ];
    for (steps, is_listed) in histories {
        let mut world = World::new(INBOX);
        for step in steps {
            world.latest.advance_to(world.latest.now.plus(60_000));
            world.perform(*step, 2);
        }
        assert!(world.latest.session.closed.is_some(), "{steps:?}");
        assert_eq!(world.latest.session.open_follow_up().is_some(), is_listed, "{steps:?}");
    }
}

#[test]
fn a_bulk_reply_ends_the_wait_of_a_queued_chat_and_is_emailed_if_the_page_has_just_closed() {
    let mut world = World::new(Setup { channel: None, is_async: false, takes_messages: true, ..INBOX });
    world.latest.center.relayed_email.insert("chat".into());
    world.perform(Ask, 1);
    let set = [("customer.email".to_owned(), "ann@example.org".to_owned())].into();
    world.latest.submit(world.latest.by("customer"), Act::ChangeUserdata { set, remove: Vec::new() });
    world.perform(Step::Disconnect, 1);
    world.perform(Step::BulkReply, 1);
    let play = &world.latest;
    let state = (play.session.queue(), play.session.waiting_since(&play.service));
    assert_eq!(state, (Some("support"), None), "{}", play.output);

    world.advance_ms(world.latest.service.timers.absent_after + 1_000);
    let is_pending = world.latest.session.targets().any(|state| state.pending_seq > state.sent_seq);
    assert!(is_pending, "{}", world.latest.transcript());
}

#[test]
fn a_queued_chat_is_promised_no_further_reply_after_a_bulk_reply() {
    let shown_promise = |world: &World| {
        let mut center = world.latest.center.clone();
        center.services.insert("chat".into(), world.latest.service.clone());
        world.latest.session.reply_outlook(&center).unwrap()
    };
    for (steps, is_promised) in [(&[Ask][..], true), (&[Ask, Step::BulkReply][..], false)] {
        let mut world = World::new(Setup { channel: None, is_async: false, takes_messages: true, ..INBOX });
        for step in steps {
            world.perform(*step, 1);
        }
        world.advance_ms(world.latest.service.timers.leave_message_after + 1_000);
        let play = &world.latest;
        let promises = |event: &Event| matches!(&event.kind, EventKind::Message { text, .. } if text.contains("We will reply"));
        let state = (play.session.is_left_message(), play.events.iter().any(promises));
        assert_eq!(state, (true, is_promised), "{}", play.transcript());
        let outlook = shown_promise(&world);
        assert_eq!(outlook.deferral.is_some(), is_promised, "{}", play.transcript());
        assert!(is_promised || !outlook.needs_email_address);
        world.perform(Ask, 1);
        assert!(shown_promise(&world).deferral.is_some(), "{}", world.latest.transcript());
    }
}
