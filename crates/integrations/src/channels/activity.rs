//! When each channel last received, sent and failed. Every node writes these rows, and the latest write wins.
//! They are hints for operators: a lost write changes no conversation, and they hold no address or text.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::{Arc, Weak};
use std::time::Duration;

use bytes::Bytes;
use holdfast_base::types::{SessionId, Time};
use holdfast_channel_adapters::{ErrorClass, FailureReason};
use holdfast_config::center::messaging::Channel;
use holdfast_runtime::Runtime;
use holdfast_store::journal::record::index_partition;
use holdfast_store::rows::{Batch, Mutation, ReadError, Rows, Slice, Table};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};

use super::Channels;
use crate::delivery::RECEIPT_ERROR_HOLD;

const WRITE_INTERVAL_MS: u64 = 1_000;
const EXPIRY_WARNING_MS: u64 = 14 * 24 * 3_600_000;

/// What a row reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ActivityTopic {
    /// A customer's message was stored.
    Received,
    /// The provider accepted a message.
    Sent,
    /// A send failed.
    Failed,
    /// A webhook request had no valid signature.
    BadSignature,
    /// The test phrase of `holdfast channel try` arrived.
    Test,
}

/// The key of a row. A fault is an error of the whole channel. It has its own row, because the next error of a
/// single recipient replaces [`ActivityTopic::Failed`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum ActivityKey {
    ResponseFault,
    ReceiptFault,
    /// A receipt reported a delivery.
    Delivered,
    MailboxFault,
    /// A mailbox was read for the first time, or after a fault.
    MailboxRead,
    #[serde(untagged)]
    Topic(ActivityTopic),
}

impl ActivityKey {
    /// Whether a later row with the key `success` ends this error.
    const fn is_ended_by(self, success: Self) -> bool {
        matches!(
            (self, success),
            (Self::ResponseFault | Self::Topic(ActivityTopic::Failed), Self::Topic(ActivityTopic::Sent))
                | (Self::ReceiptFault, Self::Delivered)
                | (Self::MailboxFault, Self::MailboxRead)
        )
    }
}

#[derive(Clone, Copy)]
pub(super) enum ErrorSource {
    Response,
    Receipt,
}

/// What is wrong with a channel as a whole.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ChannelFault {
    Outage,
    Credentials,
}

impl ChannelFault {
    fn of(error: &Activity) -> Option<Self> {
        let is_any = |classes: [ErrorClass; 2]| classes.iter().any(|class| class.name() == error.class);
        if is_any([ErrorClass::AuthExpired, ErrorClass::ConfigError]) {
            Some(Self::Credentials)
        } else {
            is_any([ErrorClass::Transient, ErrorClass::UnknownOutcome]).then_some(Self::Outage)
        }
    }
}

/// The rows of one channel.
pub struct LatestActivity(BTreeMap<ActivityKey, Activity>);

impl LatestActivity {
    /// The latest activity on a topic.
    pub fn get(&self, topic: ActivityTopic) -> Option<&Activity> {
        self.0.get(&ActivityKey::Topic(topic))
    }

    /// The most serious fault that has not ended, with its error.
    pub fn fault(&self) -> Option<(ChannelFault, &Activity)> {
        let sent_at = self.get(ActivityTopic::Sent).map_or(0, |sent| sent.at);
        let has_ended = |key: ActivityKey, error: &Activity| {
            self.0.iter().any(|(other, success)| key.is_ended_by(*other) && success.at > error.at)
                || Duration::from_millis(sent_at.saturating_sub(error.at)) >= RECEIPT_ERROR_HOLD
        };
        let open = self.0.iter().filter(|(key, error)| !has_ended(**key, error));
        let faults = open.filter_map(|(_, error)| Some((ChannelFault::of(error)?, error)));
        faults.max_by_key(|(fault, error)| (*fault, error.at))
    }
}

/// The latest occurrence of a topic.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Activity {
    /// Milliseconds since the Unix epoch.
    pub at: u64,
    /// The class of an error.
    pub class: String,
    /// The description of an error, or the test phrase in lower case.
    pub text: String,
    /// What the operator can do about an error.
    pub fix: Option<String>,
    /// The conversation that received the test phrase.
    pub session: Option<String>,
}

impl Activity {
    fn of(error: &FailureReason) -> Self {
        let class = error.class.name().to_owned();
        let text = error.to_string();
        Self { class, text, fix: error.fix.clone(), ..Self::default() }
    }
}

pub(super) struct ActivityLog {
    pub(super) rows: Arc<dyn Rows>,
    runtime: Arc<dyn Runtime>,
    written_at: Mutex<HashMap<String, BTreeMap<ActivityKey, Time>>>,
}

impl ActivityLog {
    pub(super) fn new(rows: Arc<dyn Rows>, runtime: Arc<dyn Runtime>) -> Self {
        Self { rows, runtime, written_at: Mutex::default() }
    }

    pub(super) fn record(&self, channel: &str, topic: ActivityTopic) {
        self.write_if_due(channel, ActivityKey::Topic(topic), Activity::default());
    }

    pub(super) fn record_delivery(&self, channel: &str) {
        self.write_if_due(channel, ActivityKey::Delivered, Activity::default());
    }

    pub(super) fn record_error(&self, channel: &str, reason: &FailureReason, source: ErrorSource) {
        let error = Activity::of(reason);
        if ChannelFault::of(&error).is_some() {
            let key = match source {
                ErrorSource::Response => ActivityKey::ResponseFault,
                ErrorSource::Receipt => ActivityKey::ReceiptFault,
            };
            self.write_if_due(channel, key, error.clone());
        }
        self.write_if_due(channel, ActivityKey::Topic(ActivityTopic::Failed), error);
    }

