//! The cache of built programs. Each module's directory is named after a hash of the module's pins (its
//! dependency versions, sources and build flags), so a program is rebuilt only when the pins change.

use std::path::PathBuf;

use anyhow::Context as _;
use aws_lc_rs::digest::{Context, SHA256};
use holdfast_testkit::step;

/// The directory with a module's `go.mod` and `go.sum`. For a program that is written in this repository, the
/// directory also holds `main.go`.
pub fn module_dir(name: &str) -> PathBuf {
    step::repo_root().join("xtask/src/k8s/modules").join(name)
}

pub fn cache_dir() -> anyhow::Result<PathBuf> {
    let folder = |name: &str| std::env::var_os(name).filter(|folder| !folder.is_empty()).map(PathBuf::from);
    let cache = folder("HOLDFAST_CACHE")
        .or_else(|| folder("XDG_CACHE_HOME").map(|cache| cache.join("holdfast")))
        .or_else(|| folder("HOME").map(|home| home.join(".cache/holdfast")));
    Ok(std::path::absolute(
        cache.context("set HOLDFAST_CACHE to a directory for the cluster's programs")?.join("k8s"),
    )?)
}

pub fn programs_dir(name: &str) -> anyhow::Result<PathBuf> {
    Ok(cache_dir()?.join(format!("{name}-{}", hash(&build_inputs(name)?))))
}

pub fn combined_hash() -> anyhow::Result<String> {
    let pins =
        super::TOOLS.iter().map(|tool| build_inputs(tool.module)).collect::<anyhow::Result<Vec<_>>>()?;
    Ok(hash(&pins.concat()))
}

fn build_inputs(name: &str) -> anyhow::Result<Vec<String>> {
    let folder = module_dir(name);
    let mut texts = vec![super::go::build_flags(name)?.join(" ")];
    for file in ["go.mod", "go.sum", "main.go"].map(|file| folder.join(file)) {
        if file.is_file() {
            texts.push(
                std::fs::read_to_string(&file).with_context(|| format!("cannot read {}", file.display()))?,
            );
        }
    }
    Ok(texts)
}

/// Returns a hash of the texts. Twelve hex digits are enough to distinguish a few versions.
fn hash(texts: &[String]) -> String {
    let mut context = Context::new(&SHA256);
    for text in texts {
        context.update(&text.len().to_le_bytes());
        context.update(text.as_bytes());
    }
    hex::encode(&context.finish().as_ref()[..6])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn different_pins_have_different_hashes() {
        let texts = |texts: &[&str]| texts.iter().map(|text| (*text).to_owned()).collect::<Vec<_>>();
        assert_eq!(hash(&texts(&["a", "b"])), hash(&texts(&["a", "b"])));
        assert_ne!(hash(&texts(&["a", "b"])), hash(&texts(&["ab", ""])));
        assert_eq!(hash(&[]).len(), 12);
    }

    #[test]
    fn two_modules_never_share_a_folder() {
        assert_ne!(programs_dir("etcd").unwrap(), programs_dir("coredns").unwrap());
    }
}
