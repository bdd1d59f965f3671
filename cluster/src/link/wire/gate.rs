//! Simulates a temporary network partition for failure drills. It delays all peer traffic, without losing
//! bytes or closing connections.

use std::future::Future as _;
use std::io;
use std::pin::Pin;
use std::sync::LazyLock;
use std::sync::atomic::{AtomicU64, Ordering};
use std::task::{Context, Poll, ready};
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::time::{Instant, Sleep};

use crate::link::limits;

/// The end of the partition, in milliseconds since [`BEGAN`]. It is global because a process runs one node.
static PARTITION_END_MS: AtomicU64 = AtomicU64::new(0);
static BEGAN: LazyLock<std::time::Instant> = LazyLock::new(now);

#[expect(clippy::disallowed_methods, reason = "peer connections use the real clock")]
fn now() -> std::time::Instant {
    std::time::Instant::now()
}

fn elapsed_ms() -> u64 {
    u64::try_from(now().saturating_duration_since(*BEGAN).as_millis()).unwrap_or(u64::MAX)
}

/// Isolates this process from all peers for the given time, replacing any earlier partition.
pub fn isolate_for(duration: Duration) {
    let duration = u64::try_from(duration.as_millis()).unwrap_or(u64::MAX);
    let until = if duration == 0 { 0 } else { elapsed_ms().saturating_add(duration) };
    PARTITION_END_MS.store(until, Ordering::Relaxed);
}

#[derive(Debug, Default)]
pub(super) struct PartitionGate(Option<Pin<Box<Sleep>>>);

impl PartitionGate {
    /// Ready unless a partition is active.
    pub(super) fn poll(&mut self, cx: &mut Context<'_>) -> Poll<()> {
        loop {
            let until = PARTITION_END_MS.load(Ordering::Relaxed);
            if until == 0 || elapsed_ms() >= until {
                self.0 = None;
                return Poll::Ready(());
            }
            // Poll periodically, because the partition may be ended early.
            let poll_delay = self.0.get_or_insert_with(|| Box::pin(poll_delay()));
            ready!(poll_delay.as_mut().poll(cx));
            self.0 = None;
        }
    }
}

#[expect(clippy::disallowed_methods, reason = "peer connections use the real clock")]
fn poll_delay() -> Sleep {
    tokio::time::sleep_until(Instant::now() + limits::PARTITION_POLL_INTERVAL)
}

/// One half of a connection, subject to simulated partitions.
#[derive(Debug)]
pub(crate) struct Gated<T> {
    io: T,
    gate: PartitionGate,
}

impl<T> Gated<T> {
    pub(super) fn new(io: T) -> Self {
        Self { io, gate: PartitionGate::default() }
    }
}

impl<T: AsyncRead + Unpin> AsyncRead for Gated<T> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        ready!(self.gate.poll(cx));
        Pin::new(&mut self.io).poll_read(cx, buf)
    }
}

impl<T: AsyncWrite + Unpin> AsyncWrite for Gated<T> {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &[u8]) -> Poll<io::Result<usize>> {
        ready!(self.gate.poll(cx));
        Pin::new(&mut self.io).poll_write(cx, buf)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.io).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.io).poll_shutdown(cx)
    }
}
