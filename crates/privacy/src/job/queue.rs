//! Chooses the requests to run, and keeps their entries in the `state` row.

use std::collections::BTreeMap;
use std::time::Duration;

use bytes::Bytes;
use holdfast_domain::contact::EntryId;
use holdfast_store::revisions::Watch;
use holdfast_store::rows::WriteRejection;

use super::request::Checked;
use super::{Job, Retry, TICK};
use crate::requests::OPEN_MAX;
use crate::rows::{OpenRequest, Place, RECHECKS, Request, State, Status, after};
use crate::{PrivacyError, Result};

/// The most requests that share one purge of the search indexes and one rewrite of the store.
const ROUND: usize = 20;
/// How long the job leaves a reserved entry to the node that writes its request.
const RESERVED_FOR: Duration = Duration::from_secs(10);
/// After this time, a reserved entry without a request is removed.
const ABANDONED_AFTER: Duration = Duration::from_secs(3_600);
/// The interval of running a partial request although no hold was released, because a split of contacts can
/// also end a hold's coverage.
const PARTIAL_EVERY: Duration = Duration::from_secs(86_400);
/// The interval of looking for due rechecks.
const RECHECKS_EVERY: Duration = Duration::from_secs(60);
/// The most characters of a stored error.
const ERROR_CHARS: usize = 400;

/// What the job remembers about an entry. Times are those of [`Job::clock`].
struct Seen {
    entry: OpenRequest,
    since: Duration,
    /// Set after a failure.
    retry: Option<Retry>,
}

impl Seen {
    fn is_due(&self, releases: u64, now: Duration) -> bool {
        match (self.retry, self.entry.stopped_at_release) {
            (Some(retry), _) => now >= retry.at,
            (None, Some(stopped_at)) => stopped_at != releases || now >= self.since + PARTIAL_EVERY,
            (None, None) => !self.entry.is_reserved || now >= self.since + RESERVED_FOR,
        }
    }

    /// Whether it waits for something other than a legal hold.
    const fn is_running(&self) -> bool {
        self.retry.is_some() || self.entry.stopped_at_release.is_none()
    }
}

#[derive(Default)]
struct Queue {
    seen: BTreeMap<EntryId, Seen>,
    batch_retry: Retry,
    next_rechecks: Duration,
    watch: Watch,
    /// The row as it was last read.
    state: State,
}

impl Queue {
    /// Takes over the entries of the row, and returns those to run now.
    fn follow(&mut self, now: Duration) -> Vec<OpenRequest> {
        let state = &self.state;
        let mut known = std::mem::take(&mut self.seen);
        for entry in &state.requests {
            let same = known.remove(&entry.id).filter(|seen| seen.entry == *entry);
            self.seen.insert(entry.id, same.unwrap_or(Seen { entry: *entry, since: now, retry: None }));
        }
        let count = |counts: fn(&Seen) -> bool| self.seen.values().filter(|seen| counts(seen)).count() as i64;
        holdfast_metrics::privacy().erasures_open.set(count(Seen::is_running));
        holdfast_metrics::privacy().erasures_failing.set(count(|seen| seen.retry.is_some()));
        holdfast_metrics::privacy().erasures_held.set(count(|seen| !seen.is_running()));
        let mut due: Vec<&Seen> =
            self.seen.values().filter(|seen| seen.is_due(state.releases, now)).collect();
        due.sort_by_key(|seen| seen.retry.map_or(seen.since, |retry| retry.at));
        due.into_iter().take(ROUND).map(|seen| seen.entry).collect()
    }
}

impl Job {
    /// Runs requests as they arrive.
    pub(super) async fn run_requests(&self) {
        let mut queue = Queue { watch: self.privacy.watch(), ..Queue::default() };
        let mut retry = Retry::default();
        loop {
            retry = match self.round(&mut queue).await {
                Ok(ROUND) => continue,
                Ok(_) => Retry::default(),
                Err(error) => retry.after_failure(self.clock(), "erasure", &error),
            };
            self.sleep(retry.pause.max(TICK)).await;
        }
    }

