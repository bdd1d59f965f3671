//! Finds what an erasure request covers. It only reads.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::try_join;
use holdfast_base::types::{ContactId, SessionId};
use holdfast_config::center::flow::answers;
use holdfast_config::center::flow::steps::StepAction;
use holdfast_config::center::integrations::BotProtocol;
use holdfast_config::center::{Center, Service};
use holdfast_domain::contact::provenance::SuppliedValues;
use holdfast_domain::contact::{Contact, limits};
use holdfast_domain::session::{Head, RecordState};
use holdfast_history::related::{RelatedSession, Relation};
use holdfast_store::contacts::{HistoryEntry, HistoryQuery};

use super::{REQUEST_SESSIONS_MAX, RequestTarget};
use crate::api::{ErasureCandidate, ErasurePreview, NewErasure};
use crate::holds::HoldCoverage;
use crate::{Privacy, PrivacyError, Result, text, try_concurrently};

/// The most integrations that a certificate names.
pub(super) const INTEGRATIONS_MAX: usize = 100;

pub(super) const ABANDONED_PROFILES_MAX: usize = 1_000;

const TOO_LARGE: PrivacyError = PrivacyError::TooLarge { limit: REQUEST_SESSIONS_MAX };

struct Candidate {
    head: Head,
    is_verified: bool,
    is_excluded: bool,
}

type Candidates = BTreeMap<SessionId, Candidate>;

/// The contacts and conversations of a target.
pub(super) struct Selection {
    pub contacts: Vec<ContactId>,
    candidates: Candidates,
    /// The candidates that forward another one.
    forwards: BTreeSet<SessionId>,
    other_thread_contacts: BTreeSet<ContactId>,
}

impl Selection {
    /// The conversations that are not excluded, sorted.
    pub fn included_sessions(&self) -> Vec<SessionId> {
        self.heads().map(|head| head.id).collect()
    }

    /// The number of excluded conversations.
    pub fn excluded_count(&self) -> u64 {
        (self.candidates.len() - self.heads().count()) as u64
    }

    fn heads(&self) -> impl Iterator<Item = &Head> {
        self.candidates.values().filter(|candidate| !candidate.is_excluded).map(|candidate| &candidate.head)
    }
}

impl Privacy {
    /// What a request would cover. It ignores `reference` and `confirmed_count`.
    pub async fn preview(&self, new: &NewErasure) -> Result<ErasurePreview> {
        self.describe(&self.select_requested(new).await?).await
    }

    /// The preview, and those of its conversations that are in the thread of a forward. That includes the
    /// forwards of other people's conversations to this person.
    pub async fn preview_with_forwards(
        &self,
        new: &NewErasure,
    ) -> Result<(ErasurePreview, BTreeSet<SessionId>)> {
        let selection = self.select_requested(new).await?;
        let mut forwards = selection.forwards.clone();
        for head in selection.heads() {
            if !forwards.contains(&head.id)
                && self.source_of(head, &self.links_of(head).await?).await?.is_some()
            {
                forwards.insert(head.id);
            }
        }
        Ok((self.describe(&selection).await?, forwards))
    }

    async fn select_requested(&self, new: &NewErasure) -> Result<Selection> {
        let target = RequestTarget::parse(new.contact_id.as_deref(), new.session.as_deref())?;
        self.select(target, &text::parse_sessions("exclude", &new.exclude)?).await
    }

