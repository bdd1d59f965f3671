//! `cargo xtask release`: the steps of the release workflow, which also run locally.

mod build;
mod changelog;
mod debian;
mod demo;
mod install;
mod optimize;
mod publish;
mod registry;

use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, ensure};
use holdfast_testkit::step;
use serde_json::Value;

use crate::k8s::image::elf::Architecture;

/// The version of every crate of the workspace.
const VERSION: &str = env!("CARGO_PKG_VERSION");
const CHART: &str = "helm/holdfast";

/// Check, build and publish a release.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  cargo xtask release check-tag v0.4.0
  cargo xtask release check-install --debug
  cargo xtask release build
  cargo xtask release build --pgo
  cargo xtask release publish --registry registry.example.com/chat --source https://example.com/chat --dry-run")]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, clap::Subcommand)]
enum Action {
    /// Check that a tag matches the crates, the chart and the changelog
    CheckTag {
        /// The tag, such as v0.3.0
        tag: String,
    },
    /// Install the last commit from Git and from its packaged crates, and run the demo with each binary
    CheckInstall(install::Args),
    /// Wait for a demo that is starting elsewhere, such as in Compose, and hold a chat in it
    CheckDemo {
        /// The public listener of a node
        #[arg(long, default_value = "127.0.0.1:7080")]
        public: SocketAddr,
        /// The staff listener of the same or another node
        #[arg(long, default_value = "127.0.0.1:7081")]
        staff: SocketAddr,
    },
    /// Build the static binary, run the demo with it, and write its archive, Debian package, SBOM and image
    Build(build::Args),
    /// Write only the Debian package of a binary
    Deb {
        /// The binary to package
        binary: PathBuf,
        #[command(flatten)]
        output: OutputDir,
    },
    /// Write the checksums and release notes, and push the multi-architecture image and the chart
    Publish(publish::Args),
}

pub fn run(args: &Args) -> anyhow::Result<()> {
    match &args.action {
        Action::CheckTag { tag } => {
            let chart = read(&step::repo_root().join(CHART).join("Chart.yaml"))?;
            let problems = tag_problems(
                tag,
                VERSION,
                &chart,
                &read(&step::repo_root().join(changelog::path(VERSION)))?,
            )?;
            ensure!(problems.is_empty(), "{tag} cannot be released:\n  {}", problems.join("\n  "));
            println!("{tag} matches the crates, the chart and the changelog");
            Ok(())
        }
        Action::CheckInstall(args) => install::run(args),
        Action::CheckDemo { public, staff } => demo::check_running(*public, *staff),
        Action::Build(args) => build::run(args),
        Action::Deb { binary, output } => {
            println!("{}", debian::build(binary, output)?.display());
            Ok(())
        }
        Action::Publish(args) => publish::run(args),
    }
}

/// Every reason why `tag` is not the release of the crates' `version`.
fn tag_problems(tag: &str, version: &str, chart: &str, changelog: &str) -> anyhow::Result<Vec<String>> {
    let chart: Value = serde_saphyr::from_str(chart).context("Chart.yaml is invalid")?;
    let mut problems = Vec::new();
    if tag.strip_prefix('v') != Some(version) {
        problems.push(format!("the tag must be v{version}, the version in Cargo.toml"));
    }
    for key in ["version", "appVersion"].into_iter().filter(|key| chart[key] != version) {
        problems.push(format!("{key} in Chart.yaml must be {version}, but is {}", chart[key]));
    }
    match changelog::parse_page(changelog, version) {
        Ok(page) if page.is_unreleased => {
            problems.push(format!("the changelog still marks {version} as unreleased"));
        }
        Ok(_) => {}
        Err(error) => problems.push(error.to_string()),
    }
    Ok(problems)
}

/// The directory that `build` fills and `publish` reads.
#[derive(Debug, clap::Args)]
struct OutputDir {
    /// Directory of the release files [default: dist in the build directory]
    #[arg(long, value_name = "DIR")]
    dist: Option<PathBuf>,
}

impl OutputDir {
    fn root(&self) -> PathBuf {
        self.dist.clone().unwrap_or_else(|| step::target_dir().join("dist"))
    }

