//! Test doubles of [`super::Rows`], behind the feature `test-util`.

mod faulty;
mod memory;

pub use faulty::{Fault, FaultyRows};
pub use memory::MemoryRows;

/// See [`super::tie_break`].
pub(super) static REVERSE_TIES: std::sync::LazyLock<bool> =
    std::sync::LazyLock::new(|| std::env::var_os("HOLDFAST_REVERSE_TIES").is_some());