    async fn describe(&self, selection: &Selection) -> Result<ErasurePreview> {
        let (duplicates, holds) = try_join(self.duplicate_contacts(selection), self.active_holds()).await?;
        let coverage = HoldCoverage::new(self, holds);
        let mut candidates: Vec<&Candidate> = selection.candidates.values().collect();
        candidates.sort_by_key(|candidate| Reverse(candidate.head.started_at));
        let checks = candidates.iter().map(|candidate| coverage.covers_session(candidate.head.id)).collect();
        let held = try_concurrently(checks).await?;
        let supplied =
            try_concurrently(candidates.iter().map(|it| self.supplied_values(&it.head)).collect()).await?;
        let contact_held = match selection.contacts.first() {
            Some(contact) => coverage.covers_contact(*contact).await?,
            None => false,
        };
        let describe = |(Candidate { head, is_verified, is_excluded }, (held, supplied)): (&Candidate, _)| {
            ErasureCandidate {
                supplied,
                session: head.id.to_string(),
                service: head.service.clone(),
                unit: head.unit.clone(),
                started: text::format_time(head.started_at),
                verified: *is_verified,
                open: head.closed_at.is_none() && head.state != RecordState::Closed,
                held,
                excluded: *is_excluded,
                forward: selection.forwards.contains(&head.id),
            }
        };
        let mailboxes: BTreeSet<String> =
            selection.heads().flat_map(|head| self.mailboxes_of(head.channel.as_deref())).collect();
        Ok(ErasurePreview {
            mailboxes: mailboxes.into_iter().collect(),
            contacts: selection.contacts.iter().map(ContactId::to_string).collect(),
            duplicates,
            contact_held,
            count: selection.heads().count() as u64,
            conversations: candidates.into_iter().zip(held.into_iter().zip(supplied)).map(describe).collect(),
        })
    }

    /// A link from before level 4 does not record the values, so the head's attributes stand in.
    async fn supplied_values(&self, head: &Head) -> Result<Vec<String>> {
        let reader = self.contacts();
        let recorded = reader.link(head.id).await?.and_then(|link| link.supplied_values);
        let SuppliedValues { identifiers, name } =
            recorded.unwrap_or_else(|| SuppliedValues::from_session(&reader.session_facts(head)));
        Ok(name.into_iter().chain(identifiers.into_iter().map(|identifier| identifier.value)).collect())
    }

    /// An excluded id that is not in the list is an error: if it is mistyped, the intended one would be
    /// erased.
    pub(super) async fn select(&self, target: RequestTarget, excluded: &[SessionId]) -> Result<Selection> {
        let (contacts, mut candidates) = match target {
            RequestTarget::Session { session } => (Vec::new(), self.thread_candidates(session).await?),
            RequestTarget::Contact { contact } => {
                self.require_backfill().await?;
                let contact = self.contacts().contact(contact).await?.ok_or(PrivacyError::NoContact)?;
                let members = contact.profiles().iter().map(|profile| profile.id).collect();
                (members, self.contact_candidates(&contact).await?)
            }
        };
        let in_threads = match target {
            RequestTarget::Session { .. } => BTreeSet::new(),
            RequestTarget::Contact { .. } => self.complete_threads(&mut candidates).await?,
        };
        let forwards = self.add_linked(&mut candidates).await?;
        for session in excluded {
            let problem =
                || PrivacyError::invalid("exclude", format!("names {session}, which is not in the preview"));
            candidates.get_mut(session).ok_or_else(problem)?.is_excluded = true;
        }
        let mut selection = Selection { contacts, candidates, forwards, other_thread_contacts: in_threads };
        if !selection.contacts.is_empty() {
            self.add_abandoned_profiles(&mut selection).await?;
        }
        Ok(selection)
    }

    /// Adds the candidates' merges and forwards, and returns the forwards. It removes the stubs, which only
    /// lead to those.
    async fn add_linked(&self, found: &mut Candidates) -> Result<BTreeSet<SessionId>> {
        let roots: Vec<Head> = found.values().map(|candidate| candidate.head.clone()).collect();
        found.retain(|_, candidate| !candidate.head.erased);
        let mut forwards = BTreeSet::new();
        let linked =
            self.related(roots, &[Relation::MergeTarget, Relation::MergeSource, Relation::Forward]).await?;
        for RelatedSession { head, relation } in linked.into_iter().filter(|it| !it.head.erased) {
            forwards.extend((relation == Relation::Forward).then_some(head.id));
            found.entry(head.id).or_insert(Candidate { head, is_verified: false, is_excluded: false });
        }
        if found.len() > REQUEST_SESSIONS_MAX { Err(TOO_LARGE) } else { Ok(forwards) }
    }

