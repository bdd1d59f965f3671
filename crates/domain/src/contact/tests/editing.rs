//! Edits, merges and splits.

use holdfast_base::types::{Seq, SessionId, Time};

use super::{ProfileRows, REQUEST, contact, email, id, map};
use crate::contact::merge::{merge, split};
use crate::contact::provenance::{LinkedSession, SuppliedValues};
use crate::contact::{Change, Contact, ContactError, ContactTagChange, Edit, NewItem, edit, limits};

fn contact_with(number: u8, attributes: &[(&str, &str)]) -> Contact {
    let new = contact(number, &[email(&format!("{number}@example.com"))]);
    let change = Edit { set: map(attributes), add_tags: vec![format!("tag{number}")], ..Edit::default() };
    edit::apply_edit(&new, new.version(), &change).unwrap()
}

fn rejected_field<T>(result: Result<T, ContactError>) -> &'static str {
    match result.map(drop) {
        Err(ContactError::TooLarge { field, .. } | ContactError::Malformed { field, .. }) => field,
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_split_restores_both_contacts() {
    let one = contact_with(1, &[("city", "Bonn"), ("plan", "gold")]);
    let two = contact_with(2, &[("city", "Rome"), ("plan", "free"), ("pet", "cat")]);
    let mut rows = ProfileRows::from_contacts(&[one.clone(), two.clone()]);
    rows.merge(1, 2, &[("city", "Rome")]);
    let merged = rows.read(1);
    assert_eq!(merged.attributes(), map(&[("city", "Rome"), ("plan", "gold"), ("pet", "cat")]));
    assert_eq!(merged.tags(), ["tag1", "tag2"]);
    assert!(merged.version() > one.version().max(two.version()));

    rows.write(split(&merged, id(2), REQUEST).unwrap());
    for (number, before) in [(1, one), (2, two)] {
        let after = rows.read(number);
        assert_eq!(after.members(), []);
        assert_eq!((after.attributes(), after.identifiers()), (before.attributes(), before.identifiers()));
        assert!(after.version() > merged.version());
    }
}

#[test]
fn a_merge_counts_only_when_both_rows_agree() {
    let rows = ProfileRows::from_contacts(&[contact_with(1, &[("city", "Bonn")]), contact_with(2, &[])]);
    for half in merge(&rows.read(1), &rows.read(2), &map(&[("city", "Rome")]), REQUEST).unwrap() {
        let mut rows = rows.clone();
        rows.write([half]);
        assert_eq!(rows.read(1).members(), []);
        assert_eq!(rows.read(1).attributes(), map(&[("city", "Bonn")]));
    }
}

#[test]
fn a_member_takes_its_own_members_along() {
    let mut rows =
        ProfileRows::from_contacts(&[contact_with(1, &[]), contact_with(2, &[]), contact_with(3, &[])]);
    rows.merge(2, 3, &[]);
    rows.merge(1, 2, &[]);
    let mut inner = rows.clone();
    rows.write(split(&rows.read(1), id(2), REQUEST).unwrap());
    assert_eq!((rows.read(1).tags().len(), rows.read(2).tags().len()), (1, 2));
    inner.write(split(&inner.read(1), id(3), REQUEST).unwrap());
    assert_eq!(inner.read(1).tags(), ["tag1", "tag2"]);
}

#[test]
fn invalid_merges_and_splits_are_rejected() {
    let mut rows =
        ProfileRows::from_contacts(&(0..18).map(|number| contact_with(number, &[])).collect::<Vec<_>>());
    (1..=16).for_each(|number| rows.merge(0, number, &[]));
    let full = rows.read(0);
    let other = rows.read(17);
    assert_eq!(merge(&other, &other, &map(&[]), REQUEST), Err(ContactError::SameContact));
    assert_eq!(rejected_field(merge(&full, &other, &map(&[]), REQUEST)), "members");
    assert_eq!(rejected_field(merge(&other, &full, &map(&[]), REQUEST)), "members");
    assert_eq!(split(&full, id(0), REQUEST), Err(ContactError::NotMerged));
    assert_eq!(split(&full, id(17), REQUEST), Err(ContactError::NotMerged));
}

#[test]
fn an_edit_applies_to_what_staff_see_of_a_merged_contact() {
    let mut rows = ProfileRows::from_contacts(&[
        contact_with(1, &[("city", "Bonn")]),
        contact_with(2, &[("city", "Rome"), ("pet", "cat")]),
    ]);
    rows.merge(1, 2, &[("city", "Rome")]);
    let merged = rows.read(1);
    let change = Edit {
        set: map(&[("city", "Oslo")]),
        remove: vec!["pet".into()],
        remove_identifiers: vec![email("2@example.com")],
        remove_tags: vec!["tag2".into()],
        ..Edit::default()
    };
    let current = merged.version();
    assert_eq!(
        edit::apply_edit(&merged, current - 1, &change),
        Err(ContactError::VersionConflict { current })
    );
    let edited = edit::apply_edit(&merged, current, &change).unwrap();
    assert_eq!(edited.attributes(), map(&[("city", "Oslo")]));
    assert_eq!(
        (edited.identifiers(), edited.tags()),
        (vec![email("1@example.com")], vec!["tag1".to_owned()])
    );
    assert_eq!((edited.version(), &edited.members()[0].origin), (current + 1, &None));
}

#[test]
fn a_corrected_name_replaces_the_one_that_staff_set_before() {
    let mut known = contact_with(1, &[("name", "An Le")]);
    known.update_profile(id(1), |profile| profile.add_name(Some("Annie")));
    let change = Edit { set: map(&[("name", "Ann Lee")]), ..Edit::default() };
    assert_eq!(edit::apply_edit(&known, known.version(), &change).unwrap().names(), ["Ann Lee", "Annie"]);
}

#[test]
fn limits_apply_to_the_result_of_an_edit() {
    let known = contact_with(1, &[("bio", &"x".repeat(8_000))]);
    let apply = |change: Edit| rejected_field(edit::apply_edit(&known, known.version(), &change));
    let names = |count: usize| (0..count).map(|number| format!("n{number}")).collect::<Vec<_>>();
    assert_eq!(apply(Edit { set: map(&[("more", &"x".repeat(300))]), ..Edit::default() }), "set");
    assert_eq!(apply(Edit { add_tags: names(limits::TAGS_MAX), ..Edit::default() }), "add_tags");
    let add_identifiers =
        names(limits::IDENTIFIERS_MAX).iter().map(|name| email(&format!("{name}@example.com"))).collect();
    assert_eq!(apply(Edit { add_identifiers, ..Edit::default() }), "add_identifiers");

    let mut tagged = known.clone();
    let visit =
        LinkedSession { session: SessionId([1; 16]), verified: true, supplied: SuppliedValues::default() };
    tagged.change_tags_for(
        id(1),
        &visit,
        &ContactTagChange { seq: Seq(1), add: names(20), remove: Vec::new() },
    );
    assert_eq!(tagged.survivor().tags.len(), limits::TAGS_MAX, "a flow's further tags are dropped");
}

#[test]
fn malformed_changes_name_their_field() {
    let now = Time(1_800_000_000_000);
    let note = |text: &str| Change::AddNote { contact: id(1), unit: "shop".into(), text: text.into() };
    let call = NewItem {
        unit: "shop".into(),
        kind: "call".into(),
        at: None,
        title: "Call".into(),
        text: None,
        url: None,
    };
    let item = |item| Change::AddItem { identifiers: vec![email("a@example.com")], item };
    assert_eq!(item(call.clone()).validate(now), Ok(()));
    for (change, field) in [
        (note(" \n"), "text"),
        (note(&"x".repeat(limits::NOTE_BYTES_MAX + 1)), "text"),
        (
            Change::AddItem { identifiers: vec![email("a@example.com"); 33], item: call.clone() },
            "identifiers",
        ),
        (item(NewItem { url: Some("javascript:alert(1)".into()), ..call.clone() }), "url"),
        (item(NewItem { at: Some(now.plus(100_000_000)), ..call.clone() }), "at"),
        (item(NewItem { kind: String::new(), ..call }), "kind"),
        (Change::Merge { contact: id(1), from: id(2), chosen_attributes: map(&[("a\nb", "c")]) }, "values"),
    ] {
        assert_eq!(rejected_field(change.validate(now)), field);
    }
}
