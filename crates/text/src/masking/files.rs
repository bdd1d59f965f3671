//! Masks a text file in place. Its size and encoding stay, so a custom rule's replacement is not used.

use super::{MASK_CHAR, MaskStyle, Masks, Rule, fold};

const STAR: u8 = MASK_CHAR as u8;

impl Masks {
    /// Only the rule for cards, and the exceptions.
    #[must_use]
    pub fn only_cards(mut self) -> Self {
        self.rules.retain(|named| {
            matches!(named.rule, Rule::Card) || matches!(named.rule.style(), MaskStyle::Keep)
        });
        self
    }

    /// Overwrites the matches in a part of a file that starts at an even offset. It is read as UTF-8 or a
    /// legacy encoding, and as UTF-16 in both byte orders, because a wrong reading yields no digits.
    pub fn overwrite(&self, bytes: &mut [u8]) {
        let mut text = String::with_capacity(bytes.len());
        for chunk in bytes.utf8_chunks() {
            text.push_str(chunk.valid());
            // 0xA0 is the no-break space of the legacy encodings.
            text.extend(chunk.invalid().iter().map(|byte| if *byte == 0xa0 { ' ' } else { '?' }));
        }
        self.for_each_masked_char(&text, |at, c| bytes[at..at + c.len_utf8()].fill(STAR));
        if !bytes.contains(&0) {
            return;
        }
        let units = bytes.as_chunks_mut::<2>().0;
        for star in [[STAR, 0], [0, STAR]] {
            let decode = if star[0] == STAR { u16::from_le_bytes } else { u16::from_be_bytes };
            let ascii = |unit: &[u8; 2]| {
                fold::fold_char(char::from_u32(decode(*unit).into())?).filter(char::is_ascii)
            };
            let text: String = units.iter().map(|unit| ascii(unit).unwrap_or('?')).collect();
            self.for_each_masked_char(&text, |at, _| units[at] = star);
        }
    }

    /// Visits each character that a star replaces, with its offset.
    fn for_each_masked_char(&self, text: &str, mut visit: impl FnMut(usize, char)) {
        if !self.may_match(text, "") {
            return;
        }
        for hit in self.merged_hits(text, "") {
            let visible =
                if let MaskStyle::Stars { visible_digits } = hit.style { visible_digits } else { 0 };
            let characters = super::chars_to_star(&text[hit.range.clone()], hit.interpretation, visible);
            for (range, _) in characters.filter(|(_, is_hidden)| *is_hidden) {
                let start = hit.range.start + range.start;
                text[start..start + range.len()].char_indices().for_each(|(at, c)| visit(start + at, c));
            }
        }
    }
}
