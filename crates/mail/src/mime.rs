//! Splits an email into its MIME parts. `mail-parser` decodes the headers and contents, but does not walk the
//! parts, because an email above our limits must be rejected as a whole.

use std::borrow::Cow;
use std::io::BufRead as _;
use std::ops::Range;

use mail_parser::{Header, HeaderForm, Message, MessageParser};

use crate::{HEADER_BYTES_MAX, Unreadable, charset};

const DEPTH_MAX: usize = 16;
const PARTS_MAX: usize = 500;
/// Lines that are compared with a boundary, on all levels together.
const SCANNED_LINES_MAX: usize = 3_000_000;
const ALL_HEADER_BYTES_MAX: usize = 4 * HEADER_BYTES_MAX;
/// Bytes of a part that are searched for a status or a token.
const SEARCHED_BYTES_MAX: usize = 64 << 10;
/// A run of so many Base64 characters is data, and no word.
const BASE64_RUN_CHARS_MIN: usize = 40;

/// The header section of an email or a part; `None` if it is empty.
pub(crate) struct Head(pub(crate) Option<Message<'static>>);

pub(crate) struct Part<'a> {
    pub(crate) head: Head,
    /// In lower case, without parameters.
    pub(crate) mime: String,
    pub(crate) content_offset: usize,
    pub(crate) content: &'a [u8],
    pub(crate) children: Vec<Part<'a>>,
    /// Whether its place makes it the email's text, even if it has a file name.
    pub(crate) is_body: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TransferEncoding {
    Identity,
    Base64,
    QuotedPrintable,
}

struct PartWalker<'a> {
    raw: &'a [u8],
    part_count: usize,
    scanned_lines: usize,
    header_bytes: usize,
}

pub(crate) fn parse(raw: &[u8]) -> Result<Part<'_>, Unreadable> {
    let root =
        PartWalker { raw, part_count: 0, scanned_lines: 0, header_bytes: 0 }.read_part(0..raw.len(), 0)?;
    Ok(Part { is_body: root.is_inline(), ..root })
}

/// The headers, and where the body starts unless they exceed the limit.
pub(crate) fn split_head(raw: &[u8]) -> (Head, Option<usize>) {
    let start = &raw[..raw.len().min(HEADER_BYTES_MAX)];
    let blank = lines(start).find(|(_, line)| matches!(*line, b"\n" | b"\r\n"));
    let body = blank.map(|(at, line)| at + line.len()).or((start.len() == raw.len()).then_some(raw.len()));
    let section = [&start[..blank.map_or(start.len(), |(at, _)| at)], b"\r\n\r\n"].concat();
    let parse = |bytes: &[u8]| Head(MessageParser::default().parse_headers(bytes).map(Message::into_owned));
    let head = parse(&section);
    if str::from_utf8(&section).is_ok() {
        return (head, body);
    }
    // Some programs write headers in the character set of the body.
    let charset =
        head.content_type_parameter("charset").filter(|name| !name.to_ascii_lowercase().starts_with("utf"));
    (parse(charset::decode(&section, charset).as_bytes()), body)
}

/// Each line with its offset and its line break.
fn lines(bytes: &[u8]) -> impl Iterator<Item = (usize, &[u8])> {
    let mut rest = bytes;
    std::iter::from_fn(move || {
        let at = bytes.len() - rest.len();
        let length = rest.skip_until(b'\n').ok().filter(|length| *length > 0)?;
        Some((at, &bytes[at..at + length]))
    })
}

