//! Tests of the adapters, without a network.

mod fallbacks;
mod meta;
mod properties;
mod providers;
mod push;
mod samples;
mod telegram;
