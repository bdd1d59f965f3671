//! Pins the stored numbers of fieldless enums, because most of them appear in no golden line. Add entries,
//! but never change existing ones.

use holdfast_base::codec::{Kinds, Store};
use holdfast_base::types::{AssignedVia, ConsultMode, Role};

use crate::agent::event::{ReleaseReason, Stage};
use crate::session::content::{FieldInput, RichKind};
use crate::session::event::*;
use crate::session::{Phase, RecordState};

#[track_caller]
fn assert_codes<T: Kinds<Store>>(expected: &str) {
    let codes: Vec<_> = T::KINDS.iter().map(|(code, name)| format!("{name}={code}")).collect();
    assert_eq!(codes.join(" "), expected);
}

#[test]
fn codes_keep_their_numbers() {
    assert_codes::<Role>("Customer=0 Agent=1 Supervisor=2 Bot=3 Flow=4 System=5");
    assert_codes::<LeaveReason>("Requested=0 Absent=1 Removed=2 ChatClosed=3 Idle=4 Transferred=5");
    assert_codes::<AfterLeave>("Keep=0 CloseIfNoAgent=1 Close=2");
    assert_codes::<OfferEnd>("Declined=0 TimedOut=1 Withdrawn=2 AgentGone=3");
    assert_codes::<ConcludeReason>("Done=0 Transferred=1 AgentLeft=2 TimedOut=3 Parked=60");
    assert_codes::<CloseReason>("Requested=0 AfterLeave=1 NoPartiesLeft=2 LongestWait=3 Idle=4 Flow=5");
    assert_codes::<CloseVerdict>("Answered=0 Unanswered=1 AnsweredSoFar=2 UnansweredSince=3");
    assert_codes::<StopReason>("Done=0 TimedOut=1");
    assert_codes::<DeletionReason>("Sender=0 Staff=1 Retention=2");
    assert_codes::<ReservationCommand>("Engage=0 Release=1");
    assert_codes::<AssignedVia>("Offer=0 Pull=1 WarmTransfer=2 Promoted=3");
    assert_codes::<ConsultMode>("Consult=0 Conference=1");
    assert_codes::<ConsultEnd>(
        "Left=0 Cancelled=1 Declined=2 TimedOut=3 Unavailable=4 Withdrawn=5 Replaced=6 Assigned=7",
    );
    assert_codes::<OnDue>("Route=0 Close=1");
    assert_codes::<CompleteAs>("Done=0 Dismissed=1 Spam=2");
    assert_codes::<LinkKind>(
        "MergedFrom=0 MergedInto=1 ForwardAnswered=2 Reopens=3 Redirected=4 ForwardFailed=7",
    );
    assert_codes::<UnparkReason>("CustomerMessage=0 Due=1 Pull=2 Staff=3");
    assert_codes::<TagScope>("Conversation=0 Contact=1");
    assert_codes::<DeadlineKind>("FirstReply=0 NextReply=1 Idle=2");
    assert_codes::<Phase>("NotCreated=0 Online=1 Offline=2 Stopped=3");
    assert_codes::<RecordState>("New=0 Open=1 Offline=2 Closed=3");
    assert_codes::<RichKind>("QuickReplies=1 List=2 Cards=3 Form=4 TimeSlots=5 Link=6 Media=7");
    assert_codes::<FieldInput>("Text=1 Email=2 Phone=3 Number=4 Date=5 Choice=6");
    assert_codes::<Stage>("Reserved=0 Offered=1 Engaged=2");
    assert_codes::<ReleaseReason>("BySession=0 Denied=1");
}
