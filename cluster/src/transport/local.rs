//! An in-process network with fault injection and link delay. As with TCP, an intact pipe loses no frame.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::{mpsc, watch};
use tokio::time::Instant;

use super::{BoxFuture, BrokenPipe, Lane, Peer, Pipe, Transport, Unreachable};
use crate::limits;

/// The round trips of a TCP handshake and the peer handshake, without TLS.
const HANDSHAKE_ROUND_TRIPS: u32 = 3;

/// Receives the accepted end of a pipe.
pub type AcceptHandler = Arc<dyn Fn(Box<dyn Pipe>, Lane) + Send + Sync>;

/// An in-process network. Clones share it.
#[derive(Clone, Default)]
pub struct Network {
    state: Arc<Mutex<State>>,
}

#[derive(Default)]
struct State {
    listeners: BTreeMap<String, AcceptHandler>,
    cut_links: BTreeSet<(String, String)>,
    delay: Duration,
    /// Keyed by the connecting and the accepting address.
    links: BTreeMap<(String, String), watch::Sender<Faults>>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Faults {
    resets: u64,
    /// Frames from the connecting side are silently dropped.
    drops_outbound: bool,
    /// Frames from the accepting side are silently dropped.
    drops_inbound: bool,
}

impl std::fmt::Debug for Network {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Network")
    }
}

impl Network {
    /// Registers `accept` as the handler of new pipes to `address`.
    pub fn listen(&self, address: &str, accept: AcceptHandler) {
        self.state.lock().listeners.insert(address.to_owned(), accept);
    }

    /// Closes the listener at `address` and resets its pipes, as if its process was killed.
    pub fn kill(&self, address: &str) {
        self.state.lock().listeners.remove(address);
        self.reset(address);
    }

    /// Resets all pipes to and from `address`. New ones can still be opened.
    pub fn reset(&self, address: &str) {
        self.update_faults(|(a, b)| a == address || b == address, |faults| faults.resets += 1);
    }

    /// Silently drops all traffic between two addresses.
    pub fn partition(&self, one: &str, other: &str) {
        self.drop_one_way(one, other);
        self.drop_one_way(other, one);
    }

    /// Drops the frames from `from` to `to`, but not the reverse. Neither can open a new pipe to the other.
    pub fn drop_one_way(&self, to: &str, from: &str) {
        let mut state = self.state.lock();
        state.cut_links.insert((from.to_owned(), to.to_owned()));
        state.cut_links.insert((to.to_owned(), from.to_owned()));
        drop(state);
        self.update_faults(|(a, b)| a == from && b == to, |faults| faults.drops_outbound = true);
        self.update_faults(|(a, b)| a == to && b == from, |faults| faults.drops_inbound = true);
    }

    /// Cuts `address` off from all others.
    pub fn isolate(&self, address: &str, others: &[&str]) {
        others.iter().filter(|other| **other != address).for_each(|other| self.partition(address, other));
    }

    /// Restores all links, and resets the pipes that were cut.
    pub fn heal(&self) {
        self.state.lock().cut_links.clear();
        self.update_faults(
            |_| true,
            |faults| {
                if faults.drops_outbound || faults.drops_inbound {
                    *faults = Faults { resets: faults.resets + 1, ..Faults::default() };
                }
            },
        );
    }

    /// Sets the one-way delay of every frame. Opening a pipe takes three round trips, as on the peer port.
    pub fn set_delay(&self, by: Duration) {
        self.state.lock().delay = by;
    }

    /// The transport of the member at `address`.
    #[must_use]
    pub fn transport(&self, address: &str) -> Arc<dyn Transport> {
        Arc::new(Port { network: self.clone(), address: address.to_owned() })
    }

    fn update_faults(&self, is_affected: impl Fn(&(String, String)) -> bool, update: impl Fn(&mut Faults)) {
        for (pair, link) in &self.state.lock().links {
            if is_affected(pair) {
                link.send_modify(&update);
            }
        }
    }

