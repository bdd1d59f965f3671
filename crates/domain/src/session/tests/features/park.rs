//! Asynchronous services: their rules, parking and waking.

use holdfast_base::types::file::FileId;
use holdfast_base::types::{AgentId, Audience, MessageId, Seq, WorkbinId};
use holdfast_config::center::{Files, Workbin};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::collaboration::COLLABORATION_LINES;
use crate::session::event::{EventKind, Notice, OnDue, Park, Pull};
use crate::session::input::{Act, ActRequest, FromAgent, Input};
use crate::session::tests::flows::with_flow;
use crate::session::tests::{Harness, StartState};
use crate::session::{Effect, Phase, Rejection};
use crate::stored::{decode_session, encode_session};

const HOUR_MS: u64 = 3_600_000;

fn asynchronous(mut play: Harness) -> Harness {
    play.center.workbins.insert("returns".into(), Workbin { unit: "main".into(), title: None });
    play.center.workbins.insert("foreign".into(), Workbin { unit: "other".into(), title: None });
    play.service.asynchronous.enabled = true;
    play.service.texts.closed = "Closed.".into();
    play
}

fn served() -> Harness {
    asynchronous(Harness::at(StartState::Served))
}

fn in_workbin(workbin: &str) -> Park {
    Park { workbin: Some(WorkbinId::parse(workbin)), ..Park::default() }
}

fn park(play: &mut Harness, actor: &str, park: Park) {
    play.submit(play.by(actor), Act::Park(park));
}

/// Eve has parked the conversation in her own workbin at 0:02, for a day.
fn parked() -> Harness {
    let mut play = served();
    park(&mut play, "eve", Park::default());
    play.confirm_commands();
    play
}

fn lines_added_by(play: &mut Harness, script: &str) -> Vec<String> {
    let before = play.transcript().lines().count();
    play.script(script).transcript().lines().skip(before).map(str::to_owned).collect()
}

fn workbin(play: &Harness) -> Option<(String, bool)> {
    let entry = play.session.head().parking?.workbin_entry()?;
    Some((entry.workbin.to_string(), entry.is_unread))
}

/// The agent whom the latest `Queued` prefers, and for how long.
fn preferred_agent(play: &Harness) -> Option<(String, u64)> {
    let mut latest_first = play.events.iter().rev();
    let requirements = latest_first.find_map(|event| match &event.kind {
        EventKind::Queued { requirements, .. } => Some(requirements.clone()),
        _ => None,
    });
    requirements??.preference.map(|prefer| (prefer.agent.0, prefer.duration_ms))
}

#[test]
fn parking_frees_the_agent_and_tells_the_customer_only_that_they_left() {
    let mut play = served();
    park(&mut play, "eve", Park { note: Some("Ask the carrier".into()), ..Park::default() });
    play.script("0:02 journals answer\n23:00:00 clock").assert(
        "0:02 2 parked agent:eve until 24:00:02 Route [Staff]
         0:02 2 note Ask the carrier [Staff]
         0:02 2 concluded eve Parked [Staff]
         0:02 2 left 2 Requested",
    );
    assert_eq!(play.transcript_for("customer"), "0:02 2 left 2 Requested\n");
    assert_eq!((workbin(&play), play.session.effects()), (Some(("agent:eve".into(), false)), Vec::new()));
}

#[test]
fn a_message_wakes_it_with_a_new_place_in_the_queue() {
    let mut play = parked();
    play.take_over();
    let woken = lines_added_by(&mut play, "0:10 customer says Any news?");
    assert_eq!(
        woken,
        [
            "0:10 1 : Any news?",
            "0:10 - unparked CustomerMessage [Staff]",
            "0:10 - queued support 0 since 0:10"
        ]
    );
    assert_eq!((workbin(&play), preferred_agent(&play)), (None, Some(("eve".into(), 120_000))));
    play.script("0:11 adam reserved\n0:12 adam accepts\n0:13 adam leaves");
    assert_eq!((play.session.head().parking, preferred_agent(&play)), (None, None), "an ordinary chat again");
}

