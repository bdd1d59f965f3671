//! Registers the nightly export, with a directory or bucket as its location.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::Context as _;
use holdfast_files::backend::{BucketSettings, open_bucket, open_directory};
use holdfast_shard_api::{BoxFuture, StaffRouter};
use holdfast_statistics::export::{ExportLocation, NightlyExport};
use object_store::path::Path as Key;
use object_store::{ObjectStore, ObjectStoreExt as _};

use crate::file_modes::{apply_inherited_umask, create_shared_directory};
use crate::settings::{Settings, StorageLocation};

/// Registers the export job. An unusable directory fails startup. A bucket is not contacted until the first
/// export.
pub(super) fn start(settings: &Settings, router: &dyn StaffRouter) -> anyhow::Result<()> {
    let export = &settings.export;
    let location = match settings.export_location() {
        None => return Ok(()),
        Some(StorageLocation::Directory(path)) => {
            let context = || format!("cannot write the nightly export to {} (export.url)", path.display());
            // Analysts read the export directory, so it gets the default permissions, unlike the directory of
            // customers' files.
            create_shared_directory(&path).with_context(context)?;
            let (store, path) = open_directory(&path).with_context(context)?;
            ObjectLocation {
                store,
                prefix: String::new(),
                name: path.display().to_string(),
                directory: Some(path),
            }
        }
        Some(StorageLocation::Bucket { name, prefix }) => {
            let endpoint = export.endpoint.clone();
            let region = export.region.clone();
            let key = settings.export_bucket_key();
            let store =
                open_bucket(&BucketSettings { name: name.to_owned(), endpoint, region, access_key: key });
            let store = store.context("cannot use the export bucket (export.url)")?;
            ObjectLocation {
                store,
                prefix: prefix.to_owned(),
                name: format!("s3://{name}/{prefix}"),
                directory: None,
            }
        }
    };
    router.register_job(Arc::new(NightlyExport::new(router.journals(), Arc::new(location))));
    Ok(())
}

/// Runs a file operation off the runtime, because a network file system can block.
#[expect(clippy::disallowed_methods, reason = "file I/O needs a blocking thread, as in `object_store`")]
async fn run_if_local(
    path: Option<PathBuf>,
    operation: fn(&Path) -> std::io::Result<()>,
) -> Result<(), String> {
    let Some(path) = path else { return Ok(()) };
    let result = tokio::task::spawn_blocking(move || operation(&path)).await;
    result.map_err(|error| error.to_string())?.map_err(|error| error.to_string())
}

struct ObjectLocation {
    store: Arc<dyn ObjectStore>,
    prefix: String,
    name: String,
    /// `None` for a bucket.
    directory: Option<PathBuf>,
}

impl ObjectLocation {
    fn object(&self, path: &str) -> (Arc<dyn ObjectStore>, Key) {
        (self.store.clone(), Key::from(format!("{}/{path}", self.prefix)))
    }
}

impl ExportLocation for ObjectLocation {
    fn name(&self) -> &str {
        &self.name
    }

    fn put(&self, path: &str, content: Vec<u8>) -> BoxFuture<Result<(), String>> {
        let (store, key) = self.object(path);
        let file = self.directory.as_ref().map(|directory| directory.join(key.to_string()));
        Box::pin(async move {
            let folder = file.as_deref().and_then(Path::parent).map(PathBuf::from);
            run_if_local(folder, create_shared_directory).await?;
            store.put(&key, content.into()).await.map_err(|error| error.to_string())?;
            run_if_local(file, apply_inherited_umask).await
        })
    }

    fn list(&self, folder: &str) -> BoxFuture<Result<Vec<String>, String>> {
        let (store, key) = self.object(folder);
        Box::pin(async move {
            let listed = store.list_with_delimiter(Some(&key)).await.map_err(|error| error.to_string())?;
            Ok(listed
                .objects
                .iter()
                .filter_map(|object| object.location.filename().map(str::to_owned))
                .collect())
        })
    }

    fn delete(&self, path: &str) -> BoxFuture<Result<(), String>> {
        let (store, key) = self.object(path);
        Box::pin(async move {
            match store.delete(&key).await {
                Ok(()) | Err(object_store::Error::NotFound { .. }) => Ok(()),
                Err(error) => Err(error.to_string()),
            }
        })
    }
}
