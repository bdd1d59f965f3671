//! A deterministic simulation of a whole cluster. Sessions, agents, routing, journals, workers and membership
//! are production code; the clock, network, store and Raft log are simulated. Clients retry through injected
//! faults, and an oracle checks everything that they observe.
//!
//! `cargo xtask sim --seed 7` reproduces a seed and prints its last events. `cargo xtask sim --seeds 1000`
//! runs more seeds.
//!
//! | Module | Purpose |
//! |---|---|
//! | `gate` | The tests with random faults |
//! | `sites` | Scripted tests of nine nodes in three sites |
//! | `slow` | Scripted tests of slow and flapping nodes |
//! | `world` | The executor, clock and random numbers |
//! | `store` | An unreliable store with three replicas |
//! | `log` | The ownership log |
//! | `net` | The network between nodes |
//! | `cluster` | Nodes and fault injection |
//! | `people` | Clients: customers, agents and followers |
//! | `oracle` | The invariants, one per file |
//! | `breaks` | Protocol mutations that must be detected |

mod breaks;
mod cluster;
mod coverage;
mod gate;
mod log;
mod net;
mod oracle;
mod people;
mod run;
mod sites;
mod slow;
mod store;
mod world;
