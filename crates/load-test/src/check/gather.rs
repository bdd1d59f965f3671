//! Builds the checker's model from a history's lines, and rejects inconsistent ones.

use std::collections::{HashMap, HashSet};

use super::model::{
    AssignedPeriod, Attempt, EventContent, MESSAGE_EVENT_TYPE, Message, MessageIndex, MessageRef, Presence,
    ReceivedEvent, Reply, Run, SenderStep, Session,
};
use crate::history::{Event, Line, Outcome, Response, Send, digest};
use crate::load::CANARIES;

#[derive(Debug, Default)]
struct Interner {
    numbers: HashMap<Box<str>, u32>,
    texts: Vec<Box<str>>,
}

impl Interner {
    fn intern(&mut self, text: &str) -> u32 {
        if let Some(&number) = self.numbers.get(text) {
            return number;
        }
        let number = to_u32(self.texts.len());
        self.numbers.insert(text.into(), number);
        self.texts.push(text.into());
        number
    }
}

#[derive(Debug)]
pub(super) struct RunBuilder {
    run: Run,
    /// Message by session and id.
    message_by_id: HashMap<u32, HashMap<Box<str>, MessageIndex>>,
    /// Attempts without a response so far, by message and attempt number.
    open_attempts: HashMap<(MessageIndex, u32), u32>,
    unknown_outcomes: HashSet<MessageIndex>,
    /// Each actor's index in `Session::presences`.
    presence_indexes: HashMap<(u32, u32), usize>,
    /// Message ids that appeared in an event before the line that records their send. This can happen because
    /// the lines of different actors are not ordered.
    early_ids: Interner,
    event_types: Interner,
}

impl Default for RunBuilder {
    fn default() -> Self {
        let mut kinds = Interner::default();
        let message = kinds.intern("message");
        debug_assert_eq!(message, MESSAGE_EVENT_TYPE, "the type `message` must be interned first");
        let (run, ids, open, unknown) = Default::default();
        Self {
            run,
            message_by_id: ids,
            open_attempts: open,
            unknown_outcomes: unknown,
            presence_indexes: HashMap::new(),
            early_ids: Interner::default(),
            event_types: kinds,
        }
    }
}

impl RunBuilder {
    /// Adds one line.
    pub fn add_line(&mut self, line: &Line<'_>) -> Result<(), String> {
        match line {
            Line::Header(_) => return Err("a second header".into()),
            Line::Actor(actor) => {
                self.run.actors.insert(actor.a, (actor.name.as_ref().into(), actor.side));
            }
            Line::Session(session) => {
                self.run.sessions.entry(session.s).or_default().id = session.id.as_ref().into();
            }
            Line::Send(send) => self.add_send(send)?,
            Line::Answer(answer) => self.add_response(answer)?,
            Line::Listen(listen) => {
                self.presence(listen.a, listen.s).connections.push((listen.c, listen.from));
            }
            Line::Event(event) => {
                let seen = self.received_event(event)?;
                self.run.ended_at = self.run.ended_at.max(event.t);
                self.presence(event.a, event.s).live_events.push(seen);
            }
            Line::Kept(event) => {
                let seen = self.received_event(event)?;
                let view = &mut self.presence(event.a, event.s).transcript;
                view.timer_deadlines.extend(event.d.map(|due| (to_u32(view.events.len()), due)));
                view.events.push(seen);
            }
            Line::Transcript(transcript) => {
                self.presence(transcript.a, transcript.s).transcript.reported_count = Some(transcript.count);
            }
            Line::Assignment(assignment) => {
                let assigned_periods = AssignedPeriod {
                    session: assignment.s,
                    from: assignment.from,
                    until: assignment.until,
                    agent_capacity: assignment.k,
                };
                self.run.assigned_periods.entry(assignment.a).or_default().push(assigned_periods);
            }
            Line::Owner(owner) => {
                let known = self.run.owners.entry((owner.g, owner.e)).or_default();
                if !known.iter().any(|name| **name == *owner.n) {
                    known.push(owner.n.as_ref().into());
                }
            }
        }
        Ok(())
    }

    fn presence(&mut self, actor: u32, session: u32) -> &mut Presence {
        let session_entry = self.run.sessions.entry(session).or_default();
        let position = *self.presence_indexes.entry((session, actor)).or_insert_with(|| {
            session_entry.presences.push((actor, Presence::default()));
            session_entry.presences.len() - 1
        });
        &mut session_entry.presences[position].1
    }

