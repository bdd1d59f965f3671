//! Notes about a contact. Each belongs to the unit in which it was written.

use axum::Json;
use axum::extract::RawPathParams;
use axum::http::StatusCode;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::time::Moment;
use holdfast_base::types::SessionId;
use holdfast_domain::contact::{Change, EntryId};

use super::bodies::AddNote;
use super::input::Sanitizer;
use super::responses::{ContactNote, ContactNotes, NoteWritten};
use crate::http::{Body, Params};
use crate::policy::IdempotencyHeader;
use crate::policy::contacts::{ContactPath, ContactUser};
use crate::resource::{Routes, handlers};

pub(super) fn routes() -> Routes {
    handlers![list_contact_notes, add_contact_note, delete_contact_note]
}

/// List a contact's notes, newest first
#[utoipa::path(get, path = "/v1/contacts/{contact}/notes", tag = "contacts",
    params(("through" = Option<String>, Query)),
    responses((status = 200, body = ContactNotes), (status = 404, description = "no_contact")))]
async fn list_contact_notes(
    user: ContactUser,
    ContactPath(id): ContactPath,
    params: Params,
) -> Result<Json<ContactNotes>, Problem> {
    let contact = user.read(id, &params).await?;
    let notes = user.notes(&contact).await?.into_iter().map(|note| ContactNote {
        deletable: user.may_delete(&note),
        note_id: note.id.to_string(),
        author: note.author,
        unit: note.unit,
        at: Moment(note.at),
        text: note.text,
    });
    Ok(Json(ContactNotes { notes: notes.collect() }))
}

/// Add a note to a contact
#[utoipa::path(post, path = "/v1/contacts/{contact}/notes", tag = "contacts", request_body = AddNote,
    params(("through" = Option<String>, Query)),
    responses((status = 200, body = NoteWritten), (status = 404, description = "no_contact"),
        (status = 413, description = "too_large")))]
async fn add_contact_note(
    user: ContactUser,
    ContactPath(contact): ContactPath,
    key: IdempotencyHeader,
    params: Params,
    Body(body): Body<AddNote>,
) -> Result<Json<NoteWritten>, Problem> {
    let id = key.message_id(&user.state, body.id.as_deref())?;
    let outcome = async {
        let target = user.editable(contact, &params).await?;
        let text = Sanitizer::new(&user.center, &target.units).note_text(&body.text)?;
        let unit = target.units.first().ok_or(Code::Internal)?.clone();
        let contact = user.member_through(&target, &params).await?;
        let through = params.text("through").and_then(SessionId::parse);
        let change = match through {
            Some(through) => Change::AddNoteViaSession { contact, unit, text, via_session: through },
            None => Change::AddNote { contact, unit, text },
        };
        user.submit_change(id, change).await
    };
    let written = user.audited("contact_note", contact, outcome.await)?;
    let note_id = written.added_entry.ok_or(Code::Internal)?.to_string();
    Ok(Json(NoteWritten { contact_id: written.contact.to_string(), note_id }))
}

/// Delete a note
///
/// For its author and supervisors of its unit. Deleting a note that does not exist succeeds.
#[utoipa::path(delete, path = "/v1/contacts/{contact}/notes/{note}", tag = "contacts",
    params(("through" = Option<String>, Query)),
    responses((status = 204, description = "Deleted"), (status = 403, description = "not_allowed"),
        (status = 404, description = "no_contact"), (status = 409, description = "on_hold")))]
async fn delete_contact_note(
    user: ContactUser,
    ContactPath(contact): ContactPath,
    path: RawPathParams,
    params: Params,
) -> Result<StatusCode, Problem> {
    let note = path.iter().find(|(name, _)| *name == "note").and_then(|(_, id)| EntryId::parse(id));
    let note = note.ok_or_else(|| Problem::malformed("note", "The path must end with a `note_id`."))?;
    let outcome = async {
        let target = user.editable(contact, &params).await?;
        let notes = user.notes(&target.contact).await?;
        let Some(found) = notes.iter().find(|found| found.id == note) else { return Ok(()) };
        if !user.may_delete(found) {
            let detail = "Only the author or a supervisor of the note's unit can delete it.";
            return Err(Problem { detail: detail.into(), ..Code::NotAllowed.into() });
        }
        user.submit_change(user.state.random_id(), Change::DeleteNote { contact: target.id, note })
            .await
            .map(drop)
    };
    user.audited("contact_note_delete", contact, outcome.await)?;
    Ok(StatusCode::NO_CONTENT)
}
