//! Tests that no act can put an unmasked sensitive value in an event or a typing preview.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_base::types::{Audience, MessageId, PartyId, Role, Seq};
use holdfast_text::masking::{DEFAULT_RULES, Masks, Pattern};

use super::play::session_init;
use super::{Harness, StartState};
use crate::session::content::RichPart;
use crate::session::event::{Event, EventKind, Notice, SessionInit};
use crate::session::input::{Act, ActRequest, BotAct, Input};
use crate::session::{Presence, Rejection};
use crate::stored::encode_event;

const CARD: &str = "4111111111111111";
const IBAN: &str = "DE89 3704 0044 0532 0130 00";

fn masking_harness(start: StartState) -> Harness {
    let mut play = Harness::at(start);
    play.masks = Masks::new(DEFAULT_RULES, |_| None);
    play
}

fn sentence(text: &str) -> String {
    format!("it is {text}, thanks")
}

fn sensitive_data(key: &str) -> BTreeMap<String, String> {
    [(key.to_owned(), sentence(CARD)), (format!("{key}2"), sentence(IBAN))].into()
}

/// Pairs of a sender and an act. The free text of each act contains a value that must be masked.
fn sensitive_acts() -> Vec<(&'static str, Act)> {
    let audience = Audience::All;
    let notice = |notice| Act::Notice { notice, audience };
    let custom = Notice::Custom { name: sentence(CARD), data: sentence(IBAN) };
    let file = Notice::File {
        file_id: "f1".into(),
        name: sentence(CARD),
        bytes: 9,
        mime: sentence(IBAN),
        meta: None,
    };
    vec![
        ("customer", Act::message(sentence(CARD), audience)),
        ("eve", Act::message(sentence(IBAN), Audience::Staff)),
        ("customer", notice(Notice::Url(format!("https://example.com/?card={CARD}")))),
        ("customer", notice(custom)),
        ("eve", notice(file)),
        ("customer", notice(Notice::NickChanged(sentence(CARD)))),
        ("customer", Act::Typing { is_typing: true, preview: Some(sentence(CARD)) }),
        ("customer", Act::ChangeUserdata { set: sensitive_data("customer.a"), remove: Vec::new() }),
        ("eve", Act::ChangeUserdata { set: sensitive_data("staff.a"), remove: Vec::new() }),
        ("eve", Act::Note { text: sentence(CARD) }),
        (
            "crm",
            Act::Join {
                role: Role::Bot,
                nick: sentence(CARD),
                agent: None,
                audience,
                invitation_holder: None,
            },
        ),
        ("eve", Act::Conclude { disposition: Some("solved".into()), note: Some(sentence(IBAN)) }),
    ]
}

#[track_caller]
fn assert_masked(events: &[Event], output: &str) {
    for event in events {
        let mut bytes = Vec::new();
        encode_event(event, &mut bytes);
        let stored = String::from_utf8_lossy(&bytes).replace(' ', "");
        for number in [CARD, "DE89370400440532013000"] {
            assert!(
                !stored.contains(number) && !output.replace(' ', "").contains(number),
                "{event:?} {output}"
            );
        }
    }
}

#[test]
fn no_act_stores_or_previews_an_unmasked_number() {
    let mut play = masking_harness(StartState::Served);
    for (who, act) in sensitive_acts() {
        let before = play.events.len();
        let printed = format!("{act:?}");
        assert!(!printed.contains("1111") && !printed.contains("DE89"), "{printed}");
        let shown = !matches!(act, Act::Typing { .. });
        play.submit(play.by(who), act);
        assert_eq!(play.events.len() > before, shown, "{printed} {}", play.output);
        if let Some(first) = play.events.get(before) {
            let note = play.events[before..].iter().map(|event| event.masked_count).sum::<u32>();
            assert!(note > 0 && (first.masked_count > 0 || printed.starts_with("Conclude")), "{printed}");
        }
    }
    assert!(play.output.contains("it is *"), "{}", play.output);
    assert_masked(&play.events, &play.output);
}

#[test]
fn an_ordinary_message_reads_few_earlier_events_or_none() {
    let mut play = masking_harness(StartState::Served);
    play.script("0:03 customer says hello");
    let hello = play.events.iter().rfind(|event| matches!(event.kind, EventKind::Message { .. })).unwrap();
    for (text, expected) in [
        ("I ordered a lamp last week, and it has not arrived", 0),
        ("I ordered a lamp for 250 EUR, and it has not arrived", 5),
    ] {
        let act = Act::message(text, Audience::All);
        let request =
            ActRequest { by: play.by("customer"), id: MessageId("new".into()), known_seq: None, act };
        let mut recent = std::iter::repeat_n(hello, 1_000);
        let mut presence = Presence::starting_at(play.now);
        let input = Input::Request(request);
        play.session
            .decide_with_recent(&mut recent, &mut presence, &input, &play.context(), play.now)
            .unwrap();
        assert_eq!(1_000 - recent.len(), expected, "{text}");
    }
}

