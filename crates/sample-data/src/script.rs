//! Plans what happens next in a conversation: who says what, and after which pause.

use std::collections::VecDeque;

use crate::plan::SECOND;
use crate::random::Random;
use crate::text::{Language, PhraseValues, Turn, mistype};
use crate::topics::Topic;

pub(crate) enum Action {
    Customer(String),
    Agent(String),
    /// The bot's text, if any, and the result with which it ends its step.
    Bot(Option<String>, Option<&'static str>),
    Tag(Vec<String>),
    Transfer(&'static str),
    CustomerLeaves,
    AgentCloses,
    Rate(u64),
    Conclude {
        disposition: &'static str,
        note: Option<String>,
    },
}

/// Actions in order, each with the milliseconds since the one before.
pub(crate) type Script = VecDeque<(u64, Action)>;

/// What distinguishes one agent's figures from another's.
#[derive(Clone, Copy)]
pub(crate) struct Habits {
    pub(crate) time_factor: f64,
    pub(crate) score_bonus: f64,
}

pub(crate) struct ScriptFacts<'a> {
    pub(crate) language: &'a Language,
    /// The language of notes.
    pub(crate) english: &'a Language,
    pub(crate) topic: &'static Topic,
    pub(crate) values: PhraseValues,
    pub(crate) is_on_channel: bool,
    pub(crate) is_vip: bool,
}

impl ScriptFacts<'_> {
    pub(crate) fn first_message(&self, random: &mut Random) -> String {
        self.phrase(self.topic.name, random)
    }

    /// The bot greets, tries to answer, and either resolves the question or hands over.
    pub(crate) fn with_bot(&self, random: &mut Random) -> Script {
        let bot = |text, result, random: &mut Random| (random.delay_ms(1.3, 0.3), Action::Bot(text, result));
        let mut script = Script::new();
        script.push_back(bot(Some(self.phrase("bot_greeting", random)), None, random));
        if random.chance(0.03) {
            script.push_back((random.delay_ms(15.0, 0.6), Action::CustomerLeaves));
            return script;
        }
        script.push_back((random.delay_ms(24.0, 0.5), Action::Customer(self.first_message(random))));
        let answer = self.phrase(&format!("{}.bot", self.topic.name), random);
        if !answer.is_empty() {
            script.push_back(bot(Some(answer), None, random));
            let is_solved = random.chance(self.topic.bot_success_rate);
            let reply = self.phrase(if is_solved { "bot_thanks" } else { "bot_unhelpful" }, random);
            script.push_back((random.delay_ms(28.0, 0.5), Action::Customer(reply)));
            if is_solved {
                script.push_back(bot(None, Some("solved"), random));
                script.extend(rating(4.2, 0.3, random));
                return script;
            }
        }
        script.push_back(bot(Some(self.phrase("bot_handover", random)), Some("agent"), random));
        script
    }

    /// The agent greets a customer who has gone.
    pub(crate) fn without_customer(&self, habits: Habits, random: &mut Random) -> Script {
        let mut script = self.greeting(habits, random);
        script.push_back((random.delay_ms(50.0, 0.3), Action::Agent(self.phrase("absent", random))));
        script.push_back((random.delay_ms(45.0, 0.3), Action::AgentCloses));
        script.push_back((
            random.delay_ms(10.0, 0.4),
            Action::Conclude { disposition: "no_reply", note: None },
        ));
        script
    }

    /// The agent sees that another queue must resolve the question.
    pub(crate) fn with_transfer(&self, habits: Habits, random: &mut Random) -> Script {
        let mut script = self.greeting(habits, random);
        script.push_back((random.delay_ms(30.0, 0.5), Action::Agent(self.phrase("transfer", random))));
        script.push_back((random.delay_ms(8.0, 0.4), Action::Transfer(self.topic.queue)));
        script
    }

    /// The agent resolves the question. `waited_ms` is the customer's wait in milliseconds, which lowers the
    /// score.
    pub(crate) fn with_agent(&self, habits: Habits, waited_ms: u64, random: &mut Random) -> Script {
        let mut script = self.greeting(habits, random);
        let checks_at = random.index(4);
        for (index, turn) in self.language.turns(self.topic.name).iter().skip(1).enumerate() {
            if index == checks_at && !turn.is_from_customer {
                script.extend(self.dialogue("checking", habits, random));
                // An occasional long search misses the reply deadline.
                let (pause, action) = self.timed_action(turn, habits, random);
                script.push_back((pause + random.delay_ms(45.0, 0.7), action));
            } else {
                script.push_back(self.timed_action(turn, habits, random));
            }
        }
        let tags = self.topic.tags.iter().chain(self.is_vip.then_some(&"vip"));
        let tags: Vec<_> = tags.filter(|_| random.chance(0.85)).map(|tag| (*tag).to_owned()).collect();
        script.extend((!tags.is_empty()).then_some((2 * SECOND, Action::Tag(tags))));
        let is_escalated = random.chance(0.06);
        if random.chance(0.25) && !self.is_on_channel {
            script.push_back((random.delay_ms(15.0, 0.6), Action::CustomerLeaves));
        } else {
            script.extend(self.dialogue("closing", habits, random));
            script.push_back((random.delay_ms(7.0, 0.5), Action::AgentCloses));
            let annoyance = if self.is_on_channel { 0.1 } else { (waited_ms as f64 / 200_000.0).min(1.2) };
            let mood = 4.6 + habits.score_bonus - annoyance - if is_escalated { 1.5 } else { 0.0 };
            script.extend(rating(mood, 0.55, random));
        }
        let note = self.english.phrase(&format!("{}.note", self.topic.name), random);
        let note = random.chance(0.4).then(|| self.values.fill(note));
        let disposition = if is_escalated { "escalated" } else { self.topic.disposition };
        script.push_back((
            random.delay_ms(30.0 * habits.time_factor, 0.5),
            Action::Conclude { disposition, note },
        ));
        script
    }

    fn greeting(&self, habits: Habits, random: &mut Random) -> Script {
        Script::from([(
            random.delay_ms(11.0 * habits.time_factor, 0.6),
            Action::Agent(self.phrase("greeting", random)),
        )])
    }

    fn dialogue(&self, section: &str, habits: Habits, random: &mut Random) -> Script {
        self.language.turns(section).iter().map(|turn| self.timed_action(turn, habits, random)).collect()
    }

    fn timed_action(&self, turn: &Turn, habits: Habits, random: &mut Random) -> (u64, Action) {
        let mut text = self.values.fill(random.pick::<&str>(&turn.wordings));
        if !turn.is_from_customer {
            return (random.delay_ms(25.0 * habits.time_factor, 0.7), Action::Agent(text));
        }
        if random.chance(0.12) {
            mistype(&mut text, random);
        }
        (random.delay_ms(if self.is_on_channel { 50.0 } else { 20.0 }, 0.6), Action::Customer(text))
    }

    fn phrase(&self, section: &str, random: &mut Random) -> String {
        self.values.fill(self.language.phrase(section, random))
    }
}

/// The customer's answer to the survey, if they give one. `mood` is the typical score.
fn rating(mood: f64, probability: f64, random: &mut Random) -> Option<(u64, Action)> {
    let score = (6.0 - (6.0 - mood) * random.log_normal_factor(0.55)).round().clamp(1.0, 5.0) as u64;
    random.chance(probability).then(|| (random.delay_ms(9.0, 0.4), Action::Rate(score)))
}
