//! Tests of redactions before archiving.

use holdfast_base::types::{Audience, Seq};

use crate::session::Phase;
use crate::session::content::{Answer, RichPart};
use crate::session::event::{CharRange, Event, EventKind, MessageEdited, MessageRedacted};
use crate::session::input::Act;
use crate::session::redaction::{RANGES_MAX, REDACTIONS_MAX, Redactions};
use crate::session::tests::{Harness, StartState};
use crate::stored::{decode_session, encode_session};

fn redaction(seq: Seq, ranges: &[(u32, u32)]) -> MessageRedacted {
    MessageRedacted::new(seq, ranges.iter().map(|&(start, end)| CharRange { start, end }).collect())
}

/// A conversation whose last event is this message of the customer.
fn with_message(text: &str) -> (Harness, Event) {
    let mut play = Harness::at(StartState::Served);
    play.script(&format!("0:03 customer says {text}"));
    let message = play.events.last().unwrap().clone();
    (play, message)
}

fn redact(play: &mut Harness, actor: &str, redaction: MessageRedacted) {
    play.output.clear();
    play.submit(play.by(actor), Act::Redact { redaction, audience: Audience::All });
}

fn redacted_text(redactions: &Redactions, event: &Event) -> String {
    let mut event = event.clone();
    redactions.apply(&mut event);
    event.kind.redactable_text().unwrap().to_owned()
}

#[test]
fn ranges_count_scalar_values_and_survive_a_checkpoint() {
    let (mut play, message) = with_message("😀é pin 1234 ok");
    redact(&mut play, "sam", redaction(message.seq, &[(7, 11)]));
    assert_eq!(redacted_text(&play.session.redactions(), &message), "😀é pin **** ok");
    redact(&mut play, "crm", redaction(message.seq, &[(0, 1), (9, 99)]));
    let mut checkpoint = Vec::new();
    encode_session(&play.session, &mut checkpoint);
    assert_eq!(redacted_text(&decode_session(&checkpoint).unwrap().redactions(), &message), "*é pin *******");
    assert_eq!(redacted_text(&Redactions::from_events(&play.events), &message), "*é pin *******");
    assert!(play.transcript_for("customer").contains(&format!("redacted {}", message.seq)));
}

#[test]
fn messages_edits_and_notes_are_redacted_and_structured_content_is_dropped() {
    let (_, message) = with_message("secret");
    let answer = Answer {
        question_seq: Seq(1),
        picked_ids: Vec::new(),
        field_values: vec![("pin".into(), "secret".into())],
    };
    let rich = Some(Box::new(RichPart::Answer(answer)));
    let edit = |text: &str| EventKind::MessageEdited(MessageEdited { seq: Seq(1), text: text.into() });
    for (kind, expected) in [
        (EventKind::Message { text: "secret".into(), rich, meta: None }, EventKind::message("******")),
        (edit("a\nb"), edit("***")),
        (EventKind::note("ü"), EventKind::note("*")),
    ] {
        let mut event = Event { kind, ..message.clone() };
        redaction(message.seq.next(), &[]).apply(&mut event);
        assert_eq!(event.masked_count, 0, "another event was named");
        for _ in 0..2 {
            redaction(message.seq, &[]).apply(&mut event);
            assert_eq!((&event.kind, event.masked_count), (&expected, 1));
        }
    }
}

#[test]
fn redactions_are_bounded_and_duplicates_do_not_count() {
    let (mut play, message) = with_message("secret");
    redact(&mut play, "sam", redaction(message.seq, &[(0, 1); RANGES_MAX + 1]));
    assert!(play.output.contains("ranges is over its limit of 16"), "{}", play.output);
    for end in (1..).take(REDACTIONS_MAX) {
        redact(&mut play, "sam", redaction(message.seq, &[(0, end)]));
        redact(&mut play, "sam", redaction(message.seq, &[(0, end)]));
        assert_eq!(play.output, "");
    }
    assert_eq!(play.session.seq().0, message.seq.0 + REDACTIONS_MAX as u64);
    redact(&mut play, "sam", redaction(message.seq, &[]));
    assert!(play.output.contains("redactions is over its limit of 100"), "{}", play.output);
}

#[test]
fn a_customer_cannot_redact_and_nothing_is_appended_once_archiving_may_have_begun() {
    let (mut play, message) = with_message("secret");
    redact(&mut play, "customer", redaction(message.seq, &[]));
    assert!(play.output.contains("may not"), "{}", play.output);
    redact(&mut play, "sam", redaction(Seq(999), &[]));
    assert!(play.output.contains("no such message"), "{}", play.output);
    play.submit(play.by("eve"), Act::Conclude { disposition: None, note: None });
    play.script("0:05 journals answer");
    assert_eq!(play.session.phase(), Phase::Stopped);
    redact(&mut play, "sam", redaction(message.seq, &[]));
    assert!(play.output.contains("the interaction is over"), "{}", play.output);
}
