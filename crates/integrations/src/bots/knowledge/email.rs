//! On email the bot holds no dialog: it answers once if it is sure, and otherwise hands over silently.

use holdfast_base::types::Role;
use holdfast_config::center::flow::answers::SOLVED_RESULT;
use holdfast_domain::session::email::SUBJECT_KEY;
use holdfast_domain::session::input::BotAct;
use holdfast_domain::session::lookup::Outcome;
use holdfast_domain::session::outbound::TranscriptEntry;
use holdfast_knowledge::eval::Generated;
use holdfast_knowledge::index::only_match;
use holdfast_text::courtesy::is_goodbye_to;
use holdfast_text::cues::is_thanks;

use super::{Dialog, Reply, unavailable};
use crate::Failure;
use crate::knowledge::search::{SearchOptions, SearchResult, generate};
use crate::model::Feature;

const SILENT_HANDOVER: Reply = Reply(Vec::new(), Some("agent"));

impl Dialog<'_> {
    pub(super) async fn respond_to_email(&self) -> Result<Reply, Failure> {
        let turn = self.turn;
        let Some(email) = turn.message().filter(|message| message.role == Role::Customer) else {
            return Ok(Reply(Vec::new(), None));
        };
        let has_answered = turn.transcript.iter().any(|entry| entry.party == Some(turn.party));
        let text = email.text.as_str();
        // It reads neither files nor further emails.
        if !email.is_message() || turn.queued_turns > 0 || self.wants_agent(text) {
            Ok(SILENT_HANDOVER)
        } else if !has_answered {
            self.answer_email(email).await
        } else if is_goodbye_to(text, [self.turn.bot.nick.as_str()]) && is_thanks(text) {
            Ok(Reply(Vec::new(), Some(SOLVED_RESULT)).with_lookup(self.lookup_with_verdict(Outcome::Helpful)))
        } else {
            Ok(SILENT_HANDOVER)
        }
    }

    async fn answer_email(&self, email: &TranscriptEntry) -> Result<Reply, Failure> {
        let subject = self.turn.data.get(SUBJECT_KEY).map_or("", String::as_str);
        let question = format!("{subject}\n{}", email.text);
        let mut search = SearchOptions::new(Feature::BotLookup, self.scope.clone());
        search.embedding_timeout = search.embedding_timeout.min(self.context.request.timeout / 4);
        let found = self.library.find(&search, question.trim()).await.map_err(unavailable)?;
        let (outcome, reply) = match self.confident_answer(question.trim(), &found).await {
            Some(answer) => (Outcome::Answered, Reply(vec![BotAct::SendText(answer)], None)),
            None if found.reaches_threshold() => (Outcome::HandedOver, SILENT_HANDOVER),
            None => (Outcome::NotFound, SILENT_HANDOVER),
        };
        Ok(reply.with_lookup(Some(self.new_lookup(outcome, email, &found))))
    }

    /// A generated answer that passes its checks. Without a model, the only article that reaches the threshold.
    async fn confident_answer(&self, question: &str, found: &SearchResult) -> Option<String> {
        let library = self.library;
        let Some(mut client) =
            library.outbound.model_client(&library.center, self.answer_model(), Feature::Answer)
        else {
            return only_match(&found.hits, found.threshold)
                .map(|hit| hit.article().excerpt(hit.best_passage()));
        };
        if !found.reaches_threshold() {
            return None;
        }
        client.timeout = self.model_deadline.saturating_sub(self.context.shared.monotonic_now());
        let question = question.chars().take(client.model.context_chars as usize).collect();
        match generate(&client, &found.hits, vec![("user", question)]).await {
            Ok(Generated::Reply(reply)) => Some(reply.with_sources(self.texts.source)),
            Ok(Generated::Declined | Generated::Solved | Generated::Rejected(_)) | Err(_) => None,
        }
    }
}
