//! The invariants of the inbox, after every step of random histories. `Harness` also checks that each accepted
//! request is recognized when it is retried.

use holdfast_base::types::{AgentId, Audience, MessageId, Role, Seq};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;

use super::{customer_writes, with_inbox};
use crate::session::event::*;
use crate::session::input::{Act, ActRequest, Input};
use crate::session::tests::Harness;
use crate::session::{Effect, Phase, Session};
use crate::stored::{decode_session, encode_session};

const QUESTION: &str = "Where is my parcel?";
const REPLY: &str = "It has shipped.";
const REPLY_TARGET_MS: u64 = 2 * HOUR_MS;
const STAFF: [&str; 3] = ["eve", "adam", "sam"];
const STAFF_VERBS: &str = "replies,replies,replies,takes,snoozes,snoozes,mentions,sees,transfers eve,\
    transfers adam,transfers billing,leaves,disconnects,types x,notes x,reserved,accepts,serves,concludes";
const OTHER_STEPS: &str = "customer asks,customer asks,customer asks,customer says Thanks!,\
    customer disconnects,customer connects,crm snoozes,crm notes x,node fails,node sleeps,journals answer";

/// Whether the customer is on a channel, whether the flow is custom, and the steps with the seconds before each.
type History = (bool, bool, Vec<(u64, String)>);

fn history() -> impl Strategy<Value = History> {
    let words = |list: &'static str| select(list.split(',').collect::<Vec<_>>());
    let of_staff =
        (select(STAFF.to_vec()), words(STAFF_VERBS)).prop_map(|(actor, verb)| format!("{actor} {verb}"));
    let step = prop_oneof![of_staff, words(OTHER_STEPS).prop_map(str::to_owned)];
    let seconds = prop_oneof![20 => 1..5_u64, 10 => 600..4_000_u64, 1 => 80_000..700_000_u64];
    (any::<bool>(), any::<bool>(), vec((seconds, step), 1..40))
}

fn perform(play: &mut Harness, step: &str) {
    let (actor, verb) = step.split_once(' ').unwrap();
    let by = play.by(actor);
    let from = play.session.inbox_assignee().cloned();
    match verb {
        "asks" => play.submit(by, Act::message(QUESTION, Audience::All)),
        "replies" => play.submit(by, Act::message(REPLY, Audience::All)),
        "takes" => {
            play.request_with_capacity(by, Act::Pull(Pull { expected_agent: from, ..Pull::default() }))
        }
        "snoozes" => play.submit(by, Act::Park(Park::default())),
        "mentions" => {
            play.submit(by, Act::Mention { text: "x".into(), agents: vec![AgentId("adam".into())] })
        }
        "sees" => play.submit(by, Act::MarkSeen),
        "serves" => ["reserved", "accepts"].iter().for_each(|verb| perform(play, &format!("{actor} {verb}"))),
        "fails" => play.take_over(),
        "sleeps" => assert_eq!(decode_session(&checkpoint(play)).as_ref(), Ok(&play.session)),
        _ => {
            play.script(&format!("+0s {step}"));
        }
    }
}

fn checkpoint(play: &Harness) -> Vec<u8> {
    let mut bytes = Vec::new();
    encode_session(&play.session, &mut bytes);
    bytes
}

