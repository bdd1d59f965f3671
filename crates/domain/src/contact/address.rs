//! A customer's address on a messaging channel, in the form under which it is looked up.

use holdfast_base::codec::Redacted;
use holdfast_config::center::messaging::ChannelKind;
use holdfast_text::phone;

use super::{Identifier, IdentifierKind, limits};

/// Precedes the email address of a sender who is not authenticated, which gives them a separate thread.
const UNVERIFIED_PREFIX: &str = "unverified:";
/// `service=NAME:` precedes the email address in a thread of another service than the channel's.
const SERVICE_PREFIX: &str = "service=";
/// Starts the name in [`SERVICE_PREFIX`] for the thread of a single email. No service has such a name, so the
/// channel's applies.
const SINGLE_EMAIL_MARK: char = '~';
/// Follows [`SINGLE_EMAIL_MARK`] if the email has been authenticated for the shared address.
const AUTHENTICATED_MARK: char = '!';

/// A normalized address. A phone number has a `+`, and an email address is in lower case. Anything else is
/// kept as the provider wrote it.
#[derive(Clone, Redacted, PartialEq, Eq)]
pub struct ChannelAddress {
    key: String,
    is_phone: bool,
    is_email: bool,
}

impl ChannelAddress {
    /// `None` unless it has 1 to 320 bytes without control characters.
    #[must_use]
    pub fn new(kind: ChannelKind, address: &str) -> Option<Self> {
        if !(1..=limits::IDENTIFIER_BYTES_MAX).contains(&address.len()) || address.contains(char::is_control)
        {
            return None;
        }
        let number = match kind {
            ChannelKind::Email => {
                return Some(Self { key: address.to_ascii_lowercase(), is_phone: false, is_email: true });
            }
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
        Some(Self {
            is_email: false,
            is_phone: number.is_some(),
            key: number.unwrap_or_else(|| address.to_owned()),
        })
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
    pub fn alternative_number(&self) -> Option<Self> {
        let key = self.is_phone.then(|| phone::alternative_form(&self.key))??;
        Some(Self { key, is_phone: true, is_email: false })
    }

    /// The address of an email sender's verified or unverified thread.
    #[must_use]
    pub fn email_thread(email: &str, is_verified: bool) -> String {
        if is_verified { email.to_owned() } else { format!("{UNVERIFIED_PREFIX}{email}") }
    }

    /// What replaces the email address in [`Self::email_thread`] for the threads of this service.
    #[must_use]
    pub fn service_scoped_email(email: &str, service: &str) -> String {
        format!("{SERVICE_PREFIX}{service}:{email}")
    }

    /// The same for a thread that no other email joins, because strangers share the address.
    #[must_use]
    pub fn single_email_thread(email: &str, id: &str, is_authentic: bool) -> String {
        let marks: String =
            [SINGLE_EMAIL_MARK].into_iter().chain(is_authentic.then_some(AUTHENTICATED_MARK)).collect();
        Self::service_scoped_email(email, &format!("{marks}{}", id.to_ascii_lowercase()))
    }

    /// The shared address and whether it was authenticated, if this is the thread of a single email.
    pub fn shared_sender(address: &str) -> Option<(&str, bool)> {
        let (name, email) = split_service(split_verified(address).0)?;
        Some((email, name.strip_prefix(SINGLE_EMAIL_MARK)?.starts_with(AUTHENTICATED_MARK)))
    }

    /// The email address of a thread, and whether it is verified.
    #[must_use]
    pub fn split_email(address: &str) -> (&str, bool) {
        let (rest, is_verified) = split_verified(address);
        (split_service(rest).map_or(rest, |(_, email)| email), is_verified)
    }

    /// Whether two email threads have the same address and verification, and strangers do not share it.
    #[must_use]
    pub fn is_same_sender(address: &str, other: &str) -> bool {
        let (email, is_verified) = Self::split_email(address);
        let (other_email, is_other_verified) = Self::split_email(other);
        email.eq_ignore_ascii_case(other_email)
            && is_verified == is_other_verified
            && Self::shared_sender(address).or_else(|| Self::shared_sender(other)).is_none()
    }

    /// The service of an email thread, unless it is the channel's.
    #[must_use]
    pub fn email_service(address: &str) -> Option<&str> {
        split_service(split_verified(address).0).map(|(service, _)| service)
    }

    /// The address of the same email sender's other thread in the same service.
    #[must_use]
    pub fn other_thread(&self) -> Option<Self> {
        let (email, is_verified) = split_verified(&self.key);
        self.is_email.then(|| Self {
            key: Self::email_thread(email, !is_verified),
            is_phone: false,
            is_email: true,
        })
    }

    /// The identifiers that it stands for on this channel.
    pub(crate) fn identifiers(&self, channel: &str) -> impl Iterator<Item = Identifier> + use<> {
        let phone = self.is_phone.then(|| Identifier::provider_phone(&self.key));
        let (address, is_verified) = Self::split_email(&self.key);
        let email = self.is_email.then(|| Identifier::normalize(IdentifierKind::Email, address, None).ok());
        // Normalization could turn a lookalike into another person's address.
        let email =
            email.flatten().map(|it| Identifier { verified: is_verified && it.value == address, ..it });
        let own = if self.is_email { is_verified.then_some(address) } else { Some(self.key()) };
        let own = own.map(|key| Identifier::channel(channel, key));
        own.into_iter().chain(phone).chain(email)
    }
}

fn split_verified(address: &str) -> (&str, bool) {
    address.strip_prefix(UNVERIFIED_PREFIX).map_or((address, true), |rest| (rest, false))
}

/// A sender cannot supply the prefix, because an email address with a colon is not accepted.
fn split_service(address: &str) -> Option<(&str, &str)> {
    address.strip_prefix(SERVICE_PREFIX)?.rsplit_once(':')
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
            assert_eq!(address.alternative_number().as_ref().map(ChannelAddress::key), alternative, "{key}");
        }
        for invalid in ["", "a\nb", &"x".repeat(321)] {
            assert_eq!(ChannelAddress::new(ChannelKind::Open, invalid), None);
        }
    }
}
