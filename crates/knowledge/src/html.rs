//! Converts untrusted HTML to Markdown. The parser's time grows with the square of the nesting depth, and the
//! converter is recursive, so size and depth are checked first.

use holdfast_spreadsheet::shorten;
use htmd::element_handler::{HandlerResult, Handlers};
use htmd::node::{Node, Tree};
use htmd::options::{BulletListMarker, Options};
use htmd::{Element, HtmlToMarkdown};
use url::Url;

use crate::audience::{Evidence, Fields};
use crate::hidden::{HiddenElements, VisibleHtml};
use crate::{Concern, tables};

/// The largest document.
pub const BYTES_MAX: usize = 2 << 20;
/// The deepest nesting of elements.
const DEPTH_MAX: usize = 128;
/// The same before parsing, when elements without an end tag count as open.
const UNCLOSED_MAX: usize = 256;
const TAGS_MAX: usize = 50_000;
const ATTRIBUTES_MAX: usize = 256;

pub(crate) const VOID: &str = "area base br col embed hr img input link meta param source track wbr";
/// A start tag of one of these ends an open sibling.
const OPTIONAL_END: &str = "p li dd dt td th tr option";
const NEVER_TEXT: &str = "head script style noscript template svg img iframe object audio video canvas \
    datalist dialog textarea noembed";
const NAVIGATION: [&str; 5] = ["nav", "aside", "footer", "select", "dialog"];

/// Why a document is not converted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HtmlError {
    #[error("the HTML is larger than {} MiB", BYTES_MAX >> 20)]
    TooLarge,
    #[error("the HTML is nested more than {DEPTH_MAX} levels deep")]
    TooDeep,
    #[error("the HTML has more than {TAGS_MAX} tags, or a tag with more than {ATTRIBUTES_MAX} attributes")]
    TooComplex,
    #[error("the HTML cannot be converted")]
    Invalid,
}

/// Parses a document, if `htmd` can convert it quickly and within a thread's stack.
pub fn parse(html: &str) -> Result<Tree, HtmlError> {
    check_tags(html)?;
    let tree = HtmlToMarkdown::new().html_to_tree(html).map_err(|_| HtmlError::Invalid)?;
    if is_deeper(&tree.root(), DEPTH_MAX) { Err(HtmlError::TooDeep) } else { Ok(tree) }
}

fn is_deeper(node: &Node<'_>, depth: usize) -> bool {
    node.children().iter().any(|child| depth == 0 || is_deeper(&child, depth - 1))
}

pub(crate) fn is_listed(list: &str, name: &str) -> bool {
    list.split(' ').any(|listed| listed == name)
}

/// Estimates the nesting in one pass.
fn check_tags(html: &str) -> Result<(), HtmlError> {
    if html.len() > BYTES_MAX {
        return Err(HtmlError::TooLarge);
    }
    let html = html.to_ascii_lowercase();
    let mut rest = html.as_str();
    let mut open = Vec::new();
    let mut tags = 0;
    while let Some((_, after)) = rest.split_once('<') {
        let tag = after.strip_prefix('/').unwrap_or(after);
        if !tag.starts_with(|c: char| c.is_ascii_alphabetic()) {
            rest = if after.starts_with("!--") { skip_to(after, "-->") } else { after };
            continue;
        }
        let name = tag.split(|c: char| c.is_ascii_whitespace() || c == '/' || c == '>').next().unwrap_or(tag);
        let inside;
        (inside, rest) = tag.split_at(tag_length(tag)?);
        if after.starts_with('/') {
            close(&mut open, name);
        } else if matches!(name, "script" | "style") {
            rest = skip_to(rest, &format!("</{name}"));
        } else if !(is_listed(VOID, name) || inside.ends_with('/') && open.contains(&"svg")) {
            if name == "tr" {
                open.pop_if(|last| matches!(*last, "td" | "th"));
            }
            open.pop_if(|last| *last == name && is_listed(OPTIONAL_END, name));
            open.push(name);
        }
        tags += 1;
        if open.len() > UNCLOSED_MAX {
            return Err(HtmlError::TooDeep);
        } else if tags > TAGS_MAX {
            return Err(HtmlError::TooComplex);
        }
    }
    Ok(())
}

fn skip_to<'a>(text: &'a str, end: &str) -> &'a str {
    text.split_once(end).map_or("", |(_, rest)| rest)
}

/// Only the end of a table's part is certain to close what is open inside it.
fn close(open: &mut Vec<&str>, name: &str) {
    let Some(at) = open.iter().rposition(|open| *open == name) else { return };
    let is_of_table = matches!(name, "td" | "th" | "tr" | "table") && open[..=at].contains(&"table");
    if is_of_table || is_listed("ul ol dl select", name) && at + 2 == open.len() {
        open.truncate(at);
    } else {
        open.remove(at);
    }
}

/// The bytes before the `>` that ends a tag. The parser compares each attribute with all earlier ones.
fn tag_length(tag: &str) -> Result<usize, HtmlError> {
    let mut quote = None;
    let mut last = 0;
    let mut is_separated = false;
    let mut attributes = 0;
    for (at, byte) in tag.bytes().enumerate() {
        match (quote, byte) {
            (Some(open), _) if open == byte => (quote, last, is_separated) = (None, byte, true),
            (Some(_), _) => {}
            (None, b'>') => return Ok(at),
            (None, b'"' | b'\'') if last == b'=' => quote = Some(byte),
            (None, _) if byte.is_ascii_whitespace() || byte == b'/' => is_separated = true,
            (None, _) => {
                (attributes, last) = (attributes + usize::from(std::mem::take(&mut is_separated)), byte);
            }
        }
        if attributes > ATTRIBUTES_MAX {
            return Err(HtmlError::TooComplex);
        }
    }
    Ok(tag.len())
}

