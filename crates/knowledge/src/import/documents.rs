//! Files that hold one article: Markdown with front matter, and web pages.

use holdfast_spreadsheet::Encoding;
use pulldown_cmark::{Event, HeadingLevel, LinkType, Parser, Tag, TagEnd};
use serde_json::{Map, Value};
use url::Url;

use super::records::{Record, decode};
use super::{COLUMNS, Cause, article_of};
use crate::{Article, html, language_tag, tables};

/// The largest Markdown file: an article of 64 KiB in UTF-16, and its front matter.
const MARKDOWN_BYTES: usize = 256 << 10;
/// A page declares its encoding within these bytes.
const HEAD_BYTES: usize = 2_048;

pub(super) fn markdown(path: &str, bytes: &[u8], location: Option<&Url>) -> Result<Article, Cause> {
    if bytes.len() > MARKDOWN_BYTES {
        return Err(Cause::Malformed("the text is larger than 64 KiB; split the article".to_owned()));
    }
    let text = decode(bytes, None)?;
    let (fields, body) = front_matter(text.trim_start())?;
    let mut article = article_of(&Record::new(&fields.into(), COLUMNS))?;
    let url = article.url.take().filter(|url| !url.is_empty()).and_then(|url| html::resolve(&url, location));
    let body = &without_comments(body);
    let (heading, rest) = split_title(body);
    let has_own_title = !article.title.is_empty() && heading.as_ref() != Some(&article.title);
    article.text = for_chat(if has_own_title { body } else { &rest }, location.or(url.as_ref()));
    if !has_own_title {
        article.title = heading.unwrap_or_else(|| title_of(path));
    }
    if article.id.is_empty() {
        article.id = stem(path).to_owned();
    }
    Ok(Article { url: url.map(String::from), ..article })
}

pub(super) fn html(path: &str, bytes: &[u8], location: Option<&Url>) -> Result<Article, Cause> {
    let page = html::page(&decode(bytes, declared_encoding(bytes))?, location)?;
    let (heading, text) = split_title(&page.markdown);
    Ok(Article {
        id: stem(path).to_owned(),
        title: heading.or(page.title).unwrap_or_else(|| title_of(path)),
        text,
        language: page.language.as_deref().and_then(language_tag),
        url: page.canonical_url.or_else(|| location.map(Url::to_string)),
        ..Article::default()
    })
}

fn declared_encoding(bytes: &[u8]) -> Option<Encoding> {
    let head = String::from_utf8_lossy(&bytes[..bytes.len().min(HEAD_BYTES)]).to_ascii_lowercase();
    let value = head.split_once("charset=")?.1.trim_start_matches(['"', '\'']);
    let name = value.split(['"', '\'', ' ', '/', '>', ';']).next().filter(|name| !name.starts_with("utf"))?;
    Encoding::named(name).ok()
}

pub(super) fn stem(path: &str) -> &str {
    path.rsplit_once('.').map_or(path, |(stem, _)| stem)
}

fn title_of(path: &str) -> String {
    stem(path).rsplit('/').next().unwrap_or(path).replace(['-', '_'], " ")
}

/// The first top-level heading as plain text, and the text without it.
fn split_title(markdown: &str) -> (Option<String>, String) {
    let events = Parser::new(markdown).into_offset_iter();
    let is_start =
        |event: &Event<'_>| matches!(event, Event::Start(Tag::Heading { level: HeadingLevel::H1, .. }));
    let mut title = String::new();
    for (event, range) in events.skip_while(|(event, _)| !is_start(event)) {
        match event {
            Event::Text(text) | Event::Code(text) | Event::InlineHtml(text) => title += &text,
            Event::End(TagEnd::Heading(_)) if !title.is_empty() => {
                return (Some(title), [&markdown[..range.start], &markdown[range.end..]].concat());
            }
            Event::End(TagEnd::Heading(_)) => break,
            _ => {}
        }
    }
    (None, markdown.to_owned())
}

/// A site hides comments, but a chat would show them. One may span paragraphs; those in code are kept.
fn without_comments(markdown: &str) -> String {
    let events = Parser::new(markdown).into_offset_iter();
    let code = events.filter(|(event, _)| matches!(event, Event::Code(_) | Event::Start(Tag::CodeBlock(_))));
    let (mut code, mut text, mut done) = (code.map(|(_, range)| range).peekable(), String::new(), 0);
    for (at, _) in markdown.match_indices("<!--") {
        while code.next_if(|range| range.end <= at).is_some() {}
        if at >= done && code.peek().is_none_or(|range| at < range.start) {
            text += &markdown[done..at];
            done = markdown[at..].find("-->").map_or(markdown.len(), |end| at + end + "-->".len());
        }
    }
    text + &markdown[done..]
}

