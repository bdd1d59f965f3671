//! What mail programs do not work out themselves: the direction of a text, and the width of a picture.

pub(super) const COLUMN_WIDTH_PX: u32 = 600;
const EMPTY_LINE: &str = "<br>\n<br>\n";

/// The `dir` of a paragraph of our own HTML. `auto` follows the first letter, which is often a name's.
pub(super) fn direction(html: &str) -> &'static str {
    let is_rtl =
        |c: char| matches!(c, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{fefc}');
    let text = html.split('<').map(|piece| piece.rsplit('>').next().unwrap_or_default());
    let words = text
        .flat_map(str::split_whitespace)
        .filter(|it| it.contains(char::is_alphabetic) && !it.contains("://"));
    let rtl_words = words.clone().filter(|word| word.contains(is_rtl)).count();
    match rtl_words {
        0 => "auto",
        // Such texts have many Latin names, but the opposite is rare.
        _ if 3 * rtl_words >= words.count() => "rtl",
        _ => "ltr",
    }
}

/// Splits a message's HTML at the empty lines where its direction changes.
pub(super) fn split_by_direction(html: &str) -> Vec<String> {
    let paragraphs: Vec<&str> = html.split(EMPTY_LINE).collect();
    let runs = paragraphs.chunk_by(|one, next| (direction(one) == "rtl") == (direction(next) == "rtl"));
    runs.map(|run| run.join(EMPTY_LINE)).collect()
}

/// The `width` attribute of a picture that must be scaled down. Classic Outlook ignores `max-width`.
pub(crate) fn width_attribute(picture: &[u8]) -> String {
    if picture_width(picture).is_some_and(|width| width > COLUMN_WIDTH_PX) {
        format!(r#" width="{COLUMN_WIDTH_PX}""#)
    } else {
        String::new()
    }
}

/// `None` unless it is a PNG, GIF or JPEG file, the formats that Outlook displays.
fn picture_width(picture: &[u8]) -> Option<u32> {
    let mut segments = match picture {
        [0x89, b'P', b'N', b'G', rest @ ..] => {
            return Some(u32::from_be_bytes(*rest.get(12..)?.first_chunk()?));
        }
        [b'G', b'I', b'F', _, _, _, low, high, ..] => return Some(u16::from_le_bytes([*low, *high]).into()),
        other => other.strip_prefix(b"\xff\xd8")?,
    };
    loop {
        segments = match segments {
            [0xff, 0xc0..=0xc2, _, _, _, _, _, high, low, ..] => {
                return Some(u16::from_be_bytes([*high, *low]).into());
            }
            [0xff, _, high, low, ..] => segments.get(2 + usize::from(u16::from_be_bytes([*high, *low]))..)?,
            _ => return None,
        };
    }
}
