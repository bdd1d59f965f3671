//! Writes an archive. A file gets its name only when it is complete, and the manifest gets its name last.

use std::collections::BTreeMap;
use std::fs::{self, DirBuilder, File};
use std::io::{self, BufWriter, Write as _};
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};

use holdfast_base::types::Time;
use sha2::{Digest as _, Sha256};

use super::line::{self, PART_BYTES, PartPosition};
use super::manifest::{FileName, ListedFile, MANIFEST, Manifest, Origin, PARTIAL_MANIFEST, UPLOADS_DIR};
use super::readable::{Render, with_content};
use super::{ArchiveError, hex, io_context};
use crate::conversation::ImportedRecord;
use crate::entry::{Entry, Section};

const OPEN_FILES_MAX: usize = 32;
const PARTIAL_EXTENSION: &str = "partial";

/// Writes entries in any order, with constant memory.
pub struct ArchiveWriter {
    directory: PathBuf,
    manifest: Manifest,
    unfinished: BTreeMap<FileName, Totals>,
    open_files: BTreeMap<FileName, BufWriter<File>>,
    render: Option<Render>,
}

#[derive(Default)]
struct Totals {
    entries: u64,
    checksum: Sha256,
}

impl ArchiveWriter {
    /// Starts an archive in a new or empty directory, or replaces an archive of the same origin.
    pub fn create(directory: &Path, origin: Origin) -> Result<Self, ArchiveError> {
        earlier_manifest(directory, &origin)?;
        Self::start(directory, Manifest::new(origin))
    }

    /// Like [`Self::create`], but keeps the finished files of an archive of the same origin.
    pub fn resume(directory: &Path, origin: Origin) -> Result<Self, ArchiveError> {
        let mut manifest = earlier_manifest(directory, &origin)?.unwrap_or_else(|| Manifest::new(origin));
        if let Some(lost) =
            manifest.files.iter().rposition(|file| !directory.join(file.name.to_string()).exists())
        {
            // Files are exported in the reverse of their order, and an export continues after the last one.
            manifest.files.drain(..=lost);
        }
        Self::start(directory, manifest)
    }

    fn start(directory: &Path, manifest: Manifest) -> Result<Self, ArchiveError> {
        // An archive holds personal data and password hashes.
        DirBuilder::new()
            .recursive(true)
            .mode(0o700)
            .create(directory)
            .map_err(io_context("create", directory))?;
        let unfinished = BTreeMap::new();
        let open_files = BTreeMap::new();
        let writer = Self { directory: directory.to_owned(), manifest, unfinished, open_files, render: None };
        writer.save_manifest()?;
        writer.remove_unlisted().map_err(io_context("clear", directory))?;
        Ok(writer)
    }

    /// Adds a readable copy of the events to each conversation.
    #[must_use]
    pub fn with_renderer(self, render: Render) -> Self {
        Self { render: Some(render), ..self }
    }

    pub(crate) fn finished_files(&self) -> &[ListedFile] {
        &self.manifest.files
    }

    /// Adds a conversation from another system. The import identifies its contact by its attributes.
    pub fn add(&mut self, conversation: &ImportedRecord) -> Result<(), ArchiveError> {
        let entry = conversation.to_entry(Vec::new())?;
        let started = conversation.events.first().map_or(Time(0), |created| created.at);
        self.append(FileName::for_entry(Section::Conversations, started), &entry)
    }

    /// Adds an entry to an unfinished file.
    pub fn append(&mut self, name: FileName, entry: &Entry) -> Result<(), ArchiveError> {
        let path = self.partial_path(name);
        let render = self.render;
        let (file, totals) = self.file(name)?;
        let written = with_content(entry, render, |content| write_entry(file, totals, entry, content));
        written.map_err(io_context("write", &path))
    }

    /// Completes a file, which may be empty.
    pub fn finish_file(&mut self, name: FileName) -> Result<(), ArchiveError> {
        let partial = self.partial_path(name);
        let path = self.directory.join(name.to_string());
        let (file, _) = self.file(name)?;
        let stored = file.flush().and_then(|()| file.get_ref().sync_all());
        stored.and_then(|()| fs::rename(&partial, &path)).map_err(io_context("write", &path))?;
        self.open_files.remove(&name);
        let Totals { entries, checksum } = self.unfinished.remove(&name).unwrap_or_default();
        self.manifest.files.push(ListedFile { name, entries, checksum: hex(&checksum.finalize()) });
        self.manifest.files.sort_by_key(|file| file.name);
        self.save_manifest()
    }

