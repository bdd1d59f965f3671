//! What cancels a completion, and what stops a merge.

use holdfast_base::types::{MessageId, Seq, SessionId, Time};

use super::examples::{INBOX, world_after};
use super::setup::Setup;
use super::steps::Step::{
    self, Answer, Ask, Cancel, Deliver, Fail, FailLate, MergeIn, Snooze, Transfer, Undo,
};
use super::world::World;
use crate::session::event::{Correction, Event, EventKind, HOUR_MS, LinkKind, Merge, SessionLinked};
use crate::session::input::{Act, ActRequest, Input};
use crate::session::{Phase, Rejection, SPAM_KEY};

const AS_SPAM: usize = 1;

fn decide(world: &World, after: Seq, correction: Correction) -> Result<(), Rejection> {
    let play = &world.latest;
    let act = Act::Correct(correction);
    let request = ActRequest { by: play.by("eve"), id: MessageId("a".into()), known_seq: Some(after), act };
    play.session
        .decide(&mut play.presence.clone(), &Input::Request(request), &play.context(), play.now)
        .map(drop)
}

fn link(number: u8) -> Correction {
    let session = SessionId([100 + number; 16]);
    Correction::Link(SessionLinked { session, kind: LinkKind::MergedFrom, waiting_since: None })
}

#[test]
fn a_completion_leaves_the_lists_at_once_and_closes_after_ten_seconds() {
    for steps in [&[][..], &[Snooze]] {
        let mut world = world_after(INBOX, steps);
        world.perform(Step::CompleteLater, AS_SPAM);
        let closes_at = world.latest.session.completion().unwrap().plan.closes_at;
        assert_eq!(
            closes_at.since(world.latest.now),
            world.latest.session.email_delay_ms().unwrap().max(10_000)
        );
        world.advance_ms(closes_at.since(world.latest.now) - 1);
        assert_eq!((world.latest.session.phase(), world.latest.session.head().inbox), (Phase::Online, None));
        world.advance_ms(1);
        let head = world.latest.session.head();
        assert_eq!((head.disposition.as_deref(), head.open_follow_up()), (Some("spam"), None));
        assert!(head.closed_at.is_some() && world.latest.session.data().contains_key(SPAM_KEY));
    }
}

#[test]
fn an_undo_or_anything_that_needs_attention_cancels_a_completion() {
    let cases: [(&[Step], Step); 8] = [
        (&[], Undo),
        (&[], Ask),
        (&[], Answer),
        (&[], Transfer),
        (&[], MergeIn),
        (&[Answer], Cancel),
        (&[Answer], Fail),
        (&[Answer, Deliver], FailLate),
    ];
    for (steps, step) in cases {
        let mut world = world_after(INBOX, steps);
        world.perform(Step::CompleteLater, AS_SPAM);
        world.perform(step, 1);
        world.advance_ms(60_000);
        let head = world.latest.session.head();
        assert!(
            head.inbox.is_some() && head.disposition.is_none(),
            "{step:?}\n{}",
            world.latest.transcript()
        );
    }
}

#[test]
fn an_undo_keeps_the_assignee_and_the_wait_and_is_no_snooze() {
    for steps in [&[][..], &[Transfer], &[Answer]] {
        let mut world = world_after(INBOX, steps);
        let state =
            |world: &World| world.latest.session.head().inbox.map(|inbox| (inbox.assignee, inbox.wait));
        let before = state(&world);
        world.perform(Step::CompleteLater, AS_SPAM);
        world.perform(Undo, 0);
        assert_eq!(state(&world), before, "{steps:?}");
        assert!(!world.latest.events.iter().any(|event| matches!(event.kind, EventKind::Parked(_))));
    }
}

#[test]
fn a_source_stays_open_unless_its_whole_wait_has_moved_and_no_link_has_followed() {
    let mut world = world_after(INBOX, &[]);
    let read = world.latest.session.seq();
    let since = world.latest.session.created_at();
    let merge = |waiting_since: Option<Time>| {
        Correction::Merge(Merge { into: SessionId([9; 16]), waiting_since, is_dry_run: false })
    };
    assert_eq!(decide(&world, read, merge(Some(since))), Ok(()));
    assert_eq!(decide(&world, read, merge(None)), Err(Rejection::UnreadMessages));
    assert_eq!(decide(&world, read, merge(Some(since.plus(1)))), Err(Rejection::UnreadMessages));
    world.perform(MergeIn, 0);
    assert_eq!(decide(&world, read, merge(Some(since))), Err(Rejection::UnreadMessages));
}

#[test]
fn a_reopened_conversation_in_which_nobody_writes_ends_without_a_message() {
    for (channel, has_inbox) in [("mail", false), ("sms", false), ("sms", true)] {
        let setup = Setup { channel: Some(channel), has_inbox, ..INBOX };
        let mut world = world_after(setup, &[Step::Take, Answer, Deliver, Step::Complete, Step::Reopen]);
        assert_eq!(world.earlier.len(), 1);
        world.advance_ms(2_000 * HOUR_MS);
        let is_message = |event: &Event| matches!(event.kind, EventKind::Message { .. });
        assert!(!world.latest.events.iter().any(is_message), "{}", world.latest.transcript());
        assert!(
            world.latest.session.head().open_follow_up().is_none() && world.latest.session.queue().is_none()
        );
    }
}

#[test]
fn a_conversation_takes_sixteen_merges() {
    let mut world = world_after(INBOX, &[]);
    (0..16).for_each(|number| world.latest.submit(world.latest.by("eve"), Act::Correct(link(number))));
    assert_eq!(decide(&world, Seq(0), link(3)), Ok(()), "a retry");
    assert_eq!(decide(&world, Seq(0), link(16)), Err(Rejection::TooLarge { field: "merges", limit: 16 }));
}
