//! Generations (trace F8). Each cluster bootstrap and each start of a single node takes an unused number by
//! compare-and-set, and fences all earlier ones. Only then may it read journals or assign shards.

use std::ops::Range;

use bytes::Bytes;
use holdfast_store::cluster_rows::{ClusterRow, ROW_KEY};
use holdfast_store::journal::Unreadable;
use holdfast_store::rows::{FenceKey, FenceState, Rows, Slice, SwapOutcome, Table, WriteError};

/// Why a node may not start on this store.
#[derive(Debug, thiserror::Error)]
pub enum GenerationError {
    #[error(
        "the store was created with {stored} shards, but this node is configured for {wanted}; the number \
         cannot change, so set shards = {stored}"
    )]
    ShardCountMismatch {
        /// In the store.
        stored: u16,
        /// In the configuration.
        wanted: u16,
    },
    /// A store operation failed, or its outcome is unknown.
    #[error("the outcome of the store operation is unknown: {0}")]
    Store(String),
    /// The cluster row is damaged, or was written by a later release.
    #[error(transparent)]
    Unreadable(#[from] Unreadable),
}

/// Takes the next generation and fences all earlier ones, after which the caller may read journals.
///
/// # Errors
/// The store failed, or has a different number of shards. If this call had already taken a generation number,
/// that number stays unused.
pub async fn start_generation(
    rows: &dyn Rows,
    shards: u16,
    secret: [u8; 32],
) -> Result<ClusterRow, GenerationError> {
    let taken = begin(rows, shards, secret).await?;
    // `finish` may safely return false: `begin` has fenced all earlier generations, even if a later
    // generation has since superseded this one.
    finish(rows, &taken).await?;
    Ok(ClusterRow { fenced_below: taken.generation, ..taken })
}

/// Step 1: takes the next generation and fences all earlier ones. The new generation must not be used before
/// [`finish`]. Until then, other nodes see it as incomplete, and may supersede it.
///
/// # Errors
/// As for [`start_generation`].
pub async fn begin(rows: &dyn Rows, shards: u16, secret: [u8; 32]) -> Result<ClusterRow, GenerationError> {
    let mut known = read(rows).await?;
    loop {
        match try_take_next(rows, known, shards, secret).await? {
            TakeOutcome::Taken(taken) => return fence_earlier(rows, taken).await,
            // Try the next number. Skipped ones are fenced too.
            TakeOutcome::Conflict(found) => known = found,
        }
    }
}

/// Like `begin`, but returns `None` if the cluster row no longer equals `seen`. Of several nodes that try to
/// bootstrap concurrently, at most one succeeds.
///
/// # Errors
/// As for [`start_generation`].
pub async fn begin_after(
    rows: &dyn Rows,
    seen: Option<&ClusterRow>,
    shards: u16,
    secret: [u8; 32],
) -> Result<Option<ClusterRow>, GenerationError> {
    let known = read(rows).await?;
    if known.as_ref().map(|(stored, _)| stored) != seen {
        return Ok(None);
    }
    match try_take_next(rows, known, shards, secret).await? {
        TakeOutcome::Taken(taken) => fence_earlier(rows, taken).await.map(Some),
        TakeOutcome::Conflict(_) => Ok(None),
    }
}

/// Step 2: marks the generation as usable. Returns false if a later one has superseded it, in which case it
/// must never be used.
///
/// # Errors
/// The store failed. It is safe to retry.
pub async fn finish(rows: &dyn Rows, taken: &ClusterRow) -> Result<bool, GenerationError> {
    let mut known = taken.clone();
    let mut bytes = taken.to_bytes();
    while known.generation == taken.generation && known.fenced_below < known.generation {
        let next = ClusterRow { fenced_below: known.generation, ..known };
        match rows.compare_and_set(Table::Cluster, key(), Some(bytes), next.to_bytes()).await {
            Ok(SwapOutcome::Won) => return Ok(true),
            Ok(SwapOutcome::Lost(Some(found))) => (known, bytes) = decode_row(found)?,
            Ok(SwapOutcome::Lost(None)) => return Ok(false),
            Err(error) => return Err(GenerationError::Store(error.to_string())),
        }
    }
    Ok(known.generation == taken.generation)
}

/// Whether the generation of an existing Raft log is still active. If it is the newest generation, this call
/// also marks it as finished. An older generation stays active only while its successor is incomplete and has
/// not fenced it.
///
/// # Errors
/// The store failed. It is safe to retry.
pub async fn is_active(rows: &dyn Rows, generation: u32) -> Result<bool, GenerationError> {
    let Some((stored, _)) = read(rows).await? else { return Ok(false) };
    if generation == stored.generation {
        return finish(rows, &stored).await;
    }
    let check = rows.check_fence(FenceKey { generation, number: 0 }).await;
    let check = check.map_err(|e| GenerationError::Store(e.to_string()))?;
    Ok(generation == stored.fenced_below && check == FenceState::Clean)
}

/// Fences the generations before `taken` that may not be fenced yet.
async fn fence_earlier(rows: &dyn Rows, taken: ClusterRow) -> Result<ClusterRow, GenerationError> {
    fence_all(rows, taken.fenced_below.max(1)..taken.generation).await?;
    Ok(taken)
}

