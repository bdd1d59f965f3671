//! One request of a provider: read within limits, verified before it is parsed, and answered only when its
//! events are stored. An edge passes it to a node unread.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use axum::extract::{Path, Request, State};
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::RESEND_INTERVAL_MS;
use holdfast_channel_adapters::{BodyError, RawRequest};
use holdfast_integrations::channels::setup::PROBE_BODY;
use holdfast_integrations::channels::{Account, AccountError, Channels};
use parking_lot::Mutex;
use tokio::sync::Semaphore;

use super::batch::VerifiedRequest;
use crate::http::buffer::Reader;
use crate::http::forward::without_hop_by_hop;
use crate::http::json_limits::JsonLimits;
use crate::http::meter;
use crate::policy::ApiState;
use crate::policy::files::relay;

const BODY_READ_TIMEOUT: Duration = Duration::from_secs(10);
/// The response is sent this long before the provider's deadline.
const DEADLINE_MARGIN: Duration = Duration::from_secs(1);
/// Verified requests in progress per channel.
const REQUESTS_PER_CHANNEL_MAX: usize = 256;

/// Bytes that the bodies of webhook requests may take together.
static BODY_BUDGET: Semaphore = Semaphore::const_new(64 << 20);
/// Verified requests in progress, by channel.
static REQUESTS_IN_PROGRESS: Mutex<BTreeMap<String, usize>> = Mutex::new(BTreeMap::new());

/// An isolated node tries too: it may only be slow, and some providers never repeat a request.
pub(super) async fn handle(
    State(state): State<Arc<ApiState>>,
    Path(name): Path<String>,
    request: Request,
) -> Result<Response, Problem> {
    let Some(channels) = state.channels.get() else {
        // The provider must retry, whatever kept the edge from reaching a node.
        return relay::forward(&state, request).await.map_err(|_| Code::Unknown.into());
    };
    let result = match channels.account(&state.center(), &name) {
        Ok(account) => {
            let limit = account.provider.response_deadline.saturating_sub(DEADLINE_MARGIN);
            let served = channels.timeout(limit, serve(&state, channels, account, request)).await;
            served.unwrap_or_else(|| Err(Code::Unknown.into()))
        }
        Err(AccountError::NotConfigured) => return Err(Code::NoChannel.into()),
        Err(AccountError::SecretsUnreadable) => Err(Code::Unknown.into()),
    };
    let outcome = match result.as_ref().map_err(|problem| problem.code) {
        Ok(_) => "ok",
        Err(Code::SignatureBad) => "signature_bad",
        Err(Code::TooLarge) => "too_large",
        Err(_) => "unavailable",
    };
    holdfast_metrics::messaging().webhook_requests.with_label_values(&[name.as_str(), outcome]).inc();
    result
}

async fn serve(
    state: &ApiState,
    channels: &Channels,
    account: Arc<Account>,
    request: Request,
) -> Result<Response, Problem> {
    let request = read(channels, request, account.provider.body_bytes_max).await?;
    JsonLimits::DEFAULT.check(&request.body)?;
    let context = channels.adapter_context(&account);
    let Ok(batch) = account.adapter.parse_webhook(&context, &request) else {
        // The set-up check is unsigned on purpose, and must not look like a wrong secret.
        if request.body != PROBE_BODY.as_bytes() {
            channels.record_bad_signature(&account.name);
        }
        return Err(Code::SignatureBad.into());
    };
    // Only an authentic body is decompressed.
    let limit = account.provider.body_bytes_max;
    if request.decoded_body(limit) == Err(BodyError::TooLarge) {
        return Err(Problem::too_large("body", limit as u64));
    }
    let _slot = InProgressGuard::acquire(&account.name)?;
    let verified = VerifiedRequest { state, channels, account, context, request };
    let reply = verified.submit(batch.events).await?.unwrap_or(batch.response);
    Ok((reply.status, without_hop_by_hop(&reply.headers), Body::from(reply.body)).into_response())
}

async fn read(channels: &Channels, request: Request, limit: usize) -> Result<RawRequest, Problem> {
    let (parts, body) = request.into_parts();
    let body = channels.timeout(BODY_READ_TIMEOUT, Reader::new(body).finish(limit, &BODY_BUDGET)).await;
    let body = body.ok_or(Code::BodyIncomplete)??.ok_or_else(|| Problem::too_large("body", limit as u64))?;
    let query = parts.uri.query().unwrap_or_default().to_owned();
    Ok(RawRequest { method: parts.method, query, headers: parts.headers, body })
}

struct InProgressGuard(String);

impl InProgressGuard {
    fn acquire(channel: &str) -> Result<Self, Problem> {
        let mut in_progress = REQUESTS_IN_PROGRESS.lock();
        let count = in_progress.entry(channel.to_owned()).or_default();
        if *count >= REQUESTS_PER_CHANNEL_MAX {
            return Err(meter::reject_as_busy("webhooks", RESEND_INTERVAL_MS));
        }
        *count += 1;
        Ok(Self(channel.to_owned()))
    }
}

impl Drop for InProgressGuard {
    fn drop(&mut self) {
        REQUESTS_IN_PROGRESS.lock().get_mut(&self.0).into_iter().for_each(|count| *count -= 1);
    }
}
