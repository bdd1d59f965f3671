//! Builds the release files of one architecture: the binary's archive, its Debian package, its SBOM and its image.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, ensure};
use holdfast_testkit::step;

use super::{OutputDir, VERSION, debian, demo, file_stem, optimize, write};
use crate::k8s::image::archive::{self, Entry};
use crate::k8s::image::elf::{Architecture, Elf};
use crate::k8s::image::program;

/// The options of `release build`.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Package this binary instead of building one; it may be for another architecture
    #[arg(long, value_name = "FILE")]
    binary: Option<PathBuf>,
    /// Accept a dynamically linked binary, for a trial
    #[arg(long, requires = "binary")]
    allow_dynamic: bool,
    /// Use link-time and profile-guided optimization; builds twice, and needs llvm-profdata, Java 17 and Maven
    #[arg(long, conflicts_with = "binary")]
    pgo: bool,
    #[command(flatten)]
    output: OutputDir,
}

pub fn run(args: &Args) -> anyhow::Result<()> {
    let binary = match &args.binary {
        Some(given) => std::path::absolute(given)?,
        None if args.pgo => optimize::build_optimized()?,
        None => program::binary(&program::Args::default())?,
    };
    let Elf { architecture, is_static } = Elf::read(&binary)?;
    ensure!(
        is_static || args.allow_dynamic,
        "{} must be statically linked; for a trial, pass --allow-dynamic",
        binary.display()
    );
    if architecture == Architecture::HOST {
        demo::check(&binary)?;
    } else {
        eprintln!("\n!!! SKIPPED: the demo: this machine cannot run an {} binary\n", architecture.name());
    }
    let archive = args.output.archive(architecture);
    let sbom = args.output.sbom(architecture);
    write_archive(&binary, &file_stem(architecture), &archive)?;
    let name = format!("localhost/holdfast:{VERSION}");
    let image =
        program::build_image(&program::Args::from_binary(&binary, name, &args.output.image(architecture)))?;
    std::fs::rename(image.with_extension("cdx.json"), &sbom)
        .with_context(|| format!("cannot write {}", sbom.display()))?;
    for file in [archive, debian::build(&binary, &args.output)?, sbom, image] {
        println!("{}", file.display());
    }
    Ok(())
}

/// Writes a `.tar.gz` without timestamps, so that the same binary gives the same checksum.
fn write_archive(binary: &Path, directory: &str, archive: &Path) -> anyhow::Result<()> {
    let entries = [
        Entry::program(&format!("{directory}/holdfast"), binary),
        Entry::file(
            &format!("{directory}/holdfast.service"),
            &step::repo_root().join("deploy/holdfast.service"),
        ),
        Entry::program(
            &format!("{directory}/holdfast-backup"),
            &step::repo_root().join("deploy/holdfast-backup"),
        ),
        Entry::file(&format!("{directory}/LICENSE"), &step::repo_root().join("LICENSE")),
    ];
    let tar = archive.with_extension("");
    write(&tar, archive::build_layer(&entries)?)?;
    step::run("compress the archive", Command::new("gzip").args(["--no-name", "--force", "--"]).arg(tar))
        .map(drop)
}
