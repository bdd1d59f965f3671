//! Channels of the kind `smpp`. Every node keeps one bind for each, and sends over it segment by segment.

mod receive;
mod rows;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join_all;
use holdfast_channel_adapters::{
    CheckReport, ErrorClass, FailureReason, Finding, Outcome, Part, PartBody, Secret,
};
use holdfast_config::center::Center;
use holdfast_config::center::messaging::{Channel, Provider, ReceiptIdFormat, Smpp, SmsAlphabet};
use holdfast_shard_api::messaging::delivery::OutgoingMessage;
use holdfast_smpp::{Alphabet, Bind, Segment, Settings, Timing};
use holdfast_store::rows::Rows;
use parking_lot::Mutex;
use rustls::{ClientConfig, RootCertStore};
use rustls_platform_verifier::ConfigVerifierExt as _;
use tokio_util::sync::CancellationToken;

use self::receive::BindListener;
use super::{Account, Channels, JobError};

/// How often the binds are compared with the configuration, whose secret files change without a new version.
const REFRESH_INTERVAL: Duration = Duration::from_secs(5);
/// Spreads the references of one conversation's messages. It is odd, so they repeat only after 256 events.
const REFERENCE_STEP: u8 = 37;

pub(super) struct Binds {
    rows: Arc<dyn Rows>,
    /// By channel, with the keys that each was opened with.
    open: Mutex<BTreeMap<String, (Smpp, Arc<Bind>)>>,
    stop: CancellationToken,
}

impl Binds {
    pub(super) fn new(rows: Arc<dyn Rows>) -> Self {
        Self { rows, open: Mutex::default(), stop: CancellationToken::new() }
    }

    fn get(&self, name: &str) -> Result<Arc<Bind>, FailureReason> {
        let bind = self.open.lock().get(name).map(|(_, bind)| bind.clone());
        bind.ok_or_else(|| {
            FailureReason::new(ErrorClass::Transient, "This node has not opened the bind yet.")
        })
    }

    async fn close_outdated(&self, is_outdated: impl Fn(&str, &Smpp) -> bool) {
        let mut outdated = self.open.lock().clone();
        outdated.retain(|name, (keys, _)| is_outdated(name, keys));
        let stops: Vec<_> = outdated.values().map(|(_, bind)| bind.stop()).collect();
        join_all(stops).await;
        self.open.lock().retain(|name, _| !outdated.contains_key(name));
        outdated.keys().for_each(|name| super::activity::report_disconnected(name, false));
    }
}

impl Channels {
    /// Binds every SMPP channel, and follows the configuration until [`Self::unbind`].
    pub fn start_binds(self: &Arc<Self>) {
        let channels = self.clone();
        self.runtime.spawn(Box::pin(async move {
            tokio::select! {
                () = channels.follow_configuration() => {}
                () = channels.scan_parts() => {}
                () = channels.binds.stop.cancelled() => {}
            }
        }));
    }

    /// Ends all binds, after their requests in progress.
    pub async fn unbind(&self) {
        self.binds.stop.cancel();
        self.binds.close_outdated(|_, _| true).await;
    }

    /// Why this node has no bind for a channel; `None` if it has one or needs none.
    #[must_use]
    pub fn bind_failure(&self, name: &str) -> Option<FailureReason> {
        self.binds.get(name).ok()?.failure()
    }

    /// A changed bind ends before its successor starts, because providers limit their number.
    async fn follow_configuration(self: &Arc<Self>) {
        self.await_restore_release().await;
        loop {
            let center = self.router.center();
            self.binds
                .close_outdated(|name, own| center.channels.get(name).and_then(smpp_config) != Some(own))
                .await;
            self.open_binds(&center);
            self.timeout(REFRESH_INTERVAL, self.router.center_changed(center.version)).await;
        }
    }

    fn open_binds(self: &Arc<Self>, center: &Center) {
        let mut open = self.binds.open.lock();
        for (name, keys) in usable_channels(center) {
            if open.contains_key(name) || self.binds.stop.is_cancelled() {
                continue;
            }
            let bind = Arc::new(Bind::new(bind_settings(keys)));
            open.insert(name.clone(), (keys.clone(), bind.clone()));
            let receiver = BindListener { channels: self.clone(), name: name.clone() };
            self.runtime.spawn(Box::pin(async move { bind.run(&receiver).await }));
        }
    }

