//! Serves one connection: the TLS handshake, the requests and the shutdown. Every open connection occupies
//! one slot of the listener's connection limit, even after an upgrade to a WebSocket.

use std::convert::Infallible;
use std::io;
use std::net::SocketAddr;
use std::pin::{Pin, pin};
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use axum::Router;
use axum::extract::ConnectInfo;
use axum::http::{HeaderName, HeaderValue, StatusCode, header};
use axum::response::Response;
use holdfast_api::http::unread::{self, Account};
use holdfast_base::limits;
use holdfast_runtime::Runtime;
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper_util::rt::TokioIo;
use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _, ReadBuf};
use tokio::net::TcpStream;
use tokio::sync::OwnedSemaphorePermit;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::server::TlsStream;
use tower::ServiceExt as _;
use tracing::Instrument as _;

use super::pace::ConnectionTimer;
use super::{ConnectionHandler, ShutdownTokens, body, response};

pub(crate) const REQUEST_ID_HEADER: HeaderName = HeaderName::from_static("x-request-id");

/// A slot of the listener's connection limit. The gauge of open connections includes the connection until
/// this value is dropped.
#[derive(Debug)]
pub struct ConnectionSlot {
    /// The listener's name; `None` for a connection that is being rejected. The gauge omits such connections.
    listener_name: Option<&'static str>,
    permit: OwnedSemaphorePermit,
}

impl ConnectionSlot {
    pub(super) fn new(name: &'static str, permit: OwnedSemaphorePermit) -> Self {
        holdfast_metrics::listeners().open_connections.with_label_values(&[name]).inc();
        Self { listener_name: Some(name), permit }
    }

    pub(super) const fn rejected(permit: OwnedSemaphorePermit) -> Self {
        Self { listener_name: None, permit }
    }
}

impl Drop for ConnectionSlot {
    fn drop(&mut self) {
        if let Some(name) = self.listener_name {
            holdfast_metrics::listeners().open_connections.with_label_values(&[name]).dec();
        }
    }
}

/// The byte stream of one connection, with or without TLS.
#[derive(Debug)]
pub struct ConnectionStream {
    stream: Stream,
    timer: Arc<ConnectionTimer>,
    slot: ConnectionSlot,
}

#[derive(Debug)]
enum Stream {
    Plain(TcpStream),
    Tls(Box<TlsStream<TcpStream>>),
}

/// An accepted connection from which nothing has been read yet.
pub(super) struct Connection {
    pub name: &'static str,
    pub stream: TcpStream,
    pub peer: SocketAddr,
    pub tls: Option<TlsAcceptor>,
    pub slot: ConnectionSlot,
    /// If the listener has fewer free slots than this number, the connection's idle timeout drops from
    /// `KEEP_ALIVE_MS` to `REQUEST_HEAD_TIMEOUT_MS`.
    pub min_free_slots: usize,
    pub shutdown: ShutdownTokens,
}

pub(super) fn over_limit_response() -> String {
    const BODY: &str = "{\"type\":\"/problems/connections\",\"title\":\"Too many connections\",\"status\":503,\
        \"code\":\"connections\",\"detail\":\"This node has reached its connection limit. Retry, or use another node.\"}";
    format!(
        "HTTP/1.1 503 Service Unavailable\r\nretry-after: 5\r\nconnection: close\r\n\
         content-type: application/problem+json\r\ncontent-length: {}\r\n\r\n{BODY}",
        BODY.len()
    )
}

impl Connection {
    /// Serves the connection until it is closed.
    pub async fn run(self, app: ConnectionHandler, runtime: Arc<dyn Runtime>) {
        let Self { name, peer, min_free_slots, .. } = self;
        let shutdown = self.shutdown.clone();
        if matches!(app, ConnectionHandler::Http(_)) {
            response::limit_unsent(&self.stream);
        }
        let Some(io) = self.open(&runtime).await else {
            holdfast_metrics::listeners().tls_failures.with_label_values(&[name]).inc();
            return;
        };
        match app {
            ConnectionHandler::Http(router) => {
                let requests = Arc::new(RequestContext {
                    name,
                    peer,
                    router,
                    runtime,
                    timer: Arc::clone(&io.timer),
                    shutdown,
                });
                let account = Account::default();
                tokio::select! {
                    () = account.clone().scope(serve_http(io, requests, min_free_slots)) => {}
                    () = account.evicted() => {}
                }
            }
            ConnectionHandler::Raw(handler) => {
                tokio::select! {
                    () = handler(io, peer) => {}
                    () = shutdown.graceful.cancelled() => {}
                }
            }
        }
    }

