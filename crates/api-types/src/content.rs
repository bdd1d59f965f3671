//! Structured messages as JSON: choices, cards, forms, time slots, links, and the replies to them.

use std::collections::BTreeMap;

use holdfast_base::types::Seq;
use holdfast_domain::session::content::{Answer, CardButton, Content, FieldInput, Item, RichPart};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use utoipa::{PartialSchema, ToSchema};

use crate::Malformed;
use crate::enums::{InputJson, KindJson};
use crate::time::{self, Moment};

/// Structured content shown with the text of a message.
#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Content)]
pub struct ContentJson {
    /// The content type.
    pub r#type: KindJson,
    /// Label of the button that opens or submits it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub button: Option<String>,
    /// Whether several items may be selected.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub multiple: bool,
    /// 1 to 50 items; 1 to 10 cards; one link or media item.
    pub items: Vec<ItemJson>,
}

/// A choice, card, form field, time slot or link.
#[derive(Debug, Default, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(as = ContentItem)]
pub struct ItemJson {
    /// The ID that a reply refers to.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub id: String,
    /// The displayed title.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub title: String,
    /// Secondary text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// The https URL of an image.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub image: Option<String>,
    /// The list section that contains the item.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub section: Option<String>,
    /// The https URL of a link or media item.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
    /// The `seq` of the file that is shown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub file: Option<u64>,
    /// Start of a time slot, RFC 3339.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<String>,
    /// Duration in minutes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub minutes: Option<u32>,
    /// Input type of a form field; free text by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub input: Option<InputJson>,
    /// Whether a form field is required.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub required: bool,
    /// Options of a choice field.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub choices: Vec<String>,
    /// Buttons of a card.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub actions: Vec<ActionJson>,
}

/// A button on a card.
#[derive(Debug, Default, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(as = ContentAction)]
pub struct ActionJson {
    /// The ID that a reply refers to.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub id: String,
    /// The displayed title.
    pub title: String,
    /// An https URL to open instead of sending a reply.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
}

/// A reply to a structured message.
#[derive(Debug, Default, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Answer)]
pub struct AnswerJson {
    /// The `seq` of the question.
    pub to: u64,
    /// IDs of the selected items.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub picked: Vec<String>,
    /// Form field values, by field ID.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub values: BTreeMap<String, String>,
}

/// Parses the structured part of a message, from a body or a frame.
///
/// # Errors
/// Both are given, or a time is invalid.
pub fn parse_rich(
    content: Option<ContentJson>,
    answer: Option<AnswerJson>,
) -> Result<Option<Box<RichPart>>, Malformed> {
    match (content, answer) {
        (Some(_), Some(_)) => Err(Malformed::new("answer", "`content` and `answer` cannot be combined")),
        (Some(content), None) => Ok(Some(Box::new(RichPart::Content(content.into_content()?)))),
        (None, Some(answer)) => Ok(Some(Box::new(RichPart::Answer(answer.into())))),
        (None, None) => Ok(None),
    }
}

/// The JSON schema of `content`, for editors and validators.
#[must_use]
pub fn schema() -> Value {
    let mut parts = Vec::new();
    ContentJson::schemas(&mut parts);
    let own = (ContentJson::name().into_owned(), ContentJson::schema());
    let all: BTreeMap<_, _> = parts.into_iter().chain([own]).collect();
    let text = serde_json::to_string(&all).unwrap_or_default().replace("#/components/schemas/", "#/$defs/");
    json!({
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "title": "The `content` of a message",
        "$ref": format!("#/$defs/{}", ContentJson::name()),
        "$defs": serde_json::from_str::<Value>(&text).unwrap_or_default(),
    })
}

impl ContentJson {
    /// Converts it to the domain type.
    ///
    /// # Errors
    /// A time is invalid.
    pub fn into_content(self) -> Result<Content, Malformed> {
        let items = self.items.into_iter().map(ItemJson::into_item).collect::<Result<_, _>>()?;
        Ok(Content {
            kind: self.r#type.into(),
            button_label: self.button,
            is_multi_select: self.multiple,
            items,
        })
    }
}

impl From<&Content> for ContentJson {
    fn from(content: &Content) -> Self {
        Self {
            r#type: content.kind.into(),
            button: content.button_label.clone(),
            multiple: content.is_multi_select,
            items: content.items.iter().map(ItemJson::from).collect(),
        }
    }
}

impl ItemJson {
    fn into_item(self) -> Result<Item, Malformed> {
        let detail = "`at` must be a time such as 2026-12-24T18:00:00+01:00";
        let at =
            self.at.as_deref().map(|at| time::parse(at).ok_or_else(|| Malformed::new("content", detail)));
        let action = |action: ActionJson| CardButton { id: action.id, title: action.title, url: action.url };
        Ok(Item {
            id: self.id,
            title: self.title,
            text: self.text,
            image_url: self.image,
            section: self.section,
            url: self.url,
            file: self.file.map(Seq),
            slot_start: at.transpose()?,
            slot_minutes: self.minutes,
            input: self.input.map(FieldInput::from),
            required: self.required,
            choices: self.choices,
            buttons: self.actions.into_iter().map(action).collect(),
        })
    }
}

impl From<&Item> for ItemJson {
    fn from(item: &Item) -> Self {
        let action = |action: &CardButton| ActionJson {
            id: action.id.clone(),
            title: action.title.clone(),
            url: action.url.clone(),
        };
        Self {
            id: item.id.clone(),
            title: item.title.clone(),
            text: item.text.clone(),
            image: item.image_url.clone(),
            section: item.section.clone(),
            url: item.url.clone(),
            file: item.file.map(|seq| seq.0),
            at: item.slot_start.map(|at| Moment(at).to_string()),
            minutes: item.slot_minutes,
            input: item.input.map(InputJson::from),
            required: item.required,
            choices: item.choices.clone(),
            actions: item.buttons.iter().map(action).collect(),
        }
    }
}

impl From<AnswerJson> for Answer {
    fn from(answer: AnswerJson) -> Self {
        Self {
            question_seq: Seq(answer.to),
            picked_ids: answer.picked,
            field_values: answer.values.into_iter().collect(),
        }
    }
}

impl From<&Answer> for AnswerJson {
    fn from(answer: &Answer) -> Self {
        let values = answer.field_values.iter().cloned().collect();
        Self { to: answer.question_seq.0, picked: answer.picked_ids.clone(), values }
    }
}
