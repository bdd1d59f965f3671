//! Tests of the adapters, without a network.
