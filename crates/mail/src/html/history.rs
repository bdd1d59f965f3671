//! Finds the previous email by the elements with which mail programs mark it.

use std::ops::Range;

use htmd::node::Node;

use crate::quotes::{FROM_LABELS, HtmlQuote, SUBJECT_LABELS, has_label, header_block_len, is_prose};

const HEADER_BLOCKS_MAX: usize = 16;
/// Ids, classes and names of containers whose text gets no `>`, because their content can be edited.
const UNMARKED_CONTAINERS: [&str; 6] =
    ["quote", "ik_mail_quote", "isReplyContent", "origbody", "reply139content", "ntes-pcmail-quote"];
/// The block of headers in Outlook on the web and on phones. One `div` with the email follows it.
const OUTLOOK_WEB_HEADERS_ID: &str = "divRplyFwdMsg";
/// Other elements that start with the headers of the previous email, in Outlook and GMX.
const HEADER_BLOCK_NAMES: [&str; 4] = [
    "OutlookMessageHeader",
    "mail-editor-reference-message-container",
    "OLK_SRC_BODY_SECTION",
    "sub-body-container",
];
/// The attribution in Gmail, Thunderbird, Roundcube and Yahoo.
const ATTRIBUTION_NAMES: [&str; 4] = ["gmail_attr", "moz-cite-prefix", "reply-intro", "yahoo-quoted-begin"];
const ATTRIBUTION_BYTES_MAX: usize = 300;

// The line above the headers in Outlook and Windows Mail.
pattern!(BORDER = r"(?i)border.*(#e1e1e1|#b5c4df|rgb\((181, ?196, ?223|225, ?225, ?225|229, ?229, ?229)\))");
// Outlook's color for replies, and those in which people write their answers.
pattern!(
    ANSWER_COLOR = r"(?i-u)(^|^color: *|[; ]color: *)(red|green|#1f497d|#ff0000|#c00000|#00b050|#0070c0|#7030a0|rgb\((255, ?0, ?0|200, ?38, ?19|192, ?0, ?0)\))"
);

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Marker {
    Container,
    /// A quote starts at it.
    Headers,
    /// Any line above an element. A quote starts at it only if the headers are in a known language.
    HorizontalRule,
    /// It encloses the line that introduces a [`Self::Container`].
    Attribution,
    /// It encloses the text below [`OUTLOOK_WEB_HEADERS_ID`].
    Body,
    /// Somebody may have typed it into a quote.
    PossibleEdit,
}

impl Marker {
    pub(super) fn of(node: &Node<'_>) -> Option<Self> {
        let tag = node.tag_name()?;
        let attribute = |name| super::attribute(node, name);
        let names = ["id", "class", "name"].map(attribute);
        let is = |value: &str| names.iter().any(|name| name == value);
        if super::is_quote(node) || tag == "div" && UNMARKED_CONTAINERS.into_iter().any(is) {
            Some(Self::Container)
        } else if is(OUTLOOK_WEB_HEADERS_ID)
            || HEADER_BLOCK_NAMES.into_iter().any(is)
            || tag == "hr" && (is("stopSpelling") || is("zwchr") || attribute("tabindex") == "-1")
            || tag == "div" && BORDER.is_match(&attribute("style").replace(['\r', '\n'], " "))
        {
            Some(Self::Headers)
        } else if is("elementToProof")
            || ["style", "color"].into_iter().any(|name| ANSWER_COLOR.is_match(&attribute(name)))
        {
            Some(Self::PossibleEdit)
        } else if tag == "div" && follows_web_headers(node) {
            Some(Self::Body)
        } else if ATTRIBUTION_NAMES.into_iter().any(is) {
            Some(Self::Attribution)
        } else {
            (matches!(tag, "div" | "hr") && attribute("style").contains("border-top"))
                .then_some(Self::HorizontalRule)
        }
    }
}

