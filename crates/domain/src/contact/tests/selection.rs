//! Which contact a set of identifiers selects, and what it adds to that contact.

use holdfast_base::types::ContactId;

use super::{ProfileRows, contact, email, id, phone};
use crate::contact::matching::{add_identifiers, select};
use crate::contact::{Contact, Identifier, limits};

fn selected(identifiers: &[Identifier], candidates: &[Contact]) -> Option<(ContactId, bool)> {
    select(identifiers, candidates).map(|found| (found.profile, found.verified))
}

#[test]
fn the_strongest_identifier_with_candidates_decides() {
    let mail = email("ann@example.com");
    let number = phone("+49301234567");
    let candidates = [contact(1, std::slice::from_ref(&number)), contact(2, std::slice::from_ref(&mail))];
    assert_eq!(selected(&[mail, number.clone()], &candidates), Some((id(2), false)));
    assert_eq!(selected(&[email("new@example.com"), number], &candidates), Some((id(1), false)));
    assert_eq!(selected(&[email("new@example.com")], &candidates), None);
}

#[test]
fn two_people_with_one_phone_stay_apart() {
    let family = phone("+49301234567");
    let ann = contact(1, &[email("ann@example.com"), family.clone()]);
    let ben = contact(2, &[email("ben@example.com"), family.clone()]);
    assert_eq!(selected(&[email("ben@example.com"), family.clone()], std::slice::from_ref(&ann)), None);
    let only_phone = [family.clone()];
    assert_eq!(selected(&only_phone, std::slice::from_ref(&ann)), Some((id(1), false)));
    assert_eq!(selected(&only_phone, &[ann.clone(), ben.clone()]), None, "it could be either");
    assert_eq!(selected(&only_phone, &[ann, contact(3, &[family]), ben]), Some((id(3), false)));
}

#[test]
fn an_identity_of_another_realm_does_not_contradict() {
    let mail = email("ann@example.com");
    let known = [contact(1, &[Identifier::identity("shop", "7"), mail.clone()])];
    assert_eq!(selected(&[Identifier::identity("shop", "8"), mail.clone()], &known), None);
    assert_eq!(selected(&[Identifier::identity("bank", "8"), mail], &known), Some((id(1), false)));
    assert_eq!(selected(&[Identifier::identity("shop", "7")], &known), Some((id(1), true)));
}

#[test]
fn a_typed_email_never_leads_to_a_verified_link() {
    let typed = [Identifier::identity("shop", "stranger"), email("ann@example.com")];
    let mut ann = contact(1, &typed[1..]);
    for _ in 0..2 {
        assert_eq!(selected(&typed, std::slice::from_ref(&ann)), Some((id(1), false)));
        add_identifiers(&mut ann, id(1), &typed, false);
    }
    assert_eq!(ann.identifiers().iter().map(|held| held.verified).collect::<Vec<_>>(), [false, false]);
}

#[test]
fn a_conversation_links_to_the_member_that_matched() {
    let first = email("a@example.com");
    let second = email("b@example.com");
    let mut rows =
        ProfileRows::from_contacts(&[contact(1, &[first]), contact(2, std::slice::from_ref(&second))]);
    rows.merge(1, 2, &[]);
    let mut merged = rows.read(1);
    let identifiers = [second, phone("+49301234567")];
    assert_eq!(selected(&identifiers, std::slice::from_ref(&merged)), Some((id(2), false)));
    add_identifiers(&mut merged, id(2), &identifiers, false);
    assert_eq!(merged.members()[0].identifiers, identifiers);
    assert_eq!(merged.survivor().identifiers.len(), 1);
}

#[test]
fn identifiers_beyond_the_limit_are_not_kept() {
    let many: Vec<Identifier> = (0..40).map(|number| email(&format!("{number}@example.com"))).collect();
    let mut known = contact(1, &[]);
    add_identifiers(&mut known, id(1), &many, false);
    assert_eq!(known.identifiers(), many[..limits::IDENTIFIERS_MAX]);
}
