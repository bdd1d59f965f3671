//! The text and filter keys of a conversation's document.

use holdfast_base::types::{Audience, Time};
use holdfast_config::center::{Center, Source, parse};
use holdfast_domain::session::RecordState;
use holdfast_domain::session::content::{Answer, CardButton, Content, Item, RichKind, RichPart};
use holdfast_domain::session::event::{DeadlineKind, EventKind, Notice, ReplyDeadlineMissed, TagChange};
use holdfast_search::Filter;
use holdfast_search::indexer::{FilterKey, parse_query, session_excerpts, state_filter};

use crate::conversation::{Conversation, data, map};

#[test]
fn a_document_holds_the_text_that_people_see() {
    let mut conversation = Conversation::new(1, Time(5));
    let action = CardButton { id: "action-id".into(), title: "Buy".into(), url: None };
    let card = Item { id: "card-id".into(), title: "Boots".into(), buttons: vec![action], ..Item::default() };
    let content =
        Content { kind: RichKind::Cards, button_label: None, is_multi_select: false, items: vec![card] };
    let answer = Answer { field_values: vec![("field-id".into(), "Elm Street".into())], ..Answer::default() };
    let rich =
        |text: &str, rich| EventKind::Message { text: text.into(), rich: Some(Box::new(rich)), meta: None };
    let file = Notice::File {
        file_id: "file-id".into(),
        name: "bill.pdf".into(),
        bytes: 1,
        mime: "a/b".into(),
        meta: None,
    };
    for what in [
        rich("New Boots", RichPart::Content(content)),
        rich("Sent", RichPart::Answer(answer)),
        rich("Hi", RichPart::Attributes(map(&[("key", "opaque")]))),
        EventKind::Notice(file),
        EventKind::Notice(Notice::Custom { name: "name".into(), data: "for programs".into() }),
    ] {
        conversation.push(Audience::All, what);
    }
    conversation.push(Audience::Supervisors, EventKind::note("Watch this"));
    let document = conversation.document();
    let expected = "+49 30 23125007|gold|Carla|Ann|New Boots|Buy|Sent|Elm Street|Hi|bill.pdf";
    assert_eq!(document.text.join("|"), expected);
    assert_eq!(document.restricted_text, ["Watch this"]);
    assert_eq!((document.time, document.version), (5, 9));
}

#[test]
fn filters_see_only_what_all_staff_see() {
    let mut conversation = Conversation::new(1, Time(5));
    let has = |conversation: &Conversation, Filter { name, any_of, .. }| {
        conversation.document().keys.iter().any(|(key, value)| *key == name && any_of.contains(value))
    };
    assert!(has(&conversation, FilterKey::MissedDeadline.equals("none")));
    let missed = ReplyDeadlineMissed { kind: DeadlineKind::FirstReply, assigned_agent: None };
    for what in [
        data("customer.tier", "silver"),
        EventKind::Disposition { code: "Sold".into() },
        EventKind::TagsChanged(TagChange { add: vec!["vip".into()], ..TagChange::default() }),
        EventKind::ReplyDeadlineMissed(missed),
    ] {
        conversation.push(Audience::Staff, what);
    }
    conversation.push(Audience::Supervisors, data("customer.tier", "hidden"));
    for (filter, expected) in [
        (FilterKey::Service.equals("help"), true),
        (FilterKey::Channel.equals("web"), true),
        (FilterKey::Disposition.equals("SOLD"), true),
        (FilterKey::Tag.equals("vip"), true),
        (FilterKey::MissedDeadline.equals("first"), true),
        (FilterKey::MissedDeadline.equals("none"), false),
        (FilterKey::Contact("phone").equals("+49 30 23125007"), true),
        (FilterKey::Userdata("system.sample").equals("yes"), true),
        (FilterKey::Userdata("customer.tier").equals("silver"), true),
        (FilterKey::Userdata("customer.tier").equals("gold"), false),
        (FilterKey::Userdata("customer.tier").equals("hidden"), false),
        (state_filter(&[RecordState::New]), true),
        (state_filter(&[RecordState::Closed]), false),
    ] {
        assert_eq!(has(&conversation, filter.clone()), expected, "{filter:?}");
    }
}

#[test]
fn each_audience_has_its_own_mebibyte_and_then_only_new_words() {
    let mut conversation = Conversation::new(1, Time(5));
    for audience in [Audience::Supervisors, Audience::All] {
        for _ in 0..40 {
            conversation.push(audience, EventKind::message("€".repeat(10_000)));
        }
    }
    let document = conversation.with_message("late").document();
    assert_eq!(document.text.last().unwrap(), "late");
    for text in [document.text, document.restricted_text] {
        assert!((1 << 20..(1 << 20) + 60_000).contains(&text.concat().len()));
    }
}

#[test]
fn phone_numbers_match_with_and_without_a_region() {
    let german =
        parse(&[Source { name: "center.toml", text: "[contacts]\nphone_region = \"DE\"\n" }]).unwrap();
    let conversation = Conversation::new(1, Time(5)).with_message("or 0171/3920042");
    let found = |typed: &str, center: &Center| {
        session_excerpts(&parse_query(typed, center).unwrap(), &conversation.events, center)
            .map(|it| it.words)
    };
    for center in [&german, &Center::default()] {
        for typed in ["030 231 250 07", "+493023125007", "0049 3023125007", "493023125007"] {
            assert_eq!(found(typed, center).unwrap(), ["+49 30 23125007"], "{typed}");
        }
        assert_eq!(found("+491713920042", center).unwrap(), ["0171/3920042"]);
        assert_eq!(found("+493023125008", center), None);
    }
}
