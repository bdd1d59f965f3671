//! The Holdfast image, with one static binary. The build is reproducible, regardless of the checkout's path.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context as _, ensure};
use holdfast_testkit::step;
use serde_json::{Value, json};

use super::archive::{self, Archive, Entry};
use super::elf::{Architecture, Elf};
use super::{default_archive_path, plain, sbom};

/// Options for building Holdfast's image.
#[derive(Debug, Clone, Default, clap::Args)]
pub struct Args {
    /// Name and tag [default: localhost/holdfast:dev, or localhost/holdfast:next with --next]
    #[arg(long, value_name = "NAME:TAG")]
    name: Option<String>,
    /// The archive to write [default: target/images/holdfast.tar]
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Write the files into this folder instead of an archive, for a Dockerfile
    #[arg(long, value_name = "FOLDER", conflicts_with_all = ["name", "out"])]
    folder: Option<PathBuf>,
    /// Use the debug build and its shared libraries: quicker to build, for tests only
    #[arg(long)]
    debug: bool,
    /// Use this existing binary; a dynamically linked binary is packaged with its libraries
    #[arg(long, value_name = "FILE", conflicts_with = "debug")]
    binary: Option<PathBuf>,
    /// Build an image that simulates a later release, with the tag `next`
    #[arg(long)]
    next: bool,
}

impl Args {
    /// The options for two images: the current release, and the build that simulates a later release.
    pub fn current_and_next(debug: bool) -> [Self; 2] {
        [false, true].map(|next| Self { debug, next, ..Self::default() })
    }

    /// The options for an image of an existing binary. The image is called `name` and is written to `out`.
    pub fn from_binary(binary: &Path, name: String, out: &Path) -> Self {
        Self { binary: Some(binary.into()), name: Some(name), out: Some(out.into()), ..Self::default() }
    }

    /// Like [`Self::current_and_next`], but uses existing binaries.
    pub fn prebuilt(this: &Path, next: &Path) -> [Self; 2] {
        let image =
            |(binary, next): (&Path, bool)| Self { binary: Some(binary.into()), next, ..Self::default() };
        [(this, false), (next, true)].map(image)
    }
}

pub const BINARY_PATH: &str = "usr/bin/holdfast";

/// The path of the root certificates in the image. Every outbound TLS connection needs these certificates.
const CA_BUNDLE_PATH: &str = "/etc/ssl/certs/ca-certificates.crt";
/// The paths of the root certificate bundle on Debian, Red Hat, SUSE and Alpine.
const HOST_CA_BUNDLES: [&str; 4] =
    [CA_BUNDLE_PATH, "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem"];

/// Returns the binary for the image. Without `--binary`, the binary is built first. Tests also run this
/// binary on the host.
pub fn binary(args: &Args) -> anyhow::Result<PathBuf> {
    if let Some(given) = &args.binary {
        let elf = Elf::read(given)?;
        if elf.is_static {
            return Ok(std::path::absolute(given)?);
        }
        ensure!(
            elf.architecture == Architecture::HOST,
            "{} is for another architecture, so it must be statically linked",
            given.display()
        );
        return plain::strip(given, args.next);
    }
    match (args.debug, args.next) {
        (true, next) => plain::build_stripped(next),
        (false, false) => build("release", &[], &[]),
        (false, true) => {
            let built = build("release", &["--features", "next"], &[])?;
            let next = built.with_file_name("holdfast-next");
            // Without the rename, a build of the current release would overwrite this binary.
            std::fs::rename(built, &next).context("cannot rename the binary to holdfast-next")?;
            Ok(next)
        }
    }
}

/// Builds the binary and the image.
pub fn build_image(args: &Args) -> anyhow::Result<PathBuf> {
    let bundle = root_certificates(&HOST_CA_BUNDLES.map(Path::new))?;
    let binary = binary(args)?;
    let Elf { architecture, is_static } = Elf::read(&binary)?;
    let target = if architecture == Architecture::HOST {
        host_target()?
    } else {
        architecture.rust_target().to_owned()
    };
    let sbom_json = serde_json::to_vec_pretty(&sbom::build(&cargo_metadata(&target)?, &read_lockfile()?)?)?;
    let mut entries = archive::base_entries();
    entries.extend(if is_static {
        vec![Entry::program(BINARY_PATH, &binary)]
    } else {
        plain::entries(&binary)?
    });
    entries.extend([
        Entry::text("usr/share/holdfast/sbom.cdx.json", sbom_json.clone()),
        Entry::file("usr/share/holdfast/LICENSE", &step::repo_root().join("LICENSE")),
        Entry::user_folder("var/lib/holdfast"),
        Entry::user_folder("var/lib/holdfast-decisions"),
        Entry::file(CA_BUNDLE_PATH.trim_start_matches('/'), bundle),
    ]);
    if let Some(folder) = &args.folder {
        archive::unpack(&entries, folder)?;
        return Ok(folder.clone());
    }
    let (file, tag) = if args.next { ("holdfast-next", "next") } else { ("holdfast", "dev") };
    let out = args.out.clone().map_or_else(|| default_archive_path(file), Ok)?;
    let name = args.name.clone().unwrap_or_else(|| format!("localhost/holdfast:{tag}"));
    let digest =
        Archive { name: name.clone(), entries, config: container_config() }.write_for(architecture, &out)?;
    std::fs::write(out.with_extension("cdx.json"), sbom_json)?;
    eprintln!("    {name} is {digest}, {} MB", std::fs::metadata(&out)?.len() / 1_000_000);
    Ok(out)
}

