//! A WebSocket of a load client, with small buffers since a run has thousands.

use std::collections::VecDeque;
use std::future::poll_fn;
use std::sync::{Arc, LazyLock};
use std::task::{Context, Poll, ready};

use futures_util::{SinkExt, StreamExt};
use rustls::ClientConfig;
use rustls_platform_verifier::ConfigVerifierExt as _;
use tokio::net::TcpStream;
use tokio::time::timeout;
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;
use tokio_tungstenite::tungstenite::client::IntoClientRequest;
use tokio_tungstenite::tungstenite::http::HeaderValue;
use tokio_tungstenite::tungstenite::protocol::{CloseFrame, WebSocketConfig};
use tokio_tungstenite::tungstenite::{Error, Message};
use tokio_tungstenite::{WebSocketStream, client_async_with_config};
use tokio_util::either::Either;

use super::wire::{Op, to_json};
use super::{ConnectFailure, Connection, ReadOutcome};
use holdfast_base::limits::LOAD_CONNECT_TIMEOUT;

/// The maximum number of frames to read before flushing queued writes. Delaying the flush sends the responses
/// to several frames in one system call.
const READS_PER_FLUSH: u32 = 16;

/// Trusts the system's root certificates, as the HTTP client does. `None` if there are none.
static TLS_CONNECTOR: LazyLock<Option<TlsConnector>> =
    LazyLock::new(|| Some(Arc::new(ClientConfig::with_platform_verifier().ok()?).into()));

/// Boxed, so that plain connections stay small.
type Stream = Either<TcpStream, Box<TlsStream<TcpStream>>>;

pub(in super::super) struct SocketLink {
    stream: WebSocketStream<Stream>,
    /// The number that identifies this connection in the history file.
    pub connection_number: u32,
    /// Frames to send at the next flush. The client's limit on unacknowledged writes bounds this queue.
    queue: VecDeque<String>,
    /// Frames read since the oldest unflushed frame was queued; `None` if all are flushed.
    unflushed_reads: Option<u32>,
    write_count: u32,
}

impl SocketLink {
    /// Opens the WebSocket at `path` of the HTTP address `base`. The timeout includes the upgrade, because a
    /// frozen node still accepts TCP connections.
    pub async fn connect(base: &str, path: &str, token: &str, number: u32) -> Result<Self, ConnectFailure> {
        let opened = timeout(LOAD_CONNECT_TIMEOUT, Self::open(base, path, token)).await;
        let stream = opened.unwrap_or(Err(ConnectFailure::Temporary))?;
        Ok(Self {
            stream,
            connection_number: number,
            queue: VecDeque::new(),
            unflushed_reads: None,
            write_count: 0,
        })
    }

    async fn open(base: &str, path: &str, token: &str) -> Result<WebSocketStream<Stream>, ConnectFailure> {
        let url = reqwest::Url::parse(base).map_err(|_| ConnectFailure::Temporary)?;
        let host = url.host_str().unwrap_or_default();
        let port = url.port_or_known_default().unwrap_or(80);
        let host = host.trim_start_matches('[').trim_end_matches(']');
        let Ok(tcp) = TcpStream::connect((host, port)).await else { return Err(ConnectFailure::Temporary) };
        // Nagle's algorithm would delay small frames. Failing to disable it only adds latency.
        let _ = tcp.set_nodelay(true);
        let stream = if url.scheme() == "https" {
            let name = host.to_owned().try_into().map_err(|_| ConnectFailure::Temporary)?;
            let tls =
                Box::pin(TLS_CONNECTOR.as_ref().ok_or(ConnectFailure::Temporary)?.connect(name, tcp)).await;
            Either::Right(Box::new(tls.map_err(|_| ConnectFailure::Temporary)?))
        } else {
            Either::Left(tcp)
        };
        let address = format!("{}{path}", base.replacen("http", "ws", 1));
        let mut request = address.into_client_request().map_err(|_| ConnectFailure::Temporary)?;
        let bearer =
            HeaderValue::from_str(&format!("Bearer {token}")).map_err(|_| ConnectFailure::TokenRejected)?;
        request.headers_mut().insert("authorization", bearer);
        let config = WebSocketConfig::default().read_buffer_size(8 * 1024).write_buffer_size(4 * 1024);
        match client_async_with_config(request, stream, Some(config)).await {
            Ok((stream, _)) => Ok(stream),
            Err(Error::Http(response)) => Err(ConnectFailure::from_status(response.status().as_u16())),
            Err(_) => Err(ConnectFailure::Temporary),
        }
    }

    /// Queues a frame that the server acknowledges.
    pub fn write(&mut self, text: String) {
        self.write_count += 1;
        self.notify(text);
    }

    /// Queues a frame for which no acknowledgement is expected.
    pub fn notify(&mut self, text: String) {
        self.queue.push_back(text);
        self.unflushed_reads.get_or_insert(0);
    }

    fn poll_flush(&mut self, context: &mut Context<'_>) -> Poll<Result<(), Error>> {
        while !self.queue.is_empty() {
            ready!(self.stream.poll_ready_unpin(context))?;
            if let Some(text) = self.queue.pop_front() {
                self.stream.start_send_unpin(Message::text(text))?;
            }
        }
        ready!(self.stream.poll_flush_unpin(context))?;
        self.unflushed_reads = None;
        Poll::Ready(Ok(()))
    }

    fn poll_frame(&mut self, context: &mut Context<'_>) -> Poll<ReadOutcome> {
        loop {
            match ready!(self.stream.poll_next_unpin(context)) {
                Some(Ok(Message::Text(text))) => return Poll::Ready(ReadOutcome::Frame(text)),
                Some(Ok(Message::Close(frame))) => return Poll::Ready(outcome_of_close(frame.as_ref())),
                Some(Ok(_)) => {}
                Some(Err(_)) | None => return Poll::Ready(ReadOutcome::Lost),
            }
        }
    }

    /// Reads the next frame, and flushes queued writes when there is nothing more to read. A blocked flush
    /// does not prevent reading.
    fn poll_next(&mut self, context: &mut Context<'_>) -> Poll<ReadOutcome> {
        let got = self.poll_frame(context);
        let Some(reads) = &mut self.unflushed_reads else { return got };
        *reads = reads.saturating_add(u32::from(got.is_ready()));
        if got.is_ready() && *reads < READS_PER_FLUSH {
            return got;
        }
        match self.poll_flush(context) {
            Poll::Ready(Err(_)) if got.is_pending() => Poll::Ready(ReadOutcome::Lost),
            Poll::Ready(_) | Poll::Pending => got,
        }
    }

    /// Sends what is queued and closes, without waiting for a response.
    pub async fn flush_and_close(&mut self) {
        let close = async {
            poll_fn(|context| self.poll_flush(context)).await?;
            self.stream.close(None).await
        };
        let _ = timeout(LOAD_CONNECT_TIMEOUT, close).await;
    }
}

impl Connection for SocketLink {
    fn next(&mut self) -> impl Future<Output = ReadOutcome> + Send {
        poll_fn(|context| self.poll_next(context))
    }

    fn ping(&mut self) {
        self.notify(to_json(&Op::Ping));
    }

    fn take_write_count(&mut self) -> u32 {
        std::mem::take(&mut self.write_count)
    }
}

fn outcome_of_close(frame: Option<&CloseFrame>) -> ReadOutcome {
    match frame.map(|frame| u16::from(frame.code)) {
        Some(4001) => ReadOutcome::TokenRejected,
        Some(4002) => ReadOutcome::SessionEnded,
        _ => ReadOutcome::Lost,
    }
}
