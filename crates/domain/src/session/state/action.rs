//! The actions' part of a session's state. It is apart from the flow's step, so that it outlives the bot.

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::{MessageId, PartyId, Seq, Time};

use crate::session::Session;
use crate::session::event::Proposal;

/// The successful writes that are remembered. Beyond that, every write counts as a repetition.
pub(crate) const TRACKED_WRITES_MAX: usize = 64;
/// The actions that may run under an id with [`ONCE_ID_PREFIX`]. Beyond that, every one counts as done.
const ONCE_ACTIONS_MAX: usize = 64;
/// Marks the id of a run that several people may request, such as a desk's own lookup. Ids are per sender, so
/// an equal id alone would not prevent a second run.
const ONCE_ID_PREFIX: &str = "once-";

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct ActionState {
    #[store(1)]
    pub(crate) open: Option<OpenAction>,
    /// The write whose outcome is unknown. It blocks further writes, so there is only one.
    #[store(2)]
    pub(crate) unresolved_write: Option<PastWrite>,
    #[store(3)]
    pub(crate) succeeded_writes: Vec<PastWrite>,
    /// The bots' proposals since the customer's last message.
    #[store(4, default)]
    pub(crate) proposal_count: u32,
    #[store(5, default)]
    pub(crate) invalid_proposal_count: u32,
    /// The action that awaits approval while a read is open. It is the open one again afterward.
    #[store(6)]
    pub(crate) paused_action: Option<OpenAction>,
    /// The latest event of the open conversation which reported that a write has failed, or may have.
    #[store(7, level = 7)]
    pub(crate) last_failure_seq: Option<Seq>,
    /// The actions that have run under an id with [`ONCE_ID_PREFIX`].
    #[store(8, level = 7)]
    pub(crate) once_actions_run: Vec<String>,
}

pub(crate) fn is_once_id(id: &MessageId) -> bool {
    id.0.starts_with(ONCE_ID_PREFIX)
}

/// An action that has not ended.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct OpenAction {
    #[store(1)]
    pub proposal_seq: Seq,
    #[store(2)]
    #[show]
    pub name: String,
    #[store(3)]
    #[show]
    pub proposal: Proposal,
    #[store(4)]
    #[show]
    pub stage: ActionStage,
    #[store(5)]
    pub proposed_at: Time,
    #[store(6)]
    pub(crate) proposing_bot: Option<PartyId>,
    /// The message that asks for the confirmation, and when it was written or, on a channel, sent.
    #[store(7)]
    pub(crate) confirmation_message: Option<(Time, Seq)>,
    /// Whether the customer has got another message since, to which a typed "yes" could refer.
    #[store(9)]
    pub(crate) is_interrupted: bool,
    #[store(10)]
    pub(crate) started: Option<(Time, Seq)>,
    /// Whether the arguments are no longer those that were proposed.
    #[store(12)]
    pub(crate) is_redacted: bool,
}

/// What an open action waits for.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum ActionStage {
    #[store(0)] Confirmation,
    #[store(1)] Approval,
    /// Nothing; the same decision starts it.
    #[store(2)] Ready,
    #[store(3)] AwaitingResponse,
}

/// A write that took effect, or may have.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub(crate) struct PastWrite {
    #[store(1)]
    pub(crate) seq: Seq,
    #[store(2)]
    #[show]
    pub(crate) name: String,
    /// The hash of the proposer's arguments. A redaction removes it, and any arguments then count as the same.
    #[store(3)]
    pub(crate) arguments_hash: Option<u64>,
}

pub(crate) fn hash_arguments(arguments: &str) -> u64 {
    xxhash_rust::xxh3::xxh3_64(arguments.as_bytes())
}

impl Session {
    /// The conversation's open action.
    #[must_use]
    pub fn open_action(&self) -> Option<&OpenAction> {
        self.actions.as_ref()?.open.as_ref()
    }

    /// The action whose approval must wait for the open read.
    pub(crate) fn paused_action(&self) -> Option<&OpenAction> {
        self.actions.as_ref()?.paused_action.as_ref()
    }

    /// The proposal whose outcome is unknown, until a person records it.
    #[must_use]
    pub fn unresolved_action(&self) -> Option<Seq> {
        Some(self.actions.as_ref()?.unresolved_write.as_ref()?.seq)
    }

    pub(crate) fn action_needs_person(&self) -> bool {
        self.unresolved_action().is_some() || self.awaits_approval()
    }

    pub(crate) fn awaits_approval(&self) -> bool {
        self.paused_action().is_some()
            || self.open_action().is_some_and(|open| open.stage == ActionStage::Approval)
    }

    /// Whether an action awaits its approval, or has been approved and not ended.
    pub(crate) fn has_action_in_review(&self) -> bool {
        let is_reviewed =
            |open: &OpenAction| open.proposal.needs_approval && open.stage != ActionStage::Confirmation;
        self.paused_action().or(self.open_action()).is_some_and(is_reviewed)
    }

    pub(crate) fn is_bot_awaiting_action(&self) -> bool {
        self.open_action()
            .is_some_and(|open| open.proposing_bot.is_some() && open.proposing_bot == self.flow_bot_party())
    }

    pub(crate) fn has_run_once(&self, name: &str) -> bool {
        let names = self.actions.as_ref().map_or(&[][..], |actions| &actions.once_actions_run);
        names.len() >= ONCE_ACTIONS_MAX || names.iter().any(|it| it == name)
    }

    pub(crate) fn has_same_write_succeeded(&self, name: &str, arguments: &str) -> bool {
        let writes = self.actions.as_ref().map_or(&[][..], |actions| &actions.succeeded_writes);
        let is_same = |it: &PastWrite| {
            it.name == name && it.arguments_hash.is_none_or(|own| own == hash_arguments(arguments))
        };
        writes.len() >= TRACKED_WRITES_MAX || writes.iter().any(is_same)
    }
}
