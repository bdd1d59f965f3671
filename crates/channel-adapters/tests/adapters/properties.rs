//! Seeded properties of the fallback rules, and of parsing at Meta and Telegram.

use holdfast_channel_adapters::messenger::Network;
use holdfast_channel_adapters::render::text::split_text;
use holdfast_channel_adapters::render::{payload, split};
use holdfast_channel_adapters::{
    Action, Address, Capabilities, ChannelAdapter, ChosenItem, Content, ContentKind, ConversationInfo,
    FileCipher, Forward, Item, Job, LengthUnit, OutboundMessage, PartBody, Step,
};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};

use crate::meta::fixtures::*;

fn adapters() -> [Box<dyn ChannelAdapter>; 4] {
    let [page, instagram] = [Network::Facebook, Network::Instagram].map(messenger);
    [Box::new(whatsapp()), Box::new(page), Box::new(instagram), Box::new(telegram())]
}

/// Text of up to `max_pieces` pieces that starts with `first`.
fn words(first: &'static str, max_pieces: usize) -> impl Strategy<Value = String> {
    let pieces =
        select(vec!["word", " ", " ", "\n", "é", "e\u{301}", "你", "👩‍👧", "1.", "https://e.example/a"]);
    vec(pieces, 0..max_pieces).prop_map(move |pieces| format!("{first}{}", pieces.concat()))
}

fn item() -> impl Strategy<Value = Item> {
    let action = (words("A", 4), any::<bool>()).prop_map(|(title, is_link)| Action {
        id: "action".into(),
        title,
        url: is_link.then(|| "https://e.example/b".into()),
    });
    let texts = (words("T", 6), option::of(words("D", 20)), option::weighted(0.2, words("S", 6)));
    (texts, "[a-zé#:]{1,64}", any::<bool>(), vec(action, 0..4)).prop_map(
        |((title, text, section), id, has_image, actions)| {
            let image = has_image.then(|| "https://e.example/i.png".into());
            Item {
                id,
                title,
                text,
                section,
                image_url: image,
                actions,
                url: Some("https://e.example/u.png".into()),
                ..Item::default()
            }
        },
    )
}

fn message() -> impl Strategy<Value = OutboundMessage> {
    use ContentKind::{Cards, Link, List, Media, QuickReplies, Time};
    let items = prop_oneof![vec(item(), 1..4), vec(item(), 4..15)];
    (
        select(vec![QuickReplies, List, Time, Cards, Link, Media]),
        words("I", 12),
        select(vec![1, 1, 90]),
        items,
    )
        .prop_map(|(kind, intro, times, mut items)| {
            items.truncate(if matches!(kind, Link | Media) { 1 } else { 15 });
            content(kind, &intro.repeat(times), items)
        })
}

fn without_whitespace(text: &str) -> String {
    text.split_whitespace().collect()
}

fn visible_texts(content: &Content) -> Vec<&str> {
    let is_choice = matches!(content.kind, ContentKind::QuickReplies | ContentKind::List | ContentKind::Time);
    let mut texts = Vec::new();
    for item in &content.items {
        texts.push(item.title.as_str());
        texts.extend(item.text.as_deref());
        texts.extend(item.section.as_deref().filter(|_| is_choice));
        for action in item.actions.iter().filter(|_| content.kind == ContentKind::Cards) {
            texts.push(&action.title);
            texts.extend(action.url.as_deref());
        }
    }
    texts
}

fn assert_within_limits(body: &PartBody, capabilities: &Capabilities) {
    let length = |text: &str| capabilities.length_unit.length(text);
    let label = |text: &str| capabilities.label_unit.unwrap_or(capabilities.length_unit).length(text);
    let (text, content) = match body {
        PartBody::Text(text) => return assert!((1..=capabilities.text_max).contains(&length(text))),
        PartBody::Image { caption, .. } => {
            return assert!(Some(length(caption)) <= capabilities.url_image_caption_max);
        }
        PartBody::Content { text, content } => (text, content),
        PartBody::File { .. } | PartBody::Template { .. } => panic!("the message has neither"),
    };
    let (text_limit, items, title, description) = match (content.kind, capabilities.cards) {
        (ContentKind::Cards, Some(it)) => {
            (it.text_max, it.min_cards..=it.max_cards, it.title_max, it.description_max)
        }
        (kind, _) => {
            let limits = match kind {
                ContentKind::QuickReplies => capabilities.quick_replies,
                ContentKind::List => capabilities.list,
                ContentKind::Link => capabilities.link,
                _ => capabilities.time_picker,
            };
            let it = limits.expect("a kind that the channel has");
            assert!(
                kind == ContentKind::Link
                    || content.items.iter().all(|it| it.id.len() <= capabilities.payload_bytes_max)
            );
            (it.text_max, it.min_items..=it.max_items, it.title_max, it.description_max)
        }
    };
    assert!(length(text) <= text_limit && text.is_empty() == (text_limit == 0));
    assert!(items.contains(&content.items.len()));
    for item in &content.items {
        assert!(
            label(&item.title) <= title && label(item.text.as_deref().unwrap_or_default()) <= description
        );
    }
}

