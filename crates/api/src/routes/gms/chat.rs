//! Authenticates a GMS client, and reads the chat's transcript, starting at a given position. The `secureKey`
//! is a customer token, so any node can verify it without stored state.

use std::sync::Arc;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::gms;
use holdfast_base::limits::PAGE_EVENTS;
use holdfast_base::types::{PartyId, Seq, SessionId};
use holdfast_domain::session::Phase;
use holdfast_domain::session::event::Actor;
use holdfast_domain::session::rejection::Rejection;
use holdfast_shard_api::{EventPage, Principal, RequestError};

use super::answer::Answer;
use super::events::{self, VisibleParties};
use super::position;
use crate::auth::token::Claim;
use crate::http::paging;
use crate::policy::ApiState;

/// The lifetime of a `secureKey`, in milliseconds. The lifetime is long because some clients keep their first
/// key for the whole chat.
const KEY: u64 = 30 * 24 * 3_600_000;
/// The age in milliseconds at which a key is replaced.
const RENEWED_AFTER: u64 = 24 * 3_600_000;

/// An authenticated customer in a conversation.
#[derive(Clone, Debug)]
pub struct Chat {
    pub session: SessionId,
    pub party: PartyId,
    key: Key,
}

#[derive(Clone)]
struct Key(String);

impl std::fmt::Debug for Key {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Key")
    }
}

impl Chat {
    /// Issues a new key for this customer.
    pub fn begun(state: &ApiState, session: SessionId, party: PartyId) -> Self {
        let expires = state.runtime.now().plus(KEY);
        let key = Key(state.signer.sign(&Claim::Customer { session, party }, expires));
        Self { session, party, key }
    }

    /// Verifies a key. A key that is older than `RENEWED_AFTER` is replaced.
    pub fn open(state: &ApiState, key: Option<&str>) -> Result<Self, Problem> {
        let key = key.ok_or(Code::TokenMissing)?;
        let (claim, expires) = state.signer.open(key, state.runtime.now_without_jumps())?;
        let Claim::Customer { session, party } = claim else { return Err(Code::TokenInvalid.into()) };
        if expires.since(state.runtime.now()) < KEY - RENEWED_AFTER {
            return Ok(Self::begun(state, session, party));
        }
        Ok(Self { session, party, key: Key(key.to_owned()) })
    }

    /// The customer's identity for the router.
    pub const fn principal(&self) -> Principal {
        Principal::of(Actor::Party(self.party))
    }

    /// A successful response without events.
    pub fn answer(&self, next_position: u64) -> Answer {
        Answer {
            chat_id: self.session.to_string(),
            alias: gms::alias(self.session),
            user_id: gms::user_id(self.session, self.party),
            secure_key: self.key.0.clone(),
            next_position,
            ..Answer::default()
        }
    }

    /// Reads one page of the transcript, starting at position `from`. `chat_ended` is set only on the last
    /// page.
    pub async fn read(&self, state: &Arc<ApiState>, from: u64) -> Result<Answer, Problem> {
        let (mut page, from) = match self.page(state, position::seen(from)).await {
            // The conversation was restored from a backup, and the client's position is beyond the last
            // event. Send the whole transcript again, with the same positions.
            Err(RequestError::Rejected(Rejection::Rewound)) => (self.page(state, Seq(0)).await?, 1),
            page => (page?, from),
        };
        let (mut messages, mut next) = events::shown(&page, self.party, from, state.runtime.now());
        // Skip empty pages. The Genesys Widgets client ignores `nextPosition` and continues after the last
        // message that it received, so it would request an empty page forever.
        while messages.is_empty() && page.more {
            page = self.page(state, page.next).await?;
            (messages, next) = events::shown(&page, self.party, next, state.runtime.now());
        }
        let chat_ended = !page.more && self.is_over(&page);
        Ok(Answer { messages, chat_ended, ..self.answer(next) })
    }

    /// A response with only the newest event that has a GMS representation.
    pub async fn newest(&self, state: &Arc<ApiState>) -> Result<Answer, Problem> {
        let last = state.sessions().summary(self.principal(), self.session).await?.seq;
        let mut back = 16;
        loop {
            let from = Seq(last.0.saturating_sub(back));
            let mut answer = self.read(state, position::after(from)).await?;
            let mut newest = answer.messages.pop();
            let mut reached = from;
            while (reached.next()..last).contains(&position::seen(answer.next_position)) {
                reached = position::seen(answer.next_position);
                answer = self.read(state, answer.next_position).await?;
                newest = answer.messages.pop().or(newest);
                answer.messages.clear();
            }
            if let Some(newest) = newest {
                return Ok(Answer { messages: vec![newest], ..answer });
            }
            if from == Seq(0) {
                return Ok(answer);
            }
            back *= 8;
        }
    }

    /// A response with the chat's current state and no events.
    pub async fn current_state(&self, state: &Arc<ApiState>) -> Result<Answer, Problem> {
        let summary = state.sessions().summary(self.principal(), self.session).await?;
        let chat_ended =
            summary.head.ended.is_some() || !summary.parties.iter().any(|party| party.id == self.party);
        Ok(Answer { chat_ended, ..self.answer(position::after(summary.seq)) })
    }

    /// Whether the chat is over for this customer.
    pub fn is_over(&self, page: &EventPage) -> bool {
        page.phase != Phase::Online || VisibleParties(page.voices.clone()).lacks(self.party)
    }

    /// The events after `from`, and their authors.
    pub async fn page(&self, state: &Arc<ApiState>, from: Seq) -> Result<EventPage, RequestError> {
        let page = state.sessions().page(self.principal(), self.session, from, PAGE_EVENTS).await?;
        Ok(paging::fit(page))
    }
}
