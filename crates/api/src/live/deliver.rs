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
            Delivery::ActResult { tag, result } => self.on_act_result(tag, result),
            Delivery::Event { session, event } => self.send_event(session, &event),
            Delivery::Typing { session, party, agent, is_typing: on, preview } => {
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
            Delivery::Ended { session, resume } => return self.on_stream_ended(session, resume),
            Delivery::AgentEvent(event) => {
                let actions =
                    self.client.agent.as_mut().map(|at| at.feed.apply_event(&event)).unwrap_or_default();
                return self.run_feed_actions(actions);
            }
            Delivery::WorkbinAlert(woken) => {
                if let Some(mut alert) =
                    self.client.agent.as_mut().and_then(|at| at.feed.new_alert_frame(&woken))
                {
                    alert
                        .nick
                        .take_if(|_| Rights::new(&self.state.center(), &self.client.principal).is_bot());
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

    fn on_act_result(&mut self, tag: u64, result: Result<Receipt, RequestError>) {
        let Some(at) = self.pending.iter().position(|pending| pending.tag == tag) else {
            return;
        };
        if let Err(RequestError::Rejected(Rejection::NeedsCapacity(demand))) = &result
            && let Some(request) = self.pending[at].retry_request.take()
        {
            let pending = (tag, self.pending[at].session, *request);
            return jobs::resolve_capacity(
                &self.jobs,
                &self.state,
                self.client.principal.clone(),
                pending,
                (**demand).clone(),
            );
        }
        let Some(pending) = self.pending.remove(at) else {
            return;
        };
        if let Some(agent) = &pending.followed_agent {
            pending.timer.finish(None);
            return self.on_silent_join_result(agent, pending.session, result.is_ok());
        }
        match result {
            Ok(receipt) => {
                pending.timer.finish(None);
                let ack = Written::new(&pending.id, self.frame_session_id(pending.session), &receipt);
                self.out.push(CustomerServerFrame::Ack { ack });
                if pending.watches_on_accept {
                    self.watch(pending.session, Seq(0));
                }
            }
            Err(error) => {
                let problem = Problem::from(error);
                pending.timer.finish(Some(&problem));
                self.reject(Some(&pending.id), Some(pending.session), &problem);
            }
        }
    }

    pub(super) fn reject(&mut self, id: Option<&MessageId>, session: Option<SessionId>, problem: &Problem) {
        let session = session.and_then(|session| self.frame_session_id(session)).map(AsDisplay);
        let refused = RejectionJson { id: id.map(|id| id.0.as_str()), session, problem: problem.into() };
        self.out.push(CustomerServerFrame::Refused { refused });
    }

    fn send_event(&mut self, session: SessionId, event: &Event) {
        if self.watches.advance(session, event.seq, self.state.runtime.monotonic_nanos()) {
            if let (EventKind::Stopped { .. }, Some(at)) = (&event.kind, &mut self.client.agent) {
                at.feed.record_stopped(session);
            }
            let event = EventJson::new(event, self.is_staff());
            self.out.push(CustomerServerFrame::Event {
                event,
                session: self.frame_session_id(session).map(AsDisplay),
            });
        }
    }

    fn on_stream_ended(&mut self, session: SessionId, resume: bool) -> Result<(), CloseCause> {
        let Some(watch) = self.watches.get_mut(session) else {
            return Ok(());
        };
        if resume && self.shutdown == ShutdownStage::Stopping {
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
        let Some(watch) = self.watches.get_mut(session) else { return };
        let last = watch.last_sent_seq;
        let failures = watch.attach_failures;
        let last_event_at = watch.last_event_at;
        match self.state.resubscribe_delay(last_event_at) {
            Duration::ZERO => self.attach(session, last, failures),
            wait => {
                watch.is_delayed = true;
                jobs::delay_attach(&self.jobs, &self.state, session, wait);
            }
        }
    }

    /// Subscribes to the session again once the delay that `resume` imposed has elapsed.
    pub(super) fn resubscribe(&mut self, session: SessionId) {
        if self.watches.end_delay(session)
            && let Some(watch) = self.watches.get_mut(session)
        {
            let last = watch.last_sent_seq;
            let failures = watch.attach_failures;
            self.attach(session, last, failures);
        }
    }

    fn end_watch(&mut self, session: SessionId) -> Result<(), CloseCause> {
        self.watches.end(session);
        self.state.sessions().stream_ended(session, &self.mailbox);
        if self.client.only_session.is_some() {
            return Err(CloseCause::SessionEnded);
        }
        self.out
            .push_staff(&StaffServerFrame::Ended { ended: EndedSession { session: session.to_string() } });
        Ok(())
    }

    pub(super) fn on_job_finished(&mut self, done: FinishedJob) -> Result<(), CloseCause> {
        match done {
            FinishedJob::Attached(session, result) => self.on_attached(session, result)?,
            FinishedJob::Page(session, result) => self.on_page(session, result)?,
            FinishedJob::SessionAttachDue(session) => self.resubscribe(session),
            FinishedJob::AgentAttachDue => self.attach_agent(),
            FinishedJob::Prioritized => {}
            FinishedJob::CapacityResolved(tag, result) => self.on_act_result(tag, result),
            FinishedJob::Board(number, seen) => self.on_board_update(number, seen),
            FinishedJob::FollowedAgent(followed, summary) => self.on_followed_agent_update(followed, summary),
            FinishedJob::OfferDetails(reservation, offered) => {
                self.send_offer(reservation, offered.as_deref())
            }
            FinishedJob::AgentAttached(result) => self.on_agent_attached(result)?,
            FinishedJob::AgentResponse(id, Ok(receipt)) => {
                let ack = Written::new(&id, None, &receipt);
                self.out.push(CustomerServerFrame::Ack { ack });
            }
            FinishedJob::AgentResponse(id, Err(error)) => self.reject(Some(&id), None, &error.into()),
        }
        self.retry_deferred_frames()
    }

    fn on_attached(
        &mut self,
        session: SessionId,
        result: Result<Seq, RequestError>,
    ) -> Result<(), CloseCause> {
        let Some(watch) = self.watches.get_mut(session) else {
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
            Err(RequestError::ReaderBehind) => {
                jobs::fetch_page(&self.jobs, &self.state, self.client.principal.clone(), session, last);
            }
            Err(
                RequestError::Rejected(Rejection::Stopped | Rejection::Closed) | RequestError::Quarantined,
            ) => {
                watch.is_ending = true;
                jobs::fetch_page(&self.jobs, &self.state, self.client.principal.clone(), session, last);
            }
            // The client has more events than the node that responded. That node may be a former owner that
            // has not yet noticed its eviction, so retry.
            Err(RequestError::Rejected(Rejection::StaleOwner { .. }))
                if watch.attach_failures < ATTACH_FAILURES_MAX =>
            {
                return self.retry_attach(session);
            }
            Err(RequestError::Rejected(rejection)) => return self.reject_watch(session, &rejection.into()),
            Err(_) => return self.retry_attach(session),
        }
        Ok(())
    }

    fn on_page(
        &mut self,
        session: SessionId,
        result: Result<EventPage, RequestError>,
    ) -> Result<(), CloseCause> {
        let page = match result {
            Ok(page) => page,
            Err(RequestError::Rejected(rejection)) => return self.reject_watch(session, &rejection.into()),
            Err(_) => return self.retry_attach(session),
        };
        for event in &page.events {
            self.send_event(session, event);
        }
        let Some(watch) = self.watches.get_mut(session) else {
            return Ok(());
        };
        watch.last_sent_seq = watch.last_sent_seq.max(page.next);
        watch.attach_failures = 0;
        let last = watch.last_sent_seq;
        let ending = watch.is_ending;
        if page.has_more {
            jobs::fetch_page(&self.jobs, &self.state, self.client.principal.clone(), session, last);
        } else if ending {
            return self.end_watch(session);
        } else {
            self.attach(session, last, 0);
        }
        Ok(())
    }

    fn retry_attach(&mut self, session: SessionId) -> Result<(), CloseCause> {
        let Some(watch) = self.watches.get_mut(session) else {
            return Ok(());
        };
        watch.attach_failures += 1;
        let last = watch.last_sent_seq;
        let failures = watch.attach_failures;
        if failures > ATTACH_FAILURES_MAX {
            return Err(CloseCause::Reconnect);
        }
        self.attach(session, last, failures);
        Ok(())
    }

    fn reject_watch(&mut self, session: SessionId, problem: &Problem) -> Result<(), CloseCause> {
        self.watches.end(session);
        self.reject(None, Some(session), problem);
        match self.client.only_session {
            None => Ok(()),
            // The client must read the session again from the start.
            Some(_) if problem.code == Code::Rewound => Err(CloseCause::Reconnect),
            Some(_) => Err(CloseCause::SessionEnded),
        }
    }

    fn on_agent_attached(&mut self, result: Result<AgentSummary, RequestError>) -> Result<(), CloseCause> {
        match result {
            Ok(summary) => {
                let actions =
                    self.client.agent.as_mut().map(|at| at.feed.apply_summary(summary)).unwrap_or_default();
                self.run_feed_actions(actions)
            }
            Err(error @ RequestError::AgentRejected(_)) => {
                self.reject(None, None, &error.into());
                Err(CloseCause::InvalidToken)
            }
            Err(_) => Err(CloseCause::Reconnect),
        }
    }

    fn run_feed_actions(&mut self, actions: Vec<FeedAction>) -> Result<(), CloseCause> {
        for step in actions {
            match step {
                FeedAction::ShowOffer(reservation, session) => {
                    let held =
                        self.client.agent.as_ref().and_then(|at| at.feed.held_reservation(reservation));
                    let purpose = held.map(|held| held.terms.purpose).unwrap_or_default();
                    jobs::fetch_offer(
                        &self.jobs,
                        &self.state,
                        self.client.principal.clone(),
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
                    if let Some(at) = &self.client.agent {
                        self.out.push_staff(&StaffServerFrame::Agent { agent: at.feed.state() });
                    }
                }
            }
        }
        Ok(())
    }

    fn send_offer(&mut self, reservation: ReservationId, offered: Option<&OfferedSession>) {
        let held = self.client.agent.as_ref().and_then(|at| at.feed.held_reservation(reservation));
        if let Some(held) = held.filter(|held| held.stage == holdfast_domain::agent::event::Stage::Offered) {
            self.out.push_staff(&StaffServerFrame::Offer { offer: offer_json(reservation, held, offered) });
        }
    }
}
