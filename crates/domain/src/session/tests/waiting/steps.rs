//! What can happen to a customer's thread. Every act belongs to a step, or is exempt for a stated reason.

use crate::session::event::Correction;
use crate::session::input::Act;

/// Declares [`Step`], and [`STEPS`] with each step as often as its weight.
macro_rules! steps {
    ($($step:ident: $weight:literal),* $(,)?) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Step { $($step),* }

        pub const STEPS: &[(Step, usize)] = &[$((Step::$step, $weight)),*];
    };
}

steps! {
    // The customer.
    Ask: 8, Thank: 5, SendFile: 2, Edit: 2, Unsend: 2, Leave: 1, Disconnect: 2, Connect: 1,
    MachineMail: 5, TypeNumber: 3,
    // Staff.
    Serve: 6, Decline: 1, Take: 2, Answer: 10, AnswerWithFile: 3, Promise: 4, Cancel: 6, Resend: 4, Transfer: 2,
    Snooze: 3, Complete: 3, Close: 1, Dismiss: 1, RemoveCustomer: 1, SignOut: 1, Housekeep: 3, FollowUp: 4,
    Absent: 2, CompleteLater: 4, Undo: 3, Reopen: 2, MergeIn: 2, MergeAway: 1, WholeEmail: 5,
    BulkReply: 0,
    // Programs.
    BotAnswers: 3, BotMisses: 3, BotHandsOver: 3, KeyAnswers: 1,
    BotProposes: 1, Action: 6, Assign: 2,
    // The provider and the cluster.
    Deliver: 8, Fail: 3, FailLate: 3, FailEarlier: 3, HoursChange: 1, Takeover: 2,
    Delay: 2, FailMerged: 2, AnswerElsewhere: 2, Restore: 1,
}

/// The step that is responsible for generating an act, or why none is.
pub const fn generating_step(act: &Act) -> Result<Step, &'static str> {
    Ok(match act {
        Act::Create { .. } | Act::ReceiveChannelEvent(_) | Act::Identified(_) => Step::Ask,
        Act::AttachmentStored(_) | Act::AttachmentFailed(_) => Step::SendFile,
        Act::Leave { .. } => Step::Leave,
        Act::Accept { .. } => Step::Serve,
        Act::Decline { .. } => Step::Decline,
        Act::Pull(_) => Step::Take,
        Act::Reply { email: Some(_), .. } => Step::WholeEmail,
        Act::Send { .. } | Act::Reply { .. } => Step::Answer,
        Act::Notice { .. } | Act::GuardedNotice { .. } => Step::AnswerWithFile,
        Act::Retract { .. } => Step::Cancel,
        Act::Resend { .. } => Step::Resend,
        Act::Transfer { .. } => Step::Transfer,
        Act::Assign { .. } => Step::Assign,
        Act::Park(_) => Step::Snooze,
        Act::Conclude { .. } => Step::Complete,
        Act::Correct(Correction::Complete { .. }) => Step::CompleteLater,
        Act::Correct(Correction::Reopen { .. }) => Step::Reopen,
        Act::Correct(Correction::Link(_)) => Step::MergeIn,
        Act::Correct(Correction::Merge(_)) => Step::MergeAway,
        Act::Close => Step::Close,
        Act::Dismiss { .. } | Act::ResolveFollowUp(_) => Step::Dismiss,
        Act::RemoveParty { .. } => Step::RemoveCustomer,
        Act::Join { .. }
        | Act::Typing { .. }
        | Act::ChangeUserdata { .. }
        | Act::Note { .. }
        | Act::Mention { .. }
        | Act::Disposition { .. }
        | Act::ChangeTags(_)
        | Act::Correct(Correction::LateNote { .. } | Correction::LateTags(_) | Correction::LinkCopy { .. })
        | Act::MarkSeen
        | Act::UploadStatus { .. }
        | Act::Consult(_)
        | Act::EndConsult { .. }
        | Act::RemoveFile { .. }
        | Act::Redact { .. } => Step::Housekeep,
        Act::StartOnChannel(_) => Step::FollowUp,
        Act::BotTurn { .. } => Step::BotAnswers,
        Act::Action(_) => Step::Action,
        Act::RecordDelivery(_) => Step::Deliver,
        Act::StepResponse { .. } => return Err("it only selects the flow's next step"),
        Act::AddDeliveryTarget(_) | Act::RemoveDeliveryTarget(_) => {
            return Err("a notification carries no answer of its own");
        }
        Act::StopForErasure => return Err("an erased customer is not listed"),
    })
}
