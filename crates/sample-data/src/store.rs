//! Writes a history to a store.
//!
//! The plan is stored first. It marks the store as holding sample data, and an interrupted run is repeated
//! with the same plan, so it writes the same rows again instead of a second history.

use std::time::Duration;

use bytes::Bytes;
use holdfast_runtime::Runtime;
use holdfast_store::contacts::Hasher;
use holdfast_store::reading;
use holdfast_store::rows::{Batch, ReadError, Rows, SwapOutcome, Table, WriteError, WriteRejection};

use crate::configuration::configuration;
use crate::simulation::Simulation;
use crate::{Plan, SampleError, text};

const PLAN_PARTITION: Bytes = Bytes::from_static(b"sample");
const BATCH_ROWS: usize = 1_000;
/// Attempts to write one batch, which together last about a minute.
const WRITE_ATTEMPTS_MAX: u32 = 600;
const RETRY_AFTER: Duration = Duration::from_millis(100);

/// Numbers of conversations.
#[derive(Clone, Copy, Debug)]
pub struct Progress {
    pub stored: u64,
    pub total: u64,
}

/// A stored history.
#[derive(Clone, Debug)]
pub struct StoredHistory {
    /// The configuration that the caller must apply as the store's first version.
    pub center_toml: String,
    pub conversations: u64,
    /// Generated acts that a state machine rejected, as it would reject a late act of a real client.
    pub rejected_acts: u64,
}

/// Generates and stores a history. The store must have no configuration yet, and `secret` is the cluster's.
/// `progress` is called after each batch.
pub async fn fill_history(
    rows: &dyn Rows,
    runtime: &dyn Runtime,
    secret: &[u8; 32],
    plan: Plan,
    mut progress: impl FnMut(Progress) + Send,
) -> Result<StoredHistory, SampleError> {
    let plan = store_plan(rows, plan).await?;
    let ((text, center), languages) = (configuration(plan)?, text::languages()?);
    let mut simulation = Simulation::new(plan, &center, &languages, Hasher::new(secret))?;
    let mut mutations = simulation.next_rows(BATCH_ROWS)?;
    while !mutations.is_empty() {
        let batch = Batch { mutations };
        let finished = simulation.finished_count();
        // The store writes this batch while the next one is generated.
        let pending = rows.write(batch.clone());
        mutations = simulation.next_rows(BATCH_ROWS)?;
        let mut result = pending.await;
        for _ in 1..WRITE_ATTEMPTS_MAX {
            if !matches!(result, Err(WriteError::Unknown(_) | WriteError::Rejected(WriteRejection::Busy))) {
                break;
            }
            runtime.sleep(RETRY_AFTER).await;
            result = rows.write(batch.clone()).await;
        }
        result?;
        progress(Progress { stored: finished, total: plan.conversations });
    }
    Ok(StoredHistory {
        center_toml: text,
        conversations: simulation.finished_count(),
        rejected_acts: simulation.rejected_count(),
    })
}

/// Whether the store holds sample data.
pub async fn has_sample_data(rows: &dyn Rows) -> Result<bool, ReadError> {
    Ok(!reading::partition(rows, Table::Config, PLAN_PARTITION, Bytes::new()).await?.is_empty())
}

/// Returns the plan of an earlier or concurrent run, if there is one.
async fn store_plan(rows: &dyn Rows, plan: Plan) -> Result<Plan, SampleError> {
    let key = (PLAN_PARTITION, Bytes::from_static(b"plan"));
    match rows.compare_and_set(Table::Config, key, None, plan.to_bytes().into()).await? {
        SwapOutcome::Won => Ok(plan),
        SwapOutcome::Lost(stored) => stored.and_then(|stored| Plan::from_bytes(&stored)).ok_or_else(|| {
            ReadError("the stored plan of the sample data cannot be decoded".to_owned()).into()
        }),
    }
}
