//! Bounds of what is masked.

/// Messages of a conversation of which the owner remembers what was hidden in them, for staff.
pub const ORIGINALS: usize = 32;
/// Milliseconds for which it does.
pub const ORIGINAL_SHOWN: u64 = 900_000;
/// Bytes of a pattern for what is masked.
pub const MASK_PATTERN_BYTES: usize = 4_096;
