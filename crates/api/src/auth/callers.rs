//! Axum extractors that authenticate the caller of a request. A handler that takes such an extractor runs
//! only if authentication succeeds.

use std::net::IpAddr;
use std::sync::Arc;

use axum::extract::{FromRequestParts, RawPathParams};
use axum::http::request::Parts;
use holdfast_config::center::{Agent, Center};
use holdfast_conversation::session::event::Actor;
use holdfast_outbound::json::errors::{Code, Problem};
use holdfast_shard_api::api::Principal;

use super::bearer;
use super::links::Recipient;
use super::token::Claim;
use crate::ApiState;
use crate::http::layers::REQUEST_ID;
use crate::http::{Address, Params};
use holdfast_base::types::{AgentId, PartyId, Seq, SessionId, Time};
pub use holdfast_shard_api::password_mark;

/// The lifetime of a single sign-on token, in milliseconds. The token can be renewed while the account is
/// valid.
const PROVIDER_TOKEN: u64 = 3_600_000;

/// An authenticated customer of the session that the request path names.
#[derive(Clone, Debug)]
pub struct Customer {
    /// The session id, which is the same in the path and in the token.
    pub session: SessionId,
    pub party: PartyId,
    /// When the token expires.
    pub expires: Time,
    /// Whether the token came from a resume link, which opens only this conversation.
    pub is_resumed: bool,
    /// The email's recipient, if the resume link was sent by email.
    pub recipient: Option<Recipient>,
}

impl Customer {
    /// The customer's identity for the router.
    #[must_use]
    pub const fn who(&self) -> Principal {
        Principal::of(Actor::Party(self.party))
    }

    /// The customer's identity for subscribing to the session's events. The query parameter `background=true`
    /// marks a client that is not showing the conversation, such as a closed widget.
    pub(crate) fn follower(&self, params: &Params) -> Result<Principal, Problem> {
        let is_background = params.choice("background", &[("true", true), ("false", false)])?;
        Ok(if is_background == Some(true) { Principal::in_background(self.party) } else { self.who() })
    }
}

impl FromRequestParts<Arc<ApiState>> for Customer {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, shared: &Arc<ApiState>) -> Result<Self, Problem> {
        let path = session_of(parts, shared).await?;
        let token = bearer::token(&parts.headers).ok_or(Code::TokenMissing)?;
        let (claim, expires) = shared.signer.open(token, shared.runtime.patient())?;
        let is_resumed = matches!(claim, Claim::Resumed { .. } | Claim::Emailed { .. });
        let (Claim::Customer { session, party }
        | Claim::Resumed { session, party }
        | Claim::Emailed { session, party, purpose: super::token::Purpose::Resumed, .. }) = claim
        else {
            return Err(Code::TokenInvalid.into());
        };
        if session != path {
            return Err(Code::WrongSession.into());
        }
        let mut customer = Self { session, party, expires, is_resumed, recipient: None };
        if let Claim::Emailed { address, .. } = claim {
            let recipient = Recipient { session, party, address };
            recipient.check(shared).await?;
            customer.recipient = Some(recipient);
        }
        Ok(customer)
    }
}

async fn session_of(parts: &mut Parts, shared: &Arc<ApiState>) -> Result<SessionId, Problem> {
    let text = path(parts, shared, "session").await;
    text.as_deref().and_then(SessionId::parse).ok_or_else(|| Code::NoSession.into())
}

async fn path(parts: &mut Parts, shared: &Arc<ApiState>, name: &str) -> Option<String> {
    let params = RawPathParams::from_request_parts(parts, shared).await.ok()?;
    params.iter().find(|(key, _)| *key == name).map(|(_, value)| value.to_owned())
}

/// The session id in the path, without any check of the caller.
#[derive(Clone, Copy, Debug)]
pub struct Session(pub SessionId);

impl FromRequestParts<Arc<ApiState>> for Session {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, shared: &Arc<ApiState>) -> Result<Self, Problem> {
        session_of(parts, shared).await.map(Self)
    }
}

/// The party id in the request path.
#[derive(Clone, Copy, Debug)]
pub struct Party(pub PartyId);

impl FromRequestParts<Arc<ApiState>> for Party {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, shared: &Arc<ApiState>) -> Result<Self, Problem> {
        let text = path(parts, shared, "party").await;
        let number = text.and_then(|text| text.parse().ok());
        number.map(|number| Self(PartyId(number))).ok_or_else(|| Code::NoParty.into())
    }
}

