//! Late notes and tags, and merges. Both are audited, and need the right to read what they change.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{MessageId, Seq, SessionId};
use holdfast_config::center::Center;
use holdfast_domain::contact::ChannelAddress;
use holdfast_domain::session::email::{CC_ADDRESSES_MAX, REPLY_CC_KEY, split_addresses};
use holdfast_domain::session::event::{
    Correction, LinkKind, Merge, SessionLinked, TAGS_MAX, TagChange, TransferTo,
};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::{Head, Rejection};
use holdfast_history::fingerprints::Fingerprints;
use holdfast_shard_api::{Receipt, RequestError, Summary};
use holdfast_text::email::is_recipient;

use super::contacts::contact_id_of;
use super::{Caller, Permission};

/// A request to merge `source` into `target`.
pub struct MergeRequest {
    pub id: MessageId,
    pub source: SessionId,
    pub target: SessionId,
    pub last_read_seq: Seq,
    /// The addresses that the caller confirms to be one person's.
    pub confirmed_addresses: Vec<String>,
}

impl Caller {
    /// Adds a note or changes the tags of a conversation that has stopped.
    pub async fn amend(
        &self,
        session: SessionId,
        id: MessageId,
        correction: Correction,
    ) -> Result<Receipt, Problem> {
        let detail = if matches!(correction, Correction::LateNote { .. }) { "note" } else { "tags" };
        let work = async {
            // An API key reads the records in which it has acted, so writing must not open one.
            self.session_permit(session).await?;
            self.correct(session, id, None, correction).await
        };
        self.state.audit_change(self.audit_event("record_amend").object(session).detail(detail), work).await
    }

    /// Merges two email conversations. The target takes over the wait before the source closes, so an
    /// interruption leaves both open.
    pub async fn merge(&self, request: &MergeRequest) -> Result<Receipt, Problem> {
        let event = self
            .audit_event("record_merge")
            .object(request.source)
            .detail(format!("into {}", request.target));
        self.state.audit_change(event, Box::pin(self.write_merge(request))).await
    }

    async fn write_merge(&self, request: &MergeRequest) -> Result<Receipt, Problem> {
        let source = self.with_addresses(self.session_permit(request.source).await?.summary).await?;
        let waiting_since = source.staffing.waiting_since;
        let close_source = |is_dry_run| {
            let merge = Correction::Merge(Merge { into: request.target, waiting_since, is_dry_run });
            self.correct(request.source, request.id.clone(), Some(request.last_read_seq), merge)
        };
        let checked = close_source(true).await?;
        if checked.is_duplicate {
            return Ok(checked);
        }
        let target = self.with_addresses(self.session_permit(request.target).await?.summary).await?;
        self.check_mergeable(&source, &target, &request.confirmed_addresses).await?;
        self.share_redactions(&source.head, &target.head).await?;
        // A retry links again under a new id, because the target may have closed or the wait changed.
        let link = SessionLinked { session: request.source, kind: LinkKind::MergedFrom, waiting_since };
        self.correct(request.target, self.state.random_id(), None, Correction::Link(link)).await?;
        self.carry_over(&source, &target).await?;
        close_source(false).await
    }

    /// Adds the source's Cc and tags to the target's, and gives an unassigned target the source's assignee.
    async fn carry_over(&self, source: &Summary, target: &Summary) -> Result<(), Problem> {
        let center = self.state.center();
        let assignee = |summary: &Summary| summary.head.inbox.as_ref().map(|inbox| inbox.assignee.clone());
        let is_unassigned = assignee(target) == Some(None);
        let agent = assignee(source)
            .flatten()
            .filter(|it| is_unassigned && center.is_team_member(it, &target.head.unit));
        let assign = agent.map(|agent| Act::Transfer { target: TransferTo::Agent(agent) });
        let copy = merged_cc(source, target).map(|cc| Act::ChangeUserdata {
            set: BTreeMap::from([(REPLY_CC_KEY.to_owned(), cc)]),
            remove: Vec::new(),
        });
        let tags = merged_tags(&source.head, &target.head, &center).map(Act::ChangeTags);
        for act in [copy, tags, assign].into_iter().flatten() {
            let principal = self.acting_principal(Permission::Write)?;
            let request =
                ActRequest { by: principal.by.clone(), id: self.state.random_id(), known_seq: None, act };
            self.state.sessions().act(principal, target.head.id, request).await?;
        }
        Ok(())
    }

