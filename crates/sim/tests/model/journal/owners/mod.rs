//! How ownership is assigned: across generations in `generations`, and within one in `map`.

mod generations;
mod map;

pub use map::{Entry, Log};
