//! Renders URL templates. Variables are percent-encoded before the template sees them, so no value can change
//! the structure of the URL, however the template combines them.

use minijinja::value::{Value, ValueKind};
use percent_encoding::{AsciiSet, CONTROLS, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

use super::program::{Environments, Program};
use super::{Budget, Context, TemplateError, is_template, map};

/// Everything but the unreserved characters of RFC 3986.
const COMPONENT: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');
/// What is encoded after rendering. These characters have no role in a URL, and leaving them until then keeps
/// comparisons such as `customer.topic == 'A bill'` working.
const TEXT: &AsciiSet = &CONTROLS.add(b' ');

impl Context {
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
            Self(self.0.iter().map(|(name, value)| (name.clone(), escape(value, &mut links))).collect());
        let output =
            Program::template(template)?.run(&Environments::get().url, &encoded, &mut Budget::default())?;
        let url = output.text.trim();
        // Two variables may share a prefix. The one that was inserted is a prefix of the plain rendering too.
        let plain = if links.is_empty() { String::new() } else { self.render(template)? };
        let starts = links.iter().filter(|link| plain.trim().starts_with(link.as_str()));
        let starts = starts.filter_map(|link| Some((link.as_str(), url.strip_prefix(&escape_text(link))?)));
        let (start, rest) = starts.min_by_key(|(_, rest)| rest.len()).unwrap_or(("", url));
        Ok(utf8_percent_encode(&format!("{start}{rest}"), TEXT).to_string())
    }
}

/// Encodes a text or a map of texts, and collects those that are URLs themselves.
fn escape(value: &Value, links: &mut Vec<String>) -> Value {
    if let Some(text) = value.as_str() {
        if text.starts_with("https://") || text.starts_with("http://") {
            links.push(text.to_owned());
        }
        return escape_text(text).into();
    }
    match value.try_iter() {
        Ok(keys) if value.kind() == ValueKind::Map => {
            map(keys.map(|key| (key.to_string(), escape(&value.get_item(&key).unwrap_or_default(), links))))
        }
        _ => value.clone(),
    }
}

fn escape_text(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '!'..='~' => escaped.extend(utf8_percent_encode(c.encode_utf8(&mut [0; 4]), COMPONENT)),
            _ => escaped.push(c),
        }
    }
    escaped
}

pub(super) fn encode(text: &str) -> String {
    utf8_percent_encode(text, COMPONENT).to_string()
}

pub(super) fn decode(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}
