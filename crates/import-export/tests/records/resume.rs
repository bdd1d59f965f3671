//! An export that is interrupted after any number of requests, and resumed.

use std::cell::Cell;
use std::path::Path;

use futures_util::FutureExt as _;
use holdfast_base::types::SessionId;
use holdfast_base::types::file::FileId;
use holdfast_import_export::api::{Batch, EntryResult, ExportPage, Exported};
use holdfast_import_export::archive::{Archive, ArchiveWriter, Filter, Origin};
use holdfast_import_export::client::{Node, Observer, TransferError, export};
use holdfast_import_export::entry::{Entry, Kind, Section};

use crate::archive::{MARCH, MONTH_MS};

/// Has one audit entry, and three conversations in each of three months. A page holds two.
struct FailingNode {
    requests_left: Cell<usize>,
}

impl Node for FailingNode {
    async fn export_page(
        &self,
        section: Section,
        filter: &Filter,
        cursor: Option<&str>,
    ) -> Result<ExportPage, TransferError> {
        let left = self.requests_left.get().checked_sub(1).ok_or(TransferError::Node("stopped".into()))?;
        self.requests_left.set(left);
        let (kind, mut times) = match section {
            Section::Conversations => {
                (Kind::Conversation, (0..9).map(|n| MARCH.0 - n / 3 * MONTH_MS - n).collect())
            }
            Section::Audit => (Kind::Audit, vec![0]),
            _ => return Ok(ExportPage::default()),
        };
        let before = cursor.map(|cursor| cursor.parse().unwrap()).or(filter.to).unwrap_or(u64::MAX);
        times.retain(|at| *at < before);
        let cursor = (times.len() > 2).then(|| times[1].to_string());
        let exported =
            |at: &u64| Exported { entry: Entry { kind, id: at.to_string(), data: vec![7] }, started: *at };
        Ok(ExportPage {
            entries: times.iter().take(2).map(exported).collect(),
            cursor,
            ..ExportPage::default()
        })
    }

    async fn import(&self, _: &Batch) -> Result<Vec<EntryResult>, TransferError> {
        unreachable!("an export imports nothing")
    }

    async fn download(&self, _: (SessionId, FileId), _: &Path) -> Result<bool, TransferError> {
        unreachable!("no entry has a file")
    }

    async fn upload(&self, _: (SessionId, FileId), _: &Path) -> Result<Option<String>, TransferError> {
        unreachable!("an export uploads nothing")
    }
}

impl Observer for FailingNode {
    fn advance(&self, _: &str, _: u64) {}

    fn report_problem(&self, line: &str) {
        panic!("{line}");
    }
}

/// The number of entries that this attempt wrote, if it finished.
fn resume(directory: &Path, requests: usize) -> Option<u64> {
    let origin = Origin::Exported { store: "one".into(), filter: Filter::default() };
    let node = FailingNode { requests_left: requests.into() };
    let writer = ArchiveWriter::resume(directory, origin);
    let report = export(&node, writer.unwrap(), directory, &Filter::default(), &node).now_or_never().unwrap();
    report.ok().map(|report| report.entries.values().sum())
}

#[test]
fn a_resumed_export_equals_an_uninterrupted_one_and_keeps_finished_files() {
    let whole = tempfile::tempdir().unwrap();
    assert_eq!(resume(whole.path(), usize::MAX), Some(10));
    let expected = Archive::open(whole.path()).unwrap().manifest;
    let mut repeated = Vec::new();
    for requests in 0..12 {
        let directory = tempfile::tempdir().unwrap();
        assert_eq!(resume(directory.path(), requests), None);
        repeated.extend(resume(directory.path(), usize::MAX));
        let archive = Archive::open(directory.path()).unwrap();
        assert_eq!(archive.manifest, expected, "after {requests} requests");
        assert!(expected.files.iter().flat_map(|file| archive.entries(file)).all(|entry| entry.is_ok()));
    }
    assert_eq!(repeated, [10, 9, 9, 9, 9, 6, 6, 3, 0, 0, 0, 0]);
}
