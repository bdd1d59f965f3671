//! Selects the text and the files among an email's parts.

use std::ops::Range;

use crate::html::{SanitizedHtml, Source, WithholdReason};
use crate::mime::{self, Part};
use crate::quotes::{HtmlQuote, Structure};
use crate::relay::AttachedEmail;
use crate::unpack::{Budget, Container};
use crate::{
    FileLocation, Forward, Headers, Unreadable, alternative, credentials, digest, headers, html, parts,
};

/// Bytes of text that are read: more than a conversation stores, which marks its own cut.
pub(crate) const TEXT_BYTES_MAX: usize = 640 << 10;
const ENCODED_TEXT_BYTES_MAX: usize = 8 << 20;
/// Parts that mean nothing without the original email.
pub(crate) const SIGNATURE_MIME_TYPES: [&str; 3] =
    ["application/pkcs7-signature", "application/x-pkcs7-signature", "application/pgp-signature"];
const ATTACHED_EMAIL_HEADING: &str = "---------- Attached email ----------";
const UNREADABLE_NOTICE: &str = "This email could not be read.";
/// Remarks about what is missing from one email.
const REMARKS_MAX: usize = 8;

pattern!(LINK = r"(?i-u:https?)://[!#-;=?-~]+");

/// The content of an email.
pub struct Body {
    /// The whole text, without our credentials.
    pub text: String,
    /// The lines that are neither quoted nor a signature, counted from 0; `None` if nothing is folded.
    pub new_lines: Option<Range<usize>>,
    /// Those of them above a signature, a legal notice or a quote that is shown; `None` if there is none.
    pub main_lines: Option<Range<usize>>,
    pub files: Vec<Attachment>,
    /// The email that it forwards, inline or attached, and then those within that one.
    pub forwards: Vec<Forward>,
    /// Set by [`Self::sanitize_html`].
    pub html: Option<Result<SanitizedHtml, WithholdReason>>,
    /// The lines between a server's banner and our remarks.
    pub(crate) sender_lines: Range<usize>,
    /// Counted from the first of those lines.
    pub(crate) unmarked_quote_head: Option<Range<usize>>,
    pub(crate) html_source: Option<Result<Source, WithholdReason>>,
}

/// A file in an email.
pub struct Attachment {
    pub name: Option<String>,
    pub declared_mime: String,
    pub size: usize,
    /// The SHA-256 of its content, in hexadecimal.
    pub sha256: String,
    /// Whether it is a picture within the text, such as a logo or a screenshot.
    pub is_inline: bool,
    /// Whether it is an `.eml` that was read, and has no files.
    pub is_text_email: bool,
    /// Whether it is any other container whose content was taken out. Its files follow it in the list.
    pub is_unpacked: bool,
    pub location: FileLocation,
}

#[derive(Default)]
struct Collector {
    text: String,
    files: Vec<Attachment>,
    source_bytes: usize,
    depth: usize,
    budget: Budget,
    /// The text of attached emails, and what replaces the files that may have a credential.
    appendix: String,
    /// Lines that say what is missing. Staff read them, and flows and bots do not.
    remarks: Vec<String>,
    html_quote: Option<HtmlQuote>,
    html: Source,
    has_withheld: bool,
    attached_emails: Vec<AttachedEmail>,
    /// Whether it quotes an account's link. That may be unrecognizable, in a screenshot or behind a link scanner's
    /// opaque URL, so neither links nor files are kept.
    concerns_account: bool,
}

#[derive(Default)]
struct UnpackOutcome {
    files: Vec<Attachment>,
    is_kept: bool,
    is_read: bool,
    /// Whether it is an email whose bytes were read as they are, so that its files are ranges of it.
    is_verbatim: bool,
}

