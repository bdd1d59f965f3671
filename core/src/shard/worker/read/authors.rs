//! Who speaks in a page of events, so that a reader who has not followed from the beginning can show "Ann: …": whoever is here, and whoever
//! wrote it and has left. Never names anybody whom the reader may not know.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::limits;
use crate::session::event::{Actor, Event, EventKind, Notice, Party};
use crate::session::{Ephemeral, Level, Reader};
use crate::shard::api::{EventPage, Voice};
use crate::shard::history::reading;
use crate::shard::worker::journal::{Item, Machine, OpenJournal};
use crate::store::journal::epoch_start::Chain;
use crate::store::rows::{ReadError, Rows};
use crate::types::{JournalId, PartyId, Seq, Time};

/// Adds to a page who is here and who types, and of those who have left whom the events in memory name.
pub(super) fn add(page: &mut EventPage, journal: &OpenJournal, reader: &Reader, now: Time) {
    let Machine::Session(session, presence) = &journal.machine else { return };
    let types = |party: PartyId| {
        let shown = |audience| Ephemeral { party, audience, on: true, preview: None };
        presence.types(party, now).is_some_and(|audience| reader.may_hear(&shown(audience)))
    };
    let here = session.parties().map(|(party, _)| party).filter(|party| reader.admits(party.audience));
    page.voices = here.map(|party| Voice { types: types(party.id), ..voice(party, true) }).collect();
    let published = journal.readable();
    let recent = journal.recent.iter().take_while(|recent| recent.seq <= published);
    learn(
        page,
        recent.filter_map(|recent| if let Item::Session(event) = &recent.item { Some(event) } else { None }),
    );
}

fn voice(party: &Party, is_here: bool) -> Voice {
    Voice { party: party.id, role: party.role, nick: party.nick.clone(), is_here, types: false }
}

/// Who wrote the events of a page, or left in them, and has no name yet.
fn nameless(page: &EventPage) -> BTreeSet<PartyId> {
    let authors = page.events.iter().filter_map(|event| match (&event.what, &event.by) {
        (EventKind::Left { party, .. }, _) | (_, Actor::Party(party)) => Some(*party),
        _ => None,
    });
    authors.filter(|party| !page.voices.iter().any(|voice| voice.party == *party)).collect()
}

/// Takes the names that are missing from events.
fn learn<'a>(page: &mut EventPage, events: impl Iterator<Item = &'a Arc<Event>>) {
    let missing = nameless(page);
    if missing.is_empty() {
        return;
    }
    for event in events {
        match (&event.what, &event.by) {
            (EventKind::Joined(party), _) if missing.contains(&party.id) => {
                page.voices.push(voice(party, false))
            }
            (EventKind::Notice(Notice::Nick(nick)), Actor::Party(party)) if missing.contains(party) => {
                let known = page.voices.iter_mut().find(|voice| voice.party == *party);
                known.into_iter().for_each(|voice| voice.nick.clone_from(nick));
            }
            _ => {}
        }
    }
}

/// What is published of a conversation, in the store.
pub(super) struct Published {
    /// The store.
    pub rows: Arc<dyn Rows>,
    /// Whose.
    pub id: JournalId,
    /// Its last event.
    pub last: Seq,
    /// How it is kept.
    pub kept: Kept,
}

/// How a conversation is kept.
pub(super) enum Kept {
    /// As a journal.
    Journal(Chain),
    /// As a record of so many parts.
    Record(u32),
}

impl Published {
    /// Events above `from`, at most `limit`.
    pub(super) async fn events(&self, from: Seq, limit: usize) -> Result<Vec<Arc<Event>>, ReadError> {
        let range = (from, self.last);
        match &self.kept {
            Kept::Journal(chain) => reading::events(&*self.rows, &self.id, chain, range, limit).await,
            Kept::Record(parts) => reading::recorded(&*self.rows, &self.id, *parts, range, limit).await,
        }
    }

    /// Names whoever left long before the page. Only customers are told: their clients may have no other way to know.
    pub(super) async fn name(&self, page: &mut EventPage, reader: &Reader) -> Result<(), ReadError> {
        learn(page, page.events.clone().iter());
        let mut from = Seq(0);
        while reader.level() == Level::Customer && from < self.last && !nameless(page).is_empty() {
            let events = self.events(from, limits::PAGE_EVENTS).await?;
            let Some(last) = events.last() else { break };
            from = last.seq;
            learn(page, events.iter());
        }
        Ok(())
    }
}

/// Whether somebody has to be looked for in the store.
pub(super) fn lacks_names(page: &EventPage, reader: &Reader) -> bool {
    reader.level() == Level::Customer && !nameless(page).is_empty()
}
