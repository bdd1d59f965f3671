//! Pipelines entries and heartbeats to one member. A stream ends as soon as its input has ended and all
//! replies have arrived: openraft drains every stream, so one that stayed open would stall replication.

use futures_util::{Stream, StreamExt};
use openraft::errors::RPCError;
use openraft::network::RPCOption;
use openraft::raft::{AppendEntriesRequest, AppendError, AppendResult, StreamAppendResult};
use tokio::time::{Instant, sleep_until, timeout};

use super::network::{Client, network_error};
use super::wire::{decode, encode};
use crate::limits;
use crate::raft::types::Types;
use crate::transport::BrokenPipe;

type Reply = Result<AppendResult<Types>, RPCError<Types>>;

/// An openraft `AppendEntries` stream that uses the client's connection.
pub struct AppendStream<'c, S> {
    client: &'c mut Client,
    input: S,
    /// The input has ended, or the pipe is gone.
    is_ended: bool,
    pending_replies: usize,
    heartbeat_deadlines: Option<HeartbeatDeadlines>,
    /// Whether a successful reply to an earlier stream's request has arrived during this stream.
    has_late_reply: bool,
}

/// When a heartbeat stops waiting for its own reply.
#[derive(Clone, Copy)]
struct HeartbeatDeadlines {
    with_late_reply: Instant,
    without_reply: Instant,
}

/// The next input to a stream.
enum Event {
    Request(Option<AppendEntriesRequest<Types>>),
    Reply(StreamAppendResult<Types>),
    /// A reply to a request of an earlier stream.
    StaleReply {
        is_accepted: bool,
    },
    HeartbeatOverdue,
}

impl<'c, S: Stream<Item = AppendEntriesRequest<Types>> + Send + Unpin> AppendStream<'c, S> {
    /// Creates a stream over the client's current connection.
    pub fn new(client: &'c mut Client, input: S) -> Self {
        Self {
            client,
            input,
            is_ended: false,
            pending_replies: 0,
            heartbeat_deadlines: None,
            has_late_reply: false,
        }
    }

    /// Creates a stream for one heartbeat. It ends when the next one is due, and accepts a late reply to an
    /// earlier heartbeat in place of its own.
    ///
    /// openraft sends a heartbeat only after the previous one has ended, and counts the lease from the time of
    /// sending. If a heartbeat waited for its own reply on a slow link, the leader would lose its lease and
    /// reject writes, while its followers would still receive enough heartbeats not to elect another.
    /// Accepting late replies makes the lease last longer than it should. That is safe because heartbeats
    /// commit nothing, provided that no read relies on the lease.
    pub fn for_heartbeat(client: &'c mut Client, input: S, option: &RPCOption) -> Self {
        let (mut stream, now) = (Self::new(client, input), Instant::now());
        stream.heartbeat_deadlines = Some(HeartbeatDeadlines {
            with_late_reply: now + option.soft_ttl(),
            without_reply: now + option.hard_ttl(),
        });
        stream
    }

    /// The next reply, in the order of the requests; none once the input has ended and all replies are in.
    pub async fn next(mut self) -> Option<(Reply, Self)> {
        loop {
            if self.is_ended && self.pending_replies == 0 {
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
                    return Some((Err(network_error(broken)), self));
                }
            }
        }
    }

    async fn step(&mut self) -> Result<Option<StreamAppendResult<Types>>, BrokenPipe> {
        match self.next_event().await? {
            Event::Reply(reply) => {
                self.pending_replies -= 1;
                return Ok(Some(reply));
            }
            Event::StaleReply { is_accepted } => {
                self.client.abandoned_replies -= 1;
                self.has_late_reply = is_accepted;
            }
            Event::HeartbeatOverdue => {
                self.client.abandoned_replies += std::mem::take(&mut self.pending_replies);
                return Ok(self.has_late_reply.then_some(Ok(None)));
            }
            Event::Request(None) => self.is_ended = true,
            Event::Request(Some(request)) => self.send(&request).await?,
        }
        Ok(None)
    }

    async fn next_event(&mut self) -> Result<Event, BrokenPipe> {
        let expected = self.pending_replies > 0;
        if !expected {
            return self.select_event().await;
        }
        let stalled = |_| BrokenPipe("the member does not respond".to_owned());
        timeout(limits::APPEND_REPLY_TIMEOUT, self.select_event()).await.map_err(stalled)?
    }

    #[expect(clippy::disallowed_methods, reason = "Raft uses tokio's clock")]
    async fn select_event(&mut self) -> Result<Event, BrokenPipe> {
        let (owed, waiting, ended) = (self.client.abandoned_replies, self.pending_replies, self.is_ended);
        let applicable =
            |at: HeartbeatDeadlines| if self.has_late_reply { at.with_late_reply } else { at.without_reply };
        let overdue = self.heartbeat_deadlines.filter(|_| ended).map(applicable);
        let pipe = self.client.pipe().as_mut().ok_or_else(|| BrokenPipe("closed".to_owned()))?;
        tokio::select! {
            biased;
            frame = pipe.recv(), if owed + waiting > 0 => {
                let reply: StreamAppendResult<Types> = decode(&frame?)?;
                Ok(if owed > 0 { Event::StaleReply { is_accepted: reply.is_ok() } } else { Event::Reply(reply) })
            }
            request = self.input.next(), if !ended && waiting < limits::APPENDS_IN_FLIGHT_MAX => {
                Ok(Event::Request(request))
            }
            () = sleep_until(overdue.unwrap_or_else(Instant::now)), if overdue.is_some() => Ok(Event::HeartbeatOverdue),
        }
    }

    /// Takes the pipe out of the client while sending, so that the pipe is dropped if the send is canceled in
    /// the middle of a frame.
    async fn send(&mut self, request: &AppendEntriesRequest<Types>) -> Result<(), BrokenPipe> {
        let frame = encode(request)?;
        let mut pipe = self.client.pipe().take().ok_or_else(|| BrokenPipe("closed".to_owned()))?;
        let full = |_| BrokenPipe("the member is not accepting data".to_owned());
        timeout(limits::SEND_TIMEOUT, pipe.send(frame)).await.map_err(full)??;
        *self.client.pipe() = Some(pipe);
        self.pending_replies += 1;
        Ok(())
    }

    fn abandon(&mut self) {
        *self.client.pipe() = None;
        self.is_ended = true;
        self.pending_replies = 0;
    }
}

impl<S> Drop for AppendStream<'_, S> {
    fn drop(&mut self) {
        self.client.abandoned_replies += self.pending_replies;
    }
}
