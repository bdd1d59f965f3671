//! Sends a started action once its `Started` event is published, and appends the outcome (protocol rules X1
//! to X3). A new owner resumes from the journal alone.

use holdfast_base::types::{Seq, SessionId};
use holdfast_domain::contact::Link;
use holdfast_domain::session::event::{
    ActionCommand, ActionEvent, ActionOutcome, ActionStep, CallOutcome, Event, EventKind,
};
use holdfast_domain::session::input::{Act, Input};
use holdfast_domain::session::{Head, Session};
use holdfast_history::related::Relation;
use holdfast_shard_api::RequestError;
use holdfast_shard_api::outbound::ActionCall;
use holdfast_store::rows::ReadError;

use super::delivery::system_input;
use crate::services::NodeServices;
use crate::worker::journal::{Journals, OpenJournal};
use crate::worker::{Completion, JournalKey, Worker};

/// The newest entries of a contact's history that are examined. Each costs one read.
const HISTORY_ENTRIES_MAX: usize = 10;

/// What this owner has done about the session's started action. It may be lost.
#[derive(Debug)]
pub enum ActionRun {
    /// No action is started, or the journal was loaded with one, which may therefore have been sent.
    None,
    /// This owner decided the start, so no other can have sent it.
    Unsent,
    /// The request of this proposal is running.
    InFlight(Seq),
    /// The outcome waits for room in the window.
    Finished(Box<Input>),
}

impl ActionRun {
    /// Call for each event that this owner appends, and never for an adopted one.
    pub fn observe(&mut self, event: &Event) {
        let EventKind::Action(action) = &event.kind else { return };
        match action.step {
            ActionStep::Started => *self = Self::Unsent,
            ActionStep::Ended { .. } => *self = Self::None,
            ActionStep::Proposed(_)
            | ActionStep::Confirmed
            | ActionStep::Approved
            | ActionStep::Resolved { .. } => {}
        }
    }

    fn finished(proposal: Seq, outcome: CallOutcome, result: String) -> Self {
        Self::Finished(system_input(
            Act::Action(ActionCommand::Report { proposal, outcome, result }).normalized(),
            None,
        ))
    }
}

impl Worker {
    /// Takes the next step for a started action whose event is published.
    pub(super) fn run_action(&mut self, journal: &mut OpenJournal, proposal: Seq) {
        if matches!(journal.action_run, ActionRun::None | ActionRun::Unsent) {
            self.send_action(journal, proposal);
        }
        if let ActionRun::Finished(outcome) = &journal.action_run {
            let outcome = outcome.clone();
            // If it cannot be appended now, the pending effect brings the worker back here.
            self.append_report(journal, &outcome);
        }
    }

    fn send_action(&mut self, journal: &mut OpenJournal, proposal: Seq) {
        let Some(mut call) = self.action_call(journal) else { return };
        let is_forbidden = call.may_have_arrived && !call.request.action.effect.may_resend();
        if is_forbidden || self.services.status.get().is_held() {
            let outcome = if call.may_have_arrived { CallOutcome::MaybeSent } else { CallOutcome::NotSent };
            journal.action_run = ActionRun::finished(proposal, outcome, String::new());
            return;
        }
        journal.action_run = ActionRun::InFlight(proposal);
        let key = journal.key();
        let (services, outbound) = (self.services.node_services.clone(), self.services.outbound.clone());
        let is_new_write = call.request.action.effect.is_write() && !call.may_have_arrived;
        let head = journal.session().filter(|_| is_new_write).map(Session::head);
        self.spawn_completion(async move {
            let began = services.runtime.monotonic_nanos();
            let is_withheld = match &head {
                Some(head) => has_unknown_outcome_elsewhere(&services, head).await,
                None => Ok(false),
            };
            let spent = (services.runtime.monotonic_nanos() - began) / 1_000_000;
            call.request.timeout_ms = call.request.timeout_ms.saturating_sub(spent);
            let (call, result) = match is_withheld {
                Ok(true) => (CallOutcome::Withheld, String::new()),
                Ok(false) if call.request.timeout_ms > 0 => outbound.run_action(call).await,
                Ok(false) | Err(_) => (CallOutcome::NotSent, String::new()),
            };
            Completion::ActionEnded(key, proposal, call, result)
        });
    }

