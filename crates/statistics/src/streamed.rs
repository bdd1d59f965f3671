//! Aggregates a conversation of any size, in two passes over its events.

use holdfast_base::types::Seq;
use holdfast_domain::session::event::Event;
use holdfast_shard_api::background::{Scan, SourceError};

use crate::aggregate::{Breakdown, CenterVersions, Prescan, Tracked, new_tracker};

/// The figures of the selected events, and the last of them. `None` unless they start with `Created`.
pub async fn breakdown(
    scan: &Scan,
    is_selected: impl Fn(&Event) -> bool,
    versions: CenterVersions<'_>,
) -> Result<Option<(Breakdown, Seq)>, SourceError> {
    Ok(track(scan, is_selected, versions).await?.map(|((breakdown, _), last)| (breakdown, last)))
}

pub(crate) async fn track(
    scan: &Scan,
    is_selected: impl Fn(&Event) -> bool,
    versions: CenterVersions<'_>,
) -> Result<Option<(Tracked, Seq)>, SourceError> {
    let mut names = Prescan::default();
    let mut last = Seq(0);
    let collect = |event: &Event| {
        if is_selected(event) {
            names.collect(event);
            last = event.seq;
        }
    };
    scan.for_each(collect).await?;
    let Some(mut tracker) = new_tracker(scan.state.id(), &names, versions) else { return Ok(None) };
    let apply = |event: &Event| {
        if is_selected(event) {
            tracker.apply(event);
        }
    };
    scan.for_each(apply).await?;
    Ok(Some((tracker.into_figures(), last)))
}
