//! The stored form of contact rows, which later releases must read.

use std::collections::BTreeMap;

use holdfast_base::codec::golden::assert_golden;
use holdfast_base::types::{ContactId, SessionId, Time};
use holdfast_domain::contact::disclosure::TagSource;
use holdfast_domain::contact::provenance::{LinkedSession, SuppliedValues};
use holdfast_domain::contact::{
    AppliedRequest, EntryId, ExternalItem, Identifier, Link, MatchDecision, Member, Note, Profile,
    SessionFacts,
};

use super::{Backfill, Hasher, keys, rows};
use crate::rows::Mutation;

const AT: Time = Time(1_798_000_000_000);
const SESSION: SessionId = SessionId([5; 16]);

/// The partition, clustering key and value of a write. An empty key is omitted.
fn keys_and_value(name: &str, mutation: Mutation) -> Vec<(String, Vec<u8>)> {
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
        linked_since_config: 2,
        until: AT,
        processed_until: AT,
        last_record: Some(SESSION),
        records_done: 3,
        is_finished: true,
        phone_regions: None,
        is_repeat: false,
    }
}

#[test]
fn rows_match_their_golden_lines() {
    let hasher = Hasher::new(&[7; 32]);
    let identity = Identifier::identity("shop", "sub-1");
    let id = hasher.contact_id(&identity, 0);
    let other = ContactId([4; 16]);
    let unit = || "main".to_owned();
    let text = || "hello".to_owned();
    let values = BTreeMap::from([("plan".to_owned(), "gold".to_owned())]);
    let decision = Some(MatchDecision { position: 6, verified: true, created: true });
    let requests = vec![AppliedRequest { id: 1, content_hash: 2, decision }];
    let identifiers = vec![identity.clone()];
    let conversation = SessionFacts {
        session: SESSION,
        unit: unit(),
        started_at: AT,
        identifiers,
        name: Some("Kim".into()),
    };
    let profile = Profile {
        id,
        stamp: 9,
        origin: Some(identity.clone()),
        attributes: values.clone(),
        tags: vec!["vip".into()],
        members: vec![Member { contact: other, chosen_attributes: values }],
        merged_into: Some(other),
        recent_requests: requests.clone(),
        ..Profile::for_session(&conversation)
    };
    let link = Link { stamp: 9, recent_requests: requests, ..Link::new(id, true, 6) };
    let note = Note {
        id: EntryId(8),
        author: "agent:ann".into(),
        unit: unit(),
        at: AT,
        text: text(),
        session: None,
    };
    let kind = "call".into();
    let url = Some("https://example.org".into());
    let item = ExternalItem {
        id: EntryId(8),
        contact: id,
        unit: unit(),
        kind,
        at: AT,
        title: text(),
        text: Some(text()),
        url,
        content_hash: 2,
    };
    let [item_history, _, item_row] = rows::put_item(&item, 9);
    let writes = [
        ("profile", rows::put_profile(&profile)),
        ("listed", rows::put_list_row(&profile, AT)),
        ("identifier", rows::put_term(hasher.identifier_term(&identity), &profile)),
        ("link", rows::put_link(SESSION, &link)),
        ("history", rows::put_session(&conversation, &link)),
        ("item-history", item_history),
        ("item", item_row),
        ("note", rows::put_note(id, &note)),
        ("backfill", rows::put_backfill(&backfill())),
    ];
    let mut samples: Vec<(String, Vec<u8>)> =
        writes.into_iter().flat_map(|(name, write)| keys_and_value(name, write)).collect();
    samples.push(("name-partition".into(), keys::term(hasher.name_term("kim", 0)).into()));
    samples.push(("record-list".into(), hasher.record_list("email", "a@example.org").into()));
    let path = "tests/golden/contacts_v1.hex";
    assert_golden(path, &samples, Vec::clone, |bytes| Ok(bytes.to_vec()), |line| line);
}

#[test]
fn prefix_rows_match_their_golden_lines() {
    let (names, identifiers) = (vec!["Zoë Lee".into()], vec![Identifier::provider_phone("493023125007")]);
    let profile = Profile { names, identifiers, ..Profile::new(ContactId([0x44; 16])) };
    let mut samples =
        keys_and_value("progress", super::prefixes::PrefixBackfill { stamp: 9, buckets_done: 3 }.put());
    for (index, row) in Hasher::new(&[7; 32]).prefix_rows(&profile).iter().enumerate() {
        samples.extend(keys_and_value(&format!("row-{index}"), row.put(9)));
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
    let visit = LinkedSession {
        session: SESSION,
        verified: true,
        supplied: SuppliedValues { identifiers, name: Some("Kim".into()) },
    };
    let tag_sources =
        vec![TagSource::for_session("vip", &visit), TagSource::for_contact("vip", Some(SESSION))];
    let mut profile = Profile { tags: vec!["vip".into()], tag_sources, ..Profile::new(id) };
    profile.add_session_values(&visit);
    let link =
        Link { supplied_values: Some(visit.supplied), original_contact: Some(id), ..Link::new(id, true, 6) };
    let readdressed = Link { reply_address: Some("kim@example.com".into()), ..Link::new(id, true, 6) };
    let mut corrected = Profile::new(id);
    corrected.add_replaced(SESSION, &profile.identifiers);
    let merged =
        Profile { merged_ids_hint: vec![ContactId([6; 16]), ContactId([7; 16])], ..Profile::new(id) };
    let samples = [
        keys_and_value("profile", rows::put_profile(&profile)),
        keys_and_value("link", rows::put_link(SESSION, &link)),
        keys_and_value("readdressed", rows::put_link(SESSION, &readdressed)),
        keys_and_value("corrected", rows::put_profile(&corrected)),
        keys_and_value("merged", rows::put_profile(&merged)),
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
