//! Promise P14 from the customer's side: whenever the deliveries have settled, the lists, deadlines and surveys
//! agree with an oracle that knows only what the customer sent and received, and what staff dismissed.

mod corrections;
mod examples;
mod figures;
mod oracle;
mod setup;
mod steps;
mod world;

use std::cell::RefCell;
use std::collections::BTreeSet;

use holdfast_base::types::Time;
use holdfast_config::center::flow::survey;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::{RngSeed, TestRunner};

use self::oracle::WaitBounds;
pub(super) use self::setup::channels;
use self::setup::{LIVE_DEADLINE_MS, REPLY_TARGET_MS, Setup};
use self::steps::{STEPS, Step};
use self::world::World;
use crate::session::Phase;
use crate::session::event::{CloseReason, DeadlineKind, EventKind, HOUR_MS, StepState};
use crate::stored::{decode_session, encode_session};

/// The milliseconds that may be added to keep a thread's entries in order. Steps are further apart.
const THREAD_ORDER_SLACK_MS: u64 = 50;

/// A step, the milliseconds before it, and which of its variants it is.
type TimedStep = (Step, u64, usize);

fn setups() -> impl Strategy<Value = Setup> {
    let channels = select(vec![None, Some("sms"), Some("mail")]);
    let switches = [0.4, 0.6, 0.6, 0.4].map(prop::bool::weighted);
    (channels, switches).prop_map(|(channel, switches)| {
        let [has_bot, has_inbox, is_async, takes_messages] = switches;
        Setup {
            channel,
            has_bot,
            has_inbox,
            is_async: is_async || channel == Some("mail"),
            takes_messages,
            has_rules: false,
        }
    })
}

fn histories(extra_steps: &[(Step, usize)]) -> impl Strategy<Value = Vec<TimedStep>> + use<> {
    let steps: Vec<_> =
        STEPS.iter().chain(extra_steps).flat_map(|(step, weight)| vec![*step; *weight]).collect();
    let pause =
        prop_oneof![30 => Just(1_000), 4 => Just(40_000), 2 => Just(3 * HOUR_MS), 1 => Just(200 * HOUR_MS)];
    vec((select(steps), pause, 0..52_usize), 0..30)
}

/// Where staff see that the customer waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum WaitListing {
    FollowUp,
    NeedsReply,
    WithBot,
    Snoozed,
    LiveChat,
}

fn listings(world: &World) -> Vec<(WaitListing, Time)> {
    let all = world.earlier.iter().chain(&world.merged_sessions).chain([&world.latest]);
    let listed = all.filter_map(|play| play.session.dismissible_follow_up().map(|entry| entry.waiting_since));
    let mut shown: Vec<_> = listed.map(|since| (WaitListing::FollowUp, since)).collect();
    let session = &world.latest.session;
    let on_desk = session.waiting_since(&world.latest.service);
    shown.extend(match session.head().inbox {
        _ if session.is_parked() => on_desk.map(|since| (WaitListing::Snoozed, since)),
        Some(inbox) if session.head().is_with_bot() => {
            inbox.wait.map(|wait| (WaitListing::WithBot, wait.since))
        }
        // The end of a snooze needs attention although the customer does not wait.
        Some(inbox) if world.has_snoozed && world.oracle.wait().latest.is_none() => inbox
            .wait
            .filter(|wait| wait.is_customer_waiting)
            .map(|wait| (WaitListing::NeedsReply, wait.since)),
        Some(inbox) => inbox.wait.map(|wait| (WaitListing::NeedsReply, wait.since)),
        None => on_desk.map(|since| (WaitListing::LiveChat, since)),
    });
    shown
}

