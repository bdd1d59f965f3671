//! Events by page, long poll and server-sent events, for customers and staff. The caller checks access.

use std::sync::Arc;
use std::time::Duration;

use axum::Json;
use axum::http::{HeaderMap, header};
use axum::response::sse::{Event as SseEvent, KeepAlive, Sse};
use axum::response::{IntoResponse, Response};
use futures_util::stream::{self, Stream};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::event::EventJson;
use holdfast_api_types::frames::{Resume, StreamEnd, StreamPayload, TypingIndicator};
use holdfast_api_types::responses::session::PageJson;
use holdfast_base::limits::{EVENTS_PER_PAGE, GOODBYE_GRACE_MS, LONG_POLL_MAX_SECS};
use holdfast_base::types::{Seq, SessionId, Time};
use holdfast_domain::session::Phase;
use holdfast_domain::session::event::{Event, EventKind};
use holdfast_shard_api::{BoxFuture, EventPage, Principal, RequestError};

use super::access::wait_for_expiry;
use super::follow::{Follower, SessionUpdate};
use super::recipient::Recipient;
use super::{ApiState, client_page};
use crate::http::unread::{self, Charge};
use crate::http::{Params, accepts_sse, paging};

/// A caller who reads a session's events.
#[derive(Clone, Debug)]
pub struct Reader {
    pub principal: Principal,
    pub session: SessionId,
    pub expires_at: Option<Time>,
    /// Whether events include the fields for staff.
    pub is_staff: bool,
}

/// Events above `from`: a page, a long poll, or SSE, as the request asks.
pub async fn events(
    state: Arc<ApiState>,
    reader: Reader,
    headers: &HeaderMap,
    params: &Params,
) -> Result<Response, Problem> {
    events_for(state, reader, None, headers, params).await
}

/// Like [`events`], for a reader who may have come by an emailed link.
pub(crate) async fn events_for(
    state: Arc<ApiState>,
    reader: Reader,
    recipient: Option<Recipient>,
    headers: &HeaderMap,
    params: &Params,
) -> Result<Response, Problem> {
    if accepts_sse(headers) {
        let from = last_event_id(headers)?.map_or_else(|| params.resume_seq(), Ok)?;
        return Ok(sse(state, reader, recipient, from, max_duration(headers)));
    }
    let limit = params.number("limit")?.unwrap_or(EVENTS_PER_PAGE).clamp(1, EVENTS_PER_PAGE);
    let wait = params.number::<u64>("wait")?.unwrap_or(0).min(LONG_POLL_MAX_SECS);
    let page = paging::fit_to_budget(long_poll(&state, &reader, params.resume_seq()?, limit, wait).await?);
    if let Some(recipient) = recipient {
        recipient.check(&state).await?;
    }
    let resume = state.streams.requests.is_draining().then_some(Resume { within_ms: GOODBYE_GRACE_MS });
    Ok(Json(PageJson::new(&page, reader.is_staff, resume)).into_response())
}

fn last_event_id(headers: &HeaderMap) -> Result<Option<Seq>, Problem> {
    let Some(value) = headers.get("last-event-id") else {
        return Ok(None);
    };
    let number = value.to_str().ok().and_then(|text| text.parse().ok());
    number.map(|seq| Some(Seq(seq))).ok_or_else(|| {
        Problem::field(Code::MalformedQuery, "Last-Event-ID", "Last-Event-ID must be an event's seq.")
    })
}

/// How long a stream may last before its proxy would cut it, if the proxy announces its timeout.
fn max_duration(headers: &HeaderMap) -> Option<Duration> {
    let expected = headers.get("x-envoy-expected-rq-timeout-ms")?.to_str().ok()?.parse().ok()?;
    Some(Duration::from_millis(expected).saturating_sub(Duration::from_secs(1)))
}

async fn long_poll(
    state: &Arc<ApiState>,
    reader: &Reader,
    from: Seq,
    limit: usize,
    wait_secs: u64,
) -> Result<EventPage, Problem> {
    let mut page = client_page(state, reader.principal.clone(), reader.session, from, limit).await?;
    // The widget continues from its last event instead of `next`, so it would never get past an empty page.
    while page.events.is_empty() && page.has_more && limit == EVENTS_PER_PAGE {
        page = client_page(state, reader.principal.clone(), reader.session, page.next, limit).await?;
    }
    if wait_secs == 0 || !page.events.is_empty() || page.has_more || page.phase == Phase::Stopped {
        return Ok(page);
    }
    let runtime = &*state.runtime;
    // A client that polls a draining node has ignored `resume`, and would only poll again at once.
    let ends_on_drain = !state.streams.requests.is_draining();
    let mut follower = Follower::new(state.clone(), reader.principal.clone(), reader.session, page.next);
    let mut events = tokio::select! {
        events = next_events(&mut follower) => events?,
        () = wait_for_expiry(state, reader.expires_at) => return Err(Code::TokenExpired.into()),
        () = runtime.sleep(Duration::from_secs(wait_secs)) => Vec::new(),
        () = state.streams.requests.wait_for_turn(runtime, runtime.random()), if ends_on_drain => Vec::new(),
    };
    page.has_more = events.len() > limit;
    events.truncate(limit);
    page.next = events.last().map_or(page.next, |event| event.seq);
    page.phase = events.iter().fold(page.phase, |phase, event| match event.kind {
        EventKind::Closed { .. } => phase.max(Phase::Offline),
        EventKind::Stopped { .. } => Phase::Stopped,
        _ => phase,
    });
    page.events = events;
    Ok(page)
}

