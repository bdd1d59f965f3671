//! Questions: typed answers, asking again, and what happens when no answer is understood.

use holdfast_base::types::{Audience, PartyId};

use super::{Harness, with_flow};
use crate::session::Phase;
use crate::session::event::{Actor, EventKind, Notice};
use crate::session::input::Act;
use crate::stored::{decode_session, encode_session};

const CANCEL: &str = r#"
[flow]
main = [
  { step = "sure", ask = "Cancel?", choices = ["Yes", "No"], on = { Yes = "cancel", No = "keep" } },
  { step = "cancel", close = "Cancelled." },
  { step = "keep", close = "Kept." },
]
"#;
const QUESTION: &str = "Cancel?\nYes\nNo";

const EMAIL: &str = r#"
[mail]
smtp = "smtp://127.0.0.1:25"
from = "chat@example.com"
[flow]
main = [
  { step = "where", ask = "Where to?", save = "customer.address" },
  { step = "copy", mail = "{{ customer.address }}" },
  { step = "bye", close = "Thank you." },
]
"#;

pub(super) fn non_customer_messages(play: &Harness) -> Vec<&str> {
    let others = play.events.iter().filter(|event| event.by != Actor::Party(PartyId(1)));
    others
        .filter_map(
            |event| if let EventKind::Message { text, .. } = &event.kind { Some(&**text) } else { None },
        )
        .collect()
}

fn answered(flow: &str, answers: &[&str]) -> Harness {
    let mut play = with_flow(flow);
    play.script("0:00 customer creates");
    for answer in answers {
        play.script(&format!("+1s customer says {answer}"));
    }
    play
}

#[test]
fn a_typed_answer_takes_the_branch_of_its_choice() {
    for answer in ["No.", "\"no\"", "ＮＯ！", "no thanks 🙂"] {
        assert_eq!(non_customer_messages(&answered(CANCEL, &[answer])), [QUESTION, "Kept."], "{answer}");
    }
}

#[test]
fn an_unrecognized_answer_asks_again() {
    assert_eq!(non_customer_messages(&answered(CANCEL, &["not yes", "no"])), [QUESTION, QUESTION, "Kept."]);
    let flow = CANCEL.replace("choices", "retry = \"Please choose.\", choices");
    assert_eq!(non_customer_messages(&answered(&flow, &["hm"])), [QUESTION, "Please choose.\nYes\nNo"]);
}

#[test]
fn a_flow_with_a_default_branch_does_not_ask_again() {
    for (from, to) in
        [("No = \"keep\" }", "No = \"keep\", other = \"keep\" }"), ("on =", "next = \"keep\", on =")]
    {
        assert_eq!(non_customer_messages(&answered(&CANCEL.replace(from, to), &["hm"])), [QUESTION, "Kept."]);
    }
}

#[test]
fn unrecognized_answers_end_in_the_queue() {
    let mut play = answered(CANCEL, &["a", "b"]);
    let mut checkpoint = Vec::new();
    encode_session(&play.session, &mut checkpoint);
    let restored = decode_session(&checkpoint).expect("a checkpoint");
    assert_eq!(restored, play.session, "a checkpoint keeps the count");
    play.take_over();
    play.script("+0s customer connects\n+1s customer says c\n+1s customer says d");
    assert_eq!((non_customer_messages(&play), play.session.queue()), (vec![QUESTION; 4], Some("support")));

    let queues = "{ step = \"bill\", queue = \"billing\" }, { step = \"help\", queue = \"support\", priority = 7 },\n]\n";
    let play = answered(&CANCEL.replace("\n]\n", &format!("\n{queues}")), &["a", "b", "c", "d"]);
    assert!(play.transcript().contains("queued support 7"), "{}", play.transcript());
}

#[test]
fn silence_does_not_take_the_branch_of_a_choice() {
    let mut play = answered(&CANCEL.replace("choices", "within = \"1m\", choices"), &[]);
    play.script("1:00 clock");
    assert_eq!((non_customer_messages(&play), play.session.queue()), (vec![QUESTION], Some("support")));
}

#[test]
fn an_unanswered_survey_skips_its_branches() {
    let flow = r#"
[flow]
main = [
  { step = "bye", close = "Bye." },
  { step = "closed", ask = "Cancel?", choices = ["Yes", "No"], on = { Yes = "yes", No = "no" } },
  { step = "yes", say = "Yes.", next = "end" },
  { step = "no", say = "No." },
  { step = "end", say = "End." },
]
"#;
    let mut play = answered(flow, &["a", "b", "c"]);
    assert!(play.session.phase() == Phase::Offline && play.session.is_asking(&play.center));
    play.script("+1s customer says d");
    assert_eq!(non_customer_messages(&play), ["Bye.", QUESTION, QUESTION, QUESTION, QUESTION, "End."]);
    assert!(!play.session.is_asking(&play.center));
}

#[test]
fn an_email_address_is_taken_from_the_answer_or_asked_for_again() {
    let saved = |play: &Harness, key: &str| play.session.data().get(key).cloned().unwrap_or_default();
    let play = answered(EMAIL, &["cora.example.com", "cora@example", "it is cora@example.com."]);
    assert_eq!(
        (non_customer_messages(&play), saved(&play, "customer.address")),
        (vec!["Where to?"; 3], "cora@example.com".into())
    );

    let play = answered(&EMAIL.replace("save", "expect = \"email\", save"), &["a", "b", "c", "d"]);
    assert_eq!((non_customer_messages(&play), play.session.queue()), (vec!["Where to?"; 4], Some("support")));

    let by_name = "[[flow.main]]\nstep = \"a\"\nask = \"Email?\"\nsave = \"customer.email\"\n";
    assert_eq!(saved(&answered(by_name, &["<a@example.com>"]), "customer.email"), "a@example.com");
    let any_text = format!("{by_name}expect = \"text\"\n");
    assert_eq!(saved(&answered(&any_text, &["none"]), "customer.email"), "none");
}

#[test]
fn an_optional_email_address_can_be_declined() {
    let flow = "[flow]\nmain = [{ step = \"a\", ask = \"Email?\", save = \"customer.email\" }, \
                { step = \"b\", close = \"Bye.\" }]";
    for answer in ["no", "No thanks.", "-"] {
        assert_eq!(non_customer_messages(&answered(flow, &[answer])), ["Email?", "Bye."], "{answer}");
    }
    let insists = flow.replace("save", "retry = \"Again?\", save");
    assert_eq!(non_customer_messages(&answered(&insists, &["no"])), ["Email?", "Again?"]);
}

pub(in crate::session::tests) fn send_file(play: &mut Harness) {
    let file_id = "https://example.com/1".into();
    let name = "receipt.pdf".into();
    let mime = "application/pdf".into();
    let notice = Notice::File { file_id, name, bytes: 9, mime, meta: None };
    play.submit(play.by("customer"), Act::Notice { notice, audience: Audience::All });
}

#[test]
fn a_file_answers_an_open_question_and_repeats_any_other() {
    let flow = "[flow]\nmain = [{ step = \"a\", ask = \"Receipt?\", save = \"customer.receipt\" }, \
                { step = \"b\", close = \"Got {{ customer.receipt }}.\" }]";
    for (flow, expected) in [(flow, ["Receipt?", "Got receipt.pdf."]), (CANCEL, [QUESTION, QUESTION])] {
        let mut play = answered(flow, &[]);
        send_file(&mut play);
        assert_eq!(non_customer_messages(&play), expected);
    }
}
