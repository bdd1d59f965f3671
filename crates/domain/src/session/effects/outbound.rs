//! A session's requests to external systems. A request is self-contained and derived from the state, so the
//! next owner sends the same one.

use std::borrow::Cow;
use std::collections::BTreeMap;

use holdfast_base::codec::Redacted;
use holdfast_base::types::{PartyId, Role, Seq, Time};
use holdfast_config::center::flow::steps::{Step, StepAction};
use holdfast_config::center::integrations::{Action, Bot, BotProtocol, Mail, Webhook};
use holdfast_text::masking::Masks;

use crate::session::content::{Answer, RichPart};
use crate::session::event::{ActionEnd, ActionOutcome};
use crate::session::{DecisionContext, OutboundId, Session};

/// A bot counts as failed if it has more unanswered turns than this.
pub(crate) const UNANSWERED_TURNS_MAX: usize = 64;
pub(crate) const ACTS_PER_TURN_MAX: usize = 16;
/// The key of a stored request that names the webhook.
pub(crate) const WEBHOOK_KEY: &str = "call";
pub(crate) const DATA_KEY_PREFIX: &str = "data.";
/// The key of a stored request that holds an email's recipient.
pub(crate) const RECIPIENT_KEY: &str = "mail";

/// A key that is set in the turn data of a `knowledge` bot when the bot is replying to an email.
pub const ANSWERS_EMAIL_KEY: &str = "answers_email";

/// A request to an external system.
#[derive(Clone, Debug)]
pub enum OutboundRequest {
    WebhookCall {
        name: String,
        webhook: Box<Webhook>,
        data: BTreeMap<String, String>,
        /// Userdata keys, each with the path of its value in the response, such as `customer.tier`.
        response_paths: BTreeMap<String, String>,
    },
    BotTurn(Box<TurnRequest>),
    TranscriptEmail(Box<TranscriptEmail>),
}

/// What a bot receives for one turn.
#[derive(Clone, Debug)]
pub struct TurnRequest {
    pub bot_name: String,
    pub bot: Bot,
    pub party: PartyId,
    /// The event to respond to: a message, the end of the bot's action, or its own invitation.
    pub seq: Seq,
    pub customer_nick: String,
    pub queued_turns: usize,
    /// The current userdata, without `staff.*`.
    pub data: BTreeMap<String, String>,
    /// The conversation up to and including `seq`.
    pub transcript: Vec<TranscriptEntry>,
    /// The actions that the bot may propose in this conversation, with their names.
    pub actions: Vec<(String, Action)>,
    /// The customer's language; empty if it is unknown.
    pub language: String,
}

/// A transcript email.
#[derive(Clone, Debug)]
pub struct TranscriptEmail {
    pub smtp: Mail,
    pub to: String,
    pub subject: String,
    pub intro: String,
    /// The conversation as the customer saw it.
    pub transcript: Vec<TranscriptEntry>,
}

/// A message, file or URL in a conversation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TranscriptEntry {
    pub seq: Seq,
    pub at: Time,
    /// The author; `None` for an API key or another author who did not join.
    pub party: Option<PartyId>,
    pub role: Role,
    /// The author's nickname; empty if unknown.
    pub nick: String,
    /// The message's text, the file's name or the URL.
    pub text: String,
    pub kind: EntryKind,
}

/// The kinds of transcript entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EntryKind {
    Message(Option<Box<RichPart>>),
    File {
        bytes: u64,
        mime: String,
    },
    Url,
    /// An action that the reading bot proposed. The entry's `seq` is the event that ended it.
    Action(Box<EndedAction>),
}

/// What a bot may know of its own action. The bound arguments are not part of it.
#[derive(Clone, Redacted, PartialEq, Eq)]
pub struct EndedAction {
    pub proposal_seq: Seq,
    #[show]
    pub name: String,
    /// A JSON object, unless it was redacted.
    pub arguments: String,
    /// Opaque data that a model needs back with its call.
    pub model_data: String,
    pub needed_confirmation: bool,
    #[show]
    pub outcome: ActionOutcome,
    #[show]
    pub reason: ActionEnd,
    pub result: String,
    pub is_truncated: bool,
}

impl TranscriptEntry {
    /// Whether it is a message, not a file or URL.
    #[must_use]
    pub const fn is_message(&self) -> bool {
        matches!(self.kind, EntryKind::Message(_))
    }

    /// What the author picked or filled in.
    #[must_use]
    pub fn answer(&self) -> Option<&Answer> {
        match &self.kind {
            EntryKind::Message(rich) => rich.as_deref()?.answer(),
            EntryKind::File { .. } | EntryKind::Url | EntryKind::Action(_) => None,
        }
    }

    /// The action whose end it reports.
    #[must_use]
    pub fn action(&self) -> Option<&EndedAction> {
        if let EntryKind::Action(action) = &self.kind { Some(action) } else { None }
    }
}

