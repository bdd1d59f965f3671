//! Redacting a text of a conversation, and its copies.

mod forwards;
mod thread;

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use axum::Json;
use axum::extract::RawPathParams;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::bodies::TextRange;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::Written;
use holdfast_base::types::{MessageId, Seq, SessionId};
use holdfast_decision_log::{Decision, MergedThread};
use holdfast_domain::contact::SessionFacts;
use holdfast_domain::session::Rejection;
use holdfast_domain::session::event::{Actor, CharRange, Event, EventKind, MessageRedacted};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::redaction::{
    CopyFinder, InheritableValue, PlannedRedaction, QuoteFinder, RANGES_MAX, TEXT_FIELD,
};
use holdfast_shard_api::{Principal, Receipt, RequestError, StaffRouter};
use serde::Deserialize;
use utoipa::ToSchema;

pub(crate) use self::forwards::remove_retracted_copies;
use crate::http::Body;
use crate::policy::{ApiState, Caller, IdempotencyHeader, RedactPermit, SessionPath};
use crate::resource::{Routes, SharedState, handlers};
use crate::routes::admin::unavailable;

const ARCHIVING_BACKOFF_MS: [u64; 4] = [10, 50, 250, 1_000];

pub(super) fn routes() -> Routes {
    handlers![redact]
}

/// The text to remove.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct Redaction {
    /// The caller's idempotency ID for this request.
    id: Option<String>,
    /// 1 to 16 parts of the text. Without it, the whole text is removed.
    ranges: Option<Vec<TextRange>>,
    /// Selects one text of an event that has several, such as `data.customer.pin` or `contact.email`. Without
    /// it, all are removed; `created` and an email's headers, such as `envelope.bcc`, require it.
    field: Option<String>,
}

/// Redact a text and its copies
///
/// For supervisors and admins of the conversation's unit, at any time. Each character becomes `*`, and structured
/// content is dropped. This cannot be undone, and repeating it changes nothing. An archived conversation gets no
/// event, so `seq` in the response is then its last one. Copies in userdata, in what flows and bots wrote,
/// in the contact's profile, in related conversations and in email that arrives later are redacted too.
#[utoipa::path(post, path = "/v1/sessions/{session}/messages/{seq}/redact", tag = "work", request_body = Redaction,
    params(("seq" = u64, Path, description = "The seq of the event that has the text.")),
    responses((status = 200, body = Written), (status = 404, description = "no_session or no_message"),
        (status = 409, description = "on_hold"), (status = 410, description = "session_erased")))]
async fn redact(
    state: SharedState,
    caller: Caller,
    SessionPath(session): SessionPath,
    (params, key): (RawPathParams, IdempotencyHeader),
    Body(body): Body<Redaction>,
) -> Result<Response, Problem> {
    let event = caller.audit_event("message_redact").object(session);
    let permit = caller.redact_permit(session).await?;
    let seq = params.iter().find(|(name, _)| *name == "seq").and_then(|(_, text)| text.parse().ok());
    let seq = Seq(seq.ok_or(Code::NoMessage)?);
    let id = key.message_id(&state, body.id.as_deref())?;
    let selection = Selection::new(readable_event(&state, permit.principal(), session, seq).await?, body)?;
    let event = event.detail(selection.audit_detail());
    let work = async {
        if permit.is_on_hold(&state).await? {
            return Err(Code::OnHold.into());
        }
        let result =
            Box::pin(Redactor { state: &state, permit: &permit }.run_in_thread(&selection, &id)).await;
        permit.invalidate_lists().await;
        result
    };
    let receipt = state.audit_change(event, work).await?;
    Ok(Json(Written::new(&id, None, &receipt)).into_response())
}

/// Repeats a logged redaction, if the restored store has its event. A hold that was placed later does not stop it.
pub async fn replay_redaction(
    state: &ApiState,
    router: &Arc<dyn StaffRouter>,
    logged: &holdfast_decision_log::Redaction,
) -> Result<(), Problem> {
    let by = Actor::Integration("restore".into());
    let Some(permit) = RedactPermit::internal(router, logged.session, by).await? else { return Ok(()) };
    let event = match readable_event(state, permit.principal(), logged.session, logged.seq).await {
        Err(problem) if problem.code == Code::NoMessage => return Ok(()),
        found => found?,
    };
    let mut fields = event.kind.text_fields();
    fields.retain(|(name, _)| logged.fields.contains(name));
    if event.at != logged.at || fields.is_empty() {
        return Ok(());
    }
    let selection = Selection { event, fields, ranges: logged.ranges.clone() };
    permit.suppress_quotes(&selection.unquotable_texts()).await?;
    Redactor { state, permit: &permit }.apply(&selection, &state.random_id()).await.map(drop)
}

