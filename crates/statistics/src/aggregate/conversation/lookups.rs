//! The lookups of `knowledge` bots. Each question counts once, with its last outcome.

use holdfast_base::types::Time;
use holdfast_domain::session::event::Event;
use holdfast_domain::session::lookup::KnowledgeLookup;

use super::Tracker;
use super::ledger::Cell;
use crate::reports::Measure;

#[derive(Default)]
pub(super) struct Lookups<'a> {
    /// The bot of the current step.
    pub bot: Option<&'a str>,
    /// The latest question, on which the customer may still give a verdict.
    open_question: Option<(Time, Cell<'a>, KnowledgeLookup)>,
}

impl Tracker<'_> {
    pub(super) fn track_lookup(&mut self, event: &Event) {
        let Some(lookup) = KnowledgeLookup::from_event(event) else { return };
        if let Some((_, _, open)) = &mut self.lookups.open_question
            && open.question_seq == lookup.question_seq
        {
            open.outcome = lookup.outcome;
            return;
        }
        self.count_lookup();
        let cell = Cell { queue: self.queue, agent: None, bot: self.lookups.bot };
        self.lookups.open_question = Some((self.event_time, cell, lookup));
    }

    pub(super) fn count_lookup(&mut self) {
        if let Some((at, cell, lookup)) = self.lookups.open_question.take() {
            self.ledger.at(at, cell).add_labeled(Measure::BotLookups, lookup.outcome.name(), 1);
        }
    }
}
