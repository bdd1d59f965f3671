//! Injects faults into every statement with the proxy, and checks that the store reports each outcome
//! correctly and loses nothing. The servers themselves stay healthy.

mod checks_and_claims;
mod fixture;
pub mod node;
mod order;
mod pressure;
mod reads;
mod storm;
mod writes;
