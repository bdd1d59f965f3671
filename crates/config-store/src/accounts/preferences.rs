//! What staff set for themselves: saved views, quiet hours and the devices that get push notifications.

use std::collections::BTreeMap;

use bytes::Bytes;
use holdfast_base::codec::{Decoded, Fields, Row, Store, Writer};
use holdfast_base::types::{AgentId, Time};
use holdfast_shard_api::RequestError;
use holdfast_store::reading;
use holdfast_store::rows::{ReadError, Rows, Table};
use jiff::Timestamp;
use jiff::tz::TimeZone;

use super::{CONTENTION_ERROR, ConfigRow, SWAP_ATTEMPTS_MAX, unreadable_error};

/// The partition with each agent's [`NotificationSettings`], so that the digests read them all at once.
pub const NOTIFICATIONS_PARTITION: &[u8] = b"notifications";
const VERSION: u8 = 1;
const DAY_MINUTES: u32 = 24 * 60;

/// When an agent gets no digests and no push notifications.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct QuietTimes {
    /// An IANA time zone.
    #[store(1)]
    pub time_zone: String,
    /// The daily start, in minutes after midnight.
    #[store(2)]
    pub from_minute: u32,
    /// The daily end. If it equals the start, only whole days are quiet.
    #[store(3)]
    pub until_minute: u32,
    /// A bit for each day that is quiet throughout, from 1 (Monday) to 7.
    #[store(4)]
    pub quiet_days_mask: u32,
}

impl QuietTimes {
    /// Whether `now` is quiet. In an unknown time zone it never is.
    #[must_use]
    pub fn includes(&self, now: Time) -> bool {
        let (Ok(zone), Ok(at)) =
            (TimeZone::get(&self.time_zone), Timestamp::from_millisecond(now.0.cast_signed()))
        else {
            return false;
        };
        let local = zone.to_datetime(at);
        let minute = u32::from(local.hour().unsigned_abs()) * 60 + u32::from(local.minute().unsigned_abs());
        let since_start = |minute: u32| (minute + DAY_MINUTES - self.from_minute) % DAY_MINUTES;
        let day = local.weekday().to_monday_one_offset().unsigned_abs();
        self.quiet_days_mask & (1 << day) != 0 || since_start(minute) < since_start(self.until_minute)
    }
}

/// A browser that gets push notifications. It has no `Debug`, because its address is a credential.
#[derive(Clone, PartialEq, Eq, Row)]
pub struct PushDevice {
    /// The device of its sign-in.
    #[store(1)]
    pub device_name: String,
    #[store(2)]
    pub subscription: String,
    /// The fingerprint of the agent's password, so that a new password or a reused name ends it.
    #[store(3)]
    pub password_fingerprint: u64,
}

/// How one agent is notified.
#[derive(Clone, Default, PartialEq, Eq, Row)]
pub struct NotificationSettings {
    #[store(1)]
    pub quiet_times: Option<QuietTimes>,
    /// The oldest is first.
    #[store(2)]
    pub devices: Vec<PushDevice>,
}

/// Named filters of the inbox list.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct StoredView {
    #[store(1)]
    pub name: String,
    #[store(2)]
    pub filters: BTreeMap<String, String>,
}

#[derive(Clone, Default, PartialEq, Eq, Row)]
struct StoredViews {
    #[store(1)]
    views: Vec<StoredView>,
}

/// Who has a list of views.
#[derive(Clone, Copy, Debug)]
pub enum ViewOwner<'a> {
    Agent(&'a AgentId),
    Unit(&'a str),
}

impl ViewOwner<'_> {
    fn config_row(self) -> ConfigRow {
        ConfigRow::single(match self {
            Self::Agent(agent) => format!("views\0agent\0{}", agent.0),
            Self::Unit(unit) => format!("views\0unit\0{unit}"),
        })
    }

    /// Its views.
    pub async fn views(self, rows: &dyn Rows) -> Result<Vec<StoredView>, RequestError> {
        Ok(read::<StoredViews>(rows, &self.config_row()).await?.1.views)
    }

    /// Changes its views atomically. `change` may run several times.
    pub async fn update<T>(
        self,
        rows: &dyn Rows,
        change: impl Fn(&mut Vec<StoredView>) -> T,
    ) -> Result<T, RequestError> {
        update(rows, &self.config_row(), |row: &mut StoredViews| change(&mut row.views)).await
    }
}

fn notifications_row(agent: &AgentId) -> ConfigRow {
    ConfigRow { partition: Bytes::from_static(NOTIFICATIONS_PARTITION), key: agent.0.clone().into() }
}

/// Changes an agent's settings atomically. `change` may run several times.
pub async fn update_notifications<T>(
    rows: &dyn Rows,
    agent: &AgentId,
    change: impl Fn(&mut NotificationSettings) -> T,
) -> Result<T, RequestError> {
    update(rows, &notifications_row(agent), change).await
}

/// Removes those devices of an agent that `has_ended`.
pub async fn unsubscribe(
    rows: &dyn Rows,
    agent: &AgentId,
    has_ended: impl Fn(&PushDevice) -> bool,
) -> Result<(), RequestError> {
    update_notifications(rows, agent, |row| row.devices.retain(|device| !has_ended(device))).await
}

/// The settings of all agents who have any. A row in a later release's format is skipped.
pub async fn all_notifications(
    rows: &dyn Rows,
) -> Result<BTreeMap<AgentId, NotificationSettings>, ReadError> {
    let partition = Bytes::from_static(NOTIFICATIONS_PARTITION);
    let found =
        reading::all_pages(|slice| rows.read_committed(slice), Table::Config, partition, Bytes::new());
    let entries = found.await?.into_iter().filter_map(|row| {
        Some((AgentId(String::from_utf8_lossy(&row.clustering).into_owned()), decode(&row.value).ok()?))
    });
    Ok(entries.collect())
}

fn decode<R: Row<Store>>(bytes: &[u8]) -> Decoded<R> {
    Fields::<Store>::read(VERSION, bytes)?.flatten()
}

/// Needs no Paxos. After a stale read, the compare-and-set fails and commits the current value.
async fn read<R: Row<Store> + Default>(
    rows: &dyn Rows,
    config_row: &ConfigRow,
) -> Result<(Option<Bytes>, R), RequestError> {
    let stored = rows
        .read_committed(config_row.slice())
        .await
        .map_err(unreadable_error)?
        .rows
        .pop()
        .map(|row| row.value);
    let row = stored.as_deref().map(decode::<R>).transpose().map_err(unreadable_error)?;
    Ok((stored, row.unwrap_or_default()))
}

/// An unchanged row is not written.
async fn update<R: Row<Store> + Default + Clone + PartialEq, T>(
    rows: &dyn Rows,
    config_row: &ConfigRow,
    change: impl Fn(&mut R) -> T,
) -> Result<T, RequestError> {
    for _ in 0..SWAP_ATTEMPTS_MAX {
        let (stored, old) = read::<R>(rows, config_row).await?;
        let mut new = old.clone();
        let result = change(&mut new);
        let mut bytes = Vec::new();
        Writer::<Store>::row(VERSION, &mut bytes, |row| row.flatten(&new));
        if new == old || config_row.swap(rows, stored, bytes).await? {
            return Ok(result);
        }
    }
    Err(CONTENTION_ERROR)
}
