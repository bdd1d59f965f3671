//! Multiplexes calls to one member over one pipe; responses may arrive in any order. It does not retry,
//! because only the sender knows whether that is safe.

use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::Bytes;
use tokio::sync::{mpsc, oneshot};
use tokio::time::timeout;

use super::network::{Net, Route};
use super::wire::{Request, Response, decode, encode};
use crate::limits;
use crate::transport::Pipe;

/// Why a call got no response.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CallError {
    #[error("not sent: {0}")]
    NotSent(String),
    /// The request was at least partly sent, so the member may have executed it.
    #[error("lost: {0}")]
    OutcomeUnknown(String),
}

struct Call {
    request: Request,
    reply: oneshot::Sender<Result<Response, CallError>>,
}

/// A handle for calls to one member. Clones share the pipe.
#[derive(Clone, Debug)]
pub struct Caller {
    calls: mpsc::Sender<Call>,
}

impl Caller {
    /// Starts a task that acquires a pipe at the first call. The task exits if it is disconnected and
    /// receives no call for `CALLER_IDLE_TIMEOUT`.
    pub(super) fn start(net: &Arc<Net>, route: Route) -> Self {
        let (calls, inbox) = mpsc::channel(limits::QUEUED_CALLS_MAX);
        let actor =
            Actor { net: net.clone(), route, pipe: None, last_call_number: 0, waiting: BTreeMap::new() };
        let running = net.stop.clone().run_until_cancelled_owned(actor.run(inbox));
        net.tasks.spawn_on(running, &net.runtime);
        Self { calls }
    }

    /// Whether it still accepts calls.
    pub fn is_open(&self) -> bool {
        !self.calls.is_closed()
    }

    /// Makes a call. Dropping the future discards the response, but does not cancel the request.
    pub async fn call(&self, request: Request) -> Result<Response, CallError> {
        let (reply, replied) = oneshot::channel();
        let full = |_| CallError::NotSent("too many calls are queued for this member".to_owned());
        self.calls.try_send(Call { request, reply }).map_err(full)?;
        replied.await.unwrap_or_else(|_| Err(CallError::OutcomeUnknown("this member is stopping".to_owned())))
    }
}

struct Actor {
    net: Arc<Net>,
    route: Route,
    pipe: Option<Box<dyn Pipe>>,
    last_call_number: u64,
    waiting: BTreeMap<u64, oneshot::Sender<Result<Response, CallError>>>,
}

enum Event {
    Call(Call),
    Frame(Bytes),
    Broken(String),
    Finished,
}

impl Actor {
    async fn run(mut self, mut inbox: mpsc::Receiver<Call>) {
        loop {
            match self.next_event(&mut inbox).await {
                Event::Call(call) => self.send(call).await,
                Event::Frame(frame) => self.receive(&frame),
                Event::Broken(reason) => self.disconnect(&reason),
                Event::Finished => return,
            }
        }
    }

    async fn next_event(&mut self, inbox: &mut mpsc::Receiver<Call>) -> Event {
        let called = |call: Option<Call>| call.map_or(Event::Finished, Event::Call);
        let Some(pipe) = self.pipe.as_mut() else {
            return timeout(limits::CALLER_IDLE_TIMEOUT, inbox.recv()).await.map_or(Event::Finished, called);
        };
        tokio::select! {
            call = inbox.recv() => called(call),
            frame = pipe.recv() => frame.map_or_else(|broken| Event::Broken(broken.0), Event::Frame),
        }
    }

    async fn send(&mut self, call: Call) {
        let mut pipe = match self.take_or_open_pipe().await {
            Ok(pipe) => pipe,
            Err(error) => return drop(call.reply.send(Err(error))),
        };
        self.prune_waiting();
        self.last_call_number += 1;
        let frame = match encode(&(self.last_call_number, &call.request)) {
            Ok(frame) => frame,
            Err(reason) => return drop(call.reply.send(Err(CallError::NotSent(reason.0)))),
        };
        self.waiting.insert(self.last_call_number, call.reply);
        match timeout(limits::SEND_TIMEOUT, pipe.send(frame)).await {
            Ok(Ok(())) => self.pipe = Some(pipe),
            Ok(Err(broken)) => self.disconnect(&broken.0),
            Err(_) => self.disconnect("the member is not accepting data"),
        }
    }

    /// Limits the pending calls: drops those whose callers have stopped waiting, and disconnects if too many
    /// remain.
    fn prune_waiting(&mut self) {
        if self.waiting.len() >= limits::QUEUED_CALLS_MAX {
            self.waiting.retain(|_, reply| !reply.is_closed());
        }
        if self.waiting.len() >= 2 * limits::QUEUED_CALLS_MAX {
            self.disconnect("too many calls are unanswered");
        }
    }

    async fn take_or_open_pipe(&mut self) -> Result<Box<dyn Pipe>, CallError> {
        match self.pipe.take() {
            Some(pipe) => Ok(pipe),
            None => self.net.take_pipe(&self.route).await.map_err(CallError::NotSent),
        }
    }

    fn receive(&mut self, frame: &[u8]) {
        match decode::<(u64, Response)>(frame) {
            Ok((number, response)) => {
                if let Some(reply) = self.waiting.remove(&number) {
                    let _ = reply.send(Ok(response));
                }
            }
            Err(broken) => self.disconnect(&broken.0),
        }
    }

    /// Drops the pipe and fails all pending calls.
    fn disconnect(&mut self, reason: &str) {
        self.pipe = None;
        for (_, reply) in std::mem::take(&mut self.waiting) {
            let _ = reply.send(Err(CallError::OutcomeUnknown(reason.to_owned())));
        }
    }
}
