//! The baseline's router. It stores each message with one insert, and then sends the event and the
//! acknowledgement. The router rejects requests that the benchmark does not need.

use std::collections::HashMap;
use std::sync::Arc;

use bytes::Bytes;
use holdfast_base::types::{Audience, PartyId, Seq, SessionId};
use holdfast_config::center::{Center, Source, parse};
use holdfast_domain::session::event::{Event, EventKind};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::stored;
use holdfast_runtime::Runtime;
use holdfast_shard_api::request::{Request, Response};
use holdfast_shard_api::{
    BoxFuture, Delivery, EventPage, Mailbox, Principal, Receipt, RequestError, SessionRouter,
};
use parking_lot::Mutex;

use crate::insert::Statements;

const CENTER_TOML: &str = "[unit.floor]\ntitle = \"Floor\"\n\n[queue.floor]\nunit = \"floor\"\n\n[service.default]\nunit = \
                      \"floor\"\nqueue = \"floor\"\n";

/// Keeps each session's followers and latest event number in memory.
pub struct BaselineRouter {
    statements: Arc<Statements>,
    center: Arc<Center>,
    runtime: Arc<dyn Runtime>,
    sessions: Mutex<HashMap<SessionId, Session>>,
}

#[derive(Default)]
struct Session {
    last_seq: u64,
    followers: Vec<Mailbox>,
}

impl BaselineRouter {
    pub fn new(statements: Arc<Statements>, runtime: Arc<dyn Runtime>) -> anyhow::Result<Arc<Self>> {
        let center = parse(&[Source { name: "floor", text: CENTER_TOML }]);
        let center = center.map_err(|problems| anyhow::anyhow!("{problems:?}"))?;
        Ok(Arc::new(Self { statements, center: Arc::new(center), runtime, sessions: Mutex::default() }))
    }

    fn next_event(&self, session: SessionId, request: ActRequest) -> (Event, Vec<Mailbox>) {
        let mut sessions = self.sessions.lock();
        let known = sessions.entry(session).or_default();
        known.last_seq += 1;
        let text = match request.act {
            Act::Send { text, .. } => text,
            _ => String::new(),
        };
        let seq = Seq(known.last_seq);
        let at = self.runtime.now();
        let kind = EventKind::message(text);
        let event = Event {
            seq,
            at,
            by: request.by,
            audience: Audience::All,
            request_id: Some(request.id),
            masked_count: 0,
            kind,
        };
        (event, known.followers.clone())
    }
}

/// Inserts the event, and then delivers it to the followers.
async fn store(
    statements: &Statements,
    session: SessionId,
    (event, followers): (Event, Vec<Mailbox>),
) -> Result<Receipt, RequestError> {
    let mut body = Vec::with_capacity(160);
    stored::encode_event(&event, &mut body);
    let stored = statements.insert_row(&session.0, event.seq.0, &Bytes::from(body)).await;
    stored.map_err(|_| RequestError::Unknown)?;
    let receipt = Receipt {
        seq: event.seq,
        at: event.at,
        is_duplicate: false,
        added_party: Some(PartyId(1)),
        masked_count: 0,
    };
    let event = Arc::new(event);
    for follower in followers {
        follower.put(Delivery::Event { session, event: Arc::clone(&event) });
    }
    Ok(receipt)
}

impl SessionRouter for BaselineRouter {
    fn center(&self) -> Arc<Center> {
        Arc::clone(&self.center)
    }

    fn send(&self, request: Request) -> BoxFuture<Result<Response, RequestError>> {
        match request {
            Request::Change { session, request: act_request, .. } => {
                let statements = Arc::clone(&self.statements);
                let next = self.next_event(session, act_request);
                Box::pin(async move { store(&statements, session, next).await.map(Response::Receipt) })
            }
            Request::Page { session, .. } => {
                let next = Seq(self.sessions.lock().get(&session).map_or(0, |known| known.last_seq));
                let phase = holdfast_domain::session::Phase::Online;
                let page =
                    EventPage { events: Vec::new(), next, has_more: false, phase, parties: Vec::new() };
                Box::pin(std::future::ready(Ok(Response::Page(page))))
            }
            _ => Box::pin(std::future::ready(Err(RequestError::Closing))),
        }
    }

    fn submit(
        &self,
        _principal: Principal,
        session: SessionId,
        request: ActRequest,
        (mailbox, tag): (Mailbox, u64),
    ) {
        let statements = Arc::clone(&self.statements);
        let next = self.next_event(session, request);
        self.runtime.spawn(Box::pin(async move {
            let result = store(&statements, session, next).await;
            mailbox.put(Delivery::ActResult { tag, result });
        }));
    }

    fn attach(
        &self,
        _principal: Principal,
        session: SessionId,
        _from: Seq,
        to: Mailbox,
    ) -> BoxFuture<Result<Seq, RequestError>> {
        let mut sessions = self.sessions.lock();
        let known = sessions.entry(session).or_default();
        known.followers.push(to);
        Box::pin(std::future::ready(Ok(Seq(known.last_seq))))
    }

    fn detach(&self, session: SessionId, to: &Mailbox) {
        if let Some(known) = self.sessions.lock().get_mut(&session) {
            known.followers.retain(|follower| !follower.is_same(to));
        }
    }
}
