//! The bot that answers from public articles. It keeps no state: the choices of its last message say what it
//! has asked, and every message has a choice that leads to a person.

mod email;

use std::collections::BTreeMap;
use std::time::Duration;

use holdfast_base::types::Role;
use holdfast_config::center::integrations::KnowledgeBot;
use holdfast_config::center::{Center, TranslatedText};
use holdfast_domain::session::content::{Content, Question, RichPart};
use holdfast_domain::session::input::BotAct;
use holdfast_domain::session::lookup::{self, KnowledgeLookup, Outcome};
use holdfast_domain::session::outbound::{ANSWERS_EMAIL_KEY, EntryKind, TranscriptEntry, TurnRequest};
use holdfast_knowledge::eval::Generated;
use holdfast_knowledge::index::Scope;
use holdfast_knowledge::texts::{self, Texts};
use holdfast_shard_api::outbound::OutboundResult;
use holdfast_text::courtesy::{is_courtesy, is_greeting};
use holdfast_text::matching::{Match, contains_phrase, match_choice, search_key};

use crate::knowledge::search::{Library, SearchOptions, SearchResult, generate};
use crate::model::{Feature, chat};
use crate::{Failure, RequestContext};

// The ids of choices. That of an article is its handle and the position of a passage, joined by a dot.
const PERSON_CHOICE: &str = "person";
/// The same choice below the request for more detail.
const PERSON_AFTER_MISS_CHOICE: &str = "person-after-miss";
const NONE_CHOICE: &str = "none";
const YES_CHOICE: &str = "yes";
const NO_CHOICE: &str = "no";

/// Typed answers that confirm, besides the title of the choice.
const YES_PHRASES: [&str; 5] = ["yes", "yep", "yeah", "yes it did", "yes it does"];
/// The messages before the bot's invitation that may hold the question.
const OPENING_MESSAGES_MAX: usize = 4;

struct Dialog<'a> {
    context: &'a RequestContext<'a>,
    bot: &'a KnowledgeBot,
    turn: &'a TurnRequest,
    library: &'a Library,
    scope: Scope,
    texts: Texts<'a>,
    /// The choices of the bot's last message.
    last_question: Question,
    /// When the chat model must have replied, on the monotonic clock.
    model_deadline: Duration,
}

pub(super) async fn take_turn(
    context: &RequestContext<'_>,
    bot: &KnowledgeBot,
    turn: &TurnRequest,
) -> Result<OutboundResult, Failure> {
    let RequestContext { shared, request, .. } = *context;
    // The rest of the time is for storing the fallback.
    let deadline = shared.monotonic_now() + request.timeout * 3 / 4;
    let library =
        shared.timeout(request.timeout, wait_for_library(context)).await.ok_or(Failure::NoResponse)??;
    let language = turn.language.clone();
    let unit = library.center.services.get(&request.service).map(|service| service.unit.clone());
    let last = turn.transcript.iter().rfind(|entry| entry.party == Some(turn.party));
    let dialog = Dialog {
        context,
        bot,
        turn,
        library: &library,
        texts: texts_of(&library.center, &language),
        scope: Scope {
            unit: Some(unit.unwrap_or_default()),
            service: Some(request.service.clone()),
            language,
            includes_internal: false,
        },
        last_question: last.and_then(choices_of).unwrap_or_default(),
        model_deadline: deadline,
    };
    let answer = dialog.respond().await?;
    context.record_health(Ok(()));
    Ok(answer)
}

/// A recovered conversation may need a turn while the node is still being assembled.
pub(super) async fn wait_for_library(context: &RequestContext<'_>) -> Result<Library, Failure> {
    let mut slot = context.shared.knowledge.subscribe();
    loop {
        let started = slot.borrow_and_update().upgrade();
        if let Some(knowledge) = started {
            return knowledge.library().await.map_err(unavailable);
        }
        slot.changed().await.map_err(unavailable)?;
    }
}

pub(super) fn unavailable(error: impl ToString) -> Failure {
    Failure::Unavailable(error.to_string())
}

/// The bot's messages in a language: as configured, or else built in.
pub fn texts_of<'a>(center: &'a Center, language: &str) -> Texts<'a> {
    let default = texts::built_in(language);
    let Some(own) = center.knowledge.as_ref().map(|settings| &settings.texts) else { return default };
    let text = |label: &'a Option<TranslatedText>, default: &'a str| {
        label
            .as_ref()
            .map(|label| label.text([language]))
            .filter(|it| !it.trim().is_empty())
            .unwrap_or(default)
    };
    Texts {
        welcome: text(&own.welcome, default.welcome),
        clarify: text(&own.clarify, default.clarify),
        choose: text(&own.choose, default.choose),
        none: text(&own.none, default.none),
        helped: text(&own.helped, default.helped),
        yes: text(&own.yes, default.yes),
        no: text(&own.no, default.no),
        person: text(&own.person, default.person),
        handover: text(&own.handover, default.handover),
        solved: text(&own.solved, default.solved),
        source: text(&own.source, default.source),
    }
}

