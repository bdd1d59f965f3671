//! Extractors of admin routes: the idempotency key, `dry_run`, and bodies with a limit of their own.

use std::sync::Arc;

use axum::body::Bytes;
use axum::extract::{FromRequest, FromRequestParts, Request};
use axum::http::request::Parts;
use holdfast_api_types::errors::{Code, Problem};
use serde::de::DeserializeOwned;
use utoipa::openapi::Required;
use utoipa::openapi::path::{Parameter, ParameterBuilder, ParameterIn};
use utoipa::{IntoParams, PartialSchema as _};

use crate::http::params::BOOL_VALUES;
use crate::http::{Params, body, buffer};
use crate::policy::{ApiState, IdempotencyHeader};

/// The `Idempotency-Key` header: 1 to 128 visible ASCII characters. Without the header it is random, so a retry
/// is a new request. `params(IdempotencyKey)` documents it.
#[derive(Clone, Debug)]
pub struct IdempotencyKey(pub String);

impl FromRequestParts<Arc<ApiState>> for IdempotencyKey {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &Arc<ApiState>) -> Result<Self, Problem> {
        let IdempotencyHeader(given) = IdempotencyHeader::from_request_parts(parts, state).await?;
        Ok(Self(given.unwrap_or_else(|| state.random_id().0)))
    }
}

impl IntoParams for IdempotencyKey {
    fn into_params(_: impl Fn() -> Option<ParameterIn>) -> Vec<Parameter> {
        let parameter = ParameterBuilder::from(Parameter::new("Idempotency-Key"))
            .parameter_in(ParameterIn::Header)
            .required(Required::False)
            .description(Some(
                "After a 503 or no response, retry with the same key; the change is made once.",
            ))
            .schema(Some(String::schema()));
        vec![parameter.build()]
    }
}

/// The query parameter `dry_run`. A misspelled or empty one is an error, because ignoring it would make the
/// change. It does not use the [`Params`] extractor, which knows only the parameters of a path's `GET`.
#[derive(Clone, Copy, Debug)]
pub struct DryRun(pub bool);

impl<S: Send + Sync> FromRequestParts<S> for DryRun {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        let query = parts.uri.query().unwrap_or_default();
        let dry_run = Params::parse(query, &["dry_run".to_owned()])?.choice("dry_run", &BOOL_VALUES)?;
        if dry_run.is_none() && query.to_ascii_lowercase().contains("dry") {
            return Err(Problem::field(Code::MalformedQuery, "dry_run", "`dry_run` must be true or false"));
        }
        Ok(Self(dry_run == Some(true)))
    }
}

/// A JSON body of at most `LIMIT` bytes.
#[derive(Debug)]
pub struct LargeBody<T, const LIMIT: usize>(pub T);

impl<S: Send + Sync, T: DeserializeOwned, const LIMIT: usize> FromRequest<S> for LargeBody<T, LIMIT> {
    type Rejection = Problem;

    async fn from_request(request: Request, _: &S) -> Result<Self, Problem> {
        body::read_json(request, LIMIT).await.map(Self)
    }
}

/// A body of any type, of at most `LIMIT` bytes.
#[derive(Debug)]
pub struct RawBody<const LIMIT: usize>(pub Bytes);

impl<S: Send + Sync, const LIMIT: usize> FromRequest<S> for RawBody<LIMIT> {
    type Rejection = Problem;

    async fn from_request(request: Request, _: &S) -> Result<Self, Problem> {
        buffer::read(request.into_body(), LIMIT).await.map(Self)
    }
}
