//! The fields of a request, however it was sent: URL-encoded, multipart, or as the JSON of a CometD message.
//! Empty fields count as absent and unknown ones are ignored, because these clients send more than is needed.

pub mod json;

use std::collections::BTreeMap;

use axum::body::{Body, Bytes};
use axum::http::{HeaderMap, header};
use holdfast_api_types::errors::{Code, Problem};
use serde_json::Value;

use crate::http::multipart::{self, FIELDS_MAX, too_many_fields};

/// Fields by name, in the order in which they arrived.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Form {
    fields: Vec<(String, String)>,
    pub first_file: Option<File>,
}

/// What is known of a file without its content.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct File {
    pub name: String,
    /// Its size, unless it is still arriving.
    pub bytes: Option<u64>,
}

impl Form {
    /// Parses a complete body of either type.
    pub async fn read(headers: &HeaderMap, bytes: Bytes) -> Result<Self, Problem> {
        if let Some(boundary) = multipart::boundary(headers) {
            return Self::read_multipart(&boundary, bytes.into()).await;
        }
        let kind =
            headers.get(header::CONTENT_TYPE).and_then(|value| value.to_str().ok()).unwrap_or_default();
        let media_type = kind.split(';').next().unwrap_or_default().trim();
        if !bytes.is_empty()
            && !media_type.is_empty()
            && !media_type.eq_ignore_ascii_case("application/x-www-form-urlencoded")
        {
            let detail = "The body must be application/x-www-form-urlencoded or multipart/form-data.";
            return Err(Problem { detail: detail.into(), ..Code::MediaType.into() });
        }
        Self::from_fields(form_urlencoded::parse(&bytes).into_owned())
    }

    /// Parses a multipart form to its end, skipping the content of files.
    pub async fn read_multipart(boundary: &str, body: Body) -> Result<Self, Problem> {
        let mut parser = multipart::Parser::new(boundary, body);
        let mut file = None;
        while let Some(part) = parser.next_file().await? {
            let name = part.name().to_owned();
            let bytes = Some(parser.skip(part).await?);
            file.get_or_insert(File { name, bytes });
        }
        Ok(Self { first_file: file, ..Self::from_fields(parser.text_fields.into_iter())? })
    }

    /// Parses the fields that precede the first file of a multipart form. Returns `None` if no file starts
    /// within `beginning`.
    pub async fn read_before_file(boundary: &str, beginning: Bytes) -> Option<Self> {
        let mut parser = multipart::Parser::new(boundary, beginning.into());
        let name = parser.next_file().await.ok()??.name().to_owned();
        Some(Self {
            first_file: Some(File { name, bytes: None }),
            ..Self::from_fields(parser.text_fields.into_iter()).ok()?
        })
    }

    /// The `data` of a CometD message, where userdata and attributes are objects.
    pub fn from_comet_data(data: &Value) -> Result<Self, Problem> {
        let mut fields = Vec::new();
        for (name, value) in data.as_object().into_iter().flatten() {
            match value {
                Value::Object(pairs) if name == "userData" => {
                    let pairs =
                        pairs.iter().map(|(key, value)| (format!("userData[{key}]"), value_text(value)));
                    fields.extend(pairs);
                }
                other => fields.push((name.clone(), value_text(other))),
            }
        }
        Self::from_fields(fields.into_iter())
    }

    fn from_fields(fields: impl Iterator<Item = (String, String)>) -> Result<Self, Problem> {
        let mut fields: Vec<_> = fields.take(FIELDS_MAX + 1).collect();
        if fields.len() > FIELDS_MAX {
            return Err(too_many_fields());
        }
        fields.retain(|(_, value)| !value.is_empty());
        let form = Self { fields, first_file: None };
        json::check_size("data", form.get("eventAttributes").unwrap_or_default().as_bytes())?;
        Ok(form)
    }

    /// A field's value; the last one if it is repeated.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.fields.iter().rev().find(|(known, _)| known == name).map(|(_, value)| value.as_str())
    }

    /// The first transcript position that the client has not seen; -1 asks for the newest event.
    pub fn position(&self) -> Option<i64> {
        self.get("transcriptPosition")?.trim().parse().ok()
    }

    /// Removes the position, so that the response contains no events.
    pub fn clear_position(&mut self) {
        self.fields.retain(|(name, _)| name != "transcriptPosition");
    }

    /// The `userData[…]` fields, by key.
    pub fn userdata(&self) -> impl Iterator<Item = (&str, &str)> {
        self.fields.iter().filter_map(|(name, value)| {
            let key = name.strip_prefix("userData[")?.strip_suffix(']')?;
            (!key.is_empty()).then_some((key, value.as_str()))
        })
    }

    /// The userdata to store, under `customer.` keys. Push settings are omitted, because device tokens must
    /// not appear in a transcript.
    pub fn userdata_to_store(&self) -> BTreeMap<String, String> {
        const PUSH_KEY_PREFIXES: [&str; 3] = ["push_notification_", "GCTI_GMS_", "GCTI_Chat_Push"];
        let kept =
            self.userdata().filter(|(key, _)| !PUSH_KEY_PREFIXES.iter().any(|push| key.starts_with(push)));
        kept.map(|(key, value)| (format!("customer.{key}"), value.to_owned())).collect()
    }
}

fn value_text(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use axum::http::HeaderValue;
    use serde_json::json;

    use super::*;

    async fn read(kind: &'static str, body: &'static str) -> Result<Form, Problem> {
        let headers = HeaderMap::from_iter([(header::CONTENT_TYPE, HeaderValue::from_static(kind))]);
        Form::read(&headers, Bytes::from_static(body.as_bytes())).await
    }

    #[tokio::test]
    async fn every_encoding_gives_the_same_fields() {
        let media_type = "application/x-www-form-urlencoded; charset=UTF-8";
        let typed = "nickname=Ada&subject=&userData%5BTier%5D=gold+%26+more&userData[push_notification_type]=fcm&transcriptPosition=7";
        let parts = "--x\r\ncontent-disposition: form-data; name=\"nickname\"\r\n\r\nAda\r\n--x\r\n\
                     content-disposition: form-data; name=\"userData[Tier]\"\r\n\r\ngold & more\r\n--x\r\n\
                     content-disposition: form-data; name=\"transcriptPosition\"\r\n\r\n7\r\n--x--\r\n";
        let data = json!({"nickname": "Ada", "subject": null, "transcriptPosition": 7, "userData": {"Tier": "gold & more"}});
        for form in [
            read(media_type, typed).await.unwrap(),
            read("multipart/form-data; boundary=x", parts).await.unwrap(),
            Form::from_comet_data(&data).unwrap(),
        ] {
            assert_eq!(
                (form.get("nickname"), form.get("subject"), form.position()),
                (Some("Ada"), None, Some(7))
            );
            assert_eq!(
                form.userdata_to_store(),
                BTreeMap::from([("customer.Tier".into(), "gold & more".into())])
            );
        }
        assert_eq!(read("text/plain", "a=b").await.unwrap_err().code, Code::MediaType);
        assert!(read("multipart/form-data; boundary=x", "--x\r\nnonsense").await.is_err());
    }
}
