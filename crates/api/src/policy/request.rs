//! Extractors for a request's customer, its origin and the ids in its path. A handler that takes a [`Customer`]
//! runs only if authentication succeeds.

use std::convert::Infallible;
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use axum::extract::{ConnectInfo, FromRequestParts, RawPathParams};
use axum::http::request::Parts;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{PartyId, Seq, SessionId, Time};
use holdfast_domain::session::event::Actor;
use holdfast_shard_api::Principal;

use super::ApiState;
use super::recipient::Recipient;
use crate::auth::bearer;
use crate::auth::token::{Claim, Purpose};
use crate::http::{Params, REQUEST_ID};

/// An authenticated customer of the session that the request path names.
#[derive(Clone, Debug)]
pub struct Customer {
    pub session: SessionId,
    pub party: PartyId,
    pub expires_at: Time,
    /// Whether the token came from a resume link, which opens only this conversation.
    pub is_resumed: bool,
    /// The email's recipient, if the resume link was sent by email.
    pub recipient: Option<Recipient>,
}

impl Customer {
    /// The customer's identity for the router.
    #[must_use]
    pub const fn principal(&self) -> Principal {
        Principal::from_actor(Actor::Party(self.party))
    }

    /// The customer's identity for subscribing to the session's events. The query parameter `background=true`
    /// marks a client that is not showing the conversation, such as a closed widget.
    pub(crate) fn follower_principal(&self, params: &Params) -> Result<Principal, Problem> {
        let is_background = params.choice("background", &[("true", true), ("false", false)])?;
        Ok(if is_background == Some(true) { Principal::in_background(self.party) } else { self.principal() })
    }
}

impl FromRequestParts<Arc<ApiState>> for Customer {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &Arc<ApiState>) -> Result<Self, Problem> {
        let path = session_from_path(parts, state).await?;
        let token = bearer::token(&parts.headers).ok_or(Code::TokenMissing)?;
        let (claim, expires_at) = state.signer.verify(token, state.runtime.now_without_jumps())?;
        let is_resumed = matches!(claim, Claim::Resumed { .. } | Claim::Emailed { .. });
        let (Claim::Customer { session, party }
        | Claim::Resumed { session, party }
        | Claim::Emailed { session, party, purpose: Purpose::Resumed, .. }) = claim
        else {
            return Err(Code::TokenInvalid.into());
        };
        if session != path {
            return Err(Code::WrongSession.into());
        }
        let mut customer = Self { session, party, expires_at, is_resumed, recipient: None };
        if let Claim::Emailed { address, .. } = claim {
            let recipient = Recipient { session, party, address_hash: address };
            recipient.check(state).await?;
            customer.recipient = Some(recipient);
        }
        Ok(customer)
    }
}

async fn session_from_path(parts: &mut Parts, state: &Arc<ApiState>) -> Result<SessionId, Problem> {
    let text = path_param(parts, state, "session").await;
    text.as_deref().and_then(SessionId::parse).ok_or_else(|| Code::NoSession.into())
}

async fn path_param(parts: &mut Parts, state: &Arc<ApiState>, name: &str) -> Option<String> {
    let params = RawPathParams::from_request_parts(parts, state).await.ok()?;
    params.iter().find(|(key, _)| *key == name).map(|(_, value)| value.to_owned())
}

/// The session id in the path, without any check of the caller.
#[derive(Clone, Copy, Debug)]
pub struct SessionPath(pub SessionId);

impl FromRequestParts<Arc<ApiState>> for SessionPath {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &Arc<ApiState>) -> Result<Self, Problem> {
        session_from_path(parts, state).await.map(Self)
    }
}

/// The party id in the request path.
#[derive(Clone, Copy, Debug)]
pub struct PartyPath(pub PartyId);

impl FromRequestParts<Arc<ApiState>> for PartyPath {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &Arc<ApiState>) -> Result<Self, Problem> {
        let text = path_param(parts, state, "party").await;
        let number = text.and_then(|text| text.parse().ok());
        number.map(|number| Self(PartyId(number))).ok_or_else(|| Code::NoParty.into())
    }
}

/// The sequence number of the event that the request path names.
#[derive(Clone, Copy, Debug)]
pub struct SeqPath(pub Seq);

impl FromRequestParts<Arc<ApiState>> for SeqPath {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &Arc<ApiState>) -> Result<Self, Problem> {
        let number = path_param(parts, state, "seq").await.and_then(|text| text.parse().ok());
        number.map(|number| Self(Seq(number))).ok_or_else(|| Code::NoFile.into())
    }
}

/// Where a request came from, for audit entries.
#[derive(Clone, Debug, Default)]
pub struct Origin {
    pub address: Option<IpAddr>,
    request_id: String,
}

impl Origin {
    /// The origin of this request.
    #[must_use]
    pub fn from_parts(parts: &Parts, state: &ApiState) -> Self {
        let request_id = parts.headers.get(REQUEST_ID).and_then(|id| id.to_str().ok()).unwrap_or_default();
        Self { address: ClientAddress::from_parts(parts, state).0, request_id: request_id.to_owned() }
    }

    /// Creates an audit event for an action that this request performs.
    #[must_use]
    pub fn audit_event(&self, actor: impl Into<String>, action: &'static str) -> holdfast_audit::Event {
        let address = self.address;
        let request_id = self.request_id.clone();
        holdfast_audit::Event {
            client_address: address,
            request_id,
            ..holdfast_audit::Event::new(actor, action)
        }
    }

    /// Like [`Self::audit_event`], for an unauthenticated client.
    #[must_use]
    pub fn anonymous_audit_event(&self, action: &'static str) -> holdfast_audit::Event {
        self.audit_event("anonymous", action)
    }
}

impl FromRequestParts<Arc<ApiState>> for Origin {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, state: &Arc<ApiState>) -> Result<Self, Self::Rejection> {
        Ok(Self::from_parts(parts, state))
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

/// The client's address, if the listener provides it.
#[derive(Clone, Copy, Debug)]
pub struct ClientAddress(pub Option<IpAddr>);

impl FromRequestParts<Arc<ApiState>> for ClientAddress {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, state: &Arc<ApiState>) -> Result<Self, Infallible> {
        Ok(Self::from_parts(parts, state))
    }
}

impl ClientAddress {
    /// The address of this request's client.
    #[must_use]
    pub fn from_parts(parts: &Parts, state: &ApiState) -> Self {
        let peer = parts.extensions.get::<ConnectInfo<SocketAddr>>().map(|ConnectInfo(peer)| peer.ip());
        Self(peer.map(|peer| state.proxies.client_address(peer, &parts.headers)))
    }
}
