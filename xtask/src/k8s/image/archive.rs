//! Writes a single-layer image archive in Docker's format. Docker itself is not needed. The archive has no
//! timestamps, so the same files always give the same bytes.

use std::path::{Path, PathBuf};

use anyhow::Context as _;
use aws_lc_rs::digest::{SHA256, digest};
use serde_json::{Value, json};
use tar::{Builder, EntryType, Header};

use super::elf::Architecture;

/// The id of the unprivileged user that programs in the images run as.
pub const USER_ID: u64 = 65532;

#[derive(Debug, Clone)]
pub struct Entry {
    path: String,
    mode: u32,
    owner: u64,
    content: Content,
}

#[derive(Debug, Clone)]
enum Content {
    Folder,
    Text(Vec<u8>),
    File(PathBuf),
}

impl Entry {
    /// A directory that root owns.
    pub fn folder(path: &str) -> Self {
        Self { path: path.into(), mode: 0o755, owner: 0, content: Content::Folder }
    }

    pub fn user_folder(path: &str) -> Self {
        Self { owner: USER_ID, ..Self::folder(path) }
    }

    pub fn text(path: &str, text: impl Into<Vec<u8>>) -> Self {
        Self { mode: 0o644, content: Content::Text(text.into()), ..Self::folder(path) }
    }

    pub fn file(path: &str, from: &Path) -> Self {
        Self { mode: 0o644, content: Content::File(from.into()), ..Self::folder(path) }
    }

    /// A copy of a file, with execute permission.
    pub fn program(path: &str, from: &Path) -> Self {
        Self { mode: 0o755, ..Self::file(path, from) }
    }

    fn bytes(&self) -> anyhow::Result<Vec<u8>> {
        match &self.content {
            Content::Folder => Ok(Vec::new()),
            Content::Text(text) => Ok(text.clone()),
            Content::File(from) => {
                std::fs::read(from).with_context(|| format!("cannot read {}", from.display()))
            }
        }
    }
}

/// The entries that every image needs: `/tmp`, the users and groups, and `nsswitch.conf`.
pub fn base_entries() -> Vec<Entry> {
    let user = format!("root:x:0:0:root:/:\nholdfast:x:{USER_ID}:{USER_ID}::/:\n");
    vec![
        Entry { mode: 0o1777, ..Entry::folder("tmp") },
        Entry::text("etc/passwd", user),
        Entry::text("etc/group", format!("root:x:0:\nholdfast:x:{USER_ID}:\n")),
        Entry::text("etc/nsswitch.conf", "hosts: files dns\n"),
    ]
}

#[derive(Debug)]
pub struct Archive {
    pub name: String,
    /// The entries of the image's single layer. Parent directories are added automatically.
    pub entries: Vec<Entry>,
    /// The container configuration: `Entrypoint`, `Cmd`, `Env` and so on.
    pub config: Value,
}

impl Archive {
    /// Writes the archive, and returns the image's digest.
    pub fn write(&self, file: &Path) -> anyhow::Result<String> {
        self.write_for(Architecture::HOST, file)
    }

    pub fn write_for(&self, architecture: Architecture, file: &Path) -> anyhow::Result<String> {
        let layer = build_layer(&self.entries)?;
        let layer_hash = sha256_hex(&layer);
        // A fixed time keeps the image reproducible.
        let created = "1970-01-01T00:00:00Z";
        let image_config = json!({
            "architecture": architecture.name(),
            "os": "linux",
            "created": created,
            "config": self.config,
            "rootfs": {"type": "layers", "diff_ids": [format!("sha256:{layer_hash}")]},
            "history": [{"created": created}],
        });
        let image_config = image_config.to_string().into_bytes();
        let config = format!("{}.json", sha256_hex(&image_config));
        let layer_file = format!("{layer_hash}/layer.tar");
        let manifest =
            json!([{"Config": config, "RepoTags": [self.name], "Layers": [layer_file]}]).to_string();
        std::fs::create_dir_all(file.parent().unwrap_or(file))?;
        let out = std::fs::File::create(file).with_context(|| format!("cannot write {}", file.display()))?;
        let mut archive = Builder::new(out);
        for (name, bytes) in
            [(&config, &image_config), (&layer_file, &layer), (&"manifest.json".into(), &manifest.into())]
        {
            append(&mut archive, &Entry::text(name, Vec::new()), bytes)?;
        }
        archive.finish()?;
        Ok(format!("sha256:{}", sha256_hex(&image_config)))
    }
}

