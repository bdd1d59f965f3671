//! SMS through an SMS center that speaks SMPP 3.4. A "webhook" is one `deliver_sm`, and its status is 200 if
//! Holdfast acknowledged it.

mod binds;
mod submission;
mod text;

use axum::response::Response;
use serde::{Deserialize, Serialize};
use serde_json::json;

pub(crate) use self::binds::{SmsCenter, serve};
use super::{ApiReply, Input, InputMeta, Provider, phone_number};
use crate::http::{Failure, Request, respond};
use crate::webhook::SignedWebhook;
use crate::world::{Thread, World};
use crate::{Message, Webhook};

const SYSTEM_ID: &str = "holdfast";
const PASSWORD: &str = "simulate";
const NUMBER: &str = "12025550100";
/// The bits of `esm_class`.
const RECEIPT_FLAG: u8 = 0x04;
const HEADER_FLAG: u8 = 0x40;

pub(super) struct Smpp;

/// The body of a [`Webhook`], as JSON.
#[derive(Deserialize, Serialize)]
struct Delivery {
    from: String,
    esm_class: u8,
    data_coding: u8,
    message: Vec<u8>,
}

impl Delivery {
    fn body(&self) -> String {
        json!(self).to_string()
    }
}

impl Provider for Smpp {
    fn settings_toml(&self, server: &str) -> String {
        format!(
            "server = \"{server}\"\nsystem_id = \"{SYSTEM_ID}\"\npassword = \"{PASSWORD}\"\n\
             from = \"+{NUMBER}\"\nrate = 100\n"
        )
    }

    fn addresses(&self, number: u32) -> Vec<String> {
        vec![phone_number(number)]
    }

    fn message_id(&self, serial: u64, _: u64) -> String {
        format!("{serial:X}")
    }

    /// The text, which [`part_webhooks`] encodes.
    fn inbound_webhook(&self, _: &InputMeta<'_>, input: &Input<'_>) -> Option<String> {
        match input {
            Input::Text { text, .. } => Some(text.clone()),
            Input::Unknown => Some(String::new()),
            Input::OptOut => Some("STOP".to_owned()),
            _ => None,
        }
    }

    /// The bind is authenticated, and a delivery is not.
    fn sign(&self, _: &World, _: &Webhook) -> SignedWebhook {
        SignedWebhook::default()
    }

    fn handle_api(&self, _: &mut World, _: &Request) -> Result<ApiReply, Failure> {
        Err(Failure::NotFound)
    }

    fn accepted_response(&self, _: &Thread, _: &Message) -> Response {
        self.error(&Failure::NotFound)
    }

    fn error(&self, _: &Failure) -> Response {
        respond(404, json!({"error": "the SMS center has no HTTP API"}))
    }
}

/// The webhook body for each part of a text from a phone.
pub(crate) fn part_webhooks(from: &str, text: &str, serial: u64) -> Vec<String> {
    let (data_coding, parts) = text::split(text, serial);
    let esm_class = if parts.len() > 1 { HEADER_FLAG } else { 0 };
    let body = |message| Delivery { from: from.to_owned(), esm_class, data_coding, message }.body();
    parts.into_iter().map(body).collect()
}
