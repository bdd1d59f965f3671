//! Every entry point reads a customer number, an email address and a phone number in the same way.

use std::collections::BTreeSet;

use serde_json::json;

use super::search::{add_contact, found_contacts};
use super::{contact_of, customer, get, post, start};
use crate::support::wait::until;

#[tokio::test]
async fn placeholders_do_not_link_unrelated_customers() {
    let (node, staff) = start().await;
    let numbers = ["n/a", "none", "?", "-", "000", "(null)", "k. A.", "XXX", "4,91512E+11"];
    for (case, number) in numbers.into_iter().enumerate() {
        let address = |name: &str| format!("{name}{case}@example.com");
        let known = add_contact(&staff, "Ida", &[("customer", number), ("email", &address("ida"))]).await;
        let chat = customer(&node, "support", json!({"customer": number, "email": address("jo")})).await;
        assert_ne!(contact_of(&staff, &chat.session).await, known, "{number}");
    }
    let ida = add_contact(&staff, "Ida", &[("email", "na@na.com"), ("phone", "0171 3920071")]).await;
    assert_ne!(add_contact(&staff, "Jo", &[("email", "na@na.com"), ("phone", "0171 3920072")]).await, ida);
}

#[tokio::test]
async fn a_request_with_only_a_placeholder_gets_a_contact_of_its_own() {
    let (node, staff) = start().await;
    let identify = format!("/v1/sessions/{}/identify", customer(&node, "support", json!({})).await.session);
    let mut contacts = BTreeSet::new();
    for (kind, value) in [("customer", "N/A"), ("customer", "n/a"), ("phone", "+1 999 999 9999")] {
        for (path, mut body) in [
            ("/v1/contacts", json!({"attributes": {"name": "Ida"}})),
            ("/v1/contacts/items", json!({"kind": "call", "title": "Call"})),
            (identify.as_str(), json!({})),
        ] {
            body["id"] = json!(format!("request-{}", contacts.len()));
            body["identifiers"] = json!([{"kind": kind, "value": value}]);
            let contact = post(&staff, path, body.clone()).await.ok_json()["contact_id"].clone();
            assert_eq!(post(&staff, path, body).await.ok_json()["contact_id"], contact, "a retry of {path}");
            let contact = contact.as_str().expect("an id").to_owned();
            assert_eq!(get(&staff, &format!("/v1/contacts/{contact}")).await["duplicates"], json!([]));
            assert!(contacts.insert(contact), "{value} joins two people in {path}");
        }
    }
    assert_eq!(found_contacts(&staff, "/v1/contacts", "ida").await.len(), 3);
    assert_eq!(
        post(&staff, "/v1/contacts", json!({"identifiers": []})).await.error_code(),
        "malformed_field"
    );
}

#[tokio::test]
async fn words_in_place_of_a_customer_number_do_not_outweigh_an_address() {
    let (node, staff) = start().await;
    let chat = async |number: &str, address: &str| {
        let chat = customer(&node, "support", json!({"customer": number, "email": address})).await;
        contact_of(&staff, &chat.session).await
    };
    let known = add_contact(&staff, "Kim", &[("customer", "kimlee"), ("email", "kim@example.com")]).await;
    assert_ne!(chat("no idea", "ida@example.com").await, chat("no idea", "jo@example.com").await);
    assert_eq!(chat("no idea", "kim@example.com").await, known);
    assert_eq!(chat("kimlee", "new@example.com").await, known, "staff entered this one");
    assert_eq!(found_contacts(&staff, "/v1/contacts", "kim@example.com.").await, [known]);
}

#[tokio::test]
async fn a_customer_number_with_many_email_addresses_is_logged() {
    let (node, staff) = start().await;
    for address in ["ida@example.com", "jo@example.com", "kim@example.com"] {
        let chat = customer(&node, "support", json!({"customer": "99999", "email": address})).await;
        contact_of(&staff, &chat.session).await;
    }
    until("the warning", || async { node.log().contains("many email addresses").then_some(()) }).await;
}

#[tokio::test]
async fn all_forms_of_an_identifier_lead_to_one_contact() {
    let (node, staff) = start().await;
    for (kind, stored, typed) in [
        ("customer", "31,688", "31688"),
        ("customer", "31689", "31689.0"),
        ("customer", "31690.0", "31.690"),
        ("customer", "1031691", "1'031'691"),
        ("email", "nan@example.com", "Nan Lee <Nan@example.com>"),
        ("phone", "+55 21 8765-0177", "+55 21 98765-0177"),
        ("phone", "+55 21 98765-0178", "552187650178"),
        ("phone", "+52 55 5555 0123", "+52 1 55 5555 0123"),
        ("phone", "0171 3920055", "491713920055"),
        ("phone", "0171 3920056", "1713920056.0"),
        ("phone", "+44 20 7946 0018", "442079460018"),
        ("phone", "+33 6 39 98 12 34", "0033639981234"),
        ("phone", "030 23125007", "3023125007"),
        // Release 0.3 stored each of these typed numbers (third column) in the form in the second column.
        ("phone", "+49491713920057", "491713920057"),
        ("phone", "+49447400123457", "447400123457"),
    ] {
        let contact = add_contact(&staff, "Ida", &[(kind, stored)]).await;
        assert_eq!(found_contacts(&staff, "/v1/contacts", typed).await, [contact.as_str()], "{typed}");
        let chat = customer(&node, "support", json!({kind: typed})).await;
        assert_eq!(contact_of(&staff, &chat.session).await, contact, "{typed}");
    }
}

#[tokio::test]
async fn similar_identifiers_stay_apart() {
    let (_node, staff) = start().await;
    for (kind, one, other) in [
        ("customer", "31.68", "3168"),
        ("customer", "7.000", "7"),
        ("customer", "0042", "42"),
        ("phone", "+55 21 3333-0177", "+55 21 93333-0177"),
        ("phone", "+54 11 5550-1987", "+54 9 11 5550-1987"),
        ("phone", "+1 512 345 6789", "15123456789"),
    ] {
        let first = add_contact(&staff, "Ida", &[(kind, one)]).await;
        assert_ne!(add_contact(&staff, "Jo", &[(kind, other)]).await, first, "{other}");
    }
}