#[test]
fn only_what_needs_an_answer_wakes_it() {
    let file = Notice::File {
        file_id: "x".into(),
        name: "a.pdf".into(),
        bytes: 1,
        mime: "text/plain".into(),
        meta: None,
    };
    let custom = Notice::Custom { name: "cart".into(), data: "{}".into() };
    let notices = [
        (file, true),
        (Notice::Url("https://example.com/".into()), true),
        (custom, false),
        (Notice::NickChanged("Annie".into()), false),
        (Notice::Read(Seq(3)), false),
    ];
    for (notice, wakes) in notices {
        let mut play = parked();
        play.submit(play.by("customer"), Act::Notice { notice: notice.clone(), audience: Audience::All });
        assert_eq!((play.session.is_parked(), play.output.as_str()), (!wakes, ""), "{notice:?}");
    }
    let mut play = parked();
    play.script("1:00 customer types Hel\n1:01 customer sets customer.cart 3\n1:02 crm says It has shipped");
    play.script("1:03 customer disconnects\n2:00 customer connects\n2:01 sam joins supervisors\n2:02 clock");
    assert!(play.session.is_parked());
}

#[test]
fn at_the_due_time_it_is_routed_or_closed() {
    let routed = lines_added_by(&mut parked(), "24:00:02 clock");
    assert_eq!(routed, ["24:00:02 - unparked Due [Staff]", "24:00:02 - queued support 0 since 24:00:02"]);
    let mut play = served();
    let due_at = Some(play.now.plus(HOUR_MS));
    park(&mut play, "eve", Park { due_at, on_due: OnDue::Close, ..Park::default() });
    assert_eq!(lines_added_by(&mut play, "1:00:02 clock")[0], "1:00:02 - closed Idle");
    assert_eq!(play.session.head().parking, None);
}

#[test]
fn an_alert_holds_it_in_the_personal_workbin_until_it_expires() {
    let mut play = parked();
    play.service.asynchronous.alert_for = 900_000;
    play.script("1:00 customer says Hello?\n2:00 customer says Anyone?");
    play.take_over();
    assert_eq!((workbin(&play), play.session.queue()), (Some(("agent:eve".into(), true)), None));
    let effects = play.session.effects();
    assert!(
        matches!(&effects[..], [only] if matches!(&only.effect, Effect::Alert { agent, .. } if agent.0 == "eve"))
    );
    play.script("2:00 customer connects");
    assert_eq!(lines_added_by(&mut play, "16:00 clock"), ["16:00 - queued support 0 since 1:00"]);
    assert_eq!(workbin(&play), None);
}

#[test]
fn an_alert_ends_at_once_if_the_agent_is_signed_out() {
    let mut play = parked();
    play.service.asynchronous.alert_for = 900_000;
    play.script("1:00 customer says Hello?");
    let agent = AgentId("eve".into());
    let alert_seq = play.session.seq();
    play.input(&Input::Agent(FromAgent::Absent { agent: agent.clone(), alert_seq: Seq(1) }));
    assert_eq!(play.session.queue(), None, "the reply to an earlier alert");
    play.input(&Input::Agent(FromAgent::Absent { agent, alert_seq }));
    assert_eq!(play.session.queue(), Some("support"));
}

#[test]
fn a_group_workbin_and_a_removed_agent_get_no_alert() {
    let mut group = served();
    park(&mut group, "eve", in_workbin("returns"));
    group.center.workbins.clear();
    let mut removed = parked();
    removed.center.agents.remove(&AgentId("eve".into()));
    for (mut play, prefers) in [(group, Some("eve".to_owned())), (removed, None)] {
        play.service.asynchronous.alert_for = 900_000;
        play.script("1:00 customer says Hello?");
        assert_eq!(
            (play.session.queue(), preferred_agent(&play).map(|(agent, _)| agent)),
            (Some("support"), prefers)
        );
    }
}