    /// `None` if the session's clock is about to end the action.
    fn action_call(&self, journal: &OpenJournal) -> Option<ActionCall> {
        let session = journal.session()?;
        let config = self.services.centers.service_config(session.service(), false, self.wall_clock())?;
        let request = session
            .action_request(&self.decision_context(&config, journal.clock_offset), self.time_of(journal))?;
        let id = format!("{}.action.{}", session.id(), request.proposal_seq.0);
        Some(ActionCall {
            id: self.services.status.get().unique_id(&id, request.started_at),
            session: session.id(),
            service: session.service().to_owned(),
            center: self.services.centers.current(),
            request,
            may_have_arrived: !matches!(journal.action_run, ActionRun::Unsent),
        })
    }

    pub(crate) fn on_action_finished(
        &mut self,
        journals: &mut Journals,
        key: &JournalKey,
        proposal: Seq,
        call: CallOutcome,
        result: String,
    ) {
        let Some(journal) = journals.get_open(key) else { return };
        if matches!(journal.action_run, ActionRun::InFlight(running) if running == proposal) {
            journal.action_run = ActionRun::finished(proposal, call, result);
            self.run_action(journal, proposal);
            self.after_change(journal);
        }
    }
}

/// Whether a related conversation, or another of the verified customer, has an unknown outcome, which a write
/// could repeat.
async fn has_unknown_outcome_elsewhere(services: &NodeServices, own: &Head) -> Result<bool, RequestError> {
    let others = other_sessions(services, own.id, &own.unit).await;
    let mut heads = others.map_err(|_| RequestError::Unknown)?;
    let has_merges =
        |head: &&Head| head.email_links.as_ref().is_some_and(|links| !links.merged_from.is_empty());
    let roots = [own].into_iter().chain(heads.iter().filter(has_merges)).cloned().collect();
    heads.extend(services.relations().find(roots, Relation::ALL).await?.into_iter().map(|it| it.head));
    Ok(heads.iter().any(|head| head.has_unknown_action && head.id != own.id))
}

/// Counts an action that has ended, and logs an unknown outcome.
pub(crate) fn record_metrics(session: &Session, event: &ActionEvent) {
    let ActionStep::Ended { outcome, .. } = event.step else { return };
    holdfast_metrics::shard().actions.with_label_values(&[event.action.as_str(), outcome.name()]).inc();
    if outcome == ActionOutcome::Unknown {
        tracing::warn!(outside = event.action, session = %session.id(), "the outcome of an action is unknown");
    }
}

/// The same verified customer's other recent conversations in the unit.
async fn other_sessions(
    services: &NodeServices,
    session: SessionId,
    unit: &str,
) -> Result<Vec<Head>, ReadError> {
    let reader = services.contact_reader();
    let mut heads = Vec::new();
    let Some(own) = reader.link(session).await? else { return Ok(heads) };
    let Some(contact) = reader.stored_contact(own.contact).await? else { return Ok(heads) };
    for (_, other) in reader.listed_sessions(&contact, &[unit.to_owned()], HISTORY_ENTRIES_MAX).await? {
        if other == session {
            continue;
        }
        let (head, link) = reader.head_and_link(other).await?;
        if link.is_some_and(|link| contact.profile(link.contact).is_some() && is_same_person(&own, &link)) {
            heads.extend(head);
        }
    }
    Ok(heads)
}

/// Whether two links to one contact rest on more than typed identifiers.
fn is_same_person(link: &Link, other: &Link) -> bool {
    let supplied = link.supplied_values.as_ref().zip(other.supplied_values.as_ref());
    link.verified && other.verified
        || supplied
            .is_some_and(|(link, other)| link.proven_identifiers().any(|proof| other.has_proven(proof)))
}
