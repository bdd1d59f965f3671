//! Reads articles from files. It fetches nothing, and names everything that it skips.

mod documents;
mod help_centers;
mod names;
pub(crate) mod records;

use std::collections::{BTreeMap, BTreeSet};

use url::Url;

use self::records::{Columns, Record};
use crate::catalog::ARTICLES_MAX;
use crate::html::{self, HtmlError};
use crate::{Article, ArticleError};

/// The largest file, and the most article text of one import.
pub const BYTES_MAX: usize = 24 << 20;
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
    "questions examplequestions examples beispielfragen fragen",
    "internal intern private isinternal internalonly internaluse internaluseonly staffonly agentonly agentsonly \
     confidential restricted hidden nurintern vertraulich interne interno",
    "public ispublic offentlich",
    "visibility audience visibleto sichtbarkeit",
    "draft entwurf",
    "published",
    "status state",
];

/// Why a file or one of its entries is skipped.
#[derive(Debug, thiserror::Error)]
pub enum Cause {
    #[error("it is a draft or archived")]
    Draft,
    #[error("this kind of file is not imported; use .md, .txt, .html, .csv, .xlsx, .json or .jsonl")]
    OtherFormat,
    #[error("the file has no entries")]
    Empty,
    #[error("the file is larger than {} MiB", BYTES_MAX >> 20)]
    TooLarge,
    #[error("it is not UTF-8 or UTF-16 text; save it as UTF-8")]
    Encoding,
    #[error("the id `{id}` is already used by {by}")]
    Duplicate { id: String, by: String },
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
    pub cause: Cause,
}

impl Skipped {
    /// Whether it may be an article that should have been imported.
    #[must_use]
    pub const fn is_error(&self) -> bool {
        !matches!(self.cause, Cause::Draft | Cause::OtherFormat)
    }
}

/// Why nothing is imported.
#[derive(Debug, thiserror::Error)]
pub enum ImportError {
    #[error("the base URL must start with https:// or http://")]
    BaseUrl,
    #[error("the files hold more than {ARTICLES_MAX} articles or {} MiB of text", BYTES_MAX >> 20)]
    TooLarge,
    #[error("no articles were found{}", list(.0))]
    Empty(Vec<Skipped>),
    #[error("more than {PROBLEMS_MAX} entries are unreadable{}", list(.0))]
    Unreadable(Vec<Skipped>),
    #[error("articles are removed only if the whole input is readable{}", list(.0))]
    Incomplete(Vec<Skipped>),
}

fn list(skipped: &[Skipped]) -> String {
    const SHOWN: usize = 20;
    let more = (skipped.len() > SHOWN).then(|| format!("\nand {} more", skipped.len() - SHOWN));
    skipped.iter().take(SHOWN).map(|skipped| format!("\n{skipped}")).chain(more).collect()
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
    base: Option<Url>,
    units: Vec<String>,
    /// The name of the folder whose files are being added.
    folder: String,
    imported: Imported,
    /// Where each id was found.
    sources: BTreeMap<String, String>,
    bytes: usize,
    problems: usize,
    /// For each total that a help center's page states: the first such file, and the entries seen.
    paged: BTreeMap<usize, (String, BTreeSet<String>)>,
}

#[derive(Clone, Copy)]
enum Format {
    Markdown,
    Html,
    Records,
}