#[test]
fn it_returns_to_its_last_queue_or_else_the_services() {
    for (is_removed, queue) in [(false, "billing"), (true, "support")] {
        let mut play = served();
        play.script("0:03 eve transfers billing");
        park(&mut play, "sam", in_workbin("returns"));
        assert_eq!(play.session.queue(), None);
        play.center.queues.retain(|name, _| !is_removed || name != "billing");
        assert_eq!(play.script("1:00 customer says Hello?").session.queue(), Some(queue));
    }
}

#[test]
fn a_transfer_or_a_visible_supervisor_unparks_it() {
    let transferred = lines_added_by(&mut parked(), "9:00 sam transfers billing");
    assert_eq!(transferred[0], "9:00 sam unparked Staff [Staff]");
    assert_eq!(transferred[2], "9:00 sam queued billing 5 since 9:00");
    let mut play = parked();
    assert_eq!(lines_added_by(&mut play, "9:00 sam joins")[1..], ["9:00 - unparked Staff [Staff]"]);
    assert_eq!(play.session.head().parking, None);
}

#[test]
fn parking_fails_if_the_customer_has_written_since() {
    let mut play = served();
    let read = play.session.seq();
    play.script("0:03 customer says One more thing\n0:04 eve says Bye");
    for (after, is_parked) in [(read, false), (read.next(), true)] {
        let by = play.by("eve");
        let id = MessageId(after.to_string());
        let act = Act::Park(Park::default());
        play.input(&Input::Request(ActRequest { by, id, known_seq: Some(after), act }));
        assert_eq!(play.session.is_parked(), is_parked);
    }
    assert!(play.output.contains(&Rejection::UnreadMessages.to_string()), "{}", play.output);
}

#[test]
fn invalid_requests_change_nothing() {
    let due = |millis| Park { due_at: Some(served().now.plus(millis)), ..Park::default() };
    let requests = [
        ("customer", Park::default(), "may not"),
        ("adam", Park::default(), "no assignment"),
        ("eve", in_workbin("nowhere"), "no such"),
        ("eve", in_workbin("foreign"), "no such"),
        ("eve", in_workbin("agent:sam"), "no such"),
        ("eve", due(0), "due"),
        ("eve", due(30 * 24 * HOUR_MS + 1), "due"),
        ("eve", Park { note: Some(String::new()), ..Park::default() }, "note"),
    ];
    for (actor, request, error) in requests {
        let mut play = served();
        park(&mut play, actor, request);
        assert!(
            play.output.contains(error) && play.transcript().is_empty(),
            "{actor}, {error}: {}",
            play.output
        );
    }
    let mut play = served();
    play.service.asynchronous.enabled = false;
    park(&mut play, "eve", Park::default());
    assert!(play.output.contains(&Rejection::NotAsync.to_string()), "{}", play.output);
}

#[test]
fn staff_with_access_to_the_workbin_can_read_and_repark_it() {
    let mut play = parked();
    let adam_reads = |play: &Harness| play.session.reader(&play.by("adam"), false).is_ok();
    park(&mut play, "adam", in_workbin("agent:adam"));
    assert_eq!((workbin(&play), adam_reads(&play)), (Some(("agent:eve".into(), false)), false));
    park(&mut play, "eve", in_workbin("returns"));
    let due = play.now.plus(HOUR_MS);
    park(&mut play, "adam", Park { due_at: Some(due), ..Park::default() });
    assert_eq!((workbin(&play), adam_reads(&play)), (Some(("returns".into(), false)), true));
    assert_eq!(play.session.paused_parking().map(|parking| parking.due_at), Some(due));
}

