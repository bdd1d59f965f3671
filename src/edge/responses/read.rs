//! Reads the text of standard responses: every mistake with its line and what is allowed. Never opens a file.

use std::collections::BTreeMap;

use serde::Deserialize;
use toml::Spanned;

use super::{Response, Responses, fill};
use crate::center::{Label, explain};
use crate::edge::wire::content::ContentJson;
use crate::files::library::LibraryId;
use crate::limits;
use crate::session::content::{Content, Rich};

/// The whole text.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    /// The id of each file that a response names, by its path. [`with_files`] writes it.
    files: Option<Spanned<BTreeMap<String, String>>>,
    #[serde(default)]
    response: BTreeMap<String, Spanned<Entry>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Entry {
    shortcut: Option<String>,
    category: Option<String>,
    #[serde(default)]
    units: Vec<String>,
    text: ByLanguage<String>,
    content: Option<toml::Table>,
    file: Option<String>,
}

/// One for everybody, or one for each language.
#[derive(Deserialize)]
#[serde(untagged, expecting = "wants a text, or one for each language such as `text.en = \"...\"`")]
enum ByLanguage<T> {
    One(T),
    Each(BTreeMap<String, T>),
}

/// Reads the responses of a file.
///
/// # Errors
/// All mistakes, each as a line with the file's name and the line.
pub fn read(name: &str, text: &str) -> Result<Responses, Vec<String>> {
    let unknown = "is not stored: `holdfast responses apply` brings it along";
    with_files(name, text, |_, stored| stored.ok_or_else(|| unknown.to_owned()))
        .map(|(responses, _)| responses)
}

/// The same where files are at hand: `find` is given the path of each, and the id that the text has for it. Answers also the text to store,
/// whose `files` says what was found.
///
/// # Errors
/// As [`read`].
pub fn with_files(
    name: &str,
    text: &str,
    mut find: impl FnMut(&str, Option<LibraryId>) -> Result<LibraryId, String>,
) -> Result<(Responses, String), Vec<String>> {
    let at = |offset| line_of(text, offset);
    let file = parse(name, text)?;
    let (mut responses, mut findings, mut found) = (Responses::new(), Vec::new(), toml::Table::new());
    let mut attach = |path: &str| {
        let stored = file.files.as_ref().and_then(|files| LibraryId::parse(files.get_ref().get(path)?));
        let id = find(path, stored).map_err(|why| format!("the file `{path}` {why}"))?;
        found.insert(path.to_owned(), id.to_string().into());
        Ok((path.rsplit(['/', '\\']).next().unwrap_or(path).to_owned(), id))
    };
    for (key, entry) in file.response {
        let (line, entry) = (at(entry.span().start), entry.into_inner());
        let attached = entry.file.as_deref().map(&mut attach).transpose();
        match attached.and_then(|file| response(entry, file)) {
            Ok(response) => drop(responses.insert(key, response)),
            Err(why) => findings.push(format!("{name}:{line}: response.{key}: {why}")),
        }
    }
    let mut stored = text.to_owned();
    match file.files.map(|files| files.span()) {
        Some(span) if text[span.clone()].starts_with('{') => {
            stored.replace_range(span, &toml::Value::Table(found).to_string())
        }
        Some(span) => findings.push(format!(
            "{name}:{}: `files` is written by `holdfast responses apply`: leave it out",
            at(span.start)
        )),
        None if found.is_empty() => {}
        None => stored.insert_str(0, &format!("files = {}\n", toml::Value::Table(found))),
    }
    findings.truncate(limits::PROBLEMS_MAX);
    if findings.is_empty() { Ok((responses, stored)) } else { Err(findings) }
}

fn line_of(text: &str, offset: usize) -> usize {
    text.get(..offset).unwrap_or(text).matches('\n').count() + 1
}

fn parse(name: &str, text: &str) -> Result<File, Vec<String>> {
    if text.len() > limits::RESPONSES_BYTES {
        return Err(vec![format!("{name}: is larger than {} bytes", limits::RESPONSES_BYTES)]);
    }
    crate::center::check_nesting(text).map_err(|(line, why)| vec![format!("{name}:{line}: {why}")])?;
    let (_, mut errors) = toml::de::DeTable::parse_recoverable(text);
    if !errors.is_empty() {
        errors.truncate(limits::PROBLEMS_MAX);
        return Err(explain(text, &errors)
            .iter()
            .map(|(line, why)| format!("{name}:{line}: {why}"))
            .collect());
    }
    toml::from_str(text).map_err(|error| {
        let line = error.span().map_or(1, |span| line_of(text, span.start));
        vec![format!("{name}:{line}: {}", error.message().trim().replace('\n', " "))]
    })
}

fn response(entry: Entry, file: Option<(String, LibraryId)>) -> Result<Response, String> {
    let text = match entry.text {
        ByLanguage::One(text) => BTreeMap::from([(String::new(), text)]),
        ByLanguage::Each(texts) => texts,
    };
    let text: BTreeMap<_, _> =
        text.into_iter().map(|(language, text)| (language.to_ascii_lowercase(), text)).collect();
    if text.is_empty() || text.values().any(|text| text.trim().is_empty()) {
        return Err("`text` is empty: it says what is answered, also where `content` is shown".to_owned());
    }
    for (language, text) in &text {
        fill::check(text).map_err(|why| format!("`text{}`: {why}", dotted(language)))?;
    }
    if entry
        .shortcut
        .as_ref()
        .is_some_and(|shortcut| shortcut.is_empty() || shortcut.contains(char::is_whitespace))
    {
        return Err("`shortcut` is one word, such as \"ref\"".to_owned());
    }
    Ok(Response {
        shortcut: entry.shortcut,
        category: entry.category,
        units: entry.units,
        text: Label(text),
        file,
        content: entry.content.map(contents).transpose()?.unwrap_or_default(),
    })
}

/// `content = { type = … }`, or one for each language.
fn contents(table: toml::Table) -> Result<BTreeMap<String, Content>, String> {
    let each = if table.contains_key("type") {
        vec![(String::new(), toml::Value::Table(table))]
    } else {
        table.into_iter().collect()
    };
    let one = |(language, value): (String, toml::Value)| {
        let json: ContentJson = value
            .try_into()
            .map_err(|e: toml::de::Error| format!("`content{}`: {}", dotted(&language), e.message()))?;
        let content = json.content().map_err(|problem| problem.detail.to_string())?;
        let rich = Rich::Content(content);
        rich.check().map_err(|refusal| refusal.to_string())?;
        let Rich::Content(content) = rich else { return Err(String::new()) };
        Ok((language.to_ascii_lowercase(), content))
    };
    each.into_iter().map(one).collect()
}

fn dotted(language: &str) -> String {
    if language.is_empty() { String::new() } else { format!(".{language}") }
}
