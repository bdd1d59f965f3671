//! CometD over a WebSocket, with arrays of messages in both directions. Even on a WebSocket, the client polls
//! with `/meta/connect`. If the client uses CometD's acknowledgement extension, the server sends new messages
//! with the reply to a poll. Otherwise the server pushes new messages immediately. Conversations outlive the
//! socket, so that the client can reconnect.

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::extract::ws::{Message, WebSocket};
use futures_util::StreamExt as _;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::{LONG_POLL_MAX_SECS, SOCKET_IDLE_TIMEOUT_MS};
use holdfast_runtime::watch;

use super::clients::Client;
use super::protocol::{self, Poll, Reply, RequestInfo};
use crate::http::paging::SMALL_PAGE_BYTES;
use crate::live::socket::{self, CloseCause};
use crate::policy::ApiState;
use crate::routes::RouteState;

/// A socket's state: its most recent client, and the pending poll.
#[derive(Default)]
struct Socket {
    client: Option<(Arc<Client>, watch::Receiver<u64>)>,
    /// The pending poll and its deadline.
    poll: Option<(Poll, u64)>,
}

/// Serves a socket until it closes.
pub async fn serve(api: Arc<ApiState>, mut wire: WebSocket, address: Option<IpAddr>) {
    let jitter = api.runtime.random();
    let mut state = Socket::default();
    let request_info = RequestInfo { address, headers: None };
    let first_poll_by = api.runtime.monotonic_nanos() + SOCKET_IDLE_TIMEOUT_MS * 1_000_000;
    let end = loop {
        let mut frames = Vec::new();
        let deadline = state.poll.as_ref().map(|(_, deadline)| *deadline);
        let unused_by = state.client.is_none().then_some(first_poll_by);
        tokio::select! {
            frame = wire.next() => match frame {
                Some(Ok(Message::Text(text))) => {
                    if let Err(problem) = state.receive(&api, &text, request_info, &mut frames).await {
                        break if problem.code == Code::Busy { CloseCause::Reconnect } else { CloseCause::ProtocolViolation };
                    }
                }
                Some(Ok(Message::Close(_)) | Err(_)) | None => break CloseCause::ClientGone,
                Some(Ok(_)) => {}
            },
            () = state.woken() => {}
            () = sleep_until(&api, deadline) => {}
            // The first poll is overdue. Close the socket, so that an anonymous client cannot hold the
            // connection forever.
            () = sleep_until(&api, unused_by) => break CloseCause::ProtocolViolation,
            () = api.streams.ended() => break CloseCause::Reconnect,
            () = api.streams.sockets.wait_for_turn(&*api.runtime, jitter) => break CloseCause::Reconnect,
        }
        state.flush(&api, &mut frames);
        if let Err(end) = socket::write(&mut wire, &mut frames, &api).await {
            break end;
        }
    };
    if let Some((client, _)) = &state.client {
        client.record_close(&*api.runtime);
        if end == CloseCause::Reconnect {
            RouteState::get_or_init(&api).comet_clients.remove(client);
        }
    }
    socket::close(&mut wire, end, &api).await;
}

/// Completes at the monotonic time `deadline`, or never if `deadline` is `None`.
async fn sleep_until(state: &ApiState, deadline: Option<u64>) {
    match deadline {
        Some(deadline) => {
            let left = deadline.saturating_sub(state.runtime.monotonic_nanos());
            state.runtime.sleep(Duration::from_nanos(left)).await;
        }
        None => std::future::pending().await,
    }
}

fn batch_frame(messages: &[String]) -> Message {
    Message::text(format!("[{}]", messages.join(",")))
}

/// Packs the messages into frames of limited size, and appends each frame to `frames`.
fn push_frames(mut messages: &[String], frames: &mut Vec<Message>) {
    while !messages.is_empty() {
        let mut bytes = 0;
        let fitting = messages.iter().take_while(|message| {
            bytes += message.len();
            bytes <= SMALL_PAGE_BYTES
        });
        let (frame, rest) = messages.split_at(fitting.count().max(1));
        frames.push(batch_frame(frame));
        messages = rest;
    }
}

impl Socket {
    /// Handles the messages of one frame.
    async fn receive(
        &mut self,
        state: &Arc<ApiState>,
        text: &str,
        request_info: RequestInfo<'_>,
        frames: &mut Vec<Message>,
    ) -> Result<(), Problem> {
        let messages = protocol::parse_messages(text.as_bytes())?;
        for message in &messages.list {
            self.handle_reply(state, protocol::dispatch(state, message, request_info).await, frames);
        }
        Ok(())
    }

    /// Sends an immediate reply, or holds a poll.
    fn handle_reply(&mut self, state: &ApiState, reply: Reply, frames: &mut Vec<Message>) {
        match reply {
            Reply::Immediate(text) => frames.push(batch_frame(&[text.to_string()])),
            Reply::Poll(poll) => {
                let is_known =
                    self.client.as_ref().is_some_and(|(client, _)| Arc::ptr_eq(client, &poll.client));
                if !is_known {
                    let before = self.client.replace((Arc::clone(&poll.client), poll.client.poll_wakeup()));
                    before.into_iter().for_each(|(before, _)| before.record_close(&*state.runtime));
                    poll.client.record_open();
                }
                let wait = if poll.is_immediate { 0 } else { LONG_POLL_MAX_SECS * 1_000_000_000 };
                self.poll = Some((poll, state.runtime.monotonic_nanos() + wait));
            }
        }
    }

    /// Completes when the client may have new messages.
    async fn woken(&mut self) {
        match &mut self.client {
            // `changed` cannot fail, because the `Client` owns the watch channel's sender.
            Some((_, wakeup)) => drop(wakeup.changed().await),
            None => std::future::pending().await,
        }
    }

    /// Adds the frames that are due now.
    fn flush(&mut self, state: &ApiState, frames: &mut Vec<Message>) {
        let Some((client, _)) = &self.client else { return };
        let has_news = client.has_unsent();
        if has_news && !client.acknowledges() {
            push_frames(&client.take_batch().0, frames);
        }
        let is_due = |deadline: u64| deadline <= state.runtime.monotonic_nanos();
        let should_reply = client.has_ended() || (has_news && client.acknowledges());
        if let Some((poll, _)) = self.poll.take_if(|(_, deadline)| should_reply || is_due(*deadline)) {
            let (mut messages, batch) = client.take_batch();
            messages.push(poll.into_reply(batch).to_string());
            push_frames(&messages, frames);
        }
    }
}
