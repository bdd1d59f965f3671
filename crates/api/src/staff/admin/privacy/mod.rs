//! Legal holds, erasure requests and retention. The crate `holdfast-privacy` does the work.

mod erasures;
mod holds;
mod retention;

use holdfast_privacy::{Privacy, PrivacyError};

use super::unavailable;
use crate::edge::ApiState;
use crate::edge::resource::Routes;
use crate::json::errors::{Code, Problem};
use crate::shard::api::StaffRouter;
pub(super) use erasures::ops_routes;

pub(super) fn routes() -> Routes {
    holds::routes().merge(erasures::routes()).merge(retention::routes())
}

/// The holds, requests and retention rules of the router's store.
pub fn privacy(router: &dyn StaffRouter) -> Privacy {
    Privacy::new(router.journals(), &router.secret())
}

impl ApiState {
    /// Like [`privacy`], for frequent requests: it reads only the holds that have changed.
    pub(crate) fn privacy(&self, router: &dyn StaffRouter) -> Privacy {
        privacy(router).with_cache(&self.holds)
    }
}

impl From<PrivacyError> for Problem {
    fn from(error: PrivacyError) -> Self {
        let text = error.to_string();
        let (first, rest) = text.split_at_checked(1).unwrap_or(("", &text));
        let detail = format!("{}{rest}.", first.to_uppercase()).into();
        let (code, field, limit) = match error {
            PrivacyError::Unavailable(_) => return unavailable(error),
            PrivacyError::LevelTooLow => (Code::LevelTooLow, None, None),
            PrivacyError::Invalid { field: "cursor", .. } => (Code::MalformedQuery, Some("cursor"), None),
            PrivacyError::Invalid { field, .. } => (Code::Malformed, Some(field), None),
            PrivacyError::NoSession => (Code::NoSession, None, None),
            PrivacyError::SessionErased => (Code::SessionErased, None, None),
            PrivacyError::NoContact => (Code::NoContact, None, None),
            PrivacyError::NoService => (Code::NoService, None, None),
            PrivacyError::NoHold => (Code::NoHold, None, None),
            PrivacyError::NoErasure => (Code::NoErasure, None, None),
            PrivacyError::NoCertificate => (Code::NoCertificate, None, None),
            PrivacyError::KeyReused => (Code::MessageIdReused, Some("Idempotency-Key"), None),
            PrivacyError::CountChanged { .. } => (Code::ErasureChanged, Some("confirmed_count"), None),
            PrivacyError::BackfillRunning => (Code::BackfillRunning, None, None),
            PrivacyError::TooMany { limit, .. } => (Code::TooMany, None, Some(limit as u64)),
            PrivacyError::TooLarge { limit } => (Code::TooLarge, None, Some(limit as u64)),
        };
        Self { detail, field: field.map(Into::into), limit, ..code.into() }
    }
}

/// The first of these values that is a session or contact id. The audit log must not get what a client typed.
fn audited_id<const N: usize>(values: [&Option<String>; N]) -> Option<String> {
    let id = values.into_iter().flatten().find_map(|value| crate::types::SessionId::parse(value.trim()));
    id.map(|id| id.to_string())
}
