//! Bounds the memory of exports, reports and previews. Each waits for a [`LimiterPermit`] before it loads its data, and
//! keeps it while a large response is sent. Each kind has its own queue, so that a slow download delays neither
//! a report page nor a change of the configuration.

use std::sync::Arc;
use std::time::Duration;

use axum::extract::{MatchedPath, Request, State};
use axum::middleware::Next;
use axum::response::Response;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_runtime::Runtime;
use tokio::sync::{Semaphore, SemaphorePermit};

use super::meter;

/// Requests that may wait in one queue. Further ones are rejected at once.
const QUEUED_REQUESTS_MAX: usize = 256;
/// How long a read waits for a turn. Many clients time out after 30 seconds, so it must be shorter.
const READ_QUEUE_TIMEOUT: Duration = Duration::from_secs(25);
const CHANGE_QUEUE_TIMEOUT: Duration = Duration::from_secs(120);

/// Reports, drill-downs and the figures of one record.
pub static REPORT_LIMITER: Limiter = Limiter::new("reports", 4, READ_QUEUE_TIMEOUT);
/// Reports that are large enough to be streamed.
pub static LARGE_REPORT_LIMITER: Limiter = Limiter::new("large reports", 4, READ_QUEUE_TIMEOUT);
/// Exports of statistics, of articles and of a person's data.
pub static EXPORT_LIMITER: Limiter = Limiter::new("exports", 2, READ_QUEUE_TIMEOUT);
/// Imports of articles and of small spreadsheets, and their previews.
pub static IMPORT_LIMITER: Limiter = Limiter::new("imports", 2, CHANGE_QUEUE_TIMEOUT);
/// Imports of large spreadsheets run one at a time, because the rows of one can take hundreds of megabytes.
pub static LARGE_IMPORT_LIMITER: Limiter = Limiter::new("large imports", 1, CHANGE_QUEUE_TIMEOUT);
static BACKTEST_LIMITER: Limiter = Limiter::new("backtests", 2, READ_QUEUE_TIMEOUT);
static LARGE_READ_LIMITER: Limiter = Limiter::new("large reads", 4, READ_QUEUE_TIMEOUT);
static CONFIG_LIMITER: Limiter = Limiter::new("configuration changes", 4, CHANGE_QUEUE_TIMEOUT);

/// The queue of a route that builds a whole response of up to a few megabytes. A handler with larger output
/// takes its own turn, and calls [`LimiterPermit::stream`].
fn limiter_of(request: &Request) -> Option<&'static Limiter> {
    match request.extensions().get::<MatchedPath>()?.as_str() {
        "/v1/config" if request.method().is_safe() => Some(&LARGE_READ_LIMITER),
        "/v1/admin/config/versions/{version}"
        | "/v1/admin/erasure-export"
        | "/v1/admin/erasures"
        | "/v1/admin/records/sections/{section}"
        | "/v1/config/{version}"
        | "/v1/knowledge/articles"
        | "/v1/knowledge/articles/{article}" => Some(&LARGE_READ_LIMITER),
        "/v1/admin/config/changes"
        | "/v1/admin/config/password-resets"
        | "/v1/admin/config/reapply"
        | "/v1/admin/config/retention-estimate"
        | "/v1/admin/config/rollback"
        | "/v1/admin/config/undo"
        | "/v1/admin/flows/{name}/convert"
        | "/v1/admin/flows/{name}/trial"
        | "/v1/tags" => Some(&CONFIG_LIMITER),
        "/v1/admin/knowledge/import" | "/v1/knowledge/import" | "/v1/knowledge/restore" => {
            Some(&IMPORT_LIMITER)
        }
        "/v1/admin/rules/backtest" => Some(&BACKTEST_LIMITER),
        _ => None,
    }
}

/// Middleware that makes the routes in `limiter_of` wait for a turn before their body is parsed. The caller
/// must be authorized before the body is read. Otherwise anyone could occupy a turn with a stalled upload.
pub async fn limit_concurrency(
    State(runtime): State<Arc<dyn Runtime>>,
    request: Request,
    next: Next,
) -> Result<Response, Problem> {
    let Some(limiter) = limiter_of(&request) else { return Ok(next.run(request).await) };
    let permit = limiter.admit(&*runtime).await?;
    permit.send_in_pieces(&runtime, next.run(request).await).await
}

/// Admits a fixed number of requests at a time, in order of arrival.
#[derive(Debug)]
pub struct Limiter {
    label: &'static str,
    queue_timeout: Duration,
    running: Semaphore,
    waiting: Semaphore,
}

/// The right to run, until the last clone is dropped.
#[derive(Clone, Debug)]
pub struct LimiterPermit {
    _permit: Arc<SemaphorePermit<'static>>,
}

impl Limiter {
    /// Creates a limiter that runs up to `concurrent` requests at a time. Further requests wait for at most
    /// `queue_timeout`. `label` names this kind of request in the error message.
    pub const fn new(label: &'static str, concurrent: usize, queue_timeout: Duration) -> Self {
        Self {
            label,
            queue_timeout,
            running: Semaphore::const_new(concurrent),
            waiting: Semaphore::const_new(QUEUED_REQUESTS_MAX),
        }
    }

    /// Admits a request if that is possible without waiting.
    pub fn try_admit(&'static self) -> Option<LimiterPermit> {
        self.running.try_acquire().ok().map(|permit| LimiterPermit { _permit: Arc::new(permit) })
    }

    /// Waits for a turn, or fails with `503 busy`.
    pub async fn admit(&'static self, runtime: &dyn Runtime) -> Result<LimiterPermit, Problem> {
        let _waiting = self.waiting.try_acquire().map_err(|_| self.reject_as_busy())?;
        tokio::select! {
            biased;
            Ok(permit) = self.running.acquire() => Ok(LimiterPermit { _permit: Arc::new(permit) }),
            () = runtime.sleep(self.queue_timeout) => Err(self.reject_as_busy()),
        }
    }

    fn reject_as_busy(&self) -> Problem {
        meter::count_shed("turns");
        let detail = format!("The server is busy with other {}. Please try again.", self.label);
        Problem { detail: detail.into(), ..Code::Busy.into() }
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt as _;
    use holdfast_runtime::SystemRuntime;

    use super::*;

    #[tokio::test]
    async fn requests_over_the_limit_wait_for_a_turn_and_a_full_queue_is_rejected() {
        static LIMITER: Limiter = Limiter::new("tests", 1, READ_QUEUE_TIMEOUT);
        let limiter = &LIMITER;
        let runtime = SystemRuntime::start();
        let running = limiter.admit(&*runtime).await.unwrap();
        let mut waiting: Vec<_> =
            (0..QUEUED_REQUESTS_MAX).map(|_| Box::pin(limiter.admit(&*runtime))).collect();
        assert!(waiting.iter_mut().all(|request| request.now_or_never().is_none()));
        assert_eq!(limiter.admit(&*runtime).await.unwrap_err().code, Code::Busy);
        drop(running);
        assert!(waiting.remove(0).await.is_ok());
    }
}
