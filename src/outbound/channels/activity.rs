//! When each channel last received, sent and failed. Every node writes these rows, and the latest write wins.
//! They are hints for operators: a lost write changes no conversation, and they hold no address or text.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::{Arc, Weak};

use bytes::Bytes;
use holdfast_channels::Reason;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};

use super::Channels;
use crate::center::messaging::Channel;
use crate::metrics;
use crate::runtime::Runtime;
use crate::store::journal::record::index_partition;
use crate::store::rows::{Batch, Mutation, ReadError, Rows, Slice, Table};
use crate::types::{SessionId, Time};

/// A node writes each row of a channel at most once in this time, in milliseconds.
const WRITE_INTERVAL: u64 = 1_000;
/// How long before `token_expires` a token counts as expiring, in milliseconds.
const EXPIRY_NOTICE: u64 = 14 * 24 * 3_600_000;

/// What a row reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Topic {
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

pub(super) struct ActivityLog {
    rows: Arc<dyn Rows>,
    runtime: Arc<dyn Runtime>,
    /// When this node last wrote each row.
    written: Mutex<HashMap<String, BTreeMap<Topic, Time>>>,
}

impl ActivityLog {
    pub(super) fn new(rows: Arc<dyn Rows>, runtime: Arc<dyn Runtime>) -> Self {
        Self { rows, runtime, written: Mutex::default() }
    }

    pub(super) fn note(&self, channel: &str, topic: Topic) {
        if self.is_due(channel, topic) {
            self.write(channel, topic, Activity::default());
        }
    }

    pub(super) fn note_error(&self, channel: &str, reason: &Reason) {
        if self.is_due(channel, Topic::Failed) {
            let (class, text) = (reason.class.name().to_owned(), reason.to_string());
            self.write(
                channel,
                Topic::Failed,
                Activity { class, text, fix: reason.fix.clone(), ..Activity::default() },
            );
        }
    }

    pub(super) fn note_test(&self, channel: &str, phrase: &str, session: SessionId) {
        let (text, session) = (phrase.trim().to_ascii_lowercase(), Some(session.to_string()));
        self.write(channel, Topic::Test, Activity { text, session, ..Activity::default() });
    }

    fn is_due(&self, channel: &str, topic: Topic) -> bool {
        let (now, mut written) = (self.runtime.now(), self.written.lock());
        let times = written.entry(channel.to_owned()).or_default();
        if times.get(&topic).is_some_and(|last| now.0.abs_diff(last.0) < WRITE_INTERVAL) {
            return false;
        }
        // The order of these two decides the channel's status, so a change between them is always written.
        match topic {
            Topic::Sent => times.remove(&Topic::Failed),
            Topic::Failed => times.remove(&Topic::Sent),
            Topic::Received | Topic::BadSignature | Topic::Test => None,
        };
        times.insert(topic, now);
        true
    }

    fn write(&self, channel: &str, topic: Topic, activity: Activity) {
        let at = self.runtime.now().0;
        let put = Mutation::Put {
            table: Table::RecordIndex,
            partition: partition(channel),
            clustering: serde_json::to_vec(&topic).unwrap_or_default().into(),
            value: serde_json::to_vec(&Activity { at, ..activity }).unwrap_or_default().into(),
            timestamp: i64::try_from(at).unwrap_or(i64::MAX),
        };
        let write = self.rows.write(Batch { mutations: vec![put] });
        self.runtime.spawn(Box::pin(async move { drop(write.await) }));
    }
}

impl Channels {
    /// Records that a webhook request had no valid signature.
    pub fn note_bad_signature(&self, channel: &str) {
        self.activity.note(channel, Topic::BadSignature);
    }

    /// The latest activity of a channel on all nodes.
    ///
    /// # Errors
    /// The store is unavailable.
    pub async fn activity(&self, channel: &str) -> Result<BTreeMap<Topic, Activity>, ReadError> {
        let slice = Slice {
            table: Table::RecordIndex,
            partition: partition(channel),
            from: Bytes::new(),
            to: None,
            limit: 100,
            bytes: crate::limits::STORE_PAGE_BYTES,
            reverse: false,
        };
        let rows = self.activity.rows.read(slice).await?.rows.into_iter();
        let parsed = rows.filter_map(|row| {
            serde_json::from_slice(&row.clustering).ok().zip(serde_json::from_slice(&row.value).ok())
        });
        Ok(parsed.collect())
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
    channel.token_expiry().is_some_and(|expiry| now.plus(EXPIRY_NOTICE) >= expiry)
}

/// Updates the gauge of expiring credentials before each scrape.
pub(super) fn report_expiry(channels: Weak<Channels>) {
    let reported = Mutex::new(BTreeSet::<String>::new());
    metrics::before_scrape(move || {
        let Some(channels) = channels.upgrade() else { return };
        let (center, now, mut reported) = (channels.router.center(), channels.runtime.now(), reported.lock());
        let dated = center.configured_channels().filter(|(_, channel)| channel.token_expires.is_some());
        reported.extend(dated.map(|(name, _)| name.clone()));
        for name in reported.iter() {
            let is_due = center.configured_channel(name).is_some_and(|channel| is_expiring(channel, now));
            let labels = ["channel", name.as_str(), "credentials_expiring"];
            metrics::messaging().failing.with_label_values(&labels).set(i64::from(is_due));
        }
    });
}
