//! A whole cluster from one seed: real sessions, agents, routing, journals, workers, routers and tenures; a simulated clock,
//! network, store and log; faults, and people who ask again until they are answered. An oracle looks at every step.
//!
//! `cargo xtask sim --seed 7` repeats a seed and prints what happened last; `cargo xtask sim --seeds 1000` plays more of them.
//!
//! | module | what it is |
//! |---|---|
//! | `gate` | the tests |
//! | `sites` | scripted tests of nine nodes in three sites |
//! | `world` | seed, clock, order of tasks, lives of processes |
//! | `store` | a quorum store that does its worst |
//! | `log` | the agreement on the map, behind the product's own `apply` |
//! | `net` | the way between nodes |
//! | `cluster` | nodes, and what happens to them |
//! | `people` | customers, agents, followers |
//! | `oracle` | one invariant a file |
//! | `breaks` | mutations of the protocol that must be found |

mod breaks;
mod cluster;
mod gate;
mod log;
mod met;
mod net;
mod oracle;
mod people;
mod run;
mod sites;
mod store;
mod world;
