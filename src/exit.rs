//! The exit codes of `holdfast`.

use std::process::ExitCode;

/// How a command ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exit {
    /// Success, or a clean shutdown.
    Success,
    /// The command failed, the verdict of `check` or `load` is BROKEN, or `diff` found differences.
    Failed,
    /// The command line or configuration is invalid. Nothing was started.
    Usage,
    /// A second signal forced an immediate shutdown. Acknowledged data is safe.
    Forced,
    /// The shutdown deadline passed before the shards stopped. Acknowledged data is safe.
    DeadlineExceeded,
}

impl Exit {
    /// Each exit code and its description, as in `docs/runbook/node.md`. In addition, the store exits with 70
    /// if a sync fails.
    pub const ALL: [(Self, u8, &'static str); 5] = [
        (Self::Success, 0, "success, or a clean shutdown"),
        (Self::Failed, 1, "the command failed, the verdict is BROKEN, or differences were found"),
        (Self::Usage, 2, "invalid command line or configuration"),
        (Self::DeadlineExceeded, 75, "the shutdown deadline passed with work in flight"),
        (Self::Forced, 130, "immediate shutdown after a second signal"),
    ];

    /// The process exit code.
    #[must_use]
    pub fn code(self) -> u8 {
        Self::ALL.iter().find(|(exit, _, _)| *exit == self).map_or(1, |(_, code, _)| *code)
    }
}

impl From<Exit> for ExitCode {
    fn from(exit: Exit) -> Self {
        Self::from(exit.code())
    }
}