    fn assets_dir(&self) -> PathBuf {
        self.root().join("assets")
    }

    fn archive(&self, architecture: Architecture) -> PathBuf {
        self.assets_dir().join(format!("{}.tar.gz", file_stem(architecture)))
    }

    fn package(&self, architecture: Architecture) -> PathBuf {
        self.assets_dir().join(format!("holdfast_{VERSION}_{}.deb", architecture.name()))
    }

    fn sbom(&self, architecture: Architecture) -> PathBuf {
        self.assets_dir().join(format!("{}.cdx.json", file_stem(architecture)))
    }

    fn image(&self, architecture: Architecture) -> PathBuf {
        self.root().join("images").join(format!("{}.tar", file_stem(architecture)))
    }
}

fn file_stem(architecture: Architecture) -> String {
    format!("holdfast-{VERSION}-linux-{}", architecture.name())
}

/// A new directory outside the checkout, which is deleted when dropped.
struct ScratchDir(PathBuf);

impl ScratchDir {
    fn new(purpose: &str) -> anyhow::Result<Self> {
        let path = std::env::temp_dir().join(format!("holdfast-{purpose}-{}", std::process::id()));
        std::fs::create_dir(&path).with_context(|| format!("cannot create {}", path.display()))?;
        Ok(Self(std::path::absolute(path)?))
    }
}

impl Drop for ScratchDir {
    fn drop(&mut self) {
        if let Err(error) = remove(&self.0) {
            eprintln!("{error:#}");
        }
    }
}

fn read(file: &Path) -> anyhow::Result<String> {
    std::fs::read_to_string(file).with_context(|| format!("cannot read {}", file.display()))
}

/// Writes a file and creates its directory.
fn write(file: &Path, content: impl AsRef<[u8]>) -> anyhow::Result<()> {
    let written =
        file.parent().map_or(Ok(()), std::fs::create_dir_all).and_then(|()| std::fs::write(file, content));
    written.with_context(|| format!("cannot write {}", file.display()))
}

fn remove(directory: &Path) -> anyhow::Result<()> {
    std::fs::remove_dir_all(directory).with_context(|| format!("cannot remove {}", directory.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    const MATCHING: &str = "version: 1.2.3\nappVersion: \"1.2.3\"\n";

    #[test]
    fn every_action_is_pinned_to_a_commit() {
        for entry in std::fs::read_dir(holdfast_testkit::step::repo_root().join(".github/workflows")).unwrap()
        {
            let text = std::fs::read_to_string(entry.unwrap().path()).unwrap();
            for action in text.lines().filter_map(|line| line.split_once("uses: ")?.1.split(' ').next()) {
                let commit = action.rsplit('@').next().unwrap();
                let is_pinned = commit.len() == 40 && commit.bytes().all(|byte| byte.is_ascii_hexdigit());
                assert!(is_pinned || action.starts_with("./"), "{action} names a tag, which can be moved");
            }
        }
    }

    #[test]
    fn a_tag_must_match_the_crates_the_chart_and_the_changelog() {
        let problems =
            |tag, chart, changelog| tag_problems(tag, "1.2.3", chart, changelog).unwrap().join("; ");
        let released = "# Holdfast 1.2.3\n\nFaster.\n";
        assert_eq!(problems("v1.2.3", MATCHING, released), "");
        for tag in ["v1.2.4", "1.2.3", "v1.2.3-rc.1"] {
            assert_eq!(
                problems(tag, MATCHING, released),
                "the tag must be v1.2.3, the version in Cargo.toml"
            );
        }
        assert_eq!(
            problems("v1.2.3", "version: 1.2.2\n", "# Holdfast 1.2.3 (unreleased)\n\nFaster.\n"),
            "version in Chart.yaml must be 1.2.3, but is \"1.2.2\"; appVersion in Chart.yaml must be 1.2.3, but \
             is null; the changelog still marks 1.2.3 as unreleased"
        );
        assert!(problems("v1.2.3", MATCHING, "# Holdfast 1.2.30\n\nFaster.\n").contains("# Holdfast 1.2.3"));
    }
}
