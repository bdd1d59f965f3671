//! One request of a provider: read within limits, verified before it is parsed, and answered only when its
//! events are stored. An edge passes it to a node unread.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use axum::extract::{Path, Request, State};
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::REPEAT_AFTER;
use holdfast_channel_adapters::{BodyError, RawRequest};
use holdfast_integrations::channels::setup::PROBE_BODY;
use holdfast_integrations::channels::{Account, Channels, NoAccount};
use parking_lot::Mutex;
use tokio::sync::Semaphore;

use super::batch::Post;
use crate::http::buffer::Reader;
use crate::http::forward::without_own;
use crate::http::json_limits::JsonLimits;
use crate::http::meter;
use crate::policy::ApiState;
use crate::policy::files::relay;

/// Time to read a body.
const READ_TIMEOUT: Duration = Duration::from_secs(10);
/// The response is sent this long before the provider's deadline.
const DEADLINE_MARGIN: Duration = Duration::from_secs(1);
/// Verified requests in progress per channel.
const POSTS_MAX: usize = 256;

/// Bytes that the bodies of webhook requests may take together.
static BODIES: Semaphore = Semaphore::const_new(64 << 20);
/// Verified requests in progress, by channel.
static POSTS: Mutex<BTreeMap<String, usize>> = Mutex::new(BTreeMap::new());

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
        Err(NoAccount::NotConfigured) => return Err(Code::NoChannel.into()),
        Err(NoAccount::Suspended) => Err(Code::Unknown.into()),
    };
    let outcome = match result.as_ref().map_err(|problem| problem.code) {
        Ok(_) => "ok",
        Err(Code::SignatureBad) => "signature_bad",
        Err(Code::TooLarge) => "too_large",
        Err(_) => "unavailable",
    };
    holdfast_metrics::messaging().requests.with_label_values(&[name.as_str(), outcome]).inc();
    result
}

async fn serve(
    state: &ApiState,
    channels: &Channels,
    account: Arc<Account>,
    request: Request,
) -> Result<Response, Problem> {
    let request = read(channels, request, account.provider.body_limit).await?;
    JsonLimits::DEFAULT.check(&request.body)?;
    let context = channels.context(&account);
    let Ok(batch) = account.adapter.parse_webhook(&context, &request) else {
        // The set-up check is unsigned on purpose, and must not look like a wrong secret.
        if request.body != PROBE_BODY.as_bytes() {
            channels.note_bad_signature(&account.name);
        }
        return Err(Code::SignatureBad.into());
    };
    // Only an authentic body is decompressed.
    let limit = account.provider.body_limit;
    if request.decoded_body(limit) == Err(BodyError::TooLarge) {
        return Err(Problem::too_large("body", limit as u64));
    }
    let _slot = Slot::acquire(&account.name)?;
    let post = Post { state, channels, account, context, request };
    let reply = post.submit(batch.events).await?.unwrap_or(batch.response);
    Ok((reply.status, without_own(&reply.headers), Body::from(reply.body)).into_response())
}

async fn read(channels: &Channels, request: Request, limit: usize) -> Result<RawRequest, Problem> {
    let (parts, body) = request.into_parts();
    let body = channels.timeout(READ_TIMEOUT, Reader::new(body).finish(limit, &BODIES)).await;
    let body = body.ok_or(Code::BodyIncomplete)??.ok_or_else(|| Problem::too_large("body", limit as u64))?;
    let query = parts.uri.query().unwrap_or_default().to_owned();
    Ok(RawRequest { method: parts.method, query, headers: parts.headers, body })
}

/// Counts a request in [`POSTS`] until it is dropped.
struct Slot(String);

impl Slot {
    fn acquire(channel: &str) -> Result<Self, Problem> {
        let mut posts = POSTS.lock();
        let count = posts.entry(channel.to_owned()).or_default();
        if *count >= POSTS_MAX {
            return Err(meter::busy("webhooks", REPEAT_AFTER));
        }
        *count += 1;
        Ok(Self(channel.to_owned()))
    }
}

impl Drop for Slot {
    fn drop(&mut self) {
        POSTS.lock().get_mut(&self.0).into_iter().for_each(|count| *count -= 1);
    }
}
