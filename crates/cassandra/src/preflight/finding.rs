//! The result of one check, with a link to its runbook section.

use std::fmt;

/// How serious a finding is, in ascending order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    Ok,
    /// The node runs, but an operator should investigate.
    Warn,
    /// A guarantee is at risk, so the node refuses to start.
    Refuse,
}

impl Severity {
    /// The name in text and JSON output.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Ok => "ok",
            Self::Warn => "warn",
            Self::Refuse => "refuse",
        }
    }

    /// The value of the metric.
    #[must_use]
    pub const fn metric_value(self) -> i64 {
        match self {
            Self::Ok => 0,
            Self::Warn => 1,
            Self::Refuse => 2,
        }
    }
}

/// The result of one check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// Identifies the check: a runbook heading and a metric label.
    pub code: &'static str,
    pub severity: Severity,
    /// One sentence without a final period.
    pub message: String,
    pub runbook_page: &'static str,
}

impl Finding {
    /// A passed check.
    #[must_use]
    pub fn ok(code: &'static str, message: impl Into<String>) -> Self {
        Self::new(code, Severity::Ok, message)
    }

    /// A warning.
    #[must_use]
    pub fn warn(code: &'static str, message: impl Into<String>) -> Self {
        Self::new(code, Severity::Warn, message)
    }

    /// A failure that prevents startup.
    #[must_use]
    pub fn refuse(code: &'static str, message: impl Into<String>) -> Self {
        Self::new(code, Severity::Refuse, message)
    }

    /// A finding that is documented in the Cassandra runbook.
    #[must_use]
    pub fn new(code: &'static str, severity: Severity, message: impl Into<String>) -> Self {
        Self { code, severity, message: message.into(), runbook_page: "docs/runbook/cassandra.md" }
    }

    /// Links to another runbook page.
    #[must_use]
    pub fn with_runbook_page(mut self, page: &'static str) -> Self {
        self.runbook_page = page;
        self
    }

    /// The runbook page and anchor for this finding.
    #[must_use]
    pub fn runbook_link(&self) -> String {
        format!("{}#{}", self.runbook_page, self.code)
    }
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:<6} {}: {}", self.severity.as_str(), self.code, self.message)?;
        if self.severity > Severity::Ok {
            write!(f, " ({})", self.runbook_link())?;
        }
        Ok(())
    }
}

/// The highest severity; `Ok` for an empty list.
#[must_use]
pub fn worst_severity(findings: &[Finding]) -> Severity {
    findings.iter().map(|finding| finding.severity).max().unwrap_or(Severity::Ok)
}
