//! Every metric and breakdown. `docs/reference/report-metrics.md` is generated from these lists.

use super::Unit::{Count, Milliseconds, Number, Ratio};
use super::{Breakdown, Description, Metric, Parts, Sum, Unit};
use crate::reports::Measure::{self, *};

const fn sum(measures: &'static [Measure]) -> Sum {
    Sum(measures, &[])
}

const ENDED: Sum = sum(&[Answered, Abandoned, TimedOut, FlowOut]);
const LONG_ABANDONS: Sum = Sum(&[Abandoned], &[ShortAbandoned]);
const SERVICE_LEVEL_BASE: Sum = Sum(&[Answered, Abandoned, TimedOut], &[ShortAbandoned]);
const SURVEYED: Sum = Sum(&[Closed], &[ClosedWithoutSurvey]);

type Text = &'static str;

const fn total(
    name: Text,
    title: Text,
    unit: Unit,
    numerator: &'static [Measure],
    definition: Text,
) -> Metric {
    Metric {
        description: Description { name, title, unit, definition },
        numerator: sum(numerator),
        denominator: None,
    }
}

const fn quotient(
    name: Text,
    title: Text,
    unit: Unit,
    numerator: Sum,
    denominator: Sum,
    definition: Text,
) -> Metric {
    Metric {
        description: Description { name, title, unit, definition },
        numerator,
        denominator: Some(denominator),
    }
}

const fn breakdown(name: Text, title: Text, unit: Unit, parts: Parts, definition: Text) -> Breakdown {
    Breakdown { description: Description { name, title, unit, definition }, parts }
}

#[rustfmt::skip]
pub(super) const SERVICE_LEVEL: Metric =
    quotient("service_level", "Service level", Ratio, sum(&[AnsweredInTime]), SERVICE_LEVEL_BASE,
        "Waits answered in time as a share of answered, abandoned and timed-out waits, without short abandons.");

#[rustfmt::skip]
pub(super) const ASA: Metric =
    quotient("asa", "Average speed of answer", Milliseconds, sum(&[AnsweredWait]), sum(&[Answered]),
        "Average length of answered waits.");

