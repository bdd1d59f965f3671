//! Validates the content of a WhatsApp message against the documented limits.

use std::collections::HashSet;

use serde_json::Value;

use super::{Submission, stored_file};
use crate::http::{Failure, array_at, optional_text, require, required_text, scalar_text};
use crate::world::World;
use crate::{Choice, Message};

const URL_CHARS_MAX: usize = 2_048;

pub(super) fn read(world: &mut World, params: &Value, submission: &mut Submission) -> Result<(), Failure> {
    let message = &mut submission.message;
    match params["type"].as_str().unwrap_or("text") {
        "text" => message.add_line(required_text(params, "/text/body", 4_096)?),
        "interactive" => read_interactive(&params["interactive"], message)?,
        "template" => read_template(&params["template"], message)?,
        kind @ ("image" | "audio" | "video" | "document" | "sticker") => {
            read_media(world, kind, &params[kind], submission)?;
        }
        _ => return Err(Failure::Invalid("type is unknown".into())),
    }
    Ok(())
}

fn read_media(
    world: &mut World,
    kind: &str,
    media: &Value,
    submission: &mut Submission,
) -> Result<(), Failure> {
    let caption = optional_text(media, "/caption", 1_024)?;
    let name = optional_text(media, "/filename", 240)?;
    require(caption.is_empty() || !matches!(kind, "audio" | "sticker"), "this type has no caption")?;
    require(name.is_empty() || kind == "document", "only a document has a filename")?;
    submission.message.add_line(caption);
    if media.get("id").is_none() {
        submission.linked_file =
            Some((required_text(media, "/link", URL_CHARS_MAX)?.to_owned(), name.to_owned()));
        return Ok(());
    }
    let mut file = stored_file(world, &scalar_text(&media["id"]))?;
    let (megabytes, types): (usize, &[&str]) = match kind {
        "image" => (5, &["image/jpeg", "image/png"]),
        "audio" => (16, &["audio/aac", "audio/amr", "audio/mpeg", "audio/mp4", "audio/ogg"]),
        "video" => (16, &["video/mp4", "video/3gpp"]),
        "sticker" => (1, &["image/webp"]),
        _ => (100, &[""]),
    };
    require(types.iter().any(|mime| file.mime.starts_with(mime)), "the media does not fit the type")?;
    require(file.data.len() <= megabytes << 20, "the media is too large for the type")?;
    if !name.is_empty() {
        name.clone_into(&mut file.name);
    }
    submission.message.file = Some(file);
    Ok(())
}

fn read_template(template: &Value, message: &mut Message) -> Result<(), Failure> {
    message.template = Some(required_text(template, "/name", 512)?.to_owned());
    required_text(template, "/language/code", 16)?;
    for component in array_at(template, "/components", 0..=12)? {
        for parameter in array_at(component, "/parameters", 0..=100)? {
            let value = required_text(parameter, "/text", 1_024)?;
            let is_plain = !value.contains(['\n', '\t']) && !value.contains("     ");
            require(is_plain, "a parameter may have no line break, tab or five consecutive spaces")?;
            message.add_line(value);
        }
    }
    Ok(())
}

fn read_interactive(interactive: &Value, message: &mut Message) -> Result<(), Failure> {
    let kind = required_text(interactive, "/type", 32)?;
    let action = &interactive["action"];
    message.add_line(optional_text(interactive, "/header/text", 60)?);
    message.add_line(required_text(interactive, "/body/text", if kind == "list" { 4_096 } else { 1_024 })?);
    message.add_line(optional_text(interactive, "/footer/text", 60)?);
    match kind {
        "button" => {
            for button in array_at(action, "/buttons", 1..=3)? {
                message.choices.push(reply_button(&button["reply"])?);
            }
            require(are_unique(message, |choice| &choice.title), "button titles must be unique")?;
        }
        "list" => read_list_rows(action, message)?,
        "cta_url" => read_link(action, message)?,
        "carousel" => {
            for item in array_at(action, "/cards", 2..=10)? {
                read_card(item, message)?;
            }
        }
        _ => return Err(Failure::Invalid("the interactive type is unknown".into())),
    }
    require(are_unique(message, |choice| &choice.payload), "ids must be unique")
}

fn are_unique(message: &Message, field: fn(&Choice) -> &String) -> bool {
    message.choices.iter().map(field).collect::<HashSet<_>>().len() == message.choices.len()
}

fn reply_button(reply: &Value) -> Result<Choice, Failure> {
    Ok(Choice::new(required_text(reply, "/title", 20)?, required_text(reply, "/id", 256)?))
}

fn read_list_rows(action: &Value, message: &mut Message) -> Result<(), Failure> {
    required_text(action, "/button", 20)?;
    let sections = array_at(action, "/sections", 1..=10)?;
    for section in sections {
        let title = optional_text(section, "/title", 24)?;
        require(sections.len() == 1 || !title.is_empty(), "each of several sections needs a title")?;
        for row in array_at(section, "/rows", 1..=10)? {
            optional_text(row, "/description", 72)?;
            message
                .choices
                .push(Choice::new(required_text(row, "/title", 24)?, required_text(row, "/id", 200)?));
        }
    }
    require(message.choices.len() <= 10, "a list may have 10 rows in total")
}

fn read_link(action: &Value, message: &mut Message) -> Result<(), Failure> {
    require(action["name"] == "cta_url", "the action's name must be cta_url")?;
    let label = required_text(action, "/parameters/display_text", 20)?;
    let url = required_text(action, "/parameters/url", URL_CHARS_MAX)?;
    message.add_line(&format!("{label}: {url}"));
    Ok(())
}

fn read_card(card: &Value, message: &mut Message) -> Result<(), Failure> {
    required_text(card, "/header/image/link", URL_CHARS_MAX)
        .or_else(|_| required_text(card, "/header/video/link", URL_CHARS_MAX))?;
    message.add_line(optional_text(card, "/body/text", 160)?);
    if card["action"].get("buttons").is_none() {
        return read_link(&card["action"], message);
    }
    for button in array_at(card, "/action/buttons", 1..=2)? {
        message.choices.push(reply_button(&button["quick_reply"])?);
    }
    Ok(())
}
