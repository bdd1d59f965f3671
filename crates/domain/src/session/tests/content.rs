//! Tests of structured messages: validation and answers.

use holdfast_base::types::{Audience, Seq};

use super::{Harness, StartState};
use crate::samples::content::{content, item, samples};
use crate::session::Rejection;
use crate::session::content::{Answer, Item, RichKind, RichPart};
use crate::session::event::EventKind;
use crate::session::input::Act;

fn served() -> Harness {
    Harness::at(StartState::Served)
}

fn send_rich(play: &mut Harness, who: &str, rich: RichPart) {
    let act = Act::Send {
        text: "in words".into(),
        rich: Some(Box::new(rich)),
        audience: Audience::All,
        reply_to: None,
    };
    play.submit(play.by(who), act);
}

fn last_rich(play: &Harness) -> Option<&RichPart> {
    match play.events.last().map(|event| &event.kind) {
        Some(EventKind::Message { rich, .. }) => rich.as_deref(),
        _ => None,
    }
}

#[test]
fn every_kind_of_content_is_stored_unchanged() {
    let mut play = served();
    for (name, rich) in samples().into_iter().filter(|(name, _)| !name.starts_with("answer")) {
        send_rich(&mut play, "eve", rich.clone());
        assert_eq!(last_rich(&play), Some(&rich), "{name}");
    }
}

#[test]
fn an_answer_is_checked_against_its_question_after_a_takeover() {
    let mut play = served();
    let list = samples().remove(1).1;
    send_rich(&mut play, "eve", list);
    let to = play.session.seq();
    play.take_over();
    let answer = |to, picked: &[&str]| {
        RichPart::Answer(Answer {
            question_seq: to,
            picked_ids: picked.iter().map(|id| (*id).into()).collect(),
            field_values: Vec::new(),
        })
    };
    let before = play.session.seq();
    send_rich(&mut play, "customer", answer(to, &["c"]));
    assert_eq!(play.session.seq(), before, "the choice was not offered");
    send_rich(&mut play, "customer", answer(to, &["a", "b"]));
    assert_eq!(last_rich(&play), Some(&answer(to, &["a", "b"])));
    // An answer to any other event is stored unchecked.
    send_rich(&mut play, "customer", answer(Seq(1), &["whatever"]));
    assert_eq!(last_rich(&play), Some(&answer(Seq(1), &["whatever"])));
}

#[test]
fn a_form_answer_must_match_the_forms_fields() {
    let form = samples().remove(3).1;
    let RichPart::Content(form) = form else { panic!("a form") };
    let question = form.question(Seq(3)).expect("a form is answered");
    let answer = |values: &[(&str, &str)]| {
        let values = values.iter().map(|(id, value)| ((*id).into(), (*value).into())).collect();
        question.check(&Answer { question_seq: Seq(3), picked_ids: Vec::new(), field_values: values })
    };
    assert_eq!(answer(&[("size", "L")]), Ok(()));
    let wants = |wants| Err(Rejection::Malformed { field: "answer", requirement: wants });
    assert_eq!(answer(&[("mail", "a@b.c")]), wants("omits a required field"));
    assert_eq!(answer(&[("size", "L"), ("age", "7")]), wants("fills in a field that the form does not have"));
}

#[test]
fn invalid_content_is_rejected_with_the_reason() {
    let link = |url: &str| content(RichKind::Link, vec![Item { url: Some(url.into()), ..item("", "x") }]);
    let wrong = [
        (content(RichKind::List, Vec::new()), "has no `items`"),
        (content(RichKind::List, vec![item("", "x")]), "has an item without `id`"),
        (content(RichKind::List, vec![item("a", " ")]), "has an item without `title`"),
        (content(RichKind::List, vec![item("a", "x"), item("a", "y")]), "has a duplicate `id`"),
        (content(RichKind::List, vec![item("a", "\u{7}")]), "contains control characters"),
        (link("http://example.org"), "has an address that does not begin with https://"),
        (link("javascript:alert(1)"), "has an address that does not begin with https://"),
        (content(RichKind::Link, vec![item("", "x")]), "is a link without `url`"),
        (content(RichKind::TimeSlots, vec![item("a", "x")]), "has a time without `at`"),
    ];
    for (content, requirement) in wrong {
        assert_eq!(
            RichPart::Content(content).check(),
            Err(Rejection::Malformed { field: "content", requirement })
        );
    }
    let many = (0..51).map(|at| item(&at.to_string(), "x")).collect();
    let rejected = RichPart::Content(content(RichKind::List, many)).check();
    assert_eq!(rejected, Err(Rejection::TooLarge { field: "content", limit: 50 }));
}

#[test]
fn typed_text_is_matched_to_a_choice() {
    let list = content(
        RichKind::List,
        vec![item("a", "Today"), item("b", "2"), item("c", "Later"), item("d", "later")],
    );
    let question = list.question(Seq(3)).expect("a list is answered");
    for (typed, id) in [
        (" today! ", Some("a")),
        ("1", Some("a")),
        ("2.", Some("b")),
        ("3", Some("c")),
        ("later", None),
        ("0", None),
        ("9", None),
        ("maybe", None),
    ] {
        let meant = question.parse_answer(typed).and_then(|answer| answer.picked_ids.into_iter().next());
        assert_eq!(meant.as_deref(), id, "{typed}");
    }
}
