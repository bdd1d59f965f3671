//! A TCP proxy that delays, discards or cuts traffic. It parses no protocol, so it fits every transport.

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::tcp::{ReadHalf, WriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;

use crate::clock::Clock;

const CHUNK_BYTES: usize = 64 * 1024;
const CONNECTIONS_MAX: usize = 256;

/// The active faults, and what the proxy has seen. Connections and response chunks are numbered from 1.
#[derive(Default)]
pub(super) struct State {
    pub node: String,
    pub connections: u64,
    pub chunks: u64,
    /// Connections up to this one are closed.
    cut: u64,
    /// Connections up to this one stay open, and carry nothing.
    pub silent: u64,
    /// Later chunks wait.
    pub hold_after: Option<u64>,
    pub is_offline: bool,
    /// The agent's latest text, and whether a response has carried it to the client.
    pub text: String,
    pub is_delivered: bool,
    /// Whether requests are discarded once that text is delivered.
    pub discards_echo: bool,
}

impl State {
    /// Closes all connections with whatever they hold, and ends all faults.
    pub fn cut(&mut self) {
        self.cut = self.connections;
        self.hold_after = None;
        self.is_offline = false;
        self.discards_echo = false;
    }
}

#[derive(Clone)]
pub(super) struct Proxy(watch::Sender<State>);

impl Proxy {
    /// Forwards each connection to `node`.
    pub fn start(listener: TcpListener, node: String) -> Self {
        let proxy = Self(watch::Sender::new(State { node, ..State::default() }));
        Clock::spawn(proxy.clone().accept(listener));
        proxy
    }

    /// Reads the current faults and counts.
    pub fn get<T>(&self, read: impl FnOnce(&State) -> T) -> T {
        read(&self.0.borrow())
    }

    /// Changes the faults.
    pub fn set(&self, change: impl FnOnce(&mut State)) {
        self.0.send_modify(change);
    }

    async fn until(&self, holds: impl FnMut(&State) -> bool) {
        let mut changes = self.0.subscribe();
        drop(changes.wait_for(holds).await);
    }

    async fn accept(self, listener: TcpListener) {
        loop {
            let Ok((client, _)) = listener.accept().await else { continue };
            if !self.get(|state| state.is_offline) && self.0.sender_count() < CONNECTIONS_MAX {
                self.set(|state| state.connections += 1);
                Clock::spawn(self.clone().relay(client, self.get(|state| state.connections)));
            }
        }
    }

    async fn relay(self, mut client: TcpStream, number: u64) {
        let Ok(mut node) = TcpStream::connect(self.get(|state| state.node.clone())).await else { return };
        let _ = (client.set_nodelay(true), node.set_nodelay(true));
        let ((from_client, to_client), (from_node, to_node)) = (client.split(), node.split());
        tokio::select! {
            biased;
            () = self.until(|state| number <= state.cut.max(state.silent)) => {}
            _ = self.requests(from_client, to_node) => return,
            _ = self.responses(from_node, to_client) => return,
        }
        self.until(|state| number <= state.cut).await;
    }

    async fn requests(&self, mut from: ReadHalf<'_>, mut to: WriteHalf<'_>) -> Option<()> {
        let mut buffer = vec![0; CHUNK_BYTES];
        loop {
            let length = from.read(&mut buffer).await.ok().filter(|length| *length > 0)?;
            if !self.get(|state| state.discards_echo && state.is_delivered) {
                to.write_all(&buffer[..length]).await.ok()?;
            }
        }
    }

    async fn responses(&self, mut from: ReadHalf<'_>, mut to: WriteHalf<'_>) -> Option<()> {
        let mut buffer = vec![0; CHUNK_BYTES];
        loop {
            let length = from.read(&mut buffer).await.ok().filter(|length| *length > 0)?;
            self.set(|state| state.chunks += 1);
            let number = self.get(|state| state.chunks);
            self.until(|state| state.hold_after.is_none_or(|last| number <= last)).await;
            let chunk = &buffer[..length];
            self.set(|state| state.is_delivered |= String::from_utf8_lossy(chunk).contains(&state.text));
            to.write_all(chunk).await.ok()?;
        }
    }
}
