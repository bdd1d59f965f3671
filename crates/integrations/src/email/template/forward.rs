//! The quoted part of a forward, as text and as HTML.

use holdfast_channel_adapters::render::html;
use holdfast_domain::session::forward::OURS;

use super::{MUTED, QUOTE, direction, marked, split_picture, to_plain};

/// A forwarded message.
struct Message<'a> {
    heading: &'a str,
    text: String,
    is_markdown: bool,
}

/// `None` for the paragraph of a file.
fn message(paragraph: &str) -> Option<Message<'_>> {
    let (heading, quote) = paragraph.split_once('\n')?;
    let lines = quote.lines().map(|line| line.strip_prefix("> ").unwrap_or(line.trim_start_matches('>')));
    Some(Message {
        heading: heading.strip_prefix(OURS).unwrap_or(heading),
        text: lines.collect::<Vec<_>>().join("\n"),
        is_markdown: heading.starts_with(OURS),
    })
}

pub(crate) fn forward_to_plain(quoted: &str) -> String {
    let plain = |paragraph: &str| match message(paragraph).filter(|it| it.is_markdown) {
        Some(message) => marked(message.heading, &to_plain(&message.text, "")),
        None => paragraph.to_owned(),
    };
    quoted.split("\n\n").map(plain).collect::<Vec<_>>().join("\n\n")
}

/// The messages are no citations, because mail programs would hide those.
pub(crate) fn forward_to_html(quoted: &str) -> impl Iterator<Item = String> {
    quoted.split("\n\n").filter(|paragraph| !paragraph.is_empty()).map(|paragraph| {
        let Some(Message { heading, text, is_markdown }) = message(paragraph) else {
            return html::escape(paragraph);
        };
        let text =
            if is_markdown { html::from_markdown(&name_pictures(&text)) } else { html::from_plain(&text) };
        let heading = html::escape(heading);
        format!(
            r#"<div style="{MUTED}">{heading}</div><div dir="{}" style="{QUOTE}">{text}</div>"#,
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
