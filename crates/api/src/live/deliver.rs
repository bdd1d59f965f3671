//! Converts a connection's deliveries and job results to frames, in order of arrival.

use std::time::Duration;

use futures_util::FutureExt as _;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::event::EventJson;
use holdfast_api_types::frames::{
    CustomerServerFrame, EndedOffer, EndedSession, OriginalText, RejectionJson, StaffServerFrame,
    TypingIndicator,
};
use holdfast_api_types::responses::{Shown, Written};
use holdfast_api_types::time::Moment;
use holdfast_base::types::{MessageId, ReservationId, Seq, SessionId};
use holdfast_domain::session::event::{Event, EventKind};
use holdfast_domain::session::rejection::Rejection;
use holdfast_shard_api::{AgentSummary, Delivery, EventPage, Receipt, RequestError};

use super::agent_side::{Follows, OfferedSession, offer};
use super::connection::{Connection, ShutdownStage};
use super::jobs::{self, FinishedJob};
use super::socket::End;
use crate::policy::Rights;

/// The maximum number of consecutive failed attempts to subscribe to a session. After more failures, the
/// client is told to reconnect.
const MAX_ATTACH_FAILURES: u8 = 5;

impl Connection {
    pub(super) fn deliver(&mut self, delivery: Delivery) -> Result<(), End> {
        match delivery {
            Delivery::Answer { tag, result } => self.answer(tag, result),
            Delivery::Event { session, event } => self.event(session, &event),
            Delivery::Typing { session, party, agent, on, preview } => {
                if self.watches.holds(session) {
                    let agent = agent.as_ref().map(|agent| agent.0.as_str());
                    let typing = TypingIndicator { party: party.0, agent, on, preview: preview.as_deref() };
                    self.out.push(CustomerServerFrame::Typing {
                        typing,
                        session: self.named(session).map(Shown),
                    });
                }
            }
            Delivery::Original { session, original } => {
                if self.watches.holds(session) {
                    let seq = original.seq.0;
                    let until = Moment(original.until);
                    let original = OriginalText { seq, until, text: &original.text };
                    self.out
                        .push_staff(&StaffServerFrame::Original { original, session: session.to_string() });
                }
            }
            Delivery::Ended { session, resume } => return self.ended(session, resume),
            Delivery::Agent(event) => {
                let follows = self.peer.agent.as_mut().map(|at| at.side.event(&event)).unwrap_or_default();
                return self.follow(follows);
            }
            Delivery::Alert(woken) => {
                if let Some(mut alert) = self.peer.agent.as_mut().and_then(|at| at.side.alert(&woken)) {
                    alert.nick.take_if(|_| Rights::new(&self.state.center(), &self.peer.principal).is_bot());
                    self.out.push_staff(&StaffServerFrame::Alert { alert });
                }
            }
            Delivery::AgentEnded => match self.state.resubscribe_delay(0) {
                Duration::ZERO => self.attach_agent(),
                delay => {
                    self.jobs.push(Box::pin(self.state.runtime.sleep(delay).map(|()| FinishedJob::AgentDue)))
                }
            },
        }
        Ok(())
    }