    /// The check of `holdfast channel try`.
    pub(super) async fn check_bind(&self, account: &Account) -> Result<Outcome, JobError> {
        self.binds.get(&account.name).map_err(JobError::from)?.await_bound().await.map_err(JobError::from)?;
        let findings = vec![Finding::passed("This node is bound to the SMS center as a transceiver.")];
        Ok(Outcome::Checked(CheckReport { findings, templates: Vec::new() }))
    }

    pub(super) async fn submit_sm(
        &self,
        account: &Account,
        to: &str,
        segment: &Segment,
    ) -> Result<Outcome, JobError> {
        let adapter = adapter(smpp_config(&account.config).ok_or_else(JobError::unexpected)?);
        let bind = self.binds.get(&account.name).map_err(JobError::from)?;
        let id = bind.submit(&adapter.sender_address, to, segment).await.map_err(JobError::from)?;
        Ok(Outcome::Sent { provider_id: adapter.message_id(&id), receipt_wait: None })
    }
}

/// One entry for each request of a message. Over SMPP that is each segment of each part, so that every segment
/// is recorded, retried, rate-limited and matched with its receipt on its own.
pub(super) fn split_into_requests(
    account: &Account,
    message: &OutgoingMessage,
    parts: Vec<Part>,
) -> Vec<(Part, Option<Segment>)> {
    let Some(adapter) = smpp_config(&account.config).map(adapter) else {
        return parts.into_iter().map(|part| (part, None)).collect();
    };
    let ([.., session], [.., position]) = (message.session.id().0, message.position.0.to_be_bytes());
    let mut reference = session.wrapping_add(position.wrapping_mul(REFERENCE_STEP));
    let mut requests = Vec::new();
    for part in parts {
        // The channel's capabilities allow nothing else.
        let PartBody::Text(text) = &part.body else { continue };
        let segments = adapter.segments(text, reference);
        requests.extend(segments.into_iter().map(|segment| (part.clone(), Some(segment))));
        reference = reference.wrapping_add(1);
    }
    requests
}

pub(super) fn adapter(keys: &Smpp) -> holdfast_smpp::Account {
    holdfast_smpp::Account {
        sender_address: keys.from.clone(),
        alphabet: match keys.alphabet {
            SmsAlphabet::Gsm => Alphabet::Gsm,
            SmsAlphabet::Latin1 => Alphabet::Latin1,
        },
        receipt_ids: match keys.receipt_ids {
            ReceiptIdFormat::Same => holdfast_smpp::ReceiptIdFormat::Same,
            ReceiptIdFormat::Decimal => holdfast_smpp::ReceiptIdFormat::Decimal,
        },
    }
}

fn smpp_config(channel: &Channel) -> Option<&Smpp> {
    if let Provider::Smpp(keys) = &channel.provider { Some(keys) } else { None }
}

/// The SMPP channels whose secrets this node can read.
fn usable_channels(center: &Center) -> impl Iterator<Item = (&String, &Smpp)> {
    center.channels.iter().filter_map(|(name, channel)| Some((name, smpp_config(channel)?)))
}

fn bind_settings(keys: &Smpp) -> Settings {
    let (scheme, address) = keys.server.split_once("://").unwrap_or_default();
    Settings {
        address: address.to_owned(),
        tls: (scheme != "smpp").then(|| Arc::new(tls_config())),
        system_id: keys.system_id.clone(),
        password: Secret::from(&*keys.password),
        system_type: keys.system_type.clone(),
        window: keys.window as usize,
        timing: Timing::default(),
    }
}

/// Trusts the system's root certificates, or no certificate if there are none.
pub(super) fn tls_config() -> ClientConfig {
    let untrusting = |_| {
        ClientConfig::builder_with_provider(rustls::crypto::aws_lc_rs::default_provider().into())
            .with_safe_default_protocol_versions()
            .expect("the default provider supports the default versions")
            .with_root_certificates(RootCertStore::empty())
            .with_no_client_auth()
    };
    ClientConfig::with_platform_verifier().unwrap_or_else(untrusting)
}
