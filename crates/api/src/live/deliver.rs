//! Converts a connection's deliveries and job results to frames, in order of arrival.

use std::time::Duration;

use futures_util::FutureExt as _;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::event::EventJson;
use holdfast_api_types::frames::{
    CustomerServerFrame, EndedOffer, EndedSession, OriginalText, RejectionJson, StaffServerFrame,
    TypingIndicator,
};
use holdfast_api_types::responses::{AsDisplay, Written};
use holdfast_api_types::time::Moment;
use holdfast_base::types::{MessageId, ReservationId, Seq, SessionId};
use holdfast_domain::session::event::{Event, EventKind};
use holdfast_domain::session::rejection::Rejection;
use holdfast_shard_api::{AgentSummary, Delivery, EventPage, Receipt, RequestError};

use super::agent_side::{FeedAction, OfferedSession, offer_json};
use super::connection::{Connection, ShutdownStage};
use super::jobs::{self, FinishedJob};
use super::socket::CloseCause;
use crate::policy::Rights;

/// The maximum number of consecutive failed attempts to subscribe to a session. After more failures, the
/// client is told to reconnect.
const ATTACH_FAILURES_MAX: u8 = 5;

impl Connection {
    pub(super) fn deliver(&mut self, delivery: Delivery) -> Result<(), CloseCause> {
        match delivery {
            Delivery::ActResult { tag, result } => self.answer(tag, result),
            Delivery::Event { session, event } => self.event(session, &event),
            Delivery::Typing { session, party, agent, on, preview } => {
                if self.watches.contains(session) {
                    let agent = agent.as_ref().map(|agent| agent.0.as_str());
                    let typing = TypingIndicator { party: party.0, agent, on, preview: preview.as_deref() };
                    self.out.push(CustomerServerFrame::Typing {
                        typing,
                        session: self.frame_session_id(session).map(AsDisplay),
                    });
                }
            }
            Delivery::Unmasked { session, original } => {
                if self.watches.contains(session) {
                    let seq = original.seq.0;
                    let until = Moment(original.expires_at);
                    let original = OriginalText { seq, until, text: &original.text };
                    self.out
                        .push_staff(&StaffServerFrame::Original { original, session: session.to_string() });
                }
            }
            Delivery::Ended { session, resume } => return self.ended(session, resume),
            Delivery::AgentEvent(event) => {
                let follows =
                    self.peer.agent.as_mut().map(|at| at.feed.apply_event(&event)).unwrap_or_default();
                return self.follow(follows);
            }
            Delivery::WorkbinAlert(woken) => {
                if let Some(mut alert) =
                    self.peer.agent.as_mut().and_then(|at| at.feed.new_alert_frame(&woken))
                {
                    alert.nick.take_if(|_| Rights::new(&self.state.center(), &self.peer.principal).is_bot());
                    self.out.push_staff(&StaffServerFrame::Alert { alert });
                }
            }
            Delivery::AgentEnded => match self.state.resubscribe_delay(0) {
                Duration::ZERO => self.attach_agent(),
                delay => self
                    .jobs
                    .push(Box::pin(self.state.runtime.sleep(delay).map(|()| FinishedJob::AgentAttachDue))),
            },
        }
        Ok(())
    }

    fn answer(&mut self, tag: u64, result: Result<Receipt, RequestError>) {
        let Some(at) = self.asked.iter().position(|asked| asked.tag == tag) else {
            return;
        };
        if let Err(RequestError::Rejected(Rejection::NeedsCapacity(demand))) = &result
            && let Some(request) = self.asked[at].retry_request.take()
        {
            let asked = (tag, self.asked[at].session, *request);
            return jobs::resolve_capacity(
                &self.jobs,
                &self.state,
                self.peer.principal.clone(),
                asked,
                (**demand).clone(),
            );
        }
        let Some(asked) = self.asked.remove(at) else {
            return;
        };
        if let Some(agent) = &asked.followed_agent {
            asked.timer.finish(None);
            return self.on_silent_join_result(agent, asked.session, result.is_ok());
        }
        match result {
            Ok(receipt) => {
                asked.timer.finish(None);
                let ack = Written::new(&asked.id, self.frame_session_id(asked.session), &receipt);
                self.out.push(CustomerServerFrame::Ack { ack });
                if asked.watches_on_accept {
                    self.watch(asked.session, Seq(0));
                }
            }
            Err(error) => {
                let problem = Problem::from(error);
                asked.timer.finish(Some(&problem));
                self.reject(Some(&asked.id), Some(asked.session), &problem);
            }
        }
    }

