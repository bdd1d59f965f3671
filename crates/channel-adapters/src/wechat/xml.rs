//! Reads WeChat's flat XML documents. Document types and custom entities are rejected.

use std::collections::BTreeMap;

use quick_xml::Reader;
use quick_xml::escape::resolve_xml_entity;
use quick_xml::events::Event;

/// Limits for a document, which is read before it is known to be authentic.
const DEPTH_MAX: usize = 16;
const FIELDS_MAX: usize = 256;

/// The text of each child of the root element. Deeper elements are skipped.
pub(super) struct Fields(BTreeMap<String, String>);

impl Fields {
    pub(super) fn parse(document: &[u8]) -> Option<Self> {
        let document = String::from_utf8_lossy(document);
        let mut reader = Reader::from_str(&document);
        let mut fields = BTreeMap::new();
        let mut depth = 0;
        let mut text = String::new();
        loop {
            match reader.read_event().ok()? {
                Event::Start(_) if depth == DEPTH_MAX || fields.len() == FIELDS_MAX => return None,
                Event::Start(_) => depth += 1,
                Event::End(_) if depth == 1 => return Some(Self(fields)),
                Event::End(element) if depth == 2 => {
                    fields.insert(element.name().0.to_owned(), std::mem::take(&mut text));
                    depth -= 1;
                }
                Event::End(_) => depth = depth.checked_sub(1)?,
                Event::Text(piece) if depth == 2 => text.push_str(&piece),
                Event::CData(piece) if depth == 2 => text.push_str(&piece),
                Event::GeneralRef(reference) if depth == 2 => match reference.resolve_char_ref().ok()? {
                    Some(character) => text.push(character),
                    None => text.push_str(resolve_xml_entity(&reference)?),
                },
                Event::DocType(_) | Event::Eof => return None,
                _ => {}
            }
        }
    }

    /// A field's text without surrounding white space, unless it is absent or blank.
    pub(super) fn get(&self, name: &str) -> Option<&str> {
        self.0.get(name).map(|text| text.trim()).filter(|text| !text.is_empty())
    }

    pub(super) fn text(&self, name: &str) -> &str {
        self.get(name).unwrap_or_default()
    }
}
