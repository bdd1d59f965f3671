//! The sections that configure external systems: bots, webhooks, actions, the SMTP server and Genesys clients.

mod action;
mod bot;
pub(in crate::center) mod credentials;
mod event_types;
pub(in crate::center) mod gms;
mod knowledge;
mod mail;
mod parameters;
mod request_fields;
pub mod schema;
mod schema_cost;
mod webhook;

pub use action::{Action, ActionEffect, BindSource, McpServer};
pub use bot::{AwsKey, Bot, BotProtocol, Dialogflow, Lex, Llm};
pub use event_types::{CUSTOMER_EVENT_TYPES, STAFF_EVENT_TYPES};
pub use knowledge::{AnswerTexts, KnowledgeBot, KnowledgeSettings, Model};
pub use mail::{Mail, OAuthClient};
pub use parameters::{ARGUMENTS_BYTES_MAX, Parameters, parse_arguments};
pub(in crate::center) use webhook::{RETRY_FOR_DEFAULT_MS, RETRY_FOR_FORMAT};
pub use webhook::{SigningSecrets, Subscription, Webhook};