async fn readable_event(
    state: &ApiState,
    principal: &Principal,
    session: SessionId,
    seq: Seq,
) -> Result<Arc<Event>, Problem> {
    let before = Seq(seq.0.checked_sub(1).ok_or(Code::NoMessage)?);
    let page = match state.sessions().page(principal.clone(), session, before, 1).await {
        Err(RequestError::Rejected(Rejection::StaleOwner { .. } | Rejection::LostInRestore)) => {
            return Err(Code::NoMessage.into());
        }
        page => page?,
    };
    let event = page.events.first().filter(|event| event.seq == seq).ok_or(Code::NoMessage)?;
    Ok(event.clone())
}

/// The texts of one event that a request removes.
struct Selection {
    event: Arc<Event>,
    /// Names and values; never empty.
    fields: Vec<(String, String)>,
    ranges: Vec<CharRange>,
}

impl Selection {
    fn new(event: Arc<Event>, body: Redaction) -> Result<Self, Problem> {
        let mut fields = event.kind.text_fields();
        let needs_field = matches!(event.kind, EventKind::Created(_));
        let is_default = |name: &str| !needs_field && !name.starts_with("envelope.");
        fields
            .retain(|(name, _)| body.field.as_ref().map_or_else(|| is_default(name), |field| field == name));
        let ranges = match &fields[..] {
            [] => return Err(Code::NoMessage.into()),
            [(_, text)] => checked_ranges(body.ranges, text.chars().count())?,
            _ if body.ranges.is_none() => Vec::new(),
            _ => {
                return Err(Problem::malformed(
                    "field",
                    "The event has several texts, so `ranges` requires `field`.",
                ));
            }
        };
        Ok(Self { event, fields, ranges })
    }

    fn message_redaction(&self) -> Option<PlannedRedaction> {
        let redaction = MessageRedacted::new(self.event.seq, self.ranges.clone());
        let is_message = self.fields.iter().all(|(name, _)| name == TEXT_FIELD);
        is_message.then_some(PlannedRedaction { redaction, audience: self.event.audience })
    }

    fn quote_finder(&self) -> QuoteFinder {
        QuoteFinder::new(&self.event, &self.fields, &self.ranges)
    }

    fn unquotable_texts(&self) -> BTreeSet<String> {
        self.quote_finder().texts().map(str::to_owned).collect()
    }

    /// The detail of the audit entry. It omits the field, whose key a customer may have chosen.
    fn audit_detail(&self) -> String {
        let ranges: Vec<_> =
            self.ranges.iter().map(|range| format!("{}-{}", range.start, range.end)).collect();
        if ranges.is_empty() {
            format!("seq {}, whole text", self.event.seq)
        } else {
            format!("seq {}, ranges {}", self.event.seq, ranges.join(" "))
        }
    }
}

/// What a selection entails in its own conversation.
#[derive(Default)]
struct Plan {
    /// The selected text goes last, because a retry needs it to find the remaining copies.
    steps: Vec<PlannedRedaction>,
    has_too_many_copies: bool,
    profile_values: Vec<SessionFacts>,
    inheritable: Vec<InheritableValue>,
}

struct Redactor<'a> {
    state: &'a ApiState,
    permit: &'a RedactPermit,
}

