//! An account at each provider, and its signature for any body, so that inputs reach the parsers.

use aws_lc_rs::cipher::{AES_256, EncryptingKey, EncryptionContext, UnboundCipherKey};
use aws_lc_rs::digest::{SHA1_FOR_LEGACY_USE_ONLY, digest};
use base64::prelude::{BASE64_STANDARD, BASE64_URL_SAFE_NO_PAD, Engine as _};
use holdfast_channel_adapters::messenger::{Messenger, Network};
use holdfast_channel_adapters::signature::{hex, hmac_sha1, hmac_sha256};
use holdfast_channel_adapters::{
    ChannelAdapter, Context, RawRequest, Secret, Time, apple, open, telegram, twilio, wechat, whatsapp, x,
};

const NOW: u64 = 1_700_000_000;
const URL: &str = "https://example.com/main";
const ID: &str = "100";
const KEY: [u8; 32] = [0; 32];
/// The Base64 of [`KEY`].
const SECRET: &str = "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";

/// An adapter, and a request that it must accept as authentic.
pub type SignedRequest = (Box<dyn ChannelAdapter>, RawRequest);

pub const SIGNERS: [fn(&[u8]) -> SignedRequest; 8] =
    [apple, messenger, open, telegram, twilio, wechat, whatsapp, x];

pub fn context() -> Context {
    let now = Time::from_seconds(NOW);
    let webhook_url = URL.to_owned();
    Context { now, webhook_url, token: Some(SECRET.into()), random: [7; 32] }
}

fn secrets() -> Vec<Secret> {
    vec![SECRET.into()]
}

fn post(body: &[u8], header: &'static str, value: &str) -> RawRequest {
    let method = "POST".parse().expect("a method");
    let mut request = RawRequest { method, body: body.to_vec().into(), ..RawRequest::default() };
    request.headers.insert(header, value.parse().expect("ASCII"));
    request
}

fn with_hub_signature(body: &[u8]) -> RawRequest {
    post(body, "x-hub-signature-256", &format!("sha256={}", hex(&hmac_sha256(SECRET.as_bytes(), body))))
}

pub fn apple(body: &[u8]) -> SignedRequest {
    let claims = format!(r#"{{"aud":"{ID}","iat":{NOW}}}"#);
    let token = [r#"{"alg":"HS256"}"#, &claims].map(|part| BASE64_URL_SAFE_NO_PAD.encode(part)).join(".");
    let signature = BASE64_URL_SAFE_NO_PAD.encode(hmac_sha256(&KEY, token.as_bytes()));
    let adapter =
        apple::Apple { api_url: URL.into(), msp_id: ID.into(), business_id: ID.into(), secrets: secrets() };
    (Box::new(adapter), post(body, "authorization", &format!("Bearer {token}.{signature}")))
}

/// Instagram has the same parser.
pub fn messenger(body: &[u8]) -> SignedRequest {
    let adapter = Messenger {
        network: Network::Facebook,
        api_url: URL.into(),
        account_id: ID.into(),
        token: SECRET.into(),
        app_secrets: secrets(),
        has_human_agent_tag: false,
    };
    (Box::new(adapter), with_hub_signature(body))
}

pub fn open(body: &[u8]) -> SignedRequest {
    let adapter = open::OpenChannel {
        channel_name: ID.into(),
        outbound_url: URL.into(),
        signature: open::SignatureScheme::GenesysCloud,
        secrets: secrets(),
        native_content: Vec::new(),
        text_chars_max: 4_000,
        has_receipts: true,
    };
    (Box::new(adapter), with_hub_signature(body))
}

pub fn telegram(body: &[u8]) -> SignedRequest {
    let secret = hex(&hmac_sha256(SECRET.as_bytes(), b"holdfast webhook secret"));
    let adapter = telegram::Telegram { api_url: URL.into(), token: SECRET.into() };
    (Box::new(adapter), post(body, "x-telegram-bot-api-secret-token", &secret))
}

pub fn twilio(body: &[u8]) -> SignedRequest {
    let fields: std::collections::BTreeMap<_, _> = form_urlencoded::parse(body).collect();
    let signed = fields.iter().fold(URL.to_owned(), |text, (name, value)| text + name + value);
    let signature = BASE64_STANDARD.encode(hmac_sha1(SECRET.as_bytes(), signed.as_bytes()));
    let body = form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish();
    let adapter = twilio::Twilio {
        api_url: URL.into(),
        account_sid: ID.into(),
        auth_tokens: secrets(),
        from: "+15550100123".into(),
        messaging_service_sid: None,
        api_key: None,
        has_mms: true,
    };
    (Box::new(adapter), post(body.as_bytes(), "x-twilio-signature", &signature))
}

pub fn wechat(document: &[u8]) -> SignedRequest {
    let mut bytes = [&[0; 16][..], &(document.len() as u32).to_be_bytes(), document, ID.as_bytes()].concat();
    let padding = 32 - bytes.len() % 32;
    bytes.resize(bytes.len() + padding, padding as u8);
    let key = UnboundCipherKey::new(&AES_256, &KEY).and_then(EncryptingKey::cbc).expect("a key");
    key.less_safe_encrypt(&mut bytes, EncryptionContext::Iv128([0_u8; 16].into())).expect("whole blocks");
    let encrypted = BASE64_STANDARD.encode(bytes);
    let timestamp = NOW.to_string();
    let mut parts = [SECRET, &timestamp, "n", &encrypted];
    parts.sort_unstable();
    let signature = hex(digest(&SHA1_FOR_LEGACY_USE_ONLY, parts.concat().as_bytes()).as_ref());
    let query = format!("timestamp={NOW}&nonce=n&encrypt_type=aes&msg_signature={signature}");
    let body = format!("<xml><Encrypt>{encrypted}</Encrypt></xml>");
    let adapter = wechat::WeChat {
        api_url: URL.into(),
        app_id: ID.into(),
        account_id: ID.into(),
        app_secret: SECRET.into(),
        signing_token: SECRET.into(),
        aes_keys: secrets(),
    };
    (Box::new(adapter), RawRequest { query, ..post(body.as_bytes(), "content-type", "text/xml") })
}

pub fn whatsapp(body: &[u8]) -> SignedRequest {
    let adapter = whatsapp::WhatsApp {
        api_url: URL.into(),
        business_account_id: ID.into(),
        phone_number_id: ID.into(),
        token: SECRET.into(),
        app_secrets: secrets(),
    };
    (Box::new(adapter), with_hub_signature(body))
}

pub fn x(body: &[u8]) -> SignedRequest {
    let signature = format!("sha256={}", BASE64_STANDARD.encode(hmac_sha256(SECRET.as_bytes(), body)));
    let adapter = x::X {
        api_url: URL.into(),
        user_id: ID.into(),
        consumer_key: SECRET.into(),
        consumer_secrets: secrets(),
        token: SECRET.into(),
        token_secret: SECRET.into(),
    };
    (Box::new(adapter), post(body, "x-twitter-webhooks-signature", &signature))
}
