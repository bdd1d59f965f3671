//! What a conversation asks of systems outside, whole: whoever sends it needs nothing else. Made from the state, so that the next owner asks
//! the same. Never sends anything.

use std::borrow::Cow;
use std::collections::BTreeMap;

use crate::center::flow::outside::{Bot, Mail, Webhook};
use crate::center::flow::steps::{Step, Verb};
use crate::masking::Masks;
use crate::session::content::Answer;
use crate::session::{Asked, Rules, Session};
use crate::words::{PartyId, Role, Seq, Time};

/// Turns that a bot may leave open; past it, it has failed.
pub(crate) const BOT_TURNS: usize = 64;
/// Things that a bot does in one turn.
pub(crate) const BOT_ACTS: usize = 16;
/// The key of a stored request that says which webhook is called; its data stand under [`DATA`].
pub(crate) const CALL: &str = "call";
/// Before each key of the data of a call.
pub(crate) const DATA: &str = "data.";
/// The key of a stored request that says to whom a letter goes.
pub(crate) const MAIL: &str = "mail";

/// What is asked for.
#[derive(Clone, Debug)]
pub enum Wish {
    /// A call of a flow.
    Call {
        /// What the configuration calls it.
        name: String,
        /// Where to.
        to: Webhook,
        /// What is sent.
        data: BTreeMap<String, String>,
        /// Userdata, each with the place in the answer that it is taken from, such as `customer.tier`.
        keep: BTreeMap<String, String>,
    },
    /// A bot's answer.
    Turn(Box<Turn>),
    /// A letter.
    Letter(Box<Letter>),
}

/// What a bot is told.
#[derive(Clone, Debug)]
pub struct Turn {
    /// What the configuration calls it.
    pub name: String,
    /// The bot.
    pub bot: Bot,
    /// Its party in the conversation.
    pub party: PartyId,
    /// The event that it answers: somebody's words, or that it was invited.
    pub seq: Seq,
    /// What the customer is called.
    pub nick: String,
    /// How many turns wait behind this one.
    pub waiting: usize,
    /// Userdata as it is now, without that of staff.
    pub data: BTreeMap<String, String>,
    /// What was said, up to what it answers.
    pub transcript: Vec<Said>,
}

/// A letter with what was said.
#[derive(Clone, Debug)]
pub struct Letter {
    /// How letters are sent.
    pub by: Mail,
    /// To whom.
    pub to: String,
    /// Its subject.
    pub subject: String,
    /// What stands above the transcript.
    pub text: String,
    /// What was said, as the customer may see it.
    pub transcript: Vec<Said>,
}

/// One thing that was said.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Said {
    /// Where.
    pub seq: Seq,
    /// When.
    pub at: Time,
    /// By whom.
    pub party: PartyId,
    /// What they are.
    pub role: Role,
    /// What they are called, where that is known.
    pub nick: String,
    /// The words.
    pub text: String,
    /// What they choose or fill in.
    pub answer: Option<Answer>,
}

impl Turn {
    /// What there is to answer. When the bot is invited, that is what the customer said last, unless somebody has answered it.
    #[must_use]
    pub fn said(&self) -> Option<&Said> {
        let last = self.transcript.iter().rfind(|said| said.role != Role::Flow);
        last.filter(|said| said.seq == self.seq || said.role == Role::Customer)
    }

    /// Hides what people may read and bots may not.
    pub fn hide(&mut self, masks: &Masks) {
        let said = self.transcript.iter_mut().flat_map(|said| {
            let values = said.answer.iter_mut().flat_map(|answer| &mut answer.values).map(|(_, value)| value);
            values.chain([&mut said.text, &mut said.nick])
        });
        for text in said.chain(self.data.values_mut()).chain([&mut self.nick]) {
            if let Cow::Owned(shown) = masks.hide(text).text {
                *text = shown;
            }
        }
    }
}

impl Session {
    /// What is to be sent, without what was said, and for how many milliseconds it is tried; `None` when the configuration has lost whom to
    /// ask.
    #[must_use]
    pub fn wish(&self, asked: Asked, rules: &Rules<'_>, now: Time) -> Option<(Wish, u64)> {
        let own = self.flow.as_ref()?.own.as_ref()?;
        if let Asked::Turn(party, seq) = asked {
            let at = own.bot.as_ref()?;
            let bot = rules.center.bots.get(&at.name)?.clone();
            let within = at.since.plus(bot.answer_within).since(now);
            let mut data = self.data.clone();
            data.retain(|key, _| !key.starts_with("staff."));
            let turn = Turn {
                name: at.name.clone(),
                bot,
                party,
                seq,
                nick: self.customer_nick().to_owned(),
                waiting: at.turns.len().saturating_sub(1),
                data,
                transcript: Vec::new(),
            };
            return Some((Wish::Turn(Box::new(turn)), within));
        }
        let within = self.own_due(rules)?.0.since(now);
        let part = |key: &str| own.request.get(key).cloned().unwrap_or_default();
        if own.request.contains_key(MAIL) {
            let by = rules.center.mail.clone()?;
            let (to, subject, text) = (part(MAIL), part("subject"), part("text"));
            let letter = Letter { by, to, subject, text, transcript: Vec::new() };
            return Some((Wish::Letter(Box::new(letter)), within));
        }
        let name = part(CALL);
        let to = rules.center.webhooks.get(&name)?.clone();
        let data = own
            .request
            .iter()
            .filter_map(|(key, value)| Some((key.strip_prefix(DATA)?.to_owned(), value.clone())));
        let keep = match self.own_step(rules) {
            Some(Step { verb: Verb::Call(call), .. }) => call.keep.clone(),
            _ => BTreeMap::new(),
        };
        Some((Wish::Call { name, to, data: data.collect(), keep }, within))
    }
}
