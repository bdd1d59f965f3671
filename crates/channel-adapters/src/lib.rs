//! Pure adapters between Holdfast and messaging and push providers.
//!
//! It has no workspace dependencies. Start at `model/`.
//!
//! An adapter implements [`ChannelAdapter`]. It turns a provider's webhook into [`InboundEvent`]s and a
//! [`Job`] into requests. It has no network, clock or randomness: the server supplies them.

/// Implements `Debug` with the type's name only, for types that hold personal data or secrets.
macro_rules! redacted_debug {
    ($($name:ident),+ $(,)?) => {$(
        impl std::fmt::Debug for $name {
            fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                formatter.write_str(concat!(stringify!($name), "(..)"))
            }
        }
    )+};
}

pub mod apple;
mod json;
mod meta;
mod model;
pub mod open;
pub mod push;
pub mod render;
pub mod signature;
pub mod sms;
pub mod telegram;
pub mod twilio;
pub mod wechat;
pub mod x;

pub use meta::{messenger, whatsapp};
pub use model::*;