    fn add_send(&mut self, send: &Send<'_>) -> Result<(), String> {
        if send.x.as_ref().is_some_and(|text| digest(text) != send.h) {
            return Err(format!("the digest of message {} does not match its text", send.m));
        }
        let known = self.message_by_id.get(&send.s).and_then(|ids| ids.get(send.m.as_ref())).copied();
        let message = known.unwrap_or_else(|| self.new_message(send));
        let entry = &mut self.run.messages[message as usize];
        if entry.actor != send.a || entry.digest != send.h {
            return Err(format!("message id {} was used for two messages", send.m));
        }
        entry.was_retried |= send.n > 1 && self.unknown_outcomes.remove(&message);
        entry.was_retried |= self.open_attempts.contains_key(&(message, send.n.wrapping_sub(1)));
        let attempt = to_u32(self.run.attempts.len());
        self.run.attempts.push(Attempt {
            message,
            number: send.n,
            connection: send.c,
            reply: Reply::None,
            replied_at: 0,
        });
        self.open_attempts.insert((message, send.n), attempt);
        self.presence(send.a, send.s).steps.push(SenderStep::Sent(attempt));
        Ok(())
    }

    fn new_message(&mut self, send: &Send<'_>) -> MessageIndex {
        let message = to_u32(self.run.messages.len());
        self.message_by_id.entry(send.s).or_default().insert(send.m.as_ref().into(), message);
        self.run.messages.push(Message {
            actor: send.a,
            session: send.s,
            id: send.m.as_ref().into(),
            digest: send.h,
            masked_digest: send.k,
            intended_at: send.i,
            begun_at: send.b,
            was_retried: false,
            first_ack: None,
            is_rejected: false,
            staff_only: send.v,
            delivered_at: None,
        });
        message
    }

    fn add_response(&mut self, answer: &Response<'_>) -> Result<(), String> {
        let message = self.message_by_id.get(&answer.s).and_then(|ids| ids.get(answer.m.as_ref())).copied();
        let open = message.and_then(|m| self.open_attempts.remove(&(m, answer.n)));
        let attempt =
            open.ok_or_else(|| format!("a response to an attempt at {} that never started", answer.m))?;
        let entry = &mut self.run.attempts[attempt as usize];
        entry.replied_at = answer.e;
        self.run.ended_at = self.run.ended_at.max(answer.e);
        entry.reply = match answer.r {
            Outcome::Ack(seq) => Reply::Ack(seq),
            Outcome::Refused(_) => Reply::Rejected,
            Outcome::Again(_) => Reply::Retry,
        };
        if matches!(&answer.r, Outcome::Again(code) if code == "unknown") {
            self.unknown_outcomes.insert(entry.message);
        }
        if let Outcome::Refused(code) | Outcome::Again(code) = &answer.r {
            *self.run.rejections.entry(code.as_ref().into()).or_default() += 1;
        }
        self.presence(answer.a, answer.s).steps.push(SenderStep::Responded(attempt));
        Ok(())
    }

    fn received_event(&mut self, event: &Event<'_>) -> Result<ReceivedEvent, String> {
        if event.x.as_ref().is_some_and(|text| digest(text) != event.h) {
            return Err(format!("the digest of event {} does not match its text", event.q));
        }
        if event.x.as_ref().is_some_and(|text| CANARIES.iter().any(|canary| text.contains(canary.as_str()))) {
            self.run.unmasked_events.push((event.s, event.q));
        }
        let message = match &event.m {
            None => MessageRef::None,
            Some(id) => self.message_ref(event.s, id),
        };
        let kind = self.event_types.intern(&event.y);
        let content = EventContent { kind, by: event.by, message, digest: event.h };
        Ok(ReceivedEvent { seq: event.q, at: event.t, connection: event.c, staff_only: event.v, content })
    }

    fn message_ref(&mut self, session: u32, id: &str) -> MessageRef {
        if let Some(&message) = self.message_by_id.get(&session).and_then(|ids| ids.get(id)) {
            return MessageRef::Own(message);
        }
        MessageRef::Foreign(self.early_ids.intern(id))
    }

    /// Resolves the remaining message ids, and returns the model.
    pub fn finish(mut self) -> Run {
        let ids = &self.message_by_id;
        let names = &self.early_ids;
        for (number, session) in &mut self.run.sessions {
            let Some(ids) = ids.get(number) else { continue };
            resolve(session, |name| ids.get(&names.texts[name as usize]).copied());
        }
        self.run.event_types = self.event_types.texts;
        self.run
    }
}

fn resolve(session: &mut Session, find_sent: impl Fn(u32) -> Option<MessageIndex>) {
    for (_, presence) in &mut session.presences {
        for seen in presence.live_events.iter_mut().chain(&mut presence.transcript.events) {
            let MessageRef::Foreign(name) = seen.content.message else { continue };
            if let Some(message) = find_sent(name) {
                seen.content.message = MessageRef::Own(message);
            }
        }
    }
}

fn to_u32(len: usize) -> u32 {
    u32::try_from(len).expect("a history that fits in memory has fewer than 2^32 entries")
}
