//! Samples of structured messages.

use holdfast_base::types::{Seq, Time};

use crate::session::content::{Answer, CardButton, Content, FieldInput, Item, RichKind, RichPart};

pub(crate) fn item(id: &str, title: &str) -> Item {
    Item { id: id.into(), title: title.into(), ..Item::default() }
}

pub(crate) fn content(kind: RichKind, items: Vec<Item>) -> Content {
    Content { kind, button_label: None, is_multi_select: false, items }
}

/// One of each kind, and both kinds of answers.
pub fn samples() -> Vec<(&'static str, RichPart)> {
    let url = || Some("https://example.org/lid".to_owned());
    let section = || Some("Parcel".to_owned());
    let today =
        Item { text: Some("until 18:00".into()), image_url: url(), section: section(), ..item("a", "Today") };
    let take = CardButton { id: "take".into(), title: "Take it".into(), url: None };
    let more = CardButton { id: String::new(), title: "More".into(), url: url() };
    let size = Item {
        input: Some(FieldInput::Choice),
        required: true,
        choices: vec!["S".into(), "L".into()],
        ..item("size", "Size")
    };
    let at = Some(Time(1_700_000_000_000));
    let contents = vec![
        ("quick-replies", content(RichKind::QuickReplies, vec![item("y", "Yes"), item("n", "No")])),
        (
            "list",
            Content {
                button_label: Some("Choose".into()),
                is_multi_select: true,
                ..content(RichKind::List, vec![today, item("b", "Tomorrow")])
            },
        ),
        ("cards", content(RichKind::Cards, vec![Item { buttons: vec![take, more], ..item("", "Lid") }])),
        (
            "form",
            content(
                RichKind::Form,
                vec![size, Item { input: Some(FieldInput::Email), ..item("mail", "E-mail") }],
            ),
        ),
        (
            "time",
            content(
                RichKind::TimeSlots,
                vec![Item { slot_start: at, slot_minutes: Some(30), ..item("t", "Tue 22:13") }],
            ),
        ),
        ("link", content(RichKind::Link, vec![Item { url: url(), ..item("", "Care") }])),
        ("media", content(RichKind::Media, vec![Item { file: Some(Seq(7)), ..Item::default() }])),
    ];
    let picked = Answer { question_seq: Seq(12), picked_ids: vec!["a".into()], field_values: Vec::new() };
    let filled = Answer {
        question_seq: Seq(12),
        picked_ids: Vec::new(),
        field_values: vec![("mail".into(), "ann@example.org".into())],
    };
    let mut all: Vec<_> =
        contents.into_iter().map(|(name, content)| (name, RichPart::Content(content))).collect();
    all.extend([("answer", RichPart::Answer(picked)), ("answer-form", RichPart::Answer(filled))]);
    all.push(("attributes", RichPart::Attributes([("messageType".into(), "order".into())].into())));
    all
}