impl Redactor<'_> {
    async fn apply_and_log(
        &self,
        selection: &Selection,
        id: &MessageId,
        merged: &[MergedThread],
    ) -> Result<Receipt, Problem> {
        let result = self.apply(selection, id).await;
        let may_be_stored = result
            .as_ref()
            .err()
            .is_none_or(|problem| matches!(problem.code, Code::TooLarge | Code::Unknown));
        if let (Some(log), true) = (self.state.decisions.get(), may_be_stored) {
            let (thread, fingerprints) = self.permit.suppression_entry(&selection.unquotable_texts());
            let redaction = holdfast_decision_log::Redaction {
                thread: Some(thread),
                fingerprints,
                merged: merged.to_vec(),
                session: self.permit.session(),
                seq: selection.event.seq,
                at: selection.event.at,
                fields: selection.fields.iter().map(|(name, _)| name.clone()).collect(),
                ranges: selection.ranges.clone(),
            };
            log.record(&Decision::Redacted { redaction }).await;
        }
        if let Ok(receipt) = &result {
            self.permit.await_head(self.state, receipt.seq).await?;
        }
        result
    }

    async fn plan(&self, selection: &Selection, id: &MessageId) -> Result<Plan, Problem> {
        let scan = self.permit.scan().await?;
        let of_field = |(name, text): &(String, String)| {
            PlannedRedaction::for_field(&scan.state, &selection.event, name, text, selection.ranges.clone())
        };
        let originals: Vec<PlannedRedaction> = selection
            .message_redaction()
            .map_or_else(|| selection.fields.iter().map(of_field).collect(), |redaction| vec![redaction]);
        let mut finder = CopyFinder::new(&scan.state, &originals);
        let mut is_id_used = false;
        let visits = scan.for_each(|event| {
            is_id_used |= event.request_id.as_ref() == Some(id) && event.by == self.permit.principal().by;
            finder.visit(event);
        });
        visits.await.map_err(unavailable)?;
        // Under a known id, the request is either finished or about to be rejected.
        if is_id_used {
            return Ok(Plan { steps: originals.last().cloned().into_iter().collect(), ..Plan::default() });
        }
        let profile_values = finder.contact_values(&self.state.center());
        let inheritable = finder.inheritable_values().to_vec();
        let (mut steps, is_complete) = finder.finish();
        steps.extend(originals);
        Ok(Plan { steps, has_too_many_copies: !is_complete, profile_values, inheritable })
    }

    async fn apply(&self, selection: &Selection, id: &MessageId) -> Result<Receipt, Problem> {
        let Plan { mut steps, has_too_many_copies, profile_values, .. } = self.plan(selection, id).await?;
        for value in profile_values {
            self.permit.redact_profile(value).await?;
        }
        let last = steps.pop().ok_or(Code::Internal)?;
        let mut is_complete = !has_too_many_copies;
        for step in steps {
            match self.submit(step, self.state.random_id()).await {
                Err(problem) if problem.code == Code::TooLarge => is_complete = false,
                Err(problem) => return Err(problem),
                Ok(_) => {}
            }
        }
        let receipt = self.submit(last, id.clone()).await?;
        let detail = "The text is redacted, but it has too many copies. Redact the remaining ones after the \
                      conversation has ended.";
        if is_complete { Ok(receipt) } else { Err(Problem::field(Code::TooLarge, "redactions", detail)) }
    }

    /// A journal that is ready for archiving takes no more events, and its record can be rewritten a moment later.
    async fn submit(
        &self,
        PlannedRedaction { redaction, audience }: PlannedRedaction,
        id: MessageId,
    ) -> Result<Receipt, Problem> {
        self.permit.unlist(&redaction).await?;
        let request = ActRequest {
            by: self.permit.principal().by.clone(),
            id,
            known_seq: None,
            act: Act::Redact { redaction, audience },
        };
        for backoff_ms in ARCHIVING_BACKOFF_MS {
            match self
                .state
                .sessions()
                .act(self.permit.principal().clone(), self.permit.session(), request.clone())
                .await
            {
                Err(RequestError::Rejected(Rejection::Stopped)) => {
                    self.state.runtime.sleep(Duration::from_millis(backoff_ms)).await;
                }
                result => return Ok(result?),
            }
        }
        Err(Code::Unknown.into())
    }
}

/// A range beyond the text is rejected, because it was probably counted in another unit and would miss.
fn checked_ranges(ranges: Option<Vec<TextRange>>, length: usize) -> Result<Vec<CharRange>, Problem> {
    let Some(ranges) = ranges else { return Ok(Vec::new()) };
    if ranges.is_empty() {
        return Err(Problem::malformed("ranges", "`ranges` is empty. Omit it to redact the whole text."));
    }
    if ranges.len() > RANGES_MAX {
        return Err(Problem::too_large("ranges", RANGES_MAX as u64));
    }
    if ranges.iter().any(|range| range.start >= range.end || range.end as usize > length) {
        let detail = format!(
            "Each range needs start < end <= {length}, the length of the text in Unicode scalar values."
        );
        return Err(Problem::field(Code::Malformed, "ranges", detail));
    }
    Ok(ranges.into_iter().map(|TextRange { start, end }| CharRange { start, end }).collect())
}
