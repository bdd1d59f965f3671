//! Checks a proposal, and fixes its final arguments.

use std::collections::BTreeMap;

use holdfast_base::types::PartyId;
use holdfast_config::center::Center;
use holdfast_config::center::integrations::{Action, BindSource, parse_arguments};
use holdfast_text::masking::Masks;
use serde_json::{Map, Value};

use crate::contact::{ChannelAddress, IdentifierKind, signed};
use crate::session::decide::DecisionBuilder;
use crate::session::event::{
    ActionEnd, ActionEvent, ActionOutcome, ActionStep, Actor, BotProposal, MODEL_DATA_BYTES_MAX, Proposal,
    UNKNOWN_ACTION,
};
use crate::session::sanitize::{canonical_arguments, make_storable};
use crate::session::{ActionStage, DecisionContext, Rejection, Session, email};

const PROPOSALS_PER_MESSAGE_MAX: u32 = 32;
/// The invalid proposal that hands over.
const INVALID_PROPOSALS_MAX: u32 = 3;

fn invalid(problem: impl Into<String>) -> Rejection {
    Rejection::InvalidArguments { problem: problem.into() }
}

impl Session {
    /// Whether the customer takes part. Staff can address anyone, so that proves nothing until they get a reply.
    pub(in crate::session::decide) fn has_customer_participated(
        &self,
        source: BindSource,
        center: &Center,
    ) -> bool {
        let Some(init) = self.init.as_deref() else { return false };
        let is_agents_choice = match init.creator {
            Actor::Party(_) => return true,
            Actor::Staff(_) => true,
            Actor::System if self.data.contains_key(email::STARTED_BY_KEY) => true,
            Actor::System if init.reopened.is_some() => return true,
            Actor::System | Actor::Integration(_) if init.channel.is_none() => return true,
            Actor::System | Actor::Integration(_) => false,
        };
        let has_written = self.last_inbound_message().is_some_and(|(id, _)| id.is_some())
            && self.messaging.email.as_ref().is_none_or(|email| !email.forbids_auto_reply);
        has_written
            && (!is_agents_choice || source != BindSource::ContactId || init.can_reply_confirm(center))
    }

    /// The value of a bound argument. Nothing that a customer, bot or agent has typed is a source.
    fn bound_value(&self, source: BindSource, center: &Center) -> Option<String> {
        let proven = |key: &str, kind: IdentifierKind| {
            // Masking or a redaction may have changed a claim.
            self.data.get(key).filter(|claim| !claim.contains('*')).cloned().or_else(|| {
                let channel = self.channel()?;
                ChannelAddress::new(center.configured_channel(&channel.name)?.kind(), &channel.address)?
                    .identifiers(&channel.name)
                    .find(|identifier| identifier.verified && identifier.kind == kind)
                    .map(|identifier| identifier.value)
            })
        };
        let value = match source {
            BindSource::Identity => self.init.as_ref()?.signed_subject.clone(),
            BindSource::ContactId => self
                .contact
                .identification
                .as_ref()
                .filter(|link| link.verified && !link.is_manually_chosen)
                .map(|link| link.contact_id.to_string()),
            BindSource::VerifiedEmail => proven(signed::EMAIL_KEY, IdentifierKind::Email),
            BindSource::VerifiedPhone => proven(signed::PHONE_KEY, IdentifierKind::Phone),
            BindSource::VerifiedCustomer => {
                proven(signed::CUSTOMER_NUMBER_KEY, IdentifierKind::CustomerNumber)
            }
        };
        value.filter(|value| !value.trim().is_empty())
    }

    /// The proposal as if nobody had to agree, and its parsed arguments.
    fn check_proposal(
        &self,
        name: &str,
        action: &Action,
        json: &str,
        rules: &DecisionContext<'_>,
    ) -> Result<(Proposal, Map<String, Value>), Rejection> {
        // The approver may need to look something up first.
        let may_pause = !action.effect.is_write() && self.paused_action().is_none();
        if self.open_action().is_some_and(|open| !may_pause || open.stage != ActionStage::Approval) {
            return Err(Rejection::ActionOpen);
        }
        if action.effect.is_write() && self.unresolved_action().is_some() {
            return Err(Rejection::ActionUnresolved);
        }
        // First, because another error could name a key that must be masked.
        let arguments = storable_arguments(json, rules)?;
        let parsed = action.check_arguments(json).map_err(invalid)?;
        let mut bound = BTreeMap::new();
        for (argument, source) in &action.bind {
            if !self.has_customer_participated(*source, rules.center) {
                let source = source.name();
                return Err(invalid(format!(
                    "the customer has not written yet: the action needs their `{source}`"
                )));
            }
            let value = self.bound_value(*source, rules.center).ok_or_else(|| {
                invalid(format!("the customer is not verified: the action needs their `{}`", source.name()))
            })?;
            if !rules.masks.mask_value(argument, &value).matched_rules.is_empty() {
                return Err(invalid(format!("the service masks the customer's `{}`", source.name())));
            }
            bound.insert(argument.clone(), value);
        }
        let proposal = Proposal {
            is_duplicate: action.effect.is_write() && self.has_same_write_succeeded(name, &arguments),
            arguments,
            bound_arguments: bound,
            effect: action.effect,
            receiver: action.receiver().to_owned(),
            config_fingerprint: action.fingerprint(),
            timeout_ms: action.within,
            ..Proposal::default()
        };
        Ok((proposal, parsed))
    }

