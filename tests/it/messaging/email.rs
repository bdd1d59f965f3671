//! The stored form of an email. `tests/interop/email` tests the channel with real mail servers.

use std::collections::BTreeMap;

use holdfast::session::email;
use holdfast::store::codec::decode_event;
use holdfast::types::Seq;

#[test]
fn a_stored_email_keeps_its_fold_and_its_threading_headers() {
    let hex = include_str!("../../golden/email_v1.hex").split_whitespace().nth(1).unwrap();
    let row: Vec<u8> =
        (0..hex.len()).step_by(2).map(|at| u8::from_str_radix(&hex[at..at + 2], 16).unwrap()).collect();
    let event = decode_event(Seq(1), &row).unwrap();
    assert_eq!(event.what.new_text(), Some("New"));
    let facts: &BTreeMap<String, String> = &event.what.meta().unwrap().facts;
    let stored = [email::KIND, email::MESSAGE_ID, email::REFERENCES].map(|key| facts[key].as_str());
    assert_eq!(stored, [email::UNATTENDED, "b@example.com", "a@example.com"]);
}
