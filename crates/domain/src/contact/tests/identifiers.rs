//! Which values identify a customer, and in which form.

use holdfast_config::center::{Center, Source, parse};

use super::{email, map, phone};
use crate::contact::{
    Identifier, IdentifierKind, IdentifierPolicy, InvalidIdentifier, names, search_identifiers,
};

fn center(contacts: &str) -> Center {
    let text = format!(
        r#"
[contacts]
{contacts}
[mask.code]
pattern = "K-[0-9]+"
replace = "[hidden]"
[unit.shop]
title = "Shop"
[queue.desk]
unit = "shop"
[service.web]
unit = "shop"
queue = "desk"
masks = ["card", "iban", "code"]
[service.app]
unit = "shop"
queue = "desk"
identity_realm = "web"
phone_region = "GB"
"#
    );
    parse(&[Source { name: "center.toml", text: &text }]).map_err(|problems| format!("{problems:?}")).unwrap()
}

fn values(identifiers: &[Identifier]) -> Vec<&str> {
    identifiers.iter().map(|identifier| identifier.value.as_str()).collect()
}

#[test]
fn attributes_are_normalized_and_listed_strongest_first() {
    let attributes = map(&[
        ("phone", "+49 30 1234567"),
        ("mail", " Ann.Lee+Shop@Example.COM\u{a0}"),
        ("customer", "ＡＢ-17"),
        ("name", "Ann Lee"),
    ]);
    let found = IdentifierPolicy::new(&center(""), Some("web")).identifiers(&attributes, Some("Sub-1"));
    assert_eq!(values(&found), ["Sub-1", "ab-17", "ann.lee+shop@example.com", "+49301234567"]);
    assert_eq!(found.iter().map(|one| one.verified).collect::<Vec<_>>(), [true, false, false, false]);

    let reordered = center(r#"identify = ["phone", "email"]"#);
    let found = IdentifierPolicy::new(&reordered, Some("web")).identifiers(&attributes, Some("Sub-1"));
    assert_eq!(values(&found), ["+49301234567", "ann.lee+shop@example.com"]);
}

#[test]
fn an_identity_is_scoped_by_the_realm_of_its_service() {
    let center = center("");
    let identity =
        |service| IdentifierPolicy::new(&center, Some(service)).identifiers(&map(&[]), Some("7")).remove(0);
    assert!(identity("web").is_same(&identity("app")));
    assert!(!identity("web").is_same(&identity("removed")));
}

#[test]
fn a_service_reads_national_numbers_in_its_own_region() {
    let center = center(r#"phone_region = "DE""#);
    let read =
        |service| IdentifierPolicy::new(&center, Some(service)).parse(IdentifierKind::Phone, "020 7946 0018");
    assert_eq!((read("app"), read("web")), (Ok(phone("+442079460018")), Ok(phone("+492079460018"))));
    let searched = search_identifiers(&center, Some(IdentifierKind::Phone), "020 7946 0018");
    assert_eq!(values(&searched), ["+492079460018", "+442079460018"]);
}

#[test]
fn unusable_values_identify_nobody() {
    use IdentifierKind::{CustomerNumber, Email, Identity, Phone};
    let center = center(r#"ignore = ["None@example.com", "+49 30 0000000"]"#);
    let policy = IdentifierPolicy::new(&center, None);
    for (kind, typed, why) in [
        (Email, "ann", InvalidIdentifier::Email),
        (Email, "@example.com", InvalidIdentifier::Email),
        (Email, "a@b@example.com", InvalidIdentifier::Email),
        (Email, "a**@example.com", InvalidIdentifier::Masked),
        (Email, " none@EXAMPLE.com", InvalidIdentifier::Ignored),
        (CustomerNumber, "[hidden]", InvalidIdentifier::Masked),
        (CustomerNumber, " \u{200b}", InvalidIdentifier::Placeholder),
        (CustomerNumber, &"7".repeat(321), InvalidIdentifier::Length),
        (Phone, "030 1234567", InvalidIdentifier::Phone),
        (Phone, "+49300000000", InvalidIdentifier::Ignored),
        (Identity, "7", InvalidIdentifier::KindNotEnterable),
    ] {
        assert_eq!(policy.parse(kind, typed), Err(why), "{typed}");
    }
    let attributes = map(&[("email", "n/a"), ("mail", "ann@example.com"), ("phone", "ask me")]);
    assert_eq!(policy.identifiers(&attributes, None), [email("ann@example.com")]);
    assert_eq!(policy.parse_removal(Email, "None@example.com"), Ok(email("none@example.com")));
}

#[test]
fn the_identifiers_of_a_request_are_sorted_and_unique() {
    use IdentifierKind::{Email, Phone};
    let typed = [(Phone, "+49 30 1234567"), (Email, "A@example.com"), (Email, "a@example.com")];
    let parsed = IdentifierPolicy::new(&center(""), None).parse_all(typed);
    assert_eq!(parsed, Ok(vec![email("a@example.com"), phone("+49301234567")]));
}

#[test]
fn a_search_term_is_tried_as_each_kind() {
    let center = center("");
    let kinds =
        |kind, typed| search_identifiers(&center, kind, typed).iter().map(|one| one.kind).collect::<Vec<_>>();
    assert_eq!(kinds(None, "A@example.com"), [IdentifierKind::CustomerNumber, IdentifierKind::Email]);
    assert_eq!(kinds(Some(IdentifierKind::Phone), "+49 30 1234567"), [IdentifierKind::Phone]);
    assert_eq!(kinds(Some(IdentifierKind::Email), "Ann"), []);
}

#[test]
fn a_number_is_also_found_in_its_other_form() {
    for (one, other) in [
        ("+5511961234567", "+551161234567"),
        ("+5215512345678", "+525512345678"),
        ("+5491123456789", "+541123456789"),
    ] {
        let held = |value: &str| Identifier { verified: false, ..Identifier::provider_phone(value) };
        assert!(Identifier::provider_phone(&one[1..]).matches_stored(&held(other)), "{one}");
        assert!(Identifier::provider_phone(other).matches_stored(&held(one)), "{other}");
        assert_eq!(held(one).matches_stored(&held(other)), !one.starts_with("+54"), "{one}");
    }
    // A Brazilian fixed line, and a country without a second form.
    assert_eq!(Identifier::provider_phone("+551123456789").alternative_number(), None);
    assert_eq!(Identifier::provider_phone("+4915123456789").alternative_number(), None);
}

#[test]
fn names_match_by_whole_words() {
    assert_eq!(names::index_terms("Ann-Marie  LEE"), ["ann marie lee", "ann", "marie", "lee"]);
    assert!(names::matches("Ann-Marie Lee", "lee, ann"));
    assert!(!names::matches("Ann-Marie Lee", "an"));
    assert!(!names::matches("Ann-Marie Lee", " "));
    assert_eq!(names::stored_form("Ann ****"), None);
}
