//! The address of a customer on a channel.

use serde::Serialize;

/// What kind of id an address is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum AddressScheme {
    /// A phone number, with or without a plus sign, or a short code.
    Phone,
    /// The provider's id of the customer, such as WhatsApp's business-scoped id or a Telegram chat id.
    User,
    /// An id that several accounts of one business share, such as WhatsApp's parent id.
    Parent,
}

impl AddressScheme {
    /// Its name in stored data, the API and metrics.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Phone => "phone",
            Self::User => "user",
            Self::Parent => "parent",
        }
    }
}

/// Identifies a customer on one channel.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Address {
    pub scheme: AddressScheme,
    /// Exactly as the provider wrote it.
    pub value: String,
}

impl Address {
    /// A phone number or short code.
    pub fn phone(value: impl Into<String>) -> Self {
        Self { scheme: AddressScheme::Phone, value: value.into() }
    }

    /// A provider's id of a customer.
    pub fn user(value: impl Into<String>) -> Self {
        Self { scheme: AddressScheme::User, value: value.into() }
    }

    /// The stored form, `SCHEME:VALUE`.
    #[must_use]
    pub fn encode(&self) -> String {
        format!("{}:{}", self.scheme.name(), self.value)
    }

    /// Reads the result of [`Address::encode`].
    #[must_use]
    pub fn decode(text: &str) -> Option<Self> {
        let (name, value) = text.split_once(':')?;
        let scheme = [AddressScheme::Phone, AddressScheme::User, AddressScheme::Parent]
            .into_iter()
            .find(|it| it.name() == name)?;
        Some(Self { scheme, value: value.to_owned() })
    }
}

redacted_debug!(Address);