fn check_lists(world: &World) -> Result<(), &'static str> {
    let mut all = world.earlier.iter().chain([&world.latest]).map(|play| &play.session);
    if all.any(|it| it.action_needs_person() && it.phase() != Phase::Online && it.open_follow_up().is_none())
    {
        return Err("an approval or an unknown outcome is in no list");
    }
    let WaitBounds { earliest, latest } = world.oracle.wait();
    let Some((_, since)) = listings(world).into_iter().min_by_key(|(_, since)| *since) else {
        return if latest.is_some() { Err("a waiting customer is in no list") } else { Ok(()) };
    };
    match earliest {
        None => Err("a customer who does not wait is listed"),
        Some(earliest) if since < earliest => Err("the wait starts too early"),
        _ if latest.is_some_and(|latest| since.since(latest) > THREAD_ORDER_SLACK_MS) => {
            Err("the wait starts too late")
        }
        _ => Ok(()),
    }
}

/// Whether the team sees what nobody else will answer.
fn check_team_sees_wait(world: &World) -> Result<(), &'static str> {
    let (Setup { channel, has_inbox, .. }, session) = (world.setup, &world.latest.session);
    let Some(inbox) = session.head().inbox else {
        let must_be_listed =
            channel.is_some() && has_inbox && session.has_customer() && session.completion().is_none();
        return if must_be_listed { Err("a channel conversation is not in the inbox") } else { Ok(()) };
    };
    let is_at_work = |agent| world.latest.center.is_at_work(agent, "main", world.latest.now);
    if inbox.wait.is_some()
        && inbox.unattended_since.is_none()
        && !inbox.assignee.as_ref().is_some_and(is_at_work)
    {
        Err("the team does not see a wait that has no assignee at work")
    } else if session.assignment().is_some() {
        Err("an inbox conversation uses capacity")
    } else {
        Ok(())
    }
}

/// `idle_ms` is how long nothing has happened, if an agent was expected all that time.
fn check_deadlines(world: &World, idle_ms: u64) -> Result<(), &'static str> {
    let session = &world.latest.session;
    let now = world.latest.now;
    let is_overdue = session.missed_deadline().is_some_and(|kind| kind != DeadlineKind::Idle);
    let WaitBounds { earliest, latest } = world.oracle.human_silence_bounds();
    let must_be_overdue = match session.inbox() {
        Some(inbox) => {
            inbox.open_since.is_some() && latest.is_some_and(|since| now.since(since) > REPLY_TARGET_MS)
        }
        None => {
            let is_routed = session.expects_agent() && session.last_queue().is_some() && !world.has_snoozed;
            is_routed && latest.is_some() && idle_ms > LIVE_DEADLINE_MS
        }
    };
    if must_be_overdue && session.missed_deadline().is_none() {
        Err("a deadline has passed unreported")
    } else if is_overdue && earliest.is_none() && world.oracle.wait().earliest.is_none() {
        Err("a customer who does not wait is overdue")
    } else {
        Ok(())
    }
}

/// Checks a conversation that has just closed.
fn check_close(world: &World, was_served: bool) -> Result<(), &'static str> {
    let is_survey = |what: &EventKind| matches!(what, EventKind::Step { state: StepState::CustomEntered(step), .. } if step.flow == survey::FLOW_NAME);
    let is_idle = world.latest.session.closed.is_some_and(|closed| closed.reason == CloseReason::Idle);
    if world.oracle.wait().latest.is_none() {
        Ok(())
    } else if world.latest.events.iter().any(|event| is_survey(&event.kind)) {
        Err("a waiting customer is asked for a rating")
    } else if is_idle && was_served && world.setup.is_async {
        Err("a waiting customer's conversation closed as idle")
    } else {
        Ok(())
    }
}

fn change_and_check(world: &mut World, change: impl FnOnce(&mut World)) -> Result<(), &'static str> {
    let session = &world.latest.session;
    let began = world.latest.now;
    let was_open = session.phase() == Phase::Online && world.has_nothing_to_send();
    let expected_agent = session.expects_agent();
    let was_served = session.has_customer()
        && !session.is_parked()
        && (session.assignment().is_some() || session.inbox().is_some());
    let (before, known) = (session.seq(), world.oracle.entries.len());
    change(world);
    world.record_expiry(before);
    let is_open = world.latest.session.phase() == Phase::Online;
    // An email that closes the conversation has not arrived yet.
    let is_on_its_way = world.oracle.entries[known..].iter().any(|entry| !entry.is_visible_to_customer);
    if was_open && !is_open && !is_on_its_way {
        check_close(world, was_served)?;
    }
    if world.has_nothing_to_send() {
        check_lists(world)?;
        figures::check_backlog(world)?;
    }
    if is_open {
        check_team_sees_wait(world)?;
    } else if world.lacks_delayed_answer() && world.latest.session.open_follow_up().is_none() {
        return Err("a delayed answer is in no list");
    }
    if world.has_nothing_to_send() && is_open {
        check_deadlines(world, if expected_agent { world.latest.now.since(began) } else { 0 })?;
    }
    Ok(())
}

