//! Downloads prebuilt programs from conda-forge if micromamba is installed. The download takes seconds,
//! whereas building the programs takes ten minutes. etcd and CoreDNS are always built, because conda-forge
//! has only very old versions of them.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Context as _;
use holdfast_testkit::step;

use super::{Tool, pins};

const MICROMAMBA: &str = "micromamba";

/// A Go module's newest version on conda-forge, and the packages that contain its programs.
struct Module {
    name: &'static str,
    version: &'static str,
    packages: &'static [&'static str],
}

const MODULES: [Module; 2] = [
    Module {
        name: "kubernetes",
        version: "1.34.3",
        packages: &["kubernetes-server", "kubernetes-node", "kubernetes-client"],
    },
    Module { name: "prometheus", version: "2.34.0", packages: &["prometheus"] },
];

/// The program's Go module, or `None` if conda-forge lacks that module.
fn module(tool: &Tool) -> Option<&'static Module> {
    MODULES.iter().find(|module| module.name == tool.module)
}

fn folder(module: &Module) -> anyhow::Result<PathBuf> {
    Ok(pins::cache_dir()?.join(format!("{}-{}", module.name, module.version)))
}

/// The path to which a program is downloaded. The file may not exist yet. `None` if the program must be built
/// from source.
pub(super) fn download_path(tool: &Tool) -> anyhow::Result<Option<PathBuf>> {
    module(tool).map(|module| Ok(folder(module)?.join("bin").join(tool.name))).transpose()
}

pub(super) fn is_available(tool: &Tool) -> bool {
    module(tool).is_some() && is_installed()
}

/// Downloads all programs of a module into a temporary directory, and then renames the directory, so that a
/// partial download never looks complete.
pub(super) fn fetch(tool: &Tool) -> anyhow::Result<()> {
    let module = module(tool).with_context(|| format!("{} has to be built", tool.name))?;
    let folder = folder(module)?;
    // Avoid `with_extension`, which would replace the last part of the version number.
    let partial = folder.with_file_name(format!("{}-partial-{}", module.name, std::process::id()));
    let packages: Vec<_> =
        module.packages.iter().map(|package| format!("{package}={}", module.version)).collect();
    install(&partial, &packages)?;
    if folder.exists() {
        std::fs::remove_dir_all(&folder)?;
    }
    std::fs::rename(&partial, &folder).with_context(|| format!("cannot write {}", folder.display()))
}

pub fn is_installed() -> bool {
    step::is_installed(MICROMAMBA)
}

/// Installs packages, each given as `NAME=VERSION`, into a new directory.
pub fn install(prefix: &Path, packages: &[String]) -> anyhow::Result<()> {
    let mut fetch = Command::new(MICROMAMBA);
    fetch
        .args(["create", "--yes", "--quiet", "--channel", "conda-forge", "--prefix"])
        .arg(prefix)
        .args(packages);
    step::run(&format!("fetch {}", packages.join(" ")), fetch.stdout(std::process::Stdio::null())).map(drop)
}
