//! How messages are split and replaced to fit a channel.

use holdfast_channel_adapters::messenger::Network;
use holdfast_channel_adapters::render::text::{split_text, truncate};
use holdfast_channel_adapters::render::{payload, split};
use holdfast_channel_adapters::{
    Capabilities, ChannelAdapter, ContentKind, ConversationInfo, Fallback, LengthUnit, OutboundMessage,
    PartBody, Template,
};

use crate::meta::fixtures::*;

const SMS: Capabilities = Capabilities::text_only(1600, LengthUnit::Utf16);

fn capabilities_of(adapter: &dyn ChannelAdapter) -> Capabilities {
    adapter.capabilities(&context(), &ConversationInfo::default())
}

fn parts_as_text(message: &OutboundMessage, capabilities: &Capabilities) -> (Vec<String>, Option<Fallback>) {
    let parts = split(message, capabilities);
    let show = |body: &PartBody| match body {
        PartBody::Text(text) | PartBody::Template { text, .. } => text.clone(),
        PartBody::File { file, caption } => format!("<{}>{caption}", file.name),
        PartBody::Image { url, caption } => format!("<{url}>{caption}"),
        PartBody::Content { text, content } => {
            let titles: Vec<&str> = content.items.iter().map(|item| item.title.as_str()).collect();
            format!("{text} {:?}[{}]", content.kind, titles.join("|"))
        }
    };
    (parts.iter().map(|part| show(&part.body)).collect(), parts[0].fallback)
}

fn single_part(text: &str, fallback: Option<Fallback>) -> (Vec<String>, Option<Fallback>) {
    (vec![text.to_owned()], fallback)
}

#[test]
fn text_is_cut_between_lines_words_and_graphemes() {
    assert_eq!(split_text("one two\nthree four", 14, LengthUnit::Chars), ["one two", "three four"]);
    assert_eq!(split_text("see https://e.example/a", 20, LengthUnit::Chars), ["see", "https://e.example/a"]);
    assert_eq!(split_text("a👩‍👧b", 5, LengthUnit::Utf16), ["a", "👩‍👧", "b"]);
    assert_eq!(split_text("你好吗", 7, LengthUnit::Bytes), ["你好", "吗"]);
    assert_eq!(truncate("e\u{301}e\u{301}e\u{301}", 4, LengthUnit::Chars), "e\u{301}…");
    assert!(split(&text(" \n"), &SMS).is_empty());
}

#[test]
fn only_the_first_part_quotes() {
    let message = OutboundMessage { reply_to: Some("q".into()), ..text(&"a ".repeat(3000)) };
    let quotes = |capabilities| {
        split(&message, capabilities).iter().map(|it| it.reply_to.is_some()).collect::<Vec<_>>()
    };
    let whatsapp = capabilities_of(&whatsapp());
    let sms = SMS;
    assert_eq!(quotes(&whatsapp), [true, false]);
    assert!(!quotes(&sms).contains(&true));
}

#[test]
fn a_choice_that_is_its_own_number_is_not_numbered_again() {
    let message = content(ContentKind::QuickReplies, "Stars?", items(&["1", "2"]));
    assert_eq!(parts_as_text(&message, &SMS), single_part("Stars?\n1\n2", Some(Fallback::NumberedMenu)));
}

#[test]
fn choices_are_listed_once() {
    let mut choices = items(&["Today", "Tomorrow"]);
    let message = content(ContentKind::QuickReplies, "When?\n1) today\n- Tomorrow\n", choices.clone());
    assert_eq!(
        parts_as_text(&message, &SMS),
        single_part("When?\n1. Today\n2. Tomorrow", Some(Fallback::NumberedMenu))
    );
    assert_eq!(
        parts_as_text(&message, &capabilities_of(&whatsapp())),
        single_part("When? QuickReplies[Today|Tomorrow]", None)
    );

    choices[0].text = Some("until 18:00".into());
    choices[1].section = Some("Later".into());
    let message = content(ContentKind::QuickReplies, "When?", choices);
    let menu = "When?\n1. Today - until 18:00\nLater\n2. Tomorrow";
    assert_eq!(parts_as_text(&message, &SMS).0, [menu]);
    assert_eq!(
        parts_as_text(&message, &capabilities_of(&whatsapp())),
        single_part("When? List[Today|Tomorrow]", Some(Fallback::OtherButtons))
    );
    assert_eq!(
        parts_as_text(&message, &capabilities_of(&telegram())).0,
        [format!("{menu} QuickReplies[Today|Tomorrow]")]
    );
}

