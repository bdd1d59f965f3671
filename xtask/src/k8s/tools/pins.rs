//! Where built programs are kept: a folder for each module, named after the hash of what pins it. A changed pin is another
//! folder; the same pin is never built twice.

use std::path::PathBuf;

use anyhow::Context as _;
use aws_lc_rs::digest::{Context, SHA256};

use crate::step;

/// The folder of a module's `go.mod`, `go.sum` and, where it is ours, `main.go`.
pub fn module(name: &str) -> PathBuf {
    step::root().join("xtask/src/k8s/modules").join(name)
}

/// The folder of everything that is built once for a machine.
pub fn cache() -> anyhow::Result<PathBuf> {
    let folder = |name: &str| std::env::var_os(name).filter(|folder| !folder.is_empty()).map(PathBuf::from);
    let cache = folder("HOLDFAST_CACHE")
        .or_else(|| folder("XDG_CACHE_HOME").map(|cache| cache.join("holdfast")))
        .or_else(|| folder("HOME").map(|home| home.join(".cache/holdfast")));
    Ok(std::path::absolute(
        cache.context("set HOLDFAST_CACHE to a directory for the cluster's programs")?.join("k8s"),
    )?)
}

/// The folder of a module's programs.
pub fn folder(name: &str) -> anyhow::Result<PathBuf> {
    Ok(cache()?.join(format!("{name}-{}", hash(&pinned(name)?))))
}

/// A name for the whole set.
pub fn all() -> anyhow::Result<String> {
    let pins = super::TOOLS.iter().map(|tool| pinned(tool.module)).collect::<anyhow::Result<Vec<_>>>()?;
    Ok(hash(&pins.concat()))
}

/// The texts that decide what is built.
fn pinned(name: &str) -> anyhow::Result<Vec<String>> {
    let folder = module(name);
    let mut texts = vec![super::go::flags(name)?.join(" ")];
    for file in ["go.mod", "go.sum", "main.go"].map(|file| folder.join(file)) {
        if file.is_file() {
            texts.push(
                std::fs::read_to_string(&file).with_context(|| format!("cannot read {}", file.display()))?,
            );
        }
    }
    Ok(texts)
}

/// Twelve digits are plenty to tell a few versions apart.
fn hash(texts: &[String]) -> String {
    let mut context = Context::new(&SHA256);
    for text in texts {
        context.update(&text.len().to_le_bytes());
        context.update(text.as_bytes());
    }
    context.finish().as_ref().iter().take(6).map(|byte| format!("{byte:02x}")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pin_has_its_own_name() {
        let texts = |texts: &[&str]| texts.iter().map(|text| (*text).to_owned()).collect::<Vec<_>>();
        assert_eq!(hash(&texts(&["a", "b"])), hash(&texts(&["a", "b"])));
        assert_ne!(hash(&texts(&["a", "b"])), hash(&texts(&["ab", ""])));
        assert_eq!(hash(&[]).len(), 12);
    }

    #[test]
    fn two_modules_never_share_a_folder() {
        assert_ne!(folder("etcd").unwrap(), folder("coredns").unwrap());
    }
}
