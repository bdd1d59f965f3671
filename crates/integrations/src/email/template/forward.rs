//! The quoted part of a forward, as text and as HTML.

use holdfast_channel_adapters::render::html;
use holdfast_domain::session::forward::OUR_MESSAGE_MARK;

use super::{MUTED_STYLE, QUOTE_STYLE, direction, plain_quote, split_picture, to_plain};

struct ForwardedMessage<'a> {
    heading: &'a str,
    text: String,
    is_markdown: bool,
}

/// `None` for the paragraph of a file.
fn parse_message(paragraph: &str) -> Option<ForwardedMessage<'_>> {
    let (heading, quote) = paragraph.split_once('\n')?;
    let lines = quote.lines().map(|line| line.strip_prefix("> ").unwrap_or(line.trim_start_matches('>')));
    Some(ForwardedMessage {
        heading: heading.strip_prefix(OUR_MESSAGE_MARK).unwrap_or(heading),
        text: lines.collect::<Vec<_>>().join("\n"),
        is_markdown: heading.starts_with(OUR_MESSAGE_MARK),
    })
}

pub(crate) fn forward_to_plain(quoted: &str) -> String {
    let plain = |paragraph: &str| match parse_message(paragraph).filter(|it| it.is_markdown) {
        Some(message) => plain_quote(message.heading, &to_plain(&message.text, "")),
        None => paragraph.to_owned(),
    };
    quoted.split("\n\n").map(plain).collect::<Vec<_>>().join("\n\n")
}

/// The messages are no citations, because mail programs would hide those.
pub(crate) fn forward_to_html(quoted: &str) -> impl Iterator<Item = String> {
    quoted.split("\n\n").filter(|paragraph| !paragraph.is_empty()).map(|paragraph| {
        let Some(ForwardedMessage { heading, text, is_markdown }) = parse_message(paragraph) else {
            return html::escape(paragraph);
        };
        let text =
            if is_markdown { html::from_markdown(&name_pictures(&text)) } else { html::from_plain(&text) };
        let heading = html::escape(heading);
        format!(
            r#"<div style="{MUTED_STYLE}">{heading}</div><div dir="{}" style="{QUOTE_STYLE}">{text}</div>"#,
            direction(&text)
        )
    })
}

/// A picture's number counts the files of the original email, so only its name is left.
fn name_pictures(mut text: &str) -> String {
    let mut named = String::new();
    while let Some((before, name, _, rest)) = split_picture(text) {
        named.extend([before, "[", name, "]"]);
        text = rest;
    }
    named + text
}
