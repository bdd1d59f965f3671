//! Tests of the crate's public interface.

#[cfg(test)]
mod local;
#[cfg(test)]
mod metrics;
#[cfg(test)]
mod table;
#[cfg(test)]
mod vectors;