async fn fence_all(rows: &dyn Rows, generations: Range<u32>) -> Result<(), GenerationError> {
    for generation in generations {
        // Number 0 stands for the whole generation, in every bucket.
        let fence = rows.fence(FenceKey { generation, number: 0 }).await;
        fence.map_err(|e| GenerationError::Store(e.to_string()))?;
    }
    Ok(())
}

/// Allows a new bootstrap after all Raft logs of `generation` were lost. It reserves the next generation
/// number but does not call [`finish`], so nodes see an incomplete generation and supersede it. The row is
/// left unchanged unless `generation` is the newest and is complete. Returns the resulting row.
///
/// It also rewrites the fences of all earlier generations, which a restored backup may lack.
///
/// # Errors
/// The store failed. It is safe to retry.
pub async fn abandon(rows: &dyn Rows, generation: u32) -> Result<Option<ClusterRow>, GenerationError> {
    let mut known = read(rows).await?;
    loop {
        let Some((stored, _)) = &known else { return Ok(None) };
        if stored.fenced_below == generation {
            fence_all(rows, 1..generation).await?;
        }
        if (stored.generation, stored.fenced_below) != (generation, generation) {
            return Ok(Some(stored.clone()));
        }
        let (shards, secret) = (stored.shard_count, stored.secret);
        match try_take_next(rows, known, shards, secret).await? {
            TakeOutcome::Taken(skipped) => return Ok(Some(skipped)),
            TakeOutcome::Conflict(found) => known = found,
        }
    }
}

/// When `record_replication` may write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteMode {
    IfUnset,
    /// Always: an operator confirms that the data was repaired under the new replication.
    Force,
}

/// Records the store's replication settings, on which quorums depend. Does nothing before the first
/// generation.
///
/// # Errors
/// The store failed. It is safe to retry.
pub async fn record_replication(
    rows: &dyn Rows,
    replication: &str,
    mode: WriteMode,
) -> Result<(), GenerationError> {
    loop {
        let Some((stored, bytes)) = read(rows).await? else { return Ok(()) };
        let noted = stored.replication.as_deref();
        if noted == Some(replication) || (noted.is_some() && mode == WriteMode::IfUnset) {
            return Ok(());
        }
        let next = ClusterRow { replication: Some(replication.to_owned()), ..stored };
        match rows.compare_and_set(Table::Cluster, key(), Some(bytes), next.to_bytes()).await {
            Ok(SwapOutcome::Won) => return Ok(()),
            Ok(SwapOutcome::Lost(_)) => {}
            Err(error) => return Err(GenerationError::Store(error.to_string())),
        }
    }
}

/// The cluster row, or `None` before the first generation.
///
/// # Errors
/// The store does not respond, or the row is damaged or has a newer version.
pub async fn read_cluster(rows: &dyn Rows) -> Result<Option<ClusterRow>, GenerationError> {
    Ok(read(rows).await?.map(|(cluster, _)| cluster))
}

type ReadClusterRow = Option<(ClusterRow, Bytes)>;

enum TakeOutcome {
    Taken(ClusterRow),
    /// The attempt failed, and this is the current row.
    Conflict(ReadClusterRow),
}

/// Tries to take the generation after `known`. It compares the row's original bytes, because re-encoding
/// would drop the fields of a later release.
async fn try_take_next(
    rows: &dyn Rows,
    known: ReadClusterRow,
    shard_count: u16,
    secret: [u8; 32],
) -> Result<TakeOutcome, GenerationError> {
    let next = match &known {
        None => ClusterRow { generation: 1, fenced_below: 0, shard_count, secret, replication: None },
        Some((stored, _)) if stored.shard_count != shard_count => {
            return Err(GenerationError::ShardCountMismatch {
                stored: stored.shard_count,
                wanted: shard_count,
            });
        }
        Some((stored, _)) => ClusterRow { generation: stored.generation + 1, ..stored.clone() },
    };
    let expected = known.map(|(_, bytes)| bytes);
    match rows.compare_and_set(Table::Cluster, key(), expected, next.to_bytes()).await {
        Ok(SwapOutcome::Won) => Ok(TakeOutcome::Taken(next)),
        Ok(SwapOutcome::Lost(found)) => Ok(TakeOutcome::Conflict(found.map(decode_row).transpose()?)),
        // This node must not use the generation number even if the row now contains it, because another node
        // may have written the same number.
        Err(WriteError::Unknown(_)) => Ok(TakeOutcome::Conflict(read(rows).await?)),
        Err(rejected @ WriteError::Rejected(_)) => Err(GenerationError::Store(rejected.to_string())),
    }
}

async fn read(rows: &dyn Rows) -> Result<ReadClusterRow, GenerationError> {
    let (partition, from) = key();
    let slice = Slice {
        table: Table::Cluster,
        partition,
        from,
        to: None,
        limit: 1,
        bytes_max: usize::MAX,
        reverse: false,
    };
    let page = rows.read(slice).await.map_err(|e| GenerationError::Store(e.to_string()))?;
    Ok(page.rows.into_iter().next().map(|row| decode_row(row.value)).transpose()?)
}

fn decode_row(bytes: Bytes) -> Result<(ClusterRow, Bytes), Unreadable> {
    Ok((ClusterRow::read(&bytes)?, bytes))
}

fn key() -> (Bytes, Bytes) {
    (Bytes::from_static(ROW_KEY.0), Bytes::from_static(ROW_KEY.1))
}

#[cfg(test)]
mod tests;
