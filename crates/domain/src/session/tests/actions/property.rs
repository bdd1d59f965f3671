//! Promise P15 for any order of inputs, judged from the journal alone.

use std::collections::BTreeMap;

use proptest::collection::vec;
use proptest::prelude::*;

use super::*;
use crate::session::tests::play::replay;
use crate::stored::{decode_session, encode_session};

fn perform(play: &mut Harness, step: u8, pick: usize) {
    let latest =
        play.session.open_action().map(|open| open.proposal_seq).or(play.session.unresolved_action());
    let proposal = latest.filter(|_| !pick.is_multiple_of(7)).unwrap_or(Seq(pick as u64));
    let who = ["sam", "sam", "eve", "customer", "crm"][pick % 5];
    let (action, arguments) =
        [("refund", SMALL), ("refund", LARGE), ("order", "{}"), ("refund", "{}")][pick % 4];
    let calls = [CallOutcome::Ok, CallOutcome::Ok, CallOutcome::NotSent, CallOutcome::MaybeSent];
    let outcome = calls[pick % 4];
    match step {
        0..=5 if play.bot_turn().is_some() => drop(play.propose(action, arguments)),
        0..=8 => drop(play.script("+1s customer says Yes")),
        9 => drop(play.script("+1s customer says What now?")),
        10..=13 => drop(play.send_action_command(
            "system",
            ActionCommand::Report { proposal, outcome, result: "Yes".into() },
        )),
        14..=15 => drop(play.send_action_command(who, ActionCommand::Approve { proposal })),
        16 => drop(play.send_action_command(who, ActionCommand::Decline { proposal })),
        17 => {
            drop(play.send_action_command(
                who,
                ActionCommand::Resolve { proposal, happened: pick.is_multiple_of(2) },
            ))
        }
        18 => drop(play.run(who, action, arguments)),
        19 => play.take_over(),
        _ => match pick % 6 {
            0 => drop(play.script("+1s eve reserved\n+1s eve accepts\n+0s journals answer")),
            1 => drop(play.script("+1s customer closes")),
            2 => play.restored_at = Some(play.script("+1s clock").now),
            3 => play.center.actions.get_mut("refund").unwrap().tool = Some(play.now.0.to_string()),
            _ => drop(play.script("+40s clock")),
        },
    }
}

/// Checks the steps of each proposal, and returns whether an unknown outcome is unresolved.
fn check_action_steps(events: &[Event]) -> bool {
    let mut steps: BTreeMap<Seq, String> = BTreeMap::new();
    let mut is_unresolved = false;
    let mut succeeded = Vec::new();
    let mut open = Vec::new();
    for event in events {
        let EventKind::Action(action) = &event.kind else { continue };
        let so_far = steps.entry(action.proposal_seq).or_default();
        let is_persons = matches!(event.by, Actor::Staff(_));
        match &action.step {
            ActionStep::Proposed(it) if it.receiver.is_empty() => *so_far = "invalid".into(),
            ActionStep::Proposed(it) => {
                assert!(!it.effect.is_write() || open.is_empty() && !is_unresolved);
                open.push((event, it));
            }
            ActionStep::Confirmed if event.by == Actor::Party(PartyId(1)) => so_far.push('c'),
            ActionStep::Approved if is_persons => so_far.push('a'),
            ActionStep::Started => {
                let (proposed, it) = open.last().unwrap();
                assert_eq!(proposed.seq, action.proposal_seq);
                let needs_approval = it.arguments.contains("80") || succeeded.contains(&&it.arguments);
                let is_free = matches!(proposed.by, Actor::Staff(_)) || action.action == "order";
                assert_eq!(
                    so_far,
                    if is_free {
                        ""
                    } else if needs_approval {
                        "ca"
                    } else {
                        "c"
                    }
                );
                so_far.push('s');
            }
            ActionStep::Ended { .. } if so_far == "invalid" => {}
            ActionStep::Ended { outcome, .. } => {
                let (_, it) = open.pop().unwrap();
                assert!(*outcome != ActionOutcome::Ok || so_far.ends_with('s'));
                is_unresolved |= *outcome == ActionOutcome::Unknown;
                succeeded.extend((*outcome == ActionOutcome::Ok).then_some(&it.arguments));
            }
            ActionStep::Resolved { happened } if is_persons && is_unresolved => {
                let EventKind::Action(proposed) = &events[action.proposal_seq.0 as usize - 1].kind else {
                    panic!()
                };
                let ActionStep::Proposed(it) = &proposed.step else { panic!() };
                succeeded.extend(happened.then_some(&it.arguments));
                is_unresolved = false;
            }
            step => panic!("{step:?} by {:?}", event.by),
        }
    }
    assert!(open.is_empty(), "every action ends");
    is_unresolved
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(if std::env::var_os("FULL_SWEEPS").is_some() { 5_000 } else { 100 }))]

    #[test]
    fn an_action_starts_only_as_it_was_confirmed_and_approved(steps in vec((0..22_u8, 0..420_usize), 0..40)) {
        let mut play = shop();
        for (step, pick) in steps {
            perform(&mut play, step, pick);
            let mut checkpoint = Vec::new();
            encode_session(&play.session, &mut checkpoint);
            prop_assert_eq!(decode_session(&checkpoint), Ok(play.session.clone()));
        }
        play.script("+1s sam closes\n+0s journals answer\n240:00:00 clock");
        prop_assert_eq!(play.session.phase(), Phase::Stopped);
        prop_assert_eq!(&replay(&play.events).actions, &play.session.actions);
        prop_assert!(!check_action_steps(&play.events) || play.follow_up_reason().is_some(), "{}", play.transcript());
    }
}