#[test]
fn a_pull_resumes_it_for_those_who_may_open_the_workbin() {
    let cases = [
        ("agent:eve", "eve", true),
        ("agent:eve", "sam", true),
        ("agent:eve", "adam", false),
        ("returns", "adam", true),
    ];
    for (bin, actor, may) in cases {
        let mut play = served();
        park(&mut play, "eve", in_workbin(bin));
        play.request_with_capacity(play.by(actor), Act::Pull(Pull::default()));
        assert_eq!(play.session.assignment().map(|(agent, _)| agent.0.as_str()), may.then_some(actor));
        assert_eq!((play.transcript().contains("unparked Pull"), workbin(&play).is_none()), (may, may));
    }
}

#[test]
fn a_program_parks_a_queued_conversation_without_a_workbin() {
    let mut play = asynchronous(Harness::at(StartState::Waiting));
    play.script("0:01 eve reserved");
    park(&mut play, "sam", Park::default());
    assert!(play.output.contains("workbin: is required"), "{}", play.output);
    park(&mut play, "crm", Park::default());
    play.confirm_commands();
    assert_eq!((play.session.is_parked(), workbin(&play), play.session.effects()), (true, None, Vec::new()));
    // The conversation stays parked even if the service stops being asynchronous.
    play.service.asynchronous.enabled = false;
    play.script("0:02 customer disconnects\n9:00:00 customer says Hello?");
    assert_eq!(play.session.queue(), Some("support"));
}

#[test]
fn the_customer_neither_leaves_by_absence_nor_waits_too_long() {
    let mut play = asynchronous(Harness::at(StartState::NotCreated));
    play.others_waiting = play.queue.limit;
    play.script("0:00 customer creates hi\n0:00 customer disconnects");
    assert_eq!(lines_added_by(&mut play, "500:00:00 clock"), ["0:20 - away 1"]);
    assert_eq!((play.session.phase(), play.session.queue()), (Phase::Online, Some("support")));
}

#[test]
fn outside_opening_hours_the_customer_is_told_once_and_queued() {
    let told = |play: &Harness| play.transcript().matches("Closed.").count();
    let mut new = asynchronous(Harness::at(StartState::NotCreated));
    let mut written = parked();
    let mut due = parked();
    for play in [&mut new, &mut written, &mut due] {
        (play.is_open, play.is_staffed, play.closed_at) = (false, false, play.now);
    }
    new.script("0:05 customer creates hi\n0:06 customer says Hello?\n9:00:00 clock");
    written.script("1:00 customer says Hello?\n2:00 customer says Anyone?\n9:00:00 clock");
    due.script("30:00:00 clock");
    for (play, count) in [(new, 1), (written, 1), (due, 0)] {
        assert_eq!((told(&play), play.session.queue()), (count, Some("support")), "{}", play.transcript());
    }
}

#[test]
fn a_customer_who_writes_after_the_due_time_is_told_that_the_service_is_closed() {
    let mut play = parked();
    (play.is_open, play.is_staffed, play.closed_at) = (false, false, play.now.plus(HOUR_MS));
    play.script("30:00:00 customer says Hello?\n30:01:00 customer says Anyone?\n31:00:00 clock");
    assert_eq!(play.transcript().matches("Closed.").count(), 1, "{}", play.transcript());
}

#[test]
fn a_parked_or_woken_customer_may_send_files_that_need_an_agent() {
    let mut play = parked();
    play.service.files = Some(Files { with_agent: true, ..Files::default() });
    for key in [1, 2] {
        let file_id = FileId { key, sha256: [1; 32], is_scanned: true }.to_string();
        let notice =
            Notice::File { file_id, name: "photo".into(), bytes: 1, mime: "image/jpeg".into(), meta: None };
        play.submit(play.by("customer"), Act::Notice { notice, audience: Audience::All });
    }
    assert_eq!((play.session.files_sent().count, play.output.as_str()), (2, ""));
}

const FLOW: &str = r#"
[flow]
main = [
  { step = "agent", queue = "support" },
  { step = "back", if = "result == 'message'", say = "Welcome back." },
  { step = "again", queue = "billing" },
]
"#;

