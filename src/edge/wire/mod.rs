//! The wire's own words: how events, answers and requests look as JSON. Domain types are not serializable, so that a
//! rename inside never changes the API. Never decides anything.

pub mod acts;
pub mod answer;
pub mod bodies;
pub mod event;
pub mod frame;
pub mod words;

use crate::edge::refusals::Problem;
use crate::json::Malformed;
pub use crate::json::{content, time};

impl From<Malformed> for Problem {
    fn from(error: Malformed) -> Self {
        Self::malformed(error.field, error.detail)
    }
}

#[cfg(test)]
mod tests;