impl TurnRequest {
    /// The message or file to respond to. For the bot's first turn, this is the customer's last message or
    /// file, unless it already has a reply.
    #[must_use]
    pub fn message(&self) -> Option<&TranscriptEntry> {
        let is_automatic = |entry: &TranscriptEntry| matches!(entry.role, Role::Flow | Role::System);
        let last = self.transcript.iter().rfind(|entry| entry.kind != EntryKind::Url && !is_automatic(entry));
        last.filter(|entry| entry.seq == self.seq || entry.role == Role::Customer)
    }

    /// The action whose result this turn brings.
    #[must_use]
    pub fn ended_action(&self) -> Option<&EndedAction> {
        self.transcript.last().filter(|entry| entry.seq == self.seq)?.action()
    }

    /// Masks what staff may read but bots may not.
    pub fn mask_for_bot(&mut self, masks: &Masks) {
        let mask = |text: &mut String| {
            if let Cow::Owned(shown) = masks.mask(text).text {
                *text = shown;
            }
        };
        for entry in &mut self.transcript {
            mask(&mut entry.text);
            mask(&mut entry.nick);
            if let EntryKind::Action(action) = &mut entry.kind {
                mask(&mut action.arguments);
                mask(&mut action.result);
            }
            let EntryKind::Message(Some(rich)) = &mut entry.kind else { continue };
            match &mut **rich {
                // Leave the ids unmasked, because the bot generated them and must recognize them.
                RichPart::Answer(answer) => answer.field_values.iter_mut().for_each(|(_, value)| mask(value)),
                other @ (RichPart::Content(_) | RichPart::Attributes(_) | RichPart::Template(_)) => {
                    other.for_each_text(mask)
                }
            }
        }
        self.data.values_mut().chain([&mut self.customer_nick]).for_each(mask);
    }
}

impl Session {
    /// The configured name of the destination of the current request.
    pub fn outbound_destination(&self) -> Option<&str> {
        let custom = self.flow.as_ref()?.custom_step.as_ref()?;
        let name =
            custom.bot.as_ref().map(|bot| &bot.name).or_else(|| custom.outbound_request.get(WEBHOOK_KEY));
        name.map(String::as_str)
            .or_else(|| custom.outbound_request.contains_key(RECIPIENT_KEY).then_some("mail"))
    }

    /// The request without its transcript, and the milliseconds until its deadline; `None` if the destination
    /// is no longer configured.
    #[must_use]
    pub fn outbound_request(
        &self,
        outbound: OutboundId,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Option<(OutboundRequest, u64)> {
        let custom = self.flow.as_ref()?.custom_step.as_ref()?;
        if let OutboundId::Turn(party, seq) = outbound {
            let at = custom.bot.as_ref()?;
            let bot = rules.center.bot(&at.name, rules.service)?.clone();
            let timeout_ms = at.turn_started_at.plus(bot.answer_within).since(now);
            let mut data = self.data.clone();
            data.retain(|key, _| !key.starts_with("staff."));
            if matches!(bot.protocol, BotProtocol::Knowledge(_))
                && self.is_on_email()
                && self.is_bound_for_inbox(rules)
            {
                data.insert(ANSWERS_EMAIL_KEY.to_owned(), String::new());
            }
            let offered =
                |name: &String| Some((name.clone(), rules.center.action(name, &rules.service.unit)?.clone()));
            let turn = TurnRequest {
                actions: bot.actions.iter().filter_map(offered).collect(),
                language: self.language().to_owned(),
                bot_name: at.name.clone(),
                bot,
                party,
                seq,
                customer_nick: self.customer_nick().to_owned(),
                queued_turns: at.pending_turns.len().saturating_sub(1),
                data,
                transcript: Vec::new(),
            };
            return Some((OutboundRequest::BotTurn(Box::new(turn)), timeout_ms));
        }
        let timeout_ms = self.step_deadline(rules)?.0.since(now);
        let part = |key: &str| custom.outbound_request.get(key).cloned().unwrap_or_default();
        if custom.outbound_request.contains_key(RECIPIENT_KEY) {
            let by = rules.center.flow_mail(rules.service)?.clone();
            let to = part(RECIPIENT_KEY);
            let subject = part("subject");
            let text = part("text");
            let email = TranscriptEmail { smtp: by, to, subject, intro: text, transcript: Vec::new() };
            return Some((OutboundRequest::TranscriptEmail(Box::new(email)), timeout_ms));
        }
        let name = part(WEBHOOK_KEY);
        let to = Box::new(rules.center.webhooks.get(&name)?.clone());
        let data = custom
            .outbound_request
            .iter()
            .filter_map(|(key, value)| Some((key.strip_prefix(DATA_KEY_PREFIX)?.to_owned(), value.clone())));
        let response_paths = match self.custom_step(rules) {
            Some(Step { verb: StepAction::Call(call), .. }) => call.keep.clone(),
            _ => BTreeMap::new(),
        };
        Some((
            OutboundRequest::WebhookCall { name, webhook: to, data: data.collect(), response_paths },
            timeout_ms,
        ))
    }
}