    /// Adds the profiles that the conversations had before staff moved them, and that nobody else uses.
    async fn add_abandoned_profiles(&self, selection: &mut Selection) -> Result<()> {
        let reader = &self.contacts();
        let mut reads = Vec::new();
        for candidate in selection.candidates.values().filter(|it| it.is_verified && !it.is_excluded) {
            reads.push(
                async move { reader.abandoned_profile(&candidate.head).await.map_err(PrivacyError::from) },
            );
        }
        let abandoned: BTreeSet<ContactId> = try_concurrently(reads).await?.into_iter().flatten().collect();
        selection.contacts.extend(abandoned.into_iter().take(ABANDONED_PROFILES_MAX));
        Ok(())
    }

    async fn contact_candidates(&self, contact: &Contact) -> Result<Candidates> {
        let mut units: Vec<String> = self.source.center().units.keys().cloned().collect();
        units.extend(contact.profiles().iter().flat_map(|profile| profile.units.clone()));
        let mut query = HistoryQuery {
            units,
            limit: limits::HISTORY_ENTRIES_PER_PAGE,
            cursor: None,
            include_items: false,
        };
        let reader = self.contacts();
        let mut found = Candidates::new();
        loop {
            let page = reader.history(contact, &query).await?;
            found.extend(page.entries.into_iter().filter_map(|entry| match entry {
                HistoryEntry::Conversation { head, verified } => {
                    Some((head.id, Candidate { head: *head, is_verified: verified, is_excluded: false }))
                }
                HistoryEntry::Item(_) => None,
            }));
            if found.len() > REQUEST_SESSIONS_MAX {
                return Err(TOO_LARGE);
            }
            query.cursor = page.cursor;
            if query.cursor.is_none() {
                break;
            }
        }
        for head in self.expired_sources(contact).await? {
            found.insert(head.id, Candidate { head, is_verified: false, is_excluded: false });
        }
        Ok(found)
    }

    /// The conversations of a thread that are not erased yet, and its stubs.
    async fn thread_candidates(&self, session: SessionId) -> Result<Candidates> {
        let mut found = Candidates::new();
        let named = self.require_head(session).await?;
        let others = self.related(vec![named.clone()], Relation::SAME_THREAD).await?;
        for head in others.into_iter().map(|it| it.head).chain([named]) {
            if head.erased || self.erasure_marker(head.id).await?.is_none() {
                let link = self.contacts().link(head.id).await?;
                let is_verified = link.is_some_and(|link| link.verified);
                found.insert(head.id, Candidate { head, is_verified, is_excluded: false });
            }
        }
        Ok(found)
    }

    /// Adds the other conversations of the candidates' threads, except those of another contact, who may be
    /// another person. Returns the contacts that any of them is linked to.
    async fn complete_threads(&self, found: &mut Candidates) -> Result<BTreeSet<ContactId>> {
        let roots = found.values().map(|candidate| candidate.head.clone()).collect();
        let members = self.related_via_owners(roots, Relation::SAME_THREAD, false).await?;
        let reader = self.contacts();
        let mut others = BTreeSet::new();
        for RelatedSession { head, .. } in members {
            if head.erased {
                if self.links_of(&head).await?.contact == Some(ContactId::from(head.id)) {
                    found.insert(head.id, Candidate { head, is_verified: false, is_excluded: false });
                }
                continue;
            }
            let other = match reader.link(head.id).await? {
                Some(link) => reader.stored_contact(link.contact).await?.map(|contact| contact.id()),
                None => None,
            };
            others.extend(other);
            if other.is_none_or(|other| other == ContactId::from(head.id)) {
                found.insert(head.id, Candidate { head, is_verified: false, is_excluded: false });
            }
        }
        if found.len() > REQUEST_SESSIONS_MAX { Err(TOO_LARGE) } else { Ok(others) }
    }

