//! The work that is new to each recipient, and when its digest is due. Pure.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_base::types::{AgentId, SessionId, Time};
use holdfast_config::center::{Agent, Center, StaffRole};
use holdfast_domain::session::{Head, RecordState};

const MINUTE_MS: u64 = 60_000;
/// How long staff who are signed in have to notice work by themselves.
const NOTICE_GRACE_MS: u64 = 5 * MINUTE_MS;
const DIGEST_INTERVAL_MS: u64 = 15 * MINUTE_MS;
/// Both of these for push notifications.
const PUSH_DELAY_MS: u64 = 30_000;
const RETRY_DELAY_MS: u64 = 2 * MINUTE_MS;
/// Older work is not new, even if no digest has reported it. Quiet hours last less than a week.
pub(super) const WORK_AGE_MS_MAX: u64 = 8 * 24 * 60 * MINUTE_MS;
/// The most conversations that are tracked. Beyond that, the older half of the period is forgotten.
const TRACKED_SESSIONS_MAX: usize = 100_000;

/// Who gets a digest.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Recipient {
    Agent(AgentId),
    Slack,
    Teams,
    /// The devices of an agent, which get only the agent's own work.
    Devices(AgentId),
}

/// Why a conversation needs attention, and whose.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum AttentionReason {
    Unread(AgentId),
    Mention(AgentId),
    Unattended { queue: Option<String>, assignee: Option<AgentId> },
}

/// A unit and a reason.
pub type Topic = (String, AttentionReason);

struct Item {
    session: SessionId,
    topic: Topic,
    at: Time,
    /// Numbers items as they are noticed, which is not the order of their times.
    sequence_number: u64,
}

#[derive(Clone, Copy, Default)]
struct Progress {
    /// The items up to this number are reported, or do not concern the recipient.
    covered_up_to: u64,
    not_before: Time,
}

/// The new work of one recipient.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Digest {
    pub to: Recipient,
    pub session_counts: BTreeMap<Topic, usize>,
    /// Whether it is due even if the staff whom it concerns are signed in.
    pub is_overdue: bool,
}

impl Digest {
    /// Whether it tells an agent of unattended work.
    pub(super) fn has_team_work(&self) -> bool {
        self.to.agent().is_some()
            && self
                .session_counts
                .keys()
                .any(|(_, reason)| matches!(reason, AttentionReason::Unattended { .. }))
    }

    /// Omits the unattended work of queues in which only others are Available, and returns whether anything
    /// remains. `available` lists each queue's agents in order.
    pub(super) fn omit_work_of_others(
        &mut self,
        center: &Center,
        available: &BTreeMap<String, Vec<AgentId>>,
    ) -> bool {
        let Some(agent) = self.to.agent() else { return true };
        self.session_counts.retain(|(unit, reason), _| {
            let AttentionReason::Unattended { queue, assignee } = reason else { return true };
            let team =
                center.team_queue(unit, queue.as_deref(), assignee.as_ref()).and_then(|it| available.get(it));
            assignee.as_ref() == Some(agent) || team.is_none_or(|team| team.binary_search(agent).is_ok())
        });
        !self.session_counts.is_empty()
    }
}

/// Recent work that nobody has dealt with.
#[derive(Default)]
pub struct PendingWork {
    /// Earlier work is ignored.
    since: Time,
    items: BTreeMap<SessionId, Vec<Item>>,
    last_item_number: u64,
    recipients: BTreeMap<Recipient, Progress>,
    push_subscribers: Vec<AgentId>,
    /// The conversations in the latest digests for devices.
    pushed_sessions: BTreeMap<AgentId, Vec<(SessionId, AttentionReason)>>,
}

/// What a conversation needs, and since when.
pub(super) fn reasons(head: &Head, is_staffed: impl Fn(&str) -> bool) -> Vec<(AttentionReason, Time)> {
    let mut all: Vec<_> = head
        .unseen_mentions
        .iter()
        .map(|it| (AttentionReason::Mention(it.agent.clone()), it.mark.at))
        .collect();
    let unattended = |assignee| AttentionReason::Unattended { queue: head.queue.clone(), assignee };
    if let Some(inbox) = head.inbox.as_ref().filter(|_| !head.is_with_bot()) {
        let unread = inbox.assignee.clone().zip(inbox.last_unread).filter(|_| inbox.open_since.is_some());
        all.extend(unread.map(|(agent, mark)| (AttentionReason::Unread(agent), mark.at)));
        all.extend(inbox.unattended_since.map(|mark| (unattended(inbox.assignee.clone()), mark.at)));
    } else if head.state == RecordState::New
        && head.parking.is_none()
        && head.queue.as_deref().is_some_and(|queue| !is_staffed(queue))
    {
        // A left message stays in its queue while the page is open, and in a service without an inbox.
        all.push((unattended(None), head.last_event_at));
    }
    all
}

