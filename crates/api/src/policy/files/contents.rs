//! Applies the file rules to the files within a container, such as an attached email, so that it cannot carry
//! a file that would be rejected on its own.

use futures_util::TryStreamExt as _;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_config::center::{FileRejection, FileRules};
use holdfast_files::kind::{Detector, UNKNOWN};
use holdfast_files::{FileCopy, Files};
use holdfast_mail::{Contents, EMAIL_BYTES};
use tokio::sync::Semaphore;

use super::upload::{Received, Scanned};
use crate::policy::ApiState;

/// Containers that a node holds in memory at once.
static UNPACKING: Semaphore = Semaphore::const_new(2);

/// Reads a customer's stored copy again if it is a container, and checks and scans its files.
pub(super) async fn check(
    state: &ApiState,
    copy: FileCopy,
    name: &str,
    received: &Received,
    rules: &FileRules,
) -> Result<(), Problem> {
    if !Contents::is_container(name, &received.start) {
        return Ok(());
    }
    if received.bytes > EMAIL_BYTES as u64 {
        return Ok(rules.admit_type(UNKNOWN)?);
    }
    let files = super::store(state)?;
    let name = name.to_owned();
    let permit = UNPACKING.acquire().await.map_err(|_| Code::Internal)?;
    let pieces: Vec<_> = files.read(copy, (0, received.bytes)).try_collect().await?;
    let (contents, _permit) =
        state.blocking(move || (Contents::read(&name, &pieces.concat()), permit)).await?;
    admit_types(&contents, rules)?;
    if received.scanned {
        scan(state, files, &contents, rules).await?;
    }
    Ok(())
}

fn admit_types(contents: &Contents, rules: &FileRules) -> Result<(), FileRejection> {
    if contents.has_unread_part {
        rules.admit_type(UNKNOWN)?;
    }
    for file in &contents.files {
        let mut detector = Detector::default();
        detector.push(&file.content);
        if !detector.media_types(&file.name).into_iter().any(|mime| rules.admit_type(mime).is_ok()) {
            return Err(FileRejection::Type);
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
        let mut scan = Scanned::begin(files, rules.scan).await?;
        scan.feed(&file.content).await?;
        scan.passed(state).await?;
    }
    Ok(())
}
