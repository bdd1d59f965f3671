//! Tests of the audit log, on a store in memory and a simulated clock.

#[cfg(test)]
mod maintenance;
#[cfg(test)]
mod query;
#[cfg(test)]
mod support;
#[cfg(test)]
mod writing;
