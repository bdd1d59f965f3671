//! Tests of the adapters, without a network.

mod fallbacks;
mod meta;
mod properties;
mod push;
mod samples;
mod telegram;
