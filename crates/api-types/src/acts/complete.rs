//! The request body of `conclude`.

use holdfast_base::types::Seq;
use holdfast_domain::session::event::{CompleteAs, Correction};
use holdfast_domain::session::input::Act;
use serde::Deserialize;
use utoipa::ToSchema;

use super::{ActBody, ParsedAct};
use crate::bodies;

// It extends `bodies::Conclude`, which callers build and which therefore gains no field.
/// Complete wrap-up of the interaction.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Conclude {
    /// The caller's idempotency ID for this request.
    id: Option<String>,
    /// A disposition code of the service.
    disposition: Option<String>,
    /// A wrap-up note.
    note: Option<String>,
    /// The last seq that the caller has read. The request fails if the customer has written since.
    after: Option<u64>,
    /// Do not list the conversation for a follow-up, even if it is unanswered.
    dismiss: Option<bool>,
    /// Like `dismiss`; also sets the disposition `spam` and skips the survey. The sender is not blocked.
    spam: Option<bool>,
    /// In the inbox: close it after ten seconds, in which `pull` undoes the request.
    undoable: Option<bool>,
    /// With `undoable`: an undo also cancels the caller's unsent emails that follow `after`.
    with_reply: Option<bool>,
}

impl ActBody for Conclude {
    fn into_act(self) -> ParsedAct {
        let Self { id, disposition, note, after, dismiss, spam, undoable, with_reply } = self;
        if undoable != Some(true) {
            return bodies::Conclude { id, disposition, note, after, dismiss, spam }.into_act();
        }
        let outcome = match (spam, dismiss) {
            (Some(true), _) => CompleteAs::Spam,
            (_, Some(true)) => CompleteAs::Dismissed,
            _ => CompleteAs::Done,
        };
        let reply_after = (with_reply == Some(true)).then_some(Seq(after.unwrap_or(0)));
        let complete = Correction::Complete { disposition, note, outcome, reply_after };
        ParsedAct { id, after, act: Ok(Act::Correct(complete)) }
    }
}
