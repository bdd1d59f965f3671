//! Pipelines entries and heartbeats to one member. A stream ends as soon as its input has ended and all
//! replies have arrived: openraft drains every stream, so one that stayed open would stall replication.

use futures_util::{Stream, StreamExt};
use openraft::errors::RPCError;
use openraft::network::RPCOption;
use openraft::raft::{AppendEntriesRequest, AppendError, AppendResult, StreamAppendResult};
use tokio::time::{Instant, sleep_until, timeout};

use super::network::{Client, lost};
use super::wire::{decode, encode};
use crate::limits;
use crate::raft::types::Types;
use crate::transport::Broken;

type Reply = Result<AppendResult<Types>, RPCError<Types>>;

/// An openraft `AppendEntries` stream that uses the client's connection.
pub struct Appending<'c, S> {
    client: &'c mut Client,
    input: S,
    /// The input has ended, or the pipe is gone.
    ended: bool,
    /// Replies that are still to come.
    waiting: usize,
    /// Set if this is a heartbeat.
    deadlines: Option<Deadlines>,
    /// Whether a successful reply to an earlier stream's request has arrived during this stream.
    has_late_reply: bool,
}

/// When a heartbeat stops waiting for its own reply.
#[derive(Clone, Copy)]
struct Deadlines {
    with_late_reply: Instant,
    without_reply: Instant,
}

/// The next input to a stream.
enum Event {
    Request(Option<AppendEntriesRequest<Types>>),
    Reply(StreamAppendResult<Types>),
    /// A reply to a request of an earlier stream.
    Stale {
        is_accepted: bool,
    },
    /// The reply to this heartbeat is overdue.
    Overdue,
}

impl<'c, S: Stream<Item = AppendEntriesRequest<Types>> + Send + Unpin> Appending<'c, S> {
    /// Creates a stream over the client's current connection.
    pub fn new(client: &'c mut Client, input: S) -> Self {
        Self { client, input, ended: false, waiting: 0, deadlines: None, has_late_reply: false }
    }

    /// Creates a stream for one heartbeat. It ends when the next one is due, and accepts a late reply to an
    /// earlier heartbeat in place of its own.
    ///
    /// openraft sends a heartbeat only after the previous one has ended, and counts the lease from the time of
    /// sending. If a heartbeat waited for its own reply on a slow link, the leader would lose its lease and
    /// reject writes, while its followers would still receive enough heartbeats not to elect another.
    /// Accepting late replies makes the lease last longer than it should. That is safe because heartbeats
    /// commit nothing, provided that no read relies on the lease.
    pub fn heartbeat(client: &'c mut Client, input: S, option: &RPCOption) -> Self {
        let (mut stream, now) = (Self::new(client, input), Instant::now());
        stream.deadlines = Some(Deadlines {
            with_late_reply: now + option.soft_ttl(),
            without_reply: now + option.hard_ttl(),
        });
        stream
    }

    /// The next reply, in the order of the requests; none once the input has ended and all replies are in.
    pub async fn next(mut self) -> Option<(Reply, Self)> {
        loop {
            if self.ended && self.waiting == 0 {
                return None;
            }
            match self.step().await {
                Ok(None) => {}
                Ok(Some(reply)) => {
                    if reply.is_err() {
                        // The receiver closes the connection after it reports a conflict or a higher vote.
                        self.abandon();
                    }
                    return Some((Ok(reply.map_err(AppendError::from)), self));
                }
                Err(broken) => {
                    self.abandon();
                    return Some((Err(lost(broken)), self));
                }
            }
        }
    }

    async fn step(&mut self) -> Result<Option<StreamAppendResult<Types>>, Broken> {
        match self.event().await? {
            Event::Reply(reply) => {
                self.waiting -= 1;
                return Ok(Some(reply));
            }
            Event::Stale { is_accepted } => {
                self.client.owed -= 1;
                self.has_late_reply = is_accepted;
            }
            Event::Overdue => {
                self.client.owed += std::mem::take(&mut self.waiting);
                return Ok(self.has_late_reply.then_some(Ok(None)));
            }
            Event::Request(None) => self.ended = true,
            Event::Request(Some(request)) => self.send(&request).await?,
        }
        Ok(None)
    }

    async fn event(&mut self) -> Result<Event, Broken> {
        let expected = self.waiting > 0;
        if !expected {
            return self.first().await;
        }
        let stalled = |_| Broken("the member does not respond".to_owned());
        timeout(limits::APPEND_STALL, self.first()).await.map_err(stalled)?
    }

    #[expect(clippy::disallowed_methods, reason = "Raft uses tokio's clock")]
    async fn first(&mut self) -> Result<Event, Broken> {
        let (owed, waiting, ended) = (self.client.owed, self.waiting, self.ended);
        let applicable =
            |at: Deadlines| if self.has_late_reply { at.with_late_reply } else { at.without_reply };
        let overdue = self.deadlines.filter(|_| ended).map(applicable);
        let pipe = self.client.pipe().as_mut().ok_or_else(|| Broken("closed".to_owned()))?;
        tokio::select! {
            biased;
            frame = pipe.recv(), if owed + waiting > 0 => {
                let reply: StreamAppendResult<Types> = decode(&frame?)?;
                Ok(if owed > 0 { Event::Stale { is_accepted: reply.is_ok() } } else { Event::Reply(reply) })
            }
            request = self.input.next(), if !ended && waiting < limits::APPENDS_UNDER_WAY => {
                Ok(Event::Request(request))
            }
            () = sleep_until(overdue.unwrap_or_else(Instant::now)), if overdue.is_some() => Ok(Event::Overdue),
        }
    }

    /// Takes the pipe out of the client while sending, so that the pipe is dropped if the send is canceled in
    /// the middle of a frame.
    async fn send(&mut self, request: &AppendEntriesRequest<Types>) -> Result<(), Broken> {
        let frame = encode(request)?;
        let mut pipe = self.client.pipe().take().ok_or_else(|| Broken("closed".to_owned()))?;
        let full = |_| Broken("the member is not accepting data".to_owned());
        timeout(limits::SEND_WAIT, pipe.send(frame)).await.map_err(full)??;
        *self.client.pipe() = Some(pipe);
        self.waiting += 1;
        Ok(())
    }

    fn abandon(&mut self) {
        *self.client.pipe() = None;
        self.ended = true;
        self.waiting = 0;
    }
}

impl<S> Drop for Appending<'_, S> {
    fn drop(&mut self) {
        self.client.owed += self.waiting;
    }
}
