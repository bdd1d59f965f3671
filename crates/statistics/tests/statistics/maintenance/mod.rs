//! The maintenance task and the core's ports for it, on a store in memory and a simulated clock.

mod erasure;
mod export;
mod interrupted;
mod partitions;
mod ports;
mod repair;
mod world;
