//! Parses the TOML document of standard responses (prepared texts that agents send), and reports each error
//! with its line number.

use std::collections::BTreeMap;

use holdfast_api_types::content::ContentJson;
use holdfast_base::limits;
use holdfast_config::center::flow::templates::{FuelBudget, TemplateKind, check_text};
use holdfast_config::center::{TranslatedText, explain_errors};
use holdfast_domain::session::content::{Content, RichPart};
use holdfast_files::library::LibraryId;
use serde::Deserialize;
use toml::Spanned;

use super::{Effects, Response, ResponseEnding, Responses};

/// The structure of the responses document.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ResponsesFile {
    /// Maps the path of each attached file to the file's id. [`read_with_files`] writes this table.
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
    text: Option<ByLanguage<String>>,
    content: Option<toml::Table>,
    file: Option<String>,
    #[serde(default)]
    add_tags: Vec<String>,
    #[serde(default)]
    remove_tags: Vec<String>,
    queue: Option<String>,
    agent: Option<String>,
    then: Option<ResponseEnding>,
    snooze_hours: Option<u32>,
}

/// One value for all languages, or one value per language.
#[derive(Deserialize)]
#[serde(untagged, expecting = "must be a string, or one for each language such as `text.en = \"...\"`")]
enum ByLanguage<T> {
    One(T),
    Each(BTreeMap<String, T>),
}

/// Parses a new document.
///
/// # Errors
/// The mistakes, each with the file's name and the line.
pub fn read(name: &str, text: &str) -> Result<Responses, Vec<String>> {
    read_change(name, text, &Responses::new())
}

/// Parses a document that replaces `old`. Unchanged templates are not checked again, so a mistake that an
/// earlier release accepted does not block changes to other responses.
///
/// # Errors
/// The same errors as [`read`].
pub fn read_change(name: &str, text: &str, old: &Responses) -> Result<Responses, Vec<String>> {
    read_with(name, text, Some(old), stored_file).map(|(responses, _)| responses)
}

/// Parses a stored document. The templates are not checked, because an invalid template fails safely during
/// rendering.
///
/// # Errors
/// The same errors as [`read`].
pub fn read_stored(text: &str) -> Result<Responses, Vec<String>> {
    read_with("responses", text, None, stored_file).map(|(responses, _)| responses)
}

fn stored_file(_: &str, stored: Option<LibraryId>) -> Result<LibraryId, String> {
    stored.ok_or_else(|| "is not stored; upload it with `holdfast responses apply`".to_owned())
}

/// Parses a new document and resolves its attached files. `find` is called with each file's path and the id
/// that the document already lists for that path, if any. Returns the responses and the text to store. The
/// `files` table in that text lists the ids that `find` returned.
///
/// # Errors
/// The same errors as [`read`].
pub fn read_with_files(
    name: &str,
    text: &str,
    find: impl FnMut(&str, Option<LibraryId>) -> Result<LibraryId, String>,
) -> Result<(Responses, String), Vec<String>> {
    read_with(name, text, Some(&Responses::new()), find)
}

fn read_with(
    name: &str,
    text: &str,
    old: Option<&Responses>,
    mut find: impl FnMut(&str, Option<LibraryId>) -> Result<LibraryId, String>,
) -> Result<(Responses, String), Vec<String>> {
    let file = parse(name, text)?;
    let mut responses = Responses::new();
    let mut findings = Vec::new();
    let mut found = toml::Table::new();
    let mut attach = |path: &str| {
        let stored = file.files.as_ref().and_then(|files| LibraryId::parse(files.get_ref().get(path)?));
        let id = find(path, stored).map_err(|reason| format!("the file `{path}` {reason}"))?;
        found.insert(path.to_owned(), id.to_string().into());
        Ok((path.rsplit(['/', '\\']).next().unwrap_or(path).to_owned(), id))
    };
    let mut budget = FuelBudget::default();
    for (key, entry) in file.response {
        let start = entry.span().start;
        let entry = entry.into_inner();
        let attached = entry.file.as_deref().map(&mut attach).transpose();
        let checked = attached.and_then(|file| parse_response(entry, file)).and_then(|response| match old {
            Some(old) => check_templates(&response, old.get(&key), &mut budget).map(|()| response),
            None => Ok(response),
        });
        match checked {
            Ok(response) => drop(responses.insert(key, response)),
            // `line_of` scans the text, so call it only for errors. There are at most `CONFIG_PROBLEMS_MAX`
            // errors.
            Err(reason) => {
                findings.push(format!("{name}:{}: response.{key}: {reason}", line_of(text, start)))
            }
        }
        if findings.len() >= limits::CONFIG_PROBLEMS_MAX {
            return Err(findings);
        }
    }
    let mut stored = text.to_owned();
    match file.files.map(|files| files.span()) {
        Some(span) if text[span.clone()].starts_with('{') => {
            stored.replace_range(span, &toml::Value::Table(found).to_string())
        }
        Some(span) => findings.push(format!(
            "{name}:{}: `files` is written by `holdfast responses apply`; remove it",
            line_of(text, span.start)
        )),
        None if found.is_empty() => {}
        None => stored.insert_str(0, &format!("files = {}\n", toml::Value::Table(found))),
    }
    if findings.is_empty() { Ok((responses, stored)) } else { Err(findings) }
}

