//! What each adapter's capabilities make of structured messages.

use holdfast_channel_adapters::render::split;
use holdfast_channel_adapters::{
    Action, Content, ContentKind, ConversationInfo, Item, OutboundMessage, Time,
};

use super::properties::adapters;
use super::support::*;

#[test]
fn every_channel_shows_the_question_and_its_choices() {
    let choice = |title: &str| Item {
        starts_at: Some(Time::from_seconds(NOW)),
        actions: vec![Action { id: format!("buy-{title}"), title: "Buy".to_owned(), url: None }],
        ..item(title, title)
    };
    let link = vec![Item { url: Some(UPSTREAM.to_owned()), ..item("", "Tea") }];
    let two = vec![choice("Tea"), choice("Milk")];
    for (kind, items) in [
        (ContentKind::QuickReplies, two.clone()),
        (ContentKind::List, two.clone()),
        (ContentKind::Cards, two),
        (ContentKind::Link, link),
    ] {
        let content = Some(Content { kind, button_label: None, is_multi_select: false, items });
        let message =
            OutboundMessage { seq: 12, text: "Which".to_owned(), content, ..OutboundMessage::default() };
        for (adapter, device) in adapters().iter().flat_map(|it| [(it, ""), (it, "QUICK,LIST")]) {
            let conversation =
                ConversationInfo { device: Some(device.to_owned()), ..ConversationInfo::default() };
            let parts = split(&message, &adapter.capabilities(&cx(), &conversation));
            let requests = parts.into_iter().map(|part| request(&**adapter, &send("1", part.body), &[]));
            let sent: String = requests.map(|it| String::from_utf8_lossy(body(&it)).into_owned()).collect();
            let last = if kind == ContentKind::Link { "old.example.com" } else { "Milk" };
            assert!(["Which", last].iter().all(|word| sent.contains(word)), "{kind:?}: {sent}");
        }
    }
}
