//! Push requests as a service or a browser reads them, and the classification of responses.

use aws_lc_rs::encoding::AsDer as _;
use aws_lc_rs::signature::{self, EcdsaKeyPair, KeyPair as _, UnparsedPublicKey};
use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use holdfast_channel_adapters::push::web::{Subscription, VapidKey};
use holdfast_channel_adapters::push::{
    self, Credential, Notification, Outcome, Request, apns, custom, fcm, web,
};
use proptest::prelude::*;
use serde_json::{Value, json};
use web_push_native::p256::SecretKey;

const NOW: u64 = 1_800_000_000;
const AUTH: [u8; 16] = [9; 16];
const NOTIFICATION: Notification<'static> = Notification {
    session: "s1",
    service: "help",
    last_unread_seq: 12,
    unread_count: 2,
    title: "Help",
    body: "Hello\nthere",
};

fn pem(der: &[u8]) -> String {
    format!("-----BEGIN PRIVATE KEY-----\n{}\n-----END PRIVATE KEY-----\n", STANDARD.encode(der))
}

/// A private key in PEM, and its public key.
fn ec_key() -> (String, Vec<u8>) {
    let pair = EcdsaKeyPair::generate(&signature::ECDSA_P256_SHA256_FIXED_SIGNING).expect("a key");
    (pem(pair.to_pkcs8v1().expect("PKCS #8").as_ref()), pair.public_key().as_ref().to_vec())
}

/// The header and claims of a token whose signature is valid.
fn verified_jwt(
    token: &str,
    algorithm: &'static dyn signature::VerificationAlgorithm,
    key: &[u8],
) -> [Value; 2] {
    let decode = |text: &str| URL_SAFE_NO_PAD.decode(text).expect("base64url");
    let (signed, tag) = token.rsplit_once('.').expect("a signature");
    UnparsedPublicKey::new(algorithm, key)
        .verify(signed.as_bytes(), &decode(tag))
        .expect("a valid signature");
    let (header, claims) = signed.split_once('.').expect("two parts");
    [header, claims].map(|part| serde_json::from_slice(&decode(part)).expect("JSON"))
}

fn browser_key() -> SecretKey {
    SecretKey::from_slice(&[7; 32]).expect("a scalar")
}

fn subscribe(endpoint: &str) -> Result<Subscription, push::InvalidInput> {
    let hosts = ["push.example.com", "*.Notify.example.net", "127.0.0.1:8000"].map(String::from);
    let key = URL_SAFE_NO_PAD.encode(browser_key().public_key().to_sec1_bytes());
    Subscription::new(endpoint, &key, &STANDARD.encode(AUTH), &hosts)
}

fn bearer() -> Credential {
    Credential { authorization: "Bearer t".into(), renew_at_secs: 0 }
}

fn header<'a>(request: &'a Request, name: &str) -> &'a str {
    request.headers()[name].to_str().expect("ASCII")
}

fn body(request: &Request) -> Value {
    serde_json::from_slice(request.body()).expect("JSON")
}

fn decrypted(request: &Request) -> Value {
    let plain = web_push_native::decrypt(request.body().clone(), &browser_key(), &AUTH);
    serde_json::from_slice(&plain.expect("it decrypts")).expect("JSON")
}

#[test]
fn a_browser_decrypts_a_web_push_and_the_service_verifies_its_token() {
    let (private, public) = ec_key();
    let key = VapidKey::from_pem(&private).unwrap();
    assert_eq!(key.public_key(), URL_SAFE_NO_PAD.encode(&public));
    let stored = subscribe("https://push.example.com/send/abc?x=1").unwrap().address();
    let subscription = Subscription::from_address(&stored, &["push.example.com".into()]).unwrap();
    let credential = key.credential(&subscription.origin(), "mailto:ops@example.com", NOW).unwrap();
    let request = web::request(&subscription, &credential, &NOTIFICATION, "chat#x").unwrap();

    assert_eq!(request.uri(), "https://push.example.com/send/abc?x=1");
    assert_eq!([header(&request, "content-encoding"), header(&request, "ttl")], ["aes128gcm", "86400"]);
    assert_eq!(header(&request, "topic").len(), 32);
    let expected = json!({
        "session": "s1", "service": "help", "seq": 12, "unread": 2,
        "title": "Help", "body": "Hello there", "url": "chat#x",
    });
    assert_eq!(decrypted(&request), expected);
    let (token, sent_key) = header(&request, "authorization")["vapid t=".len()..].split_once(",k=").unwrap();
    assert_eq!(sent_key, key.public_key());
    let [_, claims] = verified_jwt(token, &signature::ECDSA_P256_SHA256_FIXED, &public);
    let expected =
        json!({ "aud": "https://push.example.com", "sub": "mailto:ops@example.com", "exp": NOW + 43_200 });
    assert_eq!(claims, expected);
}