impl<'a> PartWalker<'a> {
    fn read_part(&mut self, range: Range<usize>, depth: usize) -> Result<Part<'a>, Unreadable> {
        let (head, body) = split_head(&self.raw[range.clone()]);
        let offset = range.start + body.ok_or(Unreadable::TooComplex)?;
        self.header_bytes += offset - range.start;
        if depth > DEPTH_MAX || self.header_bytes > ALL_HEADER_BYTES_MAX {
            return Err(Unreadable::TooComplex);
        }
        let mime = head.mime();
        let mut children = Vec::new();
        if mime.starts_with("multipart/") {
            let boundary = head.content_type_parameter("boundary").ok_or(Unreadable::Malformed)?;
            for child in self.split(offset..range.end, format!("--{}", boundary.trim_end()).as_bytes())? {
                let child = self.read_part(child, depth + 1)?;
                let is_body = match mime.as_str() {
                    "multipart/alternative" => true,
                    "multipart/related" => children.is_empty(),
                    "multipart/signed" => children.is_empty() && child.is_inline(),
                    _ => false,
                };
                children.push(Part { is_body, ..child });
            }
        }
        Ok(Part {
            head,
            mime,
            content_offset: offset,
            content: &self.raw[offset..range.end],
            children,
            is_body: false,
        })
    }

    /// The ranges between the delimiters. The closing one may be missing.
    fn split(&mut self, range: Range<usize>, delimiter: &[u8]) -> Result<Vec<Range<usize>>, Unreadable> {
        let mut ranges = Vec::new();
        let mut open = None;
        for (at, line) in lines(&self.raw[range.clone()]) {
            self.scanned_lines += 1;
            if self.scanned_lines > SCANNED_LINES_MAX || self.part_count > PARTS_MAX {
                return Err(Unreadable::TooComplex);
            }
            let Some(suffix @ (b"" | b"--")) = line.strip_prefix(delimiter).map(<[u8]>::trim_ascii) else {
                continue;
            };
            if let Some(start) = open.take() {
                let content: &[u8] = &self.raw[start..range.start + at];
                let content = content.strip_suffix(b"\n").unwrap_or(content);
                ranges.push(start..start + content.strip_suffix(b"\r").unwrap_or(content).len());
            }
            if !suffix.is_empty() {
                break;
            }
            self.part_count += 1;
            open = Some(range.start + at + line.len());
        }
        ranges.extend(open.map(|start| start..range.end));
        if ranges.is_empty() { Err(Unreadable::Malformed) } else { Ok(ranges) }
    }
}

impl Head {
    fn all(&self, name: &str) -> impl Iterator<Item = Header<'_>> {
        self.0.iter().flat_map(move |message| message.headers().all(name))
    }

    /// The undecoded values of a header, from the top.
    pub(crate) fn raw_values(&self, name: &str) -> impl Iterator<Item = &str> {
        self.all(name).filter_map(|header| str::from_utf8(header.raw_value()).ok())
    }

    pub(crate) fn has(&self, name: &str) -> bool {
        self.raw_values(name).next().is_some()
    }

    /// The topmost value on one line; empty if there is none.
    pub(crate) fn value(&self, name: &str) -> String {
        self.raw_values(name).next().unwrap_or_default().split_whitespace().collect::<Vec<_>>().join(" ")
    }

    /// The first word of that value, in lower case.
    pub(crate) fn first_word(&self, name: &str) -> String {
        self.value(name).split([' ', ';', '(']).next().unwrap_or_default().to_ascii_lowercase()
    }

    /// A value with its encoded words decoded, which some programs also use for long message ids.
    pub(crate) fn decoded_value(&self, name: &str) -> String {
        let decode =
            |header: Header<'_>| Some(header.parse_as(HeaderForm::Text).value().as_text()?.to_owned());
        self.all(name).filter_map(decode).find(|text| !text.is_empty()).unwrap_or_default()
    }

    pub(crate) fn content_type_parameter(&self, name: &str) -> Option<&str> {
        self.0.as_ref()?.content_type()?.attribute(name)
    }

    pub(crate) fn file_name(&self) -> Option<&str> {
        self.0.as_ref()?.attachment_name()
    }

    fn mime(&self) -> String {
        let declared = self.0.as_ref().and_then(|message| message.content_type());
        let mime = declared.and_then(|it| Some(format!("{}/{}", it.ctype(), it.subtype()?)));
        mime.map_or_else(|| "text/plain".to_owned(), |mime| mime.to_ascii_lowercase())
    }
}

