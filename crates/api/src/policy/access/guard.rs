//! Ends a staff request when its grant lapses: a long poll, an upload, an SSE stream, an export. It surrounds every
//! staff route, so no handler has to remember it. Never cancels a write whose body has arrived.

use std::pin::Pin;
use std::sync::{Arc, OnceLock};
use std::task::{Context, Poll};

use axum::BoxError;
use axum::body::{Body, Bytes, HttpBody};
use axum::extract::{Request, State};
use axum::http::request::Parts;
use axum::http::{Method, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use futures_util::{StreamExt as _, stream};
use holdfast_api_types::errors::{Code, Problem};
use http_body::{Frame, SizeHint};

use super::LapseReason;
use crate::auth::grant::Grant;
use crate::policy::{ApiState, authenticate};

/// The staff WebSocket checks its own grant, because it renews tokens and has close codes.
const SOCKET_PATH: &str = "/v1/agents/me/ws";
/// How often a read is started over because the caller's rights changed while it ran.
const READ_ATTEMPTS_MAX: usize = 3;

/// The middleware of the staff listener. Authenticates once and leaves the result for the `Staff` extractor.
pub async fn enforce(State(state): State<Arc<ApiState>>, request: Request, next: Next) -> Response {
    let (mut parts, body) = request.into_parts();
    match admit(&mut parts, &state).await.filter(|_| parts.uri.path() != SOCKET_PATH) {
        None => next.run(Request::from_parts(parts, body)).await,
        Some(grant) if parts.method == Method::GET => guard_read(&state, grant, parts, next).await,
        Some(grant) => guard_write(&state, grant, Request::from_parts(parts, body), next).await,
    }
}

async fn admit(parts: &mut Parts, state: &ApiState) -> Option<Grant> {
    let caller = authenticate(parts, state).await;
    let grant = caller.as_ref().ok().map(|caller| caller.grant.clone());
    parts.extensions.insert(caller);
    grant
}

async fn guard_read(state: &Arc<ApiState>, mut grant: Grant, mut parts: Parts, next: Next) -> Response {
    for _ in 0..READ_ATTEMPTS_MAX {
        let handler = next.clone().run(Request::from_parts(parts.clone(), Body::empty()));
        let result = tokio::select! {
            biased;
            response = handler => grant.check(state).map(|()| response),
            lapse = grant.clone().lapsed(Arc::clone(state)) => Err(lapse),
        };
        if let Ok(response) = result {
            return guard_response(state, grant, response);
        }
        match admit(&mut parts, state).await {
            Some(current) => grant = current,
            None => return rejection(LapseReason::CredentialInvalid).into_response(),
        }
    }
    rejection(LapseReason::RightsChanged).into_response()
}

/// A client cannot keep a right by sending the headers early and the body late.
async fn guard_write(state: &Arc<ApiState>, grant: Grant, request: Request, next: Next) -> Response {
    let lapsed = Arc::new(OnceLock::new());
    let note = Arc::clone(&lapsed);
    let request = request
        .map(|body| guard_body(state, grant, body, move |lapse| Err((*note.get_or_init(|| lapse)).into())));
    let response = next.run(request).await;
    match lapsed.get() {
        Some(lapse) if !response.status().is_success() => rejection(*lapse).into_response(),
        _ => response,
    }
}

fn rejection(lapse: LapseReason) -> Problem {
    match lapse {
        LapseReason::CredentialInvalid => Code::TokenExpired.into(),
        LapseReason::RightsChanged => Problem {
            detail: "Your roles or units changed during the request. Send it again.".into(),
            ..Problem::retry_after(Code::Busy, 100)
        },
    }
}

/// Ends a streamed response when the grant lapses: SSE with a final event, anything else by aborting the body.
#[must_use]
pub fn guard_response(state: &Arc<ApiState>, grant: Grant, response: Response) -> Response {
    if response.body().size_hint().exact().is_some() {
        return response;
    }
    let is_sse = response.headers().get(header::CONTENT_TYPE).is_some_and(|kind| kind == "text/event-stream");
    let final_chunk = move |lapse: LapseReason| -> Result<Bytes, BoxError> {
        match lapse {
            _ if !is_sse => Err(lapse.into()),
            LapseReason::CredentialInvalid => {
                Ok(format!("event: refused\ndata: {}\n\n", serde_json::to_string(&rejection(lapse))?).into())
            }
            LapseReason::RightsChanged => {
                Ok(Bytes::from_static(b"event: ended\ndata: {\"resume\":true}\n\n"))
            }
        }
    };
    response.map(|body| guard_body(state, grant, body, final_chunk))
}

/// Passes a body through while the grant is valid, and ends it with `final_chunk` when it is not.
fn guard_body(
    api: &Arc<ApiState>,
    grant: Grant,
    body: Body,
    final_chunk: impl FnOnce(LapseReason) -> Result<Bytes, BoxError> + Send + 'static,
) -> Body {
    let remaining_bytes = body.size_hint().exact();
    let lapsed = Box::pin(grant.clone().lapsed(Arc::clone(api)));
    let state = (Arc::clone(api), grant, body.into_data_stream(), lapsed, final_chunk);
    let chunks = stream::unfold(Some(state), |state| async move {
        let (api, grant, mut chunks, mut lapsed, final_chunk) = state?;
        let next = tokio::select! {
            biased;
            chunk = chunks.next() => grant.check(&api).map(|()| chunk),
            lapse = &mut lapsed => Err(lapse),
        };
        match next {
            Ok(chunk) => Some((
                chunk?.map_err(axum::Error::into_inner),
                Some((api, grant, chunks, lapsed, final_chunk)),
            )),
            Err(lapse) => Some((final_chunk(lapse), None)),
        }
    });
    // Handlers that drain a body may poll it again after its end.
    Body::new(WithLength { body: Body::from_stream(chunks.fuse()), remaining_bytes })
}

/// Keeps a body's declared length, by which an oversized request is rejected unread.
struct WithLength {
    body: Body,
    remaining_bytes: Option<u64>,
}

impl HttpBody for WithLength {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, axum::Error>>> {
        let polled = Pin::new(&mut self.body).poll_frame(context);
        if let (Poll::Ready(Some(Ok(frame))), Some(remaining_bytes)) = (&polled, &mut self.remaining_bytes) {
            *remaining_bytes =
                remaining_bytes.saturating_sub(frame.data_ref().map_or(0, |data| data.len() as u64));
        }
        polled
    }

    fn size_hint(&self) -> SizeHint {
        self.remaining_bytes.map_or_else(SizeHint::default, SizeHint::with_exact)
    }
}
