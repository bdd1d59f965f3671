//! The `load`, `check`, `corpus` and `drill` commands. They use only the public API, as any client does.
//!
//! Workspace dependencies: `drill-analysis`, `metrics`, `text` and `base`. Start at `load/`.

pub mod check;
mod clock;
pub mod corpus;
pub mod drill;
pub mod history;
pub mod load;
