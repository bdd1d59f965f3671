//! What all HTTP routes share: parsing of bodies and parameters, with errors that name the field; request
//! ids; and middleware.

pub mod address;
pub mod body;
#[doc(hidden)]
pub mod boxed;
pub mod buffer;
pub mod download;
pub mod forward;
pub mod ids;
pub mod json_limits;
pub mod layers;
#[doc(hidden)]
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
