//! A proxy in front of each Cassandra server, which delays CQL requests and counts the serial reads. The
//! driver reaches every server on the port of its contact points, so nothing bypasses the proxies.

use std::io::{self, BufReader, Read as _, Write as _};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicBool, AtomicU64};
use std::sync::{Arc, mpsc};
use std::time::{Duration, Instant};

use anyhow::Context as _;
use holdfast_testkit::wait::{now, pause};

use crate::drill::scene::clock::unix_now;

const PORT: u16 = 9043;
const ROUND_TRIP_TIME: Duration = Duration::from_millis(2);
/// Microseconds between ticks. It is below the delay of the driver's speculative retry.
const TICK_US: u64 = 50_000;
const DELAYED_BATCHES_MAX: usize = 4_096;
/// A batch ends with the request that takes it past this size.
const BATCH_BYTES: usize = 64 << 10;
const HEADER_BYTES: usize = 9;
const EXECUTE_OPCODE: u8 = 0x0a;
const LOCAL_SERIAL: [u8; 2] = [0, 9];

#[derive(Default)]
pub struct CqlProxy {
    /// Whether requests are held until the next tick.
    is_ticking: AtomicBool,
    pub serial_reads: AtomicU64,
}

impl CqlProxy {
    /// Starts a server's proxy, and returns its address.
    #[expect(
        clippy::disallowed_methods,
        reason = "the threads end with the process; no simulation runs them"
    )]
    pub fn listen(self: Arc<Self>, server: SocketAddr) -> anyhow::Result<SocketAddr> {
        let address = SocketAddr::new(server.ip(), PORT);
        let listener = TcpListener::bind(address).with_context(|| format!("cannot listen on {address}"))?;
        std::thread::spawn(move || {
            for client in listener.incoming().flatten() {
                let link = Arc::clone(&self);
                // The client sees any error as a closed connection.
                std::thread::spawn(move || drop(link.forward(&client, server)));
            }
        });
        Ok(address)
    }

    /// Counts the ticks that an operation takes while each of its round trips must wait for one. A busy
    /// machine can only raise the result.
    pub fn count_round_trips<T>(&self, operation: impl FnOnce() -> anyhow::Result<T>) -> anyhow::Result<u64> {
        self.is_ticking.store(true, Relaxed);
        let first = unix_now() / TICK_US;
        let result = operation();
        self.is_ticking.store(false, Relaxed);
        result.map(|_| (unix_now() / TICK_US).saturating_sub(first))
    }

    fn forward(&self, client: &TcpStream, server: SocketAddr) -> io::Result<()> {
        let server = &TcpStream::connect(server)?;
        client.set_nodelay(true)?;
        server.set_nodelay(true)?;
        let (sender, requests) = mpsc::sync_channel(DELAYED_BATCHES_MAX);
        std::thread::scope(|scope| {
            scope.spawn(move || self.read_requests(client, &sender));
            scope.spawn(move || io::copy(&mut &*server, &mut &*client).and(client.shutdown(Shutdown::Both)));
            let sent = requests.into_iter().try_for_each(|(due, batch)| {
                pause(due.saturating_duration_since(now()));
                (&*server).write_all(&batch)
            });
            sent.and(server.shutdown(Shutdown::Both))
        })
    }

    /// Requests that arrive together stay together, as on a network. That saves system calls.
    fn read_requests(
        &self,
        client: &TcpStream,
        queue: &mpsc::SyncSender<(Instant, Vec<u8>)>,
    ) -> anyhow::Result<()> {
        let mut client = BufReader::with_capacity(BATCH_BYTES, client);
        let mut header = [0; HEADER_BYTES];
        let mut batch = Vec::new();
        loop {
            client.read_exact(&mut header)?;
            batch.extend(header);
            let ([_, _, _, _, opcode, length @ ..], body) = (header, batch.len());
            (&mut client).take(u32::from_be_bytes(length).into()).read_to_end(&mut batch)?;
            if opcode == EXECUTE_OPCODE && consistency(&batch[body..]) == Some(&LOCAL_SERIAL) {
                self.serial_reads.fetch_add(1, Relaxed);
            }
            if client.buffer().is_empty() || batch.len() >= BATCH_BYTES {
                let held = if self.is_ticking.load(Relaxed) { TICK_US - unix_now() % TICK_US } else { 0 };
                queue.send((
                    now() + ROUND_TRIP_TIME + Duration::from_micros(held),
                    std::mem::take(&mut batch),
                ))?;
            }
        }
    }
}

/// In version 4 of the protocol, the consistency follows the id of the prepared statement.
fn consistency(execute: &[u8]) -> Option<&[u8; 2]> {
    let (length, rest) = execute.split_first_chunk()?;
    rest.get(usize::from(u16::from_be_bytes(*length))..)?.first_chunk()
}