fn follows_web_headers(node: &Node<'_>) -> bool {
    let mut earlier = std::iter::successors(node.prev_sibling(), Node::prev_sibling);
    let element = earlier.find(|it| it.tag_name().is_some_and(|tag| !matches!(tag, "style" | "meta")));
    element.is_some_and(|it| super::attribute(&it, "id") == OUTLOOK_WEB_HEADERS_ID)
}

/// The previous email, given the bytes of `text` that each marker covers.
pub(super) fn find_quote(text: &str, mut markers: Vec<(Marker, Range<usize>)>) -> Option<HtmlQuote> {
    // Joining the cells of a row moves their text.
    markers.retain(|(_, bytes)| text.get(bytes.clone()).is_some());
    markers.sort_by_key(|(_, bytes)| (bytes.start, usize::MAX - bytes.end));
    let mut quote = None::<Range<usize>>;
    let mut candidates = 0;
    for (at, (marker, bytes)) in markers.iter().enumerate() {
        if quote.as_ref().is_some_and(|quote| bytes.start < quote.end) {
            continue;
        }
        if *marker == Marker::Container && has_text(&text[bytes.clone()]) {
            // Apple Mail puts the attribution into a container of its own.
            let above = quote.filter(|above| !has_text(&text[above.end..bytes.start]));
            quote = Some(above.map_or(bytes.start, |above| above.start)..bytes.end);
        } else if *marker == Marker::Attribution && introduces_quote(text, bytes, &markers[at..]) {
            quote = Some(bytes.clone());
        } else if matches!(marker, Marker::Headers | Marker::HorizontalRule) && candidates < HEADER_BLOCKS_MAX
        {
            candidates += 1;
            let lines: Vec<&str> = text[bytes.start..].lines().skip_while(|it| !has_text(it)).collect();
            let has = |length: usize, labels: &str| lines[..length].iter().any(|it| has_label(it, labels));
            let is_known = |length: usize| has(length, FROM_LABELS) && has(length, SUBJECT_LABELS);
            if header_block_len(&lines).is_some_and(|length| *marker == Marker::Headers || is_known(length)) {
                quote = below_headers(text, bytes.start, &markers[at..]);
                break;
            }
        }
    }
    let quote = quote?;
    Some(HtmlQuote {
        above: text[..quote.start].to_owned(),
        first_line: text[quote.clone()].lines().find(|line| has_text(line))?.to_owned(),
        below: text[quote.end..].to_owned(),
    })
}

/// Whether these bytes are one dated line directly above a quote. Thunderbird lets people type into its element.
fn introduces_quote(text: &str, bytes: &Range<usize>, markers: &[(Marker, Range<usize>)]) -> bool {
    let line = text[bytes.clone()].trim();
    let is_below = |(marker, next): &(Marker, Range<usize>)| {
        *marker == Marker::Container && text.get(bytes.end..next.start).is_some_and(|gap| !has_text(gap))
    };
    line.len() <= ATTRIBUTION_BYTES_MAX
        && line.ends_with([':', '：'])
        && line.contains(char::is_numeric)
        && !line.contains(['\n', '?', '!'])
        && markers.iter().take(HEADER_BLOCKS_MAX).any(is_below)
        && !is_prose(line)
}

/// The bytes of the email whose headers are at `start`; `None` if it seems to be edited.
fn below_headers(text: &str, start: usize, markers: &[(Marker, Range<usize>)]) -> Option<Range<usize>> {
    let first_word = start + text[start..].find(char::is_alphanumeric)?;
    let of_kind = |kind| markers.iter().filter(move |(marker, _)| *marker == kind).map(|(_, bytes)| bytes);
    let older = of_kind(Marker::Headers).find(|bytes| bytes.start > first_word);
    let older = older.map_or(text.len(), |bytes| bytes.start);
    let is_edited =
        of_kind(Marker::PossibleEdit).any(|bytes| bytes.start < older && has_text(&text[bytes.clone()]));
    let body = of_kind(Marker::Body).find(|bytes| bytes.start <= older);
    (!is_edited).then(|| start..body.map_or(text.len(), |bytes| bytes.end))
}

fn has_text(text: &str) -> bool {
    text.contains(char::is_alphanumeric)
}
