//! Builds the adapter of a `[channel.NAME]` table.

use holdfast_channel_adapters::messenger::{Messenger, Network};
use holdfast_channel_adapters::{
    Address, AddressScheme, ChannelAdapter, Secret, apple, open, telegram, twilio, wechat, whatsapp, x,
};
use holdfast_config::center;
use holdfast_config::center::messaging::{self as config, Channel, ChannelKind, MetaApp, Provider};

/// An adapter, and the URL whose origin its requests go to.
pub(super) struct BuiltAdapter {
    pub(super) adapter: Box<dyn ChannelAdapter>,
    pub(super) api_url: String,
}

impl BuiltAdapter {
    fn new<A: ChannelAdapter + 'static>(api_url: &str, adapter: impl FnOnce(String) -> A) -> Self {
        Self { adapter: Box::new(adapter(api_url.to_owned())), api_url: api_url.to_owned() }
    }
}

pub(super) fn build(name: &str, channel: &Channel) -> BuiltAdapter {
    let api = |default: &'static str| channel.api_url.as_deref().unwrap_or(default);
    let meta = |network: Network, account_id: &str, app: &MetaApp, human_agent: bool| {
        BuiltAdapter::new(api(network.api_url()), |api_url| Messenger {
            network,
            api_url,
            account_id: account_id.to_owned(),
            token: secret(&app.token),
            app_secrets: secrets(&app.app_secrets),
            has_human_agent_tag: human_agent,
        })
    };
    match &channel.provider {
        Provider::Open(keys) => BuiltAdapter::new(&keys.url, |url| open_adapter(name, url, keys)),
        Provider::Whatsapp(keys) => BuiltAdapter::new(api(whatsapp::API_URL), |api_url| whatsapp::WhatsApp {
            api_url,
            business_account_id: keys.business_account_id.clone(),
            phone_number_id: keys.phone_number_id.clone(),
            token: secret(&keys.app.token),
            app_secrets: secrets(&keys.app.app_secrets),
        }),
        Provider::Twilio(keys) => {
            BuiltAdapter::new(api(twilio::API_URL), |api_url| twilio_adapter(api_url, keys))
        }
        Provider::Messenger(keys) => meta(Network::Facebook, &keys.page_id, &keys.app, keys.human_agent),
        Provider::Instagram(keys) => meta(Network::Instagram, &keys.account_id, &keys.app, keys.human_agent),
        Provider::Telegram(keys) => BuiltAdapter::new(api(telegram::API_URL), |api_url| telegram::Telegram {
            api_url,
            token: secret(&keys.token),
        }),
        Provider::Apple(keys) => BuiltAdapter::new(api(apple::API_URL), |api_url| apple::Apple {
            api_url,
            msp_id: keys.msp_id.clone(),
            business_id: keys.business_id.clone(),
            secrets: secrets(&keys.secrets),
        }),
        Provider::Wechat(keys) => BuiltAdapter::new(api(wechat::API_URL), |api_url| wechat::WeChat {
            api_url,
            app_id: keys.app_id.clone(),
            account_id: keys.account_id.clone(),
            app_secret: secret(&keys.app_secret),
            signing_token: secret(&keys.token),
            aes_keys: secrets(&keys.aes_keys),
        }),
        Provider::X(keys) => BuiltAdapter::new(api(x::API_URL), |api_url| x::X {
            api_url,
            user_id: keys.user_id.clone(),
            consumer_key: secret(&keys.consumer_key),
            consumer_secrets: secrets(&keys.consumer_secrets),
            token: secret(&keys.token),
            token_secret: secret(&keys.token_secret),
        }),
        Provider::Smpp(keys) => BuiltAdapter::new("", |_| super::smpp::adapter(keys)),
        Provider::Email(keys) => {
            BuiltAdapter::new("", |_| super::mailbox::MailboxAdapter(keys.address().to_owned()))
        }
    }
}

fn open_adapter(name: &str, url: String, keys: &config::Open) -> open::OpenChannel {
    let content = keys.content.iter().map(|content| match content {
        config::NativeContent::Files => open::NativeContent::Files,
        config::NativeContent::QuickReplies => open::NativeContent::QuickReplies,
        config::NativeContent::List => open::NativeContent::List,
        config::NativeContent::Cards => open::NativeContent::Cards,
        config::NativeContent::Form => open::NativeContent::Form,
        config::NativeContent::Time => open::NativeContent::Time,
        config::NativeContent::Link => open::NativeContent::Link,
        config::NativeContent::Typing => open::NativeContent::Typing,
    });
    open::OpenChannel {
        channel_name: name.to_owned(),
        outbound_url: Secret(url),
        signature: match keys.signature {
            config::OpenSignature::Standard => open::SignatureScheme::Standard,
            config::OpenSignature::GenesysCloud => open::SignatureScheme::GenesysCloud,
            config::OpenSignature::Nexus => open::SignatureScheme::Nexus,
        },
        secrets: secrets(&keys.secrets),
        native_content: content.collect(),
        text_chars_max: keys.max_length as usize,
        has_receipts: keys.receipts,
    }
}

fn twilio_adapter(api_url: String, keys: &config::Twilio) -> twilio::Twilio {
    let api_key =
        |key: &config::TwilioApiKey| twilio::ApiKey { sid: secret(&key.sid), secret: secret(&key.secret) };
    twilio::Twilio {
        api_url,
        account_sid: keys.account_sid.clone(),
        auth_tokens: secrets(&keys.auth_tokens),
        from: keys.from.clone(),
        messaging_service_sid: keys.messaging_service_sid.clone(),
        api_key: keys.api_key.as_ref().map(api_key),
        has_mms: keys.mms,
    }
}

fn secret(configured: &center::Secret) -> Secret {
    Secret::from(&**configured)
}

fn secrets(configured: &[center::Secret]) -> Vec<Secret> {
    configured.iter().map(secret).collect()
}

/// Conversations store only an address's value. Its scheme follows from the kind and the value's form.
pub(super) fn address(kind: ChannelKind, value: &str) -> Address {
    let is_number = value.strip_prefix('+').unwrap_or(value).bytes().all(|byte| byte.is_ascii_digit());
    let scheme = match kind {
        ChannelKind::Twilio | ChannelKind::Smpp => AddressScheme::Phone,
        ChannelKind::Whatsapp if is_number => AddressScheme::Phone,
        ChannelKind::Whatsapp if value.contains(".ENT.") => AddressScheme::Parent,
        ChannelKind::Whatsapp
        | ChannelKind::Open
        | ChannelKind::Email
        | ChannelKind::Messenger
        | ChannelKind::Instagram
        | ChannelKind::Telegram
        | ChannelKind::Apple
        | ChannelKind::Wechat
        | ChannelKind::X => AddressScheme::User,
    };
    Address { scheme, value: value.to_owned() }
}
