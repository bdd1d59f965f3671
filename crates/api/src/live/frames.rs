//! Handles the frames that a client sends: parses them and calls the router.

use axum::extract::ws::{Message, Utf8Bytes};
use holdfast_api_types::acts;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::frames::{CustomerServerFrame, Frame, Op};
use holdfast_audit::Event;
use holdfast_base::limits::{MALFORMED_FRAMES_MAX, SOCKET_WATCHES_MAX};
use holdfast_base::types::{AgentId, MessageId, Seq, SessionId};
use holdfast_domain::agent::event::AgentAct;
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_text::normalize::single_line;

use super::connection::{Connection, PendingRequest};
use super::jobs;
use super::socket::CloseCause;
use crate::acts::{ACTS, join_act, lookup, parse_frame, require_writer};
use crate::http::meter::WriteTimer;
use crate::http::{Surface, body};
use crate::policy::request::actor_name;

const DISCARD_RESPONSE_TAG: u64 = 0;

impl Connection {
    pub(super) fn on_message(
        &mut self,
        message: Option<Result<Message, axum::Error>>,
    ) -> Result<(), CloseCause> {
        match message {
            Some(Ok(Message::Text(text))) => self.on_text_frame(text),
            Some(Ok(Message::Ping(_) | Message::Pong(_))) => Ok(()),
            Some(Ok(Message::Binary(_))) => Err(CloseCause::ProtocolViolation),
            // An oversized message ends the stream with an error.
            Some(Err(_)) => Err(CloseCause::ProtocolViolation),
            Some(Ok(Message::Close(_))) | None => Err(CloseCause::ClientGone),
        }
    }

    pub(super) fn retry_deferred_frames(&mut self) -> Result<(), CloseCause> {
        std::mem::take(&mut self.deferred_frames).into_iter().try_for_each(|text| self.on_text_frame(text))
    }

    /// Holds a frame until its session has caught up. After a takeover sessions catch up one after another,
    /// and one with a waiting frame goes first.
    fn defer_frame(&mut self, session: SessionId, text: Utf8Bytes) {
        if self.watches.mark_awaited(session) {
            self.resubscribe(session);
            jobs::prioritize(&self.jobs, &self.state, self.client.principal.clone(), session);
        }
        self.deferred_frames.push_back(text);
    }

    fn on_text_frame(&mut self, text: Utf8Bytes) -> Result<(), CloseCause> {
        let (mut frame, body_act) = match self.parse(&text) {
            Ok(parsed) => parsed,
            Err(problem) => {
                self.malformed_count += 1;
                self.reject(None, None, &problem);
                return if self.malformed_count > MALFORMED_FRAMES_MAX {
                    Err(CloseCause::ProtocolViolation)
                } else {
                    Ok(())
                };
            }
        };
        // Any other frame ends the initial `watch` frames, however many were announced.
        self.record_watches_started(if frame.op == Op::Watch { 1 } else { usize::MAX });
        if frame.op == Op::Ping {
            self.out.push(CustomerServerFrame::Pong { pong: true });
            return Ok(());
        }
        let id = match self.request_id(&frame) {
            Ok(id) => id,
            Err(problem) => {
                self.reject(None, None, &problem);
                return Ok(());
            }
        };
        let session = self.target_session(&frame);
        if let Ok(Some(session)) = &session
            && self.watches.is_catching_up(*session)
            && !matches!(frame.op, Op::Watch | Op::Unwatch)
        {
            let session = *session;
            drop(frame);
            self.defer_frame(session, text);
            return Ok(());
        }
        let result = session.and_then(|session| self.dispatch(&mut frame, body_act, &id, session));
        if let Err(problem) = result {
            let session = self.target_session(&frame).ok().flatten();
            self.reject(Some(&id), session, &problem);
        }
        Ok(())
    }

