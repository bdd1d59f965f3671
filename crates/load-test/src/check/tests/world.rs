//! Builds valid histories for tests to corrupt.

use crate::history::{
    Actor, Event, Line, Outcome, Response, Send, Session, Side, StreamStart, Transcript, digest,
};

#[derive(Clone, Debug, Default)]
struct TestSession {
    events: Vec<Event<'static>>,
    message_count: u32,
    /// The customer's and the agent's connection, each with its number of delivered events.
    sockets: [(u32, usize); 2],
}

#[derive(Debug, Default)]
pub(super) struct HistoryBuilder {
    lines: Vec<Line<'static>>,
    sessions: Vec<TestSession>,
    clock: u64,
    connections: u32,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum SendOutcome {
    Plain,
    Retried,
    Rejected,
}

impl HistoryBuilder {
    pub fn new(clock: u64) -> Self {
        Self { clock, ..Self::default() }
    }

    /// Adds a session with a customer, an agent and its initial events.
    pub fn add_session(&mut self) -> usize {
        let session = self.sessions.len();
        let number = session as u32 + 1;
        self.sessions.push(TestSession::default());
        let id = format!("0198-{session}").into();
        self.lines.push(Line::Session(Session { s: number, id }));
        for (side, name) in [(Side::Customer, "customer"), (Side::Agent, "agent")] {
            let name = format!("{name} {session}").into();
            self.lines.push(Line::Actor(Actor { a: actor(session, side == Side::Customer), name, side }));
        }
        for kind in ["created", "joined", "joined"] {
            self.event(session, kind, 0, None);
        }
        self.reconnect(session, true);
        self.reconnect(session, false);
        session
    }

    fn event(&mut self, session: usize, kind: &'static str, by: u32, said: Option<(&str, &str)>) -> u64 {
        let text = said.map_or("", |(_, text)| text);
        let q = self.sessions[session].events.len() as u64 + 1;
        self.sessions[session].events.push(Event {
            a: 0,
            s: session as u32 + 1,
            c: 0,
            q,
            t: 0,
            y: kind.into(),
            by,
            m: said.map(|(id, _)| id.to_owned().into()),
            h: digest(text),
            x: Some(text.to_owned().into()),
            v: false,
            d: None,
        });
        q
    }

    /// Reconnects one side, which receives the events that it missed.
    pub fn reconnect(&mut self, session: usize, is_customer: bool) {
        self.connections += 1;
        let socket = &mut self.sessions[session].sockets[usize::from(!is_customer)];
        socket.0 = self.connections;
        let from = socket.1 as u64;
        let a = actor(session, is_customer);
        let s = session as u32 + 1;
        let c = self.connections;
        self.lines.push(Line::Listen(StreamStart { a, s, c, from, b: 0 }));
        self.deliver_events(session, is_customer);
    }

    fn deliver_events(&mut self, session: usize, is_customer: bool) {
        let (connection, seen) = self.sessions[session].sockets[usize::from(!is_customer)];
        let fresh: Vec<_> = self.sessions[session].events.drain(seen..).collect();
        self.sessions[session].events.extend(fresh.iter().cloned());
        for event in fresh {
            self.clock += 100;
            let line = Event { a: actor(session, is_customer), c: connection, t: self.clock, ..event };
            self.lines.push(Line::Event(line));
        }
        self.sessions[session].sockets[usize::from(!is_customer)].1 = self.sessions[session].events.len();
    }

    pub fn send_and_deliver(&mut self, session: usize, is_customer: bool) {
        self.send_with_outcome(session, is_customer, SendOutcome::Plain);
    }

    /// Sends a message, loses the connection before the response, and retries.
    pub fn send_with_retry(&mut self, session: usize, is_customer: bool) {
        self.send_with_outcome(session, is_customer, SendOutcome::Retried);
    }

    pub fn send_rejected(&mut self, session: usize, is_customer: bool) {
        self.send_with_outcome(session, is_customer, SendOutcome::Rejected);
    }

    fn send_with_outcome(&mut self, session: usize, is_customer: bool, send_outcome: SendOutcome) {
        let typed = self.sessions[session].message_count;
        self.sessions[session].message_count += 1;
        let id = format!("t{typed}");
        let text = format!("text {typed} of {session}, \"quoted\" שלום");
        self.send(session, is_customer, &id, &text, 1);
        let mut attempt = 1;
        if send_outcome == SendOutcome::Retried {
            self.reconnect(session, is_customer);
            attempt = 2;
            self.send(session, is_customer, &id, &text, 2);
        }
        let outcome = if send_outcome == SendOutcome::Rejected {
            Outcome::Refused("session_closed".into())
        } else {
            Outcome::Ack(self.event(session, "message", 2 - u32::from(is_customer), Some((&id, &text))))
        };
        self.clock += 300;
        let a = actor(session, is_customer);
        let s = session as u32 + 1;
        let answer = Response { a, s, m: id.into(), n: attempt, e: self.clock, r: outcome };
        self.lines.push(Line::Answer(answer));
        self.deliver_events(session, true);
        self.deliver_events(session, false);
    }

    fn send(&mut self, session: usize, is_customer: bool, id: &str, text: &str, attempt: u32) {
        self.clock += 50;
        let line = Send {
            a: actor(session, is_customer),
            s: session as u32 + 1,
            m: id.to_owned().into(),
            n: attempt,
            c: self.sessions[session].sockets[usize::from(!is_customer)].0,
            i: self.clock,
            b: self.clock,
            h: digest(text),
            k: None,
            x: (attempt == 1).then(|| text.to_owned().into()),
            v: false,
        };
        self.lines.push(Line::Send(line));
    }

    /// Reads the transcripts back, as each side sees them.
    pub fn finish(mut self) -> Vec<Line<'static>> {
        for (session, entry) in self.sessions.iter().enumerate() {
            for is_customer in [true, false] {
                let a = actor(session, is_customer);
                let count = entry.events.len() as u64;
                self.lines.extend(entry.events.iter().map(|event| Line::Kept(Event { a, ..event.clone() })));
                self.lines.push(Line::Transcript(Transcript { a, s: session as u32 + 1, count }));
            }
        }
        self.lines
    }
}

fn actor(session: usize, is_customer: bool) -> u32 {
    session as u32 * 2 + 2 - u32::from(is_customer)
}

pub(super) fn first_send(lines: &[Line<'static>]) -> Send<'static> {
    let found = lines.iter().find_map(|line| match line {
        Line::Send(send) => Some(send.clone()),
        _ => None,
    });
    found.expect("the history should contain a send")
}
