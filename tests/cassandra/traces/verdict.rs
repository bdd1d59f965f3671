//! The invariants checked after each trace. Acknowledged messages are kept once and in one order, active
//! sessions are listed, records match the journal, decisions are atomic, and no response is contradicted
//! later.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use holdfast_store::journal::{Epoch, window};

use super::owner::Observed;

#[derive(Default)]
pub struct History {
    owners: RefCell<BTreeMap<Epoch, Rc<RefCell<Observed>>>>,
    transcripts: RefCell<Vec<Vec<String>>>,
    /// Decisions of several events.
    decisions: RefCell<Vec<Vec<String>>>,
    /// Messages reported as stored (`true`) or absent.
    responses: RefCell<Vec<(String, bool)>>,
    /// Violations that the script detected itself.
    violations: RefCell<Vec<String>>,
}

impl History {
    /// The entry in which an owner records its behavior.
    pub fn owner(&self, epoch: Epoch) -> Rc<RefCell<Observed>> {
        self.owners.borrow_mut().entry(epoch).or_default().clone()
    }

    pub fn exclude_owner(&self, epoch: Epoch) {
        self.owners.borrow_mut().remove(&epoch);
    }

    pub fn record_transcript(&self, messages: Vec<String>) {
        self.transcripts.borrow_mut().push(messages);
    }

    pub fn record_decision(&self, messages: &[&str]) {
        self.decisions.borrow_mut().push(messages.iter().map(|message| (*message).to_owned()).collect());
    }

    pub fn record_response(&self, message: &str, stored: bool) {
        self.responses.borrow_mut().push((message.to_owned(), stored));
    }

    /// Records a violation if the session has published events but was not found in the active list.
    pub fn check_listed(&self, found: bool) {
        let has_events = self.owners.borrow().values().any(|known| !known.borrow().published.is_empty());
        self.require("P6: an open session is not listed", found || !has_events);
    }

    /// Records a violation unless `holds`.
    pub fn require(&self, violation: &str, holds: bool) {
        if !holds {
            self.violations.borrow_mut().push(violation.to_owned());
        }
    }

    pub fn violations(&self) -> Vec<String> {
        let mut violations = self.violations.borrow().clone();
        violations.extend(self.journal_violations());
        violations.extend(self.partial_decisions());
        violations.extend(self.contradicted_responses());
        violations
    }

    /// Finds violations of guarantees P1 to P5 and P11 in `docs/promises.md`.
    fn journal_violations(&self) -> Vec<String> {
        let mut violations = Vec::new();
        let owners = self.owners.borrow();
        let published = owners.values().map(|known| known.borrow().published.clone()).collect::<Vec<_>>();
        for (at, older) in published.iter().enumerate() {
            let newer = owners.values().skip(at + 1).filter_map(|known| known.borrow().adopted.clone());
            newer.filter(|adopted| !adopted.starts_with(older)).for_each(|adopted| {
                violations.push(format!("P1, P5: {older:?} was published, a later owner found {adopted:?}"));
            });
        }
        let shown = published.iter().chain(&*self.transcripts.borrow()).cloned().collect::<Vec<_>>();
        for (at, one) in shown.iter().enumerate() {
            let apart = |other: &&Vec<String>| !other.starts_with(one) && !one.starts_with(other);
            shown[at + 1..].iter().filter(apart).for_each(|other| {
                violations.push(format!("P2, P4: {one:?} and {other:?} were shown"));
            });
        }
        let adopted = owners.values().filter_map(|known| known.borrow().adopted.clone());
        let twice = |all: &Vec<String>| (1..all.len()).any(|at| all[..at].contains(&all[at]));
        shown.iter().cloned().chain(adopted).filter(twice).for_each(|all| {
            violations.push(format!("P3: {all:?} holds a message twice"));
        });
        let tails = owners.values().map(|known| known.borrow().tail_len);
        tails.filter(|tail| *tail > window::UNPUBLISHED_EVENTS_MAX).for_each(|tail| {
            violations.push(format!(
                "P11: a claim rewrites {tail} events, the window is {}",
                window::UNPUBLISHED_EVENTS_MAX
            ));
        });
        violations
    }

    fn partial_decisions(&self) -> Vec<String> {
        let owners = self.owners.borrow();
        let seen = owners.values().flat_map(|known| {
            let known = known.borrow();
            [Some(known.published.clone()), known.adopted.clone()]
        });
        let seen = seen.flatten().collect::<Vec<_>>();
        let mut violations = Vec::new();
        for decision in &*self.decisions.borrow() {
            let part = |all: &&Vec<String>| {
                let known = decision.iter().filter(|event| all.contains(event)).count();
                (1..decision.len()).contains(&known)
            };
            violations
                .extend(seen.iter().filter(part).map(|all| format!("half of a decision is in {all:?}")));
        }
        violations
    }

    /// Finds responses that the last owner's journal contradicts.
    fn contradicted_responses(&self) -> Vec<String> {
        let owners = self.owners.borrow();
        let last = owners.values().next_back().map(|known| known.borrow());
        let known = |message: &String| {
            last.as_ref().is_some_and(|last| {
                let adopted = last.adopted.as_ref().is_some_and(|adopted| adopted.contains(message));
                adopted || last.published.contains(message)
            })
        };
        let responses = self.responses.borrow();
        let broken = responses.iter().filter(|(message, stored)| known(message) != *stored);
        broken.map(|(message, stored)| format!("{message:?} was misreported as stored={stored}")).collect()
    }
}