    /// Sends the rejection, and reads until the client closes the connection. Closing a socket with unread
    /// data would reset the connection, and the client might never see the response.
    pub async fn reject(self, runtime: Arc<dyn Runtime>) {
        let timeout = runtime.sleep(Duration::from_millis(limits::REJECTED_CONNECTION_LINGER_MS));
        let send_rejection = async {
            let mut io = self.open(&runtime).await?;
            io.write_all(over_limit_response().as_bytes()).await.ok()?;
            io.shutdown().await.ok()?;
            let mut unread = [0; 1024];
            while io.read(&mut unread).await.ok()? > 0 {}
            Some(())
        };
        tokio::select! {
            _ = send_rejection => {}
            () = timeout => {}
        }
    }

    async fn open(self, runtime: &Arc<dyn Runtime>) -> Option<ConnectionStream> {
        // Chat messages are small and sensitive to latency, so disable Nagle's algorithm.
        self.stream.set_nodelay(true).ok()?;
        let stream = match self.tls {
            None => Stream::Plain(self.stream),
            Some(acceptor) => {
                let timeout = runtime.sleep(Duration::from_millis(limits::TLS_HANDSHAKE_TIMEOUT_MS));
                let done = tokio::select! {
                    done = acceptor.accept(self.stream) => done.ok(),
                    () = timeout => None,
                    () = self.shutdown.graceful.cancelled() => None,
                };
                Stream::Tls(Box::new(done?))
            }
        };
        Some(ConnectionStream { stream, timer: ConnectionTimer::begin(Arc::clone(runtime)), slot: self.slot })
    }
}

/// The state that the requests of one connection share.
struct RequestContext {
    name: &'static str,
    peer: SocketAddr,
    router: Router,
    runtime: Arc<dyn Runtime>,
    timer: Arc<ConnectionTimer>,
    shutdown: ShutdownTokens,
}

impl RequestContext {
    /// Serves a request inside a tracing span that carries the request id, so that a search for the id finds
    /// every log line of the request.
    async fn serve(self: Arc<Self>, mut request: hyper::Request<Incoming>) -> Result<Response, Infallible> {
        self.timer.on_request_head();
        let id = self.request_id(&request);
        let span = tracing::info_span!(
            "request",
            listener = self.name,
            request_id = id.to_str().unwrap_or_default(),
            method = %request.method(),
            status = tracing::field::Empty,
        );
        request.headers_mut().insert(REQUEST_ID_HEADER, id);
        request.extensions_mut().insert(ConnectInfo(self.peer));
        let request = body::with_body_timeouts(request, &self.runtime);
        let mut result = self.router.clone().oneshot(request).instrument(span.clone()).await;
        if let Ok(response) = &mut result {
            self.timer.on_response_start(response.status() == StatusCode::SWITCHING_PROTOCOLS);
            span.record("status", response.status().as_u16());
            if self.shutdown.graceful.is_cancelled() && response.status() != StatusCode::SWITCHING_PROTOCOLS {
                // This connection is about to close, so make the client send its next request on a new
                // connection.
                response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
            }
        }
        result.map(response::with_metered_body)
    }

    /// Returns the request id that the client sent. Generates a random id if the client sent no valid id.
    fn request_id(&self, request: &hyper::Request<Incoming>) -> HeaderValue {
        let is_allowed = |byte: &u8| byte.is_ascii_alphanumeric() || b"-_.".contains(byte);
        let fits =
            |value: &&HeaderValue| (1..=64).contains(&value.len()) && value.as_bytes().iter().all(is_allowed);
        let fresh = || HeaderValue::from_str(&format!("{:032x}", self.runtime.random()));
        let given = request.headers().get(REQUEST_ID_HEADER).filter(fits).cloned();
        given.or_else(|| fresh().ok()).unwrap_or(HeaderValue::from_static("none"))
    }
}

