//! Signed-in time, from the events of the agent's state machine.

use holdfast_base::types::{AgentId, MessageId, ReservationId, ReservationTerms, SessionId};
use holdfast_domain::agent::event::{AgentAct, AgentEvent, AgentInput};
use holdfast_domain::agent::{AgentDay, CarriedOver, DevicePresence};
use holdfast_domain::session::event::ReservationCommand;
use holdfast_statistics::aggregate::{AgentContext, aggregate_agent_day};
use holdfast_statistics::reports::Dimension::{Agent, Unit};
use holdfast_statistics::reports::{Measure, TimeBasis};

use super::script::{Figures, START_TIME, center};

/// The journal that a list of `SECONDS VERB ARGUMENT` produces for an agent with a capacity of 2.
pub fn scripted_journal(agent: &str, script: &str) -> Vec<AgentEvent> {
    let center = center("");
    let mut presence = DevicePresence::default();
    let mut day = AgentDay::new(AgentId(agent.into()), 1);
    let opened = AgentEvent {
        seq: day.seq().next(),
        at: START_TIME,
        request_id: None,
        kind: day.open_event(CarriedOver::default()),
    };
    day.apply(&opened);
    let mut events = vec![opened];
    for (index, line) in script.split(';').enumerate() {
        let mut words = line.split_whitespace();
        let at = START_TIME.plus(words.next().unwrap().parse::<u64>().unwrap() * 1000);
        let verb = words.next().unwrap();
        let argument = words.next();
        let number = argument.and_then(|text| text.parse::<u8>().ok()).unwrap_or(0);
        let reservation = ReservationId(number.into());
        let session = SessionId([number; 16]);
        let request = |act| AgentInput::Request { id: MessageId(format!("m{index}")), act };
        let device = argument.unwrap_or("desk").to_owned();
        let queue = "support".to_owned();
        let input = match verb {
            "in" => request(AgentAct::SignIn { device, capacity: 2, queues: vec![queue] }),
            "out" => request(AgentAct::SignOut { device }),
            "ready" => request(AgentAct::SetReady { ready: true, reason: None }),
            "pause" => request(AgentAct::SetReady { ready: false, reason: argument.map(str::to_owned) }),
            "call" => request(AgentAct::SetBusy {
                work: "call".into(),
                weight: Some(number.into()),
                ttl_ms: 600_000,
            }),
            "hang-up" => request(AgentAct::EndBusy { work: "call".into() }),
            "offer" => AgentInput::Reserve {
                reservation,
                session,
                queue,
                deadline: at.plus(30_000),
                terms: ReservationTerms::default(),
            },
            "engage" => {
                AgentInput::SessionCommand { reservation, command: ReservationCommand::Engage, missed: false }
            }
            "release" => AgentInput::SessionCommand {
                reservation,
                command: ReservationCommand::Release,
                missed: false,
            },
            _ => panic!("unknown verb `{verb}`"),
        };
        for draft in day.decide(&mut presence, &input, &center, at).unwrap().drafts {
            let event =
                AgentEvent { seq: day.seq().next(), at, request_id: draft.request_id, kind: draft.kind };
            day.apply(&event);
            events.push(event);
        }
    }
    events
}

pub fn figures(script: &str, until_seconds: u64) -> Figures {
    let context = AgentContext {
        center: &center(""),
        previous_unit: None,
        until: START_TIME.plus(until_seconds * 1000),
    };
    Figures(aggregate_agent_day(&scripted_journal("eve", script), context).unwrap())
}

#[test]
fn simultaneous_chats_are_busy_time_once() {
    let script =
        "0 in; 10 ready; 20 offer 1; 30 engage 1; 40 offer 2; 40 engage 2; 60 release 1; 70 pause lunch;
        80 release 2; 100 out";
    figures(script, 9_999)
        .expect_of(
            Agent,
            "eve",
            "busy=50 available=20 not_ready=30 engagement=70 capacity_used=70 capacity=140",
        )
        .expect("not_ready_reasons.none=10 not_ready_reasons.lunch=20");
}

#[test]
fn a_free_text_reason_is_other_and_signed_out_time_does_not_count() {
    let script = "0 in; 0 in phone; 0 pause dentist; 10 out; 20 ready; 20 offer 1; 20 engage 1; 30 out phone;
        90 release 1";
    figures(script, 9_999).expect("not_ready=20 not_ready_reasons.other=20 busy=10 available=0");
}

#[test]
fn external_work_that_takes_all_capacity_is_not_available_time() {
    figures("0 in; 0 ready; 10 call 2; 30 hang-up; 40 call 1; 50 hang-up; 60 out", 0)
        .expect("available=40 not_ready_reasons.external_work=20 busy=0 capacity_used=10 capacity=80");
}

#[test]
fn an_open_day_is_split_at_quarter_hours_up_to_the_given_time() {
    let figures = figures("0 in; 600 ready", 2_000);
    let cells = figures.0.intervals.values().flat_map(|row| row.cells());
    let available: Vec<u64> =
        cells.map(|(_, it)| it.get(Measure::AvailableTime, TimeBasis::Clock) / 1000).collect();
    assert_eq!(available, [300, 900, 200]);
}

#[test]
fn a_day_that_outlasts_an_outage_is_cut_off() {
    figures("0 in; 0 ready", 7 * 86_400).expect("available=87300");
}

#[test]
fn the_first_home_unit_stays_and_bots_have_no_agent_time() {
    let context =
        AgentContext { center: &center(""), previous_unit: Some("former"), until: START_TIME.plus(5_000) };
    Figures(aggregate_agent_day(&scripted_journal("eve", "0 in"), context).unwrap())
        .expect_of(Unit, "former", "not_ready=5")
        .expect("not_ready=0");
    assert_eq!(aggregate_agent_day(&scripted_journal("max", "0 in"), context), None);
}
