//! `holdfast import`: previews a spreadsheet on a running node and imports its rows, as the console does.

use std::collections::BTreeMap;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use clap::Args;
use holdfast_runtime::SystemRuntime;
use holdfast_spreadsheet::{FILE_BYTES_MAX, SheetError};
use holdfast_text::normalize::single_line;
use reqwest::Method;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::retry::{is_temporary, with_retries};
use crate::cli::remote::{NodeClient, block_on};
use crate::cli::routing::progress_bar;
use crate::cli::{Remote, UsageError};
use crate::exit::Exit;

/// The most contacts that the API takes in one request.
const CONTACTS_PER_REQUEST: usize = 500;

const HELP: &str = "\
Examples:
  holdfast import contacts contacts.csv --dry-run
  holdfast import contacts crm.xlsx --sheet Customers --column A=customer --skip-invalid
  holdfast import agents team.xlsx > passwords.csv

The report goes to standard error, and the temporary passwords of new agents to standard output.
Without --skip-invalid, an invalid row stops the import with exit code 1.";

/// Options of `import`.
#[derive(Debug, Args)]
#[command(after_help = HELP)]
pub struct Import {
    /// What the file lists
    #[arg(value_parser = ["agents", "contacts", "responses"])]
    kind: String,
    /// A CSV or .xlsx file
    file: PathBuf,
    /// Show the columns, errors and counts, and store nothing
    #[arg(long)]
    dry_run: bool,
    /// Import the valid rows even if others are invalid
    #[arg(long)]
    skip_invalid: bool,
    /// The sheet of a workbook [default: the one whose header fits best]
    #[arg(long, value_name = "NAME")]
    sheet: Option<String>,
    /// The encoding of a CSV file [default: detected]
    #[arg(long, value_name = "NAME")]
    encoding: Option<String>,
    /// Map a column to a field, such as C=nick; C= ignores it. May be repeated
    #[arg(long, value_name = "LETTER=FIELD", value_parser = parse_mapping)]
    column: Vec<(String, String)>,
    /// The unit of new agents and contacts whose row names none [default: the key's first unit]
    #[arg(long, value_name = "NAME")]
    unit: Option<String>,
    /// Who gets a temporary password: new agents, nobody, or also agents who have not used theirs
    #[arg(long, value_name = "MODE", default_value = "temporary")]
    #[arg(value_parser = ["temporary", "single_sign_on", "reset"])]
    passwords: String,
    #[command(flatten)]
    node: Remote,
}

/// A query parameter. Its value is padded because an empty one counts as absent.
fn parse_mapping(typed: &str) -> Result<(String, String), &'static str> {
    let (letter, field) =
        typed.split_once('=').ok_or("must be a column letter and a field, such as C=nick")?;
    Ok((format!("column.{}", letter.trim()), format!("{field:1}")))
}

#[derive(Deserialize)]
struct Preview {
    version: u64,
    encoding: String,
    encoding_guessed: bool,
    samples: Vec<String>,
    sheet: Option<String>,
    #[serde(default)]
    sheets: Vec<String>,
    columns: Vec<Column>,
    errors: Vec<String>,
    warnings: Vec<String>,
    rows: Vec<Row>,
}

#[derive(Deserialize)]
struct Column {
    letter: String,
    header: String,
    field: Option<String>,
    sample: String,
}

#[derive(Deserialize, Serialize)]
struct Row {
    row: u32,
    values: BTreeMap<String, String>,
    #[serde(skip_serializing)]
    status: String,
    #[serde(skip_serializing)]
    problems: Vec<Problem>,
}

#[derive(Deserialize)]
struct Problem {
    column: Option<String>,
    field: Option<String>,
    message: String,
}

#[derive(Deserialize)]
struct Applied {
    imported: usize,
    rejected: Vec<Row>,
    passwords: Vec<Password>,
}

#[derive(Deserialize, Serialize)]
struct Password {
    name: String,
    password: String,
}

/// Runs the command.
pub fn run(options: &Import) -> anyhow::Result<Exit> {
    let file =
        read(&options.file).map_err(|error| UsageError(format!("{}: {error}", options.file.display())))?;
    let node = NodeClient::for_downloads(&options.node.ops, options.node.key_file.as_deref())?;
    block_on(async {
        let preview = preview(&node, options, file).await?;
        print_preview(&preview);
        anyhow::ensure!(
            preview.errors.is_empty(),
            "nothing was imported: {}",
            single_line(&preview.errors.join("; "))
        );
        anyhow::ensure!(
            options.skip_invalid || preview.rows.iter().all(|row| row.problems.is_empty()),
            "nothing was imported; correct the invalid rows, or use --skip-invalid"
        );
        if options.dry_run { Ok(Exit::Success) } else { apply(&node, options, &preview).await }
    })
}

