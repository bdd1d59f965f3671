//! A customer's address on a messaging channel, in the form under which it is looked up.

use super::{Identifier, limits};
use crate::center::messaging::ChannelKind;
use crate::codec::Redacted;
use crate::text::phone;

/// A normalized address. A phone number has a `+`; anything else is kept as the provider wrote it.
#[derive(Clone, Redacted, PartialEq, Eq)]
pub struct ChannelAddress {
    key: String,
    is_phone: bool,
}

impl ChannelAddress {
    /// `None` unless it has 1 to 320 bytes without control characters.
    #[must_use]
    pub fn new(kind: ChannelKind, address: &str) -> Option<Self> {
        if !(1..=limits::IDENTIFIER_BYTES).contains(&address.len()) || address.contains(char::is_control) {
            return None;
        }
        let number = match kind {
            ChannelKind::Whatsapp | ChannelKind::Twilio | ChannelKind::Smpp => phone::from_provider(address),
            ChannelKind::Open => phone::from_provider(address).filter(|_| address.starts_with('+')),
            // Their numeric user ids can look like phone numbers.
            ChannelKind::Messenger
            | ChannelKind::Instagram
            | ChannelKind::Telegram
            | ChannelKind::Apple
            | ChannelKind::Wechat
            | ChannelKind::X => None,
        };
        Some(Self { is_phone: number.is_some(), key: number.unwrap_or_else(|| address.to_owned()) })
    }

    /// The normalized form. Stored keys are derived from it.
    #[must_use]
    pub fn key(&self) -> &str {
        &self.key
    }

    /// Whether it is an international phone number.
    #[must_use]
    pub const fn is_phone(&self) -> bool {
        self.is_phone
    }

    /// The other form of a Brazilian, Mexican or Argentine number.
    #[must_use]
    pub fn alternative(&self) -> Option<Self> {
        let key = self.is_phone.then(|| phone::alternative(&self.key))??;
        Some(Self { key, is_phone: true })
    }

    /// The verified identifiers that it stands for on this channel.
    pub(super) fn identifiers(&self, channel: &str) -> impl Iterator<Item = Identifier> + use<> {
        let phone = self.is_phone.then(|| Identifier::provider_phone(&self.key));
        std::iter::once(Identifier::channel(channel, &self.key)).chain(phone)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_channels_with_phone_numbers_normalize_an_address() {
        for (kind, address, key, alternative) in [
            (ChannelKind::Whatsapp, "551187650123", "+551187650123", Some("+5511987650123")),
            (ChannelKind::Twilio, "+12025550143", "+12025550143", None),
            (ChannelKind::Open, "+5215555550123", "+5215555550123", Some("+525555550123")),
            (ChannelKind::Open, "551187650123", "551187650123", None),
            (ChannelKind::Telegram, "551187650123", "551187650123", None),
            (ChannelKind::Whatsapp, "BR.1349120865", "BR.1349120865", None),
            (ChannelKind::Smpp, "07700900417", "07700900417", None),
            (ChannelKind::Smpp, "12345", "12345", None),
        ] {
            let address = ChannelAddress::new(kind, address).unwrap();
            assert_eq!((address.key(), address.is_phone()), (key, key.starts_with('+')));
            assert_eq!(address.alternative().as_ref().map(ChannelAddress::key), alternative, "{key}");
        }
        for invalid in ["", "a\nb", &"x".repeat(321)] {
            assert_eq!(ChannelAddress::new(ChannelKind::Open, invalid), None);
        }
    }
}
