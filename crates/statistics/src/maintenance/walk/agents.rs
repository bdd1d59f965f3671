//! Finds agents' working days by time. They are in no list, but their runs are numbered in order.

use bytes::Bytes;
use holdfast_base::types::{AgentId, JournalId};
use holdfast_domain::agent::AgentDay;
use holdfast_domain::stored::decode_agent;
use holdfast_shard_api::background::{JournalSource, SourceError};
use holdfast_store::journal::keys;
use holdfast_store::journal::record::{RecordHead, part_key};
use holdfast_store::reading::first_failing_run;
use holdfast_store::rows::{ReadError, Rows, Slice, Table};

use super::{Days, Position};

/// Working days per step. One has up to 96 interval rows.
const AGENT_DAYS_PER_STEP: usize = 100;
/// Agents per step. Each takes about 40 small reads.
const AGENTS_PER_STEP: usize = 25;

/// The next journals that may overlap `days`, and where to continue unless they are the last.
pub(super) async fn next_agent_days(
    source: &dyn JournalSource,
    days: Days,
    from_agent: &AgentId,
    from_run: u32,
) -> Result<(Vec<JournalId>, Option<Position>), SourceError> {
    let rows = &*source.rows();
    let agents = source.agents().await?.split_off(from_agent);
    let mut journals = Vec::new();
    for (visited, agent) in agents.into_iter().enumerate() {
        if visited == AGENTS_PER_STEP {
            return Ok((journals, Some(Position::Agents(agent, 1))));
        }
        let from = if agent == *from_agent { from_run } else { 1 };
        let ends_before = |day: Option<AgentDay>| day.is_some_and(|day| day.last_event_at() < days.start());
        let first = first_run_unless(rows, &agent, from, ends_before).await?;
        let ends_within = |day: Option<AgentDay>| day.is_none_or(|day| day.last_event_at() < days.end());
        let last = first_run_unless(rows, &agent, first, ends_within).await?;
        for run in first..=last {
            if journals.len() == AGENT_DAYS_PER_STEP {
                return Ok((journals, Some(Position::Agents(agent, run))));
            }
            journals.push(JournalId::Agent(agent.clone(), run));
        }
    }
    Ok((journals, None))
}

/// The first run from `from` on that has no record or fails the test. The test gets `None` for a record that
/// cannot be decoded. Erased runs, which are the oldest, pass it.
async fn first_run_unless(
    rows: &dyn Rows,
    agent: &AgentId,
    from: u32,
    should_skip: impl Fn(Option<AgentDay>) -> bool,
) -> Result<u32, ReadError> {
    let should_skip = &should_skip;
    let passes = move |run: u32| async move {
        let slice = Slice {
            table: Table::Records,
            partition: keys::journal(&JournalId::Agent(agent.clone(), run)).into(),
            from: Bytes::new(),
            to: Some(part_key(1)),
            limit: 1,
            bytes_max: usize::MAX,
            reverse: false,
        };
        let record = rows.read(slice).await?.rows.pop();
        let decode = |value: &[u8]| decode_agent(&RecordHead::read(value).ok()?.state).ok();
        Ok::<_, ReadError>(
            record.is_some_and(|row| row.clustering.is_empty() || should_skip(decode(&row.value))),
        )
    };
    first_failing_run(from, passes).await
}
