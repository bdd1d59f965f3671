//! A service as edges are told of it, as a row. Nodes of the release before tell its name and who may come, and nothing else.

use super::super::feed::PublicService;
use super::who::{put_text, put_texts};
use crate::center::{FIELD_KINDS, FieldKind, FormField, Gms, Hours, Label, Repeats, Upstream};
use crate::store::codec::fields::{DecodeError, Fields, Writer};

const NAME: u64 = 1;
const ANONYMOUS: u64 = 3;
const IDENTITY_KEY: u64 = 4;
const TITLE: u64 = 5;
const GREETING: u64 = 6;
/// The greeting by language, if it has several. Earlier releases read only the default one above.
const GREETINGS: u64 = 16;
const HOURS: u64 = 7;
const FIELDS: u64 = 8;
const GMS: u64 = 9;

/// Writes a service.
pub fn put_service(row: &mut Writer<'_>, service: &PublicService) {
    row.str(NAME, &service.name);
    row.flag(ANONYMOUS, service.anonymous);
    put_text(row, IDENTITY_KEY, service.identity_key.as_deref());
    put_text(row, TITLE, service.title.as_deref());
    put_text(row, GREETING, service.greeting.as_ref().map(|label| label.text([])));
    if let Some(hours) = &service.hours {
        row.nested(HOURS, |row| put_hours(row, hours));
    }
    row.rows(FIELDS, service.fields.iter(), put_field);
    if let Some(old) = &service.gms {
        row.nested(GMS, |row| {
            row.str(1, &old.url);
            row.u64(2, old.share.into());
        });
    }
    if let Some(label) = service.greeting.as_ref().filter(|label| label.0.keys().any(|key| !key.is_empty())) {
        row.texts(GREETINGS, &label.0);
    }
}

/// Reads what [`put_service`] wrote.
///
/// # Errors
/// A damaged row.
pub fn get_service(row: &Fields<'_>) -> Result<PublicService, DecodeError> {
    let greetings = Some(Label(row.texts(GREETINGS)?)).filter(|label| !label.0.is_empty());
    Ok(PublicService {
        name: row.str(NAME)?,
        anonymous: row.flag(ANONYMOUS)?,
        identity_key: row.opt_str(IDENTITY_KEY)?.map(Into::into),
        title: row.opt_str(TITLE)?,
        greeting: greetings.or(row.opt_str(GREETING)?.as_deref().map(Label::from)),
        hours: row.opt_nested(HOURS)?.map(|row| get_hours(&row)).transpose()?,
        fields: row.rows(FIELDS)?.iter().map(get_field).collect::<Result<_, _>>()?,
        gms: row.opt_nested(GMS)?.map(|row| get_upstream(&row)).transpose()?,
    })
}

fn get_upstream(row: &Fields<'_>) -> Result<Upstream, DecodeError> {
    Ok(Upstream { url: row.str(1)?, share: row.u32(2)? })
}

/// Writes what clients of Genesys Mobile Services find.
pub fn put_gms(row: &mut Writer<'_>, gms: &Gms) {
    row.str(1, &gms.prefix);
    row.texts(2, &gms.services);
    put_text(row, 3, gms.later.as_deref());
    row.flag(4, gms.repeats == Repeats::Trust);
}

/// Reads what [`put_gms`] wrote.
///
/// # Errors
/// A damaged row.
pub fn get_gms(row: &Fields<'_>) -> Result<Gms, DecodeError> {
    let repeats = if row.flag(4)? { Repeats::Trust } else { Repeats::Guess };
    Ok(Gms { prefix: row.str(1)?, services: row.texts(2)?, later: row.opt_str(3)?, repeats })
}

fn put_hours(row: &mut Writer<'_>, hours: &Hours) {
    row.str(1, &hours.zone);
    row.rows(2, hours.open.iter(), |row, (day, from, to)| {
        row.u64(1, (*day).into());
        row.u64(2, (*from).into());
        row.u64(3, (*to).into());
    });
    put_texts(row, 3, &hours.closed);
}

fn get_hours(row: &Fields<'_>) -> Result<Hours, DecodeError> {
    let minute =
        |row: &Fields<'_>, key| u16::try_from(row.u64(key)?).map_err(|_| DecodeError::Malformed(key));
    let range = |row: &Fields<'_>| {
        let day = u8::try_from(row.u64(1)?).map_err(|_| DecodeError::Malformed(1))?;
        Ok((day, minute(row, 2)?, minute(row, 3)?))
    };
    let open = row.rows(2)?.iter().map(range).collect::<Result<_, _>>()?;
    Ok(Hours { zone: row.str(1)?, open, closed: row.list(3)? })
}

fn put_field(row: &mut Writer<'_>, field: &FormField) {
    row.str(1, &field.name);
    row.texts(2, &field.label.0);
    put_text(row, 3, FIELD_KINDS.iter().find(|(_, kind)| *kind == field.kind).map(|(word, _)| *word));
    row.flag(4, field.required);
    put_texts(row, 5, &field.choices);
}

/// A kind of a later release is asked for as a line of text.
fn get_field(row: &Fields<'_>) -> Result<FormField, DecodeError> {
    let word = row.opt_str(3)?.unwrap_or_default();
    let kind =
        FIELD_KINDS.iter().find(|(known, _)| *known == word).map_or(FieldKind::Text, |(_, kind)| *kind);
    Ok(FormField {
        name: row.str(1)?,
        label: Label(row.texts(2)?),
        kind,
        required: row.flag(4)?,
        choices: row.list(5)?,
    })
}
