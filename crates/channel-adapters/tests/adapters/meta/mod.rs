//! Tests of WhatsApp, Messenger and Instagram, and the fixtures that the Telegram and fallback tests share.

pub mod fixtures;
mod messenger;
mod webhooks;
mod whatsapp_inbound;
mod whatsapp_outbound;
