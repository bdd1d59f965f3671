//! Decodes and parses one `chatTranscript`. Unknown attributes are ignored.

use std::io::Read as _;

use holdfast_base::types::Time;
use holdfast_spreadsheet::{Encoding, shorten};
use roxmltree::{Document, Node};

use super::{Dropped, Summary, TranscriptError};
use crate::convert::userdata::Items;

pub(super) const TRANSCRIPT_BYTES_MAX: usize = 16 << 20;
/// The deepest nesting. The parser recurses for each level.
pub(super) const DEPTH_MAX: usize = 32;
/// The most elements and texts, which bounds the parser's memory.
const NODES_MAX: u32 = 500_000;
/// Attributes of one element. The search for duplicates among them takes quadratic time.
const ATTRIBUTES_MAX: u32 = 1_000;
/// Characters of a nested key that are kept. One that is this long is beyond the limit of userdata anyway.
const KEY_CHARS_MAX: usize = 256;
/// The characters that a spreadsheet keeps of a cell.
const TRUNCATED_CELL_CHARS: std::ops::RangeInclusive<usize> = 32_700..=32_767;

pub(super) struct Transcript {
    pub session: String,
    pub started: Time,
    /// In the order of their `eventId`.
    pub entries: Vec<Entry>,
}

pub(super) struct Entry {
    pub user: String,
    pub offset_seconds: i64,
    pub visibility: Option<String>,
    pub receiver: Option<String>,
    pub data: Items,
    pub body: Body,
}

pub(super) enum Body {
    Party { person_id: String, nick: String, user_type: String, is_bot: bool },
    Message(String),
    Notice { notice_type: String, text: String },
    Left { code: Option<u32>, requester_id: Option<String> },
}

/// The text of a file: by its byte order mark, else its declaration, else `default`, else as UTF-8.
pub(super) fn decode(file: &[u8], default: Option<Encoding>) -> Result<String, TranscriptError> {
    if file.len() > TRANSCRIPT_BYTES_MAX {
        return Err(TranscriptError::TooLarge);
    }
    // A declaration that is readable as ASCII was not saved as UTF-16, whatever it says.
    let named = declared_encoding(file).filter(|name| !name.to_ascii_lowercase().starts_with("utf-16"));
    let encoding = Encoding::from_bom(file).map(Ok).or_else(|| named.map(Encoding::named)).transpose()?;
    let encoding = encoding.or(default).unwrap_or(Encoding::UTF_8);
    let mut text = String::new();
    encoding.decode(file).read_to_string(&mut text)?;
    let is_valid = encoding == Encoding::UTF_8 && std::str::from_utf8(file).is_ok();
    match text.find(|c| c == '\0' || (c == char::REPLACEMENT_CHARACTER && !is_valid)) {
        Some(at) => {
            let line = 1 + text[..at].matches('\n').count();
            Err(TranscriptError::Encoding { encoding: encoding.name(), line })
        }
        None => Ok(text),
    }
}

fn declared_encoding(file: &[u8]) -> Option<&str> {
    let start = file.trim_ascii_start().strip_prefix(b"<?xml")?;
    let declaration = std::str::from_utf8(&start[..start.iter().position(|byte| *byte == b'>')?]).ok()?;
    declaration.split_once("encoding")?.1.split(['"', '\'']).nth(1)
}

/// Whether elements are nested too deeply. For text that is not well-formed, the parser stops no later.
fn is_too_deep(mut text: &str) -> bool {
    let mut depth = 0_usize;
    while let Some((_, tag)) = text.split_once('<').filter(|_| depth <= DEPTH_MAX) {
        let opaque = [("!--", "-->"), ("![CDATA[", "]]>"), ("?", "?>")];
        if let Some((rest, end)) =
            opaque.iter().find_map(|(start, end)| Some((tag.strip_prefix(start)?, end)))
        {
            text = rest.split_once(end).map_or("", |(_, rest)| rest);
            continue;
        }
        let mut quote = None;
        let ends_tag = |c: char| {
            quote = if quote == Some(c) { None } else { quote.or(matches!(c, '"' | '\'').then_some(c)) };
            c == '>' && quote.is_none()
        };
        let (tag, rest) = tag.split_once(ends_tag).unwrap_or((tag, ""));
        depth = if tag.starts_with('/') {
            depth.saturating_sub(1)
        } else {
            depth + usize::from(!tag.ends_with('/'))
        };
        text = rest;
    }
    depth > DEPTH_MAX
}

fn parse_document(text: &str) -> Result<Document<'_>, TranscriptError> {
    let text = text.trim_matches(|c: char| c.is_whitespace() || c.is_control() || c == '\u{feff}');
    if text.is_empty() || text == "NULL" {
        return Err(TranscriptError::Empty);
    }
    if text.len() > TRANSCRIPT_BYTES_MAX {
        return Err(TranscriptError::TooLarge);
    }
    if is_too_deep(text) {
        return Err(TranscriptError::TooDeep);
    }
    let options = roxmltree::ParsingOptions {
        nodes_limit: NODES_MAX,
        attributes_limit: ATTRIBUTES_MAX,
        ..roxmltree::ParsingOptions::default()
    };
    Document::parse_with_options(text, options).map_err(|error| match error {
        roxmltree::Error::DtdDetected => TranscriptError::Dtd,
        _ if TRUNCATED_CELL_CHARS.contains(&text.encode_utf16().count()) => TranscriptError::Truncated,
        error => TranscriptError::Xml(error.to_string().chars().take(200).collect()),
    })
}