impl Body {
    pub(crate) fn read(root: &Part<'_>, headers: &Headers) -> Result<Self, Unreadable> {
        let mut collector =
            Collector { concerns_account: headers.concerns_account(), ..Collector::default() };
        collector.visit(root, true)?;
        let text = collector.whole_text();
        // Without other text, the remarks are the message.
        let has_text = text.split('\n').count() > collector.remarks.len();
        let structure = Structure {
            html_quote: collector.html_quote.as_ref(),
            has_appendix: !collector.appendix.is_empty(),
            remark_lines: if has_text && !collector.remarks.is_empty() {
                collector.remarks.len() + 1
            } else {
                0
            },
        };
        let mut body = Self {
            forwards: collector.forwards(headers, &text),
            html: None,
            html_source: match collector.html.has_html {
                false => None,
                true if collector.concerns_account => Some(Err(WithholdReason::ConcernsAccount)),
                true if structure.has_appendix || !collector.remarks.is_empty() => {
                    Some(Err(WithholdReason::Incomplete))
                }
                true => Some(Ok(collector.html)),
            },
            text,
            files: collector.files,
            new_lines: None,
            main_lines: None,
            sender_lines: 0..0,
            unmarked_quote_head: None,
        };
        body.fold(&structure, headers);
        Ok(body)
    }

    /// The text without its folded lines.
    #[must_use]
    pub fn new_text(&self) -> String {
        let Range { start, end } = self.new_lines.clone().unwrap_or(0..usize::MAX);
        self.text.split('\n').take(end).skip(start).collect::<Vec<_>>().join("\n")
    }
}

impl Collector {
    fn visit(&mut self, part: &Part<'_>, wants_text: bool) -> Result<(), Unreadable> {
        if part.mime == "multipart/alternative" {
            let mut forms: Vec<_> = part.children.iter().collect();
            let before = self.text.len();
            forms.retain(|form| !matches!(form.mime.as_str(), "text/x-amp-html" | "text/watch-html"));
            forms.sort_by_key(|form| form.mime != "text/plain");
            forms.into_iter().try_for_each(|form| self.visit_alternative(form, wants_text, before))
        } else if !part.children.is_empty() {
            part.children.iter().try_for_each(|child| self.visit(child, wants_text))
        } else if !parts::is_body_text(part) {
            self.add_file(part)
        } else if wants_text && self.text.len() < TEXT_BYTES_MAX {
            self.add_text(part)
        } else {
            Ok(())
        }
    }

    /// Reads another version of the text that starts at `start`.
    fn visit_alternative(
        &mut self,
        form: &Part<'_>,
        wants_text: bool,
        start: usize,
    ) -> Result<(), Unreadable> {
        let known = self.text.split_off(start);
        let files = self.files.len();
        let source_bytes = self.source_bytes;
        let markup = self.html.markup.len();
        match self.visit(form, wants_text) {
            // Its text is optional, but it may still have files.
            Err(_) if wants_text && !known.is_empty() => {
                self.files.truncate(files);
                self.source_bytes = self.source_bytes.min(source_bytes + ENCODED_TEXT_BYTES_MAX / 4);
                self.add_remark("The formatted version of this email could not be read.");
                self.visit(form, false)?;
            }
            result => result?,
        }
        if form.leaves().iter().all(|part| part.mime != "text/html") {
            self.html.markup.truncate(markup);
        }
        let other = self.text.split_off(start);
        let [known, other] = [known, other].map(|text| self.without_credentials(text));
        append_paragraph(&mut self.text, &alternative::choose(&known, &other));
        Ok(())
    }

    /// For a text that gets insertions, one of which could split a wrapped credential.
    fn without_credentials(&mut self, mut text: String) -> String {
        let length = text.len();
        credentials::remove(&mut text);
        self.has_withheld |= text.len() != length;
        text
    }

