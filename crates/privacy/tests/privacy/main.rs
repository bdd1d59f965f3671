//! Tests of holds, erasure requests and retention, on real shards with a simulated clock.

#[cfg(test)]
mod certificates;
#[cfg(test)]
mod holds;
#[cfg(test)]
mod races;
#[cfg(test)]
mod replay;
#[cfg(test)]
mod requests;
#[cfg(test)]
mod retention;
#[cfg(test)]
mod world;
