//! Splits a message into parts that a channel can carry, and replaces what it cannot display.

use super::parts::PartsBuilder;
use super::readable::join_lines;
use super::text::{collapse_whitespace, truncate};
use super::{cards, choices};
use crate::{
    Capabilities, Content, ContentKind, Fallback, Item, OutboundMessage, OutgoingFile, Part, PartBody,
    Template,
};

/// The parts of a message, in order; none if it is blank. The result depends only on the arguments, so a
/// part's index is the same in every attempt.
#[must_use]
pub fn split(message: &OutboundMessage, capabilities: &Capabilities) -> Vec<Part> {
    let mut parts = PartsBuilder::new(message.seq, capabilities);
    let text = message.text.as_str();
    let fallback = match (&message.template, &message.file, &message.content) {
        (Some(template), _, _) => add_template(&mut parts, text, template),
        (None, Some(file), _) => add_file(&mut parts, text, file),
        (None, None, Some(content)) => add_content(&mut parts, text, content),
        (None, None, None) => {
            parts.add_paragraph(text);
            None
        }
    };
    let mut reply_to = message.reply_to.clone().filter(|_| capabilities.has_quotes);
    let part = |body| Part { seq: message.seq, body, reply_to: reply_to.take(), fallback };
    parts.finish().into_iter().map(part).collect()
}

fn add_template(parts: &mut PartsBuilder<'_>, text: &str, template: &Template) -> Option<Fallback> {
    if !parts.capabilities.has_templates {
        parts.add_paragraph(text);
        return Some(Fallback::PlainText);
    }
    // WhatsApp rejects line breaks, tabs and long runs of spaces in values.
    let values = template.values.iter().map(|value| collapse_whitespace(value)).collect();
    parts.push(PartBody::Template {
        template: Template { values, ..template.clone() },
        text: text.to_owned(),
    });
    None
}

fn add_file(parts: &mut PartsBuilder<'_>, text: &str, file: &OutgoingFile) -> Option<Fallback> {
    let Some(rule) = parts.capabilities.file_rule(&file.mime, file.size) else {
        parts.add_paragraph(&with_missing_lines(text, &[&file.name, &file.url]));
        return Some(Fallback::FileLink);
    };
    parts.add_captioned(text, rule.caption_max, |caption| PartBody::File { file: file.clone(), caption });
    None
}

fn add_content(parts: &mut PartsBuilder<'_>, text: &str, content: &Content) -> Option<Fallback> {
    match (content.kind, content.items.first()) {
        (ContentKind::QuickReplies | ContentKind::List | ContentKind::Time, Some(_)) => {
            choices::add_choices(parts, choices::without_item_lines(text, content), content, 0)
        }
        (ContentKind::Cards, Some(_)) => {
            cards::add_cards(parts, choices::without_item_lines(text, content), content)
        }
        (ContentKind::Link, Some(item)) => add_link(parts, text, content, item),
        (ContentKind::Media, Some(item)) => add_media(parts, text, item),
        (ContentKind::Form, Some(_)) if parts.capabilities.has_forms => {
            parts.add_content(text, parts.capabilities.text_max, content.clone());
            None
        }
        (ContentKind::Form, Some(_)) | (_, None) => {
            parts.add_paragraph(text);
            Some(Fallback::PlainText)
        }
    }
}

fn add_link(parts: &mut PartsBuilder<'_>, text: &str, content: &Content, item: &Item) -> Option<Fallback> {
    let (Some(limits), Some(_)) = (parts.capabilities.link, &item.url) else {
        return add_text_link(parts, text, item);
    };
    let mut link = item.clone();
    let mut moved = Vec::new();
    if !parts.label_fits(&item.title, limits.title_max) {
        link.title = truncate(
            content.button_label.as_ref().unwrap_or(&item.title),
            limits.title_max,
            parts.label_unit(),
        );
        moved.push(item.title.as_str());
    }
    if let Some(description) = item.text.as_deref().filter(|it| !parts.label_fits(it, limits.description_max))
    {
        link.text = None;
        moved.push(description);
    }
    let text = with_missing_lines(text, &moved);
    let text = if text.is_empty() && limits.text_max > 0 { &item.title } else { &text };
    parts.add_content(text, limits.text_max, Content { items: vec![link], ..content.clone() });
    None
}

fn add_media(parts: &mut PartsBuilder<'_>, text: &str, item: &Item) -> Option<Fallback> {
    let (Some(limit), Some(url)) = (
        parts.capabilities.url_image_caption_max,
        item.url.as_ref().filter(|it| is_common_image_url(it) && parts.capabilities.accepts_image(it)),
    ) else {
        return add_text_link(parts, text, item);
    };
    let text = with_missing_lines(text, &[&item.title, item.text.as_deref().unwrap_or_default()]);
    parts.add_captioned(&text, limit, |caption| PartBody::Image { url: url.clone(), caption });
    None
}

fn add_text_link(parts: &mut PartsBuilder<'_>, text: &str, item: &Item) -> Option<Fallback> {
    let [description, url] = [&item.text, &item.url].map(|it| it.as_deref().unwrap_or_default());
    parts.add_paragraph(&with_missing_lines(text, &[&item.title, description, url]));
    Some(Fallback::TextLink)
}

/// Whether a URL names an image in a format that every provider accepts.
fn is_common_image_url(url: &str) -> bool {
    let path = url.split(['?', '#']).next().unwrap_or(url).to_ascii_lowercase();
    [".jpg", ".jpeg", ".png"].iter().any(|extension| path.ends_with(extension))
}

fn with_missing_lines(text: &str, more: &[&str]) -> String {
    join_lines(std::iter::once(text).chain(more.iter().copied().filter(|line| !text.contains(line))))
}
