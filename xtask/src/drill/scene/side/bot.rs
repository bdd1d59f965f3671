//! A webhook bot that answers `in:X` with `out:X`, and ends its step at [`END_MESSAGE`].

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use holdfast_testkit::api::{items, text};
use holdfast_testkit::wait::pause;
use serde_json::{Value, json};

use crate::drill::server::JsonServer;

/// The message that makes the bot end its step with `solved`.
pub const END_MESSAGE: &str = "end";
/// The prefix of a message that gets no answer, and by which [`Bot::session`] finds its conversation.
pub const OPENING_PREFIX: &str = "open:";
/// The delay of each answer. It keeps the traffic light, and a turn is nearly always in flight at the fault.
const REPLY_DELAY: Duration = Duration::from_secs(2);

#[derive(Default)]
struct State {
    /// The session of each opening message.
    sessions: Mutex<BTreeMap<String, String>>,
}

/// Serves on loopback until it is dropped.
pub struct Bot {
    pub server: JsonServer,
    state: Arc<State>,
}

impl Bot {
    pub fn start() -> anyhow::Result<Self> {
        let state = Arc::<State>::default();
        let shared = state.clone();
        Ok(Self { server: JsonServer::start(move |turn| shared.respond(turn))?, state })
    }

    /// The table `[bot.echo]`. The deadline outlasts every fault.
    pub fn configuration(&self) -> String {
        format!("\n[bot.echo]\n{}answer_within = \"5m\"\n", self.server.toml_keys())
    }

    /// The conversation in which the bot has seen this opening message.
    pub fn session(&self, opening: &str) -> Option<String> {
        self.state.sessions.lock().unwrap_or_else(PoisonError::into_inner).get(opening).cloned()
    }
}

impl State {
    fn respond(&self, turn: &Value) -> Value {
        let texts =
            items(&turn["transcript"]).iter().chain([&turn["event"]]).map(|entry| text(&entry["text"]));
        let openings = texts.filter(|text| text.starts_with(OPENING_PREFIX));
        let openings = openings.map(|opening| (opening.to_owned(), text(&turn["session"]).to_owned()));
        self.sessions.lock().unwrap_or_else(PoisonError::into_inner).extend(openings);
        let message = text(&turn["event"]["text"]);
        match message.strip_prefix("in:") {
            Some(name) => {
                pause(REPLY_DELAY);
                json!({"acts": [{"say": format!("out:{name}")}]})
            }
            None if message == END_MESSAGE => json!({"done": "solved"}),
            None => json!({}),
        }
    }
}
