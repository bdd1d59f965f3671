//! The limits of a contact. Together they keep a profile under 128 KiB.

/// Identifiers of one profile. A conversation's further ones are not indexed; an edit is rejected.
pub const IDENTIFIERS_MAX: usize = 32;
/// Bytes of an identifier's value.
pub const IDENTIFIER_BYTES_MAX: usize = 320;
/// Names of one profile; further ones are not indexed.
pub const NAMES_MAX: usize = 4;
/// Bytes of an indexed name.
pub const NAME_BYTES_MAX: usize = 256;
/// Words of one name that are indexed.
pub const NAME_WORDS_MAX: usize = 8;
/// Places in one name at which a prefix may start: words, or characters of a script without spaces.
pub const NAME_PREFIX_STARTS_MAX: usize = 24;
/// Attributes that staff set on one contact.
pub const ATTRIBUTES_MAX: usize = 32;
/// Bytes of those attributes, names and values together. The values chosen in merges have the same limit.
pub const ATTRIBUTE_BYTES_MAX: usize = 8 << 10;
/// Characters of an attribute's name, a tag or an item's kind.
pub const KEY_CHARS_MAX: usize = 64;
/// Tags of one contact.
pub const TAGS_MAX: usize = 16;
/// Sources of tags in one profile, beyond which a tag gets no further one from a conversation.
pub const TAG_SOURCES_MAX: usize = 32;
/// The newest conversations that are searched for another source of a value.
pub const SEARCHED_SESSIONS_MAX: usize = 1_000;
/// Contacts that are merged into one, directly or indirectly.
pub const MERGED_MEMBERS_MAX: usize = 16;
/// Units that one profile records.
pub const UNITS_MAX: usize = 128;
/// Request ids that a profile remembers.
pub const PROFILE_REQUEST_IDS_MAX: usize = 32;
/// Request ids that a link remembers.
pub const LINK_REQUEST_IDS_MAX: usize = 8;
/// Notes of one contact.
pub const NOTES_MAX: usize = 1_000;
/// Bytes of a note.
pub const NOTE_BYTES_MAX: usize = 4 << 10;
/// Bytes of an item's title, text and URL together.
pub const ITEM_BYTES_MAX: usize = 8 << 10;
/// Contacts that are considered for one identifier.
pub const CANDIDATES_MAX: usize = 8;
/// Conversations that are searched for the previous agent.
pub const RECENT_SESSIONS_MAX: usize = 8;
/// Results of a search, and possible duplicates of a contact.
pub const SEARCH_RESULTS_MAX: usize = 50;
/// Entries in one page of history.
pub const HISTORY_ENTRIES_PER_PAGE: usize = 100;
