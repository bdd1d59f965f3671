//! Matches requests to actions. Performs no I/O.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::Relaxed;
use std::time::Duration;

use tokio::sync::watch;

use super::body::{Id, Runs};
use super::fault::Fault;
use super::frame::{Frame, opcode};
use super::late::Late;
use super::order::Shuffle;

/// What the proxy does with a matching request.
#[derive(Clone, Debug)]
pub enum Action {
    /// Only counts it.
    Count,
    /// Responds with the fault, without forwarding.
    Answer(Fault),
    /// Forwards it, and replaces the response with the fault.
    AnswerAfter(Fault),
    /// Forwards it, and drops the response.
    DropAnswer,
    /// Drops it.
    Swallow,
    /// Closes the connection, without forwarding.
    Cut,
    /// Forwards it, and closes the connection when the response arrives.
    CutAfter,
    /// Delays the response.
    Delay(Duration),
    /// Forwards it when the gate opens.
    Hold(Gate),
    /// Holds it until the test delivers it. The client receives the fault, if any.
    Late(Late, Option<Fault>),
    /// Forwards it with consistency ONE.
    Weaken,
    /// Reorders the responses.
    Shuffle(Shuffle),
}

/// Releases held requests when it becomes `true`.
pub type Gate = watch::Receiver<bool>;

/// A request matcher.
#[derive(Clone, Debug)]
pub struct On {
    opcodes: &'static [u8],
    text: String,
    carrying: Option<Vec<u8>>,
    but_system: bool,
}

impl On {
    /// Matches executions of statements that contain `text`, ignoring keyspace names.
    pub fn statement(text: &str) -> Self {
        let opcodes = &[opcode::QUERY, opcode::EXECUTE, opcode::BATCH];
        Self { opcodes, text: normal(text), carrying: None, but_system: false }
    }

    /// Matches preparations of statements that contain `text`.
    pub fn prepare(text: &str) -> Self {
        Self { opcodes: &[opcode::PREPARE], ..Self::statement(text) }
    }

    /// Matches all statements except the driver's queries of system tables.
    pub fn ours() -> Self {
        Self { but_system: true, ..Self::statement("") }
    }

    /// Matches by opcode.
    pub fn kind(opcodes: &'static [u8]) -> Self {
        Self { opcodes, ..Self::statement("") }
    }

    /// Also requires the values to contain `bytes`.
    pub fn carrying(mut self, bytes: &[u8]) -> Self {
        self.carrying = Some(bytes.to_vec());
        self
    }

    fn names(&self, request: &Frame, texts: &[String]) -> bool {
        let carried = |bytes: &Vec<u8>| request.body.windows(bytes.len()).any(|window| window == bytes);
        self.opcodes.contains(&request.opcode)
            && (self.text.is_empty() || texts.iter().any(|text| text.contains(&self.text)))
            && !(self.but_system && texts.iter().any(|text| text.contains(" system")))
            && self.carrying.as_ref().is_none_or(carried)
    }
}

#[derive(Debug)]
struct Rule {
    on: On,
    /// The number of matching requests to ignore before the action applies.
    skip: usize,
    /// The number of matching requests to which the action still applies.
    times: usize,
    action: Action,
    hits: watch::Sender<usize>,
    over: Arc<AtomicBool>,
}

/// A handle to an installed rule.
#[derive(Clone, Debug)]
pub struct Given {
    /// How many times the rule was applied.
    pub hits: watch::Receiver<usize>,
    /// Set to remove the rule.
    pub over: Arc<AtomicBool>,
}

/// The active rules, and the texts of prepared statements.
#[derive(Debug, Default)]
pub struct Rules {
    rules: Vec<Rule>,
    texts: BTreeMap<Id, String>,
}

impl Rules {
    /// Appends a rule.
    pub fn add(&mut self, on: On, (skip, times): (usize, usize), action: Action) -> Given {
        let (hits, seen) = watch::channel(0);
        let over = Arc::<AtomicBool>::default();
        self.rules.push(Rule { on, skip, times, action, hits, over: over.clone() });
        Given { hits: seen, over }
    }

    /// Records the text of a prepared statement.
    pub fn learn(&mut self, id: Id, text: &str) {
        self.texts.insert(id, normal(text));
    }

    /// Returns the action of the first rule that applies. A rule with [`Action::Count`] only records the
    /// match, and the search continues.
    pub fn decide(&mut self, request: &Frame) -> Action {
        let texts = self.texts_of(request);
        self.rules.retain(|rule| !rule.over.load(Relaxed));
        for rule in self.rules.iter_mut().filter(|rule| rule.on.names(request, &texts)) {
            if rule.skip > 0 {
                rule.skip -= 1;
            } else if rule.times > 0 {
                rule.times -= 1;
                rule.hits.send_modify(|hits| *hits += 1);
                if !matches!(rule.action, Action::Count) {
                    return rule.action.clone();
                }
            }
        }
        Action::Count
    }

    fn texts_of(&self, request: &Frame) -> Vec<String> {
        let text = |runs| match runs {
            Runs::Text(text) => normal(&text),
            Runs::Prepared(id) => self.texts.get(&id).cloned().unwrap_or_default(),
        };
        super::body::runs(request).into_iter().map(text).collect()
    }
}

/// Normalizes a statement: lower case, single spaces, no quotes and no keyspace name.
pub fn normal(text: &str) -> String {
    let plain = text.to_lowercase().replace('"', "");
    let words = plain.split_whitespace().map(|word| match word.split_once('.') {
        Some((keyspace, table)) if !keyspace.starts_with("system") => table,
        _ => word,
    });
    words.collect::<Vec<_>>().join(" ")
}