#[test]
fn the_creation_of_a_conversation_is_masked() {
    let mut play = masking_harness(StartState::NotCreated);
    let init = SessionInit {
        contact_attributes: sensitive_data("a"),
        data: sensitive_data("customer.a"),
        ..session_init()
    };
    let customer = Some(sentence(CARD));
    let text = Some(format!("{CARD} or {IBAN}"));
    play.submit(
        play.by("customer"),
        Act::Create { init: Box::new(init), customer_nick: customer, first_message: text },
    );
    assert_masked(&play.events, &play.output);
    let masked = |is: fn(&EventKind) -> bool| {
        play.events.iter().find(|event| is(&event.kind)).map(|event| event.masked_count)
    };
    assert_eq!(masked(|what| matches!(what, EventKind::Created(_))), Some(4));
    assert_eq!(masked(|what| matches!(what, EventKind::Joined(_))), Some(1));
    assert_eq!(masked(|what| matches!(what, EventKind::Message { .. })), Some(2));
}

#[test]
fn masked_userdata_keys_stay_distinct_and_can_be_removed() {
    let mut play = masking_harness(StartState::Served);
    let keys = ["customer.4000000000061111", "customer.4111111111111111"];
    let set = keys.iter().zip(["a", "b"]).map(|(key, value)| ((*key).to_owned(), value.to_owned())).collect();
    play.submit(play.by("customer"), Act::ChangeUserdata { set, remove: Vec::new() });
    let stored = |play: &Harness, key: &str| play.session.data().get(key).cloned();
    assert_eq!(stored(&play, "customer.************1111").as_deref(), Some("a"));
    assert_eq!(stored(&play, "customer.************1111~2").as_deref(), Some("b"));
    play.submit(
        play.by("customer"),
        Act::ChangeUserdata { set: BTreeMap::new(), remove: vec![keys[1].into()] },
    );
    assert_eq!(stored(&play, "customer.************1111"), None);
    assert_masked(&play.events, &play.output);
}

/// The masking pattern shortens the text that it matches. If masking ran before the size check, each of these
/// acts would pass the check.
#[test]
fn sizes_are_checked_before_masking() {
    let shrink = Pattern { pattern: "x+".into(), replace: Some("-".into()), ..Pattern::default() };
    let long = || "x".repeat(limits::USERDATA_BYTES + 1);
    let values = || BTreeMap::from([("customer.a".to_owned(), long())]);
    let audience = Audience::All;
    let notice = |notice| Act::Notice { notice, audience };
    let create = |init, text| Act::Create {
        init: Box::new(init),
        customer_nick: Some("Ann".into()),
        first_message: text,
    };
    for act in [
        create(SessionInit { data: values(), ..session_init() }, None),
        create(SessionInit { contact_attributes: values(), ..session_init() }, None),
        create(session_init(), Some(long())),
        Act::Join { role: Role::Bot, nick: long(), agent: None, audience, invitation_holder: None },
        Act::message(long(), audience),
        Act::Send {
            text: "a".into(),
            rich: Some(Box::new(RichPart::Attributes(values()))),
            audience,
            reply_to: None,
        },
        notice(Notice::Url(format!("https://a/{}", long()))),
        notice(Notice::Custom { name: "a".into(), data: long() }),
        notice(Notice::File { file_id: "f".into(), name: long(), bytes: 1, mime: "a/b".into(), meta: None }),
        notice(Notice::NickChanged(long())),
        Act::Typing { is_typing: true, preview: Some(long()) },
        Act::ChangeUserdata { set: values(), remove: Vec::new() },
        Act::Note { text: long() },
        Act::Disposition { code: long() },
        Act::Conclude { disposition: None, note: Some(long()) },
        Act::BotTurn {
            party: PartyId(2),
            seq: Seq(1),
            acts: vec![BotAct::SendText(long())],
            step_result: None,
        },
    ] {
        let mut play = masking_harness(if matches!(act, Act::Create { .. }) {
            StartState::NotCreated
        } else {
            StartState::Served
        });
        play.masks = Masks::new(["shrink"], |_| Some(&shrink));
        let printed = format!("{act:?}");
        let ask = ActRequest { by: play.by("crm"), id: MessageId("big".into()), known_seq: None, act };
        let mut presence = Presence::starting_at(play.now);
        let decided = play.session.decide(&mut presence, &Input::Request(ask), &play.context(), play.now);
        assert!(matches!(decided, Err(Rejection::TooLarge { .. })), "{printed:.80}");
    }
}

/// A text far above the size limit is not normalized. A text that is moderately above the limit is
/// normalized, and the size check then applies to the shortened text.
#[test]
fn normalization_skips_a_huge_text_but_can_shrink_a_long_text_to_fit() {
    let huge = Act::message("\r\n".repeat(limits::REQUEST_BYTES_MAX), Audience::All);
    assert!(huge.clone().normalized() == huge);
    assert_eq!(
        Act::message("\r\n".repeat(limits::TEXT_BYTES), Audience::All).normalized().check_size(),
        Ok(())
    );
}
