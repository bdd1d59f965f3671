//! The rows that a head needs in its agents' and its unit's lists.

use bytes::Bytes;
use holdfast_base::types::{AgentId, Seq, Time};
use holdfast_domain::session::{EventMark, Head};
use holdfast_shard_api::parking::UnitList;
use holdfast_store::rows::Mutation;

use crate::list_rows::{List, RowKey};

/// A row of a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HintRow {
    pub(super) list: List,
    pub(super) key: RowKey,
    pub(super) label: Bytes,
}

/// A row's value, by which a list is filtered and counted without its heads.
pub(super) struct RowLabel<'a> {
    pub is_inbox: bool,
    /// Only for an open conversation.
    pub queue: Option<&'a str>,
    pub channel: Option<&'a str>,
    /// The assignee, or the agent of its workbin.
    pub agent: Option<AgentId>,
    pub priority: i32,
}

impl<'a> RowLabel<'a> {
    fn bytes(&self) -> Bytes {
        let agent = self.agent.as_ref().map(|agent| agent.0.as_str());
        let fields = [self.is_inbox.then_some("inbox"), self.queue, self.channel, agent];
        let value = fields.map(Option::unwrap_or_default).join("\0");
        if self.priority == 0 { value.into() } else { format!("{value}\0{}", self.priority).into() }
    }

    pub(super) fn parse(bytes: &'a [u8]) -> Self {
        let mut fields = std::str::from_utf8(bytes).unwrap_or_default().split('\0');
        let mut next = || fields.next().filter(|field| !field.is_empty());
        let is_inbox = next().is_some();
        let queue = next();
        let channel = next();
        let agent = next().map(|name| AgentId(name.to_owned()));
        Self { is_inbox, queue, channel, agent, priority: next().and_then(|it| it.parse().ok()).unwrap_or(0) }
    }
}

impl HintRow {
    /// The rows of a head.
    #[must_use]
    pub fn for_head(head: &Head) -> Vec<Self> {
        let inbox = head.inbox.as_deref();
        let parking = head.parking.as_deref();
        let open = inbox.and_then(|inbox| inbox.open_since);
        let parked = parking.filter(|it| open.is_none() && (inbox.is_some() || it.workbin_entry().is_some()));
        let assignee = inbox.and_then(|inbox| inbox.assignee.as_ref());
        let label = RowLabel {
            is_inbox: inbox.is_some(),
            // A bot's queue has no team, so the whole unit sees what is with the bot.
            queue: open.and(head.queue.as_deref()).filter(|_| !head.is_with_bot()),
            channel: head.channel.as_deref(),
            agent: assignee.or_else(|| parked?.workbin_agent()).cloned(),
            priority: head.priority(),
        };
        // A new assignee, queue or priority changes the value, and so needs a new key. The position stays.
        let assigned = inbox.map(|inbox| inbox.last_assignment);
        let labeled = inbox.map_or(Seq(0), |inbox| inbox.last_assignment.seq.max(inbox.priority_changed_seq));
        let shared = [
            (UnitList::Open, open),
            (UnitList::Unattended, inbox.and_then(|inbox| inbox.unattended_since)),
            (UnitList::Parked, parked.map(|parking| EventMark { at: parking.due_at, seq: parking.seq })),
        ];
        let shared = shared.into_iter().filter_map(|(list, mark)| {
            let key = RowKey { at: mark?.at, session: head.id, seq: mark?.seq.max(labeled) };
            Some(Self { list: List::Unit(list, head.unit.clone()), key, label: label.bytes() })
        });
        let mentioned = head.unseen_mentions.iter().map(|mention| (&mention.agent, mention.mark));
        let personal = mentioned.chain(open.and(assignee).zip(assigned)).map(|(agent, mark)| Self {
            list: List::Mine(agent.clone()),
            key: RowKey { at: mark.at, session: head.id, seq: mark.seq },
            label: Bytes::from_static(&[1]),
        });
        shared.chain(personal).collect()
    }

    /// Whether it belongs to a unit's list of parked conversations.
    pub const fn is_parked(&self) -> bool {
        matches!(self.list, List::Unit(UnitList::Parked, _))
    }

    /// The writes that replace the rows `before` by the `current` ones. Unchanged rows are written again unless
    /// they `are_stored`.
    #[must_use]
    pub fn writes(before: &[Self], are_stored: bool, current: &[Self], now: Time) -> Vec<Mutation> {
        let is_among =
            |hint: &Self, all: &[Self]| all.iter().any(|it| it.key == hint.key && it.list == hint.list);
        let added = current.iter().filter(|hint| !are_stored || !is_among(hint, before));
        let removed = before.iter().filter(|hint| !is_among(hint, current));
        let puts = added.flat_map(|hint| hint.list.put_value(hint.key, hint.label.clone(), now));
        puts.chain(removed.flat_map(|hint| hint.list.remove(hint.key, now))).collect()
    }
}
