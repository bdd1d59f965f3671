//! Reads the journal before a bot's labeled link is decided. The journal accepts no other change meanwhile.

use holdfast_base::limits::EVENTS_PER_PAGE;
use holdfast_base::types::Seq;
use holdfast_config::center::integrations::BotProtocol;
use holdfast_domain::session::Session;
use holdfast_domain::session::event::Actor;
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::links::LinkCheck;
use holdfast_history::reading;
use holdfast_shard_api::RequestError;

use super::Request;
use crate::worker::journal::{Journals, OpenJournal};
use crate::worker::{Completion, JournalKey, Worker};

/// A request, and whether the journal could be read for it.
pub(in crate::worker) struct CheckedLinks(JournalKey, Request, bool);

impl Worker {
    pub(super) fn needs_link_check(&self, session: &Session, request: &ActRequest) -> bool {
        if let Actor::Staff(agent) = &request.by {
            return self.center.agents.get(agent).is_some_and(|it| it.is_bot)
                && request.act.has_labeled_link();
        }
        // The links of the answer bot are those of its articles.
        let is_answer_bot = || {
            let service = self.center.services.get(session.service());
            let bot =
                session.outbound_destination().zip(service).and_then(|(name, it)| self.center.bot(name, it));
            bot.is_some_and(|bot| matches!(bot.protocol, BotProtocol::Knowledge(_)))
        };
        matches!(request.act, Act::BotTurn { .. }) && request.act.has_labeled_link() && !is_answer_bot()
    }

    pub(super) fn check_links(&mut self, journal: &mut OpenJournal, (principal, request, reply): Request) {
        let last = Seq(journal.window.last_seq().0 - journal.recent.len() as u64);
        let recent = journal.recent.iter().filter_map(|recent| Self::event_at(journal, recent.seq));
        let recent: Vec<_> = recent.collect();
        let (rows, id, chain) = (self.services.rows.clone(), journal.id.clone(), journal.chain.clone());
        let (key, redactions) = (journal.key(), journal.redactions());
        journal.is_searching_id = true;
        self.spawn_completion(async move {
            let mut check = LinkCheck::new(request);
            let mut after = Seq(0);
            while after < last {
                let page =
                    reading::read_events(&*rows, &id, (&chain, &redactions), (after, last), EVENTS_PER_PAGE)
                        .await;
                let page = page.unwrap_or_default();
                let Some(end) = page.last() else { break };
                after = end.seq;
                check.strip_supplied_labels(&page);
            }
            check.strip_supplied_labels(&recent);
            Completion::LinksChecked(Box::new(CheckedLinks(
                key,
                (principal, check.request, reply),
                after >= last,
            )))
        });
    }

    pub(in crate::worker) fn on_links_checked(&mut self, journals: &mut Journals, checked: CheckedLinks) {
        let CheckedLinks(key, request, is_read) = checked;
        // A journal is not unloaded during a search.
        let Some(journal) = journals.get_open(&key) else { return };
        journal.is_searching_id = false;
        if is_read {
            self.decide_unless_retry(journal, request);
        } else {
            request.2.send(Err(RequestError::Unknown));
        }
        self.dispatch_held_inputs(journal);
        self.after_change(journal);
    }
}