fn run_history(
    world: &mut World,
    history: &[TimedStep],
    mut observe: impl FnMut(&World),
) -> Result<(), &'static str> {
    let ending = [(Step::Deliver, 1_000, 0), (Step::Close, 3 * HOUR_MS, 0), (Step::Deliver, 1_000, 0)];
    for (step, pause, variant) in [(Step::Ask, 0, 0)].iter().chain(history).chain(&ending) {
        change_and_check(world, |world| world.advance_ms(*pause))?;
        change_and_check(world, |world| world.perform(*step, *variant))?;
        observe(world);
    }
    figures::check_reports(world)
}

#[test]
fn every_view_agrees_with_the_customer_on_whether_they_wait() {
    let places = check_histories(setups(), &[], 400);
    assert_eq!(places.len(), 5, "every place must occur");
}

#[test]
fn rules_neither_start_nor_end_a_wait() {
    let setups = setups().prop_map(|setup| Setup { has_inbox: true, has_rules: true, ..setup });
    assert!(check_histories(setups, &[], 120).contains(&WaitListing::Snoozed));
}

#[test]
fn no_step_of_an_action_ends_a_wait_and_every_unknown_outcome_is_listed() {
    let setups = setups().prop_map(|setup| Setup { has_bot: true, ..setup });
    check_histories(setups, &[(Step::BotProposes, 60), (Step::Action, 50)], 120);
}

#[test]
fn what_follows_a_completing_email_loses_no_customer() {
    let setups =
        setups().prop_map(|setup| Setup { channel: Some("mail"), has_inbox: true, is_async: true, ..setup });
    let extra_steps = [
        (Step::WholeEmail, 40),
        (Step::Deliver, 20),
        (Step::TypeNumber, 25),
        (Step::Delay, 10),
        (Step::MergeIn, 8),
        (Step::FailMerged, 8),
    ];
    check_histories(setups, &extra_steps, 120);
}

#[test]
fn a_bulk_reply_loses_no_customer() {
    let setups = setups().prop_map(|setup| Setup { has_inbox: true, ..setup });
    check_histories(setups, &[(Step::BulkReply, 30)], 80);
}

/// Returns the places in which a customer was shown.
fn check_histories(
    setups: impl Strategy<Value = Setup>,
    extra_steps: &[(Step, usize)],
    cases: u32,
) -> BTreeSet<WaitListing> {
    let cases = if std::env::var_os("FULL_SWEEPS").is_some() { 25 * cases } else { cases };
    let rng_seed = RngSeed::Fixed(14);
    let failure_persistence = None;
    let config = ProptestConfig { cases, rng_seed, failure_persistence, ..ProptestConfig::default() };
    let places = RefCell::new(BTreeSet::new());
    let result = TestRunner::new(config).run(&(setups, histories(extra_steps)), |(setup, history)| {
        let mut world = World::new(setup);
        let observe =
            |world: &World| places.borrow_mut().extend(listings(world).iter().map(|(place, _)| *place));
        let result = run_history(&mut world, &history, observe);
        prop_assert_eq!(result, Ok(()), "{:?}\n{}", listings(&world), world.latest.transcript());
        let mut checkpoint = Vec::new();
        encode_session(&world.latest.session, &mut checkpoint);
        prop_assert_eq!(decode_session(&checkpoint), Ok(world.latest.session));
        Ok(())
    });
    result.unwrap_or_else(|failure| panic!("{failure}"));
    places.into_inner()
}
