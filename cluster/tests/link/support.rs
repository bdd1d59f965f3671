//! Fixtures: a node with a peer port, a test handler, and polling helpers.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use holdfast_cluster::link::{
    Addressee, CallClient, CallRejection, ConnectionKind, DialError, Dialer, DialerTls, Handler, Identity,
    LinkCounters, LinkFigures, PeerId, Pipe, PipeHandler, PipeLane, Port, Services, StreamSender,
};
use holdfast_testkit::ports::ReservedPort;
use rustls::ServerConfig;
use tokio::net::TcpListener;
use tokio::sync::{Notify, Semaphore};

pub const TIMEOUT: Duration = Duration::from_secs(20);

pub const ECHO: u16 = 1;
pub const REJECT: u16 = 2;
pub const HANG: u16 = 3;
pub const PANIC: u16 = 4;
pub const CALLER_ID: u16 = 5;
pub const GATED: u16 = 6;
pub const HUGE: u16 = 7;

/// A stream whose request holds the number and the size of its items, as big-endian `u32`s.
pub const COUNTED_STREAM: u16 = 10;
pub const SILENT_STREAM: u16 = 11;

#[derive(Default)]
pub struct TestHandler {
    pub handlers_started: AtomicUsize,
    /// Handlers that ended, whether finished or dropped.
    pub handlers_ended: AtomicUsize,
    pub items_sent: AtomicUsize,
    /// Unblocks `GATED` calls.
    pub gate: Notify,
}

struct CountOnDrop<'a>(&'a AtomicUsize);

impl Drop for CountOnDrop<'_> {
    fn drop(&mut self) {
        self.0.fetch_add(1, Ordering::SeqCst);
    }
}

impl Handler for TestHandler {
    fn call(&self, from: PeerId, method: u16, body: Bytes) -> BoxFuture<'_, Result<Bytes, CallRejection>> {
        Box::pin(async move {
            self.handlers_started.fetch_add(1, Ordering::SeqCst);
            let _mark = CountOnDrop(&self.handlers_ended);
            match method {
                ECHO => Ok(body),
                HANG => std::future::pending().await,
                PANIC => panic!("this handler panics"),
                CALLER_ID => Ok(from.to_string().into()),
                HUGE => Ok(vec![0; holdfast_cluster::link::limits::BODY_BYTES_MAX + 1].into()),
                GATED => {
                    self.gate.notified().await;
                    Ok(body)
                }
                _ => Err(CallRejection { code: method, body }),
            }
        })
    }

    fn stream(&self, _from: PeerId, method: u16, body: Bytes, mut push: StreamSender) -> BoxFuture<'_, u16> {
        Box::pin(async move {
            self.handlers_started.fetch_add(1, Ordering::SeqCst);
            let _mark = CountOnDrop(&self.handlers_ended);
            if method == SILENT_STREAM {
                std::future::pending::<()>().await;
            }
            let number = |at: usize| u32::from_be_bytes(body[at..at + 4].try_into().unwrap());
            for item in 0..number(0) {
                let mut bytes = vec![0; number(4) as usize];
                bytes[..4].copy_from_slice(&item.to_be_bytes());
                if push.send(bytes.into()).await.is_err() {
                    return 1;
                }
                self.items_sent.fetch_add(1, Ordering::SeqCst);
            }
            u16::MAX
        })
    }
}

/// Echoes each frame, prefixed with the lane's name. The frame `close` closes the pipe.
pub struct Echo;

impl PipeHandler for Echo {
    fn serve(&self, _from: PeerId, lane: PipeLane, mut pipe: Pipe) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            while let Ok(frame) = pipe.recv().await {
                if &frame[..] == b"close" {
                    return;
                }
                let mut answer = format!("{lane:?} ").into_bytes();
                answer.extend_from_slice(&frame);
                if pipe.send(answer.into()).await.is_err() {
                    return;
                }
            }
        })
    }
}