/// Waits for the next events, ignoring typing. Returns none if the stream has ended.
async fn next_events(follower: &mut Follower) -> Result<Vec<Arc<Event>>, RequestError> {
    loop {
        match follower.next().await? {
            SessionUpdate::Typing { .. } => {}
            SessionUpdate::Events(events) => return Ok(events),
            SessionUpdate::Ended { .. } => return Ok(Vec::new()),
        }
    }
}

fn sse(
    state: Arc<ApiState>,
    reader: Reader,
    recipient: Option<Recipient>,
    from: Seq,
    max_duration: Option<Duration>,
) -> Response {
    let follower = Follower::new(Arc::clone(&state), reader.principal, reader.session, from);
    let turn = Some(state.runtime.random());
    let deadline =
        max_duration.map_or_else(|| Box::pin(std::future::pending()) as _, |wait| state.runtime.sleep(wait));
    let events = frames((state, follower, turn, deadline), reader.expires_at, recipient, reader.is_staff);
    let alive = KeepAlive::new().interval(Duration::from_secs(15)).text("alive");
    let mut response = Sse::new(events).keep_alive(alive).into_response();
    // Proxies that buffer would hold events back.
    response.headers_mut().insert("x-accel-buffering", header::HeaderValue::from_static("no"));
    response
}

type Frame = Result<SseEvent, std::convert::Infallible>;

type QueuedFrame = (SseEvent, Charge);

/// The state of a stream: its events, its random drain turn (`None` once `resume` is sent), and its deadline.
type StreamState = (Arc<ApiState>, Follower, Option<u128>, BoxFuture<()>);

/// Each step yields a burst of frames; the last one yields `end_frame` or `rejection_frame`.
fn frames(
    source: StreamState,
    expires_at: Option<Time>,
    recipient: Option<Recipient>,
    is_staff: bool,
) -> impl Stream<Item = Frame> {
    use futures_util::StreamExt as _;
    stream::unfold(Some(source), move |state| async move {
        let (api, mut follower, turn, mut deadline) = state?;
        let update = tokio::select! {
            biased;
            () = wait_for_expiry(&api, expires_at) => {
                return Some((vec![rejection_frame(&Code::TokenExpired.into())], None));
            }
            () = api.streams.requests.wait_for_turn(&*api.runtime, turn.unwrap_or(0)), if turn.is_some() => {
                let resume = sse_event(&StreamPayload::Resume(Resume { within_ms: GOODBYE_GRACE_MS }));
                return Some((vec![resume], Some((api, follower, None, deadline))));
            }
            () = &mut deadline => return Some((vec![end_frame(true)], None)),
            news = follower.next() => news,
        };
        if let Some(recipient) = recipient
            .filter(|_| matches!(update, Ok(SessionUpdate::Events(_) | SessionUpdate::Typing { .. })))
            && let Err(problem) = Box::pin(recipient.check(&api)).await
        {
            return Some((vec![rejection_frame(&problem)], None));
        }
        let proceed = |burst, follower| Some((burst, Some((api, follower, turn, deadline))));
        match update {
            Ok(SessionUpdate::Events(events)) => {
                proceed(events.iter().map(|event| event_frame(event, is_staff)).collect(), follower)
            }
            Ok(SessionUpdate::Typing { party, is_typing: on, preview }) => {
                let typing = TypingIndicator { party: party.0, agent: None, on, preview: preview.as_deref() };
                proceed(vec![sse_event(&StreamPayload::Typing(typing))], follower)
            }
            Ok(SessionUpdate::Ended { should_resume: resume }) => Some((vec![end_frame(resume)], None)),
            Err(error) => Some((vec![rejection_frame(&error.into())], None)),
        }
    })
    .flat_map(|burst: Vec<QueuedFrame>| stream::iter(burst.into_iter().map(|(frame, _)| Ok(frame))))
}

fn event_frame(event: &Event, is_staff: bool) -> QueuedFrame {
    let (frame, charge) = sse_event(&StreamPayload::Event(EventJson::new(event, is_staff)));
    (frame.id(event.seq.0.to_string()), charge)
}

fn end_frame(resume: bool) -> QueuedFrame {
    sse_event(&StreamPayload::Ended(StreamEnd { resume }))
}

fn rejection_frame(problem: &Problem) -> QueuedFrame {
    sse_event(&StreamPayload::Refused(problem.into()))
}

fn sse_event(payload: &StreamPayload<'_>) -> QueuedFrame {
    // JSON has no raw line breaks, so the data is always one line.
    let data = serde_json::to_string(payload).unwrap_or_default();
    let name = match payload {
        // Quotes in strings are escaped and the tag precedes all nested `type` fields, so this finds the tag.
        StreamPayload::Event(_) => {
            data.split_once(r#","type":""#).and_then(|(_, rest)| rest.split('"').next())
        }
        StreamPayload::Typing(_) => Some("typing"),
        StreamPayload::Resume(_) => Some("resume"),
        StreamPayload::Ended(_) => Some("ended"),
        StreamPayload::Refused(_) => Some("refused"),
    };
    (SseEvent::default().event(name.unwrap_or_default()).data(&data), unread::charge(data.len()))
}
