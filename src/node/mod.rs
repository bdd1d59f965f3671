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
mod replay;
#[cfg(test)]
mod temporary_store;

/// The fuzz target for the CSV file of `holdfast routing replay`.
pub fn fuzz_replay_file(bytes: &[u8]) {
    drop(replay::spreadsheet::read(&String::from_utf8_lossy(bytes), None));
}