    pub(super) fn record_mailbox(&self, channel: &str, fault: Option<&FailureReason>) {
        let key = if fault.is_some() { ActivityKey::MailboxFault } else { ActivityKey::MailboxRead };
        self.write_if_due(channel, key, fault.map(Activity::of).unwrap_or_default());
    }

    pub(super) fn record_test(&self, channel: &str, phrase: &str, session: SessionId) {
        let text = phrase.trim().to_ascii_lowercase();
        let session = Some(session.to_string());
        self.write(
            channel,
            ActivityKey::Topic(ActivityTopic::Test),
            Activity { text, session, ..Activity::default() },
        );
    }

    fn write_if_due(&self, channel: &str, key: ActivityKey, activity: Activity) {
        let now = self.runtime.now();
        let mut written = self.written_at.lock();
        let times = written.entry(channel.to_owned()).or_default();
        if times.get(&key).is_some_and(|last| now.0.abs_diff(last.0) < WRITE_INTERVAL_MS) {
            return;
        }
        // The order of errors and successes decides the status, so a change between them is always written.
        times.retain(|other, _| !other.is_ended_by(key) && !key.is_ended_by(*other));
        times.insert(key, now);
        drop(written);
        self.write(channel, key, activity);
    }

    fn write(&self, channel: &str, key: ActivityKey, activity: Activity) {
        let at = self.runtime.now().0;
        let put = Mutation::Put {
            table: Table::RecordIndex,
            partition: partition(channel),
            clustering: serde_json::to_vec(&key).unwrap_or_default().into(),
            value: serde_json::to_vec(&Activity { at, ..activity }).unwrap_or_default().into(),
            timestamp: i64::try_from(at).unwrap_or(i64::MAX),
        };
        let write = self.rows.write(Batch { mutations: vec![put] });
        self.runtime.spawn(Box::pin(async move { drop(write.await) }));
    }
}

impl Channels {
    /// Records that a webhook request had no valid signature.
    pub fn record_bad_signature(&self, channel: &str) {
        self.activity.record(channel, ActivityTopic::BadSignature);
    }

    /// The latest activity of a channel on all nodes.
    ///
    /// # Errors
    /// The store is unavailable.
    pub async fn activity(&self, channel: &str) -> Result<BTreeMap<ActivityTopic, Activity>, ReadError> {
        let rows = self.latest_activity(channel).await?.0.into_iter();
        let topics = rows.filter_map(|(key, activity)| match key {
            ActivityKey::Topic(topic) => Some((topic, activity)),
            ActivityKey::ResponseFault
            | ActivityKey::ReceiptFault
            | ActivityKey::Delivered
            | ActivityKey::MailboxFault
            | ActivityKey::MailboxRead => None,
        });
        Ok(topics.collect())
    }

    /// Like [`Self::activity`], with the rows that decide the channel's status.
    pub async fn latest_activity(&self, channel: &str) -> Result<LatestActivity, ReadError> {
        let slice = Slice {
            table: Table::RecordIndex,
            partition: partition(channel),
            from: Bytes::new(),
            to: None,
            limit: 100,
            bytes_max: holdfast_base::limits::STORE_PAGE_BYTES,
            reverse: false,
        };
        let rows = self.activity.rows.read(slice).await?.rows.into_iter();
        let parsed = rows.filter_map(|row| {
            serde_json::from_slice(&row.clustering).ok().zip(serde_json::from_slice(&row.value).ok())
        });
        Ok(LatestActivity(parsed.collect()))
    }
}

fn partition(channel: &str) -> Bytes {
    index_partition("channel:activity", channel)
}

/// Whether a message is the phrase that `holdfast channel try` asks for: `holdfast` and four digits.
#[must_use]
pub fn is_test_phrase(text: &str) -> bool {
    text.trim().split_once(' ').is_some_and(|(word, code)| {
        word.eq_ignore_ascii_case("holdfast")
            && code.len() == 4
            && code.bytes().all(|byte| byte.is_ascii_digit())
    })
}

/// Whether a channel's token expires soon, or has expired.
#[must_use]
pub fn is_expiring(channel: &Channel, now: Time) -> bool {
    channel.token_expiry().is_some_and(|expiry| now.plus(EXPIRY_WARNING_MS) >= expiry)
}

pub(super) fn report_disconnected(name: &str, is_disconnected: bool) {
    let gauge = holdfast_metrics::messaging().failing_destinations.with_label_values(&[
        "channel",
        name,
        "disconnected",
    ]);
    gauge.set(i64::from(is_disconnected));
}

/// Updates the gauge of expiring credentials before each scrape.
pub(super) fn report_expiry(channels: Weak<Channels>) {
    let reported = Mutex::new(BTreeSet::<String>::new());
    holdfast_metrics::before_scrape(move || {
        let Some(channels) = channels.upgrade() else { return };
        let center = channels.router.center();
        let now = channels.runtime.now();
        let mut reported = reported.lock();
        let dated = center.configured_channels().filter(|(_, channel)| channel.token_expires.is_some());
        reported.extend(dated.map(|(name, _)| name.clone()));
        for name in reported.iter() {
            let is_due = center.configured_channel(name).is_some_and(|channel| is_expiring(channel, now));
            let labels = ["channel", name.as_str(), "credentials_expiring"];
            holdfast_metrics::messaging()
                .failing_destinations
                .with_label_values(&labels)
                .set(i64::from(is_due));
        }
    });
}