/// The sequence number of the event that the request path names.
#[derive(Clone, Copy, Debug)]
pub struct Event(pub Seq);

impl FromRequestParts<Arc<ApiState>> for Event {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, shared: &Arc<ApiState>) -> Result<Self, Problem> {
        let number = path(parts, shared, "seq").await.and_then(|text| text.parse().ok());
        number.map(|number| Self(Seq(number))).ok_or_else(|| Code::NoFile.into())
    }
}

/// Where a request came from, for audit entries.
#[derive(Clone, Debug, Default)]
pub struct Origin {
    /// The client's address.
    pub address: Option<IpAddr>,
    request_id: String,
}

impl Origin {
    /// The origin of this request.
    #[must_use]
    pub fn of(parts: &Parts, shared: &ApiState) -> Self {
        let request_id = parts.headers.get(REQUEST_ID).and_then(|id| id.to_str().ok()).unwrap_or_default();
        Self { address: Address::of(parts, shared).0, request_id: request_id.to_owned() }
    }

    /// Creates an audit event for an action that this request performs.
    #[must_use]
    pub fn event(&self, actor: impl Into<String>, action: &'static str) -> holdfast_audit::Event {
        let address = self.address;
        let request_id = self.request_id.clone();
        holdfast_audit::Event { address, request_id, ..holdfast_audit::Event::new(actor, action) }
    }

    /// Like [`Self::event`], for an unauthenticated client.
    #[must_use]
    pub fn anonymous(&self, action: &'static str) -> holdfast_audit::Event {
        self.event("anonymous", action)
    }
}

impl FromRequestParts<Arc<ApiState>> for Origin {
    type Rejection = std::convert::Infallible;

    async fn from_request_parts(parts: &mut Parts, shared: &Arc<ApiState>) -> Result<Self, Self::Rejection> {
        Ok(Self::of(parts, shared))
    }
}

/// The details of the sign-in that produced a staff token. These details determine whether the token can be
/// renewed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Renewal {
    /// A fingerprint of the password or of the identity provider.
    pub mark: u64,
    /// The deadline for renewals.
    pub until: Time,
    /// Whether the tokens of this sign-in are short-lived.
    pub is_short: bool,
}

impl Renewal {
    /// A sign-in through an identity provider.
    #[must_use]
    pub fn by_way(name: &str, until: Time) -> Self {
        Self { mark: way_mark(name), until, is_short: true }
    }

    /// Whether the sign-in is still valid: its password is still accepted, or its identity provider is still
    /// configured. Always `false` for a disabled account.
    #[must_use]
    pub fn counts(&self, center: &Center, agent: &Agent) -> bool {
        let by_password = center.takes_password(agent) && self.is_by_password(agent);
        by_password || !agent.disabled && center.sign_in.keys().any(|name| self.mark == way_mark(name))
    }

    /// Whether the sign-in used the agent's current password.
    #[must_use]
    pub fn is_by_password(&self, agent: &Agent) -> bool {
        self.mark == password_mark(agent.effective_password())
    }

    /// Whether the sign-in used a temporary password, and therefore permits only a password change and a
    /// sign-out.
    #[must_use]
    pub fn is_temporary(&self, agent: &Agent) -> bool {
        agent.must_change_password() && self.is_by_password(agent)
    }

    /// The expiry of a token that is issued now.
    #[must_use]
    pub fn expires(&self, now: Time) -> Time {
        if self.is_short { self.until.min(now.plus(PROVIDER_TOKEN)) } else { self.until }
    }

    /// Builds the claim that this sign-in's tokens carry.
    #[must_use]
    pub fn claim(&self, agent: &AgentId, device: &str) -> Claim {
        Claim::Staff {
            agent: agent.clone(),
            device: device.to_owned(),
            password: self.mark,
            until: self.is_short.then_some(self.until),
        }
    }
}

/// An actor's name in the audit log.
#[must_use]
pub fn actor_name(actor: &Actor) -> String {
    match actor {
        Actor::Staff(agent) => format!("agent:{}", agent.0),
        Actor::Integration(key) => format!("key:{key}"),
        Actor::Party(party) => format!("party:{}", party.0),
        Actor::System => "system".into(),
    }
}

/// A fingerprint of an identity provider. Staff tokens carry the fingerprint, so they become invalid when the
/// provider is removed from the configuration.
#[must_use]
pub fn way_mark(name: &str) -> u64 {
    password_mark(&format!("sign_in.{name}"))
}