/// The first of `candidates` that contains a certificate.
fn root_certificates<'a>(candidates: &[&'a Path]) -> anyhow::Result<&'a Path> {
    let is_bundle = |path: &&Path| {
        std::fs::read(path).is_ok_and(|pem| String::from_utf8_lossy(&pem).contains("BEGIN CERTIFICATE"))
    };
    candidates.iter().copied().find(is_bundle).with_context(|| {
        format!("the image needs root certificates, and none are in {candidates:?}: install ca-certificates")
    })
}

/// The container configuration, which must match the `Dockerfile`.
fn container_config() -> Value {
    json!({
        "User": archive::USER_ID.to_string(),
        "WorkingDir": "/var/lib/holdfast",
        "Entrypoint": ["/usr/bin/holdfast"],
        "Cmd": ["serve"],
        "Env": [
            "PATH=/usr/bin",
            "HOLDFAST_STORE__DIRECTORY=/var/lib/holdfast",
            // Set the bind address of all listeners at once. Edges use this image too. An edge lacks some
            // listeners, and would reject a setting for one of those.
            "HOLDFAST_LISTEN__HOST=::",
        ],
        "ExposedPorts": {"7080/tcp": {}, "7081/tcp": {}, "7082/tcp": {}, "7083/tcp": {}},
        "StopSignal": "SIGTERM",
    })
}

pub fn stdout_of(command: &mut Command) -> anyhow::Result<String> {
    let output =
        command.stderr(Stdio::inherit()).output().with_context(|| format!("cannot run {command:?}"))?;
    ensure!(output.status.success(), "{command:?} failed");
    Ok(String::from_utf8(output.stdout)?)
}

fn host_target() -> anyhow::Result<String> {
    let version_info = stdout_of(Command::new("rustc").arg("-vV"))?;
    let host = version_info.lines().find_map(|line| line.strip_prefix("host: "));
    Ok(host.context("rustc did not print its host target")?.to_owned())
}

/// Builds the binary. The target is passed explicitly, so that Cargo does not apply the compiler flags to
/// build scripts and procedural macros.
pub fn build(profile: &str, features: &[&str], extra_flags: &[String]) -> anyhow::Result<PathBuf> {
    let target = host_target()?;
    let mut cargo = step::cargo(&["build", "--locked", "--bin", "holdfast", "--target", &target]);
    cargo.args(["--profile", profile]).args(features);
    cargo.env("CARGO_ENCODED_RUSTFLAGS", [&compiler_flags()?, extra_flags].concat().join("\u{1f}"));
    step::run("build holdfast for its image", &mut cargo)?;
    Ok(std::path::absolute(step::target_dir().join(target).join(profile).join("holdfast"))?)
}

/// Compiler flags that link statically and remove the host's paths from the binary.
fn compiler_flags() -> anyhow::Result<Vec<String>> {
    let home = std::env::var_os("CARGO_HOME").map(PathBuf::from);
    let home = home.or_else(|| Some(PathBuf::from(std::env::var_os("HOME")?).join(".cargo")));
    let sysroot = stdout_of(Command::new("rustc").args(["--print", "sysroot"]))?;
    let mut flags = vec!["-Ctarget-feature=+crt-static".to_owned()];
    let remaps =
        [(Some(step::repo_root()), "/holdfast"), (home, "/cargo"), (Some(sysroot.trim().into()), "/rust")];
    for (from, to) in remaps {
        flags.extend(from.map(|from| format!("--remap-path-prefix={}={to}", from.display())));
    }
    Ok(flags)
}

fn cargo_metadata(target: &str) -> anyhow::Result<Value> {
    let arguments = ["metadata", "--format-version", "1", "--locked", "--filter-platform", target];
    Ok(serde_json::from_str(&stdout_of(&mut step::cargo(&arguments))?)?)
}

fn read_lockfile() -> anyhow::Result<String> {
    std::fs::read_to_string(step::repo_root().join("Cargo.lock")).context("cannot read Cargo.lock")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_image_requires_root_certificates() {
        let missing = step::repo_root().join("missing.pem");
        let no_pem = step::repo_root().join("LICENSE");
        let error = root_certificates(&[&missing, &no_pem]).unwrap_err();
        assert!(error.to_string().contains("install ca-certificates"), "{error}");
    }
}
