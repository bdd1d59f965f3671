//! Bounds of structured messages and of standard responses.

/// Bytes of all texts, ids and addresses that a message has beside its text: 16 KiB.
pub const CONTENT_BYTES: usize = 16 * 1024;
/// Choices, fields or times of one message.
pub const CONTENT_ITEMS: usize = 50;
/// Cards of one message: nobody turns over more.
pub const CONTENT_CARDS: usize = 10;
/// Actions of one card.
pub const CARD_ACTIONS: usize = 5;
/// Characters of the id of a choice, a field or an action.
pub const CONTENT_ID_CHARS: usize = 64;
/// Bytes of the text of all standard responses.
pub const RESPONSES_BYTES: usize = 1024 * 1024;
/// Standard responses that are found at once: at most, and without a wish.
pub const PAGE_RESPONSES: (usize, usize) = (500, 20);
