//! Finds the host's shared libraries that a program needs, so that an image can contain these libraries at
//! the same paths as the host.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, ensure};

use super::archive::Entry;

pub fn libraries(programs: &[PathBuf]) -> anyhow::Result<BTreeSet<PathBuf>> {
    let mut found = BTreeSet::new();
    for program in programs {
        let output = Command::new("ldd").arg(program).output().context("ldd cannot be run")?;
        ensure!(output.status.success(), "{} cannot be read by ldd", program.display());
        found.extend(parse_ldd(&String::from_utf8_lossy(&output.stdout)));
    }
    Ok(found)
}

/// Image entries for the libraries, and for the cache that finds those outside the default directories.
pub fn image_entries(libraries: &BTreeSet<PathBuf>) -> Vec<Entry> {
    let entry =
        |path: &PathBuf| Entry::program(path.to_string_lossy().trim_start_matches('/'), Path::new(path));
    let cache = Some(PathBuf::from("/etc/ld.so.cache")).filter(|cache| cache.is_file());
    libraries.iter().chain(&cache).map(entry).collect()
}

fn parse_ldd(output: &str) -> Vec<PathBuf> {
    let path = |line: &str| line.split_whitespace().find(|word| word.starts_with('/')).map(PathBuf::from);
    output.lines().filter_map(path).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn library_paths_are_read_from_ldd_output() {
        let output = "\tlinux-vdso.so.1 (0x00007ffd)\n\tlibz.so.1 => /lib/x86_64-linux-gnu/libz.so.1 (0x00007f)\n\t\
                    /lib64/ld-linux-x86-64.so.2 (0x00007f)\n";
        assert_eq!(
            parse_ldd(output),
            ["/lib/x86_64-linux-gnu/libz.so.1", "/lib64/ld-linux-x86-64.so.2"].map(PathBuf::from)
        );
    }
}