#[test]
fn an_endpoint_must_be_on_an_allowed_host() {
    for endpoint in [
        "https://push.example.com/a",
        "https://PUSH.example.com:443/a",
        "https://eu.notify.example.net/a",
        "http://127.0.0.1:8000/a",
    ] {
        assert!(subscribe(endpoint).is_ok(), "{endpoint}");
    }
    for endpoint in [
        "http://push.example.com/a",
        "https://push.example.com:8443/a",
        "https://push.example.com.example.org/a",
        "https://push.example.com@example.org/a",
        "https://user@push.example.com/a",
        "https://example.org/push.example.com",
        "https://notify.example.net/a",
        "https://xnotify.example.net/a",
        "http://127.0.0.1:8001/a",
        "push.example.com",
        &format!("https://push.example.com/{}", "a".repeat(2_048)),
    ] {
        assert_eq!(subscribe(endpoint).err().map(|invalid| invalid.field), Some("endpoint"), "{endpoint}");
    }
    let stored = subscribe("https://push.example.com/a").unwrap().address();
    assert!(Subscription::from_address(&stored, &["other.example.com".into()]).is_err());
}

#[test]
fn invalid_keys_and_tokens_are_named() {
    let key = URL_SAFE_NO_PAD.encode(browser_key().public_key().to_sec1_bytes());
    let field = |p256dh: &str, auth: &str| {
        let hosts = ["push.example.com".to_owned()];
        Subscription::new("https://push.example.com/a", p256dh, auth, &hosts).err().map(|error| error.field)
    };
    assert_eq!(field(&URL_SAFE_NO_PAD.encode([4; 65]), ""), Some("keys.p256dh"));
    assert_eq!(field(&key, "c2hvcnQ"), Some("keys.auth"));
    assert_eq!(VapidKey::from_pem("secret").err().map(|error| error.field), Some("private_key"));
    assert_eq!(fcm::ServiceAccount::from_json("{}").err().map(|error| error.field), Some("account"));
    assert!(apns::check_token("../../0123456789abcdef").is_err());
    assert!(push::check_token("").is_err() && push::check_token("a b").is_err());
    assert!(push::check_token("dQw4:APA91b-_").is_ok());
}

