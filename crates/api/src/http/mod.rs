//! Code that all HTTP routes share: middleware, request ids, and parsers for bodies and parameters. A parse
//! error names the offending field.

pub mod address;
pub mod body;
pub mod boxed;
pub mod buffer;
pub mod download;
pub mod forward;
pub mod ids;
pub mod json_limits;
pub mod layers;
pub mod limiter;
pub mod meter;
pub mod params;
pub mod unread;

#[cfg(test)]
mod tests;

pub use address::Address;
pub use body::Body;
pub use ids::Key;
pub use layers::wants_stream;
pub use params::Params;
