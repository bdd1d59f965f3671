//! A webhook bot that answers `in:X` with `out:X`, and ends its step at [`END`].

use std::collections::BTreeMap;
use std::io::{BufReader, Read as _, Write as _};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use anyhow::Context as _;
use holdfast_testkit::http::head;
use holdfast_testkit::wait::pause;
use serde_json::{Value, json};

use crate::drill::channels::{items, text};

/// The message that makes the bot end its step with `solved`.
pub const END: &str = "end";
/// The prefix of a message that gets no answer, and by which [`Bot::session`] finds its conversation.
pub const OPENING: &str = "open:";
/// The delay of each answer. It keeps the traffic light, and a turn is nearly always in flight at the fault.
const THINKING: Duration = Duration::from_secs(2);
/// The longest wait for a request from a node, which may be frozen.
const READ_TIMEOUT: Duration = Duration::from_secs(30);

#[derive(Default)]
struct State {
    /// The session of each opening message.
    sessions: Mutex<BTreeMap<String, String>>,
    is_stopped: AtomicBool,
}

/// Serves on loopback until it is dropped.
pub struct Bot {
    pub address: SocketAddr,
    state: Arc<State>,
}

impl Bot {
    #[expect(clippy::disallowed_methods, reason = "the threads end with the bot; no simulation runs them")]
    pub fn start() -> anyhow::Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).context("the bot cannot listen")?;
        let bot = Self { address: listener.local_addr()?, state: Arc::default() };
        let state = bot.state.clone();
        std::thread::spawn(move || {
            for stream in listener.incoming().take_while(|_| !state.is_stopped.load(Relaxed)).flatten() {
                let state = state.clone();
                // A turn fails when its node is killed, and the next owner sends it again.
                std::thread::spawn(move || drop(state.serve(&stream)));
            }
        });
        Ok(bot)
    }

    /// The table `[bot.echo]`. The deadline outlasts every fault.
    pub fn configuration(&self) -> String {
        format!(
            "\n[bot.echo]\nurl = \"http://{}\"\nsecret = \"whsec_{}\"\nanswer_within = \"5m\"\n",
            self.address,
            "drill123".repeat(4)
        )
    }

    /// The conversation in which the bot has seen this opening message.
    pub fn session(&self, opening: &str) -> Option<String> {
        self.state.sessions.lock().unwrap_or_else(PoisonError::into_inner).get(opening).cloned()
    }
}

impl Drop for Bot {
    fn drop(&mut self) {
        self.state.is_stopped.store(true, Relaxed);
        // Wakes the accepting thread. If that fails, it ends with the process.
        let _ = TcpStream::connect(self.address);
    }
}

impl State {
    fn serve(&self, mut stream: &TcpStream) -> anyhow::Result<()> {
        stream.set_read_timeout(Some(READ_TIMEOUT))?;
        let mut reader = BufReader::new(stream);
        let head = head(&mut reader)?.to_ascii_lowercase();
        let length = head.lines().find_map(|line| line.strip_prefix("content-length:"));
        let length = length.context("the request has no length")?.trim().parse()?;
        let body = self.respond(&serde_json::from_reader(reader.take(length))?).to_string();
        let head = "HTTP/1.1 200 OK\r\ncontent-type: application/json\r\nconnection: close";
        Ok(stream.write_all(format!("{head}\r\ncontent-length: {}\r\n\r\n{body}", body.len()).as_bytes())?)
    }

    fn respond(&self, turn: &Value) -> Value {
        let texts =
            items(&turn["transcript"]).iter().chain([&turn["event"]]).map(|entry| text(&entry["text"]));
        let openings = texts.filter(|text| text.starts_with(OPENING));
        let openings = openings.map(|opening| (opening.to_owned(), text(&turn["session"]).to_owned()));
        self.sessions.lock().unwrap_or_else(PoisonError::into_inner).extend(openings);
        let message = text(&turn["event"]["text"]);
        match message.strip_prefix("in:") {
            Some(name) => {
                pause(THINKING);
                json!({"acts": [{"say": format!("out:{name}")}]})
            }
            None if message == END => json!({"done": "solved"}),
            None => json!({}),
        }
    }
}
