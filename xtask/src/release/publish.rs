//! Completes the files that `release build` wrote for each architecture, and pushes the image and the chart.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, ensure};
use holdfast_testkit::step;
use serde_json::json;

use super::registry::OciLayout;
use super::{CHART, OutputDir, ScratchDir, VERSION, changelog, read, write};
use crate::k8s::image::archive::sha256_hex;
use crate::k8s::image::elf::Architecture;

/// The default image in the checkout's `values.yaml`.
const LOCAL_IMAGE: &str = "\nimage:\n  repository: holdfast\n";

/// The options of `release publish`.
#[derive(Debug, clap::Args)]
#[command(after_help = "Needs skopeo and Helm. Sign in first with `skopeo login` and `helm registry login`.")]
pub struct Args {
    /// The image is pushed to HOST/OWNER/holdfast, and the chart to HOST/OWNER/charts/holdfast
    #[arg(long, value_name = "HOST/OWNER", value_parser = parse_registry)]
    registry: String,
    /// The repository's web address, for the links in the release notes
    #[arg(long, value_name = "URL")]
    source: String,
    /// Write all files, but push nothing
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    output: OutputDir,
}

/// Registries accept only lowercase names, while a GitHub account's name may have capitals.
fn parse_registry(text: &str) -> Result<String, &'static str> {
    let is_name = |part: &str| {
        !part.is_empty() && part.chars().all(|c| c.is_ascii_alphanumeric() || ".:_-".contains(c))
    };
    let is_valid = text.contains('/') && text.split('/').all(is_name);
    is_valid
        .then(|| text.to_lowercase())
        .ok_or("expected a host and an owner, such as registry.example.com/chat")
}

/// Prepares everything before it pushes anything.
pub fn run(args: &Args) -> anyhow::Result<()> {
    let Args { registry, output, .. } = args;
    let source = args.source.trim_end_matches('/');
    let mut assets = Vec::new();
    for architecture in Architecture::ALL {
        let files = [output.archive(architecture), output.package(architecture), output.sbom(architecture)];
        for file in files.iter().chain([&output.image(architecture)]) {
            let name = architecture.name();
            ensure!(
                file.is_file(),
                "{} is missing: run `cargo xtask release build` for {name}",
                file.display()
            );
        }
        assets.extend(files);
    }
    for program in ["skopeo", "helm"] {
        ensure!(step::is_installed(program), "{program} must be installed");
    }
    let repository = format!("{registry}/holdfast");
    let charts = format!("oci://{registry}/charts");
    let image = format!("{repository}:{VERSION}");
    let scratch = ScratchDir::new("publish")?;
    let chart = package_chart(&repository, &scratch.0, &output.assets_dir())?;
    assets.push(chart.clone());
    // The release workflow packs the client library in a job without credentials.
    assets.extend(
        Some(output.assets_dir().join(format!("holdfast-client-{VERSION}.tgz")))
            .filter(|file| file.is_file()),
    );
    write(&output.assets_dir().join("SHA256SUMS"), checksums(&assets)?)?;

    let changelog = read(&step::repo_root().join(changelog::path(VERSION)))?;
    let changes =
        changelog::parse_page(&changelog, VERSION)?.release_notes(&format!("{source}/blob/v{VERSION}"));
    let notes = format!(
        "{changes}\n## Installation\n\n\
         - Static Linux binaries and Debian packages are attached, with their SBOMs and `SHA256SUMS`.\n\
         - Image for x86-64 and ARM64: `{image}`\n\
         - Kubernetes: `helm install holdfast {charts}/holdfast --version {VERSION}`\n"
    );
    write(&output.root().join("notes.md"), notes)?;

    let annotations = json!({
        "org.opencontainers.image.source": source,
        "org.opencontainers.image.version": VERSION,
        "org.opencontainers.image.licenses": env!("CARGO_PKG_LICENSE"),
    });
    let layout = OciLayout::assemble(output, &scratch.0.join("image"), &annotations)?;
    if args.dry_run {
        println!("wrote {}; pushed nothing", output.root().display());
        return Ok(());
    }
    // The image first, so that the chart never refers to a missing one.
    layout.push(&image)?;
    step::run("push the chart", Command::new("helm").arg("push").arg(chart).arg(&charts))?;
    println!("published {image} and {charts}/holdfast:{VERSION}");
    Ok(())
}

/// Packages a copy of the chart whose default image is `repository`.
fn package_chart(repository: &str, scratch: &Path, assets: &Path) -> anyhow::Result<PathBuf> {
    let copy = scratch.join("chart");
    step::run("copy the chart", Command::new("cp").arg("-RL").arg(step::repo_root().join(CHART)).arg(&copy))?;
    let values = copy.join("values.yaml");
    write(&values, with_image(&read(&values)?, repository)?)?;
    step::run(
        "package the chart",
        Command::new("helm").arg("package").arg(copy).arg("--destination").arg(assets),
    )?;
    Ok(assets.join(format!("holdfast-{VERSION}.tgz")))
}

/// Edits the text, because its comments are the documentation of the values.
fn with_image(values: &str, repository: &str) -> anyhow::Result<String> {
    let (before, after) = values
        .split_once(LOCAL_IMAGE)
        .with_context(|| format!("values.yaml must contain {LOCAL_IMAGE:?}"))?;
    Ok(format!("{before}\nimage:\n  repository: {repository}\n{after}"))
}

/// The input of `sha256sum --check`.
fn checksums(files: &[PathBuf]) -> anyhow::Result<String> {
    let mut text = String::new();
    for file in files {
        let bytes = std::fs::read(file).with_context(|| format!("cannot read {}", file.display()))?;
        writeln!(
            text,
            "{}  {}",
            sha256_hex(&bytes),
            file.file_name().context("a file has no name")?.display()
        )?;
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use super::*;

    #[test]
    fn the_published_chart_differs_only_in_its_default_image() {
        let values = read(&step::repo_root().join(CHART).join("values.yaml")).unwrap();
        let parse = |text: &str| serde_saphyr::from_str::<Value>(text).unwrap();
        let mut expected = parse(&values);
        expected["image"]["repository"] = "example.com:5000/chat/holdfast".into();
        assert_eq!(parse(&with_image(&values, "example.com:5000/chat/holdfast").unwrap()), expected);
        assert!(with_image("image: {}\n", "example.com/chat/holdfast").is_err());
    }

    #[test]
    fn a_registry_is_a_lowercase_host_and_owner() {
        assert_eq!(parse_registry("example.com:5000/My-Team").unwrap(), "example.com:5000/my-team");
        for invalid in ["example.com", "example.com/", "https://example.com/a", "example.com/a b"] {
            assert!(parse_registry(invalid).is_err(), "{invalid}");
        }
    }
}
