//! Builds the Debian package from a binary and the files in `deploy`.

use std::path::{Path, PathBuf};
use std::process::Command;

use holdfast_testkit::step;

use super::{OutputDir, ScratchDir, VERSION, read};
use crate::k8s::image::archive::{self, Entry};
use crate::k8s::image::elf::Elf;

/// Writes the package into the release's assets, and returns its path.
pub(super) fn build(binary: &Path, output: &OutputDir) -> anyhow::Result<PathBuf> {
    let architecture = Elf::read(binary)?.architecture;
    let deploy = step::repo_root().join("deploy");
    let control = read(&deploy.join("debian/control"))?
        // A tilde sorts a release candidate before its release.
        .replace("%VERSION%", &VERSION.replace('-', "~"))
        .replace("%ARCHITECTURE%", architecture.name())
        .replace("%KIB%", &(binary.metadata()?.len() / 1024).to_string());
    // The unit's header describes the installation without a package.
    let unit = read(&deploy.join("holdfast.service"))?.replace("/usr/local/bin/", "/usr/bin/");
    let unit = &unit[unit.find("[Unit]").unwrap_or_default()..];
    let mut entries = vec![
        Entry::text("DEBIAN/control", control),
        Entry::program("usr/bin/holdfast", binary),
        Entry::program("usr/bin/holdfast-backup", &deploy.join("holdfast-backup")),
        Entry::text("usr/lib/systemd/system/holdfast.service", unit),
        Entry::file("usr/share/doc/holdfast/copyright", &step::repo_root().join("LICENSE")),
    ];
    for script in ["postinst", "prerm", "postrm"] {
        entries.push(Entry::program(&format!("DEBIAN/{script}"), &deploy.join("debian").join(script)));
    }
    let scratch = ScratchDir::new("deb")?;
    archive::unpack(&entries, &scratch.0)?;
    // The directory's own mode is the package's mode for `/`.
    std::fs::set_permissions(&scratch.0, std::os::unix::fs::PermissionsExt::from_mode(0o755))?;
    let package = output.package(architecture);
    std::fs::create_dir_all(output.assets_dir())?;
    let mut dpkg = Command::new("dpkg-deb");
    // A fixed time gives the same checksum for the same binary.
    dpkg.env("SOURCE_DATE_EPOCH", "1").args(["--root-owner-group", "-Zgzip", "--build"]);
    step::run("build the Debian package", dpkg.arg(&scratch.0).arg(&package))?;
    Ok(package)
}
