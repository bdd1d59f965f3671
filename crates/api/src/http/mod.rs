//! The parts of HTTP that need no state of the server: parsers for bodies and parameters, and limits on the
//! output. A parse error names the offending field.

pub mod address;
pub mod body;
pub mod boxed;
pub mod buffer;
pub mod download;
pub mod drain;
pub mod forward;
mod headers;
pub mod json_limits;
pub mod limiter;
pub(crate) mod mailbox;
pub mod meter;
pub mod multipart;
pub(crate) mod pacer;
pub(crate) mod paging;
pub mod params;
pub mod render;
mod surface;
pub mod unread;

#[cfg(test)]
mod tests;

pub use body::Body;
pub use headers::{REQUEST_ID, accepts_sse};
pub use params::Params;
pub use surface::Surface;
