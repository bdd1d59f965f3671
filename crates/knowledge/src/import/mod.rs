//! Reads articles from files. It fetches nothing, and names everything that it skips.

mod documents;
mod front_matter;
mod help_centers;
mod pages;
pub(crate) mod records;

use std::collections::BTreeMap;

use holdfast_spreadsheet::{Encoding, NotData};
use serde_json::Value;
use url::Url;

use self::pages::Pages;
pub use self::pages::PruneLimit;
use self::records::{Columns, Record};
use crate::audience::{self, AudienceEvidence, AudienceFields, Verdict, words};
use crate::catalog::ARTICLES_MAX;
use crate::html::{self, HtmlError};
use crate::{Article, ArticleError, Concern};

/// The largest file, and the most article text of one import.
pub const IMPORT_BYTES_MAX: usize = 24 << 20;
/// Unreadable files and rows after which an import stops.
const PROBLEMS_MAX: usize = 1_000;

/// The fields of an article, each with its other names in headers and front matter.
const COLUMNS: &Columns = &[
    "title name subject question articletitle titel frage titre titulo",
    "text body content answer articlebody markdown html inhalt antwort texte reponse texto respuesta",
    "id articleid key",
    "language lang locale sprache langue idioma",
    "url link htmlurl publicurl",
    "units unit bereich bereiche",
    "services",
    "questions examplequestions examples beispielfragen fragen",
];

