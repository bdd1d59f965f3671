//! The sections for messaging channels and push notifications, and `[messaging]`, which they share.

mod channel;
pub(super) mod formats;
mod mailbox;
mod providers;
mod push;

pub use channel::{
    Channel, ChannelKind, ChannelTemplate, OnUnknownDelivery, Provider, ReplyWindow, TemplateHeaderKind,
};
pub use mailbox::Mailbox;
pub(super) use mailbox::{check_day_or_time, parse_day_or_time};
pub use providers::{
    Apple, Instagram, Messenger, MetaApp, NativeContent, Open, OpenSignature, ReceiptIdFormat, Smpp,
    SmsAlphabet, Telegram, Twilio, TwilioApiKey, Wechat, Whatsapp, X,
};
pub use push::{
    Apns, BROWSER_PUSH_HOSTS, CustomPush, DeriveVapidKey, Fcm, PublicPush, Push, PushContent, WebPush,
};

use crate::center::reader::{Format as _, Section};

/// Settings of all channels and notifications.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Messaging {
    /// Where providers and customers reach the public listener, such as
    /// `https://chat.example.com`. Webhook URLs, file links and resume links start with it.
    #[key(formats::base_url().refine(formats::warn_if_unencrypted), required)]
    pub public_url: String,
}
