//! What a channel can carry. All lengths are in the channel's [`LengthUnit`].

/// The content that a channel displays natively. Everything else falls back to text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Capabilities {
    pub length_unit: LengthUnit,
    /// The unit of titles and descriptions, if it differs.
    pub label_unit: Option<LengthUnit>,
    pub text_max: usize,
    /// The first rule that matches a file's type and size applies.
    pub file_rules: Vec<FileRule>,
    /// The longest caption of an image sent by URL; `None` if the provider does not fetch images.
    pub url_image_caption_max: Option<usize>,
    /// The extensions of image formats that the provider accepts in a request and then fails to deliver.
    pub undeliverable_images: &'static [&'static str],
    pub quick_replies: Option<ChoiceLimits>,
    pub list: Option<ChoiceLimits>,
    pub time_picker: Option<ChoiceLimits>,
    pub cards: Option<CardLimits>,
    /// A link with a button or preview; only `text_max`, `title_max` and `description_max` apply.
    pub link: Option<ChoiceLimits>,
    pub has_forms: bool,
    pub has_templates: bool,
    pub has_quotes: bool,
    pub has_typing: bool,
    /// The longest button payload in bytes; at least 32.
    pub payload_bytes_max: usize,
}

impl Capabilities {
    /// A channel that carries only text.
    #[must_use]
    pub const fn text_only(text_max: usize, length_unit: LengthUnit) -> Self {
        Self {
            length_unit,
            label_unit: None,
            text_max,
            file_rules: Vec::new(),
            url_image_caption_max: None,
            undeliverable_images: &[],
            quick_replies: None,
            list: None,
            time_picker: None,
            cards: None,
            link: None,
            has_forms: false,
            has_templates: false,
            has_quotes: false,
            has_typing: false,
            payload_bytes_max: 200,
        }
    }

    /// Whether the provider may be given this image. Its format is known only if the URL ends in an extension,
    /// or has a parameter such as `format=webp`.
    #[must_use]
    pub fn accepts_image(&self, url: &str) -> bool {
        let url = url.split('#').next().unwrap_or(url).to_ascii_lowercase();
        let mut formats = url.split(['?', '&']).filter_map(|piece| piece.rsplit(['.', '=']).next());
        !formats.any(|format| self.undeliverable_images.contains(&format))
    }

    /// The rule under which the channel carries this file.
    #[must_use]
    pub fn file_rule(&self, mime: &str, size: u64) -> Option<&FileRule> {
        self.file_rules.iter().find(|rule| rule.accepts(mime, size))
    }
}

/// How a provider measures text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LengthUnit {
    Chars,
    Utf16,
    Bytes,
}

impl LengthUnit {
    /// The length of the text in this unit.
    #[must_use]
    pub fn length(self, text_max: &str) -> usize {
        match self {
            Self::Chars => text_max.chars().count(),
            Self::Utf16 => text_max.encode_utf16().count(),
            Self::Bytes => text_max.len(),
        }
    }
}

/// Files that a channel carries.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileRule {
    /// Media types, such as `image/png`, `image/*` or `*`.
    pub media_types: Vec<String>,
    pub max_bytes: u64,
    /// The longest caption; 0 if text must be a separate message.
    pub caption_max: usize,
}

impl FileRule {
    /// A rule for these media types.
    #[must_use]
    pub fn new(types: &[&str], max_bytes: u64, caption_max: usize) -> Self {
        Self { media_types: types.iter().map(|&name| name.to_owned()).collect(), max_bytes, caption_max }
    }

    /// Whether it covers a file of this type and size.
    #[must_use]
    pub fn accepts(&self, mime: &str, size: u64) -> bool {
        let mime = mime.split(';').next().unwrap_or(mime).trim();
        let matches = |pattern: &String| match pattern.strip_suffix('*') {
            Some(prefix) => mime.starts_with(prefix),
            None => mime == pattern,
        };
        size <= self.max_bytes && self.media_types.iter().any(matches)
    }
}

/// The limits of one kind of buttons.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ChoiceLimits {
    pub min_items: usize,
    pub max_items: usize,
    /// The longest text above the choices; 0 if text must be a separate message.
    pub text_max: usize,
    pub title_max: usize,
    /// The longest description of a choice; 0 if there are none.
    pub description_max: usize,
    pub is_multi_select: bool,
}

impl ChoiceLimits {
    /// Single choice among 1 to `max_items`, without descriptions.
    #[must_use]
    pub const fn new(max_items: usize, text_max: usize, title_max: usize) -> Self {
        Self { min_items: 1, max_items, text_max, title_max, description_max: 0, is_multi_select: false }
    }
}

/// The limits of a carousel. Cards that exceed them are sent one by one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CardLimits {
    pub min_cards: usize,
    pub max_cards: usize,
    /// The longest text above the cards; 0 if text must be a separate message.
    pub text_max: usize,
    pub title_max: usize,
    pub description_max: usize,
    pub max_actions: usize,
    pub action_title_max: usize,
    pub shape: CardShape,
}

/// Further rules for the cards of a carousel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CardShape {
    Any,
    /// Every card has an image, and either each has one link or each has the same number of answers. Title
    /// and description share one field, whose limit is `description_max`.
    Uniform,
    /// Every card has exactly one action, which is a link.
    LinkOnly,
}
