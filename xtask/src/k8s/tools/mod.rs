//! Provides the Kubernetes cluster's programs, and caches them on the host. A program is downloaded if a
//! prebuilt version exists. Otherwise it is built from its pinned Go module. The prebuilt version may be
//! older than the pinned version.

pub mod conda;
pub mod debian;
mod go;
mod pins;

use std::path::{Path, PathBuf};

use anyhow::{Context as _, ensure};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Tool {
    name: &'static str,
    /// The folder of the Go module that pins the program's version.
    module: &'static str,
    /// The package that is built.
    package: &'static str,
}

const fn tool(name: &'static str, module: &'static str, package: &'static str) -> Tool {
    Tool { name, module, package }
}

/// All programs, in build order. Each build reuses the packages that earlier builds compiled.
const TOOLS: [Tool; 11] = [
    tool("kube-apiserver", "kubernetes", "k8s.io/kubernetes/cmd/kube-apiserver"),
    tool("kubelet", "kubernetes", "k8s.io/kubernetes/cmd/kubelet"),
    tool("kube-controller-manager", "kubernetes", "k8s.io/kubernetes/cmd/kube-controller-manager"),
    tool("kube-scheduler", "kubernetes", "k8s.io/kubernetes/cmd/kube-scheduler"),
    tool("kube-proxy", "kubernetes", "k8s.io/kubernetes/cmd/kube-proxy"),
    tool("kubectl", "kubernetes", "k8s.io/kubernetes/cmd/kubectl"),
    tool("etcd", "etcd", "go.etcd.io/etcd/server/v3"),
    tool("coredns", "coredns", "."),
    tool("volumes", "volumes", "."),
    tool("pause", "pause", "."),
    tool("prometheus", "prometheus", "github.com/prometheus/prometheus/cmd/prometheus"),
];

/// The programs that a cluster needs: all programs except Prometheus.
pub fn cluster_programs() -> Vec<String> {
    let own = TOOLS.iter().filter(|tool| tool.module != "prometheus");
    own.map(|tool| tool.name.to_owned()).collect()
}

/// Downloads or builds each missing program that `only` lists, and returns a directory with links to the
/// programs. An empty `only` selects all programs. If `from_source` is true, programs are built from source
/// even when an older prebuilt version is available.
pub fn ensure(only: &[String], from_source: bool) -> anyhow::Result<PathBuf> {
    for name in only {
        let names = TOOLS.map(|tool| tool.name).join(", ");
        ensure!(TOOLS.iter().any(|tool| tool.name == name), "unknown program {name}; available: {names}");
    }
    let wanted = TOOLS.iter().filter(|tool| only.is_empty() || only.iter().any(|name| name == tool.name));
    let mut missing = Vec::new();
    for tool in wanted {
        if !built_path(tool)?.is_file() && (from_source || !try_fetch(tool)?) {
            missing.push((*tool, built_path(tool)?));
        }
    }
    if !missing.is_empty() {
        go::check_version()?;
        let cache = pins::cache_dir()?;
        eprintln!("--- build {} programs (once per machine) into {}", missing.len(), cache.display());
    }
    for (at, (tool, file)) in missing.iter().enumerate() {
        go::build(*tool, file, &format!("{} of {}", at + 1, missing.len()))?;
    }
    link_programs()
}

/// Whether all programs of a module are already built or can be downloaded.
pub fn are_available(module: &str) -> bool {
    let is_available =
        |tool: &Tool| conda::is_available(tool) || built_path(tool).is_ok_and(|file| file.is_file());
    TOOLS.iter().filter(|tool| tool.module == module).all(is_available)
}

fn built_path(tool: &Tool) -> anyhow::Result<PathBuf> {
    Ok(pins::programs_dir(tool.module)?.join(tool.name))
}

/// Tries to download a missing prebuilt program, and returns whether the program is present afterwards.
fn try_fetch(tool: &Tool) -> anyhow::Result<bool> {
    let Some(file) = conda::download_path(tool)? else { return Ok(false) };
    if !file.is_file() && conda::is_available(tool) {
        conda::fetch(tool)?;
    }
    Ok(file.is_file())
}

/// Creates a directory for `PATH` with a link to each available program, and returns the directory. A locally
/// built program is newer than a downloaded program, and takes precedence.
fn link_programs() -> anyhow::Result<PathBuf> {
    let folder = pins::cache_dir()?.join("bin").join(pins::combined_hash()?);
    std::fs::create_dir_all(&folder).with_context(|| format!("cannot create {}", folder.display()))?;
    let mut missing = cluster_programs();
    for tool in TOOLS {
        let mut files = Some(built_path(&tool)?).into_iter().chain(conda::download_path(&tool)?);
        if let Some(file) = files.find(|file| file.is_file()) {
            missing.retain(|name| name != tool.name);
            replace_link(&file, &folder.join(tool.name))?;
        }
    }
    if missing.is_empty() {
        // Delete the build caches, which are ten times the size of the programs.
        go::remove_caches()?;
    }
    Ok(folder)
}

/// Replaces a link atomically, because another process may be starting the program.
fn replace_link(file: &Path, link: &Path) -> anyhow::Result<()> {
    let temporary = link.with_extension(format!("new-{}", std::process::id()));
    std::os::unix::fs::symlink(file, &temporary)?;
    std::fs::rename(&temporary, link).with_context(|| format!("cannot link {}", link.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_program_is_pinned() {
        for tool in TOOLS {
            let text = std::fs::read_to_string(pins::module_dir(tool.module).join("go.mod")).unwrap();
            let of_ours = tool.package == "." && pins::module_dir(tool.module).join("main.go").is_file();
            assert!(of_ours || text.contains(tool.package), "go.mod must list {}", tool.package);
        }
    }

    #[test]
    fn the_error_for_an_unknown_program_lists_the_known_ones() {
        let error = ensure(&["helmet".to_owned()], false).unwrap_err().to_string();
        assert!(error.contains("helmet") && error.contains("kubelet"), "{error}");
    }
}