fn read(path: &Path) -> Result<Vec<u8>, SheetError> {
    let mut bytes = Vec::new();
    std::fs::File::open(path)?.take(FILE_BYTES_MAX as u64 + 1).read_to_end(&mut bytes)?;
    if bytes.len() > FILE_BYTES_MAX { Err(SheetError::TooLarge(FILE_BYTES_MAX)) } else { Ok(bytes) }
}

async fn preview(node: &NodeClient, options: &Import, file: Vec<u8>) -> anyhow::Result<Preview> {
    let optional = [("sheet", &options.sheet), ("encoding", &options.encoding), ("unit", &options.unit)];
    let mut query = vec![("passwords", options.passwords.as_str())];
    query.extend(optional.into_iter().filter_map(|(name, value)| Some((name, value.as_deref()?))));
    query.extend(options.column.iter().map(|(name, field)| (name.as_str(), field.as_str())));
    let request = node.request(Method::POST, &format!("/v1/admin/import/{}/preview", options.kind), &query);
    Ok(node.send(request.body(file)).await?.json().await?)
}

fn print_sanitized(text: &str) {
    eprintln!("{}", text.replace(char::is_control, " "));
}

fn print_preview(preview: &Preview) {
    if let Some(sheet) = preview.sheet.as_ref().filter(|_| preview.sheets.len() > 1) {
        print_sanitized(&format!("sheet: {sheet} (of {}; see --sheet)", preview.sheets.join(", ")));
    }
    for Column { letter, header, field, .. } in preview.columns.iter().filter(|it| !it.sample.is_empty()) {
        print_sanitized(&format!("column {letter} ({header}): {}", field.as_deref().unwrap_or("ignored")));
    }
    if preview.encoding_guessed {
        let encoding = &preview.encoding;
        let samples = preview.samples.join(", ");
        print_sanitized(&format!(
            "warning: read as {encoding}; use --encoding if these look wrong: {samples}"
        ));
    }
    preview.warnings.iter().for_each(|warning| print_sanitized(&format!("warning: {warning}")));
    preview.rows.iter().for_each(report_problems);
    let mut units: BTreeMap<&str, usize> = BTreeMap::new();
    for row in preview.rows.iter().filter(|row| row.problems.is_empty()) {
        let named = row.values.get("unit").or(row.values.get("units"));
        for unit in named.into_iter().flat_map(|units| units.split(", ")) {
            *units.entry(unit).or_default() += 1;
        }
    }
    for (unit, rows) in units {
        print_sanitized(&format!("unit {unit}: {rows} {}", if rows == 1 { "row" } else { "rows" }));
    }
    let count =
        |status: &str| format!("{} {status}", preview.rows.iter().filter(|row| row.status == status).count());
    print_sanitized(&["new", "changed", "unchanged", "invalid"].map(count).join(", "));
}

fn report_problems(row: &Row) {
    for Problem { column, field, message } in &row.problems {
        let column = column.as_ref().map(|letter| format!(", column {letter}")).unwrap_or_default();
        let field = field.as_ref().map(|field| format!(" ({field})")).unwrap_or_default();
        print_sanitized(&format!("error: row {}{column}{field}: {message}", row.row));
    }
}

async fn apply(node: &NodeClient, options: &Import, preview: &Preview) -> anyhow::Result<Exit> {
    let rows: Vec<&Row> =
        preview.rows.iter().filter(|row| matches!(row.status.as_str(), "new" | "changed")).collect();
    let path = format!("/v1/admin/import/{}/apply", options.kind);
    let bar = progress_bar(Some(rows.len()), "rows imported");
    let mut imported = 0;
    let mut passwords = csv::Writer::from_writer(Vec::new());
    for batch in rows.chunks(if options.kind == "contacts" { CONTACTS_PER_REQUEST } else { usize::MAX }) {
        let key = format!("{:032x}", SystemRuntime::start().random());
        let body = json!({ "rows": batch, "passwords": options.passwords });
        let send = || async {
            let request = node.request(Method::POST, &path, &[]).json(&body);
            let request = request.header("if-match", preview.version).header("idempotency-key", &key);
            Ok(node.send(request).await?.json::<Applied>().await?)
        };
        let stopped = || format!("the import stopped after {imported} rows; it is safe to run it again");
        let applied = with_retries(is_temporary, send).await.with_context(stopped)?;
        imported += applied.imported;
        bar.inc(batch.len() as u64);
        bar.suspend(|| applied.rejected.iter().for_each(report_problems));
        applied.passwords.iter().try_for_each(|password| passwords.serialize(password))?;
    }
    drop(bar);
    passwords.flush()?;
    print!("{}", String::from_utf8_lossy(passwords.get_ref()));
    eprintln!("{imported} imported");
    Ok(if imported == rows.len() { Exit::Success } else { Exit::Failed })
}
