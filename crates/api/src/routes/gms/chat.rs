//! Authenticates a GMS client, and reads the chat's transcript, starting at a given position. The `secureKey`
//! is a customer token, so any node can verify it without stored state.

use std::sync::Arc;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::gms;
use holdfast_base::limits::EVENTS_PER_PAGE;
use holdfast_base::types::{PartyId, Seq, SessionId};
use holdfast_domain::session::Phase;
use holdfast_domain::session::event::Actor;
use holdfast_domain::session::rejection::Rejection;
use holdfast_shard_api::{EventPage, Principal, RequestError};

use super::answer::GmsResponse;
use super::events::{self, VisibleParties};
use super::position;
use crate::auth::token::Claim;
use crate::http::paging;
use crate::policy::ApiState;

/// The lifetime of a `secureKey`, in milliseconds. The lifetime is long because some clients keep their first
/// key for the whole chat.
const KEY_TTL_MS: u64 = 30 * 24 * 3_600_000;
const KEY_RENEWAL_AGE_MS: u64 = 24 * 3_600_000;

/// An authenticated customer in a conversation.
#[derive(Clone, Debug)]
pub struct Chat {
    pub session: SessionId,
    pub party: PartyId,
    key: SecureKey,
}

#[derive(Clone)]
struct SecureKey(String);

impl std::fmt::Debug for SecureKey {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Key")
    }
}

impl Chat {
    /// Issues a new key for this customer.
    pub fn with_new_key(state: &ApiState, session: SessionId, party: PartyId) -> Self {
        let expires = state.runtime.now().plus(KEY_TTL_MS);
        let key = SecureKey(state.signer.sign(&Claim::Customer { session, party }, expires));
        Self { session, party, key }
    }

    /// Verifies a key. A key that is older than `KEY_RENEWAL_AGE_MS` is replaced.
    pub fn authenticate(state: &ApiState, key: Option<&str>) -> Result<Self, Problem> {
        let key = key.ok_or(Code::TokenMissing)?;
        let (claim, expires) = state.signer.verify(key, state.runtime.now_without_jumps())?;
        let Claim::Customer { session, party } = claim else { return Err(Code::TokenInvalid.into()) };
        if expires.since(state.runtime.now()) < KEY_TTL_MS - KEY_RENEWAL_AGE_MS {
            return Ok(Self::with_new_key(state, session, party));
        }
        Ok(Self { session, party, key: SecureKey(key.to_owned()) })
    }

    /// The customer's identity for the router.
    pub const fn principal(&self) -> Principal {
        Principal::from_actor(Actor::Party(self.party))
    }

    /// A successful response without events.
    pub fn empty_response(&self, next_position: u64) -> GmsResponse {
        GmsResponse {
            chat_id: self.session.to_string(),
            alias: gms::alias(self.session),
            user_id: gms::user_id(self.session, self.party),
            secure_key: self.key.0.clone(),
            next_position,
            ..GmsResponse::default()
        }
    }

    /// Reads one page of the transcript, starting at position `from`. `chat_ended` is set only on the last
    /// page.
    pub async fn read(&self, state: &Arc<ApiState>, from: u64) -> Result<GmsResponse, Problem> {
        let (mut page, from) = match self.page(state, position::last_seen_seq(from)).await {
            // The conversation was restored from a backup, and the client's position is beyond the last
            // event. Send the whole transcript again, with the same positions.
            Err(RequestError::Rejected(Rejection::LostInRestore)) => (self.page(state, Seq(0)).await?, 1),
            page => (page?, from),
        };
        let (mut messages, mut next) = events::page_messages(&page, self.party, from, state.runtime.now());
        // Skip empty pages. The Genesys Widgets client ignores `nextPosition` and continues after the last
        // message that it received, so it would request an empty page forever.
        while messages.is_empty() && page.has_more {
            page = self.page(state, page.next).await?;
            (messages, next) = events::page_messages(&page, self.party, next, state.runtime.now());
        }
        let chat_ended = !page.has_more && self.is_over(&page);
        Ok(GmsResponse { messages, chat_ended, ..self.empty_response(next) })
    }

    /// A response with only the newest event that has a GMS representation.
    pub async fn newest_event(&self, state: &Arc<ApiState>) -> Result<GmsResponse, Problem> {
        let last = state.sessions().summary(self.principal(), self.session).await?.seq;
        let mut lookback = 16;
        loop {
            let from = Seq(last.0.saturating_sub(lookback));
            let mut response = self.read(state, position::next_after(from)).await?;
            let mut newest = response.messages.pop();
            let mut reached = from;
            while (reached.next()..last).contains(&position::last_seen_seq(response.next_position)) {
                reached = position::last_seen_seq(response.next_position);
                response = self.read(state, response.next_position).await?;
                newest = response.messages.pop().or(newest);
                response.messages.clear();
            }
            if let Some(newest) = newest {
                return Ok(GmsResponse { messages: vec![newest], ..response });
            }
            if from == Seq(0) {
                return Ok(response);
            }
            lookback *= 8;
        }
    }

    /// A response with the chat's current state and no events.
    pub async fn current_state(&self, state: &Arc<ApiState>) -> Result<GmsResponse, Problem> {
        let summary = state.sessions().summary(self.principal(), self.session).await?;
        let chat_ended =
            summary.head.closed_at.is_some() || !summary.parties.iter().any(|party| party.id == self.party);
        Ok(GmsResponse { chat_ended, ..self.empty_response(position::next_after(summary.seq)) })
    }

    /// Whether the chat is over for this customer.
    pub fn is_over(&self, page: &EventPage) -> bool {
        page.phase != Phase::Online || VisibleParties(page.parties.clone()).is_absent(self.party)
    }

    /// The events after `from`, and their authors.
    pub async fn page(&self, state: &Arc<ApiState>, from: Seq) -> Result<EventPage, RequestError> {
        let page = state.sessions().page(self.principal(), self.session, from, EVENTS_PER_PAGE).await?;
        Ok(paging::fit_to_budget(page))
    }
}