    fn answer(&mut self, tag: u64, result: Result<Receipt, RequestError>) {
        let Some(at) = self.asked.iter().position(|asked| asked.tag == tag) else {
            return;
        };
        if let Err(RequestError::Rejected(Rejection::NeedsCapacity(demand))) = &result
            && let Some(request) = self.asked[at].pending.take()
        {
            let asked = (tag, self.asked[at].session, *request);
            return jobs::meet_demand(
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
        if let Some(agent) = &asked.follows {
            asked.sent.answered(None);
            return self.joined_for(agent, asked.session, result.is_ok());
        }
        match result {
            Ok(receipt) => {
                asked.sent.answered(None);
                let ack = Written::new(&asked.id, self.named(asked.session), &receipt);
                self.out.push(CustomerServerFrame::Ack { ack });
                if asked.watch {
                    self.watch(asked.session, Seq(0));
                }
            }
            Err(error) => {
                let problem = Problem::from(error);
                asked.sent.answered(Some(&problem));
                self.reject(Some(&asked.id), Some(asked.session), &problem);
            }
        }
    }

    /// Sends the client a rejection.
    pub(super) fn reject(&mut self, id: Option<&MessageId>, session: Option<SessionId>, problem: &Problem) {
        let session = session.and_then(|session| self.named(session)).map(Shown);
        let refused = RejectionJson { id: id.map(|id| id.0.as_str()), session, problem: problem.into() };
        self.out.push(CustomerServerFrame::Refused { refused });
    }

    fn event(&mut self, session: SessionId, event: &Event) {
        if self.watches.passes(session, event.seq, self.state.runtime.monotonic()) {
            if let (EventKind::Stopped { .. }, Some(at)) = (&event.what, &mut self.peer.agent) {
                at.side.stopped(session);
            }
            let event = EventJson::new(event, self.is_staff());
            self.out.push(CustomerServerFrame::Event { event, session: self.named(session).map(Shown) });
        }
    }

    fn ended(&mut self, session: SessionId, resume: bool) -> Result<(), End> {
        let Some(watch) = self.watches.get(session) else {
            return Ok(());
        };
        if resume && self.leaving == ShutdownStage::Stopping {
            return Err(End::Resume);
        }
        if resume {
            // The owner moved or restarted. Resume after the last delivered event, without notifying the
            // client.
            (watch.catching, watch.hurried) = (true, false);
            self.resume(session);
            return Ok(());
        }
        self.end_watch(session)
    }

    /// Subscribes to a watched session again. If the session is inactive and many other sessions are
    /// resuming, the subscription is delayed.
    pub(super) fn resume(&mut self, session: SessionId) {
        let Some(watch) = self.watches.get(session) else { return };
        let last = watch.last;
        let tries = watch.tries;
        let moved = watch.moved;
        match self.state.resubscribe_delay(moved) {
            Duration::ZERO => self.attach(session, last, tries),
            wait => {
                watch.is_delayed = true;
                jobs::delay(&self.jobs, &self.state, session, wait);
            }
        }
    }

    /// Subscribes to the session again once the delay that `resume` imposed has elapsed.
    pub(super) fn resubscribe(&mut self, session: SessionId) {
        if self.watches.ends_delay(session)
            && let Some(watch) = self.watches.get(session)
        {
            let last = watch.last;
            let tries = watch.tries;
            self.attach(session, last, tries);
        }
    }

    fn end_watch(&mut self, session: SessionId) -> Result<(), End> {
        self.watches.end(session);
        self.state.sessions().stream_ended(session, &self.mailbox);
        if self.peer.only.is_some() {
            return Err(End::Over);
        }
        self.out
            .push_staff(&StaffServerFrame::Ended { ended: EndedSession { session: session.to_string() } });
        Ok(())
    }

    pub(super) fn done(&mut self, done: FinishedJob) -> Result<(), End> {
        match done {
            FinishedJob::Attached(session, result) => self.attached(session, result)?,
            FinishedJob::Page(session, result) => self.page(session, result)?,
            FinishedJob::Rested(session) => self.resubscribe(session),
            FinishedJob::AgentDue => self.attach_agent(),
            FinishedJob::Hurried => {}
            FinishedJob::Completed(tag, result) => self.answer(tag, result),
            FinishedJob::Board(number, seen) => self.board_seen(number, seen),
            FinishedJob::Followed(followed, summary) => self.agent_seen(followed, summary),
            FinishedJob::Offer(reservation, about) => self.offer(reservation, about.as_deref()),
            FinishedJob::Agent(result) => self.agent(result)?,
            FinishedJob::AgentAsked(id, Ok(receipt)) => {
                let ack = Written::new(&id, None, &receipt);
                self.out.push(CustomerServerFrame::Ack { ack });
            }
            FinishedJob::AgentAsked(id, Err(error)) => self.reject(Some(&id), None, &error.into()),
        }
        self.release()
    }

    fn attached(&mut self, session: SessionId, result: Result<Seq, RequestError>) -> Result<(), End> {
        let Some(watch) = self.watches.get(session) else {
            // The client stopped watching the session in the meantime, so cancel the subscription.
            self.state.sessions().detach(session, &self.mailbox);
            return Ok(());
        };
        let last = watch.last;
        match result {
            Ok(_) => {
                watch.catching = false;
                watch.tries = 0;
            }
            Err(RequestError::Behind) => {
                jobs::page(&self.jobs, &self.state, self.peer.principal.clone(), session, last);
            }
            Err(
                RequestError::Rejected(Rejection::Stopped | Rejection::Closed) | RequestError::Quarantined,
            ) => {
                watch.ending = true;
                jobs::page(&self.jobs, &self.state, self.peer.principal.clone(), session, last);
            }
            // The client has more events than the node that responded. That node may be a former owner that
            // has not yet noticed its eviction, so retry.
            Err(RequestError::Rejected(Rejection::Stale { .. })) if watch.tries < MAX_ATTACH_FAILURES => {
                return self.retry_attach(session);
            }
            Err(RequestError::Rejected(rejection)) => return self.unreadable(session, &rejection.into()),
            Err(_) => return self.retry_attach(session),
        }
        Ok(())
    }

    fn page(&mut self, session: SessionId, result: Result<EventPage, RequestError>) -> Result<(), End> {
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
        watch.last = watch.last.max(page.next);
        watch.tries = 0;
        let last = watch.last;
        let ending = watch.ending;
        if page.more {
            jobs::page(&self.jobs, &self.state, self.peer.principal.clone(), session, last);
        } else if ending {
            return self.end_watch(session);
        } else {
            self.attach(session, last, 0);
        }
        Ok(())
    }

    fn retry_attach(&mut self, session: SessionId) -> Result<(), End> {
        let Some(watch) = self.watches.get(session) else {
            return Ok(());
        };
        watch.tries += 1;
        let last = watch.last;
        let tries = watch.tries;
        if tries > MAX_ATTACH_FAILURES {
            return Err(End::Resume);
        }
        self.attach(session, last, tries);
        Ok(())
    }

    fn unreadable(&mut self, session: SessionId, problem: &Problem) -> Result<(), End> {
        self.watches.end(session);
        self.reject(None, Some(session), problem);
        match self.peer.only {
            None => Ok(()),
            // The client must read the session again from the start.
            Some(_) if problem.code == Code::Rewound => Err(End::Resume),
            Some(_) => Err(End::Over),
        }
    }

    fn agent(&mut self, result: Result<AgentSummary, RequestError>) -> Result<(), End> {
        match result {
            Ok(summary) => {
                let follows = self.peer.agent.as_mut().map(|at| at.side.arrived(summary)).unwrap_or_default();
                self.follow(follows)
            }
            Err(error @ RequestError::AgentRejected(_)) => {
                self.reject(None, None, &error.into());
                Err(End::Token)
            }
            Err(_) => Err(End::Resume),
        }
    }

    fn follow(&mut self, follows: Vec<Follows>) -> Result<(), End> {
        for step in follows {
            match step {
                Follows::Offer(reservation, session) => {
                    let held = self.peer.agent.as_ref().and_then(|at| at.side.held(reservation));
                    let purpose = held.map(|held| held.terms.purpose).unwrap_or_default();
                    jobs::offer(
                        &self.jobs,
                        &self.state,
                        self.peer.principal.clone(),
                        (session, purpose),
                        reservation,
                    );
                }
                Follows::OfferEnded(reservation, why) => {
                    let offer_ended = EndedOffer { reservation: reservation.to_string(), why };
                    self.out.push_staff(&StaffServerFrame::OfferEnded { offer_ended });
                }
                Follows::Watch(session) => self.watch(session, Seq(0)),
                Follows::SignedOut => return Err(End::Token),
                Follows::State => {
                    if let Some(at) = &self.peer.agent {
                        self.out.push_staff(&StaffServerFrame::Agent { agent: at.side.state() });
                    }
                }
            }
        }
        Ok(())
    }

    fn offer(&mut self, reservation: ReservationId, about: Option<&OfferedSession>) {
        let held = self.peer.agent.as_ref().and_then(|at| at.side.held(reservation));
        if let Some(held) = held.filter(|held| held.stage == holdfast_domain::agent::event::Stage::Offered) {
            self.out.push_staff(&StaffServerFrame::Offer { offer: offer(reservation, held, about) });
        }
    }
}
