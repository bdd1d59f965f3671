//! Limits how many expensive requests run at the same time.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use crate::json::errors::{Code, Problem};
use crate::runtime::Runtime;

/// How long a request waits for its turn.
const WAIT_MAX: Duration = Duration::from_secs(5);
/// Requests that may wait. Further ones are rejected at once.
const WAITING_MAX: usize = 256;

/// Admits a fixed number of requests at a time, in order of arrival.
#[derive(Debug)]
pub struct Limiter {
    running: Arc<Semaphore>,
    waiting: Semaphore,
}

impl Limiter {
    /// `concurrent` requests run at the same time.
    pub fn new(concurrent: usize) -> Self {
        Self { running: Arc::new(Semaphore::new(concurrent)), waiting: Semaphore::new(WAITING_MAX) }
    }

    /// Waits for a turn, which lasts until the permit is dropped, or fails with `503 busy`.
    pub async fn admit(&self, runtime: &dyn Runtime) -> Result<OwnedSemaphorePermit, Problem> {
        let _waiting = self.waiting.try_acquire().map_err(|_| Code::Busy)?;
        tokio::select! {
            biased;
            permit = Arc::clone(&self.running).acquire_owned() => permit.map_err(|_| Code::Busy.into()),
            () = runtime.sleep(WAIT_MAX) => Err(Code::Busy.into()),
        }
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt as _;

    use super::*;
    use crate::runtime::Real;

    #[tokio::test]
    async fn requests_over_the_limit_wait_for_a_turn_and_a_full_queue_is_rejected() {
        let (limiter, runtime) = (Limiter::new(1), Real::start());
        let running = limiter.admit(&*runtime).await.unwrap();
        let mut waiting: Vec<_> = (0..WAITING_MAX).map(|_| Box::pin(limiter.admit(&*runtime))).collect();
        assert!(waiting.iter_mut().all(|request| request.now_or_never().is_none()));
        assert_eq!(limiter.admit(&*runtime).await.unwrap_err().code, Code::Busy);
        drop(running);
        assert!(waiting.remove(0).await.is_ok());
    }
}
