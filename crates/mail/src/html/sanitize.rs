//! Reduces received HTML to what staff may see. A masked value is replaced if no markup splits it. Otherwise
//! the probe still has it, and the HTML is withheld as a whole.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::io::{Read as _, Write as _};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use ammonia::{Builder, UrlRelative};
use aws_lc_rs::digest::{SHA256, digest};
use flate2::Compression;
use flate2::read::DeflateDecoder;
use flate2::write::DeflateEncoder;
use holdfast_knowledge::html::{ParseBudget, parse_within};
use htmd::node::Tree;

use super::{HIDDEN_TAGS, Writer, convert};
use crate::mime::Part;
use crate::{Body, alternative, credentials};

/// The largest sanitized HTML, and the largest probe.
const HTML_BYTES_MAX: usize = 256 << 10;
/// The styles that are filtered. The parser can repeat one in every paragraph.
const STYLE_BYTES_MAX: usize = 4 * HTML_BYTES_MAX;
const ALLOWED_ATTRIBUTES: &str =
    "style dir align valign bgcolor color face size border cellpadding cellspacing colspan rowspan width";
const ALLOWED_CSS_PROPERTIES: &str = "color background background-color font font-family font-size font-style font-weight \
    line-height letter-spacing text-align text-decoration text-decoration-line text-indent text-transform \
    vertical-align white-space direction list-style-type width max-width border border-top border-right \
    border-bottom border-left border-color border-style border-width border-radius border-collapse \
    border-spacing margin margin-top margin-right margin-bottom margin-left padding padding-top padding-right \
    padding-bottom padding-left";
/// No mask and no credential continues across it.
const PROBE_SEPARATOR: &str = "\n;;\n";

// The sanitizer would drop the colors of this element.
pattern!(BODY = r"(?i-u)<body\b");
// Sanitized markup has all attributes in double quotes.
pattern!(TAG_OR_TEXT = r#"<(?:[^>"]|"[^"]*")*>|[^<]+"#);
pattern!(COLOR_FUNCTION = r"(rgb|hsl)a?\(");
// Any other function may load something, and a size that depends on the frame's would make it grow forever.
pattern!(UNSAFE_STYLE = r"[(\\]|[0-9]([dls]?v|cq)(h|w|i|b|min|max)");

/// The text parts of an email as one document.
#[derive(Default)]
pub(crate) struct Source {
    pub(crate) markup: String,
    pub(crate) has_html: bool,
    /// The SHA-256 of each picture in hex, by its `Content-ID`.
    picture_hashes: BTreeMap<String, String>,
}

/// The HTML of an email, without anything that runs, hides content or grants access.
pub struct SanitizedHtml {
    pub deflated: Vec<u8>,
    /// Every way to read it. The HTML must not be stored if a mask matches this.
    pub mask_probe: String,
}

/// Why only the text of an HTML email can be shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WithholdReason {
    TooLarge,
    Credential,
    /// The email concerns an account, whose link may be unrecognizable.
    ConcernsAccount,
    /// The text has content that the HTML lacks.
    Incomplete,
}

impl Source {
    pub(crate) fn add_html(&mut self, html: &str) {
        self.has_html = true;
        self.markup.push_str(&BODY.replace_all(html, "<div"));
    }

    pub(crate) fn add_plain(&mut self, text: &str) {
        let escaped = text.trim().replace('&', "&amp;").replace('<', "&lt;");
        self.markup.extend([r#"<p style="white-space:pre-wrap">"#, &escaped, "</p>"]);
    }

    pub(crate) fn add_picture(&mut self, part: &Part<'_>, content: &[u8]) {
        let id = part.head.value("Content-ID");
        if !id.is_empty() {
            self.picture_hashes
                .insert(id.trim_matches(['<', '>']).to_owned(), hex::encode(digest(&SHA256, content)));
        }
    }

    /// The markup with only formatting, tables, links and pictures. An attached picture is `cid:` and its hash.
    /// `None` if it is too large.
    fn clean(&self, budget: &mut ParseBudget) -> Option<String> {
        budget.charge_fragment(&self.markup).ok()?;
        let styles = Arc::new(AtomicUsize::new(0));
        let counted = styles.clone();
        let pictures = self.picture_hashes.clone();
        let own_attributes =
            [("a", "href"), ("img", "src alt height"), ("ol", "start type"), ("li", "value")];
        let html = Builder::default()
            .add_tags("address big font section tfoot".split(' '))
            .rm_tags("area details map summary".split(' '))
            .clean_content_tags(HIDDEN_TAGS.into_iter().chain(["audio", "object", "video"]).collect())
            .generic_attributes(ALLOWED_ATTRIBUTES.split(' ').collect())
            .tag_attributes(HashMap::from(
                own_attributes.map(|(tag, names)| (tag, names.split(' ').collect())),
            ))
            // Outlook's style sheet removes the margins of these paragraphs, and so does the desk.
            .add_allowed_classes("p", "MsoNormal MsoPlainText MsoListParagraph".split(' '))
            .filter_style_properties(ALLOWED_CSS_PROPERTIES.split(' ').collect())
            .url_schemes(HashSet::from(["http", "https", "mailto", "tel", "cid"]))
            .url_relative(UrlRelative::Deny)
            .attribute_filter(move |_, name, value| {
                let before =
                    counted.fetch_add(if name == "style" { value.len() } else { 0 }, Ordering::Relaxed);
                if before > STYLE_BYTES_MAX { None } else { filter_attribute(name, value, &pictures) }
            })
            .clean(&self.markup)
            .to_string();
        (html.len() <= HTML_BYTES_MAX && styles.load(Ordering::Relaxed) <= STYLE_BYTES_MAX).then_some(html)
    }
}

fn filter_attribute<'a>(
    name: &str,
    value: &'a str,
    pictures: &BTreeMap<String, String>,
) -> Option<Cow<'a, str>> {
    let cid = value.trim().split_once(':').filter(|(scheme, _)| scheme.eq_ignore_ascii_case("cid"));
    match (name, cid) {
        _ if credentials::occur_in(value) => None,
        ("src", Some((_, id))) => {
            pictures.get(&id.replace("%40", "@")).map(|hash| format!("cid:{hash}").into())
        }
        ("href", Some(_)) => None,
        ("style", _) => Some(value.split(';').filter_map(safe_declaration).collect::<String>().into()),
        _ => Some(value.into()),
    }
}

