//! Lists everything that a container holds. Unlike [`crate::Body`], it omits no part, because a recipient of
//! the container can open all of them.

use std::borrow::Cow;

use super::{Budget, Container};
use crate::body::{SIGNATURE_MIME_TYPES, is_attached};
use crate::mime::Part;

/// The files within an attached email, a `.msg`, a `winmail.dat` or signed S/MIME, on all levels.
#[derive(Default)]
pub struct Contents {
    pub files: Vec<PackedFile>,
    /// Whether an email or a part could not be read. It looks like text, but may hold any file.
    pub has_unread_part: bool,
}

/// A file within a container.
pub struct PackedFile {
    /// Empty if it has none.
    pub name: String,
    pub content: Vec<u8>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum PartRole {
    /// Text, a signature, or a container that has nothing but its parts.
    Structure,
    File,
    /// See [`Contents::has_unread_part`].
    Unread,
}

/// Receives each part's role, file name and decoded content.
pub(crate) type Visitor<'v> = dyn FnMut(PartRole, &str, Cow<'_, [u8]>) + 'v;

impl Contents {
    /// The bytes at the start of a file that [`Self::is_container`] needs.
    pub const SNIFF_BYTES: usize = 256;

    /// Whether a file with this name and these first bytes is a container.
    #[must_use]
    pub fn is_container(name: &str, start: &[u8]) -> bool {
        Container::of_file(name, start).is_some()
    }

    /// The contents of a file; empty unless it is a container.
    #[must_use]
    pub fn read(name: &str, content: &[u8]) -> Self {
        let mut contents = Self::default();
        let Some(container) = Container::of_file(name, content) else { return contents };
        let own =
            container.walk(content, Some(name), 0, &mut Budget::default(), &mut |role, name, content| {
                contents.has_unread_part |= role == PartRole::Unread;
                if role != PartRole::Structure && !content.is_empty() {
                    contents.files.push(PackedFile { name: name.to_owned(), content: content.into_owned() });
                }
            });
        contents.has_unread_part |= own == PartRole::Unread;
        contents
    }
}

impl Container {
    /// Visits the parts on all levels, and returns its own role.
    pub(crate) fn walk(
        self,
        content: &[u8],
        name: Option<&str>,
        depth: usize,
        budget: &mut Budget,
        visit: &mut Visitor<'_>,
    ) -> PartRole {
        let unread = if self == Self::Email { PartRole::Unread } else { PartRole::File };
        let Some(unpacked) = self.open(content, name, depth, budget) else { return unread };
        let Some(root) = budget.parse(&unpacked.entity) else { return unread };
        walk_parts(&root, depth + 1, budget, visit);
        if self == Self::Email || unpacked.is_complete { PartRole::Structure } else { PartRole::File }
    }
}

/// Visits the parts of an entity, and those of its containers.
pub(crate) fn walk_parts(root: &Part<'_>, depth: usize, budget: &mut Budget, visit: &mut Visitor<'_>) {
    for part in root.leaves() {
        let name = part.head.file_name();
        let Ok(content) = part.encoding().decode(part.content) else {
            visit(PartRole::Unread, "", Cow::Borrowed(&[]));
            continue;
        };
        let role = match Container::of(part, &content) {
            _ if is_signature(part) => PartRole::Structure,
            Some(container) => container.walk(&content, name, depth, budget, visit),
            None if part.mime.starts_with("text/") && name.is_none() && !is_attached(part) => {
                PartRole::Structure
            }
            None => PartRole::File,
        };
        visit(role, name.unwrap_or_default(), content);
    }
}

/// A mail program opens a file by its name, whatever its declared type is.
fn is_signature(part: &Part<'_>) -> bool {
    let name = part.head.file_name().map(str::to_ascii_lowercase);
    SIGNATURE_MIME_TYPES.contains(&part.mime.as_str())
        && name.is_none_or(|name| [".p7s", ".asc", ".sig"].iter().any(|ending| name.ends_with(ending)))
}
