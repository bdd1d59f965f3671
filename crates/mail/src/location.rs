//! Finds a file in its email again, for the download.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt;
use std::ops::Range;

use crate::digest;
use crate::mime::{self, TransferEncoding};
use crate::unpack::{Budget, Container, PartRole, walk_parts};

/// Where a file is within its email. Conversations store its `Display` form.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileLocation {
    /// Its encoded bytes, or those of the outermost container that encodes them again.
    pub range: Range<usize>,
    pub content_hash: String,
    pub(crate) encoding: TransferEncoding,
}

/// Decoded parts of an email, by the hash of their content.
#[derive(Default)]
pub struct DecodedFiles(BTreeMap<String, Vec<u8>>);

impl FileLocation {
    /// Reads the `Display` form.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let [start, end, encoding, digest] = text.split(' ').collect::<Vec<_>>()[..] else { return None };
        let range = start.parse().ok()?..end.parse().ok()?;
        Some(Self { range, content_hash: digest.to_owned(), encoding: TransferEncoding::from_name(encoding) })
    }

    /// The file, if these bytes of `range` are its encoded form.
    #[must_use]
    pub fn decode(&self, encoded: &[u8]) -> Option<Vec<u8>> {
        self.decode_all(encoded).take(self)
    }

    /// Like [`Self::decode`], but if the file is in a container, also all other parts of that.
    #[must_use]
    pub fn decode_all(&self, encoded: &[u8]) -> DecodedFiles {
        let mut files = DecodedFiles::default();
        let Ok(content) = self.encoding.decode(encoded) else { return files };
        if digest(&[&content]) == self.content_hash {
            files.0.insert(self.content_hash.clone(), content.into_owned());
        } else {
            let add = &mut |_: PartRole, _: &str, part: Cow<'_, [u8]>| files.add(part);
            Container::of_unnamed(&content).walk(&content, None, 0, &mut Budget::default(), add);
        }
        files
    }

    /// The file, if it is anywhere in this email.
    #[must_use]
    pub fn find_in(&self, raw: &[u8]) -> Option<Vec<u8>> {
        DecodedFiles::of_email(raw).take(self)
    }
}

impl DecodedFiles {
    /// All parts of an email, also those in containers.
    #[must_use]
    pub fn of_email(raw: &[u8]) -> Self {
        let mut files = Self::default();
        if let Ok(root) = mime::parse(raw) {
            walk_parts(&root, 0, &mut Budget::default(), &mut |_, _, part| files.add(part));
        }
        files
    }

    /// The content of a file, if it is among them.
    #[must_use]
    pub fn get(&self, file: &FileLocation) -> Option<&[u8]> {
        self.0.get(&file.content_hash).map(Vec::as_slice)
    }

    /// Whether there is more than one.
    #[must_use]
    pub fn has_several(&self) -> bool {
        self.0.len() > 1
    }

    /// Like [`Self::get`], without a copy.
    #[must_use]
    pub fn take(mut self, file: &FileLocation) -> Option<Vec<u8>> {
        self.0.remove(&file.content_hash)
    }

    fn add(&mut self, content: Cow<'_, [u8]>) {
        self.0.insert(digest(&[&content]), content.into_owned());
    }
}

impl fmt::Display for FileLocation {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            formatter,
            "{} {} {} {}",
            self.range.start,
            self.range.end,
            self.encoding.name(),
            self.content_hash
        )
    }
}