fn check_templates(new: &Response, old: Option<&Response>, budget: &mut FuelBudget) -> Result<(), String> {
    for (language, text) in &new.text.0 {
        if old.is_none_or(|old| old.text.0.get(language) != Some(text)) {
            check_text(text, TemplateKind::StandardResponse, budget)
                .map_err(|error| format!("`text{}`: {error}", key_suffix(language)))?;
        }
    }
    Ok(())
}

fn line_of(text: &str, offset: usize) -> usize {
    text.get(..offset).unwrap_or(text).matches('\n').count() + 1
}

fn parse(name: &str, text: &str) -> Result<ResponsesFile, Vec<String>> {
    if text.len() > limits::RESPONSES_BYTES {
        return Err(vec![format!("{name}: is larger than {} bytes", limits::RESPONSES_BYTES)]);
    }
    holdfast_config::center::check_nesting(text)
        .map_err(|(line, reason)| vec![format!("{name}:{line}: {reason}")])?;
    let (table, mut errors) = toml::de::DeTable::parse_recoverable(text);
    if !errors.is_empty() {
        errors.truncate(limits::CONFIG_PROBLEMS_MAX);
        return Err(explain_errors(text, &errors)
            .iter()
            .map(|(line, reason)| format!("{name}:{line}: {reason}"))
            .collect());
    }
    ResponsesFile::deserialize(toml::de::Deserializer::from(table)).map_err(|error| {
        let line = error.span().map_or(1, |span| line_of(text, span.start));
        vec![format!("{name}:{line}: {}", error.message().trim().replace('\n', " "))]
    })
}

fn parse_response(entry: Entry, file: Option<(String, LibraryId)>) -> Result<Response, String> {
    let Entry { add_tags, remove_tags, queue, agent, then, snooze_hours, .. } = entry;
    let effects = Effects { add_tags, remove_tags, queue, agent, then, snooze_hours };
    effects.check()?;
    let needs_text = effects.is_empty() || entry.content.is_some() || file.is_some();
    let text = match entry.text {
        Some(ByLanguage::One(text)) => BTreeMap::from([(String::new(), text)]),
        Some(ByLanguage::Each(texts)) => texts,
        None => BTreeMap::new(),
    };
    let text: BTreeMap<_, _> =
        text.into_iter().map(|(language, text)| (language.to_ascii_lowercase(), text)).collect();
    if (needs_text && text.is_empty()) || text.values().any(|text| text.trim().is_empty()) {
        return Err("`text` is empty; it is required, even with `content`".to_owned());
    }
    if entry
        .shortcut
        .as_ref()
        .is_some_and(|shortcut| shortcut.is_empty() || shortcut.contains(char::is_whitespace))
    {
        return Err("`shortcut` must be one word, such as \"ref\"".to_owned());
    }
    Ok(Response {
        shortcut: entry.shortcut,
        category: entry.category,
        units: entry.units,
        text: TranslatedText(text),
        file,
        effects,
        content: entry.content.map(parse_content).transpose()?.unwrap_or_default(),
    })
}

/// Parses a response's `content`, which is either a single `{ type = … }` table or one such table for each
/// language.
fn parse_content(table: toml::Table) -> Result<BTreeMap<String, Content>, String> {
    let each = if table.contains_key("type") {
        vec![(String::new(), toml::Value::Table(table))]
    } else {
        table.into_iter().collect()
    };
    let parse_entry = |(language, value): (String, toml::Value)| {
        let json: ContentJson = value
            .try_into()
            .map_err(|e: toml::de::Error| format!("`content{}`: {}", key_suffix(&language), e.message()))?;
        let content = json.into_content().map_err(|problem| problem.detail.to_string())?;
        let rich = RichPart::Content(content);
        rich.check().map_err(|rejection| rejection.to_string())?;
        let RichPart::Content(content) = rich else { return Err(String::new()) };
        Ok((language.to_ascii_lowercase(), content))
    };
    each.into_iter().map(parse_entry).collect()
}

fn key_suffix(language: &str) -> String {
    if language.is_empty() { String::new() } else { format!(".{language}") }
}
