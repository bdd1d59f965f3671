//! The sections that decide when and where customers wait.

pub mod hours;
pub mod queue;