/// The content of a web page.
pub(crate) struct Page {
    pub title: Option<String>,
    pub language: Option<String>,
    pub canonical_url: Option<String>,
    pub markdown: String,
    /// Set if hidden text was removed.
    pub concern: Option<Concern>,
}

/// Converts the page's `main` or only `article`, or else its body, without navigation.
pub(crate) fn page(html: &str, base: Option<&Url>, fields: &mut Fields) -> Result<Page, HtmlError> {
    let tree = parse(html)?;
    let root = tree.root();
    add_fields(&root, fields);
    let first = |tag: &str| root.find(|node| node.tag_name() == Some(tag));
    let only_article = first("article")
        .filter(|article| root.find(|node| node.tag_name() == Some("article") && node != article).is_none());
    let canonical = root.find(|node| node.attr("rel").is_some_and(|rel| rel == "canonical"));
    let canonical_url = canonical.and_then(|link| Some(link.attr("href")?.to_string()));
    let own = canonical_url.and_then(|url| resolve(&url, base));
    let base = own.as_ref().or(base);
    let hidden = HiddenElements::of(&root);
    let mut concern = None;
    let markdown = match first("main").or(only_article) {
        Some(content) => convert_visible(&content, &hidden, &NAVIGATION, base, &mut concern)?,
        None => {
            convert_visible(&root, &hidden, &[&NAVIGATION[..], &["header"]].concat(), base, &mut concern)?
        }
    };
    Ok(Page {
        title: first("title").and_then(|title| Some(title.first_child()?.text()?.to_string())),
        language: first("html").and_then(|html| Some(html.attr("lang")?.to_string())),
        canonical_url: own.map(String::from),
        markdown,
        concern,
    })
}

/// Converts the body of an article.
pub(crate) fn fragment(html: &str, base: Option<&Url>, evidence: &mut Evidence) -> Result<String, HtmlError> {
    let tree = parse(html)?;
    let root = tree.root();
    add_fields(&root, &mut evidence.fields);
    convert_visible(&root, &HiddenElements::of(&root), &[], base, &mut evidence.concern)
}

/// Collects what `meta` elements and attributes say about the audience.
fn add_fields(node: &Node<'_>, fields: &mut Fields) {
    match node.tag_name() {
        // An internal link is one within the site.
        Some("a" | "nav" | "footer" | "svg") => return,
        Some("meta") => {
            if let Some((name, value)) =
                node.attr("name").or_else(|| node.attr("property")).zip(node.attr("content"))
            {
                fields.add(&name.replace(':', "."), &value);
            }
        }
        _ => node.attrs().iter().for_each(|(name, value)| fields.add_attribute(name, value)),
    }
    node.children().iter().for_each(|child| add_fields(&child, fields));
}

/// An absolute URL that a chat may link to.
pub(crate) fn resolve(target: &str, base: Option<&Url>) -> Option<Url> {
    let url = Url::options().base_url(base).parse(target).ok()?;
    matches!(url.scheme(), "http" | "https" | "mailto" | "tel").then_some(url)
}

/// A URL as the destination of a Markdown link.
pub(crate) fn destination(url: &str) -> String {
    url.replace('(', "%28").replace(')', "%29").replace(' ', "%20")
}

/// Sets `concern` if it removes hidden text.
fn convert_visible(
    node: &Node<'_>,
    hidden: &HiddenElements,
    skip_tags: &[&str],
    base: Option<&Url>,
    concern: &mut Option<Concern>,
) -> Result<String, HtmlError> {
    let skipped: Vec<&str> = skip_tags.iter().copied().chain(NEVER_TEXT.split(' ')).collect();
    let mut visible = VisibleHtml::default();
    hidden.write_visible(node, &skipped, &mut visible);
    let Some(tag) = visible.first_hidden else { return convert(node, skipped, base) };
    *concern = Some(Concern::Removed(shorten(&tag)));
    convert(&parse(&visible.html)?.root(), skipped, base)
}

fn convert(node: &Node<'_>, skipped: Vec<&str>, base: Option<&Url>) -> Result<String, HtmlError> {
    let base = base.cloned();
    let link = move |handlers: &dyn Handlers, element: &Element<'_>| {
        let text = handlers.walk_children_content(element.node, element.context);
        let target = element.node.attr("href").filter(|href| !href.starts_with('#'));
        let label = text.trim();
        Some(HandlerResult::from(match target.and_then(|href| resolve(&href, base.as_ref())) {
            Some(url) if !label.is_empty() => text.replacen(
                label,
                &format!("[{}]({})", label.replace('\n', " "), destination(url.as_str())),
                1,
            ),
            _ => text,
        }))
    };
    let options = Options {
        bullet_list_marker: BulletListMarker::Dash,
        ul_bullet_spacing: 1,
        ol_number_spacing: 1,
        pad_table_cells: false,
        ..Options::default()
    };
    let converter =
        HtmlToMarkdown::builder().options(options).add_handler(vec!["a"], link).skip_tags(skipped);
    converter.build().convert(node).map(|text| tables::as_lists(&text)).map_err(|_| HtmlError::Invalid)
}
