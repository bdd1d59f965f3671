//! Polls a condition, and fails the test after a deadline.

use std::time::Duration;

pub const WAIT_TIMEOUT: Duration = Duration::from_secs(20);

const POLL_INTERVAL: Duration = Duration::from_millis(5);

/// Polls the closure `check` until it returns a value. Panics on a timeout, with a message that includes the
/// description `description`.
#[track_caller]
pub fn until<T, F>(description: &str, check: impl FnMut() -> F) -> impl Future<Output = T>
where
    F: Future<Output = Option<T>>,
{
    until_within(WAIT_TIMEOUT, description, check)
}

#[track_caller]
pub fn until_within<T, F>(
    timeout: Duration,
    description: &str,
    mut check: impl FnMut() -> F,
) -> impl Future<Output = T>
where
    F: Future<Output = Option<T>>,
{
    let caller = std::panic::Location::caller();
    async move {
        let polling = async {
            loop {
                if let Some(found) = check().await {
                    return found;
                }
                pause().await;
            }
        };
        let found = tokio::time::timeout(timeout, polling).await;
        found.unwrap_or_else(|_| panic!("{caller}: waited {timeout:?} for {description}"))
    }
}

#[expect(clippy::disallowed_methods, reason = "polls a condition of another process")]
async fn pause() {
    tokio::time::sleep(POLL_INTERVAL).await;
}
