//! `cargo xtask corpus`: downloads and converts the recorded conversations that `holdfast load` replays. The
//! corpus is kept in the build directory, not in the repository.

use std::path::PathBuf;
use std::process::Command;

use anyhow::Context as _;
use holdfast_testkit::step;

use crate::cluster::BinaryChoice;

/// The Python package that contains the conversations (MIT license). The version is pinned because the
/// converter depends on the file format.
const DATASET_PACKAGE: &str = "chitchat-dataset==0.9.0";

/// Download 7,168 human conversations (chitchat-dataset, MIT) and convert them for `holdfast load`.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Downloads the package with pip and writes corpus/chitchat.jsonl in the build directory. To replay your own
conversations, see `holdfast corpus --help` and the format in crates/load-test/src/corpus/mod.rs."
)]
pub struct Args {
    /// Download and convert again even if the corpus exists
    #[arg(long)]
    again: bool,
    #[command(flatten)]
    program: BinaryChoice,
}

pub fn run(args: &Args) -> anyhow::Result<()> {
    let corpus = corpus_path();
    if args.again && corpus.exists() {
        std::fs::remove_file(&corpus).with_context(|| format!("cannot remove {}", corpus.display()))?;
    }
    ensure_corpus(&args.program.path()?)?;
    println!("{}", corpus.display());
    Ok(())
}

pub fn corpus_path() -> PathBuf {
    step::target_dir().join("corpus").join("chitchat.jsonl")
}

/// Downloads and converts the corpus unless it exists, and returns its path.
pub fn ensure_corpus(holdfast: &std::path::Path) -> anyhow::Result<PathBuf> {
    let corpus = corpus_path();
    if corpus.exists() {
        return Ok(corpus);
    }
    let folder = step::target_dir().join("corpus");
    std::fs::create_dir_all(&folder).with_context(|| format!("cannot create {}", folder.display()))?;
    let mut pip = Command::new("python3");
    pip.args(["-m", "pip", "download", "--quiet", "--no-deps", "--disable-pip-version-check", "--dest"]);
    step::run("fetch chitchat-dataset", pip.arg(&folder).arg(DATASET_PACKAGE))?;
    let mut unpack = Command::new("python3");
    unpack.args(["-m", "zipfile", "-e"]).arg(find_wheel(&folder)?).arg(folder.join("chitchat"));
    step::run("unpack the package", &mut unpack)?;
    let mut convert = Command::new(holdfast);
    convert.args(["corpus", "convert"]);
    convert.arg(folder.join("chitchat/chitchat_dataset/dataset.json")).arg(&corpus);
    step::run("convert the conversations", &mut convert)?;
    Ok(corpus)
}

fn find_wheel(folder: &std::path::Path) -> anyhow::Result<PathBuf> {
    let files = std::fs::read_dir(folder).with_context(|| format!("cannot read {}", folder.display()))?;
    let mut paths = files.filter_map(Result::ok).map(|entry| entry.path());
    let found = paths.find(|path| path.extension().is_some_and(|end| end == "whl"));
    found.context("pip downloaded no wheel")
}
