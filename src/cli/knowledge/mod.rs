//! `holdfast knowledge`: imports, exports and evaluates help articles.

mod eval;

use std::io::{Read as _, Write as _};
use std::path::{Path, PathBuf};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use clap::{Args, Subcommand};
use holdfast_knowledge::import::{IMPORT_BYTES_MAX, Importer, SkipReason, Skipped, Warning};
use serde::Deserialize;
use serde_json::json;

use super::remote::{NodeClient, block_on};
use super::{Remote, UsageError};
use crate::exit::Exit;

/// The name under which articles pass between the command and a node.
const ARTICLES_FILE: &str = "articles.jsonl";

/// Subcommands of `knowledge`.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Add and update articles from files, and list the changes. Exits with 1 if something was unreadable.
    Import(Import),
    /// Print the articles as JSON Lines, which `import` accepts.
    Export(Export),
    /// Measure how well the answer bot finds the right articles for labelled questions.
    Eval(Box<eval::Eval>),
}

/// Options of `knowledge import`.
#[derive(Debug, Args)]
#[command(after_help = "\
Reads Markdown, HTML, CSV, .xlsx, JSON Lines, and saved pages of the Zendesk and Intercom article APIs.

Examples:
  holdfast knowledge import help/ --base-url https://example.com/help/
  holdfast knowledge import articles.csv --prune --dry-run")]
pub struct Import {
    /// Files and folders
    #[arg(value_name = "PATH", required = true)]
    paths: Vec<PathBuf>,
    /// Where the files are published; it resolves relative links
    #[arg(long, value_name = "URL")]
    base_url: Option<String>,
    /// A unit for the articles that name none; may be repeated [default: all units]
    #[arg(long, value_name = "NAME")]
    unit: Vec<String>,
    /// Remove the articles that the files lack, with --unit only that unit's; fails if the input is incomplete
    #[arg(long)]
    prune: bool,
    /// Take the files as they are, even if that publishes an internal article or clears its units or questions
    #[arg(long)]
    overwrite: bool,
    /// List the changes without applying them
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    node: Remote,
}

/// Options of `knowledge export`.
#[derive(Debug, Args)]
pub struct Export {
    /// An earlier version [default: the active version]
    #[arg(long, value_name = "N")]
    version: Option<u64>,
    #[command(flatten)]
    node: Remote,
}

#[derive(Deserialize)]
struct Changes {
    version: u64,
    changes: Vec<Change>,
    kept_internal: Vec<String>,
}

#[derive(Deserialize)]
struct Change {
    id: String,
    title: String,
    change: String,
    fields: Vec<String>,
    internal: bool,
    masked: bool,
}

/// Runs the subcommand.
pub fn run(command: &Command) -> anyhow::Result<Exit> {
    match command {
        Command::Import(options) => block_on(import(options)),
        Command::Export(Export { version, node }) => {
            std::io::stdout().write_all(&block_on(export(node, *version))?)?;
            Ok(Exit::Success)
        }
        Command::Eval(options) => block_on(eval::run(options)),
    }
}

fn usage_error(error: impl ToString) -> UsageError {
    UsageError(error.to_string())
}

fn print_problems(skipped: &[Skipped], warnings: &[Warning]) {
    skipped.iter().for_each(|skipped| eprintln!("skipped {skipped}"));
    warnings.iter().for_each(|warning| eprintln!("warning: {warning}"));
}

async fn export(node: &Remote, version: Option<u64>) -> anyhow::Result<Vec<u8>> {
    let version = version.map(|version| version.to_string());
    let query = Vec::from_iter(version.as_deref().map(|version| ("version", version)));
    let response =
        NodeClient::from_options(node)?.get_streaming("/v1/admin/knowledge/export", &query).await?;
    Ok(response.bytes().await?.to_vec())
}

