//! Finds optional programs, so that `cargo test` passes on a machine that has only Rust and a C compiler.

use std::io::Write as _;

/// Whether the program is on the `PATH`. If not, prints that the calling test skips the steps that need it.
pub fn is_available(program: &str) -> bool {
    let is_found = crate::step::is_installed(program);
    if !is_found {
        let thread = std::thread::current();
        let notice = format!("!!! SKIPPED: {}: {program} is missing\n", thread.name().unwrap_or("a test"));
        // `cargo test` hides what a passing test prints with `eprintln!`.
        let _ = std::io::stderr().write_all(notice.as_bytes());
    }
    is_found
}
