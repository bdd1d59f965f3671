//! The JSON names of domain enums. A variant that is missing here does not compile.

use holdfast_base::types::{AssignedVia, Audience, ConsultMode, InboxAlert, PartyId, Role};
use holdfast_config::center::StaffRole;
use holdfast_domain::session::content::{FieldInput, RichKind};
use holdfast_domain::session::event::{
    ActionEffect, ActionEnd, ActionOutcome, AfterLeave, AttachmentFailure, CloseReason, CompleteAs,
    ConcludeReason, ConsultEnd, DeadlineKind, DeletionReason, DeliveryOutcome, HtmlOmitted, InboxReason,
    LeaveReason, LinkKind, OfferEnd, OnDue, ReceiptStatus, StopReason, TagScope, TargetKind, TargetRemoval,
    UndeliveredReason, UnparkReason,
};
use holdfast_domain::session::{Phase, RecordState};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// `Json(Domain) as Schema { Variant = "name", .. }` declares a string enum that mirrors a domain enum.
macro_rules! json_enums {
    ($(#[doc = $doc:tt] $json:ident($domain:ident) as $schema:ident { $($variant:ident = $name:tt),+ })+) => {$(
        #[doc = $doc]
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, ToSchema)]
        #[schema(as = $schema)]
        pub enum $json {
            $(#[serde(rename = $name)] $variant,)+
        }

        impl $json {
            /// The name in JSON.
            #[must_use]
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$variant => $name,)+ }
            }
        }

        impl From<$domain> for $json {
            fn from(value: $domain) -> Self {
                match value { $($domain::$variant => Self::$variant,)+ }
            }
        }

        impl From<$json> for $domain {
            fn from(value: $json) -> Self {
                match value { $($json::$variant => Self::$variant,)+ }
            }
        }
    )+};
}

json_enums! {
    /// Whether an action changes anything, and whether its receiver deduplicates.
    ActionEffectJson(ActionEffect) as ActionEffect { Read = "read", Idempotent = "idempotent", Write = "write" }
    /// How an action ended. With `unknown`, it may have taken effect.
    ActionOutcomeJson(ActionOutcome) as ActionOutcome {
        Ok = "ok", Rejected = "refused", Declined = "declined", Expired = "expired", Unknown = "unknown"
    }
    /// Why an action ended.
    ActionEndJson(ActionEnd) as ActionEndReason {
        Responded = "response", InvalidProposal = "invalid", NotSent = "not_sent", NoResponse = "no_response",
        CustomerDeclined = "customer", OtherMessage = "other_message", StaffDeclined = "staff", Abandoned = "abandoned",
        Changed = "changed", Restored = "restored", OtherOutcomeUnknown = "earlier_unknown"
    }
    /// Why the HTML of an email is not stored.
    HtmlOmittedJson(HtmlOmitted) as HtmlOmitted {
        TooLarge = "too_large", Sensitive = "sensitive", AccountEmail = "account", DiffersFromText = "differs",
        Redacted = "redacted"
    }
    /// The kind of a delivery target.
    TargetKindJson(TargetKind) as TargetKind {
        Channel = "channel", Webhook = "webhook", Push = "push", Email = "email"
    }
    /// Why a delivery target was removed.
    TargetRemovalJson(TargetRemoval) as TargetRemoval {
        CustomerRequest = "requested", Gone = "gone", Replaced = "replaced", Unconfigured = "unconfigured"
    }
    /// The result of a delivery attempt. Further attempts follow `retrying` and `unknown`.
    DeliveryOutcomeJson(DeliveryOutcome) as DeliveryOutcome {
        Sent = "sent", Retrying = "retrying", Unknown = "unknown", Failed = "failed", Skipped = "skipped"
    }
    /// Why something was not delivered.
    DeliveryReasonJson(UndeliveredReason) as DeliveryReason {
        Unavailable = "unavailable", RateLimited = "rate_limited", BadCredentials = "credentials",
        Timeout = "timeout", ReplyWindowClosed = "reply_window_closed", QuotaExceeded = "quota_exceeded",
        OptedOut = "opted_out", Unreachable = "unreachable", Unsupported = "unsupported",
        TemplateRejected = "template", Rejected = "rejected", Expired = "expired", Unconfigured = "unconfigured",
        AutomaticLimit = "automatic_limit", Cancelled = "cancelled"
    }
    /// What a provider reports about a message. `read` implies `delivered`.
    ReceiptStatusJson(ReceiptStatus) as ReceiptStatus {
        Sent = "sent", Delivered = "delivered", Read = "read", Failed = "failed"
    }
    /// Why a file from a channel was not stored.
    AttachmentFailureJson(AttachmentFailure) as AttachmentFailure {
        Unavailable = "unavailable", TooLarge = "too_large", TypeNotAllowed = "type", Infected = "infected",
        NotAllowed = "not_allowed"
    }
}

