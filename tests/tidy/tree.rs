//! Loads the path and content of each file in the repository. Skips build output, dependencies and symbolic
//! links.

use std::fs;
use std::path::Path;
use std::sync::LazyLock;

pub struct File {
    /// Relative to the repository's root, with `/` as the separator.
    pub path: String,
    /// The file's content, or an empty string if the file is not UTF-8.
    pub text: String,
}

/// Files, in the order of their paths.
pub struct Tree(pub Vec<File>);

/// The crates of the server. Each crate may import only crates that come earlier in this list.
pub const LAYERS: [&str; 19] = [
    "text",
    "base",
    "config",
    "domain",
    "routing",
    "runtime",
    "metrics",
    "store",
    "shard-api",
    "config-store",
    "history",
    "files",
    "decision-log",
    "api-types",
    "dry-run",
    "integrations",
    "api",
    "shard",
    "cassandra",
];

/// Folders that are skipped, because they hold generated or downloaded files.
const SKIPPED_FOLDERS: [&str; 6] =
    ["target", "node_modules", ".git", "holdfast-data", "holdfast-data-decisions", "holdfast-decisions"];

static REPOSITORY: LazyLock<Tree> = LazyLock::new(|| {
    let mut files = Vec::new();
    collect(Path::new(env!("CARGO_MANIFEST_DIR")), "", &mut files);
    files.sort_by(|a, b| a.path.cmp(&b.path));
    Tree(files)
});

fn collect(root: &Path, subpath: &str, files: &mut Vec<File>) {
    for entry in fs::read_dir(root.join(subpath)).expect("a readable folder").flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        let path = if subpath.is_empty() { name.clone() } else { format!("{subpath}/{name}") };
        let kind = entry.file_type().expect("the entry's file type");
        if kind.is_dir() && !SKIPPED_FOLDERS.contains(&name.as_str()) {
            collect(root, &path, files);
        } else if kind.is_file() && name != ".git" {
            let text = fs::read_to_string(root.join(&path)).unwrap_or_default();
            files.push(File { path, text });
        }
    }
}

impl Tree {
    pub fn repository() -> &'static Self {
        &REPOSITORY
    }

    /// Builds a synthetic tree. Tests use it to check that a rule detects violations.
    pub fn from_files(files: &[(&str, &str)]) -> Self {
        let file = |(path, text): &(&str, &str)| File { path: (*path).into(), text: (*text).into() };
        Self(files.iter().map(file).collect())
    }

    pub fn with_suffix(&self, suffix: &'static str) -> impl Iterator<Item = &File> {
        self.0.iter().filter(move |file| file.path.ends_with(suffix))
    }

    /// The Rust files of the server, without tests.
    pub fn server_files(&self) -> impl Iterator<Item = &File> {
        self.with_suffix(".rs").filter(|file| file.is_server() && !file.is_test())
    }

    /// The non-test Rust files of every crate that is part of the binary.
    pub fn shipped_files(&self) -> impl Iterator<Item = &File> {
        let is_unpublished = |folder: &str| {
            let path = format!("{folder}Cargo.toml");
            self.0.iter().any(|file| file.path == path && file.text.contains("publish = false"))
        };
        self.with_suffix(".rs").filter(move |file| {
            !file.is_test() && file.path.split_once("src/").is_some_and(|(folder, _)| !is_unpublished(folder))
        })
    }

    /// Returns a finding for each of `paths` that matches no server source file. Such a path is probably out
    /// of date, and a rule that uses it would silently check nothing.
    pub fn unmatched_paths(&self, paths: impl IntoIterator<Item = impl AsRef<str>>) -> Vec<String> {
        let is_matched = |path: &str| self.server_files().any(|file| file.path.starts_with(path));
        let unmatched = paths.into_iter().filter(|path| !is_matched(path.as_ref()));
        unmatched
            .map(|path| format!("{}: a rule refers to this path, but no source file matches", path.as_ref()))
            .collect()
    }

    pub fn has_path(&self, path: &str) -> bool {
        let folder = format!("{path}/");
        self.0.iter().any(|file| file.path == path || file.path.starts_with(&folder))
    }
}

impl File {
    pub fn is_test(&self) -> bool {
        let name = self.path.rsplit('/').next().unwrap_or_default();
        self.path.starts_with("tests/") || self.path.contains("/tests/") || name.ends_with("tests.rs")
    }

    /// The line number and text of each line that is not a comment.
    pub fn code_lines(&self) -> impl Iterator<Item = (usize, &str)> {
        let lines = self.text.lines().enumerate().map(|(at, line)| (at + 1, line));
        lines.filter(|(_, line)| !line.trim_start().starts_with("//"))
    }

    /// Whether the file is in the `src` folder of the root package or of a crate in [`LAYERS`].
    pub fn is_server(&self) -> bool {
        let in_crate = self.path.strip_prefix("crates/").and_then(|path| path.split_once("/src/"));
        self.path.starts_with("src/") || in_crate.is_some_and(|(name, _)| LAYERS.contains(&name))
    }
}

#[track_caller]
pub fn expect_none(findings: &[String]) {
    assert!(findings.is_empty(), "\n{}\n", findings.join("\n"));
}
