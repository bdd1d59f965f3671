//! The stored form of contact rows, which later releases must read.

use std::collections::BTreeMap;

use holdfast_base::codec::golden::assert_golden;
use holdfast_base::types::{ContactId, SessionId, Time};
use holdfast_domain::contact::disclosure::TagSource;
use holdfast_domain::contact::provenance::{Supplied, Visit};
use holdfast_domain::contact::{
    Applied, Decision, EntryId, Identifier, Item, Link, Member, Note, Profile, SessionFacts,
};

use super::{Backfill, Hasher, keys, rows};
use crate::rows::Mutation;

const AT: Time = Time(1_798_000_000_000);
const SESSION: SessionId = SessionId([5; 16]);

/// The partition, clustering key and value of a write. An empty key is omitted.
fn parts(name: &str, mutation: Mutation) -> Vec<(String, Vec<u8>)> {
    let Mutation::Put { partition, clustering, value, .. } = mutation else {
        panic!("{name} is not a write")
    };
    let parts = [("partition", partition), ("clustering", clustering), ("value", value)].into_iter();
    parts
        .filter(|(_, bytes)| !bytes.is_empty())
        .map(|(part, bytes)| (format!("{name}-{part}"), bytes.into()))
        .collect()
}

fn backfill() -> Backfill {
    Backfill {
        stamp: 9,
        config: 2,
        until: AT,
        reached: AT,
        last: Some(SESSION),
        records: 3,
        is_finished: true,
        phone_regions: None,
        is_repeat: false,
    }
}

#[test]
fn rows_match_their_golden_lines() {
    let hasher = Hasher::new(&[7; 32]);
    let identity = Identifier::identity("shop", "sub-1");
    let id = hasher.contact(&identity, 0);
    let other = ContactId([4; 16]);
    let unit = || "main".to_owned();
    let text = || "hello".to_owned();
    let values = BTreeMap::from([("plan".to_owned(), "gold".to_owned())]);
    let decision = Some(Decision { position: 6, verified: true, created: true });
    let requests = vec![Applied { id: 1, content: 2, decision }];
    let identifiers = vec![identity.clone()];
    let conversation =
        SessionFacts { session: SESSION, unit: unit(), started: AT, identifiers, name: Some("Kim".into()) };
    let profile = Profile {
        id,
        stamp: 9,
        origin: Some(identity.clone()),
        attributes: values.clone(),
        tags: vec!["vip".into()],
        members: vec![Member { contact: other, values }],
        merged_into: Some(other),
        requests: requests.clone(),
        ..Profile::of_conversation(&conversation)
    };
    let link = Link { stamp: 9, requests, ..Link::new(id, true, 6) };
    let note = Note {
        id: EntryId(8),
        author: "agent:ann".into(),
        unit: unit(),
        at: AT,
        text: text(),
        conversation: None,
    };
    let kind = "call".into();
    let url = Some("https://example.org".into());
    let item = Item {
        id: EntryId(8),
        contact: id,
        unit: unit(),
        kind,
        at: AT,
        title: text(),
        text: Some(text()),
        url,
        content: 2,
    };
    let [item_history, _, item_row] = rows::put_item(&item, 9);
    let writes = [
        ("profile", rows::put_profile(&profile)),
        ("listed", rows::put_listed(&profile, AT)),
        ("identifier", rows::put_term(hasher.identifier(&identity), &profile)),
        ("link", rows::put_link(SESSION, &link)),
        ("history", rows::put_conversation(&conversation, &link)),
        ("item-history", item_history),
        ("item", item_row),
        ("note", rows::put_note(id, &note)),
        ("backfill", rows::put_backfill(&backfill())),
    ];
    let mut samples: Vec<(String, Vec<u8>)> =
        writes.into_iter().flat_map(|(name, write)| parts(name, write)).collect();
    samples.push(("name-partition".into(), keys::term(hasher.name("kim", 0)).into()));
    samples.push(("record-list".into(), hasher.record_list("email", "a@example.org").into()));
    assert_golden(
        "tests/golden/contacts_v1.hex",
        &samples,
        Vec::clone,
        |bytes| Ok(bytes.to_vec()),
        |line| line,
    );
}

#[test]
fn prefix_rows_match_their_golden_lines() {
    let (names, identifiers) = (vec!["Zoë Lee".into()], vec![Identifier::provider_phone("493023125007")]);
    let profile = Profile { names, identifiers, ..Profile::new(ContactId([0x44; 16])) };
    let mut samples = parts("progress", super::prefixes::Progress { stamp: 9, buckets: 3 }.put());
    for (index, row) in Hasher::new(&[7; 32]).prefix_rows(&profile).iter().enumerate() {
        samples.extend(parts(&format!("row-{index}"), row.put(9)));
    }
    assert_golden(
        "tests/golden/contact_prefixes_v1.hex",
        &samples,
        Vec::clone,
        |bytes| Ok(bytes.to_vec()),
        |line| line,
    );
}

#[test]
fn sources_match_their_golden_lines() {
    let (id, identifiers) = (ContactId([4; 16]), vec![Identifier::identity("shop", "sub-1")]);
    let visit = Visit {
        session: SESSION,
        verified: true,
        supplied: Supplied { identifiers, name: Some("Kim".into()) },
    };
    let tag_sources = vec![TagSource::of_visit("vip", &visit), TagSource::of_contact("vip", Some(SESSION))];
    let mut profile = Profile { tags: vec!["vip".into()], tag_sources, ..Profile::new(id) };
    profile.contribute(&visit);
    let link = Link { supplied: Some(visit.supplied), first: Some(id), ..Link::new(id, true, 6) };
    let readdressed = Link { reply_address: Some("kim@example.com".into()), ..Link::new(id, true, 6) };
    let mut corrected = Profile::new(id);
    corrected.add_replaced(SESSION, &profile.identifiers);
    let merged = Profile { merged_with: vec![ContactId([6; 16]), ContactId([7; 16])], ..Profile::new(id) };
    let samples = [
        parts("profile", rows::put_profile(&profile)),
        parts("link", rows::put_link(SESSION, &link)),
        parts("readdressed", rows::put_link(SESSION, &readdressed)),
        parts("corrected", rows::put_profile(&corrected)),
        parts("merged", rows::put_profile(&merged)),
    ]
    .concat();
    assert_golden(
        "tests/golden/contact_sources_v1.hex",
        &samples,
        Vec::clone,
        |bytes| Ok(bytes.to_vec()),
        |line| line,
    );
}
