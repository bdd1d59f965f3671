//! Sends one request to a push service, and turns its classified response into the outcome of a delivery.

use std::time::Duration;

use holdfast_channel_adapters::push::{self, InvalidInput};
use holdfast_domain::session::event::UndeliveredReason;
use holdfast_shard_api::messaging::delivery::{FailureCause, Outcome, Sent};

use crate::{Shared, http};

/// A response with any status.
pub(super) struct Response {
    pub(super) status: u16,
    /// Empty if it is unreadable or too large.
    pub(super) body: Vec<u8>,
    retry_after: Option<Duration>,
}

pub(super) async fn send(shared: &Shared, request: push::Request) -> Result<Response, Outcome> {
    let unavailable = || Outcome::retry(UndeliveredReason::Unavailable);
    let client = shared.client.get().map_err(|_| unavailable())?;
    let request =
        reqwest::Request::try_from(request).map_err(|_| Outcome::failed(UndeliveredReason::Rejected))?;
    let mut response = client.execute(request).await.map_err(|_| unavailable())?;
    let body = http::read_body(&mut response).await.ok().flatten().unwrap_or_default();
    let retry_after = http::retry_after(response.headers(), shared.runtime.now());
    Ok(Response { status: response.status().as_u16(), body, retry_after })
}

impl Response {
    pub(super) fn outcome(&self, class: push::Outcome) -> Outcome {
        let code = push::error_code(&self.body).unwrap_or_else(|| self.status.to_string());
        let cause = |reason| FailureCause { reason, code: Some(code.clone()) };
        let retry = |reason| Outcome::Retry { cause: cause(reason), retry_after: self.retry_after };
        match class {
            push::Outcome::Sent => Outcome::Sent(Sent::default()),
            push::Outcome::DeviceGone => Outcome::Gone,
            push::Outcome::CredentialExpired | push::Outcome::Unauthorized => {
                retry(UndeliveredReason::BadCredentials)
            }
            push::Outcome::Retry if self.status == 429 => retry(UndeliveredReason::RateLimited),
            push::Outcome::Retry => retry(UndeliveredReason::Unavailable),
            push::Outcome::Rejected => Outcome::Failed(cause(UndeliveredReason::Rejected)),
        }
    }
}

/// The notification waits for the operator to fix the configuration.
pub(super) fn misconfigured(error: InvalidInput) -> Outcome {
    let cause = FailureCause {
        reason: UndeliveredReason::BadCredentials,
        code: Some(format!("invalid_{}", error.field)),
    };
    Outcome::Retry { cause, retry_after: None }
}
