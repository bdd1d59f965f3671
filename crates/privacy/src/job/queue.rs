//! Chooses the requests to run, and keeps their entries in the `state` row.

use std::collections::BTreeMap;
use std::time::Duration;

use bytes::Bytes;
use holdfast_domain::contact::EntryId;
use holdfast_store::revisions::Watch;
use holdfast_store::rows::WriteRejection;

use super::request::CheckedRequest;
use super::{Job, POLL_INTERVAL, Retry};
use crate::requests::OPEN_REQUESTS_MAX;
use crate::rows::{ListPosition, OpenRequest, RECHECKS_PARTITION, Request, State, Status, key_after};
use crate::{PrivacyError, Result};

/// The most requests that share one purge of the search indexes and one rewrite of the store.
const ROUND_REQUESTS_MAX: usize = 20;
/// How long the job leaves a reserved entry to the node that writes its request.
const RESERVATION_GRACE: Duration = Duration::from_secs(10);
/// After this time, a reserved entry without a request is removed.
const RESERVATION_TIMEOUT: Duration = Duration::from_secs(3_600);
/// The interval of running a partial request although no hold was released, because a split of contacts can
/// also end a hold's coverage.
const PARTIAL_RERUN_INTERVAL: Duration = Duration::from_secs(86_400);
const RECHECK_SCAN_INTERVAL: Duration = Duration::from_secs(60);
const ERROR_CHARS_MAX: usize = 400;

/// What the job remembers about an entry. Times are those of [`Job::uptime`].
struct TrackedEntry {
    entry: OpenRequest,
    since: Duration,
    /// Set after a failure.
    retry: Option<Retry>,
}

impl TrackedEntry {
    fn is_due(&self, releases: u64, now: Duration) -> bool {
        match (self.retry, self.entry.stopped_at_release) {
            (Some(retry), _) => now >= retry.at,
            (None, Some(stopped_at)) => stopped_at != releases || now >= self.since + PARTIAL_RERUN_INTERVAL,
            (None, None) => !self.entry.is_reserved || now >= self.since + RESERVATION_GRACE,
        }
    }

    /// Whether it waits for something other than a legal hold.
    const fn is_running(&self) -> bool {
        self.retry.is_some() || self.entry.stopped_at_release.is_none()
    }
}

#[derive(Default)]
struct Queue {
    tracked: BTreeMap<EntryId, TrackedEntry>,
    batch_retry: Retry,
    next_rechecks_at: Duration,
    watch: Watch,
    /// The row as it was last read.
    state: State,
}

impl Queue {
    /// Takes over the entries of the row, and returns those to run now.
    fn sync_due_requests(&mut self, now: Duration) -> Vec<OpenRequest> {
        let state = &self.state;
        let mut known = std::mem::take(&mut self.tracked);
        for entry in &state.open_requests {
            let same = known.remove(&entry.id).filter(|seen| seen.entry == *entry);
            self.tracked
                .insert(entry.id, same.unwrap_or(TrackedEntry { entry: *entry, since: now, retry: None }));
        }
        let count = |counts: fn(&TrackedEntry) -> bool| {
            self.tracked.values().filter(|seen| counts(seen)).count() as i64
        };
        holdfast_metrics::privacy().erasures_open.set(count(TrackedEntry::is_running));
        holdfast_metrics::privacy().erasures_failing.set(count(|seen| seen.retry.is_some()));
        holdfast_metrics::privacy().erasures_held.set(count(|seen| !seen.is_running()));
        let mut due: Vec<&TrackedEntry> =
            self.tracked.values().filter(|seen| seen.is_due(state.release_count, now)).collect();
        due.sort_by_key(|seen| seen.retry.map_or(seen.since, |retry| retry.at));
        due.into_iter().take(ROUND_REQUESTS_MAX).map(|seen| seen.entry).collect()
    }
}

impl Job {
    pub(super) async fn run_requests(&self) {
        let mut queue = Queue { watch: self.privacy.watch(), ..Queue::default() };
        let mut retry = Retry::default();
        loop {
            retry = match self.run_round(&mut queue).await {
                Ok(ROUND_REQUESTS_MAX) => continue,
                Ok(_) => Retry::default(),
                Err(error) => retry.after_failure(self.uptime(), "erasure", &error),
            };
            self.sleep(retry.delay.max(POLL_INTERVAL)).await;
        }
    }

