//! What counts at the close: reasons, dispositions, surveys, tags and missed deadlines.

use holdfast_domain::session::event::{EventKind, Reopened, TagScope};
use holdfast_statistics::reports::Dimension::{Agent, MissedDeadline, Queue, Tag};
use holdfast_statistics::reports::metric::{Metric, Options};
use holdfast_statistics::reports::{Quarter, Vector};

use super::script::{Chat, ID, START_TIME, center, run_script, time};

const ANSWERED: &str = "0 customer starts; 10 eve answers; 11 eve says";
const SURVEY: &str = r#"flow = "main"
[flow]
main = [
  { step = "agent", queue = "support" },
  { step = "closed", ask = "How was it?", save = "customer.stars", within = "1h" },
]"#;

#[test]
fn a_conversation_in_an_existing_thread_is_reopened() {
    let center = center("");
    let mut chat = Chat::new(&center, START_TIME);
    chat.init.reopened = Some(Reopened::new(ID, ID).into());
    let figures = chat.run("0 customer starts").figures();
    figures.expect("started=1 reopened=1 closed=0 offered=1 dispositions=0");
    assert_eq!(figures.summary().thread, Some(ID));
    run_script("", "0 customer starts").expect("started=1 reopened=0");
}

#[test]
fn only_a_close_before_any_contact_turns_a_customer_away() {
    let office = center("hours = 'office'");
    let at_night = Chat::new(&office, time("2026-03-02T23:00:00+01:00")).run("0 customer starts").figures();
    at_night.expect("turned_away=1 close_reasons.flow=1 offered=0 no_response=0");
    assert_eq!(at_night.outcome(), "turned_away");
    let mut crowded = Chat::new(&office, START_TIME);
    crowded.backlog.0 = 1_000;
    crowded.run("0 customer starts").figures().expect_of(Queue, "support", "turned_away=1 offered=0");
    let billing = center("flow = 'main'\n[flow]\nmain = [{ step = 'a', queue = 'billing' }]");
    let mut crowded = Chat::new(&billing, START_TIME);
    crowded.backlog.0 = 1_000;
    crowded.run("0 customer starts").figures().expect_of(Queue, "billing", "turned_away=1");
    let flow = "flow = 'main'\n[flow]\nmain = [{ step = 'a', ask = 'Why?' }, { step = 'b', close = 'Bye' }]";
    run_script(flow, "0 customer starts; 5 customer says").expect("closed=1 turned_away=0");
}

#[test]
fn the_final_disposition_counts_and_free_text_does_not() {
    let script = format!("{ANSWERED}; 20 customer closes; 30 eve concludes solved");
    run_script("dispositions = ['solved']", &script).expect_of(
        Agent,
        "eve",
        "dispositions=1 dispositions.solved=1",
    );
    let unconfigured = run_script("", &script);
    unconfigured.expect("dispositions=1 dispositions.other=1");
    assert_eq!(unconfigured.summary().disposition.as_deref(), Some("other"));
    run_script("", &format!("{ANSWERED}; 20 eve concludes")).expect("dispositions.none=1");
}

#[test]
fn the_response_rate_counts_only_the_conversations_in_which_a_survey_was_offered() {
    let mut total = Vector::default();
    for (service, script) in [
        (SURVEY, "30 eve concludes; 40 customer says 4"),
        (SURVEY, "30 eve concludes; 4000"),
        ("", "30 eve concludes"),
        ("", "20 customer rates 5; 30 eve concludes"),
    ] {
        total.merge(&run_script(service, &format!("{ANSWERED}; {script}")).total());
    }
    let rate = Metric::named("survey_response_rate").unwrap().evaluate(&total, Options::default());
    assert_eq!((rate.numerator, rate.denominator), (2, Some(3)));
}

#[test]
fn a_late_survey_answer_counts_at_the_close_for_the_last_agent_and_queue() {
    let script = "20 eve transfers billing; 21 adam answers; 30 adam concludes; 2000 customer says 4";
    let figures = run_script(SURVEY, &format!("{ANSWERED}; {script}"));
    let expected = "survey_answers=1 survey_satisfied=1 survey_points=4 survey_scores.4=1";
    figures.expect_of(Agent, "adam", expected).expect_of(Queue, "billing", expected);
    figures.expect_of(Agent, "eve", "survey_answers=0");
    let at_close = &figures.0.intervals[&Quarter::containing(START_TIME.0)];
    assert!(
        at_close
            .cells()
            .any(|(_, it)| it.labeled(holdfast_statistics::reports::Measure::SurveyScores).count() == 1)
    );
    run_script(SURVEY, &format!("{ANSWERED}; 30 eve concludes; 40 customer says 3"))
        .expect("survey_answers=1 survey_satisfied=0");
    run_script(SURVEY, &format!("{ANSWERED}; 30 eve concludes; 40 customer says great"))
        .expect("survey_answers=0");
}