/// Converts the files here, because a folder of web pages can be far larger than its articles.
async fn import(options: &Import) -> anyhow::Result<Exit> {
    let mut importer =
        Importer::new(options.base_url.as_deref(), options.unit.clone()).map_err(usage_error)?;
    options.paths.iter().for_each(|path| add_path(&mut importer, path));
    let prune_limit = importer.prune_limit().filter(|_| options.prune);
    let (imported, warnings) = importer
        .finish(options.prune)
        .map_err(|error| UsageError(format!("nothing was changed: {error}")))?;
    print_problems(&imported.skipped, &warnings);
    let mut lines = String::new();
    for article in &imported.articles {
        // The node does not see the files' fields, so it is told that an article is public.
        let mut line = json!(article);
        line["internal"] = article.internal.into();
        lines += &format!("{line}\n");
    }
    let body = json!({
        "files": [{ "name": ARTICLES_FILE, "content": STANDARD.encode(lines) }],
        "units": options.unit,
        "prune": options.prune,
        "overwrite": options.overwrite,
    });
    let node = NodeClient::for_downloads(&options.node.ops, options.node.key_file.as_deref())?;
    let request = |is_dry_run: bool| {
        let query = [("dry_run", if is_dry_run { "true" } else { "false" })];
        node.request(reqwest::Method::POST, "/v1/admin/knowledge/import", &query)
            .header("if-match", "*")
            .json(&body)
    };
    if let Some(limit) = prune_limit {
        let preview: Changes = node.send(request(true)).await?.json().await?;
        let removed = preview.changes.iter().filter(|it| it.change == "removed").count();
        limit.check(removed).map_err(|error| UsageError(format!("nothing was changed: {error}")))?;
    }
    let Changes { version, changes, kept_internal } =
        node.send(request(options.dry_run)).await?.json().await?;
    for Change { id, title, change, fields, internal, masked } in &changes {
        let fields = if fields.is_empty() { String::new() } else { format!(" ({})", fields.join(", ")) };
        println!("{change:<8}{id}: {title}{fields} [{}]", if *internal { "internal" } else { "public" });
        if *masked {
            eprintln!(
                "warning: {id}: a mask hides a part of it from customers; add a mask with `keep = true`"
            );
        }
    }
    for title in kept_internal {
        eprintln!("note: \"{title}\" stays internal; --overwrite would publish it");
    }
    match (changes.is_empty(), options.dry_run) {
        (true, _) => println!("no differences to version {version}"),
        (false, true) => println!("dry run: nothing was changed"),
        (false, false) => println!("version {version} of the articles is active"),
    }
    Ok(if imported.skipped.iter().any(Skipped::is_error) { Exit::Failed } else { Exit::Success })
}

/// Reads one byte more than a file may have, so that a larger one is rejected without filling the memory.
fn read_bounded(path: &Path) -> std::io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    std::fs::File::open(path)?.take(IMPORT_BYTES_MAX as u64 + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}

fn add_path(importer: &mut Importer, path: &Path) {
    let resolved = path.canonicalize().unwrap_or_default();
    let folder = if resolved.is_dir() { Some(resolved.as_path()) } else { resolved.parent() };
    importer.set_folder(&folder.and_then(Path::file_name).unwrap_or_default().to_string_lossy());
    match path.metadata() {
        Ok(found) if found.is_dir() => add_folder(importer, path, ""),
        Ok(_) => importer.add(&path.file_name().unwrap_or_default().to_string_lossy(), || read_bounded(path)),
        Err(error) => importer.skip(path.display().to_string(), error.into()),
    }
}

/// Ignores hidden entries such as `.git`. Follows no symbolic link, which could publish a file from elsewhere.
fn add_folder(importer: &mut Importer, folder: &Path, prefix: &str) {
    let mut entries = match folder.read_dir().and_then(|entries| entries.collect::<Result<Vec<_>, _>>()) {
        Ok(entries) => entries,
        Err(error) => return importer.skip(folder.display().to_string(), error.into()),
    };
    entries.sort_by_key(std::fs::DirEntry::file_name);
    for entry in entries.iter().filter(|entry| !entry.file_name().to_string_lossy().starts_with('.')) {
        let path = entry.path();
        let name = format!("{prefix}{}", entry.file_name().to_string_lossy());
        match entry.file_type() {
            Ok(kind) if kind.is_dir() => add_folder(importer, &path, &format!("{name}/")),
            Ok(kind) if kind.is_file() => importer.add(&name, || read_bounded(&path)),
            Ok(_) => importer
                .skip(name, SkipReason::Malformed("it is a symbolic link or a special file".to_owned())),
            Err(error) => importer.skip(name, error.into()),
        }
    }
}
