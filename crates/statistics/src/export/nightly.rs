//! Writes every dataset of each finished local day as `DATASET/date=YYYY-MM-DD/part-N.parquet`.
//!
//! The progress row holds a fingerprint of each exported day. Once a night the job writes the days whose
//! fingerprint is missing or has changed, which covers the new day, missed nights and late changes alike.

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_base::types::Time;
use holdfast_runtime::Backoff;
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::background::{JournalSource, Lease, MaintenanceJob};
use holdfast_store::rows::Batch;
use jiff::civil::{Date, date};
use jiff::{Timestamp, ToSpan as _};

use super::{Dataset, DatasetReader, ExportError};
use crate::progress;
use crate::reports::Day;
use crate::reports::encoding::{DecodeError, Reader, put_integer};
use crate::reports::local::{PERIOD_DAYS_MAX, Period, Zone};
use crate::reports::table::{Format, TableWriter};
use crate::stored::read_u32;

const JOB: &str = "export";
const VERSION: u8 = 1;
const EXPORT_LOCAL_HOUR: i8 = 3;
/// A day is exported once the statistics cover this many milliseconds after its end, because open journals
/// announce their changes only every few minutes.
const SETTLED_AFTER_MS: u64 = 15 * 60_000;
/// A file ends with the row group that takes it past this size. It is held in memory until it is written.
const PART_BYTES_TARGET: usize = 16 << 20;
const SUCCESS_MARKER: &str = "_SUCCESS";
/// The pause between checks starts short, and doubles up to a minute. Failed runs are retried the same way.
const BACKOFF: Backoff = Backoff::from_millis(250, 60_000);
const EPOCH: Date = date(1970, 1, 1);

/// A directory or bucket. Paths have `/` between their parts, and errors are for the log.
pub trait ExportLocation: Send + Sync + 'static {
    /// Identifies the location. If it changes, the exported days are written again.
    fn name(&self) -> &str;

    /// Creates or replaces a file atomically.
    fn put(&self, path: &str, content: Vec<u8>) -> BoxFuture<Result<(), String>>;

    /// The names of the files in a folder, which need not exist.
    fn list(&self, folder: &str) -> BoxFuture<Result<Vec<String>, String>>;

    /// Deletes a file, if it exists.
    fn delete(&self, path: &str) -> BoxFuture<Result<(), String>>;
}

/// The job that writes the nightly export.
#[derive(Clone)]
pub struct NightlyExport {
    source: Arc<dyn JournalSource>,
    location: Arc<dyn ExportLocation>,
}

/// The progress row. Dates are counted in days from 1970-01-01.
struct ExportProgress {
    /// The first date that is exported: the one that was due when the export was turned on.
    first_date: u32,
    /// The date that was due in the last complete run, or 0.
    completed_date: u32,
    /// When that run ended or, before the first, when the export was turned on.
    completed_at: Time,
    fingerprints: BTreeMap<u32, u64>,
}

/// Resets the gauge when the job ends on this node.
struct GaugeGuard;

impl Drop for GaugeGuard {
    fn drop(&mut self) {
        holdfast_metrics::reports().export_age.set(0);
    }
}

impl MaintenanceJob for NightlyExport {
    fn run(&self, lease: Arc<dyn Lease>) -> BoxFuture<()> {
        let job = self.clone();
        Box::pin(async move {
            let _running = GaugeGuard;
            let runtime = job.source.runtime();
            let mut backoff = BACKOFF;
            let mut completed_at = runtime.now();
            loop {
                if let Err(error) = job.export_if_due(&*lease, &mut completed_at).await {
                    tracing::warn!(error = %error, "the nightly export failed; retrying");
                }
                // Never 0, which means that this node does not run the export.
                let age = (runtime.now().since(completed_at) / 1_000).max(1);
                holdfast_metrics::reports().export_age.set(age.cast_signed());
                runtime.sleep(backoff.next_delay()).await;
            }
        })
    }
}

impl NightlyExport {
    /// The job, to be registered on every node.
    #[must_use]
    pub fn new(source: Arc<dyn JournalSource>, location: Arc<dyn ExportLocation>) -> Self {
        Self { source, location }
    }

    /// Runs the export if a day is due and its statistics are complete.
    async fn export_if_due(&self, lease: &dyn Lease, completed_at: &mut Time) -> Result<(), ExportError> {
        let center = self.source.center();
        let rows = self.source.rows();
        let now = self.source.runtime().now();
        if center.version == 0 {
            return Ok(());
        }
        let zone = Zone::named(center.report_zone())?;
        let due_date = latest_due_date(&zone, now)?;
        // A damaged row is replaced, and the export starts again with the day that is due.
        let stored =
            progress::read_job_row(&*rows, JOB).await?.and_then(|value| ExportProgress::decode(&value).ok());
        let mut exported = match stored {
            Some(exported) => exported,
            None => {
                let new = ExportProgress {
                    first_date: due_date,
                    completed_date: 0,
                    completed_at: now,
                    fingerprints: BTreeMap::new(),
                };
                self.store(lease, &new).await?;
                new
            }
        };
        *completed_at = exported.completed_at;
        if exported.completed_date == due_date {
            return Ok(());
        }
        let status = progress::status(&*rows).await?;
        let end = period(&zone, due_date)?.end();
        if status.is_backfilling || status.as_of < Some(Time(end.start_millis() + SETTLED_AFTER_MS)) {
            return Ok(());
        }
        self.catch_up(lease, &zone, due_date, &mut exported).await?;
        (exported.completed_date, exported.completed_at) = (due_date, self.source.runtime().now());
        self.store(lease, &exported).await?;
        *completed_at = exported.completed_at;
        Ok(())
    }