#[test]
fn the_number_and_length_of_choices_decide_the_buttons() {
    let whatsapp = capabilities_of(&whatsapp());
    let question = |titles: &[&str]| content(ContentKind::QuickReplies, "?", items(titles));
    assert_eq!(parts_as_text(&question(&["a", "b", "c", "d"]), &whatsapp).0, ["? List[a|b|c|d]"]);
    assert_eq!(parts_as_text(&question(&["a"; 11]), &whatsapp).1, Some(Fallback::NumberedMenu));
    let long = "I would like to return an item";
    assert_eq!(
        parts_as_text(&question(&[long, "No"]), &whatsapp).0,
        [format!("?\n1. {long}\n2. No QuickReplies[1. I would like to…|2. No]")]
    );

    let mut several = question(&["a", "b"]);
    several.content.as_mut().unwrap().is_multi_select = true;
    assert_eq!(parts_as_text(&several, &whatsapp).1, Some(Fallback::NumberedMenu));
    let slots = content(ContentKind::Time, "?", items(&["9:00"]));
    assert_eq!(parts_as_text(&slots, &whatsapp), single_part("? List[9:00]", Some(Fallback::OtherButtons)));
}

#[test]
fn cards_become_a_sequence_that_is_numbered_throughout() {
    let text = "Plans\n\nBasic\nMonthly\nhttps://example.com/Basic.png\n1. Select\n\n\
                Pro\nMonthly\nhttps://example.com/Pro.png\n2. Select";
    assert_eq!(parts_as_text(&two_cards(false), &SMS), single_part(text, Some(Fallback::CardSequence)));
    let (parts, _) = parts_as_text(&two_cards(false), &capabilities_of(&telegram()));
    assert_eq!(parts[3..], ["<https://example.com/Pro.png>", "Pro\nMonthly QuickReplies[Select]"]);

    let mut uneven = two_cards(true);
    uneven.content.as_mut().unwrap().items[0].image_url = None;
    assert_eq!(parts_as_text(&uneven, &capabilities_of(&whatsapp())).1, Some(Fallback::CardSequence));
}

#[test]
fn what_a_channel_cannot_carry_becomes_text() {
    let whatsapp = capabilities_of(&whatsapp());
    let linked = single_part("Look\na.png\nhttps://chat.example.com/f/1", Some(Fallback::FileLink));
    assert_eq!(parts_as_text(&file("a.png", "image/png", 5_000_001, "Look"), &whatsapp), linked);
    assert_eq!(
        parts_as_text(&file("a.png", "image/png", 5_000_000, "Look"), &whatsapp),
        single_part("<a.png>Look", None)
    );
    assert_eq!(
        parts_as_text(
            &file("a.png", "image/png", 9, "Look"),
            &capabilities_of(&messenger(Network::Facebook))
        )
        .0,
        ["<a.png>", "Look"]
    );
    assert_eq!(
        parts_as_text(&link(), &SMS),
        single_part("See\nView\nhttps://example.com/o", Some(Fallback::TextLink))
    );
    let form = content(ContentKind::Form, "Your email?\nEmail", items(&["Email"]));
    assert_eq!(parts_as_text(&form, &whatsapp), single_part("Your email?\nEmail", Some(Fallback::PlainText)));
    let template = OutboundMessage { template: Some(Template::default()), ..text("Hello") };
    assert_eq!(parts_as_text(&template, &SMS), single_part("Hello", Some(Fallback::PlainText)));
}

#[test]
fn foreign_payloads_are_not_answers() {
    for foreign in ["", "yes", "hf:", "hf:x:a", "hf:7", "hf:7#x", "hf:é"] {
        assert!(payload::decode(foreign).is_none(), "{foreign}");
    }
}
