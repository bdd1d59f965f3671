//! Reads request bodies into memory, within a limit for each body and a budget for the whole process. The
//! listener times out bodies that stall.

use axum::body::{Body, BodyDataStream, Bytes, HttpBody as _};
use futures_util::{StreamExt as _, stream};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::RESEND_INTERVAL_MS;
use tokio::sync::{Semaphore, SemaphorePermit};

use super::meter;

/// This many bytes at the start of each body are exempt from the memory budgets, so that ordinary requests
/// still work while the budgets are exhausted.
pub const UNMETERED_BYTES: usize = 16 * 1024;

/// The memory budget for all buffered request bodies, in bytes.
pub static REQUEST_BODY_BUDGET: Semaphore = Semaphore::const_new(64 << 20);

/// Reads a whole body. A body that declares a length above the limit is rejected without being read.
///
/// # Errors
/// The body is too large or incomplete, or the budget is exhausted.
pub async fn read(body: Body, limit: usize) -> Result<Bytes, Problem> {
    let whole = Reader::new(body).finish(limit, &REQUEST_BODY_BUDGET).await?;
    whole.ok_or_else(|| Problem::too_large("body", limit as u64))
}

/// Reads a body incrementally, and buffers the received bytes in memory.
pub struct Reader {
    declared_len: Option<usize>,
    buffer: Buffer,
    /// Bytes that were received beyond the `size` that was passed to `fill`.
    surplus: Bytes,
    rest: BodyDataStream,
}

/// Buffered bytes, which hold their share of the memory budgets until they are dropped.
#[derive(Default)]
struct Buffer {
    data: Vec<u8>,
    permits: Vec<SemaphorePermit<'static>>,
}

impl AsRef<[u8]> for Buffer {
    fn as_ref(&self) -> &[u8] {
        &self.data
    }
}

impl Reader {
    /// Creates a reader without reading from the body.
    #[must_use]
    pub fn new(body: Body) -> Self {
        let declared_len = body.size_hint().exact().map(|bytes| usize::try_from(bytes).unwrap_or(usize::MAX));
        Self { declared_len, buffer: Buffer::default(), surplus: Bytes::new(), rest: body.into_data_stream() }
    }

    /// Reads until `size` bytes are in memory, and returns whether the whole body has been read.
    ///
    /// # Errors
    /// The body is incomplete, or the budget is exhausted.
    pub async fn fill(&mut self, size: usize, budget: &'static Semaphore) -> Result<bool, Problem> {
        loop {
            while self.surplus.is_empty() {
                let Some(chunk) = self.rest.next().await else { return Ok(true) };
                self.surplus = chunk.map_err(|_| Code::BodyIncomplete)?;
            }
            let wanted = size.saturating_sub(self.buffer.data.len());
            if wanted == 0 {
                return Ok(false);
            }
            let mut chunk = std::mem::take(&mut self.surplus);
            if chunk.len() > wanted {
                self.surplus = chunk.split_off(wanted);
            }
            self.buffer.append(&chunk, size.min(self.declared_len.unwrap_or(size)), budget)?;
        }
    }

    /// The whole body, or `None` if it is larger than `limit`.
    ///
    /// # Errors
    /// As for [`Self::fill`].
    pub async fn finish(
        mut self,
        limit: usize,
        budget: &'static Semaphore,
    ) -> Result<Option<Bytes>, Problem> {
        let fits =
            self.declared_len.is_none_or(|declared| declared <= limit) && self.fill(limit, budget).await?;
        Ok(fits.then(|| self.into_bytes()))
    }

    /// What has been read so far.
    #[must_use]
    pub fn bytes(&self) -> &[u8] {
        &self.buffer.data
    }

    /// The bytes that were read. They keep their share of the budget until they are dropped.
    #[must_use]
    pub fn into_bytes(self) -> Bytes {
        Bytes::from_owner(self.buffer)
    }

    /// Rebuilds the whole body: the buffered bytes come first, and the remainder is streamed.
    pub fn into_body(self) -> Body {
        let beginning = [Bytes::from_owner(self.buffer), self.surplus];
        Body::from_stream(stream::iter(beginning.map(Ok)).chain(self.rest))
    }
}

impl Buffer {
    /// Appends a chunk. The buffer grows only as bytes arrive, so a declared length alone reserves no memory.
    fn append(
        &mut self,
        chunk: &[u8],
        max_capacity: usize,
        budget: &'static Semaphore,
    ) -> Result<(), Problem> {
        let needed = self.data.len() + chunk.len();
        let capacity = self.data.capacity();
        if needed > capacity {
            let grown = needed.max(max_capacity.min(2 * capacity));
            let charge = grown.saturating_sub(capacity.max(UNMETERED_BYTES));
            if charge > 0 {
                self.permits.push(acquire(budget, charge)?);
            }
            self.data.reserve_exact(grown - self.data.len());
        }
        self.data.extend_from_slice(chunk);
        Ok(())
    }
}

/// Charges `bytes` to the budget for request bodies. Use this function for data that is built from a body,
/// such as parsed JSON. The charge lasts until the permit is dropped.
///
/// # Errors
/// The budget is exhausted.
pub fn reserve(bytes: usize) -> Result<SemaphorePermit<'static>, Problem> {
    acquire(&REQUEST_BODY_BUDGET, bytes.saturating_sub(UNMETERED_BYTES))
}

fn acquire(budget: &'static Semaphore, bytes: usize) -> Result<SemaphorePermit<'static>, Problem> {
    u32::try_from(bytes)
        .ok()
        .and_then(|bytes| budget.try_acquire_many(bytes).ok())
        .ok_or_else(|| meter::reject_as_busy("bodies", RESEND_INTERVAL_MS))
}