impl Recipient {
    pub(super) fn all(center: &Center) -> Vec<Self> {
        let rules = center.accounts.as_ref();
        let agents = center.agents.iter().filter(|(name, agent)| {
            let is_on = agent.notify.unwrap_or_else(|| rules.is_some_and(|rules| rules.notify));
            let is_person = !agent.is_bot && !agent.disabled;
            is_on && center.mail.is_some() && is_person && agent.email_address(name).is_some()
        });
        let webhooks = [Self::Slack, Self::Teams].into_iter().filter(|to| to.url(center).is_some());
        agents.map(|(name, _)| Self::Agent(name.clone())).chain(webhooks).collect()
    }

    pub(super) const fn agent(&self) -> Option<&AgentId> {
        match self {
            Self::Agent(name) | Self::Devices(name) => Some(name),
            Self::Slack | Self::Teams => None,
        }
    }

    /// This time, or the shorter one of push notifications.
    const fn delay_ms(&self, of_digests: u64) -> u64 {
        if matches!(self, Self::Devices(_)) { PUSH_DELAY_MS } else { of_digests }
    }

    fn is_away(&self, center: &Center, now: Time) -> bool {
        let Some(name) = self.agent() else { return false };
        center.agents.get(name).and_then(Agent::returns_at).is_some_and(|at| at > now)
    }

    pub(super) fn url<'a>(&self, center: &'a Center) -> Option<&'a str> {
        let rules = center.accounts.as_ref()?;
        let url = match self {
            Self::Agent(_) | Self::Devices(_) => None,
            Self::Slack => rules.slack_url.as_deref(),
            Self::Teams => rules.teams_url.as_deref(),
        };
        url.filter(|url| !url.is_empty())
    }

    fn audiences<'a>(&'a self, center: &'a Center) -> Vec<Audience<'a>> {
        let Some(name) = self.agent() else { return vec![Audience::Webhooks] };
        let Some(account) = center.agents.get(name) else { return Vec::new() };
        if matches!(self, Self::Devices(_)) {
            return account.units.iter().map(|unit| Audience::Agent(unit, name)).collect();
        }
        let mut all = Vec::new();
        for unit in &account.units {
            all.extend([Audience::Agent(unit, name), Audience::Team(unit, None)]);
            all.extend(
                account.served_queues().iter().map(|queue| Audience::Team(unit, Some(queue.as_str()))),
            );
            all.extend(account.roles.contains(&StaffRole::Supervisor).then_some(Audience::Supervisors(unit)));
        }
        all
    }
}

/// Recipients, within a unit. Topics are indexed by them, so that nobody examines all colleagues' topics.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Audience<'a> {
    Webhooks,
    Agent(&'a str, &'a AgentId),
    /// The agents of a queue, or of all.
    Team(&'a str, Option<&'a str>),
    Supervisors(&'a str),
}

fn topics_by_audience<'a>(
    center: &Center,
    topics: impl Iterator<Item = &'a Topic>,
) -> BTreeMap<Audience<'a>, Vec<&'a Topic>> {
    let served: BTreeSet<&String> = center.agents.values().flat_map(Agent::served_queues).collect();
    let mut index = BTreeMap::<Audience<'a>, Vec<&'a Topic>>::new();
    for topic in topics {
        let (unit, mut audiences) = (topic.0.as_str(), vec![Audience::Webhooks]);
        match &topic.1 {
            AttentionReason::Unread(agent) | AttentionReason::Mention(agent) => {
                audiences.push(Audience::Agent(unit, agent))
            }
            AttentionReason::Unattended { queue, assignee } => {
                let is_served = queue.as_ref().is_some_and(|queue| served.contains(queue));
                audiences
                    .push(Audience::Team(unit, center.team_queue(unit, queue.as_deref(), assignee.as_ref())));
                audiences.extend(assignee.as_ref().map(|agent| Audience::Agent(unit, agent)));
                audiences.extend((!is_served).then_some(Audience::Supervisors(unit)));
            }
        }
        audiences.into_iter().for_each(|audience| index.entry(audience).or_default().push(topic));
    }
    index
}

impl PendingWork {
    /// Tracks the work that arises at this time or later.
    #[must_use]
    pub fn new(since: Time) -> Self {
        Self { since, ..Self::default() }
    }

