//! Test doubles of [`super::Rows`], behind the feature `test-util`.

mod faulty;
mod memory;

pub use faulty::{Fault, Faulty};
pub use memory::Memory;
