//! Who may own a shard: the generations of the map in `births`, the map of one generation in `map`. Never models what owners do.

mod births;
mod map;

pub use map::{Entry, Log};