    /// The contacts outside the selection that share an identifier or a thread with it.
    async fn duplicate_contacts(&self, selection: &Selection) -> Result<Vec<String>> {
        let reader = self.contacts();
        let mut found = selection.other_thread_contacts.clone();
        if let Some(id) = selection.contacts.first()
            && let Some(contact) = reader.contact(*id).await?
        {
            found.extend(reader.related(&contact).await?.iter().map(Contact::id));
        }
        Ok(found.iter().filter(|id| !selection.contacts.contains(id)).map(ContactId::to_string).collect())
    }

    /// The integrations that were configured for the conversations when they began, or are now.
    pub(super) async fn integrations(&self, selection: &Selection) -> Result<Vec<String>> {
        let channels = selection.heads().filter_map(|head| head.channel.as_ref());
        let mut names: BTreeSet<String> = channels.map(|channel| format!("channel.{channel}")).collect();
        let services: BTreeSet<(u64, &String)> =
            selection.heads().map(|head| (head.config_version, &head.service)).collect();
        for (version, service) in services {
            names.extend(integrations_of(&self.source.center(), service));
            if let Some(center) = self.source.center_version(version).await? {
                names.extend(integrations_of(&center, service));
            }
        }
        Ok(names.into_iter().take(INTEGRATIONS_MAX).collect())
    }
}

/// The tables of `center.toml` through which a service's conversations can leave Holdfast.
fn integrations_of(center: &Center, service: &str) -> Vec<String> {
    let unit = center.services.get(service).map(|service| &service.unit);
    let subscribed = center.webhooks.iter().filter(|(_, webhook)| {
        webhook
            .subscription
            .as_ref()
            .is_some_and(|subscription| subscription.covers(service, unit.map_or("", String::as_str)))
    });
    let flow = center.services.get(service).and_then(|service| center.flows.get(service.flow.as_ref()?));
    let steps = flow.into_iter().flat_map(|flow| &flow.steps).filter_map(|step| match &step.verb {
        StepAction::Bot(bot) => Some(format!("bot.{bot}")),
        StepAction::Queue(queue) => queue.bot.as_ref().map(|bot| format!("bot.{bot}")),
        StepAction::Call(call) => Some(format!("webhook.{}", call.to)),
        StepAction::Pass
        | StepAction::Say(_)
        | StepAction::Set(_)
        | StepAction::Ask(_)
        | StepAction::Mail(_)
        | StepAction::Wait(_)
        | StepAction::Close(_) => None,
    });
    let shared = [center.mail.as_ref().map(|_| "mail"), center.push.as_ref().map(|_| "push")];
    let webhooks = subscribed.map(|(name, _)| format!("webhook.{name}"));
    let mut all: Vec<String> =
        webhooks.chain(steps).chain(shared.into_iter().flatten().map(str::to_owned)).collect();
    for action in
        center.actions.values().filter(|action| unit.is_some_and(|unit| action.units.contains(unit)))
    {
        all.push(format!("{}.{}", if action.mcp.is_some() { "mcp" } else { "webhook" }, action.receiver()));
    }
    let models = center.services.get(service).map(|service| models_of(center, service, &all));
    all.extend(models.unwrap_or_default());
    all
}

/// The models of agent assist, of `answer_bot`, and of the `knowledge` bots among these integrations.
fn models_of(center: &Center, service: &Service, integrations: &[String]) -> Vec<String> {
    let of_flow = integrations.iter().filter_map(|name| name.strip_prefix("bot."));
    let mut models = Vec::from_iter(service.assist.then_some(service.assist_model.as_ref()));
    for name in of_flow.chain(service.answer_bot.then_some(answers::BOT_NAME)) {
        let protocol = center.bot(name, service).map(|bot| &bot.protocol);
        if let Some(BotProtocol::Knowledge(bot)) = protocol {
            models.push(bot.answer_model.as_ref().or(service.answer_model.as_ref()));
        } else if matches!(protocol, Some(BotProtocol::Llm(llm)) if llm.search_articles) {
            // Its searches reach only the embedding model.
            models.push(None);
        }
    }
    if !models.is_empty() {
        models.push(center.knowledge.as_ref().and_then(|settings| settings.embeddings.as_ref()));
    }
    models.into_iter().flatten().map(|name| format!("model.{name}")).collect()
}