pub struct Node {
    pub port: Arc<Port>,
    pub addr: SocketAddr,
    pub handler: Arc<TestHandler>,
    pub counters: Arc<LinkCounters>,
    reserved: Arc<ReservedPort>,
}

impl Node {
    pub async fn start(name: &str) -> Self {
        Self::start_with(name, "secret", true).await
    }

    pub async fn start_with(name: &str, secret: &str, pipes: bool) -> Self {
        Self::start_full(Arc::new(ReservedPort::loopback()), name, secret, pipes, None).await
    }

    /// A node whose port speaks TLS only.
    pub async fn start_tls(name: &str, tls: Arc<ServerConfig>) -> Self {
        Self::start_full(Arc::new(ReservedPort::loopback()), name, "secret", true, Some(tls)).await
    }

    async fn start_full(
        reserved: Arc<ReservedPort>,
        name: &str,
        secret: &str,
        pipes: bool,
        tls: Option<Arc<ServerConfig>>,
    ) -> Self {
        let identity = Identity::new("blue", name, secret.as_bytes()).unwrap();
        identity.set_incarnation(7);
        let (handler, counters) = (Arc::<TestHandler>::default(), Arc::<LinkCounters>::default());
        let services = Services {
            call_handler: Some(Arc::clone(&handler) as Arc<dyn Handler>),
            pipe_handler: pipes.then(|| Arc::new(Echo) as Arc<dyn PipeHandler>),
            ..Services::default()
        };
        let port = Port::new(identity, services, tls, Arc::clone(&counters));
        let addr = reserved.address();
        port.serve(TcpListener::bind(addr).await.unwrap());
        Self { port, addr, handler, counters, reserved }
    }

    pub async fn restart(&self) -> Self {
        Self::start_full(Arc::clone(&self.reserved), "b", "secret", true, None).await
    }

    pub fn figures(&self) -> LinkFigures {
        self.counters.figures()
    }
}

/// A dialer of the cluster `blue` with the right secret.
pub fn dialer(name: &str) -> Dialer {
    dialer_of("blue", name, "secret")
}

pub fn tls_dialer(name: &str, secret: &str, tls: Arc<DialerTls>) -> Dialer {
    Dialer::new(Identity::new("blue", name, secret.as_bytes()).unwrap(), Some(tls), Arc::default())
}

pub fn dialer_of(cluster: &str, name: &str, secret: &str) -> Dialer {
    let identity = Identity::new(cluster, name, secret.as_bytes()).unwrap();
    identity.set_incarnation(3);
    Dialer::new(identity, None, Arc::default())
}

/// Opens a connection for calls from the node `a` to `node`.
pub async fn calls_to(node: &Node) -> CallClient {
    calls_through(&dialer("a"), node).await
}

/// Opens a connection for calls to `node` with this dialer.
pub async fn calls_through(dialer: &Dialer, node: &Node) -> CallClient {
    let connection = dialer.dial(&node.addr.to_string(), to("b"), ConnectionKind::Calls).await.unwrap();
    CallClient::start(connection, dialer.counters()).unwrap()
}

pub async fn pipe_to(node: &Node, lane: PipeLane) -> Result<Pipe, DialError> {
    dialer("a").open_pipe(&node.addr.to_string(), to("b"), lane).await
}

pub fn to(name: &str) -> Addressee {
    Addressee::Node(name.to_owned())
}

pub async fn wait_until(what: &str, condition: impl Fn() -> bool) {
    let waited = tokio::time::timeout(TIMEOUT, async {
        while !condition() {
            poll_delay().await;
        }
    });
    assert!(waited.await.is_ok(), "timed out waiting until {what}");
}

async fn poll_delay() {
    let nothing = Semaphore::new(0);
    let _ = tokio::time::timeout(Duration::from_millis(1), nothing.acquire()).await;
}

/// Awaits a future, and panics if it takes longer than `TIMEOUT`.
pub async fn with_timeout<T>(future: impl Future<Output = T>) -> T {
    tokio::time::timeout(TIMEOUT, future).await.expect("the future should complete before the timeout")
}
