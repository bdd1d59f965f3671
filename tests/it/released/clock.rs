//! Sets a node's clock back to the time of a recording, so that nothing in its data ever expires.

use std::path::{Path, PathBuf};

use crate::support::node::NodePlan;

pub fn libfaketime_path() -> Option<PathBuf> {
    let debian = format!("/usr/lib/{}-linux-gnu", std::env::consts::ARCH);
    let folders = [debian.as_str(), "/usr/lib64", "/usr/lib", "/usr/local/lib"].map(PathBuf::from);
    folders.iter().map(|folder| folder.join("faketime/libfaketimeMT.so.1")).find(|path| path.exists())
}

/// Starts the clock just after the last write to the unpacked store. Without libfaketime, it shows today.
pub fn with_rewound_clock(plan: NodePlan) -> NodePlan {
    clock_env(&plan.data_dir(), 2).iter().fold(plan, |plan, (name, value)| plan.env(name, value))
}

/// The environment of a process whose clock starts this many seconds after that write.
pub fn clock_env(data: &Path, seconds: i64) -> Vec<(&'static str, String)> {
    let written = data.join("store.log").metadata().and_then(|file| file.modified());
    let written = jiff::Timestamp::try_from(written.expect("an unpacked store")).expect("a time");
    clock_env_at(written.as_second() + seconds)
}

/// The environment of a process whose clock starts at this Unix time.
pub fn clock_env_at(second: i64) -> Vec<(&'static str, String)> {
    let Some(library) = libfaketime_path() else { return Vec::new() };
    let offset = second - jiff::Timestamp::now().as_second();
    vec![
        ("LD_PRELOAD", library.display().to_string()),
        ("FAKETIME", format!("{offset:+}")),
        ("FAKETIME_DONT_FAKE_MONOTONIC", "1".to_owned()),
        ("NO_FAKE_STAT", "1".to_owned()),
    ]
}
