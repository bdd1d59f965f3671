//! Has the mailboxes delete the emails of erased conversations. Before a conversation is erased, its trace is
//! stored, so an unavailable mail server delays only the certificate. A trace has only keyed hashes and times.

use std::collections::BTreeSet;
use std::ops::Range;

use holdfast_base::types::{SessionId, Time};
use holdfast_domain::contact::ChannelAddress;
use holdfast_domain::session::email;
use holdfast_domain::session::event::{DeliveryTarget, Event, EventKind, TargetKind};
use holdfast_shard_api::background::SourceError;
use holdfast_store::addresses::{event_id, is_channel_id, message_id};
use holdfast_store::contacts::Hasher;
use holdfast_store::status::RestorePhase;

use super::Job;
use crate::rows::EmailTrace;
use crate::{DAY_MS, PrivacyError, Result, try_concurrently};

/// How long after a conversation's last event a bounce or a duplicate may arrive.
const LATE_ARRIVAL_WINDOW_MS: u64 = 8 * DAY_MS;

/// What identifies the emails of some erased conversations.
pub struct EmailSelector {
    /// The email channels that may have them.
    pub mailboxes: BTreeSet<String>,
    pub sessions: BTreeSet<SessionId>,
    pub arrival_period: Range<Time>,
    /// Set if the customers' emails that no conversation has are deleted too: those up to this time.
    pub unlinked_emails_until: Option<Time>,
    hashes: BTreeSet<u128>,
    hasher: Hasher,
}

impl EmailSelector {
    /// Whether one of the conversations had the email with this id, as a message or as an unsupported one.
    #[must_use]
    pub fn has_email(&self, channel: &str, id: &str) -> bool {
        let forms: [&[&str]; 2] = [&[channel, id], &[channel, "unsupported", id, "", "", "", ""]];
        forms.iter().any(|parts| self.has_identifier(&event_id(&self.hasher, parts).0))
    }

    /// Whether one of their emails had this sender, `Message-ID` or time of arrival in milliseconds.
    #[must_use]
    pub fn has_identifier(&self, identifier: &str) -> bool {
        self.hashes.contains(&hash(&self.hasher, identifier))
    }

    /// Whether an email of this thread address is one of those that [`Self::unlinked_emails_until`] means.
    #[must_use]
    pub fn has_sender(&self, channel: &str, address: &str, arrived: Time) -> bool {
        self.unlinked_emails_until.is_some_and(|until| arrived <= until)
            && self.has_identifier(&format!("{channel} {address}"))
    }
}

fn hash(hasher: &Hasher, identifier: &str) -> u128 {
    hasher.hash("email trace", &[identifier.to_ascii_lowercase().as_bytes()])
}

impl EmailTrace {
    /// The recipient of a forward is no customer.
    fn add(&mut self, hasher: &Hasher, event: &Event, is_forward: bool) {
        let mut add = |identifier: &str| self.hashes.push(hash(hasher, identifier));
        event.request_id.iter().filter(|id| is_channel_id(id)).for_each(|id| add(&id.0));
        event.kind.envelope().iter().for_each(|envelope| add(&envelope.from));
        if let EventKind::DeliveryTargetAdded(added) = &event.kind
            && matches!(added.target.kind, TargetKind::Channel | TargetKind::Email)
        {
            let DeliveryTarget { name, address, .. } = &added.target;
            add(ChannelAddress::split_email(address).0);
            // A verified sender also stands for the unverified email in their name.
            for is_verified in [true, false].into_iter().filter(|_| !is_forward) {
                add(&format!("{name} {}", ChannelAddress::email_thread(address, is_verified)));
            }
        }
        let Some(meta) = event.kind.meta().filter(|meta| meta.is_email()) else { return };
        // The ids of imported events have another store's secret.
        if let Some((channel, id)) = self.channel.as_ref().zip(meta.provider_id.as_ref()) {
            add(&message_id(hasher, channel, id).0);
        }
        meta.facts.get(email::MESSAGE_ID_FACT).iter().for_each(|id| add(id));
        let arrived = meta.provider_sent_at.unwrap_or(event.at);
        add(&arrived.0.to_string());
        self.from = self.from.min(arrived);
    }
}

impl Job {
    /// Must precede the conversation's erasure, and follow its commit, after which no hold can cover it.
    pub(super) async fn store_email_trace(&self, session: SessionId) -> Result<()> {
        let privacy = &self.privacy;
        if privacy.mailboxes_of(None).is_empty() || privacy.erasure_marker(session).await?.is_some() {
            return Ok(());
        }
        let head = privacy.contacts().head(session).await?;
        let Some(head) = head.filter(|head| !privacy.mailboxes_of(head.channel.as_deref()).is_empty()) else {
            return Ok(());
        };
        let (hasher, is_forward) = (Hasher::new(&privacy.secret), head.forwarded_from().is_some());
        let mut trace = EmailTrace {
            channel: head.channel,
            from: head.started_at,
            until: head.last_event_at,
            hashes: Vec::new(),
        };
        let read = async {
            let Some(scan) = privacy.source.scan(session).await? else { return Ok(()) };
            scan.for_each(|event| trace.add(&hasher, event, is_forward)).await
        };
        match read.await {
            // A damaged conversation must still be erased.
            Ok(()) | Err(SourceError::Unreadable(_)) => {}
            Err(error) => return Err(error.into()),
        }
        if trace.hashes.is_empty() {
            Ok(())
        } else {
            privacy.insert_if_absent(EmailTrace::key(session), &trace).await
        }
    }

    /// Deletes the emails of those conversations that have a trace, and then empties the traces.
    pub(super) async fn delete_emails(
        &self,
        sessions: &[SessionId],
        unlinked_until: Option<Time>,
    ) -> Result<()> {
        let privacy = &self.privacy;
        if privacy.mailboxes_of(None).is_empty() {
            return Ok(());
        }
        let reads =
            sessions.iter().map(|session| privacy.read::<EmailTrace>(EmailTrace::key(*session))).collect();
        let mut selector = EmailSelector {
            mailboxes: BTreeSet::new(),
            sessions: BTreeSet::new(),
            arrival_period: Time(u64::MAX)..Time(0),
            unlinked_emails_until: unlinked_until,
            hashes: BTreeSet::new(),
            hasher: Hasher::new(&privacy.secret),
        };
        for (trace, session) in try_concurrently(reads).await?.into_iter().zip(sessions) {
            let Some(trace) = trace.filter(|trace| !trace.hashes.is_empty()) else { continue };
            let Range { start, end } = selector.arrival_period;
            selector.arrival_period =
                start.min(trace.from)..end.max(trace.until.plus(LATE_ARRIVAL_WINDOW_MS));
            selector.mailboxes.extend(privacy.mailboxes_of(trace.channel.as_deref()));
            selector.sessions.insert(*session);
            selector.hashes.extend(trace.hashes);
        }
        let traced = selector.sessions.clone();
        // A restored store may be a rehearsal, whose mailbox belongs to the live one.
        if !traced.is_empty() && privacy.source.status().get().phase != RestorePhase::Normal {
            return Err(PrivacyError::Unavailable(
                "deleting emails waits for `holdfast store release`".into(),
            ));
        }
        self.ports.delete_emails(selector).await.map_err(PrivacyError::Unavailable)?;
        let empty = |session| privacy.update(EmailTrace::key(session), |_| Ok(Some(EmailTrace::default())));
        try_concurrently(traced.into_iter().map(empty).collect()).await.map(drop)
    }
}
