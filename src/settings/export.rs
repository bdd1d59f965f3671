//! Where the nightly export and the decision log are written.

use std::path::{Path, PathBuf};

use secrecy::SecretString;
use serde::{Deserialize, Serialize};

use super::files::{check_bucket, split_key};
use super::validate::Problem;
use super::{Files, FilesLocation, Settings};

/// The location of the nightly export or of the decision log.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Export {
    /// A directory or `s3://BUCKET/PREFIX`. Without it there is no export, and the log has its default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
    /// The server of a bucket that is not Amazon's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub endpoint: Option<String>,
    /// The bucket's region.
    pub region: String,
    /// The file with the access key id and the secret key.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key_file: Option<PathBuf>,
    /// Whether each node has its own copy. Only the decision log has this setting.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replicated: Option<bool>,
}

impl Default for Export {
    fn default() -> Self {
        Self { url: None, endpoint: None, region: Files::default().region, key_file: None, replicated: None }
    }
}

/// The parsed `url`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StorageLocation<'a> {
    Directory(PathBuf),
    /// The prefix may be empty.
    Bucket {
        name: &'a str,
        prefix: &'a str,
    },
}

impl std::fmt::Display for StorageLocation<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Directory(path) => write!(f, "{}", path.display()),
            Self::Bucket { name, prefix } => write!(f, "s3://{name}/{prefix}"),
        }
    }
}

impl Export {
    /// The location, if there is one.
    #[must_use]
    pub fn location(&self) -> Option<StorageLocation<'_>> {
        let url = self.url.as_deref().map(str::trim).filter(|url| !url.is_empty())?;
        Some(match url.strip_prefix("s3://") {
            Some(rest) => {
                let (name, prefix) = rest.split_once('/').unwrap_or((rest, ""));
                StorageLocation::Bucket { name, prefix: prefix.trim_matches('/') }
            }
            None => StorageLocation::Directory(url.strip_prefix("file://").unwrap_or(url).into()),
        })
    }
}

impl Settings {
    /// The location of the nightly export, if there is one.
    #[must_use]
    pub fn export_location(&self) -> Option<StorageLocation<'_>> {
        self.export.location()
    }

    /// The location of the decision log. A relative directory is beside the store's, because the working
    /// directory is often that directory itself, and differs between a node and `store restore`.
    #[must_use]
    pub fn decision_log_location(&self) -> StorageLocation<'_> {
        let store = self.store_directory();
        match self.decision_log.location() {
            None => StorageLocation::Directory(self.store_path_with_suffix("-decisions")),
            Some(StorageLocation::Directory(path)) => {
                StorageLocation::Directory(store.parent().unwrap_or(&store).join(path))
            }
            Some(bucket) => bucket,
        }
    }

    pub(super) fn store_path_with_suffix(&self, suffix: &str) -> PathBuf {
        // `components` removes a trailing slash.
        let mut beside = self.store_directory().components().collect::<PathBuf>().into_os_string();
        beside.push(suffix);
        beside.into()
    }

    pub(super) fn store_directory(&self) -> PathBuf {
        std::path::absolute(&self.store.directory).unwrap_or_else(|_| self.store.directory.clone())
    }

    /// The access key id and the secret key of the decision log's bucket.
    #[must_use]
    pub fn decision_log_bucket_key(&self) -> Option<(String, SecretString)> {
        split_key(self.decision_log_key.as_ref()?)
    }

    /// The access key id and the secret key of the export's bucket.
    #[must_use]
    pub fn export_bucket_key(&self) -> Option<(String, SecretString)> {
        split_key(self.export_key.as_ref()?)
    }
}

pub(super) fn check(settings: &Settings, problems: &mut Vec<Problem>) {
    let key = settings.export_key.as_ref();
    check_bucket(
        ("export.endpoint", settings.export.endpoint.as_deref()),
        ("export.key_file", key),
        problems,
    );
    let Some(location) = settings.export_location() else { return };
    let shared = "overlaps with files.url, which holds customers' files: choose a location of its own";
    let message = match (location, settings.files_location()) {
        (StorageLocation::Bucket { name: "", .. }, _) => {
            "has no bucket name: write s3://NAME or s3://NAME/PREFIX"
        }
        (StorageLocation::Bucket { name, .. }, FilesLocation::Bucket(files))
            if name == files && settings.export.endpoint == settings.files.endpoint =>
        {
            shared
        }
        (StorageLocation::Directory(path), _) if path.to_string_lossy().contains("://") => {
            "has an unsupported scheme"
        }
        (StorageLocation::Directory(path), _)
            if ["store", "off"].iter().any(|word| path == Path::new(word)) =>
        {
            "must be a directory or a bucket; to turn the export off, leave it empty"
        }
        (StorageLocation::Directory(path), FilesLocation::Directory(files))
            if paths_overlap(&path, &files) =>
        {
            shared
        }
        (StorageLocation::Directory(path), _) if paths_overlap(&path, &settings.search_directory()) => {
            "overlaps with the search index, which a rebuild empties: choose a directory of its own"
        }
        _ => return,
    };
    problems.push(("export.url", message.to_owned()));
}

pub(super) fn check_decision_log(settings: &Settings, problems: &mut Vec<Problem>) {
    check_bucket(
        ("decision_log.endpoint", settings.decision_log.endpoint.as_deref()),
        ("decision_log.key_file", settings.decision_log_key.as_ref()),
        problems,
    );
    let message = match settings.decision_log.location() {
        Some(StorageLocation::Bucket { name: "", .. }) => {
            "has no bucket name: write s3://NAME or s3://NAME/PREFIX"
        }
        Some(StorageLocation::Directory(path)) if path.to_string_lossy().contains("://") => {
            "has an unsupported scheme"
        }
        Some(StorageLocation::Directory(path))
            if ["store", "off"].iter().any(|word| path == Path::new(word)) =>
        {
            "must be a directory or a bucket outside the store; the log cannot be turned off"
        }
        Some(StorageLocation::Bucket { .. }) if settings.decision_log.replicated == Some(true) => {
            "must be a local directory, because decision_log.replicated is true"
        }
        _ if matches!(settings.decision_log_location(), StorageLocation::Directory(path) if path.starts_with(settings.store_directory())) => {
            "must be outside store.directory, which a restore replaces"
        }
        Some(_) | None => return,
    };
    problems.push(("decision_log.url", message.to_owned()));
}

/// Whether one directory is or contains the other.
fn paths_overlap(one: &Path, other: &Path) -> bool {
    let [one, other] = [one, other].map(|path| std::path::absolute(path).unwrap_or_else(|_| path.to_owned()));
    one.starts_with(&other) || other.starts_with(&one)
}
