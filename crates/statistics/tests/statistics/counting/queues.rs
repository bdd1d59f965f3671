//! Queue entries: how they start, continue and end.

use holdfast_statistics::reports::Dimension::{Agent, Queue};
use holdfast_statistics::reports::metric::{Metric, Options};
use holdfast_statistics::reports::{Measure, Quarter, TimeBasis, Vector};

use super::script::{Chat, START_TIME, assert_measures, center, run_script, time};

#[test]
fn the_service_level_includes_its_threshold_and_follows_the_queue() {
    run_script("", "0 customer starts; 30 eve answers")
        .expect("offered=1 answered=1 answered_in_time=1 answered_wait=30 longest_wait=30 wait_up_to_30s=1")
        .expect_of(Agent, "eve", "offered=0 answered=1");
    run_script("", "0 customer starts; 30.001 eve answers").expect("answered_in_time=0 wait_up_to_45s=1");
    run_script("", "0 customer starts; 0 sam transfers billing; 11 eve answers").expect_of(
        Queue,
        "billing",
        "answered=1 answered_in_time=0 wait_up_to_15s=1",
    );
    run_script("timers.longest_wait = '1h'", "0 customer starts; 601 eve pulls")
        .expect("answered=1 wait_over_600s=1");
}

#[test]
fn declined_and_missed_offers_continue_the_entry() {
    run_script("", "0 customer starts; 1 eve offered; 2 eve declines; 3 adam offered; 40 eve answers")
        .expect("offered=1 answered=1 answered_wait=40")
        .expect_of(Agent, "eve", "offers_accepted=1 offers_declined=1 offers_missed=0")
        .expect_of(Agent, "adam", "offers_accepted=0 offers_missed=1");
}

#[test]
fn withdrawn_offers_and_pulls_do_not_count_for_acceptance() {
    run_script("", "0 customer starts; 1 adam offered; 2 eve pulls")
        .expect("answered=1 offers_accepted=0 offers_declined=0 offers_missed=0");
}

#[test]
fn a_wait_after_a_transfer_excludes_the_previous_agents_time() {
    run_script("", "0 customer starts; 5 eve answers; 100 eve transfers billing; 108 adam answers")
        .expect_of(Queue, "support", "offered=1 requeued_after_transfer=0 answered_wait=5 transfers=1")
        .expect_of(
            Queue,
            "billing",
            "offered=1 requeued_after_transfer=1 answered_wait=8 transfers_received=1",
        );
}

#[test]
fn a_lost_or_silent_agent_and_parking_start_new_entries() {
    run_script("", "0 customer starts; 5 eve answers; 20 eve leaves; 22 adam answers")
        .expect("offered=2 requeued_after_agent_loss=1 answered_wait=7 transfers_received=0");
    run_script("timers.idle_alert_after = '60s'", "0 customer starts; 5 eve answers; 70 adam answers")
        .expect("offered=2 requeued_after_agent_loss=1 answered_wait=10")
        .expect_of(Agent, "eve", "missed_idle=1");
    let script = "0 customer starts; 5 eve answers; 20 eve parks; 500 customer says; 504 adam answers";
    run_script("async = true\nalert_for = '0s'", script)
        .expect("offered=2 requeued_after_parking=1 requeued_after_agent_loss=0 answered_wait=9");
}

#[test]
fn an_overflow_queues_answer_counts_for_the_original_queue() {
    let mut center = center("");
    let overflow = holdfast_config::center::Overflow { queue: "billing".into(), after: 10_000, skills: None };
    center.queues.get_mut("support").unwrap().overflow.push(overflow);
    Chat::new(&center, START_TIME)
        .run("0 customer starts; 20 adam answers billing")
        .figures()
        .expect_of(Queue, "support", "offered=1 answered=1 answered_in_time=1 offers_accepted=1")
        .expect_of(Queue, "billing", "offered=0 answered=0");
}

#[test]
fn a_customer_abandons_by_leaving_or_closing() {
    for verb in ["leaves", "leaves closing", "closes"] {
        let figures = run_script("", &format!("0 customer starts; 5 customer {verb}"));
        figures.expect("abandoned=1 short_abandoned=1 abandoned_wait=5 no_response=1 first_responses=0");
        assert_eq!(figures.outcome(), "abandoned");
    }
    run_script("", "0 customer starts; 1 eve offered; 5.001 customer leaves")
        .expect("abandoned=1 short_abandoned=0");
}

#[test]
fn a_vanished_customers_wait_ends_at_the_last_away() {
    let timers = "timers = { absent_after = '10s', leave_after = '60s' }";
    let script =
        "0 customer starts; 1 customer disconnects; 20 customer reconnects; 30 customer disconnects; 200";
    run_script(timers, script).expect("abandoned=1 abandoned_wait=40 longest_wait=40 resolution=90");
}

