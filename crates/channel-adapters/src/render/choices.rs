//! Choices as the buttons that fit best, or as a numbered menu.

use std::collections::BTreeSet;

use super::parts::PartsBuilder;
use super::payload;
use super::readable::join_lines;
use super::text::{collapse_whitespace, truncate};
use crate::{ChoiceLimits, Content, ContentKind, Fallback, Item};

/// The text without the trailing lines that only repeat the items' titles, numbered or not.
pub(super) fn without_item_lines<'a>(text: &'a str, content: &Content) -> &'a str {
    let titles: BTreeSet<String> =
        content.items.iter().map(|item| item.title.trim().to_lowercase()).collect();
    let names_item = |line: &str| {
        let line = line.trim().to_lowercase();
        line.is_empty() || titles.contains(&line) || titles.contains(without_list_marker(&line))
    };
    let listed: usize =
        text.split_inclusive('\n').rev().take_while(|line| names_item(line)).map(str::len).sum();
    text[..text.len() - listed].trim()
}

fn without_list_marker(line: &str) -> &str {
    let digits_removed = line.trim_start_matches(|c: char| c.is_ascii_digit());
    let rest = if digits_removed.len() < line.len() {
        Some(digits_removed)
    } else {
        line.strip_prefix(['-', '*', '•'])
    };
    rest.map_or(line, |rest| rest.strip_prefix(['.', ')', ':']).unwrap_or(rest).trim_start())
}

/// Adds the choices below `text`. `first_position` is the position of the first among the question's choices.
pub(super) fn add_choices(
    parts: &mut PartsBuilder<'_>,
    text: &str,
    content: &Content,
    first_position: usize,
) -> Option<Fallback> {
    let with_menu = || join_lines([text, &numbered_menu(&content.items, first_position)]);
    let candidates = fitting_button_kinds(parts, content);
    let complete = candidates.iter().find(|(_, limits)| shows_everything(parts, &content.items, limits));
    let Some(&(kind, limits)) = complete.or(candidates.first()) else {
        parts.add_paragraph(&with_menu());
        return Some(Fallback::NumberedMenu);
    };
    // What the buttons cannot show is listed above them.
    let needs_menu = complete.is_none() || (text.is_empty() && limits.text_max > 0);
    let text = if needs_menu { with_menu() } else { text.to_owned() };
    let items = buttons(parts, &content.items, &limits, first_position);
    parts.add_content(&text, limits.text_max, Content { kind, items, ..content.clone() });
    (kind != content.kind).then_some(Fallback::OtherButtons)
}

/// The kinds of buttons that can hold these choices, the most similar first.
fn fitting_button_kinds(parts: &PartsBuilder<'_>, content: &Content) -> Vec<(ContentKind, ChoiceLimits)> {
    let quick_replies = (ContentKind::QuickReplies, parts.capabilities.quick_replies);
    let list = (ContentKind::List, parts.capabilities.list);
    let kinds = match content.kind {
        ContentKind::Time => vec![(ContentKind::Time, parts.capabilities.time_picker), list, quick_replies],
        ContentKind::List => vec![list, quick_replies],
        _ => vec![quick_replies, list],
    };
    let holds = |limits: &ChoiceLimits| {
        (limits.min_items..=limits.max_items).contains(&content.items.len())
            && (limits.is_multi_select || !content.is_multi_select)
    };
    kinds.into_iter().filter_map(|(kind, limits)| Some((kind, limits.filter(holds)?))).collect()
}

fn shows_everything(parts: &PartsBuilder<'_>, items: &[Item], limits: &ChoiceLimits) -> bool {
    let section_limit = if limits.description_max == 0 { 0 } else { limits.title_max };
    let fits = |label: &Option<String>, limit| parts.label_fits(label.as_deref().unwrap_or_default(), limit);
    can_show_titles(parts, items, limits)
        && items
            .iter()
            .all(|item| fits(&item.text, limits.description_max) && fits(&item.section, section_limit))
}

/// Whether every title fits and is unique. WhatsApp rejects buttons with the same title.
fn can_show_titles(parts: &PartsBuilder<'_>, items: &[Item], limits: &ChoiceLimits) -> bool {
    let titles: BTreeSet<String> = items.iter().map(|item| collapse_whitespace(&item.title)).collect();
    let has_descriptions = limits.description_max > 0;
    (titles.len() == items.len() || has_descriptions)
        && titles.iter().all(|title| parts.label_fits(title, limits.title_max))
}

/// The items with payloads as their ids, cut to the limits. Cut titles get their numbers from the menu.
fn buttons(
    parts: &PartsBuilder<'_>,
    items: &[Item],
    limits: &ChoiceLimits,
    first_position: usize,
) -> Vec<Item> {
    let numbered = !can_show_titles(parts, items, limits);
    let cut = |label: &str, limit| truncate(label, limit, parts.label_unit());
    let detail = |label: &Option<String>, limit| {
        label.as_deref().filter(|_| limits.description_max > 0).map(|label| cut(label, limit))
    };
    let button = |(item, position): (&Item, usize)| {
        let number = if numbered { format!("{}. ", position + 1) } else { String::new() };
        Item {
            id: payload::encode(parts.seq, &item.id, position, parts.capabilities.payload_bytes_max),
            title: cut(&(number + &collapse_whitespace(&item.title)), limits.title_max),
            text: detail(&item.text, limits.description_max),
            section: detail(&item.section, limits.title_max),
            ..item.clone()
        }
    };
    items.iter().zip(first_position..).map(button).collect()
}

/// One line per choice, under the headings of their sections. It adds only GSM-7 characters.
pub(super) fn numbered_menu(items: &[Item], first_position: usize) -> String {
    let mut menu = Vec::new();
    let mut section = None;
    for (item, number) in items.iter().zip(first_position + 1..) {
        if item.section.as_ref() != section {
            section = item.section.as_ref();
            menu.extend(section.cloned());
        }
        menu.push(match &item.text {
            Some(description) => format!("{number}. {} - {description}", item.title),
            None if item.title == number.to_string() => number.to_string(),
            None => format!("{number}. {}", item.title),
        });
    }
    join_lines(menu)
}
