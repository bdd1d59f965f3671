//! Finds the names of a page's authors, present or past, for a reader who has not followed from the start.
//! Never names a party that the reader may not know of.

use std::collections::BTreeSet;
use std::sync::Arc;

use holdfast_base::limits;
use holdfast_base::types::{JournalId, PartyId, Seq, Time};
use holdfast_domain::session::event::{Actor, Event, EventKind, Notice, Party};
use holdfast_domain::session::redaction::Redactions;
use holdfast_domain::session::{Reader, TypingSignal, ViewLevel};
use holdfast_history::reading;
use holdfast_shard_api::{EventPage, PartyInfo};
use holdfast_store::journal::epoch_start::Chain;
use holdfast_store::rows::{ReadError, Rows};

use crate::worker::journal::{JournalEvent, Machine, OpenJournal};

/// Adds the present parties and whether they are typing, and the past ones that events in memory name.
pub(super) fn add_parties(page: &mut EventPage, journal: &OpenJournal, reader: &Reader, now: Time) {
    let Machine::Session(session, presence) = &journal.machine else { return };
    let is_typing = |party: PartyId| {
        let shown = |audience| TypingSignal { party, agent: None, audience, is_typing: true, preview: None };
        presence.typing_audience(party, now).is_some_and(|audience| reader.may_see_typing(&shown(audience)))
    };
    let here = session.parties().map(|(party, _)| party).filter(|party| reader.admits(party.audience));
    page.parties =
        here.map(|party| PartyInfo { is_typing: is_typing(party.id), ..party_info(party, true) }).collect();
    let published = journal.readable_seq();
    let recent = journal.recent.iter().take_while(|recent| recent.seq <= published);
    add_names(
        page,
        recent.filter_map(
            |recent| if let JournalEvent::Session(event) = &recent.item { Some(event) } else { None },
        ),
    );
    page.parties.iter_mut().for_each(|info| reader.mask_nick(&mut info.nick));
}

fn party_info(party: &Party, is_present: bool) -> PartyInfo {
    PartyInfo { party: party.id, role: party.role, nick: party.nick.clone(), is_present, is_typing: false }
}

fn unnamed_parties(page: &EventPage) -> BTreeSet<PartyId> {
    let authors = page.events.iter().filter_map(|event| match (&event.kind, &event.by) {
        (EventKind::Left { party, .. }, _) | (_, Actor::Party(party)) => Some(*party),
        _ => None,
    });
    authors.filter(|party| !page.parties.iter().any(|info| info.party == *party)).collect()
}

fn add_names<'a>(page: &mut EventPage, events: impl Iterator<Item = &'a Arc<Event>>) {
    let missing = unnamed_parties(page);
    if missing.is_empty() {
        return;
    }
    for event in events {
        match (&event.kind, &event.by) {
            (EventKind::Joined(party), _) if missing.contains(&party.id) => {
                page.parties.push(party_info(party, false))
            }
            (EventKind::Notice(Notice::NickChanged(nick)), Actor::Party(party))
                if missing.contains(party) =>
            {
                let known = page.parties.iter_mut().find(|info| info.party == *party);
                known.into_iter().for_each(|info| info.nick.clone_from(nick));
            }
            _ => {}
        }
    }
}

/// The published events of a conversation in the store.
pub(super) struct StoredEvents {
    pub rows: Arc<dyn Rows>,
    pub id: JournalId,
    pub last_seq: Seq,
    pub storage: StorageForm,
}

pub(super) enum StorageForm {
    Journal(Chain, Redactions),
    /// A record with this number of parts.
    Record(u32),
}

impl StoredEvents {
    /// Events above `from`, at most `limit`.
    pub(super) async fn events(&self, from: Seq, limit: usize) -> Result<Vec<Arc<Event>>, ReadError> {
        let range = (from, self.last_seq);
        match &self.storage {
            StorageForm::Journal(chain, redactions) => {
                reading::read_events(&*self.rows, &self.id, (chain, redactions), range, limit).await
            }
            StorageForm::Record(parts) => {
                reading::read_record_page(&*self.rows, &self.id, *parts, range, limit).await
            }
        }
    }

    /// Names the parties that left long before the page. Only customers get this, because their clients may
    /// have no other source.
    pub(super) async fn add_past_names(
        &self,
        page: &mut EventPage,
        reader: &Reader,
    ) -> Result<(), ReadError> {
        add_names(page, page.events.clone().iter());
        let mut from = Seq(0);
        while reader.level() == ViewLevel::Customer
            && from < self.last_seq
            && !unnamed_parties(page).is_empty()
        {
            let events = self.events(from, limits::EVENTS_PER_PAGE).await?;
            let Some(last) = events.last() else { break };
            from = last.seq;
            add_names(page, events.iter());
        }
        Ok(())
    }
}

/// Whether a name must be looked up in the store.
pub(super) fn lacks_names(page: &EventPage, reader: &Reader) -> bool {
    reader.level() == ViewLevel::Customer && !unnamed_parties(page).is_empty()
}