#[test]
fn ratings_by_staff_or_from_before_the_conversation_are_ignored() {
    run_script("", &format!("{ANSWERED}; 15 eve rates 5; 20 eve concludes")).expect("survey_answers=0");
    run_script("", &format!("{ANSWERED}; 12 customer rates 1; 15 sam rates 5; 20 eve concludes"))
        .expect("survey_answers=1 survey_points=1");
    let center = center("");
    let mut chat = Chat::new(&center, START_TIME);
    chat.init.data.insert("customer.stars".into(), "5".into());
    chat.run("0 customer starts; 1 customer leaves").figures().expect("survey_answers=0");
}

#[test]
fn a_customers_answer_counts_even_if_staff_saved_the_same_value() {
    let script = format!("{ANSWERED}; 15 eve rates 5; 20 eve concludes");
    run_script(SURVEY, &format!("{script}; 30 customer says 5")).expect("survey_scores.5=1");
    run_script(SURVEY, &format!("{script}; 4000")).expect("survey_answers=0");
}

#[test]
fn scores_count_by_value_or_else_by_position() {
    let rated = |survey: &str, score: &str| {
        run_script(
            &format!("survey = {{ {survey} }}"),
            &format!("{ANSWERED}; 12 customer rates {score}; 20 eve concludes"),
        )
    };
    rated("scores = ['bad', 'fair', 'good'], satisfied_from = 'fair'", "good")
        .expect("survey_satisfied=1 survey_points=3 survey_scores.good=1");
    rated("scores = ['0', '5', '10'], satisfied_from = '10'", "5")
        .expect("survey_satisfied=0 survey_points=5");
}

#[test]
fn the_version_at_creation_applies_and_the_current_one_fills_its_gaps() {
    let created = center("");
    let mut current = center(
        "hours = 'office'\ndispositions = ['solved']\nsurvey = { scores = ['no', 'yes'], satisfied_from = 'yes' }",
    );
    current.queues.get_mut("support").unwrap().service_level = 1_000;
    let mut chat = Chat::new(&created, time("2026-03-02T23:00:00+01:00"));
    let figures =
        chat.run(ANSWERED).run("12 customer rates yes; 20 eve concludes solved").figures_with(&current);
    let expected = "answered_in_time=1 answered_wait=10 dispositions.solved=1 survey_satisfied=1";
    super::script::assert_measures(
        &figures.total(),
        holdfast_statistics::reports::TimeBasis::Business,
        expected,
    );
}

#[test]
fn each_tag_gets_the_conversations_totals_at_the_close_or_while_it_is_open() {
    let script = "12 eve tags vip; 13 eve tags refund; 1000 eve concludes";
    let figures = run_script("timers.idle_alert_after = 'off'", &format!("{ANSWERED}; {script}"));
    for tag in ["vip", "refund"] {
        figures.expect_of(
            Tag,
            tag,
            "closed=1 answered_wait=10 first_response=11 chat=990 dispositions.none=1",
        );
    }
    figures.expect("closed=1 answered=1").expect_of(MissedDeadline, "none", "closed=1");
    let rows = figures.0.intervals.values();
    let has_totals = rows.map(|row| row.cells().any(|(it, _)| it.is_conversation_total()));
    assert_eq!(has_totals.collect::<Vec<_>>(), [false, true]);
    run_script("", &format!("{ANSWERED}; 12 eve tags vip")).expect_of(Tag, "vip", "answered=1 closed=0");
}

#[test]
fn contact_tags_never_enter_statistics() {
    let center = center("");
    let mut chat = Chat::new(&center, START_TIME);
    chat.run(ANSWERED).run("12 eve tags vip; 20 eve concludes");
    for event in &mut chat.events {
        if let EventKind::TagsChanged(change) = &mut event.kind {
            change.scope = TagScope::Contact;
        }
    }
    chat.figures().expect("closed=1").expect_of(Tag, "vip", "closed=0");
}

#[test]
fn missed_deadlines_count_for_the_queue_and_agent_of_that_time() {
    let script =
        "0 customer starts; 30 eve answers; 31 eve says; 40 customer says; 70 eve says; 80 eve concludes";
    run_script("first_reply = '20s'\nnext_reply = '20s'", script)
        .expect_of(Queue, "support", "missed_first_reply=1 missed_next_reply=1")
        .expect_of(Agent, "eve", "missed_first_reply=0 missed_next_reply=1")
        .expect_of(MissedDeadline, "first", "closed=1")
        .expect_of(MissedDeadline, "next", "closed=1")
        .expect_of(MissedDeadline, "none", "closed=0");
}
