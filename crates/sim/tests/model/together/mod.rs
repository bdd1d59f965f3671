//! Composes the journal and list models, to check that a successor finds every session with an acknowledged
//! event, across dormancy, handovers and takeovers. It is too large for an exhaustive search, so it is
//! checked with random walks.

mod tests;

use stateright::{Model, Property};

use crate::journal::{self, JournalModel};
use crate::list::{self, ListModel, RequiredListing, Residency};
use crate::search::Traceable;

#[derive(Clone, Debug)]
struct CombinedModel {
    journal: JournalModel,
    list: ListModel,
    /// Mutation: an acknowledgement does not wait for the active-list row.
    acks_unlisted: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct State {
    journal: journal::State,
    list: list::State,
}

/// A transition of either model.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    Journal(journal::Act),
    List(list::Act),
}

impl CombinedModel {
    fn allows_journal_act(&self, s: &State, act: journal::Act) -> bool {
        match act {
            // Rules 14 and 20: this epoch's active-list row is stored before any acknowledgement.
            journal::Act::CheckClean { e, .. } => {
                let is_last = e + 1 == self.journal.owner_count;
                self.acks_unlisted || is_last || s.list.owner_at(e).residency == Residency::Awake
            }
            // An input must first cancel a dormancy that is in progress.
            journal::Act::Send { e, .. } => s.list.owner_at(e).residency != Residency::GoingDormant,
            journal::Act::Reload(e) => s.list.owner_at(e).residency == Residency::Idle,
            _ => true,
        }
    }

    fn allows_list_act(&self, s: &State, act: list::Act) -> bool {
        match act {
            // Fences are driven by the journal model, and archiving is not modeled here.
            list::Act::Fence(_) | list::Act::Close(_) => false,
            list::Act::CheckClean { e, .. } => !s.journal.is_released(e),
            list::Act::SendWakeup(e) => s.journal.is_quiet(e),
            list::Act::SendListRow(e)
            | list::Act::BeginCheck(e)
            | list::Act::CancelDormancy(e)
            | list::Act::DeleteWakeup(e) => s.journal.is_open(e) && !s.journal.is_released(e),
            _ => true,
        }
    }
}

impl Model for CombinedModel {
    type State = State;
    type Action = Step;

    fn init_states(&self) -> Vec<State> {
        let journal = self.journal.init_states().remove(0);
        let list = self.list.init_states().remove(0);
        vec![State { journal, list }]
    }

    fn actions(&self, s: &State, out: &mut Vec<Step>) {
        let mut acts = Vec::new();
        self.journal.actions(&s.journal, &mut acts);
        out.extend(acts.into_iter().filter(|act| self.allows_journal_act(s, *act)).map(Step::Journal));
        let mut acts = Vec::new();
        self.list.actions(&s.list, &mut acts);
        out.extend(acts.into_iter().filter(|act| self.allows_list_act(s, *act)).map(Step::List));
    }

    fn next_state(&self, s: &State, step: Step) -> Option<State> {
        let mut next = s.clone();
        match step {
            Step::List(act) => next.list = self.list.next_state(&s.list, act)?,
            Step::Journal(act) => {
                next.journal = self.journal.next_state(&s.journal, act)?;
                match act {
                    journal::Act::Fence(e) => {
                        next.list = self.list.next_state(&s.list, list::Act::Fence(e))?
                    }
                    journal::Act::CheckClean { e, .. } => {
                        next.list.owner_mut(e).required_listing = RequiredListing::ActiveList
                    }
                    // A released owner makes no more checks, so the list model treats it as fenced.
                    journal::Act::Release(e) => next.list.stored_fences |= 1 << e,
                    _ => {}
                }
            }
        }
        Some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![
            Property::always("the journal's invariants hold", |session, s: &State| {
                let promises = session.journal.properties().into_iter();
                let mut promises = promises.filter(|property| property.expectation.discovery_is_failure());
                promises.all(|promise| (promise.condition)(&session.journal, &s.journal))
            }),
            Property::always("P6 the session is found", |session, s: &State| {
                list::finds_acknowledged(&session.list, &s.list)
            }),
            Property::sometimes("the next owner appends to a dormant session", |session, s: &State| {
                (1..session.journal.owner_count).any(|e| {
                    let owner = s.list.owner_at(e);
                    owner.found_wakeup && !owner.found_active && s.journal.has_published_new(e)
                })
            }),
        ]
    }
}

impl Traceable for CombinedModel {
    fn describe(&self, before: &State, step: &Step, after: &State) -> Vec<String> {
        match step {
            Step::Journal(act) => self.journal.describe(&before.journal, act, &after.journal),
            Step::List(act) => self.list.describe(&before.list, act, &after.list),
        }
    }
}
