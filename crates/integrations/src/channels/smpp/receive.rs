//! Stores what arrives on a bind, and scans for long messages that stay incomplete.

use std::sync::Arc;
use std::time::Duration;

use holdfast_channel_adapters::FailureReason;
use holdfast_config::center::Center;
use holdfast_runtime::Backoff;
use holdfast_smpp::{Inbox, Incoming, Listener, Unavailable};

use super::rows::ChannelRows;
use super::{adapter, smpp_config, usable_channels};
use crate::channels::Channels;
use crate::channels::activity::report_disconnected;

/// How long a delivery is retried, for example during a failover, before it gets a temporary error. An SMS
/// center waits about 30 seconds, and may then postpone the message for minutes.
const STORE_TIMEOUT: Duration = Duration::from_secs(20);
/// How long the acknowledgement of a message may delay the sender's next one.
const ACK_CLEANUP_TIMEOUT: Duration = Duration::from_secs(3);
const BACKOFF: Backoff = Backoff::from_millis(50, 2_000);
const SCAN_INTERVAL: Duration = Duration::from_secs(60);

pub(super) struct BindListener {
    pub(super) channels: Arc<Channels>,
    pub(super) name: String,
}

impl BindListener {
    fn inbox(&self, incoming: &Incoming) -> Result<Inbox<ChannelRows<'_>>, Unavailable> {
        let center = self.channels.router.center();
        self.channels.inbox(&center, self.channel_of(&center, incoming).ok_or(Unavailable)?)
    }

    async fn store(&self, incoming: &Incoming) -> Result<(), Unavailable> {
        self.inbox(incoming)?.receive(incoming).await
    }

    async fn record_acknowledged(&self, incoming: &Incoming) -> Result<(), Unavailable> {
        self.inbox(incoming)?.on_acknowledged(incoming).await
    }

    /// Retries with backoff. Returns whether it succeeded within `timeout`.
    async fn retry<F>(&self, timeout: Duration, attempt: impl Fn() -> F) -> bool
    where
        F: Future<Output = Result<(), Unavailable>>,
    {
        let retrying = async move {
            let mut backoff = BACKOFF;
            while attempt().await.is_err() {
                self.channels.runtime.sleep(backoff.next_delay()).await;
            }
        };
        self.channels.timeout(timeout, retrying).await.is_some()
    }

    /// Channels with one login receive each other's deliveries, which are assigned by the business's number.
    fn channel_of<'a>(&'a self, center: &'a Center, incoming: &Incoming) -> Option<&'a str> {
        let own = smpp_config(center.channels.get(&self.name)?)?;
        let named = |address: &str| {
            usable_channels(center).find(|(_, other)| {
                (&other.server, &other.system_id) == (&own.server, &own.system_id)
                    && adapter(other).has_address(address)
            })
        };
        if adapter(own).has_address(&incoming.destination) {
            return Some(&self.name);
        }
        let other = named(&incoming.destination).or_else(|| named(&incoming.source));
        Some(other.map_or(&self.name, |(name, _)| name))
    }
}

impl Listener for BindListener {
    async fn receive(&self, incoming: Incoming) -> Result<(), Unavailable> {
        if self.retry(STORE_TIMEOUT, || self.store(&incoming)).await {
            return Ok(());
        }
        holdfast_metrics::messaging().inbound_events.with_label_values(&[self.name.as_str(), "failed"]).inc();
        Err(Unavailable)
    }

    async fn on_acknowledged(&self, incoming: &Incoming) {
        if !self.retry(ACK_CLEANUP_TIMEOUT, || self.record_acknowledged(incoming)).await {
            tracing::warn!(outside = self.name, "cannot record that an SMS was acknowledged");
        }
    }

    fn on_unreadable(&self) {
        tracing::warn!(outside = self.name, "rejected a truncated delivery from the SMS center");
        holdfast_metrics::messaging()
            .inbound_events
            .with_label_values(&[self.name.as_str(), "rejected"])
            .inc();
    }

    fn on_bind_changed(&self, state: Result<(), &FailureReason>) {
        report_disconnected(&self.name, state.is_err());
        match state {
            Ok(()) => tracing::info!(outside = self.name, "bound to the SMS center"),
            Err(reason) => tracing::warn!(outside = self.name, error = %reason, "no bind to the SMS center"),
        }
    }
}

impl Channels {
    /// Never returns.
    pub(super) async fn scan_parts(&self) {
        loop {
            let center = self.router.center();
            let names: Vec<String> = usable_channels(&center).map(|(name, _)| name.clone()).collect();
            for name in names {
                if let Err(error) = self.scan_channel(&center, &name).await {
                    tracing::warn!(outside = name, %error, "cannot scan for incomplete SMS messages");
                }
            }
            self.runtime.sleep(SCAN_INTERVAL).await;
        }
    }

    async fn scan_channel(&self, center: &Center, name: &str) -> Result<(), Unavailable> {
        self.inbox(center, name)?.scan().await
    }

    fn inbox(&self, center: &Center, name: &str) -> Result<Inbox<ChannelRows<'_>>, Unavailable> {
        let account = self.account(center, name).map_err(|_| Unavailable)?;
        let adapter = adapter(smpp_config(&account.config).ok_or(Unavailable)?);
        Ok(Inbox { account: adapter, host: ChannelRows::new(self, account) })
    }
}