/// Resolves relative links, and turns tables into lists.
fn for_chat(markdown: &str, base: Option<&Url>) -> String {
    let mut edits = Vec::new();
    for (event, range) in Parser::new(markdown).into_offset_iter() {
        let source = &markdown[range.clone()];
        if let Event::Start(
            Tag::Link { link_type: LinkType::Inline, dest_url, .. } | Tag::Image { dest_url, .. },
        ) = event
        {
            let url = html::resolve(&dest_url, base).filter(|_| Url::parse(&dest_url).is_err());
            edits.extend(source.rfind("](").zip(url).map(|(at, url)| {
                (range.start + at..range.end, format!("]({})", html::destination(url.as_str())))
            }));
        }
    }
    edits.sort_by_key(|(range, _)| range.start);
    let (mut text, mut done) = (String::new(), 0);
    for (range, replacement) in edits {
        if let Some(before) = markdown.get(done..range.start) {
            text.extend([before, &replacement]);
            done = range.end;
        }
    }
    tables::as_lists(&(text + &markdown[done..]))
}

/// Reads the texts and lists at the top level of YAML or TOML front matter.
fn front_matter(text: &str) -> Result<(Map<String, Value>, &str), Cause> {
    let (fence, rest) = text.split_once('\n').unwrap_or_default();
    let (fence, mut fields) = (fence.trim_end(), Map::new());
    let separator = match fence {
        "---" => ':',
        "+++" => '=',
        _ => return Ok((fields, text)),
    };
    let indent = |line: &str| line.len() - line.trim_start().len();
    let top = rest.lines().find(|line| !line.trim().is_empty()).map_or(0, indent);
    let (mut entries, mut read) = (Vec::<(&str, Vec<&str>)>::new(), 0);
    for line in rest.split_inclusive('\n') {
        read += line.len();
        let is_top = indent(line) <= top && !line.trim_start().starts_with("- ");
        match (line.trim(), line.split_once(separator).filter(|_| is_top)) {
            (line, _) if line == fence => {
                fields.extend(entries.into_iter().map(|(key, lines)| (key.to_owned(), value(&lines))));
                return Ok((fields, &rest[read..]));
            }
            (line, _) if line.is_empty() || line.starts_with('#') => {}
            (_, Some((key, first))) => entries.push((key.trim(), vec![first.trim()])),
            (line, None) => entries.last_mut().into_iter().for_each(|(_, lines)| lines.push(line)),
        }
    }
    Err(Cause::Malformed(format!("the front matter has no closing `{fence}`")))
}

fn value(lines: &[&str]) -> Value {
    let joined = lines.join(" ");
    match lines {
        ["", first, ..] if first.starts_with("- ") => {
            lines.join("\n").split("\n- ").map(|item| scalar(item, &[]).0).collect()
        }
        [">" | ">-" | "|" | "|-", rest @ ..] => rest.join("\n").into(),
        _ if joined.starts_with('[') && scalar(&joined, &[]).0.ends_with(']') => {
            let (mut items, mut rest) = (Vec::new(), joined.as_str());
            while let Some(next) = rest.trim_start().strip_prefix(['[', ',']) {
                let item;
                (item, rest) = scalar(next, &[',', ']']);
                items.push(item);
            }
            items.into()
        }
        _ => scalar(&joined, &[]).0.into(),
    }
}

/// A quoted text, or a plain one up to a comment or one of `ends`; and what follows it.
fn scalar<'a>(text: &'a str, ends: &[char]) -> (String, &'a str) {
    let text = text.trim();
    let mut quoted = serde_json::Deserializer::from_str(text).into_iter::<String>();
    if let Some(Ok(value)) = quoted.next() {
        return (value, &text[quoted.byte_offset()..]);
    }
    if let Some(inner) = text.strip_prefix('\'') {
        let mut quotes = inner.match_indices('\'').map(|(at, _)| at).peekable();
        while let Some(end) = quotes.next() {
            if quotes.next_if_eq(&(end + 1)).is_none() {
                return (inner[..end].replace("''", "'"), &inner[end + 1..]);
            }
        }
    }
    let (plain, rest) = text.split_at(text.find(ends).unwrap_or(text.len()));
    (plain.split(" # ").next().unwrap_or(plain).trim().to_owned(), rest)
}
