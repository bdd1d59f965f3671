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
    pub fn build(&self) -> anyhow::Result<PathBuf> {
        match self {
            Self::Holdfast(args) => program::build_image(args),
            Self::Cassandra => cassandra::ensure_image(),
        }
    }
}

fn default_archive_path(name: &str) -> anyhow::Result<PathBuf> {
    Ok(std::path::absolute(step::target_dir().join("images").join(format!("{name}.tar")))?)
}

/// Writes the `pause` and `coredns` images, which every cluster needs, from the programs in `tools`.
pub fn write_base_images(tools: &Path, folder: &Path) -> anyhow::Result<()> {
    for name in ["pause", "coredns"] {
        let mut entries = archive::base_entries();
        entries.push(Entry::program(name, &tools.join(name)));
        let config = json!({"Entrypoint": [format!("/{name}")], "User": archive::USER_ID.to_string()});
        Archive { name: format!("localhost/{name}:1"), entries, config }
            .write(&folder.join(format!("{name}.tar")))?;
    }
    Ok(())
}
