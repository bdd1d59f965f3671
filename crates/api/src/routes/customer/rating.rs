//! The rating that a customer gives from the links in an email.

use axum::http::StatusCode;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{Audience, MessageId};
use holdfast_domain::session::Rejection;
use holdfast_domain::session::email::{
    RATING_BEFORE_COMMENT_ID, RATING_CHECK_ID, RATING_COMMENT_ID, RATING_MESSAGE_ID,
};
use holdfast_domain::session::event::Actor;
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_shard_api::RequestError;
use serde::Deserialize;
use utoipa::ToSchema;

use super::notifications::customer_principal;
use crate::auth::token::Claim;
use crate::http::Body;
use crate::policy::SessionPath;
use crate::policy::recipient::Recipient;
use crate::resource::{Routes, SharedState, handlers};

const COMMENT_CHARS_MAX: usize = 1_000;

pub(super) fn routes() -> Routes {
    handlers![rate]
}

/// A rating from a link in an email.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct LinkRating {
    /// The value of `rate` in the link.
    token: String,
    /// From 1 to 5. Without it, the link is only checked.
    score: Option<u8>,
    /// Up to 1,000 characters.
    comment: Option<String>,
}

/// Rate a conversation from a link in an email
///
/// It answers the built-in survey, so it works once, and until the customer writes again. Repeating the same
/// request succeeds. The token allows nothing else.
#[utoipa::path(post, path = "/v1/sessions/{session}/rating", tag = "notifications", security(()),
    request_body = LinkRating,
    responses((status = 204, description = "Stored, or the link is valid"),
        (status = 401, description = "token_bad, token_expired"),
        (status = 403, description = "wrong_session"),
        (status = 410, description = "session_closed: it has been rated, or cannot be rated now")))]
async fn rate(
    state: SharedState,
    SessionPath(addressed): SessionPath,
    Body(body): Body<LinkRating>,
) -> Result<StatusCode, Problem> {
    let (claim, _) = state.signer.verify(&body.token, state.runtime.now_without_jumps())?;
    let Claim::Rating { session, party, address } = claim else {
        return Err(Code::TokenInvalid.into());
    };
    if session != addressed {
        return Err(Code::WrongSession.into());
    }
    if address != 0 {
        Recipient { session, party, address_hash: address }.check(&state).await?;
    }
    let comment = body.comment.as_deref().map(str::trim).filter(|comment| !comment.is_empty());
    if comment.is_some_and(|comment| comment.chars().count() > COMMENT_CHARS_MAX) {
        return Err(Problem::malformed("comment", "The comment must have at most 1,000 characters."));
    }
    let first = match (body.score, comment) {
        (Some(score @ 1..=5), None) => (RATING_MESSAGE_ID, score.to_string()),
        (Some(score @ 1..=5), Some(_)) => (RATING_BEFORE_COMMENT_ID, score.to_string()),
        (None, None) => (RATING_CHECK_ID, "0".to_owned()),
        _ => return Err(Problem::malformed("score", "The score must be from 1 to 5.")),
    };
    let answers = [Some(first), comment.map(|comment| (RATING_COMMENT_ID, comment.to_owned()))];
    for (id, text) in answers.into_iter().flatten() {
        let act = Act::Send { text, rich: None, audience: Audience::All, reply_to: None };
        let request =
            ActRequest { by: Actor::Party(party), id: MessageId(id.to_owned()), known_seq: None, act };
        match state.sessions().act(customer_principal(party), session, request).await {
            Ok(_) => {}
            Err(RequestError::Rejected(Rejection::IdReused | Rejection::Stopped | Rejection::NoSession)) => {
                return Err(Code::SessionClosed.into());
            }
            Err(error) => return Err(error.into()),
        }
    }
    Ok(StatusCode::NO_CONTENT)
}
