//! Samples of structured messages.

use holdfast_base::types::{Seq, Time};

use crate::session::content::{Action, Answer, Content, FieldInput, Item, Kind, Rich};

pub(crate) fn item(id: &str, title: &str) -> Item {
    Item { id: id.into(), title: title.into(), ..Item::default() }
}

pub(crate) fn content(kind: Kind, items: Vec<Item>) -> Content {
    Content { kind, button: None, multiple: false, items }
}

/// One of each kind, and both kinds of answers.
pub fn samples() -> Vec<(&'static str, Rich)> {
    let url = || Some("https://example.org/lid".to_owned());
    let section = || Some("Parcel".to_owned());
    let today =
        Item { text: Some("until 18:00".into()), image: url(), section: section(), ..item("a", "Today") };
    let take = Action { id: "take".into(), title: "Take it".into(), url: None };
    let more = Action { id: String::new(), title: "More".into(), url: url() };
    let size = Item {
        input: Some(FieldInput::Choice),
        required: true,
        choices: vec!["S".into(), "L".into()],
        ..item("size", "Size")
    };
    let at = Some(Time(1_700_000_000_000));
    let contents = vec![
        ("quick-replies", content(Kind::QuickReplies, vec![item("y", "Yes"), item("n", "No")])),
        (
            "list",
            Content {
                button: Some("Choose".into()),
                multiple: true,
                ..content(Kind::List, vec![today, item("b", "Tomorrow")])
            },
        ),
        ("cards", content(Kind::Cards, vec![Item { actions: vec![take, more], ..item("", "Lid") }])),
        (
            "form",
            content(
                Kind::Form,
                vec![size, Item { input: Some(FieldInput::Email), ..item("mail", "E-mail") }],
            ),
        ),
        ("time", content(Kind::Time, vec![Item { at, minutes: Some(30), ..item("t", "Tue 22:13") }])),
        ("link", content(Kind::Link, vec![Item { url: url(), ..item("", "Care") }])),
        ("media", content(Kind::Media, vec![Item { file: Some(Seq(7)), ..Item::default() }])),
    ];
    let picked = Answer { to: Seq(12), picked: vec!["a".into()], values: Vec::new() };
    let filled =
        Answer { to: Seq(12), picked: Vec::new(), values: vec![("mail".into(), "ann@example.org".into())] };
    let mut all: Vec<_> =
        contents.into_iter().map(|(name, content)| (name, Rich::Content(content))).collect();
    all.extend([("answer", Rich::Answer(picked)), ("answer-form", Rich::Answer(filled))]);
    all.push(("attributes", Rich::Attributes([("messageType".into(), "order".into())].into())));
    all
}
