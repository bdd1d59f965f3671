//! The simulated calendar. libfaketime reads an offset from a file, and adds it to the wall clock of the
//! nodes and the provider simulator. Their monotonic clocks, and Cassandra, stay in real time.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicU32, AtomicU64};
use std::time::Duration;

use anyhow::Context as _;

use super::stdout_of;
use crate::drill::scene::clock::unix_now;

pub const DAY_SECS: u64 = 86_400;
/// How long the nodes need to adopt a clock change. libfaketime rereads the file within two seconds, and a
/// node accepts the jump five seconds later.
pub const CLOCK_ADOPTION_TIME: Duration = Duration::from_millis(7_500);
/// The name and UTC start hour of each shift. Each shift has its own service, and they work on alternate
/// days, so one of the two services is closed each day.
const SHIFTS: [(&str, u64); 2] = [("late", 18), ("early", 10)];

/// The shift that works on a day.
pub fn shift(day: u32) -> &'static str {
    SHIFTS[day as usize % 2].0
}

pub fn real_unix_secs() -> u64 {
    unix_now() / 1_000_000
}

pub struct Clock {
    /// The environment of a process that follows this clock.
    pub env: Vec<(&'static str, String)>,
    pub real_start_secs: u64,
    file: PathBuf,
    /// The start of day 0, on which the history is preloaded.
    day_zero_secs: u64,
    day: AtomicU32,
    offset_secs: AtomicU64,
}

impl Clock {
    pub fn start(home: &Path) -> anyhow::Result<Self> {
        let debian = format!("/usr/lib/{}-linux-gnu", std::env::consts::ARCH);
        let paths =
            [&debian, "/usr/lib64", "/usr/lib"].map(|folder| format!("{folder}/faketime/libfaketimeMT.so.1"));
        let library = paths.into_iter().find(|path| Path::new(path).exists());
        let file = home.join("clock");
        let mut variables = vec![
            ("LD_PRELOAD", library.context("the soak test needs libfaketime (package libfaketime)")?),
            ("FAKETIME_TIMESTAMP_FILE", file.display().to_string()),
        ];
        let ones = ["FAKETIME_CACHE_DURATION", "FAKETIME_DONT_FAKE_MONOTONIC", "NO_FAKE_STAT"];
        variables.extend(ones.map(|name| (name, "1".to_owned())));
        let midnight = real_unix_secs().next_multiple_of(DAY_SECS);
        let clock = Self {
            env: variables,
            real_start_secs: real_unix_secs(),
            file,
            day_zero_secs: midnight,
            day: 0.into(),
            offset_secs: 0.into(),
        };
        clock.set_to_day(0)?;
        Ok(clock)
    }

    /// Sets the clock to the start of the shift on `day`.
    pub fn set_to_day(&self, day: u32) -> anyhow::Result<()> {
        let offset = self.day_zero_secs + u64::from(day) * DAY_SECS + SHIFTS[day as usize % 2].1 * 3_600
            - real_unix_secs();
        let next = self.file.with_extension("next");
        std::fs::write(&next, format!("+{offset}\n"))?;
        std::fs::rename(next, &self.file)?;
        self.day.store(day, Relaxed);
        self.offset_secs.store(offset, Relaxed);
        Ok(())
    }

    pub fn day(&self) -> u32 {
        self.day.load(Relaxed)
    }

    /// The simulated Unix time in seconds.
    pub fn now(&self) -> u64 {
        real_unix_secs() + self.offset_secs.load(Relaxed)
    }

    /// The UTC date of a simulated day. Days in the preloaded history have negative numbers.
    pub fn date(&self, day: impl Into<i64>) -> anyhow::Result<String> {
        format_time(self.day_zero_secs.saturating_add_signed(day.into() * DAY_SECS as i64), "+%F")
    }
}

/// Unlinks the shared memory and semaphore that libfaketime creates for the children of process `pid`. A
/// killed process would leave them behind, and a later process with the same pid could not start.
pub fn unlink_shared_memory(pid: u32) {
    for name in ["faketime_shm", "sem.faketime_sem"] {
        // It may be unlinked already.
        let _ = std::fs::remove_file(format!("/dev/shm/{name}_{pid}"));
    }
}

/// Formats a Unix time with an option of `date`.
pub fn format_time(time: u64, option: &str) -> anyhow::Result<String> {
    Ok(stdout_of(Command::new("date").args(["-u", "-d", &format!("@{time}"), option]))?.trim().to_owned())
}
