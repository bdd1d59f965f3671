//! Opens the configured file store. An unusable directory fails startup. A bucket is not contacted until
//! first use.

use std::sync::Arc;

use anyhow::Context as _;
use holdfast_files::Files;
use holdfast_files::backend::{BucketSettings, FileBackend};
use holdfast_files::ledger::Ledger;
use holdfast_files::retrying_store::RetryingStore;
use holdfast_files::scanner::{ClamdAddress, Scanner};
use holdfast_runtime::Runtime;
use holdfast_shard_api::background::erasure::Holds;
use holdfast_store::rows::Rows;

use crate::encryption::StoreKeys;
use crate::settings::{FilesLocation, Settings};

/// The file store, if there is one.
pub(super) fn open(
    settings: &Settings,
    runtime: &Arc<dyn Runtime>,
    rows: Arc<dyn Rows>,
    holds: Arc<dyn Holds>,
    keys: Option<&StoreKeys>,
) -> anyhow::Result<Option<Files>> {
    let Some(backend) = backend(settings, runtime, rows.clone())? else { return Ok(None) };
    let rows = RetryingStore::new(rows, runtime.clone());
    let scanner = settings.files.scanner.as_deref();
    let scanner = scanner.map(|at| Scanner::new(ClamdAddress::parse(at), runtime.clone()));
    let files = Files::new(runtime.clone(), backend, Ledger::new(rows), scanner, holds);
    Ok(Some(files.encrypted_with(keys.map(|keys| &keys.data_key))))
}

/// Where the contents of files are stored, if anywhere.
pub(crate) fn backend(
    settings: &Settings,
    runtime: &Arc<dyn Runtime>,
    rows: Arc<dyn Rows>,
) -> anyhow::Result<Option<FileBackend>> {
    let backend = match settings.files_location() {
        FilesLocation::Disabled => return Ok(None),
        FilesLocation::Store => FileBackend::store(RetryingStore::new(rows, runtime.clone())),
        FilesLocation::Directory(path) => FileBackend::directory(&path)
            .with_context(|| format!("cannot store files in {} (files.url)", path.display()))?,
        FilesLocation::Bucket(name) => {
            let endpoint = settings.files.endpoint.clone();
            let region = settings.files.region.clone();
            let bucket = BucketSettings { name, endpoint, region, access_key: settings.bucket_key() };
            FileBackend::bucket(&bucket).context("cannot use the file bucket (files.url)")?
        }
    };
    Ok(Some(backend))
}
