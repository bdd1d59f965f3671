//! Builds one Go program and shows the build's progress. The builds use private caches, which are deleted
//! after the last program is built.

use std::collections::VecDeque;
use std::io::{BufRead as _, BufReader, IsTerminal as _};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use holdfast_testkit::step;
use holdfast_testkit::wait::now;

use super::{Tool, pins};

const SHOWN_ERROR_LINES: usize = 40;
/// The interval between progress lines if the output is not a terminal.
const PROGRESS_INTERVAL: Duration = Duration::from_secs(20);

/// Fails with instructions if Go is missing or too old.
pub fn check_version() -> anyhow::Result<()> {
    let advice = "install Go 1.27 or later from https://go.dev/dl and put it into PATH";
    ensure!(step::is_installed("go"), "Go is missing: {advice}");
    let output = Command::new("go").args(["env", "GOVERSION"]).env("GOTOOLCHAIN", "local").output()?;
    let version = String::from_utf8_lossy(&output.stdout).trim().to_owned();
    let minor = version.strip_prefix("go1.").and_then(|rest| rest.split('.').next()?.parse::<u32>().ok());
    ensure!(minor.is_some_and(|minor| minor >= 27), "{version} is too old: {advice}");
    Ok(())
}

fn required_version(go_mod: &str, path: &str) -> Option<String> {
    let mut words = go_mod.lines().map(|line| line.trim().trim_start_matches("require "));
    words.find_map(|line| Some(line.strip_prefix(path)?.strip_prefix(' ')?.split(' ').next()?.to_owned()))
}

/// The `go build` flags for a module's programs. Kubernetes needs its version as a linker flag.
pub fn build_flags(module: &str) -> anyhow::Result<Vec<String>> {
    let go_mod = std::fs::read_to_string(pins::module_dir(module).join("go.mod"))
        .with_context(|| format!("the module {module} has no go.mod"))?;
    let version = |path: &str| {
        required_version(&go_mod, path).with_context(|| format!("{module} does not require {path}"))
    };
    let mut link = "-s -w".to_owned();
    if module == "kubernetes" {
        link.push_str(&kubernetes_ldflags(&version("k8s.io/kubernetes")?));
    }
    let mut flags = vec![
        "-trimpath".into(),
        "-buildvcs=false".into(),
        "-mod=readonly".into(),
        format!("-ldflags={link}"),
    ];
    if module == "prometheus" {
        // The other service discovery mechanisms need modules that are unavailable.
        flags.push("-tags=remove_all_sd,enable_kubernetes_sd".into());
    }
    Ok(flags)
}

fn kubernetes_ldflags(version: &str) -> String {
    let minor = version.split('.').nth(1).unwrap_or_default();
    let of = |package: &str| {
        format!(
            " -X {package}.gitVersion={version} -X {package}.gitMajor=1 -X {package}.gitMinor={minor} -X \
             {package}.gitTreeState=clean -X {package}.gitCommit=goproxy -X {package}.buildDate=1970-01-01T00:00:00Z"
        )
    };
    ["k8s.io/component-base/version", "k8s.io/client-go/pkg/version"].map(of).concat()
}

fn scratch_dir() -> anyhow::Result<PathBuf> {
    Ok(pins::cache_dir()?.join("scratch"))
}

pub fn remove_caches() -> anyhow::Result<()> {
    let scratch = scratch_dir()?;
    if scratch.is_dir() {
        std::fs::remove_dir_all(&scratch).with_context(|| format!("cannot remove {}", scratch.display()))?;
    }
    Ok(())
}

/// Builds a program under a temporary name and then renames the binary to `file`, so that a partial binary
/// never looks complete.
pub fn build(tool: Tool, file: &Path, progress: &str) -> anyhow::Result<()> {
    let partial = file.with_extension(format!("partial-{}", std::process::id()));
    std::fs::create_dir_all(file.parent().unwrap_or(file))?;
    let mut go = Command::new("go");
    go.args(["build", "-v"]).args(build_flags(tool.module)?).arg("-o").arg(&partial).arg(tool.package);
    go.current_dir(pins::module_dir(tool.module)).env("CGO_ENABLED", "0").env("GOTOOLCHAIN", "local");
    go.env("GOFLAGS", "-modcacherw").env("GOWORK", "off");
    go.env("GOCACHE", scratch_dir()?.join("build")).env("GOMODCACHE", scratch_dir()?.join("modules"));
    let began = now();
    eprintln!("--- build {} ({progress})", tool.name);
    run_with_progress(&mut go, tool.name)?;
    std::fs::rename(&partial, file).with_context(|| format!("cannot write {}", file.display()))?;
    eprintln!("    built {} in {:.0} s", tool.name, began.elapsed().as_secs_f64());
    Ok(())
}

/// Runs a build and shows its progress. `go build -v` prints one line for each package.
fn run_with_progress(go: &mut Command, name: &str) -> anyhow::Result<()> {
    let mut child = go.stdin(Stdio::null()).stderr(Stdio::piped()).spawn().context("go cannot be run")?;
    let began = now();
    let mut shown = now();
    let (mut fetched, mut compiled) = (0, 0);
    let mut last = VecDeque::new();
    let is_terminal = std::io::stderr().is_terminal();
    for line in BufReader::new(child.stderr.take().context("cannot read the output of go")?).lines() {
        let line = line?;
        if line.starts_with("go: downloading") {
            fetched += 1
        } else {
            compiled += 1
        }
        last.push_back(line);
        if last.len() > SHOWN_ERROR_LINES {
            last.pop_front();
        }
        if is_terminal || shown.elapsed() > PROGRESS_INTERVAL {
            shown = now();
            let (begin, end) = if is_terminal { ("\r", "  ") } else { ("", "\n") };
            let seconds = began.elapsed().as_secs();
            eprint!("{begin}    {seconds} s: {fetched} modules fetched, {compiled} packages compiled{end}");
        }
    }
    if is_terminal && compiled + fetched > 0 {
        eprintln!();
    }
    if !child.wait()?.success() {
        bail!("{name} cannot be built:\n{}", Vec::from(last).join("\n"));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_are_read_from_the_pins() {
        let text = "module a\n\nrequire b.c/d v1.2.3\n\nrequire (\n\te.f/g v0.1.0 // indirect\n\te.f/g/h v9.0.0\n)\n";
        assert_eq!(required_version(text, "b.c/d").as_deref(), Some("v1.2.3"));
        assert_eq!(required_version(text, "e.f/g").as_deref(), Some("v0.1.0"));
        assert_eq!(required_version(text, "e.f"), None);
    }

    #[test]
    fn the_kubernetes_version_is_a_linker_flag() {
        assert!(build_flags("kubernetes").unwrap().concat().contains("version.gitVersion=v1."));
        assert!(!build_flags("etcd").unwrap().concat().contains("gitVersion"));
    }
}