/// The metrics, in the order of a report's columns.
#[rustfmt::skip]
pub static METRICS: &[Metric] = &[
    total("started", "Conversations", Count, &[Started],
        "Conversations that started."),
    total("reopened", "Reopened", Count, &[Reopened],
        "Conversations that started in an existing thread."),
    total("closed", "Closed", Count, &[Closed],
        "Conversations that closed."),
    total("turned_away", "Turned away", Count, &[TurnedAway],
        "Conversations that the flow closed before they reached a queue, an agent, a bot or a question."),
    quotient("resolution_time", "Resolution time", Milliseconds, sum(&[ResolutionTime]), sum(&[Closed]),
        "Average time from start to close, including time with bots, in queues and snoozed."),
    total("offered", "Offered", Count, &[Offered],
        "Waits in a queue that began. A conversation can wait more than once."),
    total("requeued_after_transfer", "Requeued after a transfer", Count, &[RequeuedAfterTransfer],
        "Offered waits that followed a transfer."),
    total("requeued_after_agent_loss", "Requeued after losing an agent", Count, &[RequeuedAfterAgentLoss],
        "Offered waits that began because the agent disconnected or stopped replying."),
    total("requeued_after_parking", "Requeued after a snooze", Count, &[RequeuedAfterParking],
        "Offered waits that followed a snooze."),
    total("answered", "Answered", Count, &[Answered],
        "Waits that ended when an agent took the conversation."),
    total("answered_in_time", "Answered in time", Count, &[AnsweredInTime],
        "Answered waits that were no longer than the service level threshold."),
    total("abandoned", "Abandoned", Count, &[Abandoned],
        "Waits that ended because the customer left or closed the chat, including short abandons."),
    total("short_abandoned", "Short abandons", Count, &[ShortAbandoned],
        "Abandoned waits that were no longer than the team's short abandon threshold."),
    total("timed_out", "Timed out", Count, &[TimedOut],
        "Waits that ended at a time limit or at closing time."),
    total("flow_out", "Flow-out", Count, &[FlowOut],
        "Waits that ended in another way, such as a move to another team, a snooze or a close by staff."),
    quotient("answer_rate", "Answer rate", Ratio, sum(&[Answered]), ENDED,
        "Answered waits as a share of all waits that ended."),
    quotient("abandon_rate", "Abandon rate", Ratio, LONG_ABANDONS, SERVICE_LEVEL_BASE,
        "Abandoned waits as a share of answered, abandoned and timed-out waits. Short abandons are ignored."),
    SERVICE_LEVEL,
    ASA,
    quotient("time_to_abandon", "Time to abandon", Milliseconds, sum(&[AbandonedWait]), sum(&[Abandoned]),
        "Average length of abandoned waits, including short abandons."),
    quotient("average_wait", "Average wait", Milliseconds, sum(&[WaitTime]), ENDED,
        "Average length of all waits that ended."),
    total("longest_wait", "Longest wait", Milliseconds, &[LongestWait],
        "The longest of all waits that ended."),
    quotient("first_response_time", "First response time", Milliseconds,
        sum(&[FirstResponseTime]), sum(&[FirstResponses]),
        "Average time from first entering a queue to a human agent's first message to the customer."),
    quotient("first_response_time_from_message", "First response time from the first message", Milliseconds,
        sum(&[MessageFirstResponseTime]), sum(&[MessageFirstResponses]),
        "Average time from the customer's first message to a human agent's first message to the customer."),
    quotient("agent_first_response_time", "Agent's first response time", Milliseconds,
        sum(&[AgentFirstResponseTime]), sum(&[AgentFirstResponses]),
        "Average time from accepting a conversation to that agent's first message to the customer."),
    total("no_response", "No response", Count, &[NoResponse],
        "Conversations that waited for an agent and closed without a response. They have no response time."),
    total("responses", "Responses", Count, &[Responses],
        "Agents' messages that answered one or more customer messages."),
    quotient("response_time", "Average response time", Milliseconds, sum(&[ResponseTime]), sum(&[Responses]),
        "Average time to an agent's reply, from the oldest unanswered message or, if later, from accepting."),
    total("longest_response_time", "Longest response time", Milliseconds, &[LongestResponse],
        "The longest time that an agent took to reply."),
    total("handled", "Handled", Count, &[Handled],
        "Conversations that an agent finished working on, counted once per assignment and without consults."),
    quotient("aht", "Average handle time", Milliseconds, sum(&[ChatTime, WrapUpTime]), sum(&[Handled]),
        "Average chat time plus wrap-up time. Snoozed time is not included."),
    quotient("chat_time", "Average chat time", Milliseconds, sum(&[ChatTime]), sum(&[Handled]),
        "Average time from accepting a conversation until it closed or the agent left."),
    quotient("wrap_up_time", "Average wrap-up time", Milliseconds, sum(&[WrapUpTime]), sum(&[Handled]),
        "Average time from the close, or from leaving if that was earlier, until the agent finished."),
    total("transfers", "Transfers", Count, &[Transfers],
        "Handled conversations that the agent transferred."),
    total("transfers_received", "Transfers received", Count, &[TransfersReceived],
        "Conversations that an agent took over through a transfer."),
    quotient("transfer_rate", "Transfer rate", Ratio, sum(&[Transfers]), sum(&[Handled]),
        "Transfers as a share of handled conversations."),
    total("consults", "Consults", Count, &[Consults],
        "Finished consults, counted for the colleague who was consulted."),
    quotient("consult_time", "Average consult time", Milliseconds, sum(&[ConsultTime]), sum(&[Consults]),
        "Average length of a consult."),
    total("conferences", "Conferences", Count, &[Conferences],
        "Finished conferences, counted for the colleague who was invited."),
    quotient("conference_time", "Average conference time", Milliseconds,
        sum(&[ConferenceTime]), sum(&[Conferences]),
        "Average time that an invited colleague spent in a conference."),
    total("offers_accepted", "Offers accepted", Count, &[OffersAccepted],
        "Offers that an agent accepted. Pulled conversations are not offers."),
    total("offers_declined", "Offers declined", Count, &[OffersDeclined],
        "Offers that an agent declined."),
    total("offers_missed", "Offers missed", Count, &[OffersMissed],
        "Offers that expired before the agent reacted."),
    quotient("acceptance_rate", "Acceptance rate", Ratio,
        sum(&[OffersAccepted]), sum(&[OffersAccepted, OffersDeclined, OffersMissed]),
        "Accepted offers as a share of accepted, declined and missed offers."),
    total("signed_in_time", "Signed-in time", Milliseconds, &[BusyTime, AvailableTime, NotReadyTime],
        "Total time that agents were signed in: busy, available or unavailable."),
    total("busy_time", "Busy time", Milliseconds, &[BusyTime],
        "Total time that agents had at least one conversation, including wrap-up."),
    total("available_time", "Available time", Milliseconds, &[AvailableTime],
        "Total time that agents were available and had no conversation."),
    total("not_ready_time", "Not-ready time", Milliseconds, &[NotReadyTime],
        "Total time that agents were unavailable and had no conversation."),
    quotient("occupancy", "Occupancy", Ratio, sum(&[BusyTime]), sum(&[BusyTime, AvailableTime]),
        "Busy time as a share of busy and available time. Simultaneous conversations count once."),
    quotient("concurrency", "Concurrency", Number, sum(&[EngagementTime]), sum(&[BusyTime]),
        "Average number of simultaneous conversations while an agent was busy."),
    quotient("capacity_utilization", "Capacity utilization", Ratio,
        sum(&[CapacityUsedTime]), sum(&[CapacityTime]),
        "The share of agents' capacity that was in use while they were busy or available."),
    total("bot_conversations", "Bot conversations", Count, &[BotConversations],
        "Closed conversations in which the customer wrote to a bot."),
    total("bot_contained", "Contained", Count, &[BotContained],
        "Bot conversations with a confirmed answer that never had a human agent or needed one."),
    total("bot_handovers", "Handovers", Count, &[BotHandovers],
        "Bot conversations that had a human agent or waited for one, or whose bot gave up."),
    quotient("bot_containment", "Bot containment", Ratio, sum(&[BotContained]), sum(&[BotConversations]),
        "Contained conversations as a share of bot conversations."),
    total("survey_answers", "Survey answers", Count, &[SurveyAnswers],
        "Closed conversations with a valid score from the customer."),
    total("survey_satisfied", "Satisfied answers", Count, &[SurveySatisfied],
        "Survey answers with a score that the service counts as satisfied."),
    quotient("csat", "Customer satisfaction", Ratio, sum(&[SurveySatisfied]), sum(&[SurveyAnswers]),
        "Satisfied answers as a share of survey answers."),
    quotient("mean_score", "Mean score", Number, sum(&[SurveyPoints]), sum(&[SurveyAnswers]),
        "Average survey score. Scores that are not numbers count by position, with 1 as the worst."),
    quotient("survey_response_rate", "Survey response rate", Ratio, sum(&[SurveyAnswers]), SURVEYED,
        "Survey answers as a share of the closed conversations in which a survey was offered."),
    total("messages", "Messages", Count, &[CustomerMessages, AgentMessages, BotMessages, SystemMessages],
        "Messages from all senders."),
    total("customer_messages", "Customer messages", Count, &[CustomerMessages],
        "Messages from customers."),
    total("agent_messages", "Agent messages", Count, &[AgentMessages],
        "Messages from agents and supervisors."),
    total("bot_messages", "Bot messages", Count, &[BotMessages],
        "Messages from bots."),
    total("system_messages", "System messages", Count, &[SystemMessages],
        "Messages from flows and integrations."),
    total("files", "Files", Count, &[CustomerFiles, AgentFiles, BotFiles, SystemFiles],
        "Files from all senders."),
    total("masked_values", "Masked values", Count,
        &[CustomerMaskedValues, AgentMaskedValues, BotMaskedValues, SystemMaskedValues],
        "Card numbers and other sensitive values that were masked."),
    total("missed_deadlines", "Missed deadlines", Count, &[MissedFirstReply, MissedNextReply, MissedIdle],
        "Missed reply deadlines of all kinds."),
    total("missed_first_reply", "Missed first replies", Count, &[MissedFirstReply],
        "Missed deadlines for the first reply."),
    total("missed_next_reply", "Missed next replies", Count, &[MissedNextReply],
        "Missed deadlines for a later reply."),
    total("missed_idle", "Missed idle deadlines", Count, &[MissedIdle],
        "Times that the assigned agent sent the customer nothing for longer than the idle limit."),
    total("follow_ups", "Needed follow-up", Count, &[FollowUps],
        "Conversations that ended with an unanswered question or an undelivered reply."),
    total("inbox_replies", "Inbox replies", Count, &[InboxReplies],
        "Replies to a customer who was waiting in the inbox."),
    total("inbox_late", "Missed reply targets", Count, &[InboxLate],
        "Customers' waits in the inbox that passed the reply target, whether or not a reply followed."),
    quotient("replies_in_time", "Replies in time", Ratio, sum(&[InboxInTime]), sum(&[InboxInTime, InboxLate]),
        "Inbox replies within the reply target as a share of those and the missed targets. Spam is ignored."),
    quotient("inbox_reply_time", "Inbox reply time", Milliseconds, sum(&[InboxReplyTime]), sum(&[InboxReplies]),
        "Average time that a customer waited for a reply in the inbox."),
    total("received", "Received", Count, &[Received],
        "Conversations in which a customer asked for something, except spam. A reopened one counts once."),
    total("resolved", "Resolved", Count, &[Resolved],
        "Conversations that closed fully answered, for the last agent who answered. Merged ones count once."),
    quotient("first_reply_time", "First reply", Milliseconds, sum(&[FirstReplyTime]), sum(&[FirstReplies]),
        "Average time from the first request to a person's first answer that was not canceled or lost."),
    total("classified", "Classified", Count, &[Classified],
        "Starts and closes that Received, Resolved and First reply cover. Older ones need a rebuild."),
];

