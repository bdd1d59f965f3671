//! The keys of each kind of channel.

use holdfast_base::limits;

use super::formats::{provider_id, rotating_secrets, sms_sender};
use crate::center::reader::formats::{
    Choice, Duration, Flag, HOUR_MS, Integer, List, SECOND_MS, Scalar, Text, secret, sorted, trim_secret,
};
use crate::center::reader::{Format, Input, Section, Table};
use crate::center::sections::integrations::credentials::{
    CREDENTIAL_BYTES_MAX, check_line, check_signing_secret, endpoint, key_id, secret_token, token,
};
use crate::center::values::Secret;

/// A partner system.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct Open {
    /// The partner's URL that receives outbound messages.
    #[key(endpoint(), required)]
    pub url: Secret,
    /// How both directions are signed: `standard` is Standard Webhooks, and the others suit middleware that was
    /// written for Genesys.
    #[key(Choice(&[
        ("standard", OpenSignature::Standard),
        ("genesys-cloud", OpenSignature::GenesysCloud),
        ("nexus", OpenSignature::Nexus),
    ]))]
    pub signature: OpenSignature,
    /// The shared secret, or the new and the old one during a rotation. For `standard` it is `whsec_` followed
    /// by 24 to 64 random bytes in Base64.
    #[key(rotating_secrets(open_secret()), name = "secret", required)]
    pub secrets: Vec<Secret>,
    /// The content that the partner displays itself. The rest is sent as text. By default only `files`.
    #[key(List(Choice(NATIVE_CONTENT)).refine(sorted), default = vec![NativeContent::Files])]
    pub content: Vec<NativeContent>,
    /// The longest text that the partner accepts, in characters. Longer messages are split.
    #[key(Integer(100..=32_768), default = 4_000)]
    pub max_length: u32,
    /// How long after a customer's message replies are accepted. By default there is no limit.
    #[key(Duration(SECOND_MS..=366 * 24 * HOUR_MS))]
    pub reply_window: Option<u64>,
    /// Whether the partner sends delivery receipts.
    #[key(Flag)]
    pub receipts: bool,
}

/// How requests of an `open` channel are signed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum OpenSignature {
    /// Standard Webhooks.
    #[default]
    Standard,
    /// `X-Hub-Signature-256`.
    GenesysCloud,
    /// `X-Hub-Signature`.
    Nexus,
}

/// Content that a partner can display.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NativeContent {
    Files,
    QuickReplies,
    List,
    Cards,
    Form,
    Time,
    Link,
    Typing,
}

const NATIVE_CONTENT: &[(&str, NativeContent)] = &[
    ("files", NativeContent::Files),
    ("quick_replies", NativeContent::QuickReplies),
    ("list", NativeContent::List),
    ("cards", NativeContent::Cards),
    ("form", NativeContent::Form),
    ("time", NativeContent::Time),
    ("link", NativeContent::Link),
    ("typing", NativeContent::Typing),
];

/// The credentials of a Meta app.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct MetaApp {
    /// The access token that sends messages.
    #[key(secret_token(CREDENTIAL_BYTES_MAX), required)]
    pub token: Secret,
    /// The app secret, which verifies webhooks; or the new and the old one during a rotation.
    #[key(rotating_secrets(secret_token(CREDENTIAL_BYTES_MAX)), name = "app_secret", required)]
    pub app_secrets: Vec<Secret>,
}

/// A WhatsApp phone number.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Whatsapp {
    /// The ID of the WhatsApp Business Account.
    #[key(provider_id(), required)]
    pub business_account_id: String,
    /// The ID of the phone number, not the number itself.
    #[key(provider_id(), required)]
    pub phone_number_id: String,
    /// The app's credentials.
    #[key(flatten)]
    pub app: MetaApp,
}

/// A Facebook page.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Messenger {
    /// The ID of the page.
    #[key(provider_id(), required)]
    pub page_id: String,
    /// The app's credentials.
    #[key(flatten)]
    pub app: MetaApp,
    /// Whether Meta has approved the Human Agent feature, with which agents may reply for 7 days.
    #[key(Flag)]
    pub human_agent: bool,
}

