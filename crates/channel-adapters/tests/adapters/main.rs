//! Tests of the adapters, without a network.

mod fallbacks;
mod markdown;
mod meta;
mod properties;
mod providers;
mod push;
mod samples;
mod telegram;
