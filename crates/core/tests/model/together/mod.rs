//! The journal and the lists of one session together: it is answered, falls asleep, is handed over or taken over, wakes. What an
//! answer is the journal says, whether the next owner finds the session the lists say. Too large to be searched to its end, so
//! it is walked at random. Never changes a rule of either.

mod tests;

use stateright::{Model, Property};

use crate::journal::{self, Journal};
use crate::list::{self, List, Mind, Need};
use crate::search::Told;

/// Both models of one session.
#[derive(Clone, Debug)]
struct Session {
    journal: Journal,
    list: List,
    /// A break: what is answered need not be listed.
    answers_unlisted: bool,
}

/// Both states.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct State {
    journal: journal::State,
    list: list::State,
}

/// One step of either.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    Journal(journal::Act),
    List(list::Act),
}

impl Session {
    /// Whether the journal may do this, as far as the lists go.
    fn journal_may(&self, s: &State, act: journal::Act) -> bool {
        match act {
            // Rules 8 and 20: the active row of this epoch is stored before anything is answered.
            journal::Act::Clean { e, .. } => {
                let is_last = e + 1 == self.journal.owners;
                self.answers_unlisted || is_last || s.list.of(e).mind == Mind::Awake
            }
            // Whatever comes while it falls asleep keeps it awake first.
            journal::Act::Send { e, .. } => s.list.of(e).mind != Mind::Drowsy,
            journal::Act::Reload(e) => s.list.of(e).mind == Mind::Idle,
            _ => true,
        }
    }

    /// Whether the lists may change like this, as far as the journal goes.
    fn list_may(&self, s: &State, act: list::Act) -> bool {
        match act {
            // Both have the same fences, and no session ends here.
            list::Act::Fence(_) | list::Act::Close(_) => false,
            list::Act::Clean { e, .. } => !s.journal.is_released(e),
            list::Act::Drowsy(e) => s.journal.is_quiet(e),
            list::Act::List(e) | list::Act::Look(e) | list::Act::Cancel(e) | list::Act::Forget(e) => {
                s.journal.is_open(e) && !s.journal.is_released(e)
            }
            _ => true,
        }
    }
}

impl Model for Session {
    type State = State;
    type Action = Step;

    fn init_states(&self) -> Vec<State> {
        let (journal, list) = (self.journal.init_states().remove(0), self.list.init_states().remove(0));
        vec![State { journal, list }]
    }

    fn actions(&self, s: &State, out: &mut Vec<Step>) {
        let mut acts = Vec::new();
        self.journal.actions(&s.journal, &mut acts);
        out.extend(acts.into_iter().filter(|act| self.journal_may(s, *act)).map(Step::Journal));
        let mut acts = Vec::new();
        self.list.actions(&s.list, &mut acts);
        out.extend(acts.into_iter().filter(|act| self.list_may(s, *act)).map(Step::List));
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
                    journal::Act::Clean { e, .. } => next.list.owner(e).need = Need::Awake,
                    // Whoever gave the shard away neither looks nor reads any more.
                    journal::Act::Release(e) => next.list.fences |= 1 << e,
                    _ => {}
                }
            }
        }
        Some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![
            Property::always("the journal keeps its promises", |session, s: &State| {
                let promises = session.journal.properties().into_iter();
                let mut promises = promises.filter(|property| property.expectation.discovery_is_failure());
                promises.all(|promise| (promise.condition)(&session.journal, &s.journal))
            }),
            Property::always("P6 found", |session, s: &State| list::found(&session.list, &s.list)),
            Property::sometimes("a sleeper is answered by the next owner", |session, s: &State| {
                (1..session.journal.owners).any(|e| {
                    let owner = s.list.of(e);
                    owner.found_wake && !owner.found_active && s.journal.answers(e)
                })
            }),
        ]
    }
}

impl Told for Session {
    fn tell(&self, before: &State, step: &Step, after: &State) -> Vec<String> {
        match step {
            Step::Journal(act) => self.journal.tell(&before.journal, act, &after.journal),
            Step::List(act) => self.list.tell(&before.list, act, &after.list),
        }
    }
}