/// An Instagram account.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Instagram {
    /// The ID of the professional account.
    #[key(provider_id(), required)]
    pub account_id: String,
    /// The app's credentials.
    #[key(flatten)]
    pub app: MetaApp,
    /// Whether Meta has approved the Human Agent feature, with which agents may reply for 7 days.
    #[key(Flag)]
    pub human_agent: bool,
}

/// A Twilio number.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Twilio {
    /// The account's SID, which starts with `AC`.
    #[key(provider_id(), required)]
    pub account_sid: String,
    /// The account's auth token, which verifies webhooks; or the new and the old one during a rotation.
    #[key(rotating_secrets(secret_token(CREDENTIAL_BYTES_MAX)), name = "auth_token", required)]
    pub auth_tokens: Vec<Secret>,
    /// The number that customers write to, such as `+15550100123`.
    #[key(sms_sender(), required)]
    pub from: String,
    /// The SID of the Messaging Service that the number belongs to, if any.
    #[key(provider_id())]
    pub messaging_service_sid: Option<String>,
    /// `None` if the auth token also sends.
    #[key(flatten)]
    pub api_key: Option<TwilioApiKey>,
    /// Whether the number can send MMS. Otherwise files are sent as links.
    #[key(Flag)]
    pub mms: bool,
}

/// A Twilio API key.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct TwilioApiKey {
    /// The SID of an API key that sends instead of the auth token.
    #[key(key_id(), name = "api_key", required)]
    pub sid: Secret,
    /// The secret of that key. Required with `api_key`.
    #[key(secret_token(CREDENTIAL_BYTES_MAX), name = "api_secret", required)]
    pub secret: Secret,
}

/// A Telegram bot.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Telegram {
    /// The bot's token from BotFather. The secret of the webhook is derived from it.
    #[key(secret(CREDENTIAL_BYTES_MAX, check_bot_token).refine(trim_secret), required)]
    pub token: Secret,
}

/// A business at Apple.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Apple {
    /// The ID of the messaging service provider account.
    #[key(provider_id(), required)]
    pub msp_id: String,
    /// The ID of the business.
    #[key(provider_id(), required)]
    pub business_id: String,
    /// The API secret in Base64, as Apple issued it; or the new and the old one during a rotation.
    #[key(rotating_secrets(secret_token(CREDENTIAL_BYTES_MAX)), name = "secret", required)]
    pub secrets: Vec<Secret>,
}

/// A WeChat account in secure mode.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Wechat {
    /// The AppID.
    #[key(provider_id(), required)]
    pub app_id: String,
    /// The account's original ID, which starts with `gh_`.
    #[key(provider_id(), required)]
    pub account_id: String,
    /// The AppSecret, which obtains access tokens.
    #[key(secret_token(CREDENTIAL_BYTES_MAX), required)]
    pub app_secret: Secret,
    /// The token of the server configuration, which verifies webhooks.
    #[key(secret_token(CREDENTIAL_BYTES_MAX), required)]
    pub token: Secret,
    /// The EncodingAESKey of 43 characters; or the new and the old one during a rotation.
    #[key(rotating_secrets(secret(CREDENTIAL_BYTES_MAX, check_aes_key).refine(trim_secret)), name = "aes_key", required)]
    pub aes_keys: Vec<Secret>,
}

/// An account on X, with OAuth 1.0a keys.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct X {
    /// The numeric ID of the account.
    #[key(provider_id(), required)]
    pub user_id: String,
    /// The app's API key.
    #[key(key_id(), required)]
    pub consumer_key: Secret,
    /// The app's API key secret; or the new and the old one during a rotation.
    #[key(rotating_secrets(secret_token(CREDENTIAL_BYTES_MAX)), name = "consumer_secret", required)]
    pub consumer_secrets: Vec<Secret>,
    /// The account's access token.
    #[key(secret_token(CREDENTIAL_BYTES_MAX), required)]
    pub token: Secret,
    /// The secret of that token.
    #[key(secret_token(CREDENTIAL_BYTES_MAX), required)]
    pub token_secret: Secret,
}

