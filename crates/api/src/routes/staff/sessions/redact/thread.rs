//! Carries a redaction to the conversations that inherited, quoted or forwarded its text, and to those that it
//! came from.

use std::collections::BTreeMap;

use futures_util::future::join;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{MessageId, Seq, SessionId};
use holdfast_domain::session::event::{CharRange, EventKind};
use holdfast_domain::session::redaction::InheritableValue;
use holdfast_history::related::Relation;
use holdfast_shard_api::Receipt;

use super::{Redactor, Selection, readable_event};
use crate::policy::RedactPermit;
use crate::routes::admin::unavailable;

/// The fields of one other conversation that a request redacts, apart from their copies.
pub(super) const MATCHES_MAX: usize = 400;

type ValuesBySession = BTreeMap<SessionId, Vec<InheritableValue>>;

#[derive(PartialEq, Eq)]
pub(super) struct Match {
    pub seq: Seq,
    pub field: String,
    pub ranges: Vec<CharRange>,
}

impl Redactor<'_> {
    /// Redacts each copy before its source, so that a retry still finds the remaining ones.
    pub(super) async fn run_in_thread(
        &self,
        selection: &Selection,
        id: &MessageId,
    ) -> Result<Receipt, Problem> {
        let (plan, related) =
            join(self.plan(selection, id), self.permit.related(self.state, Relation::MAY_QUOTE)).await;
        let (inheritable, related) = (plan?.inheritable, related?);
        let may_quote = |(relation, permit): &&(Relation, RedactPermit)| match relation {
            Relation::Earlier => false,
            Relation::Later => true,
            _ => !permit.ended_before(selection.event.at),
        };
        let quoting: Vec<_> = related.iter().filter(may_quote).collect();
        // This precedes the search, so that an email is cleaned either on arrival or by the search.
        let mut latest = BTreeMap::from([(self.permit.thread(), self.permit)]);
        latest.extend(quoting.iter().map(|(_, permit)| (permit.thread(), permit)));
        let texts = selection.unquotable_texts();
        for permit in latest.into_values() {
            permit.suppress_quotes(&texts).await?;
        }
        let has_sources = InheritableValue::may_be_in(&selection.event);
        let mut sharing: Vec<_> = related.iter().filter(|_| !inheritable.is_empty()).collect();
        sharing.retain(|(relation, _)| {
            *relation == Relation::Later || *relation == Relation::Earlier && has_sources
        });
        let mut values = ValuesBySession::from([(self.permit.session(), inheritable)]);
        let mut pending = Vec::new();
        for (relation, permit) in sharing {
            let other = Redactor { state: self.state, permit };
            match other.find_matches(&mut values, *relation == Relation::Earlier).await {
                // It belongs to another unit, or was erased meanwhile.
                Err(problem) if matches!(problem.code, Code::NoSession | Code::SessionErased) => {}
                matches => pending.push((other, matches?)),
            }
        }
        for (relation, permit) in quoting {
            let other = Redactor { state: self.state, permit };
            match other.find_quotes(selection, *relation == Relation::Forward).await {
                Err(problem) if problem.code == Code::SessionErased => {}
                matches => pending.push((other, matches?)),
            }
        }
        let merged = RedactPermit::merged_threads(&related);
        let mut overflow = None;
        while let Some((other, matches)) = pending.pop() {
            for one in &matches {
                match other
                    .apply_and_log(&other.reread_selection(one).await?, &self.state.random_id(), &merged)
                    .await
                {
                    Err(problem) if problem.code == Code::TooLarge => overflow = Some(problem),
                    Err(problem) => return Err(problem),
                    Ok(_) => {}
                }
            }
        }
        let receipt = self.apply_and_log(selection, id, &merged).await?;
        overflow.map_or(Ok(receipt), Err)
    }

    /// The fields to redact in this conversation. Adds them and their copies to
    /// `values`. A source may have received a value at any time, and an heir only at its start.
    async fn find_matches(
        &self,
        values: &mut ValuesBySession,
        is_source: bool,
    ) -> Result<Vec<Match>, Problem> {
        let scan = self.permit.scan().await?;
        let center = self.state.center();
        let mut matches = Vec::new();
        let masks =
            center.services.get(scan.state.service()).map(|it| center.masks_of(it)).unwrap_or_default();
        let visits = scan.for_each(|event| {
            if !(is_source || InheritableValue::may_be_in(event)) {
                return;
            }
            let reopened =
                if let EventKind::Created(init) = &event.kind { init.reopened.as_ref() } else { None };
            for (field, text) in event.kind.text_fields() {
                for (session, value) in values.iter().flat_map(|(id, all)| all.iter().map(move |it| (id, it)))
                {
                    let is_heir = reopened.is_some_and(|it| it.predecessor == *session);
                    let ranges = value.ranges_in(&field, &text, &masks, is_heir);
                    let found = ranges.map(|ranges| Match { seq: event.seq, field: field.clone(), ranges });
                    let new = found.filter(|found| matches.len() < MATCHES_MAX && !matches.contains(found));
                    matches.extend(new);
                }
            }
        });
        visits.await.map_err(unavailable)?;
        for found in &matches {
            let plan = self.plan(&self.reread_selection(found).await?, &self.state.random_id()).await?;
            values.entry(self.permit.session()).or_default().extend(plan.inheritable);
        }
        Ok(matches)
    }

    /// Reads the field again, because the redaction of another one may have changed it.
    pub(super) async fn reread_selection(&self, found: &Match) -> Result<Selection, Problem> {
        let event =
            readable_event(self.state, self.permit.principal(), self.permit.session(), found.seq).await?;
        let mut fields = event.kind.text_fields();
        fields.retain(|(name, _)| *name == found.field);
        Ok(Selection { event, fields, ranges: found.ranges.clone() })
    }
}
