//! Finds the interval rows that a walk by start time does not account for: those of conversations that started
//! before its first day, and those that their journal's summary does not list.

use std::collections::BTreeMap;

use bytes::Bytes;
use futures_util::{StreamExt, TryStreamExt, stream};
use holdfast_base::types::JournalId;
use holdfast_shard_api::background::SourceError;
use holdfast_store::rows::Rows;

use super::{Days, JOURNALS_PER_STEP, Position};
use crate::maintenance::derive::{CONCURRENT_JOURNALS, Reason, TargetJournal};
use crate::reports::{IntervalRow, Quarter};
use crate::rows::{Range, intervals};
use crate::stored::{interval_hash, read_summary};

/// The journals of the next such rows, and where to continue unless they are the last.
pub(super) async fn next_unaccounted(
    rows: &dyn Rows,
    days: Days,
    mut quarter: Quarter,
    mut from: Bytes,
) -> Result<(Vec<TargetJournal>, Option<Position>), SourceError> {
    let day = quarter.day();
    let empty = IntervalRow::default().encode();
    let mut found = BTreeMap::<JournalId, Vec<(Quarter, u64)>>::new();
    while quarter.day() == day && found.len() < JOURNALS_PER_STEP {
        let (page, rest) = Range { from, ..intervals::quarter_range(quarter) }.read_page(rows).await?;
        for row in page.iter().filter(|row| row.value != empty) {
            let journal = intervals::parse_journal(&row.clustering)?;
            found.entry(journal).or_default().push((quarter, interval_hash(&row.value)));
        }
        (quarter, from) = rest.map_or((quarter.next(), Bytes::new()), |rest| (quarter, rest.from));
    }
    let reads: Vec<_> =
        found.into_iter().map(|(id, hashes)| target_if_unaccounted(rows, days, id, hashes)).collect();
    let targets: Vec<_> = stream::iter(reads).buffered(CONCURRENT_JOURNALS).try_collect().await?;
    let next = (quarter.day() <= days.last).then_some(Position::Intervals(quarter, from));
    Ok((targets.into_iter().flatten().collect(), next))
}

async fn target_if_unaccounted(
    rows: &dyn Rows,
    days: Days,
    id: JournalId,
    hashes: Vec<(Quarter, u64)>,
) -> Result<Option<TargetJournal>, SourceError> {
    let summary = match read_summary(rows, &id).await {
        Err(SourceError::Unreadable(_)) => None,
        other => other?,
    };
    let is_accounted = summary.is_some_and(|summary| {
        let was_visited = matches!(id, JournalId::Agent(..)) || summary.first_day() >= Some(days.first);
        was_visited && hashes.iter().all(|(quarter, hash)| summary.interval_hashes.get(quarter) == Some(hash))
    });
    let quarters = hashes.into_iter().map(|(quarter, _)| quarter).collect();
    Ok((!is_accounted).then_some(TargetJournal { id, reason: Reason::Forced(quarters) }))
}
