//! Wraps every request body with timeouts, so that a stalled or very slow upload fails. A handler may reject
//! a request without reading the body. The wrapper then reads and discards the body for a short time, so that
//! the client can receive the response.

use std::future::poll_fn;
use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use axum::body::{Body, Bytes};
use axum::http::{Request, header};
use holdfast_base::limits::{
    REJECTED_UPLOAD_DRAIN_MS, UPLOAD_BYTES_PER_MS_MIN, UPLOAD_IDLE_TIMEOUT_MS, UPLOAD_LAG_MAX_MS,
};
use holdfast_runtime::Runtime;
use holdfast_shard_api::BoxFuture;
use hyper::body::{Body as HttpBody, Frame, Incoming, SizeHint};

/// How many bytes of a rejected request's body the server discards, at most, before closing the connection.
/// Closing a socket with unread data resets the connection, so a client that is still sending would never see
/// the response.
const DISCARDED_BYTES_MAX: usize = 32 << 20;

pub(super) fn with_body_timeouts(request: Request<Incoming>, runtime: &Arc<dyn Runtime>) -> Request<Body> {
    if request.body().is_end_stream() {
        return request.map(Body::new);
    }
    let is_sending = !request.headers().contains_key(header::EXPECT);
    request.map(|incoming| {
        let state = State::Open(incoming);
        let runtime = Arc::clone(runtime);
        Body::new(TimedBody { state, runtime, is_sending, credit_ms: UPLOAD_LAG_MAX_MS, current_wait: None })
    })
}

enum State {
    Open(Incoming),
    Complete,
    Failed(io::ErrorKind),
}

struct TimedBody {
    state: State,
    runtime: Arc<dyn Runtime>,
    /// False while the client waits for `100 Continue`.
    is_sending: bool,
    /// The remaining time for which the server will wait for the body. The credit shrinks while the server
    /// waits, and grows with each received byte.
    credit_ms: u64,
    /// The start time and the timer of the current wait.
    current_wait: Option<(u64, BoxFuture<()>)>,
}

impl TimedBody {
    fn now_ms(&self) -> u64 {
        self.runtime.monotonic_nanos() / 1_000_000
    }

    fn poll_timeout(&mut self, context: &mut Context<'_>) -> Poll<()> {
        let now = self.now_ms();
        let timeout = Duration::from_millis(self.credit_ms.min(UPLOAD_IDLE_TIMEOUT_MS));
        let (_, timer) = self.current_wait.get_or_insert_with(|| (now, self.runtime.sleep(timeout)));
        timer.as_mut().poll(context)
    }

    fn on_received(&mut self, bytes: usize) {
        let waited = self.current_wait.take().map_or(0, |(since, _)| self.now_ms().saturating_sub(since));
        self.credit_ms = UPLOAD_LAG_MAX_MS
            .min(self.credit_ms.saturating_sub(waited) + bytes as u64 / UPLOAD_BYTES_PER_MS_MIN);
    }
}

impl HttpBody for TimedBody {
    type Data = Bytes;
    type Error = io::Error;

    fn poll_frame(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<io::Result<Frame<Bytes>>>> {
        let this = self.get_mut();
        this.is_sending = true;
        loop {
            let incoming = match &mut this.state {
                State::Open(incoming) => incoming,
                State::Complete => return Poll::Ready(None),
                State::Failed(kind) => return Poll::Ready(Some(Err((*kind).into()))),
            };
            this.state = match Pin::new(incoming).poll_frame(context) {
                Poll::Ready(Some(Ok(frame))) => {
                    this.on_received(frame.data_ref().map_or(0, Bytes::len));
                    return Poll::Ready(Some(Ok(frame)));
                }
                Poll::Ready(Some(Err(_))) => State::Failed(io::ErrorKind::UnexpectedEof),
                Poll::Ready(None) => State::Complete,
                Poll::Pending => {
                    ready!(this.poll_timeout(context));
                    State::Failed(io::ErrorKind::TimedOut)
                }
            };
        }
    }

    fn size_hint(&self) -> SizeHint {
        match &self.state {
            State::Open(incoming) => incoming.size_hint(),
            State::Complete => SizeHint::with_exact(0),
            State::Failed(_) => SizeHint::default(),
        }
    }
}

impl Drop for TimedBody {
    fn drop(&mut self) {
        let State::Open(incoming) = std::mem::replace(&mut self.state, State::Complete) else { return };
        if self.is_sending && !incoming.is_end_stream() {
            let deadline = self.runtime.sleep(Duration::from_millis(REJECTED_UPLOAD_DRAIN_MS));
            self.runtime.spawn(Box::pin(async move {
                tokio::select! {
                    () = discard(incoming) => {}
                    () = deadline => {}
                }
            }));
        }
    }
}

async fn discard(mut incoming: Incoming) {
    let mut discarded = 0;
    while discarded < DISCARDED_BYTES_MAX {
        let frame = poll_fn(|context| Pin::new(&mut incoming).poll_frame(context)).await;
        let Some(Ok(frame)) = frame else { return };
        discarded += frame.data_ref().map_or(0, Bytes::len);
    }
}
