//! Limits of masking.

/// The owner keeps the unmasked text of this many messages per conversation in memory, for staff to view.
pub const UNMASKED_MESSAGES_MAX: usize = 32;
/// Milliseconds for which staff can see the unmasked text.
pub const UNMASKED_VISIBLE_MS: u64 = 900_000;
/// Maximum bytes of a custom masking pattern.
pub const MASK_PATTERN_BYTES: usize = 4_096;
