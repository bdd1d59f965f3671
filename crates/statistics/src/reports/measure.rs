//! The integers that statistics store. Metrics are computed from their sums. Durations are milliseconds.
//!
//! A number and a name are stored and exported, so they never change and are never reused.

/// How the values of a measure are combined.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum MeasureKind {
    /// A sum that is the same in clock time and in business time.
    Sum,
    /// A sum that may differ in business time.
    Timed,
    /// A maximum, which may differ in business time.
    Maximum,
    /// One sum for each label.
    Labeled,
}

macro_rules! measures {
    ($($(#[$doc:meta])* $number:literal $variant:ident $name:literal $kind:ident,)+) => {
        /// A stored count, duration or maximum. Measures are ordered by number.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[repr(u16)]
        pub enum Measure {
            $($(#[$doc])* $variant = $number,)+
        }

        impl Measure {
            /// All measures, in order.
            pub const ALL: &'static [Self] = &[$(Self::$variant),+];

            /// Its name in exports.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)+
                }
            }

            const fn kind(self) -> MeasureKind {
                match self {
                    $(Self::$variant => MeasureKind::$kind,)+
                }
            }
        }
    };
}

measures! {
    1 Started "started" Sum,
    /// Conversations that started in an existing thread.
    2 Reopened "reopened" Sum,
    3 Closed "closed" Sum,
    /// By reason: `asked`, `after_leave`, `empty`, `longest_wait`, `idle` or `flow`.
    4 CloseReasons "close_reasons" Labeled,
    /// Closed by the flow before any queue, agent, bot or question.
    5 TurnedAway "turned_away" Sum,
    /// From the start to the close, for `Closed`.
    6 ResolutionTime "resolution_ms" Timed,

    /// Queue entries that started.
    7 Offered "offered" Sum,
    /// The part of `Offered` that followed a transfer.
    8 RequeuedAfterTransfer "requeued_after_transfer" Sum,
    /// The part of `Offered` that followed a lost or silent agent.
    9 RequeuedAfterAgentLoss "requeued_after_agent_loss" Sum,
    /// The part of `Offered` that followed parking.
    10 RequeuedAfterParking "requeued_after_parking" Sum,
    11 Answered "answered" Sum,
    /// The part of `Answered` that waited at most the queue's `service_level`.
    12 AnsweredInTime "answered_in_time" Timed,
    13 AnsweredWait "answered_wait_ms" Timed,
    14 Abandoned "abandoned" Sum,
    /// The part of `Abandoned` that waited at most the queue's `short_abandon`.
    15 ShortAbandoned "short_abandoned" Timed,
    16 AbandonedWait "abandoned_wait_ms" Timed,
    17 TimedOut "timed_out" Sum,
    18 FlowOut "flow_out" Sum,
    /// The wait of all entries that ended.
    19 WaitTime "wait_ms" Timed,
    20 LongestWait "longest_wait_ms" Maximum,

    /// The first class of [`WAIT_CLASSES`].
    21 WaitUpTo5 "wait_up_to_5s" Timed,
    22 WaitUpTo10 "wait_up_to_10s" Timed,
    23 WaitUpTo15 "wait_up_to_15s" Timed,
    24 WaitUpTo20 "wait_up_to_20s" Timed,
    25 WaitUpTo30 "wait_up_to_30s" Timed,
    26 WaitUpTo45 "wait_up_to_45s" Timed,
    27 WaitUpTo60 "wait_up_to_60s" Timed,
    28 WaitUpTo90 "wait_up_to_90s" Timed,
    29 WaitUpTo120 "wait_up_to_120s" Timed,
    30 WaitUpTo180 "wait_up_to_180s" Timed,
    31 WaitUpTo300 "wait_up_to_300s" Timed,
    32 WaitUpTo600 "wait_up_to_600s" Timed,
    33 WaitOver600 "wait_over_600s" Timed,

    /// First responses, measured from the first queue entry.
    34 FirstResponses "first_responses" Sum,
    35 FirstResponseTime "first_response_ms" Timed,
    /// First responses, measured from the customer's first message.
    36 MessageFirstResponses "message_first_responses" Sum,
    37 MessageFirstResponseTime "message_first_response_ms" Timed,
    /// Each agent's first response, measured from accepting.
    38 AgentFirstResponses "agent_first_responses" Sum,
    39 AgentFirstResponseTime "agent_first_response_ms" Timed,
    /// Conversations that queued for an agent and closed without a response.
    40 NoResponse "no_response" Sum,
    41 Responses "responses" Sum,
    42 ResponseTime "response_ms" Timed,
    43 LongestResponse "longest_response_ms" Maximum,

    44 Handled "handled" Sum,
    /// With `WrapUpTime`, the handle time of `Handled`.
    45 ChatTime "chat_ms" Sum,
    46 WrapUpTime "wrap_up_ms" Sum,
    /// The part of `Handled` that ended in a transfer.
    47 Transfers "transfers" Sum,
    48 TransfersReceived "transfers_received" Sum,
    49 Consults "consults" Sum,
    50 ConsultTime "consult_ms" Sum,
    51 Conferences "conferences" Sum,
    52 ConferenceTime "conference_ms" Sum,
    53 OffersAccepted "offers_accepted" Sum,
    54 OffersDeclined "offers_declined" Sum,
    55 OffersMissed "offers_missed" Sum,

    /// With `AvailableTime` and `NotReadyTime`, the time for which agents were signed in.
    56 BusyTime "busy_ms" Sum,
    57 AvailableTime "available_ms" Sum,
    58 NotReadyTime "not_ready_ms" Sum,
    /// `NotReadyTime` by configured reason, or `none`, `other`, `no_answer` or `external_work`.
    59 NotReadyReasons "not_ready_reasons_ms" Labeled,
    /// `BusyTime` multiplied by the number of simultaneous engagements.
    60 EngagementTime "engagement_ms" Sum,
    /// Busy and available time, multiplied by the capacity in use.
    61 CapacityUsedTime "capacity_used_ms" Sum,
    /// Busy and available time, multiplied by the capacity.
    62 CapacityTime "capacity_ms" Sum,

    /// Closed conversations in which the customer wrote to a bot.
    63 BotConversations "bot_conversations" Sum,
    64 BotContained "bot_contained" Sum,
    65 BotHandovers "bot_handovers" Sum,
    /// Bot engagements that ended, by result.
    66 BotResults "bot_results" Labeled,

    /// Closed conversations by configured code, or `none` or `other`.
    67 Dispositions "dispositions" Labeled,
    /// Valid survey answers.
    68 SurveyAnswers "survey_answers" Sum,
    69 SurveySatisfied "survey_satisfied" Sum,
    /// The sum of the scores. Scores that are not all whole numbers count by position, from 1.
    70 SurveyPoints "survey_points" Sum,
    /// `SurveyAnswers` by configured score.
    71 SurveyScores "survey_scores" Labeled,

    72 CustomerMessages "customer_messages" Sum,
    73 AgentMessages "agent_messages" Sum,
    74 BotMessages "bot_messages" Sum,
    /// Messages of flows and integrations.
    75 SystemMessages "system_messages" Sum,
    76 CustomerFiles "customer_files" Sum,
    77 AgentFiles "agent_files" Sum,
    78 BotFiles "bot_files" Sum,
    79 SystemFiles "system_files" Sum,
    80 CustomerMaskedValues "customer_masked_values" Sum,
    81 AgentMaskedValues "agent_masked_values" Sum,
    82 BotMaskedValues "bot_masked_values" Sum,
    83 SystemMaskedValues "system_masked_values" Sum,

    84 MissedFirstReply "missed_first_reply" Sum,
    85 MissedNextReply "missed_next_reply" Sum,
    86 MissedIdle "missed_idle" Sum,

    /// Conversations that were listed as needing a follow-up.
    100 FollowUps "follow_ups" Sum,

    /// The part of `Closed` in which no survey was offered or answered. Rows of definition version 1 lack it,
    /// so they keep their response rate per closed conversation.
    135 ClosedWithoutSurvey "closed_without_survey" Sum,

    /// The questions that `knowledge` bots looked up, by their last outcome.
    140 BotLookups "bot_lookups" Labeled,

    /// Replies that ended a customer's wait in the inbox.
    150 InboxReplies "inbox_replies" Sum,
    151 InboxReplyTime "inbox_reply_ms" Timed,
    /// The part of `InboxReplies` that met the reply target.
    152 InboxInTime "inbox_in_time" Sum,
    /// Customers' waits in the inbox that passed the reply target.
    153 InboxLate "inbox_late" Sum,

    /// Conversations with a request of their own, without spam.
    160 Received "received" Sum,
    /// Conversations that closed with their requests answered, without spam.
    161 Resolved "resolved" Sum,
    /// Conversations with a person's standing answer, measured from the first request.
    162 FirstReplies "first_replies" Sum,
    163 FirstReplyTime "first_reply_ms" Timed,
    /// The part of `Started` and `Closed` that was counted with the four measures above, which need level 6.
    164 Classified "classified" Sum,

    /// Actions that ended, by outcome.
    180 ActionOutcomes "action_outcomes" Labeled,
}

/// The histogram of answered waits: each class with its inclusive upper bound in seconds. A wait counts only
/// in the first class that it fits, or else in [`Measure::WaitOver600`].
pub const WAIT_CLASSES: [(u64, Measure); 12] = [
    (5, Measure::WaitUpTo5),
    (10, Measure::WaitUpTo10),
    (15, Measure::WaitUpTo15),
    (20, Measure::WaitUpTo20),
    (30, Measure::WaitUpTo30),
    (45, Measure::WaitUpTo45),
    (60, Measure::WaitUpTo60),
    (90, Measure::WaitUpTo90),
    (120, Measure::WaitUpTo120),
    (180, Measure::WaitUpTo180),
    (300, Measure::WaitUpTo300),
    (600, Measure::WaitUpTo600),
];

impl Measure {
    /// Its stored number.
    #[must_use]
    pub const fn number(self) -> u16 {
        self as u16
    }

    /// Whether its values are combined by taking the largest.
    #[must_use]
    pub const fn is_maximum(self) -> bool {
        matches!(self.kind(), MeasureKind::Maximum)
    }

    /// Whether its value may differ in business time.
    #[must_use]
    pub const fn is_timed(self) -> bool {
        matches!(self.kind(), MeasureKind::Timed | MeasureKind::Maximum)
    }

    /// Whether it has one value for each label.
    #[must_use]
    pub const fn is_labeled(self) -> bool {
        matches!(self.kind(), MeasureKind::Labeled)
    }

    /// The histogram class of an answered wait.
    #[must_use]
    pub fn wait_class(millis: u64) -> Self {
        let class = WAIT_CLASSES.iter().find(|(seconds, _)| millis <= seconds * 1000);
        class.map_or(Self::WaitOver600, |(_, measure)| *measure)
    }
}
