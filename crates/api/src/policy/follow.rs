//! Follows one session for an SSE stream or a long poll: reads the stored events page by page, and then
//! subscribes to live events.

use std::sync::Arc;

use holdfast_base::limits::{DELIVERIES_PER_FLUSH, EVENTS_PER_PAGE};
use holdfast_base::types::{PartyId, Seq, SessionId};
use holdfast_domain::session::event::Event;
use holdfast_domain::session::rejection::Rejection;
use holdfast_shard_api::{Delivery, Mailbox, Principal, RequestError};
use tokio_util::task::task_tracker::TaskTrackerToken;

use super::{ApiState, client_page};
use crate::http::mailbox::Inbox;
use crate::http::paging;

/// An update from a followed session.
#[derive(Debug)]
pub enum SessionUpdate {
    Events(Vec<Arc<Event>>),
    Typing {
        party: PartyId,
        is_typing: bool,
        /// The unsent text, which only staff can see.
        preview: Option<Arc<str>>,
    },
    Ended {
        /// Whether the client should reconnect; `false` if the session is over.
        should_resume: bool,
    },
}

/// One reader of one session.
#[derive(Debug)]
pub struct Follower {
    state: Arc<ApiState>,
    principal: Principal,
    session: SessionId,
    last_seq: Seq,
    is_attached: bool,
    pending: Option<Delivery>,
    mailbox: Mailbox,
    inbox: Inbox,
    _shutdown_guard: TaskTrackerToken,
}

impl Follower {
    /// Creates a reader that starts after the event `last_seq`.
    #[must_use]
    pub fn new(state: Arc<ApiState>, principal: Principal, session: SessionId, last_seq: Seq) -> Self {
        let (mailbox, inbox) = Inbox::open();
        let _open = state.streams.requests.track();
        Self {
            state,
            principal,
            session,
            last_seq,
            is_attached: false,
            pending: None,
            mailbox,
            inbox,
            _shutdown_guard: _open,
        }
    }

    /// Waits for the next update.
    pub async fn next(&mut self) -> Result<SessionUpdate, RequestError> {
        loop {
            if !self.is_attached {
                let state = Arc::clone(&self.state);
                let update = tokio::select! {
                    news = self.catch_up() => news?,
                    // This node is stopping or isolated, so no response will arrive.
                    () = state.streams.ended() => Some(SessionUpdate::Ended { should_resume: true }),
                };
                if let Some(update) = update {
                    return Ok(update);
                }
                continue;
            }
            let delivery = match self.pending.take() {
                Some(delivery) => Some(delivery),
                None if self.mailbox.has_overflowed() => None,
                None => tokio::select! {
                    delivery = self.inbox.recv() => delivery,
                    () = self.state.streams.ended() => None,
                },
            };
            let Some(delivery) = delivery else {
                return Ok(SessionUpdate::Ended { should_resume: true });
            };
            if matches!(delivery, Delivery::Ended { resume: true, .. }) && !self.state.streams.has_ended() {
                // The owner has changed. Subscribe at the new owner.
                self.is_attached = false;
                continue;
            }
            if let Some(update) = self.handle_delivery(delivery) {
                return Ok(update);
            }
        }
    }

    async fn catch_up(&mut self) -> Result<Option<SessionUpdate>, RequestError> {
        let router = self.state.sessions();
        let is_ended = match router
            .attach(self.principal.clone(), self.session, self.last_seq, self.mailbox.clone())
            .await
        {
            Ok(_) => {
                self.is_attached = true;
                return Ok(None);
            }
            Err(RequestError::ReaderBehind) => false,
            // No more events will follow, but the stored events are still readable.
            Err(
                RequestError::Rejected(Rejection::Stopped | Rejection::Closed) | RequestError::Quarantined,
            ) => true,
            Err(error) => return Err(error),
        };
        let page =
            client_page(&self.state, self.principal.clone(), self.session, self.last_seq, EVENTS_PER_PAGE)
                .await?;
        let page = paging::fit_to_budget(page);
        self.last_seq = self.last_seq.max(page.next);
        if !page.events.is_empty() {
            return Ok(Some(SessionUpdate::Events(page.events)));
        }
        Ok((is_ended && !page.has_more).then_some(SessionUpdate::Ended { should_resume: false }))
    }

    fn handle_delivery(&mut self, delivery: Delivery) -> Option<SessionUpdate> {
        match delivery {
            Delivery::Event { event, .. } => {
                let mut events = Vec::new();
                self.push_if_new(event, &mut events);
                let mut bytes = 0;
                while events.len() < DELIVERIES_PER_FLUSH && self.pending.is_none() {
                    bytes += events.last().map_or(0, |event| paging::event_bytes(event));
                    if bytes >= paging::SMALL_PAGE_BYTES {
                        break;
                    }
                    match self.inbox.try_recv() {
                        Ok(Delivery::Event { event, .. }) => self.push_if_new(event, &mut events),
                        // Only events are batched. Any other delivery is kept for the next call.
                        Ok(other) => self.pending = Some(other),
                        Err(_) => break,
                    }
                }
                (!events.is_empty()).then_some(SessionUpdate::Events(events))
            }
            Delivery::Typing { party, agent, is_typing, preview, .. } => {
                agent.is_none().then_some(SessionUpdate::Typing { party, is_typing, preview })
            }
            Delivery::Ended { resume, .. } => Some(SessionUpdate::Ended { should_resume: resume }),
            Delivery::ActResult { .. }
            | Delivery::Unmasked { .. }
            | Delivery::AgentEvent(_)
            | Delivery::WorkbinAlert(_)
            | Delivery::AgentEnded => None,
        }
    }

    fn push_if_new(&mut self, event: Arc<Event>, events: &mut Vec<Arc<Event>>) {
        if event.seq > self.last_seq {
            self.last_seq = event.seq;
            events.push(event);
        }
    }
}

impl Drop for Follower {
    fn drop(&mut self) {
        self.state.sessions().detach(self.session, &self.mailbox);
    }
}
