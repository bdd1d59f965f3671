//! The formats that keys choose from. A format that only one key needs is defined beside that key.

mod collections;
mod numbers;
mod secrets;
mod tables;
mod texts;

pub use collections::{List, Map, NonEmpty, or_default, sorted};
pub use numbers::{Duration, DurationOrWord, Flag, HOUR_MS, Integer, MINUTE_MS, SECOND_MS, Size};
pub use secrets::{secret, trim_secret};
pub use tables::{TableList, named, nested, read_items, read_named};
pub use texts::{Choice, CodeList, Localized, Reference, Scalar, TITLE, Text, Translatable, Verbatim};
