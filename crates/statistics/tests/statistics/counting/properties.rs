//! Rules that hold after any sequence of acts.

use holdfast_domain::session::event::EventKind;
use holdfast_statistics::aggregate::Summary;
use holdfast_statistics::reports::{Measure, TimeBasis, Vector, WAIT_CLASSES};
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};

use super::script::{Chat, Figures, center, time};

#[rustfmt::skip]
const ACTS: [&str; 34] = [
    "customer says", "customer says", "customer leaves", "customer closes", "customer disconnects",
    "customer reconnects", "eve answers", "adam answers", "eve answers", "adam answers", "max answers",
    "eve offered", "eve declines", "eve says", "adam says", "eve leaves", "eve disconnects", "eve concludes",
    "adam concludes", "max transfers support", "sam transfers billing", "sam transfers support", "sam sends bot",
    "sam parks", "eve pulls", "sam pulls eve", "sam joins", "sam leaves", "eve confers adam", "eve consults adam",
    "adam helps", "eve hands adam", "robin replies agent", "sam tags vip",
];

const SERVICES: [&str; 3] = [
    "hours = 'office'\nat_closing = 'close'\nfirst_reply = '30s'\non_missed = 'requeue'",
    "async = true\nhours = 'office'\nalert_for = '10s'",
    "async = true\nflow = 'main'\n[flow]\nmain = [{ step = 'a', queue = 'support', within = '40s' }, \
     { step = 'bot', title = 'Bot', bot = 'robin' }, { step = 'b', queue = 'billing', within = '40s' }, \
     { step = 'c', queue = 'billing', within = '40s' }, { step = 'closed', queue = 'support' }]",
];

fn sum(vector: &Vector, basis: TimeBasis, measures: &[Measure]) -> u64 {
    measures.iter().map(|measure| vector.get(*measure, basis)).sum()
}

fn check(chat: &Chat<'_>, figures: &Figures) {
    use Measure::*;
    let total = figures.total();
    let count = |measures: &[Measure]| sum(&total, TimeBasis::Clock, measures);
    let is_open = figures.summary().closed.is_none();
    for queue in ["support", "billing"] {
        let vector = figures.for_value(holdfast_statistics::reports::Dimension::Queue, queue);
        let waiting = u64::from(is_open && chat.session.queue() == Some(queue));
        let ended = sum(&vector, TimeBasis::Clock, &[Answered, Abandoned, TimedOut, FlowOut]);
        assert_eq!(vector.get(Offered, TimeBasis::Clock), ended + waiting, "the balance of {queue}");
    }
    let classes: Vec<Measure> = WAIT_CLASSES.iter().map(|(_, class)| *class).chain([WaitOver600]).collect();
    assert_eq!(count(&classes), count(&[Answered]));
    assert_eq!(sum(&total, TimeBasis::Business, &classes), count(&[Answered]));
    assert!(sum(&total, TimeBasis::Business, &[WaitTime]) <= count(&[WaitTime]));
    let requeued = count(&[RequeuedAfterTransfer, RequeuedAfterAgentLoss, RequeuedAfterParking]);
    assert!(requeued <= count(&[Offered]) && count(&[TransfersReceived]) <= count(&[Transfers]));
    let concluded = chat
        .events
        .iter()
        .filter(|event| matches!(&event.kind, EventKind::Concluded { agent, .. } if agent.0 != "max"));
    assert_eq!(count(&[Handled]), concluded.count() as u64);
    let messages = count(&[CustomerMessages, AgentMessages, BotMessages, SystemMessages]);
    assert_eq!(messages, chat.session.head().message_count);
    if !is_open {
        assert_eq!(count(&[FirstResponses, NoResponse]), count(&[Offered]).min(1));
    }
    assert_eq!(total, figures.summary().totals);
    assert_eq!(Summary::decode(&figures.0.summary.encode()).as_ref(), Ok(&figures.0.summary));
}

#[test]
fn offered_equals_the_ended_entries_plus_those_that_wait() {
    let centers = SERVICES.map(center);
    let steps = prop::collection::vec((select(&[0_u64, 0, 1, 3, 20, 70][..]), select(&ACTS[..])), 1..40);
    let config = Config { cases: 300, failure_persistence: None, ..Config::default() };
    let mut runner = TestRunner::new_with_rng(config, TestRng::deterministic_rng(RngAlgorithm::ChaCha));
    let result = runner.run(&(0..centers.len(), steps).boxed(), |(service, steps)| {
        let mut chat = Chat::new(&centers[service], time("2026-03-02T16:55:00+01:00"));
        let mut seconds = 0;
        chat.run("0 customer starts");
        for (pause, act) in steps {
            seconds += pause;
            if chat.run_line(&format!("{seconds} {act}")).is_ok() {
                check(&chat, &chat.figures());
            }
        }
        Ok(())
    });
    result.unwrap();
}
