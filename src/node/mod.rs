//! A process: its configuration, listeners, logs, life and command line. Puts the other modules together and never knows
//! chat.

pub mod addresses;
pub mod assembly;
pub mod backend;
pub mod cli;
pub mod config;
pub mod exit;
pub mod lifecycle;
pub mod listeners;
pub mod logs;
pub mod ops;
mod replay;
#[cfg(test)]
mod temporary_store;