    /// Runs the requests that are due, and returns their number. Retention waits while they erase.
    async fn run_round(&self, queue: &mut Queue) -> Result<usize> {
        if self.uptime() >= queue.next_rechecks_at {
            let has_more = self.open_rechecks().await?;
            queue.next_rechecks_at =
                self.uptime() + if has_more { POLL_INTERVAL } else { RECHECK_SCAN_INTERVAL };
        }
        let changed = queue.watch.refresh(self.privacy.state()).await?;
        if let Some(state) = changed {
            queue.state = state;
        }
        let due = queue.sync_due_requests(self.uptime());
        let has_leftovers = !queue.state.batch.is_empty() && self.uptime() >= queue.batch_retry.at;
        if due.is_empty() && !has_leftovers {
            return Ok(0);
        }
        let mut permit = self.erase_permit().await;
        let mut results = Vec::new();
        if has_leftovers {
            queue.batch_retry = match permit.resume().await {
                Ok(()) => Retry::default(),
                Err(error) => queue.batch_retry.after_failure(self.uptime(), "erasure", &error),
            };
        }
        for entry in &due {
            results.push(self.run_request(&mut permit, entry.id).await);
        }
        drop(permit);
        let needs_purge = results.iter().flatten().any(CheckedRequest::needs_certificate);
        if needs_purge {
            self.privacy.source.invalidate_lists().await;
        }
        let search_pending = if needs_purge { self.purge_search().await } else { Vec::new() };
        if needs_purge && let Err(cause) = self.ports.overwrite_erased(search_pending.is_empty()).await {
            let waiting =
                results.iter_mut().filter(|it| it.as_ref().is_ok_and(CheckedRequest::needs_certificate));
            waiting.for_each(|result| *result = Err(PrivacyError::Unavailable(cause.clone())));
        }
        for (entry, checked) in due.iter().zip(results) {
            let result = match checked {
                Ok(checked) => self.certify(checked, &search_pending, entry.is_recheck).await,
                Err(error) => Err(error),
            };
            if let Ok(status) = result {
                let stopped_at_release = Some(queue.state.release_count);
                let stopped =
                    OpenRequest { is_reserved: false, is_recheck: false, stopped_at_release, ..*entry };
                self.replace_entry(entry, (status != Status::Complete).then_some(stopped)).await?;
            }
            if let Some(seen) = queue.tracked.get_mut(&entry.id) {
                self.record_result(seen, result.map(drop)).await;
            }
        }
        Ok(due.len())
    }

    /// An entry that was opened again in the meantime stays.
    async fn replace_entry(&self, entry: &OpenRequest, next: Option<OpenRequest>) -> Result<()> {
        let replace = |state: &mut State| {
            if let Some(position) = state.open_requests.iter().position(|open| open == entry) {
                state.open_requests.remove(position);
                state.open_requests.extend(next);
            }
            Ok(())
        };
        self.privacy.update_state(replace).await.map(drop)
    }

    /// A write that fails here is repeated after the next attempt.
    async fn record_result(&self, seen: &mut TrackedEntry, result: Result<()>) {
        let now = self.uptime();
        let Err(error) = result else {
            (seen.since, seen.retry) = (now, None);
            return;
        };
        let work = format!("erasure request {}", seen.entry.id);
        seen.retry = Some(seen.retry.unwrap_or_default().after_failure(now, &work, &error));
        self.lease.confirm().await;
        let noted = if error == PrivacyError::NoErasure && now >= seen.since + RESERVATION_TIMEOUT {
            self.replace_entry(&seen.entry, None).await
        } else {
            let is_full = self.privacy.source.rows().input_rejection() == Some(WriteRejection::Full);
            let cause = if is_full { "the store is full; " } else { "" };
            let text: String = format!("{cause}{error}").chars().take(ERROR_CHARS_MAX).collect();
            let note = |request: &mut Request| {
                // A successor may have completed the request since, and nothing would clear the error.
                if request.status != Status::Complete || request.needs_audit || seen.entry.is_recheck {
                    request.last_error = Some(text.clone());
                }
            };
            self.privacy.update_request(seen.entry.id, note).await.map(drop)
        };
        if let Err(error) = noted {
            tracing::debug!(%error, "the failure of an erasure request was not stored");
        }
    }

    /// Opens the requests whose recheck is due, and returns whether there were any.
    async fn open_rechecks(&self) -> Result<bool> {
        let privacy = &self.privacy;
        let last = privacy.state().await?.last_recheck;
        let page = privacy
            .read_page(
                RECHECKS_PARTITION,
                last.map_or(Bytes::new(), |last| key_after(&last.to_bytes())),
                ROUND_REQUESTS_MAX,
            )
            .await?;
        let positions = page.rows.iter().filter_map(|row| ListPosition::from_bytes(&row.clustering));
        let due: Vec<ListPosition> =
            positions.take_while(|position| position.order <= privacy.now().0).collect();
        let open = |state: &mut State| {
            // Half of the entries are left for new requests.
            if state.last_recheck == last
                && state.open_requests.len() < OPEN_REQUESTS_MAX / 2 + state.partial_count()
            {
                for position in &due {
                    state.upsert_request(OpenRequest {
                        is_recheck: true,
                        ..privacy.new_open_entry(position.id)
                    });
                    state.last_recheck = Some(*position);
                }
            }
            Ok(())
        };
        if !due.is_empty() {
            privacy.update_state(open).await?;
        }
        Ok(!due.is_empty())
    }
}

impl State {
    fn partial_count(&self) -> usize {
        self.open_requests.iter().filter(|open| open.stopped_at_release.is_some()).count()
    }
}
