//! Runs libFuzzer on the fuzz target that `HOLDFAST_FUZZ` names. `cargo xtask fuzz` builds and starts this
//! program. This crate is outside the workspace, because the crate must be built with coverage
//! instrumentation.

#![no_main]

#[path = "../readers/mod.rs"]
mod readers;

use std::sync::LazyLock;

static READER: LazyLock<readers::FuzzTarget> = LazyLock::new(|| {
    let wanted = std::env::var("HOLDFAST_FUZZ").unwrap_or_default();
    let names = || readers::all().map(|(name, _)| name).collect::<Vec<_>>().join(" ");
    let found = readers::all().find(|(name, _)| *name == wanted);
    found.unwrap_or_else(|| panic!("HOLDFAST_FUZZ must be one of: {}", names())).1
});

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| READER(bytes));