    fn open_pipe(&self, from: &str, to: &str) -> Result<(PipeEnd, PipeEnd, AcceptHandler), &'static str> {
        let mut state = self.state.lock();
        let pair = (from.to_owned(), to.to_owned());
        if state.cut_links.contains(&pair) {
            return Err("silence");
        }
        let accept = state.listeners.get(to).cloned().ok_or("connection refused")?;
        let faults =
            state.links.entry(pair).or_insert_with(|| watch::channel(Faults::default()).0).subscribe();
        let (there, from_here) = mpsc::channel(limits::LOCAL_PIPE_FRAMES);
        let (back, from_there) = mpsc::channel(limits::LOCAL_PIPE_FRAMES);
        let resets_at_open = faults.borrow().resets;
        let end = |connected, out, inbox, faults| PipeEnd {
            is_dialer: connected,
            out,
            inbox,
            next_frame: None,
            faults,
            resets_at_open,
            network: self.clone(),
        };
        Ok((end(true, there, from_there, faults.clone()), end(false, back, from_here, faults), accept))
    }
}

struct Port {
    network: Network,
    address: String,
}

impl Transport for Port {
    fn connect<'a>(&'a self, to: &'a Peer, lane: Lane) -> BoxFuture<'a, Result<Box<dyn Pipe>, Unreachable>> {
        Box::pin(async move {
            let round_trip = self.network.state.lock().delay * 2;
            wait_until(Instant::now() + round_trip * HANDSHAKE_ROUND_TRIPS).await;
            match self.network.open_pipe(&self.address, &to.address) {
                Ok((here, there, accept)) => {
                    accept(Box::new(there), lane);
                    Ok(Box::new(here) as Box<dyn Pipe>)
                }
                // A cut link reports no error, so the caller has to time out.
                Err("silence") => std::future::pending().await,
                Err(reason) => Err(Unreachable { to: to.address.clone(), why: reason.to_owned() }),
            }
        })
    }
}

/// A frame and its arrival time.
type InFlight = (Instant, Bytes);

struct PipeEnd {
    is_dialer: bool,
    out: mpsc::Sender<InFlight>,
    inbox: mpsc::Receiver<InFlight>,
    /// Taken from `inbox`, but not due yet. It is stored here so that `recv` is cancel safe.
    next_frame: Option<InFlight>,
    faults: watch::Receiver<Faults>,
    resets_at_open: u64,
    network: Network,
}

impl PipeEnd {
    fn is_reset(&self) -> bool {
        self.faults.borrow().resets != self.resets_at_open
    }

    /// Whether this end's outgoing frames (`is_outgoing`) or incoming frames are dropped.
    fn drops_frames(&self, is_outgoing: bool) -> bool {
        let faults = *self.faults.borrow();
        if self.is_dialer == is_outgoing { faults.drops_outbound } else { faults.drops_inbound }
    }
}

fn reset() -> BrokenPipe {
    BrokenPipe("connection reset".to_owned())
}

#[expect(clippy::disallowed_methods, reason = "a test network uses tokio's clock")]
async fn wait_until(due: Instant) {
    // Skip the timer if there is no delay, because it would wait until the next millisecond.
    if due > Instant::now() {
        tokio::time::sleep_until(due).await;
    }
}

async fn receive(inbox: &mut mpsc::Receiver<InFlight>, next: &mut Option<InFlight>) -> Option<Bytes> {
    if next.is_none() {
        *next = inbox.recv().await;
    }
    wait_until(next.as_ref()?.0).await;
    next.take().map(|(_, frame)| frame)
}

impl Pipe for PipeEnd {
    fn send(&mut self, frame: Bytes) -> BoxFuture<'_, Result<(), BrokenPipe>> {
        Box::pin(async move {
            if self.is_reset() {
                return Err(reset());
            }
            if self.drops_frames(true) {
                return Ok(());
            }
            let delay = self.network.state.lock().delay;
            self.out.send((Instant::now() + delay, frame)).await.map_err(|_| reset())
        })
    }

    fn recv(&mut self) -> BoxFuture<'_, Result<Bytes, BrokenPipe>> {
        Box::pin(async move {
            loop {
                if self.is_reset() {
                    return Err(reset());
                }
                let silent = self.drops_frames(false);
                tokio::select! {
                    changed = self.faults.changed() => {
                        if changed.is_err() { return Err(reset()); }
                    }
                    frame = receive(&mut self.inbox, &mut self.next_frame), if !silent => {
                        return frame.ok_or_else(reset);
                    }
                }
            }
        })
    }
}
