//! Scans every live row, file, search index and export for canaries.

use std::path::{Path, PathBuf};

use anyhow::Context as _;
use holdfast_testkit::api::{items, text};
use holdfast_testkit::cassandra::cql::Consistency;
use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::cluster::store::Store;
use holdfast_testkit::http::get;
use serde_json::Value;

use super::Drill;

/// The tables in which the scan must find the canaries before the erasure.
const EXPECTED_TABLES: [&str; 4] = ["journal", "records", "record_heads", "contacts"];

/// One place, and how many of its rows, files or results have a canary.
pub struct ScanResult {
    name: String,
    pub hits: u64,
    /// Whether the canaries are known to be here before the erasure, which shows that the scan can see them.
    is_expected: bool,
}

impl ScanResult {
    pub fn is_expected_but_absent(&self) -> bool {
        self.is_expected && self.hits == 0
    }
}

pub fn describe(places: &[ScanResult]) -> Vec<String> {
    places.iter().map(|place| format!("{} ({} hits)", place.name, place.hits)).collect()
}

pub(super) fn scan(drill: &Drill<'_>, canaries: &[&str]) -> anyhow::Result<Vec<ScanResult>> {
    let store = &drill.cluster.plan.store;
    let mut places = Vec::new();
    let mut add =
        |name: String, hits: u64, is_expected: bool| places.push(ScanResult { name, hits, is_expected });
    let is_embedded = *store == Store::embedded();
    if is_embedded {
        add(
            "the file store".into(),
            scan_files(&drill.cluster.node(1)?.data_dir().join("files"), canaries)?,
            true,
        );
    } else {
        for table in store.tables()? {
            add(
                format!("table {table}"),
                scan_table(store, &table, canaries)?,
                EXPECTED_TABLES.contains(&&*table),
            );
        }
    }
    for (node, hits) in drill.cluster.nodes().zip(search_hits(drill, canaries[0])?) {
        let name = node.slot.name();
        add(format!("search on {name}"), hits, true);
        add(format!("the data directory of {name}"), scan_files(&node.data_dir(), canaries)?, is_embedded);
        add(format!("the log of {name}"), scan_files(&node.log_path(), canaries)?, false);
    }
    for (path, is_expected) in [
        (format!("/v1/contacts?q={}", canaries[0]), true),
        (format!("/v1/contacts/items?q={}", canaries[0]), true),
        ("/v1/records?limit=500".to_owned(), true),
        ("/v1/admin/audit".to_owned(), false),
    ] {
        let response = drill.admin.call("GET", &path, (&[], None))?;
        anyhow::ensure!(response.status == 200, "GET {path}: {} {}", response.status, response.body);
        add(format!("GET {path}"), u64::from(has_any(response.body.as_bytes(), canaries)), is_expected);
    }
    let archive = drill.home.join("archive");
    if archive.exists() {
        std::fs::remove_dir_all(&archive)?;
    }
    drill.run_cli(&["records", "export", "archive"])?;
    add("holdfast records export".into(), scan_files(&archive, canaries)?, true);
    Ok(places)
}

/// The number of conversations that each node's search finds.
pub(super) fn search_hits(drill: &Drill<'_>, word: &str) -> anyhow::Result<Vec<u64>> {
    let path = format!("/v1/records?q={word}&limit=1");
    let search = |address| {
        let page: Value = serde_json::from_str(&get(address, &path, Some(drill.key))?.body)?;
        page["total"].as_u64().context("the search result has no total")
    };
    drill.cluster.nodes().map(|node| search(node.slot.staff())).collect()
}

/// Lists the search index files that may still hold erased terms. The files are compressed, so they cannot be
/// scanned for canaries. An index is clean if no segment in its `meta.json` has deleted documents, and no
/// file belongs to an unlisted segment.
pub fn unpurged_segments(cluster: &Cluster) -> anyhow::Result<Vec<String>> {
    let mut found = Vec::new();
    for node in cluster.nodes() {
        let files = files_under(&node.data_dir().join("search"))?;
        let list =
            files.iter().find(|file| file.ends_with("meta.json")).context("the index has no meta.json")?;
        let list: Value = serde_json::from_slice(&std::fs::read(list)?)?;
        let is_clean = |segment: &&Value| segment["deletes"]["num_deleted_docs"].as_u64().unwrap_or(0) == 0;
        let clean = items(&list["segments"]).iter().filter(is_clean);
        let clean: Vec<String> = clean.map(|segment| text(&segment["segment_id"]).replace('-', "")).collect();
        let terms = files.iter().filter(|file| file.extension().is_some_and(|extension| extension == "term"));
        let stale = terms.filter(|file| !clean.iter().any(|id| file.to_string_lossy().contains(id)));
        found.extend(stale.map(|file| file.display().to_string()));
    }
    Ok(found)
}

/// Counts the live rows whose keys or body have a canary.
fn scan_table(store: &Store, table: &str, canaries: &[&str]) -> anyhow::Result<u64> {
    let canaries: Vec<String> = canaries.iter().map(hex::encode).collect();
    let rows = store
        .connect()?
        .run(&format!("SELECT * FROM {}", store.qualified_table(table)), Consistency::Quorum)?;
    let has_canary = |cell: &String| canaries.iter().any(|canary| cell.contains(canary));
    Ok(rows.iter().filter(|row| row.iter().any(has_canary)).count() as u64)
}

/// Counts the files whose name or bytes have a canary.
pub fn scan_files(path: &Path, canaries: &[&str]) -> anyhow::Result<u64> {
    let mut hits = 0;
    for file in files_under(path)? {
        let bytes = match std::fs::read(&file) {
            // The node is running, and may have deleted a temporary file.
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => continue,
            read => read.with_context(|| format!("cannot read {}", file.display()))?,
        };
        hits +=
            u64::from(has_any(&bytes, canaries) || has_any(file.as_os_str().as_encoded_bytes(), canaries));
    }
    Ok(hits)
}

pub fn files_under(path: &Path) -> anyhow::Result<Vec<PathBuf>> {
    if !path.is_dir() {
        return Ok(vec![path.to_owned()]);
    }
    let mut files = Vec::new();
    for entry in std::fs::read_dir(path)? {
        files.extend(files_under(&entry?.path())?);
    }
    Ok(files)
}

fn has_any(bytes: &[u8], canaries: &[&str]) -> bool {
    let text = String::from_utf8_lossy(bytes);
    canaries.iter().any(|canary| text.contains(canary))
}