    fn add_text(&mut self, part: &Part<'_>) -> Result<(), Unreadable> {
        let (text, quote) = self.read_text(part)?;
        if part.mime == "text/html" {
            self.html.add_html(&part.text(part.content.len())?);
        } else {
            self.html.add_plain(&text);
        }
        if let Some(earlier) = &mut self.html_quote {
            earlier.below.push('\n');
            append_paragraph(&mut earlier.below, &text);
        } else {
            self.html_quote = quote.map(|it| HtmlQuote { above: format!("{}{}", self.text, it.above), ..it });
        }
        append_paragraph(&mut self.text, &text);
        Ok(())
    }

    fn add_remark(&mut self, text: &str) {
        let line = format!("[{text}]");
        if self.remarks.len() < REMARKS_MAX && !self.remarks.contains(&line) {
            self.remarks.push(line);
        }
    }

    fn whole_text(&self) -> String {
        let text = self.without_secrets(&format!("{}{}", self.text, self.appendix));
        format!("{text}\n\n{}", self.remarks.join("\n")).trim().to_owned()
    }

    fn forwards(&self, headers: &Headers, whole_text: &str) -> Vec<Forward> {
        let own = (!self.attached_emails.is_empty()).then(|| self.without_secrets(&self.text));
        Forward::read(headers, own.as_deref().unwrap_or(whole_text), &self.attached_emails)
    }

    fn without_secrets(&self, text: &str) -> String {
        let mut text = text.trim().to_owned();
        credentials::remove(&mut text);
        if self.concerns_account {
            LINK.replace_all(&text, credentials::REMOVED_MARK).into_owned()
        } else {
            text
        }
    }

    fn read_text(&mut self, part: &Part<'_>) -> Result<(String, Option<HtmlQuote>), Unreadable> {
        let is_html = part.mime == "text/html";
        let length = if is_html { part.content.len() } else { part.content.len().min(4 * TEXT_BYTES_MAX) };
        self.source_bytes += length;
        if self.source_bytes > ENCODED_TEXT_BYTES_MAX {
            return Err(Unreadable::TooComplex);
        }
        let is = |name, value| {
            part.head.content_type_parameter(name).is_some_and(|it| it.eq_ignore_ascii_case(value))
        };
        let source = part.text(length)?;
        if length < part.content.len() {
            self.add_remark("The rest of this email is too long to be shown.");
        }
        if is_html {
            html::read_email(&source, &mut self.budget.html).map_err(|_| Unreadable::TooComplex)
        } else if part.mime == "text/enriched" {
            html::read_email(&parts::enriched_to_html(&source), &mut self.budget.html)
                .map_err(|_| Unreadable::TooComplex)
        } else if is("format", "flowed") {
            Ok((join_flowed_lines(&source, is("delsp", "yes")), None))
        } else {
            Ok((source, None))
        }
    }

    fn add_file(&mut self, part: &Part<'_>) -> Result<(), Unreadable> {
        let encoding = part.encoding();
        let name = part.head.file_name();
        if parts::is_own_signature(part) {
            return Ok(());
        }
        let content = encoding.decode(part.content)?;
        if content.is_empty() {
            name.iter()
                .for_each(|name| self.add_remark(&format!("Empty file: {}", headers::clean_line(name))));
            return Ok(());
        }
        self.html.add_picture(part, &content);
        let range = part.content_offset..part.content_offset + part.content.len();
        let container = Container::of(part, &content);
        let unpacked = container.and_then(|container| self.unpack(container, part, &content));
        if unpacked.is_none() && container == Some(Container::Email) {
            append_paragraph(&mut self.appendix, &format!("{ATTACHED_EMAIL_HEADING}\n{UNREADABLE_NOTICE}"));
        }
        let UnpackOutcome { mut files, is_kept, is_read, is_verbatim } = unpacked.unwrap_or_else(|| {
            UnpackOutcome { is_kept: !self.withhold_file(part, &content), ..UnpackOutcome::default() }
        });
        let is_text_email = is_read && files.is_empty() && container == Some(Container::Email);
        if is_verbatim && *content == *part.content {
            for FileLocation { range, .. } in files.iter_mut().map(|file| &mut file.location) {
                *range = part.content_offset + range.start..part.content_offset + range.end;
            }
        } else {
            for file in &mut files {
                (file.location.range, file.location.encoding) = (range.clone(), encoding);
            }
        }
        let own = is_kept.then(|| Attachment {
            name: container.map(|it| it.file_name(name)).or_else(|| name.map(headers::clean_line)),
            declared_mime: part.mime.clone(),
            size: content.len(),
            sha256: hex::encode(aws_lc_rs::digest::digest(&aws_lc_rs::digest::SHA256, &content)),
            is_inline: part.mime.starts_with("image/") && !is_attached(part),
            is_text_email,
            is_unpacked: !files.is_empty()
                || is_read && matches!(container, Some(Container::OutlookMsg | Container::Smime)),
            location: FileLocation { range, content_hash: digest(&[&content]), encoding },
        });
        for file in own.into_iter().chain(files) {
            if !file.is_inline
                || self.files.iter().all(|it| it.location.content_hash != file.location.content_hash)
            {
                self.files.push(file);
            }
        }
        Ok(())
    }

