//! What a message has beside its text, as stored bytes; on the way between nodes it is the same. Kinds of a later release are passed over: the
//! text says the same.

use super::fields::{DecodeError, Fields, Writer};
use crate::session::content::{Action, Answer, Content, FieldInput, Item, Kind, Question, Rich};
use crate::types::{Seq, Time};

/// Writes it under one of three fields: that of a content, of an answer, or of attributes.
pub fn put_rich(row: &mut Writer<'_>, (content, answer, attributes): (u64, u64, u64), rich: Option<&Rich>) {
    match rich {
        Some(Rich::Content(it)) => row.nested(content, |row| put_content(row, it)),
        Some(Rich::Answer(it)) => row.nested(answer, |row| put_answer(row, it)),
        Some(Rich::Attributes(it)) => row.texts(attributes, it),
        None => {}
    }
}

/// Reads what [`put_rich`] wrote.
pub fn get_rich(
    row: &Fields<'_>,
    (content, answer, attributes): (u64, u64, u64),
) -> Result<Option<Box<Rich>>, DecodeError> {
    if let Some(row) = row.opt_nested(content)? {
        return Ok(get_content(&row)?.map(Rich::Content).map(Box::new));
    }
    if let Some(row) = row.opt_nested(answer)? {
        return Ok(Some(Box::new(Rich::Answer(get_answer(&row)?))));
    }
    let attributes = row.texts(attributes)?;
    Ok((!attributes.is_empty()).then(|| Box::new(Rich::Attributes(attributes))))
}

fn put_text(row: &mut Writer<'_>, key: u64, text: Option<&str>) {
    if let Some(text) = text.filter(|text| !text.is_empty()) {
        row.str(key, text);
    }
}

fn put_number(row: &mut Writer<'_>, key: u64, number: Option<u64>) {
    if let Some(number) = number {
        row.u64(key, number);
    }
}

fn put_content(row: &mut Writer<'_>, content: &Content) {
    row.u64(1, kind_code(content.kind));
    put_text(row, 2, content.button.as_deref());
    row.flag(3, content.multiple);
    row.rows(4, content.items.iter(), put_item);
}

fn get_content(row: &Fields<'_>) -> Result<Option<Content>, DecodeError> {
    let Some(kind) = kind_of(row.u64(1)?) else { return Ok(None) };
    let items = row.rows(4)?.iter().map(get_item).collect::<Result<_, _>>()?;
    Ok(Some(Content { kind, button: row.opt_str(2)?, multiple: row.flag(3)?, items }))
}

fn put_item(row: &mut Writer<'_>, item: &Item) {
    put_text(row, 1, Some(&item.id));
    put_text(row, 2, Some(&item.title));
    put_text(row, 3, item.text.as_deref());
    put_text(row, 4, item.image.as_deref());
    put_text(row, 5, item.section.as_deref());
    put_text(row, 6, item.url.as_deref());
    put_number(row, 7, item.file.map(|seq| seq.0));
    put_number(row, 8, item.at.map(|at| at.0));
    put_number(row, 9, item.minutes.map(u64::from));
    put_number(row, 10, item.input.map(input_code));
    row.flag(11, item.required);
    row.list(12, item.choices.iter().map(String::as_str));
    row.rows(13, item.actions.iter(), |row, action| {
        put_text(row, 1, Some(&action.id));
        row.str(2, &action.title);
        put_text(row, 3, action.url.as_deref());
    });
}

fn get_item(row: &Fields<'_>) -> Result<Item, DecodeError> {
    let action = |row: &Fields<'_>| {
        Ok(Action { id: row.opt_str(1)?.unwrap_or_default(), title: row.str(2)?, url: row.opt_str(3)? })
    };
    Ok(Item {
        id: row.opt_str(1)?.unwrap_or_default(),
        title: row.opt_str(2)?.unwrap_or_default(),
        text: row.opt_str(3)?,
        image: row.opt_str(4)?,
        section: row.opt_str(5)?,
        url: row.opt_str(6)?,
        file: row.opt_u64(7)?.map(Seq),
        at: row.opt_u64(8)?.map(Time),
        minutes: row.opt_u64(9)?.and_then(|minutes| u32::try_from(minutes).ok()),
        // What only a later release asks for is asked for as a text.
        input: row.opt_u64(10)?.and_then(input_of),
        required: row.flag(11)?,
        choices: row.list(12)?,
        actions: row.rows(13)?.iter().map(action).collect::<Result<_, DecodeError>>()?,
    })
}

fn put_answer(row: &mut Writer<'_>, answer: &Answer) {
    row.u64(1, answer.to.0);
    row.list(2, answer.picked.iter().map(String::as_str));
    row.rows(3, answer.values.iter(), |row, (id, value)| {
        row.str(1, id);
        row.str(2, value);
    });
}

fn get_answer(row: &Fields<'_>) -> Result<Answer, DecodeError> {
    let value = |row: &Fields<'_>| Ok((row.str(1)?, row.str(2)?));
    let values = row.rows(3)?.iter().map(value).collect::<Result<_, DecodeError>>()?;
    Ok(Answer { to: Seq(row.u64(1)?), picked: row.list(2)?, values })
}

/// Writes the open question of a conversation.
pub fn put_question(row: &mut Writer<'_>, question: &Question) {
    row.u64(1, question.seq.0);
    row.rows(2, question.choices.iter(), |row, (id, title)| {
        row.str(1, id);
        row.str(2, title);
    });
    row.flag(3, question.multiple);
    row.rows(4, question.fields.iter(), |row, (id, required)| {
        row.str(1, id);
        row.flag(2, *required);
    });
}

/// Reads what [`put_question`] wrote.
pub fn get_question(row: &Fields<'_>) -> Result<Question, DecodeError> {
    let choice = |row: &Fields<'_>| Ok((row.str(1)?, row.str(2)?));
    let field = |row: &Fields<'_>| Ok((row.str(1)?, row.flag(2)?));
    Ok(Question {
        seq: Seq(row.u64(1)?),
        choices: row.rows(2)?.iter().map(choice).collect::<Result<_, DecodeError>>()?,
        multiple: row.flag(3)?,
        fields: row.rows(4)?.iter().map(field).collect::<Result<_, DecodeError>>()?,
    })
}

const fn kind_code(kind: Kind) -> u64 {
    match kind {
        Kind::QuickReplies => 1,
        Kind::List => 2,
        Kind::Cards => 3,
        Kind::Form => 4,
        Kind::Time => 5,
        Kind::Link => 6,
        Kind::Media => 7,
    }
}

const fn kind_of(code: u64) -> Option<Kind> {
    match code {
        1 => Some(Kind::QuickReplies),
        2 => Some(Kind::List),
        3 => Some(Kind::Cards),
        4 => Some(Kind::Form),
        5 => Some(Kind::Time),
        6 => Some(Kind::Link),
        7 => Some(Kind::Media),
        _ => None,
    }
}

const fn input_code(input: FieldInput) -> u64 {
    match input {
        FieldInput::Text => 1,
        FieldInput::Email => 2,
        FieldInput::Phone => 3,
        FieldInput::Number => 4,
        FieldInput::Date => 5,
        FieldInput::Choice => 6,
    }
}

const fn input_of(code: u64) -> Option<FieldInput> {
    match code {
        1 => Some(FieldInput::Text),
        2 => Some(FieldInput::Email),
        3 => Some(FieldInput::Phone),
        4 => Some(FieldInput::Number),
        5 => Some(FieldInput::Date),
        6 => Some(FieldInput::Choice),
        _ => None,
    }
}
