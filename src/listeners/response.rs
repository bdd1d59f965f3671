//! Counts every response body against the budget for unread output, until its bytes are written to the socket.

use std::pin::Pin;
use std::task::{Context, Poll, Waker};

use axum::body::{Body, Bytes};
use axum::response::Response;
use holdfast_api::http::unread::{Account, SharedBody};
use hyper::body::{Body as HttpBody, Frame, SizeHint};
use tokio::net::TcpStream;

/// Limits what the kernel buffers for a stalled client, which is otherwise up to 4 MiB that count against a
/// container's memory limit. Bytes in flight are not limited, so throughput is unaffected.
#[cfg(target_os = "linux")]
pub(super) fn limit_unsent(stream: &TcpStream) {
    const UNSENT_BYTES_MAX: u32 = 32 * 1024;
    if let Err(error) = socket2::SockRef::from(stream).set_tcp_notsent_lowat(UNSENT_BYTES_MAX) {
        tracing::debug!(%error, "cannot limit a socket's send buffer");
    }
}

#[cfg(not(target_os = "linux"))]
pub(super) fn limit_unsent(_: &TcpStream) {}

/// Charges the body to the current connection.
pub(super) fn with_metered_body(response: Response) -> Response {
    if response.body().is_end_stream() || response.extensions().get::<SharedBody>().is_some() {
        return response;
    }
    response.map(|body| {
        let mut metered = MeteredBody { body, account: Account::current(), prefetched_frame: Poll::Pending };
        // A complete body is in memory already, but is not polled while an earlier response is unread.
        if metered.body.size_hint().exact().is_some() {
            metered.prefetched_frame = metered.poll_body(&mut Context::from_waker(Waker::noop()));
        }
        Body::new(metered)
    })
}

type Polled = Poll<Option<Result<Frame<Bytes>, axum::Error>>>;

struct MeteredBody {
    body: Body,
    account: Account,
    prefetched_frame: Polled,
}

impl MeteredBody {
    fn poll_body(&mut self, context: &mut Context<'_>) -> Polled {
        let polled = Pin::new(&mut self.body).poll_frame(context);
        polled.map_ok(|frame| frame.map_data(|data| self.account.charge_until_written(data)))
    }
}

impl HttpBody for MeteredBody {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Polled {
        let first = std::mem::replace(&mut self.prefetched_frame, Poll::Pending);
        if first.is_ready() { first } else { self.poll_body(context) }
    }

    fn is_end_stream(&self) -> bool {
        self.prefetched_frame.is_pending() && self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        let Poll::Ready(Some(Ok(first))) = &self.prefetched_frame else { return self.body.size_hint() };
        let first = first.data_ref().map_or(0, Bytes::len) as u64;
        self.body
            .size_hint()
            .exact()
            .map_or_else(SizeHint::default, |rest| SizeHint::with_exact(first + rest))
    }
}
