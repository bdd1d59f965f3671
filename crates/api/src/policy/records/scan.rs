//! Reads a conversation's stored events to check a filter or a text query against them.

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::SessionId;
use holdfast_domain::session::event::{DeadlineKind, Event, EventKind};
use holdfast_search::indexer::scan_excerpts;
use holdfast_search::{Excerpts, Query};
use holdfast_shard_api::background::SourceError;
use holdfast_shard_api::{Principal, StaffRouter};

use crate::policy::{Permission, Rights};

/// Whether a conversation missed a deadline that the filter names.
pub async fn has_missed(
    router: &dyn StaffRouter,
    session: SessionId,
    kind: DeadlineKind,
) -> Result<bool, Problem> {
    let Some(scan) = skip_unreadable(router.journals().scan(session).await)? else { return Ok(false) };
    let is_match =
        |event: &Event| matches!(&event.kind, EventKind::ReplyDeadlineMissed(it) if it.kind == kind);
    let mut has_missed = false;
    skip_unreadable(scan.for_each(|event| has_missed |= is_match(event)).await.map(Some))?;
    Ok(has_missed)
}

pub(crate) fn skip_unreadable<T>(read: Result<Option<T>, SourceError>) -> Result<Option<T>, Problem> {
    match read {
        Ok(found) => Ok(found),
        // One damaged conversation must not fail every search that it matches.
        Err(SourceError::Unreadable(_)) => Ok(None),
        Err(SourceError::Unavailable(_)) => Err(Code::Unknown.into()),
    }
}

/// Where a query matches the text that the caller may read; `None` unless all of the query does.
pub async fn excerpts(
    router: &dyn StaffRouter,
    principal: &Principal,
    session: SessionId,
    query: &Query,
) -> Result<Option<Excerpts>, Problem> {
    // Unlike a request to its owner, a scan does not load a dormant conversation into memory.
    let source = router.journals();
    let Some(scan) = skip_unreadable(source.scan(session).await)? else { return Ok(None) };
    let is_in_unit = principal.units.iter().any(|unit| unit == scan.state.unit());
    let reader = scan.state.reader_with_center(
        &source.center(),
        &principal.by,
        Rights::minimal(principal).may(Permission::ReadRestricted),
    );
    // A match would reveal what is masked for a bot.
    let Some(reader) = reader.ok().filter(|reader| is_in_unit && !reader.is_bot()) else { return Ok(None) };
    skip_unreadable(scan_excerpts(&*source, &scan, reader, query.clone()).await)
}
