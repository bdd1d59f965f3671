//! A TCP proxy that delays, discards or cuts traffic. It also records the client's requests.

use std::sync::atomic::{AtomicBool, Ordering};

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::tcp::{ReadHalf, WriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;

use super::tap::{Echo, MESSAGE_PREFIX, Request, Tap, offset_after, without_events};
use crate::clock::Clock;

const CHUNK_BYTES: usize = 64 * 1024;
const CONNECTIONS_MAX: usize = 256;
const ECHOES_MAX: usize = 1024;

/// What happens to the agent's messages, while acknowledgements still pass.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum MessageFault {
    #[default]
    Passed,
    Delayed,
    /// Only a cut may end this. On a WebSocket, acknowledgements overtake them.
    Dropped,
}

/// The active faults, and what the proxy has seen. Connections and response chunks are numbered from 1.
#[derive(Default)]
pub(super) struct State {
    pub node_address: String,
    pub connections: u64,
    pub chunks: u64,
    /// Connections up to this one are closed.
    cut_up_to: u64,
    /// Connections up to this one stay open, and carry nothing.
    pub silent_up_to: u64,
    pub hold_after_chunk: Option<u64>,
    pub is_offline: bool,
    /// The agent's latest text, and whether a response has carried it to the client.
    pub latest_agent_text: String,
    pub is_delivered: bool,
    /// Whether requests are discarded once that text is delivered.
    pub discards_echo: bool,
    /// Whether a connection gets no further response once it has carried a creation.
    pub mutes_creations: bool,
    pub delays_echoes: bool,
    pub message_fault: MessageFault,
    pub offline_attempts: u64,
    pub creation_attempts: u64,
    /// The attempts of the current scenario, and those of them that were discarded.
    pub echoes: Vec<Echo>,
    pub discarded_echoes: Vec<Echo>,
    pub has_parsed_echo: bool,
}

impl State {
    /// Closes all connections with whatever they hold, and ends all faults.
    pub fn cut_all(&mut self) {
        self.cut_up_to = self.connections;
        self.hold_after_chunk = None;
        self.is_offline = false;
        self.discards_echo = false;
        self.message_fault = MessageFault::Passed;
    }

    fn is_discarding(&self) -> bool {
        self.discards_echo && self.is_delivered
    }

    fn record(&mut self, request: Request) {
        match request {
            Request::Creation => self.creation_attempts += 1,
            Request::Echo(echo) if self.echoes.len() < ECHOES_MAX => {
                self.has_parsed_echo = true;
                if self.is_discarding() {
                    self.discarded_echoes.push(echo.clone());
                }
                self.echoes.push(echo);
            }
            Request::Echo(_) => {}
        }
    }
}

#[derive(Clone)]
pub(super) struct Proxy(watch::Sender<State>);

impl Proxy {
    /// Forwards each connection to `node_address`.
    pub fn start(listener: TcpListener, node_address: String) -> Self {
        let proxy = Self(watch::Sender::new(State { node_address, ..State::default() }));
        Clock::spawn(proxy.clone().accept(listener));
        proxy
    }

    /// Reads the current faults and counts.
    pub fn read_state<T>(&self, read: impl FnOnce(&State) -> T) -> T {
        read(&self.0.borrow())
    }

    /// Changes the faults.
    pub fn update_state(&self, change: impl FnOnce(&mut State)) {
        self.0.send_modify(change);
    }

    async fn wait_until(&self, holds: impl FnMut(&State) -> bool) {
        let mut changes = self.0.subscribe();
        drop(changes.wait_for(holds).await);
    }

    async fn accept(self, listener: TcpListener) {
        loop {
            let Ok((client, _)) = listener.accept().await else { continue };
            if self.read_state(|state| state.is_offline) {
                self.update_state(|state| state.offline_attempts += 1);
            } else if self.0.sender_count() < CONNECTIONS_MAX {
                self.update_state(|state| state.connections += 1);
                Clock::spawn(self.clone().relay(client, self.read_state(|state| state.connections)));
            }
        }
    }

    async fn relay(self, mut client: TcpStream, number: u64) {
        let Ok(mut node) = TcpStream::connect(self.read_state(|state| state.node_address.clone())).await
        else {
            return;
        };
        let _ = (client.set_nodelay(true), node.set_nodelay(true));
        let (from_client, to_client) = client.split();
        let (from_node, to_node) = node.split();
        let is_muted = AtomicBool::new(false);
        tokio::select! {
            biased;
            () = self.wait_until(|state| number <= state.cut_up_to.max(state.silent_up_to)) => {}
            _ = self.relay_requests(from_client, to_node, &is_muted) => return,
            _ = self.relay_responses(from_node, to_client, &is_muted) => return,
        }
        self.wait_until(|state| number <= state.cut_up_to).await;
    }

    async fn relay_requests(
        &self,
        mut from: ReadHalf<'_>,
        mut to: WriteHalf<'_>,
        is_muted: &AtomicBool,
    ) -> Option<()> {
        let mut buffer = vec![0; CHUNK_BYTES];
        let mut tap = Tap::default();
        loop {
            let length = from.read(&mut buffer).await.ok().filter(|length| *length > 0)?;
            for request in tap.read(&buffer[..length]) {
                let mutes = request == Request::Creation && self.read_state(|state| state.mutes_creations);
                is_muted.fetch_or(mutes, Ordering::Relaxed);
                self.update_state(|state| state.record(request));
                self.wait_until(|state| !state.delays_echoes).await;
            }
            if !self.read_state(State::is_discarding) {
                to.write_all(&buffer[..length]).await.ok()?;
            }
        }
    }

    async fn relay_responses(
        &self,
        mut from: ReadHalf<'_>,
        mut to: WriteHalf<'_>,
        is_muted: &AtomicBool,
    ) -> Option<()> {
        let mut buffer = vec![0; CHUNK_BYTES];
        let mut is_socket = false;
        loop {
            let length = from.read(&mut buffer).await.ok().filter(|length| *length > 0)?;
            if is_muted.load(Ordering::Relaxed) {
                continue;
            }
            self.update_state(|state| state.chunks += 1);
            let number = self.read_state(|state| state.chunks);
            self.wait_until(|state| state.hold_after_chunk.is_none_or(|last| number <= last)).await;
            let chunk = &buffer[..length];
            let is_upgrade = chunk.starts_with(b"HTTP/1.1 101");
            is_socket |= is_upgrade;
            if is_socket && self.read_state(|state| state.message_fault == MessageFault::Dropped) {
                let (head, frames) =
                    chunk.split_at(if is_upgrade { offset_after(chunk, "\r\n\r\n")? } else { 0 });
                to.write_all(&[head, &without_events(frames)].concat()).await.ok()?;
                continue;
            }
            if offset_after(chunk, MESSAGE_PREFIX).is_some() {
                self.wait_until(|state| state.message_fault == MessageFault::Passed).await;
            }
            self.update_state(|state| {
                state.is_delivered |= String::from_utf8_lossy(chunk).contains(&state.latest_agent_text)
            });
            to.write_all(chunk).await.ok()?;
        }
    }
}