#[test]
fn fcm_exchanges_a_signed_token_and_sends_strings_as_data() {
    let pair = aws_lc_rs::rsa::KeyPair::generate(aws_lc_rs::rsa::KeySize::Rsa2048).unwrap();
    let file = json!({
        "type": "service_account", "project_id": "shop", "client_email": "push@example.com",
        "private_key_id": "k1", "private_key": pem(pair.as_der().unwrap().as_ref()),
        "token_uri": "https://oauth.example.com/token",
    });
    let account = fcm::ServiceAccount::from_json(&file.to_string()).unwrap();
    let request = account.token_request(NOW).unwrap();
    assert_eq!(request.uri(), "https://oauth.example.com/token");
    let form: Vec<_> = form_urlencoded::parse(request.body()).collect();
    assert_eq!(form[0].1, "urn:ietf:params:oauth:grant-type:jwt-bearer");
    let [head, claims] =
        verified_jwt(&form[1].1, &signature::RSA_PKCS1_2048_8192_SHA256, pair.public_key().as_ref());
    assert_eq!(head["kid"], "k1");
    let expected = json!({
        "iss": "push@example.com", "aud": "https://oauth.example.com/token", "iat": NOW, "exp": NOW + 3_600,
        "scope": "https://www.googleapis.com/auth/firebase.messaging",
    });
    assert_eq!(claims, expected);

    let credential =
        fcm::parse_credential(200, br#"{"access_token":"ya29","expires_in":3600}"#, NOW).unwrap();
    assert_eq!(credential.renew_at_secs, NOW + 2_700);
    let request = account.request("https://fcm.example.com/", &credential, "device", &NOTIFICATION).unwrap();
    assert_eq!(request.uri(), "https://fcm.example.com/v1/projects/shop/messages:send");
    assert_eq!(header(&request, "authorization"), "Bearer ya29");
    let message = &body(&request)["message"];
    assert_eq!(message["token"], "device");
    assert_eq!(message["notification"], json!({ "title": "Help", "body": "Hello there" }));
    assert_eq!(message["data"], json!({ "session": "s1", "service": "help", "seq": "12", "unread": "2" }));
    assert_eq!(
        fcm::parse_credential(400, br#"{"error":"invalid_grant"}"#, NOW).err(),
        Some(Outcome::Unauthorized)
    );
    assert_eq!(fcm::parse_credential(503, b"", NOW).err(), Some(Outcome::Retry));
}

#[test]
fn apns_gets_an_alert_with_a_provider_token() {
    let (private_key, public) = ec_key();
    let app = apns::App {
        api_url: "https://apns.example.com",
        team_id: "TEAM",
        key_id: "KEY",
        private_key: &private_key,
        bundle_id: "com.example.shop",
    };
    let request = app.request(&app.credential(NOW).unwrap(), &"ab".repeat(32), &NOTIFICATION, NOW).unwrap();
    assert_eq!(request.uri().path(), format!("/3/device/{}", "ab".repeat(32)));
    let headers = ["apns-topic", "apns-push-type", "apns-collapse-id"].map(|name| header(&request, name));
    assert_eq!(headers, ["com.example.shop", "alert", "s1"]);
    let token = &header(&request, "authorization")["bearer ".len()..];
    let [head, claims] = verified_jwt(token, &signature::ECDSA_P256_SHA256_FIXED, &public);
    assert_eq!((&head["kid"], claims), (&json!("KEY"), json!({ "iss": "TEAM", "iat": NOW })));
    let payload = body(&request);
    assert_eq!(payload["aps"]["alert"], json!({ "title": "Help", "body": "Hello there" }));
    assert_eq!((&payload["seq"], &payload["unread"]), (&json!(12), &json!(2)));
}

#[test]
fn a_custom_gateway_gets_the_gms_form() {
    let sent = body(&custom::request("https://push.example.com", "d1", &NOTIFICATION).unwrap());
    assert_eq!((&sent["deviceId"], &sent["message"]), (&json!("d1"), &json!("Hello there")));
    let event = json!({ "chatId": "s1", "messages": [] });
    let sent = body(&custom::payload_request("https://push.example.com", "d1", &event).unwrap());
    assert_eq!(sent, json!({ "deviceId": "d1", "message": event }));
}

#[test]
fn only_an_unregistered_device_is_gone() {
    use Outcome::{CredentialExpired, DeviceGone, Rejected, Retry, Sent, Unauthorized};
    let statuses = [201, 400, 403, 404, 410, 413, 429, 503];
    assert_eq!(
        statuses.map(web::classify),
        [Sent, Rejected, Unauthorized, DeviceGone, DeviceGone, Rejected, Retry, Retry]
    );
    assert_eq!([200, 404, 410, 500].map(custom::classify), [Sent, Rejected, DeviceGone, Retry]);
    for (status, code, outcome) in [
        (404, Some("UNREGISTERED"), DeviceGone),
        (404, None, Rejected),
        (400, Some("INVALID_ARGUMENT"), Rejected),
        (401, None, CredentialExpired),
        (401, Some("THIRD_PARTY_AUTH_ERROR"), Rejected),
        (403, Some("SENDER_ID_MISMATCH"), Rejected),
        (403, None, Unauthorized),
        (429, Some("QUOTA_EXCEEDED"), Retry),
    ] {
        let error = json!({ "error": { "status": "OTHER", "details": [{}, { "errorCode": code }] } });
        assert_eq!(fcm::classify(status, error.to_string().as_bytes()), outcome, "{status} {code:?}");
    }
    for (status, reason, outcome) in [
        (410, "Unregistered", DeviceGone),
        (400, "BadDeviceToken", Rejected),
        (403, "ExpiredProviderToken", CredentialExpired),
        (403, "InvalidProviderToken", Unauthorized),
        (429, "TooManyRequests", Retry),
    ] {
        assert_eq!(apns::classify(status, json!({ "reason": reason }).to_string().as_bytes()), outcome);
    }
    assert_eq!(push::error_code(br#"{"reason":"BadTopic"}"#).as_deref(), Some("BadTopic"));
    assert_eq!(push::error_code(br#"{"error":"no device ab12"}"#), None);
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 24,
        failure_persistence: None,
        rng_seed: proptest::test_runner::RngSeed::Fixed(1),
        ..ProptestConfig::default()
    })]

    #[test]
    fn any_text_fits_into_a_payload(text in "(\"{3000}|[\\x00-\\x1f\"\\\\a👩‍👧é]{0,3000})") {
        let notification = Notification { title: &text, body: &text, ..NOTIFICATION };
        let subscription = subscribe("https://push.example.com/a").unwrap();
        let request = web::request(&subscription, &bearer(), &notification, &"u".repeat(1_000)).unwrap();
        prop_assert!(request.body().len() <= 4_096);
        prop_assert!(decrypted(&request)["body"].is_string());
    }
}
