//! A connection's bounded table of pending calls and streams, on the client side.

use std::collections::HashMap;
use std::sync::Arc;

use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::oneshot;

use super::frames::Head;
use super::streams::Inbox;
use super::{CallError, CallRejection, NotSent, UnknownOutcome};
use crate::link::limits;

pub(super) type Outcome = Result<Bytes, CallError>;

#[derive(Debug, Default)]
struct RequestTable {
    last_id: u64,
    calls: HashMap<u64, oneshot::Sender<Outcome>>,
    streams: HashMap<u64, Inbox>,
    /// Cancellations that were deferred because the outbox was full.
    deferred_cancels: Vec<u64>,
    is_closed: bool,
}

#[derive(Clone, Debug, Default)]
pub(super) struct PendingRequests(Arc<Mutex<RequestTable>>);

impl PendingRequests {
    pub(super) fn register_call(&self) -> Result<(u64, oneshot::Receiver<Outcome>), NotSent> {
        let mut table = self.0.lock();
        let id = table.allocate_id(|table| table.calls.len() < limits::CALLS_IN_FLIGHT_MAX)?;
        let (to, outcome) = oneshot::channel();
        table.calls.insert(id, to);
        Ok((id, outcome))
    }

    pub(super) fn register_stream(&self, inbox: Inbox) -> Result<u64, NotSent> {
        let mut table = self.0.lock();
        let id = table.allocate_id(|table| table.streams.len() < limits::STREAMS_PER_PEER)?;
        table.streams.insert(id, inbox);
        Ok(id)
    }

    /// Removes a call or stream. Returns true if it was pending, in which case the peer must be notified.
    pub(super) fn remove(&self, id: u64) -> bool {
        let mut table = self.0.lock();
        table.calls.remove(&id).is_some() | table.streams.remove(&id).is_some()
    }

    /// Defers a cancellation. The list is bounded, because each entry belongs to a request that was queued or
    /// in flight.
    pub(super) fn cancel_later(&self, id: u64) {
        self.0.lock().deferred_cancels.push(id);
    }

    pub(super) fn take_deferred_cancels(&self) -> Vec<Head> {
        let cancels = std::mem::take(&mut self.0.lock().deferred_cancels);
        cancels.into_iter().map(|id| Head::Cancel { id }).collect()
    }

    /// Dispatches a response frame, ignoring unknown ids. Returns false on a protocol violation.
    pub(super) fn dispatch_response(&self, head: Head, body: Bytes) -> bool {
        let mut table = self.0.lock();
        match head {
            Head::Reply { id } => table.complete_call(id, Ok(body)),
            Head::Rejected { id, code } => table.complete_call(id, Err(CallRejection { code, body }.into())),
            Head::Failed { id } => table.fail(id, UnknownOutcome::HandlerFailed.into()),
            Head::Busy { id } => table.fail(id, NotSent::PeerBusy.into()),
            Head::Item { id } => return table.streams.get(&id).is_none_or(|inbox| inbox.put(body)),
            Head::End { id, code } => table.end_stream(id, code),
            Head::Call { .. } | Head::Cancel { .. } | Head::Open { .. } | Head::Credit { .. } => {
                return false;
            }
        }
        true
    }

    /// Gives all calls an unknown outcome, resets all streams, and rejects new requests.
    pub(super) fn close(&self) {
        let mut table = self.0.lock();
        table.is_closed = true;
        for (_, to) in table.calls.drain() {
            let _ = to.send(Err(UnknownOutcome::LinkLost.into()));
        }
        table.streams.clear();
    }
}

impl RequestTable {
    fn allocate_id(&mut self, has_room: impl Fn(&Self) -> bool) -> Result<u64, NotSent> {
        if self.is_closed {
            return Err(NotSent::NoLink);
        }
        if !has_room(self) {
            return Err(NotSent::Busy);
        }
        self.last_id += 1;
        Ok(self.last_id)
    }

    fn complete_call(&mut self, id: u64, outcome: Outcome) {
        if let Some(to) = self.calls.remove(&id) {
            let _ = to.send(outcome);
        }
    }

    fn fail(&mut self, id: u64, error: CallError) {
        if let Some(inbox) = self.streams.remove(&id) {
            inbox.fail(&error);
        }
        self.complete_call(id, Err(error));
    }

    fn end_stream(&mut self, id: u64, code: u16) {
        if let Some(inbox) = self.streams.remove(&id) {
            inbox.end(code);
        }
    }
}
