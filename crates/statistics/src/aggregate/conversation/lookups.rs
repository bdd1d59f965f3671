//! The lookups of `knowledge` bots. Each question counts once, with its last outcome.

use holdfast_base::types::Time;
use holdfast_domain::session::event::Event;
use holdfast_domain::session::lookup::Lookup;

use super::Tracker;
use super::ledger::Cell;
use crate::reports::Measure;

#[derive(Default)]
pub(super) struct Lookups<'a> {
    /// The bot of the current step.
    pub bot: Option<&'a str>,
    /// The latest question, on which the customer may still give a verdict.
    open: Option<(Time, Cell<'a>, Lookup)>,
}

impl Tracker<'_> {
    pub(super) fn track_lookup(&mut self, event: &Event) {
        let Some(lookup) = Lookup::of(event) else { return };
        if let Some((_, _, open)) = &mut self.lookups.open
            && open.question == lookup.question
        {
            open.outcome = lookup.outcome;
            return;
        }
        self.count_lookup();
        let cell = Cell { queue: self.queue, agent: None, bot: self.lookups.bot };
        self.lookups.open = Some((self.now, cell, lookup));
    }

    pub(super) fn count_lookup(&mut self) {
        if let Some((at, cell, lookup)) = self.lookups.open.take() {
            self.ledger.at(at, cell).add_labeled(Measure::BotLookups, lookup.outcome.name(), 1);
        }
    }
}