impl Part<'_> {
    /// The parts that have content, in order. An attached email is one of them.
    pub(crate) fn leaves(&self) -> Vec<&Self> {
        if self.children.is_empty() {
            vec![self]
        } else {
            self.children.iter().flat_map(Self::leaves).collect()
        }
    }

    fn is_inline(&self) -> bool {
        self.head.first_word("Content-Disposition") == "inline"
    }

    pub(crate) fn encoding(&self) -> TransferEncoding {
        TransferEncoding::from_name(&self.head.first_word("Content-Transfer-Encoding"))
    }

    /// The text in the first `bytes_max` bytes of its content.
    pub(crate) fn text(&self, bytes_max: usize) -> Result<String, Unreadable> {
        let content = &self.content[..self.content.len().min(bytes_max)];
        let encoding = self.encoding();
        let footer = (encoding == TransferEncoding::Base64).then(|| footer_start(content)).flatten();
        let (encoded, footer) = content.split_at(footer.unwrap_or(content.len()));
        let bytes = encoding.decode(encoded)?;
        let is_html = self.mime == "text/html";
        let declared = self.head.content_type_parameter("charset");
        let is_unknown =
            declared.is_none_or(|it| it.eq_ignore_ascii_case("us-ascii") || it.contains("unknown"));
        let in_html = (is_html && is_unknown).then(|| charset::declared_in_html(&bytes)).flatten();
        let text = charset::decode(&bytes, in_html.as_deref().or(declared));
        if footer.is_empty() {
            return Ok(text);
        }
        let footer = charset::decode(footer.trim_ascii(), None);
        Ok(if is_html {
            format!("{text}<p><pre>{}</pre>", footer.replace('&', "&amp;").replace('<', "&lt;"))
        } else {
            format!("{}\n\n{footer}", text.trim_end())
        })
    }

    pub(crate) fn excerpt(&self) -> String {
        self.text(SEARCHED_BYTES_MAX).unwrap_or_default()
    }
}

impl TransferEncoding {
    pub(crate) fn from_name(name: &str) -> Self {
        [Self::Base64, Self::QuotedPrintable]
            .into_iter()
            .find(|it| it.name() == name)
            .unwrap_or(Self::Identity)
    }

    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Identity => "binary",
            Self::Base64 => "base64",
            Self::QuotedPrintable => "quoted-printable",
        }
    }

    pub(crate) fn decode(self, bytes: &[u8]) -> Result<Cow<'_, [u8]>, Unreadable> {
        match self {
            Self::Identity => Ok(Cow::Borrowed(bytes)),
            // The decoder would skip such bytes, and return garbage.
            Self::Base64 if bytes.iter().any(|byte| is_not_base64(byte) && !byte.is_ascii_whitespace()) => {
                Err(Unreadable::Malformed)
            }
            Self::Base64 => Ok(mail_parser::Encoding::Base64.decode(bytes)),
            Self::QuotedPrintable => Ok(mail_parser::Encoding::QuotedPrintable.decode(bytes)),
        }
    }
}

fn is_not_base64(byte: &u8) -> bool {
    !byte.is_ascii_alphanumeric() && !b"+/=".contains(byte)
}

/// Where the plain text starts that a list or a scanner has appended to Base64 without encoding it.
fn footer_start(content: &[u8]) -> Option<usize> {
    let mut has_data = false;
    let mut gap = None;
    for (at, line) in lines(content) {
        let line = line.trim_ascii();
        if line.is_empty() {
            gap = gap.or(Some(at)).filter(|_| has_data);
        } else if line.split(is_not_base64).any(|run| run.len() >= BASE64_RUN_CHARS_MIN) {
            (has_data, gap) = (true, None);
        } else if line.iter().any(is_not_base64) {
            return has_data.then(|| gap.unwrap_or(at));
        } else {
            has_data = true;
        }
    }
    None
}
