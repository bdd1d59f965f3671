//! Transcript entries as plain text, for readers that cannot show structure: email and language models. Adds
//! no words, so the result is in the conversation's language.

use holdfast_domain::session::content::{Item, RichPart};
use holdfast_domain::session::outbound::{EntryKind, TranscriptEntry};

/// The entry's text, followed by a line for each part of a structured message that the text does not mention.
pub(super) fn plain_text(entry: &TranscriptEntry) -> String {
    let rich = match &entry.kind {
        EntryKind::File { .. } => return format!("📎 {}", entry.text),
        EntryKind::Url | EntryKind::Action(_) | EntryKind::Message(None) => return entry.text.clone(),
        EntryKind::Message(Some(rich)) => &**rich,
    };
    let details: Vec<String> = match rich {
        RichPart::Content(content) => content.items.iter().flat_map(item_texts).cloned().collect(),
        RichPart::Answer(answer) => {
            let missing = answer.field_values.iter().filter(|(_, value)| !entry.text.contains(value));
            missing.map(|(field, value)| format!("{field}: {value}")).collect()
        }
        RichPart::Attributes(_) | RichPart::Template(_) => Vec::new(),
    };
    let missing = details.iter().filter(|detail| !entry.text.contains(*detail));
    missing.fold(entry.text.clone(), |text, detail| text + "\n" + detail)
}

fn item_texts(item: &Item) -> impl Iterator<Item = &String> {
    let actions = item.buttons.iter().flat_map(|action| std::iter::once(&action.title).chain(&action.url));
    std::iter::once(&item.title).chain(&item.text).chain(&item.url).chain(&item.image_url).chain(actions)
}
