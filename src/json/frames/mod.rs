//! WebSocket frames.

mod client;

pub use client::{Frame, Op, Word};
