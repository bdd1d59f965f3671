//! The sections that configure external systems: bots, webhooks, the SMTP server and Genesys clients.

mod bot;
pub(in crate::center) mod credentials;
pub(in crate::center) mod gms;
mod mail;
mod webhook;

pub use bot::{AwsKey, Bot, BotProtocol, Dialogflow, Lex, Llm};
pub use mail::{Mail, OAuthClient};
pub use webhook::{SigningSecrets, Subscription, Webhook};