/// The sanitizer knows only lower-case properties.
fn safe_declaration(css: &str) -> Option<String> {
    let (property, value) = css.split_once(':')?;
    let is_safe = !UNSAFE_STYLE.is_match(&COLOR_FUNCTION.replace_all(&css.to_ascii_lowercase(), ""));
    is_safe.then(|| format!("{}:{value};", property.to_ascii_lowercase()))
}

impl Body {
    /// Sets [`Self::html`], if the email has any. `mask` returns the masked form of a text that needs one.
    pub fn sanitize_html(&mut self, mask: impl Fn(&str) -> Option<String>) {
        if let Some(source) = self.html_source.take() {
            let text = self.sender_lines().collect::<Vec<_>>().join("\n");
            self.html = Some(source.and_then(|source| sanitize(&source, &text, mask)));
        }
    }
}

fn sanitize(
    source: &Source,
    text: &str,
    mask: impl Fn(&str) -> Option<String>,
) -> Result<SanitizedHtml, WithholdReason> {
    let read = |html: &str, mut budget| {
        let tree = (html.len() <= HTML_BYTES_MAX).then(|| parse_within(html, &mut budget).ok());
        let tree = tree.flatten().ok_or(WithholdReason::TooLarge)?;
        let probe = Some(mask_probe(&tree))
            .filter(|probe| probe.len() <= HTML_BYTES_MAX)
            .ok_or(WithholdReason::TooLarge)?;
        Ok((tree, probe))
    };
    let mut budget = ParseBudget::default();
    let mut html = source.clean(&mut budget).ok_or(WithholdReason::TooLarge)?;
    let (tree, mut probe) = read(&html, budget)?;
    if credentials::occur_in(&probe) {
        return Err(WithholdReason::Credential);
    }
    let shown = convert(&tree, Writer { is_email: true, ..Writer::default() }).text;
    let lacks_checkbox = text.contains("[x] ") && !shown.contains("[x] ");
    if lacks_checkbox
        || alternative::has_new_words(
            &format!("{shown} {} [embedded content]", credentials::REMOVED_MARK),
            text,
        )
    {
        return Err(WithholdReason::Incomplete);
    }
    if mask(text).is_some() {
        html = with_masked_text(&html, mask);
        probe = read(&html, ParseBudget::default())?.1;
    }
    let mut encoder = DeflateEncoder::new(Vec::new(), Compression::default());
    let deflated = encoder.write_all(html.as_bytes()).and_then(|()| encoder.finish());
    Ok(SanitizedHtml { deflated: deflated.map_err(|_| WithholdReason::TooLarge)?, mask_probe: probe })
}

fn with_masked_text(html: &str, mask: impl Fn(&str) -> Option<String>) -> String {
    let masked = |piece: &str| {
        let text = Some(piece).filter(|it| !it.starts_with('<'))?.replace("&nbsp;", "\u{a0}");
        let shown = mask(&text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&"))?;
        Some(shown.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;"))
    };
    TAG_OR_TEXT
        .find_iter(html)
        .map(|it| masked(it.as_str()).map_or(Cow::Borrowed(it.as_str()), Cow::Owned))
        .collect()
}

/// Its text, its text nodes without separators, and its attribute values.
fn mask_probe(tree: &Tree) -> String {
    let (mut joined, mut values) = (String::new(), BTreeSet::new());
    let mut stack = vec![tree.root()];
    while let Some(node) = stack.pop() {
        joined.push_str(node.text().as_deref().unwrap_or_default());
        for (name, value) in node.attrs().iter() {
            // A hash could match by chance.
            if name != "src" || !value.starts_with("cid:") {
                values.insert(value.to_owned());
            }
        }
        stack.extend(node.next_sibling().into_iter().chain(node.first_child()));
    }
    let readings: Vec<String> =
        [convert(tree, Writer::default()).text, joined].into_iter().chain(values).collect();
    readings.join(PROBE_SEPARATOR)
}

/// The HTML in [`SanitizedHtml::deflated`]; `None` if the bytes are invalid.
#[must_use]
pub fn inflate(deflated: &[u8]) -> Option<String> {
    let mut html = String::new();
    DeflateDecoder::new(deflated).take(HTML_BYTES_MAX as u64).read_to_string(&mut html).ok()?;
    Some(html)
}