/// Calls `check` with the earlier state after each step, and after each pause with an empty step.
fn run_history(
    history: &History,
    prepare: impl Fn(&mut Harness),
    mut check: impl FnMut(&Session, &str, &Harness),
) -> Harness {
    let (is_on_channel, has_flow, steps) = history;
    let mut play = with_inbox(if *has_flow { r#"{ step = "q", queue = "support" }"# } else { "" });
    play.service.reply_target = Some(REPLY_TARGET_MS);
    prepare(&mut play);
    if *is_on_channel {
        customer_writes(&mut play, "sms");
    } else {
        play.script("0:00 customer creates Hello\n0:00 customer disconnects");
    }
    for (seconds, step) in steps {
        let before = play.session.clone();
        play.advance_to(play.now.plus(seconds * 1_000));
        check(&before, "", &play);
        let before = play.session.clone();
        perform(&mut play, step);
        check(&before, step, &play);
    }
    play
}

fn run(history: &History, check: impl FnMut(&Session, &str, &Harness)) -> Harness {
    run_history(history, |_| {}, check)
}

/// The first question that has had neither a reply nor a snooze, judged from the journal alone.
fn open_question(play: &Harness) -> Option<&Event> {
    let has_text = |event: &Event, wanted: &str| matches!(&event.kind, EventKind::Message { text, .. } if text == wanted);
    let is_open = |event: &&Event| !has_text(event, REPLY) && !matches!(event.kind, EventKind::Parked(_));
    play.events.iter().rev().take_while(is_open).filter(|event| has_text(event, QUESTION)).last()
}

/// Sends the same act with the same `after` as each agent, and counts those who caused an event.
fn race_agents(play: &mut Harness, agents: &[&str], act: &Act) -> usize {
    let after = Some(play.session.seq());
    let mut winners = 0;
    for actor in agents {
        let before = play.session.seq();
        let id = MessageId(format!("race-{}", play.events.len()));
        play.input(&Input::Request(ActRequest {
            by: play.by(actor),
            id,
            known_seq: after,
            act: act.clone(),
        }));
        winners += usize::from(play.session.seq() > before);
    }
    winners
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(100))]


    #[test]
    fn an_inbox_conversation_is_never_routed_and_reserves_nothing(history in history()) {
        run(&history, |before, _, play| {
            let session = &play.session;
            if before.inbox().is_some() {
                assert!(session.inbox().is_some() || session.phase() > Phase::Online);
                assert!(session.routing.outbox.iter().all(|entry| before.routing.outbox.contains(entry)));
            }
            if let Some(inbox) = session.inbox() {
                assert_eq!((session.queue(), session.current_offer(), session.assignment()), (None, None, None));
                let releases = |effect: &Effect| {
                    matches!(effect, Effect::ReservationCommand { command: ReservationCommand::Release, .. })
                };
                assert!(session.effects().iter().all(|effect| releases(&effect.effect)));
                assert_eq!((inbox.open_since.is_none(), session.inbox.unreported_change), (session.is_parked(), None));
            }
        });
    }

    #[test]
    fn only_an_act_changes_the_assignee(history in history()) {
        run(&history, |before, step, play| {
            let Some(inbox) = before.inbox() else { return };
            let expected = match step.split(' ').collect::<Vec<_>>()[..] {
                [_, "transfers", "billing"] => None,
                [_, "transfers", agent] | [agent, "takes"] => Some(AgentId(agent.into())),
                [agent, "replies" | "snoozes"] if agent != "crm" && inbox.assignee.is_none() => {
                    Some(AgentId(agent.into()))
                }
                _ => inbox.assignee.clone(),
            };
            // The thread's next conversation inherits this field.
            assert_eq!(play.session.head().last_agent, expected, "{step}\n{}", play.output);
        });
    }

    #[test]
    fn a_waiting_customer_becomes_unattended_and_is_never_dropped(history in history()) {
        run(&history, |before, step, play| {
            let Some(question) = open_question(play).filter(|_| before.inbox().is_some()) else { return };
            let Some(inbox) = play.session.inbox() else {
                assert!(step.ends_with("concludes") && play.session.open_follow_up().is_some());
                return;
            };
            let entry = play.events.iter().find(|event| matches!(event.kind, EventKind::InboxChanged(_)));
            let is_late = play.now >= question.at.max(entry.unwrap().at).plus(REPLY_TARGET_MS / 2);
            assert!(inbox.open_since.is_some() && inbox.wait.is_some_and(|wait| wait.is_customer_waiting));
            assert!(inbox.unattended_since.is_some() || inbox.assignee.is_some() && !is_late);
        });
    }

    #[test]
    fn one_of_concurrent_takes_or_guarded_replies_succeeds(history in history(), first in 0..3_usize) {
        let mut play = run(&history, |_, _, _| {});
        let mut agents = STAFF.to_vec();
        agents.rotate_left(first);
        if play.session.inbox().is_some() {
            let reply = Act::Reply { text: REPLY.into(), rich: None, reply_to: None, cc: None, ignores_collision: false, email: None };
            prop_assert_eq!(race_agents(&mut play, &agents, &reply), 1);
            if play.session.channel().is_none() {
                let link = Act::GuardedNotice { notice: Notice::Url("https://example.org/a".into()) };
                prop_assert_eq!(race_agents(&mut play, &agents, &link), 1);
            }
            let from = play.session.inbox_assignee().cloned();
            agents.retain(|agent| from.as_ref().is_none_or(|from| from.0 != *agent));
            let take = Act::Pull(Pull { expected_agent: from, ..Pull::default() });
            prop_assert_eq!(race_agents(&mut play, &agents, &take), 1);
        }
    }

    #[test]
    fn a_customer_learns_only_of_the_agents_who_reply(history in history()) {
        run(&history, |before, step, play| {
            let reader = play.session.reader(&play.by("customer"), false).unwrap();
            let is_new = |seq: Seq| seq > before.seq();
            for event in play.events.iter().filter(|event| is_new(event.seq) && reader.may_see(event)) {
                let what = &event.kind;
                assert!(!matches!(what, EventKind::InboxChanged(_) | EventKind::Seen(_) | EventKind::Note { .. }));
                let shows_staff = matches!(what, EventKind::Joined(party) if party.role != Role::Flow)
                    || matches!(what, EventKind::Queued { .. } | EventKind::Transferred(_));
                assert!(before.inbox().is_none() || !shows_staff || step.ends_with("replies"));
            }
        });
    }
}
