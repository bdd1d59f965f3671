//! The flow of a service with `answer_bot`: the bot, and the end of a solved chat. After any other result, the
//! built-in flow continues.

use std::sync::LazyLock;

use super::steps::{Flow, Step, StepAction};
use crate::center::sections::integrations::{Bot, BotProtocol, KnowledgeBot};
use crate::center::values::TranslatedText;

/// The flow's name.
pub const FLOW_NAME: &str = "built-in.answers";
/// The name of its bot. A configured bot of this name replaces the default one.
pub const BOT_NAME: &str = "knowledge";
/// The bot's result that closes the chat.
pub const SOLVED_RESULT: &str = "solved";
/// The default bot's deadline in milliseconds, which leaves time for a chat model.
const ANSWER_TIMEOUT_MS: u64 = 20_000;

/// The steps.
#[must_use]
pub fn flow() -> &'static Flow {
    static FLOW: LazyLock<Flow> = LazyLock::new(|| {
        let step = |name: &str, verb| Step { name: name.to_owned(), verb, ..Step::default() };
        let bot = step("answers.bot", StepAction::Bot(BOT_NAME.to_owned()));
        Flow { steps: vec![bot, step("answers.solved", StepAction::Close(TranslatedText::default()))] }
    });
    &FLOW
}

/// The default bot.
#[must_use]
pub fn bot() -> &'static Bot {
    static DEFAULT: LazyLock<Bot> = LazyLock::new(|| Bot {
        protocol: BotProtocol::Knowledge(KnowledgeBot::default()),
        nick: "Assistant".to_owned(),
        answer_within: ANSWER_TIMEOUT_MS,
        ..Bot::default()
    });
    &DEFAULT
}
