//! Applies the file rules to the files within a container, such as an attached email, so that it cannot carry
//! a file that would be rejected on its own.

use futures_util::TryStreamExt as _;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_config::center::{FileRejection, FileRules};
use holdfast_files::kind::{Detector, UNKNOWN_TYPE};
use holdfast_files::{FileCopy, Files};
use holdfast_mail::{Contents, EMAIL_BYTES_MAX};
use tokio::sync::Semaphore;

use super::upload::{ReceivedFile, VirusScan};
use crate::policy::ApiState;

/// Containers that a node holds in memory at once.
static UNPACK_PERMITS: Semaphore = Semaphore::const_new(2);

/// Reads a customer's stored copy again if it is a container, and checks and scans its files.
pub(super) async fn check_container(
    state: &ApiState,
    copy: FileCopy,
    name: &str,
    received: &ReceivedFile,
    rules: &FileRules,
) -> Result<(), Problem> {
    if !Contents::is_container(name, &received.first_bytes) {
        return Ok(());
    }
    if received.bytes > EMAIL_BYTES_MAX as u64 {
        return Ok(rules.admit_type(UNKNOWN_TYPE)?);
    }
    let files = super::file_store(state)?;
    let name = name.to_owned();
    let permit = UNPACK_PERMITS.acquire().await.map_err(|_| Code::Internal)?;
    let pieces: Vec<_> = files.read(copy, 0, received.bytes).try_collect().await?;
    let (contents, _permit) =
        state.run_blocking(move || (Contents::read(&name, &pieces.concat()), permit)).await?;
    admit_types(&contents, rules)?;
    if received.scanned {
        scan(state, files, &contents, rules).await?;
    }
    Ok(())
}

fn admit_types(contents: &Contents, rules: &FileRules) -> Result<(), FileRejection> {
    if contents.has_unread_part {
        rules.admit_type(UNKNOWN_TYPE)?;
    }
    for file in &contents.files {
        let mut detector = Detector::default();
        detector.push(&file.content);
        if !detector.media_types(&file.name).into_iter().any(|mime| rules.admit_type(mime).is_ok()) {
            return Err(FileRejection::TypeNotAllowed);
        }
    }
    Ok(())
}

/// The scanner may not unpack every format that a mail program does.
async fn scan(
    state: &ApiState,
    files: &Files,
    contents: &Contents,
    rules: &FileRules,
) -> Result<(), Problem> {
    for file in &contents.files {
        let mut scan = VirusScan::begin(files, rules.scan).await?;
        scan.feed(&file.content).await?;
        scan.finish(state).await?;
    }
    Ok(())
}
