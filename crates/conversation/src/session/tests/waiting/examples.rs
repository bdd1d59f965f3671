//! The histories in which 0.5.0 lost a customer or restarted their wait, and what moves between releases.

use holdfast_base::codec::{Row, Store};

use super::setup::Setup;
use super::steps::Step::{
    self, Answer, AnswerWithFile, Ask, BotAnswers, BotHandsOver, BotMisses, Cancel, Complete, Deliver, Edit,
    Fail, FailLate, FollowUp, Promise, Snooze, Take, Thank,
};
use super::world::World;
use crate::session::event::{Event, HOUR};
use crate::stored::{decode_event, decode_session, encode_event, encode_session};

const INBOX: Setup = Setup {
    channel: Some("mail"),
    level: 6,
    has_bot: false,
    has_inbox: true,
    is_async: true,
    takes_messages: false,
};

fn played(setup: Setup, steps: &[Step]) -> World {
    let mut world = World::new(setup);
    for step in [Ask].iter().chain(steps) {
        world.play.pass(world.play.now.plus(60_000));
        world.perform(*step, 1);
    }
    world
}

#[test]
fn the_wait_keeps_its_time_until_an_answer_stands() {
    let histories: [(bool, &[Step]); 10] = [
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
    ];
    for (has_bot, steps) in histories {
        let setup = Setup { has_bot, ..INBOX };
        let World { play: last, earlier, .. } = played(setup, steps);
        let asked = earlier.first().unwrap_or(&last).session.born_at();
        assert_eq!(last.session.waiting_since(&last.service), Some(asked), "{steps:?}");
        let history: Vec<_> = steps.iter().map(|step| (*step, HOUR, 1)).collect();
        assert_eq!(super::play(&mut World::new(setup), &history, |_| {}), Ok(()), "{steps:?}");
    }
}

#[test]
fn the_oldest_request_survives_any_number_of_later_ones() {
    let World { play, .. } = played(INBOX, &[Ask; 70]);
    assert_eq!(play.session.waiting_since(&play.service), Some(play.session.born_at()));
}

#[test]
fn level_5_stores_nothing_newer_and_level_6_is_read_back() {
    for level in [5, 6] {
        let World { play, earlier, .. } =
            played(Setup { level, ..INBOX }, &[Promise, Complete, Ask, Complete]);
        let events: Vec<&Event> = earlier.iter().chain([&play]).flat_map(|play| &play.events).collect();
        assert_eq!(events.iter().map(|event| Row::<Store>::level(&event.what)).max(), Some(level));
        for event in events {
            let mut row = Vec::new();
            encode_event(event, &mut row);
            assert_eq!(decode_event(event.seq, &row).as_ref(), Ok(event));
        }
    }
}

#[test]
fn a_checkpoint_without_the_fold_keeps_the_wait() {
    for steps in [&[][..], &[Answer], &[Answer, Ask], &[Answer, Thank], &[Answer, Cancel]] {
        let World { mut play, .. } = played(Setup { level: 5, ..INBOX }, steps);
        let (expected, mut checkpoint) = (play.session.waiting_since(&play.service), Vec::new());
        play.session.waits = Default::default();
        encode_session(&play.session, &mut checkpoint);
        let restored = decode_session(&checkpoint).unwrap();
        assert_eq!(restored.waiting_since(&play.service), expected, "{steps:?}");
    }
}