    /// Completes the archive.
    pub fn finish(mut self) -> Result<Manifest, ArchiveError> {
        while let Some(name) = self.unfinished.keys().next().copied() {
            self.finish_file(name)?;
        }
        let path = self.directory.join(MANIFEST);
        let renamed = fs::rename(self.directory.join(PARTIAL_MANIFEST), &path);
        renamed.and_then(|()| File::open(&self.directory)?.sync_all()).map_err(io_context("write", &path))?;
        Ok(self.manifest)
    }

    fn partial_path(&self, name: FileName) -> PathBuf {
        self.directory.join(format!("{name}.{PARTIAL_EXTENSION}"))
    }

    fn file(&mut self, name: FileName) -> Result<(&mut BufWriter<File>, &mut Totals), ArchiveError> {
        let path = self.partial_path(name);
        if self.open_files.len() >= OPEN_FILES_MAX && !self.open_files.contains_key(&name) {
            self.open_files
                .values_mut()
                .try_for_each(BufWriter::flush)
                .map_err(io_context("write", &self.directory))?;
            self.open_files.clear();
        }
        let file = match self.open_files.remove(&name) {
            Some(file) => file,
            None => {
                let file = File::options().create(true).append(true).open(&path);
                BufWriter::new(file.map_err(io_context("write", &path))?)
            }
        };
        Ok((self.open_files.entry(name).or_insert(file), self.unfinished.entry(name).or_default()))
    }

    fn save_manifest(&self) -> Result<(), ArchiveError> {
        let path = self.directory.join(PARTIAL_MANIFEST);
        let next = path.with_added_extension("new");
        let save = || {
            let mut file = File::create(&next)?;
            file.write_all(format!("{:#}\n", serde_json::json!(self.manifest)).as_bytes())?;
            file.sync_all()?;
            fs::rename(&next, &path)
        };
        save().map_err(io_context("write", &path))
    }

    /// Removes what an earlier run wrote and the manifest does not list. It may hold data that was erased since.
    fn remove_unlisted(&self) -> io::Result<()> {
        let listed = || self.manifest.files.iter().map(|file| file.name);
        for found in fs::read_dir(&self.directory)? {
            let found = found?;
            let text = found.file_name().to_string_lossy().into_owned();
            let stem =
                text.strip_suffix(PARTIAL_EXTENSION).and_then(|stem| stem.strip_suffix('.')).unwrap_or(&text);
            let is_ours = FileName::try_from(stem.to_owned()).is_ok() || text == MANIFEST;
            if is_ours && listed().all(|name| name.to_string() != text) {
                fs::remove_file(found.path())?;
            }
        }
        let uploads = self.directory.join(UPLOADS_DIR);
        for month in if uploads.is_dir() { Some(fs::read_dir(uploads)?) } else { None }.into_iter().flatten()
        {
            let path = month?.path();
            if path.is_dir() && listed().all(|name| name.uploads_dir(&self.directory) != path) {
                fs::remove_dir_all(path)?;
            }
        }
        Ok(())
    }
}

/// The manifest of the archive in a directory; `None` if the directory is missing or empty.
fn earlier_manifest(directory: &Path, origin: &Origin) -> Result<Option<Manifest>, ArchiveError> {
    let manifest = match Manifest::read(&directory.join(PARTIAL_MANIFEST))? {
        Some(manifest) => Some(manifest),
        None => Manifest::read(&directory.join(MANIFEST))?,
    };
    let is_usable = match &manifest {
        Some(manifest) => manifest.origin == *origin,
        // A new file system has this directory.
        None => fs::read_dir(directory)
            .into_iter()
            .flatten()
            .flatten()
            .all(|found| found.file_name() == "lost+found"),
    };
    if is_usable { Ok(manifest) } else { Err(ArchiveError::NotEmpty(directory.to_owned())) }
}

fn write_entry(
    file: &mut BufWriter<File>,
    totals: &mut Totals,
    entry: &Entry,
    content: &mut dyn Iterator<Item = String>,
) -> io::Result<()> {
    let mut content = content.peekable();
    let mut data = entry.data.chunks(PART_BYTES).peekable();
    for number in 1.. {
        let mut values = String::new();
        while let Some(value) = content.next_if(|_| values.len() < PART_BYTES) {
            values.extend([if values.is_empty() { "" } else { "," }, &value]);
        }
        let chunk = data.next().unwrap_or_default();
        let is_last = data.peek().is_none() && content.peek().is_none();
        let (line, checksum) = line::format(entry, PartPosition { number, is_last }, &values, chunk);
        file.write_all(line.as_bytes())?;
        totals.checksum.update(checksum);
        if is_last {
            break;
        }
    }
    totals.entries += 1;
    Ok(())
}