fn format_of(path: &str) -> Option<Format> {
    match path.rsplit_once('.')?.1.to_ascii_lowercase().as_str() {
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
        Ok(Self { base, units, ..Self::default() })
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
        let format = format_of(path).ok_or(Cause::OtherFormat);
        if let Err(cause) = format.and_then(|format| self.add_file(path, format, &read()?)) {
            self.skip(path.to_owned(), cause);
        }
    }

    /// Notes something that cannot be imported, such as an unreadable folder.
    pub fn skip(&mut self, source_name: String, cause: Cause) {
        let skipped = Skipped { source_name, cause };
        self.problems += usize::from(skipped.is_error());
        self.imported.skipped.push(skipped);
    }

    /// The result. `prunes` says that articles which it lacks will be removed.
    pub fn finish(mut self, prunes: bool) -> Result<Imported, ImportError> {
        for (expected, (path, seen)) in std::mem::take(&mut self.paged) {
            if seen.len() < expected {
                self.skip(path, Cause::MissingPages { expected, found: seen.len() });
            }
        }
        self.imported.skipped.sort_by_key(|skipped| !skipped.is_error());
        if self.problems > PROBLEMS_MAX {
            Err(ImportError::Unreadable(self.imported.skipped))
        } else if self.is_full() {
            Err(ImportError::TooLarge)
        } else if self.imported.articles.is_empty() {
            Err(ImportError::Empty(self.imported.skipped))
        } else if prunes && self.problems > 0 {
            self.imported.skipped.truncate(self.problems);
            Err(ImportError::Incomplete(self.imported.skipped))
        } else {
            Ok(self.imported)
        }
    }

    const fn is_full(&self) -> bool {
        self.imported.articles.len() > ARTICLES_MAX || self.bytes > BYTES_MAX || self.problems > PROBLEMS_MAX
    }

    fn add_file(&mut self, path: &str, format: Format, bytes: &[u8]) -> Result<(), Cause> {
        if bytes.len() > BYTES_MAX {
            return Err(Cause::TooLarge);
        }
        let name = format!("{}/{}", self.folder, documents::stem(path));
        if names::is_draft(&name) {
            return Err(Cause::Draft);
        }
        let first = self.imported.articles.len();
        let location = self.base.as_ref().and_then(|base| base.join(&format!("./{path}")).ok());
        match format {
            Format::Markdown => {
                self.accept(path.to_owned(), documents::markdown(path, bytes, location.as_ref()))
            }
            Format::Html => self.accept(path.to_owned(), documents::html(path, bytes, location.as_ref())),
            Format::Records => self.add_records(path, bytes)?,
        }
        if names::is_internal(&name) {
            self.imported.articles[first..].iter_mut().for_each(|article| article.internal = true);
        }
        Ok(())
    }

    fn add_records(&mut self, path: &str, bytes: &[u8]) -> Result<(), Cause> {
        let file = records::read(path, bytes, COLUMNS, 2)?;
        for (place, entry) in file.entries {
            if self.is_full() {
                break;
            }
            let source = format!("{path}, {place}");
            let articles = entry.map_or_else(
                |cause| vec![Err(cause)],
                |entry| {
                    if let Some(total) = file.total {
                        let (_, seen) = self.paged.entry(total).or_insert((path.to_owned(), BTreeSet::new()));
                        seen.insert(source.clone());
                    }
                    let plain = || vec![self.article(Record::new(&entry, COLUMNS), file.is_table)];
                    help_centers::articles(&entry, self.base.as_ref()).unwrap_or_else(plain)
                },
            );
            articles.into_iter().for_each(|article| self.accept(source.clone(), article));
        }
        Ok(())
    }

    fn article(&self, record: Record, is_table: bool) -> Result<Article, Cause> {
        let mut article = article_of(&record)?;
        if article.id.is_empty() {
            article.id = format!("{} {}", article.title, article.language.as_deref().unwrap_or_default());
        }
        // Help centers put HTML into their spreadsheets.
        if is_table && article.text.starts_with('<') && article.text.contains("</") {
            article.text = html::fragment(&article.text, self.base.as_ref())?;
        }
        Ok(article)
    }

    fn accept(&mut self, source: String, article: Result<Article, Cause>) {
        let checked = article.and_then(|mut article| {
            if article.units.is_empty() {
                article.units.clone_from(&self.units);
            }
            let article = article.validated()?;
            match self.sources.get(&article.id) {
                Some(by) => Err(Cause::Duplicate { id: article.id, by: by.clone() }),
                None => Ok(article),
            }
        });
        match checked {
            Ok(article) => {
                self.bytes += article.text.len();
                self.sources.insert(article.id.clone(), source);
                self.imported.articles.push(article);
            }
            Err(cause) => self.skip(source, cause),
        }
    }
}

/// A value that might mean "internal" is never read as public.
fn article_of(record: &Record) -> Result<Article, Cause> {
    let status = record.text("status")?.to_lowercase();
    let is_unpublished = matches!(status.as_str(), "draft" | "entwurf" | "archived" | "unpublished");
    if is_unpublished || record.flag("draft")? == Some(true) || record.flag("published")? == Some(false) {
        return Err(Cause::Draft);
    }
    let visibility = record.text("visibility")?.to_lowercase();
    let is_open =
        matches!(visibility.as_str(), "" | "public" | "everyone" | "all" | "customers" | "öffentlich")
            && !matches!(status.as_str(), "internal" | "intern" | "private");
    Ok(Article {
        id: record.text("id")?,
        title: record.text("title")?,
        text: record.text("text")?,
        language: Some(record.text("language")?),
        url: Some(record.text("url")?),
        units: record.list("units", &[',', ';', '|', '\n'])?,
        questions: record.list("questions", &['|', '\n'])?,
        internal: !is_open || record.flag("internal")? == Some(true) || record.flag("public")? == Some(false),
    })
}
