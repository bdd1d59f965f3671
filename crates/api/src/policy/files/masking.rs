//! Masks a text file while it streams to the file store, so that its numbers are never stored.

use std::sync::Arc;

use axum::body::Bytes;
use holdfast_api_types::errors::Problem;
use holdfast_text::masking::Masks;

use crate::policy::ApiState;

/// The bytes that are masked at a time.
const BLOCK_BYTES: usize = 64 * 1024;
/// The bytes on each side of a block that are read with it, because a number or its label may cross its edge.
const CONTEXT_BYTES: usize = 1024;

/// The received bytes of a file that are not yet written.
pub(super) struct MaskingBuffer {
    /// `None` once the file is known to need no masking.
    masks: Option<Arc<Masks>>,
    unmasked: Vec<u8>,
    /// How many bytes at the start of `unmasked` are already written, and are kept as context.
    context_bytes: usize,
}

impl MaskingBuffer {
    pub(super) fn new(masks: Masks) -> Self {
        Self { masks: (!masks.is_empty()).then(|| Arc::new(masks)), unmasked: Vec::new(), context_bytes: 0 }
    }

    /// Takes the next chunk, or `None` at the end, and returns the bytes to write. `is_text` is `None` while
    /// the file's type is unknown.
    pub(super) async fn push(
        &mut self,
        state: &ApiState,
        chunk: Option<Bytes>,
        is_text: Option<bool>,
    ) -> Result<Bytes, Problem> {
        let Some(masks) = self.masks.clone() else { return Ok(chunk.unwrap_or_default()) };
        let is_last = chunk.is_none();
        self.unmasked.extend_from_slice(&chunk.unwrap_or_default());
        if is_text == Some(false) {
            self.masks = None;
            return Ok(std::mem::take(&mut self.unmasked).into());
        }
        let mut masked = Vec::new();
        let length = self.unmasked.len();
        while self.context_bytes < length
            && (is_last || self.context_bytes + BLOCK_BYTES + CONTEXT_BYTES <= length)
        {
            let (start, end) = (self.context_bytes, length.min(self.context_bytes + BLOCK_BYTES));
            let from = start.saturating_sub(CONTEXT_BYTES);
            let mut window = self.unmasked[from..length.min(end + CONTEXT_BYTES)].to_vec();
            let masks = Arc::clone(&masks);
            let work = move || {
                masks.overwrite(&mut window);
                window
            };
            masked.extend_from_slice(&state.run_blocking(work).await?[start - from..end - from]);
            self.context_bytes = end;
        }
        let obsolete = self.context_bytes.saturating_sub(CONTEXT_BYTES);
        self.unmasked.drain(..obsolete);
        self.context_bytes -= obsolete;
        Ok(masked.into())
    }
}