/// JSON made of the providers' field names and values, in any arrangement.
fn provider_json() -> impl Strategy<Value = Value> {
    let names: Vec<&str> = "id mid from type text body message sender recipient timestamp system reaction edit image \
        location contacts interactive order status errors attachments payload url delivery read mids postback chat \
        photo sticker venue rich_message blocks cells data user_id wa_id private failed fallback template hf:é é.é"
        .split(' ')
        .collect();
    let leaf = prop_oneof![
        select(names.clone()).prop_map(Value::from),
        select(vec![Value::Null, json!(true), json!(-1), json!(u64::MAX), json!(1e308), json!("")]),
    ];
    leaf.prop_recursive(3, 40, 8, move |inner| {
        prop_oneof![
            1 => vec(inner.clone(), 0..3).prop_map(Value::from),
            3 => vec((select(names.clone()), inner), 0..8).prop_map(Value::from_iter),
        ]
    })
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 96,
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn chunks_keep_all_text_within_the_limit(
        text in words("", 60),
        limit in 4..40_usize,
        unit in select(vec![LengthUnit::Chars, LengthUnit::Utf16, LengthUnit::Bytes]),
    ) {
        let pieces = split_text(&text, limit, unit);
        prop_assert_eq!(without_whitespace(&pieces.concat()), without_whitespace(&text));
        prop_assert!(pieces.iter().all(|piece| (1..=limit).contains(&unit.length(piece))));
    }

    #[test]
    fn parts_keep_all_text_within_the_limits(message in message()) {
        let real = adapters().map(|adapter| adapter.capabilities(&context(), &ConversationInfo::default()));
        for capabilities in real.into_iter().chain([Capabilities::text_only(160, LengthUnit::Bytes)]) {
            let (mut running, mut labels) = (String::new(), String::new());
            for part in split(&message, &capabilities) {
                assert_within_limits(&part.body, &capabilities);
                if let PartBody::Text(text) | PartBody::Image { caption: text, .. } | PartBody::Content { text, .. } = &part.body {
                    running += text;
                }
                if let PartBody::Content { content, .. } = &part.body {
                    labels += &visible_texts(content).concat();
                }
            }
            let shown = without_whitespace(&(running + &labels));
            for text in visible_texts(message.content.as_ref().unwrap()).into_iter().chain([message.text.as_str()]) {
                prop_assert!(shown.contains(&without_whitespace(text)), "{:?} is lost", text);
            }
        }
    }

    #[test]
    fn adapters_can_send_every_part(message in message()) {
        for adapter in adapters() {
            for delivery in deliveries(adapter.as_ref(), &Address::user("5"), &message) {
                let step = adapter.next_step(&context(), &Job::Send(Box::new(delivery)), &[]);
                prop_assert!(matches!(step, Step::Request(request) if request.is_delivery));
            }
        }
    }

    #[test]
    fn payloads_fit_and_name_their_choice(question in any::<u64>(), id in "\\PC{0,40}", position in 0..50_usize) {
        let encoded = payload::encode(question, &id, position, 64);
        let answer = payload::decode(&encoded).unwrap();
        prop_assert!(encoded.len() <= 64 && answer.question == question);
        prop_assert!(answer.picked == [ChosenItem::Id(id)] || answer.picked == [ChosenItem::Position(position)]);
    }

    #[test]
    fn the_file_cipher_does_not_depend_on_chunk_sizes(bytes in vec(any::<u8>(), 40..80), cut in 0..40_usize) {
        let cipher = FileCipher { key: [7; 32] };
        let (mut whole, mut chunked) = (bytes.clone(), bytes.clone());
        cipher.apply(0, &mut whole).unwrap();
        cipher.apply(0, &mut chunked[..cut]).unwrap();
        cipher.apply(cut as u64, &mut chunked[cut..]).unwrap();
        prop_assert!(whole == chunked && whole != bytes);
    }

    #[test]
    fn authentic_bodies_never_panic_or_fail(items in vec(provider_json(), 1..12), noise in "[\\\\ud8c0é\"{\\[]{0,24}") {
        let value = json!({"contacts": items, "messages": items, "statuses": items, "user_id_update": items});
        let entry = json!([{"changes": [{"value": value}, items[0]], "messaging": items}, items[0]]);
        let mut bodies = vec![noise];
        for object in ["whatsapp_business_account", "page"] {
            bodies.push(json!({"object": object, "entry": entry}).to_string());
        }
        for body in &bodies {
            for adapter in &adapters()[..2] {
                let request = meta_webhook(body.as_bytes());
                let served_here = events(adapter.as_ref(), &request).into_iter().flat_map(|it| it.addresses).collect();
                let job = Job::Forward(Box::new(Forward { request, upstream_url: API.into(), served_here }));
                prop_assert!(matches!(adapter.next_step(&context(), &job, &[]), Step::Request(_)));
            }
        }
        for item in items {
            let mut message = json!({"message_id": 1, "chat": {"id": 5, "type": "private"}});
            message.as_object_mut().unwrap().extend(item.as_object().cloned().unwrap_or_default());
            let update = json!({"update_id": 1, "message": message, "callback_query": item});
            prop_assert_eq!(events(&telegram(), &telegram_webhook(update.to_string().as_bytes())).len(), 1);
        }
    }
}
