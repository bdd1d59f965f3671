//! Reads the files that `file:NAME` references name, and reloads them when they change.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::{ErrorKind, Read as _};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use holdfast_config::center::{Secret, SecretFiles, is_secret_file_name};
use holdfast_runtime::Runtime;
use holdfast_text::encoding;

use crate::centers::Centers;
use crate::off_thread;

const FILE_BYTES_MAX: u64 = 16 * 1024;
/// How often the files are read. Polling also works where change notifications do not: on network file
/// systems, and when Kubernetes swaps a symlink above the file.
const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// The `secrets.directory` of a node, if it has one.
#[derive(Clone, Default)]
pub struct SecretDirectory(Option<(PathBuf, Arc<dyn Runtime>)>);

impl std::fmt::Debug for SecretDirectory {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("SecretDirectory").field(&self.0.as_ref().map(|(path, _)| path)).finish()
    }
}

impl SecretDirectory {
    /// The directory at `path`.
    pub fn new(path: Option<PathBuf>, runtime: &Arc<dyn Runtime>) -> Self {
        Self(path.map(|path| (path, runtime.clone())))
    }

    /// Reads the named files without blocking the runtime.
    pub async fn read(&self, names: &BTreeSet<String>) -> SecretFiles {
        let all_fail =
            |reason: &str| names.iter().map(|name| (name.clone(), Err(reason.to_owned()))).collect();
        let Some((path, runtime)) = self.0.as_ref().filter(|_| !names.is_empty()) else {
            return all_fail("cannot be read, because the node has no secrets.directory");
        };
        let path = path.clone();
        let names = names.clone();
        let files = off_thread(&**runtime, move || read_secret_files(&path, &names)).await;
        files.unwrap_or_else(|| all_fail("was not read, because the node is stopping"))
    }
}

/// Starts reloading the files of the active configuration.
pub fn watch(centers: &Arc<Centers>) {
    if let Some((_, runtime)) = &centers.secret_directory().0 {
        runtime.spawn(Box::pin(reload(centers.clone(), runtime.clone())));
    }
}

async fn reload(centers: Arc<Centers>, runtime: Arc<dyn Runtime>) {
    let mut previous = SecretFiles::new();
    loop {
        runtime.sleep(POLL_INTERVAL).await;
        let (version, active) = centers.secret_files();
        let read = centers.secret_directory().read(&active.keys().cloned().collect()).await;
        // A change counts when two reads agree, so that a file that is being rewritten is not used
        // half-written.
        let mut stable = SecretFiles::clone(&active);
        let agreed = read.iter().filter(|(name, content)| previous.get(*name) == Some(content));
        stable.extend(agreed.map(|(name, content)| (name.clone(), content.clone())));
        if stable != *active {
            centers.set_secret_files(version, stable);
        }
        previous = read;
    }
}

/// Reads the named files in `directory`. Blocks.
#[must_use]
pub fn read_secret_files(directory: &Path, names: &BTreeSet<String>) -> SecretFiles {
    names.iter().map(|name| (name.clone(), read_file(directory, name))).collect()
}

/// The error continues the sentence "the secret file NAME", and contains nothing of the file's content.
fn read_file(directory: &Path, name: &str) -> Result<Secret, String> {
    let failed = |error: std::io::Error| match error.kind() {
        ErrorKind::NotFound => format!("does not exist in {}", directory.display()),
        _ => format!("in {} cannot be read: {error}", directory.display()),
    };
    let root = directory.canonicalize().map_err(failed)?;
    let path = root.join(name).canonicalize().map_err(failed)?;
    if !is_secret_file_name(name) || !path.starts_with(&root) {
        return Err(format!("leads outside {}", directory.display()));
    }
    // Opening a named pipe would block.
    if !path.metadata().map_err(failed)?.is_file() {
        return Err("is not a regular file".to_owned());
    }
    let mut bytes = Vec::new();
    let size = File::open(&path).and_then(|file| file.take(FILE_BYTES_MAX + 1).read_to_end(&mut bytes));
    if size.map_err(failed)? as u64 > FILE_BYTES_MAX {
        return Err(format!("is larger than {FILE_BYTES_MAX} bytes"));
    }
    let text = encoding::decode(&bytes).map_err(|_| "is not text: save it as UTF-8".to_owned())?;
    match text.trim() {
        "" => Err("is empty".to_owned()),
        value => Ok(value.into()),
    }
}