    /// A bot's proposal, and the question that the customer must confirm.
    fn check_bot_proposal(
        &self,
        name: &str,
        action: &Action,
        json: &str,
        rules: &DecisionContext<'_>,
    ) -> Result<(Proposal, Option<String>), Rejection> {
        let (proposal, arguments) = self.check_proposal(name, action, json, rules)?;
        let question = action.render_confirmation(&arguments, self.language()).transpose();
        let question = question.map_err(|error| invalid(format!("no confirmation can be shown: {error}")))?;
        let needs_approval = proposal.is_duplicate || action.needs_approval(&arguments);
        Ok((Proposal { needs_confirmation: question.is_some(), needs_approval, ..proposal }, question))
    }
}

/// The text to store. Masking it would send something other than what was proposed.
fn storable_arguments(json: &str, rules: &DecisionContext<'_>) -> Result<String, Rejection> {
    let text = canonical_arguments(parse_arguments(json).map_err(invalid)?);
    if rules.masks.mask(&text).matched_rules.is_empty() {
        Ok(text)
    } else {
        Err(invalid("the arguments contain a value that must not be stored, such as a card number"))
    }
}

/// `None` if it is not JSON, or too large.
fn storable_model_data(json: &str, masks: &Masks) -> Option<String> {
    let mut model_data = serde_json::from_str(json).ok()?;
    mask_reasoning(&mut model_data, masks);
    let mut text = model_data.to_string();
    make_storable(&mut text);
    (text.len() <= MODEL_DATA_BYTES_MAX).then_some(text)
}

/// Masks a model's reasoning. Ids and signatures stay intact, because its server verifies them.
fn mask_reasoning(value: &mut Value, masks: &Masks) {
    let is_token = |text: &str| {
        text.contains(char::is_alphabetic)
            && text.chars().all(|c| c.is_ascii_alphanumeric() || "+/=_-".contains(c))
    };
    match value {
        Value::String(text) if !is_token(text) => *text = masks.mask(text).text.into_owned(),
        Value::Array(items) => items.iter_mut().for_each(|item| mask_reasoning(item, masks)),
        Value::Object(fields) => fields.values_mut().for_each(|field| mask_reasoning(field, masks)),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

impl DecisionBuilder<'_> {
    /// A person's own proposal needs neither confirmation nor approval.
    pub(super) fn run_action(&mut self, by: Actor, name: &str, arguments: &str) -> Result<(), Rejection> {
        let action = self.rules.center.action(name, self.state.unit()).ok_or(Rejection::NoAction)?;
        let (proposal, _) = self.state.check_proposal(name, action, arguments, self.rules)?;
        self.push_proposal(by, name, proposal);
        Ok(())
    }

    /// Stores the proposal of the flow's bot. An invalid one ends at once, so that the bot learns its mistake.
    pub(in crate::session::decide) fn propose_action(&mut self, bot: PartyId, requested: &BotProposal) {
        let (proposals, invalid_count) =
            self.state.actions.as_ref().map_or((0, 0), |it| (it.proposal_count, it.invalid_proposal_count));
        if proposals >= PROPOSALS_PER_MESSAGE_MAX {
            return self.hand_over_bot();
        }
        let rules = self.rules;
        let bot_config =
            self.state.outbound_destination().and_then(|name| rules.center.bot(name, rules.service));
        let is_listed = bot_config.is_some_and(|bot_config| bot_config.actions.contains(&requested.action));
        let action = rules.center.action(&requested.action, self.state.unit()).filter(|_| is_listed);
        let name = if action.is_some() { requested.action.as_str() } else { UNKNOWN_ACTION };
        let checked = action
            .ok_or(Rejection::NoAction)
            .and_then(|action| self.state.check_bot_proposal(name, action, &requested.arguments, rules));
        let model_data = storable_model_data(&requested.model_data, rules.masks).unwrap_or_default();
        match checked {
            Ok((proposal, question)) => {
                self.push_proposal(Actor::Party(bot), name, Proposal { model_data, ..proposal });
                question.iter().for_each(|question| self.ask_confirmation(bot, question, ""));
            }
            Err(rejection) => {
                let arguments =
                    storable_arguments(&requested.arguments, rules).unwrap_or_else(|_| "{}".to_owned());
                let effect = action.map(|action| action.effect).unwrap_or_default();
                self.push_proposal(
                    Actor::Party(bot),
                    name,
                    Proposal { arguments, effect, model_data, ..Proposal::default() },
                );
                let (outcome, reason) = (ActionOutcome::Rejected, ActionEnd::InvalidProposal);
                let step =
                    ActionStep::Ended { outcome, reason, result: rejection.to_string(), is_truncated: false };
                let ended = ActionEvent { proposal_seq: self.state.seq, action: name.to_owned(), step };
                self.push_action(Actor::System, ended);
                if invalid_count >= INVALID_PROPOSALS_MAX - 1 {
                    self.hand_over_bot();
                }
            }
        }
    }

    fn push_proposal(&mut self, by: Actor, name: &str, proposal: Proposal) {
        let step = ActionStep::Proposed(proposal);
        self.push_action(
            by,
            ActionEvent { proposal_seq: self.state.seq.next(), action: name.to_owned(), step },
        );
    }
}
