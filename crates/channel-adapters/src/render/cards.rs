//! Cards as a carousel, or one after another.

use std::collections::BTreeSet;

use super::parts::PartsBuilder;
use super::readable::join_lines;
use super::{choices, payload};
use crate::{Action, CardLimits, CardShape, Content, ContentKind, Fallback, Item, PartBody};

pub(super) fn add_cards(parts: &mut PartsBuilder<'_>, text: &str, content: &Content) -> Option<Fallback> {
    let Some(limits) = parts.capabilities.cards.filter(|limits| fits_carousel(parts, &content.items, limits))
    else {
        parts.add_paragraph(text);
        let mut position = 0;
        for card in &content.items {
            position += add_card(parts, card, position);
        }
        return Some(Fallback::CardSequence);
    };
    let mut content = content.clone();
    let answers = content.items.iter_mut().flat_map(|card| &mut card.actions).filter(|it| it.url.is_none());
    for (position, action) in answers.enumerate() {
        action.id = payload::encode(parts.seq, &action.id, position, parts.capabilities.payload_bytes_max);
    }
    let titles = join_lines(content.items.iter().map(|card| &card.title));
    parts.add_content(
        if text.is_empty() && limits.text_max > 0 { &titles } else { text },
        limits.text_max,
        content,
    );
    None
}

fn fits_carousel(parts: &PartsBuilder<'_>, cards: &[Item], limits: &CardLimits) -> bool {
    let card_fits = |card: &Item| {
        parts.label_fits(&card.title, limits.title_max)
            && parts.label_fits(card.text.as_deref().unwrap_or_default(), limits.description_max)
            && card.image_url.iter().all(|url| parts.capabilities.accepts_image(url))
            && card.actions.len() <= limits.max_actions
            && card.actions.iter().all(|action| parts.label_fits(&action.title, limits.action_title_max))
    };
    let has_shape = match limits.shape {
        CardShape::Any => true,
        CardShape::LinkOnly => cards.iter().all(has_one_link),
        CardShape::Uniform => are_uniform(parts, cards, limits),
    };
    (limits.min_cards..=limits.max_cards).contains(&cards.len()) && has_shape && cards.iter().all(card_fits)
}

fn has_one_link(card: &Item) -> bool {
    matches!(card.actions.as_slice(), [Action { url: Some(_), .. }])
}

fn are_uniform(parts: &PartsBuilder<'_>, cards: &[Item], limits: &CardLimits) -> bool {
    let count = cards.first().map_or(0, |card| card.actions.len());
    let has_answers = |card: &Item| {
        let titles: BTreeSet<_> =
            card.actions.iter().filter(|it| it.url.is_none()).map(|it| &it.title).collect();
        count > 0 && card.actions.len() == count && titles.len() == count
    };
    let body_fits = |card: &Item| {
        let body = join_lines([&card.title, card.text.as_deref().unwrap_or_default()]);
        // WhatsApp allows two line breaks in a card.
        parts.label_fits(&body, limits.description_max) && body.lines().count() <= 3
    };
    cards.iter().all(|card| card.image_url.is_some() && body_fits(card))
        && (cards.iter().all(has_one_link) || cards.iter().all(has_answers))
}

/// Adds one card of a sequence and returns the number of its answers, which start at position
/// `first_position`.
fn add_card(parts: &mut PartsBuilder<'_>, card: &Item, first_position: usize) -> usize {
    let answer = |it: &Action| Item { id: it.id.clone(), title: it.title.clone(), ..Item::default() };
    let answers: Vec<Item> = card.actions.iter().filter(|it| it.url.is_none()).map(answer).collect();
    let count = answers.len();
    let image = card
        .image_url
        .as_ref()
        .filter(|url| parts.capabilities.accepts_image(url))
        .zip(parts.capabilities.url_image_caption_max);

    let mut text = vec![card.title.clone()];
    text.extend(card.text.clone());
    text.extend(card.image_url.clone().filter(|_| image.is_none()));
    text.extend(card.actions.iter().filter_map(|it| Some(format!("{}: {}", it.title, it.url.as_ref()?))));

    // Where a channel has only quick replies, the next card would make them disappear.
    if count > 0 && parts.capabilities.list.is_some() {
        if let Some((url, _)) = image {
            parts.push(PartBody::Image { url: url.clone(), caption: String::new() });
        }
        let content = Content {
            kind: ContentKind::QuickReplies,
            button_label: None,
            is_multi_select: false,
            items: answers,
        };
        choices::add_choices(parts, &join_lines(text), &content, first_position);
        return count;
    }
    text.push(choices::numbered_menu(&answers, first_position));
    match image {
        Some((url, limit)) => {
            parts.add_captioned(&join_lines(text), limit, |caption| PartBody::Image {
                url: url.clone(),
                caption,
            });
        }
        None => parts.add_paragraph(&join_lines(text)),
    }
    count
}
