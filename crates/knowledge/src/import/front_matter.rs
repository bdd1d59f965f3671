//! Front matter in YAML, TOML or JSON.

use serde_json::Value;

use super::SkipReason;
use crate::audience::AudienceFields;

pub(super) struct FrontMatter {
    pub values: Value,
    /// At any depth.
    pub fields: AudienceFields,
    /// Those under Hugo's `cascade`.
    pub cascade: AudienceFields,
}

impl FrontMatter {
    /// Also returns the text that follows it.
    pub(super) fn read(text: &str) -> Result<(Self, &str), SkipReason> {
        let (mut values, yaml, rest) = parse(text)?;
        // GitBook sets `visible` for each part of the layout.
        if let Some(layout) = values.get_mut("layout").filter(|layout| layout.is_object()) {
            layout.take();
        }
        let [mut fields, cascade] =
            [&values, &values["cascade"]].map(|it| AudienceFields::default().with_json(it));
        // YAML finds no value in `tags: #internal` or `visibility: !staff`, but the author meant one.
        let written = yaml.lines().filter(|line| !line.starts_with([' ', '\t', '#']));
        for (name, value) in written.filter_map(|line| line.split_once(':')) {
            if values[name].is_null() || values[name] == "" {
                fields.add(name, value.trim_matches([' ', '"', '\'']));
            }
        }
        Ok((Self { values, fields, cascade }, rest))
    }
}

/// The values, their source if it is YAML, and the text that follows.
fn parse(text: &str) -> Result<(Value, &str, &str), SkipReason> {
    let (first, rest) = text.split_once('\n').unwrap_or_default();
    let (fence, is_toml) = match first.trim_end() {
        "---" | "---yaml" | "---json" | "---js" => ("---", false),
        "---toml" => ("---", true),
        "+++" => ("+++", true),
        _ => {
            let mut json = serde_json::Deserializer::from_str(text).into_iter::<Value>();
            let object = json.next().and_then(Result::ok).filter(Value::is_object);
            return Ok(
                object.map_or((Value::Null, "", text), |object| (object, "", &text[json.byte_offset()..]))
            );
        }
    };
    let lines = rest.split_inclusive('\n').take_while(|line| line.trim_end() != fence);
    let (head, rest) = rest.split_at(lines.map(str::len).sum());
    let rest = rest
        .strip_prefix(fence)
        .ok_or_else(|| SkipReason::Malformed(format!("the front matter has no closing `{fence}`")))?;
    let values = if is_toml {
        toml::from_str(head).map_err(|error| error.message().to_owned())
    } else {
        let options = serde_saphyr::options! {
            // Otherwise, the language `no` would be false.
            strict_booleans: true,
            leading_zero_numbers_as_strings: true,
            with_snippet: false,
            budget: serde_saphyr::budget! { max_nodes: 20_000, max_total_scalar_bytes: 1 << 20 },
        };
        serde_saphyr::from_str_with_options(head, options).map_err(|error| error.to_string())
    };
    let values =
        values.map_err(|error| SkipReason::Malformed(format!("the front matter is invalid: {error}")))?;
    // `visibility:staff` is valid YAML, but only a text. Ignoring it would publish the article.
    if !matches!(values, Value::Object(_) | Value::Null) {
        return Err(SkipReason::Malformed("the front matter has no fields; write `name: value`".to_owned()));
    }
    Ok((values, if is_toml { "" } else { head }, rest.split_once('\n').unwrap_or_default().1))
}