    /// Replaces what a conversation needs. Staying unattended is no news, but a further message is.
    pub fn update(&mut self, session: SessionId, unit: &str, reasons: Vec<(AttentionReason, Time)>) {
        let known = self.items.remove(&session).unwrap_or_default();
        let mut items = Vec::new();
        for (reason, at) in reasons.into_iter().filter(|(_, at)| *at >= self.since) {
            let is_lasting = matches!(reason, AttentionReason::Unattended { .. });
            let topic = (unit.to_owned(), reason);
            let same = known.iter().find(|item| item.topic == topic && (is_lasting || item.at == at));
            self.last_item_number += u64::from(same.is_none());
            let (at, number) =
                same.map_or((at, self.last_item_number), |item| (item.at, item.sequence_number));
            items.push(Item { session, topic, at, sequence_number: number });
        }
        if !items.is_empty() {
            self.items.insert(session, items);
        }
    }

    /// Sets the agents whose devices get push notifications.
    pub fn set_subscribers(&mut self, agents: Vec<AgentId>) {
        self.push_subscribers = agents;
    }

    /// The conversations in the latest digest for an agent's devices, each with one of its reasons.
    #[must_use]
    pub fn pushed_sessions_of(&self, agent: &AgentId) -> &[(SessionId, AttentionReason)] {
        self.pushed_sessions.get(agent).map_or(&[], Vec::as_slice)
    }

    /// The digests that may be sent now. One is returned again until [`Self::record_sent`] is called.
    pub fn due_digests(&mut self, center: &Center, now: Time) -> Vec<Digest> {
        self.expire(now);
        let known = std::mem::take(&mut self.recipients);
        let resume = |to: Recipient| (to.clone(), known.get(&to).copied().unwrap_or_default());
        let devices = self.push_subscribers.iter().cloned().map(Recipient::Devices);
        let present = Recipient::all(center).into_iter().chain(devices).filter(|to| !to.is_away(center, now));
        self.recipients = present.map(resume).collect();
        let covered = self.min_covered();
        let mut topics = BTreeMap::<&Topic, Vec<&Item>>::new();
        for item in self.items.values().flatten().filter(|item| item.sequence_number > covered) {
            topics.entry(&item.topic).or_default().push(item);
        }
        topics.values_mut().for_each(|items| items.sort_unstable_by_key(|item| item.sequence_number));
        let index = topics_by_audience(center, topics.keys().copied());
        self.pushed_sessions.clear();
        let mut digests = Vec::new();
        for (to, progress) in self.recipients.iter_mut().filter(|(_, it)| it.not_before <= now) {
            let mut digest = Digest { to: to.clone(), session_counts: BTreeMap::new(), is_overdue: false };
            let audiences = to.audiences(center);
            for topic in audiences.iter().filter_map(|audience| index.get(audience)).flatten() {
                let items = &topics[topic];
                let new =
                    &items[items.partition_point(|item| item.sequence_number <= progress.covered_up_to)..];
                if !new.is_empty() {
                    digest.session_counts.insert((*topic).clone(), new.len());
                    digest.is_overdue |=
                        new.iter().any(|item| now.since(item.at) >= to.delay_ms(NOTICE_GRACE_MS));
                }
                if let Recipient::Devices(agent) = to {
                    let work = self.pushed_sessions.entry(agent.clone()).or_default();
                    work.extend(new.iter().map(|item| (item.session, topic.1.clone())));
                    work.sort();
                    work.dedup_by_key(|(session, _)| *session);
                }
            }
            if digest.session_counts.is_empty() {
                progress.covered_up_to = self.last_item_number;
            } else {
                digests.push(digest);
            }
        }
        digests
    }

    /// Records the outcome of a digest, before the next [`Self::update`].
    pub fn record_sent(&mut self, to: &Recipient, needs_retry: bool, now: Time) {
        let Some(progress) = self.recipients.get_mut(to) else { return };
        if needs_retry {
            progress.not_before = now.plus(RETRY_DELAY_MS);
        } else {
            *progress = Progress {
                covered_up_to: self.last_item_number,
                not_before: now.plus(to.delay_ms(DIGEST_INTERVAL_MS)),
            };
        }
    }

    /// The time of the oldest work that a digest may still have to report.
    #[must_use]
    pub fn oldest_unreported_at(&self) -> Option<Time> {
        let covered = self.min_covered();
        self.items.values().flatten().filter(|item| item.sequence_number > covered).map(|item| item.at).min()
    }

    fn min_covered(&self) -> u64 {
        self.recipients.values().map(|progress| progress.covered_up_to).min().unwrap_or(0)
    }

    fn expire(&mut self, now: Time) {
        let keep_ms =
            if self.items.len() > TRACKED_SESSIONS_MAX { now.since(self.since) / 2 } else { WORK_AGE_MS_MAX };
        self.since = self.since.max(Time(now.0.saturating_sub(keep_ms)));
        self.items.retain(|_, items| items.iter().any(|item| item.at >= self.since));
    }
}
