//! Tests of custom flows. Each flow is parsed from TOML and runs on a simulated clock.

mod follow_up;
mod leave_message;
pub(super) mod questions;
mod survey;
mod texts;

use holdfast_base::types::{Audience, MessageId, PartyId, Seq, Time};
use holdfast_config::center::{Source, parse};

use super::{Harness, StartState};
use crate::session::event::{Actor, EventKind, StepState};
use crate::session::input::{Act, ActRequest, Input};

/// Runs a script with this flow, and compares the transcript with `expected`.
#[track_caller]
fn check_flow(flow: &str, script: &str, expected: &str) {
    with_flow(flow).script(script).assert(expected);
}

pub(super) fn with_flow(flow: &str) -> Harness {
    let text = format!(
        "[unit.main]\ntitle = \"Main\"\n[queue.support]\nunit = \"main\"\n[queue.billing]\nunit = \"main\"\n\
         [hours.office]\nzone = \"UTC\"\nopen = [\"mon-fri 09:00-17:00\"]\n{flow}"
    );
    let center = parse(&[Source { name: "flow.toml", text: &text }]).unwrap_or_else(|problems| {
        panic!("{}", problems.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n"))
    });
    let mut play = Harness::at(StartState::NotCreated);
    play.center.flows = center.flows;
    play.center.hours = center.hours;
    play.center.bots = center.bots;
    play.center.actions = center.actions;
    play.center.webhooks = center.webhooks;
    play.service.flow = Some("main".into());
    play
}

const SURVEY: &str = r#"
[flow]
main = [
  { step = "hello", say = { en = "Hello {{ nick }}", de = "Hallo {{ nick }}" } },
  { step = "topic", ask = "What is it about?", choices = ["Parcel", "Bill"], save = "customer.topic", on = { Bill = "bill" } },
  { step = "agent", queue = "support", within = "5m", next = "sorry" },
  { step = "bill", queue = "billing" },
  { step = "sorry", close = "Nobody is free, {{ nick }}." },
  { step = "closed", if = "why != 'empty'", ask = "How was it?", choices = ["1", "2"], save = "customer.stars", within = "10m" },
  { step = "thanks", if = "customer.stars", say = "Thank you for {{ customer.stars }}." },
]
"#;

#[test]
fn a_flow_routes_by_the_customers_answer_and_runs_a_survey_after_the_chat() {
    check_flow(
        SURVEY,
        "0:00 customer creates hi
         0:05 customer says bill
         0:06 eve reserved billing
         0:07 eve accepts
         0:07 journals answer
         1:00 customer says thanks
         1:10 eve concludes solved
         1:10 journals answer
         1:20 customer says 2
         1:30 customer says more",
        "0:00 1 created [Staff]
         0:00 1 joined 1 Customer Ann
         0:00 1 : hi
         0:00 - joined 2 Flow Service
         0:00 2 : Hello Ann
         0:00 2 : What is it about?
         Parcel
         Bill
         0:05 1 : bill
         0:05 - data {\"customer.topic\": \"Bill\"} []
         0:05 - queued billing 5 since 0:05
         0:06 - offered eve until 0:26 [Staff]
         0:07 eve assigned eve [Staff]
         0:07 eve joined 3 Agent EVE
         1:00 1 : thanks
         1:10 3 filed solved [Staff]
         1:10 3 concluded eve Done [Staff]
         1:10 3 closed Requested
         1:10 - left 1 ChatClosed
         1:10 - left 3 ChatClosed
         1:10 2 : How was it?
         1
         2
         1:20 1 : 2
         1:20 - data {\"customer.stars\": \"2\"} []
         1:20 2 : Thank you for 2.
         1:20 - left 2 ChatClosed
         1:20 - stopped Done [Staff]
         0:06 told Held
         1:30 refused: the interaction is over",
    );
}

#[test]
fn the_queue_step_and_then_the_survey_time_out() {
    check_flow(
        SURVEY,
        "0:00 customer creates
         0:01 customer says parcel
         5:00 clock
         5:01 clock
         15:01 clock",
        "0:00 1 created [Staff]
         0:00 1 joined 1 Customer Ann
         0:00 - joined 2 Flow Service
         0:00 2 : Hello Ann
         0:00 2 : What is it about?
         Parcel
         Bill
         0:01 1 : parcel
         0:01 - data {\"customer.topic\": \"Parcel\"} []
         0:01 - queued support 0 since 0:01
         5:01 2 : Nobody is free, Ann.
         5:01 - closed Flow
         5:01 - left 1 ChatClosed
         5:01 2 : How was it?
         1
         2
         15:01 - left 2 ChatClosed
         15:01 - stopped Done [Staff]",
    );
}

#[test]
fn a_customer_who_left_gets_no_survey() {
    check_flow(
        &SURVEY.replace("why != 'empty'", "true"),
        "0:00 customer creates
         0:01 customer leaves",
        "0:00 1 created [Staff]
         0:00 1 joined 1 Customer Ann
         0:00 - joined 2 Flow Service
         0:00 2 : Hello Ann
         0:00 2 : What is it about?
         Parcel
         Bill
         0:01 1 left 1 Requested
         0:01 - closed NoPartiesLeft
         0:01 - left 2 ChatClosed
         0:01 - stopped Done [Staff]",
    );
}

#[test]
fn a_supervisor_ends_the_questions_by_joining_and_queues_the_customer_by_leaving() {
    check_flow(
        SURVEY,
        "0:00 customer creates
         0:10 sam joins all
         0:20 sam leaves
         0:30 eve reserved
         0:31 eve accepts",
        "0:00 1 created [Staff]
         0:00 1 joined 1 Customer Ann
         0:00 - joined 2 Flow Service
         0:00 2 : Hello Ann
         0:00 2 : What is it about?
         Parcel
         Bill
         0:10 sam joined 3 Supervisor SAM
         0:20 3 left 3 Requested
         0:20 2 : Your agent had to go. You have kept your place in line, and the next free agent will be with you.
         0:20 - queued support 0 since 0:20
         0:30 - offered eve until 0:50 [Staff]
         0:31 eve assigned eve [Staff]
         0:31 eve joined 4 Agent EVE
         0:30 told Held",
    );
}

#[test]
fn a_message_that_predates_the_question_is_not_an_answer() {
    let mut play = with_flow(SURVEY);
    play.script("0:00 customer creates");
    let say = |after: u64, id: &str, text: &str| {
        let act = Act::message(text, Audience::All);
        let by = Actor::Party(PartyId(1));
        let id = MessageId(id.into());
        Input::Request(ActRequest { by, id, known_seq: Some(Seq(after)), act })
    };
    play.input(&say(2, "early", "parcel"));
    assert_eq!(play.session.queue(), None);
    let seen = play.session.seq().0;
    play.input(&say(seen, "late", "parcel"));
    assert_eq!(play.session.queue(), Some("support"));
}

#[test]
fn steps_can_send_a_staff_message_push_a_url_and_set_idle_timers() {
    check_flow(
        r#"
[[flow.main]]
step = "note"
say = "{{ nick }} comes from {{ contact.city or 'nowhere' }}."
to = "staff"

[[flow.main]]
step = "page"
url = "https://example.com/{{ service }}"

[[flow.main]]
step = "calm"
set = { "system.tier" = "gold", disposition = "spam", idle_alert_after = "1h", idle_close_after = "30m" }

[[flow.main]]
step = "pause"
wait = "10s"

[[flow.main]]
step = "agent"
queue = "support"
prefer = "Adam"
priority = "{{ 30 if system.tier == 'gold' else 10 }}"
announce = "{{ queue('support').waiting }} wait."
every = "1m"
"#,
        "0:00 customer creates
         1:30 adam reserved
         1:31 adam accepts
         1:31 journals answer
         1:31 adam says hello
         1:01:31 clock",
        "0:00 1 created [Staff]
         0:00 1 joined 1 Customer Ann
         0:00 - joined 2 Flow Service
         0:00 2 : Ann comes from nowhere. [Staff]
         0:00 2 Url(\"https://example.com/chat\")
         0:00 - data {\"system.tier\": \"gold\"} [] [Staff]
         0:00 - filed spam [Staff]
         0:10 - queued support 30 since 0:10
         0:10 2 : 0 wait.
         1:10 2 : 0 wait.
         1:30 - offered adam until 1:50 [Staff]
         1:31 adam assigned adam [Staff]
         1:31 adam joined 3 Agent ADAM
         1:31 3 : hello
         1:01:31 - idle alert, closes 1:31:31
         1:01:31 2 : Are you still there? This chat will be closed soon unless someone writes.
         1:30 told Held",
    );
}

#[test]
fn a_flow_continues_at_its_step_after_a_takeover() {
    let mut play = with_flow(SURVEY);
    let next_owner = |play: &mut Harness| {
        play.take_over();
        play.script("+0s customer connects");
    };
    play.script("0:00 customer creates");
    next_owner(&mut play);
    play.script("0:01 customer says parcel");
    next_owner(&mut play);
    play.script("5:01 clock");
    next_owner(&mut play);
    play.script("5:10 customer says 1");
    assert_eq!(play.session.data().get("customer.stars").map(String::as_str), Some("1"));
    assert_eq!(play.session.phase(), crate::session::Phase::Stopped);
}

#[test]
fn the_customer_is_queued_when_the_flow_is_removed() {
    let mut play = with_flow(SURVEY);
    play.script("0:00 customer creates");
    play.center.flows.clear();
    play.script("0:01 clock");
    assert_eq!(play.session.queue(), Some("support"));
}

#[test]
fn a_template_that_exceeds_its_budget_evaluates_to_false_or_empty_text() {
    let mut play = with_flow(
        "[[flow.main]]\nstep = \"a\"\nif = \"range(nick | length * 5000) | list | length > 5\"\nclose = \"no\"\n\
         [[flow.main]]\nstep = \"b\"\nsay = \"{% for i in range(nick | length * 5000) %}xx{% endfor %}\"\n\
         [[flow.main]]\nstep = \"c\"\nqueue = \"support\"\n",
    );
    play.script("0:00 customer creates");
    assert_eq!(play.session.queue(), Some("support"));
    let begun = |event: &crate::session::event::Event| {
        matches!(&event.kind, EventKind::Step { state: StepState::CustomEntered(_), .. })
    };
    assert_eq!(play.events.iter().filter(|event| begun(event)).count(), 2);
    assert!(play.session.next_wake(&play.presence, &play.context()) > Some(Time(play.now.0)));
}