    /// Parses a frame. One that does not fit `Frame` comes with the act that was parsed from its REST body.
    fn parse<'a>(&self, text: &'a str) -> Result<(Frame<'a>, Option<Result<Act, Problem>>), Problem> {
        // Tracking the path of a field doubles the cost of parsing, and only an error needs it.
        if let Ok(frame) = serde_json::from_str(text) {
            return Ok((frame, None));
        }
        body::parse(text.as_bytes()).map(|frame| (frame, None)).or_else(|problem: Problem| {
            let surface = if self.is_staff() { Surface::Staff } else { Surface::Public };
            // An error without a field, such as a duplicate key, is final.
            let parsed = problem.field.as_ref().and_then(|_| parse_frame(ACTS, surface, text));
            parsed.map(|(frame, act)| (frame, Some(act))).ok_or(problem)
        })
    }

    fn request_id(&self, frame: &Frame<'_>) -> Result<MessageId, Problem> {
        match frame.id.as_deref() {
            Some(id) => acts::parse_message_id(id),
            // Typing is not stored, so it needs no unique id.
            None if frame.op == Op::Typing => Ok(MessageId("typing".into())),
            None => Ok(self.state.random_id()),
        }
    }

    fn target_session(&self, frame: &Frame<'_>) -> Result<Option<SessionId>, Problem> {
        let named = match frame.session.as_deref() {
            None => return Ok(self.client.only_session),
            Some(text) => SessionId::parse(text)
                .ok_or_else(|| Problem::malformed("session", "`session` must be a session ID."))?,
        };
        match self.client.only_session {
            Some(only) if only != named => Err(Code::WrongSession.into()),
            _ => Ok(Some(named)),
        }
    }

    fn dispatch(
        &mut self,
        frame: &mut Frame<'_>,
        body_act: Option<Result<Act, Problem>>,
        id: &MessageId,
        session: Option<SessionId>,
    ) -> Result<(), Problem> {
        match frame.op {
            Op::State => return self.set_agent_state(frame, id),
            Op::Follow => return self.follow_target(frame),
            Op::Unfollow => return self.unfollow_target(frame),
            _ => {}
        }
        let session = acts::required("session", session)?;
        match frame.op {
            Op::Watch | Op::Unwatch if self.client.only_session.is_some() => {
                return Err(Code::NotAllowed.into());
            }
            Op::Watch if self.watches.is_full() => {
                return Err(Problem::too_many("watched conversations", SOCKET_WATCHES_MAX));
            }
            Op::Watch => self.watch(session, Seq(frame.from.unwrap_or(0))),
            Op::Unwatch => {
                if self.watches.end(session) {
                    self.state.sessions().detach(session, &self.mailbox);
                }
            }
            Op::Join => {
                let role = acts::required("as", frame.r#as.as_deref())?;
                let act = join_act(&self.client.principal, &self.state, role, frame.audience.as_deref())?;
                self.state.audit_access(
                    &Event::new(actor_name(&self.client.principal.by), "join").object(session),
                    true,
                );
                self.submit(session, id, None, act);
            }
            op => {
                let after = frame.after.map(Seq);
                // As over REST, the session decides who may respond to an offer.
                if self.is_staff() && !matches!(op, Op::Accept | Op::Decline) {
                    require_writer(&self.client.principal)?;
                }
                let act = body_act.unwrap_or_else(|| frame.take_act())?;
                // The error for an unknown target suggests names, which a customer must not see.
                let act = match self.is_staff() {
                    true => lookup::resolve_target(&self.state.center(), &self.client.principal, act)?,
                    false => act,
                };
                self.submit_for(op, session, (id, after), act);
            }
        }
        Ok(())
    }

    fn submit_for(&mut self, op: Op, session: SessionId, id: (&MessageId, Option<Seq>), act: Act) {
        if op == Op::Typing {
            // Typing is not acknowledged, so it is not tracked.
            let request =
                ActRequest { by: self.client.principal.by.clone(), id: id.0.clone(), known_seq: None, act };
            let reply = (self.mailbox.clone(), DISCARD_RESPONSE_TAG);
            self.state.sessions().submit(self.client.principal.clone(), session, request, reply);
            return;
        }
        self.submit(session, id.0, id.1, act);
    }

    fn submit(&mut self, session: SessionId, id: &MessageId, after: Option<Seq>, act: Act) {
        self.submit_as(session, id, after, act, None);
    }

    /// Submits an act. `followed_agent` names the followed agent if the server acts on behalf of a follower.
    pub(super) fn submit_as(
        &mut self,
        session: SessionId,
        id: &MessageId,
        after: Option<Seq>,
        act: Act,
        followed_agent: Option<AgentId>,
    ) {
        let tag = self.next_tag;
        self.next_tag += 1;
        let watch = matches!(act, Act::Accept { .. } | Act::Join { .. } | Act::Pull(_));
        let timer = WriteTimer::start(&self.state.runtime).with_id(id);
        let request =
            ActRequest { by: self.client.principal.by.clone(), id: id.clone(), known_seq: after, act };
        let retry_request = request.act.may_need_capacity().then(|| Box::new(request.clone()));
        self.pending.push_back(PendingRequest {
            tag,
            session,
            id: id.clone(),
            watches_on_accept: watch,
            followed_agent,
            retry_request,
            timer,
        });
        self.state.sessions().submit(
            self.client.principal.clone(),
            session,
            request,
            (self.mailbox.clone(), tag),
        );
    }

    fn set_agent_state(&mut self, frame: &Frame<'_>, id: &MessageId) -> Result<(), Problem> {
        let Some(at) = &self.client.agent else {
            return Err(Code::NotAllowed.into());
        };
        let ready = acts::parse_is_ready(frame.state.as_deref())?;
        let reason = frame.reason.as_deref().map(|reason| single_line(reason).into_owned());
        let act = AgentAct::SetReady { ready, reason };
        jobs::send_agent_act(&self.jobs, at, id.clone(), act);
        Ok(())
    }
}
