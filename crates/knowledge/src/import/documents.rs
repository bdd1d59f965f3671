//! Files that hold one article: Markdown with front matter, and web pages.

use holdfast_spreadsheet::Encoding;
use pulldown_cmark::{Event, HeadingLevel, LinkType, Parser, Tag, TagEnd};
use url::Url;

use super::front_matter::FrontMatter;
use super::records::{Record, decode};
use super::{COLUMNS, Candidate, SkipReason, article_of};
use crate::audience::{AudienceEvidence, AudienceFields};
use crate::markup::{self, Dialect};
use crate::{Article, Concern, html, tables};

/// The largest Markdown file: an article of 64 KiB in UTF-16, and its front matter.
const MARKDOWN_BYTES_MAX: usize = 256 << 10;
const ENCODING_PRESCAN_BYTES: usize = 2_048;

/// `cascade` receives the fields that the file sets for its whole folder.
pub(super) fn read_markdown(
    path: &str,
    bytes: &[u8],
    location: Option<&Url>,
    cascade: &mut AudienceFields,
) -> Result<Candidate, SkipReason> {
    if bytes.len() > MARKDOWN_BYTES_MAX {
        return Err(SkipReason::Malformed("the text is larger than 64 KiB; split the article".to_owned()));
    }
    let text = decode(bytes, None)?;
    let (head, source) = FrontMatter::read(text.trim_start()).inspect_err(|_| {
        // It may restrict its folder.
        if text.contains("cascade") {
            cascade.add("cascade.access", "invalid front matter");
        }
    })?;
    *cascade = head.cascade;
    let mut evidence = AudienceEvidence::unless_draft(head.fields)?;
    let mut article = article_of(&Record::new(&head.values, COLUMNS))?;
    let url =
        article.url.take().filter(|url| !url.is_empty()).and_then(|url| html::resolve_link(&url, location));
    let dialect = if path.to_ascii_lowercase().ends_with(".mdx") { Dialect::Mdx } else { Dialect::Markdown };
    article.title = without_markup(&article.title, Dialect::Markdown, &mut evidence).trim().to_owned();
    let body = &without_markup(source, dialect, &mut evidence);
    let (heading, rest) = split_title(body);
    let has_own_title = !article.title.is_empty() && heading.as_ref() != Some(&article.title);
    article.text = adapt_for_chat(if has_own_title { body } else { &rest }, location.or(url.as_ref()));
    if article.text.trim().is_empty() && body != source {
        (article.text, evidence.concern) = (source.to_owned(), Some(Concern::OnlyMarkup));
    }
    if !has_own_title {
        article.title = heading.unwrap_or_else(|| title_of(path));
    }
    if article.id.is_empty() {
        article.id = stem(path).to_owned();
    }
    Ok((Article { url: url.map(String::from), ..article }, evidence))
}

/// Markup that is not understood is kept, so that staff see what it encloses.
fn without_markup(source: &str, dialect: Dialect, evidence: &mut AudienceEvidence) -> String {
    match markup::strip(source, dialect) {
        Ok(plain) => {
            evidence.concern = evidence.concern.take().or(plain.first_lost.map(Concern::Removed));
            plain.text
        }
        Err(concern) => {
            evidence.concern = Some(concern);
            source.to_owned()
        }
    }
}

pub(super) fn read_html(path: &str, bytes: &[u8], location: Option<&Url>) -> Result<Candidate, SkipReason> {
    let text = decode(bytes, declared_encoding(bytes))?;
    let (FrontMatter { mut fields, .. }, source) = FrontMatter::read(text.trim_start())?;
    let mut page = html::convert_page(source, location, &mut fields)?;
    let mut evidence = AudienceEvidence {
        captions: Vec::from_iter(page.title.clone()),
        concern: page.concern.take(),
        ..AudienceEvidence::unless_draft(fields)?
    };
    // A page with front matter is a template.
    if source != text.trim_start() {
        page.markdown = without_markup(&page.markdown, Dialect::Site, &mut evidence);
    }
    let (heading, text) = split_title(&page.markdown);
    let article = Article {
        id: stem(path).to_owned(),
        title: heading.or(page.title).unwrap_or_else(|| title_of(path)),
        text,
        language: page.language.as_deref().and_then(holdfast_text::language::normalize_tag),
        url: page.canonical_url.or_else(|| location.map(Url::to_string)),
        ..Article::default()
    };
    Ok((article, evidence))
}

fn declared_encoding(bytes: &[u8]) -> Option<Encoding> {
    let head =
        String::from_utf8_lossy(&bytes[..bytes.len().min(ENCODING_PRESCAN_BYTES)]).to_ascii_lowercase();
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

/// Resolves relative links, and turns tables into lists.
fn adapt_for_chat(markdown: &str, base: Option<&Url>) -> String {
    let mut edits = Vec::new();
    for (event, range) in Parser::new(markdown).into_offset_iter() {
        let source = &markdown[range.clone()];
        if let Event::Start(
            Tag::Link { link_type: LinkType::Inline, dest_url, .. } | Tag::Image { dest_url, .. },
        ) = event
        {
            let url = html::resolve_link(&dest_url, base).filter(|_| Url::parse(&dest_url).is_err());
            edits.extend(source.rfind("](").zip(url).map(|(at, url)| {
                (range.start + at..range.end, format!("]({})", html::link_destination(url.as_str())))
            }));
        }
    }
    edits.sort_by_key(|(range, _)| range.start);
    let mut text = String::new();
    let mut done = 0;
    for (range, replacement) in edits {
        if let Some(before) = markdown.get(done..range.start) {
            text.extend([before, &replacement]);
            done = range.end;
        }
    }
    tables::as_lists(&(text + &markdown[done..]))
}
