//! Creates new files, and removes them again after an error, so that a second attempt finds none of them.

use std::fs::{DirBuilder, OpenOptions};
use std::io::Write as _;
use std::os::unix::fs::{DirBuilderExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};

use anyhow::Context as _;

pub(super) const PRIVATE_MODE: u32 = 0o600;
pub(super) const PUBLIC_MODE: u32 = 0o644;

/// The files and directories that were created. Unless they are kept, they are removed on drop.
#[derive(Default)]
pub(super) struct CreatedFiles(Vec<PathBuf>);

impl CreatedFiles {
    pub(super) fn create_private_dir(&mut self, path: &Path) -> anyhow::Result<()> {
        self.create_dir(path, 0o700)
    }

    fn create_dir(&mut self, path: &Path, mode: u32) -> anyhow::Result<()> {
        self.create_parent(path)?;
        let created = DirBuilder::new().mode(mode).create(path);
        created.with_context(|| format!("cannot create {}", path.display()))?;
        self.0.push(path.to_owned());
        Ok(())
    }

    fn create_parent(&mut self, path: &Path) -> anyhow::Result<()> {
        let missing = path.parent().filter(|parent| !parent.exists());
        missing.map_or(Ok(()), |parent| self.create_dir(parent, 0o755))
    }

    pub(super) fn write_new(&mut self, path: &Path, mode: u32, text: &str) -> anyhow::Result<()> {
        self.create_parent(path)?;
        let context = || format!("cannot write {}", path.display());
        let mut file =
            OpenOptions::new().write(true).create_new(true).mode(mode).open(path).with_context(context)?;
        self.0.push(path.to_owned());
        file.write_all(text.as_bytes()).and_then(|()| file.sync_all()).with_context(context)
    }

    pub(super) fn keep(mut self) {
        self.0.clear();
    }
}

/// Replaces existing files. It writes all new ones before it renames any, so a full disk changes nothing.
pub(super) fn replace(texts: &[(PathBuf, String)], mode: u32) -> anyhow::Result<()> {
    let mut staged = CreatedFiles::default();
    for (path, text) in texts {
        let new = path.with_added_extension("renewed");
        // An interrupted attempt may have left it. If it cannot be removed, the write fails.
        drop(std::fs::remove_file(&new));
        staged.write_new(&new, mode, text)?;
    }
    for (path, _) in texts {
        std::fs::rename(path.with_added_extension("renewed"), path)
            .with_context(|| format!("cannot replace {}; run the command again", path.display()))?;
    }
    staged.keep();
    Ok(())
}

impl Drop for CreatedFiles {
    fn drop(&mut self) {
        for path in self.0.iter().rev() {
            drop(std::fs::remove_file(path).or_else(|_| std::fs::remove_dir(path)));
        }
    }
}
