//! Builds container images without Docker, for the test cluster and for releases. Only Cassandra's image
//! contains a shell, and no program runs as root.

pub mod archive;
mod cassandra;
pub mod elf;
mod linked;
mod plain;
pub mod program;
mod sbom;

use std::path::{Path, PathBuf};

use holdfast_testkit::step;
use serde_json::json;

use archive::{Archive, Entry};

/// The image to build.
#[derive(Debug, Clone, clap::Subcommand)]
pub enum Image {
    /// Holdfast: one static binary and its SBOM
    Holdfast(program::Args),
    /// Apache Cassandra with a minimal Java runtime, for tests
    Cassandra,
}

impl Default for Image {
    fn default() -> Self {
        Self::Holdfast(program::Args::default())
    }
}

impl Image {
    /// Builds the image, and returns the path of its archive.
    pub fn make(&self) -> anyhow::Result<PathBuf> {
        match self {
            Self::Holdfast(args) => program::make(args),
            Self::Cassandra => cassandra::make(),
        }
    }
}

/// The default path of an image's archive.
fn place(name: &str) -> anyhow::Result<PathBuf> {
    Ok(std::path::absolute(step::target().join("images").join(format!("{name}.tar")))?)
}

/// Writes the `pause` and `coredns` images, which every cluster needs, from the programs in `tools`.
pub fn basics(tools: &Path, folder: &Path) -> anyhow::Result<()> {
    for name in ["pause", "coredns"] {
        let mut entries = archive::base_entries();
        entries.push(Entry::program(name, &tools.join(name)));
        let config = json!({"Entrypoint": [format!("/{name}")], "User": archive::USER.to_string()});
        Archive { name: format!("localhost/{name}:1"), entries, config }
            .write(&folder.join(format!("{name}.tar")))?;
    }
    Ok(())
}
