//! Tests of the adapters, without a network.

mod push;