/// The customer's last two messages that are neither a choice nor a courtesy, newest first.
pub fn last_questions(transcript: &[TranscriptEntry]) -> [Option<&TranscriptEntry>; 2] {
    let mut questions = transcript.iter().rev().filter(|entry| is_question(entry));
    [questions.next(), questions.next()]
}

/// The customer's latest questions since an agent or a bot wrote, newest first.
fn unanswered_questions(transcript: &[TranscriptEntry]) -> Vec<&TranscriptEntry> {
    let entries = transcript.iter().rev();
    let unanswered = entries.take_while(|it| matches!(it.role, Role::Customer | Role::Flow | Role::System));
    unanswered.filter(|entry| is_question(entry)).take(OPENING_MESSAGES_MAX).collect()
}

fn is_question(entry: &TranscriptEntry) -> bool {
    entry.role == Role::Customer
        && entry.is_message()
        && entry.answer().is_none()
        && !is_greeting(&entry.text, [])
        && !is_courtesy(&entry.text)
}

fn choices_of(entry: &TranscriptEntry) -> Option<Question> {
    let EntryKind::Message(Some(rich)) = &entry.kind else { return None };
    let RichPart::Content(content) = &**rich else { return None };
    content.question(entry.seq)
}

/// The text lists the choices too, for clients that show no buttons.
fn question_with_choices(text: &str, choices: &[(&str, &str)]) -> BotAct {
    let listed = choices.iter().zip(1_u32..).map(|((_, title), number)| format!("\n{number}. {title}"));
    let content =
        Content::quick_replies(choices.iter().map(|(id, title)| ((*id).to_owned(), (*title).to_owned())));
    BotAct::SendContent(format!("{text}{}", listed.collect::<String>()), Box::new(RichPart::Content(content)))
}

