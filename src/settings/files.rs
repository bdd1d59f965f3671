//! The settings of the file store and the virus scanner, and their validation.

use std::path::PathBuf;

use secrecy::{ExposeSecret as _, SecretString};
use serde::{Deserialize, Serialize};

use super::validate::Problem;
use super::{Settings, StoreKind};

/// `[files]`: storage for uploaded files.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Files {
    /// A directory, `s3://BUCKET`, `store` or `off`. The default depends on `store.kind`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
    /// The S3 endpoint. The default is Amazon S3.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub endpoint: Option<String>,
    /// The bucket's region.
    pub region: String,
    /// The file with the access key id and the secret key.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key_file: Option<PathBuf>,
    /// The address or socket path of clamd.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub scanner: Option<String>,
}

impl Default for Files {
    fn default() -> Self {
        Self { url: None, endpoint: None, region: "us-east-1".into(), key_file: None, scanner: None }
    }
}

/// Where uploaded files are stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FilesLocation {
    Directory(PathBuf),
    Bucket(String),
    /// In the conversation store.
    Store,
    Disabled,
}

impl Settings {
    /// Returns where uploaded files are stored. With the embedded store, the default is a directory beside
    /// the store. With Cassandra, the default is the store itself, because all nodes share the store.
    #[must_use]
    pub fn files_location(&self) -> FilesLocation {
        match self.files.url.as_deref().map(str::trim) {
            None | Some("") => match self.store.kind {
                StoreKind::Embedded => FilesLocation::Directory(self.store.directory.join("files")),
                StoreKind::Cassandra => FilesLocation::Store,
            },
            Some("store") => FilesLocation::Store,
            Some("off") => FilesLocation::Disabled,
            Some(url) => match url.strip_prefix("s3://") {
                Some(bucket) => FilesLocation::Bucket(bucket.trim_end_matches('/').to_owned()),
                None => FilesLocation::Directory(url.strip_prefix("file://").unwrap_or(url).into()),
            },
        }
    }

    /// The access key id and the secret key of the file bucket.
    #[must_use]
    pub fn bucket_key(&self) -> Option<(String, SecretString)> {
        split_key(self.files_key.as_ref()?)
    }
}

/// Splits the content of a key file into the access key id and the secret key.
pub(super) fn split_key(key: &SecretString) -> Option<(String, SecretString)> {
    let mut words = key.expose_secret().split_whitespace();
    Some((words.next()?.to_owned(), SecretString::from(words.next()?.to_owned())))
}

/// Validates a bucket's endpoint and key. `endpoint` and `key` are each a pair of a setting's name and value.
pub(super) fn check_bucket(
    endpoint: (&'static str, Option<&str>),
    key: (&'static str, Option<&SecretString>),
    problems: &mut Vec<Problem>,
) {
    if endpoint.1.is_some_and(|url| !url.starts_with("https://") && !url.starts_with("http://")) {
        problems.push((endpoint.0, "is not a valid URL".to_owned()));
    }
    if key.1.is_some_and(|key| split_key(key).is_none()) {
        problems.push((key.0, "must contain two words: the access key id and the secret key".to_owned()));
    }
}

pub(super) fn check(settings: &Settings, problems: &mut Vec<Problem>) {
    let files = &settings.files;
    match settings.files_location() {
        FilesLocation::Bucket(name) if name.is_empty() || name.contains('/') => {
            problems.push(("files.url", "has no valid bucket name: write s3://NAME".to_owned()));
        }
        FilesLocation::Directory(path) if path.to_string_lossy().contains("://") => {
            problems.push(("files.url", format!("{} has an unsupported scheme", path.display())));
        }
        _ => {}
    }
    check_bucket(
        ("files.endpoint", files.endpoint.as_deref()),
        ("files.key_file", settings.files_key.as_ref()),
        problems,
    );
    let is_address = |at: &String| at.starts_with('/') || super::addresses::is_host_port(at);
    if files.scanner.as_ref().is_some_and(|at| !is_address(at)) {
        problems.push(("files.scanner", "is neither an address nor the path of a socket".to_owned()));
    }
}
