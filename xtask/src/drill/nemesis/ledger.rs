//! The ledger: an append-only JSON Lines file that lists every fault of every run. A line holds the fault's
//! time, kind and victim, the phases of the affected conversations, and whether the run passed.

use std::io::Write as _;
use std::path::PathBuf;

use anyhow::Context as _;
use serde_json::{Value, json};

use super::fault::{Fault, Injection};
use super::matrix::{Coverage, CoverageMatrix};
use super::phases::Phase;

pub struct Ledger(PathBuf);

impl Ledger {
    /// A ledger at `path`. The file is created on the first write.
    pub fn at(path: PathBuf) -> Self {
        Self(path)
    }

    pub fn append(
        &self,
        injected: &Injection,
        seed: u64,
        coverage: &Coverage,
        is_ok: bool,
    ) -> anyhow::Result<()> {
        let coverage: Value =
            coverage.iter().map(|(phase, count)| (phase.name().to_owned(), json!(count))).collect();
        let line = json!({
            "at_unix_ms": injected.started_at / 1_000, "lasted_ms": (injected.ended_at - injected.started_at) / 1_000, "seed": seed,
            "fault": injected.fault.name(), "victim": injected.victim, "met": coverage, "ok": is_ok,
        });
        let file = std::fs::File::options().create(true).append(true).open(&self.0);
        let mut file = file.with_context(|| format!("cannot write {}", self.0.display()))?;
        Ok(writeln!(file, "{line}")?)
    }

    /// Returns how many conversations each kind of fault hit in each phase. Only runs that passed are
    /// counted.
    pub fn total_coverage(&self) -> anyhow::Result<CoverageMatrix> {
        let mut matrix = CoverageMatrix::default();
        for line in std::fs::read_to_string(&self.0)?.lines() {
            let line: Value = serde_json::from_str(line)?;
            let fault = Fault::applicable(true).into_iter().find(|fault| line["fault"] == fault.name());
            if line["ok"] == true {
                let count = |phase: Phase| Some((phase, line["met"][phase.name()].as_u64()?));
                matrix.add(
                    fault.context("unknown fault in the ledger")?,
                    &Phase::ALL.into_iter().filter_map(count).collect(),
                );
            }
        }
        Ok(matrix)
    }
}