/// Why a file or one of its entries is skipped.
#[derive(Debug, thiserror::Error)]
pub enum SkipReason {
    #[error("it is a draft or archived")]
    Draft,
    #[error("this kind of file is not imported; use .md, .txt, .html, .csv, .xlsx, .json or .jsonl")]
    OtherFormat,
    #[error("the file has no entries")]
    Empty,
    #[error("the file is larger than {} MiB", IMPORT_BYTES_MAX >> 20)]
    TooLarge,
    #[error("it is not UTF-8 or UTF-16 text; save it as UTF-8")]
    Encoding,
    #[error("the id `{id}` is already used by {used_by}")]
    Duplicate { id: String, used_by: String },
    #[error("the export has {expected} articles, but these files hold {found}; save its other pages too")]
    MissingPages { expected: usize, found: usize },
    #[error("{0}")]
    Malformed(String),
    #[error("invalid JSON: {0}")]
    Json(#[from] serde_json::Error),
    #[error(transparent)]
    Io(#[from] std::io::Error),
    #[error(transparent)]
    Sheet(#[from] holdfast_spreadsheet::SheetError),
    #[error(transparent)]
    Html(#[from] HtmlError),
    #[error(transparent)]
    Article(#[from] ArticleError),
}

/// Something that was not imported.
#[derive(Debug, thiserror::Error)]
#[error("{source_name}: {cause}")]
pub struct Skipped {
    /// The file, and the row or entry in it.
    pub source_name: String,
    pub cause: SkipReason,
}

impl Skipped {
    /// Whether it may be an article that should have been imported.
    #[must_use]
    pub const fn is_error(&self) -> bool {
        !matches!(self.cause, SkipReason::Draft | SkipReason::OtherFormat)
    }
}

/// Something that was read, but that staff should check.
#[derive(Debug, thiserror::Error)]
#[error("{source_name}: {message}")]
pub struct Warning {
    /// The file, and the row or entry in it.
    pub source_name: String,
    pub message: String,
}

/// An article whose audience is not decided yet. Every format yields these.
type Candidate = (Article, AudienceEvidence);

impl AudienceEvidence {
    fn unless_draft(fields: AudienceFields) -> Result<Self, SkipReason> {
        if fields.verdict == Verdict::Draft {
            Err(SkipReason::Draft)
        } else {
            Ok(Self { fields, ..Self::default() })
        }
    }
}

/// Why nothing is imported.
#[derive(Debug, thiserror::Error)]
pub enum ImportError {
    #[error("the base URL must start with https:// or http://")]
    BaseUrl,
    #[error("the files hold more than {ARTICLES_MAX} articles or {} MiB of text", IMPORT_BYTES_MAX >> 20)]
    TooLarge,
    #[error("no articles were found{}", format_skipped(.0))]
    Empty(Vec<Skipped>),
    #[error("more than {PROBLEMS_MAX} entries are unreadable{}", format_skipped(.0))]
    Unreadable(Vec<Skipped>),
    #[error("articles are removed only if the whole input is readable{}", format_skipped(.0))]
    Incomplete(Vec<Skipped>),
}

fn format_skipped(skipped: &[Skipped]) -> String {
    const SHOWN_MAX: usize = 20;
    let more = (skipped.len() > SHOWN_MAX).then(|| format!("\nand {} more", skipped.len() - SHOWN_MAX));
    skipped.iter().take(SHOWN_MAX).map(|skipped| format!("\n{skipped}")).chain(more).collect()
}

/// What an import has read.
#[derive(Debug, Default)]
pub struct Imported {
    /// Valid, and with distinct ids.
    pub articles: Vec<Article>,
    pub skipped: Vec<Skipped>,
}

/// Collects the articles of one import.
#[derive(Default)]
pub struct Importer {
    base_url: Option<Url>,
    units: Vec<String>,
    /// The name of the folder whose files are being added.
    folder: String,
    imported: Imported,
    source_by_id: BTreeMap<String, String>,
    text_bytes: usize,
    error_count: usize,
    pages: Pages,
    partial_export_signs: Vec<Skipped>,
    /// The folders that an index page restricts, each with the field that does.
    restricted_folders: BTreeMap<String, String>,
    warnings: Vec<Warning>,
}

#[derive(Clone, Copy)]
enum Format {
    Markdown,
    Html,
    Records,
}

fn format_of(path: &str) -> Option<Format> {
    match path.rsplit_once('.')?.1.to_ascii_lowercase().as_str() {
        // The settings of a Docusaurus folder.
        "json" if path.ends_with("_category_.json") => None,
        "md" | "markdown" | "mdx" | "txt" => Some(Format::Markdown),
        "html" | "htm" | "xhtml" => Some(Format::Html),
        "csv" | "tsv" | "xlsx" | "xls" | "ods" | "json" | "jsonl" | "ndjson" => Some(Format::Records),
        _ => None,
    }
}

impl Importer {
    /// `base_url` is where the imported folder is published. It resolves relative links. `units` apply to the
    /// articles that name none.
    pub fn new(base_url: Option<&str>, units: Vec<String>) -> Result<Self, ImportError> {
        let folder = |url: &str| Url::parse(&format!("{}/", url.trim().trim_end_matches('/'))).ok();
        let parse =
            |url| folder(url).filter(|url| url.scheme().starts_with("http")).ok_or(ImportError::BaseUrl);
        let base = base_url.filter(|url| !url.trim().is_empty()).map(parse).transpose()?;
        Ok(Self { base_url: base, units, ..Self::default() })
    }

    /// Names the folder that the following paths are relative to. It may mark them as internal or as drafts.
    pub fn set_folder(&mut self, name: &str) {
        name.clone_into(&mut self.folder);
    }

    /// Adds a file by its path within the imported folder. `read` is called only for a supported format.
    pub fn add(&mut self, path: &str, read: impl FnOnce() -> std::io::Result<Vec<u8>>) {
        if self.is_full() {
            return;
        }
        if [".part", ".crdownload", ".download"].iter().any(|ending| path.ends_with(ending)) {
            self.add_gap(path, "it is an unfinished download; complete or delete it");
        }
        let format = format_of(path).ok_or(SkipReason::OtherFormat);
        if let Err(cause) = format.and_then(|format| self.add_file(path, format, &read()?)) {
            self.skip(path.to_owned(), cause);
        }
    }

    /// Notes something that cannot be imported, such as an unreadable folder.
    pub fn skip(&mut self, source_name: String, cause: SkipReason) {
        let skipped = Skipped { source_name, cause };
        self.error_count += usize::from(skipped.is_error());
        self.imported.skipped.push(skipped);
    }

    /// The limit on removals, if the files cannot prove that they are complete.
    #[must_use]
    pub fn prune_limit(&self) -> Option<PruneLimit> {
        self.pages.prune_limit()
    }

    /// The result, and what staff should check. `prunes` says that articles which it lacks will be removed.
    pub fn finish(mut self, prunes: bool) -> Result<(Imported, Vec<Warning>), ImportError> {
        for Skipped { source_name, cause } in
            std::mem::take(&mut self.partial_export_signs).into_iter().chain(self.pages.gaps())
        {
            if prunes || matches!(cause, SkipReason::MissingPages { .. }) {
                self.skip(source_name, cause);
            } else {
                self.warnings.push(Warning { source_name, message: cause.to_string() });
            }
        }
        self.apply_cascades();
        self.imported.skipped.sort_by_key(|skipped| !skipped.is_error());
        if self.error_count > PROBLEMS_MAX {
            Err(ImportError::Unreadable(self.imported.skipped))
        } else if self.is_full() {
            Err(ImportError::TooLarge)
        } else if self.imported.articles.is_empty() {
            Err(ImportError::Empty(self.imported.skipped))
        } else if prunes && self.error_count > 0 {
            self.imported.skipped.truncate(self.error_count);
            Err(ImportError::Incomplete(self.imported.skipped))
        } else {
            Ok((self.imported, self.warnings))
        }
    }

    fn add_gap(&mut self, path: &str, reason: &str) {
        self.partial_export_signs
            .push(Skipped { source_name: path.to_owned(), cause: SkipReason::Malformed(reason.to_owned()) });
    }

    /// An index page may be added after the other files of its folder.
    fn apply_cascades(&mut self) {
        for article in self.imported.articles.iter_mut().filter(|article| !article.internal) {
            let source = &self.source_by_id[&article.id];
            let mut folders = source.match_indices('/').map(|(at, _)| &source[..at]).chain([""]);
            if let Some(field) = folders.find_map(|folder| self.restricted_folders.get(folder)) {
                article.internal = true;
                let message = Concern::Marked(format!("cascade: {field}")).to_string();
                self.warnings.push(Warning { source_name: source.clone(), message });
            }
        }
    }

    const fn is_full(&self) -> bool {
        self.imported.articles.len() > ARTICLES_MAX
            || self.text_bytes > IMPORT_BYTES_MAX
            || self.error_count > PROBLEMS_MAX
    }

    fn add_file(&mut self, path: &str, format: Format, bytes: &[u8]) -> Result<(), SkipReason> {
        if bytes.len() > IMPORT_BYTES_MAX {
            return Err(SkipReason::TooLarge);
        }
        let name = format!("{}/{}", self.folder, documents::stem(path));
        if words::is_draft_path(&name) {
            return Err(SkipReason::Draft);
        }
        let location = self.base_url.as_ref().and_then(|base| base.join(&format!("./{path}")).ok());
        let mut cascade = AudienceFields::default();
        let candidate = match format {
            Format::Markdown => documents::read_markdown(path, bytes, location.as_ref(), &mut cascade),
            Format::Html => documents::read_html(path, bytes, location.as_ref()),
            Format::Records => return self.add_records(path, &name, bytes),
        };
        if cascade.verdict > Verdict::Public {
            self.restricted_folders
                .insert(path.rsplit_once('/').unwrap_or_default().0.to_owned(), cascade.warning_text);
        }
        self.accept(path.to_owned(), words::is_internal_path(&name), candidate);
        Ok(())
    }

    fn add_records(&mut self, path: &str, name: &str, bytes: &[u8]) -> Result<(), SkipReason> {
        let mut file = records::read(path, bytes, COLUMNS, 2)?;
        if let Some(page) = file.page.take() {
            self.pages.add(path, page);
        }
        if let Some(reason) = file.partial_reason {
            self.add_gap(path, reason);
        }
        if let Some(encoding) = file.guessed_encoding.map(Encoding::name) {
            let message =
                format!("it was read as {encoding}; if accents are wrong, save it as \"CSV UTF-8\"");
            self.warnings.push(Warning { source_name: path.to_owned(), message });
        }
        let is_path_internal = words::is_internal_path(name);
        for (location, entry) in std::mem::take(&mut file.entries) {
            if self.is_full() {
                break;
            }
            let candidates = match (entry, file.non_data_entries.remove(&location)) {
                (_, Some((NotData::Divider | NotData::Total, reason))) => {
                    vec![Err(SkipReason::Malformed(reason))]
                }
                (Err(cause), _) => vec![Err(cause)],
                (Ok(entry), _) => help_centers::read_articles(&entry, self.base_url.as_ref())
                    .unwrap_or_else(|| vec![self.read_article(&entry, &file)]),
            };
            candidates
                .into_iter()
                .for_each(|it| self.accept(format!("{path}, {location}"), is_path_internal, it));
        }
        Ok(())
    }

    fn read_article(&self, entry: &Value, file: &records::ParsedFile) -> Result<Candidate, SkipReason> {
        let mut evidence = AudienceEvidence::unless_draft(AudienceFields::default().with_json(entry))?;
        evidence.captions.clone_from(&file.captions);
        let mut article = article_of(&Record::new(entry, COLUMNS))?;
        if article.id.is_empty() {
            article.id = format!("{} {}", article.title, article.language.as_deref().unwrap_or_default());
        }
        // Help centers put HTML into their spreadsheets.
        if file.is_table && article.text.starts_with('<') && article.text.contains("</") {
            article.text = html::convert_fragment(&article.text, self.base_url.as_ref(), &mut evidence)?;
        }
        Ok((article, evidence))
    }

    fn accept(&mut self, source: String, is_path_internal: bool, candidate: Result<Candidate, SkipReason>) {
        let checked = candidate.and_then(|(mut article, evidence)| {
            if article.units.is_empty() {
                article.units.clone_from(&self.units);
            }
            let article = article.validated()?;
            match self.source_by_id.get(&article.id) {
                Some(by) => Err(SkipReason::Duplicate { id: article.id, used_by: by.clone() }),
                None => Ok((article, evidence)),
            }
        });
        match checked {
            Ok((mut article, evidence)) => {
                let concern = audience::decide_audience(&mut article, is_path_internal, evidence);
                self.warnings.extend(
                    concern.map(|it| Warning { source_name: source.clone(), message: it.to_string() }),
                );
                self.text_bytes += article.text.len();
                self.source_by_id.insert(article.id.clone(), source);
                self.imported.articles.push(article);
            }
            Err(cause) => self.skip(source, cause),
        }
    }
}

fn article_of(record: &Record) -> Result<Article, SkipReason> {
    Ok(Article {
        id: record.text("id")?,
        title: record.text("title")?,
        text: record.text("text")?,
        language: Some(record.text("language")?),
        url: Some(record.text("url")?),
        units: record.list("units", &[',', ';', '|', '\n'])?,
        services: record.list("services", &[',', ';', '|', '\n'])?,
        questions: record.list("questions", &['|', '\n'])?,
        ..Article::default()
    })
}
