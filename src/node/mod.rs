//! The process: configuration, listeners, logging, lifecycle and command line. It assembles the other modules
//! and contains no chat logic.

pub mod addresses;
pub mod assembly;
pub mod backend;
pub mod cli;
pub mod config;
mod encryption;
pub mod exit;
mod file_modes;
pub mod lifecycle;
pub mod listeners;
pub mod logs;
pub mod ops;
#[cfg(test)]
mod temporary_store;
