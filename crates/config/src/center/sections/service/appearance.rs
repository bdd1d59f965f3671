//! `[service.NAME.appearance]`: how the service's widget looks.

use holdfast_base::limits;

use crate::center::reader::Section;
use crate::center::reader::formats::{Choice, Localized, TITLE, Text};
use crate::center::values::TranslatedText;

/// An embedded logo is part of every version of the configuration, and of every widget's first load.
const LOGO_BYTES_MAX: usize = 16 << 10;
/// SVG is not among them, because it can contain scripts.
const LOGO_TYPES: [&str; 3] = ["png", "jpeg", "webp"];

/// The branding of a widget. Attributes of the snippet override it.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Appearance {
    /// The logo in the widget's header: an `https://` URL, or a `data:` URL of a PNG, JPEG or WebP image.
    #[key(Text(LOGO_BYTES_MAX).check(check_logo))]
    pub logo: Option<String>,
    /// The color of the button and the header, such as `#0b5f74`. It is adjusted where text would be hard to
    /// read.
    #[key(TITLE.check(check_color))]
    pub accent: Option<String>,
    /// The large text above the pre-chat form. By default a welcome in the customer's language.
    #[key(Localized(limits::TITLE_CHARS_MAX))]
    pub headline: Option<TranslatedText>,
    /// The bottom corner of the website that shows the button. Right-to-left websites mirror it.
    #[key(Choice(&[("end", Side::End), ("start", Side::Start)]))]
    pub side: Side,
}

/// A side of the page, in its reading direction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Side {
    /// Right, on a left-to-right page.
    #[default]
    End,
    /// Left, on a left-to-right page.
    Start,
}

fn check_color(color: &str) -> Result<(), &'static str> {
    let is_hex =
        |digits: &str| matches!(digits.len(), 3 | 6) && digits.bytes().all(|b| b.is_ascii_hexdigit());
    if color.strip_prefix('#').is_some_and(is_hex) { Ok(()) } else { Err("must be a color such as #0b5f74") }
}

fn check_logo(url: &str) -> Result<(), &'static str> {
    let is_base64 = |byte: u8| byte.is_ascii_alphanumeric() || b"+/=".contains(&byte);
    let is_valid = match url.strip_prefix("data:image/").and_then(|rest| rest.split_once(";base64,")) {
        Some((kind, data)) => LOGO_TYPES.contains(&kind) && !data.is_empty() && data.bytes().all(is_base64),
        None => url
            .strip_prefix("https://")
            .is_some_and(|rest| !rest.is_empty() && !rest.contains(char::is_whitespace)),
    };
    let expected = "must be an https:// URL, or a data: URL of a PNG, JPEG or WebP image in Base64";
    if is_valid { Ok(()) } else { Err(expected) }
}
