//! Renders URL templates. No value can change the structure of the URL, however the template combines them:
//! each punctuation mark of a variable is masked as one private-use character, which is percent-encoded at the
//! end. Filters and comparisons see the unmasked text.

use std::cell::RefCell;
use std::collections::BTreeSet;

use minijinja::value::{Rest, Value, ValueKind, ValueOrKwargs};
use minijinja::{Error, State};
use percent_encoding::{AsciiSet, CONTROLS, NON_ALPHANUMERIC, utf8_percent_encode};

use super::program::{Environments, Program};
use super::{FuelBudget, TemplateContext, TemplateError, is_template, map_value};

/// Everything but the unreserved characters of RFC 3986.
const COMPONENT_ENCODE_SET: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');
/// What is encoded after rendering. These characters have no role in a URL, and leaving them until then keeps
/// comparisons such as `customer.topic == 'A bill'` working.
const FINAL_ENCODE_SET: &AsciiSet = &CONTROLS.add(b' ');

/// The masks are this far from their punctuation marks, in a private-use plane.
const MASK_OFFSET: u32 = 0xF_0000;

impl TemplateContext {
    /// Renders a URL. A variable that supplies the start of the URL, as in `{{ system.link }}`, is not
    /// encoded.
    ///
    /// # Errors
    /// As [`Self::render`].
    pub fn render_url(&self, template: &str) -> Result<String, TemplateError> {
        if !is_template(template) {
            return Ok(template.to_owned());
        }
        let mut links = Vec::new();
        let encoded =
            Self(self.0.iter().map(|(name, value)| (name.clone(), mask_value(value, &mut links))).collect());
        let output = Program::compile_masked(template)?.run(
            &Environments::get().masked,
            &encoded,
            &mut FuelBudget::default(),
        )?;
        let url = output.text.trim();
        // Two variables may share a prefix. The one that was inserted is a prefix of the plain rendering too.
        let plain = if links.is_empty() { String::new() } else { self.render(template)? };
        let starts = links.iter().filter(|link| plain.trim().starts_with(link.as_str()));
        let starts = starts.filter_map(|link| Some((link.as_str(), url.strip_prefix(&mask(link))?)));
        let (start, rest) = starts.min_by_key(|(_, rest)| rest.len()).unwrap_or(("", url));
        let mut url = start.to_owned();
        for c in rest.chars() {
            match unmasked_char(c) {
                Some(mark) => url.push_str(&encode(mark.encode_utf8(&mut [0; 4]))),
                None => url.push(c),
            }
        }
        Ok(utf8_percent_encode(&url, FINAL_ENCODE_SET).to_string())
    }
}

/// Masks a text or a map of texts, and collects those that are URLs themselves.
fn mask_value(value: &Value, links: &mut Vec<String>) -> Value {
    if let Some(text) = value.as_str() {
        if text.starts_with("https://") || text.starts_with("http://") {
            links.push(text.to_owned());
        }
        return mask(text).into();
    }
    match value.try_iter() {
        Ok(keys) if value.kind() == ValueKind::Map => map_value(
            keys.map(|key| (key.to_string(), mask_value(&value.get_item(&key).unwrap_or_default(), links))),
        ),
        _ => value.clone(),
    }
}

/// Applies the filter that the last argument names to unmasked values, and masks its result.
pub(super) fn apply_unmasked(
    state: &mut State<'_, '_>,
    arguments: Rest<ValueOrKwargs>,
) -> Result<Value, Error> {
    let mut masked: Vec<Value> = arguments.0.into_iter().map(ValueOrKwargs::into_value).collect();
    let filter = masked.pop().unwrap_or_default().to_string();
    let seen = RefCell::new(BTreeSet::new());
    let record = |text: &str| {
        seen.borrow_mut().extend(text.chars().filter(|c| is_maskable(*c) || unmasked_char(*c).is_some()));
        unmask(text)
    };
    let plain: Vec<Value> = masked.iter().map(|value| map_texts(value, &record)).collect();
    let result = state.apply_filter(&filter, &plain)?;
    let seen = seen.into_inner();
    if seen.iter().all(|c| is_maskable(*c)) {
        return Ok(result);
    }
    // If the masks make no difference, they tell exactly which marks came from a variable.
    if let Ok(exact) = state.apply_filter(&filter, &masked)
        && map_texts(&exact, &unmask) == result
    {
        return Ok(exact);
    }
    let is_authors = |c: char| seen.contains(&c) && !seen.contains(&masked_char(c));
    let mask_others =
        |text: &str| text.chars().map(|c| if is_authors(c) { c } else { masked_char(c) }).collect::<String>();
    Ok(map_texts(&result, &mask_others))
}

/// Changes a text, or the texts in a list.
pub(super) fn map_texts(value: &Value, change: &dyn Fn(&str) -> String) -> Value {
    if let Some(text) = value.as_str() {
        return change(text).into();
    }
    match value.try_iter() {
        Ok(items) if matches!(value.kind(), ValueKind::Seq | ValueKind::Iterable) => {
            items.map(|item| map_texts(&item, change)).collect::<Vec<_>>().into()
        }
        _ => value.clone(),
    }
}

const fn is_reserved(c: char) -> bool {
    c.is_ascii_punctuation() && !matches!(c, '-' | '.' | '_' | '~')
}

/// Markdown has two further marks.
const fn is_maskable(c: char) -> bool {
    is_reserved(c) || matches!(c, '_' | '\n')
}

pub(super) fn masked_char(c: char) -> char {
    char::from_u32(MASK_OFFSET + u32::from(c)).filter(|_| is_maskable(c)).unwrap_or(c)
}

pub(super) fn unmasked_char(c: char) -> Option<char> {
    char::from_u32(u32::from(c).checked_sub(MASK_OFFSET)?).filter(|mark| is_maskable(*mark))
}

fn mask(text: &str) -> String {
    text.chars().map(|c| if is_reserved(c) { masked_char(c) } else { c }).collect()
}

pub(super) fn unmask(text: &str) -> String {
    text.chars().map(|c| unmasked_char(c).unwrap_or(c)).collect()
}

pub(super) fn encode(text: &str) -> String {
    utf8_percent_encode(text, COMPONENT_ENCODE_SET).to_string()
}