pub(super) fn parse(text: &str, summary: &mut Summary) -> Result<Transcript, TranscriptError> {
    let document = parse_document(text)?;
    let root = document.root_element();
    if root.tag_name().name() != "chatTranscript" {
        return Err(TranscriptError::Root(shorten(root.tag_name().name())));
    }
    let session = attribute(root, "sessionId").ok_or_else(|| invalid(root, "sessionId", "present"))?;
    let started = attribute(root, "startAt").and_then(|text| parse_time(&text));
    let started = started.ok_or_else(|| invalid(root, "startAt", "a time such as 2018-01-15T11:55:00Z"))?;
    let mut entries = Vec::new();
    let mut position = 0;
    for node in root.children().filter(Node::is_element) {
        let Some(body) = parse_body(node, summary)? else {
            summary.count_dropped(Dropped::UnknownElement);
            continue;
        };
        // An event without an id stays behind the one before it.
        position = number_attribute(node, "eventId")?.unwrap_or(position);
        let entry = Entry {
            user: attribute(node, "userId").unwrap_or_default(),
            offset_seconds: number_attribute(node, "timeShift")?.unwrap_or(0),
            visibility: attribute(node, "visibility"),
            receiver: attribute(node, "receiverId"),
            data: list_items(node, "userData"),
            body,
        };
        entries.push((position, entry));
    }
    entries.sort_by_key(|(position, _)| *position);
    Ok(Transcript { session, started, entries: entries.into_iter().map(|(_, entry)| entry).collect() })
}

fn parse_body(node: Node<'_, '_>, summary: &mut Summary) -> Result<Option<Body>, TranscriptError> {
    let of_child = |name, key| child(node, name).and_then(|child| attribute(child, key));
    let text_of = |name| child(node, name).map(text).unwrap_or_default();
    let mut attributes = list_items(node, "eventAttributes");
    let style = attributes.remove("GCTI_SYSTEM.party-info.style");
    attributes.keys().for_each(|_| summary.count_dropped(Dropped::EventAttributes));
    Ok(Some(match node.tag_name().name() {
        "newParty" => {
            let style = style.or_else(|| list_items(node, "userData").remove("GCTI_Chat_PartyStyle"));
            let user_type = of_child("userInfo", "userType");
            Body::Party {
                person_id: of_child("userInfo", "personId").unwrap_or_default(),
                nick: of_child("userInfo", "userNick").unwrap_or_default(),
                user_type: user_type.ok_or_else(|| invalid(node, "userType", "present in its `userInfo`"))?,
                is_bot: style.is_some_and(|style| style.trim().eq_ignore_ascii_case("BOT")),
            }
        }
        "message" => Body::Message(text_of("msgText")),
        "notice" => Body::Notice {
            notice_type: of_child("noticeText", "noticeType").unwrap_or_default(),
            text: text_of("noticeText"),
        },
        "partyLeft" => Body::Left {
            code: of_child("reason", "code").and_then(|code| code.parse().ok()),
            requester_id: attribute(node, "askerId"),
        },
        _ => return Ok(None),
    }))
}

/// A time without an offset is in UTC.
fn parse_time(text: &str) -> Option<Time> {
    let in_utc =
        || text.parse::<jiff::civil::DateTime>().and_then(|time| jiff::tz::Offset::UTC.to_timestamp(time));
    let instant = text.parse::<jiff::Timestamp>().or_else(|_| in_utc()).ok()?;
    u64::try_from(instant.as_millisecond()).ok().map(Time)
}

fn invalid(node: Node<'_, '_>, attribute: &'static str, expected: &'static str) -> TranscriptError {
    let line = node.document().text_pos_at(node.range().start).row;
    TranscriptError::Attribute { line, element: shorten(node.tag_name().name()), attribute, expected }
}

fn attribute(node: Node<'_, '_>, name: &str) -> Option<String> {
    node.attribute(name).map(str::trim).filter(|value| !value.is_empty()).map(str::to_owned)
}

fn number_attribute(node: Node<'_, '_>, name: &'static str) -> Result<Option<i64>, TranscriptError> {
    attribute(node, name)
        .map(|text| text.parse().map_err(|_| invalid(node, name, "a whole number")))
        .transpose()
}

fn child<'a, 'i>(node: Node<'a, 'i>, name: &str) -> Option<Node<'a, 'i>> {
    node.children().find(|child| child.tag_name().name() == name)
}

fn text(node: Node<'_, '_>) -> String {
    node.descendants().filter(Node::is_text).filter_map(|node| node.text()).collect()
}

/// The items of a list, without the empty ones.
fn list_items(node: Node<'_, '_>, list: &str) -> Items {
    let mut items = Items::new();
    child(node, list).into_iter().for_each(|list| flatten(list, "", &mut items));
    items
}

fn flatten(list: Node<'_, '_>, prefix: &str, items: &mut Items) {
    for item in list.children().filter(Node::is_element) {
        let name = item.attribute("key").unwrap_or_default().trim();
        let dot = if prefix.is_empty() || name.is_empty() { "" } else { "." };
        let key: String =
            [prefix, dot, name].iter().flat_map(|part| part.chars()).take(KEY_CHARS_MAX).collect();
        if item.children().any(|child| child.is_element()) {
            flatten(item, &key, items);
        } else {
            let value = text(item).trim().to_owned();
            items.extend((!key.is_empty() && !value.is_empty()).then_some((key, value)));
        }
    }
}
