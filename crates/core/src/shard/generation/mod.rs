//! The birth of a generation (protocol trace F8): each start of a single node, and each new Raft log, takes a number that
//! was never used, fences all that came before it, and only then reads or grants anything.

use std::ops::Range;

use bytes::Bytes;

use crate::store::codec::cluster::{Cluster, KEY};
use crate::store::journal::Unreadable;
use crate::store::rows::{FenceKey, FenceState, Rows, Slice, Swap, Table, WriteError};

/// Why a node may not start on this store.
#[derive(Debug, thiserror::Error)]
pub enum GenerationError {
    /// The store holds another number of shards.
    #[error(
        "the store was created with {stored} shards, but this node is configured for {wanted}; the number \
         cannot change, so set shards = {stored}"
    )]
    Shards {
        /// In the store.
        stored: u16,
        /// In the configuration.
        wanted: u16,
    },
    /// The store gave no certain answer.
    #[error("the outcome of the store operation is unknown: {0}")]
    Store(String),
    /// The row is of a later release or damaged.
    #[error(transparent)]
    Unreadable(#[from] Unreadable),
}

/// Takes the next generation; on return all earlier ones are fenced and it may read and grant.
///
/// # Errors
/// When the store gives no certain answer or belongs to a differently configured cluster. Nothing was granted then, and a
/// number that was taken is skipped for ever.
pub async fn generation(rows: &dyn Rows, shards: u16, secret: [u8; 32]) -> Result<Cluster, GenerationError> {
    let taken = begin(rows, shards, secret).await?;
    // Losing this race to a later generation is as good.
    finish(rows, &taken).await?;
    Ok(Cluster { fenced_below: taken.generation, ..taken })
}

/// The first half of a birth: takes the next generation and fences all earlier ones. It may read and grant nothing before
/// [`finish`]; until then everybody can see that it was begun only, and take the next one in its place.
///
/// # Errors
/// As for [`generation`].
pub async fn begin(rows: &dyn Rows, shards: u16, secret: [u8; 32]) -> Result<Cluster, GenerationError> {
    let mut known = read(rows).await?;
    loop {
        match take(rows, known, (shards, secret)).await? {
            Taken::Now(taken) => return fence(rows, taken).await,
            // Skipped numbers are fenced, too.
            Taken::Not(found) => known = found,
        }
    }
}

/// The same for one of many that must not all found: takes nothing (`None`) unless the row is still as it was `seen`.
///
/// # Errors
/// As for [`generation`].
pub async fn begin_after(
    rows: &dyn Rows,
    seen: Option<&Cluster>,
    (shards, secret): (u16, [u8; 32]),
) -> Result<Option<Cluster>, GenerationError> {
    let known = read(rows).await?;
    if known.as_ref().map(|(stored, _)| stored) != seen {
        return Ok(None);
    }
    match take(rows, known, (shards, secret)).await? {
        Taken::Now(taken) => fence(rows, taken).await.map(Some),
        Taken::Not(_) => Ok(None),
    }
}

/// The second half: from here on the generation may read and grant. False: a later one was taken meanwhile, and this one
/// must never do either.
///
/// # Errors
/// When the store gives no certain answer; finishing again is harmless.
pub async fn finish(rows: &dyn Rows, taken: &Cluster) -> Result<bool, GenerationError> {
    let (mut known, mut bytes) = (taken.clone(), taken.bytes());
    while known.generation == taken.generation && known.fenced_below < known.generation {
        let next = Cluster { fenced_below: known.generation, ..known };
        match rows.compare_and_set(Table::Cluster, key(), Some(bytes), next.bytes()).await {
            Ok(Swap::Won) => return Ok(true),
            Ok(Swap::Lost(Some(found))) => (known, bytes) = with_bytes(found)?,
            Ok(Swap::Lost(None)) => return Ok(false),
            Err(error) => return Err(GenerationError::Store(error.to_string())),
        }
    }
    Ok(known.generation == taken.generation)
}

/// Whether a generation that has a log is the one in force. The newest is, once it is finished; until then the one before is, unless
/// it was fenced already.
///
/// # Errors
/// When the store gives no certain answer; asking again is harmless.
pub async fn is_in_force(rows: &dyn Rows, generation: u32) -> Result<bool, GenerationError> {
    let Some((stored, _)) = read(rows).await? else { return Ok(false) };
    if generation == stored.generation {
        return finish(rows, &stored).await;
    }
    let look = rows.check_fence(FenceKey { generation, number: 0 }).await;
    let look = look.map_err(|e| GenerationError::Store(e.to_string()))?;
    Ok(generation == stored.fenced_below && look == FenceState::Clean)
}