#[rustfmt::skip]
const WAITS: Parts = Parts::Fixed(&[
    ("5", WaitUpTo5), ("10", WaitUpTo10), ("15", WaitUpTo15), ("20", WaitUpTo20), ("30", WaitUpTo30),
    ("45", WaitUpTo45), ("60", WaitUpTo60), ("90", WaitUpTo90), ("120", WaitUpTo120), ("180", WaitUpTo180),
    ("300", WaitUpTo300), ("600", WaitUpTo600), ("longer", WaitOver600),
]);

const FILES: Parts = Parts::Fixed(&[
    ("customer", CustomerFiles),
    ("agent", AgentFiles),
    ("bot", BotFiles),
    ("system", SystemFiles),
]);

const MASKED_VALUES: Parts = Parts::Fixed(&[
    ("customer", CustomerMaskedValues),
    ("agent", AgentMaskedValues),
    ("bot", BotMaskedValues),
    ("system", SystemMaskedValues),
]);

/// The breakdowns, in the order of a report's columns.
#[rustfmt::skip]
pub static BREAKDOWNS: &[Breakdown] = &[
    breakdown("wait_histogram", "Answered waits by length", Count, WAITS,
        "Answered waits by length. Each class is named after its longest wait in seconds."),
    breakdown("close_reasons", "Close reasons", Count, Parts::Labeled(CloseReasons),
        "Closed conversations by the reason for closing."),
    breakdown("dispositions", "Outcomes", Count, Parts::Labeled(Dispositions),
        "Closed conversations by final outcome. Codes that are not configured count as other."),
    breakdown("survey_scores", "Survey scores", Count, Parts::Labeled(SurveyScores),
        "Survey answers by score."),
    breakdown("bot_results", "Bot results", Count, Parts::Labeled(BotResults),
        "The results with which bots ended their part of a conversation."),
    breakdown("not_ready_reasons", "Not-ready time by reason", Milliseconds, Parts::Labeled(NotReadyReasons),
        "Unavailable time by reason. Reasons that are not configured count as other."),
    breakdown("files_by_role", "Files by sender", Count, FILES,
        "Files by the sender's role."),
    breakdown("masked_values_by_role", "Masked values by sender", Count, MASKED_VALUES,
        "Masked values by the sender's role."),
    breakdown("bot_lookups", "Article lookups", Count, Parts::Labeled(BotLookups),
        "The questions that answer bots looked up, by what became of them."),
    breakdown("action_outcomes", "Action outcomes", Count, Parts::Labeled(ActionOutcomes),
        "Actions that ended, by outcome. An unknown outcome stays unknown after a person has resolved it."),
];
