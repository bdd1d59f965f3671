//! Runs the provider simulator.

fn main() {}
