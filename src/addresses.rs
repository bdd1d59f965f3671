//! The file `addresses.json` in the store's directory. The file lists the addresses of a running node,
//! including ports that the operating system chose. It holds no secret, and exists only while the node
//! accepts traffic.

use std::io;
use std::path::Path;

use serde::{Deserialize, Serialize};

/// The file's name.
pub const FILE: &str = "addresses.json";

/// The addresses of a node's listeners.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Addresses {
    /// URL of the public listener.
    pub public: String,
    /// URL of the staff listener. Empty on an edge.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub staff: String,
    /// URL of the ops listener.
    pub ops: String,
    /// Address of the peer listener, which does not use HTTP. Empty on an edge.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub peer: String,
    /// The node's process id.
    pub pid: u32,
}

/// Writes the file atomically, so that a reader never sees a partially written file.
pub fn write(directory: &Path, addresses: &Addresses) -> io::Result<()> {
    let text = serde_json::to_vec_pretty(addresses)?;
    let temporary = directory.join(format!("{FILE}.new"));
    std::fs::write(&temporary, text)?;
    crate::file_modes::apply_inherited_umask(&temporary)?;
    std::fs::rename(temporary, directory.join(FILE))
}

/// Reads the file; `None` if no node is ready in this directory.
#[must_use]
pub fn read(directory: &Path) -> Option<Addresses> {
    let text = std::fs::read(directory.join(FILE)).ok()?;
    serde_json::from_slice(&text).ok()
}

/// Deletes the file.
pub fn remove(directory: &Path) {
    let _ = std::fs::remove_file(directory.join(FILE));
}
