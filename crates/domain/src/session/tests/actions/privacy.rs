//! Redaction and erasure reach actions.

use super::*;
use crate::session::redaction::{CopyFinder, PlannedRedaction};
use crate::stored::encode_session;

#[test]
fn redacting_a_message_reaches_the_arguments_and_results_and_expires_the_open_proposal() {
    let mut play = shop();
    play.bot_does(Vec::new()).script("+1s customer says It is order ZX-4711, I think");
    let original = PlannedRedaction {
        redaction: MessageRedacted::new(play.session.seq(), Vec::new()),
        audience: Audience::All,
    };
    let (arguments, extra) = (r#"{"order": "ZX-4711"}"#.into(), r#"{"reasoning": "Z, X and 4711"}"#.into());
    play.bot_does(vec![BotAct::Propose(Box::new(BotProposal {
        action: "order".into(),
        arguments,
        model_data: extra,
    }))])
    .report(CallOutcome::Ok, r#"{"id": "ZX-4711", "paid": true}"#);
    play.propose("refund", r#"{"order": "ZX-4711", "amount": 20}"#);
    let originals = [original];
    let mut finder = CopyFinder::new(&play.session, &originals);
    play.events.iter().for_each(|event| finder.visit(event));
    for PlannedRedaction { redaction, audience } in finder.finish().0.into_iter().chain(originals) {
        play.submit(play.by("sam"), Act::Redact { redaction, audience });
    }
    assert_eq!((play.last_action_end().0, play.stage()), (ActionOutcome::Expired, None));
    let mut texts = String::new();
    for mut event in play.events.clone() {
        play.session.redactions().apply(&mut event);
        texts.extend(event.kind.text_fields().into_iter().map(|(_, text)| text));
    }
    assert!(!texts.contains("4711") && texts.contains(r#"{"id": "*******", "paid": true}"#), "{texts}");
}

#[test]
fn redacted_arguments_are_never_sent_and_leave_nothing_in_the_state() {
    let mut play = shop();
    let seq = play.propose("refund", SMALL).script("+1s customer says Yes").open_proposal();
    let event = play.events[seq.0 as usize - 1].clone();
    let (field, text) = event.kind.text_fields().remove(0);
    let PlannedRedaction { redaction, audience } =
        PlannedRedaction::for_field(&play.session, &event, &field, &text, Vec::new());
    play.submit(play.by("sam"), Act::Redact { redaction, audience });
    let mut checkpoint = Vec::new();
    encode_session(&play.session, &mut checkpoint);
    assert!(play.pending_arguments().is_none() && !String::from_utf8_lossy(&checkpoint).contains("\"A7\""));
    // Without a digest of the arguments, any refund may be a repetition.
    assert!(play.report(CallOutcome::Ok, "").session.has_same_write_succeeded("refund", "{}"));
}

#[test]
fn a_models_reasoning_is_masked_and_its_signatures_are_not() {
    let mut play = shop();
    play.masks = holdfast_text::masking::Masks::new(holdfast_text::masking::DEFAULT_RULES, |_| None);
    let extra =
        r#"{"reasoning": ["So it is 4111 1111 1111 1111."], "signature": "a/4012888888881881/b"}"#.into();
    let call = BotProposal { action: "order".into(), arguments: "{}".into(), model_data: extra };
    play.bot_does(vec![BotAct::Propose(Box::new(call))]);
    let texts: String =
        play.events.iter().flat_map(|event| event.kind.text_fields()).map(|it| it.1).collect();
    assert!(!texts.contains("4111 1111") && texts.contains("So it is "), "{texts}");
    assert!(texts.contains("a/4012888888881881/b"), "{texts}");
}

#[test]
fn an_erasure_does_not_wait_for_a_started_action() {
    let mut play = shop();
    play.propose("refund", SMALL).script("+1s customer says Yes").submit(Actor::System, Act::StopForErasure);
    assert_eq!((play.last_action_end().0, play.pending_arguments()), (ActionOutcome::Unknown, None));
    assert!(play.session.is_ready_for_archiving());
}
