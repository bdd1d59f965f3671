//! Parses all untrusted HTML within limits, and converts articles to Markdown.

mod budget;

use holdfast_spreadsheet::shorten;
use htmd::element_handler::{HandlerResult, Handlers};
use htmd::node::{Node, Tree};
use htmd::options::{BulletListMarker, Options};
use htmd::{Element, HtmlToMarkdown};
use url::Url;

pub use self::budget::ParseBudget;
use crate::audience::{AudienceEvidence, AudienceFields};
use crate::hidden::{HiddenElements, VisibleHtml};
use crate::{Concern, tables};

/// The largest document.
pub const HTML_BYTES_MAX: usize = 2 << 20;
const DEPTH_MAX: usize = 128;
/// The Markdown that the converter may build from one document.
const MARKDOWN_BYTES_MAX: usize = 8 << 20;
/// A longer URL is not copied into every relative link.
const BASE_URL_BYTES_MAX: usize = 2_048;

pub(crate) const VOID_TAGS: &str = "area base br col embed hr img input link meta param source track wbr";
const NON_TEXT_TAGS: &str = "head script style noscript template svg img iframe object audio video canvas \
    datalist dialog textarea noembed";
const NAVIGATION_TAGS: [&str; 5] = ["nav", "aside", "footer", "select", "dialog"];

/// Why a document is not converted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HtmlError {
    #[error("the HTML is larger than {} MiB", HTML_BYTES_MAX >> 20)]
    TooLarge,
    #[error("the HTML is nested more than {DEPTH_MAX} levels deep")]
    TooDeep,
    #[error("the HTML has too many elements, attributes or unclosed tags")]
    TooComplex,
    #[error("the HTML cannot be converted")]
    Invalid,
}

/// Parses a document, if `htmd` can convert it quickly and within a thread's stack.
pub fn parse(html: &str) -> Result<Tree, HtmlError> {
    parse_within(html, &mut ParseBudget::default())
}

/// Parses one of several documents that share a budget.
pub fn parse_within(html: &str, budget: &mut ParseBudget) -> Result<Tree, HtmlError> {
    budget.charge_document(html)?;
    let tree = HtmlToMarkdown::new().html_to_tree(html).map_err(|_| HtmlError::Invalid)?;
    if is_deeper(&tree.root(), DEPTH_MAX) { Err(HtmlError::TooDeep) } else { Ok(tree) }
}

fn is_deeper(node: &Node<'_>, depth: usize) -> bool {
    node.children().iter().any(|child| depth == 0 || is_deeper(&child, depth - 1))
}

pub(crate) fn is_listed(list: &str, name: &str) -> bool {
    list.split(' ').any(|listed| listed == name)
}

pub(crate) struct Page {
    pub title: Option<String>,
    pub language: Option<String>,
    pub canonical_url: Option<String>,
    pub markdown: String,
    /// Set if hidden text was removed.
    pub concern: Option<Concern>,
}

/// Converts the page's `main` or only `article`, or else its body, without navigation.
pub(crate) fn convert_page(
    html: &str,
    base: Option<&Url>,
    fields: &mut AudienceFields,
) -> Result<Page, HtmlError> {
    let tree = parse(html)?;
    let root = tree.root();
    add_audience_fields(&root, fields);
    let first = |tag: &str| root.find(|node| node.tag_name() == Some(tag));
    let only_article = first("article")
        .filter(|article| root.find(|node| node.tag_name() == Some("article") && node != article).is_none());
    let canonical = root.find(|node| node.attr("rel").is_some_and(|rel| rel == "canonical"));
    let canonical_url = canonical.and_then(|link| Some(link.attr("href")?.to_string()));
    let own = canonical_url.and_then(|url| resolve_link(&url, base));
    let base = own.as_ref().or(base);
    let hidden = HiddenElements::of(&root);
    let mut concern = None;
    let markdown = match first("main").or(only_article) {
        Some(content) => convert_visible(&content, &hidden, &NAVIGATION_TAGS, base, &mut concern)?,
        None => convert_visible(
            &root,
            &hidden,
            &[&NAVIGATION_TAGS[..], &["header"]].concat(),
            base,
            &mut concern,
        )?,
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
pub(crate) fn convert_fragment(
    html: &str,
    base: Option<&Url>,
    evidence: &mut AudienceEvidence,
) -> Result<String, HtmlError> {
    let tree = parse(html)?;
    let root = tree.root();
    add_audience_fields(&root, &mut evidence.fields);
    convert_visible(&root, &HiddenElements::of(&root), &[], base, &mut evidence.concern)
}

/// Collects what `meta` elements and attributes say about the audience.
fn add_audience_fields(node: &Node<'_>, fields: &mut AudienceFields) {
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
    node.children().iter().for_each(|child| add_audience_fields(&child, fields));
}

/// An absolute URL that a chat may link to.
pub(crate) fn resolve_link(target: &str, base: Option<&Url>) -> Option<Url> {
    let base = base.filter(|base| base.as_str().len() <= BASE_URL_BYTES_MAX);
    let url = Url::options().base_url(base).parse(target).ok()?;
    matches!(url.scheme(), "http" | "https" | "mailto" | "tel").then_some(url)
}

pub(crate) fn link_destination(url: &str) -> String {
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
    let skipped: Vec<&str> = skip_tags.iter().copied().chain(NON_TEXT_TAGS.split(' ')).collect();
    let mut visible = VisibleHtml::default();
    hidden.write_visible(node, &skipped, &mut visible);
    let Some(tag) = visible.first_hidden_tag else { return convert(node, skipped, base) };
    *concern = Some(Concern::Removed(shorten(&tag)));
    convert(&parse(&visible.html)?.root(), skipped, base)
}

/// Estimates the Markdown that the converter builds, if each line is indented by `indent`.
fn estimate_markdown_bytes(node: &Node<'_>, indent: usize) -> usize {
    let tag = node.tag_name();
    let indent = indent + if matches!(tag, Some("li" | "blockquote")) { 16 } else { 0 };
    let inner = node
        .children()
        .iter()
        .map(|child| estimate_markdown_bytes(&child, indent))
        .fold(0, usize::saturating_add);
    inner.saturating_add(match tag {
        // Every row gets as many cells as the longest.
        Some("table") => {
            let cells = |row: Node<'_>| row.children().iter().filter(|it| it.tag_name().is_some()).count();
            let mut rows = Vec::new();
            node.children().iter().for_each(|section| rows.extend(section.children().iter().map(cells)));
            4 * rows.len() * rows.iter().max().unwrap_or(&0)
        }
        // That of an empty table is converted twice.
        Some("caption") => inner,
        Some(_) => 16 + indent,
        None => node.text().map_or(0, |text| text.len() + text.lines().count() * indent),
    })
}

fn convert(node: &Node<'_>, skipped: Vec<&str>, base: Option<&Url>) -> Result<String, HtmlError> {
    if estimate_markdown_bytes(node, 0) > MARKDOWN_BYTES_MAX {
        return Err(HtmlError::TooComplex);
    }
    let base = base.cloned();
    let link = move |handlers: &dyn Handlers, element: &Element<'_>| {
        let text = handlers.walk_children_content(element.node, element.context);
        let target = element.node.attr("href").filter(|href| !href.starts_with('#'));
        let label = text.trim();
        Some(HandlerResult::from(match target.and_then(|href| resolve_link(&href, base.as_ref())) {
            Some(url) if !label.is_empty() => text.replacen(
                label,
                &format!("[{}]({})", label.replace('\n', " "), link_destination(url.as_str())),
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