async fn serve_http(io: ConnectionStream, requests: Arc<RequestContext>, min_free_slots: usize) {
    let shutdown = requests.shutdown.clone();
    let runtime = Arc::clone(&requests.runtime);
    let timer = Arc::clone(&io.timer);
    let slots = Arc::clone(io.slot.permit.semaphore());
    let exceeded = timer.wait_for_timeout(|| slots.available_permits() < min_free_slots);
    // Box the future, so that an idle connection does not hold the memory of a response future.
    let service = hyper::service::service_fn(move |request| Box::pin(Arc::clone(&requests).serve(request)));
    let connection = http1::Builder::new()
        // Hyper's timeout cannot distinguish a slow request head from an idle connection, so `ConnectionTimer`
        // enforces both timeouts instead.
        .header_read_timeout(None)
        .max_buf_size(limits::REQUEST_HEAD_BYTES)
        .serve_connection(TokioIo::new(io), service)
        .with_upgrades();
    let mut connection = pin!(connection);
    // A connection error affects only one client, and that client retries any unanswered request.
    let ended = tokio::select! {
        ended = connection.as_mut() => ended,
        () = exceeded => Ok(()),
        () = shutdown.graceful.cancelled() => {
            let grace_period = runtime.sleep(Duration::from_millis(limits::GOODBYE_GRACE_MS));
            tokio::select! {
                ended = connection.as_mut() => ended,
                () = shutdown.forced.cancelled() => Ok(()),
                // A request may be in transit on a connection that looks idle, so shut down only after a
                // grace period.
                () = grace_period => {
                    connection.as_mut().graceful_shutdown();
                    tokio::select! {
                        ended = connection.as_mut() => ended,
                        () = shutdown.forced.cancelled() => Ok(()),
                    }
                }
            }
        }
    };
    if let Err(error) = ended {
        tracing::debug!(%error, "connection failed");
    }
}

impl AsyncRead for ConnectionStream {
    fn poll_read(self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        let io = self.get_mut();
        let before = buf.filled().len();
        let done = match &mut io.stream {
            Stream::Plain(stream) => Pin::new(stream).poll_read(cx, buf),
            Stream::Tls(stream) => Pin::new(stream).poll_read(cx, buf),
        };
        if buf.filled().len() > before {
            io.timer.on_read();
        }
        done
    }
}

fn record_progress(written: usize) -> usize {
    unread::record_progress();
    written
}

impl AsyncWrite for ConnectionStream {
    fn poll_write(self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &[u8]) -> Poll<io::Result<usize>> {
        self.timer.on_write();
        let written = match &mut self.get_mut().stream {
            Stream::Plain(stream) => Pin::new(stream).poll_write(cx, buf),
            Stream::Tls(stream) => Pin::new(stream).poll_write(cx, buf),
        };
        written.map_ok(record_progress)
    }

    fn poll_flush(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        match &mut self.get_mut().stream {
            Stream::Plain(stream) => Pin::new(stream).poll_flush(cx),
            Stream::Tls(stream) => Pin::new(stream).poll_flush(cx),
        }
    }

    fn poll_shutdown(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        match &mut self.get_mut().stream {
            Stream::Plain(stream) => Pin::new(stream).poll_shutdown(cx),
            Stream::Tls(stream) => Pin::new(stream).poll_shutdown(cx),
        }
    }

    fn poll_write_vectored(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bufs: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        self.timer.on_write();
        let written = match &mut self.get_mut().stream {
            Stream::Plain(stream) => Pin::new(stream).poll_write_vectored(cx, bufs),
            Stream::Tls(stream) => Pin::new(stream).poll_write_vectored(cx, bufs),
        };
        written.map_ok(record_progress)
    }

    fn is_write_vectored(&self) -> bool {
        match &self.stream {
            Stream::Plain(stream) => stream.is_write_vectored(),
            Stream::Tls(stream) => stream.is_write_vectored(),
        }
    }
}
