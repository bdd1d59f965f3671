//! Sets a node's clock back to the time of a recording, so that nothing in its data ever expires.

use std::path::{Path, PathBuf};

use crate::support::node::Plan;

/// Where libfaketime is installed.
pub fn library() -> Option<PathBuf> {
    let debian = format!("/usr/lib/{}-linux-gnu", std::env::consts::ARCH);
    let folders = [debian.as_str(), "/usr/lib64", "/usr/lib", "/usr/local/lib"].map(PathBuf::from);
    folders.iter().map(|folder| folder.join("faketime/libfaketimeMT.so.1")).find(|path| path.exists())
}

/// Starts the clock just after the last write to the unpacked store. Without libfaketime, it shows today.
pub fn rewind(plan: Plan) -> Plan {
    variables(&plan.data(), 2).iter().fold(plan, |plan, (name, value)| plan.set(name, value))
}

/// The environment of a process whose clock starts this many seconds after that write.
pub fn variables(data: &Path, seconds: i64) -> Vec<(&'static str, String)> {
    let written = data.join("store.log").metadata().and_then(|file| file.modified());
    let written = jiff::Timestamp::try_from(written.expect("an unpacked store")).expect("a time");
    starting_at(written.as_second() + seconds)
}

/// The environment of a process whose clock starts at this Unix time.
pub fn starting_at(second: i64) -> Vec<(&'static str, String)> {
    let Some(library) = library() else { return Vec::new() };
    let offset = second - jiff::Timestamp::now().as_second();
    vec![
        ("LD_PRELOAD", library.display().to_string()),
        ("FAKETIME", format!("{offset:+}")),
        ("FAKETIME_DONT_FAKE_MONOTONIC", "1".to_owned()),
        ("NO_FAKE_STAT", "1".to_owned()),
    ]
}