fn parked_in_flow(wake_step: Option<&str>) -> Harness {
    let mut play = asynchronous(with_flow(FLOW));
    play.service.asynchronous.wake_step = wake_step.map(str::to_owned);
    play.script("0:00 customer creates hi\n0:01 eve reserved\n0:02 eve accepts");
    park(&mut play, "eve", Park::default());
    play.confirm_commands();
    play
}

#[test]
fn a_custom_flow_continues_at_the_wake_step() {
    let message = "1:00 customer says Hello?\n99:00:00 clock";
    let due = "99:00:00 clock";
    let cases = [
        (Some("back"), message, "billing", true),
        (Some("back"), due, "billing", false),
        (Some("removed"), message, "support", false),
        (None, message, "support", false),
    ];
    for (step, script, queue, is_greeted) in cases {
        let mut play = parked_in_flow(step);
        let texts = lines_added_by(&mut play, script).join("\n");
        assert_eq!(
            (play.session.queue(), texts.contains("Welcome back.")),
            (Some(queue), is_greeted),
            "{texts}"
        );
        assert_eq!(texts.matches(" : ").count(), usize::from(script == message) + usize::from(is_greeted));
        assert_eq!(preferred_agent(&play), Some(("eve".into(), 120_000)));
    }
}

const LINES: &[&str] = &[
    "eve parks",
    "eve parks",
    "adam parks",
    "sam parks returns",
    "crm parks",
    "customer says hm",
    "customer says hm",
    "customer reads 3",
    "customer disconnects",
    "customer connects",
    "eve reserved",
    "eve accepts",
    "eve declines",
    "eve says hm",
    "eve joins all",
    "eve leaves",
    "adam reserved billing",
    "adam accepts",
    "sam joins all",
    "sam joins staff",
    "sam leaves",
    "crm transfers billing",
    "journals answer",
    "everybody fails",
];
const DELAYS: [u64; 6] = [0, 100, 3_000, 30_000, 1_000_000, 25 * HOUR_MS];

fn run(play: &mut Harness, line: &str) {
    match line.split(' ').collect::<Vec<_>>()[..] {
        [actor, "parks"] => park(play, actor, Park::default()),
        [actor, "parks", workbin] => park(play, actor, in_workbin(workbin)),
        ["everybody", "fails"] => play.take_over(),
        _ => drop(play.script(&format!("+0ms {line}"))),
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 200, rng_seed: RngSeed::Fixed(4), ..ProptestConfig::default() })]

    /// A customer is always served, queued or parked with a deadline, and never parked while served or queued.
    #[test]
    fn no_customer_is_stranded_by_parking(
        script in vec((0..DELAYS.len(), 0..LINES.len() + COLLABORATION_LINES.len()), 0..40),
        (has_flow, has_alerts) in any::<(bool, bool)>(),
    ) {
        let mut play = if has_flow { parked_in_flow(Some("back")) } else { served() };
        play.service.asynchronous.alert_for = if has_alerts { 900_000 } else { 0 };
        for (delay, line) in script {
            let line = LINES.iter().chain(COLLABORATION_LINES).nth(line).unwrap();
            play.advance_to(play.now.plus(DELAYS[delay]));
            run(&mut play, line);
            let session = &play.session;
            let is_routed = session.has_serving_party_except(None) || session.queue().is_some();
            if session.phase() == Phase::Online && session.has_customer() {
                prop_assert_ne!(session.paused_parking().is_some(), is_routed, "{}", play.transcript());
            }
            if session.paused_parking().is_some() {
                prop_assert!(session.assignment().is_none() && session.current_offer().is_none());
                prop_assert!(session.next_wake(&play.presence, &play.context()).is_some());
            }
            prop_assert!(!(line.starts_with("customer says") && session.is_parked()));
            let mut checkpoint = Vec::new();
            encode_session(session, &mut checkpoint);
            prop_assert_eq!(&decode_session(&checkpoint).unwrap(), session);
        }
        prop_assert!(!play.transcript_for("customer").contains("park"));
    }
}