#[test]
fn entries_time_out_by_the_longest_wait_the_step_or_closing_time() {
    let figures = run_script("timers.longest_wait = '60s'", "0 customer starts; 100");
    figures.expect("timed_out=1 wait=60 longest_wait=60 close_reasons.longest_wait=1");
    assert_eq!(figures.outcome(), "timed_out");
    let flow = "flow = 'main'\n[flow]\nmain = [{ step = 'a', queue = 'support', within = '20s' }, \
                { step = 'b', queue = 'billing' }]";
    run_script(flow, "0 customer starts; 25 eve answers")
        .expect_of(Queue, "support", "offered=1 timed_out=1 flow_out=0")
        .expect_of(Queue, "billing", "offered=1 answered_wait=5 requeued_after_transfer=0");
    Chat::new(&center("hours = 'office'\nat_closing = 'close'"), time("2026-03-02T16:59:00+01:00"))
        .run("0 customer starts; 60")
        .figures()
        .expect("timed_out=1 turned_away=0");
}

#[test]
fn returning_to_the_same_queue_at_once_continues_the_entry() {
    let flow = "flow = 'main'\n[flow]\nmain = [{ step = 'a', queue = 'support', within = '20s' }, \
                { step = 'sorry', say = 'One moment' }, { step = 'b', queue = 'support', priority = '9' }]";
    run_script(flow, "0 customer starts; 35 eve answers").expect("offered=1 timed_out=0 answered_wait=35");
    run_script("", "0 customer starts; 9 sam transfers support; 35 eve answers")
        .expect("offered=1 flow_out=0 answered_wait=35");
}

#[test]
fn other_endings_flow_out() {
    for ending in ["sam transfers billing", "sam closes", "sam removes", "sam joins; 9 customer closes"] {
        run_script("", &format!("0 customer starts; 9 {ending}")).expect_of(
            Queue,
            "support",
            "offered=1 flow_out=1 abandoned=0 longest_wait=9",
        );
    }
    run_script("async = true", "0 customer starts; 9 sam parks").expect("flow_out=1 wait=9");
}

#[test]
fn work_after_the_close_stays_out_of_the_queue_metrics() {
    let flow = "flow = 'main'\n[flow]\nmain = [{ step = 'a', queue = 'support' }, \
                { step = 'closed', queue = 'billing' }]";
    let figures =
        run_script(flow, "0 customer starts; 10 customer closes; 100 eve answers; 130 eve concludes");
    figures
        .expect_of(Queue, "billing", "offered=0 answered=0 closed=0 handled=1 chat=0 wrap_up=30")
        .expect_of(Queue, "support", "abandoned=1 closed=1")
        .expect_of(Agent, "eve", "closed=0");
}

#[test]
fn counts_belong_to_the_quarter_hour_of_their_event() {
    let script = "899.999 customer starts; 900 eve answers; 901 eve says; 1800 eve concludes";
    let figures = run_script("timers.idle_alert_after = 'off'", script);
    let quarters: Vec<u32> =
        figures.0.intervals.keys().map(|it| it.0 - Quarter::containing(START_TIME.0).0).collect();
    assert_eq!(quarters, [0, 1, 2]);
    let expected = ["started=1 offered=1 answered=0", "offered=0 answered=1 handled=0", "closed=1 chat=900"];
    for (row, expected) in figures.0.intervals.values().zip(expected) {
        let mut sum = Vector::default();
        row.cells().filter(|(it, _)| !it.is_conversation_total()).for_each(|(_, vector)| sum.merge(vector));
        assert_measures(&sum, TimeBasis::Clock, expected);
    }
}

/// Plays a day of the Ciw queueing simulator, with the columns `outcome` and `wait_ms`, if
/// `REPLAY_CSV` names it.
#[test]
fn the_simulated_day_has_the_simulators_service_level() {
    let Some(path) = std::env::var_os("REPLAY_CSV") else { return };
    let center = center("timers.idle_alert_after = 'off'");
    let mut day = Vector::default();
    for line in std::fs::read_to_string(path).unwrap().lines().skip(1) {
        let fields: Vec<&str> = line.split(',').collect();
        let [arrives, handle, wait] = [1, 2, 5].map(|column| fields[column].parse::<u64>().unwrap());
        let waited = wait as f64 / 1000.0;
        let done = (wait + handle) as f64 / 1000.0;
        let ending = match fields[4] {
            "answered" => format!("{waited} eve answers; {done} eve concludes"),
            _ => format!("{waited} customer leaves"),
        };
        day.merge(
            &Chat::new(&center, START_TIME.plus(arrives))
                .run("0 customer starts")
                .run(&ending)
                .figures()
                .total(),
        );
    }
    assert_measures(
        &day,
        TimeBasis::Clock,
        "offered=2000 answered=1765 handled=1765 abandoned=235 short_abandoned=17",
    );
    let level = Metric::named("service_level").unwrap().evaluate(&day, Options::default());
    assert_eq!((level.numerator, level.denominator), (1_312, Some(1_983)));
    assert_eq!(day.get(Measure::WrapUpTime, TimeBasis::Clock), 0);
}
