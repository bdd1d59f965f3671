//! Tests of the crate's public interface.

#[cfg(test)]
mod counting;
#[cfg(test)]
mod maintenance;
#[cfg(test)]
mod query;
