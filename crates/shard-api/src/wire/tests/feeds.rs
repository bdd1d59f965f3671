//! Generators and samples of feeds.

use std::collections::BTreeMap;

use holdfast_config::center::{
    Appearance, DuplicatePolicy, FieldKind, FormField, Gms, Hours, Side, TranslatedText, Upstream,
};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;

use super::leaves::*;
use super::{assert_covers_kinds, kinds, round_trips};
use crate::wire::{FeedMessage, OwnerTable, PublicCenter, PublicService};

kinds!(kind, KINDS, FeedMessage, {
    FeedMessage::Owners(_) => "chart",
    FeedMessage::Center(_) => "center",
    FeedMessage::TokenKey(_) => "key",
    FeedMessage::Heartbeat { .. } => "beat",
});

fn owner_table() -> impl Strategy<Value = OwnerTable> {
    let shard = (option::of(0..u16::MAX), any::<u64>());
    (any::<u32>(), any::<u64>(), vec((text(), text()), 0..4), vec(shard, 0..9)).prop_map(
        |(generation, applied, nodes, shards)| OwnerTable {
            generation,
            applied_index: applied,
            nodes,
            shards,
        },
    )
}

fn public_service() -> impl Strategy<Value = PublicService> {
    (text(), any::<bool>(), option::of(text()), option::of(text())).prop_map(
        |(name, anonymous, identity_key, title)| PublicService {
            name,
            allows_anonymous: anonymous,
            identity_key: identity_key.map(Into::into),
            title,
            ..PublicService::default()
        },
    )
}

fn feed() -> impl Strategy<Value = FeedMessage> {
    prop_oneof![
        owner_table().prop_map(FeedMessage::Owners),
        (any::<u64>(), vec(public_service(), 0..4)).prop_map(|(version, services)| FeedMessage::Center(
            PublicCenter { version, services, gms: None, push: None }
        )),
        any::<[u8; 32]>().prop_map(FeedMessage::TokenKey),
        any::<bool>().prop_map(|isolated| FeedMessage::Heartbeat { isolated }),
    ]
}

#[test]
fn a_greeting_keeps_its_languages() {
    let greeting =
        TranslatedText(BTreeMap::from([("de".into(), "Hallo".into()), ("en".into(), "Hello".into())]));
    let services = vec![PublicService { greeting: Some(greeting), ..PublicService::default() }];
    let feed = FeedMessage::Center(PublicCenter { services, ..PublicCenter::default() });
    assert!(FeedMessage::decode(&feed.encode()).is_ok_and(|decoded| decoded == feed));
}

fn with_appearance() -> FeedMessage {
    let appearance = Some(Appearance {
        logo: Some("https://example.com/logo.png".into()),
        accent: Some("#7a1fa2".into()),
        headline: Some("Hello".into()),
        side: Side::Start,
    });
    let services = vec![PublicService { name: "support".into(), appearance, ..PublicService::default() }];
    FeedMessage::Center(PublicCenter { version: 6, services, ..PublicCenter::default() })
}

fn with_features() -> FeedMessage {
    let service = PublicService {
        leave_message: true,
        reply_by_email: true,
        trusts_identity_claims: true,
        ask_rating: true,
        track_page: true,
        ..PublicService::default()
    };
    FeedMessage::Center(PublicCenter { version: 7, services: vec![service], ..PublicCenter::default() })
}

pub(super) fn samples() -> Vec<(String, FeedMessage)> {
    let nodes = vec![("n1".into(), "n1:7083".into()), ("n2".into(), "n2:7083".into())];
    let shards = vec![(Some(0), 1 << 32 | 4), (Some(1), 7), (None, 9)];
    let support =
        PublicService { name: "support".into(), allows_anonymous: true, ..PublicService::default() };
    let vip =
        PublicService { name: "vip".into(), identity_key: Some("a key".into()), ..PublicService::default() };
    let shown = PublicService {
        title: Some("Support".into()),
        greeting: Some("Hello".into()),
        hours: Some(Hours {
            zone: "Europe/Berlin".into(),
            open: vec![(1, 480, 1_200)],
            closed: vec!["2026-12-25".into()],
        }),
        form_fields: vec![FormField {
            name: "topic".into(),
            label: TranslatedText(BTreeMap::from([
                ("de".into(), "Thema".into()),
                ("en".into(), "Topic".into()),
            ])),
            kind: FieldKind::Choice,
            required: true,
            choices: vec!["order".into(), "other".into()],
        }],
        ..support.clone()
    };
    let mut key = [7; 32];
    key[31] = 8;
    let feeds = [
        FeedMessage::Owners(OwnerTable { generation: 1, applied_index: 40, nodes, shards }),
        FeedMessage::Center(PublicCenter {
            version: 3,
            services: vec![support.clone(), vip],
            gms: None,
            push: None,
        }),
        FeedMessage::TokenKey(key),
        FeedMessage::Heartbeat { isolated: true },
    ];
    let shown =
        FeedMessage::Center(PublicCenter { version: 4, services: vec![shown], gms: None, push: None });
    let old = Upstream { url: "https://old.example/genesys".into(), share: 10 };
    let gms = Gms {
        services: BTreeMap::from([("Help".into(), "support".into())]),
        later: Some("support".into()),
        repeats: DuplicatePolicy::KeepAsNew,
        ..Gms::default()
    };
    let beside = PublicService { gms: Some(old), ..support };
    let gms =
        FeedMessage::Center(PublicCenter { version: 5, services: vec![beside], gms: Some(gms), push: None });
    let feeds = feeds.map(|feed| (kind(&feed).to_owned(), feed));
    let centers = [
        ("center-shown", shown),
        ("center-gms", gms),
        ("center-appearance", with_appearance()),
        ("center-features", with_features()),
    ];
    feeds.into_iter().chain(centers.map(|(name, feed)| (name.to_owned(), feed))).collect()
}

#[test]
fn every_variant_has_a_sample() {
    assert_covers_kinds(KINDS, samples().iter().map(|(_, feed)| kind(feed)));
}

#[test]
fn debug_output_contains_no_key() {
    assert_eq!(format!("{:?}", samples()[2].1), "Key");
}

proptest! {
    #[test]
    fn a_feed_round_trips(feed in feed()) {
        round_trips(&feed)?;
    }
}
