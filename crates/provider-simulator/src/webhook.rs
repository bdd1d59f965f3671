//! Posts webhooks to Holdfast, and redelivers them until they are acknowledged.

use std::time::Duration;

use crate::{Fault, Kind, Simulator};

pub(crate) const RESPONSE_TIMEOUT: Duration = Duration::from_secs(15);
/// The backoff between redeliveries. Real providers wait minutes or hours.
const FIRST_BACKOFF: Duration = Duration::from_millis(100);
const BACKOFF_MAX: Duration = Duration::from_secs(2);
/// How long [`Fault::LateReceipts`] holds them back; longer than a closed conversation waits.
const LATE_RECEIPT_DELAY: Duration = Duration::from_secs(60);

/// An event for Holdfast. It is signed anew each time it is posted.
#[derive(Clone, Debug)]
pub struct Webhook {
    pub message_id: String,
    /// The body, before compression or encryption.
    pub body: String,
    pub(crate) kind: Kind,
    pub(crate) url: String,
    pub(crate) forged: bool,
}

#[derive(Default)]
pub(crate) struct SignedWebhook {
    pub query: String,
    pub headers: Vec<(&'static str, String)>,
    pub body: Vec<u8>,
}

impl Webhook {
    /// The same event, signed with a key that differs in one bit.
    #[must_use]
    pub fn forged(self) -> Self {
        Self { forged: true, ..self }
    }

    pub(crate) fn signing_key(&self, secret: impl AsRef<[u8]>) -> Vec<u8> {
        let mut key = secret.as_ref().to_vec();
        if let Some(last) = key.last_mut() {
            *last ^= u8::from(self.forged);
        }
        key
    }

    pub(crate) fn json_with_header(&self, name: &'static str, value: String) -> SignedWebhook {
        let headers = vec![("content-type", "application/json".to_owned()), (name, value)];
        SignedWebhook { query: String::new(), headers, body: self.body.clone().into_bytes() }
    }
}

impl Simulator {
    /// Posts a webhook once. Returns the status, or `None` if there was no response.
    pub async fn post(&self, webhook: &Webhook) -> Option<u16> {
        if webhook.kind == Kind::Smpp {
            return self.deliver_sm(webhook).await;
        }
        let (url, signed) = {
            let mut world = self.world();
            (world.route(&webhook.url)?, webhook.kind.provider().sign(&world, webhook))
        };
        let mut request = self.0.client.post(format!("{url}{}", signed.query)).body(signed.body);
        for (name, value) in signed.headers {
            request = request.header(name, value);
        }
        let response = request.send().await.ok()?;
        let status = response.status().as_u16();
        // Reading the body lets the connection be reused. The status counts even if that fails.
        let _ = response.bytes().await;
        Some(status)
    }

    /// Posts the receipts of one message in the background.
    pub(crate) fn send_receipts(&self, receipts: Vec<Webhook>) {
        let Some(first) = receipts.first() else { return };
        let is_late = self.world().faults.occurs(first.kind, Fault::LateReceipts);
        let simulator = self.clone();
        let mut release = self.0.release_receipts.subscribe();
        tokio::spawn(async move {
            if is_late {
                let _ = tokio::time::timeout(LATE_RECEIPT_DELAY, release.changed()).await;
            }
            for receipt in receipts {
                // A receipt that the provider gives up on is lost, as in reality.
                let _ = simulator.deliver(&receipt).await;
            }
        });
    }

    /// Posts a webhook as often as its provider would. The error is the last status.
    pub(crate) async fn deliver(&self, webhook: &Webhook) -> Result<(), Option<u16>> {
        let mut backoff = FIRST_BACKOFF;
        let mut status = self.post(webhook).await;
        for _ in 1..webhook.kind.provider().webhook_attempts_max() {
            // The same signature or size would be rejected again.
            if matches!(status, Some(200..300 | 400 | 403 | 413)) {
                break;
            }
            tokio::time::sleep(backoff).await;
            backoff = BACKOFF_MAX.min(backoff * 2);
            status = self.post(webhook).await;
        }
        if !matches!(status, Some(200..300)) {
            return Err(status);
        }
        // An SMS center never repeats a delivery whose response it has received.
        if webhook.kind != Kind::Smpp && self.world().faults.occurs(webhook.kind, Fault::DuplicateWebhook) {
            let simulator = self.clone();
            let webhook = webhook.clone();
            tokio::spawn(async move { simulator.post(&webhook).await });
        }
        Ok(())
    }
}
