//! Matches requests to actions. Performs no I/O.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::Relaxed;
use std::time::Duration;

use tokio::sync::watch;

use super::body::{PreparedId, Statement};
use super::fault::Fault;
use super::frame::{Frame, opcode};
use super::late::HeldRequests;
use super::order::Shuffle;

/// What the proxy does with a matching request.
#[derive(Clone, Debug)]
pub enum Action {
    CountOnly,
    /// Responds with the fault, without forwarding.
    Fail(Fault),
    ForwardThenFail(Fault),
    DropResponse,
    DropRequest,
    /// Closes the connection, without forwarding.
    Cut,
    /// Forwards it, and closes the connection when the response arrives.
    ForwardThenCut,
    DelayResponse(Duration),
    HoldUntilGate(Gate),
    /// Holds it until the test delivers it. The client receives the fault, if any.
    DeliverLate(HeldRequests, Option<Fault>),
    ConsistencyOne,
    Shuffle(Shuffle),
}

/// Releases held requests when it becomes `true`.
pub type Gate = watch::Receiver<bool>;

#[derive(Clone, Debug)]
pub struct Matcher {
    opcodes: &'static [u8],
    text: String,
    carrying: Option<Vec<u8>>,
    excludes_system: bool,
}

impl Matcher {
    /// Matches executions of statements that contain `text`, ignoring keyspace names.
    pub fn statement(text: &str) -> Self {
        let opcodes = &[opcode::QUERY, opcode::EXECUTE, opcode::BATCH];
        Self { opcodes, text: normalize(text), carrying: None, excludes_system: false }
    }

    /// Matches preparations of statements that contain `text`.
    pub fn prepare(text: &str) -> Self {
        Self { opcodes: &[opcode::PREPARE], ..Self::statement(text) }
    }

    pub fn non_system_statements() -> Self {
        Self { excludes_system: true, ..Self::statement("") }
    }

    pub fn opcodes(opcodes: &'static [u8]) -> Self {
        Self { opcodes, ..Self::statement("") }
    }

    /// Also requires the values to contain `bytes`.
    pub fn carrying(mut self, bytes: &[u8]) -> Self {
        self.carrying = Some(bytes.to_vec());
        self
    }

    fn matches(&self, request: &Frame, texts: &[String]) -> bool {
        let carried = |bytes: &Vec<u8>| request.body.windows(bytes.len()).any(|window| window == bytes);
        self.opcodes.contains(&request.opcode)
            && (self.text.is_empty() || texts.iter().any(|text| text.contains(&self.text)))
            && !(self.excludes_system && texts.iter().any(|text| text.contains(" system")))
            && self.carrying.as_ref().is_none_or(carried)
    }
}

#[derive(Debug)]
struct Rule {
    matcher: Matcher,
    matches_to_skip: usize,
    uses_left: usize,
    action: Action,
    hits: watch::Sender<usize>,
    is_removed: Arc<AtomicBool>,
}

#[derive(Clone, Debug)]
pub struct RuleHandle {
    pub hits: watch::Receiver<usize>,
    pub is_removed: Arc<AtomicBool>,
}

/// The active rules, and the texts of prepared statements.
#[derive(Debug, Default)]
pub struct Rules {
    rules: Vec<Rule>,
    texts: BTreeMap<PreparedId, String>,
}

impl Rules {
    pub fn add(&mut self, matcher: Matcher, skip: usize, times: usize, action: Action) -> RuleHandle {
        let (hits, seen) = watch::channel(0);
        let is_removed = Arc::<AtomicBool>::default();
        self.rules.push(Rule {
            matcher,
            matches_to_skip: skip,
            uses_left: times,
            action,
            hits,
            is_removed: is_removed.clone(),
        });
        RuleHandle { hits: seen, is_removed }
    }

    pub fn record_prepared(&mut self, id: PreparedId, text: &str) {
        self.texts.insert(id, normalize(text));
    }

    /// Returns the action of the first rule that applies. A rule with [`Action::CountOnly`] only records the
    /// match, and the search continues.
    pub fn decide(&mut self, request: &Frame) -> Action {
        let texts = self.texts_of(request);
        self.rules.retain(|rule| !rule.is_removed.load(Relaxed));
        for rule in self.rules.iter_mut().filter(|rule| rule.matcher.matches(request, &texts)) {
            if rule.matches_to_skip > 0 {
                rule.matches_to_skip -= 1;
            } else if rule.uses_left > 0 {
                rule.uses_left -= 1;
                rule.hits.send_modify(|hits| *hits += 1);
                if !matches!(rule.action, Action::CountOnly) {
                    return rule.action.clone();
                }
            }
        }
        Action::CountOnly
    }

    fn texts_of(&self, request: &Frame) -> Vec<String> {
        let text = |runs| match runs {
            Statement::Text(text) => normalize(&text),
            Statement::Prepared(id) => self.texts.get(&id).cloned().unwrap_or_default(),
        };
        super::body::statements(request).into_iter().map(text).collect()
    }
}

/// Normalizes a statement: lower case, single spaces, no quotes and no keyspace name.
pub fn normalize(text: &str) -> String {
    let plain = text.to_lowercase().replace('"', "");
    let words = plain.split_whitespace().map(|word| match word.split_once('.') {
        Some((keyspace, table)) if !keyspace.starts_with("system") => table,
        _ => word,
    });
    words.collect::<Vec<_>>().join(" ")
}
