//! Limits of structured messages and of standard responses.

/// Total bytes of the labels, ids and URLs in a message's structured content.
pub const CONTENT_BYTES: usize = 16 * 1024;
/// Maximum number of choices, form fields or time slots in one message.
pub const CONTENT_ITEMS_MAX: usize = 50;
/// Maximum number of cards in one message.
pub const CONTENT_CARDS_MAX: usize = 10;
/// Maximum number of actions on one card.
pub const CARD_ACTIONS_MAX: usize = 5;
/// Maximum length of the id of a choice, field or action, in characters.
pub const CONTENT_ID_CHARS: usize = 64;
/// Total bytes of the text of all standard responses.
pub const RESPONSES_BYTES: usize = 1024 * 1024;
/// Maximum and default number of standard responses that a search returns.
pub const RESPONSES_PAGE_MAX_AND_DEFAULT: (usize, usize) = (500, 20);