    pub(super) fn reject(&mut self, id: Option<&MessageId>, session: Option<SessionId>, problem: &Problem) {
        let session = session.and_then(|session| self.frame_session_id(session)).map(AsDisplay);
        let refused = RejectionJson { id: id.map(|id| id.0.as_str()), session, problem: problem.into() };
        self.out.push(CustomerServerFrame::Refused { refused });
    }

    fn event(&mut self, session: SessionId, event: &Event) {
        if self.watches.advance(session, event.seq, self.state.runtime.monotonic_nanos()) {
            if let (EventKind::Stopped { .. }, Some(at)) = (&event.what, &mut self.peer.agent) {
                at.feed.record_stopped(session);
            }
            let event = EventJson::new(event, self.is_staff());
            self.out.push(CustomerServerFrame::Event {
                event,
                session: self.frame_session_id(session).map(AsDisplay),
            });
        }
    }

    fn ended(&mut self, session: SessionId, resume: bool) -> Result<(), CloseCause> {
        let Some(watch) = self.watches.get(session) else {
            return Ok(());
        };
        if resume && self.leaving == ShutdownStage::Stopping {
            return Err(CloseCause::Reconnect);
        }
        if resume {
            // The owner moved or restarted. Resume after the last delivered event, without notifying the
            // client.
            (watch.is_catching_up, watch.is_awaited) = (true, false);
            self.resume(session);
            return Ok(());
        }
        self.end_watch(session)
    }

    /// Subscribes to a watched session again. If the session is inactive and many other sessions are
    /// resuming, the subscription is delayed.
    pub(super) fn resume(&mut self, session: SessionId) {
        let Some(watch) = self.watches.get(session) else { return };
        let last = watch.last_sent_seq;
        let tries = watch.attach_failures;
        let moved = watch.last_event_at;
        match self.state.resubscribe_delay(moved) {
            Duration::ZERO => self.attach(session, last, tries),
            wait => {
                watch.is_delayed = true;
                jobs::delay_attach(&self.jobs, &self.state, session, wait);
            }
        }
    }

    /// Subscribes to the session again once the delay that `resume` imposed has elapsed.
    pub(super) fn resubscribe(&mut self, session: SessionId) {
        if self.watches.end_delay(session)
            && let Some(watch) = self.watches.get(session)
        {
            let last = watch.last_sent_seq;
            let tries = watch.attach_failures;
            self.attach(session, last, tries);
        }
    }

    fn end_watch(&mut self, session: SessionId) -> Result<(), CloseCause> {
        self.watches.end(session);
        self.state.sessions().stream_ended(session, &self.mailbox);
        if self.peer.only_session.is_some() {
            return Err(CloseCause::SessionEnded);
        }
        self.out
            .push_staff(&StaffServerFrame::Ended { ended: EndedSession { session: session.to_string() } });
        Ok(())
    }

    pub(super) fn done(&mut self, done: FinishedJob) -> Result<(), CloseCause> {
        match done {
            FinishedJob::Attached(session, result) => self.attached(session, result)?,
            FinishedJob::Page(session, result) => self.page(session, result)?,
            FinishedJob::SessionAttachDue(session) => self.resubscribe(session),
            FinishedJob::AgentAttachDue => self.attach_agent(),
            FinishedJob::Prioritized => {}
            FinishedJob::CapacityResolved(tag, result) => self.answer(tag, result),
            FinishedJob::Board(number, seen) => self.on_board_update(number, seen),
            FinishedJob::FollowedAgent(followed, summary) => self.on_followed_agent_update(followed, summary),
            FinishedJob::OfferDetails(reservation, about) => self.offer(reservation, about.as_deref()),
            FinishedJob::AgentAttached(result) => self.agent(result)?,
            FinishedJob::AgentResponse(id, Ok(receipt)) => {
                let ack = Written::new(&id, None, &receipt);
                self.out.push(CustomerServerFrame::Ack { ack });
            }
            FinishedJob::AgentResponse(id, Err(error)) => self.reject(Some(&id), None, &error.into()),
        }
        self.retry_deferred_frames()
    }