    /// Runs the requests that are due, and returns their number. Retention waits while they erase.
    async fn round(&self, queue: &mut Queue) -> Result<usize> {
        if self.clock() >= queue.next_rechecks {
            let has_more = self.open_rechecks().await?;
            queue.next_rechecks = self.clock() + if has_more { TICK } else { RECHECKS_EVERY };
        }
        let changed = queue.watch.refresh(self.privacy.state()).await?;
        if let Some(state) = changed {
            queue.state = state;
        }
        let due = queue.follow(self.clock());
        let has_leftovers = !queue.state.batch.is_empty() && self.clock() >= queue.batch_retry.at;
        if due.is_empty() && !has_leftovers {
            return Ok(0);
        }
        let mut turn = self.turn().await;
        let mut results = Vec::new();
        if has_leftovers {
            queue.batch_retry = match turn.resume().await {
                Ok(()) => Retry::default(),
                Err(error) => queue.batch_retry.after_failure(self.clock(), "erasure", &error),
            };
        }
        for entry in &due {
            results.push(self.run_request(&mut turn, entry.id).await);
        }
        drop(turn);
        let needs_purge = results.iter().flatten().any(Checked::needs_certificate);
        if needs_purge {
            self.privacy.source.forget_lists().await;
        }
        let search_pending = if needs_purge { self.purge_search().await } else { Vec::new() };
        if needs_purge && let Err(cause) = self.ports.overwrite_erased(search_pending.is_empty()).await {
            let waiting = results.iter_mut().filter(|it| it.as_ref().is_ok_and(Checked::needs_certificate));
            waiting.for_each(|result| *result = Err(PrivacyError::Unavailable(cause.clone())));
        }
        for (entry, checked) in due.iter().zip(results) {
            let result = match checked {
                Ok(checked) => self.certify(checked, &search_pending, entry.is_recheck).await,
                Err(error) => Err(error),
            };
            if let Ok(status) = result {
                let stopped_at_release = Some(queue.state.releases);
                let stopped =
                    OpenRequest { is_reserved: false, is_recheck: false, stopped_at_release, ..*entry };
                self.replace_entry(entry, (status != Status::Complete).then_some(stopped)).await?;
            }
            if let Some(seen) = queue.seen.get_mut(&entry.id) {
                self.note_result(seen, result.map(drop)).await;
            }
        }
        Ok(due.len())
    }

    /// An entry that was opened again in the meantime stays.
    async fn replace_entry(&self, entry: &OpenRequest, next: Option<OpenRequest>) -> Result<()> {
        let replace = |state: &mut State| {
            if let Some(position) = state.requests.iter().position(|open| open == entry) {
                state.requests.remove(position);
                state.requests.extend(next);
            }
            Ok(())
        };
        self.privacy.update_state(replace).await.map(drop)
    }

    /// A write that fails here is repeated after the next attempt.
    async fn note_result(&self, seen: &mut Seen, result: Result<()>) {
        let now = self.clock();
        let Err(error) = result else {
            (seen.since, seen.retry) = (now, None);
            return;
        };
        let what = format!("erasure request {}", seen.entry.id);
        seen.retry = Some(seen.retry.unwrap_or_default().after_failure(now, &what, &error));
        self.lease.confirm().await;
        let noted = if error == PrivacyError::NoErasure && now >= seen.since + ABANDONED_AFTER {
            self.replace_entry(&seen.entry, None).await
        } else {
            let is_full = self.privacy.source.rows().admits() == Some(WriteRejection::Full);
            let cause = if is_full { "the store is full; " } else { "" };
            let text: String = format!("{cause}{error}").chars().take(ERROR_CHARS).collect();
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
        let last = privacy.state().await?.rechecked;
        let page =
            privacy.page(RECHECKS, last.map_or(Bytes::new(), |last| after(&last.to_bytes())), ROUND).await?;
        let places = page.rows.iter().filter_map(|row| Place::from_bytes(&row.clustering));
        let due: Vec<Place> = places.take_while(|place| place.order <= privacy.now().0).collect();
        let open = |state: &mut State| {
            // Half of the entries are left for new requests.
            if state.rechecked == last && state.requests.len() < OPEN_MAX / 2 + state.partial_requests() {
                for place in &due {
                    state.open(OpenRequest { is_recheck: true, ..privacy.open_request(place.id) });
                    state.rechecked = Some(*place);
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
    fn partial_requests(&self) -> usize {
        self.requests.iter().filter(|open| open.stopped_at_release.is_some()).count()
    }
}