/// An account at an SMS center.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Smpp {
    /// The SMS center, such as `smpp://smsc.example.com:2775`, or `smpps://` for TLS.
    #[key(Text(limits::URL_BYTES).check(check_smpp_url), required)]
    pub server: String,
    /// The system ID of the bind, of up to 15 characters.
    #[key(token(15), required)]
    pub system_id: String,
    /// The password of the bind. SMPP allows 8 characters, but some providers issue longer ones.
    #[key(secret(limits::NAME_CHARS, check_smpp_password).refine(trim_secret).refine(warn_if_long), required)]
    pub password: Secret,
    /// The system type of the bind, if the SMS center requires one.
    #[key(Scalar(12))]
    pub system_type: String,
    /// The number or short code that customers write to.
    #[key(sms_sender(), required)]
    pub from: String,
    /// The number of unanswered requests that each node's bind may have.
    #[key(Integer(1..=1_000), default = 10)]
    pub window: u32,
    /// What the SMS center means by its default alphabet: `gsm` (one byte per character) or `latin1`.
    #[key(Choice(&[("gsm", SmsAlphabet::Gsm), ("latin1", SmsAlphabet::Latin1)]))]
    pub alphabet: SmsAlphabet,
    /// How receipts name a message: `same` as the response to the submission, or `decimal` if that response was
    /// hexadecimal.
    #[key(Choice(&[("same", ReceiptIdFormat::Same), ("decimal", ReceiptIdFormat::Decimal)]))]
    pub receipt_ids: ReceiptIdFormat,
}

/// The alphabet of data coding 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SmsAlphabet {
    /// GSM 03.38, unpacked.
    #[default]
    Gsm,
    /// ISO 8859-1.
    Latin1,
}

/// The message ids in SMPP receipts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ReceiptIdFormat {
    /// As in `submit_sm_resp`.
    #[default]
    Same,
    /// The decimal form of the hexadecimal id in `submit_sm_resp`.
    Decimal,
}

impl Open {
    fn validate(&self, table: &mut Table<'_>) {
        let mut literals = self.secrets.iter().filter(|secret| secret.file_name().is_none());
        if self.signature == OpenSignature::Standard
            && let Err(expected) = literals.try_for_each(|secret| check_signing_secret(secret))
        {
            table.input_at("secret").error(expected);
        }
    }
}

/// The partner chooses the secret of the Genesys signatures, so only a damaged standard one is recognized.
fn open_secret() -> impl Format<Value = Secret> {
    let check = |secret: &str| {
        if secret.starts_with("whsec_") { check_signing_secret(secret.trim()) } else { check_line(secret) }
    };
    secret(CREDENTIAL_BYTES_MAX, check).refine(trim_secret)
}

fn check_bot_token(token: &str) -> Result<(), &'static str> {
    let (bot, key) = token.trim().split_once(':').unwrap_or_default();
    let is_key = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
    let valid = bot.parse::<u64>().is_ok() && !key.is_empty() && key.bytes().all(is_key);
    if valid { Ok(()) } else { Err("must be the token from BotFather: digits, a colon and a key") }
}

fn check_aes_key(key: &str) -> Result<(), &'static str> {
    let is_base64 = |byte: u8| byte.is_ascii_alphanumeric() || b"+/".contains(&byte);
    let valid = key.trim().len() == 43 && key.trim().bytes().all(is_base64);
    if valid { Ok(()) } else { Err("must be the EncodingAESKey: 43 letters and digits") }
}

fn check_smpp_url(url: &str) -> Result<(), &'static str> {
    let address = url.strip_prefix("smpp://").or_else(|| url.strip_prefix("smpps://")).unwrap_or_default();
    let (host, port) = address.rsplit_once(':').unwrap_or_default();
    let valid = !host.is_empty() && !host.contains(['/', '@', ' ']) && port.parse::<u16>().is_ok();
    if valid { Ok(()) } else { Err("must be a URL with a port, such as \"smpp://smsc.example.com:2775\"") }
}

fn check_smpp_password(password: &str) -> Result<(), &'static str> {
    let valid = password.trim().bytes().all(|byte| byte.is_ascii_graphic());
    if valid { Ok(()) } else { Err("must be ASCII characters without spaces") }
}

fn warn_if_long(password: Secret, input: &mut Input<'_>) -> Option<Secret> {
    if password.file_name().is_none() && password.len() > 8 {
        input.warn("is longer than the 8 characters that SMPP allows, so some SMS centers reject it");
    }
    Some(password)
}