    /// Replaces a file that may have a credential with its text, or else with a notice. Returns whether it did.
    fn withhold_file(&mut self, part: &Part<'_>, content: &[u8]) -> bool {
        // Markup can split a link. A file beyond the limits of text must not make the email unreadable.
        let is_text = part.mime.starts_with("text/")
            && self.source_bytes + part.content.len() <= ENCODED_TEXT_BYTES_MAX / 2;
        let remarks = self.remarks.len();
        std::mem::swap(&mut self.budget.html, &mut self.budget.html_files);
        let text = if is_text { self.read_text(part).ok().map(|(text, _)| text) } else { None };
        std::mem::swap(&mut self.budget.html, &mut self.budget.html_files);
        self.remarks.truncate(remarks);
        let is_secret = self.concerns_account
            || credentials::may_occur_in_type(&part.mime) && credentials::occur_in(content)
            || text.as_ref().is_some_and(credentials::occur_in);
        if is_secret {
            let name = headers::clean_line(part.head.file_name().unwrap_or(&part.mime));
            let text = text.as_deref().unwrap_or("Not stored, because it may contain a private link.");
            self.describe_file(&name, text);
        }
        is_secret
    }

    fn describe_file(&mut self, name: &str, text: &str) {
        self.has_withheld = true;
        append_paragraph(&mut self.appendix, &format!("---------- Attached file: {name} ----------\n{text}"));
    }

