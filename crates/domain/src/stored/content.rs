//! The encoding of a message's structured part, which is the same in the store and between nodes.

use std::collections::BTreeMap;

use holdfast_base::codec::{DecodeError, Decoded, Field, Fields, Writer};

use crate::session::content::{Answer, Content, RichKind, RichPart, Template};

/// Each variant has its own key: content, answer, attributes and template, in that order.
impl<F> Field<F> for RichPart
where
    Content: Field<F>,
    RichKind: Field<F>,
    Answer: Field<F>,
    Template: Field<F>,
    BTreeMap<String, String>: Field<F>,
{
    const WIDTH: u64 = 4;

    fn put(&self, row: &mut Writer<'_, F>, key: u64) {
        match self {
            Self::Content(content) => row.put(key, content),
            Self::Answer(answer) => row.put(key + 1, answer),
            Self::Attributes(attributes) => row.put(key + 2, attributes),
            Self::Template(template) => row.put(key + 3, template),
        }
    }

    fn get(row: &Fields<'_, F>, key: u64) -> Decoded<Self> {
        Self::get_optional(row, key)?.ok_or(DecodeError::MissingField(key))
    }

    /// Content of an unknown kind is dropped, because the message's plain text can be shown instead.
    fn get_optional(row: &Fields<'_, F>, key: u64) -> Decoded<Option<Self>> {
        if row.has(key) {
            return match row.nested(key)?.get::<RichKind>(1) {
                Err(DecodeError::Unknown { .. }) => Ok(None),
                Ok(_) | Err(_) => row.get(key).map(Self::Content).map(Some),
            };
        }
        if row.has(key + 1) {
            return row.get(key + 1).map(Self::Answer).map(Some);
        }
        if row.has(key + 3) {
            return row.get(key + 3).map(Self::Template).map(Some);
        }
        let attributes: BTreeMap<String, String> = row.get(key + 2)?;
        Ok((!attributes.is_empty()).then_some(Self::Attributes(attributes)))
    }
}
