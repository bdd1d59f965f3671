//! Retries idempotent requests, so that a takeover or a restart does not end a command.

use std::time::Duration;

use holdfast_runtime::SystemRuntime;
use reqwest::StatusCode;

use crate::cli::remote::ErrorResponse;

/// The pauses before retries, in milliseconds. Together they outlast a restart of the node.
const RETRY_DELAYS_MS: [u64; 9] = [200, 500, 1_000, 2_000, 4_000, 8_000, 15_000, 15_000, 15_000];

pub(super) fn error_code(error: &anyhow::Error) -> &str {
    error.downcast_ref::<ErrorResponse>().map_or("", |response| &response.code)
}

pub(in crate::cli) fn is_temporary(error: &anyhow::Error) -> bool {
    match (error.downcast_ref::<ErrorResponse>(), error_code(error)) {
        (None, _) => error.is::<reqwest::Error>(),
        (_, "store_full" | "no_file_store") => false,
        (_, "backfill_running") => true,
        (Some(response), _) => {
            response.status.as_u16() > 501 || response.status == StatusCode::TOO_MANY_REQUESTS
        }
    }
}

pub(in crate::cli) async fn with_retries<T, F: Future<Output = anyhow::Result<T>>>(
    is_retried: impl Fn(&anyhow::Error) -> bool,
    request: impl Fn() -> F,
) -> anyhow::Result<T> {
    retry(&RETRY_DELAYS_MS, is_retried, request).await
}

/// Retries once after each of the pauses, which are in milliseconds.
pub(in crate::cli) async fn retry<T, F: Future<Output = anyhow::Result<T>>>(
    delays_ms: &[u64],
    is_retried: impl Fn(&anyhow::Error) -> bool,
    request: impl Fn() -> F,
) -> anyhow::Result<T> {
    for &delay_ms in delays_ms {
        match request().await {
            Err(error) if is_retried(&error) => {
                SystemRuntime::start().sleep(Duration::from_millis(delay_ms)).await
            }
            result => return result,
        }
    }
    request().await
}