    /// Later email in either thread must not quote what was redacted in the other.
    async fn share_redactions(&self, source: &Head, target: &Head) -> Result<(), Problem> {
        let fingerprints = Fingerprints::new(&*self.router);
        for (from, to) in [(source, target), (target, source)] {
            let redacted = fingerprints.read_redacted(from.thread_id()).await.map_err(|_| Code::Unknown)?;
            fingerprints.store_redacted(to.thread_id(), to.id, &redacted).await.map_err(|_| Code::Unknown)?;
        }
        Ok(())
    }

    /// Checks that both conversations are on one channel, and have one customer.
    async fn check_mergeable(
        &self,
        source: &Summary,
        target: &Summary,
        confirmed: &[String],
    ) -> Result<(), Problem> {
        let is_alike = source.head.channel == target.head.channel && source.head.unit == target.head.unit;
        let channels = source.staffing.channel.as_deref().zip(target.staffing.channel.as_deref());
        let Some((source_channel, target_channel)) = channels.filter(|_| is_alike) else {
            return Err(Problem::malformed(
                "into",
                "`into` must be a conversation of the same channel and unit.",
            ));
        };
        let addresses = [source_channel.reply_address.as_str(), target_channel.reply_address.as_str()];
        if ChannelAddress::is_same_sender(&source_channel.reply_address, &target_channel.reply_address) {
            return Ok(());
        }
        let router = &*self.router;
        if addresses.iter().any(|address| ChannelAddress::shared_sender(address).is_some())
            || contact_id_of(router, source.head.id).await? != contact_id_of(router, target.head.id).await?
        {
            return Err(Code::DifferentCustomer.into());
        }
        let is_confirmed = |address: &str| {
            confirmed.iter().any(|given| given.eq_ignore_ascii_case(ChannelAddress::split_email(address).0))
        };
        if addresses.into_iter().all(is_confirmed) {
            return Ok(());
        }
        let detail = "The addresses or their verification differ, so `confirm` must list both addresses.";
        Err(Problem::field(Code::DifferentCustomer, "confirm", detail))
    }

    async fn correct(
        &self,
        session: SessionId,
        id: MessageId,
        after: Option<Seq>,
        correction: Correction,
    ) -> Result<Receipt, Problem> {
        let principal = self.acting_principal(Permission::Write)?;
        let request =
            ActRequest { by: principal.by.clone(), id, known_seq: after, act: Act::Correct(correction) };
        match self.state.sessions().act(principal, session, request).await {
            Err(RequestError::Rejected(Rejection::Closed | Rejection::Stopped)) => {
                Err(Code::AlreadyClosed.into())
            }
            result => Ok(result?),
        }
    }
}

/// `None` if the source adds no address.
fn merged_cc(source: &Summary, target: &Summary) -> Option<String> {
    let [own, added] = [target, source].map(|it| it.data.get(REPLY_CC_KEY).map_or("", String::as_str));
    let mut seen = BTreeSet::new();
    let mut is_new = |address: &&str| is_recipient(address) && seen.insert(address.to_lowercase());
    let mut cc: Vec<_> = split_addresses(own).filter(&mut is_new).collect();
    let known = cc.len();
    cc.extend(split_addresses(added).filter(is_new).take(CC_ADDRESSES_MAX.saturating_sub(known)));
    (cc.len() > known).then(|| cc.join(", "))
}

/// `None` if the source adds no tag. One that has left the configuration, or does not fit, stays behind.
fn merged_tags(source: &Head, target: &Head, center: &Center) -> Option<TagChange> {
    let is_known = |tag: &String| center.tags.get(tag).is_some_and(|known| known.is_for(&target.unit));
    let new = source.tags.iter().filter(|tag| is_known(tag) && !target.tags.contains(tag));
    let add: Vec<_> = new.take(TAGS_MAX.saturating_sub(target.tags.len())).cloned().collect();
    (!add.is_empty()).then(|| TagChange { add, ..TagChange::default() })
}