    /// Writes the new and changed days, newest first. Days beyond the longest report are forgotten.
    async fn catch_up(
        &self,
        lease: &dyn Lease,
        zone: &Zone,
        due_date: u32,
        exported: &mut ExportProgress,
    ) -> Result<(), ExportError> {
        let first = exported.first_date.clamp(due_date.saturating_sub(PERIOD_DAYS_MAX), due_date);
        exported.fingerprints.retain(|number, _| *number >= first);
        // A local date overlaps the UTC days before and after it.
        let rows = self.source.rows();
        let days = (Day(first.saturating_sub(1)), Day(due_date + 1));
        let revisions = progress::day_revisions(&*rows, days.0, days.1).await?;
        for number in (first..=due_date).rev() {
            let day = period(zone, number)?;
            let of_day: Vec<_> = day.days().map(|utc| revisions.get(&utc)).collect();
            let inputs = format!("{} {} {of_day:?}", self.location.name(), zone.name());
            let fingerprint = xxhash_rust::xxh3::xxh3_64(inputs.as_bytes());
            if exported.fingerprints.insert(number, fingerprint) != Some(fingerprint) {
                for dataset in Dataset::ALL {
                    self.write_dataset(lease, dataset, &day).await?;
                }
                self.store(lease, exported).await?;
                tracing::info!("the nightly export has written {}", zone.date(day.start()));
            }
        }
        Ok(())
    }

    /// Replaces one folder. It has no `_SUCCESS` while its parts may be of different runs. Every change
    /// follows a fence check, so that an evicted node does not keep overwriting its successor's files.
    async fn write_dataset(
        &self,
        lease: &dyn Lease,
        dataset: Dataset,
        day: &Period,
    ) -> Result<(), ExportError> {
        let folder = format!("{}/date={}", dataset.name(), day.zone().date(day.start()));
        let mut reader = DatasetReader::new(self.source.rows(), dataset, day.clone(), None);
        let mut stale = self.location.list(&folder).await.map_err(ExportError::Location)?;
        lease.confirm().await;
        self.location.delete(&format!("{folder}/{SUCCESS_MARKER}")).await.map_err(ExportError::Location)?;
        for number in 0.. {
            let (content, is_last) = next_part(dataset, &mut reader).await?;
            let name = format!("part-{number}.parquet");
            lease.confirm().await;
            self.location.put(&format!("{folder}/{name}"), content).await.map_err(ExportError::Location)?;
            stale.retain(|other| *other != name && other.starts_with("part-"));
            if is_last {
                break;
            }
        }
        lease.confirm().await;
        for name in stale {
            self.location.delete(&format!("{folder}/{name}")).await.map_err(ExportError::Location)?;
        }
        self.location
            .put(&format!("{folder}/{SUCCESS_MARKER}"), Vec::new())
            .await
            .map_err(ExportError::Location)
    }

    async fn store(&self, lease: &dyn Lease, exported: &ExportProgress) -> Result<(), ExportError> {
        let mutation = progress::job_row_mutation(JOB, exported.encode().into(), lease.stamp().await);
        Ok(self.source.rows().write(Batch { mutations: vec![mutation] }).await?)
    }
}

/// One file, and whether the dataset has ended. A day without rows gets a file with only the schema.
async fn next_part(dataset: Dataset, reader: &mut DatasetReader) -> Result<(Vec<u8>, bool), ExportError> {
    let mut writer = TableWriter::new(dataset.columns(), Format::Parquet)?;
    let mut content = Vec::new();
    let mut is_last = false;
    while content.len() < PART_BYTES_TARGET && !is_last {
        is_last = !reader.write_next_rows(&mut writer).await?;
        content.append(&mut writer.take_bytes()?);
    }
    content.append(&mut writer.finish()?);
    Ok((content, is_last))
}

fn latest_due_date(zone: &Zone, now: Time) -> Result<u32, ExportError> {
    let now = Timestamp::from_millisecond(now.0.cast_signed())?;
    let local = zone.rules().to_datetime(now);
    let today = local.date().since(EPOCH)?.get_days().unsigned_abs();
    Ok(today.saturating_sub(if local.hour() < EXPORT_LOCAL_HOUR { 2 } else { 1 }))
}

fn period(zone: &Zone, date: u32) -> Result<Period, ExportError> {
    Ok(Period::day(zone.clone(), EPOCH.checked_add(i64::from(date).days())?)?)
}

impl ExportProgress {
    fn encode(&self) -> Vec<u8> {
        let mut value = vec![VERSION];
        let days = self.fingerprints.iter().flat_map(|(date, fingerprint)| [u64::from(*date), *fingerprint]);
        let head = [
            self.first_date.into(),
            self.completed_date.into(),
            self.completed_at.0,
            self.fingerprints.len() as u64,
        ];
        head.into_iter().chain(days).for_each(|number| put_integer(&mut value, number));
        value
    }

    fn decode(value: &[u8]) -> Result<Self, DecodeError> {
        let mut row = Reader::versioned(value, VERSION)?;
        let first = read_u32(&mut row)?;
        let completed = read_u32(&mut row)?;
        let completed_at = Time(row.integer()?);
        let mut fingerprints = BTreeMap::new();
        for _ in 0..row.integer()? {
            fingerprints.insert(read_u32(&mut row)?, row.integer()?);
        }
        Ok(Self { first_date: first, completed_date: completed, completed_at, fingerprints })
    }
}
