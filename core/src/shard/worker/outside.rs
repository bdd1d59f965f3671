//! What conversations ask of systems outside: sent once the event that it rests on is published, and again by the next owner, under the same id.
//! The answer is an input like any other. Never repeats anything by itself: the port does.

use std::collections::BTreeMap;
use std::time::Duration;

use super::journal::{Machine, OpenJournal, PendingInput};
use super::{Done, Key, Worker, open};
use crate::limits;
use crate::session::content::Rich;
use crate::session::event::{By, What};
use crate::session::input::{Act, Ask};
use crate::session::outside::{Said, Wish};
use crate::session::{Asked, Session};
use crate::shard::api::Who;
use crate::shard::api::messages::{Reply, ToSession};
use crate::shard::api::outside::{Answer, Request};
use crate::shard::config::centers::Place;
use crate::shard::history::reading;
use crate::store::journal::epoch_start::Chain;
use crate::store::rows::{ReadError, Rows};
use crate::words::{Audience, JournalId, MessageId, PartyId, Role, Seq};

/// Events before a bot's turn among which what was said is looked for.
const LOOK_BACK: u64 = 200;
/// Events of which a letter tells.
const LETTER_EVENTS: usize = 20_000;

/// Who is who in what was said.
type People = BTreeMap<PartyId, (Role, String)>;

impl Worker {
    /// Asks, unless that is under way.
    pub(super) fn ask_outside(&mut self, journal: &mut OpenJournal, asked: Asked) {
        if journal.outside == Some(asked) {
            return;
        }
        journal.outside = Some(asked);
        let key = open::key_of(&journal.id);
        let Some((request, place)) = self.request(journal, asked) else {
            // Whom to ask is not in the configuration any more.
            self.wait(async move { Done::Outside(key, asked, Answer::Refused) });
            return;
        };
        let Machine::Session(session, _) = &journal.machine else { return };
        let (rows, id, chain) = (self.shared.rows.clone(), journal.id.clone(), journal.chain.clone());
        let (runtime, outside, people) =
            (self.shared.runtime.clone(), self.shared.outside.clone(), people(session));
        self.wait(async move {
            let mut request = request;
            let (Asked::Step(upto) | Asked::Turn(_, upto)) = asked;
            let rows = &*rows;
            while read_transcript(rows, (&id, &chain, upto), people.clone(), &mut request.what).await.is_err()
            {
                runtime.sleep(Duration::from_millis(limits::REPEAT_AFTER)).await;
            }
            if let Wish::Turn(turn) = &mut request.what {
                turn.hide(place.bot_masks());
            }
            Done::Outside(key, asked, outside.ask(request).await)
        });
    }

    fn request(&self, journal: &OpenJournal, asked: Asked) -> Option<(Request, Place)> {
        let Machine::Session(session, _) = &journal.machine else { return None };
        let place = self.shared.centers.place(session.service(), false, self.today())?;
        let rules = self.rules(&place, journal.ahead);
        let (what, within) = session.wish(asked, &rules, self.time_of(journal))?;
        let (party, seq) = match asked {
            Asked::Step(seq) => (0, seq),
            Asked::Turn(party, seq) => (party.0, seq),
        };
        let request = Request {
            id: format!("{}.{party}.{seq}", session.id()),
            session: session.id(),
            service: session.service().to_owned(),
            within: Duration::from_millis(within),
            what,
        };
        Some((request, place))
    }

    /// There is an answer, for the conversation to judge.
    pub(super) fn answered_outside(&mut self, key: Key, asked: Asked, answer: Answer) {
        if self.journal(&key).is_none_or(|journal| journal.outside != Some(asked)) {
            return;
        }
        let act = match (asked, answer) {
            (_, Answer::Later) => return,
            (Asked::Step(seq), answer) => {
                let (result, keep) = match answer {
                    Answer::Done(keep) => ("ok", keep),
                    Answer::Timeout => ("timeout", BTreeMap::new()),
                    Answer::Refused | Answer::Turn(..) | Answer::Later => ("refused", BTreeMap::new()),
                };
                Act::Answer { seq, result: result.to_owned(), keep }
            }
            (Asked::Turn(party, seq), Answer::Turn(acts, done)) => Act::Turn { party, seq, acts, done },
            (Asked::Turn(party, seq), _) => {
                Act::Turn { party, seq, acts: Vec::new(), done: Some("failed".to_owned()) }
            }
        };
        let id = MessageId(format!("outside-{:032x}", self.shared.runtime.random()));
        let ask = Ask { by: By::System, id, after: None, act };
        let who = Who { by: By::System, roles: Vec::new(), units: Vec::new() };
        self.deliver(key, PendingInput::Session(ToSession::Ask(who, ask, Reply::Nobody)));
    }
}

fn people(session: &Session) -> People {
    let gone = session.past.iter().map(|gone| (gone.id, (gone.role, String::new())));
    let here = session.parties().map(|(party, _)| (party.id, (party.role, party.nick.clone())));
    gone.chain(here).collect()
}

/// Puts into a wish what was said, as far as it needs that: what everybody could read.
async fn read_transcript(
    rows: &dyn Rows,
    (id, chain, to): (&JournalId, &Chain, Seq),
    mut people: People,
    wish: &mut Wish,
) -> Result<(), ReadError> {
    let (from, most, kept) = match wish {
        Wish::Call { .. } => return Ok(()),
        Wish::Turn(turn) => {
            let from = Seq(turn.seq.0.saturating_sub(LOOK_BACK));
            (from, usize::MAX, 1 + turn.bot.context as usize)
        }
        Wish::Letter(_) => (Seq(0), LETTER_EVENTS, usize::MAX),
    };
    let (mut said, mut at, mut seen) = (Vec::new(), from, 0);
    while at < to && seen < most {
        let page = reading::events(rows, id, chain, (at, to), limits::PAGE_EVENTS).await?;
        let Some(last) = page.last() else { break };
        (at, seen) = (last.seq, seen + page.len());
        for event in page {
            match (&event.what, &event.by) {
                (What::Joined(party), _) => drop(people.insert(party.id, (party.role, party.nick.clone()))),
                (What::Message { text, rich }, By::Party(party)) if event.audience == Audience::All => {
                    let (role, nick) = people.get(party).cloned().unwrap_or((Role::System, String::new()));
                    let (seq, at, party, text) = (event.seq, event.at, *party, text.clone());
                    let answer = rich.as_deref().and_then(Rich::answer).cloned();
                    said.push(Said { seq, at, party, role, nick, text, answer });
                }
                _ => {}
            }
        }
    }
    said.drain(..said.len().saturating_sub(kept));
    match wish {
        Wish::Call { .. } => {}
        Wish::Turn(turn) => turn.transcript = said,
        Wish::Letter(letter) => letter.transcript = said,
    }
    Ok(())
}