json_enums! {
    /// A party's role in a session.
    RoleJson(Role) as Role {
        Customer = "customer", Agent = "agent", Supervisor = "supervisor", Bot = "bot", Flow = "flow",
        System = "system"
    }
    /// A role of a staff member or API key.
    StaffRoleJson(StaffRole) as StaffRole { Agent = "agent", Supervisor = "supervisor", Admin = "admin" }
    /// A session is `online` during the chat, `offline` during wrap-up, and then `stopped`.
    SessionState(Phase) as SessionState {
        NotCreated = "new", Online = "online", Offline = "offline", Stopped = "stopped"
    }
    /// The state of a session's record.
    RecordStateJson(RecordState) as RecordState {
        New = "new", Open = "open", Offline = "offline", Closed = "closed"
    }
    /// Why a party left.
    LeaveReasonJson(LeaveReason) as LeaveReason {
        Requested = "own", Absent = "absent", Removed = "removed", ChatClosed = "closed", Idle = "idle",
        Transferred = "transferred"
    }
    /// What a leaving party asked to happen to the chat.
    AfterLeaveJson(AfterLeave) as AfterLeave {
        Keep = "keep", CloseIfNoAgent = "close_if_no_agent", Close = "close"
    }
    /// Why an offer ended without an assignment.
    OfferEndReasonJson(OfferEnd) as OfferEndReason {
        Declined = "declined", TimedOut = "timed_out", Withdrawn = "withdrawn", AgentGone = "agent_gone"
    }
    /// Why an agent's assignment ended.
    ConcludeReasonJson(ConcludeReason) as ConcludeReason {
        Done = "done", Transferred = "transferred", AgentLeft = "left", TimedOut = "too_long", Parked = "parked"
    }
    /// Why the chat closed.
    CloseReasonJson(CloseReason) as CloseReason {
        Requested = "asked", AfterLeave = "after_leave", NoPartiesLeft = "empty", LongestWait = "longest_wait",
        Idle = "idle", Flow = "flow"
    }
    /// Why the interaction ended.
    StopReasonJson(StopReason) as StopReason { Done = "done", TimedOut = "too_long" }
    /// Who deleted a file: its sender, staff, or the retention rule.
    FileGoneReasonJson(DeletionReason) as FileGoneReason { Sender = "sender", Staff = "staff", Retention = "rule" }
    /// How an agent got a session: by an offer, a pull, a warm transfer, or promotion from a conference.
    ViaJson(AssignedVia) as AssignedVia { Offer = "offer", Pull = "pull", WarmTransfer = "warm", Promoted = "promoted" }
    /// The customer sees a colleague in a `conference`, but not in a `consult`.
    ConsultModeJson(ConsultMode) as ConsultMode { Consult = "consult", Conference = "conference" }
    /// Why a consult or conference ended.
    ConsultEndJson(ConsultEnd) as ConsultEndReason {
        Left = "left", Cancelled = "cancelled", Declined = "declined", TimedOut = "timed_out",
        Unavailable = "unavailable", Withdrawn = "withdrawn", Replaced = "replaced", Assigned = "assigned"
    }
    /// What happens to a parked session at its due time.
    OnDueJson(OnDue) as OnDue { Route = "route", Close = "close" }
    /// What woke a parked session.
    UnparkReasonJson(UnparkReason) as UnparkReason {
        CustomerMessage = "message", Due = "due", Pull = "pull", Staff = "staff"
    }
    /// What changed an inbox conversation.
    InboxReasonJson(InboxReason) as InboxReason {
        Entered = "entered", Assigned = "assigned", CustomerMessage = "message", Replied = "replied",
        Snoozed = "snoozed", Woken = "woken", Read = "read", Unattended = "unattended", ReplyFailed = "failed",
        WithBot = "with_bot", Routed = "routed", Reprioritized = "prioritized"
    }
    /// What a completion does about a customer who waits. `done` lists them for a follow-up.
    CompleteAsJson(CompleteAs) as CompletionOutcome { Done = "done", Dismissed = "dismissed", Spam = "spam" }
    /// What a linked conversation is to this one.
    LinkKindJson(LinkKind) as LinkKind {
        MergedFrom = "merged_from", MergedInto = "merged_into", ForwardAnswered = "forward_answered",
        Reopens = "reopens", Redirected = "redirected", ForwardFailed = "forward_failed"
    }
    /// What waits for an agent in the inbox.
    InboxAlertJson(InboxAlert) as InboxAlert { Unread = "unread", Mention = "mention" }
    /// What a tag is set on.
    TagScopeJson(TagScope) as TagScope { Conversation = "conversation", Contact = "contact" }
    /// A reply deadline. `idle` means that the assigned agent never wrote.
    DeadlineKindJson(DeadlineKind) as DeadlineKind {
        FirstReply = "first_reply", NextReply = "next_reply", Idle = "idle"
    }
    /// The type of structured content.
    KindJson(RichKind) as ContentType {
        QuickReplies = "quick_replies", List = "list", Cards = "cards", Form = "form", TimeSlots = "time",
        Link = "link", Media = "media"
    }
    /// Input type of a form field.
    InputJson(FieldInput) as FieldInput {
        Text = "text", Email = "email", Phone = "phone", Number = "number", Date = "date", Choice = "choice"
    }
}

/// Who may see an event or a party: a group, or `only` one party and the sender.
#[derive(Clone, Copy, Debug, Serialize, ToSchema)]
#[serde(untagged)]
#[schema(as = Audience)]
pub enum AudienceJson {
    Group(AudienceGroup),
    Direct { only: u32 },
}

/// A group of readers. Events for `nobody` are internal and never delivered.
#[derive(Clone, Copy, Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum AudienceGroup {
    All,
    Staff,
    Supervisors,
    Nobody,
}

impl From<Audience> for AudienceJson {
    fn from(audience: Audience) -> Self {
        match audience {
            Audience::All => Self::Group(AudienceGroup::All),
            Audience::Staff => Self::Group(AudienceGroup::Staff),
            Audience::Supervisors => Self::Group(AudienceGroup::Supervisors),
            Audience::Nobody => Self::Group(AudienceGroup::Nobody),
            Audience::Only(PartyId(only)) => Self::Direct { only },
        }
    }
}

/// The phase of the session whose record is in this state.
#[must_use]
pub const fn session_phase(state: RecordState) -> Phase {
    match state {
        RecordState::New | RecordState::Open => Phase::Online,
        RecordState::Offline => Phase::Offline,
        RecordState::Closed => Phase::Stopped,
    }
}