    /// Adds the text of a container. It is also kept as a file only if no header and no unused alternative has a
    /// credential.
    fn unpack(&mut self, container: Container, part: &Part<'_>, content: &[u8]) -> Option<UnpackOutcome> {
        let unpacked = container.open(content, part.head.file_name(), self.depth, &mut self.budget)?;
        let (head, _) = mime::split_head(&unpacked.entity);
        let headers = Headers::read(&head);
        let root = self.budget.parse(&unpacked.entity);
        let mut inner = Self {
            depth: self.depth + 1,
            source_bytes: self.source_bytes,
            budget: self.budget,
            concerns_account: self.concerns_account || headers.concerns_account(),
            ..Self::default()
        };
        let is_read = root.is_some_and(|root| inner.visit(&root, true).is_ok());
        (self.source_bytes, self.budget) = (inner.source_bytes, inner.budget);
        let is_needed = !is_read || !unpacked.is_complete;
        let is_secret = inner.concerns_account
            || inner.has_withheld
            || credentials::occur_in(&inner.text)
            || ["Subject", "References", "In-Reply-To", "List-Unsubscribe"]
                .iter()
                .any(|name| credentials::occur_in(head.decoded_value(name)))
            || is_needed && credentials::occur_in(content);
        self.has_withheld |= is_secret;
        if matches!(container, Container::Email | Container::OutlookMsg) {
            let text = inner.whole_text();
            let fields = ["From", "Date", "Subject"].into_iter().filter(|name| head.has(name));
            let fields: String = fields
                .map(|name| format!("{name}: {}\n", headers::clean_line(&head.decoded_value(name))))
                .collect();
            append_paragraph(&mut self.appendix, &format!("{ATTACHED_EMAIL_HEADING}\n{fields}\n{text}"));
            if !is_read || fields.is_empty() && text.is_empty() && inner.files.is_empty() {
                append_paragraph(&mut self.appendix, UNREADABLE_NOTICE);
            }
            let forwards =
                if self.attached_emails.is_empty() { inner.forwards(&headers, &text) } else { Vec::new() };
            self.attached_emails.push(AttachedEmail { headers, text, forwards });
        } else {
            self.add_inner_text(&inner.without_secrets(&inner.text));
            append_paragraph(&mut self.appendix, &inner.without_secrets(&inner.appendix));
            self.attached_emails.append(&mut inner.attached_emails);
            if !self.html.has_html && !inner.concerns_account {
                self.html = inner.html;
            }
            self.remarks
                .extend(inner.remarks.into_iter().take(REMARKS_MAX.saturating_sub(self.remarks.len())));
        }
        if is_secret && is_needed && (!is_read || container != Container::Email) {
            append_paragraph(
                &mut self.appendix,
                "A part of this email is not stored, because it may contain a private link.",
            );
        }
        let is_verbatim = container == Container::Email && *unpacked.entity == *content;
        Some(UnpackOutcome { files: inner.files, is_kept: is_needed && !is_secret, is_read, is_verbatim })
    }

    /// Outlook repeats the text of a `winmail.dat` outside it.
    fn add_inner_text(&mut self, text: &str) {
        if self.text.is_empty() || alternative::has_new_words(&self.text, text) {
            append_paragraph(&mut self.text, text);
        } else {
            let known = std::mem::take(&mut self.text);
            let known = self.without_credentials(known);
            append_paragraph(&mut self.text, &alternative::complete(&known, text));
        }
    }
}

/// Adds a paragraph within the limit, with uniform line breaks and without control characters.
fn append_paragraph(all: &mut String, text: &str) {
    let text = text.trim_start();
    let text = text[..text.floor_char_boundary(TEXT_BYTES_MAX)].replace("\r\n", "\n");
    let mut text = text.replace(['\r', '\u{b}', '\u{c}', '\u{85}', '\u{2028}', '\u{2029}'], "\n");
    text.retain(|c| matches!(c, '\n' | '\t') || !c.is_control() && c != '\u{feff}');
    if !text.trim().is_empty() && all.len() < TEXT_BYTES_MAX {
        all.extend([text.trim(), "\n\n"]);
    }
}

pub(crate) fn is_attached(part: &Part<'_>) -> bool {
    part.head.first_word("Content-Disposition") == "attachment"
}

/// Joins the soft line breaks of `format=flowed` (RFC 3676).
fn join_flowed_lines(text: &str, deletes_space: bool) -> String {
    let mut joined = String::new();
    let mut open_depth = None;
    for line in text.lines() {
        let (marks, rest) = line.split_at(line.len() - line.trim_start_matches('>').len());
        let content = rest.strip_prefix(' ').unwrap_or(rest);
        let is_separator = content == "-- ";
        if open_depth != Some(marks.len()) || is_separator {
            let needs_space = !marks.is_empty() || content.starts_with('>');
            joined.extend(["\n", marks, if needs_space { " " } else { "" }]);
        }
        let flowed = content.strip_suffix(' ').filter(|_| !is_separator);
        joined.push_str(flowed.filter(|_| deletes_space).unwrap_or(content));
        open_depth = flowed.map(|_| marks.len());
    }
    joined
}