/// Writes the entries into a directory, from which a `Dockerfile` can copy them. Only the `Dockerfile` sets
/// the files' owners.
pub fn unpack(entries: &[Entry], folder: &Path) -> anyhow::Result<()> {
    let mut archive = tar::Archive::new(std::io::Cursor::new(build_layer(entries)?));
    archive.set_preserve_permissions(true);
    archive.unpack(folder).with_context(|| format!("cannot write into {}", folder.display()))
}

pub fn sha256_hex(bytes: &[u8]) -> String {
    hex::encode(digest(&SHA256, bytes))
}

/// The layer as a tar archive, with each directory before its contents.
pub fn build_layer(entries: &[Entry]) -> anyhow::Result<Vec<u8>> {
    let mut layer = Builder::new(Vec::new());
    let mut made = std::collections::BTreeSet::new();
    for entry in entries {
        let above = entry.path.match_indices('/').map(|(at, _)| entry.path[..at].to_owned());
        for folder in above.collect::<Vec<_>>() {
            if made.insert(folder.clone()) {
                append(&mut layer, &Entry::folder(&folder), &[])?;
            }
        }
        if made.insert(entry.path.clone()) {
            append(&mut layer, entry, &entry.bytes()?)?;
        }
    }
    Ok(layer.into_inner()?)
}

fn append<W: std::io::Write>(archive: &mut Builder<W>, entry: &Entry, bytes: &[u8]) -> anyhow::Result<()> {
    let mut header = Header::new_gnu();
    let is_folder = matches!(entry.content, Content::Folder);
    header.set_entry_type(if is_folder { EntryType::Directory } else { EntryType::Regular });
    header.set_mode(entry.mode);
    header.set_uid(entry.owner);
    header.set_gid(entry.owner);
    header.set_mtime(0);
    header.set_size(bytes.len() as u64);
    archive.append_data(&mut header, &entry.path, bytes).with_context(|| format!("cannot add {}", entry.path))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn build_archive(entries: Vec<Entry>) -> (String, Vec<u8>) {
        static NEXT: std::sync::atomic::AtomicU32 = std::sync::atomic::AtomicU32::new(0);
        let next = NEXT.fetch_add(1, std::sync::atomic::Ordering::Relaxed);
        let file = std::env::temp_dir().join(format!("holdfast-image-{}-{next}.tar", std::process::id()));
        let archive = Archive { name: "localhost/a:1".into(), entries, config: json!({"User": "65532"}) };
        let digest = archive.write(&file).unwrap();
        let bytes = std::fs::read(&file).unwrap();
        std::fs::remove_file(file).unwrap();
        (digest, bytes)
    }

    #[test]
    fn the_same_files_give_the_same_image() {
        let entries = |text: &str| [base_entries(), vec![Entry::text("etc/a/b", text)]].concat();
        assert_eq!(build_archive(entries("1")), build_archive(entries("1")));
        assert_ne!(build_archive(entries("1")).0, build_archive(entries("2")).0);
    }

    #[test]
    fn each_folder_appears_once_before_its_contents() {
        let layer =
            build_layer(&[Entry::text("a/b/c", "x"), Entry::user_folder("a/data"), Entry::folder("a/b")])
                .unwrap();
        let mut archive = tar::Archive::new(layer.as_slice());
        let seen: Vec<_> = archive
            .entries()
            .unwrap()
            .map(|entry| {
                let entry = entry.unwrap();
                let header = entry.header();
                (entry.path().unwrap().display().to_string(), header.uid().unwrap(), header.mode().unwrap())
            })
            .collect();
        let path = |at: usize| seen[at].0.trim_end_matches('/').to_owned();
        assert_eq!([0, 1, 2, 3].map(path), ["a", "a/b", "a/b/c", "a/data"]);
        assert_eq!(seen.len(), 4);
        assert_eq!((seen[3].1, seen[2].2), (USER_ID, 0o644));
    }
}
