//! Tests of the peer port's public API, on loopback.

#![expect(clippy::unwrap_used, reason = "test helpers report failures by panicking")]

mod calls;
mod detector;
mod edges;
mod encryption;
mod hello;
mod outages;
mod pipes;
mod pool;
mod streams;
mod support;
mod tls;
mod watched;
