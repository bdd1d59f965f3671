//! The `holdfast` binary: sets up the process, and then runs the given command.

#[cfg(all(target_os = "linux", target_env = "gnu"))]
mod resolver;

use std::process::ExitCode;

use clap::Parser as _;
use holdfast::cli::{self, Cli};

/// mimalloc needs less memory per idle connection than the system allocator.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    #[cfg(all(target_os = "linux", target_env = "gnu"))]
    if cfg!(target_feature = "crt-static") {
        resolver::use_built_in_lookups();
    }
    let installed = rustls::crypto::aws_lc_rs::default_provider().install_default();
    debug_assert!(installed.is_ok(), "expected no crypto provider before main");
    // A panic's message may quote customer text, so only the panic's location is logged.
    std::panic::set_hook(Box::new(|panic| {
        let location = panic.location().map_or_else(String::new, ToString::to_string);
        eprintln!("holdfast: panic at {location}");
        tracing::error!(error = %location, "a task panicked");
    }));
    cli::run(Cli::parse().command, holdfast::startup::builder_for)
}
