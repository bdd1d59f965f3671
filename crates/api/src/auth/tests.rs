//! Tests of tokens, API keys, signed identities and passwords.

use std::collections::BTreeMap;

use holdfast_api_types::errors::Code;
use holdfast_base::types::{AgentId, PartyId, SessionId, Time};
use holdfast_config::center::{ApiKey, Center, Service, StaffRole, Texts, Timers};

use super::password::Passwords;
use super::token::{Claim, Signer, customers_key};
use super::{bearer, identity, keys};

const LATER: Time = Time(2_000);

fn claims() -> Vec<Claim> {
    let session = SessionId([7; 16]);
    vec![
        Claim::Customer { session, party: PartyId(3) },
        Claim::Staff {
            agent: AgentId("ann".into()),
            device: "desk".into(),
            sign_in_fingerprint: 9,
            renewable_until: None,
        },
        Claim::Invitation { session, nick: None },
        Claim::Invitation { session, nick: Some("Zoë 👋".into()) },
    ]
}

#[test]
fn a_token_returns_its_claim_until_it_expires() {
    let signer = Signer::new(&[1; 32]);
    for claim in claims() {
        let token = signer.sign(&claim, LATER);
        assert!(token.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-' || b == b'_'));
        assert_eq!(signer.verify(&token, Time(1_999)), Ok((claim, LATER)));
        assert_eq!(signer.verify(&token, LATER), Err(Code::TokenExpired));
    }
}

#[test]
fn a_modified_foreign_or_truncated_token_is_rejected() {
    let signer = Signer::new(&[1; 32]);
    let token = signer.sign(&claims()[0], LATER);
    assert_eq!(Signer::new(&[2; 32]).verify(&token, Time(0)), Err(Code::TokenInvalid));
    for at in 0..token.len() {
        let mut bytes = token.clone().into_bytes();
        bytes[at] = if bytes[at] == b'A' { b'B' } else { b'A' };
        assert_eq!(
            signer.verify(&String::from_utf8(bytes).unwrap(), Time(0)),
            Err(Code::TokenInvalid),
            "at {at}"
        );
        assert_eq!(signer.verify(&token[..at], Time(0)), Err(Code::TokenInvalid), "cut at {at}");
    }
    assert_eq!(signer.verify(&"A".repeat(100_000), Time(0)), Err(Code::TokenInvalid));
}

#[test]
fn the_customer_key_neither_signs_nor_verifies_staff_tokens() {
    let node = Signer::new(&[1; 32]);
    let edge = Signer::for_customers(&customers_key(&[1; 32]));
    for claim in claims() {
        let is_staff = matches!(claim, Claim::Staff { .. });
        let good = if is_staff { Err(Code::TokenInvalid) } else { Ok((claim.clone(), LATER)) };
        assert_eq!(node.verify(&edge.sign(&claim, LATER), Time(0)), good, "made by an edge: {claim:?}");
        assert_eq!(edge.verify(&node.sign(&claim, LATER), Time(0)), good, "shown to an edge: {claim:?}");
    }
    let next = Signer::new(&[2; 32]);
    edge.set_customer_key(&customers_key(&[2; 32]));
    assert_eq!(edge.verify(&next.sign(&claims()[0], LATER), Time(0)), Ok((claims()[0].clone(), LATER)));
    assert_eq!(edge.verify(&node.sign(&claims()[0], LATER), Time(0)), Err(Code::TokenInvalid));
}

#[test]
fn debug_output_of_a_claim_omits_its_fields() {
    for claim in claims() {
        assert!(!format!("{claim:?}").contains(|c: char| c.is_ascii_digit()));
    }
}

#[test]
fn a_browser_sends_its_token_as_a_websocket_subprotocol() {
    let mut headers = axum::http::HeaderMap::new();
    headers.insert("sec-websocket-protocol", "holdfast.v1, bearer.abc-_1".parse().unwrap());
    assert_eq!(bearer::token(&headers), Some("abc-_1"));
    headers.insert("authorization", "Bearer other".parse().unwrap());
    assert_eq!(bearer::token(&headers), Some("other"));
}

#[test]
fn an_api_key_is_found_by_its_hash_only() {
    let hash = keys::hex(aws_lc_rs::digest::digest(&aws_lc_rs::digest::SHA256, b"hk_secret").as_ref());
    let key =
        ApiKey { hash, roles: vec![StaffRole::Supervisor], units: vec!["north".into()], ..ApiKey::default() };
    let center = Center { keys: BTreeMap::from([("crm".into(), key)]), ..Center::default() };
    assert_eq!(keys::find(&center, "hk_secret").map(|(name, _)| name), Some("crm"));
    assert!(keys::find(&center, "hk_secreT").is_none());
}

fn service(identity_key: Option<&str>) -> Service {
    Service {
        unit: "north".into(),
        queue: "q".into(),
        greeting: None,
        hours: None,
        at_closing: holdfast_config::center::AtClosing::default(),
        dispositions: vec![],
        anonymous: false,
        timers: Timers::default(),
        texts: Texts::default(),
        rate: holdfast_config::center::Rate::default(),
        identity_key: identity_key.map(Into::into),
        ..Service::default()
    }
}

fn sign(secret: &[u8], claims: &serde_json::Value) -> String {
    let key = jsonwebtoken::EncodingKey::from_secret(secret).expect("a key");
    jsonwebtoken::encode(&jsonwebtoken::Header::default(), claims, &key).unwrap()
}

#[test]
fn an_identity_is_accepted_only_with_the_services_key_and_before_it_expires() {
    let good = sign(b"shared", &serde_json::json!({"sub": "customer-7", "exp": 100}));
    let with = service(Some("shared"));
    assert_eq!(identity::verify(&with, &good, Time(99_000)).unwrap(), "customer-7");
    assert_eq!(identity::verify(&with, &good, Time(160_000)).unwrap_err().code, Code::IdentityInvalid);
    assert!(identity::verify(&service(Some("other")), &good, Time(0)).is_err());
    assert!(identity::verify(&service(None), &good, Time(0)).is_err());
    let endless = sign(b"shared", &serde_json::json!({"sub": "customer-7"}));
    assert!(identity::verify(&with, &endless, Time(0)).is_err());
    assert!(identity::verify(&with, "eyJhbGciOiJub25lIn0.eyJzdWIiOiJ4IiwiZXhwIjo5OTl9.", Time(0)).is_err());
}

/// RFC 7519: a NumericDate may have a fraction, and clocks may differ by a little.
#[test]
fn identity_times_allow_fractions_and_clock_skew() {
    let with = service(Some("shared"));
    let verified = |claims: serde_json::Value, now: u64| {
        identity::verify(&with, &sign(b"shared", &claims), Time(now)).map_err(|problem| problem.detail)
    };
    let good = |claims, now| assert_eq!(verified(claims, now), Ok("c".to_owned()));
    good(serde_json::json!({"sub": "c", "exp": 1_900_000_000.5}), 1_900_000_000_000);
    good(serde_json::json!({"sub": "c", "exp": 1.9e9, "nbf": 1_700_000_000.25}), 1_800_000_000_000);
    good(serde_json::json!({"sub": "c", "exp": 1_000, "nbf": 101}), 100_000);
    good(serde_json::json!({"sub": "c", "exp": 100}), 159_999);
    let late = verified(serde_json::json!({"sub": "c", "exp": 100.5}), 175_500).unwrap_err();
    assert_eq!(late, "the identity has been expired for 75 seconds by this server's clock");
    let early = verified(serde_json::json!({"sub": "c", "exp": 1_000, "nbf": 200}), 100_000).unwrap_err();
    assert_eq!(early, "the identity is not valid for another 100 seconds by this server's clock");
}

#[tokio::test]
async fn a_password_is_verified_and_never_matches_an_unknown_agent() {
    use argon2::password_hash::PasswordHasher as _;
    let hash = argon2::Argon2::default().hash_password(b"right").unwrap().to_string();
    let passwords = Passwords::default();
    assert!(passwords.verify(Some(hash.clone()), "right".into()).await.unwrap());
    assert!(!passwords.verify(Some(hash), "wrong".into()).await.unwrap());
    assert!(!passwords.verify(None, "right".into()).await.unwrap());
}
