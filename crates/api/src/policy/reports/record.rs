//! Computes the figures of one conversation from the events that the caller may see.

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{Seq, SessionId};
use holdfast_shard_api::background::SourceError;
use holdfast_shard_api::{Principal, StaffRouter};
use holdfast_statistics::aggregate::{Breakdown, CenterVersions};
use holdfast_store::rows::ReadError;

use super::errors::unavailable;
use crate::policy::{Permission, Rights};

/// The figures as `principal` sees them, and the last event that they include.
pub async fn compute_breakdown(
    router: &dyn StaffRouter,
    principal: &Principal,
    session: SessionId,
) -> Result<(Breakdown, Seq), Problem> {
    let source = router.journals();
    let scan = source.scan(session).await.map_err(source_problem)?.ok_or(Code::NoSession)?;
    let state = &scan.state;
    let reader = state.reader_with_center(
        &source.center(),
        &principal.by,
        Rights::minimal(principal).may(Permission::ReadRestricted),
    )?;
    let created = source.center_version(state.config_version()).await.map_err(source_problem)?;
    let current = source.center();
    let versions = CenterVersions { at_creation: created.as_ref().unwrap_or(&current), current: &current };
    let figures =
        holdfast_statistics::streamed::breakdown(&scan, |event| reader.may_see(event), versions).await;
    Ok(figures.map_err(source_problem)?.ok_or(Code::NoSession)?)
}

fn source_problem(error: SourceError) -> Problem {
    match error {
        SourceError::Unavailable(reason) => unavailable(ReadError(reason)),
        SourceError::Unreadable(_) => {
            let detail = "The conversation is damaged, so its statistics cannot be computed.";
            Problem { detail: detail.into(), ..Code::Internal.into() }
        }
    }
}