/// What the bot says, and the result with which it ends its step.
struct Reply(Vec<BotAct>, Option<&'static str>);

impl Reply {
    fn with_lookup(mut self, lookup: Option<KnowledgeLookup>) -> Self {
        let set = |lookup: KnowledgeLookup| {
            BotAct::SetUserdata(BTreeMap::from([(lookup::KEY.to_owned(), lookup.to_string())]))
        };
        self.0.extend(lookup.map(set));
        self
    }
}

impl Dialog<'_> {
    async fn respond(&self) -> Result<OutboundResult, Failure> {
        let Reply(acts, done) = match self.turn.message() {
            _ if self.turn.data.contains_key(ANSWERS_EMAIL_KEY) => self.respond_to_email().await?,
            None if self.turn.queued_turns == 0 => self.welcome(),
            Some(message) if message.role == Role::Customer => {
                let message = self.opening_question(message).await?.unwrap_or(message);
                match self.reply_without_lookup(message) {
                    Some(reply) => reply,
                    None => self.look_up(message).await?,
                }
            }
            None | Some(_) => Reply(Vec::new(), None),
        };
        Ok(OutboundResult::BotTurn(acts, done.map(str::to_owned)))
    }

    /// At the invitation, the last message may answer a question of the flow, such as for an email address. This
    /// finds the newest unanswered message for which there is an article.
    async fn opening_question(&self, last: &TranscriptEntry) -> Result<Option<&TranscriptEntry>, Failure> {
        if last.seq == self.turn.seq || self.wants_agent(&last.text) {
            return Ok(None);
        }
        let questions = unanswered_questions(&self.turn.transcript);
        if questions.iter().all(|question| question.seq == last.seq) {
            return Ok(None);
        }
        let mut search = SearchOptions::new(Feature::BotLookup, self.scope.clone());
        search.embedding_timeout = search.embedding_timeout.min(self.context.request.timeout / 16);
        let mut nearest = None;
        for question in questions {
            let found = self.library.find(&search, &question.text).await.map_err(unavailable)?;
            if found.reaches_threshold() {
                return Ok(Some(question));
            }
            nearest = nearest.or(found.offered().first().map(|_| question));
        }
        Ok(nearest)
    }

    fn wants_agent(&self, text: &str) -> bool {
        self.bot
            .words
            .iter()
            .map(String::as_str)
            .chain([self.texts.person])
            .any(|it| contains_phrase(text, it))
    }

    fn has_offered_answer(&self) -> bool {
        self.has_choice(NO_CHOICE) || self.has_choice(NONE_CHOICE)
    }

    /// The choice that a typed yes or no stands for. Yes accepts the answer, or the first title.
    fn implied_choice(&self, text: &str) -> Option<&str> {
        let says = |phrases: &[&str]| !matches!(match_choice(text, phrases), Match::None);
        let (first, _) = self.last_question.choices.first().filter(|_| self.has_offered_answer())?;
        if text.contains('👎') || says(&[self.texts.no, self.texts.none, "none", "nope", "not really"]) {
            Some(NO_CHOICE)
        } else {
            (says(&[self.texts.yes]) || says(&YES_PHRASES)).then_some(first.as_str())
        }
    }

    fn reply_without_lookup(&self, message: &TranscriptEntry) -> Option<Reply> {
        let (Self { bot, turn, .. }, text) = (self, message.text.as_str());
        let answer = message.answer().cloned().or_else(|| self.last_question.parse_answer(text));
        let picked = answer.as_ref().and_then(|answer| answer.picked_ids.first()).map(String::as_str);
        let is_own_question =
            |it: &&TranscriptEntry| it.party == Some(turn.party) && choices_of(it).is_some();
        let is_exhausted = turn.transcript.iter().filter(is_own_question).count() >= bot.turns as usize;
        // Any emoji counts as a courtesy, but most of them do not confirm an answer.
        let thanks = is_courtesy(text) && text.contains(|c: char| c.is_alphabetic() || c == '👍');
        Some(match picked.or_else(|| self.implied_choice(text)) {
            Some(YES_CHOICE) => self.solved(),
            Some(NO_CHOICE | NONE_CHOICE) => {
                self.hand_over().with_lookup(self.lookup_with_verdict(Outcome::Rejected))
            }
            Some(PERSON_CHOICE | PERSON_AFTER_MISS_CHOICE) => self.hand_over(),
            // Otherwise it answers a question of the flow, which precedes the bot.
            Some(id) if message.seq == turn.seq => {
                self.reply_with_article(id).unwrap_or_else(|| self.reply_to_miss())
            }
            Some(_) => self.welcome(),
            None if self.wants_agent(text) || is_exhausted => self.hand_over(),
            None if is_question(message) => return None,
            None if self.has_choice(YES_CHOICE) && message.is_message() && thanks => self.solved(),
            None if self.last_question.choices.is_empty() && turn.queued_turns == 0 => self.welcome(),
            None => self.reply_to_miss(),
        })
    }

    async fn look_up(&self, question: &TranscriptEntry) -> Result<Reply, Failure> {
        let Self { context, library, turn, texts, .. } = *self;
        let mut search = SearchOptions::new(Feature::BotLookup, self.scope.clone());
        search.embedding_timeout = search.embedding_timeout.min(context.request.timeout / 4);
        let model = self.answer_model();
        let transcript = &turn.transcript[..turn.transcript.partition_point(|it| it.seq <= question.seq)];
        let denies = self.has_offered_answer()
            && search_key(&question.text).starts_with(&(search_key(texts.no) + " "));
        // Without a model, the previous message would only find the same titles again.
        let needs_context = !denies && (model.is_some() || !self.has_offered_answer());
        let previous = last_questions(transcript)[1].filter(|_| needs_context).map(|it| it.text.as_str());
        let found = library.look_up(&search, &question.text, previous).await.map_err(unavailable)?;
        if denies && !found.reaches_threshold() {
            return Ok(self.hand_over().with_lookup(self.lookup_with_verdict(Outcome::Rejected)));
        }
        let (outcome, reply) = match library.outbound.model_client(&library.center, model, Feature::Answer) {
            _ if !found.reaches_threshold() && (found.offered().is_empty() || turn.queued_turns > 0) => {
                (Outcome::NotFound, self.reply_to_miss())
            }
            Some(mut client) if found.reaches_threshold() => {
                client.timeout = self.model_deadline.saturating_sub(context.shared.monotonic_now());
                let history = chat::recent_history(transcript, client.model.context_chars as usize);
                match generate(&client, &found.hits, history).await {
                    Ok(Generated::Reply(reply)) => {
                        (Outcome::Answered, self.answer(reply.with_sources(texts.source)))
                    }
                    Ok(Generated::Declined) => (Outcome::HandedOver, self.hand_over()),
                    // Nothing can be solved before an answer, and closing the chat would strand the customer.
                    Ok(Generated::Solved) if self.has_choice(YES_CHOICE) => return Ok(self.solved()),
                    Ok(Generated::Solved | Generated::Rejected(_)) | Err(_) => {
                        (Outcome::Fallback, self.offer_titles(&found))
                    }
                }
            }
            None | Some(_) => (Outcome::TitlesOffered, self.offer_titles(&found)),
        };
        Ok(reply.with_lookup(Some(self.new_lookup(outcome, question, &found))))
    }

    fn answer_model(&self) -> Option<&String> {
        let service = self.library.center.services.get(&self.context.request.service);
        self.bot.answer_model.as_ref().or(service.and_then(|service| service.answer_model.as_ref()))
    }

    fn new_lookup(
        &self,
        outcome: Outcome,
        question: &TranscriptEntry,
        found: &SearchResult,
    ) -> KnowledgeLookup {
        let articles = found.hits.iter().map(|hit| (hit.article().id.clone(), hit.percent())).collect();
        KnowledgeLookup {
            outcome,
            question_seq: question.seq,
            articles_version: self.library.index.version(),
            articles,
        }
    }

    fn has_choice(&self, id: &str) -> bool {
        self.last_question.choices.iter().any(|(choice, _)| choice == id)
    }

    /// The customer's verdict on the last lookup.
    fn lookup_with_verdict(&self, outcome: Outcome) -> Option<KnowledgeLookup> {
        let last = KnowledgeLookup::parse(self.turn.data.get(lookup::KEY)?)
            .filter(|last| !last.outcome.is_unanswered())?;
        Some(KnowledgeLookup { outcome, articles: Vec::new(), ..last })
    }

    fn welcome(&self) -> Reply {
        let center = &self.library.center;
        let mut text = self.texts.welcome;
        // The first sentence of the built-in text would repeat the service's notice.
        if text == texts::built_in(&self.scope.language).welcome
            && center.services.get(&self.context.request.service).is_some_and(|it| center.announces_bots(it))
            && let Some((_, question)) = text.split_once(['.', '。'])
        {
            text = question.trim_start();
        }
        Reply(vec![question_with_choices(text, &[(PERSON_CHOICE, self.texts.person)])], None)
    }

    /// Asks once for more detail, unless the customer's next message is already waiting or there are no articles.
    fn reply_to_miss(&self) -> Reply {
        if self.turn.queued_turns > 0 {
            Reply(Vec::new(), None)
        } else if self.has_choice(PERSON_AFTER_MISS_CHOICE)
            || !self.library.catalog.articles().any(|it| self.scope.admits(it))
        {
            self.hand_over()
        } else {
            Reply(
                vec![question_with_choices(
                    self.texts.clarify,
                    &[(PERSON_AFTER_MISS_CHOICE, self.texts.person)],
                )],
                None,
            )
        }
    }

    /// The last choice rejects the titles and hands over. When the bot is unsure, it is labeled accordingly.
    fn offer_titles(&self, found: &SearchResult) -> Reply {
        let hits = found.offered();
        let last = if found.reaches_threshold() { self.texts.none } else { self.texts.person };
        let ids: Vec<_> =
            hits.iter().map(|hit| format!("{}.{}", hit.article().short_name(), hit.best_passage())).collect();
        let titles = ids.iter().zip(hits).map(|(id, hit)| (id.as_str(), hit.article().title.as_str()));
        let choices: Vec<_> = titles.chain([(NONE_CHOICE, last)]).collect();
        Reply(vec![question_with_choices(self.texts.choose, &choices)], None)
    }

    /// A client can send any id, and the article may have changed since it was offered.
    fn reply_with_article(&self, id: &str) -> Option<Reply> {
        let (handle, passage) = id.split_once('.')?;
        let article =
            self.library.catalog.by_short_name(handle).filter(|article| self.scope.admits(article))?;
        Some(self.answer(article.excerpt(passage.parse().unwrap_or_default())))
    }

    fn answer(&self, text: String) -> Reply {
        Reply(
            vec![
                BotAct::SendText(text),
                question_with_choices(
                    self.texts.helped,
                    &[(YES_CHOICE, self.texts.yes), (NO_CHOICE, self.texts.no)],
                ),
            ],
            None,
        )
    }

    fn hand_over(&self) -> Reply {
        Reply(vec![BotAct::SendText(self.texts.handover.to_owned())], Some("agent"))
    }

    fn solved(&self) -> Reply {
        Reply(vec![BotAct::SendText(self.texts.solved.to_owned())], Some("solved"))
            .with_lookup(self.lookup_with_verdict(Outcome::Helpful))
    }
}
