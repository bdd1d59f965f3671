//! WebSocket frames in both directions, and the payloads of the SSE stream.

mod client;
mod server;

pub use client::{BoardPart, Frame, Op, StaffOp, Text};
pub use server::*;