    fn attached(&mut self, session: SessionId, result: Result<Seq, RequestError>) -> Result<(), CloseCause> {
        let Some(watch) = self.watches.get(session) else {
            // The client stopped watching the session in the meantime, so cancel the subscription.
            self.state.sessions().detach(session, &self.mailbox);
            return Ok(());
        };
        let last = watch.last_sent_seq;
        match result {
            Ok(_) => {
                watch.is_catching_up = false;
                watch.attach_failures = 0;
            }
            Err(RequestError::Behind) => {
                jobs::fetch_page(&self.jobs, &self.state, self.peer.principal.clone(), session, last);
            }
            Err(
                RequestError::Rejected(Rejection::Stopped | Rejection::Closed) | RequestError::Quarantined,
            ) => {
                watch.is_ending = true;
                jobs::fetch_page(&self.jobs, &self.state, self.peer.principal.clone(), session, last);
            }
            // The client has more events than the node that responded. That node may be a former owner that
            // has not yet noticed its eviction, so retry.
            Err(RequestError::Rejected(Rejection::StaleOwner { .. }))
                if watch.attach_failures < ATTACH_FAILURES_MAX =>
            {
                return self.retry_attach(session);
            }
            Err(RequestError::Rejected(rejection)) => return self.unreadable(session, &rejection.into()),
            Err(_) => return self.retry_attach(session),
        }
        Ok(())
    }

    fn page(
        &mut self,
        session: SessionId,
        result: Result<EventPage, RequestError>,
    ) -> Result<(), CloseCause> {
        let page = match result {
            Ok(page) => page,
            Err(RequestError::Rejected(rejection)) => return self.unreadable(session, &rejection.into()),
            Err(_) => return self.retry_attach(session),
        };
        for event in &page.events {
            self.event(session, event);
        }
        let Some(watch) = self.watches.get(session) else {
            return Ok(());
        };
        watch.last_sent_seq = watch.last_sent_seq.max(page.next);
        watch.attach_failures = 0;
        let last = watch.last_sent_seq;
        let ending = watch.is_ending;
        if page.has_more {
            jobs::fetch_page(&self.jobs, &self.state, self.peer.principal.clone(), session, last);
        } else if ending {
            return self.end_watch(session);
        } else {
            self.attach(session, last, 0);
        }
        Ok(())
    }

    fn retry_attach(&mut self, session: SessionId) -> Result<(), CloseCause> {
        let Some(watch) = self.watches.get(session) else {
            return Ok(());
        };
        watch.attach_failures += 1;
        let last = watch.last_sent_seq;
        let tries = watch.attach_failures;
        if tries > ATTACH_FAILURES_MAX {
            return Err(CloseCause::Reconnect);
        }
        self.attach(session, last, tries);
        Ok(())
    }

    fn unreadable(&mut self, session: SessionId, problem: &Problem) -> Result<(), CloseCause> {
        self.watches.end(session);
        self.reject(None, Some(session), problem);
        match self.peer.only_session {
            None => Ok(()),
            // The client must read the session again from the start.
            Some(_) if problem.code == Code::Rewound => Err(CloseCause::Reconnect),
            Some(_) => Err(CloseCause::SessionEnded),
        }
    }

    fn agent(&mut self, result: Result<AgentSummary, RequestError>) -> Result<(), CloseCause> {
        match result {
            Ok(summary) => {
                let follows =
                    self.peer.agent.as_mut().map(|at| at.feed.apply_summary(summary)).unwrap_or_default();
                self.follow(follows)
            }
            Err(error @ RequestError::AgentRejected(_)) => {
                self.reject(None, None, &error.into());
                Err(CloseCause::InvalidToken)
            }
            Err(_) => Err(CloseCause::Reconnect),
        }
    }

    fn follow(&mut self, follows: Vec<FeedAction>) -> Result<(), CloseCause> {
        for step in follows {
            match step {
                FeedAction::ShowOffer(reservation, session) => {
                    let held = self.peer.agent.as_ref().and_then(|at| at.feed.held_reservation(reservation));
                    let purpose = held.map(|held| held.terms.purpose).unwrap_or_default();
                    jobs::fetch_offer(
                        &self.jobs,
                        &self.state,
                        self.peer.principal.clone(),
                        session,
                        purpose,
                        reservation,
                    );
                }
                FeedAction::OfferEnded(reservation, why) => {
                    let offer_ended = EndedOffer { reservation: reservation.to_string(), why };
                    self.out.push_staff(&StaffServerFrame::OfferEnded { offer_ended });
                }
                FeedAction::Watch(session) => self.watch(session, Seq(0)),
                FeedAction::SignedOut => return Err(CloseCause::InvalidToken),
                FeedAction::StateChanged => {
                    if let Some(at) = &self.peer.agent {
                        self.out.push_staff(&StaffServerFrame::Agent { agent: at.feed.state() });
                    }
                }
            }
        }
        Ok(())
    }

    fn offer(&mut self, reservation: ReservationId, about: Option<&OfferedSession>) {
        let held = self.peer.agent.as_ref().and_then(|at| at.feed.held_reservation(reservation));
        if let Some(held) = held.filter(|held| held.stage == holdfast_domain::agent::event::Stage::Offered) {
            self.out.push_staff(&StaffServerFrame::Offer { offer: offer_json(reservation, held, about) });
        }
    }
}
