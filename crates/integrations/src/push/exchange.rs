//! Sends one request to a push service, and turns its classified response into the outcome of a delivery.

use std::time::Duration;

use holdfast_channel_adapters::push::{self, Invalid};
use holdfast_domain::session::event::DeliveryReason;
use holdfast_shard_api::messaging::delivery::{Cause, Outcome, Sent};

use crate::{Shared, http};

/// A response with any status.
pub(super) struct Response {
    pub(super) status: u16,
    /// Empty if it is unreadable or too large.
    pub(super) body: Vec<u8>,
    retry_after: Option<Duration>,
}

pub(super) async fn send(shared: &Shared, request: push::Request) -> Result<Response, Outcome> {
    let unavailable = || Outcome::retry(DeliveryReason::Unavailable);
    let client = shared.client.get().map_err(|_| unavailable())?;
    let request =
        reqwest::Request::try_from(request).map_err(|_| Outcome::failed(DeliveryReason::Rejected))?;
    let mut response = client.execute(request).await.map_err(|_| unavailable())?;
    let body = http::read_body(&mut response).await.ok().flatten().unwrap_or_default();
    let retry_after = http::retry_after(response.headers(), shared.runtime.now());
    Ok(Response { status: response.status().as_u16(), body, retry_after })
}

impl Response {
    pub(super) fn outcome(&self, class: push::Outcome) -> Outcome {
        let code = push::error_code(&self.body).unwrap_or_else(|| self.status.to_string());
        let cause = |reason| Cause { reason, code: Some(code.clone()) };
        let retry = |reason| Outcome::Retry { cause: cause(reason), after: self.retry_after };
        match class {
            push::Outcome::Sent => Outcome::Sent(Sent::default()),
            push::Outcome::Gone => Outcome::Gone,
            push::Outcome::Expired | push::Outcome::Unauthorized => retry(DeliveryReason::Credentials),
            push::Outcome::Retry if self.status == 429 => retry(DeliveryReason::RateLimited),
            push::Outcome::Retry => retry(DeliveryReason::Unavailable),
            push::Outcome::Rejected => Outcome::Failed(cause(DeliveryReason::Rejected)),
        }
    }
}

/// The notification waits for the operator to fix the configuration.
pub(super) fn misconfigured(error: Invalid) -> Outcome {
    let cause = Cause { reason: DeliveryReason::Credentials, code: Some(format!("invalid_{}", error.field)) };
    Outcome::Retry { cause, after: None }
}