/// The other half of what [`begin`] does.
async fn fence(rows: &dyn Rows, taken: Cluster) -> Result<Cluster, GenerationError> {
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

/// Lets the nodes found anew after a generation whose Raft logs are all lost: skips a number, so that everybody sees a birth
/// that was only begun. Changes nothing if that generation is not the newest, or was never founded. Gives the row as it is then.
///
/// It also rewrites the fences of all earlier generations, which a restored backup may lack.
///
/// # Errors
/// When the store gives no certain answer; asking again is harmless.
pub async fn abandon(rows: &dyn Rows, generation: u32) -> Result<Option<Cluster>, GenerationError> {
    let mut known = read(rows).await?;
    loop {
        let Some((stored, _)) = &known else { return Ok(None) };
        if stored.fenced_below == generation {
            fence_all(rows, 1..generation).await?;
        }
        if (stored.generation, stored.fenced_below) != (generation, generation) {
            return Ok(Some(stored.clone()));
        }
        let same = (stored.shards, stored.secret);
        match take(rows, known, same).await? {
            Taken::Now(skipped) => return Ok(Some(skipped)),
            Taken::Not(found) => known = found,
        }
    }
}

/// When the replication that quorums are made of may be noted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// Where none is noted yet.
    First,
    /// In any case: an operator says that everything was repaired under the new one.
    OnPurpose,
}

/// Notes what quorums are made of; a store where nobody was born yet is left as it is.
///
/// # Errors
/// When the store gives no certain answer; noting it again is harmless.
pub async fn note_replication(
    rows: &dyn Rows,
    replication: &str,
    change: Change,
) -> Result<(), GenerationError> {
    loop {
        let Some((stored, bytes)) = read(rows).await? else { return Ok(()) };
        let noted = stored.replication.as_deref();
        if noted == Some(replication) || (noted.is_some() && change == Change::First) {
            return Ok(());
        }
        let next = Cluster { replication: Some(replication.to_owned()), ..stored };
        match rows.compare_and_set(Table::Cluster, key(), Some(bytes), next.bytes()).await {
            Ok(Swap::Won) => return Ok(()),
            Ok(Swap::Lost(_)) => {}
            Err(error) => return Err(GenerationError::Store(error.to_string())),
        }
    }
}

/// The cluster's row; `None` before the first birth.
///
/// # Errors
/// When the store gives no answer, or the row is of a later release or damaged.
pub async fn stored(rows: &dyn Rows) -> Result<Option<Cluster>, GenerationError> {
    Ok(read(rows).await?.map(|(cluster, _)| cluster))
}

type Known = Option<(Cluster, Bytes)>;

/// What became of a claim.
enum Taken {
    Now(Cluster),
    /// The row as it is instead.
    Not(Known),
}

/// Claims the generation after a known one. What is compared with is the row as it was read, fields of a later release
/// included.
async fn take(
    rows: &dyn Rows,
    known: Known,
    (shards, secret): (u16, [u8; 32]),
) -> Result<Taken, GenerationError> {
    let next = match &known {
        None => Cluster { generation: 1, fenced_below: 0, shards, secret, replication: None },
        Some((stored, _)) if stored.shards != shards => {
            return Err(GenerationError::Shards { stored: stored.shards, wanted: shards });
        }
        Some((stored, _)) => Cluster { generation: stored.generation + 1, ..stored.clone() },
    };
    let expected = known.map(|(_, bytes)| bytes);
    match rows.compare_and_set(Table::Cluster, key(), expected, next.bytes()).await {
        Ok(Swap::Won) => Ok(Taken::Now(next)),
        Ok(Swap::Lost(found)) => Ok(Taken::Not(found.map(with_bytes).transpose()?)),
        // It may have been taken, and then nobody has it.
        Err(WriteError::Unknown(_)) => Ok(Taken::Not(read(rows).await?)),
        Err(refused @ WriteError::Refused(_)) => Err(GenerationError::Store(refused.to_string())),
    }
}

async fn read(rows: &dyn Rows) -> Result<Known, GenerationError> {
    let (partition, from) = key();
    let slice = Slice {
        table: Table::Cluster,
        partition,
        from,
        to: None,
        limit: 1,
        bytes: usize::MAX,
        reverse: false,
    };
    let page = rows.read(slice).await.map_err(|e| GenerationError::Store(e.to_string()))?;
    Ok(page.rows.into_iter().next().map(|row| with_bytes(row.value)).transpose()?)
}

fn with_bytes(bytes: Bytes) -> Result<(Cluster, Bytes), Unreadable> {
    Ok((Cluster::read(&bytes)?, bytes))
}

fn key() -> (Bytes, Bytes) {
    (Bytes::from_static(KEY.0), Bytes::from_static(KEY.1))
}

#[cfg(test)]
mod tests;
